//! Files that earlier releases wrote still open, and mean what they meant.

use crate::content::languages::{english, shown, speak};
use crate::support::generated;
use quorarium_core::lesson::check::check;
use quorarium_core::lesson::collection::{self, assemble};
use quorarium_core::lesson::compile::{self, Source};
use quorarium_core::lesson::course::Outline;
use quorarium_core::lesson::progress::Progress;
use quorarium_core::lesson::{Block, DecodeError, Lesson};
use quorarium_core::scenario::picture_parts::PicturePart;
use quorarium_core::scenario::presets;
use quorarium_core::text::language::file::File;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::process::Command;

const GERMAN: &str = include_str!("../data/frozen/de-8f70330.toml");
const FORMAT_1: &[u8] = include_bytes!("../data/frozen/old-own-97bc6ca.lesson");
const FORMAT_4: &[u8] = include_bytes!("../data/frozen/old-own-8f70330.lesson");
const FORMAT_5: &[u8] = include_bytes!("../data/frozen/own-format5.lesson");
const FORMAT_6: &[u8] = include_bytes!("../data/frozen/own-format6.lesson");
const FORMAT_7: &[u8] = include_bytes!("../data/frozen/own-format7.lesson");
const FORMAT_8: &[u8] = include_bytes!("../data/frozen/own-format8.lesson");
const FORMAT_9: &[u8] = include_bytes!("../data/frozen/own-format9.lesson");
const FORMAT_10: &[u8] = include_bytes!("../data/frozen/own-format10.lesson");
const E84B297B: &[u8] = include_bytes!("../data/frozen/own-e84b297b.lesson");
const A0462045: &[u8] = include_bytes!("../data/frozen/own-a0462045.lesson");
const RELEASE_3DE75EDD: &[u8] = include_bytes!("../data/frozen/own-3de75edd.lesson");
const E58DF450: &[u8] = include_bytes!("../data/frozen/own-e58df450.lesson");
const EXERCISES: &[u8] = include_bytes!("../data/frozen/exercises-format5.lesson");

/// Runs the command line on a sample, and returns what it prints.
fn quorarium(arguments: &[&str]) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorarium"));
    let output = command.args(arguments).current_dir("tests/data/frozen").output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn compiled_lessons_of_formats_1_and_4_equal_their_source_and_can_be_played() {
    let source = compile::read(include_str!("../data/frozen/old-own.md")).unwrap();
    for bytes in [FORMAT_1, FORMAT_4] {
        let lesson = Lesson::from_bytes(bytes).unwrap();
        assert_eq!(lesson, source.lesson);
        let report = check(&Source { lesson, ..source.clone() }).unwrap();
        assert_eq!((report.parts, report.answers.len(), report.goals), (2, 1, 1));
    }
}

#[test]
fn a_course_lesson_of_format_4_keeps_its_place_and_its_lost_condition() {
    let lesson =
        Lesson::from_bytes(include_bytes!("../data/frozen/why-agree-format4.lesson")).unwrap();
    assert_eq!((lesson.place.map(|it| it.of), lesson.translations.len()), (Some(42), 2));
    assert!(lesson.parts[0].hides.contains(&PicturePart::Clock));
    let goal = lesson.parts[3].blocks.iter().find_map(|block| match block {
        Block::Do(goal) => Some((&*goal.lost[0].condition, goal.lost[0].reason.len())),
        _ => None,
    });
    assert_eq!(goal, Some(("count(state[leader] = B) = 3", 0)));
}

#[test]
fn compiled_lessons_of_formats_5_to_10_equal_their_source() {
    for (bytes, text) in [
        (FORMAT_5, include_str!("../data/frozen/own-format5.md")),
        (FORMAT_6, include_str!("../data/frozen/own-format6.md")),
        (FORMAT_7, include_str!("../data/frozen/own-format7.md")),
        (FORMAT_8, include_str!("../data/frozen/own-format8.md")),
        (FORMAT_9, include_str!("../data/frozen/own-format9.md")),
        (FORMAT_10, include_str!("../data/frozen/own-format10.md")),
        (E84B297B, include_str!("../data/frozen/own-e84b297b.md")),
        (A0462045, include_str!("../data/frozen/own-a0462045.md")),
        (RELEASE_3DE75EDD, include_str!("../data/frozen/own-3de75edd.md")),
        (E58DF450, include_str!("../data/frozen/own-e58df450.md")),
    ] {
        let source = compile::read(text).unwrap();
        assert_eq!(Lesson::from_bytes(bytes).as_ref(), Ok(&source.lesson));
        assert_eq!(
            source.lesson.parts[0].has_captions,
            [FORMAT_7, FORMAT_8, FORMAT_9, FORMAT_10, RELEASE_3DE75EDD, E58DF450].contains(&bytes),
            "the layout"
        );
        check(&source).unwrap();
    }
}

