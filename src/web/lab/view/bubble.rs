//! Draws the bubble of an object: one sentence, the obvious actions, and the way to its variables.

use super::tags::icon_of;
use crate::web::lab::state::LabState;
use crate::web::widgets::icon::{self, icon};
use quorarium_core::language::{displayed, tr};
use quorarium_core::lesson::Control;
use quorarium_core::protocol::cluster::{ClientId, NodeId};
use quorarium_core::protocol::inspect::LogCell;
use quorarium_core::protocol::timers::{TimerKind, TimerSpec};
use quorarium_core::render::description::Description;
use quorarium_core::render::node::role_name;
use quorarium_core::render::target::Target;
use quorarium_core::scenario::picture_parts::Part;
use quorarium_core::session::moves::Move;
use quorarium_core::session::scene::NodeScene;
use quorarium_core::session::why_not::Writer;
use yew::prelude::*;

struct Button {
    control: Control,
    icon: &'static str,
    label: String,
    statement: String,
}

fn button(control: Control, icon: &'static str, label: &str, statement: String) -> Button {
    Button { control, icon, label: label.to_string(), statement }
}

/// `picture` says what the reader has been taught. Returns `None` if the object is gone.
pub fn bubble(state: &LabState, picture: &Description, target: Target) -> Option<Html> {
    let _names = state.run.session().use_display_names();
    let (sentence, mut buttons) = match target {
        Target::Node(place) => {
            let node = state.run.node(place)?;
            (describe(node, picture), of_node(state, picture, place, node))
        }
        Target::Message(number) => of_message(state, number)?,
        Target::Link(from, to) => of_link(state, from, to)?,
        Target::Client(place) => of_client(state, place)?,
        _ => return None,
    };
    buttons.retain(|button| !state.hands_on.withheld.contains(&button.control));

    let draw = |button: Button| {
        html! { <button type="button" class="btn" data-do={format!("do {}", button.statement)}>{ icon(button.icon) }{ button.label }</button> }
    };
    Some(html! {
        <div class="pinned bubble" role="dialog" aria-labelledby="bubble-says">
            <p id="bubble-says">{ sentence }</p>
            <div class="bubble-acts">{ for buttons.into_iter().map(draw) }</div>
            <button type="button" class="all-variables" data-do="panel target">{ tr!("All variables") }{ icon(icon::RIGHT) }</button>
        </div>
    })
}

/// Says no more about a node than the picture does.
fn describe(node: &NodeScene, picture: &Description) -> String {
    let (name, role) = (&node.name, role_name(node));
    let has_log = node.has_log && node.part.is_none() && picture.shows(Part::Logs);

    // A picture may leave out no-ops and compacted entries, and the number must not contradict it.
    let log = node.view.as_ref().map(|view| &view.log).filter(|_| has_log);
    let is_plain = |log: &&Vec<LogCell>| {
        (1..).zip(*log).all(|(index, cell)| cell.index == index && !cell.is_noop())
    };

    match log.filter(is_plain).map_or(0, Vec::len) {
        _ if !node.up => tr!("{name} has crashed.", name),
        _ if node.paused => tr!("{name} is paused.", name),
        _ if !picture.shows(Part::Roles) => tr!("{name} is running.", name),
        0 => tr!("{name}'s role is {role}.", name, role),
        1 => tr!("{name}'s role is {role}, and its log has 1 entry.", name, role),
        count => {
            tr!("{name}'s role is {role}, and its log has {count} entries.", name, role, count)
        }
    }
}

fn of_node(state: &LabState, picture: &Description, place: usize, node: &NodeScene) -> Vec<Button> {
    let (scene, name, id) = (&state.run.shown.scene, &node.name, NodeId(place as u8));
    let power = match node.up {
        true => button(Control::Crash, icon::POWER, tr!("Crash"), format!("crash {name}")),
        false => button(Control::Heal, icon::POWER, tr!("Restart"), format!("restart {name}")),
    };

    // A node at the edge of a partition can still be cut off from its own side. One that has lost half of its links can
    // be reconnected too.
    let cluster = state.run.session().world().cluster();
    let peers = cluster.others(id).filter(|peer| cluster.are_linked(id, *peer));
    let (cut, whole): (Vec<_>, Vec<_>) =
        peers.partition(|peer| scene.cuts.contains(&(place, peer.index())));

    let proposal = (node.up && scene.proposers().contains(&place)).then(|| {
        let is_own =
            |action: &Move| matches!(action, Move::Propose { proposer, .. } if *proposer == id);
        let usual = state.run.session().next_proposal(id, state.asked_for.as_deref()).to_string();
        invited(state, is_own)
            .unwrap_or_else(|| button(Control::Request, icon::PEN, tr!("Propose"), usual))
    });
    let mut buttons = Vec::from_iter(proposal);
    if node.up && picture.shows(Part::Logs) && state.hands_on.withheld.is_empty() {
        buttons.extend(write(state, Writer { to: Some(id), ..Writer::default() }));
    }
    buttons.push(power);
    if !whole.is_empty() {
        buttons.push(button(
            Control::Partition,
            icon::SCISSORS,
            tr!("Cut off"),
            format!("isolate {name}"),
        ));
    }
    if cut.len() >= whole.len().max(1) {
        buttons.push(button(Control::Heal, icon::HEAL, tr!("Reconnect"), format!("heal {name}-*")));
    }
    buttons.extend(timeout(state, id));
    buttons
}

