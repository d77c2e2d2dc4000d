//! The plan to bring a follower up to date in ZooKeeper: DIFF, TRUNC or SNAP (ZooKeeper 3.9,
//! LearnerHandler.syncFollower).

use super::history::Zxid;

/// The transactions that are available to a leader.
#[derive(Clone, Copy, Debug)]
pub struct AvailableLog<'a> {
    /// The zxid of the last transaction that it has processed, or that of its own NEWLEADER.
    pub last: Zxid,
    /// committedLog: its last committed transactions.
    pub window: &'a [Zxid],
    /// The transactions in the log on its disk; none if the disk is not read.
    pub disk: &'a [Zxid],
}

/// A plan to bring a follower up to date.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Plan {
    /// DIFF, and these transactions.
    Diff(Vec<Zxid>),
    /// TRUNC to a zxid, and these transactions.
    Trunc(Zxid, Vec<Zxid>),
    /// SNAP.
    Snap,
}

/// The plan for a follower whose last zxid is `peer`.
pub fn plan(log: &AvailableLog, peer: Zxid) -> Plan {
    let first = log.window.first().copied().unwrap_or(log.last);
    let last = log.window.last().copied().unwrap_or(log.last);

    // A zxid with the counter 0 names no transaction. Such a follower has accepted a NEWLEADER and
    // nothing since, so it has nothing to truncate.
    let is_new_epoch = peer.counter == 0;

    // The follower is already up to date.
    if peer == log.last {
        return Plan::Diff(Vec::new());
    }

    // The follower is ahead of everything that the leader has committed.
    if peer > last && !is_new_epoch {
        return Plan::Trunc(last, Vec::new());
    }

    // The follower is slightly behind, so the transactions in memory are enough.
    if first <= peer && peer <= last {
        return from_log(log.window.iter(), peer, is_new_epoch).unwrap_or(Plan::Snap);
    }

    // The log on disk goes back further. It must reach the transactions in memory, or the follower
    // would be left with a gap.
    if log.disk.first().is_some_and(|oldest| *oldest <= peer) {
        let on_disk = log.disk.iter().take_while(|zxid| **zxid <= last);
        if let Some(plan) = from_log(on_disk, peer, is_new_epoch)
            && plan.reaches(first, peer)
        {
            return plan.extended_with(log.window);
        }
    }

    Plan::Snap
}

impl Plan {
    /// The transactions that are sent.
    pub fn transactions(&self) -> &[Zxid] {
        match self {
            Plan::Diff(sent) | Plan::Trunc(_, sent) => sent,
            Plan::Snap => &[],
        }
    }

    /// True if the plan brings a follower whose last zxid is `peer` at least as far as `zxid`.
    fn reaches(&self, zxid: Zxid, peer: Zxid) -> bool {
        self.transactions().last().copied().unwrap_or(peer) >= zxid
    }

    /// Adds the transactions of the window that come after the plan's own.
    fn extended_with(mut self, window: &[Zxid]) -> Plan {
        if let Plan::Diff(sent) | Plan::Trunc(_, sent) = &mut self {
            let last = sent.last().copied().unwrap_or(Zxid::ZERO);
            sent.extend(window.iter().filter(|zxid| **zxid > last));
        }
        self
    }
}

/// Looks for the follower's last transaction in a log, and sends all that come after it. If it is
/// not there, the follower truncates its history to the transaction before it.
fn from_log<'a>(
    log: impl Iterator<Item = &'a Zxid> + Clone,
    peer: Zxid,
    is_new_epoch: bool,
) -> Option<Plan> {
    let before = log.clone().copied().take_while(|zxid| *zxid < peer).last();
    let after: Vec<Zxid> = log.clone().copied().filter(|zxid| *zxid > peer).collect();
    if log.clone().any(|zxid| *zxid == peer) || is_new_epoch {
        return Some(Plan::Diff(after));
    }

    // ZooKeeper does not truncate across epochs, because the follower may lack the zxid to keep.
    let next = after.first()?;
    let last_kept = before?;
    (next.epoch == peer.epoch).then_some(Plan::Trunc(last_kept, after))
}
