//! Exercises in lessons: how they are written, checked, compiled and graded.

use super::{COURSE, listed, source};
use crate::support::program::{folder, quorarium, written};
use quorarium_core::catalog::own_node::NodeCode;
use quorarium_core::lesson::check::exercises::Tested;
use quorarium_core::lesson::check::{check, check_with};
use quorarium_core::lesson::collection::{Collection, File, assemble};
use quorarium_core::lesson::exercise::links::{exercise_address, lesson_address};
use quorarium_core::lesson::exercise::{CodeSolution, solution_file};
use quorarium_core::lesson::prose::{LinkTarget, plain};
use quorarium_core::lesson::{Block, DecodeError, Lesson};
use quorarium_core::link::lesson_source::LessonSource;
use quorarium_core::tools::exercise::catalog::{EXERCISE_LESSONS, FILES};
use quorarium_core::tools::exercise::script::play;
use std::fs;
use std::io::Write;

const PATH: &str = "tests/data/frozen/exercises-format5.md";
const LESSON: &str = include_str!("../../data/frozen/exercises-format5.md");

/// Each row edits the lesson, and gives a text on the line of the error and a part of its message.
#[rustfmt::skip]
const MISTAKES: &[(&str, &str, &str, &str)] = &[
    ("file = ", "fiel = ", "fiel", "unknown field `fiel`"),
    ("primary.js", "a/primary.js", "a/primary.js", "a plain name"),
    ("file = \"primary.js\"", "tests = \"crashs\"", "crashs", "did you mean \"crashes\""),
    ("file = \"primary.js\"", "starter = \"../a.js\"", "starter =", "outside the lesson's folder"),
    ("file = \"primary.js\"", "starter = \"/a.js\"", "starter =", "outside the lesson's folder"),
    ("file = \"primary.js\"", "starter = 'C:\\a.js'", "starter =", "outside the lesson's folder"),
    ("file = \"primary.js\"", "starter = \"notes.txt\"", "starter =", "ends in .js"),
    ("file = \"primary.js\"", "starter = \"a.js\"", "starter =", "no such file"),
    ("file = \"primary.js\"", "solution = \"a.js\"", "```js solution", "already names a file"),
    ("file = \"primary.js\"", "continues = true", "continues", "an exercise in the previous part"),
    ("continues = true", "continues = false", "```exercise\ncontinues", "has no starter"),
    ("```js solution", "```js", "```exercise", "has no solution"),
    ("old = \"of node.peers\"", "old = \"of peers\"", "old =", "does not contain `old`"),
    ("old = \"of node.peers\"", "old = \"Copy\"", "old =", "2 times"),
    ("sizes = [2]", "sizes = []", "sizes", "numbers of nodes"),
    ("sizes = [2]", "faults = [\"fire\"]", "faults", "unknown variant `fire`"),
    ("sizes = [2]", "protocol = \"raft\"", "protocol", "unknown protocol"),
    ("set order", "sett order", "sett", "unknown statement"),
    ("```scenario rule", "```text", "```exercise\ncontinues", "has no tests"),
    ("```scenario failing", "```run", "```scenario run", "only one run block"),
    ("```scenario failing", "```failng", "failng", "did you mean \"failing\""),
    ("title Every node applies a write\n", "", "```scenario story", "has no name"),
    ("cluster custom 2", "cluster raft 2", "```scenario failing", "needs the line"),
    ("request y=2", "reqest y=2", "reqest", "unknown statement"),
    ("(lesson:raft-replication)", "(look:A)", "look:A", "links start with"),
    ("(lesson:raft-replication)", "(lesson:nothing)", "lesson:nothing", "unknown lesson"),
    ("format5/2)", "format5/3)", "format5/3", "there is no exercise"),
    ("fix-raft/1", "fix-raft/11", "fix-raft/11", "there is no exercise"),
    ("cluster raft 3\n", "", "## Compare", "must begin with a scenario block"),
    // Only running the code finds the rest.
    ("new = \"of []\"", "new = \"of [...node.peers]\"", "old =", "the starter passes every test"),
    ("new = \"of []\"", "new = \"of [\"", "old =", "the starter, line 8"),
    ("redirect(command, \"A\");", "redirect(command, \"A\"));", "\"A\"));", "yntax"),
    ("redirect(command, \"A\");", "note(\"no\");", "expect A.state", "the solution fails here"),
    ("all.state[x] = 1", "all.state[x] = 2", "all.state", "Every node must apply x=1."),
    ("B.state[y] = 2", "A.state[y] = 2", "```scenario failing", "the starter does not fail"),
    ("B.state[y] = 2", "B.state[y] = 3", "B.state[y]", "the solution fails here too"),
    ("request z=3 to A", "deliver A->B", "deliver A->B", "the solution fails here"),
    ("events = 200", "events = 5000\nfaults = [\"delay\"]", "```js solution", "the solution failed Search"),
];

