//! Phase 2 in ZooKeeper, the leader's side: instead of its whole history, it sends each follower
//! only the difference (ZooKeeper 3.9, LearnerHandler.syncFollower).

use super::history::{History, Zxid};
use super::message::{Mode, ZabMessage};
use super::node::Zab;
use super::options::*;
use super::rules::*;
use super::state::Role;
use super::sync_plan::{AvailableLog, Plan, plan};
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::facts;
use crate::protocol::outbox::Outbox;

impl Zab {
    /// Synchronizes a follower whose history ends at `last`. It is sent DIFF, TRUNC or SNAP, the
    /// transactions that it lacks, and then NEWLEADER.
    pub(super) fn sync_follower(&mut self, follower: NodeId, last: Zxid, out: &mut Outbox<Self>) {
        let Role::Leading(leading) = &mut self.role else { return };
        let Some(epoch) = leading.epoch else { return };
        let history = &self.stable.history;
        leading.sent_length[follower.index()] = Some(history.len());

        // A new leader treats its whole initial history as committed. That is safe, because the
        // follower delivers none of it before UPTODATE.
        let committed = self.delivered.max(leading.initial_length);
        let plan = plan_for(history, committed, last, out);

        // The follower may drop proposals that it acknowledged before it reconnected. If those ACKs
        // still counted, the leader could commit a transaction that no quorum has on disk.
        let last_kept = match &plan {
            Plan::Diff(_) => last,
            Plan::Trunc(zxid, _) => *zxid,
            Plan::Snap => history.zxid(committed),
        };
        for (index, acks) in &mut leading.outstanding {
            if history.zxid(*index) > last_kept {
                acks.remove(follower);
            }
        }

        self.send_diff_trunc_or_snap(follower, last, committed, &plan, out);
        self.send_missing_transactions(follower, committed, &plan, out);
        out.send_when(follower, ZabMessage::NewLeader { epoch, history: None }, Zab::in_order(out));
    }

    /// Sends the first message of a follower's synchronization. The plan comes from looking up
    /// `last`, the follower's last zxid, among the first `committed` transactions, which are
    /// not committed yet if the leader is still prospective. The caller then sends the transactions
    /// that the follower still lacks, and NEWLEADER.
    fn send_diff_trunc_or_snap(
        &self,
        follower: NodeId,
        last: Zxid,
        committed: u64,
        plan: &Plan,
        out: &mut Outbox<Self>,
    ) {
        let history = &self.stable.history;
        let is_known = last == Zxid::ZERO || history.index_of(last).is_some();
        let known = is_known.then_some(last);
        let unknown = (!is_known).then_some(last);

        let message = match *plan {
            // The leader has the follower's last transaction. Two histories with the same zxid
            // agree up to that zxid, so the follower needs only the later transactions.
            Plan::Diff(_) => {
                let missing = history.zxids(history.index_up_to(last) + 1, committed);
                out.cite(&SEND_DIFF, facts![follower, last, missing]);
                ZabMessage::Diff { zxid: history.zxid(committed) }
            }

            // The follower's history ends with transactions that the leader has not committed. If
            // it kept them, it could deliver transactions that no other server delivers.
            Plan::Trunc(last_kept, _) => {
                out.cite(
                    &SEND_TRUNC,
                    facts![follower, kept = last_kept, unknown, outstanding = known],
                );
                ZabMessage::Trunc { zxid: last_kept }
            }

            // The leader's log does not reach back far enough, or the leader cannot be sure that
            // the follower has the zxid to truncate to. Replacing the whole state always works.
            Plan::Snap => {
                out.cite(&SEND_SNAP, facts![follower, old = known, unknown]);
                let mut snapshot = history.clone();
                snapshot.truncate(committed);
                ZabMessage::Snap { history: snapshot }
            }
        };

        out.send_when(follower, message, Zab::in_order(out));
    }

    /// Sends the transactions that the follower lacks after DIFF, TRUNC or SNAP.
    fn send_missing_transactions(
        &self,
        follower: NodeId,
        committed: u64,
        plan: &Plan,
        out: &mut Outbox<Self>,
    ) {
        let history = &self.stable.history;
        let when = Zab::in_order(out);
        let of = Mode::ZooKeeper;

        for &zxid in plan.transactions() {
            if let Some(transaction) = history.index_of(zxid).and_then(|index| history.get(index)) {
                let transaction = transaction.clone();
                out.send_when(follower, ZabMessage::Propose { transaction, of }, when);
                out.send_when(follower, ZabMessage::Commit { zxid }, when);
            }
        }

        // The proposals in flight follow without a COMMIT, or the follower would have a gap.
        for transaction in history.from(committed + 1) {
            let transaction = transaction.clone();
            out.send_when(follower, ZabMessage::Propose { transaction, of }, when);
        }
    }
}

/// The plan that brings a follower with this last zxid to the committed part of a history.
fn plan_for(history: &History, committed: u64, last: Zxid, out: &Outbox<Zab>) -> Plan {
    let zxids: Vec<Zxid> = history.iter().map(|transaction| transaction.zxid).collect();
    let zxids = &zxids[..usize::try_from(committed).unwrap_or_default().min(zxids.len())];

    // With this rule off, the leader never makes a follower drop anything (ZOOKEEPER-1154).
    if !out.enforces(&DROP_UNKNOWN) {
        return Plan::Diff(zxids.iter().copied().filter(|zxid| *zxid > last).collect());
    }

    let in_memory = usize::try_from(out.settings().count(&COMMITTED_LOG)).unwrap_or(usize::MAX);
    let available = AvailableLog {
        last: history.zxid(committed),
        window: &zxids[zxids.len().saturating_sub(in_memory)..],
        disk: if out.is_on(&DISK_LOG) { zxids } else { &[] },
    };
    plan(&available, last)
}
