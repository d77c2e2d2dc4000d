//! Files that earlier releases wrote still open, and mean what they meant.
#![cfg(not(target_arch = "wasm32"))]

use quorarium::language::Table;
use quorarium::language::file::File;
use quorarium::lesson::check::check;
use quorarium::lesson::compile::{self, Source};
use quorarium::lesson::{DecodeError, Lesson};
use quorarium::presets;
use quorarium::session::open::open_scenario;
use std::process::Command;

const FORMAT_1: &[u8] = include_bytes!("old-own-97bc6ca.lesson");
const FORMAT_4: &[u8] = include_bytes!("old-own-8f70330.lesson");

/// Runs the command line on a sample, and returns what it prints.
fn quorarium(arguments: &[&str]) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorarium"));
    let output = command.args(arguments).current_dir("tests/frozen").output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn compiled_lessons_of_both_formats_equal_their_source_and_can_be_played() {
    let source = compile::read(include_str!("old-own.md")).unwrap();
    for bytes in [FORMAT_1, FORMAT_4] {
        let lesson = Lesson::from_bytes(bytes).unwrap();
        assert_eq!(lesson, source.lesson);
        let report = check(&Source { lesson, ..source.clone() }).unwrap();
        assert_eq!((report.parts, report.answers.len(), report.goals), (2, 1, 1));
    }
}

#[test]
fn a_damaged_lesson_of_format_1_is_an_error() {
    for length in 0..FORMAT_1.len() {
        assert_eq!(Lesson::from_bytes(&FORMAT_1[..length]), Err(DecodeError::Foreign), "{length}");
    }
    assert_eq!(Lesson::from_bytes(&[FORMAT_1, &[0]].concat()), Err(DecodeError::Foreign));
}

#[test]
fn a_solution_still_reaches_its_goals() {
    let table = quorarium(&["grade", "solution-8f70330.scenario", "--csv"]);
    let row = table.lines().nth(1).unwrap_or_default().replace('"', "");
    assert_eq!(row, "solution-8f70330.scenario,quorums,5,2,2,");
}

#[test]
fn an_experiment_still_measures_the_same() {
    let measured = quorarium(&["measure", "experiment-8f70330.scenario"]);
    assert_eq!(measured, include_str!("experiment-8f70330.csv"));
}

#[test]
fn a_language_file_still_translates_what_a_run_says() {
    let table = Table::new(File::read(include_str!("de-8f70330.toml")).unwrap().rows());
    assert_eq!(table.whole("Share").as_deref(), Some("Teilen"));
    let figure_8 = presets::named("raft", "figure-8").unwrap();
    let session = open_scenario(figure_8.text).unwrap().session;
    for step in session.tell(1, session.last_step()) {
        for piece in [step.says, step.why].iter().flat_map(|text| table.translate(text)) {
            assert!(!piece.is_english, "not translated: {}", piece.text);
        }
    }
}

/// Sentences that the page no longer says in any wording, because a link now opens at the nearest step.
const RETIRED: [&str; 4] = [
    "The scenario opens from its start.",
    "There is no branch \"{1}\" here.",
    "There is no step {step} here, but {1}.",
    "This link was made by another version.",
];

/// Language files are keyed by English sentences, so rewording one without a migration would lose its translation.
#[test]
fn every_key_of_a_language_file_is_still_in_use() {
    let keys = |text| File::read(text).unwrap().rows().into_iter().map(|(key, _)| key);
    let in_use: Vec<String> = keys(include_str!("../../languages/de.toml")).collect();
    let mut lost: Vec<String> = keys(include_str!("de-8f70330.toml")).collect();
    lost.retain(|key| !in_use.contains(key) && !RETIRED.contains(&key.as_str()));
    assert_eq!(lost, [""; 0]);
}
