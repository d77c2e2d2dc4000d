//! The key below the diagram, and the remark that says how to read the rounds.

use super::arrows::{self, Fate};
use super::by_time::events::TIMEOUT;
use super::{Arrangement, Diagram};
use crate::picture::parts::font::Font;
use crate::picture::parts::key::{self, Key, Sample};
use crate::picture::parts::layout::tenths;
use crate::picture::parts::sign::Sign;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scene::MessageEnd;
use crate::scene::space_time::QuorumMark;
use crate::scene::space_time::rounds::Column;
use quorarium_engine::translation::tr;

/// The width of a sample arrow.
const ARROW: i32 = 240;

pub(super) fn shapes(
    diagram: &Diagram,
    arrangement: Arrangement,
    columns: &[Column],
) -> Vec<Shape> {
    let frame = diagram.frame;
    let arrow = |fate| Sample::Own(vec![arrows::sample(fate, ARROW)], ARROW);
    let mut key = Key::default();
    key.add(arrow(Fate::Counted), tr!("counted"));
    key.add(
        arrow(Fate::Late),
        if frame.is_narrow() { tr!("late") } else { tr!("arrived after the quorum") },
    );
    key.add(Sample::Sign(Sign::Pending), tr!("in flight"));
    key.add(
        Sample::Sign(Sign::Yes),
        if frame.is_narrow() { tr!("quorum") } else { tr!("quorum reached") },
    );
    key.add(Sample::Own(vec![arrows::cross(Point::new(50, 0))], 100), tr!("lost"));
    key.add(arrow(Fate::Uncounted), tr!("not counted"));
    if arrangement == Arrangement::Time {
        let parts = vec![Shape::path("body", Point::default(), TIMEOUT)];
        let marker = Shape::new("timer", "step-marker", Point::new(80, 0), Form::Group { parts });
        key.add(Sample::Own(vec![marker], 160), tr!("timer"));
    }
    let mut all = Vec::from_iter(key.shape(diagram.area.left, diagram.area.right, frame));

    let is_own = |mark: &&QuorumMark| match mark.at {
        MessageEnd::Node(node) => mark.count.known.iter().any(|it| it.index() == node),
        MessageEnd::Client(_) => false,
    };
    let mut marks = columns.iter().flat_map(|it| it.marks.iter().copied());
    let remark = match marks.any(|it| !it.count.is_observed && is_own(&it)) {
        true => tr!("A node counts itself too. In time, the rounds overlap."),
        false => tr!("In time, the rounds overlap."),
    };

    // The key is about 730 pixels wide.
    let has_room = diagram.area.left + 7_500 + Font::LABEL.width(remark) <= diagram.area.right;
    if arrangement == Arrangement::Rounds && has_room && !all.is_empty() {
        let at = Point::new(diagram.area.right, tenths(frame.height) - key::height(frame) / 2 + 43);
        all.push(Shape::text("remark", "round-purpose", at, Anchor::End, remark));
    }
    all
}
