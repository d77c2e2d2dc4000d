//! Solutions that are handed in, honest and otherwise; and lessons in other languages and courses.

use super::{COURSE, OTHER, SMALL, file};
use crate::support::program::{folder, quorarium, written};
use quorarium_core::lesson::collection::assemble;
use quorarium_core::lesson::solution::Solution;
use std::rc::Rc;

const HONEST: &str =
    "cluster raft 3\ntimeout A\nsettle\nlesson small/2\nrequest x=1\nsettle\ncrash A\n";

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn only_the_moves_of_a_file_are_believed_and_only_those_that_the_part_allows() {
    let (lessons, handed_in) = (folder("graded"), folder("handed-in"));
    written(&lessons, OTHER.0, OTHER.1);
    written(&lessons, SMALL.0, SMALL.1);
    let after = |moves: &str| format!("cluster raft 3\nlesson small/2\n{moves}");
    let files = [
        ("a", HONEST.to_string(), "small 2 2 2"),
        ("b", format!("\u{feff}{}", HONEST.replace('\n', "\r\n")), "small 2 2 2"),
        ("c", after("crash A\n"), "small 2 1 2"),
        // A cluster of one commits at once, and what stands before the line was never done.
        ("d", "cluster raft 1\ntimeout A\nlesson small/2\nrequest x=1\n".into(), "small 2 0 2"),
        (
            "e",
            "cluster raft 3\ncrash A\nlesson small/2\nexpect leader = none\n".into(),
            "small 2 0 2",
        ),
        (
            "f",
            after("rule off raft.majority\nrequest x=1\n"),
            "0 2 not counted. Line 3: this part does not allow `rule off raft.majority`",
        ),
        ("g", after("wipe A\n"), "0 2 not counted. Line 3: this part does not allow `wipe A`"),
        ("h", after("switch \"main\" at 0\n"), "0 2 not counted. Line 3: this part does not allow"),
        ("i", after("crash A\ndeliver #99\n"), "0 2 not counted. Line 4:"),
        ("j", after("given A currentTerm=9\n"), "not counted"),
        ("k", HONEST.replace("small/2", "small/1"), "no goal in part 1"),
        ("l", HONEST.replace("small/2", "smal/2"), "did you mean \"small\""),
        ("m", "cluster raft 3\n".into(), "has no `lesson` line"),
        ("n", "cluster register 3\nlesson why-agree/4\n".into(), "why-agree 4 0 1"),
    ];
    for (name, text, _) in &files {
        written(&handed_in, &format!("{name}.scenario"), text);
    }
    let grade = |path: &str| quorarium(&["grade", path, "--lessons", &lessons.to_string_lossy()]);
    let (code, table, complaint) = grade(&handed_in.to_string_lossy());
    assert_eq!((code, table.lines().count()), (Some(1), files.len() + 1), "{complaint}");
    for (line, (name, _, says)) in table.lines().skip(1).zip(files) {
        let line = line.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(line.contains(&format!("{name}.scenario")) && line.contains(says), "{line}");
    }
    let honest = handed_in.join("a.scenario").to_string_lossy().into_owned();
    assert_eq!((grade(&honest).0, grade("none.scenario").0), (Some(0), Some(2)));

    // An author who lists what is allowed is told if the lesson's own solution is not.
    written(
        &lessons,
        SMALL.0,
        SMALL.1.replace("hints = [\"Who", "allows = [\"request\"]\nhints = [\"Who"),
    );
    assert!(grade(&honest).1.contains("does not allow `crash A`"));
    assert!(
        quorarium(&["check", &lessons.to_string_lossy()])
            .2
            .contains("would not accept this solution")
    );
}

#[test]
fn a_translation_differs_from_its_original_in_words_alone() {
    let german = SMALL
        .1
        .replace("minutes", "lang = \"de\"\nminutes")
        .replace("What will C do?", "Was tut C?");
    let with = |text: &str| {
        assemble(&[file(OTHER), file(SMALL), file(("lessons/1-paxos/02-small.de.md", text))])
    };
    let good = with(&german);
    assert_eq!(
        (good.wrong, &good.lessons[1].1.lesson.translations),
        (Vec::new(), &vec!["de".to_string()])
    );
    assert!(
        with(&german.replace(">= 2", ">= 1")).wrong[0]
            .1
            .message
            .contains("differ from those in the original part, \"A command\"")
    );
    assert!(with(SMALL.1).wrong[0].1.message.contains("write `lang = \"de\"`"));
}

#[test]
fn a_released_solution_of_every_part_still_reaches_its_goals() {
    let all = include_str!("../../data/frozen/every-solution-958bf616.txt");
    let grade = |text: &str| {
        let solution = Solution::read(text).unwrap();
        let (_, source) = COURSE.lessons.iter().find(|(_, it)| it.lesson.id == solution.lesson)?;
        Some(solution.grade_any(Rc::new(source.lesson.clone())))
    };
    let failed = all.split_terminator("\n\n").filter_map(|text| match grade(text) {
        Some(Ok(reached)) if !reached.contains(&false) => None,
        outcome => Some(format!("{}: {outcome:?}", text.lines().next().unwrap())),
    });
    assert_eq!(failed.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn a_goal_that_appears_after_another_is_graded_too() {
    let (_, source) =
        COURSE.lessons.iter().find(|(_, it)| it.lesson.id == "raft-log-repair").unwrap();
    let grade = |moves: &str| {
        let solution = Solution::read(&format!("lesson raft-log-repair/6\n{moves}")).unwrap();
        solution.grade_any(Rc::new(source.lesson.clone())).unwrap()
    };
    let conflict = "isolate A\nrequest f2=ben to A\nrun until leader != none and leader != A\nrequest f2=ben\nrun 20ms";

    assert_eq!(grade("run 10ms"), [false, false]);
    assert_eq!(grade(conflict), [true, false]);
    assert_eq!(grade(&format!("{conflict}\nheal\nrun until A.log = leader.log")), [true, true]);
}
