//! Lessons: one played by keyboard alone, every part of every one opened, and lessons of somebody else's.

use quorarium_core::lesson::Block;
use quorarium_core::lesson::player::LessonPlayer;
use quorarium_core::lesson::prose::{Inline, LinkTarget, Prose};
use quorarium_core::tools::practice::families;
use serde_json::{Value, json};
use thirtyfour::prelude::*;

use crate::course::{Learner, course, lesson};
use crate::coverage::sample;
use crate::harness::Browser;
use crate::layout::SIZES;
use crate::page::Page;

impl Page {
    /// Goes to another place of the page, without loading it anew.
    pub async fn visit(&self, address: &str) -> WebDriverResult<()> {
        self.execute("location.hash = arguments[0]", vec![json!(address)]).await?;
        self.settle().await
    }

    /// Presses the Tab key until an element of a selector has the focus; with Shift if it stands before what has it now,
    /// since Firefox goes on to its own buttons after the last element.
    pub async fn tab_to(&self, selector: &str) -> WebDriverResult<()> {
        let has_it = format!("document.activeElement.matches({})", json!(selector));
        let is_before = format!(
            "document.activeElement !== document.body && document.querySelector({})
                .compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING",
            json!(selector)
        );
        let is_before = self.is_true(&is_before).await?;
        for _ in 0..80 {
            if self.is_true(&has_it).await? {
                return Ok(());
            }
            match is_before {
                true => self.shifted(Key::Tab + "").await?,
                false => self.keys(Key::Tab + "").await?,
            }
        }
        panic!("the Tab key does not come to {selector}")
    }

    /// Opens the inspector's More with the keyboard, if this control is hidden under it.
    pub async fn reveal_by_keys(&self, selector: &str) -> WebDriverResult<()> {
        if self.is_under_more(selector, "").await? {
            self.tab_to(".target summary").await?;
            self.keys(Key::Enter + "").await?;
        }
        Ok(())
    }

    pub async fn count(&self, selector: &str) -> WebDriverResult<usize> {
        let script = format!("return document.querySelectorAll({}).length", json!(selector));
        self.evaluate(&script).await?.convert()
    }

    async fn is_clean(&self, what: &str) -> WebDriverResult<()> {
        let found = self.accessibility_violations().await?;
        assert!(found.is_empty(), "{what}: {found:#?}");
        Ok(())
    }
}

#[test]
fn a_whole_lesson_is_played_by_keyboard() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        let lesson = lesson("raft-on-disk");
        page.open(&format!("#/learn/{}", lesson.id)).await?;
        for part in 0..lesson.own_parts() {
            Learner::Typing.play(page, &lesson, part).await?;
            Learner::Typing.next(page).await?;
        }
        // The progress is stored, in this browser alone.
        page.open("#/learn").await?;
        let done =
            format!("document.querySelector('.chapters .done a[href=\"#/learn/{}\"]')", lesson.id);
        page.until("the lesson is done after a reload", &done).await?;
        let code: String = page
            .evaluate("return document.querySelector('.coderow input').value")
            .await?
            .convert()?;
        assert_eq!(code, format!("2~{}.1.2.3.4.5", lesson.id));
        // In another browser the code restores the progress.
        page.evaluate("localStorage.clear()").await?;
        page.open("#/learn").await?;
        page.press_labeled("summary", "Move your progress").await?;
        page.execute("document.querySelector('#code').value = arguments[0]", vec![json!("1~flp")])
            .await?;
        page.find(By::Css(".coderow button")).await?.click().await?;
        page.execute(
            "document.querySelector('#code').value = arguments[0]",
            vec![json!("nonsense")],
        )
        .await?;
        page.find(By::Css(".coderow button")).await?.click().await?;
        page.until(
            "it is said to be no code",
            "document.querySelector('.coderow [role=status]').textContent.includes('not a valid progress code')",
        )
        .await?;
        page.execute("document.querySelector('#code').value = arguments[0]", vec![json!(code)])
            .await?;
        page.find(By::Css(".coderow button")).await?.click().await?;
        page.until("it is counted", "document.querySelector('.chapters .done')").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_lesson_goes_to_the_lab_and_comes_back_as_it_was() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("#/learn/raft-on-disk/1").await?;
        page.continue_until(".ask.open").await?;
        page.keys("1").await?;
        page.keys(".").await?;
        page.until("an answer", "document.querySelector('.feedback')").await?;
        let before = page.step().await?;
        page.find(By::Css("[data-do='guide lab']")).await?.click().await?;
        page.until("the lab", "document.querySelector('.lab .acts-now')").await?;
        assert_eq!(page.step().await?, before, "the lab has another history");
        page.change("do crash C").await?;
        let changed = page.fingerprint().await?;
        page.find(By::Css("a.back")).await?.click().await?;
        page.sees(".lead-on", "Back to the story").await?;
        assert_eq!(page.fingerprint().await?, changed, "what was done in the lab is lost");
        // Restarting restores the author's run, and asks again.
        page.keys("r").await?;
        page.continue_until(".ask.open").await?;
        let start = page.fingerprint().await?;
        page.keys("1.").await?;
        page.changed(&start, "an answer").await?;
        page.press(".go-back").await?;
        page.until("asked once more", "document.querySelector('.ask.open')").await?;
        assert_eq!(page.fingerprint().await?, start);
        page.assert_no_console_errors().await
    });
}

