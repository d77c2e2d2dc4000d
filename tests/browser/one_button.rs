//! The main button leads through every part of the course with equally many presses at every size, and keeps what is new in view.

use quorarium_core::lesson::Block;
use quorarium_core::lesson::passage::Kind;
use quorarium_core::lesson::path::LearningPath;
use quorarium_core::lesson::prose::{Inline, Prose};
use serde::Deserialize;
use std::collections::BTreeSet;
use thirtyfour::prelude::*;

use crate::course::{course, lesson};
use crate::coverage::{first_and, sample};
use crate::harness::Browser;
use crate::page::Page;

const BUTTON: &str = ".lead-on";

/// A small laptop, a phone, and that laptop zoomed to 200% and to 400%.
const WINDOWS: [(u32, u32); 4] = [(1366, 650), (390, 844), (683, 325), (320, 256)];

/// Every run includes these parts: a review question that ends with its verdict, a choice with a long word, and a goal with a
/// long button.
const HARD_PARTS: [(&str, usize); 3] =
    [("quorum-loss", 8), ("zookeeper-recipes", 1), ("multi-raft-cockroach", 6)];

/// No part takes this many presses, even with every hint.
const PRESSES_MAX: usize = 80;

/// The result of `one_button.js`.
#[derive(Deserialize)]
struct Seen {
    problems: Vec<String>,
    /// The middle of the button, if the window has room to keep it in place.
    middle: Option<(i64, i64)>,
    /// True if the next press only scrolls.
    scrolls: bool,
    address: String,
    text: String,
    is_asking: bool,
}

impl Page {
    /// True if a lesson's button has more text to scroll to.
    pub async fn scrolls_first(&self) -> WebDriverResult<bool> {
        self.settle().await?;
        self.is_true("document.querySelector('.lead-on.scrolls')").await
    }

    /// Reads to the end of a lesson's text, and presses the button, which must then have this label.
    pub async fn lead_on(&self, label: &str) -> WebDriverResult<()> {
        self.until("the lesson", "document.querySelector('.lead-on')").await?;
        while self.scrolls_first().await? {
            self.press(BUTTON).await?;
        }
        self.press_labeled(BUTTON, label).await?;
        self.settle().await
    }

    /// Presses a lesson's button until an element appears.
    pub async fn continue_until(&self, selector: &str) -> WebDriverResult<()> {
        self.until("the lesson", "document.querySelector('.lead-on')").await?;
        for _ in 0..PRESSES_MAX {
            self.settle().await?;
            if self.count(selector).await? > 0 {
                return Ok(());
            }
            self.press(BUTTON).await?;
        }
        panic!("the lesson does not come to {selector}")
    }

    /// Presses the button until the part has ended.
    async fn walk_part(&self) -> WebDriverResult<Walk> {
        let judge = async || -> WebDriverResult<Seen> {
            self.until("the lesson", "document.querySelector('.lead-on')").await?;
            self.when_drawn("judgeLesson()").await?.convert()
        };
        let (mut walk, mut seen) = (Walk::default(), judge().await?);
        let address = seen.address.clone();

        for _ in 0..PRESSES_MAX {
            let when = format!("after {} presses", walk.presses);
            walk.problems.extend(seen.problems.iter().map(|problem| format!("{when}, {problem}")));
            walk.middles.extend(seen.middle);

            self.press(BUTTON).await?;
            self.settle().await?;
            let has_left = self.evaluate("return location.hash").await?.json() != &address;
            let next = if has_left { None } else { Some(judge().await?) };

            // Where the button follows the text, the way to it has already scrolled through that.
            if !seen.scrolls || next.as_ref().is_none_or(|next| next.text != seen.text) {
                walk.presses += 1;
                walk.questions.extend(seen.is_asking.then_some(seen.text));
            }
            let Some(next) = next else { return Ok(walk) };
            seen = next;
        }
        panic!("{address} does not end")
    }
}

/// What happened on the way through a part.
#[derive(Default)]
struct Walk {
    /// Those that only scroll do not count.
    presses: usize,
    problems: Vec<String>,
    /// The places that the button had.
    middles: BTreeSet<(i64, i64)>,
    /// The text of the page at each question.
    questions: Vec<String>,
}

