//! Checks the stated epochs against the histories. A majority promises an epoch before any server
//! joins it, and a majority joins it before its leader proposes a transaction.

use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::given::Stated;
use crate::protocols::quorum::{majority, top_up};
use crate::protocols::zab::history::{History, Zxid};
use crate::protocols::zab::node::Persistent;

/// An epoch that has a transaction. Its initial history is committed, so every later epoch starts
/// with that history too.
struct Established {
    epoch: u64,
    /// A server that has the transaction.
    holder: NodeId,
    initial: History,
}

impl Established {
    fn all(disks: &[Persistent], cluster: &Cluster) -> Vec<Established> {
        let mut all: Vec<Established> = Vec::new();
        for holder in cluster.founders().iter() {
            let history = &disks[holder.index()].history;
            for (before, transaction) in (0..).zip(history.iter()) {
                let epoch = transaction.zxid.epoch;
                if let Err(at) = all.binary_search_by_key(&epoch, |it| it.epoch) {
                    let mut initial = history.clone();
                    initial.truncate(before);
                    all.insert(at, Established { epoch, holder, initial });
                }
            }
        }
        all
    }

    /// The last transaction on a disk that is from an earlier epoch.
    fn last_before(&self, disk: &Persistent) -> Zxid {
        disk.history.zxid(disk.history.index_up_to(Zxid::of_epoch(self.epoch)))
    }

    /// The servers that are in this epoch or a later one.
    fn members(&self, disks: &[Persistent], cluster: &Cluster) -> NodeSet {
        cluster
            .founders()
            .iter()
            .filter(|it| disks[it.index()].current_epoch >= self.epoch)
            .collect()
    }

    /// The servers whose stated values allow them to be members.
    fn possible_members(
        &self,
        disks: &[Persistent],
        stated: &Stated,
        cluster: &Cluster,
    ) -> NodeSet {
        let fits = |&node: &NodeId| {
            let disk = &disks[node.index()];
            may_have_reached(self.epoch, node, disk, stated)
                && (!is_history_stated(stated, node)
                    || self.last_before(disk) == self.initial.last())
        };
        cluster.founders().iter().filter(fits).collect()
    }

    /// True if a server could be elected with an older transaction that this epoch has dropped.
    fn could_be_undone(&self, disks: &[Persistent], cluster: &Cluster) -> bool {
        let servers = || cluster.founders().iter().map(|node| &disks[node.index()]);
        let vote = |disk: &Persistent| (disk.current_epoch, disk.history.last());

        servers().any(|disk| {
            let last = self.last_before(disk);
            let votes = servers().filter(|it| vote(it) <= vote(disk)).count();
            last != Zxid::ZERO
                && self.initial.index_of(last).is_none()
                && votes >= majority(cluster.founders().len())
        })
    }

    /// The reason why no majority can have joined this epoch.
    fn objection(
        &self,
        disks: &[Persistent],
        stated: &Stated,
        cluster: &Cluster,
    ) -> Option<String> {
        let possible = self.possible_members(disks, stated, cluster);
        let why = match (self.members(disks, cluster) - possible).iter().next() {
            Some(node) => format!(
                "That history is committed, but {} has reached epoch {} with a different one.",
                cluster.name(node),
                disks[node.index()].current_epoch
            ),
            None if possible.len() >= majority(cluster.founders().len()) => return None,
            None => format!("But only {} can have joined it.", cluster.list(possible.iter())),
        };

        Some(format!(
            "{} has transaction {epoch}.1, so a majority joined epoch {epoch} with the history before it. {why}",
            cluster.name(self.holder),
            epoch = self.epoch
        ))
    }
}

/// True if the epochs that are stated for a server allow it to be in this epoch or a later one.
pub(super) fn may_have_reached(
    epoch: u64,
    node: NodeId,
    disk: &Persistent,
    stated: &Stated,
) -> bool {
    let is_open = !stated.has(node, "currentEpoch")
        && stated.number(node, "acceptedEpoch").is_none_or(|it| it >= epoch);
    disk.current_epoch >= epoch || is_open
}

pub(super) fn is_history_stated(stated: &Stated, node: NodeId) -> bool {
    stated.has(node, "history") || stated.has(node, "lastZxid")
}

/// Lets a majority join each established epoch that an election could otherwise undo.
pub fn assume_members(disks: &mut [Persistent], stated: &Stated, cluster: &Cluster) {
    for established in Established::all(disks, cluster).iter().rev() {
        if !established.could_be_undone(disks, cluster) {
            continue;
        }

        let members = established.members(disks, cluster);
        let possible = established.possible_members(disks, stated, cluster);
        let joining = top_up(members, possible, majority(cluster.founders().len()));
        for node in joining.unwrap_or_default().iter() {
            let disk = &mut disks[node.index()];
            disk.current_epoch = established.epoch;
            disk.accepted_epoch = disk.accepted_epoch.max(established.epoch);
            if !is_history_stated(stated, node) {
                disk.history = established.initial.clone();
            }
        }
    }
}

pub fn why_unreachable(disks: &[Persistent], stated: &Stated, cluster: &Cluster) -> Option<String> {
    why_unpromised(disks, cluster).or_else(|| {
        Established::all(disks, cluster).iter().find_map(|it| it.objection(disks, stated, cluster))
    })
}

/// Names an epoch that a server has joined without the promises of a majority.
fn why_unpromised(disks: &[Persistent], cluster: &Cluster) -> Option<String> {
    let servers = cluster.founders();
    let member = servers.iter().max_by_key(|node| disks[node.index()].current_epoch)?;
    let epoch = disks[member.index()].current_epoch;

    let promised: NodeSet =
        servers.iter().filter(|node| disks[node.index()].accepted_epoch >= epoch).collect();
    (promised.len() < majority(servers.len())).then(|| {
        format!(
            "{} has joined epoch {epoch}, so a majority promised that epoch. But acceptedEpoch has reached {epoch} only on {}.",
            cluster.name(member),
            cluster.list(promised.iter())
        )
    })
}
