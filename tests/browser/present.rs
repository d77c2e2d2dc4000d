//! Presenter mode: clickers, exploring, freezing, the window of notes, lessons before an audience, and what is legible.

use quorarium_core::lesson::Block;
use quorarium_core::lesson::course::is_core;
use quorarium_core::lesson::prose::{Inline, plain};
use quorarium_core::scenario::presets::{self, Preset};
use thirtyfour::prelude::*;

use crate::course::course;
use crate::coverage::{first_and, sample};
use crate::harness::Browser;
use crate::lab_table::in_two_labs;
use crate::page::Page;

/// The sizes of projectors.
const SCREENS: [(u32, u32); 3] = [(1920, 1080), (1366, 768), (1280, 720)];

/// Text that is smaller than an audience can read, or is cut off.
const LEGIBLE: &str = "
    const found = [];
    const least = 20 * Math.min(innerWidth / 1920, innerHeight / 1080) - 0.05;
    const walk = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
    let texts = 0;
    while (walk.nextNode()) {
        const node = walk.currentNode, element = node.parentElement;
        if (!node.data.trim() || element.closest('.sr, .controls, .refusal')) continue;
        // Text that a slide does not display has no box to measure.
        if (!element.getClientRects().length) continue;
        const drawn = element.closest('svg');
        const scale = drawn ? drawn.getScreenCTM().a : 1;
        const size = parseFloat(getComputedStyle(element).fontSize) * scale;
        texts += 1;
        if (size < least) found.push(`${node.data} has ${size} pixels`);
        const range = document.createRange();
        range.selectNodeContents(node);
        const box = drawn ? element.getBoundingClientRect() : range.getBoundingClientRect();
        const room = ((element.closest('.typed') ? null : element.closest('.words, .passage:last-child')?.closest('.words, .narrative')) ?? drawn ?? document.body).getBoundingClientRect();
        if (box.left < room.left - 1 || box.right > room.right + 1 || box.top < room.top - 1 || box.bottom > room.bottom + 1)
            found.push(`${node.data} leaves its room`);
        if (room.right > innerWidth + 1 || room.bottom > innerHeight + 1) found.push(`${node.data} is off the screen`);
    }
    if (texts < 8) found.push(`only ${texts} texts were measured`);
    const [said, count] = ['.said', '.count'].map(it => document.querySelector(it).getBoundingClientRect());
    if (said.right > count.left + 1) found.push('the sentence runs into the count');
    return found";

impl Page {
    /// Opens an address, and waits for the presentation that it asks for.
    async fn present(&self, address: &str) -> WebDriverResult<()> {
        self.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        self.open(address).await?;
        self.until("a presentation", "document.querySelector('.presenting .big')").await?;
        self.settle().await
    }

    async fn big(&self) -> WebDriverResult<String> {
        self.settle().await?;
        self.text(".big").await
    }

    async fn is_legible(&self, what: &str, wrong: &mut Vec<String>) -> WebDriverResult<()> {
        self.settle().await?;
        let found: Vec<String> = self.evaluate(LEGIBLE).await?.convert()?;
        if !found.is_empty() {
            self.save_screenshot(&format!("presented-{}", what.replace([' ', ',', '#', '/'], "-")))
                .await?;
        }
        wrong.extend(found.iter().take(6).map(|it| format!("{what}: {it}")));
        Ok(())
    }
}

#[test]
fn every_presented_lab_has_large_text_and_nothing_is_clipped() {
    in_two_labs(async |page, lab| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        lab.open_full(page).await?;
        page.act("present").await?;
        page.until("a presentation", "document.querySelector('.presenting .big')").await?;
        let mut wrong = Vec::new();
        for (width, height) in sample(2, SCREENS) {
            page.viewport(width, height).await?;
            for step in 0..5 {
                page.is_legible(&format!("{} at {width}, {step}", lab.name), &mut wrong).await?;
                page.act("present next").await?;
            }
            page.act("present previous").await?;
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
        for theme in ["light", "dark"] {
            page.evaluate(&format!("document.documentElement.dataset.theme = '{theme}'")).await?;
            page.settle().await?;
            page.screenshot(&format!("present-{}-{theme}", lab.name)).await?;
            let found = page.accessibility_violations().await?;
            assert!(found.is_empty(), "{} {theme}: {found:#?}", lab.name);
        }
        Ok(())
    });
}