#[test]
fn the_compiled_course_of_e84b297b_equals_its_source_and_can_be_played() {
    let folder = "tests/data/frozen/course-e84b297b";
    let compiled = |name: &str| fs::read(format!("{folder}/{name}")).unwrap();
    let course = assemble(&["01-other.md", "02-small.md", "course.toml"].map(|name| {
        let path = format!("{folder}/source/{name}");
        collection::File { text: fs::read_to_string(&path).unwrap(), path }
    }));

    let (outline, paths) = Outline::from_bytes(&compiled("course.list")).unwrap();
    assert_eq!((outline.lessons.len(), paths.len()), (2, 2));
    assert_eq!(Some(outline), course.outline);
    assert_eq!(paths, course.paths);

    for (_, source) in &course.lessons {
        let bytes = compiled(&format!("{}.lesson", source.lesson.id));
        assert_eq!(Lesson::from_bytes(&bytes).as_ref(), Ok(&source.lesson));
        check(source).unwrap();
    }
}

#[test]
fn compiled_exercises_of_format_5_equal_their_source() {
    let source = compile::read(include_str!("../data/frozen/exercises-format5.md")).unwrap();
    assert_eq!(Lesson::from_bytes(EXERCISES), Ok(source.lesson));
}

#[test]
fn a_damaged_lesson_of_any_format_is_an_error() {
    for bytes in [FORMAT_1, FORMAT_4, FORMAT_5, FORMAT_6, FORMAT_7, FORMAT_10, EXERCISES] {
        for length in 0..bytes.len() {
            assert_eq!(Lesson::from_bytes(&bytes[..length]), Err(DecodeError::Foreign), "{length}");
        }
        assert_eq!(Lesson::from_bytes(&[bytes, &[0]].concat()), Err(DecodeError::Foreign));
    }
}

#[test]
fn the_stored_progress_of_each_release_opens_whole() {
    for release in ["e84b297b", "a0462045", "3de75edd", "e58df450"] {
        let text = fs::read_to_string(format!("tests/data/frozen/storage-{release}.json")).unwrap();
        let sample: serde_json::Value = serde_json::from_str(&text).unwrap();
        let code = sample["localStorage"]["quorarium-progress"].as_str().unwrap();

        let progress: Progress = code.parse().unwrap();
        assert_eq!(progress.to_string(), code);
        for (lesson, done) in sample["partsDone"].as_object().unwrap() {
            assert_eq!(*done, progress.count(lesson), "{lesson}");
        }
    }

    // This sample has the number of its solved challenge, instead of a count.
    let text = fs::read_to_string("tests/data/frozen/storage-90e6035b.json").unwrap();
    let sample: serde_json::Value = serde_json::from_str(&text).unwrap();
    let code = sample["localStorage"]["quorarium-progress"].as_str().unwrap();
    let progress: Progress = code.parse().unwrap();
    assert_eq!((progress.count("raft-challenges"), &*progress.to_string()), (1, code));
}

#[test]
fn the_typed_history_of_a0462045_keeps_its_verdict() {
    let printed = quorarium(&["run", "--json", "history-a0462045.scenario"]);
    let history = &serde_json::from_str::<serde_json::Value>(&printed).unwrap()["history"];

    assert_eq!(history["linearizable"], false);
    assert_eq!(history["conflict"], serde_json::json!([2, 3, 5]));
}

#[test]
fn the_figures_of_a_page_of_a0462045_still_play() {
    let report = quorarium(&["check", "figures-a0462045.md"]);
    assert!(report.ends_with("6 figures: all checks passed\n"), "{report}");
}

#[test]
fn a_solution_still_reaches_its_goals() {
    let table = quorarium(&["grade", "solution-8f70330.scenario", "--csv"]);
    let row = table.lines().nth(1).unwrap_or_default().replace('"', "");
    assert_eq!(row, "solution-8f70330.scenario,quorums,5,2,2,");
}

