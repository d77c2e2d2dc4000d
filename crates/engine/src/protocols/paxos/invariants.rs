//! The paper's requirements and theorems as named invariants: §2.1, P2b and P2c of §2.2, and the theorems of Voting.tla
//! and Paxos.tla. Their ghost is in [`ghost`].

#[cfg(test)]
pub(super) mod full_scan;
mod ghost;
mod open;
mod requests;

use super::message::Vote;
use super::node::{ACCEPTORS, Paxos};
use super::phase::Phase;
use super::proposer::Proposer;
use super::quorums::{blocking_quorum, election_quorum};
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::command::Command;
use crate::protocol::invariant::{Witness, invariants};
use crate::protocols::ballot::Ballot;
use crate::translation::tr;
pub use ghost::{Ghost, forget, observe, overhear};
pub use requests::ballots;

type Verdict = Result<(), String>;
type Seen<'a> = &'a dyn Witness<Paxos>;

// The requirements come first, then the invariants from which they follow.
invariants! {
    Paxos;

    "Agreement", "PMS §2.1",
        "At most one value is chosen, and no node learns any other value.",
        agreement;
    "Validity", "PMS §2.1",
        "Only a value that has been proposed can be chosen or learned.",
        validity;
    "Stability", "PMS §2.2",
        "The chosen value never changes, even if another proposal is chosen later.",
        stability;
    "Learned Is Chosen", "PMS §2.1",
        "A node never learns a value unless that value has actually been chosen.",
        learned_is_chosen;
    "Promise Monotonic", "PMS §2.2; Paxos.tla, Phase2b",
        "The proposal number that an acceptor has promised never decreases, even across restarts. It is also never lower than the number of the last proposal that the acceptor accepted.",
        promise_monotonic;
    "One Value a Ballot", "PMS §2.2",
        "No two proposals have the same number but different values.",
        one_value_a_ballot;
    "P2b", "PMS §2.2, P2b",
        "If a proposal is chosen, every higher-numbered proposal has the same value.",
        p2b;
    "P2c", "PMS §2.2, P2c",
        "If proposal n is issued with value v, then some majority has promised not to accept proposals below n. Either no acceptor in that majority has accepted a proposal below n, or v is the value of the highest-numbered proposal below n that any of them has accepted.",
        p2c;
    "Votes Safe", "Voting.tla, VotesSafe",
        "If an acceptor accepts value v in proposal n, then v was proposed, and no other value has been or ever will be chosen with a proposal number below n.",
        votes_safe;
    "Honest Promise", "Paxos.tla, Inv",
        "When an acceptor promises proposal number n, it reports the highest-numbered proposal below n that it has accepted. After an acceptor promises n, the promised number on its disk is always at least n.",
        honest_promise;
}

/// What the node that handled the last event has done, with the ghost from before that event.
struct Change<'a> {
    ghost: &'a Ghost,
    witness: Seen<'a>,
    /// The proposals that an acceptor has just persisted.
    votes: Vec<Vote>,
    /// Those of them that are now chosen.
    chosen: Vec<Vote>,
    /// A proposer's current proposal, if it has reached Phase 2.
    proposal: Option<Vote>,
}

impl<'a> Change<'a> {
    fn of(ghost: &'a Ghost, witness: Seen<'a>) -> Option<Self> {
        let votes = ghost.fresh_votes(witness);
        let chosen = ghost.chosen_by(&votes, witness);
        Some(Change { ghost, witness, votes, chosen, proposal: proposal(witness) })
    }
}

/// The current proposal of the node that changed, if it has reached Phase 2.
pub(super) fn proposal(witness: Seen) -> Option<Vote> {
    match witness.node(witness.changed())?.proposer()? {
        Proposer { n: Some(n), phase: Phase::Accept { value, .. }, .. } => {
            Some(Vote { n: *n, value: value.clone() })
        }
        _ => None,
    }
}

/// The value that the changed node believes to be chosen.
fn known(witness: &dyn Witness<Paxos>) -> Option<&Command> {
    witness.node(witness.changed())?.knows()
}

fn changed_name(witness: &dyn Witness<Paxos>) -> &str {
    witness.cluster().name(witness.changed())
}

fn acceptors(cluster: &Cluster) -> impl Iterator<Item = NodeId> {
    cluster.with_role(&ACCEPTORS)
}

fn promised_on_disk(witness: Seen, node: NodeId) -> Option<Ballot> {
    witness.disk(node).acceptor()?.promised
}

