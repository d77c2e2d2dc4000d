//! The geometry of a partition. Nodes are reordered so that each side is contiguous, whichever nodes it has.

use crate::protocol::cluster::NodeId;
use crate::protocol::sort::sort_by_number;
use crate::render::layout::{Beside, Bounds, Layout, Rows, count, tenths};
use crate::render::ring::WIDE;
use crate::render::{Frame, Point};
use crate::session::partition::Side;
use crate::session::scene::Scene;

/// The position of a partition's parts. Everything is empty if the network is not partitioned.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Areas {
    pub(super) sides: Vec<Side>,
    /// Each area with the index of its side.
    pub(super) boxes: Vec<(usize, Bounds)>,
    pub(super) walls: Vec<(Point, Point)>,
    pub(super) labels: Labels,
    /// The name and position of each client that is drawn inside a side, and the width that is left for its text.
    pub(crate) clients: Vec<(String, Point, i32)>,
}

/// Where the sides are labeled.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Labels {
    /// In the count's column.
    Beside,
    /// In the first line of each side.
    Above,
    /// Below the picture.
    #[default]
    Legend,
}

impl Areas {
    /// True if the labels of the sides take the count's place.
    pub(crate) fn replaces_count(&self) -> bool {
        self.labels == Labels::Beside
    }

    fn side_of(&self, node: usize) -> Option<usize> {
        self.sides.iter().position(|side| side.nodes.contains(NodeId(node as u8)))
    }

    /// Adds the partition to a layout, in place of the links that cross it.
    fn add_to(self, mut layout: Layout) -> Layout {
        layout.links.retain(|(from, to)| {
            self.side_of(*from).zip(self.side_of(*to)).is_none_or(|(one, other)| one == other)
        });
        Layout { partition: self, ..layout }
    }
}

/// The height of a wall with its label, of a label above a side, and of the line of log indexes.
const WALL: i32 = 260;
const TITLE: i32 = 220;
const INDEXES: i32 = 170;

/// The space above the first side and below the last.
const MARGIN: i32 = 70;

/// Below this row height, a stage uses a legend instead of bands.
const LOWEST_ROW: i32 = 300;

/// The distance between two clients in a side.
const CLIENT: i32 = 320;

/// Sides that span the picture's width, one above the other, with the rows of their nodes.
pub(crate) struct Bands {
    areas: Areas,
    pub rows: Rows,
}

impl Bands {
    /// Returns `None` if the network is not partitioned, or the frame is too low. `foot` is extra room below each side.
    pub fn new(scene: &Scene, frame: Frame, beside: Beside, foot: i32) -> Option<Bands> {
        let sides = Some(scene.sides()).filter(|sides| !sides.is_empty())?;
        let has_count = beside == Beside::All;
        let labels = if has_count && frame.width >= WIDE { Labels::Beside } else { Labels::Above };
        let title = if labels == Labels::Above { TITLE } else { 0 };
        let indexes = if beside == Beside::Nothing { 0 } else { INDEXES };
        let (bands, size) = (count(sides.len()), scene.nodes.len());
        let room = tenths(frame.height)
            - 2 * MARGIN
            - indexes
            - WALL * (bands - 1)
            - (title + foot) * bands;
        let mut rows = Rows::between(0, room - 100 * bands, size);
        if rows.pitch < LOWEST_ROW {
            return None;
        }
        let spare = room - rows.pitch * count(size);
        let padding = (spare / bands / 2).min(200);
        let left = match frame.width {
            WIDE.. => 280,
            640.. => 120,
            _ => 40,
        };
        let right = tenths(frame.width) - left;
        let mut areas = Areas { labels, ..Areas::default() };
        let mut top = MARGIN + spare / 2 - padding * bands;
        rows.first = top + title + indexes + padding + rows.pitch / 2;
        let mut y = rows.first;
        for (place, side) in sides.iter().enumerate() {
            if place > 0 {
                let middle = top - WALL / 2;
                areas.walls.push((Point::new(left, middle), Point::new(right, middle)));
            }
            for node in side.nodes.iter() {
                rows.move_to(node.index(), y);
                y += rows.pitch;
            }
            let bottom = y - rows.pitch / 2 + padding + foot;
            areas.boxes.push((place, Bounds { left, top, right, bottom }));
            top = bottom + WALL;
            y = top + title + padding + rows.pitch / 2;
        }
        Some(Bands { areas: Areas { sides, ..areas }, rows })
    }

    /// A node's position within its side, and the number of nodes in that side.
    pub fn rank(&self, node: usize) -> (usize, usize) {
        let nodes = self.areas.sides[self.areas.side_of(node).unwrap_or_default()].nodes;
        (nodes.iter().take_while(|it| it.index() < node).count(), nodes.len())
    }

