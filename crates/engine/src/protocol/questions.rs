//! What "Can this happen?" needs to know about a protocol.
//!
//! A protocol declares facts, such as that it elects a leader or replicates a log. Each fact adds
//! questions, and names the variables and the invariants that their conditions read. It can also
//! list outcomes of its own. Any protocol can be asked whether an invariant can be violated.

use super::domain::Numbering;
use crate::translation::msg;

/// The facts that decide what can be asked about a protocol, and how its state is typed.
#[derive(Clone, Copy, Debug)]
pub struct Questions {
    /// The words, in lower case, with which a question may name the protocol.
    pub names: &'static [&'static str],
    /// The variable that holds a node's log, if it has one.
    pub log_variable: &'static str,
    /// The variable with the last index that a snapshot covers, if logs are compacted.
    pub snapshot_index: Option<&'static str>,
    /// The roles of a node that has won an election.
    pub elected_roles: &'static [&'static str],
    /// How it elects a leader, if it does.
    pub election: Option<Election>,
    /// How its leader replicates a log, if it does.
    pub replication: Option<Replication>,
    /// How proposers compete for a single value, if they do.
    pub proposals: Option<Proposals>,
    /// The invariant that at most one value is chosen, in all or for each slot.
    pub one_value: Option<&'static str>,
    /// The invariant that a node learns only a chosen value, if a node that learns another one violates `one_value` too.
    pub learns_chosen: Option<&'static str>,
    /// The questions that only this protocol has, in the order in which its lab lists them.
    pub outcomes: &'static [Outcome],
    /// Each invariant that a typed condition may restate, with the variables that it is about.
    pub invariant_variables: &'static [(&'static str, &'static [&'static str])],
    /// The grid for a starting state. Without one, the reader types `given` lines.
    pub grid: Option<Grid>,
}

impl Questions {
    /// The facts of a protocol that can be asked only about its invariants.
    pub(crate) const INVARIANTS_ONLY: Questions = Questions {
        names: &[],
        log_variable: "log",
        snapshot_index: None,
        elected_roles: &["leader"],
        election: None,
        replication: None,
        proposals: None,
        one_value: None,
        learns_chosen: None,
        outcomes: &[],
        invariant_variables: &[],
        grid: None,
    };

    /// The facts of a system that is built on this protocol. It has the same log and the same
    /// leaders, but only its invariants can be asked about.
    pub const fn for_layer_above(self) -> Questions {
        let Questions { log_variable, snapshot_index, elected_roles, .. } = self;
        Questions { log_variable, snapshot_index, elected_roles, ..Questions::INVARIANTS_ONLY }
    }

    /// The variable with a node's vote, if each node casts one vote per term.
    pub fn vote(&self) -> Option<&'static str> {
        self.election?.vote
    }

    /// The phases that follow an election, if the winner does not lead at once.
    pub fn synchronization(&self) -> Option<Synchronization> {
        self.election?.synchronization
    }

    /// The kind of number that an entry of the log carries.
    pub fn numbering(&self) -> Option<Numbering> {
        Some(self.replication?.numbering)
    }

    /// True if each slot of the log is chosen separately. A new leader then proposes the same
    /// command again under its own ballot, and fills the slots in order.
    pub fn has_slots(&self) -> bool {
        matches!(self.replication, Some(Replication { commit: Commit::EachSlot(_), .. }))
    }

    /// The variable with a node's commit index, if it keeps one.
    pub fn commit_index(&self) -> Option<&'static str> {
        match self.replication?.commit {
            Commit::UpToIndex(variable) => Some(variable),
            Commit::UpToNumber(_) | Commit::EachSlot(_) => None,
        }
    }
}

impl Default for Questions {
    fn default() -> Questions {
        Questions::INVARIANTS_ONLY
    }
}

/// A question that a protocol words itself.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Outcome {
    /// Its name in links, which must never change.
    pub id: &'static str,
    /// The question, marked with `msg!`. If it contains `{node}`, it can be asked about each node.
    pub sentence: &'static str,
    /// The condition for a Yes. `{node}` is the node of the sentence, or else the first node.
    pub condition: &'static str,
    /// What the question means, if the sentence leaves that open.
    pub meaning: &'static str,
}

impl Outcome {
    /// The question for any protocol that serves reads.
    pub const STALE_READ: Outcome = Outcome {
        id: "stale-read",
        sentence: msg!("Can a read return a stale value?"),
        condition: "not holds(\"Linearizability\")",
        meaning: msg!("A read counts as stale if it makes the history not linearizable."),
    };

