//! The embed studio: a choice is seen in the embed, stands in the address, and is copied for every tool.

use quorarium::web::embed::snippets::Tool;
use quorarium_core::catalog::entries;
use quorarium_core::scenario::presets;
use quorarium_core::session::reporting::runner::end_of_scenario;
use quorarium_core::session::running::multi_raft;
use quorarium_core::tools::compare::COMPARISONS;
use quorarium_core::tools::exercise::catalog::EXERCISE_LESSONS;
use quorarium_core::tools::experiment::EXPERIMENTS;
use serde_json::Value;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

/// The iframe of the preview.
const FRAME: &str = "document.querySelector('.preview iframe')";

impl Page {
    /// Waits until the preview has taken the height of its content, which moves the buttons below it.
    pub async fn wait_for_preview(&self) -> WebDriverResult<()> {
        let content = format!(
            "{FRAME}?.contentDocument.querySelector('.embed:not([aria-busy=true]) .stage')?.closest('.embed')"
        );
        let fits = format!(
            "{FRAME}?.clientHeight === Math.ceil({content}?.getBoundingClientRect().height)"
        );
        self.until(
            "the preview's final height",
            &format!("document.querySelector('.choices select') && {fits}"),
        )
        .await?;
        self.settle().await
    }

    /// Gives the control with this label a value.
    async fn set(&self, label: &str, value: &str) -> WebDriverResult<()> {
        let script = "
            const [label, value] = arguments;
            const control = [...document.querySelectorAll('.choices label')]
                .find(it => it.textContent.trim().startsWith(label)).querySelector('input, select');
            if (control.type === 'checkbox') control.checked = value === 'on';
            else control.value = value;
            control.dispatchEvent(new Event('change', { bubbles: true }))";
        self.execute(script, vec![Value::from(label), Value::from(value)]).await?;
        Ok(())
    }

    /// The labels of the form's controls.
    async fn labels(&self) -> WebDriverResult<Vec<String>> {
        let script = "return [...document.querySelectorAll('.choices label > span')].map(it => it.textContent)";
        self.evaluate(script).await?.convert()
    }

    /// Presses a button that copies, and returns the copied text.
    async fn copied(&self, button: &str) -> WebDriverResult<String> {
        self.press_button(button).await?;
        self.until("what was copied", "window.copied").await?;
        self.evaluate("const text = window.copied; window.copied = ''; return text")
            .await?
            .convert()
    }
}

#[test]
fn the_chosen_options_appear_in_the_preview_and_the_snippet() {
    let Some(browser) = Browser::open() else { return };
    let text = presets::named("raft", "figure-8").unwrap().text;
    let last = end_of_scenario(text, "figure-8").ok().unwrap().last_step();
    let shows =
        |step: u64| format!("document.body.textContent.includes('shows step {step} of {last}')");
    browser.run(async |page| {
        page.viewport(1440, 900).await?;
        page.open("#/studio/raft/figure-8?k=20&size=720x420").await?;
        page.until("the step of the preview", &shows(20))
            .await?;
        let size = format!("({FRAME}).clientWidth === 720 && ({FRAME}).clientHeight === 420");
        page.until("the size", &size).await?;
        page.screenshot("studio").await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        // Every choice is in the address of the studio and in that of the embed.
        page.set("Controls", "step").await?;
        page.set("Let readers inject faults", "off").await?;
        page.set("Theme", "dark").await?;
        page.set("Width", "480").await?;
        let says = "#/embed/raft/figure-8?k=20&theme=dark&controls=step&faults=off";
        page.until("the frame's address", &format!("({FRAME}).contentWindow.location.href.endsWith('{says}')")).await?;
        let address = "#/studio/raft/figure-8?k=20&theme=dark&controls=step&faults=off&size=480x420&lang=en";
        page.until("the address", &format!("location.hash === '{address}'")).await?;
        // A step in the preview is offered, and taken.
        page.until("the preview", &shows(20)).await?;
        page.find(By::Css(".preview iframe")).await?.enter_frame().await?;
        page.query(By::Css("[data-do=step]")).first().await?.click().await?;
        page.enter_default_frame().await?;
        page.until("another step", &shows(21)).await?;
        page.find(By::Css(".seen .btn")).await?.click().await?;
        page.until("its step", "location.hash.includes('k=21')").await?;
        // The lines of every tool.
        page.evaluate("navigator.clipboard.writeText = async text => { window.copied = text }").await?;
        let tabs: Vec<String> = page
            .evaluate("return [...document.querySelectorAll('.snippets .seg button')].map(it => it.textContent)")
            .await?
            .convert()?;
        assert_eq!(tabs, Tool::ALL.map(|(_, name)| name));
        for tab in &tabs {
            page.press_labeled(".snippets .seg button", tab).await?;
            let lines = page.copied("Copy the embed code").await?;
            assert!(lines.contains("figure-8") && lines.contains("21"), "{tab}: {lines}");
            page.until("the word", "document.querySelector('.snippets .done').textContent === 'Copied.'")
                .await?;
        }
        // The link of a plain iframe leads to the moment.
        page.press_labeled(".snippets .seg button", "iframe").await?;
        let frame = page.copied("Copy the embed code").await?;
        let address = frame.split('\"').nth(1).unwrap_or_default().replace("&amp;", "&");
        assert!(address.starts_with(page.base()), "{address}");
        page.open(address.strip_prefix(page.base()).unwrap_or_default()).await?;
        page.until("the moment", &format!("document.querySelector('.count')?.textContent.trim() === '21 / {last}'"))
            .await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_story_and_its_fallback_image_rest_at_the_last_stop() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let downloads = page.downloads("fallback").await?;
        page.viewport(1366, 650).await?;
        page.open("#/studio/raft/figure-8").await?;
        page.sees(".lines pre", "stop=\"last\"").await?;
        page.press_labeled(".snippets .seg button", "Hugo").await?;
        page.press_labeled(".snippets label", "Add a fallback image").await?;
        page.sees(".embed-steps", "Save raft-figure-8-stop-last.svg").await?;
        let steps = "[...document.querySelectorAll('.embed-steps li')]";
        let in_sight =
            format!("{steps}.filter(it => it.getBoundingClientRect().bottom < innerHeight)");
        // The option stands below the three steps of Hugo's usual recipe, so the click has scrolled the page.
        page.execute("scrollTo({ top: 0, behavior: 'instant' })", Vec::new()).await?;
        assert!(page.is_true(&format!("scrollY === 0 && {in_sight}.length === 3")).await?);
        page.press_button("Save image").await?;
        let image = std::fs::read_to_string(downloads.file("raft-figure-8-stop-last.svg").await)?;
        assert!(image.contains("Figure 8") && !image.contains("Nothing has happened yet"));
        assert!(!page.text(".lines pre").await?.contains("step="));
        page.find(By::XPath("//option[.='First stop']")).await?.click().await?;
        page.sees(".lines pre", "stop=\"1\"").await?;
        page.find(By::XPath("//option[.='This step']")).await?.click().await?;
        page.sees(".lines pre", "step=").await?;
        assert!(!page.text(".lines pre").await?.contains("stop="));
        Ok(())
    });
}

