//! The core lessons show one thing at a time, in every window, and a stop looks the same however the reader comes to it.

use quorarium_core::lesson::course::{is_core, lessons};
use serde::Deserialize;
use thirtyfour::prelude::*;

use crate::coverage::{first_and, sample};
use crate::harness::Browser;
use crate::page::Page;

const OVERVIEWS: [&str; 3] = ["raft-overview", "paxos-overview", "zab-overview"];

/// A laptop, a phone, and the laptop at 200% and 400%.
const WINDOWS: [(u32, u32); 4] = [(1366, 650), (390, 844), (683, 325), (320, 256)];

/// The most words at an ordinary stop of an overview, including those of the picture.
const WORDS_IN_LINE_MAX: usize = 95;

/// The same beside a panel, where the logs always have their terms and commands, and at the median stop of all lessons.
const WORDS_MAX: usize = 140;
const MEDIAN_MAX: usize = 85;

const PRESSES_MAX: usize = 100;

const CONTINUE: &str = ".lead-on";

/// The result of `overviews.js`.
#[derive(Deserialize)]
pub struct Stop {
    pub caption: String,
    words: Vec<String>,
    pub problems: Vec<String>,
    picture: String,
    is_ordinary: bool,
    is_helped: bool,
    has_movement: bool,
    pub is_last: bool,
}

impl Page {
    /// Clicks a link that would open a new tab, and stays in this one.
    pub async fn follow_here(&self, link: &str) -> WebDriverResult<()> {
        self.evaluate(&format!("document.querySelector('{link}').target = ''")).await?;
        self.press(link).await
    }

    async fn open_overview(&self, id: &str, (width, height): (u32, u32)) -> WebDriverResult<Stop> {
        self.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        self.viewport(width, height).await?;
        self.open("#/learn").await?;
        self.evaluate("localStorage.clear()").await?;
        self.visit(&format!("#/learn/{id}/1")).await?;
        self.stop().await
    }

    pub async fn stop(&self) -> WebDriverResult<Stop> {
        self.until("an overview", "document.querySelector('.led .stage')").await?;
        self.settle().await?;
        self.evaluate(include_str!("overviews.js")).await?;
        self.when_drawn("judgeStop()").await?.convert()
    }

    /// Presses a button of the bar, and waits for another caption.
    async fn turn_to(&self, button: &str, from: &Stop) -> WebDriverResult<Stop> {
        while button == CONTINUE && self.scrolls_first().await? {
            self.press(button).await?;
        }
        self.press(button).await?;
        let old = serde_json::json!(from.caption);
        let is_new = format!(
            "![undefined, {old}].includes(document.querySelector('#caption')?.textContent)"
        );
        self.until("another caption", &is_new).await?;
        self.stop().await
    }

    /// Chooses the first answer if there is a question, and continues.
    pub async fn next_stop(&self, from: &Stop) -> WebDriverResult<Stop> {
        if self.count(".ask.open").await? > 0 {
            self.press(".ask.open .opt").await?;
        }
        self.turn_to(CONTINUE, from).await
    }
}

fn cases() -> impl Iterator<Item = (&'static str, (u32, u32))> {
    OVERVIEWS.into_iter().flat_map(|id| WINDOWS.map(|window| (id, window)))
}

/// The number of words at each ordinary stop of a lesson. Everything that is wrong on the way is added to `wrong`.
async fn read(
    page: &Page,
    mut stop: Stop,
    is_large: bool,
    wrong: &mut Vec<String>,
) -> WebDriverResult<Vec<usize>> {
    let most = if page.count(".has-line").await? > 0 { WORDS_IN_LINE_MAX } else { WORDS_MAX };
    let mut counts = Vec::new();
    for _ in 0..PRESSES_MAX {
        counts.extend(stop.is_ordinary.then_some(stop.words.len()));
        if stop.is_ordinary && stop.words.len() > most {
            stop.problems.push(format!("{} words: {}", stop.words.len(), stop.words.join(" ")));
        }
        // On a phone, a long text scrolls the picture partly out of the window.
        if is_large && !stop.is_last && page.is_true("scrollY < 60").await? {
            stop.problems.extend(page.frame_defects().await?);
        }
        if !page.is_true("document.activeElement.matches('.lead-on')").await? {
            stop.problems.push("the button has lost the focus".to_string());
        }
        wrong.extend(stop.problems.iter().map(|it| format!("at \"{:.40}\", {it}", stop.caption)));
        if stop.is_last {
            return Ok(counts);
        }
        stop = page.next_stop(&stop).await?;
    }
    panic!("the lesson does not end");
}

