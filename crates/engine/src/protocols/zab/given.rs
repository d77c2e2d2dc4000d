//! The disks that a scenario starts from: each epoch had one leader, and no epoch may be established twice.

mod epochs;
mod histories;

pub(super) use epochs::why_unreachable;
pub(super) use histories::{parse_history, parse_last_zxid};

use super::node::Persistent;
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::given::Stated;
use crate::protocols::quorum::{majority, top_up};

pub(super) fn complete(
    disks: &mut [Persistent],
    stated: &Stated,
    cluster: &Cluster,
) -> Result<(), String> {
    histories::fill_in(disks, stated, cluster)?;
    histories::share_commands(disks);

    let servers = cluster.founders();
    for node in servers.iter() {
        let name = cluster.name(node);
        let disk = &disks[node.index()];
        if let Some(accepted) =
            stated.number(node, "acceptedEpoch").filter(|it| *it < disk.current_epoch)
        {
            return Err(format!(
                "{name} has reached epoch {}, but its acceptedEpoch is {accepted}. A server promises an epoch before it joins it.",
                disk.current_epoch
            ));
        }

        // Two histories with the first transaction of an epoch must agree on what precedes it.
        for peer in servers.iter().filter(|peer| *peer > node) {
            let other = &disks[peer.index()].history;
            let mut firsts = (1..).zip(disk.history.iter()).filter(|(_, it)| it.zxid.counter == 1);
            let is_preceded_differently =
                |index: u64, at: u64| disk.history.zxid(index - 1) != other.zxid(at - 1);
            let found = firsts.find(|(index, it)| {
                other.index_of(it.zxid).is_some_and(|at| is_preceded_differently(*index, at))
            });
            if let Some((_, first)) = found {
                return Err(format!(
                    "{name} and {} both have transaction {}, but their histories differ before it. An epoch has only one initial history.",
                    cluster.name(peer),
                    first.zxid
                ));
            }
        }
    }

    // A new epoch is higher than every acceptedEpoch in a quorum, so a quorum must know the latest
    // epoch that was used.
    let latest = disks.iter().map(|disk| disk.current_epoch).max().unwrap_or(0);
    let has_promised = |node: &NodeId| disks[node.index()].accepted_epoch >= latest;
    let unknown = servers.iter().filter(|node| !stated.has(*node, "acceptedEpoch")).collect();

    // The stated values may rule that out. Such a state is still useful for comparing votes, so it
    // only gets a warning.
    let presumed =
        top_up(servers.iter().filter(has_promised).collect(), unknown, majority(servers.len()))
            .unwrap_or_default();
    presumed.iter().for_each(|node| disks[node.index()].accepted_epoch = latest);

    if !stated.allows_any_state {
        epochs::assume_members(disks, stated, cluster);
    }
    Ok(())
}
