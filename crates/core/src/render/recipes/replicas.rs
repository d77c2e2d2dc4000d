//! Each server's own copy of the most recently changed node, which is what a local read would return.

use super::plan::Plan;
use crate::language::tr;
use crate::render::area::center;
use crate::render::layout::{Layout, count};
use crate::render::pen::{Pen, fitted_words};

/// Draws each copy below its server, and marks the stale ones.
pub(super) fn draw(plan: &Plan, layout: &Layout, pen: &mut Pen) {
    for replica in plan.view.replicas.iter().filter(|_| plan.shows_replicas()) {
        let (server, data) = (replica.server.index(), replica.data.as_deref());
        let (x, y) = center(layout, server);
        let (name, area) = (&plan.scene.nodes[server].name, plan.replica((x, y)));
        let text = tr!("{name} has {data}", name, data = data.unwrap_or(tr!("none")));
        let text = fitted_words(&text, area.width() - 8);
        let width = count(text.chars().count()) * 65 / 10 + 8;
        let left = (x - width / 2).max(area.left);
        let class = if replica.is_stale { "differs" } else { "backing" };
        pen.rect(class, (left, area.top), (width, area.height()), 5);
        pen.centred("verdict", left + width / 2, area.bottom - 4, &text);
    }
}
