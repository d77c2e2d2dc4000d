//! The counts that a picture can show besides a transaction's replicas: votes, promises and synchronized followers.

use super::discovery::present;
use super::node::Zab;
use super::state::{Leading, Role};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::headline::{Count, CountKind, Moment};
use crate::translation::{msg, tr};

/// The votes for every server that has some, and the progress of every leader's epoch.
pub fn all(now: &Moment<Zab>) -> Vec<Count> {
    let mut all = Vec::new();
    for (node, server) in now.running() {
        all.extend(Some(votes(now, node)).filter(|count| !count.known.is_empty()));
        if let Role::Leading(leading) = &server.role {
            all.extend(promises(now, node, leading));
            all.extend(synced(now, node, leading));
        }
    }
    all
}

/// The servers that vote for a candidate or already follow it.
pub fn votes(now: &Moment<Zab>, candidate: NodeId) -> Count {
    let chosen = |server: &Zab| match &server.role {
        Role::Looking(_) => server.vote.leader,
        Role::Following(following) => following.leader,
        Role::Leading(_) => server.me,
    };
    let voters = now.running().filter(|(_, server)| chosen(server) == candidate);
    let voters: NodeSet = voters.map(|(node, _)| node).collect();
    let (name, size) = (now.cluster().name(candidate), now.cluster().founders().len());
    Count::toward(name, voters, voters, size, msg!("{n} needed to elect a leader."))
        .of_kind(CountKind::Votes, candidate)
}

/// The servers that have promised a leader's epoch, once it has picked one.
pub fn promises(now: &Moment<Zab>, leader: NodeId, leading: &Leading) -> Option<Count> {
    let (epoch, size) = (leading.epoch?, now.cluster().founders().len());
    let given = now.disks(|disk| disk.accepted_epoch == epoch);
    let (what, enough) = (tr!("epoch {epoch}", epoch), msg!("{n} needed for a quorum."));
    let count = Count::toward(&what, present(&leading.promised), given, size, enough);
    Some(count.of_kind(CountKind::Promises, leader).for_leader(leader))
}

/// The servers that have persisted a leader's initial history.
pub fn synced(now: &Moment<Zab>, leader: NodeId, leading: &Leading) -> Option<Count> {
    let (epoch, size) = (leading.epoch?, now.cluster().founders().len());
    let has = now.disks(|disk| disk.current_epoch == epoch);
    let (name, enough) = (now.cluster().name(leader), msg!("{n} needed to start broadcast."));
    let count = Count::toward(name, leading.acknowledged, has, size, enough);
    Some(count.of_kind(CountKind::Synced, leader).for_leader(leader))
}