#[test]
fn an_answer_is_shown_when_its_step_was_seen() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
        page.open("#/learn/three-answers/4").await?;
        page.keys("2").await?;
        let watched = "
            const done = arguments[arguments.length - 1];
            const seen = [];
            const look = () => {
                const step = Number(document.querySelector('main').dataset.step);
                const answered = Boolean(document.querySelector('.feedback'));
                seen.push([step, answered]);
                answered ? done(seen) : requestAnimationFrame(look);
            };
            document.querySelector('[data-do=\"guide on\"]').click();
            look();";
        let seen: Vec<(u64, bool)> =
            page.execute_async(watched, Vec::<Value>::new()).await?.convert()?;
        let steps: std::collections::BTreeSet<u64> = seen.iter().map(|(step, _)| *step).collect();
        assert!(steps.len() > 2, "it jumps: {steps:?}");
        let last = seen.last().expect("a frame").0;
        let early = seen.iter().any(|(step, answered)| *answered && *step < last);
        assert!(!early, "the answer is shown before its step");
        // Two presses: the second one ends the replay that the first one began.
        page.keys("r").await?;
        page.act("guide on").await?;
        page.act("step").await?;
        assert!(
            page.is_true("document.querySelector('.feedback')").await?,
            "a second press does not end the way"
        );
        page.assert_no_console_errors().await
    });
}

#[test]
fn every_lesson_opens_in_the_state_that_the_player_computes() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("#/learn").await?;
        let course = course();
        assert!(course.len() >= 27, "{} lessons", course.len());
        assert_eq!(page.count(".chapters li").await?, course.len());
        for lesson in &course {
            for (at, part) in sample(1, lesson.parts.iter().enumerate().take(lesson.own_parts())) {
                page.visit(&format!("#/learn/{}/{}", lesson.id, at + 1)).await?;
                let what = format!("{} part {}", lesson.id, at + 1);
                page.until(
                    &what,
                    &format!(
                        "document.querySelector('#part')?.textContent === {}",
                        json!(part.title)
                    ),
                )
                .await?;
                page.settle().await?;
                let (_, session) = LessonPlayer::enter_any(lesson.clone(), at).expect("a part");
                assert_eq!(
                    page.fingerprint().await?,
                    format!("{:016x}", session.fingerprint()),
                    "{what}"
                );
                assert!(
                    !page.text(".narrative").await?.contains(['{', '}']),
                    "{what}: a value is not filled"
                );
            }
        }
        page.assert_no_console_errors().await
    });
}

#[test]
fn lesson_pages_are_accessible_at_every_size() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        for address in [
            "#/learn",
            "#/learn/raft-roles/2",
            "#/learn/raft-who-may-lead/2",
            "#/learn/zab-epochs/2",
            "#/learn/paxos-two-phases/1",
            "#/learn/three-answers/4",
        ] {
            page.open(address).await?;
            let name = address.trim_start_matches("#/").replace('/', "-");
            for (width, height) in sample(2, SIZES) {
                page.viewport(width, height).await?;
                page.settle().await?;
                page.add_geometry().await?;
                let wrong: Vec<String> =
                    page.evaluate("return geometry.audit()").await?.convert()?;
                // Beside a story the stage is narrower than in a lab: a capsule may pass a caption.
                let passes = |it: &String| it.starts_with("message-") && it.contains(" caption-");
                let wrong: Vec<String> = wrong.into_iter().filter(|it| !passes(it)).collect();
                page.screenshot(&format!("lesson-{name}-{width}")).await?;
                assert!(wrong.is_empty(), "{address} at {width}: {wrong:#?}");
            }
            page.viewport(1440, 900).await?;
            page.is_clean(&name).await?;
        }
        // Answered, with a rule opened, and in the dark.
        page.open("#/learn/raft-on-disk/1").await?;
        page.continue_until(".ask.open").await?;
        page.keys("1..").await?;
        page.until("an answer", "document.querySelector('.feedback')").await?;
        page.find(By::Css(".narrative :is(.term, .of-rule)")).await?.click().await?;
        page.until("what was asked about", "document.querySelector('.opened')").await?;
        page.is_clean("lesson-answered").await?;
        page.press_in_menu("menu", "Toggle dark mode").await?;
        page.keys(Key::Escape + "").await?;
        page.is_clean("lesson-dark").await?;
        page.screenshot("lesson-dark").await?;
        page.assert_no_console_errors().await
    });
}