/// The button that fires the timer with which a node gives up waiting.
fn timeout(state: &LabState, node: NodeId) -> Option<Button> {
    let world = state.run.session().world();
    let leads = world.status(node)?.leads;
    if state.hands_on.hides_timers || leads || world.cluster().program(node).is_some() {
        return None;
    }

    let gives_up = |spec: &TimerSpec| {
        spec.watches_leader
            || spec.kind == TimerKind::Election
            || (spec.kind == TimerKind::Timeout && spec.label.is_none())
    };
    let armed = (0..world.protocol().timer_count())
        .filter(|timer| world.host(node).timers[*timer].is_some());
    let spec = armed
        .map(|timer| world.protocol().profile().timer(world.protocol().timer(timer).name))
        .find(gives_up)?;
    let statement = format!("timeout {} {}", world.cluster().name(node), spec.name);
    Some(button(Control::Suggested, icon_of(&Move::Timeout(node)), tr!("Time out"), statement))
}

/// The button that sends the lesson's next request.
fn write(state: &LabState, writer: Writer) -> Option<Button> {
    let asked = state.asked_for.as_deref();
    let is_read = asked.is_some_and(|command| command.starts_with("get "));
    let request =
        state.run.session().next_write(Writer { is_exact: !state.is_example, ..writer }, asked)?;
    let verb = if is_read { tr!("Read") } else { tr!("Write") };
    Some(button(Control::Request, icon::PEN, verb, request.to_string()))
}

fn of_client(state: &LabState, place: usize) -> Option<(String, Vec<Button>)> {
    let client = state.run.shown.scene.clients.get(place)?;
    let sentence = match client.heard {
        Some(_) => tr!("{name} is a client, and has a reply.", name = &client.name),
        None => tr!("{name} is a client, and is waiting for a reply.", name = &client.name),
    };

    let is_own = |action: &Move| matches!(action, Move::Request { client: sender, .. } if sender.to_string() == client.name);
    let id = client.name.strip_prefix('c').and_then(|number| number.parse().ok()).map(ClientId);
    let usual = write(state, Writer { client: id, ..Writer::default() });
    Some((sentence, Vec::from_iter(invited(state, is_own).or(usual))))
}

/// The button for the stop's own request, so that the bubble does not offer another one beside it.
fn invited(state: &LabState, is_own: impl Fn(&Move) -> bool) -> Option<Button> {
    let invited = state.hands_on.invited.as_ref().filter(|invited| is_own(&invited.action))?;
    Some(button(
        Control::Request,
        icon_of(&invited.action),
        &invited.label,
        invited.statement.clone(),
    ))
}

fn of_message(state: &LabState, number: u64) -> Option<(String, Vec<Button>)> {
    let scene = &state.run.shown.scene;
    let message = scene.messages.iter().find(|message| message.number == number)?;
    let [from, to] = [&message.from, &message.to].map(|end| displayed(scene.name_of(end)));

    let buttons = vec![
        button(Control::Suggested, icon::DELIVER, tr!("Deliver"), format!("deliver #{number}")),
        button(Control::Suggested, icon::CROSS, tr!("Drop"), format!("drop #{number}")),
    ];
    Some((tr!("This message is in flight from {from} to {to}.", from, to), buttons))
}

fn of_link(state: &LabState, one: usize, other: usize) -> Option<(String, Vec<Button>)> {
    let (from, to) = (&state.run.node(one)?.name, &state.run.node(other)?.name);
    let cuts = &state.run.shown.scene.cuts;

    Some(match cuts.contains(&(one, other)) || cuts.contains(&(other, one)) {
        true => (
            tr!("The link between {from} and {to} is cut.", from, to),
            vec![button(Control::Heal, icon::HEAL, tr!("Heal"), format!("heal {from}-{to}"))],
        ),
        false => (
            tr!("This link connects {from} and {to}.", from, to),
            vec![button(
                Control::Partition,
                icon::SCISSORS,
                tr!("Cut"),
                format!("cut {from}-{to}"),
            )],
        ),
    })
}