/// True if an acceptor has promised a higher number than that of a proposal, without having accepted the proposal.
fn has_passed(ghost: &Ghost, witness: Seen, node: NodeId, n: Ballot, value: &Command) -> bool {
    promised_on_disk(witness, node) > Some(n) && !ghost.has_voted(node, n, value)
}

fn agreement(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;

    // A newly chosen value must match whatever was chosen or learned before.
    for vote in &change.chosen {
        let value = &vote.value;
        if let Some(other) = ghost.first_chosen().filter(|other| other.value != *value) {
            return Err(tr!(
                "{value} is chosen, but {other} was already chosen.",
                value,
                other = other.value
            ));
        }
        if let Some((node, other)) =
            ghost.known(witness.cluster()).find(|(_, other)| **other != *value)
        {
            let name = witness.cluster().name(node);
            return Err(tr!(
                "{value} is chosen, but {name} has learned {other}.",
                value,
                name,
                other
            ));
        }
    }

    // So must the value that the changed node has learned.
    let Some(value) = known(witness) else { return Ok(()) };
    let name = changed_name(witness);
    if let Some(other) = ghost.first_chosen().filter(|other| other.value != *value) {
        return Err(tr!(
            "{name} learns {value}, but the chosen value is {chosen}.",
            name,
            value,
            chosen = other.value
        ));
    }
    match ghost.known(witness.cluster()).find(|(_, other)| *other != value) {
        Some((node, other)) => {
            let before = witness.cluster().name(node);
            Err(tr!(
                "{name} learns {value}, but {before} has already learned {other}.",
                name,
                value,
                before,
                other
            ))
        }
        None => Ok(()),
    }
}

fn validity(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;
    let values = change.chosen.iter().map(|vote| &vote.value).chain(known(witness));
    match values.into_iter().find(|value| !ghost.is_proposed(value)) {
        Some(value) => {
            Err(tr!("{value} has been chosen or learned, but it was never proposed.", value))
        }
        None => Ok(()),
    }
}

fn stability(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;
    let Some(first) = ghost.first_chosen() else { return Ok(()) };
    match change.chosen.iter().find(|vote| vote.value != first.value) {
        Some(vote) => {
            let cluster = witness.cluster();
            let vote = vote.shown(cluster);
            let first = first.shown(cluster);
            Err(tr!("{first} was chosen, and now {vote} is chosen too.", first, vote))
        }
        None => Ok(()),
    }
}

fn learned_is_chosen(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;
    match known(witness).filter(|value| !ghost.is_chosen(value)) {
        Some(value) => {
            let name = changed_name(witness);
            Err(tr!(
                "{name} believes that {value} is chosen, but no majority has accepted it with the same proposal number.",
                name,
                value
            ))
        }
        None => Ok(()),
    }
}

fn promise_monotonic(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;
    let node = witness.changed();
    let Some(now) = witness.node(node).and_then(Paxos::acceptor) else { return Ok(()) };
    let Some(past) = ghost.acceptor(node) else { return Ok(()) };

    let name = changed_name(witness);
    let cluster = witness.cluster();
    let show = |n: Option<Ballot>| n.map_or(tr!("nothing").to_string(), |n| n.shown(cluster));

    if now.promised < past.promised {
        return Err(tr!(
            "{name}'s promised number decreased from {before} to {now}.",
            name,
            before = show(past.promised),
            now = show(now.promised)
        ));
    }

    let accepted = now.accepted.as_ref().map(|vote| vote.n);
    if accepted > now.promised {
        return Err(tr!(
            "{name} has accepted proposal {accepted}, which is higher than the number it has promised ({show}).",
            name,
            accepted = show(accepted),
            show = show(now.promised)
        ));
    }
    Ok(())
}

fn one_value_a_ballot(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;
    let Some(vote) = &change.proposal else { return Ok(()) };
    match ghost.values_of(vote.n).next() {
        Some(value) if *value != vote.value => {
            let vote = vote.shown(witness.cluster());
            Err(tr!(
                "{vote} is proposed, but {value} was already proposed with the same number.",
                vote,
                value
            ))
        }
        _ => Ok(()),
    }
}

fn p2b(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;
    let cluster = witness.cluster();
    let wrong = |proposed: &Vote, chosen: &Vote| {
        let proposed = proposed.shown(cluster);
        let chosen = chosen.shown(cluster);
        Err(tr!(
            "{chosen} is chosen, but the higher-numbered proposal {proposed} has a different value.",
            chosen,
            proposed
        ))
    };

    // A new proposal must match every lower-numbered proposal that is chosen.
    if let Some(vote) = &change.proposal
        && let Some(chosen) = ghost.chosen_against(vote)
    {
        return wrong(vote, chosen);
    }

    // A proposal can also become chosen after a higher-numbered one was made.
    for chosen in &change.chosen {
        let later = ghost.proposals().iter().rev().take_while(|(n, _)| **n > chosen.n);
        for (n, value) in later {
            if *value != chosen.value {
                return wrong(&Vote { n: *n, value: value.clone() }, chosen);
            }
        }
    }
    Ok(())
}

