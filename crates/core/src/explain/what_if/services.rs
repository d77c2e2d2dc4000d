//! What the users of a service see: pods, keys, watches and what they have read. Locks and sessions have modules of their own.

use super::change::Change;
use super::claim::{Because, Cited, Claim, OfClients, OfEntry, OfNode, OfService};
use super::elections::{self, Election};
use super::finding::{Finding, Weight};
use super::progress::{can_decide, stall};
use super::{calls, locks, sessions};
use crate::explain::stall::WaitSubject;
use crate::explain::stall::wait::{Wait, client_at};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};

use quorarium_engine::protocol::outcome::{Component, Decision, Outcome, Pods, Trouble};
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::event::EventKind;

pub(super) fn findings(change: &Change) -> Vec<Finding> {
    let mut all = ended_watches(change);
    for outcome in change.outcomes() {
        match outcome {
            Outcome::Lock(lock) => all.extend(locks::findings(change, *lock)),
            Outcome::Key { .. } | Outcome::StaleCopies(_) if !has_keys(change) => {}
            // Of the keys that have stayed the same, the one that was written last stands for all.
            Outcome::Key { .. }
                if change.sightings[0].outcomes.contains(outcome)
                    && all.iter().any(is_about_a_key) => {}
            _ => all.extend(finding(change, outcome)),
        }
    }
    all.extend(deleted_keys(change));
    if !change.after.load().is_on() {
        all.extend(calls::results(change, |_| true));
    }
    all.extend(sessions::replaced(change));

    // The news comes first, but the subject comes before what has only happened around it. Nothing surprises a reader as much as
    // a write that has taken effect despite an error, unless something is stuck.
    let is_stuck = all.iter().any(|finding| finding.wait.is_some());
    let is_surprise = |finding: &Finding| {
        !is_stuck && matches!(finding.claim, Claim::Call { is_committed: Some(true), .. })
    };
    all.sort_by_key(|finding| (!is_surprise(finding), finding.weight > Weight::Essential));
    all.extend(sessions::expiries(change, &all));
    all.extend(sessions::reconnected(change, &all));
    touched_program(change, &mut all);
    all
}

/// False if the keys were out of view when the reader acted, or if the servers may disagree on what is committed.
fn has_keys(change: &Change) -> bool {
    let is_recipe = |outcome: &Outcome| matches!(outcome, Outcome::Lock(_) | Outcome::Knows { .. });
    change.after.breaches().is_empty() && !change.sightings[0].outcomes.iter().any(is_recipe)
}

fn is_about_a_key(finding: &Finding) -> bool {
    matches!(finding.claim, Claim::Declared(Outcome::Key { .. }))
}

fn finding(change: &Change, outcome: &Outcome) -> Option<Finding> {
    let step = change.first_seen(|seen| is_same(seen, outcome));
    let weight = if step.is_some() { Weight::Essential } else { Weight::Subject };
    let finding = Finding { step, ..Finding::new(outcome.clone(), weight) };
    let until = step.unwrap_or(change.span.from);

    Some(match *outcome {
        Outcome::Pods(pods) => of_pods(change, pods, finding),
        Outcome::Key { .. } if let Some(step) = step => finding.explained(commit_in(change, step)),
        Outcome::Key { .. } => finding.explained(survival(change)),
        Outcome::Watch { client, server, events } if let Some(step) = step => {
            of_watch(change, [client, server], events, step, finding)
        }
        Outcome::Watch { .. } => finding,
        Outcome::Knows { client, .. } => {
            let mut earlier = change.consequences().rev().filter(|noticed| noticed.step <= until);
            let expiry = earlier.find_map(|noticed| sessions::expiry_in(change, noticed.step));
            let event = change.reason_among(
                change.new_decisions(Decision::Watch, until).filter(|_| expiry.is_none()),
                Because::Step,
            );
            finding.explained(expiry).explained(event).because(
                sessions::has_moved(change, client).then_some(OfClients::SharedSession(client)),
            )
        }
        Outcome::StaleCopies(all) => {
            // A server that has only just been added has no copy yet, and serves no reads.
            let has_copy = |server: &NodeId| change.after.last_committed(*server) > Some(0);
            let servers = all.iter().filter(has_copy).collect::<NodeSet>() & change.after.voters();
            if servers.is_empty() {
                return None;
            }
            let reason = servers.iter().find_map(|server| change.unreachable(server));
            Finding::new(Outcome::StaleCopies(servers), weight).because(reason)
        }
        Outcome::Trouble(Trouble::StarvedWatch { client, .. }) => {
            finding.waiting(WaitSubject::Node(client.index()))
        }
        Outcome::Trouble(_) => {
            Finding { weight: Weight::Subject, step: None, ..finding.waiting(WaitSubject::Cluster) }
        }
        _ => return None,
    })
}

