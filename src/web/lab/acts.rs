//! Suggests up to three actions that the reader is most likely to want in the current state.

use super::state::LabState;
use crate::language::tr;
use crate::protocol::command::written;
use crate::protocol::inspect::Glyph;
use crate::protocol::profile::Workload;
use crate::services::recipe::Lock;
use crate::session::scene::{MessageScene, NodeScene, Scene};
use crate::web::widgets::icon::{self, icon};
use yew::prelude::*;

const MOST: usize = 3;

/// A suggested action: its icon, its label and its `data-do` text.
type Act = (&'static str, String, String);

/// Draws a button for each suggested action.
pub fn acts(state: &LabState) -> Html {
    let scene = &state.run.shown.scene;
    let all = [
        deliver(scene),
        time_out(scene),
        restart(scene),
        lock(scene),
        write(scene, &state.next_command()),
        crash(scene),
    ];
    all.into_iter()
        .flatten()
        .take(MOST)
        .map(|(data, label, action)| {
            html! {
                <button type="button" class="btn" data-do={action}>{ icon(data) }<span>{ label }</span></button>
            }
        })
        .collect()
}

/// Suggests delivering the first message, if messages are delivered manually.
fn deliver(scene: &Scene) -> Option<Act> {
    let MessageScene { number, from, to, .. } =
        scene.messages.first().filter(|_| scene.network_manual)?;
    let label = tr!("Deliver {from} → {to}", from = scene.name_of(from), to = scene.name_of(to));
    Some((icon::DELIVER, label, format!("do deliver #{number}")))
}

/// Suggests firing the earliest timer, if timers are manual and no message is in flight.
fn time_out(scene: &Scene) -> Option<Act> {
    let waits = scene.timers_manual && scene.messages.is_empty();
    let timers =
        scene.nodes.iter().filter(|node| node.up && waits).flat_map(|node| {
            node.timers.iter().map(move |timer| (timer.due, &node.name, timer.name))
        });
    let (_, name, timer) = timers.min_by_key(|(due, ..)| *due)?;
    Some((
        icon::BOLT,
        super::timer::label_with_node(name, timer),
        format!("do timeout {name} {timer}"),
    ))
}

/// Suggests sending a client request or proposing a value.
fn write(scene: &Scene, command: &str) -> Option<Act> {
    if matches!(scene.workload, Workload::Proposals(_)) {
        return Some((
            icon::CLIENT,
            scene.request_label().to_string(),
            "sheet request".to_string(),
        ));
    }
    if let Some(place) = scene.kubectl() {
        return Some((icon::CLIENT, "kubectl".to_string(), format!("ask {place}")));
    }
    if scene.service.is_some() {
        return Some((
            icon::CLIENT,
            scene.request_label().to_string(),
            "sheet request".to_string(),
        ));
    }
    let nobody_leads = !scene.roles.iter().any(|(glyph, _)| *glyph == Glyph::Hexagon);
    let to = scene.leader().map(|place| &scene.nodes[place]);
    let to = to.or_else(|| scene.nodes.iter().find(|node| node.up && nobody_leads))?;
    let label = match command.strip_prefix("get ") {
        Some(key) => tr!("Read {key}", key),
        None => tr!("Write {command}", command = written(command)),
    };
    Some((icon::CLIENT, label, format!("do request {command} to {}", to.name)))
}

/// Suggests the next action in a lock demo: resume a paused node, request the lock while at least three clients are idle,
/// or release the lock.
fn lock(scene: &Scene) -> Option<Act> {
    let view = scene
        .recipes()
        .filter(|view| view.lock.is_some() || view.columns.iter().all(|it| it.program.is_none()))?;
    if let Some(NodeScene { name, .. }) = scene.nodes.iter().find(|node| node.paused) {
        return Some((icon::PLAY, tr!("Resume {name}", name), format!("do resume {name}")));
    }
    let is_idle = |(place, node): &(usize, &NodeScene)| {
        node.up
            && node.program.is_some()
            && scene.accepts_requests(node)
            && view.column(*place).is_none_or(|it| it.program.is_none())
    };
    let idle: Vec<_> = scene.nodes.iter().enumerate().filter(is_idle).collect();
    if let [(_, NodeScene { name, .. }), _, _, ..] = idle[..] {
        return Some((
            icon::CLIENT,
            tr!("Request lock for {name}", name),
            format!("do recipe {name} {}", view.asks),
        ));
    }
    let name =
        &scene.nodes[view.columns.iter().find(|it| it.lock == Lock::Held)?.client.index()].name;
    Some((icon::CROSS, tr!("Release {name}'s lock", name), format!("do recipe {name} release")))
}

fn restart(scene: &Scene) -> Option<Act> {
    let name = &scene.nodes.iter().find(|node| !node.up)?.name;
    Some((icon::RESET, tr!("Restart {name}", name), format!("do restart {name}")))
}

/// Suggests crashing a running node, preferably a leader or a candidate.
fn crash(scene: &Scene) -> Option<Act> {
    let rank = |node: &&NodeScene| match node.view.as_ref()?.glyph {
        Glyph::Hexagon => Some(0),
        Glyph::Diamond => Some(1),
        Glyph::Square => Some(2),
        _ => Some(3),
    };
    let running = scene.nodes.iter().filter(|node| node.up);
    let name = &running.min_by_key(rank)?.name;
    Some((icon::POWER, tr!("Crash {name}", name), format!("do crash {name}")))
}