#[test]
fn one_button_leads_through_the_parts_at_every_size() {
    let Some(browser) = Browser::open() else { return };
    let course = course();
    // Each review question is the first of one lesson.
    let parts = course.iter().flat_map(|lesson| {
        (1..=lesson.parts.len().min(lesson.own_parts() + 1)).map(move |part| (&*lesson.id, part))
    });
    let (hard, others): (Vec<_>, Vec<_>) = parts.partition(|it| HARD_PARTS.contains(it));
    assert_eq!(hard.len(), HARD_PARTS.len());

    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("#/learn").await?;
        page.evaluate(include_str!("one_button.js")).await.map(drop)
    });

    let mut wrong = Vec::new();
    for (id, part) in hard.into_iter().chain(first_and(2, others)) {
        let mut counts = Vec::new();
        browser.run(async |page| {
            for (width, height) in WINDOWS {
                page.viewport(width, height).await?;
                page.visit("#/learn").await?;
                page.until("the list", "!document.querySelector('.led')").await?;
                page.visit(&format!("#/learn/{id}/{part}")).await?;
                page.until("the part", "document.querySelector('.led')").await?;
                page.evaluate("window.lastText = null").await?;

                let Walk { presses, mut problems, middles, .. } = page.walk_part().await?;
                problems
                    .extend((middles.len() > 1).then(|| format!("the button moves: {middles:?}")));
                wrong.extend(
                    problems.iter().map(|problem| format!("{id}/{part} at {width}: {problem}")),
                );
                counts.push(presses);
            }
            Ok(())
        });
        let is_equal = counts.iter().all(|it| *it == counts[0]);
        wrong.extend((!is_equal).then(|| format!("{id}/{part} takes {counts:?} presses")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// For each question of a part, the first words of every headline and paragraph between the last movement and that question.
/// Paragraphs behind More are left out.
fn premises(lesson: &quorarium_core::lesson::Lesson, part: usize) -> Vec<Vec<String>> {
    let (blocks, passages) = (&lesson.parts[part].blocks, lesson.passages(part));
    let words = |block: usize| {
        let text = match (&blocks[block], block.checked_sub(1).map(|above| &blocks[above])) {
            (Block::Prose(_), Some(Block::Prose(_))) if lesson.parts[0].has_captions => {
                return None;
            }
            (Block::Headline(text) | Block::Prose(Prose::Paragraph(text)), _) => text,
            _ => return None,
        };
        text.iter().find_map(|inline| match inline {
            Inline::Words(words) => Some(words.clone()),
            _ => None,
        })
    };

    let stops = passages.chunk_by(|_, next| !next.opens_stop);
    let asking = stops.filter(|stop| matches!(stop[stop.len() - 1].kind, Kind::Question(_)));
    asking
        .map(|stop| (stop[0].start..stop[stop.len() - 1].end).filter_map(words).collect())
        .collect()
}

#[test]
fn on_the_raft_path_the_button_never_moves_and_each_question_has_its_premises() {
    const PATH: &str = "raft-in-45-minutes";
    let Some(browser) = Browser::open() else { return };
    let path = LearningPath::built_in().into_iter().find(|path| path.id == PATH).expect("the path");

    for (width, height) in sample(1, [WINDOWS[0], WINDOWS[1]]) {
        browser.run(async |page| {
            page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
            page.viewport(width, height).await?;
            page.open("#/learn").await?;
            page.evaluate("localStorage.clear()").await?;
            page.open(&format!("#/learn/{}?path={PATH}", path.lessons[0].id)).await?;
            page.evaluate(include_str!("one_button.js")).await.map(drop)
        });

        let (mut all, mut reviews) = (Walk::default(), 0);
        for (done, listed) in path.lessons.iter().enumerate() {
            let lesson = lesson(&listed.id);
            for part in
                lesson.order(|id| path.lessons[..done].iter().any(|earlier| earlier.id == id))
            {
                browser.run(async |page| {
                    let place = format!("{}/{}", lesson.id, part + 1);
                    let title = lesson
                        .recalled_in(part)
                        .map_or(&*lesson.parts[part].title, |_| "Review question");
                    page.sees("#part", title).await?;
                    let walk = page.walk_part().await?;

                    let expected = premises(&lesson, part);
                    assert_eq!(walk.questions.len(), expected.len(), "the questions of {place}");
                    for (text, premises) in walk.questions.iter().zip(expected) {
                        let missing = premises.iter().filter(|words| !text.contains(*words));
                        all.problems
                            .extend(missing.map(|words| format!("{place} lacks \"{words}\"")));
                    }
                    all.problems
                        .extend(walk.problems.iter().map(|problem| format!("{place}: {problem}")));
                    all.presses += walk.presses;
                    all.middles.extend(walk.middles);
                    all.questions.extend(walk.questions);
                    Ok(())
                });
                reviews += usize::from(lesson.recalled_in(part).is_some());
            }
        }

        let (presses, questions) = (all.presses, all.questions.len());
        println!(
            "at {width}: {presses} presses, {questions} questions, of which {reviews} are reviews"
        );
        browser.run(async |page| page.sees("main", "You have reached the end of this path").await);
        assert!(all.problems.is_empty(), "{}", all.problems.join("\n"));
        assert_eq!((all.middles.len(), reviews > 0), (1, true), "{:?}", all.middles);
    }
}

#[test]
fn the_button_shows_a_question_before_it_reveals_the_answer() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.viewport(390, 844).await?;
        page.open("#/learn/raft-on-disk/1").await?;
        page.continue_until(".ask.open").await?;
        let is_in_view =
            "document.querySelector('.ask li:last-child').getBoundingClientRect().bottom
            <= document.querySelector('.lesson-bar').getBoundingClientRect().top + 1";
        assert!(!page.is_true(is_in_view).await?);

        page.press_labeled(BUTTON, "Continue").await?;
        page.until("the choices", is_in_view).await?;

        page.lead_on("Run and see").await?;
        page.sees(".correction", "Right answer").await
    });
}

