//! The periods in which links are cut: a shaded band behind the timeline, and a lane that names the sides.

use super::scale::Scale;
use super::{Lane, Span, TimelineData};
use crate::picture::{Form, Length, Point, Shape};
use crate::session::Session;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::translation::{msg, tr};

/// The lane of a session's current branch. It has no spans if no link was ever cut.
pub(super) fn lane(session: &Session) -> Lane {
    let cluster = session.world().cluster();
    let names =
        |side: &NodeSet| side.iter().map(|it| cluster.name(it)).collect::<Vec<_>>().join(" ");
    let span = |(step, sides): (u64, Vec<NodeSet>)| {
        let says = match sides.len() {
            0 => String::new(),
            1 => tr!("links cut").to_string(),
            _ => {
                let sides = sides.iter().map(names).collect::<Vec<_>>().join(" | ");
                tr!("partition {sides}", sides)
            }
        };
        (step, says, Span::Outline)
    };
    (TITLE, session.network_changes().into_iter().map(span).collect())
}

const TITLE: &str = msg!("Network");

/// Shades the steps during which a link is cut, from the top of the timeline down to `bottom`.
pub(super) fn shade(history: &TimelineData, scale: &Scale, bottom: i32, shapes: &mut Vec<Shape>) {
    let Some((_, spans)) = history.lanes.iter().find(|(title, _)| *title == TITLE) else { return };
    for (place, (step, ..)) in spans.iter().enumerate().filter(|(_, it)| !it.1.is_empty()) {
        let left = scale.x(*step).0;
        let end = scale.x(history.last_step()).0 + 40;
        let right = spans.get(place + 1).map_or(end, |next| scale.x(next.0).0);
        let (width, height) = (Length((right - left).max(20)), Length(bottom - 20));
        let form = Form::Rect { width, height, corner: Length(0) };
        shapes
            .insert(0, Shape::new(format!("outage{place}"), "outage", Point::new(left, 20), form));
    }
}
