//! What has become of a transaction: its decision, and the participants that have to wait for it.

use super::change::Change;
use super::claim::{Because, Claim, OfEntry, OfNode};
use super::finding::{Finding, Weight};
use super::{calls, elections};
use crate::explain::stall::WaitSubject;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::outcome::{Decision, Outcome};
use quorarium_engine::protocol::transaction::Status;
use quorarium_engine::sim::world::World;

pub(super) fn findings(change: &Change) -> Vec<Finding> {
    let mut all = Vec::from_iter(change.outcomes().iter().map(|outcome| finding(change, outcome)));

    // If the decision itself is no news, the headline goes to the participant that has only now learned it.
    if !all.iter().any(|finding| {
        finding.is_news() && matches!(finding.claim, Claim::Declared(Outcome::Transaction { .. }))
    }) {
        let place = all.iter().take_while(|finding| finding.is_news()).count();
        all.splice(place..place, late_learner(change));
    }
    all.extend(calls::results(change, |_| true));
    all
}

fn finding(change: &Change, outcome: &Outcome) -> Finding {
    let step = change.first_seen(|seen| seen == outcome);
    let weight = if step.is_some() { Weight::Essential } else { Weight::Subject };
    let finding = Finding { step, ..Finding::new(outcome.clone(), weight) };

    match (outcome, step) {
        (Outcome::Blocked(nodes), _) => {
            let mut asking = change.decisions(Decision::Blocking, change.end());
            let decided = asking.find(|cited| cited.node.is_some_and(|node| nodes.contains(node)));
            Finding {
                decided,
                weight: Weight::Essential,
                ..finding.because(Some(OfEntry::VotedYes)).waiting(WaitSubject::Cluster)
            }
        }
        (Outcome::Transaction { commits }, Some(step)) => {
            // Any node can abort, so the reason has to say which one has.
            let told = if *commits { Because::Rule } else { Because::Step };
            finding
                .explained(elections::inherited(change, step))
                .explained(change.reason_among(change.decisions(Decision::Transaction, step), told))
        }
        (Outcome::Transaction { .. }, None) => {
            let decided = change.decisions(Decision::Transaction, change.first_decided()).next();
            Finding { decided, ..finding.because(Some(OfEntry::Final)) }
        }
        _ => Finding { weight: Weight::Subject, step: None, ..finding },
    }
}

impl Change<'_> {
    /// The step in which some node first had the decision on the transaction.
    fn first_decided(&self) -> u64 {
        let is_decided = |world: &World| {
            world.outcomes().iter().any(|outcome| matches!(outcome, Outcome::Transaction { .. }))
        };
        self.session.history().last_became_true(self.span.from, &is_decided).unwrap_or_default()
    }
}

/// The participants that learn a decision which was made before the reader acted.
fn late_learner(change: &Change) -> Option<Finding> {
    let status = |world: &World, node| {
        let view = world.node_view(node).or_else(|| world.disk_view(node))?;
        Some(view.transaction?.participant?.status)
    };
    let (before, world) = (&change.before, change.after);
    let is_free =
        |world: &World, node| status(world, node).is_some_and(|status| !status.holds_lock());
    let has_learned = |node: &NodeId| {
        status(before, *node).is_some_and(Status::holds_lock) && is_free(world, *node)
    };
    let all: NodeSet = before.cluster().nodes().filter(has_learned).collect();
    let node = all.iter().next()?;

    // The first node that has told the decision explains more than the participant's own step.
    let step = change.when(|world| is_free(world, node));
    let told = change.new_decisions(Decision::Announcement, step).last();
    let own = [Decision::Learning, Decision::Transaction]
        .into_iter()
        .flat_map(|kind| change.new_decisions(kind, step));
    let reason = change.reason_among(
        told.into_iter().chain(own.filter(|cited| cited.node == Some(node))),
        Because::Step,
    );

    let claim = Claim::Node(
        node,
        OfNode::Learns { commits: status(world, node)? == Status::Committed, all },
    );
    Some(Finding::essential(claim).explained(reason).at(step))
}
