//! Files that earlier releases wrote still open, and mean what they meant.

use quorarium::language::Table;
use quorarium::language::file::File;
use quorarium::lesson::check::check;
use quorarium::lesson::compile::{self, Source};
use quorarium::lesson::{DecodeError, Lesson};
use quorarium::presets;
use quorarium::session::open::open_scenario;
use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

const GERMAN: &str = include_str!("../data/frozen/de-8f70330.toml");
const FORMAT_1: &[u8] = include_bytes!("../data/frozen/old-own-97bc6ca.lesson");
const FORMAT_4: &[u8] = include_bytes!("../data/frozen/old-own-8f70330.lesson");

/// Runs the command line on a sample, and returns what it prints.
fn quorarium(arguments: &[&str]) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorarium"));
    let output = command.args(arguments).current_dir("tests/data/frozen").output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn compiled_lessons_of_both_formats_equal_their_source_and_can_be_played() {
    let source = compile::read(include_str!("../data/frozen/old-own.md")).unwrap();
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
    assert_eq!(measured, include_str!("../data/frozen/experiment-8f70330.csv"));
}

#[test]
fn a_language_file_still_translates_steps_and_headlines() {
    let table = Table::new(File::read(GERMAN).unwrap().rows());
    assert_eq!(table.whole("Share").as_deref(), Some("Teilen"));
    assert_eq!(table.whole("Three needed to commit.").as_deref(), Some("Drei machen es sicher."));
    let mut texts = BTreeSet::new();
    for name in ["half-done-write", "split-vote", "isolated-leader", "figure-8", "two-writers"] {
        let preset = presets::PRESETS.iter().find(|it| it.name == name).unwrap();
        let mut session = open_scenario(preset.text).unwrap().session;
        for line in session.tell(1, session.last_step()) {
            session.seek(line.event.step);
            texts.extend([session.scene().headline, line.says, line.why]);
        }
    }
    let pieces = texts.iter().flat_map(|text| table.translate(text));
    let english: BTreeSet<String> = pieces.filter(|it| it.is_english).map(|it| it.text).collect();
    assert!(english.is_empty(), "not translated: {english:#?}");
}

/// Keys that the page no longer shows in any translatable wording.
const RETIRED: [&str; 7] = [
    // A link now opens at the nearest step.
    "The scenario opens from its start.",
    "There is no branch \"{1}\" here.",
    "There is no step {step} here, but {1}.",
    "This link was made by another version.",
    // These messages are now labeled RequestVote, PreVote and TimeoutNow, and message names are not translated.
    "vote?",
    "would you?",
    "you lead",
];

/// The rows of a language file as they are written, without migration.
fn written_rows(text: &str) -> BTreeMap<String, String> {
    let file: toml::Table = text.parse().unwrap();
    let rows = file.values().filter_map(toml::Value::as_table).flatten();
    rows.map(|(key, value)| (key.clone(), value.as_str().unwrap().to_string())).collect()
}

/// A key without the names of its placeholders, which do not affect what it matches.
fn shape(key: &str) -> String {
    key.split(['{', '}']).step_by(2).collect::<Vec<_>>().join("{}")
}

/// The shapes of the current keys. The German file adds the phrases that the code assembles, which the template lacks.
fn current_shapes() -> BTreeSet<String> {
    [
        include_str!("../../content/languages/template.toml"),
        include_str!("../../content/languages/de.toml"),
    ]
    .into_iter()
    .flat_map(|text| written_rows(text).into_keys())
    .map(|key| shape(&key))
    .collect()
}

fn renamed() -> BTreeMap<String, Vec<String>> {
    toml::from_str(include_str!("../../content/languages/renamed.toml")).unwrap()
}

/// Language files are keyed by English sentences, so rewording one without a migration would lose its translation.
#[test]
fn every_key_of_a_language_file_is_still_in_use() {
    let (current, renamed) = (current_shapes(), renamed());
    let migrated: BTreeMap<_, _> = File::read(GERMAN).unwrap().rows().into_iter().collect();
    // A new key is missing from `migrated` if it lacks a placeholder that the old translation uses.
    let is_in_use = |key: &String| match renamed.get(key) {
        Some(new_keys) => new_keys.iter().all(|it| migrated.contains_key(it)),
        None => current.contains(&shape(key)),
    };
    let unused: BTreeSet<String> =
        written_rows(GERMAN).into_keys().filter(|key| !is_in_use(key)).collect();
    assert_eq!(unused, RETIRED.map(str::to_string).into());
}

#[test]
fn every_renamed_key_leads_to_current_keys() {
    let current = current_shapes();
    let mut stale: Vec<String> = renamed().into_values().flatten().collect();
    stale.retain(|key| !current.contains(&shape(key)));
    assert_eq!(stale, [""; 0]);
}
