//! The path around a group of voters and its label. It has steps where the group has only a part of a row.

use super::super::super::plan::{GAP, Plan};
use super::rows::Rows;
use crate::picture::Point;
use crate::picture::marks::quorum;
use crate::picture::parts::layout::{Bounds, along, length};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::sort::sort_by_number;

/// How far the outermost outline keeps inside its cells, how much further each next one does, and the most for the third.
const OUTERMOST: i32 = 35;
const APART: i32 = 45;
pub(super) const DEEPEST: i32 = OUTERMOST + 2 * APART;

/// The width of the strip between the servers and the labels, through which an outline joins its rows and its label.
pub(super) const SPINE: i32 = 2 * DEEPEST + APART;

/// The radius of a corner.
const CORNER: i32 = 150;

/// The outline of these voters and a tab. It keeps inside `depth` other outlines, whose edges would otherwise coincide with its own.
pub(super) fn path(plan: &Plan, rows: &Rows, voters: NodeSet, tab: Bounds, depth: i32) -> String {
    let is_voter = |(node, _): &&(usize, Bounds)| voters.contains(NodeId(*node as u8));
    let spine = (rows.zone.right - SPINE / 2, rows.zone.right + SPINE / 2);

    let mut areas = vec![tab];
    let mut holes = String::new();
    for row in &rows.rows {
        let mut from_first_voter = row.iter().skip_while(|seat| !is_voter(seat)).peekable();
        areas.extend(from_first_voter.peek().map(|(_, cell)| *cell));

        // A reader's own change can remove a server from the middle of a row.
        for (node, _) in
            from_first_voter.filter(|seat| !is_voter(seat) && plan.members.contains(&seat.0))
        {
            holes +=
                &quorum::around(&[0], &[plan.places[*node]], plan.radius + GAP / 2 + APART * depth);
        }
    }

    let mut levels = Vec::from_iter(areas.iter().flat_map(|area| [area.top, area.bottom]));
    sort_by_number(&mut levels, |level| level.unsigned_abs().into());
    levels.dedup();

    // Clockwise, the path goes down the right edges of all levels, and then up their left edges.
    let (mut down, mut up) = (Vec::new(), Vec::new());
    for pair in levels.windows(2) {
        let here = areas.iter().filter(|area| area.top <= pair[0] && pair[1] <= area.bottom);
        let (left, right) =
            here.fold(spine, |(left, right), area| (left.min(area.left), right.max(area.right)));
        down.extend(pair.iter().map(|level| Point::new(right, *level)));
        up.extend(pair.iter().map(|level| Point::new(left, *level)));
    }
    down.extend(up.into_iter().rev());
    down.dedup();
    rounded(&inset(&corners(&down), OUTERMOST + APART * depth)) + &holes
}

/// Each point of a closed path, between its neighbors.
fn with_neighbors(points: &[Point]) -> impl Iterator<Item = [Point; 3]> {
    let all = points.len();
    (0..all).map(move |index| [all - 1, 0, 1].map(|offset| points[(index + offset) % all]))
}

/// The points at which a path of level and upright lines turns.
fn corners(points: &[Point]) -> Vec<Point> {
    let turns = |[before, _, after]: &[Point; 3]| before.x != after.x && before.y != after.y;
    with_neighbors(points).filter(turns).map(|[_, corner, _]| corner).collect()
}

/// Moves both lines of each corner toward the inside, which on a clockwise path is on their right.
fn inset(corners: &[Point], distance: i32) -> Vec<Point> {
    let moved = |[before, corner, after]: [Point; 3]| {
        let (across, down) = ((after.x.0 - before.x.0).signum(), (after.y.0 - before.y.0).signum());
        Point::new(corner.x.0 - distance * down, corner.y.0 + distance * across)
    };
    with_neighbors(corners).map(moved).collect()
}

fn rounded(corners: &[Point]) -> String {
    let mut data = String::new();
    for [before, corner, after] in with_neighbors(corners) {
        let [start, end] = [before, after].map(|next| {
            let side = length(next.x.0 - corner.x.0, next.y.0 - corner.y.0);
            along(corner, next, CORNER.min(side / 2))
        });
        data += &format!("{}{start}Q{corner} {end}", if data.is_empty() { "M" } else { "L" });
    }
    data + "z"
}
