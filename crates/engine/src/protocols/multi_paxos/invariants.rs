//! The papers' theorems as named invariants, slot by slot, and their ghost.

use super::node::MultiPaxos;
use super::slots::{Decree, Slots, Vote};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::digest::Digest;
use crate::protocol::invariant::{Witness, invariants};
use crate::protocol::theory::Explorable;
use crate::protocols::ballot::Ballot;
use crate::protocols::quorum::majority;
use crate::translation::tr;
use litemap::LiteMap;

/// The ghost. No node reads it.
#[derive(Clone, Debug, Default)]
pub struct Ghost {
    /// Every vote that was ever on a disk: by slot and ballot, the value and its voters.
    votes: Slots<LiteMap<Ballot, Cast>>,
    /// The first value chosen in each slot: either accepted by a majority, even if no node knows it, or believed to be
    /// chosen by a node.
    pub(super) chosen: Slots<Decree>,
    /// The value first executed in each slot.
    pub(super) executed: Slots<Decree>,
    /// The state of each node after its last event.
    nodes: LiteMap<NodeId, Remembered>,
}

#[derive(Clone, Debug, Hash)]
struct Cast {
    decree: Decree,
    voters: NodeSet,
}

#[derive(Clone, Debug, Default)]
struct Remembered {
    promised: Option<Ballot>,
    log: Slots<Vote>,
    /// The votes that are not on disk yet. A crash loses them, and no other node has heard of them.
    pending: Vec<(u64, Vote)>,
    decided: Slots<Decree>,
    executed: u64,
}

type Verdict = Result<(), String>;

// Agreement comes first, then the invariants that imply it, and then its consequences.
invariants! {
    MultiPaxos;

    "Agreement", "PMS §2.1",
        "At most one value is chosen in each slot, and no node learns a different value.",
        agreement;
    "Decided Is Chosen", "PMS §2.1",
        "A node learns a value only if a majority of the nodes have accepted that value in the same ballot and written it to disk.",
        decided_is_chosen;
    "Promise Monotonic", "PMMC, Acceptor",
        "An acceptor's promised ballot never decreases, even across restarts. An acceptor never accepts a value in a ballot below its promise, and it raises its promise when it accepts a value in a higher ballot.",
        promise_monotonic;
    "One Value a Ballot and Slot", "PMMC, Acceptor",
        "At most one value is accepted for a given slot and ballot.",
        one_value;
    "Highest Reported Value", "PMS §2.2, P2c",
        "If value v is accepted for a slot in ballot b, then some majority has promised b. Either no acceptor in that majority accepted a value for the slot in a ballot below b, or v is the value from the highest such ballot.",
        highest_reported_value;
    "Executed Prefix", "PMMC, Replica",
        "No two nodes execute different commands in the same slot.",
        executed_prefix;
    "No Gap Executed", "PMMC, Replica",
        "A node that has executed a slot knows the chosen value of every earlier slot.",
        no_gap_executed;
}

fn changed(witness: &dyn Witness<MultiPaxos>) -> Option<(&MultiPaxos, &str)> {
    let node = witness.changed();
    Some((witness.node(node)?, witness.cluster().name(node)))
}

fn before<'g>(ghost: &'g Ghost, witness: &dyn Witness<MultiPaxos>) -> Option<&'g Remembered> {
    ghost.nodes.get(&witness.changed())
}

/// The values that are in `after` and were not in `before`.
fn new_in<T: Clone + PartialEq>(before: Option<&Slots<T>>, after: &Slots<T>) -> Vec<(u64, T)> {
    let nothing = Slots::default();
    let new = after.changed_since(before.unwrap_or(&nothing));
    new.map(|(slot, value)| (slot, value.clone())).collect()
}