#[test]
fn a_solution_with_a_value_that_its_lesson_has_renamed_still_reaches_its_goal() {
    let table = quorarium(&["grade", "solution-958bf616.scenario", "--csv"]);
    let row = table.lines().nth(1).unwrap_or_default().replace('"', "");
    assert_eq!(row, "solution-958bf616.scenario,zookeeper-stale-reads,2,1,1,");
}

#[test]
fn the_code_in_a_solution_of_format_1_still_passes() {
    let lessons = "--lessons=exercises-format5.md";
    let table = quorarium(&["grade", "code-solution-format1.js", lessons, "--csv"]);
    let row = table.lines().nth(1).unwrap_or_default().replace('"', "");
    assert_eq!(row, "code-solution-format1.js,exercises-format5,1,1,1,");
}

#[test]
fn an_experiment_still_measures_the_same() {
    let measured = quorarium(&["measure", "experiment-8f70330.scenario"]);
    assert_eq!(measured, include_str!("../data/frozen/experiment-8f70330.csv"));
}

#[test]
fn a_language_file_still_translates_steps_and_headlines() {
    assert!(speak(&File::read(GERMAN).unwrap(), &["raft", "register"]));
    let mut texts = BTreeSet::new();
    for name in ["half-done-write", "split-vote", "isolated-leader", "figure-8", "two-writers"] {
        texts
            .extend(shown(presets::PRESETS.iter().find(|it| it.name == name).unwrap().text, false));
    }
    assert!(texts.iter().any(|text| text.starts_with("3 machen es")));
    // The file is older than the texts about consequences.
    let newer = ["overwritten", "stale: ", "can never be committed", "leaders, but only"];
    texts.retain(|text| !newer.iter().any(|words| text.contains(words)));
    // It is also older than the key, the labels of votes and the headings of a split vote.
    let labels = ["on disk", "voted for", "for A", "for B", "crashed, kept on disk"];
    let is_label = |text: &str| text.contains(" voted for ") || text.starts_with("node knows");
    texts.retain(|text| !labels.contains(&&**text) && !is_label(text));
    // The headlines of a candidate and of a commit, and the labels of the tally, are newer too.
    let endings = [" asks for votes in term", " is enough", " has counted", "replicas of entry"];
    texts.retain(|text| {
        let words = text.trim_end_matches(|it: char| !it.is_alphabetic());
        !["Tell the followers", "In the whole cluster"].contains(&&**text)
            && !endings.iter().any(|it| words.ends_with(it))
    });
    assert_eq!(english(texts), [""; 0]);
}

#[test]
fn a_language_file_of_format_2_keeps_every_row() {
    let text = include_str!("../data/frozen/de-format2.toml");
    let rows = File::read(text).unwrap().rows();
    assert!(written_keys(text).iter().all(|key| rows.iter().any(|(it, _)| it == key)));
    // These rows follow sentences that have been reworded.
    assert!(rows.iter().any(|(key, _)| key == "{me} sends the write to {others|}."));
    assert!(rows.iter().any(|(_, it)| it == "{one} und {other} sind über {key} uneins."));
}

/// The keys of a language file as they are written, without migration.
fn written_keys(text: &str) -> Vec<String> {
    let file: toml::Table = text.parse().unwrap();
    file.values().filter_map(toml::Value::as_table).flat_map(|it| it.keys().cloned()).collect()
}

/// A key without the names of its placeholders, which the conversion of an earlier file ignores.
fn shape(key: &str) -> String {
    key.trim().split(['{', '}']).step_by(2).collect::<Vec<_>>().join("{}")
}

/// Rewording a text without a row in `renamed.toml` would lose its translations. It shows up here as a new retired key.
#[test]
fn earlier_keys_lead_to_current_keys_unless_they_are_retired() {
    let template = written_keys(include_str!("../../content/languages/template.toml"));
    let current: BTreeSet<String> = template.iter().map(|key| shape(key)).collect();
    let renamed: BTreeMap<String, Vec<String>> =
        toml::from_str(include_str!("../../content/languages/renamed.toml")).unwrap();
    let unchanged = written_keys(GERMAN).into_iter().filter(|key| !renamed.contains_key(key));
    let is_key = |it: &&String| !shape(it).replace("{}", "").is_empty();
    let keys = unchanged.chain(renamed.values().flatten().filter(is_key).cloned());
    let retired: BTreeSet<String> =
        keys.filter(|key| !current.contains(&shape(key))).map(|key| key + "\n").collect();
    generated::check("tests/data/retired-language-keys.txt", &String::from_iter(retired));
}