#[test]
fn a_click_adds_only_its_own_text_to_the_live_region_and_highlights_what_it_points_at() {
    const WATCH: &str = "window.added = [];
        new MutationObserver(changes => added.push(...changes.flatMap(change =>
            change.type === 'characterData' ? [change.target] : [...change.addedNodes])))
            .observe(document.querySelector('#caption[aria-live=polite]:not([role])'), { subtree: true, childList: true, characterData: true })";
    const ADDED: &str = "const nodes = [...new Set(added.splice(0))];
        return nodes.filter(node => !nodes.some(other => other !== node && other.contains(node))).map(node => node.textContent).join('')";

    let with_lesson = || {
        crate::site::with_files("argument", |folder| {
            let source =
                quorarium_core::lesson::compile::read(include_str!("../data/lessons/argument.md"));
            std::fs::write(folder.join("argument.lesson"), source.unwrap().lesson.to_bytes())
                .unwrap();
        })
    };
    let Some(browser) = Browser::open_at(with_lesson, &[]) else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.viewport(1366, 650).await?;
        page.open("#/learn?file=argument.lesson").await?;
        page.sees(".headline", "Every node has the entry.").await?;
        page.evaluate(WATCH).await?;

        for (text, entries) in [
            ("The leader's entry is lost with it.", 1),
            ("But one follower has a replica, and so has the other.", 2),
            ("Whichever of them wins the election therefore has the entry.", 0),
        ] {
            page.lead_on("Continue").await?;
            assert_eq!(page.evaluate(ADDED).await?.json(), text);
            assert_eq!(page.count(".stage .cell.cited").await?, entries);
        }

        page.lead_on("Continue").await?;
        assert!(page.evaluate(ADDED).await?.convert::<String>()?.starts_with("Can a follower"));
        page.sees("#caption", "Suppose that the leader crashes").await?;
        page.sees(".warnings", "Rule off").await?;
        assert_eq!(page.accessibility_violations().await?, [""; 0]);

        page.press_labeled(".opt", "No, it needs").await?;
        page.lead_on("Run and see").await?;
        page.sees(".weighty", "A candidate needs only a majority").await?;
        let size = |selector| {
            format!("parseFloat(getComputedStyle(document.querySelector('{selector}')).fontSize)")
        };
        assert!(page.is_true(&format!("{} > {}", size(".weighty"), size(".headline"))).await?);
        assert_eq!(page.accessibility_violations().await?, [""; 0]);
        page.assert_no_console_errors().await
    });
}
