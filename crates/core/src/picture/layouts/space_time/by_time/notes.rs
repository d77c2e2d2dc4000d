//! Places the words and the labels of broadcasts beside their steps, where there is room for them.

use super::Timed;
use crate::picture::layouts::space_time::arrows::outcome;
use crate::picture::layouts::space_time::labels::Label;
use crate::picture::layouts::space_time::lanes::Lanes;
use crate::picture::parts::font::Font;
use crate::picture::parts::free_space::FreeSpace;
use crate::picture::parts::layout::Bounds;
use crate::picture::parts::node::shortened;
use crate::picture::{Anchor, Point, Shape};
use quorarium_engine::sim::event::EventKind;

/// The height of a note, and its distance from its lane.
const HEIGHT: i32 = 170;
const CLEAR: i32 = 95;

/// Takes the first free place of this width around a point.
fn claim(room: &mut FreeSpace, Point { x, y }: Point, width: i32) -> Option<Bounds> {
    let lefts = [x.0 - width / 2, x.0 - width + 40, x.0 - 40];
    let tops = [y.0 - CLEAR - HEIGHT, y.0 + CLEAR];
    let places = tops.map(|top| lefts.map(|left| Bounds::at(Point::new(left, top), width, HEIGHT)));

    let found = room.claim(places.as_flattened(), &|_| 0)?;
    room.take([Bounds { left: found.left - 30, right: found.right + 30, ..found }]);
    Some(found)
}

/// The outcomes of quorums come first, then the user's actions, the labels, and changes of role.
pub(super) fn shapes(timed: &Timed) -> Vec<Shape> {
    let diagram = timed.diagram;
    let whole = Bounds { left: Lanes::left(diagram), top: diagram.area.top + 200, ..diagram.area };
    let markers = timed.events().map(|(_, at)| Bounds::around(at, 140, 180));
    let mut room = FreeSpace::new(whole);
    room.take(markers);
    let note = |room: &mut FreeSpace, step: u64, at: Point, text: &str| {
        let text = shortened(text, 30);
        let place = claim(room, at, Font::STRONG.width(&text))?;
        let class = format!("event-note{}", diagram.fading(step));
        let base = Point::new(place.left, place.bottom - 40);
        Some(Shape::text(
            format!("note{}-{}", place.left, place.top),
            class,
            base,
            Anchor::Start,
            text,
        ))
    };

    let mut all = Vec::new();
    for column in timed.columns.iter().rev() {
        for mark in &column.marks {
            let at = timed.at(mark.step, &mark.at);
            all.extend(outcome(column, mark).and_then(|word| note(&mut room, mark.step, at, word)));
        }
    }

    // A client's lane shows its requests, and the marks show what is committed.
    let noted = timed.events().filter(|(event, _)| {
        let is_request = matches!(event.kind, EventKind::Request | EventKind::Retry);
        !(event.label.is_empty() || event.committed || is_request)
    });
    let (actions, others): (Vec<_>, Vec<_>) = noted.partition(|(it, _)| it.kind.is_intervention());
    for (event, at) in actions.into_iter().rev() {
        all.extend(note(&mut room, event.step, at, &event.label));
    }

    for column in timed.columns.iter().rev() {
        for broadcast in &column.broadcasts {
            let first = broadcast.first();
            if column.is_routine && first.is_reply {
                continue;
            }
            let label = Label::of(diagram, timed.columns, column, broadcast);
            let place = claim(&mut room, timed.departure(first), label.width());
            all.extend(place.map(|it| label.shape(diagram, format!("label{}", all.len()), it)));
        }
    }

    for (event, at) in others.into_iter().rev() {
        all.extend(note(&mut room, event.step, at, &event.label));
    }
    all
}
