//! The built-in scenarios run, and their lists match the files in `content/scenarios`.

use crate::support::files::files_below;
use quorarium_core::catalog;
use quorarium_core::scenario::presets::{self, LECTURE_CARDS, LECTURES, PRESETS, UNLISTED, named};
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_core::tools::compare::{COMPARISONS, Comparison};
use quorarium_core::tools::experiment::Experiment;
use std::fs;

/// A preset has a title, a description, captions, expectations and a fixed seed.
#[test]
fn every_preset_runs_and_proves_what_it_tells() {
    for preset in presets::all() {
        let outcome = run_scenario(preset.text, preset.name, false);
        assert_eq!(outcome.code, 0, "{}", outcome.complaint);
        assert_eq!(outcome.warnings, [], "{}", preset.name);
        assert!(!preset.title().is_empty() && !preset.about().is_empty(), "{}", preset.name);
        let count = |word: &str| preset.text.lines().filter(|line| line.starts_with(word)).count();
        assert!(count("note ") >= 4 && count("expect ") >= 5, "{} tells too little", preset.name);
        assert_eq!((count("title "), count("seed ")), (1, 1), "{}", preset.name);
        assert!(catalog::find_protocol(preset.protocol).is_some());
        assert_eq!(named(preset.protocol, preset.name), Some(preset));
        assert!(presets::exists(preset.protocol, preset.name));
    }
    assert_eq!(named("raft", "figure-9"), None);
    for entry in catalog::entries() {
        let files = files_below(format!("content/scenarios/{}", entry.name), "scenario");
        let named = presets::all().filter(|it| it.protocol == entry.name);
        assert_eq!(named.count(), files.len(), "{}", entry.name);
    }
}

/// A story shows its caption as the headline.
#[test]
fn every_caption_is_short_enough_for_a_headline() {
    let lines = PRESETS.iter().flat_map(|it| it.text.lines());
    for caption in lines.filter_map(|line| line.strip_prefix("note ")) {
        assert!(caption.chars().count() <= 140, "{caption}");
    }
}

/// A lecture fills about 15 minutes, and its captions are read from the back of a hall.
#[test]
fn every_lecture_can_be_given_unprepared() {
    assert_eq!(LECTURES.len(), LECTURE_CARDS.len());
    for (lecture, card) in LECTURES.iter().zip(LECTURE_CARDS) {
        let (title, session) = (lecture.title(), open_scenario(lecture.text).unwrap().session);
        let stops = session.stops();
        let questions = stops.iter().filter(|it| it.is_question).count();
        assert!((14..=18).contains(&stops.len()) && (2..=3).contains(&questions), "{title}");
        assert_eq!(stops[0].step, 0, "{title}");
        assert_eq!(
            (card.protocol, card.name, card.title, card.about, card.stops, card.questions),
            (lecture.protocol, lecture.name, &*title, stops[0].note, stops.len(), questions)
        );
        let mut words = 0;
        for stop in &stops {
            assert_eq!(stop.answer.is_some(), stop.is_question, "{}", stop.note);
            for shown in [stop].into_iter().chain(stop.answer.as_deref()) {
                assert!(shown.note.chars().count() <= 75, "too long: {}", shown.note);
                assert!(!shown.asides.is_empty(), "no speaker notes: {}", shown.note);
                let texts = shown.asides.iter().chain([&shown.note]);
                words += texts.flat_map(|text| text.split_whitespace()).count();
            }
        }
        assert!((1_300..=1_650).contains(&words), "{title} has {words} words");
    }
}

/// A file that is in no list could not be opened by name.
#[test]
fn every_file_under_scenarios_has_a_name() {
    let files = files_below("content/scenarios", "scenario");
    let named = presets::all()
        .chain(quorarium_core::session::running::multi_raft::presets::PRESETS)
        .map(|preset| preset.text);
    let named: Vec<&str> = named.chain(COMPARISONS.iter().map(|named| named.text)).collect();
    for file in &files {
        let text = fs::read_to_string(file).unwrap();
        assert!(named.contains(&&*text), "{}", file.display());
    }
    assert_eq!(files.len(), named.len());
}

#[test]
fn no_comparison_or_experiment_has_a_warning() {
    for preset in COMPARISONS {
        assert_eq!(Comparison::open(preset.text).unwrap().warnings(preset.text), []);
    }
    for file in files_below("content/experiments", "scenario") {
        let text = fs::read_to_string(&file).unwrap();
        assert_eq!(Experiment::open(&text).unwrap().warnings(&text), [], "{}", file.display());
    }
}

#[test]
fn an_unlisted_scenario_is_still_the_run_that_links_name() {
    assert!(presets::exists("paxos", "duel") && presets::names("paxos").all(|it| it != "duel"));
    let mut session = open_scenario(named("paxos", "duel").unwrap().text).unwrap().session;
    session.seek(20);
    assert_eq!((session.last_step(), session.fingerprint()), (48, 0xc7b2_1c62_c6af_2e8e));
}

/// Color stands for a term or a ballot, so a value called "red" would be drawn in blue.
#[test]
fn no_built_in_value_is_named_after_a_color() {
    const COLORS: [&str; 11] = [
        "red", "green", "blue", "yellow", "orange", "purple", "pink", "brown", "gray", "black",
        "white",
    ];
    let mut texts: Vec<String> = [("content", "scenario"), ("content", "md"), ("lessons", "md")]
        .into_iter()
        .flat_map(|(folder, extension)| files_below(folder, extension))
        .map(|file| fs::read_to_string(file).unwrap())
        .filter(|text| UNLISTED.iter().all(|it| it.text != text))
        .collect();
    texts
        .push(quorarium_engine::model_checker::VALUES.map(|it| format!("propose {it}\n")).concat());
    let has_values =
        |line: &&str| ["request ", "propose ", "given "].iter().any(|it| line.starts_with(it));
    for line in texts.iter().flat_map(|text| text.lines()).filter(has_values) {
        let mut words = line.split(|it: char| !it.is_alphabetic());
        assert!(!words.any(|word| COLORS.contains(&&*word.to_lowercase())), "{line}");
    }
}
