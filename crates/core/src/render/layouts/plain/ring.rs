//! Arranges up to five nodes in a ring, with the clients on the left and the logs on the right or below.

use super::grid::Grid;
use super::plan::{ClientPlace, GAP, Plan};
use super::words::Type;
use super::{clients, footer, logs};
use crate::protocol::profile::Picture;
use crate::render::Point;
use crate::render::parts::layout::{Bounds, count, outer_radius, tenths};
use crate::render::parts::room::Room;
use crate::scenario::picture_parts::Part;

/// The greatest distance between two rows of nodes.
const PITCH: i32 = 1_500;

/// The height of a log below the nodes, with the space around it.
const STACKED_LOG: i32 = 360;

/// The room above and below stacked nodes, which a card needs.
const CARD_ROOM: i32 = 420;

/// True if there are no groups, and a ring has room for its nodes, names and entries.
pub(super) fn fits(plan: &Plan) -> bool {
    let (storing, others) = by_role(plan);
    let width = tenths(plan.frame.width);
    let has_shape = plan.sections().iter().all(|(label, _)| label.is_none())
        && storing.len().max(others.len()) <= 5
        && (others.is_empty() || plan.scene.picture == Picture::Ballots)
        && plan.callers.len() <= 3;
    let has_short_names = plan.long_name_width() == 0
        && plan.least_radius() <= width / 15
        && plan.callers.iter().all(|it| clients::width(plan, it) <= width / 6);
    let log_room = if plan.is_narrow() { width * 3 / 4 } else { width * 2 / 5 };
    let has_short_entries = logs::width_for(plan, 1) <= log_room
        && (others.is_empty() || plan.entries.width <= width / 5);
    has_shape && has_short_names && has_short_entries
}

/// The nodes that store values, and the others.
fn by_role(plan: &Plan) -> (Vec<usize>, Vec<usize>) {
    plan.members.iter().partition(|it| plan.has_log(**it))
}

pub(super) fn arrange(plan: &mut Plan) {
    let font = plan.font;
    let is_roomy = font == Type::LARGE;
    let (storing, others) = by_role(plan);
    let rows = storing.len().max(others.len()).max(1);

    let height = tenths(plan.frame.height) - footer::height(plan);
    plan.footer = Bounds { top: height, bottom: tenths(plan.frame.height), ..plan.footer };
    let Regions { network, levels, logs, dock } = Regions::new(plan, height, storing.len());
    plan.shared_dock = dock;

    let share = if others.is_empty() { 38 } else { 32 };
    plan.radius = (levels.pitch(rows) * share / 100).clamp(150, if is_roomy { 430 } else { 240 });
    let mut value_room = font.size * 9 / 2;
    if has_values_below(plan) {
        plan.radius = plan.radius.min(190);
        value_room = GAP;
    }
    if !plan.settings.has_fixed_ring {
        plan.radius = plan.radius.max(plan.least_radius());
        plan.height = needed_height(plan, storing.len(), rows);
        value_room = plan.entries.width + 2 * GAP;
    }

    // The nodes on the right leave room for their roles, and those on the left for their values.
    let margin = if is_roomy { (network.width() / 8).min(950) } else { 50 };
    plan.has_logs_at_nodes = !others.is_empty() && !is_stacked(plan);
    let right =
        network.right - outer_radius(plan.radius) - if plan.has_logs_at_nodes { 0 } else { margin };
    let client = client_area(plan, network, levels);
    let indent = if rows > 3 && plan.is_narrow() { 28 } else { 45 };
    let inner = client.middle().x.0 + (right - client.middle().x.0) * indent / 100;
    let inner = inner.max(client.right + outer_radius(plan.radius));
    for (rank, node) in storing.iter().enumerate() {
        let across = if others.is_empty() { across(rank, storing.len()) } else { 100 };
        let x = inner + (right - inner) * across / 100;
        plan.places[*node] = Point::new(x, levels.row(rank, storing.len()));
    }
    for (rank, node) in others.iter().enumerate() {
        let x = network.left + value_room + plan.radius + margin * 3 / 2;
        plan.places[*node] = Point::new(x, levels.row(rank, others.len()));
    }

    if others.is_empty() {
        let end = tenths(plan.frame.width) - GAP;
        let heights = (1..rows).map(|row| levels.row(row, rows) - levels.pitch(rows) / 2);
        plan.borders = heights.map(|y| (Point::new(client.right, y), Point::new(end, y))).collect();
    }
    place_clients(plan, client, levels);
    plan.logs = storing.into_iter().zip(logs).collect();
    divide_table(plan);
    plan.room = Room::new(network);
}

