//! The course teaches the field's standard terms, and neither the lessons nor the page use words of our own in their place.

use super::COURSE;
use quorarium_core::lesson::course::{ABOUT, ASKED, TERMS, lessons};
use quorarium_core::lesson::prose::{Prose, Text, plain};
use quorarium_core::lesson::{Block, Lesson};
use quorarium_core::scenario::presets;

/// The terms that a student needs in order to read the papers and pass an exam.
#[rustfmt::skip]
const REQUIRED: &[&str] = &[
    "consensus", "agreement", "validity", "termination", "state machine replication", "replicated log", "total order broadcast",
    "quorum", "quorum intersection", "fault tolerance", "2f+1", "safety", "liveness", "crash fault", "Byzantine fault",
    "asynchronous model", "partial synchrony", "FLP", "CAP", "network partition", "split brain", "last write wins",
    "eventual consistency", "linearizability", "stale read", "two-phase commit",

    "proposer", "acceptor", "learner", "proposal number", "ballot", "Prepare", "Promise", "Accept", "Accepted", "Phase 1a",
    "Phase 1b", "Phase 2a", "Phase 2b", "chosen", "dueling proposers", "livelock", "slot", "no-op",

    "leader election", "randomized election timeout", "split vote", "log replication", "RPC", "RequestVote", "AppendEntries",
    "currentTerm", "votedFor", "commitIndex", "nextIndex", "matchIndex", "prevLogIndex", "election restriction",
    "Election Safety", "Leader Append-Only", "Log Matching", "Leader Completeness", "State Machine Safety", "fsync",
    "durability", "write-ahead log", "exactly-once", "ReadIndex", "lease", "log compaction", "InstallSnapshot", "PreVote",
    "CheckQuorum", "membership change", "joint consensus", "C_old,new", "failover",

    "atomic broadcast", "epoch", "zxid", "primary order", "znode", "ephemeral", "herd effect", "fencing token", "revision",
    "compare-and-swap", "desired state", "reconciliation", "batching", "group commit", "pipelining", "shard", "range", "region",
    "leaseholder", "quiescence",

    "invariant", "failure detector", "sequential consistency", "Nack", "deliver", "Fast Leader Election", "DIFF", "TRUNC", "SNAP",
    "Viewstamped Replication",
];

/// Phrases that must not appear, each with what to write instead.
const DENIED: &[(&str, &str)] = &[
    ("all the same", "anyway"),
    ("anew", "again"),
    ("counts nowhere", "is non-voting"),
    ("for good", "permanently"),
    ("for ever", "forever"),
    ("by lot", "at random"),
    ("leads no more", "is a stale leader"),
    ("make it safe", "commit it"),
    ("makes it safe", "commits it"),
    ("nobody", "no node"),
    ("everybody", "every node"),
    ("somebody", "another node"),
    ("on its way", "in flight"),
    ("on their way", "in flight"),
    ("under way", "in flight"),
    ("stands still", "stalls"),
    ("takes down", "records"),
    ("vouches", "acknowledges"),
    ("way to harm", "counterexample"),
    ("phase one", "Phase 1"),
    ("phase two", "Phase 2"),
];

/// The lowercase words of a text, with a space before and after each, so that a search finds only whole words.
fn words(text: &str) -> String {
    let text = text.to_lowercase();
    let words = text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
    words.fold(" ".to_string(), |all, word| all + word + " ")
}

/// True if the text has the phrase, or its plural.
fn has(text: &str, phrase: &str) -> bool {
    let phrase = words(phrase);
    text.contains(&phrase) || text.contains(&format!("{}s ", phrase.trim_end()))
}

/// What a learner reads in a block. Notes for the lecturer do not count.
pub fn texts(block: &Block) -> Vec<&Text> {
    match block {
        Block::Prose(prose) => prose.texts(),
        Block::Predict(predict) => {
            let choices = predict.choices.iter().flat_map(|choice| [&choice.says, &choice.why]);
            choices.chain([&predict.ask]).collect()
        }
        Block::Remember(lines) => lines.iter().collect(),
        Block::Do(task) => task.hints.iter().chain([&task.goal]).collect(),
        Block::Headline(text) => vec![text],
        Block::Slider(slider) => slider.values.iter().map(|value| &value.reading).collect(),
        Block::Shows(shown) => shown.iter().map(|(_, says)| says).collect(),
        _ => Vec::new(),
    }
}

fn blocks(lesson: &Lesson) -> impl Iterator<Item = &Block> {
    lesson.parts.iter().flat_map(|part| &part.blocks)
}

fn missing_from(texts: impl Iterator<Item = String>) -> Vec<&'static str> {
    let all: String = texts.map(|text| words(&text)).collect();
    REQUIRED.iter().copied().filter(|term| !has(&all, term)).collect()
}

#[test]
fn every_required_term_is_taught() {
    let blocks = COURSE.lessons.iter().flat_map(|(_, source)| blocks(&source.lesson));
    assert_eq!(missing_from(blocks.flat_map(texts).map(plain)), [""; 0]);
}

#[test]
fn every_required_term_is_in_the_glossary() {
    assert_eq!(missing_from(TERMS.iter().map(|(name, says)| format!("{name} {says}"))), [""; 0]);
}

#[test]
fn every_required_term_is_in_the_search_index() {
    let (titles, terms) = (lessons().map(|it| &it.title), TERMS.iter().map(|(name, _)| name));
    let indexed = titles.chain(terms).chain(ABOUT).chain(ASKED);
    assert_eq!(missing_from(indexed.map(|text| text.to_string())), [""; 0]);
}

#[test]
fn no_denied_phrase_is_in_a_lesson_or_on_the_page() {
    let mut all: Vec<String> = ABOUT.iter().map(|about| about.to_string()).collect();
    all.extend(TERMS.iter().map(|(_, says)| says.to_string()));
    for (_, source) in COURSE.lessons.iter().chain(&COURSE.recall) {
        all.extend(source.lesson.parts.iter().map(|part| part.title.clone()));
        for block in blocks(&source.lesson) {
            all.extend(texts(block).into_iter().map(plain));
            if let Block::Note(notes) = block {
                all.extend(notes.iter().flat_map(Prose::texts).map(plain));
            }
        }
    }
    // The template of the language files has every sentence of the page, except for the captions of scenarios.
    let template = include_str!("../../../content/languages/template.toml");
    let page = presets::all().map(|preset| preset.text).chain([template]);
    all.extend(page.flat_map(str::lines).map(str::to_string));
    let mut wrong = Vec::new();
    for text in all {
        let words = words(&text);
        let found = DENIED.iter().filter(|(phrase, _)| has(&words, phrase));
        wrong.extend(
            found.map(|(phrase, better)| format!("\"{better}\", not \"{phrase}\": {text}")),
        );
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
