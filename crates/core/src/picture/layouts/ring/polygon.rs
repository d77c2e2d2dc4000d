//! Places the nodes of a connected cluster on a regular ring, clockwise, with the docks outside it.

use super::SMALLEST;
use crate::picture::Point;
use crate::picture::parts::client;
use crate::picture::parts::docks::{CARD, DEPTH, Dock, Docks, Side};
use crate::picture::parts::layout::{Bounds, count, length, outer_radius};

/// The most nodes that get a dock each.
const DOCKED_MAX: usize = 5;

/// The radius to which nodes shrink to make room for their docks.
const DOCKED_RADIUS: i32 = 210;

/// The radius of the ring below which it stretches into the room that it has, so that its links
/// are long enough for their tokens.
const TIGHT: i32 = 1_300;

/// The least distance between two neighbors that get a dock each.
const SIDE_LEAST: i32 = 1_650;

/// A network is slim if it is narrower than this, and at least this high.
const SLIM: (i32, i32) = (2_000, 2_600);

/// The width of the highlight around a node.
const HALO: i32 = 55;

/// What a ring has to fit into.
#[derive(Clone, Copy)]
pub(super) struct Room {
    pub area: Bounds,
    pub size: usize,
    /// The radius of the nodes, unless they have to be smaller to fit.
    pub radius: i32,
    /// Half the width, and the height, of the longest name that stands below its node.
    pub name: (i32, i32),
}

pub(super) struct Polygon {
    pub places: Vec<Point>,
    pub radius: i32,
    pub docks: Docks,
}

/// The ring with a dock at each node, if there is room for that.
pub(super) fn with_own_docks(room: Room) -> Option<Polygon> {
    let radii = (DOCKED_RADIUS.min(room.radius)..=room.radius).rev().step_by(10);
    let mut radii = radii.filter(|_| room.size <= DOCKED_MAX);
    radii.find_map(|radius| with_docks_at_radius(Room { radius, ..room }))
}

fn with_docks_at_radius(room: Room) -> Option<Polygon> {
    let Room { area, size, radius, name } = room;
    // The top node of five has its dock beside it, and one or two nodes have theirs below.
    let above = if matches!(size, 3 | 4) { DEPTH } else { HALO };
    let inner = Bounds { top: area.top + above, bottom: area.bottom - DEPTH, ..area };
    let places = places(room, inner, radius);
    let outer = outer_radius(radius);
    let center = (area.left + area.right) / 2;

    let dock = |(index, at): (usize, &Point)| {
        let is_left = at.x.0 < center;
        let half = |gap: i32| match is_left {
            _ if (at.x.0 - center).abs() < outer => (area.left, area.right),
            true => (area.left, center - gap),
            false => (center + gap, area.right),
        };
        match (size, index) {
            (5, 0) => {
                // It stands as high as it can, to stay clear of its neighbor's dock.
                let at = Point::new(at.x.0, at.y.0.min(places[1].y.0 - outer - DEPTH - CARD.1 / 2));
                Dock::beside(at, outer, Side::Right, (area.left, area.right))
            }
            (5, 1 | 4) => {
                // It leans outward, away from the link to the top node.
                let dock = Dock::beside(*at, outer, Side::Above, half(outer));
                let middle = at.x.0 + if is_left { -CARD.0 / 6 } else { CARD.0 / 6 };
                Dock { middle, ..dock }
            }
            (3, 0) | (4, 0 | 1) => Dock::beside(*at, outer, Side::Above, half(0)),
            _ => Dock::beside(*at, outer + name.1, Side::Below, half(0)),
        }
    };
    let docks: Vec<Dock> = places.iter().enumerate().map(dock).collect();

    let fits = |Dock { room, .. }: &Dock| {
        room.top >= area.top + HALO / 2 && room.right - room.left >= CARD.0 + CARD.0 / 20
    };
    (shortest_side(&places) >= SIDE_LEAST && docks.iter().all(fits)).then(|| Polygon {
        places,
        radius,
        docks: Docks::AtNodes(docks.into_iter().map(Some).collect()),
    })
}

/// The ring above a dock that all nodes share. The nodes get smaller until their links can be seen.
pub(super) fn with_shared_dock(room: Room) -> Polygon {
    let dock = Dock::under(room.area);
    let Bounds { left, top, right, bottom } = room.area;

    // A slim network has no corners for its clients, so they get a line above the ring.
    let is_slim = right - left < SLIM.0 && bottom - top >= SLIM.1 && room.size <= DOCKED_MAX;
    let top = top + HALO + if is_slim { client::LINE + HALO } else { 0 };
    let inner = Bounds { top, bottom: dock.ceiling(), ..room.area };
    let spacing = if room.size <= DOCKED_MAX { 38 } else { 29 };

    let mut radius = room.radius;
    loop {
        let places = places(room, inner, radius);
        if radius <= SMALLEST || 10 * shortest_side(&places) >= spacing * outer_radius(radius) {
            return Polygon { places, radius, docks: Docks::Shared(dock) };
        }
        radius = (radius - 10).max(SMALLEST);
    }
}

/// The centers of the largest ring whose nodes fit into an area.
fn places(Room { size, name, .. }: Room, area: Bounds, radius: i32) -> Vec<Point> {
    let outer = outer_radius(radius);
    let corners: Vec<(i32, i32)> = (0..size).map(|index| corner(index, size)).collect();
    let right = corners.iter().map(|it| it.0).fold(1, i32::max);
    let top = corners.iter().map(|it| it.1).fold(0, i32::min);
    let bottom = corners.iter().map(|it| it.1).fold(top + 1, i32::max);

    // A narrow network has no room for badges beside the ring, because the tokens need all of it.
    let width = area.right - area.left;
    let margin = (outer + ((width - 2_000) / 8).clamp(HALO, 340)).max(name.0);
    let across = (width / 2 - margin).max(0) * 1_000 / right;
    let height = (area.bottom - area.top - 2 * outer - name.1).max(0);
    let down = (height * 1_000 / (bottom - top)).min(area.bottom - area.top);
    let regular = across.min(down);
    let most = regular.max((regular * 8 / 5).min(TIGHT));
    let across = across.min(most);
    let down = down.min(most);

    let x = (area.left + area.right) / 2;
    let y = (area.top + area.bottom - name.1) / 2 - down * (top + bottom) / 2_000;
    corners
        .iter()
        .map(|it| Point::new(x + across * it.0 / 1_000, y + down * it.1 / 1_000))
        .collect()
}

/// A corner of the regular polygon of radius 1000 that stands on one of its sides.
pub(in crate::picture::layouts) fn corner(index: usize, size: usize) -> (i32, i32) {
    if size == 1 {
        return (0, 0);
    }
    let half_steps = 2 * count(index) - if size.is_multiple_of(2) { 1 } else { 0 };
    let degrees = 180 * half_steps / count(size);
    (sine(degrees), -sine(degrees + 90))
}

/// The sine of an angle in thousandths, by Bhaskara's approximation.
fn sine(degrees: i32) -> i32 {
    let angle = degrees.rem_euclid(180);
    let product = angle * (180 - angle);
    let sign = if degrees.rem_euclid(360) < 180 { 1 } else { -1 };
    sign * 4_000 * product / (40_500 - product)
}

/// The distance between the two closest neighbors.
fn shortest_side(places: &[Point]) -> i32 {
    let sides = places.iter().zip(places.iter().cycle().skip(1)).filter(|_| places.len() > 1);
    let side = |(one, next): (&Point, &Point)| length(one.x.0 - next.x.0, one.y.0 - next.y.0);
    sides.map(side).min().unwrap_or(i32::MAX / 10)
}
