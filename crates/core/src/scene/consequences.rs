//! The recent consequences as a scene shows them: marks for the picture, and sentences that explain them.

use super::rule_titles::rule_title;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::{CallId, written};
use quorarium_engine::protocol::consequence::{Consequence, LostEntry, Overwrite, StaleRead};
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::fact::fill;
use quorarium_engine::protocol::invariant;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::world::{News, World};
use quorarium_engine::translation::{lookup, tr};

/// The maximum number of entries or keys that a sentence lists.
const LISTED: usize = 3;

/// What has happened since the user last acted, and what the reader must be told about it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Consequences {
    /// The marks in the picture, oldest first.
    pub marks: Vec<Mark>,
    /// True if a consequence holds the headline.
    pub holds_headline: bool,
    /// The clients whose last writes are lost.
    pub lost: Vec<LostWrite>,
    /// The IDs of the rules that are off.
    pub rules_off: Vec<&'static str>,
    /// The warning that the election and commit quorums do not intersect.
    pub unsafe_quorums: Option<String>,
    /// The warning that more nodes are Byzantine than the protocol tolerates.
    pub too_many_liars: Option<String>,
}

/// A mark in the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mark {
    /// An entry that a node has lost, which is drawn struck out.
    Entry {
        /// The node's index in the cluster.
        node: usize,
        /// The entry's index in the log.
        index: u64,
        /// The entry's term, ballot or epoch.
        epoch: Epoch,
        /// The entry's command.
        command: String,
        /// What happened to it: "overwritten".
        label: String,
    },
    /// A few words next to a node or a client.
    Tag {
        /// The name of the node or the client.
        name: String,
        /// The words.
        label: String,
        /// True if a guarantee is violated.
        is_violation: bool,
    },
}

/// A write whose log entry can never be committed, while its client still waits for a reply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostWrite {
    /// The client's name.
    pub client: String,
    /// The command, as papers write it.
    pub command: String,
}

impl LostWrite {
    /// What an observer can say about the write. It is about the entry, because a retry could still commit the command.
    pub fn sentence(&self) -> String {
        let LostWrite { client, command } = self;
        tr!(
            "The deleted entry {command} can never be committed, and {client} has not been told.",
            command,
            client
        )
    }
}

impl Consequences {
    pub(crate) fn of(world: &World, news: &News) -> Consequences {
        let record = world.consequences();
        let lost = world.clients().iter().filter_map(|(client, state)| {
            record.lost_in(CallId { client, sequence: state.sequence })?;
            let command = written(&state.operation.to_string());
            state.heard.is_none().then(|| LostWrite { client: client.to_string(), command })
        });
        Consequences {
            marks: marks(world).collect(),
            holds_headline: news.consequence().is_some(),
            lost: lost.collect(),
            rules_off: world.rules_off().iter().map(|rule| rule.id).collect(),
            unsafe_quorums: unsafe_quorums(world),
            too_many_liars: too_many_liars(world),
        }
    }

    /// Says why the protocol's guarantees do not apply to this run, if they do not.
    pub fn warning(&self) -> Option<String> {
        let setup = rules_off_label(&self.rules_off).or_else(|| self.unsafe_quorums.clone());
        setup.or_else(|| self.too_many_liars.clone())
    }

    /// The mark of the last entry that a node has lost.
    pub(crate) fn lost_entry(&self, index: usize) -> Option<&Mark> {
        self.marks.iter().rfind(|mark| matches!(mark, Mark::Entry { node, .. } if *node == index))
    }

    /// The lost write to tell the reader about. It is mentioned for as long as its entry is struck out.
    pub fn lost_write(&self) -> Option<&LostWrite> {
        self.lost.first().filter(|_| !self.marks.is_empty())
    }

    /// The index of the entry that the headline is about, if an entry was overwritten.
    pub(crate) fn overwritten_index(&self) -> Option<u64> {
        match self.marks.last().filter(|_| self.holds_headline)? {
            Mark::Entry { index, .. } => Some(*index),
            Mark::Tag { .. } => None,
        }
    }
}

