//! Places the servers in rows: those that leave, those that stay, and those that join. They keep their places for the whole run.

use super::super::super::plan::{Arrangement, ClientPlace, GAP, Plan};
use super::super::super::walls::Walls;
use super::super::super::words::Type;
use super::super::super::{clients, ring};
use super::super::{area, is_upright, take_area};
use super::outline::{DEEPEST, SPINE};
use crate::picture::Point;
use crate::picture::parts::layout::{Bounds, count};
use crate::picture::parts::node;
use crate::picture::shown::configurations::Outline;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::sort::sort_by_number;

/// The servers that a row has at first. It gets more if there would be too many rows.
const ROW_LENGTH: usize = 3;

/// The places that the servers and the labels share.
pub(super) struct Rows {
    /// The servers of each row from left to right, each with its cell. The outer cells reach to the edges of the zone.
    pub rows: Vec<Vec<(usize, Bounds)>>,
    /// The area of the servers, and the column of the labels on its right.
    pub zone: Bounds,
    labels: Bounds,
    pitch: i32,
}

/// The servers of each row. Within a row, those that vote for longest stand on the right, where every outline passes.
fn seating(plan: &Plan) -> Vec<Vec<usize>> {
    let groups = &plan.settings.reserved.voters;
    let votes_in = |node: usize, group: &NodeSet| group.contains(NodeId(node as u8));
    let terms = |node: &usize| groups.iter().filter(|group| votes_in(*node, group)).count();

    let mut tiers = [const { Vec::new() }; 3];
    for node in &plan.seats {
        let is_founder = groups.first().is_none_or(|first| votes_in(*node, first));
        tiers[if is_founder { usize::from(terms(node) == groups.len()) } else { 2 }].push(*node);
    }
    sort_by_number(&mut tiers[0], |node| terms(node) as u64);
    sort_by_number(&mut tiers[2], |node| (groups.len() - terms(node)) as u64);

    let rows_max = if is_upright(plan) { 4 } else { 3 };
    let rows_for =
        |length: usize| tiers.iter().map(|tier| tier.len().div_ceil(length)).sum::<usize>();
    let length = (ROW_LENGTH..).find(|length| rows_for(*length) <= rows_max).unwrap_or(ROW_LENGTH);

    let mut rows = Vec::new();
    for tier in tiers.iter().filter(|tier| !tier.is_empty()) {
        let balanced = tier.len().div_ceil(tier.len().div_ceil(length));
        rows.extend(tier.chunks(balanced).map(<[usize]>::to_vec));
    }
    rows.iter_mut().for_each(|row| sort_by_number(row, |node| terms(node) as u64));
    rows
}

/// The height of the words below a server: its standing, and a name that does not fit into it.
fn words_height(plan: &Plan) -> i32 {
    plan.font.line() * if plan.has_names_outside { 3 } else { 1 }
}

/// The height of the line of clients below the servers of an upright picture.
fn clients_below(plan: &Plan) -> i32 {
    let has_clients = !plan.settings.reserved.clients.is_empty() || !plan.callers.is_empty();
    if is_upright(plan) && has_clients { clients::column_height(plan) + GAP } else { 0 }
}

fn least_height(plan: &Plan, rows: usize) -> i32 {
    // A low, wide frame has the small type, and no room for more than the smallest servers and titles of one line.
    let is_low = plan.font == Type::SMALL && !is_upright(plan);
    let (server, label) = if is_low { (2, 3) } else { (3, 5) };
    let row = plan.font.size * server + words_height(plan) + 2 * DEEPEST + GAP;
    // Three labels must fit even beside two rows.
    let labels = 3 * (plan.font.size * label + 2 * DEEPEST);
    let beside = if is_upright(plan) { 0 } else { plan.contents.clients.len() };
    (row * count(rows)).max(labels).max(clients::column_height(plan) * count(beside))
        + clients_below(plan)
}

impl Rows {
    pub fn of(plan: &Plan) -> Rows {
        let (seating, size) = (seating(plan), plan.font.size);
        let area = area(plan, least_height(plan, seating.len()));

        // A single row would be as high as three.
        let bottom = area.bottom - clients_below(plan);
        let height = (bottom - area.top).min(size * 11 * count(seating.len()).max(1));
        let top = (area.top + bottom - height) / 2;
        let width = if is_upright(plan) { size * 8 } else { (area.width() / 4).max(size * 11) };
        let labels =
            Bounds { left: area.right - width, top, right: area.right, bottom: top + height };

        let column = if is_upright(plan) { 0 } else { clients::column_width(plan) };
        let (left, right) = (area.left + column, labels.left - SPINE / 2);
        let longest = count(seating.iter().map(Vec::len).max().unwrap_or(1));
        let pitch = ((right - left - DEEPEST) / longest).min(size * 10);
        let zone = Bounds { left: right - pitch * longest - DEEPEST, right, ..labels };

        let mut rows = Vec::new();
        for (level, servers) in (0..).zip(&seating) {
            let [top, bottom] =
                [level, level + 1].map(|edge| zone.top + height * edge / count(seating.len()));
            let (length, start) =
                (count(servers.len()), zone.right - pitch * (longest + count(servers.len())) / 2);
            let border = |rank: i32| match rank {
                0 => zone.left,
                _ if rank == length => zone.right,
                _ => start + pitch * rank,
            };
            let cell =
                |rank: i32| Bounds { left: border(rank), top, right: border(rank + 1), bottom };
            rows.push(servers.iter().copied().zip((0..).map(cell)).collect());
        }
        Rows { rows, zone, labels, pitch }
    }