#[test]
fn each_kind_lists_its_own_content_and_options() {
    let Some(browser) = Browser::open() else { return };
    let optional = ["Step", "Time (ms)", "View", "Logs next to the cluster", "Timeline"];
    let [step, time, view, logs, timeline] = optional;
    let labs = entries().map(|it| {
        let lectures = presets::LECTURES.iter().filter(|lecture| lecture.protocol == it.name);
        (
            it.name,
            Some(2 + presets::of(it.name).chain(lectures).count()),
            vec![view, logs, timeline],
        )
    });
    let pages = [
        ("learn", None, vec![logs, timeline]),
        ("multi-raft", Some(multi_raft::presets::PRESETS.len()), vec![time, view, timeline]),
        ("speed", Some(EXPERIMENTS.len()), vec![]),
        ("practice", Some(quorarium_core::tools::practice::families().count()), vec![]),
        ("write", Some(EXERCISE_LESSONS.iter().map(|it| it.parts.len()).sum()), vec![]),
        ("find/adversary", Some(1), vec![step, timeline]),
        ("find", None, vec![step, view, timeline]),
        ("compare", Some(COMPARISONS.len()), vec![time, view, timeline]),
    ];
    let kinds: Vec<_> = labs.chain(pages).collect();
    browser.run(async |page| {
        page.open("#/studio").await?;
        page.query(By::Css(".choices select")).first().await?;
        let select =
            |index: usize| format!("document.querySelectorAll('.choices select')[{index}]");
        page.until("the kinds", &format!("{}.length === {}", select(0), kinds.len())).await?;
        let address = format!("({FRAME}).contentWindow.location.href");
        for (kind, count, expected) in &kinds {
            page.set("Kind", kind).await?;
            // A lab starts as a figure of the author's own, with the plain picture.
            let is_shown = if entries().any(|lab| lab.name == *kind) {
                let is_plain = format!("({FRAME}).contentDocument.querySelector('.plain-stage')");
                format!("{address}.includes('#/embed/{kind}?') && {is_plain}")
            } else {
                let chosen = format!("{}.value", select(1));
                format!(
                    "{chosen}.startsWith('{kind}') && {address}.includes('#/embed/' + {chosen})"
                )
            };
            page.until(kind, &is_shown).await?;
            if let Some(count) = count {
                page.until("its content", &format!("{}.length === {count}", select(1))).await?;
            }
            let mut labels = page.labels().await?;
            labels.retain(|it| optional.contains(&it.as_str()));
            assert_eq!(labels, *expected, "{kind}");
        }
        page.set("Content", "compare/lost-leader").await?;
        page.until("the content", "location.hash.startsWith('#/studio/compare/lost-leader')")
            .await?;
        page.set("Time (ms)", "250").await?;
        page.sees(".seen", "The preview shows 250 ms of").await?;
        page.sees(".lines pre", "scenario=\"compare/lost-leader\" step=\"250000\"").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn snippets_are_in_the_language_of_the_studio_unless_another_is_chosen() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("?lang=de#/studio/raft/figure-8").await?;
        page.sees(".lines pre", "lang=\"de\"").await?;
        page.set("Sprache", "es").await?;
        page.sees(".lines pre", "lang=\"es\"").await?;
        page.until(
            "the preview",
            &format!("({FRAME}).contentDocument.documentElement.lang === 'es'"),
        )
        .await
    });
}