pub(super) fn marks(world: &World) -> impl Iterator<Item = Mark> {
    world.consequences().recent().iter().filter_map(|it| mark(world, &it.what))
}

fn too_many_liars(world: &World) -> Option<String> {
    let says = match world.cluster().byzantine().len() {
        1 => tr!("No guarantees with a liar"),
        _ => tr!("Too many liars: no guarantees"),
    };
    world.has_too_many_liars().then(|| says.to_string())
}

/// Names the quorum sizes if they do not intersect.
pub(crate) fn unsafe_quorums(world: &World) -> Option<String> {
    let (sizes, nodes) = (world.cluster().quorums(), world.cluster().acceptors());
    let (election, commit) = (sizes.election(nodes), sizes.commit(nodes));
    if sizes.can_elect_two(nodes) {
        return Some(tr!("Unsafe quorums: 2 × {election} ≤ {nodes}", election, nodes));
    }
    (!sizes.intersect(nodes))
        .then(|| tr!("Unsafe quorums: {election} + {commit} ≤ {nodes}", election, commit, nodes))
}

/// Names the rules that are off, or returns `None` if all rules are on.
pub fn rules_off_label(ids: &[&str]) -> Option<String> {
    match ids {
        [] => None,
        [id] => Some(match rule_title(id) {
            Some(title) => tr!("Rule off: {rule}", rule = lookup(title)),
            None => tr!("Rule off").to_string(),
        }),
        _ => Some(tr!("{count} rules off", count = ids.len())),
    }
}

/// Says in one line which invariants are violated, in the fullest words that fit. A longer list than two would hide the first
/// one, which matters most. Returns `None` if all invariants hold.
pub fn violations_label(titles: &[&str], fits: &dyn Fn(&str) -> bool) -> Option<String> {
    let (invariant, others) = titles.split_first()?;
    let listed = tr!("{invariants} violated", invariants = titles.join(", "));
    if others.is_empty() || (others.len() == 1 && fits(&listed)) {
        return Some(listed);
    }

    let folded = tr!("{invariant} and {count} more are violated", invariant, count = others.len());
    let shorter = [folded, tr!("{invariant} violated (+{count})", invariant, count = others.len())]
        .into_iter()
        .find(|words| fits(words));
    shorter.or_else(|| Some(tr!("{many} invariants violated", many = titles.len())))
}

fn mark(world: &World, consequence: &Consequence) -> Option<Mark> {
    let name = |node: NodeId| world.cluster().name(node).to_string();
    let (name, label, is_violation) = match consequence {
        Consequence::Overwritten(it) => {
            // A lost command matters more than the no-op before it.
            let is_command = |entry: &&LostEntry| entry.command.call().is_some();
            let first = it.entries.iter().find(is_command).or(it.entries.first())?;
            let truncated = world.protocol().profile().words.truncated;
            let word = if it.is_truncation { lookup(truncated) } else { tr!("overwritten") };
            return Some(Mark::Entry {
                node: it.node.index(),
                index: first.index,
                epoch: first.epoch,
                command: struck_text(world, first),
                label: match it.entries.len() - 1 {
                    0 => word.to_string(),
                    more => format!("+{more} {word}"),
                },
            });
        }
        Consequence::StaleRead(StaleRead { client, key, current, .. }) => {
            let key = key.as_deref().unwrap_or(tr!("revision"));
            let label = match current {
                Some(value) => tr!("stale: latest {key} is {value}", key, value),
                None => tr!("stale: {key} is deleted", key),
            };
            // A service offers some reads that may be stale, and has its own invariants for the others.
            (client.clone(), label, !world.cluster().has_programs())
        }
        Consequence::LeaseExpired { lease, .. } => {
            (name(world.leader()?), tr!("lease {lease} expired", lease), false)
        }
        Consequence::SessionExpired { client, .. } => {
            (client.clone(), tr!("session expired").to_string(), false)
        }
        Consequence::Violated { invariant, node } => (
            name((*node)?),
            tr!("{invariant} violated", invariant = invariant::title(invariant)),
            true,
        ),
    };
    Some(Mark::Tag { name, label, is_violation })
}

