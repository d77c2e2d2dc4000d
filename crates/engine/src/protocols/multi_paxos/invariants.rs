//! The papers' theorems as named invariants, slot by slot, and their ghost.

use super::node::MultiPaxos;
use super::quorums::{commit_quorum, election_quorum};
use super::slots::{Decree, Slots, Vote};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::digest::Digest;
use crate::protocol::inspect::LogCell;
use crate::protocol::invariant::{Witness, invariants};
use crate::protocol::sort::sort_by_number;
use crate::protocol::theory::Explorable;
use crate::protocol::window::Window;
use crate::protocols::ballot::Ballot;
use crate::translation::tr;
use litemap::LiteMap;

/// The ghost. No node reads it.
#[derive(Clone, Debug, Default)]
pub struct Ghost {
    /// Every vote that was ever on a disk: by slot and ballot, the value and its voters.
    votes: Slots<LiteMap<Ballot, Cast>>,
    /// The first value chosen in each slot: either accepted by a commit quorum, even if no node knows it, or believed to be
    /// chosen by a node.
    pub(super) chosen: Slots<Decree>,
    /// The values that were chosen in a slot after a different one, which violates Agreement.
    also_chosen: Vec<(u64, Decree)>,
    /// The value first executed in each slot.
    pub(super) executed: Slots<Decree>,
    /// The last slot that got its first chosen value in the last step of a node, if any.
    pub(super) just_chosen: Option<u64>,
    /// The last slot whose value that node was the first to learn, if any.
    pub(super) just_learned: Option<u64>,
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
        "A node learns a value only if a quorum of the nodes have accepted that value in the same ballot and written it to disk.",
        decided_is_chosen;
    "Promise Monotonic", "PMMC, Acceptor",
        "An acceptor's promised ballot never decreases, even across restarts. An acceptor never accepts a value in a ballot below its promise, and it raises its promise when it accepts a value in a higher ballot.",
        promise_monotonic;
    "One Value a Ballot and Slot", "PMMC, Acceptor",
        "At most one value is accepted for a given slot and ballot.",
        one_value;
    "Highest Reported Value", "PMS §2.2, P2c",
        "If value v is accepted for a slot in ballot b, then some quorum has promised b. Either no acceptor in that quorum accepted a value for the slot in a ballot below b, or v is the value from the highest such ballot.",
        highest_reported_value;
    "Executed Prefix", "PMMC, Replica",
        "No two nodes execute different commands in the same slot.",
        executed_prefix;
    "No Gap Executed", "PMMC, Replica",
        "A node that has executed a slot knows the chosen value of every earlier slot.",
        no_gap_executed;
}

/// The node that handled the last event, with the ghost from before that event.
struct Change<'a> {
    ghost: &'a Ghost,
    witness: &'a dyn Witness<MultiPaxos>,
    node: &'a MultiPaxos,
    /// The node's state after its previous event.
    before: Option<&'a Remembered>,
    new: New<'a>,
}

impl<'a> Change<'a> {
    /// Returns `None` if the node is down.
    fn of(ghost: &'a Ghost, witness: &'a dyn Witness<MultiPaxos>) -> Option<Self> {
        let node = witness.node(witness.changed())?;
        let before = ghost.nodes.get(&witness.changed());
        Some(Change { ghost, witness, node, before, new: New::of(node, before, witness) })
    }

    fn name(&self) -> &str {
        self.witness.cluster().name(self.witness.changed())
    }
}

