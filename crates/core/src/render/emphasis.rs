//! What a picture emphasizes: the count that it shows, and the extras that it draws.

use super::node::latest_view;
use crate::fleet::descriptor::RangeId;
use crate::language::tr;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::{CommandKind, Operation, written};
use crate::protocol::headline::{Count, CountKind};
use crate::protocol::inspect::LogCell;
use crate::session::consequences::Mark;
use crate::session::scene::{NodeScene, Scene};

/// An author's choice of count and extras. The default shows the automatic count and no extras.
///
/// A count is one of these:
///
/// | words | what is counted |
/// |---|---|
/// | `auto` | whatever is in progress: a pending read, an election, Phase 1, or else the headline's entry |
/// | `none` | nothing, which leaves more room for the logs |
/// | `votes` | the votes in the latest election, also after it is won (Raft, ZAB) |
/// | `promises` | the promises for the highest ballot or epoch, also after Phase 1 (Paxos, Multi-Paxos, ZAB) |
/// | `accepts` | the acceptors that accepted the highest proposal (Paxos) or the last slot (Multi-Paxos) |
/// | `read` | the nodes that confirmed the leader's latest read (Raft with ReadIndex or leases) |
/// | `synced` | the nodes that have the new leader's history (ZAB) |
/// | `up` | the voters that are running |
/// | `replicas` | the nodes that have the newest entry on disk, or their acknowledgments if the headline counts those |
/// | `replicas 3` | the nodes that have the entry at index 3 on disk |
/// | `replicas x=1` | the nodes that have this command on disk, which may be none of them |
///
/// A count can end with `for NODE`, to take that node's election, proposal, read or log instead of the latest leader's:
/// `votes for B`, `promises for P1`, `replicas 3 for A`. No count is drawn while there is nothing to count.
///
/// The extras are:
///
/// | words | what is drawn |
/// |---|---|
/// | `values` | each node's state machine, such as "x = 1" |
/// | `timeouts` | the election timeout that each node picked, as a bar and in milliseconds |
/// | `index 3` | this index of the logs, even if later entries have to be folded |
/// | `range r1` | the replicas of this range, marked among all others (Multi-Raft) |
///
/// Leases, fsyncs in progress, entries that are only in memory, ZAB's sync messages and quiesced ranges are always drawn.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Emphasis {
    count: Counted,
    /// The name of the node whose count is shown.
    node: Option<String>,
    values: bool,
    timeouts: bool,
    index: Option<u64>,
    range: Option<u32>,
    /// True in a lesson or on a slide, where the logs keep their share of a narrow picture.
    #[doc(hidden)]
    pub favors_logs: bool,
    /// True on a slide, where the entries have large letters and most of the width.
    #[doc(hidden)]
    pub is_on_slide: bool,
    /// True if the picture outlines quorums, whose legend takes the place of the key.
    #[doc(hidden)]
    pub has_outlines: bool,
    /// True if the entries show only their terms, so that whole logs fit.
    #[doc(hidden)]
    pub hides_commands: bool,
    /// True while a question asks whether the clients' history is linearizable, which the tag of a violation would give away.
    #[doc(hidden)]
    pub hides_violations: bool,
    /// The letters of the badges that a lesson has not explained yet, which cards then leave out.
    pub(crate) hidden_badges: Vec<&'static str>,
}

/// The count that an author chose.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum Counted {
    #[default]
    Auto,
    None,
    Kind(CountKind),
    Up,
    Newest,
    Index(u64),
    /// A command, as a log cell's label spells it.
    Command(String),
}

/// The maximum length of a command that a count names.
const SHORT: usize = 9;

const COUNTS: &str = "auto, none, votes, promises, accepts, read, synced, up, replicas, replicas INDEX or replicas COMMAND";
const EXTRAS: &str = "values, timeouts, index NUMBER or range rNUMBER";

impl Emphasis {
    /// Parses a count, which may be empty, and a list of extras.
    pub fn parse(count: &str, extras: &[String]) -> Result<Emphasis, String> {
        let words: Vec<&str> = count.split_whitespace().collect();
        let (words, node) = match &words[..] {
            [words @ .., "for", node] => (words, Some((*node).to_string())),
            words => (words, None),
        };
        let counted = Counted::parse(words)
            .ok_or_else(|| format!("unknown count \"{count}\": use {COUNTS}"))?;
        if node.is_some() && matches!(counted, Counted::Auto | Counted::None | Counted::Up) {
            return Err(format!("the count \"{count}\" is not about one node: remove \"for\""));
        }
        let mut emphasis = Emphasis { count: counted, node, ..Emphasis::default() };
        for extra in extras {
            emphasis.add(extra).ok_or_else(|| format!("cannot show \"{extra}\": use {EXTRAS}"))?;
        }
        Ok(emphasis)
    }