/// Answers a fetch of one file with bytes of ours.
async fn serve(page: &Page, name: &str, bytes: &[u8]) -> WebDriverResult<()> {
    let script = "const [name, bytes] = arguments;
        window.ours ??= window.fetch;
        window.fetch = (address, ...rest) => String(address.url ?? address).endsWith(name)
            ? Promise.resolve(new Response(new Uint8Array(bytes)))
            : window.ours(address, ...rest)";
    page.execute(script, vec![json!(name), json!(bytes)]).await?;
    Ok(())
}

#[test]
fn a_third_party_lesson_opens_and_can_do_no_harm() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/learn").await?;
        page.visit("#/learn?file=lessons%2Fflp.lesson&part=2").await?;
        page.until("the lesson", "document.querySelector('#part')").await?;
        assert!(page.is_true("document.querySelector('.way a[href*=\"file=\"]')").await?, "its parts lead out of it");
        // Words that would be a script elsewhere, and addresses that would be one.
        let mut hostile = (*lesson("raft-snapshots")).clone();
        hostile.title = "<img src=x onerror='window.harm = 1'>".to_string();
        let words = |text: &str| Inline::Words(text.to_string());
        let script = "<script>window.harm = 2</script>";
        let address = LinkTarget::Web("javascript:window.harm=3".to_string());
        hostile.parts[0].blocks.push(Block::Prose(Prose::Paragraph(vec![
            words(script),
            Inline::Link(vec![words("press")], address),
        ])));
        serve(page, "hostile.lesson", &hostile.to_bytes()).await?;
        page.visit("#/learn?file=hostile.lesson").await?;
        page.until("the lesson", "document.querySelector('#part')").await?;
        assert!(!page.is_true("window.harm || document.querySelector('.narrative script, .led img, a[href^=javascript]')").await?);
        // A file that is no lesson, damaged, of another version, too large or elsewhere gives an error.
        let good = hostile.to_bytes();
        let mut other = good.clone();
        other[9] = 99;
        let cases: [(&[u8], &str); 4] = [
            (b"<html>", "not a compiled lesson"),
            (&good[..good.len() / 2], "damaged"),
            (&other, "format 99"),
            (b"", "not a compiled lesson"),
        ];
        for (place, (bytes, says)) in cases.into_iter().enumerate() {
            let name = format!("case{place}.lesson");
            serve(page, &name, bytes).await?;
            page.visit(&format!("#/learn?file={name}")).await?;
            let said = format!("document.querySelector('[role=alert]')?.textContent.includes({})", json!(says));
            page.until(says, &said).await?;
        }
        for (address, says) in [
            ("#/learn?file=https%3A%2F%2Fexample.com%2Fx.lesson", "a different host"),
            ("#/learn/no-such-lesson", "Couldn't load"),
            ("#/learn/raft-roles/77", "no part 77"),
        ] {
            page.visit(address).await?;
            let said = format!("document.querySelector('[role=alert]')?.textContent.includes({})", json!(says));
            page.until(says, &said).await?;
        }
        Ok(())
    });
}

