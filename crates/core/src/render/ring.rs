//! The stage of a protocol whose nodes are all alike: a ring, in which each node stands at the height of its own row.

use super::layout::{Beside, Bounds, Layout, Rows, count, tenths};
use super::partition::{self, Areas, Bands};
use super::stage::Stage;
use super::{Anchor, Frame, Point, footer, node, rows};
use crate::protocol::cluster::NodeSet;
use crate::session::scene::{NodeScene, Scene};

/// The ring, the logs, and what counts.
pub static RING: Stage = Stage {
    layout: |scene, frame, beside| {
        footer::below(scene, frame, beside, &|frame| layout(scene, frame, beside))
    },
    beside: |scene, layout, seen| {
        partition::behind(scene, layout, rows::shapes(scene, layout, seen))
    },
    describe: rows::describe,
    lanes: |_| Vec::new(),
    has_members_on_the_right: false,
};

/// The height of the line with the indexes.
const HEAD: i32 = 260;

/// The room below the last row, for what is drawn around its node.
const FOOT: i32 = 100;
const FOOT_WITH_NAME: i32 = 230;

/// The least width with room for the roles beside the logs, and for a large count.
const WITH_ROLES: u32 = 860;
pub const WIDE: u32 = 1_100;

/// The greatest radius of a node that has all the room.
const LARGE: i32 = 500;

/// The greatest distance between the rows of a small cluster.
const PITCH_LARGE: i32 = 1_600;

fn layout(scene: &Scene, frame: Frame, beside: Beside) -> Layout {
    let has_long_name = scene.nodes.iter().any(|node| node::is_long(&node.name, 200));
    let foot = if has_long_name { FOOT_WITH_NAME - FOOT } else { 0 };
    match Bands::new(scene, frame, beside, foot) {
        Some(bands) => {
            let layout = rings(scene, frame, beside, Some(&bands));
            bands.add_to(scene, layout)
        }
        None => partition::grouped(scene, frame, &|frame| rings(scene, frame, beside, None)),
    }
}