    fn add(&mut self, extra: &str) -> Option<()> {
        match extra.split_whitespace().collect::<Vec<_>>()[..] {
            ["values"] => self.values = true,
            ["timeouts"] => self.timeouts = true,
            ["index", index] => self.index = Some(index.parse().ok().filter(|it| *it > 0)?),
            ["range", range] => self.range = Some(RangeId::parse(range)?.0),
            _ => return None,
        }
        Some(())
    }

    /// Checks that the scene's cluster has the node that the count names.
    pub fn check(&self, scene: &Scene) -> Result<(), String> {
        let names = scene.names();
        match &self.node {
            Some(node) if !names.contains(node) => {
                Err(format!("unknown node \"{node}\" in the count: use {}", names.join(", ")))
            }
            _ => Ok(()),
        }
    }

    /// The number of the range whose replicas a Multi-Raft picture marks.
    pub fn range(&self) -> Option<u32> {
        self.range
    }

    /// True if the picture counts nothing.
    #[doc(hidden)]
    pub fn hides_count(&self) -> bool {
        self.count == Counted::None
    }

    /// Sets the count and the extras of a scene. Call it on every scene that a stage gets, including the previous one.
    pub fn apply(&self, scene: &mut Scene) {
        let hides_epochs = self.hidden_badges.contains(&scene.vocabulary.letter);
        if *self == Emphasis::default() {
            return;
        }
        if self.count != Counted::Auto {
            scene.count = self.count_in(scene);
            if scene.count.is_none() {
                scene.extras.rivals.clear();
            }
            let subject = scene.count.as_ref().map(|it| super::count::subject(scene, it));
            if let (Some(members), Some(count)) = (&mut scene.members, &scene.count) {
                members.entry = count.entry;
                members.what = match count.entry {
                    Some(index) => tr!("Entry {index}", index),
                    None => tr!("Votes").to_string(),
                };
                members.says.clone_from(&count.what);
                for group in &mut members.groups {
                    (group.counted, group.subject) =
                        (count.known & group.nodes, subject.clone().unwrap_or_default());
                }
            }
        }
        if self.hides_violations {
            let is_violation = |it: &Mark| matches!(it, Mark::Tag { is_violation: true, .. });
            scene.consequences.marks.retain(|it| !is_violation(it));
        }
        let extras = &mut scene.extras;
        (extras.values, extras.timeouts) = (Some(self.values), self.timeouts);
        (extras.omits.epochs, extras.is_on_slide) = (hides_epochs, self.is_on_slide);
        (extras.favors_logs, extras.has_outlines) = (self.favors_logs, self.has_outlines);
        extras.omits.commands = self.hides_commands;
        (extras.index, extras.hides_count) = (self.index, self.hides_count());
        if let Counted::Kind(kind) = self.count {
            extras.kind = Some(kind);
        }
    }

