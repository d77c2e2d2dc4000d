//! The layout for servers that play every role: a ring, in which each server stands at the height of its row in the table.

use super::{FOOT, HEAD};
use crate::protocol::cluster::NodeSet;
use crate::render::layout::{Beside, Bounds, Layout, Rows, count, tenths};
use crate::render::partition::Areas;
use crate::render::ring::{WIDE, half_chord};
use crate::render::{Anchor, Frame, Point};
use crate::session::scene::Scene;

/// The minimum width with room for a caption before each row.
const WITH_CAPTIONS: u32 = 860;

/// The width of a caption.
const CAPTION: i32 = 1_200;

pub(super) fn layout(scene: &Scene, frame: Frame) -> Layout {
    let (width, bottom) = (tenths(frame.width), tenths(frame.height) - FOOT);
    let (size, is_narrow) = (scene.nodes.len(), frame.is_narrow());
    let rows = Rows::between(HEAD, bottom, size);
    let radius = rows.radius().min(if is_narrow { 220 } else { i32::MAX });
    // The margin on both sides of the ring holds the servers' messages to themselves.
    let (end, margin) = if is_narrow {
        (width * 56 / 100, 320)
    } else {
        (width * 45 / 100, (width / 10).max(1_000))
    };
    let across = (end / 2 - radius - margin).min(rows.pitch * (count(size) - 1) * 6 / 10).max(0);
    let place = |row: usize| {
        // The height runs from -1000 at the top to 1000 at the bottom.
        let height = if size > 1 { 2_000 * count(row) / (count(size) - 1) - 1_000 } else { 0 };
        let aside = across * half_chord(height) / 1_000;
        Point::new(end / 2 + if row % 2 == 1 { aside } else { -aside }, rows.middle(row))
    };
    let has_captions = frame.width >= WITH_CAPTIONS;
    let caption = |row| has_captions.then(|| (Point::new(end, rows.middle(row)), Anchor::Start));
    let left = end + if has_captions { CAPTION } else { 0 };
    let right = if frame.width >= WIDE { width * 78 / 100 } else { width - 120 };
    Layout {
        frame,
        beside: Beside::All,
        places: (0..size).map(place).collect(),
        radius,
        links: (0..size).flat_map(|from| (from + 1..size).map(move |to| (from, to))).collect(),
        rows: Rows { log: (left, right), ..rows },
        captions: (0..size).map(caption).collect(),
        ends: vec![Some(right); size],
        is_row: false,
        ports: Vec::new(),
        lettered: vec![Bounds { left: end, top: 0, right, bottom }],
        without_figure: NodeSet::EMPTY,
        partition: Areas::default(),
        clients: Vec::new(),
    }
}
