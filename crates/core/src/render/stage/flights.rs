//! Places the messages in flight on the stage.

use super::StageParams;
use crate::language::tr;
use crate::protocol::headline::Count;
use crate::protocol::sort::sort_by_number;
use crate::render::client::client_position;
use crate::render::figures::obstacles;
use crate::render::layout::{Bounds, Layout, along};
use crate::render::message::Flight;
use crate::render::{Point, Shape};
use crate::session::scene::{MessageEnd, MessageScene, Scene};

/// The trails, which lie under the nodes, and the messages, which lie over them.
pub(super) fn flights(
    scene: &Scene,
    look: StageParams,
    layout: &Layout,
) -> (Vec<Shape>, Vec<Shape>) {
    let mut taken = obstacles(scene, layout);
    let mut labels: Vec<Bounds> = Vec::new();
    let is_entry_or_read = |count: &Count| count.entry.is_some() || count.is_pending;
    // While there is a leader and nothing is counted, replies only show that their senders are up.
    let is_counting =
        scene.count.as_ref().is_some_and(is_entry_or_read) || scene.leader().is_none();
    let drawn = by_direction(scene).into_iter().filter_map(|(from, to, messages)| {
        let (start, end) = (center(from, scene, layout)?, center(to, scene, layout)?);
        let exit = |of: &MessageEnd, at: Point, to: Point| match of {
            MessageEnd::Node(index) => layout.exit(*index, to),
            MessageEnd::Client(_) => along(at, to, 200),
        };
        let (from_edge, to_edge) = match (from, to) {
            (MessageEnd::Node(from), MessageEnd::Node(to)) if from == to => layout.to_itself(*from),
            (MessageEnd::Node(from), MessageEnd::Node(to)) => {
                (layout.edge(*from, *to), layout.edge(*to, *from))
            }
            _ => (exit(from, start, end), exit(to, end, start)),
        };
        let is_labeled = is_counting
            || matches!(to, MessageEnd::Client(_))
            || messages.iter().all(|it| !it.is_reply);
        // In a service, only the messages of programs get labels, and only on a wide stage.
        let is_program = |end: &MessageEnd| match end {
            MessageEnd::Node(at) => scene.nodes[*at].program.is_some(),
            MessageEnd::Client(_) => false,
        };
        let is_labeled = match scene.service {
            Some(_) => look.frame.width >= 800 && (is_program(from) || is_program(to)),
            None => is_labeled,
        };
        let is_waiting = scene.network_manual;
        let flight = Flight {
            messages,
            from: from_edge,
            to: to_edge,
            is_told: is_labeled || is_waiting,
            is_waiting,
            layout,
        };
        let spot = flight.avoid(flight.spot(look.clock, &taken), &labels);
        labels.extend(flight.label_bounds(spot));
        taken.push(flight.bounds(spot));
        let way = tr!("from {from} to {to}", from = scene.name_of(from), to = scene.name_of(to));
        Some((flight.trail(spot), flight.shape(spot, &way)))
    });
    drawn.unzip()
}

/// The messages in flight, grouped by direction, starting with the direction of the oldest. A few messages that wait for
/// manual delivery are not grouped, so that the reader can pick each one.
fn by_direction(scene: &Scene) -> Vec<(&MessageEnd, &MessageEnd, Vec<&MessageScene>)> {
    let mut ways: Vec<(&MessageEnd, &MessageEnd, Vec<&MessageScene>)> = Vec::new();
    let groups = !scene.network_manual || scene.messages.len() > 10;
    for message in &scene.messages {
        let (from, to) = (&message.from, &message.to);
        match ways.iter_mut().find(|(start, end, _)| groups && (*start, *end) == (from, to)) {
            Some((_, _, messages)) => messages.push(message),
            None => ways.push((from, to, vec![message])),
        }
    }
    for (_, _, messages) in &mut ways {
        sort_by_number(messages, |message| message.due.0);
    }
    ways
}

fn center(end: &MessageEnd, scene: &Scene, layout: &Layout) -> Option<Point> {
    match end {
        MessageEnd::Node(index) => layout.places.get(*index).copied(),
        MessageEnd::Client(name) => {
            let index = scene.clients.iter().position(|client| client.name == *name)?;
            Some(client_position(index, layout))
        }
    }
}