    /// Completes a layout that uses these rows. Each client is drawn in the side of the node that it talks to.
    pub fn add_to(self, scene: &Scene, mut layout: Layout) -> Layout {
        let mut areas = self.areas;
        if areas.labels == Labels::Above && layout.beside == Beside::All && scene.count.is_some() {
            // The count may span several sides, so the walls end before it.
            for (_, end) in &mut areas.walls {
                end.x.0 = layout.rows.bracket - 80;
            }
        }
        let title = if areas.labels == Labels::Above { TITLE } else { 0 };
        for (place, client) in scene.clients.iter().enumerate() {
            let side = areas.side_of(client.node);
            let shares = |other: &usize| areas.side_of(scene.clients[*other].node) == side;
            let before = count((0..place).filter(shares).count());
            let all = count((0..scene.clients.len()).filter(shares).count());
            let (_, area) = areas.boxes[side.unwrap_or_default()];
            let fit = ((area.bottom - area.top - title - 60) / CLIENT).max(1);
            let y = area.bottom - 200 - CLIENT * (before % fit);
            // The clients in one line share the width that is free.
            let in_line = (all - before % fit + fit - 1) / fit;
            let width = ((layout.free_until(y) - area.left - 80) / in_line).max(CLIENT);
            let at = Point::new(area.left + 210 + width * (before / fit), y);
            areas.clients.push((client.name.clone(), at, width - CLIENT - 20));
        }
        for (_, area) in areas.boxes.iter().filter(|_| title > 0) {
            layout.lettered.push(Bounds { bottom: area.top + title, ..*area });
        }
        areas.add_to(layout)
    }
}

/// Lays out a stage that has no room for bands. The members of each role swap places so that each side gets one area, and
/// a legend below the picture labels the sides.
pub(crate) fn grouped(scene: &Scene, frame: Frame, lay_out: &dyn Fn(Frame) -> Layout) -> Layout {
    let sides = scene.sides();
    if sides.is_empty() {
        return lay_out(frame);
    }
    let (_, legend) = super::legend(scene, &sides, frame);
    let mut layout = lay_out(Frame { height: frame.height.saturating_sub(legend), ..frame });
    let mut areas = Areas { sides, ..Areas::default() };
    let members = scene.members_by_side();
    for (part, _) in scene.parts() {
        let nodes: Vec<usize> =
            members.iter().copied().filter(|node| scene.nodes[*node].part == part).collect();
        let is_row = nodes.iter().all(|node| layout.places[*node].y == layout.places[nodes[0]].y);
        reorder(&nodes, is_row, &mut layout);
        if part.is_none_or(|part| part.sized) && !is_row {
            let first = nodes.iter().min().copied().unwrap_or_default();
            for node in &nodes {
                layout.rows.move_to(node - first, layout.places[*node].y.0);
            }
        }
        enclose(&nodes, is_row, &layout, &mut areas);
    }
    areas.add_to(layout)
}

/// Swaps the places of the nodes, so that they appear in this order from the left or from the top.
fn reorder(nodes: &[usize], is_row: bool, layout: &mut Layout) {
    let mut places: Vec<_> =
        nodes.iter().map(|node| (layout.places[*node], layout.captions[*node])).collect();
    sort_by_number(&mut places, |(at, _)| if is_row { at.x.0 } else { at.y.0 }.max(0) as u64);
    for (node, (at, caption)) in nodes.iter().zip(places) {
        (layout.places[*node], layout.captions[*node]) = (at, caption);
    }
}

/// Adds an area around each run of nodes from one side, and a wall between neighboring runs.
fn enclose(nodes: &[usize], is_row: bool, layout: &Layout, areas: &mut Areas) {
    // A row is handled as a column with the axes swapped.
    let turned = |x: i32, y: i32| if is_row { Point::new(y, x) } else { Point::new(x, y) };
    let at = |node: &usize| turned(layout.places[*node].x.0, layout.places[*node].y.0);
    let reach = layout.outer() + 40;
    let limit = turned(tenths(layout.frame.width), tenths(layout.frame.height));
    let across = || nodes.iter().map(|node| at(node).x.0);
    let left = (across().min().unwrap_or_default() - reach).max(0);
    let right = (across().max().unwrap_or_default() + reach).min(limit.x.0);
    let runs: Vec<&[usize]> =
        nodes.chunk_by(|one, other| areas.side_of(*one) == areas.side_of(*other)).collect();
    let mut least = 0;
    for (place, run) in runs.iter().enumerate() {
        let (first, last) = (at(&run[0]).y.0, at(&run[run.len() - 1]).y.0);
        let wall = runs.get(place + 1).map(|next| (last + at(&next[0]).y.0) / 2);
        let from = turned(left, (first - reach).max(least));
        let to = turned(right, (last + reach).min(wall.map_or(limit.y.0, |wall| wall - 40)));
        let bounds = Bounds { left: from.x.0, top: from.y.0, right: to.x.0, bottom: to.y.0 };
        areas.boxes.push((areas.side_of(run[0]).unwrap_or_default(), bounds));
        areas.walls.extend(wall.map(|wall| (turned(left, wall), turned(right, wall))));
        least = wall.unwrap_or_default() + 40;
    }
}