/// True if the logs stand below the nodes.
fn is_stacked(plan: &Plan) -> bool {
    plan.is_narrow() && (!plan.settings.has_fixed_ring || plan.scene.picture != Picture::Ballots)
}

/// True if the proposers have no room for their values on their left.
pub(super) fn has_values_below(plan: &Plan) -> bool {
    plan.is_narrow() && !is_stacked(plan)
}

/// Divides the width of the rows among the logs and the variables.
fn divide_table(plan: &mut Plan) {
    let Some((_, table)) = plan.logs.first().copied() else { return };
    let room = table.width() - plan.variables.iter().map(|it| it.width).sum::<i32>();
    plan.grid = Grid::new(plan, room);

    let is_ballots = plan.scene.picture == Picture::Ballots;
    let width = match plan.grid {
        _ if !logs::is_shown(plan) => 0,
        Some(grid) => grid.width().max(plan.font.size * 10),
        None if !plan.settings.has_fixed_ring => room,
        None if is_ballots => plan.font.size * 8,
        None => plan.font.size * 20,
    };
    let width = width.min(room);

    // An acceptor promises before it accepts, so its variables come first.
    let mut left = if is_ballots { table.left } else { table.left + width };
    for column in &mut plan.variables {
        column.left = left;
        left += column.width;
    }
    let left = if is_ballots { left } else { table.left };
    for (_, place) in &mut plan.logs {
        *place = Bounds { left, right: left + width, ..*place };
    }
}

fn needed_height(plan: &Plan, logs: usize, rows: usize) -> i32 {
    let pitch = (plan.least_radius() * 12 / 5).max(600);
    let network =
        (pitch * count(rows)).max(if rows > 1 || plan.callers.len() > 1 { 2_700 } else { 1_500 });
    let mut around = plan.font.size * 2 + footer::height(plan);
    if plan.is_narrow() {
        around += CARD_ROOM * (1 + i32::from(plan.shared_dock.is_some()));
        around += STACKED_LOG * count(logs) * i32::from(logs::has_room(plan));
    }
    network + around
}

/// The column of the clients, with the height of one client's body.
fn client_area(plan: &Plan, network: Bounds, levels: Bounds) -> Bounds {
    let size = plan.font.size;
    let corner = Point::new(network.left, 0);
    if plan.settings.has_fixed_ring {
        let side = 2 * (levels.height() / 11).clamp(size * 5 / 4, size * 2);
        return Bounds::at(corner, side + 2 * size, side);
    }
    let is_kept = plan.settings.reserved.has(Part::Clients) && !plan.contents.clients.is_empty();
    let is_unused = plan.callers.is_empty() && !is_kept;
    let width = if is_unused { 0 } else { (tenths(plan.frame.width) / 6).max(size * 6) };
    Bounds::at(corner, width, clients::height(plan))
}

/// Each client stands level with its node if it can, or else at the nearest free height.
fn place_clients(plan: &mut Plan, area: Bounds, levels: Bounds) {
    let fits_names = !plan.settings.has_fixed_ring;
    let rows = if fits_names { 3 } else { plan.members.len().max(plan.callers.len()) };
    let apart = levels.pitch(plan.callers.len().max(3)) - 10;
    let mut placed: Vec<ClientPlace> = Vec::new();
    for caller in &plan.callers {
        let wanted = plan.places.get(caller.home).map_or(0, |it| it.y.0);
        let heights = (0..rows).map(|row| levels.row(row, rows));
        let free =
            heights.filter(|y| placed.iter().all(|it| (it.body.middle().y.0 - y).abs() >= apart));
        let at = Point::new(
            area.middle().x.0,
            free.min_by_key(|y| y.abs_diff(wanted)).unwrap_or(wanted),
        );

        let width = if fits_names { clients::width(plan, caller) } else { area.height() };
        let body = Bounds::around(at, width, area.height());
        let top = body.bottom + 20;
        let status = if fits_names {
            Bounds { top, bottom: top + 2 * plan.font.line(), ..area }
        } else {
            let width = plan.font.width(&caller.outcome);
            Bounds::at(Point::new((at.x.0 - width / 2).max(0), top), width, plan.font.line())
        };
        placed.push(ClientPlace { body, status });
    }
    plan.clients = placed;
}