fn median(counts: &mut [usize]) -> usize {
    counts.sort_unstable();
    counts[counts.len() / 2]
}

#[test]
fn every_stop_is_short_and_whole_and_in_view() {
    let Some(browser) = Browser::open() else { return };
    let mut wrong = Vec::new();
    let mut check = |id: &str, window: (u32, u32)| {
        let (mut counts, mut found) = (Vec::new(), Vec::new());
        browser.run(async |page| {
            let first = page.open_overview(id, window).await?;
            counts = read(page, first, window.1 >= 650, &mut found).await?;
            page.assert_no_console_errors().await
        });
        wrong.extend(found.iter().map(|it| format!("{id} in {window:?}: {it}")));
        counts
    };

    let core = || lessons().map(|it| it.id).filter(|it| is_core(it));
    let sampled = first_and(1, core());
    let [laptop, others @ ..] = WINDOWS;
    let mut counts = Vec::new();
    for id in &sampled {
        counts.extend(check(id, laptop));

        // The lessons share their layout, so the overviews stand for all in the zoomed windows.
        let windows = others.into_iter().filter(|it| it.1 >= 650 || OVERVIEWS.contains(id));
        for window in sample(1, windows) {
            check(id, window);
        }
    }

    // The limit applies to the whole course, so the other lessons decide if a sample exceeds it.
    if median(&mut counts) > MEDIAN_MAX {
        let rest = core().filter(|id| !sampled.contains(id));
        counts.extend(rest.flat_map(|id| check(id, laptop)));
    }

    let median = median(&mut counts);
    let most = counts.iter().max().unwrap();
    println!("{} ordinary stops: median {median} words, at most {most}", counts.len());
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(median <= MEDIAN_MAX);
}

#[test]
fn feedback_names_the_choice_and_the_text_leads_back_to_its_stop() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open_overview(OVERVIEWS[0], WINDOWS[0]).await?;
        page.visit("#/learn/raft-overview/3").await?;
        page.continue_until(".ask").await?;
        page.press_labeled(".opt", "Once all three").await?;
        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
page.press_labeled(CONTINUE, "Run and see").await?;
// A real press could come just after the movement has ended by itself.
page.evaluate("const it = document.querySelector('.lead-on'); if (!document.querySelector('.mistake')) it.click()").await?;
page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
page.sees(".mistake", "Once all three").await?;
        page.press_labeled(".feedback button", "Why?").await?;
        page.sees(".unfolded", "another node still has").await?;
        assert_eq!(page.accessibility_violations().await?, [""; 0]);

        page.lead_on("Continue").await?;
        let stop = page.stop().await?;
        let headline = page.text(".passage:last-child > :is(.headline, .lead)").await?;
        page.follow_here(".as-text").await?;
        page.sees(".passage:target", headline.trim()).await?;
        page.press_labeled(".passage:target a", "Watch this").await?;
        assert_eq!(page.stop().await?.picture, stop.picture);
        page.sees(".passage:last-child", headline.trim()).await?;
        Ok(())
    });
}

fn assert_same(stop: &Stop, again: &Stop, way: &str) {
    assert_eq!(again.caption, stop.caption, "after {way}");
    assert_eq!(again.picture, stop.picture, "after {way} at \"{}\"", stop.caption);
}

#[test]
fn back_and_replay_reproduce_the_picture() {
    let Some(browser) = Browser::open() else { return };
    for (id, window) in sample(1, cases()) {
        browser.run(async |page| {
            let mut stop = page.open_overview(id, window).await?;
            let mut replays = 0;
            while !stop.is_last {
                stop = page.next_stop(&stop).await?;
                if stop.is_helped {
                    continue;
                }
                let before = page.turn_to(".go-back", &stop).await?;
                assert_same(&stop, &page.turn_to(CONTINUE, &before).await?, "Back and Continue");
                if stop.has_movement {
                    page.press(".replay").await?;
                    assert_same(&stop, &page.stop().await?, "Replay");
                    replays += 1;
                }
            }
            assert!(replays >= 8, "{id} has only {replays} movements");
            Ok(())
        });
    }
}

