//! The properties of §III of the paper as named invariants, plus others from its proofs and from bugs in ZooKeeper.

mod ghost;

use super::history::Zxid;
use super::node::{Persistent, Zab};
use super::state::Role;
use crate::protocol::cluster::NodeId;
use crate::protocol::invariant::{Witness, invariants};
use crate::protocols::quorum::majority;
use crate::translation::tr;
pub use ghost::{Ghost, forget, observe};
use ghost::{Remembered, has_broadcast, with_history};
use std::ops::RangeInclusive;

type Verdict = Result<(), String>;

// The paper's invariants come first.
invariants! {
    Zab;

    "Integrity", "Zab §III-A",
        "A server delivers a transaction only if a primary has broadcast it and no other transaction has been broadcast with the same zxid.",
        integrity;
    "Total Order", "Zab §III-A",
        "If a server delivers transaction X before transaction Y, then every server that delivers Y delivers X first.",
        total_order;
    "Agreement", "Zab §III-A, with Total Order",
        "For any two servers, one server's sequence of delivered transactions is a prefix of the other's.",
        agreement;
    "Local Primary Order", "Zab §III-A",
        "If a primary broadcasts transaction X before transaction Y, then every server that delivers Y delivers X first.",
        local_primary_order;
    "Global Primary Order", "Zab §III-A",
        "No server delivers a transaction from an earlier epoch after a transaction from a later epoch.",
        global_primary_order;
    "Primary Integrity", "Zab §III-A",
        "By the time a primary broadcasts its first transaction, it has delivered every transaction from earlier epochs that any server ever delivers.",
        primary_integrity;
    "One Leader an Epoch", "Zab §V-C",
        "In each epoch, at most one leader reaches the synchronization phase.",
        one_leader;
    "Initial History Complete", "Zab §VI-C",
        "If a transaction is delivered in one epoch, no matter when, it is in the initial history of every later epoch.",
        initial_history;
    "One Transaction a Zxid", "Zab §VI-C",
        "No two transactions have the same zxid.",
        unique_zxids;
    "Epochs Never Fall", "Zab §IV",
        "acceptedEpoch and currentEpoch never decrease, even across restarts, and currentEpoch never exceeds acceptedEpoch.",
        epochs_never_fall;
    "Acknowledged Is Durable", "Zab, Phases 2 and 3",
        "A leader counts a server's acknowledgment only if the acknowledged transactions are on that server's disk.",
        acknowledged_is_durable;
    "Committed Is Durable", "Zab, Phases 2 and 3",
        "When a leader delivers a transaction, a quorum of servers has that transaction on disk.",
        committed_is_durable;
}

/// The server that handled the last event, with the ghost from before that event.
struct Change<'a> {
    ghost: &'a Ghost,
    witness: &'a dyn Witness<Zab>,
    node: NodeId,
    server: &'a Zab,
    /// The server's state after its previous event.
    before: Option<&'a Remembered>,
}

impl<'a> Change<'a> {
    /// Returns `None` if the server is down.
    fn of(ghost: &'a Ghost, witness: &'a dyn Witness<Zab>) -> Option<Self> {
        let node = witness.changed();
        let server = witness.node(node)?;
        let before = ghost.servers.get(&node);
        Some(Change { ghost, witness, node, server, before })
    }

    fn name(&self) -> &str {
        self.witness.cluster().name(self.node)
    }

    /// The indexes that the server has just delivered.
    fn newly_delivered(&self) -> RangeInclusive<u64> {
        let before = self.before.filter(|before| before.is_up);
        before.map_or(0, |before| before.delivered) + 1..=self.server.delivered
    }
}

fn integrity(change: &Change) -> Verdict {
    let Change { ghost, server, .. } = *change;
    for index in change.newly_delivered() {
        let Some(delivered) = server.stable.history.get(index) else {
            return Err(tr!(
                "{name} has delivered up to index {index}, but its history ends before that index.",
                name = change.name(),
                index
            ));
        };

        // The server's own broadcasts in this step have not been recorded yet.
        let known = ghost.broadcast(delivered.zxid);
        let was_broadcast = match known {
            Some(command) => *command == delivered.command,
            None => has_broadcast(server).is_some(),
        };
        if !was_broadcast {
            return Err(tr!(
                "{name} delivers {delivered}, but no primary broadcast that transaction.",
                name = change.name(),
                delivered
            ));
        }
    }
    Ok(())
}

