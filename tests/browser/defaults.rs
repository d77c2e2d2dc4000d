//! Under default settings, the page leaks nothing and drops nothing.

use quorarium_core::link::{Link, Query};
use quorarium_core::site::reference;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;
use crate::site;

const SEED: &str = "return document.querySelector('.order > code').textContent.split(' ').at(-1)";

impl Page {
    async fn seed(&self) -> WebDriverResult<String> {
        self.sees(".order > code", "--seed").await?;
        self.evaluate(SEED).await?.convert()
    }

    /// The scenario in the link or the embed code that the Share sheet shows.
    async fn shared_text(&self) -> WebDriverResult<String> {
        let field = "document.querySelector('.linkrow .field')?.value";
        self.until("the link", &format!("{field}?.includes('s=1')")).await?;
        let packed = format!("return {field}.match(/s=1[\\w-]+/)[0]");
        Ok(unpacked(&self.evaluate(&packed).await?.convert::<String>()?))
    }
}

fn unpacked(query: &str) -> String {
    Link::parse(Query::parse(query).get("s").unwrap().text()).0.unpacked().unwrap()
}

#[test]
fn each_quiz_has_a_new_seed_and_a_printed_one_can_be_opened_again() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/teach/worksheets?topics=paxos&count=2").await?;
        let printed = page.seed().await?;
        page.refresh().await?;
        page.sees(".order > code", &printed).await?;
        page.evaluate("window.print = () => {}").await?;
        page.press_labeled(".proof-bar button", "Print").await?;

        page.press_labeled(".order label", "DIFF, TRUNC or SNAP").await?;
        page.sees(".order > code", "zab-sync").await?;
        assert_ne!(page.seed().await?, printed, "other topics are another quiz");

        page.open("#/teach").await?;
        page.open("#/teach/worksheets").await?;
        assert_ne!(page.seed().await?, printed, "a later visit is another quiz");

        page.press(".earlier-quizzes button").await?;
        page.sees(".order > code", &format!("paxos --count 2 --seed {printed}")).await?;
        page.press_button("Answer key").await?;
        page.sees("#paper", &format!("Generated with seed {printed}.")).await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn only_the_address_bar_has_the_speaker_notes_unless_the_author_asks() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let story =
            "cluster raft 3\ntimeout A\nsettle\nnote A leads.\naside This is on the exam.\n";
        page.open("#/lab/raft").await?;
        page.open_file("story.scenario", story.as_bytes().to_vec()).await?;
        page.sees("#app", "A leads.").await?;

        page.keys("s").await?;
        for tab in ["Link", "Embed"] {
            page.press_labeled(".sheet .seg button", tab).await?;
            assert_eq!(
                page.shared_text().await?,
                story.replace("aside This is on the exam.\n", "")
            );
        }
        page.press_labeled(".sheet label", "Include the speaker notes").await?;
        page.settle().await?;
        assert_eq!(page.shared_text().await?, story);

        let address: String =
            page.evaluate("return location.hash.split('?')[1]").await?.convert()?;
        assert_eq!(unpacked(&address), story);
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_link_with_a_check_that_cannot_fail_plays_and_says_so() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open(&reference::address("cluster raft 3\nnever A.log[0] = 1\nstep 9")).await?;
        page.sees("#app", "Line 2: `A.log[0] = 1` has the same result in every state").await?;
        assert_eq!(page.step().await?, 9);
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_lesson_with_the_id_of_one_of_ours_does_not_complete_ours() {
    let with_course = || {
        site::with_files("namesake", |folder| {
            let lesson = "+++\nformat = 1\nid = \"quorums\"\ntitle = \"Mine\"\nminutes = 1\n+++\nAbout.\n\n\
                ## Only\n```scenario\ncluster raft 3\n```\nThat is all.\n";
            std::fs::write(folder.join("quorums.md"), lesson).unwrap();
            site::quorarium(folder, &["compile", "quorums.md", "--out", "mine"]);
        })
    };
    let Some(browser) = Browser::open_at(with_course, &[]) else { return };
    browser.run(async |page| {
        page.open("#/learn?file=./mine/quorums.lesson").await?;
        let stored = "localStorage['quorarium-progress'] === '2~mine/quorums.lesson/quorums.1'";
        page.until("the progress", stored).await?;

        page.open("#/learn").await?;
        page.until("the lessons", "document.querySelector('.chapters a')").await?;
        let status = "return document.querySelector('.chapters a[href^=\"#/learn/quorums\"] .sr').textContent";
        let status: String = page.evaluate(status).await?.convert()?;
        assert!(!status.contains("1 of"), "{status}");
        Ok(())
    });
}

#[test]
fn a_saved_multi_raft_run_opens_with_its_branches() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let file = include_str!("../data/frozen/multi-raft-branches-format1.scenario");
        page.open("#/multi-raft").await?;
        page.sees("#app", "ranges").await?;
        page.open_file("branches.scenario", file.as_bytes().to_vec()).await?;
        page.sees(".top .branch", "2 of 2").await?;

        page.press(".top .branch").await?;
        page.press_labeled(".sheet button", "main").await?;
        page.sees(".top .branch", "1 of 2").await?;

        let downloads = page.downloads("branches").await?;
        page.keys("s").await?;
        page.press_labeled(".sheet .seg button", "Text").await?;
        page.press_button("Save to a file").await?;
        let saved = std::fs::read_to_string(downloads.with_extension("scenario").await).unwrap();
        assert!(saved.contains("#: current main\n#: branch from 3 s\n"), "{saved}");
        assert!(saved.contains("#:   crash s1\n"), "{saved}");
        page.assert_no_console_errors().await
    });
}
