//! Logs as exam questions print them, with only the term of each entry, and how they become figures and scenarios.

use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Cell, LogRow};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::wording::and_list;

/// The terms of a log's entries, starting at index 1.
pub(super) type Log = Vec<u64>;

/// Stands for a missing entry in a [`Log`].
pub(super) const HOLE: u64 = 0;

/// The name of a server, which is counted from 0.
pub(super) fn name(server: usize) -> String {
    format!("S{}", server + 1)
}

/// The term and the index of the last entry.
pub(super) fn end(log: &[u64]) -> (u64, usize) {
    (log.last().copied().unwrap_or(0), log.len())
}

/// The length of the prefix that two logs have in common.
pub(super) fn shared(one: &[u64], other: &[u64]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// True if a log has an entry from this term at this index.
pub(super) fn has(log: &[u64], index: usize, term: u64) -> bool {
    log.get(index - 1) == Some(&term)
}

/// The servers whose logs have an entry from this term at this index.
pub(super) fn holders(logs: &[Log], index: usize, term: u64) -> Vec<usize> {
    (0..logs.len()).filter(|server| has(&logs[*server], index, term)).collect()
}

/// The names of some servers, in prose.
pub(super) fn names(servers: &[usize]) -> String {
    and_list(servers.iter().copied().map(name))
}

/// A log as scenarios and choices write it: `[1 1 _ 2]`.
pub(super) fn written(log: &[u64]) -> String {
    let word = |term: &u64| if *term == HOLE { "_".to_string() } else { term.to_string() };
    format!("[{}]", log.iter().map(word).collect::<Vec<_>>().join(" "))
}

/// The number in a variable or a field, or the term of an entry.
pub(super) fn number(value: &Value) -> u64 {
    let number = match value {
        Value::Number(number) => u64::try_from(*number).ok(),
        // The scenario language writes an entry as `TERM:COMMAND`.
        Value::Word(entry) => entry.split_once(':').and_then(|(term, _)| term.parse().ok()),
        _ => None,
    };
    number.unwrap_or(0)
}

/// The terms of the entries in a variable or a field.
pub(super) fn terms(entries: &Value) -> Log {
    match entries {
        Value::List(entries) => entries.iter().map(number).collect(),
        _ => Log::new(),
    }
}

/// A row of a figure. `is_marked` gets the index of each entry.
pub(super) fn row(
    label: String,
    log: &[u64],
    note: &str,
    is_marked: impl Fn(usize) -> bool,
) -> LogRow {
    let cell = |(&term, index): (&u64, usize)| {
        (term != HOLE).then(|| Cell { term, text: term.to_string(), marked: is_marked(index) })
    };
    LogRow { label, cells: log.iter().zip(1..).map(cell).collect(), note: note.into() }
}

/// The first lines of a scenario. Like the paper's figures, it has no no-op entries, and nothing happens by itself. A
/// candidate that loses stays a candidate, so that the picture keeps its votes.
pub(super) fn opening(title: &str, servers: &str) -> String {
    format!(
        "title {title}\ncluster raft {servers}\nset no-op off\nset early-step-down off\ntimers manual\nnetwork manual\n"
    )
}

/// The setup of a scenario in which every server has its log and is in the given term.
pub(super) fn setup(title: &str, logs: &[Log], term: u64) -> String {
    let names: Vec<String> = (0..logs.len()).map(name).collect();
    let mut text = opening(title, &names.join(" "));
    for (name, log) in names.iter().zip(logs) {
        text += &format!("given {name} currentTerm={term} log={}\n", written(log));
    }
    text
}

/// Drops the messages that are still in flight, if there are any.
pub(super) fn drop_all(play: &mut Play) -> Result<(), String> {
    if play.session().world().in_flight().is_empty() { Ok(()) } else { play.run("drop all") }
}