/// Votes of the changed node that had not reached its disk before.
struct Votes {
    /// The votes that have now reached the disk. A vote that a later one replaced before the fsync also counts as cast,
    /// because both replies are sent together.
    cast: Vec<(u64, Vote)>,
    /// The votes that are still not on disk.
    pending: Vec<(u64, Vote)>,
}

impl Votes {
    fn of(ghost: &Ghost, witness: &dyn Witness<MultiPaxos>) -> Self {
        let (mut all, before) = (Vec::new(), before(ghost, witness));
        if let Some((node, _)) = changed(witness) {
            all.extend(before.into_iter().flat_map(|before| before.pending.iter().cloned()));
            all.extend(new_in(before.map(|before| &before.log), &node.stable.log));
        }
        let disk = &witness.disk(witness.changed()).log;
        let is_cast = |(slot, vote): &(u64, Vote)| {
            disk.get(*slot).is_some_and(|there| there == vote || there.ballot > vote.ballot)
        };
        let (cast, pending) = all.into_iter().partition(is_cast);
        Votes { cast, pending }
    }
}

impl Ghost {
    fn cast(&self, slot: u64, ballot: Ballot) -> Option<&Cast> {
        self.votes.get(slot)?.get(&ballot)
    }

    /// The number of votes for this value in a slot under a ballot, counting `more` as an additional voter.
    fn count(&self, slot: u64, ballot: Ballot, decree: &Decree, more: Option<NodeId>) -> usize {
        let cast = self.cast(slot, ballot).filter(|cast| cast.decree == *decree);
        let mut voters = cast.map_or(NodeSet::EMPTY, |cast| cast.voters);
        if let Some(node) = more {
            voters.insert(node);
        }
        voters.len()
    }

    /// The votes in a slot below a ballot, in ascending order.
    fn below(&self, slot: u64, ballot: Ballot) -> impl DoubleEndedIterator<Item = (Ballot, &Cast)> {
        let ballots = self.votes.get(slot).into_iter().flat_map(|ballots| ballots.iter());
        ballots.map(|(ballot, cast)| (*ballot, cast)).filter(move |(below, _)| *below < ballot)
    }
}

/// The values that the changed node has just learnt, or made chosen by its vote.
fn newly_chosen(ghost: &Ghost, witness: &dyn Witness<MultiPaxos>) -> Vec<(u64, Decree)> {
    let Some((node, _)) = changed(witness) else { return Vec::new() };
    let (me, needed) = (witness.changed(), majority(witness.cluster().size()));
    let is_chosen = |(slot, vote): &(u64, Vote)| {
        ghost.count(*slot, vote.ballot, &vote.decree, Some(me)) >= needed
    };
    let by_vote = Votes::of(ghost, witness)
        .cast
        .into_iter()
        .filter(is_chosen)
        .map(|(slot, vote)| (slot, vote.decree));
    let learnt = new_in(before(ghost, witness).map(|before| &before.decided), &node.decided);
    by_vote.chain(learnt).collect()
}

fn agreement(ghost: &Ghost, witness: &dyn Witness<MultiPaxos>) -> Verdict {
    let mut here: Slots<Decree> = Slots::default();
    for (slot, decree) in newly_chosen(ghost, witness) {
        match ghost.chosen.get(slot).or(here.get(slot)) {
            Some(first) if *first != decree => {
                return Err(tr!(
                    "{command} is chosen in slot {slot}, but {other} was already chosen there.",
                    command = decree.command,
                    slot,
                    other = first.command
                ));
            }
            _ => here.insert(slot, decree),
        }
    }
    Ok(())
}