#[test]
fn the_answer_brings_the_headline_and_the_breakdown_and_a_lost_goal_says_why() {
    const STAGE: &str = "return document.querySelector('.stage').getBoundingClientRect().top";
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("#/learn/where-3-ms-go/1").await?;
        let before = page.evaluate(STAGE).await?;
        let headline = page.text(".headline").await?;
        assert_eq!(page.count(".breakdown svg").await?, 0);
        page.lead_on("Send Ann's write").await?;
        page.sees(".headline", "writes the entry").await?;
        page.press("[data-do='guide on']").await?;
        page.until("the breakdown", "document.querySelector('.breakdown svg')?.ariaLabel.endsWith('= 3 ms')").await?;
        assert_ne!(page.text(".headline").await?, headline);
        assert_eq!(page.evaluate(STAGE).await?.json(), before.json(), "the picture has moved");

        page.visit("#/learn/raft-reads/2").await?;
        page.continue_until(".goals").await?;
        page.sees(".goals", "Goal 1 of").await?;
        let start = page.fingerprint().await?;
        page.press_labeled(".acts-now button", "Crash leader A").await?;
        page.until("the reason", "document.querySelector('.goals .astray')?.textContent.includes('stalled: A no longer believes')").await?;
        page.press_labeled(".goals .astray button", "Rewind to before the crash of A").await?;
        page.until("the goals are open again", "!document.querySelector('.goals .astray')").await?;
        page.press_labeled(".acts-now button", "Crash leader A").await?;
        page.lead_on("Try again").await?;
        assert_eq!((page.fingerprint().await?, page.count(".goals .astray").await?), (start, 0));
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_lesson_returns_to_its_own_run_and_its_slider_runs_each_value() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("#/learn").await?;
        serve(page, "own.lesson", include_bytes!("../data/frozen/own-format6.lesson")).await?;
        page.visit("#/learn?file=own.lesson").await?;
        page.sees(".headline", "A leads in term 1.").await?;
        page.press(".stage [data-key=node-0] .body").await?;
        page.press_in_panel(".target button", "Crash").await?;
        page.keys(Key::Escape + "").await?;
        page.lead_on("Back to the story").await?;
        page.press_labeled(".opt", "Only A").await?;
        page.lead_on("Run and see").await?;
        page.sees(".mistake", "Incorrect").await?;
        page.sees(".correction", "Every node").await?;
        assert!(!page.text("#caption").await?.contains("How many"), "the text waits for Continue");
        page.lead_on("Continue").await?;
        page.sees(".passage:last-child", "How many").await?;
        page.lead_on("Continue").await?;
        page.sees(".lead", "The cluster has 3 nodes.").await?;
        let offered = "return [...document.querySelectorAll('.acts-now b')].filter(it => it.checkVisibility()).map(it => it.textContent)";
        assert_eq!(page.evaluate(offered).await?.convert::<Vec<String>>()?, ["Crash", "Heal"]);

        page.press_labeled(".ticks span", "2").await?;
        page.sees(".vary .result", "The write is not committed.").await?;
        page.give_focus(".vary input").await?;
        page.keys(Key::Left + "").await?;
        page.sees(".vary .result", "commitIndex is 3").await?;
        page.sees(".ticks .on", "1").await?;
        page.is_clean("slider").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn in_a_goal_a_node_shows_its_state_and_play_says_why_nothing_runs() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("#/learn/mp-gaps/6").await?;
        page.press(".lesson-bar .play").await?;
        page.sees(".refusal", "Timers are manual").await?;

        for address in ["#/learn/mp-gaps/6", "#/learn/paxos-keep-the-value/7"] {
            page.open(address).await?;
            page.continue_until(".goals").await?;
            page.press_node(1).await?;
            page.open_inspector().await?;
            if page.has_opened_why().await? {
                page.press(".panel [data-do='panel target']").await?;
            }
            page.reach_control(".target .vars dt button", "").await?;
        }
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_linked_phrase_wraps_like_text_and_opens_by_key() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/learn/mp-gaps/6").await?;
        page.give_focus(".narrative .term").await?;
        page.keys(Key::Enter + "").await?;
        assert_eq!(page.count(".opened").await?, 1);
        page.keys(" ").await?;
        assert_eq!(page.count(".opened").await?, 0);

        // A box that moves to the next line as a whole has one rectangle, however long it is.
        let lines = "const phrase = document.querySelector('.narrative .term');
            phrase.textContent = 'a few words '.repeat(12);
            return phrase.getClientRects().length";
        assert!(page.evaluate(lines).await?.convert::<usize>()? > 1);
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_lesson_ends_with_its_practice_topic() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        for family in sample(1, families()) {
            let last = lesson(family.lesson).own_parts();
            page.open(&format!("#/learn/{}/{last}", family.lesson)).await?;
            while page.count(".points").await? == 0 {
                page.lead_on("").await?;
                page.keys(Key::End + "").await?;
            }
            page.press_labeled(".see-also a", family.title).await?;
            let is_open = format!("location.hash.startsWith('#/practice/{}')", family.id);
            page.until("the topic", &is_open).await?;
        }
        page.assert_no_console_errors().await
    });
}
