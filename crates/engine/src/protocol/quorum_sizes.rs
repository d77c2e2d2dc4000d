//! Flexible quorums: the number of nodes that elect a leader, and the number that commit a value.
//!
//! Howard, Malkhi and Spiegelman, "Flexible Paxos: Quorum Intersection Revisited" (2016), show that Paxos is safe as long as
//! every Phase 1 quorum intersects every Phase 2 quorum. Sizes that do not intersect are allowed here, so that a reader can
//! see what goes wrong.
//!
//! That result relies on each ballot belonging to one node. Where candidates compete for the same epoch, as they do for a
//! term in Raft, any two election quorums must intersect as well.

use super::options::{OptionKind, OptionSpec, OptionValue};
use super::profile::Profile;

/// The size of a Phase 1 quorum.
pub static ELECTION_QUORUM: OptionSpec = OptionSpec {
    name: "election-quorum",
    kind: OptionKind::Quorum,
    default: MAJORITY,
    description: "How many votes elect a leader, or how many promises complete Phase 1: a majority, or a number of nodes. The protocol is safe only if election-quorum + commit-quorum is greater than the number of voting nodes. In Raft, election-quorum must also be more than half of them. The size is fixed once the run has started.",
};
/// The size of a Phase 2 quorum.
pub static COMMIT_QUORUM: OptionSpec = OptionSpec {
    name: "commit-quorum",
    kind: OptionKind::Quorum,
    default: MAJORITY,
    description: "How many nodes must store an entry to commit it, or accept a value to choose it: a majority, or a number of nodes. The size is fixed once the run has started.",
};
/// The size of a quorum register's first phase, which takes the place of an election quorum.
pub static READ_QUORUM: OptionSpec = OptionSpec {
    name: "read-quorum",
    kind: OptionKind::Quorum,
    default: MAJORITY,
    description: "R, the number of replicas that must reply to a Query: a majority, or a number of nodes. The register is linearizable only if R + W is greater than the number of replicas. The size is fixed once the run has started.",
};
/// The size of a quorum register's second phase, which takes the place of a commit quorum.
pub static WRITE_QUORUM: OptionSpec = OptionSpec {
    name: "write-quorum",
    kind: OptionKind::Quorum,
    default: MAJORITY,
    description: "W, the number of replicas that must acknowledge a Store: a majority, or a number of nodes. The size is fixed once the run has started.",
};
/// Every option that sets a quorum size, with the kind of quorum.
pub static SIZE_OPTIONS: [(&OptionSpec, QuorumKind); 4] = [
    (&ELECTION_QUORUM, QuorumKind::Election),
    (&COMMIT_QUORUM, QuorumKind::Commit),
    (&READ_QUORUM, QuorumKind::Election),
    (&WRITE_QUORUM, QuorumKind::Commit),
];
/// The options of a protocol with flexible quorums.
pub static QUORUM_OPTIONS: &[&OptionSpec] = &[&ELECTION_QUORUM, &COMMIT_QUORUM];

/// The value of a quorum option that is left at its default.
pub const MAJORITY: &str = "majority";

/// The two kinds of quorum, which differ only if their sizes are flexible.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuorumKind {
    Election,
    Commit,
}

/// The sizes of a cluster's quorums. A size that is not set is a majority.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct QuorumSizes {
    election: Option<u8>,
    commit: Option<u8>,
    /// The number of voters for which the sizes were chosen, if the membership can change. A size that is safe for that
    /// number may be unsafe or unreachable for another, so any other number of voters uses majorities.
    voters: Option<u8>,
    shares_epochs: bool,
    are_read_and_write: bool,
}

impl QuorumSizes {
    /// The number of voters, out of this many, that elect a leader.
    pub fn election(self, voters: usize) -> usize {
        self.size(QuorumKind::Election, voters)
    }

    /// The number of voters, out of this many, that commit a value.
    pub fn commit(self, voters: usize) -> usize {
        self.size(QuorumKind::Commit, voters)
    }

    /// The number of voters, out of this many, in a quorum of this kind.
    pub fn size(self, kind: QuorumKind, voters: usize) -> usize {
        self.size_or(kind, voters, voters / 2 + 1)
    }

    /// The size that is set for this many voters, or else `majority`.
    pub fn size_or(self, kind: QuorumKind, voters: usize, majority: usize) -> usize {
        let applies = self.voters.is_none_or(|own| usize::from(own) == voters);
        let size = if kind == QuorumKind::Election { self.election } else { self.commit };
        size.filter(|_| applies).map_or(majority, usize::from)
    }

    /// What an error calls a quorum of this kind, with its article.
    pub(crate) fn name(self, kind: QuorumKind) -> &'static str {
        match kind {
            _ if !self.are_flexible() => "a majority",
            QuorumKind::Election => "an election quorum",
            QuorumKind::Commit => "a commit quorum",
        }
    }

    /// True if either size is set to a number.
    pub fn are_flexible(self) -> bool {
        self.election.or(self.commit).is_some()
    }

    /// True if they are the read and write quorums of a register.
    pub fn are_read_and_write(self) -> bool {
        self.are_read_and_write
    }

    /// True if two candidates can win the same epoch, because two election quorums need not intersect.
    pub fn can_elect_two(self, voters: usize) -> bool {
        self.shares_epochs && 2 * self.election(voters) <= voters
    }

    /// The same sizes for a protocol that starts with this many voters.
    pub(super) fn adapted(self, profile: &Profile, voters: usize, fixed: Option<usize>) -> Self {
        let fixed = fixed.map(|size| size as u8);
        let (election, commit) = (fixed.or(self.election), fixed.or(self.commit));
        let voters = profile.is_administered.then_some(voters as u8);
        let are_read_and_write = profile.has_read_and_write_quorums();
        QuorumSizes {
            election,
            commit,
            voters,
            shares_epochs: profile.leadership.shares_epochs,
            are_read_and_write,
        }
    }

    /// True if every election quorum shares a voter with every commit quorum.
    pub fn intersect(self, voters: usize) -> bool {
        self.election(voters) + self.commit(voters) > voters
    }

    /// The sizes after an option is set. Any other option leaves them unchanged.
    pub(super) fn with(mut self, option: &str, text: &str, voters: usize) -> Result<Self, String> {
        let (spec, size) = match SIZE_OPTIONS.iter().find(|(it, _)| it.name == option) {
            Some((spec, QuorumKind::Election)) => (spec, &mut self.election),
            Some((spec, QuorumKind::Commit)) => (spec, &mut self.commit),
            None => return Ok(self),
        };
        *size = match spec.parse(text)? {
            OptionValue::Count(count) if count > voters as u64 => {
                return Err(format!(
                    "\"{option}\" cannot be {count}, because the number of voting nodes is only {voters}; choose a smaller quorum or a larger cluster"
                ));
            }
            OptionValue::Count(count) => Some(count as u8),
            _ => None,
        };
        Ok(self)
    }
}