/// The text of a lost entry, as its cell had it: the command, or else its zxid or its term.
fn struck_text(world: &World, entry: &LostEntry) -> String {
    match entry.command.is_unstated() {
        false => command(entry),
        true if world.protocol().profile().has_zxids() => entry.origin.to_string(),
        true => entry.epoch.number.to_string(),
    }
}

fn command(entry: &LostEntry) -> String {
    match entry.command.is_unstated() {
        true => tr!("entry {index}", index = entry.index),
        false => written(&entry.command.operation().brief()),
    }
}

/// Lists the first few items in prose.
fn listed(items: impl ExactSizeIterator<Item = String>) -> String {
    let more = items.len().saturating_sub(LISTED);
    let rest = (more > 0).then(|| tr!("{count} more", count = more));
    let items = items.take(LISTED).chain(rest).map(Value::Word).collect();
    fill("{items}", &[("items", Value::List(items))])
}

/// What happened, why, and the section of the paper if one applies. A violation is explained by its own step instead.
pub(crate) fn explain(world: &World, what: &Consequence) -> Option<(String, String, &'static str)> {
    let deleted = |paths: &[String]| match paths {
        [] => String::new(),
        _ => tr!("This deletes {keys}.", keys = listed(paths.iter().cloned())),
    };
    Some(match what {
        Consequence::Overwritten(overwrite) => explain_overwrite(world, overwrite),
        Consequence::StaleRead(read) => explain_read(world, read),
        Consequence::LeaseExpired { lease, keys } => (
            tr!("Lease {lease} was not renewed in time, so the leader revoked it.", lease),
            deleted(keys),
            "",
        ),
        Consequence::SessionExpired { client, znodes } => (
            tr!("The leader did not hear from {client} in time, so it closed the session.", client),
            deleted(znodes),
            "",
        ),
        Consequence::Violated { .. } => return None,
    })
}

fn explain_overwrite(world: &World, overwrite: &Overwrite) -> (String, String, &'static str) {
    let [node, leader] = [overwrite.node, overwrite.leader].map(|it| world.cluster().name(it));
    let entries = listed(overwrite.entries.iter().map(command));
    let place = lookup(world.protocol().profile().vocabulary.place);
    let index = overwrite.entries.first().map_or(0, |entry| entry.index);
    let says = match overwrite.is_truncation {
        true => tr!("{node} deletes {entries} to match {leader}'s log.", node, entries, leader),
        false => tr!(
            "{leader} has a different entry at {place} {index}, so {node} deletes {entries}.",
            leader,
            place,
            index,
            node,
            entries
        ),
    };
    let why = match overwrite.was_committed {
        true => tr!("A committed entry must never be deleted."),
        false if world.breaches().is_empty() => tr!("No committed entry is lost."),
        false => "",
    };
    (says, why.to_string(), lookup(overwrite.rule.section))
}

fn explain_read(world: &World, stale: &StaleRead) -> (String, String, &'static str) {
    let [read, current] =
        [&stale.read, &stale.current].map(|it| it.as_deref().unwrap_or(tr!("none")));
    let client = &stale.client;
    let says = match &stale.key {
        Some(key) if stale.read.is_none() => {
            tr!("{client} found no value for {key}, but {key} is {current}.", client, key, current)
        }
        Some(key) => {
            tr!("{client} read {key} = {read}, but {key} is {current}.", client, key, read, current)
        }
        None => tr!(
            "{client} read revision {read}, but the store is at revision {current}.",
            client,
            read,
            current
        ),
    };
    // Services and the register without quorums do not claim that these reads are linearizable.
    let is_leaderless = world.protocol().profile().is_leaderless();
    let is_local = world.cluster().has_programs()
        || (is_leaderless && !world.cluster().quorums().are_read_and_write());
    let why = match is_local {
        true => tr!("The node replied from its own replica, which is behind."),
        false => tr!(
            "The newer value was visible before the read began, so the history is not linearizable."
        ),
    };
    (says, why.to_string(), "")
}