/// Whether a count is visible.
const HAS_COUNT: &str = "
    const counts = [...document.querySelectorAll('.stage text')].filter(it => /\\d of \\d|quorum/i.test(it.textContent));
    return counts.some(it => getComputedStyle(it).visibility === 'visible')";

#[test]
fn a_lecture_is_given_with_a_remote_and_is_legible_at_every_stop() {
    let Some(browser) = Browser::open() else { return };
    let mut failed = Vec::new();
    for lecture in sample(1, presets::LECTURES) {
        let case = format!("{}-{}", lecture.protocol, lecture.name);
        let has_passed = browser.passes(&case, async |page| {
            let Preset { protocol, name, text } = lecture;
            page.viewport(1920, 1080).await?;
            page.present(&format!("#/lab/{protocol}?scenario={name}&present=1")).await?;
            let mut wrong = Vec::new();
            for (word, caption) in text.lines().filter_map(|line| line.split_once(' ')) {
                if ["note", "question", "reveal"].contains(&word) {
                    page.sees(".said", caption).await?;
                    page.is_legible(
                        &format!("{protocol} {name} {}", page.step().await?),
                        &mut wrong,
                    )
                    .await?;
                    let has_count: bool = page.evaluate(HAS_COUNT).await?.convert()?;
                    assert!(word != "question" || !has_count, "a count answers: {caption}");
                    page.keys(Key::PageDown + "").await?;
                }
            }
            assert!(wrong.is_empty(), "{wrong:#?}");
            page.assert_no_console_errors().await
        });
        failed.extend((!has_passed).then_some(case));
    }
    assert!(failed.is_empty(), "failed in {failed:?}");
}

#[test]
fn long_sentences_shrink_to_fit() {
    let Some(browser) = Browser::open() else { return };
    for (protocol, name) in first_and(
        1,
        [
            ("zab", "truncate"),
            ("raft", "figure-8"),
            ("paxos", "dueling-proposers"),
            ("multi-paxos", "gaps"),
        ],
    ) {
        browser.run(async |page| {
            page.viewport(1366, 768).await?;
            page.present(&format!("#/lab/{protocol}?scenario={name}&present=1")).await?;
            page.act("end").await?;
            let last = page.step().await?;
            let mut wrong = Vec::new();
            for step in 0..=last {
                page.act(&format!("seek {step}")).await?;
                page.is_legible(&format!("{name} {step}"), &mut wrong).await?;
            }
            assert!(wrong.is_empty(), "{wrong:#?}");
            page.assert_no_console_errors().await
        });
    }
}

/// The questions of the course with the most to read, each with its lesson and part. Multi-Raft is left out, because it has no
/// slides.
fn longest_questions() -> Vec<(String, usize)> {
    let mut all = Vec::new();
    for lesson in course() {
        let parts = lesson.parts.iter().enumerate();
        for (part, page) in parts.filter(|(part, _)| !lesson.has_multi_raft(*part)) {
            for block in &page.blocks {
                if let Block::Predict(predict) = block {
                    let asked = plain(&predict.ask).len();
                    let choices = predict.choices.iter();
                    let said: usize = choices.map(|choice| plain(&choice.says).len()).sum();
                    let why = predict.choices.iter().map(|choice| plain(&choice.why).len()).max();
                    all.push((asked + said + why.unwrap_or_default(), lesson.id.clone(), part + 1));
                }
            }
        }
    }
    all.sort();
    all.into_iter().rev().map(|(_, id, part)| (id, part)).take(4).collect()
}

#[test]
fn the_longest_questions_and_answers_are_not_clipped() {
    let Some(browser) = Browser::open() else { return };
    for (id, part) in first_and(0, longest_questions()) {
        println!("{id}/{part}");
        browser.run(async |page| {
            page.viewport(1366, 768).await?;
            page.present(&format!("#/learn/{id}/{part}?present=1")).await?;
            let (mut wrong, mut answers) = (Vec::new(), 0);
            for click in 0..30 {
                page.is_legible(&format!("{id}/{part} {click}"), &mut wrong).await?;
                answers += u32::from(page.is_true("document.querySelector('.feedback')").await?);
                page.keys(Key::PageDown + "").await?;
                if !page
                    .is_true(&format!("location.hash.startsWith('#/learn/{id}/{part}')"))
                    .await?
                {
                    break;
                }
            }
            assert!(answers > 0, "no answer was shown");
            assert!(wrong.is_empty(), "{wrong:#?}");
            page.assert_no_console_errors().await
        });
    }
}

