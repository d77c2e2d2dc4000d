//! Places the words and the labels of broadcasts beside their steps, where there is room for them.

use super::Timed;
use crate::render::layouts::space_time::arrows::outcome;
use crate::render::layouts::space_time::labels::Label;
use crate::render::layouts::space_time::lanes::Lanes;
use crate::render::parts::font::Font;
use crate::render::parts::layout::Bounds;
use crate::render::parts::node::shortened;
use crate::render::{Anchor, Point, Shape};
use crate::sim::event::EventKind;

/// The height of a note, and its distance from its lane.
const HEIGHT: i32 = 170;
const CLEAR: i32 = 95;

/// The room that is left for notes.
struct Room {
    whole: Bounds,
    taken: Vec<Bounds>,
}

impl Room {
    /// Takes the first free place of this width around a point.
    fn take(&mut self, Point { x, y }: Point, width: i32) -> Option<Bounds> {
        let lefts = [x.0 - width / 2, x.0 - width + 40, x.0 - 40];
        let tops = [y.0 - CLEAR - HEIGHT, y.0 + CLEAR];
        let mut places = tops.into_iter().flat_map(|top| {
            lefts.map(|left| Bounds { left, top, right: left + width, bottom: top + HEIGHT })
        });

        let Room { whole, taken } = self;
        let found = places.find(|it| {
            (whole.left <= it.left && it.right <= whole.right)
                && (whole.top <= it.top && it.bottom <= whole.bottom)
                && taken.iter().all(|other| !it.meets(other))
        })?;
        taken.push(Bounds { left: found.left - 30, right: found.right + 30, ..found });
        Some(found)
    }
}

/// The outcomes of quorums come first, then the user's actions, the labels, and changes of role.
pub(super) fn shapes(timed: &Timed) -> Vec<Shape> {
    let diagram = timed.diagram;
    let whole = Bounds { left: Lanes::left(diagram), top: diagram.area.top + 200, ..diagram.area };
    let markers = timed.events().map(|(_, at)| Bounds::around(at, 140, 180));
    let mut room = Room { whole, taken: markers.collect() };
    let note = |room: &mut Room, step: u64, at: Point, text: &str| {
        let text = shortened(text, 30);
        let place = room.take(at, Font::STRONG.width(&text))?;
        let class = format!("event-note{}", diagram.fading(step));
        let base = Point::new(place.left, place.bottom - 40);
        Some(Shape::text(format!("note{}", room.taken.len()), class, base, Anchor::Start, text))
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
            let place = room.take(timed.departure(first), label.width());
            all.extend(
                place.map(|it| label.shape(diagram, format!("label{}", room.taken.len()), it)),
            );
        }
    }

    for (event, at) in others.into_iter().rev() {
        all.extend(note(&mut room, event.step, at, &event.label));
    }
    all
}
