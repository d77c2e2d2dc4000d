//! `quorarium check` reports a subject that is not in the picture, in stories and in lessons.

use crate::support::program::{file, quorarium};

const ELECTION: &str = "cluster raft 3\ntimers manual\nnetwork manual\ntimeout A\n";

/// Checks a story that ends with these lines, and returns the exit code and the complaints.
fn story(name: &str, lines: &str) -> (Option<i32>, String) {
    let path = file(&format!("{name}.scenario"), format!("{ELECTION}{lines}\n"));
    let (code, _, complaints) = quorarium(&["check", &path]);
    (code, complaints.replace(&path, "story"))
}

#[test]
fn a_story_whose_subjects_are_in_the_picture_passes() {
    let lines = "note A asks.\nabout message A->B requestvote\nsettle\nnote A leads.\nabout votes for A\n\
        request x=1\nquestion Committed?\nabout entry x=1 # not yet\nsettle\nreveal Yes.\nabout entry 1 for B";
    assert_eq!(story("good-subjects", lines), (Some(0), String::new()));
}

#[test]
fn a_subject_that_is_missing_fails_with_its_line() {
    for (subject, says) in [
        ("entry 3", "no log has such an entry"),
        ("entry x=1 for B", "B's log has no such entry"),
        ("message B->A", "Choose from A->B RequestVote, A->C RequestVote"),
        ("message A->B Promise", "no such message is in flight"),
        ("promises", "no node has such a count"),
        ("votes for Z", "unknown node \"Z\""),
    ] {
        let (code, complaints) = story("missing-subject", &format!("note Look.\nabout {subject}"));
        assert_eq!(code, Some(1), "{subject}: {complaints}");
        assert!(
            complaints.starts_with("story:6: the subject is not in the picture"),
            "{complaints}"
        );
        assert!(complaints.contains(says), "{complaints}");
    }

    let (code, complaints) = story("stray-subject", "note Look.\nsettle\nabout votes");
    assert!(code == Some(1) && complaints.starts_with("story:7: no stop is at"), "{complaints}");
}

#[test]
fn a_subject_that_cannot_be_read_is_invalid() {
    for subject in
        ["entry", "entry 0", "message", "message A-B", "message A-> Vote", "none", "the leader"]
    {
        let (code, complaints) = story("unknown-subject", &format!("note Look.\nabout {subject}"));
        assert_eq!(code, Some(2), "{subject}: {complaints}");
        assert!(
            complaints.starts_with("story:6") && complaints.contains("unknown subject"),
            "{complaints}"
        );
    }
}

#[test]
fn running_a_story_only_warns_about_its_subjects() {
    let path = file("warned-subject.scenario", format!("{ELECTION}note Look.\nabout entry 3\n"));
    let (code, _, complaints) = quorarium(&["run", &path]);
    assert!(code == Some(0) && complaints.contains(":6: warning: the subject"), "{complaints}");
}

/// Checks a lesson with one `picture` block, whose setting is on line 20.
fn lesson(setting: &str, flags: &[&str]) -> (Option<i32>, String) {
    let text = format!(
        "+++\nformat = 1\nid = \"subject\"\ntitle = \"A subject\"\nminutes = 1\n+++\n\n## A write\n\n\
        ```scenario\n{ELECTION}settle\nrequest x=1\n```\n\n```picture\n{setting}\n```\n\nA has a new entry.\n"
    );
    let path = file("01-subject.md", text);
    let (code, _, complaints) = quorarium(&[&["check", &path], flags].concat());
    (code, complaints.replace(&path, "lesson"))
}

#[test]
fn a_lesson_fails_for_a_missing_subject_and_is_warned_about_a_missing_count() {
    for subject in ["entry x=1", "message A->C AppendEntries", "votes"] {
        assert_eq!(lesson(&format!("about = \"{subject}\""), &[]), (Some(0), String::new()));
    }

    for (setting, code, says) in [
        ("about = \"entry 7\"", 1, "the subject is not in the picture"),
        ("about = \"message C->B\"", 1, "the subject is not in the picture"),
        ("about = \"leader\"", 1, "unknown subject"),
        ("about = \"entry 1\"\ncount = \"votes\"", 1, "the subject keeps the tally"),
        ("count = \"promises\"", 0, "warning: the count is not in the picture"),
        ("show = [\"index 7\"]", 0, "warning: index 7 is not in the picture"),
    ] {
        let (exit, complaints) = lesson(setting, &[]);
        assert_eq!(exit, Some(code), "{setting}: {complaints}");
        assert!(complaints.starts_with(&format!("lesson:20: {says}")), "{setting}: {complaints}");
    }
    assert_eq!(lesson("count = \"promises\"", &["--strict"]).0, Some(1));
}