    /// The part of the labels' column that each outline encloses. It is level with the outline's rows, and with no other label.
    pub fn tabs(&self, outlines: &[Outline]) -> Vec<Bounds> {
        let spans = Vec::from_iter(outlines.iter().map(|outline| {
            let cells = self.rows.iter().flatten();
            let own = cells.filter(|(node, _)| outline.voters.contains(NodeId(*node as u8)));
            let edges = own.flat_map(|(_, cell)| [cell.top, cell.bottom]);
            let (top, bottom) = (edges.clone().min(), edges.max());
            Bounds {
                top: top.unwrap_or(self.zone.top),
                bottom: bottom.unwrap_or(self.zone.bottom),
                ..self.labels
            }
        }));
        if spans.len() == 1 {
            return spans;
        }

        let mut order = Vec::from_iter(0..spans.len());
        sort_by_number(&mut order, |index| spans[*index].middle().y.0.unsigned_abs().into());

        // Two labels share the column at the border of a row, if there is one.
        let border = |rank: usize| match (rank, spans.len(), &self.rows[..]) {
            (1, 2, [first, _, ..]) => {
                let lower = spans[order[1]].top;
                let inner = first[0].1.bottom..=self.rows[self.rows.len() - 1][0].1.top;
                lower.max(spans[order[0]].bottom).clamp(*inner.start(), *inner.end())
            }
            _ => self.labels.top + self.labels.height() * count(rank) / count(spans.len()),
        };
        let mut tabs = spans.clone();
        for (rank, index) in order.iter().enumerate() {
            tabs[*index] = Bounds { top: border(rank), bottom: border(rank + 1), ..self.labels };
        }
        tabs
    }

    /// A wall on each border between the cells of two sides of a partition.
    fn walls(&self, plan: &Plan) -> Walls {
        let sides = plan.scene.sides();
        let side =
            |node: usize| sides.iter().position(|side| side.nodes.contains(NodeId(node as u8)));

        let mut walls = Vec::new();
        let cells = self.rows.iter().flatten().filter(|(node, _)| side(*node).is_some());
        for (node, cell) in cells.clone() {
            for (_, next) in cells.clone().filter(|(other, _)| side(*other) != side(*node)) {
                let (left, right) = (cell.left.max(next.left), cell.right.min(next.right));
                if next.top == cell.top && next.left == cell.right {
                    walls.push((
                        Point::new(cell.right, cell.top),
                        Point::new(cell.right, cell.bottom),
                    ));
                } else if next.top == cell.bottom && left < right {
                    walls.push((Point::new(left, cell.bottom), Point::new(right, cell.bottom)));
                }
            }
        }
        Walls::straight(walls)
    }
}

pub(super) fn arrange(plan: &mut Plan) {
    let (size, line) = (plan.font.size, plan.font.line());
    plan.has_names_outside =
        plan.seats.iter().any(|node| node::is_long(plan.name(*node), size * 3 / 2));
    let rows = Rows::of(plan);
    let least = least_height(plan, rows.rows.len());
    take_area(plan, least);

    let height = rows.zone.height() / count(rows.rows.len()).max(1);
    let room = height - words_height(plan) - 2 * DEEPEST - GAP;
    plan.radius = (room / 2).min(rows.pitch * 3 / 10).min(size * 5 / 2).max(size);
    plan.arrangement = Arrangement::Bands;
    plan.network = rows.zone;

    for row in &rows.rows {
        let start = rows.zone.middle().x.0 + DEEPEST / 2 - rows.pitch * (count(row.len()) - 1) / 2;
        for (rank, (node, cell)) in (0..).zip(row) {
            let center = Point::new(
                start + rows.pitch * rank,
                cell.middle().y.0 - words_height(plan) / 2 + GAP / 3,
            );
            let corner =
                Point::new(center.x.0 - rows.pitch / 2, center.y.0 + plan.radius + GAP / 2);
            let words = Bounds::at(corner, rows.pitch, words_height(plan));
            let top = if plan.has_long_name(*node) { words.bottom - line } else { words.top };

            plan.places[*node] = center;
            plan.labels[*node].name = Bounds { bottom: top, ..words };
            plan.labels[*node].role = Bounds { top, bottom: top + line, ..words };
        }
    }
    plan.walls = rows.walls(plan);
    place_clients(plan, area(plan, least), rows.zone);
}

/// The clients stand on the left of the servers, or below them in an upright picture.
fn place_clients(plan: &mut Plan, area: Bounds, zone: Bounds) {
    if !is_upright(plan) {
        let right = (area.left + clients::column_width(plan)).midpoint(zone.left);
        let column = Bounds { left: right - clients::column_width(plan), right, ..area };
        let roomy = clients::column_height(plan) + plan.font.line() / 2;
        let pitch = roomy.min(area.height() / count(plan.callers.len()).max(1));
        return ring::place_clients(plan, column, pitch);
    }

    let (width, height) = (area.width() / count(plan.callers.len()).max(2), clients::height(plan));
    for (rank, caller) in (0..).zip(&plan.callers) {
        let (left, top) = (area.left + width * rank, area.bottom - clients::column_height(plan));
        let center = Point::new(left + width / 2, top + height / 2);
        let body = Bounds::around(center, clients::width(plan, caller).min(width), height);
        let status = Bounds { left, top: body.bottom, right: left + width, bottom: area.bottom };
        plan.clients.push(ClientPlace { body, status });
    }
}
