//! Typed text survives a reload, a visit to another page, a second tab and a full storage.

use rand::{RngExt as _, SeedableRng};
use rand_chacha::ChaCha8Rng;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::frozen::sample;
use crate::harness::Browser;
use crate::page::Page;

const LAB: &str = "#/lab/raft?story=text";

/// A text of about this size, whose comments do not compress well.
fn padded(start: &str, bytes: usize) -> String {
    let (mut text, mut random) = (start.to_string(), ChaCha8Rng::seed_from_u64(1));
    while text.len() < bytes {
        let words = (0..20).map(|_| format!(" {:x}", random.random::<u64>()));
        text += &format!("#{}\nexpect safe\n", String::from_iter(words));
    }
    text
}

impl Page {
    async fn use_tab(&self, tab: &WindowHandle) -> WebDriverResult<()> {
        self.switch_to_window(tab.clone()).await?;
        self.viewport(1280, 800).await
    }

    /// Puts a text into the editor, as pasting it would.
    async fn paste(&self, text: &str) -> WebDriverResult<()> {
        self.reach_control("#text.rich", "").await?;
        let script = "document.querySelector('#text').value = arguments[0]";
        self.execute(script, vec![json!(text)]).await?;
        self.settle().await
    }

    /// Types at the end of the editor, and waits until the text has been checked.
    async fn append(&self, keys: &str) -> WebDriverResult<()> {
        self.press("#text.rich").await?;
        let chain = self.action_chain().key_down(Key::Control).send_keys(Key::End + "");
        chain.key_up(Key::Control).perform().await?;
        self.keys(keys).await
    }

    async fn assert_editor_holds(&self, expected: &str, when: &str) -> WebDriverResult<()> {
        self.reach_control("#text.rich", "").await?;
        let text = self.editor_text().await?;
        let end = &text[text.len().saturating_sub(60)..];
        assert!(
            text == expected,
            "{when}: {} of {} bytes, ending {end:?}",
            text.len(),
            expected.len()
        );
        Ok(())
    }
}

#[test]
fn a_story_survives_a_reload_another_page_and_a_second_tab() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let first = page.window().await?;
        for size in [1_000, 30_000, 500_000] {
            let story = padded(&format!("title {size} bytes\ncluster raft 3\nrun 1s\n"), size);
            page.open(LAB).await?;
            page.paste(&story).await?;
            page.append("# one").await?;
            let story = story + "# one";
            page.refresh().await?;
            page.assert_editor_holds(&story, "after a reload").await?;
            page.press_labeled(".top a", "Learn").await?;
            page.until("the lessons", "!document.querySelector('#text')").await?;
            page.back().await?;
            page.assert_editor_holds(&story, "after Back").await?;

            let address = page.current_url().await?;
            page.use_tab(&page.new_tab().await?).await?;
            page.goto(address.as_str()).await?;
            page.append(" two").await?;
            page.refresh().await?;
            page.assert_editor_holds(&format!("{story} two"), "in the second tab").await?;
            page.close_window().await?;
            page.use_tab(&first).await?;
            page.refresh().await?;
            page.assert_editor_holds(&story, "in the first tab").await?;
        }
        // No address is needed to find a story again.
        page.open("#/lab/raft?story=1").await?;
        page.press_labeled(".saved-work a", "30000 bytes").await?;
        page.until("the story", "document.querySelector('.story .title').value === '30000 bytes'")
            .await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn two_tabs_keep_their_own_drafts_and_a_full_storage_is_reported() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let tabs = [(page.window().await?, "crsh A\n"), (page.new_tab().await?, "crsh B\n")];
        for (tab, draft) in &tabs {
            page.use_tab(tab).await?;
            page.open(LAB).await?;
            page.paste(draft).await?;
        }
        for (tab, draft) in &tabs {
            page.use_tab(tab).await?;
            page.refresh().await?;
            page.assert_editor_holds(draft, "after a reload").await?;
        }
        let fill = "for (let size = 1 << 22, count = 0; size; ) {
            try { localStorage.setItem(`filler${count++}`, 'x'.repeat(size)); } catch { size >>= 1; }
        }";
        page.evaluate(fill).await?;
        page.append("# This does not fit in the storage.").await?;
        page.sees(".unsaved", "not being saved").await?;
        page.evaluate("localStorage.removeItem('filler0')").await?;
        page.keys("!").await?;
        page.until("no warning", "!document.querySelector('.unsaved')").await
    });
}

#[test]
fn a_caption_survives_a_reload_that_follows_its_last_letter_at_once() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft?story=1").await?;
        page.press_button("Add a stop here").await?;
        page.until("a link", "location.hash.includes('?s=')").await?;
        page.action_chain().send_keys("Half a capt").perform().await?;
        page.refresh().await?;
        page.until("the caption", "document.querySelector('.stop-note')?.value === 'Half a capt'")
            .await
    });
}

#[test]
fn a_comparison_that_is_too_long_for_a_link_survives_a_reload() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/compare/one-command").await?;
        page.press_button("Edit script").await?;
        let script = padded(&page.editor_text().await?, 30_000);
        page.run_text(&script).await?;
        page.until("the address", "location.hash.includes('saved=')").await?;
        page.refresh().await?;
        page.press_button("Edit script").await?;
        page.assert_editor_holds(&script, "after a reload").await
    });
}

#[test]
fn unfinished_work_of_format_2_keeps_opening() {
    let Some(browser) = Browser::open() else { return };
    let sample = sample("unfinished-format2.json");
    let store = "const [sample] = arguments;
        Object.assign(localStorage, sample.localStorage);
        history.replaceState(sample.visit, '', sample.fragment)";

    browser.run(async |page| {
        for (name, trace) in
            [("lesson", ".cap.lie"), ("exercise", ".node.down"), ("forms", "#condition")]
        {
            page.open("#/learn").await?;
            page.execute(store, vec![sample[name].clone()]).await?;
            page.refresh().await?;
            page.until(name, &format!("document.querySelector('{trace}')")).await?;
        }
        page.until(
            "the question",
            "document.querySelector('#condition').value === 'nextLeader = C'",
        )
        .await?;

        let cell = "document.querySelector('#state-0-entry-2')?.value";
        page.press_button("Type the starting state").await?;
        page.until("the grid", &format!("{cell} === '7'")).await?;
        page.press_button("Discard draft").await?;
        page.until("an empty grid", &format!("{cell} === ''")).await
    });
}

#[test]
fn the_address_follows_an_action_during_playback() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft").await?;
        page.press(".transport .play").await?;
        page.press(".dock [data-do^='do request']").await?;

        page.until("the run in the address", "location.hash.includes('?s=')").await?;
        page.reach_control(".transport .play", "Pause").await.map(drop)
    });
}