/// The division of the picture.
struct Regions {
    network: Bounds,
    /// The part of the network over whose height the nodes are spread.
    levels: Bounds,
    logs: Vec<Bounds>,
    /// The place of the cards, if there is none among the links.
    dock: Option<Bounds>,
}

impl Regions {
    fn new(plan: &Plan, height: i32, rows: usize) -> Regions {
        let font = plan.font;
        let width = tenths(plan.frame.width);
        let heading = font.size * 2;
        let margin = if font == Type::LARGE { 300 } else { 80 };
        let names = plan.members.iter().map(|it| font.width(plan.name(*it)) + GAP);
        let name = names.fold(font.size * 2, i32::max);
        let log = |left: i32, middle: i32, height: i32| Bounds {
            left,
            top: middle - height / 2,
            right: width - margin,
            bottom: middle + height / 2,
        };

        let has_roles = rows < plan.members.len();
        let dock_height = CARD_ROOM * i32::from(plan.is_narrow() && has_roles);
        let dock = |top: i32| {
            (dock_height > 0).then(|| Bounds::at(Point::new(20, top), width - 40, dock_height))
        };

        if is_stacked(plan) {
            let top = height - STACKED_LOG * count(rows) * i32::from(logs::has_room(plan));
            let network = Bounds {
                left: 20,
                top: 20,
                right: width - 20,
                bottom: top - heading - dock_height,
            };
            let middle = |row: usize| top + STACKED_LOG * count(row) + STACKED_LOG / 2;
            let logs = (0..rows).map(|row| log(margin + name, middle(row), STACKED_LOG - 40));
            let levels =
                centered(network.top + CARD_ROOM / 2, network.bottom - CARD_ROOM / 3, rows);
            return Regions { network, levels, logs: logs.collect(), dock: dock(network.bottom) };
        }

        let keeps_log_room = plan.settings.reserved.has(Part::Logs) && plan.scene.has_log;
        let log_width = match plan.settings.has_fixed_ring {
            false if keeps_log_room && !has_roles => width * 2 / 5,
            false => logs::width_for(plan, plan.entries.count).max(width / 6).min(width * 2 / 5),
            true if !logs::has_room(plan) => 0,
            true => (width * 2 / 5).max(1_740),
        };
        let left = width - margin - log_width;
        let height = height - dock_height;
        // Without a table, the nodes stand in the middle.
        let spare = if log_width == 0 { (width - font.size * 44).max(0) / 2 } else { 0 };
        let right = left - spare - if has_roles { GAP } else { name };
        let network = Bounds { left: margin + spare, top: 20, right, bottom: height - 20 };
        let levels = centered(heading - GAP, height - GAP, rows);
        let pitch = (levels.bottom - levels.top) / count(rows.max(1));
        let tall = (font.box_height() + font.size).min(pitch - 60).max(font.size);
        let logs = (0..rows).map(|row| log(left, levels.row(row, rows), tall));
        Regions { network, levels, logs: logs.collect(), dock: dock(height) }
    }
}

/// As much of the height between `top` and `bottom` as these rows need.
fn centered(top: i32, bottom: i32, rows: usize) -> Bounds {
    let spare = (bottom - top - PITCH * count(rows.max(3))).max(0);
    Bounds { top: top + spare / 2, bottom: bottom - spare / 2, ..Bounds::default() }
}

/// How far right a node of a ring stands, in percent. Each node is level with its log.
fn across(rank: usize, size: usize) -> i32 {
    match size {
        1 | 2 => 70,
        5 => [45, 100, 0, 100, 45][rank],
        _ => 100 * count((size - rank) % 2),
    }
}
