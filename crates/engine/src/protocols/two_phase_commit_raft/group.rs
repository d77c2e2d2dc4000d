//! The coordinator's servers as a Raft cluster, whose elections and replicas are counted as in Raft.

use super::node::TwoPhaseCommitRaft;
use super::parts::{EitherDisk, EitherMessage};
use crate::protocol::Protocol;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::erased::AnyMessage;
use crate::protocol::headline::{Count, CountKind, Present};
use crate::protocol::invariant::Witness;
use crate::protocol::waiting::{Focus, Round};
use crate::protocols::raft::{Raft, counts, node::Persistent};
use crate::protocols::two_phase_commit;
use crate::protocols::two_phase_commit::headlines::checklist;
use crate::protocols::two_phase_commit::host::Host;
use crate::protocols::two_phase_commit::record::Record;
use crate::translation::tr;

type Now<'a> = Present<'a, TwoPhaseCommitRaft>;

/// To Raft, a participant looks like a server that is down and has an empty disk.
struct Servers<'a> {
    all: &'a dyn Witness<TwoPhaseCommitRaft>,
    empty_disk: Persistent,
}

impl Witness<Raft> for Servers<'_> {
    fn cluster(&self) -> &Cluster {
        self.all.cluster()
    }

    fn changed(&self) -> NodeId {
        self.all.changed()
    }

    fn node(&self, node: NodeId) -> Option<&Raft> {
        Some(&self.all.node(node)?.replica()?.raft)
    }

    fn disk(&self, node: NodeId) -> &Persistent {
        match self.all.disk(node) {
            EitherDisk::Raft(disk) => disk,
            EitherDisk::Participant(_) => &self.empty_disk,
        }
    }
}

/// Asks a question about the servers. Raft's ghost is empty, so the answer must not depend on it.
pub fn as_raft<T>(now: &Now, ask: impl FnOnce(&Present<Raft>) -> T) -> T {
    let witness = &Servers { all: now.witness, empty_disk: Persistent::default() };
    ask(&Present { witness, ghost: &Default::default(), cuts: now.cuts })
}

/// The votes of the leader or the candidate with the highest term.
pub fn election(now: &Now) -> Option<Count> {
    let term = |it: &Count| Some(now.witness.node(it.owner?)?.status().epoch);
    let counts = as_raft(now, Raft::counts).into_iter().filter(|it| it.kind == CountKind::Votes);
    counts.max_by_key(|it| (term(it), it.known.len()))
}

/// The replicas of a record that a leader has counted. If it has just committed the record, they
/// are the `holders` that decided it.
pub fn replicas(
    now: &Now,
    leader: NodeId,
    record: Record,
    holders: Option<NodeSet>,
) -> Option<Count> {
    let node = now.witness.node(leader)?;
    let raft = &node.replica()?.raft;
    let log = &raft.stable().log;
    let holds_it =
        |index: &u64| log.get(*index).and_then(|it| Record::parse(&it.command)) == Some(record);
    let index = (1..=log.last_index()).rfind(holds_it)?;

    let count = as_raft(now, |now| match holders {
        Some(holders) => counts::replicas_of(now, raft, index, holders).reached(),
        None => counts::replicas(now, raft, index),
    });
    let label = tr!("{record} records stored", record = record.name());
    Some(count.with_label(label).with_checklist(checklist(node.coordinator()?.phase)))
}

/// The rounds of Raft, and those of the transaction.
pub fn rounds(now: &Now, focus: Focus) -> Vec<Round> {
    let unwrap = |message: &EitherMessage| match message.clone() {
        EitherMessage::Raft(message) => AnyMessage::new(message),
        EitherMessage::Commit(message) => AnyMessage::new(message),
    };
    let raft = as_raft(now, |now| Raft::rounds(now, focus)).into_iter();
    raft.chain(two_phase_commit::rounds::all(now)).map(|round| round.wrapped(unwrap)).collect()
}