/// True if a user could not tell two outcomes apart. The state of a machine without pods is only a reason.
fn is_same(one: &Outcome, other: &Outcome) -> bool {
    let seen = |pods: &Pods| (pods.running, pods.desired, pods.hosts);
    match (one, other) {
        (Outcome::Pods(one), Outcome::Pods(other)) => seen(one) == seen(other),
        _ => one == other,
    }
}

/// A watch that has delivered events, or else has moved to another server.
fn of_watch(
    change: &Change,
    [client, server]: [NodeId; 2],
    events: usize,
    step: u64,
    moved: Finding,
) -> Finding {
    let mut was_behind = false;
    let earlier = change.sightings[0].outcomes.iter().find_map(|outcome| match *outcome {
        Outcome::Watch { client: own, events, .. } if own == client => Some(events),
        Outcome::Trouble(Trouble::StarvedWatch { client: own, is_behind, .. }) if own == client => {
            was_behind = is_behind;
            None
        }
        _ => None,
    });

    let latest = change.new_decisions(Decision::Watch, step);
    if was_behind {
        let decided = latest.take(1).next();
        let finding = Finding::essential(OfService::WatchFired { client, were_overdue: true });
        return Finding { decided, ..finding.because(Some(OfClients::CaughtUp(server))).at(step) };
    }
    if earlier.is_some_and(|earlier| earlier < events) {
        let finding = Finding::essential(OfService::WatchFired { client, were_overdue: false });
        return finding.explained(change.reason_among(latest, Because::Step)).at(step);
    }
    if sessions::has_moved(change, client) {
        return moved.because(Some(OfClients::SharedSession(client)));
    }
    moved.explained(
        change.reason_among(latest.filter(|cited| change.is_by(*cited, client)), Because::Rule),
    )
}

/// Why a step has committed a write: a new leader has inherited it, or else a quorum has stored it.
fn commit_in(change: &Change, step: u64) -> Option<(Cited, Because)> {
    let counted = || change.quorum_in(step).map(|(cited, nodes)| (cited, OfEntry::Quorum(nodes)));
    elections::inherited(change, step)
        .or_else(counted)
        .map(|(cited, reason)| (cited, reason.into()))
}

/// Why a new leader has all that was committed.
fn survival(change: &Change) -> Option<(Cited, OfEntry)> {
    let election = Election::since_move(change, change.end())?;
    let last = change.before.decided().into_iter().rfind(|cell| !cell.is_noop())?;
    election.kept(change, &|cell| (cell.index, cell.epoch) == (last.index, last.epoch))
}

fn of_pods(change: &Change, pods: Pods, finding: Finding) -> Finding {
    if pods.running < pods.desired {
        // A list of cut links says less than the component that they have cut off.
        let reason = change.after.task().and_then(|task| stall(change, Wait::Task(task, None)));
        let heals = |reason: &Because| matches!(reason, Because::Stall { remedy, .. } if matches!(remedy[..], [Action::Heal(_), ..]));
        let reason = reason.filter(|reason| halted(change).is_none() || !heals(reason));
        return Finding {
            weight: Weight::Essential,
            ..finding.because(reason).waiting(WaitSubject::Cluster)
        };
    }

    let Some(step) = finding.step else {
        // The sentence about a halted etcd says this itself.
        let is_in_doubt = match halted(change) {
            Some(component) => component != Component::Store,
            None => change.before.leader() != change.after.leader(),
        };
        return finding.because(is_in_doubt.then_some(OfClients::Kubelets));
    };
    let eviction =
        change.new_decisions(Decision::Eviction, step).next().filter(|_| !pods.evicted.is_empty());
    let reason = OfClients::Evicted {
        nodes: pods.evicted,
        still_run: !(pods.evicted & pods.hosts).is_empty(),
    };
    if let Some(cited) = eviction {
        return finding.explained(Some((cited, reason)));
    }

    let latest = |kind| change.new_decisions(kind, step).next();
    let (start, stop) = (latest(Decision::Start), latest(Decision::Stop));
    let Some(start) = start.filter(|start| stop.is_none_or(|stop| stop.step < start.step)) else {
        return finding.explained(change.reason_among(stop.into_iter(), Because::Step));
    };
    let binding = latest(Decision::Binding);
    let were_unbound = binding.is_some();
    finding.explained(Some((binding.unwrap_or(start), OfClients::Started { were_unbound })))
}

