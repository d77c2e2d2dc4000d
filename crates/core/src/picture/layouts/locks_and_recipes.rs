//! The stage for ZooKeeper, and for a lock on etcd. Beside the cluster, each client has a row with
//! its belief, its session and its own node. The service's tree is above the rows.

mod client_rows;
mod data;
mod tree;

use super::service::{self, ServiceStages};
use super::stage::{Stage, describe_service};
use super::timeline::{Lane, Span};
use crate::scene::Scene;
use crate::services::recipe::view::View;
use data::TREE;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::translation::{msg, tr};

/// The cluster, and the tree and the clients' rows beside or below it.
pub static RECIPES: Stage = Stage {
    layout: |scene, frame, beside| service::layout_with_data(&TREE, scene, frame, beside),
    beside: |scene, layout, seen| service::beside(&TREE, scene, layout, seen),
    describe: describe_service,
    lanes,
};

pub(in crate::picture) static STAGES: ServiceStages = ServiceStages {
    alone: &RECIPES,
    beside_console: Stage {
        layout: |scene, frame, beside| service::layout(&TREE, scene, frame, beside),
        ..RECIPES
    },
    data: &TREE,
};

fn view(scene: &Scene) -> &View {
    scene.recipes().unwrap_or_else(|| unreachable!("this stage is for recipes"))
}

fn names(scene: &Scene, nodes: NodeSet) -> Vec<&str> {
    nodes.iter().map(|it| &*scene.nodes[it.index()].name).collect()
}

fn events(count: usize) -> String {
    if count == 1 { tr!("1 event").to_string() } else { tr!("{count} events", count) }
}

/// The timeline lanes that show which client holds the lock, and which clients believe that they hold it.
fn lanes(scene: &Scene) -> Vec<Lane> {
    let Some(view) = scene.recipes() else { return Vec::new() };
    let (mut says, mut believe) = (Vec::new(), Vec::new());
    for (step, holding) in view.history.iter() {
        says.push((
            *step,
            names(scene, holding.holders).join(&format!(" {} ", tr!("and"))),
            Span::Solid,
        ));
        let span = if (holding.believers - holding.holders).is_empty() {
            Span::Outline
        } else {
            Span::Marked
        };
        believe.push((
            *step,
            names(scene, holding.believers).join(&format!(" {} ", tr!("and"))),
            span,
        ));
    }
    for spans in [&mut says, &mut believe] {
        spans.push((scene.step, String::new(), Span::Outline));
    }
    if view.lock.is_some() {
        vec![(msg!("Holds lock"), says), (msg!("Claims lock"), believe)]
    } else {
        Vec::new()
    }
}