#[test]
fn a_movement_plays_and_comes_to_rest_in_the_picture_of_its_stop() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let first = page.open_overview(OVERVIEWS[0], WINDOWS[0]).await?;
        let stop = page.next_stop(&first).await?;
        let step = page.step().await?;

        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
        let watch = "const main = document.querySelector('main'); window.steps = [];
            new MutationObserver(() => steps.push(+main.dataset.step)).observe(main, { attributeFilter: ['data-step'] })";
        page.evaluate(watch).await?;
        page.press(".replay").await?;
        page.until("the movement", &format!("steps[0] < {step} && steps.at(-1) === {step}")).await?;
        assert_same(&stop, &page.stop().await?, "the movement");
        Ok(())
    });
}

#[test]
fn continue_on_the_start_page_restores_the_stop() {
    let Some(browser) = Browser::open() else { return };
    for (id, window) in sample(1, cases()) {
        let left_at = sample(5, 0..30);
        browser.run(async |page| {
            let mut stop = page.open_overview(id, window).await?;
            for presses in 0.. {
                stop = page.next_stop(&stop).await?;
                if stop.is_last {
                    break;
                }
                if left_at.contains(&presses) {
                    page.press(".brand").await?;
                    page.until("the start page", "!document.querySelector('.led')").await?;
                    page.refresh().await?;
                    page.press_labeled("a", "Continue").await?;
                    assert_same(&stop, &page.stop().await?, "leaving");
                }
            }
            Ok(())
        });
    }
}

#[test]
fn a_touch_leads_to_a_what_if_and_back_to_the_story() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open_overview(OVERVIEWS[0], WINDOWS[0]).await?;
        page.visit("#/learn/raft-overview/4").await?;
        page.sees(CONTINUE, "Crash the leader").await?;
        let stop = page.stop().await?;

        page.press_node(0).await?;
        page.sees(".bubble p", "A's role is follower, and its log has 1 entry.").await?;
        assert_eq!(page.accessibility_violations().await?, [""; 0]);
        page.press_labeled(".bubble button", "Cut off").await?;
        page.sees("#caption", "Two of three nodes are still a majority.").await?;
        page.sees("#caption", "Ben sends seat3←Ben, which is confirmed.").await?;

        page.press_node(2).await?;
        page.press_labeled(".bubble button", "Crash").await?;
        page.sees("#caption", "Nothing new can be decided: no node can reach a majority.").await?;
        assert_eq!(page.accessibility_violations().await?, [""; 0]);

        page.press_labeled(CONTINUE, "Back to the story").await?;
        assert_same(&stop, &page.stop().await?, "a what-if");
        page.press_node(0).await?;
        page.press_labeled(".bubble button", "All variables").await?;
        page.sees(".panel", "votedFor").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn open_in_lab_brings_the_run_its_names_and_its_picture_and_lets_it_run() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open_overview(OVERVIEWS[0], WINDOWS[0]).await?;
        page.visit("#/learn/raft-overview/4").await?;
        page.press_labeled(".lesson-bar button", "Open in lab").await?;
        page.sees(".lab-page .plain-stage", "Ann").await?;

        // This part has manual timers, with which no election would follow.
        page.visit("#/learn/raft-replication/1").await?;
        let stop = page.stop().await?;
        page.press_labeled(".lesson-bar button", "Open in lab").await?;
        page.press_labeled(".acts-now .btn", "Crash").await?;
        page.keys(Key::PageDown + "").await?;
        page.press(".dock .play").await?;
        page.sees(".stage", "candidate").await?;

        page.press_button("Back to the lesson").await?;
        page.press_labeled(CONTINUE, "Back to the story").await?;
        assert_same(&stop, &page.stop().await?, "the lab");
        Ok(())
    });
}

/// How a reader makes the moves of an overview.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Hand {
    Mouse,
    Finger,
    Keys,
}

impl Page {
    async fn use_hand(&self, hand: Hand, selector: &str) -> WebDriverResult<()> {
        self.reach_control(selector, "").await?;
        match hand {
            Hand::Finger => self.tap(selector, 1).await,
            _ => self.press(selector).await,
        }
    }