fn halted(change: &Change) -> Option<Component> {
    change.outcomes().iter().find_map(|outcome| match outcome {
        Outcome::Trouble(Trouble::Halted(component)) => Some(*component),
        _ => None,
    })
}

fn deleted_keys(change: &Change) -> Option<Finding> {
    let has_key = |outcomes: &[Outcome], wanted: &str| {
        outcomes
            .iter()
            .any(|outcome| matches!(outcome, Outcome::Key { key, .. } if **key == *wanted))
    };
    let key = change.sightings[0].outcomes.iter().find_map(|outcome| match outcome {
        Outcome::Key { key, .. } if !has_key(change.outcomes(), key) => Some(key),
        _ => None,
    })?;

    // Once a client asks for a lock, the keys are no longer among the outcomes, although they are still there.
    let step = change.sightings.iter().find(|sighting| !has_key(&sighting.outcomes, key))?.step;
    let expiry = sessions::expiry_in(change, step).map(|(cited, reason)| (cited, reason.into()));
    let extension =
        sessions::extension(change).filter(|(cited, _)| expiry.is_some() && cited.step < step);
    let reason = expiry.or_else(|| commit_in(change, step))?;
    Some(
        Finding::essential(OfService::Deleted(key.clone()))
            .explained(Some(reason))
            .explained(extension)
            .at(step),
    )
}

/// The running clients that had a watch, and now get no events.
fn ended_watches(change: &Change) -> Vec<Finding> {
    let watcher = |outcome: &Outcome| match *outcome {
        Outcome::Watch { client, .. } | Outcome::Trouble(Trouble::StarvedWatch { client, .. }) => {
            Some(client)
        }
        _ => None,
    };
    let has_ended = |client: &NodeId| {
        change.after.host(*client).is_awake()
            && !change.outcomes().iter().any(|outcome| watcher(outcome) == Some(*client))
    };
    let finding = |client: NodeId| {
        let mut ends = change.new_decisions(Decision::WatchEnd, change.end());
        let cancelled = ends.find(|cited| change.named(*cited, "client").contains(client));
        let claim = OfService::WatchEnded { client, is_cancelled: cancelled.is_some() };
        let step = cancelled.map_or(change.span.from + 1, |cited| cited.step);
        let finding = Finding::essential(claim)
            .explained(change.reason_among(cancelled.into_iter(), Because::Rule));
        finding.explained(sessions::expiry_of(change, client)).at(step)
    };
    change.sightings[0].outcomes.iter().filter_map(watcher).filter(has_ended).map(finding).collect()
}

/// A client or a component that the reader has restarted, or a client whose crash has left its keys alone.
fn touched_program(change: &Change, all: &mut Vec<Finding>) {
    let world = change.after;
    let is_back =
        |node: &NodeId| world.cluster().program(*node).is_some() && world.status(*node).is_some();
    if let Some(node) = change.touched(EventKind::Restart).iter().find(is_back) {
        all.push(
            Finding::background(Claim::Node(node, OfNode::Restarted)).at(change.span.from + 1),
        );
    }

    let is_gone =
        |node: &NodeId| client_at(world, *node).is_some() && world.status(*node).is_none();
    let crashed =
        change.touched(EventKind::Crash).iter().find(is_gone).filter(|_| can_decide(world));
    if let (Some(client), Some(key)) =
        (crashed, all.iter_mut().find(|finding| is_about_a_key(finding) && !finding.is_news()))
    {
        key.reasons.push(OfClients::Untied(client).into());
    }
}
