//! What a picture emphasizes: the count that it shows, and the extras that it draws.

use crate::protocol::command::Operation;
use crate::session::scene::Scene;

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
/// | `replicas` | the nodes that have the newest entry on disk |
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
/// | `index 3` | this index of the logs, even if later entries have to be left out |
/// | `range r1` | the replicas of this range, marked among all others (Multi-Raft) |
///
/// Leases, fsyncs in progress, entries that are only in memory and quiesced ranges are always drawn.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Emphasis {
    pub(super) count: Counted,
    /// The name of the node whose count is shown.
    pub(super) node: Option<String>,
    values: bool,
    timeouts: bool,
    index: Option<u64>,
    range: Option<u32>,
}

/// The count that an author chose.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Counted {
    #[default]
    Auto,
    None,
    Votes,
    Promises,
    Accepts,
    Read,
    Synced,
    Up,
    Newest,
    Index(u64),
    /// A command, as a log cell's label spells it.
    Command(String),
}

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
            ["range", range] => self.range = Some(range.strip_prefix('r')?.parse().ok()?),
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

    /// Sets the count and the extras of a scene. Call it on every scene that a stage gets, including the previous one.
    pub fn apply(&self, scene: &mut Scene) {
        if self.count == Counted::None {
            scene.count = None;
        }
    }
}

impl Counted {
    fn parse(words: &[&str]) -> Option<Counted> {
        Some(match words {
            [] | ["auto"] => Counted::Auto,
            ["none"] => Counted::None,
            ["votes"] => Counted::Votes,
            ["promises"] => Counted::Promises,
            ["accepts"] => Counted::Accepts,
            ["read"] => Counted::Read,
            ["synced"] => Counted::Synced,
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
