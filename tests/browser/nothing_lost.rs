//! What a reader has played in a lesson, or typed in the studio, survives every way of leaving it.

use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

const PART: &str = "#/learn/zookeeper-fencing/4";
const HINT: &str = "document.querySelector('.goals .hint')";
const WORK: &str = "return Object.keys(localStorage).filter(name => name.includes(':part/')).map(name => localStorage[name]).join()";

/// The clipboard cannot be read, so this records what it was given.
const RECORD: &str = "navigator.clipboard.writeText = async text => { window.copied = text }";

impl Page {
    /// Makes a move at the part's goal and takes a hint. Returns the run's fingerprint.
    async fn work_at_goal(&self) -> WebDriverResult<String> {
        self.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        self.open(PART).await?;
        self.continue_until(".goals").await?;
        self.change("do set fencing on").await?;
        self.keys("h").await?;
        self.until("the hint", HINT).await?;
        self.fingerprint().await
    }

    async fn stored_work(&self) -> WebDriverResult<String> {
        self.evaluate(WORK).await?.convert()
    }
}

#[test]
fn work_survives_back_another_lesson_and_a_bookmark() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let worked = page.work_at_goal().await?;
        while page.is_true("location.hash.includes('/4')").await? {
            page.press(".go-back").await?;
            page.settle().await?;
        }
        page.sees("#part", "A paused client resumes").await?;
        page.keys("n").await?;
        page.sees("#part", "Fencing tokens").await?;
        page.continue_until(".goals .hint").await?;
        assert_eq!(page.fingerprint().await?, worked);

        page.open("#/learn/quorums/1").await?;
        page.press(".lead-on").await?;

        // A plain address starts fresh, and overwrites nothing however often it is opened.
        for address in [PART, &format!("{PART}?stop=2"), PART] {
            page.open(address).await?;
            page.sees(".earlier-work", "Resume").await?;
            assert!(!page.is_true(HINT).await?);
        }
        page.press(".earlier-work a").await?;
        page.until("the hint", HINT).await?;
        assert_eq!(page.fingerprint().await?, worked);
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_presentation_and_an_embed_neither_read_nor_write_the_work() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.work_at_goal().await?;
        page.open("#/learn").await?;
        let stored = page.stored_work().await?;
        assert!(stored.contains("fencing"), "{stored}");

        for address in [format!("{PART}?present=1&resume=1"), PART.replace("#/", "#/embed/")] {
            page.open(&address).await?;
            assert_eq!(page.count(".goals .hint, .earlier-work").await?, 0, "{address}");
            page.keys(Key::PageDown + Key::PageDown).await?;
            page.open("#/learn").await?;
            assert_eq!(page.stored_work().await?, stored, "{address}");
        }
        Ok(())
    });
}

#[test]
fn the_work_in_lessons_gives_up_its_room_to_a_draft() {
    const FILL: &str = "for (let size = 1 << 20, part = 0; size > 1; ) {
        try { localStorage['quorarium-draft:part//filler/' + part++] = 'quorarium draft 2 draft 1\\n' + 'x'.repeat(size) }
        catch { size >>= 1 }
    }";
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft?story=text").await?;
        page.evaluate(FILL).await?;
        page.press("#text.rich").await?;
        page.keys("# My own text").await?;

        let is_stored = "Object.values(localStorage).some(text => text.includes('My own text'))";
        page.until("the draft", is_stored).await?;
        assert!(page.stored_work().await?.len() > 1 << 20, "only the needed room is given up");
        Ok(())
    });
}

#[test]
fn the_studio_copies_the_text_that_is_still_in_its_field() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/studio").await?;
        page.wait_for_preview().await?;
        page.evaluate(RECORD).await?;

        page.replace_text("[data-draft='Name of C']", "zürich").await?;
        page.press(".snippets .lines button").await?;
        page.until("the name", r#"window.copied?.includes('name C="z&#252;rich"')"#).await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_studio_can_undo_a_removed_stop_and_a_replaced_figure() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/studio").await?;
        page.wait_for_preview().await?;
        page.replace_text("[data-draft='Caption of stop 4']", "Mine").await?;
        page.press("[aria-label='Remove stop 4']").await?;
        page.until("three stops", "!document.querySelector(\"[aria-label='Remove stop 4']\")")
            .await?;
        page.press_labeled(".earlier-figure a", "Undo").await?;
        page.sees(".snippets pre", "note Mine").await?;

        // The second choice replaces only a new cluster, which is not worth going back to.
        for kind in ["multi-paxos", "paxos"] {
            page.find(By::Css(format!(".choices option[value={kind}]"))).await?.click().await?;
            page.sees(".snippets pre", &format!("cluster {kind}")).await?;
        }
        page.back().await?;
        page.sees(".snippets pre", "note Mine").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_reload_keeps_the_consoles_own_output_and_back_returns_from_the_lab_to_its_story() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/etcd-3").await?;
        page.replace_text(".console input", "endpoint health" + Key::Enter).await?;
        page.sees(".console", "C is healthy").await?;
        page.refresh().await?;
        page.sees(".console", "C is healthy").await?;

        page.evaluate("window.entries = history.length").await?;
        page.press(".top .crumb").await?;
        page.find(By::Css(".sheet option[value='5']")).await?.click().await?;
        page.until("a new entry", "history.length > window.entries").await?;
        page.back().await?;
        page.sees(".console", "C is healthy").await?;

        page.open("#/lab/raft?scenario=figure-8").await?;
        page.press("[data-do='read lab']").await?;
        page.until("the lab's address", "location.hash.includes('lab=1')").await?;
        page.refresh().await?;
        page.until("the lab", "document.querySelector('.acts-now')").await?;
        page.back().await?;
        page.until("the story", "document.querySelector(\"[data-do='read lab']\")").await
    });
}

#[test]
fn a_first_move_in_a_challenge_is_saved_although_the_reader_never_leaves() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/learn/raft-challenges/1").await?;
        page.press("[data-key=node-1] .body").await?;
        page.press("[data-do='do crash B']").await?;

        let is_stored = "Object.keys(localStorage).some(name => name.includes(':part/'))";
        page.until("the part's work", is_stored).await
    });
}
