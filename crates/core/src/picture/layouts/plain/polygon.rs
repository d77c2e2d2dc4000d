//! Places up to five equal nodes at the corners of a polygon, and makes them as large as their area allows.

use super::plan::{GAP, Plan};
use super::ring::Heights;
use super::roles::ROLE_INSIDE;
use crate::picture::Point;
use crate::picture::layouts::ring::polygon::corner;
use crate::picture::parts::layout::{Bounds, count, length, outer_radius};

const RADIUS_MAX: i32 = 480;

/// The distance between two neighbors in tenths of a node's radius: the least for nodes that could be smaller, the least of
/// all, the one that looks best, and the greatest.
const SPACING: i32 = 40;
const SPACING_MIN: i32 = 36;
const SPACING_NATURAL: i32 = 50;
const SPACING_MAX: i32 = 66;

/// How far a badge reaches above its node.
const BADGE_ABOVE: i32 = 140;

/// Three nodes stand level with their logs, and the middle one faces the clients.
const TRIANGLE: [Point; 3] =
    [Point::new(1_000, -1_000), Point::new(-1_000, 0), Point::new(1_000, 1_000)];

pub(super) struct Polygon {
    radius: i32,
    /// The centers of the nodes, if the left edge of the polygon is at 0.
    centers: Vec<Point>,
    pub width: i32,
    pub heights: Heights,
}

/// The corners in thousandths. Four and five nodes stand as they do in the lab.
fn corners(size: usize) -> Vec<Point> {
    match size {
        2 => vec![Point::new(0, -1_000), Point::new(0, 1_000)],
        3 => TRIANGLE.to_vec(),
        _ => (0..size).map(|index| corner(index, size)).map(|(x, y)| Point::new(x, y)).collect(),
    }
}

/// The sizes of a polygon whose corners are not yet scaled.
struct Outline<'p> {
    plan: &'p Plan<'p>,
    corners: Vec<Point>,
    extent: Bounds,
}

impl Outline<'_> {
    /// The room around the nodes' centers, for the nodes themselves and for the words outside them.
    fn margins(&self, radius: i32) -> Bounds {
        let (plan, outer) = (self.plan, outer_radius(radius));
        let name = plan.long_name_width();

        // The top node of a pentagon has its role beside it, unless its name is above it.
        let line = plan.font.line() + 10;
        let below = line * (i32::from(name > 0) + i32::from(radius < ROLE_INSIDE));
        let above = if name == 0 && self.corners.len() == 5 { 0 } else { below };
        let side = outer.max(name / 2 + outward_shift(name, radius, self.corners.len()));
        Bounds { left: side, top: reach_above(radius) + above, right: side, bottom: outer + below }
    }

    /// The factor that gives the shortest side this length. A triangle that is as wide as it is high has sides of about 2000.
    fn scale_for(&self, side: i32) -> i32 {
        let unit = match self.corners[..] {
            [one, next, _, _, ..] => length(one.x.0 - next.x.0, one.y.0 - next.y.0),
            _ => 2_000,
        };
        side * 1_000 / unit
    }

    /// The greatest horizontal and vertical factors at which nodes of this radius fit into an area.
    fn scales(&self, radius: i32, area: Bounds) -> Point {
        let margins = self.margins(radius);
        let most = self.scale_for(radius * SPACING_MAX / 10);
        let fitting = |room: i32, extent: i32| {
            if extent == 0 && room >= 0 { most } else { room * 1_000 / extent.max(1) }
        };
        let across = fitting(area.width() - margins.left - margins.right, self.extent.width());
        let down = fitting(
            area.height().min(100_000) - margins.top - margins.bottom,
            self.extent.height(),
        )
        .min(most);
        match self.corners.len() {
            3 => Point::new(across.min(down * 13 / 10), down.min(across * 13 / 10)),
            _ => Point::new(across.min(down), across.min(down)),
        }
    }

    fn height(&self, radius: i32, spacing: i32) -> i32 {
        let margins = self.margins(radius);
        self.extent.height() * (self.scale_for(radius * spacing / 10) + 1) / 1_000
            + margins.top
            + margins.bottom
            + 2
    }

    fn fits(&self, radius: i32, spacing: i32, area: Bounds) -> bool {
        self.scales(radius, area).y.0 >= self.scale_for(radius * spacing / 10)
    }
}

/// How far a node reaches above its center, with its arc and its badge.
fn reach_above(radius: i32) -> i32 {
    outer_radius(radius).max(radius + BADGE_ABOVE)
}

/// How far a text stands outward from its node's center, so that it clears the links and the text of its neighbor.
fn outward_shift(width: i32, radius: i32, size: usize) -> i32 {
    if size > 3 { (width / 2 - outer_radius(radius)).max(0) } else { 0 }
}

