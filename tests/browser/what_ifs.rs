//! The controls of a what-if on the page and on a slide. What it says is tested natively.

use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

const LESSON: &str = "#/learn/raft-overview/4?stop=1";
const STORY: &str = "#/lab/raft?scenario=lecture-replication&stop=4";

/// The words above the picture, in a lesson or in a story.
const WORDS: &str = ".narrative, .story-words";

impl Page {
    async fn crash_by_keys(&self, node: usize) -> WebDriverResult<()> {
        self.give_focus(&format!(".stage [data-key=node-{node}]")).await?;
        self.keys(Key::Enter + "").await?;
        self.until("a bubble", "document.querySelector('.bubble')").await?;
        self.tab_to(".bubble [data-do^='do crash']").await?;
        self.keys(Key::Enter + "").await
    }

    async fn answer(&self, headline: &str) -> WebDriverResult<String> {
        self.sees("body", headline).await?;
        self.until("an answer", "document.querySelector('.ask-why')").await?;
        self.text(WORDS).await
    }
}

#[test]
fn a_what_if_is_made_questioned_reloaded_and_undone_by_keyboard() {
    let Some(browser) = Browser::open() else { return };
    let cases = [
        (LESSON, &[0, 2][..], "Two of three nodes are still", "Crash any node"),
        (STORY, &[4, 3, 2][..], "Three of five nodes are still", "x←1"),
    ];
    for (address, victims, before_last, stop) in cases {
        browser.run(async |page| {
            page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
            page.open(address).await?;
            page.sees(WORDS, stop).await?;
            let story = page.text(WORDS).await?;
            for victim in victims {
                page.crash_by_keys(*victim).await?;
                page.until("an answer", "document.querySelector('.ask-why')").await?;
            }
            let answer = page.answer("Nothing new can be decided").await?;

            page.tab_to(".ask-why").await?;
            page.keys(Key::Enter + "").await?;
            page.sees(".panel", "are down.").await?;
            page.keys(Key::Escape + "").await?;

            // Both ways back to the page restore the answer, its frame and its moves.
            page.refresh().await?;
            assert_eq!(page.answer("Nothing new can be decided").await?, answer);
            page.visit("#/learn").await?;
            page.back().await?;
            assert_eq!(page.answer("Nothing new can be decided").await?, answer);
            assert_eq!(page.count(".stage.what-if").await?, 1);

            page.tab_to(".go-back").await?;
            page.keys(Key::Enter + "").await?;
            page.answer(before_last).await?;
            for _ in &victims[1..] {
                page.keys(Key::Enter + "").await?;
            }
            page.until("the story", "!document.querySelector('.stage.what-if')").await?;
            assert_eq!(page.text(WORDS).await?, story);
            page.assert_no_console_errors().await
        });
    }
}

#[test]
fn why_explains_a_what_if_although_the_story_has_a_question_ahead() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open(LESSON).await?;
        page.press_labeled(".lead-on", "Crash the leader").await?;
        page.press_labeled(".lead-on", "Continue").await?;
        page.sees(WORDS, "What happens next?").await?;

        page.crash_by_keys(0).await?;
        page.answer("Nothing new can be decided").await?;
        page.press(".ask-why").await?;
        page.sees(".panel", "are down.").await
    });
}

#[test]
fn a_presenter_gets_the_readers_answer_in_a_story_and_in_a_lesson() {
    let Some(browser) = Browser::open() else { return };
    let cases = [
        (LESSON, 0, "node A", "Two of three nodes are still a majority.", "Ben sends seat3←Ben"),
        (STORY, 4, "node S5", "Four of five nodes are still a majority.", "c1 sends x←2"),
    ];
    for (address, victim, label, headline, detail) in cases {
        browser.run(async |page| {
            page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
            page.open(&format!("{address}&present=1")).await?;
            page.until("a slide", "document.querySelector('.show .said')").await?;
            let stop = page.text(".show .said").await?;

            page.press_node(victim).await?;
            page.press_labeled(".show button", label).await?;
            page.sees(".exploring", "Next plays on").await?;
            page.keys(Key::PageDown + "").await?;
            page.sees(".show .said", headline).await?;
            page.sees(".show", detail).await?;

            page.keys(Key::PageDown + "").await?;
            page.until("the story", "!document.querySelector('.exploring')").await?;
            assert_eq!(page.text(".show .said").await?, stop);

            // A remote that sends arrows follows the bar's instruction too.
            for way_back in [Key::Right, Key::Left] {
                page.press_node(victim).await?;
                page.press_labeled(".show button", label).await?;
                page.keys(Key::Right + "").await?;
                page.sees(".exploring", "Next returns to the story").await?;
                page.keys(way_back + "").await?;
                page.until("the story", "!document.querySelector('.exploring')").await?;
                assert_eq!(page.text(".show .said").await?, stop);
            }
            page.assert_no_console_errors().await
        });
    }
}