/// ShowsSafeAt of Voting.tla, for the proposal that was just made.
fn p2c(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;
    let Some(vote) =
        change.proposal.as_ref().filter(|vote| !ghost.proposals().contains_key(&vote.n))
    else {
        return Ok(());
    };

    let cluster = witness.cluster();
    let has_promised = |node: &NodeId| promised_on_disk(witness, *node) >= Some(vote.n);
    let promisers: Vec<NodeId> = acceptors(cluster).filter(has_promised).collect();

    // These acceptors have accepted nothing between c and n or, if there is no c, nothing below n.
    let silent_since = |c: Option<Ballot>| {
        promisers.iter().filter(move |node| ghost.highest_vote_below(**node, vote.n) <= c)
    };
    let is_quorum = |count: usize| count >= election_quorum(cluster);

    // Any value is allowed if a quorum has nothing to report.
    if is_quorum(silent_since(None).count()) {
        return Ok(());
    }

    // Otherwise, the value must be the highest-numbered report of some quorum. If an acceptor voted
    // in c and not since, then c is its highest vote, so only each highest vote is tried.
    let reports_value = |node: &NodeId| {
        ghost.highest_vote_below(*node, vote.n).is_some_and(|c| {
            ghost.values_of(c).any(|value| *value == vote.value)
                && ghost.has_voted(*node, c, &vote.value)
                && is_quorum(silent_since(Some(c)).count())
        })
    };
    if promisers.iter().any(reports_value) {
        return Ok(());
    }

    Err(tr!(
        "{vote} is proposed, but no majority of acceptors has made promises that allow this proposal.",
        vote = vote.shown(cluster)
    ))
}

fn votes_safe(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;
    let cluster = witness.cluster();
    for vote in &change.votes {
        let name = changed_name(witness);
        let shown = || vote.shown(cluster);

        if !ghost.values_of(vote.n).any(|value| *value == vote.value) {
            return Err(tr!(
                "{name} accepts {shown}, which was never proposed.",
                name,
                shown = shown()
            ));
        }

        // This is the negation of NoneOtherChoosableAt in Voting.tla.
        let is_choosable = |(c, value): &(&Ballot, &Command)| {
            let is_settled = |node: &NodeId| {
                ghost.has_voted(*node, **c, &vote.value)
                    || has_passed(ghost, witness, *node, **c, value)
            };
            acceptors(cluster).filter(is_settled).count() < blocking_quorum(cluster)
        };
        let mut open = ghost.open.clone();
        open.follow_promise(ghost.proposals(), witness);
        if let Some((c, value)) = open.rivals_of(vote).filter(is_choosable).min_by_key(|(c, _)| **c)
        {
            return Err(tr!(
                "{name} accepts {shown}, but {value} can still be chosen in proposal {c}.",
                name,
                shown = shown(),
                value,
                c = c.shown(cluster)
            ));
        }
    }
    Ok(())
}

fn honest_promise(change: &Change) -> Verdict {
    let Change { ghost, witness, .. } = *change;
    let Some(node) = witness.node(witness.changed()) else { return Ok(()) };
    let Some(proposer) = node.proposer() else { return Ok(()) };
    let Some(n) = proposer.n else { return Ok(()) };
    let Some(promises) = proposer.promises() else { return Ok(()) };

    let cluster = witness.cluster();
    for (acceptor, report) in promises.reports.iter().filter(|it| cluster.is_honest(*it.0)) {
        let name = cluster.name(*acceptor);

        let reported = report.as_ref().map(|vote| vote.n);
        let accepted = ghost.highest_vote_below(*acceptor, n);
        if reported != accepted {
            let show =
                |n: Option<Ballot>| n.map_or(tr!("nothing").to_string(), |n| n.shown(cluster));
            return Err(tr!(
                "{name}'s promise for {n} reported {reported}, but {name} has accepted {accepted}.",
                name,
                n = n.shown(cluster),
                reported = show(reported),
                accepted = show(accepted)
            ));
        }

        let Some(disk) = witness.disk(*acceptor).acceptor() else { continue };
        if disk.promised < Some(n) {
            return Err(tr!(
                "{name} promised {n}, but that promise is not on its disk.",
                name,
                n = n.shown(cluster)
            ));
        }
    }
    Ok(())
}