/// Lays out the nodes as one ring, or as one ring in each band of a partition.
fn rings(scene: &Scene, frame: Frame, beside: Beside, bands: Option<&Bands>) -> Layout {
    let (size, has_logs) = (scene.nodes.len(), matches!(beside, Beside::All | Beside::Logs));
    // Beside a lesson the ring gives way, so that four entries fit: if it can spare the room, or entries carry whole ballots.
    let is_tight = matches!(beside, Beside::All)
        && (WITH_ROLES..WIDE).contains(&frame.width)
        && (size <= 3 || scene.vocabulary.sample.contains('.'));
    let rows = Rows::between(HEAD, tenths(frame.height) - FOOT, size);
    // Long names stand below their nodes.
    let is_long = |node: &NodeScene| node::is_long(&node.name, rows.radius());
    let foot = if scene.nodes.iter().any(is_long) { FOOT_WITH_NAME } else { FOOT };
    let rows = bands.map_or(Rows::between(HEAD, tenths(frame.height) - foot, size), |it| it.rows);
    // Up to three nodes would fill only a corner of a lesson's stage, so they are drawn larger.
    let is_large = size <= 3 && bands.is_none() && has_logs && !frame.is_narrow() && !is_tight;
    let rows = match is_large {
        true => {
            let (height, pitch) = (tenths(frame.height) - foot, PITCH_LARGE * count(size));
            let margin = (height - HEAD - pitch).max(0) / 2;
            Rows::spread(HEAD + margin, height - margin, size)
        }
        false => rows,
    };
    let wider = if is_large && beside == Beside::Logs { tenths(frame.width) / 10 } else { 0 };
    let rows = match beside {
        Beside::All => columns(frame, rows, is_tight),
        Beside::Logs => {
            let rows = columns(frame, rows, is_tight);
            let right = tenths(frame.width) - 200;
            let role = rows.role.map(|role| role + wider);
            Rows { role, log: (rows.log.0 + wider, right), mark: right, ..rows }
        }
        Beside::Writes => {
            Rows { log: (tenths(frame.width) * 57 / 100, tenths(frame.width) - 100), ..rows }
        }
        Beside::Nothing if bands.is_some() => rows,
        Beside::Nothing => Rows::spread(HEAD / 2, tenths(frame.height) - foot, size),
    };
    let (left, right) = (
        if frame.is_narrow() { 40 } else { tenths(frame.width) / 40 },
        end(frame, beside, is_tight) + wider,
    );
    // A band keeps its left end free for clients.
    let left = left + bands.map_or(0, |_| if right >= 4_000 { 1_300 } else { 360 });
    let radius = match beside {
        Beside::Nothing => (rows.pitch * 2 / 5).min(LARGE).min((right - left) / 8),
        _ if frame.is_narrow() => rows.radius().min(260),
        _ if is_tight => rows.radius().min(340),
        _ if is_large => rows.radius().max((rows.pitch / 3).min(LARGE).min((right - left) / 7)),
        _ => rows.radius(),
    };
    // The badges of the outermost nodes need a little more than the nodes.
    let overhang = node::badge_width(scene) - 60 - radius * 3 / 10;
    let (middle, across) = ((left + right) / 2, (right - left) / 2 - radius - overhang.max(100));
    let across = across.min(rows.pitch * (count(size) - 1) * 6 / 10).max(0);
    let place = |row: usize| {
        let (rank, size) = bands.map_or((row, size), |bands| bands.rank(row));
        // From -1000 at the top to 1000 at the bottom.
        let height = if size > 1 { 2_000 * count(rank) / (count(size) - 1) - 1_000 } else { 0 };
        let aside = match (size, bands) {
            // A node that is alone in its side leaves the left end to the clients.
            (1, Some(_)) => -across * 7 / 10,
            (2, Some(_)) => across * 7 / 10,
            (3, Some(_)) if rank == 2 => across / 3,
            (3, _) if is_tight || bands.is_some() => across,
            _ => across * half_chord(height) / 1_000,
        };
        let x = if rank % 2 == 1 { middle + aside } else { middle - aside };
        Point::new(x, rows.middle(row))
    };
    let logs = Bounds { left: rows.log.0, top: 0, right: rows.log.1, bottom: tenths(frame.height) };
    let caption = |row| Some((Point::new(rows.role?, rows.middle(row)), Anchor::Start));
    Layout {
        frame,
        beside,
        places: (0..size).map(place).collect(),
        radius,
        links: links(scene),
        rows,
        captions: (0..size).map(caption).collect(),
        ends: vec![None; size],
        is_row: false,
        ports: Vec::new(),
        lettered: Some(logs).filter(|_| beside != Beside::Nothing).into_iter().collect(),
        without_figure: NodeSet::EMPTY,
        partition: Areas::default(),
    }
}

/// The distance from the upright axis of a ring of radius 1000 to its line, so far above or below its middle.
pub(super) fn half_chord(height: i32) -> i32 {
    f64::from(1_000_000 - height * height).sqrt() as i32
}

/// The right end of the ring.
fn end(frame: Frame, beside: Beside, is_tight: bool) -> i32 {
    let width = tenths(frame.width);
    match beside {
        Beside::All | Beside::Logs if frame.is_narrow() => width * 50 / 100,
        _ if is_tight => width * 26 / 100,
        Beside::All | Beside::Logs => (width * 35 / 100).min(4_900),
        Beside::Writes => width * 53 / 100,
        Beside::Nothing => width - width / 40,
    }
}

/// The columns beside the ring.
fn columns(frame: Frame, rows: Rows, is_tight: bool) -> Rows {
    let (width, ring) = (tenths(frame.width), end(frame, Beside::All, is_tight));
    let (beside, mark) = match frame.width {
        WIDE.. => (3_500, 520),
        640.. => (1_900, 340),
        _ => (0, 160),
    };
    let role = (frame.width >= WITH_ROLES).then_some(ring + if is_tight { 160 } else { 400 });
    let bracket = width - beside;
    let beside_marks = if frame.is_narrow() { bracket - 2 * mark } else { bracket - mark - 220 };
    let log = (role.map_or(ring + 60, |role| role + 1_250), beside_marks);
    Rows { role, log, mark: bracket - mark, bracket, ..rows }
}

/// All nodes send each other messages; where one leads the others through phases, only it does.
fn links(scene: &Scene) -> Vec<(usize, usize)> {
    let size = scene.nodes.len();
    match scene.hub() {
        Some(hub) => {
            (0..size).filter(|it| *it != hub).map(|it| (it.min(hub), it.max(hub))).collect()
        }
        None => (0..size).flat_map(|from| (from + 1..size).map(move |to| (from, to))).collect(),
    }
}