fn files<'a>(files: impl IntoIterator<Item = &'a (&'a str, &'a str)>) -> Collection {
    assemble(&files.into_iter().map(|it| super::file(*it)).collect::<Vec<File>>())
}

#[test]
fn every_mistake_in_an_exercise_is_reported_on_its_line() {
    let (tested, mut missed) = (&mut Tested::default(), Vec::new());
    for (old, new, place, message) in MISTAKES {
        assert!(LESSON.contains(old), "{old}");
        let text = LESSON.replacen(old, new, 1);
        let made = files(&[(PATH, &*text)]);
        let mut errors: Vec<_> = made.wrong.iter().map(|(_, it)| it.clone()).collect();
        if errors.is_empty() {
            errors =
                check_with(&made.lessons[0].1, tested, &mut Vec::new()).err().unwrap_or_default();
        }
        let line = 1 + text[..text.find(place).unwrap()].matches('\n').count() as u32;
        if !errors.iter().any(|it| it.line == line && it.message.contains(message)) {
            missed.push(format!("{new}: expected {line}: {message}\n{}", listed("", &errors)));
        }
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

#[test]
fn a_starter_comes_from_edits_or_from_the_previous_part() {
    let parts = source(LESSON).lesson.parts;
    let [first, second] = [0, 1].map(|at| parts[at].exercise().unwrap());
    assert_eq!(first.starter, first.solution.replace("of node.peers", "of []"));
    assert_eq!((&second.starter, &*second.file), (&first.solution, "primary.js"));
    assert_eq!((first.plan.search.events, second.plan.search.events), (200, 0));
    let Block::Prose(task) = &parts[0].blocks[0] else { panic!("the task comes first") };
    assert!(plain(task.texts()[0]).contains("{ type: \"Copy\", command }"));
}

#[test]
fn the_same_code_and_tests_are_run_once() {
    let (source, tested) = (source(LESSON), &mut Tested::default());
    for _ in 0..2 {
        check_with(&source, tested, &mut Vec::new()).unwrap();
        assert_eq!(tested.runs(), 4);
    }
}

#[test]
fn a_translation_cannot_change_the_tests() {
    let german = LESSON.replace("minutes =", "lang = \"de\"\nminutes =");
    let errors = |text: &str| files(&[(PATH, LESSON), ("exercises-format5.de.md", text)]).wrong;
    assert_eq!(errors(&german.replace("Read `onRequest`", "Lies `onRequest`")), []);
    assert_eq!(errors(&german.replace("events = 200", "events = 100")).len(), 1);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_built_in_exercises_are_listed_and_hold_without_their_search() {
    let made = files(FILES);
    assert_eq!(made.wrong, []);
    assert_eq!(
        made.lessons.len(),
        EXERCISE_LESSONS.len(),
        "list every lesson in crates/core/build.rs"
    );
    for entry in EXERCISE_LESSONS {
        let (path, source) = made.lessons.iter().find(|(_, it)| it.lesson.id == entry.id).unwrap();
        let (mut source, bytes) = (source.clone(), source.lesson.to_bytes());
        assert_eq!(source.lesson.parts.iter().map(|it| &it.title).collect::<Vec<_>>(), entry.parts);
        assert_eq!(Lesson::from_bytes(&bytes).as_ref(), Ok(&source.lesson));
        assert!(bytes.len() < 150_000, "{path} compiles to {} bytes", bytes.len());
        for block in source.lesson.parts.iter_mut().flat_map(|part| &mut part.blocks) {
            if let Block::Exercise(exercise) = block {
                exercise.plan.search.events = 0;
                // The tests with long logs take most of the time, so they too are left to the full check in `suites.rs`.
                exercise.plan.stories.retain(|text| !text.contains("1*"));
                exercise.plan.rules.retain(|text| !text.contains("1*"));
            }
        }
        check(&source).unwrap_or_else(|errors| panic!("{}", listed(path, &errors)));
    }
}

#[test]
fn the_default_run_serves_a_write() {
    let lessons = files(FILES).lessons;
    let (_, source) = lessons.iter().find(|(_, it)| it.lesson.id == "fix-raft").unwrap();
    let exercise = source.lesson.parts[0].exercise().unwrap();
    let run = format!("{}expect all.state[x] = 1", exercise.run);
    let played = play(&run, &NodeCode::compile(&exercise.solution).unwrap()).unwrap();
    assert_eq!(played.ending.failed(), None);
}

#[test]
fn the_course_links_to_each_of_the_ten_bugs() {
    let links: Vec<_> = COURSE.lessons.iter().flat_map(|(_, it)| &it.refers).collect();
    for number in 1..=10 {
        let target = LinkTarget::Write(format!("fix-raft/{number}"));
        assert!(links.iter().any(|(_, it)| *it == target), "{target:?}");
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_small_file_cannot_unpack_into_a_huge_lesson() {
    let mut lesson = source(LESSON).lesson;
    let Block::Exercise(exercise) = &mut lesson.parts[0].blocks[1] else { panic!("no exercise") };
    exercise.solution = "x".repeat(60_000);
    exercise.starter = exercise.solution.clone();
    lesson.parts = vec![lesson.parts[0].clone(); 300];
    assert_eq!(Lesson::from_bytes(&lesson.to_bytes()), Err(DecodeError::Foreign));
}

#[test]
fn links_lead_to_the_file_that_holds_their_target() {
    let lesson = source(LESSON).lesson;
    let file = LessonSource::File("ds/renamed.lesson".into());
    let course = LessonSource::InCourse("ds".into(), "first".into());
    let address = |name, source| exercise_address(name, &lesson, source);
    assert_eq!(address("fix-raft/3", &course), "#/write/fix-raft/3");
    assert_eq!(address("other/2", &course), "#/write/other/2?file=ds/other.lesson");
    assert!(address("exercises-format5/2", &file).ends_with("/2?file=ds/renamed.lesson"));
    assert_eq!(lesson_address("quorums", &file), "#/learn/quorums");
    assert_eq!(lesson_address("other", &file), "#/learn?file=ds/other.lesson&part=1");
}

#[test]
fn code_is_read_from_files_in_the_lessons_folder() {
    let (place, outside) = (folder("lesson"), folder("outside"));
    let start = LESSON.find("```js solution").unwrap();
    let block = &LESSON[start..LESSON.find("```scenario story").unwrap()];
    let text = LESSON.replacen(block, "", 1).replace("file = ", "solution = ");
    let lesson = written(&place, PATH, text);
    let code = source(LESSON).lesson.parts[0].exercise().unwrap().solution.clone();
    written(&place, "primary.js", code.replace('\n', "\r\n"));
    let (_, printed, errors) = quorarium(&["check", &lesson]);
    assert!(printed.ends_with("2 exercises: all checks passed\n"), "{errors}");

    written(&place, "primary.js", code.replace("onTimer()", "onTimer("));
    let (_, _, errors) = quorarium(&["check", &lesson]);
    assert!(errors.contains("primary.js, line "), "{errors}");

    fs::remove_file(place.join("primary.js")).unwrap();
    let _elsewhere = written(&outside, "primary.js", code);
    #[cfg(unix)]
    {
        std::os::unix::fs::symlink(_elsewhere, place.join("primary.js")).unwrap();
        let (code, _, errors) = quorarium(&["check", &lesson]);
        assert!(code == Some(1) && errors.contains("outside the lesson's folder"), "{errors}");
    }
}

#[test]
fn saving_a_solution_again_keeps_one_comment() {
    let saved = solution_file("b", 2, &solution_file("a", 0, "code\n"));
    assert_eq!(saved, "// quorarium solution 1: b/3\ncode\n");
    let read = CodeSolution::read(&format!("Ada Lovelace\r\n{saved}")).unwrap().unwrap();
    assert_eq!((&*read.lesson, read.part, &*read.source), ("b", 2, "\n\ncode\n"));
}

/// The cells `reached` and `remark` of each row.
fn graded(arguments: &[&str]) -> (Option<i32>, Vec<(String, String)>) {
    let (code, printed, _) =
        quorarium(&[&["grade", "--csv", "--lessons", PATH], arguments].concat());
    let row = |line: &str| {
        let cells: Vec<&str> = line.splitn(6, "\",\"").collect();
        (cells[3].to_string(), cells[5].to_string())
    };
    (code, printed.lines().skip(1).map(row).collect())
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn code_is_graded_next_to_other_solutions() {
    let (place, lesson) = (folder("class"), source(LESSON).lesson);
    let exercise = lesson.parts[0].exercise().unwrap();
    let saved = |code: &str| solution_file(&lesson.id, 0, code);
    let good = saved(&exercise.solution);
    let bug = files(FILES).lessons.into_iter().find(|(_, it)| it.lesson.id == "fix-raft").unwrap();
    let bug = solution_file("fix-raft", 2, &bug.1.lesson.parts[2].exercise().unwrap().starter);
    let submissions = [
        (good.clone(), "1", ""),
        (include_str!("../../data/frozen/solution-8f70330.scenario").to_string(), "2", ""),
        (saved(&exercise.starter), "0", "failed Stories (Every node applies a write): Every node"),
        (bug, "0", "(Election Safety)"),
        (good.replace("= [];", "= [;"), "0", "cannot run: line 3"),
        (good.replace("node.state = {};", "require(\"fs\");"), "0", "require"),
        (good.replace("node.state = {};", "for (;;);"), "0", "endless loop"),
        (good.replace("solution 1:", "solution 2:"), "0", "reads only format 1"),
        (good.replace("format5/1", "format5/3"), "0", "has no exercise in part 3"),
        ("lesson fix-raft/1\nstep".to_string(), "0", "its solution must be code"),
    ];
    for (at, (text, ..)) in submissions.iter().enumerate() {
        written(&place, &format!("{at}.txt"), text);
    }
    written(&place, "bare.js", &exercise.solution);
    let mut archive = zip::ZipWriter::new(fs::File::create(place.join("class.zip")).unwrap());
    archive.start_file("ada/primary.js", zip::write::SimpleFileOptions::default()).unwrap();
    archive.write_all(good.as_bytes()).unwrap();
    archive.finish().unwrap();

    let (code, rows) = graded(&[&place.to_string_lossy()]);
    let expected = submissions.iter().map(|(_, reached, remark)| (*reached, *remark));
    let expected: Vec<_> = expected.chain([("0", "no comment that names"), ("1", "")]).collect();
    assert_eq!((code, rows.len()), (Some(1), expected.len()));
    for (row, (reached, remark)) in rows.iter().zip(expected) {
        assert!(row.0 == reached && row.1.contains(remark), "{row:?}, expected {remark}");
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn code_that_cannot_be_interrupted_is_ended_and_does_not_pass() {
    let good = include_str!("../../data/frozen/code-solution-format1.js");
    let slow = good.replace("node.state = {};", "node.state = {}; Array(2**32-1).join('');");
    let (code, rows) = graded(&["--time-limit", "1", &written(&folder("slow"), "slow.js", slow)]);
    assert_eq!((code, &*rows[0].0), (Some(1), "0"));
    assert!(rows[0].1.starts_with("did not finish within 1 s"), "{rows:?}");
}