fn decided_is_chosen(ghost: &Ghost, witness: &dyn Witness<MultiPaxos>) -> Verdict {
    let Some((node, name)) = changed(witness) else { return Ok(()) };
    let (me, size) = (witness.changed(), witness.cluster().size());
    let cast = Votes::of(ghost, witness).cast;
    let decided = before(ghost, witness).map(|before| &before.decided);
    for (slot, decree) in new_in(decided, &node.decided) {
        if ghost.chosen.get(slot) == Some(&decree) {
            continue;
        }
        let own = cast.iter().filter(|(at, vote)| *at == slot && vote.decree == decree);
        let own: Vec<Ballot> = own.map(|(_, vote)| vote.ballot).collect();
        let known = ghost.votes.get(slot).into_iter().flat_map(|ballots| ballots.iter());
        let known = known.filter(|(_, cast)| cast.decree == decree).map(|(ballot, _)| *ballot);
        let count =
            |ballot| ghost.count(slot, ballot, &decree, own.contains(&ballot).then_some(me));
        let most = known.chain(own.iter().copied()).map(count).max().unwrap_or(0);
        if most < majority(size) {
            let command = &decree.command;
            return Err(tr!(
                "{name} believes that {command} is chosen in slot {slot}, but at most {most} of {size} nodes accepted it in any one ballot.",
                name,
                command,
                slot,
                most,
                size
            ));
        }
    }
    Ok(())
}

fn promise_monotonic(ghost: &Ghost, witness: &dyn Witness<MultiPaxos>) -> Verdict {
    let (Some((node, name)), Some(before)) = (changed(witness), before(ghost, witness)) else {
        return Ok(());
    };
    let shown = |ballot: Option<Ballot>| {
        ballot.map_or(tr!("nothing").to_string(), |ballot| ballot.shown(witness.cluster()))
    };
    let promised = node.stable.promised;
    if promised < before.promised {
        let (had, has) = (shown(before.promised), shown(promised));
        return Err(tr!("{name}'s promised ballot decreased from {had} to {has}.", name, had, has));
    }
    for (slot, vote) in new_in(Some(&before.log), &node.stable.log) {
        let ballot = Some(vote.ballot);
        if ballot > promised || ballot < before.promised {
            let (ballot, promised) = (shown(ballot), shown(before.promised.max(promised)));
            return Err(tr!(
                "{name} accepts a value for slot {slot} in ballot {ballot}, but has promised {promised}.",
                name,
                slot,
                ballot,
                promised
            ));
        }
    }
    Ok(())
}

fn one_value(ghost: &Ghost, witness: &dyn Witness<MultiPaxos>) -> Verdict {
    for (slot, vote) in Votes::of(ghost, witness).cast {
        if let Some(cast) = ghost.cast(slot, vote.ballot)
            && cast.decree != vote.decree
        {
            return Err(tr!(
                "In ballot {ballot}, both {command} and {other} are accepted in slot {slot}.",
                ballot = vote.ballot.shown(witness.cluster()),
                command = cast.decree.command,
                other = vote.decree.command,
                slot
            ));
        }
    }
    Ok(())
}

fn highest_reported_value(ghost: &Ghost, witness: &dyn Witness<MultiPaxos>) -> Verdict {
    let needed = majority(witness.cluster().size());
    // A node's initial state from `given` lines has no recorded history to check against.
    if before(ghost, witness).is_none() {
        return Ok(());
    }
    for (slot, vote) in Votes::of(ghost, witness).cast {
        if ghost.cast(slot, vote.ballot).is_some() {
            continue;
        }
        let has_promised = |node: &NodeId| witness.disk(*node).promised >= Some(vote.ballot);
        let mut free: NodeSet = witness.cluster().nodes().filter(has_promised).collect();
        let mut is_bound_to_it = false;
        // Walk down from the ballot, removing each lower ballot's voters. A majority must remain either when one of them
        // has voted for this value, or at the end.
        for (_, cast) in ghost.below(slot, vote.ballot).rev() {
            let reports = cast.voters.iter().any(|voter| free.contains(voter));
            is_bound_to_it |= reports && free.len() >= needed && cast.decree == vote.decree;
            for voter in cast.voters.iter() {
                free.remove(voter);
            }
        }
        if !is_bound_to_it && free.len() < needed {
            return Err(tr!(
                "{command} is accepted for slot {slot} in ballot {ballot}, but no majority of nodes has made promises that allow this value.",
                command = vote.decree.command,
                slot,
                ballot = vote.ballot.shown(witness.cluster())
            ));
        }
    }
    Ok(())
}