fn total_order(change: &Change) -> Verdict {
    let Change { ghost, server, .. } = *change;
    let history = &server.stable.history;
    for index in change.newly_delivered() {
        let zxid = history.zxid(index);
        let elsewhere = ghost.delivered.index_of(zxid);
        let before = |at: u64| ghost.delivered.prefix_digest(at);
        if elsewhere.is_some_and(|at| before(at) != history.prefix_digest(index)) {
            return Err(tr!(
                "{name} delivers {zxid}, but an earlier delivery of {zxid} was preceded by different transactions.",
                name = change.name(),
                zxid
            ));
        }
    }
    Ok(())
}

fn agreement(change: &Change) -> Verdict {
    let Change { ghost, server, before, .. } = *change;
    let history = &server.stable.history;

    // A running server must keep what it has delivered.
    if let Some(before) = before.filter(|before| before.is_up) {
        let count = before.delivered;
        if server.delivered < count
            || before.history.prefix_digest(count) != history.prefix_digest(count)
        {
            return Err(tr!(
                "{name} changed a part of its history that it had already delivered.",
                name = change.name()
            ));
        }
    }

    // A new delivery must match what any other server delivered at that index.
    for index in change.newly_delivered() {
        if let (Some(known), Some(new)) = (ghost.delivered.get(index), history.get(index))
            && known != new
        {
            return Err(tr!(
                "{name} delivers {new} at index {index}, but {known} was already delivered at that index.",
                name = change.name(),
                new,
                index,
                known
            ));
        }
    }
    Ok(())
}

fn local_primary_order(change: &Change) -> Verdict {
    let Change { server, .. } = *change;
    for index in change.newly_delivered() {
        let zxid = server.stable.history.zxid(index);
        let needed = Zxid { counter: zxid.counter.saturating_sub(1), ..zxid };
        if needed.counter > 0 && server.stable.history.zxid(index - 1) != needed {
            return Err(tr!(
                "{name} delivers {zxid} without delivering {needed} first.",
                name = change.name(),
                zxid,
                needed
            ));
        }
    }
    Ok(())
}

fn global_primary_order(change: &Change) -> Verdict {
    let Change { server, .. } = *change;
    for index in change.newly_delivered() {
        let before = server.stable.history.zxid(index - 1);
        let zxid = server.stable.history.zxid(index);
        if zxid.epoch < before.epoch {
            return Err(tr!(
                "{name} delivers {zxid} after {before}, which is from a later epoch.",
                name = change.name(),
                zxid,
                before
            ));
        }
    }
    Ok(())
}

fn primary_integrity(change: &Change) -> Verdict {
    let Change { ghost, server, .. } = *change;

    // Every later primary that has begun to broadcast must have delivered this transaction first.
    for index in change.newly_delivered() {
        let zxid = server.stable.history.zxid(index);
        let later = ghost.begun.iter().rev().take_while(|(epoch, _)| **epoch > zxid.epoch);
        let without = later.filter(|(_, count)| **count < index).last();
        if let Some((epoch, _)) = without {
            return Err(tr!(
                "{name} delivers {zxid}, but the primary of epoch {epoch} started broadcasting without having delivered that transaction.",
                name = change.name(),
                zxid,
                epoch
            ));
        }
    }

    // A primary that begins to broadcast must have caught up with all earlier deliveries.
    if let Some((epoch, count)) = ghost.begins(server) {
        let before = ghost.delivered.index_up_to(Zxid::of_epoch(epoch));
        if count < before {
            let missing = ghost.delivered.zxid(count + 1);
            return Err(tr!(
                "{name} broadcasts in epoch {epoch} without having delivered {missing}.",
                name = change.name(),
                epoch,
                missing
            ));
        }
    }
    Ok(())
}

fn one_leader(change: &Change) -> Verdict {
    let Change { ghost, witness, node, server, .. } = *change;
    let Some((_, epoch)) = with_history(server) else { return Ok(()) };
    match ghost.leaders.get(&epoch) {
        Some(other) if *other != node => {
            let other = witness.cluster().name(*other);
            Err(tr!(
                "{name} is the leader of epoch {epoch}, but {other} has already been the leader of that epoch.",
                name = change.name(),
                epoch,
                other
            ))
        }
        _ => Ok(()),
    }
}

