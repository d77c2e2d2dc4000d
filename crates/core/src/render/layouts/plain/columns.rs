//! Arranges groups side by side, with the clients above the nodes and each log below its node.

use super::plan::{Arrangement, ClientPlace, GAP, GroupPlace, Labels, Plan};
use super::{clients, groups, logs};
use crate::protocol::sort::sort_by_number;
use crate::render::Point;
use crate::render::parts::layout::{Bounds, count, outer_radius, tenths};

/// The space between two groups, which a partition needs.
const BETWEEN: i32 = 240;

/// The width of each node's column.
fn pitch(plan: &Plan) -> i32 {
    let room = tenths(plan.frame.width)
        - 2 * plan.font.size
        - BETWEEN * (count(plan.sections().len()) - 1);
    (room / count(plan.members.len().max(1))).min(plan.font.size * 17)
}

/// True if there are groups, and their columns hold every name, label and entry.
pub(super) fn fit(plan: &Plan) -> bool {
    let pitch = pitch(plan);
    let sections = plan.sections();
    let widest = plan.long_name_width().max(plan.entries.width + 2 * logs::PADDING);
    let holds_label = |(label, nodes): &(Option<&str>, Vec<usize>)| {
        plan.font.width(label.unwrap_or_default()) + 2 * GAP <= pitch * count(nodes.len())
    };
    let clients: i32 =
        plan.callers.iter().map(|it| clients::width(plan, it) + plan.font.size * 8).sum();

    !plan.is_narrow()
        && sections.iter().any(|(label, _)| label.is_some())
        && pitch >= (plan.font.size * 55 / 7).max(widest + 2 * GAP)
        && sections.iter().all(holds_label)
        && clients <= plan.footer.width()
}

/// Places everything below `top`, and returns where it ends.
pub(super) fn arrange(plan: &mut Plan, top: i32) -> i32 {
    let font = plan.font;
    let pitch = pitch(plan);
    let sections = plan.sections();
    plan.arrangement = Arrangement::Columns;
    plan.radius = plan.least_radius().max(font.size * 2);
    plan.swing = 300;

    let above = if plan.callers.is_empty() { 0 } else { clients::height(plan) + GAP };
    let box_top = top + above + 2 * GAP;
    let y = box_top + 2 * GAP + outer_radius(plan.radius);
    let name_top = y + outer_radius(plan.radius);
    let role_top = name_top + font.line() * i32::from(plan.long_name_width() > 0);
    let log_top = role_top + font.line() + GAP / 2;
    let log_bottom = log_top + logs::stack_height(plan);
    let heights = sections.iter().filter_map(|(label, nodes)| {
        Some(groups::words_height(plan, (*label)?, pitch * count(nodes.len()) - 2 * GAP))
    });
    let bottom = log_bottom + heights.max().unwrap_or(0) + 2 * GAP;

    let whole = pitch * count(plan.members.len()) + BETWEEN * (count(sections.len()) - 1);
    let mut left = (tenths(plan.frame.width) - whole) / 2;
    for (label, nodes) in sections {
        let area = Bounds { left, top: box_top, right: left + pitch * count(nodes.len()), bottom };
        if label.is_some() {
            plan.groups
                .push(GroupPlace { area, words: Bounds { top: log_bottom, ..area }.padded(-GAP) });
        }
        for node in nodes {
            let line = |top| Bounds::at(Point::new(left + GAP / 2, top), pitch - GAP, font.line());
            plan.places[node] = Point::new(left + pitch / 2, y);
            plan.labels[node] = Labels { name: line(name_top), role: line(role_top), badge: None };
            plan.logs.push((
                node,
                Bounds::at(Point::new(left + GAP, log_top), pitch - 2 * GAP, log_bottom - log_top),
            ));

            // Inside a group, a partition ends above the label.
            left += pitch;
            let (x, end) =
                if left == area.right { (left + BETWEEN / 2, bottom) } else { (left, log_bottom) };
            plan.borders.push((Point::new(x, box_top), Point::new(x, end)));
        }
        left += BETWEEN;
    }

    place_clients(plan, top + GAP / 2);
    bottom
}

/// Puts each client above the node that it asks first, as far as the others leave room.
fn place_clients(plan: &mut Plan, top: i32) {
    let home = |index: usize| plan.places.get(plan.callers[index].home).map_or(0, |it| it.x.0);
    let mut order = Vec::from_iter(0..plan.callers.len());
    sort_by_number(&mut order, |index| home(*index).unsigned_abs().into());

    let bodies: i32 = plan.callers.iter().map(|it| clients::width(plan, it)).sum();
    let status_width = ((plan.footer.width() - bodies) / count(order.len().max(1)))
        .min(plan.entries.width.max(plan.font.size * 7) + 2 * GAP);
    let mut rest = bodies + status_width * count(order.len());
    let mut places = vec![ClientPlace::default(); order.len()];
    let mut free = plan.footer.left;
    for (rank, index) in order.iter().enumerate() {
        let width = clients::width(plan, &plan.callers[*index]);
        let left = (home(*index) - width / 2).min(plan.footer.right - rest).max(free);
        let body = Bounds::at(Point::new(left, top), width, clients::height(plan));
        places[*index] = ClientPlace {
            body,
            status: Bounds { left: body.right + GAP, right: plan.footer.right, ..body },
        };
        if rank > 0 {
            places[order[rank - 1]].status.right = left - GAP;
        }
        free = body.right + status_width;
        rest -= width + status_width;
    }
    plan.clients = places;
}