#[test]
fn a_clicker_steps_blanks_the_screen_and_opens_scenarios() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.present("#/lab/raft?scenario=figure-8&k=30&present=1").await?;
        // In a story with notes the arrows go by steps only with Shift.
        let mut step = 30;
        for next in [Key::Right, Key::Down, Key::Right] {
            page.shifted(next.clone() + "").await?;
            step += 1;
            assert_eq!(page.step().await?, step, "{next:?}");
        }
        for previous in [Key::Left, Key::Up] {
            page.shifted(previous.clone() + "").await?;
            step -= 1;
            assert_eq!(page.step().await?, step, "{previous:?}");
        }
        // A clicker goes from headline to headline.
        for key in [Key::PageDown, Key::PageDown, Key::PageUp] {
            let before = page.big().await?;
            page.keys(key + "").await?;
            assert_ne!(page.big().await?, before);
        }
        page.act(&format!("seek {step}")).await?;
        page.keys("b").await?;
        assert!(page.is_true("document.querySelector('.black')").await?);
        page.keys(Key::Right + "").await?;
        assert!(!page.is_true("document.querySelector('.black')").await?);
        assert_eq!(page.step().await?, step, "the click that ends the black does nothing else");
        for is_black in [true, false] {
            page.keys(".").await?;
            assert_eq!(page.is_true("document.querySelector('.black')").await?, is_black);
        }
        assert_eq!(page.step().await?, step, "a remote's period takes no step");
        page.shifted("3").await?;
        page.until("the third accident", "location.hash.includes('scenario=isolated-leader')")
            .await?;
        page.until("its title", "!document.querySelector('.big').textContent.includes('Figure 8')")
            .await?;
        assert!(page.is_true("document.querySelector('.presenting')").await?);
        page.keys(Key::Escape + "").await?;
        page.until(
            "the lab",
            "!document.querySelector('.presenting') && document.querySelector('.story-controls')",
        )
        .await?;
        page.keys("p").await?;
        page.until("a presentation", "document.querySelector('.presenting .big')").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_detour_leaves_the_presented_run_unchanged() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.present("#/lab/raft?scenario=figure-8&k=30&present=1").await?;
        let (place, before) = (page.step().await?, page.fingerprint().await?);
        for name in ["detour", "detour 2"] {
            page.press_node(1).await?;
            page.press_labeled(".slide-bar button", "Crash").await?;
            assert_ne!(page.fingerprint().await?, before);
            assert!(page.text(".exploring").await?.contains("Back to the story"));
            let lines = "[...document.querySelectorAll('.sheet b, .sheet button')]";
            page.act("sheet branches").await?;
            page.until(name, &format!("{lines}.some(it => it.textContent.includes('{name}'))"))
                .await?;
            page.act("close").await?;
            page.keys(Key::Backspace + "").await?;
            assert_eq!((page.step().await?, page.fingerprint().await?), (place, before.clone()));
            assert_eq!(page.text(".exploring").await?, "");
        }
        // A statement that is refused begins no branch.
        page.act("do restart S2").await?;
        assert_eq!(page.text(".exploring").await?, "");
        assert_eq!((page.step().await?, page.fingerprint().await?), (place, before));
        page.assert_no_console_errors().await
    });
}

#[test]
fn speaker_notes_open_in_their_own_window_without_moving_the_picture() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.present("#/lab/raft?scenario=figure-8&k=30&present=1").await?;
        let frozen = page.big().await?;
        page.keys("w").await?;
        let shown = page.window().await?;
        let mut windows = page.windows().await?;
        windows.retain(|window| *window != shown);
        let notes = windows.pop().expect("a second window");
        page.switch_to_window(notes.clone()).await?;
        page.until("what is presented", "document.querySelector('.lecturer .says')?.textContent")
            .await?;
        assert!(page.text(".lecturer").await?.contains("Step 30 of"));
        assert!(page.text(".lecturer h1").await?.starts_with("Figure 8"));
        let found = page.accessibility_violations().await?;
        assert!(found.is_empty(), "{found:#?}");
        page.screenshot("present-notes").await?;
        // Freeze, and look ahead.
        page.keys("z").await?;
        page.until("frozen", "document.querySelector('.clicker [aria-pressed=true]')").await?;
        page.keys(Key::PageDown + "").await?;
        page.until(
            "the next note",
            "document.querySelector('.present h2').textContent.startsWith('Step 36')",
        )
        .await?;
        page.switch_to_window(shown.clone()).await?;
        assert_eq!(
            (page.step().await?, page.big().await?),
            (36, frozen.clone()),
            "the slide stands still"
        );
        page.keys("z").await?;
        assert_ne!(page.big().await?, frozen);
        page.switch_to_window(notes).await?;
        page.query(By::XPath("//button[contains(., 'Next')]")).first().await?.click().await?;
        page.until(
            "one more",
            "!document.querySelector('.present h2').textContent.startsWith('Step 36')",
        )
        .await?;
        page.close_window().await?;
        page.switch_to_window(shown).await?;
        assert!(page.step().await? > 36);
        page.assert_no_console_errors().await
    });
}

