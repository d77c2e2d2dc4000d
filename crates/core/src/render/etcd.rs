//! The stage for etcd. A request crosses the network from the programs on the left, through the API servers if there are
//! any, to the members. The store and the members' logs stand beside or below the network.
//!
//! Lengths in this module are in whole pixels.

mod keys;
mod kubernetes;
mod logs;
mod plan;
mod terminal;

use super::key::Key;
use super::layout::{Beside, Layout};
use super::pen::Pen;
use super::stage::{Seen, Stage, describe_service};
use super::target::Target;
use super::timeline::Lane;
use super::{Shape, partition, px};
use crate::protocol::cluster::NodeId;
use crate::services::etcd::view::View;
use crate::session::scene::Scene;
use plan::Plan;

/// The network, the store and the logs.
pub static ETCD: Stage = stage::<true>();

/// The same without kubectl's terminal, because the console takes its place.
pub(super) static ETCD_BESIDE_CONSOLE: Stage = stage::<false>();

const fn stage<const HAS_TERMINAL: bool>() -> Stage {
    Stage {
        layout: |scene, frame, beside| {
            partition::grouped(scene, frame, &|it| {
                Plan::new(scene, it, HAS_TERMINAL).layout(beside)
            })
        },
        beside: |scene, layout, seen| {
            let plan = Plan::new(scene, layout.frame, HAS_TERMINAL);
            partition::behind(scene, layout, beside(&plan, layout, seen))
        },
        describe: describe_service,
        lanes,
        has_members_on_the_right: true,
    }
}

fn view(scene: &Scene) -> &View {
    scene
        .service
        .as_ref()
        .and_then(|it| it.open())
        .unwrap_or_else(|| unreachable!("this stage is for etcd"))
}

fn beside(plan: &Plan, layout: &Layout, seen: Seen) -> Vec<Shape> {
    let (mut pen, mut key) = (Pen::default(), Key::default());
    let selected = match seen.selected {
        Some(Target::Cell(_, index)) => Some(index),
        _ => None,
    };
    if let Some((kubectl, area)) = plan.terminal {
        terminal::draw(plan, kubectl, area, &mut pen);
    }
    match &plan.view.census {
        Some(status) => kubernetes::draw(plan, layout, status, selected, &mut pen),
        None => keys::draw(plan, selected, &mut pen),
    }
    if matches!(layout.beside, Beside::All | Beside::Logs) {
        logs::draw(plan, selected, layout.beside == Beside::All, &mut key, &mut pen);
    }
    plan.view.census.iter().for_each(|status| kubernetes::explain(status, &mut key));
    pen.0.extend(key.shape(px(plan.whole.left).0, px(plan.whole.right).0, plan.frame));
    pen.0
}

fn lanes(scene: &Scene) -> Vec<Lane> {
    let view = view(scene);
    if view.census.is_some() { kubernetes::lanes(view, scene.step) } else { Vec::new() }
}

fn id(place: usize) -> NodeId {
    NodeId(place as u8)
}