#[test]
fn a_lab_opens_the_studio_at_its_current_step() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(390, 844).await?;
        page.open("#/lab/raft").await?;
        page.query(By::Css(".lab .node")).first().await?;
        page.act("step").await?;
        page.share_as("Embed").await?;
        page.query(By::Css(".sheet.share a[href^='#/studio/raft?s=1']"))
            .first()
            .await?
            .click()
            .await?;
        page.until("the preview", "document.body.textContent.includes('shows step 1 of 1')")
            .await?;
        page.until("room", "document.documentElement.scrollWidth <= 390").await?;
        page.screenshot("studio-390").await?;
        page.open("#/studio/raft?size=9x9&theme=red").await?;
        let says = "document.querySelector('[role=alert]')?.textContent || ''";
        page.until(
            "what is wrong",
            &format!("({says}).includes('size') && ({says}).includes('theme')"),
        )
        .await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_fields_of_the_picture_name_and_group_a_node() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/studio/raft/figure-8").await?;
        page.query(By::Css("option[value=plain]")).first().await?.click().await?;
        let name = page.query(By::XPath("//label[span='Name of S1']/input")).first().await?;
        name.send_keys("east-1\tVirginia\t").await?;

        let stage = format!("{FRAME}.contentDocument.querySelector('.plain-stage')?.textContent");
        page.until(
            "the name and the group",
            &format!("['east-1', 'Virginia'].every(it => {stage}?.includes(it))"),
        )
        .await?;
        page.assert_no_console_errors().await
    });
}

fn field(label: &str) -> By {
    By::XPath(format!("//label[span='{label}']/input"))
}

fn in_preview(selector: &str, text: &str) -> String {
    format!("{FRAME}?.contentDocument.querySelector('{selector}')?.textContent.includes('{text}')")
}

#[test]
fn a_failover_in_the_preview_ends_up_in_a_readable_block() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(1366, 768).await?;
        page.open("#/studio").await?;
        page.until("the first example", &in_preview(".story-headline", "has survived")).await?;
        page.find(By::XPath("//option[.='New cluster']")).await?.click().await?;
        page.until("a leader", &in_preview(".story-headline", "has elected a leader")).await?;

        for (button, caption) in [("Write", "x←1"), ("Crash", "leader crashes"), ("Write", "x←2")]
        {
            page.wait_for_preview().await?;
            page.find(By::Css(".preview iframe")).await?.enter_frame().await?;
            page.press_labeled(".acts-now button", button).await?;
            page.enter_default_frame().await?;
            page.until(caption, &in_preview(".story-headline", caption)).await?;
        }
        page.replace_text("[data-draft='Caption of stop 4']", "Writes go on.\t").await?;
        page.until("the caption", &in_preview(".story-headline", "Writes go on.")).await?;

        page.press_labeled(".snippets .seg button", "VitePress").await?;
        page.sees(".lines pre", "```quorarium\n#| stop: last\ncluster raft 3\n").await?;
        page.sees(".lines pre", "crash leader\nrun until leader != none\n").await?;
        page.sees(".lines pre", "request x=2\nsettle\nnote Writes go on.\n```").await?;

        page.press_button("Remove stop 2").await?;
        page.until("three stops", &in_preview(".stop-count", "3 of 3")).await?;
        page.press_labeled(".choices a", "Open the story editor").await?;
        page.until(
            "the stops in the editor",
            "document.querySelectorAll('.story .stop-note').length === 3",
        )
        .await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_rejected_text_stays_at_its_field_and_survives_a_reload() {
    let Some(browser) = Browser::open() else { return };
    let is_kept = "(it => it?.value === 'eu-central-1 (Frankfurt)' && it.dataset.draft === 'Group of A'
        && it.parentElement.nextElementSibling.matches('.problem'))(document.querySelector('[aria-invalid=true]'))";
    browser.run(async |page| {
        page.viewport(1366, 650).await?;
        page.open("#/studio/etcd").await?;
        page.query(field("Group of A"))
            .first()
            .await?
            .send_keys("eu-central-1 (Frankfurt)\tsecond\t")
            .await?;
        page.until("the error", is_kept).await?;
        page.sees(".lines pre", "name B=\"second\"").await?;

        page.refresh().await?;
        page.until("the error after a reload", is_kept).await?;
        page.until("the other field", &in_preview(".plain-stage", "second")).await?;
        page.assert_no_console_errors().await
    });
}
