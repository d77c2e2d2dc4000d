//! Whole questions find the part, the rule or the design choice that answers them.

use super::{Case, DOWNLOADS, index, missed};
use crate::web::search::answers::read;
use crate::web::search::documents::Kind;
use crate::web::search::errors::OR;
use crate::web::search::passages;
use crate::web::search::words::Analyzer;
use quorarium_core::lesson::compile;
use quorarium_core::lesson::course::lessons;
use quorarium_core::site::static_pages::{self, File};
use serde::Deserialize;
use std::fs;
use std::path::Path;

/// Queries in which common words could outweigh a rare term or the name of a protocol.
const RARE_TERMS: &[Case] = &[
    ("linearizability versus serializability", "#/learn/linearizability/5", 1),
    ("how do linearizability and serializability differ", "linearizability/5", 1),
    ("In Raft distributed consensus, what do I set votedFor to?", "#raft.later-term", 1),
    ("How does Raft deal with delayed replies in AppendEntries RPC?", "raft-replication/5", 2),
    ("How does Raft deal with delayed replies in AppendEntries RPC?", "discard-old-reply", 2),
    ("PBFT with 5 or 6 nodes", "#/learn/byzantine-quorums/4", 1),
    ("presumed abort", "rules.html#two-phase-commit-does-it-use-presumed-abort", 1),
    ("proof of Leader Completeness", "#/learn/raft-figure-8/6", 1),
    ("Does ZAB always make progress?", "#zab-does-zab-always-make-progress", 1),
    ("Must a quorum be a majority in Raft?", "#raft-must-a-quorum-be-a-majority", 1),
    ("why does a paxos proposer have to use someone else's value", "paxos-keep-the-value", 2),
    ("when is it safe to tell the client the write succeeded", "raft-replication/3", 1),
    ("raft.doubt-refusal", "#raft.doubt-refusal", 1),
    (
        "raft: a follower has lost contact with the leader, but not with the other nodes",
        "partial-partitions/1",
        3,
    ),
    ("should a leader step down after it grants a vote", "#raft.step-down", 3),
    ("does a follower have to catch up before it becomes the leader", "raft-who-may-lead", 3),
];

#[derive(Deserialize)]
struct Set {
    question: Vec<Question>,
}

#[derive(Deserialize)]
struct Question {
    text: String,
    /// The ids of the places that answer it.
    answers: Vec<String>,
}

fn toml_files(path: &Path) -> Vec<File> {
    if path.extension().is_some_and(|it| it == "toml") {
        return vec![(path.display().to_string(), fs::read_to_string(path).unwrap())];
    }

    let entries = fs::read_dir(path).into_iter().flatten();
    let mut files = Vec::from_iter(entries.flat_map(|it| toml_files(&it.unwrap().path())));
    files.sort();
    files
}

/// The published list of answers.
pub(super) fn answers() -> &'static str {
    static_pages::answers(&toml_files(Path::new("content/questions"))).unwrap().1.leak()
}

fn address(id: &str) -> &'static str {
    let rest = DOWNLOADS.answers.lines().find_map(|it| it.strip_prefix(id)?.strip_prefix('\t'));
    rest.unwrap_or_else(|| panic!("{id} does not exist")).split('\t').next().unwrap()
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn four_in_five_questions_of_each_set_find_their_answer_among_the_first_three() {
    let index = index("en");
    let miss = |Question { text, answers }: &Question| {
        let expected = Vec::from_iter(answers.iter().map(|id| address(id)));
        let found = index.search(text);
        let first = Vec::from_iter(found.iter().take(3).map(|it| &*it.document.address));
        let is_missed = !first.iter().any(|it| expected.contains(it));
        is_missed.then(|| format!("  {text}\n    expected {answers:?}\n    found {first:?}\n"))
    };

    let files = toml_files(Path::new("tests/data/questions"));
    assert!(!files.is_empty());

    let mut failed = Vec::new();
    for (file, text) in files {
        let questions = toml::from_str::<Set>(&text).unwrap().question;
        let misses = Vec::from_iter(questions.iter().filter_map(miss));
        let count = questions.len();
        print!("{file}: {} of {count}\n{}", count - misses.len(), misses.concat());
        failed.extend((misses.len() * 5 > count).then_some(file));
    }
    assert_eq!(failed, [""; 0]);
}

