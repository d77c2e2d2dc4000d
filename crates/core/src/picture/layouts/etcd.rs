//! The stages for etcd. On its own, etcd has Raft's ring with its keys and leases beside it. Under
//! Kubernetes, a request crosses the network from the components on the left, through the API
//! servers, to the members, whose logs stand beside or below the network.

mod keys;
mod kubernetes;
mod logs;
mod plan;
mod terminal;

use super::service::{self, ServiceStages};
use super::stage::{Stage, describe_service};
use super::timeline::Lane;
use crate::picture::parts::key::{Key, has_class};
use crate::picture::parts::layout::{Beside, Layout};
use crate::picture::parts::partition;
use crate::picture::parts::pen::Pen;
use crate::picture::parts::target::Target;
use crate::picture::parts::viewpoint::Seen;
use crate::picture::shown::ShownScene;
use crate::picture::{Frame, Shape};
use crate::scene::Scene;
use crate::services::etcd::view::View;
use keys::KEYS;
use plan::Plan;
use quorarium_engine::protocol::cluster::NodeId;

/// The network, the store and the logs.
pub static ETCD: Stage = Stage { layout, beside, describe: describe_service, lanes };

pub(in crate::picture) static STAGES: ServiceStages = ServiceStages {
    alone: &ETCD,
    beside_console: Stage {
        layout: |scene, frame, beside| service::layout(&KEYS, scene, frame, beside),
        ..ETCD
    },
    data: &KEYS,
};

fn view(scene: &Scene) -> &View {
    scene
        .service
        .as_ref()
        .and_then(|it| it.open())
        .unwrap_or_else(|| unreachable!("this stage is for etcd"))
}

fn layout(scene: &ShownScene, frame: Frame, beside: Beside) -> Layout {
    match scene.kubectl() {
        Some(kubectl) => {
            partition::grouped(scene, frame, &|it| Plan::new(scene, it, kubectl).layout(beside))
        }
        None => service::layout_with_data(&KEYS, scene, frame, beside),
    }
}

fn beside(scene: &ShownScene, layout: &Layout, seen: Seen) -> Vec<Shape> {
    match scene.kubectl() {
        Some(kubectl) => {
            let plan = Plan::new(scene, layout.frame, kubectl);
            partition::behind(scene, layout, beside_kubernetes(&plan, layout, seen))
        }
        None => service::beside(&KEYS, scene, layout, seen),
    }
}

fn beside_kubernetes(plan: &Plan, layout: &Layout, seen: Seen) -> Vec<Shape> {
    let Some(status) = &plan.view.census else { return Vec::new() };
    let selected = match seen.selected {
        Some(Target::Cell(_, index)) => Some(index),
        _ => None,
    };

    let mut pen = Pen::default();
    let mut key = Key::default();
    terminal::draw(plan, &mut pen);
    kubernetes::draw(plan, status, selected, &mut pen);
    if matches!(layout.beside, Beside::All | Beside::Logs) {
        logs::draw(plan, selected, layout.beside == Beside::All, &mut key, &mut pen);
    }

    if !plan.scene.spec.is_lean || has_class(&pen.0, "pod") {
        kubernetes::explain(&mut key);
    }
    pen.0.extend(key.shape(plan.whole.left, plan.whole.right, plan.frame));
    pen.0
}

fn lanes(scene: &Scene) -> Vec<Lane> {
    let view = view(scene);
    if view.census.is_some() { kubernetes::lanes(view, scene.step) } else { Vec::new() }
}

fn id(place: usize) -> NodeId {
    NodeId(place as u8)
}

/// The view's notes about a node.
fn notes(scene: &ShownScene, place: usize) -> Vec<&str> {
    let notes = view(scene).notes.iter().filter(|(node, _)| *node == id(place));
    notes.map(|(_, note)| &**note).collect()
}

/// The entry that created a revision, as a click target in the leader's log, or else in the first member's log.
fn entry_of(scene: &ShownScene, revision: u64) -> Option<Target> {
    Some(Target::Cell(scene.leader().unwrap_or(0), view(scene).commit_of(revision)?.0))
}
