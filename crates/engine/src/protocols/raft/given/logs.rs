//! Given logs on their own: their notation, and the Log Matching property.

use crate::protocol::cluster::Cluster;
use crate::protocol::command::{Command, Operation};
use crate::protocol::given::HOLES;
use crate::protocol::membership::Configuration;
use crate::protocol::value::parse_counter;
use crate::protocols::raft::log::{Entry, Position};
use crate::protocols::raft::node::Persistent;

/// Parses the entries that follow `start`. Each is `term:command`, or a term alone.
pub fn parse_log(words: &[&str], start: Position, cluster: &Cluster) -> Result<Vec<Entry>, String> {
    let mut entries: Vec<Entry> = Vec::new();

    // Empty boxes at the end of a printed log are not holes.
    let length = words.iter().rposition(|word| !HOLES.contains(word)).map_or(0, |last| last + 1);
    for (index, word) in (start.index + 1..).zip(&words[..length]) {
        if HOLES.contains(word) {
            return Err(format!(
                "this log has a hole at index {index}, which is impossible in Raft: a leader only appends, and a follower accepts an entry only if it has the previous one (the AppendEntries consistency check)"
            ));
        }

        let entry = parse_entry(word, cluster)?;
        let term = entry.term;
        let before = entries.last().map_or(start.term, |entry| entry.term);
        if term == 0 {
            return Err(format!("the entry at index {index} has term 0, but terms start at 1"));
        }
        if term < before {
            return Err(format!(
                "the entry at index {index} has term {term}, but terms in a log never decrease: the leader that created it already had an entry from term {before} at index {}, so its own term was at least {before}",
                index - 1
            ));
        }
        entries.push(entry);
    }
    Ok(entries)
}

fn parse_entry(word: &str, cluster: &Cluster) -> Result<Entry, String> {
    let wrong = || {
        format!(
            "\"{word}\" is not a log entry: write its term, such as 2, or term:command, such as 2:x=1 or 2:noop"
        )
    };
    let (term, operation) = match word.split_once(':') {
        None if word.starts_with(|first: char| first.is_ascii_digit()) => {
            (word, Operation::Unstated)
        }
        None => return Err(wrong()),
        Some((term, command)) => match command.strip_circumfix("config(", ')') {
            Some(members) => (term, Operation::Config(Configuration::parse(members, cluster)?)),
            None => (term, command.parse().map_err(|_| wrong())?),
        },
    };
    Ok(Entry { term: parse_counter(term, "term")?, command: Command::new(operation, None) })
}

/// Checks that two logs with the same term at an index also have the same terms before it.
pub fn check_matching(disks: &[Persistent], cluster: &Cluster) -> Result<(), String> {
    let servers = cluster.founders();
    for (one, other) in servers.iter().flat_map(|it| servers.iter().map(move |peer| (it, peer))) {
        let log = &disks[one.index()].log;
        let theirs = &disks[other.index()].log;
        let mut terms = (1..=log.last_index().min(theirs.last_index()))
            .skip(log.start().index.max(theirs.start().index).saturating_sub(1) as usize)
            .filter_map(|index| Some((index, log.term(index)?, theirs.term(index)?)));

        // Once the terms have differed, they must not agree again at a later index.
        if let Some((at, own, their)) = terms.find(|it| it.1 != it.2)
            && let Some((index, term, _)) = terms.find(|it| it.1 == it.2)
        {
            let name = cluster.name(one);
            let peer = cluster.name(other);
            return Err(format!(
                "{name} and {peer} both have an entry from term {term} at index {index}, so their logs must be identical up to that index (Log Matching). But at index {at}, {name} has term {own} and {peer} has term {their}."
            ));
        }
    }
    Ok(())
}

/// Gives each entry without a command the command that another log states for the same index and
/// term.
pub fn share_commands(disks: &mut [Persistent]) {
    let given = disks.to_vec();
    for disk in disks.iter_mut().filter(|disk| disk.log.iter().any(|it| it.command.is_unstated())) {
        let start = disk.log.start().index;
        let entries = disk.log.from(start + 1, u64::MAX);
        disk.log.truncate(start);
        for (index, entry) in (start + 1..).zip(entries) {
            let mut copies = given.iter().filter_map(|other| other.log.get(index));
            let stated = copies.find(|copy| copy.term == entry.term && !copy.command.is_unstated());
            let stated = stated.filter(|_| entry.command.is_unstated()).cloned();
            disk.log.push(stated.unwrap_or(entry));
        }
        disk.count_members();
    }
}