#[test]
fn every_part_rule_and_design_choice_has_its_questions() {
    let places = read(DOWNLOADS.answers);
    let parts: usize = lessons().map(|it| usize::from(it.parts)).sum();
    assert_eq!(places.iter().filter(|it| it.kind == Kind::Part).count(), parts);

    let needed = |kind: Kind| match kind {
        Kind::Part => 3,
        Kind::ErrorMessage => 0,
        _ => 1,
    };
    let lacking = places.iter().filter(|it| it.questions.len() < needed(it.kind));
    let lacking = Vec::from_iter(lacking.map(|it| &it.address));
    assert!(lacking.is_empty(), "these need more questions in content/questions/: {lacking:#?}");
}

#[test]
fn rare_terms_and_the_name_of_a_protocol_outweigh_common_words() {
    assert_eq!(missed("en", RARE_TERMS), [""; 0]);
}

#[test]
fn a_question_about_one_protocol_is_not_answered_for_another() {
    let index = index("en");
    for (query, protocol) in [
        ("In Raft distributed consensus, what do I set votedFor to?", "Raft"),
        ("PBFT with 5 or 6 nodes", "PBFT"),
        ("What if a Prepare message is lost in 2PC?", "two-phase-commit"),
    ] {
        for found in &index.search(query)[..3] {
            let document = format!("{:?}", found.document);
            assert!(document.contains(protocol), "{query}: {document}");
        }
    }
}

#[test]
fn a_result_quotes_what_its_own_part_concludes() {
    for (file, part, query, words) in [
        ("figure-8", "4", "why can't a raft leader commit an entry from an old term", "commit"),
        (
            "split-vote",
            "1",
            "what happens when two candidates get the same number of votes",
            "split vote",
        ),
        (
            "byzantine-quorums",
            "3",
            "why does pbft need 3f+1 replicas",
            "quorums can also be too large",
        ),
    ] {
        let chapters = fs::read_dir("lessons").unwrap().flatten();
        let mut files =
            chapters.flat_map(|chapter| fs::read_dir(chapter.path())).flatten().flatten();
        let file = files.find(|own| own.path().to_string_lossy().ends_with(&format!("{file}.md")));
        let source = compile::read(&fs::read_to_string(file.unwrap().path()).unwrap()).unwrap();
        let list = passages_of(&source);

        let index = index("en");
        let address = format!("#/learn/{}/{part}", source.lesson.id);
        let found = index.search(query).into_iter().find(|found| found.document.address == address);
        let passage = index.passage(&found.expect(query), query, &list).unwrap();
        assert!(
            passage.id.starts_with("text-") && passage.text.contains(words),
            "{}",
            passage.text
        );
    }
}

fn passages_of(source: &compile::Source) -> String {
    let files = static_pages::lesson(source, &[]).unwrap();
    files.into_iter().find(|(name, _)| name.ends_with("passages.txt")).unwrap().1
}

#[test]
fn a_result_is_titled_with_its_closest_question() {
    let index = index("en");
    assert_eq!(index.search("strict serializability")[0].title, "What is strict serializability?");
}

#[test]
fn a_list_of_format_1_still_opens_and_a_later_format_is_ignored() {
    let list = fs::read_to_string("tests/data/frozen/answers-format1.txt").unwrap();
    assert!(read(list.replace("answers 1", "answers 2").leak()).is_empty());

    let places = read(list.leak());
    let kinds = Vec::from_iter(places.iter().map(|it| it.kind));
    assert_eq!(kinds, [Kind::Part, Kind::Reference, Kind::Reference]);
    assert_eq!(places[0].address, "#/learn/quorums/4");
    assert_eq!(places[2].title, "Does it use presumed abort?");
}

