//! The list of pages, from which the menus and the search are built.

use crate::catalog;
use crate::handout::{HANDOUTS, Handout};
use crate::language::{lookup, tr};
use crate::protocols::ProtocolEntry;

/// A link to a page.
pub struct Entry {
    pub address: String,
    pub title: &'static str,
    pub description: &'static str,
    /// Further English phrases that the search finds it by, separated by commas.
    pub keywords: &'static str,
}

/// The address of the story editor.
pub const STORY: &str = "#/lab/raft?story=1";

/// The address of an example presentation.
pub const PRESENTATION: &str = "#/lab/raft?scenario=half-done-write&present=1";

/// Systems that people search for, with the protocol that each runs, or one close to it.
const SYSTEMS: [(&str, &str); 5] = [
    ("raft", "etcd, Consul, CockroachDB, TiKV, Kafka"),
    ("zab", "ZooKeeper"),
    ("zookeeper", "Locks, fencing, service discovery"),
    ("multi-paxos", "Chubby, Spanner"),
    ("paxos", "Paxos made simple"),
];

/// The lab of a protocol or a service.
fn lab(entry: &ProtocolEntry) -> Entry {
    Entry {
        address: format!("#/lab/{}", entry.name),
        title: lookup(entry.title),
        description: lookup(entry.description),
        keywords: SYSTEMS.iter().find(|(name, _)| *name == entry.name).map_or("", |it| it.1),
    }
}

/// All labs, including Kubernetes and Multi-Raft.
pub fn labs() -> Vec<Entry> {
    let multi_raft = entry(
        "#/multi-raft",
        "Multi-Raft",
        tr!("Run thousands of Raft groups, as CockroachDB and TiKV do."),
        "range, region, shard",
    );
    let kubernetes = entry(
        "#/lab/kubernetes",
        "Kubernetes",
        tr!("Type kubectl commands, and watch the control plane act on them through etcd."),
        "k8s, kubectl, pods, control plane",
    );
    catalog::entries().map(lab).chain([kubernetes, multi_raft]).collect()
}

/// The pages that run many simulations to answer one question.
pub fn tools() -> Vec<Entry> {
    vec![
        entry(
            "#/compare",
            tr!("Compare"),
            tr!("Run the same scenario on several protocols, side by side."),
            "side by side",
        ),
        entry(
            "#/speed",
            tr!("Performance"),
            tr!("Measure latency and throughput, and compare them with what theory predicts."),
            "speed, benchmark, experiment, plot, chart",
        ),
        entry(
            "#/find",
            tr!("Find a bug"),
            tr!("Turn off one rule and find a minimal counterexample."),
            "model checker, counterexample, turn off a rule",
        ),
        entry(
            "#/find/adversary",
            tr!("The adversary"),
            tr!("The adversary delivers every message, yet Paxos never chooses a value."),
            "FLP, livelock, termination",
        ),
    ]
}

fn entry(
    address: &str,
    title: &'static str,
    description: &'static str,
    keywords: &'static str,
) -> Entry {
    Entry { address: address.to_string(), title, description, keywords }
}

/// The features of a lab that people look for as if they were pages. Each link opens a lab with the feature turned on.
pub fn features() -> Vec<Entry> {
    vec![
        entry(
            PRESENTATION,
            tr!("Present"),
            tr!("Show a run to an audience. In any lab or lesson, press P."),
            "presenter mode, teach a class, lecture, slides, projector, speaker notes",
        ),
        entry(
            STORY,
            tr!("Story"),
            tr!("Add stops and notes to a run, or edit it as text."),
            "story editor, write my own scenario, script",
        ),
        entry(
            "#/lab/raft?ask=",
            tr!("Model checker: can this happen?"),
            tr!("Type a condition to search for a run that makes it true."),
            "explorer, reachable state",
        ),
    ]
}

/// The summaries, the comparison table and the glossary.
pub fn reference() -> Vec<Entry> {
    let page =
        |it: &Handout| entry(&it.address(), lookup(it.title), lookup(it.description), it.keywords);
    HANDOUTS.iter().map(page).collect()
}

/// The pages on which students test themselves.
pub fn practice() -> Vec<Entry> {
    vec![
        entry(
            "#/practice",
            tr!("Practice"),
            tr!("Solve exam problems, and watch the reason for each answer."),
            "exam, quiz, exercises, problems, homework, test yourself, revision, study",
        ),
        entry(
            "#/write",
            tr!("Write a node"),
            tr!("Fix or implement Raft in JavaScript, and step through your own bug."),
            "implement Raft, my own code, programming assignment, debug, JavaScript, Python, 6.824, DSLabs",
        ),
    ]
}

/// The pages for people who teach or write about consensus.
pub fn teaching() -> Vec<Entry> {
    vec![
        entry(
            "#/learn",
            tr!("Lessons"),
            tr!("Take the course, or present a lesson in class."),
            "learn, course, tutorial, getting started",
        ),
        entry(
            "#/studio",
            tr!("Embed"),
            tr!("Put a live cluster in your own page."),
            "studio, iframe, website, blog, docs, HTML, widget",
        ),
    ]
}