/// What a node has gained since its previous event.
struct New<'a> {
    /// The votes that are new in its log.
    accepted: Vec<(u64, &'a Vote)>,
    /// The votes that have now reached the disk. A vote that a later one replaced before the fsync also counts as cast,
    /// because both replies are sent together.
    cast: Vec<(u64, &'a Vote)>,
    /// The values that it has learned.
    learned: Vec<(u64, &'a Decree)>,
}

impl<'a> New<'a> {
    fn of(
        node: &'a MultiPaxos,
        before: Option<&'a Remembered>,
        witness: &dyn Witness<MultiPaxos>,
    ) -> Self {
        let accepted = node.stable.log.new_since(before.map(|before| &before.log));
        let learned = node.decided.new_since(before.map(|before| &before.decided));

        let pending = before.map_or(&[][..], |before| &before.pending);
        let disk = &witness.disk(witness.changed()).log;
        let votes =
            pending.iter().map(|(slot, vote)| (*slot, vote)).chain(accepted.iter().copied());
        let cast = votes.filter(|(slot, vote)| is_cast(disk, *slot, vote)).collect();
        New { accepted, cast, learned }
    }

    /// The values that the node has just made chosen with its votes, or learned.
    fn chosen(
        &self,
        ghost: &Ghost,
        witness: &dyn Witness<MultiPaxos>,
    ) -> impl Iterator<Item = (u64, &'a Decree)> {
        let me = witness.changed();
        let needed = commit_quorum(witness.cluster());
        let is_chosen = move |(slot, vote): &&(u64, &Vote)| {
            ghost.count(*slot, vote.ballot, &vote.decree, Some(me)) >= needed
        };
        let by_vote = self.cast.iter().filter(is_chosen).map(|(slot, vote)| (*slot, &vote.decree));
        by_vote.chain(self.learned.iter().copied())
    }
}

/// True if a disk holds a vote, or a later one that replaced it.
fn is_cast(disk: &Slots<Vote>, slot: u64, vote: &Vote) -> bool {
    disk.get(slot).is_some_and(|there| there == vote || there.ballot > vote.ballot)
}

impl Ghost {
    /// The chosen values, as they are drawn. A value stays chosen under every later ballot, so the cells have none.
    pub(super) fn cells(&self, window: &Window) -> Vec<LogCell> {
        let cell = |(slot, decree): (u64, &Decree)| LogCell {
            index: slot,
            epoch: Default::default(),
            number: String::new(),
            label: decree.command.to_string(),
            committed: self.executed.get(slot) == Some(decree),
            kind: decree.command.operation().kind(),
            origin: None,
        };
        let others = self.also_chosen.iter().map(|(slot, decree)| (*slot, decree));
        let slots = window.indexes(1..=self.chosen.last());
        let chosen = slots.filter_map(|slot| Some((slot, self.chosen.get(slot)?)));
        let mut cells: Vec<LogCell> = chosen.chain(others).map(cell).collect();
        sort_by_number(&mut cells, |cell| cell.index);
        cells
    }

    fn cast(&self, slot: u64, ballot: Ballot) -> Option<&Cast> {
        self.votes.get(slot)?.get(&ballot)
    }

    /// The nodes that have persisted this value in a slot under a ballot, even if they have replaced it since.
    pub(super) fn voters(&self, slot: u64, ballot: Ballot, decree: &Decree) -> NodeSet {
        let cast = self.cast(slot, ballot).filter(|cast| cast.decree == *decree);
        cast.map_or(NodeSet::EMPTY, |cast| cast.voters)
    }

    /// The lowest ballot in which a quorum of this size has voted for the slot's chosen value.
    pub(super) fn choosing_ballot(&self, slot: u64, quorum: usize) -> Option<Ballot> {
        let chosen = self.chosen.get(slot)?;
        let mut ballots = self.votes.get(slot)?.keys().copied();
        ballots.find(|ballot| self.voters(slot, *ballot, chosen).len() >= quorum)
    }

    /// The number of votes for this value in a slot under a ballot, counting `more` as an additional voter.
    fn count(&self, slot: u64, ballot: Ballot, decree: &Decree, more: Option<NodeId>) -> usize {
        let mut voters = self.voters(slot, ballot, decree);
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

fn agreement(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;
    let mut here: LiteMap<u64, &Decree> = LiteMap::new();
    for (slot, decree) in change.new.chosen(ghost, witness) {
        match ghost.chosen.get(slot).or(here.get(&slot).copied()) {
            Some(first) if first != decree => {
                return Err(tr!(
                    "{command} is chosen in slot {slot}, but {other} was already chosen there.",
                    command = decree.command,
                    slot,
                    other = first.command
                ));
            }
            Some(_) => {}
            None => drop(here.insert(slot, decree)),
        }
    }
    Ok(())
}

fn decided_is_chosen(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;
    for &(slot, decree) in &change.new.learned {
        if ghost.chosen.get(slot) == Some(decree) {
            continue;
        }

        // The node's own new votes are not in the ghost yet, so they are counted separately.
        let me = witness.changed();
        let own = change.new.cast.iter().filter(|(at, vote)| *at == slot && vote.decree == *decree);
        let own: Vec<Ballot> = own.map(|(_, vote)| vote.ballot).collect();
        let known = ghost.votes.get(slot).into_iter().flat_map(|ballots| ballots.iter());
        let known = known.filter(|(_, cast)| cast.decree == *decree).map(|(ballot, _)| *ballot);
        let count = |ballot| ghost.count(slot, ballot, decree, own.contains(&ballot).then_some(me));
        let most = known.chain(own.iter().copied()).map(count).max().unwrap_or(0);

        if most < commit_quorum(witness.cluster()) {
            let size = witness.cluster().size();
            let command = &decree.command;
            return Err(tr!(
                "{name} believes that {command} is chosen in slot {slot}, but at most {most} of {size} nodes accepted it in any one ballot.",
                name = change.name(),
                command,
                slot,
                most,
                size
            ));
        }
    }
    Ok(())
}

fn promise_monotonic(change: &Change) -> Verdict {
    let Change { witness, node, before, .. } = *change;
    let Some(before) = before else { return Ok(()) };
    let shown = |ballot: Option<Ballot>| {
        ballot.map_or(tr!("nothing").to_string(), |ballot| ballot.shown(witness.cluster()))
    };

    let promised = node.stable.promised;
    if promised < before.promised {
        let had = shown(before.promised);
        let has = shown(promised);
        return Err(tr!(
            "{name}'s promised ballot decreased from {had} to {has}.",
            name = change.name(),
            had,
            has
        ));
    }

    for &(slot, vote) in &change.new.accepted {
        let ballot = Some(vote.ballot);
        if ballot > promised || ballot < before.promised {
            let ballot = shown(ballot);
            let promised = shown(before.promised.max(promised));
            return Err(tr!(
                "{name} accepts a value for slot {slot} in ballot {ballot}, but has promised {promised}.",
                name = change.name(),
                slot,
                ballot,
                promised
            ));
        }
    }
    Ok(())
}

fn one_value(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;
    for &(slot, vote) in &change.new.cast {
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

fn highest_reported_value(change: &Change) -> Verdict {
    let Change { ghost, witness, before, .. } = *change;

    // A node's initial state from `given` lines has no recorded history to check against.
    if before.is_none() {
        return Ok(());
    }

    for &(slot, vote) in &change.new.cast {
        if ghost.cast(slot, vote.ballot).is_some() {
            continue;
        }

        let needed = election_quorum(witness.cluster());
        let has_promised = |peer: &NodeId| witness.disk(*peer).promised >= Some(vote.ballot);
        let mut free: NodeSet = witness.cluster().nodes().filter(has_promised).collect();

        // The loop walks down from the ballot, and removes each lower ballot's voters. An election
        // quorum must remain either when one of them has voted for this value, or at the end.
        let mut is_highest_report = false;
        for (_, cast) in ghost.below(slot, vote.ballot).rev() {
            let reports = cast.voters.iter().any(|voter| free.contains(voter));
            is_highest_report |= reports && free.len() >= needed && cast.decree == vote.decree;
            for voter in cast.voters.iter() {
                free.remove(voter);
            }
        }

        if !is_highest_report && free.len() < needed {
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

fn executed_prefix(change: &Change) -> Verdict {
    let Change { ghost, node, before, .. } = *change;
    let from = before.map_or(0, |before| before.executed);
    for slot in from + 1..=node.executed {
        if let Some(first) = ghost.executed.get(slot)
            && let Some(decree) = node.decided.get(slot)
            && first != decree
        {
            return Err(tr!(
                "{name} executes {command} in slot {slot}, but {other} was already executed in that slot.",
                name = change.name(),
                command = decree.command,
                slot,
                other = first.command
            ));
        }
    }
    Ok(())
}

fn no_gap_executed(change: &Change) -> Verdict {
    let Change { node, before, .. } = *change;
    let from = before.map_or(0, |before| before.executed);
    match (from + 1..=node.executed).find(|slot| !node.decided.has(*slot)) {
        Some(gap) => Err(tr!(
            "{name} has executed slot {executed}, but has not learned the value of slot {gap}.",
            name = change.name(),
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
    let disk = witness.disk(me);
    let is_new_node = !ghost.nodes.contains_key(&me);
    let mut before = std::mem::take(ghost.nodes.entry(me).or_default());
    ghost.just_chosen = None;
    ghost.just_learned = None;

    let Some(node) = witness.node(me) else {
        // Its durable state still binds it. State that was lost in the crash was never sent to
        // another node.
        let promised = disk.promised;
        let log = disk.log.clone();
        ghost.nodes.insert(me, Remembered { promised, log, ..Remembered::default() });
        return;
    };

    let new = New::of(node, Some(&before), witness);
    let is_new = |(slot, decree): &(u64, &Decree)| ghost.chosen.get(*slot) != Some(*decree);
    for (slot, decree) in new.chosen(ghost, witness).filter(is_new).collect::<Vec<_>>() {
        // A value that a given disk has chosen is no news of this step.
        if !ghost.chosen.has(slot) && !is_new_node {
            ghost.just_chosen = Some(slot);
        }
        ghost.chosen.change(slot, |first| first.unwrap_or_else(|| decree.clone()));
        let is_recorded = ghost.chosen.get(slot) == Some(decree)
            || ghost.also_chosen.iter().any(|it| (it.0, &it.1) == (slot, decree));
        if !is_recorded {
            ghost.also_chosen.push((slot, decree.clone()));
        }
    }

    let is_known = |slot: &u64| {
        ghost.executed.has(*slot) || ghost.nodes.values().any(|other| other.decided.has(*slot))
    };
    ghost.just_learned = new.learned.iter().map(|(slot, _)| *slot).rfind(|it| !is_known(it));

    for &(slot, vote) in &new.cast {
        ghost.votes.change(slot, |ballots| {
            // Most slots see only one ballot.
            let mut ballots = ballots.unwrap_or_else(|| LiteMap::with_capacity(1));
            let first = || Cast { decree: vote.decree.clone(), voters: NodeSet::EMPTY };
            let cast = ballots.entry(vote.ballot).or_insert_with(first);
            if cast.decree == vote.decree {
                cast.voters.insert(me);
            }
            ballots
        });
    }

    for slot in before.executed + 1..=node.executed {
        if let Some(decree) = node.decided.get(slot)
            && !ghost.executed.has(slot)
        {
            ghost.executed.insert(slot, decree.clone());
        }
    }

    let accepted: Vec<_> =
        new.accepted.iter().map(|(slot, vote)| (*slot, (*vote).clone())).collect();
    before.pending.extend(accepted);
    before.pending.retain(|(slot, vote)| !is_cast(&disk.log, *slot, vote));

    let now = Remembered {
        promised: node.stable.promised,
        log: node.stable.log.clone(),
        pending: before.pending,
        decided: node.decided.clone(),
        executed: node.executed,
    };
    ghost.nodes.insert(me, now);
}

impl Explorable for MultiPaxos {
    const THEOREMS: &[&str] = &["Agreement", "Decided Is Chosen"];

    fn past(ghost: &Ghost) -> u64 {
        Digest::of(&(&ghost.votes, &ghost.chosen, &ghost.executed))
    }
}