fn initial_history(change: &Change) -> Verdict {
    let Change { ghost, server, .. } = *change;
    let history = &server.stable.history;

    // A new initial history must contain everything that was delivered in earlier epochs.
    if let Some((leading, epoch)) = with_history(server)
        && !ghost.leaders.contains_key(&epoch)
    {
        let needed = ghost.delivered_before(epoch);
        let same = history.prefix_digest(needed) == ghost.delivered.prefix_digest(needed);
        if needed > leading.initial_length || !same {
            let missing = (1..=needed).find(|at| history.get(*at) != ghost.delivered.get(*at));
            let missing = ghost.delivered.zxid(missing.unwrap_or(needed));
            return Err(tr!(
                "{name} starts epoch {epoch} without {missing}, which was already delivered.",
                name = change.name(),
                epoch,
                missing
            ));
        }
    }

    // A new delivery must be in the initial history of every later epoch that is established.
    for index in change.newly_delivered() {
        let zxid = history.zxid(index);
        let epoch = server.stable.current_epoch;
        let later = ghost.established.iter().rev().take_while(|(later, _)| **later > epoch);
        if let Some((epoch, _)) =
            later.filter(|(_, initial)| initial.get(index) != history.get(index)).last()
        {
            return Err(tr!(
                "{name} delivers {zxid}, but epoch {epoch} started without that transaction.",
                name = change.name(),
                zxid,
                epoch
            ));
        }
    }
    Ok(())
}

fn unique_zxids(change: &Change) -> Verdict {
    let Change { ghost, node, server, .. } = *change;
    for new in ghost.new_in(node, &server.stable.history) {
        if let Some(known) = ghost.broadcast(new.zxid).filter(|known| **known != new.command) {
            return Err(tr!(
                "{name} has {command} at zxid {zxid}, but that zxid was already used for {known}.",
                name = change.name(),
                command = new.command,
                zxid = new.zxid,
                known
            ));
        }
    }
    Ok(())
}

fn epochs_never_fall(change: &Change) -> Verdict {
    let Change { server, before, .. } = *change;
    let Persistent { accepted_epoch, current_epoch, .. } = server.stable;
    if current_epoch > accepted_epoch {
        return Err(tr!(
            "{name}'s currentEpoch ({current_epoch}) exceeds its acceptedEpoch ({accepted_epoch}).",
            name = change.name(),
            current_epoch,
            accepted_epoch
        ));
    }

    let Some(before) = before else { return Ok(()) };
    if accepted_epoch < before.accepted_epoch {
        return Err(tr!(
            "{name}'s acceptedEpoch decreased from {before} to {accepted_epoch}.",
            name = change.name(),
            before = before.accepted_epoch,
            accepted_epoch
        ));
    }

    if current_epoch < before.current_epoch {
        return Err(tr!(
            "{name}'s currentEpoch decreased from {before} to {current_epoch}.",
            name = change.name(),
            before = before.current_epoch,
            current_epoch
        ));
    }
    Ok(())
}

/// True if a disk holds the first `index` transactions of a server's history.
fn holds(server: &Zab, index: u64, disk: &Persistent) -> bool {
    disk.history.len() >= index
        && disk.history.prefix_digest(index) == server.stable.history.prefix_digest(index)
}

fn acknowledged_is_durable(change: &Change) -> Verdict {
    let Change { ghost, witness, server, .. } = *change;
    let Some((leading, epoch)) = with_history(server) else { return Ok(()) };

    // Only the newest leader is checked, because an older leader's followers may have moved on.
    if ghost.leaders.last().is_some_and(|(last, _)| *last > epoch) {
        return Ok(());
    }

    let proposals = leading.outstanding.iter().map(|(index, acks)| (*index, *acks));
    for (index, acks) in proposals.chain([(leading.initial_length, leading.acknowledged)]) {
        for peer in acks.iter().filter(|peer| !ghost.wiped.contains(*peer)) {
            let disk = witness.disk(peer);
            if disk.accepted_epoch <= epoch && !holds(server, index, disk) {
                let peer = witness.cluster().name(peer);
                let zxid = server.stable.history.zxid(index);
                return Err(tr!(
                    "{name} counts {peer}'s acknowledgment up to {zxid}, but {peer} does not have all of those transactions on disk.",
                    name = change.name(),
                    peer,
                    zxid
                ));
            }
        }
    }
    Ok(())
}

fn committed_is_durable(change: &Change) -> Verdict {
    let Change { witness, server, .. } = *change;
    let leads = matches!(server.role, Role::Leading(_));
    let index = server.delivered;
    if !leads || change.newly_delivered().is_empty() {
        return Ok(());
    }

    let servers = witness.cluster().founders();
    let size = servers.len();
    let holders = servers.iter().filter(|peer| holds(server, index, witness.disk(*peer))).count();
    if holders < majority(size) {
        let zxid = server.stable.history.zxid(index);
        return Err(tr!(
            "{name} delivers {zxid}, which is on only {holders} of {size} disks.",
            name = change.name(),
            zxid,
            holders,
            size
        ));
    }
    Ok(())
}