#[test]
fn a_result_quotes_the_passage_of_its_part_that_answers() {
    let list = fs::read_to_string("tests/data/frozen/passages-format1.txt").unwrap();
    let index = index("en");
    let query = "strict serializability";
    let found = &index.search(query)[0];
    let passage = index.passage(found, query, &list).unwrap();
    assert_eq!(passage.id, "text-5-4");
    assert!(passage.text.contains("real-time order"));
    assert!(index.passage(found, query, &list.replace("passages 1", "passages 12")).is_none());
}

#[test]
fn the_log_lines_of_old_and_new_versions_lead_to_their_cause() {
    let index = index("en");
    let silence =
        "timed out, have not heard from server in 20001ms for session id 0x100000a3c2d0001";
    let behind = "request for client /192.0.2.7:51234 as it has seen zxid 0x200000005";
    for (line, cause) in [
        (format!("Refusing session {behind}"), "higher zxid"),
        (format!("Refusing session(0x100000a3c2d0001) {behind}"), "higher zxid"),
        (format!("Client connection {silence}"), "may still be alive"),
        (format!("Client session {silence}"), "Since 3.9.3, the client has given up"),
        ("apply error: commit index=1 server=1 1 != server=2 2".into(), "different commands"),
        ("test.go:258: commit index=1 server=1 1 != server=2 2".into(), "different commands"),
        ("raft_test.go:151: got index 2 but expected 1".into(), "no-op"),
    ] {
        let found = &index.search(&line)[0].document;
        assert!(found.kind == Kind::ErrorMessage && found.description.contains(cause), "{line}");
    }

    let question = "why is the commit index of one server behind that of another server";
    assert_ne!(index.search(question)[0].document.kind, Kind::ErrorMessage);
}

#[test]
fn every_error_message_is_found_at_the_end_of_a_long_line() {
    let index = index("en");
    let mut messages = read(DOWNLOADS.answers);
    messages.retain(|it| it.kind == Kind::ErrorMessage);
    assert_eq!(messages.len(), 56);
    for message in messages {
        for form in message.title.split(OR) {
            let line = format!("{:<300}error=\"{}\"", "12:00:01 WARN", form.replace('…', " 17 "));
            assert_eq!(index.search(&line)[0].document.description, message.description);
        }
    }
}

#[test]
fn a_distinctive_piece_or_the_name_of_a_test_is_enough_but_a_topic_comes_first() {
    let index = index("en");
    for (piece, message) in [
        ("failed to reach agreement", "one(…) failed"),
        ("why failed to reach agreement in lab 3", "one(…) failed"),
        ("apply error: commit index", "apply error"),
        ("tocommit is out of range", "tocommit(…)"),
        ("tocommit(812) is out of range", "tocommit(…)"),
        ("tocommit", "tocommit(…)"),
        ("TestFigure8Unreliable", "TestFigure8Unreliable"),
        ("--- FAIL: TestFigure8Unreliable2C (41.20s)", "TestFigure8Unreliable"),
        ("TestPersist23C hangs", "TestPersist1"),
    ] {
        let title = index.search(piece)[0].title.to_string();
        assert!(title.starts_with(message), "{piece}: {title}");
    }

    for topic in ["election timeout", "agreement", "write-ahead log", "can a term have two leaders"]
    {
        assert_ne!(index.search(topic)[0].document.kind, Kind::ErrorMessage, "{topic}");
    }
}

#[test]
fn a_result_quotes_the_conclusion_rather_than_the_setup_that_shares_its_words() {
    let source = compile::read(include_str!("../../../../tests/data/lessons/conclusion.md"));
    let list = &passages_of(&source.unwrap());

    let query = "Does the node with the longest log win the election?";
    let quoted = |list| passages::best(list, "1", [query, ""], &Analyzer::new("en")).unwrap().text;
    let unmarked = list.replace("setup\t", "");
    assert!(quoted(&unmarked).starts_with("A is the node"));
    assert!(quoted(list).contains("last terms first"), "{list}");
}
