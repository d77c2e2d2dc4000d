//! The web app as `quorarium serve` and `quorarium open` show it.

use std::fs;
use std::path::PathBuf;

use crate::harness::Browser;
use crate::serving::Serving;
use crate::site;

const LESSON: &str = include_str!("../data/input/lessons/clean/mine.md");

/// Starts the program, and returns it with the root of its site and the rest of the address that it printed.
fn start(arguments: &[&str]) -> (Serving, String, String) {
    let serving = Serving::start(site::program(), arguments, &site::built_page().to_string_lossy());
    let (root, rest) = serving.address.split_at(serving.address.find('#').unwrap());
    let (root, rest) = (root.to_string(), rest.to_string());
    (serving, root, rest)
}

fn folder(name: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    folder
}

#[test]
fn a_previewed_lesson_reloads_when_it_is_saved() {
    let folder = folder("previewed");
    fs::write(folder.join("mine.md"), LESSON).unwrap();
    let (_serving, root, rest) = start(&["serve", &folder.to_string_lossy()]);
    let Some(browser) = Browser::open_at(|| root, &[]) else { return };
    browser.run(async |page| {
        page.open(&rest).await?;
        page.press_labeled("main a", "Mine").await?;
        page.sees("main", "The leader is").await?;
        fs::write(folder.join("mine.md"), LESSON.replace("The leader is", "The election goes to"))?;
        page.sees("main", "The election goes to").await?;
        page.screenshot("previewed-lesson").await
    });
}

#[test]
fn an_opened_counterexample_ends_in_its_violation() {
    let file = folder("opened").join("found.scenario");
    let votes = "timeout A\ntimeout C\ndeliver A->B RequestVote\ndeliver C->B RequestVote";
    let replies = "deliver B->A RequestVoteReply\ndeliver B->C RequestVoteReply";
    let start_of_file = "cluster raft 3\nrule off raft.refuse-voted\ntimers manual\nnetwork manual";
    fs::write(&file, format!("{start_of_file}\n{votes}\n{replies}\n")).unwrap();
    let (_serving, root, rest) = start(&["open", &file.to_string_lossy(), "--no-browser"]);
    let Some(browser) = Browser::open_at(|| root, &[]) else { return };
    browser.run(async |page| {
        page.open(&rest).await?;
        page.sees("main", "Election Safety").await?;
        let last = page.step().await?;
        page.keys(",").await?;
        page.settle().await?;
        assert_eq!((last, page.step().await?), (6, 5));
        page.screenshot("opened-counterexample").await?;
        page.assert_no_console_errors().await
    });
}
