//! The tallies: the replies to a Query, the acknowledgments of a Store, and the disks that hold a write.

use super::message::Version;
use super::node::QuorumRegister;
use super::operation::{Pending, Phase};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::headline::{Checklist, Count, CountKind, Named, Present};
use crate::translation::{msg, tr};

type Now<'a> = Present<'a, QuorumRegister>;

const WRITE: &[&str] = &[msg!("Query"), msg!("Pick a timestamp"), msg!("Store"), msg!("Reply")];
const READ: &[&str] = &[msg!("Query"), msg!("Pick the newest"), msg!("Write back"), msg!("Reply")];

/// An operation, and the replica that runs it.
pub struct Run {
    pub node: NodeId,
    pub client: String,
    pub is_write: bool,
}

impl Run {
    /// The checklist at the phase that a count ends, or at the next one if it is a quorum.
    fn checklist(&self, count: Count, phase: usize) -> Count {
        let client = &self.client;
        let (title, phases) = match self.is_write {
            true => (tr!("{client}'s write", client), WRITE),
            false => (tr!("{client}'s read", client), READ),
        };
        let phase = phase + usize::from(count.known.len() >= count.needed());
        count.with_checklist(Checklist::new(title, phases, phase))
    }
}

/// The replies that an operation has in its current phase.
pub fn running(now: &Now, node: NodeId, pending: &Pending) -> Count {
    let run =
        &Run { node, client: pending.call.client.to_string(), is_write: pending.write.is_some() };
    match &pending.phase {
        Phase::Query(_) => replies(now, run, pending.replied),
        Phase::Store(_) => acknowledgments(now, run, pending.replied),
    }
}

/// The replies to an operation's Query.
pub fn replies(now: &Now, run: &Run, known: NodeSet) -> Count {
    let quorum = (now.election_quorum(), now.cluster().size());
    let count =
        Count::toward_quorum("", known, known, quorum, msg!("{n} needed for a read quorum."))
            .of_kind(CountKind::Replies, run.node)
            .with_label(tr!("replies to its Query").to_string());
    run.checklist(count, 0)
}

/// The acknowledgments of an operation's Store.
pub fn acknowledgments(now: &Now, run: &Run, known: NodeSet) -> Count {
    let count = toward_write_quorum(now, tr!("the Store"), known)
        .of_kind(CountKind::Acknowledgments, run.node)
        .with_label(tr!("acknowledgments").to_string());
    run.checklist(count, 2)
}

/// The replicas that have a version of a key on disk.
pub fn holders(now: &Now, key: &str, version: &Version) -> Count {
    let holders = now.disks(|disk| disk.timestamp(key) == Some(version.timestamp));
    let what = Named(&version.write, msg!("the write"), None).to_string();
    let count =
        toward_write_quorum(now, &what, holders).with_label(tr!("replicas of {what}", what));
    Count { is_observed: true, ..count }
}

fn toward_write_quorum(now: &Now, what: &str, known: NodeSet) -> Count {
    let quorum = (now.commit_quorum(), now.cluster().size());
    Count::toward_quorum(what, known, known, quorum, msg!("{n} needed for a write quorum."))
}