    /// The chosen count, or `None` while there is nothing to count.
    fn count_in(&self, scene: &Scene) -> Option<Count> {
        let is_named = |node: &&NodeScene| self.node.as_ref().is_none_or(|name| node.name == *name);
        let cells = || {
            // The leader's log comes first, and then the logs that would win an election.
            let mut logs: Vec<_> =
                scene.nodes.iter().filter(is_named).filter_map(latest_view).collect();
            let mut cells: Vec<&LogCell> = Vec::new();
            while let Some(best) = (0..logs.len()).max_by_key(|at| {
                let view = logs[*at];
                (view.leads.then_some(view.epoch), view.log.last().map(|it| (it.epoch, it.index)))
            }) {
                cells.extend(logs.swap_remove(best).log.iter().rev());
            }
            cells.into_iter()
        };
        match &self.count {
            Counted::Auto | Counted::None => None,
            Counted::Kind(kind) => {
                let is_kind = |count: &&Count| {
                    count.kind == *kind
                        || (*kind, count.kind) == (CountKind::Votes, CountKind::PreVotes)
                };
                let counts = scene.extras.counts.iter().filter(is_kind).filter_map(|count| {
                    let owner = scene.nodes.get(count.owner?.index()).filter(is_named)?;
                    // A ZAB server's epoch says nothing about its chances in an election.
                    let view = owner.view.as_ref().filter(|view| view.votes_for.is_none());
                    Some(((count.is_pending, view.map(|it| it.epoch), count.known.len()), count))
                });
                counts.max_by_key(|(rank, _)| *rank).map(|(_, count)| count.clone())
            }
            Counted::Up => {
                let up = voters_with(scene, |node| node.up);
                Some(Count { kind: CountKind::Up, ..quorum_count(scene, String::new(), up) })
            }
            Counted::Newest => Some(replicas(scene, cells().next()?)),
            Counted::Index(index) => Some(replicas(scene, cells().find(|it| it.index == *index)?)),
            Counted::Command(command) => Some(match cells().find(|it| it.label == *command) {
                Some(cell) => replicas(scene, cell),
                None if !scene.extras.window.is_whole() => return None,
                None => quorum_count(scene, written(command), NodeSet::EMPTY),
            }),
        }
    }
}

/// The voting members that match a predicate.
fn voters_with(scene: &Scene, matches: impl Fn(&NodeScene) -> bool) -> NodeSet {
    let votes = |id: NodeId| scene.members.as_ref().is_none_or(|it| it.voters().contains(id));
    let nodes = (0..).map(NodeId).zip(scene.members());
    nodes.filter(|(id, node)| votes(*id) && matches(node)).map(|(id, _)| id).collect()
}

fn quorum_count(scene: &Scene, what: String, known: NodeSet) -> Count {
    let of = voters_with(scene, |_| true).len();
    let (election, commit) = (scene.quorums.election(of), scene.quorums.commit(of));
    let quorum = scene.quorums.are_flexible().then_some(commit);
    let enough = match quorum {
        Some(_) => tr!("{election} needed to elect, {commit} to commit.", election, commit),
        None if scene.has_leaders() => tr!("A majority is {n}.", n = commit),
        None => String::new(),
    };
    Count { what, known, of, quorum, enough, ..Count::default() }
}

/// The nodes that have an entry on disk. If the headline counts the same entry, its count is kept, so that the
/// two agree while acknowledgments are in flight.
fn replicas(scene: &Scene, entry: &LogCell) -> Count {
    let is_entry = |cell: &LogCell| {
        (&cell.number, &cell.label) == (&entry.number, &entry.label)
            && (cell.index == entry.index || !scene.has_leaders())
    };
    let holders = voters_with(scene, |node| {
        let disk = node.disk_view.as_ref().or(node.view.as_ref());
        disk.is_some_and(|disk| disk.covered >= entry.index || disk.log.iter().any(is_entry))
    });
    // The label of a configuration entry is a list of nodes, which would not read as an entry.
    let is_unnamed = entry.is_noop() || (scene.members.is_some() && entry.kind != CommandKind::Put);
    let what = match written(&entry.label) {
        command if is_unnamed || command.is_empty() || command.chars().count() > SHORT => {
            tr!("entry {index}", index = entry.index)
        }
        command => command,
    };
    let is_same =
        |own: &&Count| own.entry == Some(entry.index) && own.known | own.unheard == holders;
    let counted = Count { entry: Some(entry.index), ..quorum_count(scene, what, holders) };
    scene.count.as_ref().filter(is_same).cloned().unwrap_or(counted)
}

impl Counted {
    fn parse(words: &[&str]) -> Option<Counted> {
        Some(match words {
            [] | ["auto"] => Counted::Auto,
            ["none"] => Counted::None,
            ["votes"] => Counted::Kind(CountKind::Votes),
            ["promises"] => Counted::Kind(CountKind::Promises),
            ["accepts"] => Counted::Kind(CountKind::Accepts),
            ["read"] => Counted::Kind(CountKind::Read),
            ["synced"] => Counted::Kind(CountKind::Synced),
            ["up"] => Counted::Up,
            ["replicas"] => Counted::Newest,
            ["replicas", entry] => match entry.parse() {
                Ok(0) => return None,
                Ok(index) => Counted::Index(index),
                Err(_) => Counted::Command(entry.parse::<Operation>().ok()?.brief()),
            },
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests;
