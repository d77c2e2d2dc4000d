//! The results of the clients' calls, where those are more than the fates of entries: reads, and all calls of a service or a register.

use super::change::Change;
use super::claim::{Because, Claim, OfEntry};
use super::elections::{self, Election};
use super::finding::Finding;
use super::writes::entries;
use crate::explain::stall::WaitSubject;
use crate::explain::stall::wait::{Wait, has_leaders};
use crate::services::recipe;
use quorarium_engine::protocol::cluster::{ClientId, NodeSet};
use quorarium_engine::protocol::command::{CallId, Operation, Reply};
use quorarium_engine::protocol::outcome::{Decision, Outcome};
use quorarium_engine::sim::client::Client;
use quorarium_engine::sim::world::World;

/// The calls that were pending, or that the reader has sent, among those whose operation `is_wanted`.
pub(super) fn results(change: &Change, is_wanted: impl Fn(&Operation) -> bool) -> Vec<Finding> {
    let (before, world) = (&change.before, change.after);
    let is_open = |(client, state): &(ClientId, &Client)| {
        let earlier =
            before.clients().get(*client).filter(|earlier| earlier.sequence == state.sequence);
        let is_down =
            world.cluster().client(*client).is_some_and(|node| world.status(node).is_none());
        earlier.is_none_or(|earlier| earlier.heard.is_none())
            && !is_down
            && recipe::Command::of(&state.operation).is_none()
            && is_wanted(&state.operation)
            && Some(state.sent_in) != change.span.probe
    };
    world
        .clients()
        .iter()
        .filter(is_open)
        .map(|(client, state)| result(change, client, state))
        .collect()
}

fn result(change: &Change, client: ClientId, state: &Client) -> Finding {
    let world = change.after;
    let reply = state.heard.clone().filter(|reply| !matches!(reply, Reply::NotLeader(_)));
    let wait = Wait::Client(CallId { client, sequence: state.sequence });
    let has_failed = matches!(reply, Some(Reply::Service(_))) && !wait.has_succeeded(world);
    let is_committed = if has_failed { is_committed(change, client, state) } else { None };

    let finding = Finding::essential(Claim::Call { client, reply: reply.clone(), is_committed });
    if reply.is_none() {
        let reason = obstacle(change, client).or_else(|| super::progress::stall(change, wait));
        return finding.because(reason).waiting(WaitSubject::Client(client));
    }

    // The reply may have travelled for a while, and other clients may have had theirs meanwhile.
    let step = change.when(|past| past.clients().get(client) == Some(state));
    let ends: NodeSet = [world.cluster().client(client), world.clients().asked(client)]
        .into_iter()
        .flatten()
        .collect();
    let since_sent =
        |kind| change.decisions(kind, step).take_while(|cited| cited.step >= state.sent_in);
    let replies = since_sent(Decision::Reply).chain(since_sent(Decision::WatchEnd));
    let own = replies.filter(|cited| !(change.named(*cited, "me") & ends).is_empty());

    // A service's result is long enough without the sentence of its step.
    let told = if world.cluster().has_programs() { Because::Rule } else { Because::Step };
    let cited = change.reason_among(own, told);
    if has_failed {
        let label = state.operation.to_string();
        let election = Election::since_move(change, change.end());
        let dropped = election
            .filter(|_| is_committed == Some(false))
            .and_then(|election| election.dropped(change, &|cell| cell.label == label));
        let is_stored = entries(&change.before).any(|(_, cell)| cell.label == label);
        if is_committed == Some(true) {
            let has_pods = |outcome: &Outcome| matches!(outcome, Outcome::Pods(_));
            let commit = if client == ClientId::KUBECTL {
                change.first_seen(has_pods)
            } else {
                let copies = |world: &World| {
                    world.decided().iter().filter(|cell| cell.label == label).count()
                };
                let all = copies(change.after);
                Some(change.when(|world| copies(world) == all))
            };
            let kept = commit.and_then(|commit| elections::inherited(change, commit));
            return finding
                .explained(kept)
                .because(obstacle(change, client))
                .explained(cited)
                .at(step);
        }
        return finding
            .because(obstacle(change, client))
            .explained(dropped.filter(|_| is_stored))
            .explained(cited)
            .at(step);
    }

    let label = state.operation.to_string();
    let counted = || {
        let is_known =
            |world: &_| entries(world).any(|(_, cell)| cell.committed && cell.label == label);
        let (cited, nodes) = is_known(world).then(|| change.quorum_in(change.when(is_known)))??;
        Some((cited, OfEntry::Quorum(nodes).into()))
    };
    finding.explained(cited.or_else(counted)).at(step)
}

/// An error does not tell a service's client whether its write has taken effect, but the log does. Returns `None` if no log has had it.
fn is_committed(change: &Change, client: ClientId, state: &Client) -> Option<bool> {
    let label = state.operation.to_string();
    let sent = change.session.history().world_at(state.sent_in);

    // kubectl's write has another name in the log, but the first Deployment is easy to see.
    let has_pods =
        |outcomes: &[Outcome]| outcomes.iter().any(|outcome| matches!(outcome, Outcome::Pods(_)));
    if client == ClientId::KUBECTL && !state.operation.is_read() && !has_pods(&sent.outcomes()) {
        return Some(has_pods(change.outcomes()));
    }

    let earlier = sent.decided().len();
    if change.after.decided().iter().skip(earlier).any(|cell| cell.label == label) {
        return Some(true);
    }
    entries(&change.before)
        .chain(entries(change.after))
        .any(|(_, cell)| cell.label == label)
        .then_some(false)
}

/// What is wrong with the server that a client has asked.
fn obstacle(change: &Change, client: ClientId) -> Option<Because> {
    let world = change.after;
    let node = world.clients().asked(client)?;
    if !world.voters().contains(node) && world.status(node).is_some() {
        // A component passes the call on, so it has ended with the leader of that time.
        return change.unreachable(change.before.leader()?);
    }
    if world.status(node).is_none() {
        return Some(Because::ServerDown { client, node });
    }
    change.unreachable(node).filter(|_| has_leaders(world))
}
