//! Places the nodes of a transaction level with their rows, so that no node stands next to another
//! node's state.

use crate::picture::Point;
use crate::picture::parts::docks::{Dock, Docks};
use crate::picture::parts::layout::{AROUND, Bounds, Layout, count, length, outer_radius};
use crate::picture::parts::table::has_logs;
use crate::picture::shown::ShownScene;

/// The least and the greatest radius of a node.
const SMALLEST: i32 = 130;
const LARGEST: i32 = 340;

/// The least width of the dock.
const DOCK_LEAST: i32 = 1_500;

/// The places, the radius and the dock, unless the rows are below the network or too close together.
///
/// The coordinator takes the upper left corner and the dock the lower left one. The participants curve
/// around the lower right corner, so that no link passes behind a node. A coordinator of several nodes
/// cannot stand like this, because rows are too close together for the messages between them.
pub fn with_rows(scene: &ShownScene, layout: &Layout) -> Option<(Vec<Point>, i32, Docks)> {
    let rows = layout.rows;
    let network = rows.table.network;
    if rows.table.is_stacked || !has_logs(layout.beside) {
        return None;
    }

    let (coordinators, participants): (Vec<usize>, Vec<usize>) =
        (0..scene.nodes.len()).partition(|node| scene.coordinates(&scene.nodes[*node]));
    let [coordinator] = coordinators[..] else { return None };

    let largest = (network.right / 14).min(LARGEST);
    let left = outer_radius(largest) + if network.right >= 4_400 { 300 } else { 60 };
    let right = network.right - outer_radius(largest) - network.right / 20;
    let bend = |rank: usize, all: usize| {
        (right - left) / 3 * count(rank).pow(3) / count(all - 1).max(1).pow(3)
    };

    let mut places = vec![Point::default(); scene.nodes.len()];
    places[coordinator] = Point::new(left, rows.middle(coordinator));
    for (rank, node) in participants.iter().enumerate() {
        places[*node] = Point::new(right - bend(rank, participants.len()), rows.middle(*node));
    }

    let half_distance = |it: &[Point]| length(it[1].x.0 - it[0].x.0, it[1].y.0 - it[0].y.0) / 2;
    let last = places[*participants.last()?];
    let margins = [rows.first - 120, network.bottom - last.y.0];
    let outer = places.windows(2).map(half_distance).chain(margins).min()?;
    let radius = (outer - AROUND).min(largest);

    let outer = outer_radius(radius);
    let dock = Dock::under(Bounds { right: last.x.0 - outer - 60, ..network });
    let is_clear = places[coordinator].y.0 + outer <= dock.ceiling();
    let fits = radius >= SMALLEST && dock.room.right - dock.room.left >= DOCK_LEAST && is_clear;
    fits.then_some((places, radius, Docks::Shared(dock)))
}
