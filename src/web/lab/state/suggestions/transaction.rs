//! The requests in a lab with one transaction: to commit it, to abort it, and to read one of its keys.

use super::Suggestion;
use super::requests::free_client;
use crate::web::icons;
use crate::web::lab::state::LabState;
use quorarium_core::scene::{NodeScene, Scene};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::transaction::{ABORT, COMMIT, Status};
use quorarium_engine::translation::tr;

/// Commits the transaction. Once that has begun, the button opens the menu of reads.
pub(super) fn button(state: &LabState) -> Suggestion {
    let scene = &*state.run.shown.scene;
    if has_begun(scene) {
        return Suggestion::new(icons::CLIENT, tr!("Read"), tr!("a booking"), "sheet write");
    }
    commit(scene).unwrap_or_else(|| {
        let reason = tr!("The coordinator must be running, with a leader if it is a Raft group.");
        let hint = if scene.has_leaders() { tr!("no leader") } else { tr!("not running") };
        Suggestion::unavailable(icons::PEN, tr!("Commit"), hint, reason)
    })
}

/// Everything that a client can ask for now.
pub(super) fn choices(scene: &Scene) -> Vec<Suggestion> {
    let mut all = Vec::from_iter(commit(scene).filter(|_| !has_begun(scene)));
    let mut aborts = Vec::new();
    for (id, node @ NodeScene { name, .. }) in (0..).map(NodeId).zip(&scene.nodes) {
        let Some(it) =
            node.view.as_ref().and_then(|it| it.transaction.as_ref()?.participant.as_ref())
        else {
            continue;
        };
        let (key, client) = (it.key, free_client(scene, id));
        let action = format!("do request get {key} to {name} as {client}");
        all.push(Suggestion::new(
            icons::CLIENT,
            tr!("Read"),
            tr!("{key} from {name}", key, name),
            action,
        ));
        if it.status == Status::Working {
            let action = format!("do propose {name} {ABORT}");
            aborts.push(Suggestion::new(
                icons::CROSS,
                tr!("Abort"),
                tr!("at {name}", name),
                action,
            ));
        }
    }
    all.append(&mut aborts);
    all
}

/// True if a coordinator has logged anything but a no-op.
fn has_begun(scene: &Scene) -> bool {
    let coordinators = scene.nodes.iter().filter(|node| scene.coordinates(node));
    // A deposed leader may hold a start record that will never be committed.
    let current = coordinators.filter(|node| node.leads() || scene.leader().is_none());
    let mut views = current.filter_map(|node| node.view.as_ref().or(node.disk_view.as_ref()));
    views.any(|view| view.log.iter().any(|cell| !cell.is_noop()))
}

fn commit(scene: &Scene) -> Option<Suggestion> {
    let place = if scene.has_leaders() { scene.leader()? } else { 0 };
    let NodeScene { name, .. } = scene.nodes.get(place).filter(|node| node.up && !node.paused)?;
    Some(Suggestion::new(
        icons::PEN,
        tr!("Commit"),
        tr!("at {name}", name),
        format!("do propose {name} {COMMIT}"),
    ))
}