    /// The question whether replicas differ, with the condition that they do.
    pub(crate) const fn replicas_differ(condition: &'static str) -> Outcome {
        Outcome {
            id: "replicas-differ",
            sentence: msg!("Can two replicas store different values?"),
            condition,
            meaning: msg!("A replica that has no value yet differs from one that has a value."),
        }
    }

    /// The question whether a running replica loses its newest value, with the condition that one has.
    pub const fn goes_back(condition: &'static str) -> Outcome {
        Outcome {
            id: "go-back",
            sentence: msg!("Can a replica go back to an older value without crashing?"),
            condition,
            meaning: msg!(
                "A crash does not count, although it can lose a value that is not on disk yet."
            ),
        }
    }

    /// A question whose sentence needs no explanation.
    pub const fn new(id: &'static str, sentence: &'static str, condition: &'static str) -> Outcome {
        Outcome { id, sentence, condition, meaning: "" }
    }

    /// True if its sentence names a node.
    pub fn is_about_a_node(&self) -> bool {
        self.sentence.contains("{node}")
    }
}

/// The facts about an election.
#[derive(Clone, Copy, Debug)]
pub struct Election {
    /// The variable with the term, epoch or ballot in which a leader leads.
    pub term: &'static str,
    /// The variable with a node's vote, if each node casts one vote per term, and grants it only to
    /// a candidate whose log is up to date.
    pub vote: Option<&'static str>,
    /// The invariant that a term has at most one leader, if two nodes can compete for one term.
    pub one_leader: Option<&'static str>,
    /// True if the same nodes always elect the same leader, so another one wins only after a crash.
    pub has_favorite: bool,
    /// The phases that follow the election, if the winner does not lead at once.
    pub synchronization: Option<Synchronization>,
}

/// The phases in which an elected leader agrees on a term and a log with its followers. Until they
/// end, a follower may have another term than its leader.
#[derive(Clone, Copy, Debug)]
pub struct Synchronization {
    /// The condition that a leader has its new term.
    pub has_term: &'static str,
    /// The condition that a leader's log is final.
    pub is_done: &'static str,
    /// The number of round trips to a quorum that a search allows for these phases.
    pub rounds: u8,
}

/// The facts about a replicated log.
#[derive(Clone, Copy, Debug)]
pub struct Replication {
    /// The kind of number that an entry carries.
    pub numbering: Numbering,
    /// How a node records what is committed.
    pub commit: Commit,
    /// True if a commit has its own message, so followers learn of it without a heartbeat.
    pub announces_commits: bool,
    /// True if a leader commits an earlier term's entry only together with one of its own term.
    pub commits_only_own_term: bool,
    /// The extra steps that a leader may need before it can overwrite a follower's entry.
    pub repair_steps: u8,
    /// The invariant that no committed entry is lost.
    pub keeps_committed: &'static str,
    /// The invariant that all nodes apply the same entry at an index.
    pub applies_same: &'static str,
}

/// How a node records what is committed. Each variant has the name of the variable.
#[derive(Clone, Copy, Debug)]
pub enum Commit {
    /// The variable has the index of the last committed entry.
    UpToIndex(&'static str),
    /// The variable has the number of the last committed entry, such as its zxid.
    UpToNumber(&'static str),
    /// The variable has the chosen command of each slot.
    EachSlot(&'static str),
}

/// The variables of a protocol in which proposers compete for a single value.
#[derive(Clone, Copy, Debug)]
pub struct Proposals {
    /// The value that a proposer started with.
    pub own: &'static str,
    /// The value that it proposes, which it may have adopted.
    pub proposed: &'static str,
    /// The proposal that an acceptor has accepted, as `NUMBER:VALUE`.
    pub accepted: &'static str,
    /// The acceptors that have told a proposer that they accepted its proposal.
    pub acceptors: &'static str,
    /// The global with the value that is chosen.
    pub chosen: &'static str,
}

/// The columns and the hints of the grid for a starting state.
#[derive(Clone, Copy, Debug, Default)]
pub struct Grid {
    /// The variable that has a cell for each entry, if there is one.
    pub list: Option<&'static str>,
    /// The variables that have one cell. There can be three.
    pub values: &'static [&'static str],
    /// How many of them come before the list.
    pub leading: usize,
    /// The variable among them that holds a number and a value, which may be typed as `10 X`.
    pub proposal: Option<&'static str>,
    /// The sign that joins the two parts of a pasted pair, such as `(1, 2)`.
    pub pair_sign: char,
    /// True if the first row is the only node of the first member role, such as a coordinator.
    pub has_head_row: bool,
    /// A sentence that says what to type, marked with `msg!`.
    pub advice: &'static str,
    /// A line that could be pasted.
    pub sample_line: &'static str,
    /// A small state that shows the notation. Its nodes are 1, 2 and 3, or with a head row, the usual ones.
    pub example: &'static str,
}
