//! A partition that moves nothing: walls run through the ring, each side has a label near its nodes, and the rows are shaded.

use super::areas::{Areas, Labels};
use super::ring_walls::{RingWalls, center, distance};
use super::{area, size, verdict};
use crate::picture::parts::font::Font;
use crate::picture::parts::free_space::FreeSpace;
use crate::picture::parts::layout::{Beside, Bounds, Layout, count};
use crate::picture::parts::node;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Point, Shape};
use crate::scene::partition::Side;

/// The height of a line of a label, its baseline, and the space around a label's lines.
const LINE: i32 = 150;
const BASELINE: i32 = 120;
const PADDING: i32 = 40;

/// The distance between the places that a label tries, and the space that it leaves around itself.
const GRID: usize = 80;
const CLEARANCE: i32 = 20;

/// How far the shade reaches beyond the ends of the rows, and the space between two shades.
const OVERHANG: i32 = 60;
const GAP: i32 = 20;

/// The least width of a network that has room for a client beside each side. In a narrower one, all clients stand above the ring.
const WIDTH_LEAST: i32 = 2_000;

/// Adds the sides to the layout of a connected ring. Returns `None` if the sides interleave, or if the ring is too narrow.
pub(in crate::picture) fn in_place(sides: &[Side], mut layout: Layout) -> Option<Layout> {
    let mut areas = Areas::without_geometry(sides, Labels::OnRing);
    let nodes = layout.places.iter().enumerate().map(|(node, at)| (*at, areas.side_of(node)));
    areas.ring_walls = RingWalls::between(&Vec::from_iter(nodes), sides.len(), layout.radius);
    if areas.ring_walls.is_empty() || layout.rows.table.network.width() < WIDTH_LEAST {
        return None;
    }

    let rows = layout.rows;
    let shaded =
        Vec::from_iter((0..layout.places.len()).filter(|_| layout.beside != Beside::Nothing));
    let shade = |run: &[usize]| {
        let bounds = Bounds {
            left: rows.table.left - OVERHANG,
            top: rows.middle(run[0]) - (rows.pitch - GAP) / 2,
            right: (rows.mark + rows.table.sign + OVERHANG).min(rows.bracket - GAP),
            bottom: rows.middle(run[run.len() - 1]) + (rows.pitch - GAP) / 2,
        };
        Some((areas.side_of(run[0])?, bounds))
    };
    let runs = shaded.chunk_by(|one, next| !areas.separates(*one, *next));
    areas.boxes = runs.filter_map(shade).collect();

    layout.links.retain(|(from, to)| !areas.separates(*from, *to));
    Some(Layout { partition: areas, ..layout })
}

/// Labels each side on a plate that is shaded like its rows. A crowded side gets only its verdict. If it has no room
/// even for that, its label names its nodes and stands elsewhere.
pub(super) fn labels(scene: &ShownScene, layout: &Layout) -> Vec<(Bounds, Vec<Shape>)> {
    let mut room = FreeSpace::new(layout.rows.table.network);
    room.take(layout.docks.rooms().chain(layout.partition.wall_bounds()));
    room.take(layout.clients.iter().flatten().map(|spot| spot.with_spare()));
    for (place, node) in scene.nodes.iter().enumerate() {
        room.take(node::claims(place, node, scene, layout));
    }

    let label = |side: &Side| {
        let verdict = verdict(scene, side).map(String::from);
        let lines = Vec::from_iter(verdict.into_iter().chain([size(scene, side)]));
        let named = [format!("{}: {}", scene.spelled(side.nodes), lines[0])];
        let forms = [(&lines[..], true), (&lines[..1], true), (&named[..], false)];
        forms.into_iter().find_map(|(lines, must_be_near)| {
            let bounds = claim(scene, layout, side, (lines, must_be_near), &mut room)?;
            Some((bounds, plate(side, lines, bounds)))
        })
    };
    layout.partition.sides.iter().filter_map(label).collect()
}

/// Takes the free place for these lines that is closest to the middle of their side, and lies on no link.
fn claim(
    scene: &ShownScene,
    layout: &Layout,
    side: &Side,
    (lines, must_be_near): (&[String], bool),
    room: &mut FreeSpace,
) -> Option<Bounds> {
    let margins = 2 * (PADDING + CLEARANCE);
    let width = Font::TITLE.widest(lines) + margins;
    let height = LINE * count(lines.len()) + margins;
    let own = Vec::from_iter(side.nodes.iter().map(|node| layout.places[node.index()]));

    let is_allowed = |bounds: &Bounds| {
        let nearest = layout.places.iter().min_by_key(|node| distance(**node, bounds.middle()));
        !must_be_near || nearest.is_some_and(|node| own.contains(node))
    };
    let is_on_a_line = |bounds: &Bounds| {
        let mut clients = scene.clients.iter().zip(&layout.clients);
        layout.is_on_a_link(*bounds)
            || clients.any(|(client, spot)| {
                spot.is_some_and(|spot| bounds.is_crossed_by(spot.at, layout.places[client.node]))
            })
    };

    let Bounds { left, top, right, bottom } = layout.rows.table.network;
    let corners = (top..bottom - height)
        .step_by(GRID)
        .flat_map(|y| (left..right - width).step_by(GRID).map(move |x| Point::new(x, y)));
    let places = corners.map(|corner| Bounds::at(corner, width, height));
    let places =
        Vec::from_iter(places.filter(|bounds| is_allowed(bounds) && !is_on_a_line(bounds)));

    let middle = center(&own);
    let claimed = room.claim(&places, &|bounds| distance(bounds.middle(), middle))?;
    Some(claimed.padded(-CLEARANCE))
}

fn plate(side: &Side, lines: &[String], bounds: Bounds) -> Vec<Shape> {
    let mut parts = Vec::new();
    area(side.has_quorum == Some(false), bounds, &mut parts);
    for (line, words) in (0..).zip(lines) {
        let class = if line == 0 { "side-label" } else { "side-label second" };
        let at = Point::new(bounds.left + PADDING, bounds.top + PADDING + BASELINE + LINE * line);
        parts.push(Shape::text("", class, at, Anchor::Start, words));
    }
    parts
}
