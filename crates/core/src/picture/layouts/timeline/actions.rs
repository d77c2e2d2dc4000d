//! The icons of the reader's actions and the marks of violations, on the lane of the leaders.

use super::scale::Scale;
use super::{LEADERS, LEADERS_TOP, TimelineData};
use crate::picture::{Form, Length, Point, Shape};
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::sim::event::EventKind;

/// The outlines of the icons, around their centers. They match the buttons of the bottom bar.
const WRITE: &str = "M-4.500 4.500l.7-3L2-4.500 4.500-2-1.500 3.800z";
const CRASH: &str = "M0-5v4.500M-2.800-3a4.300 4.300 0 1 0 5.600 0";
const CUT: &str = "M-2-1.500 5 3M-2 1.500 5-3M-3.500-4.200a1.600 1.600 0 1 0 .1 0M-3.500 1a1.600 1.600 0 1 0 .1 0";
const HEAL: &str = "M0-4.500v9M-4.500 0h9";
const LIE: &str = "M-5-2Q0-3.500 5-2Q5 3 2 3L0 1.500-2 3Q-5 3-5-2z";
const DROP: &str = "M-3.500-3.500l7 7m0-7-7 7";
const SET: &str = "M-5-2.500h10M-5 2.500h10M2-4.500v4M-2 .5v4";

/// The radius of an icon, and the least distance between two centers, in tenths of a pixel.
const RADIUS: i32 = 95;
const PITCH: i32 = 2 * RADIUS + 10;

/// An icon's x coordinate and outline.
pub(super) type Icon = (i32, &'static str);

fn outline(kind: EventKind) -> Option<&'static str> {
    Some(match kind {
        EventKind::Request | EventKind::Retry | EventKind::Propose | EventKind::Tell => WRITE,
        EventKind::Crash | EventKind::Pause | EventKind::Wipe | EventKind::Corrupt => CRASH,
        EventKind::Cut => CUT,
        EventKind::Heal | EventKind::Restart | EventKind::Resume => HEAL,
        EventKind::Lose => DROP,
        EventKind::Byzantine | EventKind::Change => LIE,
        _ if kind.is_on_disk() => HEAL,
        _ => return None,
    })
}

/// Places the icons from left to right. An icon moves a little to clear the previous one, and is left out if that is not
/// enough or if it repeats the previous one. Dropped messages, and then writes, are left out altogether if the icons would cover
/// much of the lane.
pub(super) fn placed(history: &TimelineData, settings: &[u64], scale: &Scale) -> Vec<Icon> {
    let by_hand = history.steps().filter(|(_, record)| record.by_hand);
    let events = by_hand.filter_map(|(step, record)| Some((step, outline(record.kind)?)));
    let mut all = Vec::from_iter(events.chain(settings.iter().map(|step| (*step, SET))));
    sort_by_number(&mut all, |(step, _)| *step);

    let place = |left_out: &[&str]| {
        let mut icons: Vec<Icon> = Vec::new();
        for &(step, outline) in all.iter().filter(|(_, outline)| !left_out.contains(outline)) {
            let (wanted, (last, previous)) =
                (scale.x(step).0, icons.last().copied().unwrap_or((-PITCH, "")));
            let x = wanted.max(last + PITCH);
            let slack = if outline == previous { 0 } else { 2 * PITCH };
            if x - wanted <= slack && x <= scale.left() + scale.span() {
                icons.push((x, outline));
            }
        }
        icons
    };
    let is_sparse = |icons: &Vec<Icon>| icons.len() as i32 * PITCH * 3 <= scale.span();
    [&[][..], &[DROP]]
        .into_iter()
        .map(place)
        .find(is_sparse)
        .unwrap_or_else(|| place(&[DROP, WRITE]))
}

/// The first x coordinate, starting at `from`, at which a label of this length touches no icon.
pub(super) fn first_gap(icons: &[Icon], from: i32, length: i32) -> i32 {
    let reach = RADIUS + 30;
    let skip = |start: i32, (x, _): &Icon| match x - reach < start + length {
        true => start.max(x + reach),
        false => start,
    };
    icons.iter().fold(from, skip)
}

pub(super) fn draw(history: &TimelineData, scale: &Scale, icons: &[Icon], shapes: &mut Vec<Shape>) {
    let path = |key: &str, class: &str, data: String| {
        Shape::new(key, class, Point::default(), Form::Path { data })
    };
    for (index, (x, outline)) in icons.iter().enumerate() {
        let disc =
            Shape::new("disc", "", Point::default(), Form::Circle { radius: Length(RADIUS) });
        let parts = vec![disc, path("sign", "", outline.to_string())];
        let at = Point::new(*x, LEADERS_TOP * 10 + LEADERS * 5);
        shapes.push(Shape::new(format!("action{index}"), "action-icon", at, Form::Group { parts }));
    }
    let mut violations = String::new();
    for (step, _) in history.steps().filter(|(_, record)| record.broke) {
        violations += &format!("M{} 10V41", scale.x(step));
    }
    if !violations.is_empty() {
        shapes.push(path("violation", "mark violation", violations));
    }
}
