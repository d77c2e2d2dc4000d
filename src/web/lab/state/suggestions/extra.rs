//! The fifth button of lessons, exercises and embeds. It does whatever the run is waiting for: a delivery, a retry, a timeout or
//! the next action on a lock. Otherwise an embed offers the protocol's main action in its place.

use super::{Suggestion, main_action};
use crate::web::icons;
use crate::web::lab::state::LabState;
use quorarium_core::scenario::statement::RECIPE;
use quorarium_core::scene::{MessageEnd, MessageScene, NodeScene, Scene};
use quorarium_core::services::recipe::Lock;
use quorarium_engine::protocol::cluster::ClientId;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::sim::client::Client;
use quorarium_engine::translation::{lookup, tr};

/// How long a client may wait for a follower, which might be forwarding the request, before a retry is suggested.
const PATIENCE: Micros = Micros::from_millis(100);

/// The button. Its verb is empty while the run is not waiting for anything.
pub(super) fn button(state: &LabState) -> Suggestion {
    let scene = &*state.run.shown.scene;
    // Any ZooKeeper client could request a lock, but a lesson offers that only if it is about locks.
    let is_about_locks = state.sharing.is_embedded
        || scene.recipes().is_some_and(|view| view.lock.is_some())
        || state.offer.asked_for.as_ref().is_some_and(|request| request.starts_with(RECIPE));
    let button = (messages(scene).or_else(|| deliver(scene)).or_else(|| retry(state)))
        .or_else(|| time_out(scene))
        .or_else(|| lock(scene).filter(|_| is_about_locks))
        .or_else(|| main_action::button(state).filter(|_| state.sharing.is_embedded));
    Suggestion {
        opens: "messages",
        ..button.unwrap_or_else(|| Suggestion::unavailable("", "", "", ""))
    }
}

/// The action that moves a run on if its messages or timers wait for the reader.
pub fn manual_step(scene: &Scene) -> Option<String> {
    deliver(scene).or_else(|| time_out(scene))?.action.ok()
}

/// Suggests delivering the first message that is not held, if messages are delivered manually.
fn deliver(scene: &Scene) -> Option<Suggestion> {
    let MessageScene { number, kind, from, to, .. } =
        scene.messages.iter().find(|it| scene.network_manual && !it.is_held)?;
    let target = format!("{kind} {} → {}", scene.name_of(from), scene.name_of(to));
    Some(Suggestion::new(icons::DELIVER, tr!("Deliver"), target, format!("do deliver #{number}")))
}

/// Offers the list of messages, if several are waiting to be delivered manually.
fn messages(scene: &Scene) -> Option<Suggestion> {
    let count = Some(scene.messages.len()).filter(|count| scene.network_manual && *count > 1)?;
    let target = tr!("{count} messages…", count);
    Some(Suggestion::new(icons::DELIVER, tr!("Deliver"), target, "sheet messages"))
}

/// Suggests firing the earliest timer, if timers are manual and no message can arrive.
fn time_out(scene: &Scene) -> Option<Suggestion> {
    let waits = scene.timers_manual && scene.messages.iter().all(|it| it.is_held);
    let nodes = scene.nodes.iter().filter(|node| node.up && !node.paused && waits);
    let timers = nodes.flat_map(|node| node.timers.iter().map(move |timer| (&node.name, timer)));
    let (name, earliest) = timers.min_by_key(|(_, timer)| timer.due)?;
    let timer = earliest.name;

    let (verb, target) = match earliest.kind {
        TimerKind::Heartbeat => (tr!("Send"), tr!("{name}'s heartbeat", name)),
        _ => (tr!("Trigger"), tr!("{name}'s {timer} timeout", name, timer = lookup(timer))),
    };
    Some(Suggestion::new(icons::BOLT, verb, target, format!("do timeout {name} {timer}")))
}

/// Suggests a retry for a client that is waiting for a reply that is unlikely to come.
fn retry(state: &LabState) -> Option<Suggestion> {
    let (session, scene) = (state.run.session(), &*state.run.shown.scene);
    let world = session.world();
    let is_stuck = |(id, client): &(ClientId, &Client)| {
        if client.heard.is_some() || client.retry.is_some() {
            return false;
        }
        let Some(sent) = session.record(client.sent_in) else { return false };
        let me = MessageEnd::Client(id.to_string());
        let is_in_flight = scene.messages.iter().any(|it| it.from == me || it.to == me);
        if (world.protocol().refusals().retried_writes.is_some() && !client.operation.is_read())
            || scene.has_transaction()
        {
            return false;
        }
        let can_retry = (scene.has_leaders() && world.leader().is_some())
            || (!scene.needs_leader() && scene.nodes[client.target.index()].up);
        // A node forgets its pending requests when it crashes or steps down, and a redirected client sends nothing by itself.
        let is_forgotten = world.status(client.target).is_none_or(|status| {
            let has_waited = scene.now.saturating_sub(sent.time) >= PATIENCE;
            let has_moved_on = status.epoch.number != u64::from(sent.epoch) && scene.has_leaders();
            sent.node != client.target.0 || has_moved_on || (!status.leads && has_waited)
        });
        can_retry && !is_in_flight && is_forgotten
    };
    let (name, _) = world.clients().iter().filter(|_| scene.service.is_none()).find(is_stuck)?;
    Some(Suggestion::new(icons::RESET, tr!("Retry"), name.to_string(), format!("do retry {name}")))
}

/// Suggests the next action in a lock demo: request the lock while at least three clients are idle, or else release it.
pub(super) fn lock(scene: &Scene) -> Option<Suggestion> {
    let view = scene
        .recipes()
        .filter(|view| view.lock.is_some() || view.columns.iter().all(|it| it.program.is_none()))?;
    let is_idle = |(place, node): &(usize, &NodeScene)| {
        node.up
            && node.program.is_some()
            && scene.accepts_requests(node)
            && view.column(*place).is_none_or(|it| it.program.is_none())
    };
    let idle: Vec<_> = scene.nodes.iter().enumerate().filter(is_idle).collect();
    if let [(_, NodeScene { name, .. }), _, _, ..] = idle[..] {
        return Some(Suggestion::new(
            icons::CLIENT,
            tr!("Request"),
            tr!("lock for {name}", name),
            format!("do recipe {name} {}", view.asks),
        ));
    }
    let name =
        &scene.nodes[view.columns.iter().find(|it| it.lock == Lock::Held)?.client.index()].name;
    Some(Suggestion::new(
        icons::CROSS,
        tr!("Release"),
        tr!("{name}'s lock", name),
        format!("do recipe {name} release"),
    ))
}