impl Polygon {
    /// The polygon with the largest nodes, or `None` if the area is too narrow. If it is too low, the nodes stick out of it.
    pub fn within(plan: &Plan, area: Bounds) -> Option<Polygon> {
        let corners = corners(plan.seats.len().max(1));
        let mut extent = Bounds::default();
        for Point { x, y } in &corners {
            extent = Bounds {
                left: extent.left.min(x.0),
                top: extent.top.min(y.0),
                right: extent.right.max(x.0),
                bottom: extent.bottom.max(y.0),
            };
        }
        let outline = Outline { plan, corners, extent };

        let least = plan.least_radius();
        let least_height = outline.height(least, SPACING_MIN);
        let area = Bounds { bottom: area.bottom.max(area.top + least_height), ..area };
        let largest = |most: i32, area: Bounds| {
            (least..=most.max(least))
                .rev()
                .step_by(10)
                .find(|radius| outline.fits(*radius, SPACING, area))
        };
        let radius = largest(RADIUS_MAX, area)
            .or(outline.fits(least, SPACING_MIN, area).then_some(least))?;

        let usual = plan.font.size * if outline.corners.len() > 3 { 20 } else { 24 } / 10;
        let natural = largest(usual, Bounds { bottom: i32::MAX / 2, ..area }).unwrap_or(least);

        // On a phone, a figure has to fit on the screen together with its caption and its buttons.
        let spacing = if plan.is_narrow() { SPACING } else { SPACING_NATURAL };
        let heights = Heights {
            least: least_height,
            natural: outline.height(natural, spacing).max(least_height),
        };

        let (scale, margins) = (outline.scales(radius, area), outline.margins(radius));
        let middle = (area.top + margins.top + area.bottom - margins.bottom) / 2;
        let center = |corner: &Point| {
            Point::new(
                margins.left + (corner.x.0 - extent.left) * scale.x.0 / 1_000,
                middle + (corner.y.0 - extent.middle().y.0) * scale.y.0 / 1_000,
            )
        };
        let width = margins.left + extent.width() * scale.x.0 / 1_000 + margins.right;
        Some(Polygon {
            radius,
            centers: outline.corners.iter().map(center).collect(),
            width,
            heights,
        })
    }

    /// The part of a table's area in which its rows are as nearly level with the nodes as they can be.
    pub fn level_rows(&self, table: Bounds, least_pitch: i32) -> Bounds {
        let levels = self.centers.iter().map(|center| center.y.0);
        let (first, last) = (levels.clone().fold(i32::MAX, i32::min), levels.fold(0, i32::max));
        let rows = count(self.centers.len());
        let pitch = ((last - first) / (rows - 1).max(1)).max(least_pitch * 5 / 4);

        // The first row is lower than its pitch, so its title can reach into the space above it.
        let slack = (pitch - least_pitch * 3 / 2).max(0) / 2;
        let room = Bounds { top: table.top - slack, bottom: table.bottom + slack, ..table };
        let height = (pitch * rows).min(room.height());
        let top = (first.midpoint(last) - height / 2).min(room.bottom - height).max(room.top);
        Bounds { top, bottom: top + height, ..table }
    }
}

/// Puts the members at the corners of a polygon whose left edge is at `left`.
pub(super) fn place(plan: &mut Plan, polygon: &Polygon, left: i32) {
    plan.radius = polygon.radius;
    for (node, center) in plan.members.clone().into_iter().zip(&polygon.centers) {
        plan.places[node] = Point::new(left + center.x.0, center.y.0);
        plan.labels[node].name = outside(plan, node, plan.font.width(plan.name(node)) + 2, 0);
    }
}

/// The place of a line of text above a node in the upper half or below any other, after this many other lines.
fn outside(plan: &Plan, node: usize, width: i32, lines: i32) -> Bounds {
    let (Point { x, y }, line) = (plan.places[node], plan.font.line());
    let size = plan.seats.len();
    let rank = plan.seats.iter().position(|member| *member == node).unwrap_or(0);
    let corner = corners(size.max(1))[rank];

    // Above the side of a pentagon, a role would seem to belong to the top node.
    let is_side_role = size == 5 && corner.x.0 != 0 && plan.long_name_width() == 0;
    let further = lines * (line + 10) + line / 2 + 5;
    let down = match corner.y.0 < 0 && !is_side_role {
        true => -reach_above(plan.radius) - further,
        false => outer_radius(plan.radius) + further,
    };
    let shift = match is_side_role && corner.y.0 < 0 {
        true => width / 2 - plan.radius / 2,
        false => outward_shift(width, plan.radius, size),
    };
    Bounds::around(Point::new(x.0 + corner.x.0.signum() * shift, y.0 + down), width, line)
}

/// The fixed place of a node's role, so that it cannot hop.
pub(super) fn role_place(plan: &Plan, node: usize, width: i32) -> Bounds {
    let Point { x, y } = plan.places[node];
    let is_top =
        plan.seats.len() == 5 && plan.seats.first() == Some(&node) && plan.long_name_width() == 0;
    let place = match is_top {
        true => Bounds::around(
            Point::new(x.0 + outer_radius(plan.radius) + GAP + width / 2, y.0 + 20),
            width,
            plan.font.line(),
        ),
        false => outside(plan, node, width, i32::from(plan.has_long_name(node))),
    };

    let middle = place.middle();
    let x =
        middle.x.0.min(plan.network.right - width / 2 - 1).max(plan.network.left + width / 2 + 1);
    Bounds::around(Point::new(x, middle.y.0), width, plan.font.size)
}