fn executed_prefix(ghost: &Ghost, witness: &dyn Witness<MultiPaxos>) -> Verdict {
    let Some((node, name)) = changed(witness) else { return Ok(()) };
    let from = before(ghost, witness).map_or(0, |before| before.executed);
    for slot in from + 1..=node.executed {
        if let (Some(first), Some(decree)) = (ghost.executed.get(slot), node.decided.get(slot))
            && first != decree
        {
            return Err(tr!(
                "{name} executes {command} in slot {slot}, but {other} was already executed in that slot.",
                name,
                command = decree.command,
                slot,
                other = first.command
            ));
        }
    }
    Ok(())
}

fn no_gap_executed(ghost: &Ghost, witness: &dyn Witness<MultiPaxos>) -> Verdict {
    let Some((node, name)) = changed(witness) else { return Ok(()) };
    let from = before(ghost, witness).map_or(0, |before| before.executed);
    match (from + 1..=node.executed).find(|slot| !node.decided.has(*slot)) {
        Some(gap) => Err(tr!(
            "{name} has executed slot {executed}, but has not learned the value of slot {gap}.",
            name,
            executed = node.executed,
            gap
        )),
        None => Ok(()),
    }
}

/// Forgets a node that has been replaced by one with no votes. Chosen values stay chosen.
pub fn forget(ghost: &mut Ghost, node: NodeId) {
    ghost.nodes.remove(&node);
    for slot in 1..=ghost.votes.last() {
        if let Some(ballots) = ghost.votes.get_mut(slot) {
            for (_, cast) in ballots.iter_mut() {
                cast.voters.remove(node);
            }
            ballots.retain(|_, cast| !cast.voters.is_empty());
        }
    }
}

/// Records the state of the node that changed, after the checks.
pub fn observe(ghost: &mut Ghost, witness: &dyn Witness<MultiPaxos>) {
    let me = witness.changed();
    let Votes { cast, pending } = Votes::of(ghost, witness);
    for (slot, decree) in newly_chosen(ghost, witness) {
        if !ghost.chosen.has(slot) {
            ghost.chosen.insert(slot, decree);
        }
    }
    for (slot, vote) in cast {
        ghost.votes.change(slot, |ballots| {
            let mut ballots = ballots.unwrap_or_default();
            let first = || Cast { decree: vote.decree.clone(), voters: NodeSet::EMPTY };
            let cast = ballots.entry(vote.ballot).or_insert_with(first);
            if cast.decree == vote.decree {
                cast.voters.insert(me);
            }
            ballots
        });
    }
    let remembered = ghost.nodes.entry(me).or_default();
    let Some(node) = witness.node(me) else {
        // Its durable state still binds it. State that was lost in the crash was never sent to another node.
        let disk = witness.disk(me);
        *remembered =
            Remembered { promised: disk.promised, log: disk.log.clone(), ..Remembered::default() };
        return;
    };
    for slot in remembered.executed + 1..=node.executed {
        if let Some(decree) = node.decided.get(slot)
            && !ghost.executed.has(slot)
        {
            ghost.executed.insert(slot, decree.clone());
        }
    }
    *remembered = Remembered {
        promised: node.stable.promised,
        log: node.stable.log.clone(),
        pending,
        decided: node.decided.clone(),
        executed: node.executed,
    };
}

impl Explorable for MultiPaxos {
    const THEOREMS: &[&str] = &["Agreement", "Decided Is Chosen"];

    fn past(ghost: &Ghost) -> u64 {
        Digest::of(&(&ghost.votes, &ghost.chosen, &ghost.executed))
    }
}