    /// Checks that the bubble of each node has no word that could be the name of a variable.
    pub async fn check_bubbles(&self) -> WebDriverResult<()> {
        let keys = "return [...document.querySelectorAll('.stage [data-key^=node-]')].map(node => node.dataset.key)";
        for key in self.evaluate(keys).await?.convert::<Vec<String>>()? {
            self.act(&format!("open {key}")).await?;
            self.until("a bubble", "document.querySelector('.bubble')").await?;
            let text = self.text(".bubble p").await?;
            let is_variable = |word: &str| {
                word.starts_with(char::is_lowercase) && word.contains(char::is_uppercase)
            };
            assert!(!text.split(' ').any(is_variable) && !text.contains("term"), "{text}");
            self.keys(Key::Escape + "").await?;
        }
        Ok(())
    }

    /// Reaches an overview's goal by crashing a node in its bubble.
    async fn reach_goal(&self, hand: Hand, id: &str) -> WebDriverResult<()> {
        let victim = if id == "paxos-overview" {
            "[data-key=node-2]"
        } else {
            ".stage [data-key^=node-][aria-label*=', lead']"
        };
        self.use_hand(hand, victim).await?;
        self.use_hand(hand, ".bubble [data-do^='do crash']").await?;
        if id == "paxos-overview" {
            self.use_hand(hand, ".goals [data-do^='guide press']").await?;
        }
        self.use_hand(hand, ".lesson-bar .play").await?;
        self.sees("#caption", "Goal reached").await
    }
}

#[test]
fn an_overview_is_finished_on_the_picture_by_mouse_and_by_touch_and_with_enter_alone() {
    let Some(browser) = Browser::open() else { return };
    let hands = [Hand::Mouse, Hand::Finger, Hand::Keys];
    for (id, hand) in sample(3, OVERVIEWS.into_iter().flat_map(|id| hands.map(|hand| (id, hand)))) {
        browser.run(async |page| {
            let window = WINDOWS[usize::from(hand == Hand::Finger)];
            let mut stop = page.open_overview(id, window).await?;
            let mut moves = 0;
            for _ in 0..PRESSES_MAX {
                let has_tag = page.count(".move-tag.main").await? > 0;
                let is_asked = page.count(".ask.open").await? > 0;
                if hand == Hand::Mouse && has_tag {
                    page.check_bubbles().await?;
                }
                moves += usize::from(has_tag);

                match hand {
                    Hand::Keys if is_asked => page.keys("2" + Key::Enter).await?,
                    Hand::Keys => page.keys(Key::Enter + "").await?,
                    _ if has_tag => page.use_hand(hand, ".move-tag.main").await?,
                    _ if page.count(".led.acting").await? > 0 => page.reach_goal(hand, id).await?,
                    _ => {
                        if is_asked {
                            page.use_hand(hand, ".ask.open .opt").await?;
                        }
                        page.use_hand(hand, CONTINUE).await?;
                    }
                }

                stop = page.stop().await?;
                assert_eq!(
                    page.count(".in-what-if").await?,
                    0,
                    "{id} by {hand:?}: {}",
                    stop.caption
                );
                if stop.is_last {
                    break;
                }
            }
            assert!(
                stop.is_last && moves >= 4,
                "{id} by {hand:?}: {moves} moves, at {}",
                stop.caption
            );
            page.assert_no_console_errors().await
        });
    }
}

#[test]
fn the_last_goal_is_reached_with_the_buttons_of_the_bar() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open_overview(OVERVIEWS[0], WINDOWS[0]).await?;
        page.visit("#/learn/raft-overview/5").await?;
        page.sees("#part", "Break it yourself").await?;
        page.press(CONTINUE).await?;

        page.press_labeled(".acts-now .btn", "Crash").await?;
        page.press(".lesson-bar .play").await?;
        page.sees("#caption[aria-live=polite]", "Goal reached").await?;
        assert!(page.is_true("document.activeElement.matches('.lead-on')").await?);

        // Looking back at the story does not undo the goal.
        let reached = page.fingerprint().await?;
        for button in [".go-back", ".go-back", CONTINUE, CONTINUE] {
            page.press(button).await?;
            page.settle().await?;
        }
        page.sees(".outcome", "Goal reached").await?;
        assert_eq!(page.fingerprint().await?, reached);
        Ok(())
    });
}
