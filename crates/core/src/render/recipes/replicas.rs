//! Each server's own copy of the most recently changed node, which is what a local read would return.

use super::Plan;
use crate::language::tr;
use crate::render::layout::count;
use crate::render::pen::{Pen, fitted};

/// Draws the copies in a row below the tree. A stale copy is yellow.
pub(super) fn draw(plan: &Plan, pen: &mut Pen) {
    let (Some(top), all) = (plan.replicas, &plan.view.replicas) else { return };
    let pitch = ((plan.right - plan.left) / count(all.len().max(1))).min(140);
    for (place, replica) in all.iter().enumerate() {
        let x = (plan.left + plan.right + pitch * (2 * count(place) + 1 - count(all.len()))) / 2;
        if replica.is_stale {
            pen.rect("differs", (x - pitch / 2 + 2, top), (pitch - 4, 24), 6);
        }
        let (name, data) = (&plan.scene.nodes[replica.server.index()].name, &replica.data);
        let text = tr!("{name} has {data}", name, data = data.as_deref().unwrap_or(tr!("none")));
        pen.centred("verdict", x, top + 17, &fitted(&text, pitch - 8));
    }
}
