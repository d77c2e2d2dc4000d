//! `quorarium check` and `new-lesson`, by their program.

use super::{COURSE, OTHER, SMALL};
use crate::support::program::{file, folder, quorarium, written};
use std::fs;

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn check_counts_what_holds() {
    let (code, printed, complaints) = quorarium(&["check", "lessons"]);
    assert_eq!((code, complaints.as_str()), (Some(0), ""));
    let parts: usize =
        COURSE.originals().chain(&COURSE.recall).map(|(_, source)| source.lines.len()).sum();
    let begins = format!("{} lessons, {parts} parts, ", COURSE.originals().count());
    let lines: Vec<&str> = printed.lines().collect();
    assert!(
        lines[0].starts_with(&begins) && lines[0].ends_with(" goals: all checks passed"),
        "{printed}"
    );
    assert!(
        lines.iter().any(|it| it.starts_with("the correct answer is the first choice in ")),
        "{printed}"
    );
}

#[test]
fn check_names_the_file_and_the_line() {
    let folder = folder("broken");
    let other = written(&folder, OTHER.0, OTHER.1);
    let small = written(&folder, SMALL.0, SMALL.1.replace("crash A", "crsh A"));
    let (code, printed, complaints) = quorarium(&["check", &small, &other]);
    assert_eq!((code, printed.as_str()), (Some(1), ""));
    let line = 1 + SMALL.1.lines().position(|line| line.contains("crash A")).unwrap();
    assert!(complaints.starts_with(&format!("{small}:{line}: unknown statement")), "{complaints}");
    assert_eq!(
        complaints.lines().skip(2).map(str::trim).collect::<Vec<_>>(),
        ["|             ^^^^"],
        "{complaints}"
    );

    // What is played and does not hold is told in the same way.
    let small =
        written(&folder, SMALL.0, SMALL.1.replace("expect leader = A", "expect leader = B"));
    let (code, _, complaints) = quorarium(&["check", &folder.to_string_lossy()]);
    let line = 1 + SMALL.1.lines().position(|line| line == "expect leader = A").unwrap();
    assert_eq!(code, Some(1));
    assert!(complaints.starts_with(&format!("{small}:{line}: expected leader = B; leader is A\n")));

    written(&folder, SMALL.0, SMALL.1.replace('\n', "\r\n"));
    let (code, printed, complaints) = quorarium(&["check", &folder.to_string_lossy()]);
    assert_eq!((code, complaints.as_str()), (Some(0), ""));
    assert_eq!(printed, "2 lessons, 3 parts, 1 question, 2 goals: all checks passed\n");
}

/// Seen from somewhere else, a file has another name.
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_lesson_of_a_course_is_found_by_any_of_its_names() {
    let file = "0-agreement/01-why-agree.md";
    for path in [format!("lessons/{file}"), format!("./lessons/../lessons/{file}")] {
        let (code, printed, complaints) = quorarium(&["check", &path]);
        assert_eq!(code, Some(0), "{path}: {complaints}");
        assert!(printed.starts_with("1 lesson, "), "{path}: {printed}");
    }
}

#[test]
fn check_needs_lessons() {
    for path in ["no such file.md", "no such folder", "src/cli/serve"] {
        let (code, printed, complaints) = quorarium(&["check", path]);
        assert_eq!((code, printed.as_str()), (Some(2), ""), "{path}");
        assert!(!complaints.is_empty(), "{path}");
    }
    assert_eq!(quorarium(&["check"]).0, Some(2));
}

#[test]
fn a_new_lesson_holds_and_overwrites_nothing() {
    let path = folder("new").join("3-raft/10-raft-reads.md");
    let name = path.to_string_lossy();
    let (code, printed, _) = quorarium(&["new-lesson", &name]);
    assert_eq!(code, Some(0));
    assert!(printed.starts_with(&format!("{name}: created")), "{printed}");
    let text = fs::read_to_string(&path).unwrap();
    assert!(text.contains("id = \"raft-reads\""), "{text}");
    let (code, printed, complaints) = quorarium(&["check", &name]);
    assert_eq!((code, complaints.as_str()), (Some(0), ""));
    assert_eq!(printed, "1 lesson, 2 parts, 1 question, 1 goal: all checks passed\n");

    fs::write(&path, "mine").unwrap();
    let (code, _, complaints) = quorarium(&["new-lesson", &name]);
    assert_eq!(code, Some(2));
    assert!(complaints.starts_with(&*name), "{complaints}");
    assert_eq!(fs::read_to_string(&path).unwrap(), "mine");
}

#[test]
fn the_manual_opens_with_the_lesson_that_new_lesson_writes() {
    let path = folder("shown").join("my-lesson.md");
    assert_eq!(quorarium(&["new-lesson", &path.to_string_lossy()]).0, Some(0));
    assert_eq!(quorarium(&["check", "--strict", &path.to_string_lossy()]).0, Some(0));

    let manual = fs::read_to_string("docs/lessons.md").unwrap();
    assert!(manual.contains(&fs::read_to_string(path).unwrap()));
}

#[test]
fn a_new_lesson_passes_under_any_reasonable_name() {
    for (typed, created) in
        [("My Lesson.md", "My Lesson.md"), ("mine", "mine.md"), ("2_Votes.MD", "2_Votes.MD")]
    {
        let folder = folder("named");
        assert_eq!(quorarium(&["new-lesson", &folder.join(typed).to_string_lossy()]).0, Some(0));
        let (code, _, complaints) = quorarium(&["check", &folder.join(created).to_string_lossy()]);
        assert_eq!(code, Some(0), "{typed}: {complaints}");
    }
    let (code, _, complaint) = quorarium(&["check", &file("mine.txt", SMALL.1)]);
    assert!(
        code == Some(2) && complaint.contains("mine.txt: this looks like a lesson"),
        "{complaint}"
    );
}

#[test]
fn check_warns_about_cues_and_still_passes() {
    let folder = folder("verdicts");
    let lesson = |choices: &str| {
        let part = format!(
            "## A crash\n\n```scenario\ncluster raft 3\n```\n\n```predict\nask = \"Is A down?\"\nchoices = {choices}\n\
             until = \"crash A\"\nanswer = [\"not A.up\", \"A.up\", \"not B.up\"]\nwhy = [\"It is.\", \"It crashed.\", \"B runs.\"]\n```\n\n"
        );
        let front = "+++\nformat = 1\nid = \"lone\"\ntitle = \"Lone\"\nminutes = 1\n+++\nThree crashes.\n\n";
        written(&folder, "01-lone.md", format!("{front}{}", part.repeat(3)))
    };

    let file = lesson(r#"["Yes", "No, it runs", "No, but B is"]"#);
    let (code, _, complaints) = quorarium(&["check", "--strict", &file]);
    assert_eq!(code, Some(0), "{complaints}");
    assert!(complaints.contains("correct answer in 3 of the 3 questions"), "{complaints}");

    let file = lesson(r#"["A is down", "A is up", "B is down"]"#);
    let (code, _, complaints) = quorarium(&["check", "--strict", &file]);
    assert_eq!(code, Some(0), "{complaints}");
    assert!(complaints.contains("with the others is correct in 100%"), "{complaints}");

    let file = lesson(r#"["Yes", "No, it runs", "Yes, and so is B"]"#);
    let (code, _, complaints) = quorarium(&["check", "--strict", &file]);
    assert_eq!((code, complaints.as_str()), (Some(0), ""));
}