#[test]
fn in_a_lesson_the_answer_is_hidden_until_the_next_click() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let next = async || page.keys(Key::PageDown + "").await;
        let mut wrong = Vec::new();
        page.viewport(1920, 1080).await?;
        page.present("#/learn/raft-roles/2?present=1").await?;
        while page.count(".ask").await? == 0 {
            next().await?;
            page.settle().await?;
        }
        let heading = page.big().await?;
        assert!(heading.contains("vote for A"), "the question has lost its setup: {heading}");
        assert_eq!(page.count(".ask li").await?, 3);
        page.sees(".ask h2", "How will C find out who has won?").await?;
        assert_eq!(page.count(".right").await?, 0, "the answer is hidden");
        page.is_legible("a question", &mut wrong).await?;
        page.screenshot("present-question").await?;
        let asked = page.fingerprint().await?;
        // Exploring leaves the lesson where it was.
        page.act("do crash B").await?;
        assert_ne!(page.text(".exploring").await?, "");
        next().await?;
        page.keys(Key::Backspace + "").await?;
        assert_eq!(page.fingerprint().await?, asked);
        assert_eq!(page.big().await?, heading);
        for round in ["Vote", "Talk to a neighbor", "Vote again"] {
            assert_eq!((&*page.text(".round").await?, &page.fingerprint().await?), (round, &asked));
            next().await?;
        }
        page.until("the answer", "document.querySelector('.feedback .right')").await?;
        page.is_legible("an answer", &mut wrong).await?;
        page.screenshot("present-answer").await?;
        let answered = page.fingerprint().await?;
        page.keys(Key::PageUp + "").await?;
        assert_eq!(page.fingerprint().await?, asked);
        assert!(!page.is_true("document.querySelector('.right')").await?, "it is hidden again");
        next().await?;
        assert_eq!(page.fingerprint().await?, answered);
        let found = page.accessibility_violations().await?;
        assert!(found.is_empty(), "{found:#?}");
        page.keys("n").await?;
        let is_next = "location.hash.startsWith('#/learn/raft-roles/3') && document.querySelector('.presenting .big')";
        page.until("the next part", is_next).await?;
        assert!(wrong.is_empty(), "{wrong:#?}");
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_remote_shows_every_caption_of_a_core_lesson() {
    const CLICKS_MAX: usize = 100;
    let Some(browser) = Browser::open() else { return };
    let (mut shown, mut missing) = (0, Vec::new());

    for lesson in sample(1, course().into_iter().filter(|lesson| is_core(&lesson.id))) {
        for part in 0..lesson.own_parts() {
            let address = format!("#/learn/{}/{}", lesson.id, part + 1);
            let mut slides = String::new();
            browser.run(async |page| {
                page.viewport(1920, 1080).await?;
                page.present(&format!("{address}?present=1")).await?;
                for _ in 0..CLICKS_MAX {
                    // Only the end of a long text is sure to be on the slide.
                    let read = format!(
                        "location.hash.startsWith('{address}?') && [...document.querySelectorAll(
                        '.big, .passage:last-child')].map(element => element.textContent).join()"
                    );
                    let Some(text) =
                        page.when_drawn(&read).await?.json().as_str().map(str::to_string)
                    else {
                        break;
                    };
                    slides += &text;
                    page.keys(Key::PageDown + "").await?;
                }
                page.assert_no_console_errors().await
            });

            // Values are filled in, so only the fixed words can be compared.
            let is_shown = |text: &[Inline]| {
                text.iter().all(
                    |inline| !matches!(inline, Inline::Words(words) if !slides.contains(words)),
                )
            };
            for block in &lesson.parts[part].blocks {
                match block {
                    Block::Headline(text) if is_shown(text) => shown += 1,
                    Block::Headline(text) => missing.push(format!("{address}: {}", plain(text))),
                    _ => {}
                }
            }
        }
    }
    println!("{shown} captions are shown");
    assert!(shown > 0 && missing.is_empty(), "{missing:#?}");
}
