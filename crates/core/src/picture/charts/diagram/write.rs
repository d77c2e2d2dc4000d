//! The architecture of a replicated state machine, with the stage that the latest write has reached.

use super::{Arrow, Chart, Chip, Look, Route, Station};
use crate::picture::parts::node::latest_view;
use crate::scene::Scene;
use crate::session::Session;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::{CallId, written};
use quorarium_engine::protocol::inspect::{Glyph, LogCell};
use quorarium_engine::sim::linearize::CallRecord;
use quorarium_engine::translation::{lookup, msg, tr};

const CLIENT: usize = 0;
const CONSENSUS: usize = 1;
const LOG: usize = 2;
const STATE_MACHINE: usize = 3;

pub(super) fn chart(session: &Session, scene: &Scene) -> Chart {
    let station = |(title, width)| Station { title, width, ..Station::default() };
    let boxes = [
        (tr!("Client"), 84),
        (tr!("Consensus"), 92),
        (tr!("Log"), 116),
        (tr!("State machine"), 116),
    ];
    let stages = [
        (CLIENT, Route::Next, tr!("sent")),
        (CONSENSUS, Route::Next, tr!("appended")),
        (LOG, Route::Loop, tr!("replicated")),
        (LOG, Route::Back, lookup(scene.vocabulary.decided)),
        (LOG, Route::Next, tr!("applied")),
        (STATE_MACHINE, Route::Home, tr!("acknowledged")),
    ];
    let mut chart = Chart {
        title: msg!("A replicated state machine"),
        stations: boxes.into_iter().map(station).collect(),
        arrows: Vec::new(),
        crashed: Vec::new(),
        news: tr!("No client has sent a write yet.").to_string(),
    };
    for (index, node) in scene.nodes.iter().enumerate() {
        if node.leads() {
            chart.stations[CONSENSUS].chips.push(Chip::of(scene, index, CONSENSUS));
        } else if !node.up {
            chart.crashed.push(Chip::of(scene, index, 0));
        }
    }
    let write = session.calls().into_iter().rfind(|call| !call.operation.is_read());
    let reached = write.map_or(0, |write| follow(&write, session, scene, &mut chart.stations));
    for (number, (from, route, stage)) in (1..).zip(stages) {
        let mut look = if number < reached { Look::Strong } else { Look::Plain };
        if number == reached {
            look = Look::Marked;
            let command = &chart.stations[CLIENT].note;
            chart.news = tr!("The latest write, {command}, has been {stage}.", command, stage);
        }
        chart.arrows.push(Arrow { from, route, label: format!("{number}. {stage}"), look });
    }
    chart
}

/// Puts the client and the nodes that have a write into their boxes, and returns the number of the write's stage.
fn follow(write: &CallRecord, session: &Session, scene: &Scene, boxes: &mut [Station]) -> usize {
    let (name, class) = (write.client.to_string(), "pawn t0".to_string());
    boxes[CLIENT].chips.push(Chip { key: name.clone(), name, glyph: Glyph::Box, class });
    boxes[CLIENT].note = written(&write.operation.to_string());
    let call = Some(CallId { client: write.client, sequence: write.sequence });
    let observer = session.world().observer();
    let position = observer.committed().position(|command| command.call() == call);
    // An entry does not show its call, so those that an earlier call with the same command has left are excluded.
    let label = write.operation.brief();
    let before = session.context.history.world_at(write.invoked.saturating_sub(1));
    let views = before.cluster().nodes();
    let views = views.filter_map(|node| before.node_view(node).or_else(|| before.disk_view(node)));
    let earlier: Vec<LogCell> =
        views.flat_map(|it| it.log).filter(|it| it.label == label).collect();
    let is_its = |cell: &&LogCell| {
        cell.label == label && !earlier.iter().any(|it| scene.is_same_entry(it, cell))
    };
    let mut is_decided = false;
    for (index, node) in scene.nodes.iter().enumerate() {
        let applied = observer.position(NodeId(index as u8));
        let has_applied = node.up && position.is_some_and(|it| applied > it as u64);
        let entry = latest_view(node).and_then(|view| view.log.iter().rfind(is_its));
        is_decided |= entry.is_some_and(|it| scene.is_decided(it));
        // A snapshot may have replaced the entry.
        for (place, is_there) in
            [(LOG, entry.is_some() || has_applied), (STATE_MACHINE, has_applied)]
        {
            boxes[place].chips.extend(is_there.then(|| Chip::of(scene, index, place)));
        }
    }
    let copies = boxes[LOG].chips.len();
    let stages =
        [true, copies > 0, copies > 1, is_decided, position.is_some(), write.answered.is_some()];
    stages.iter().rposition(|is_reached| *is_reached).unwrap_or_default() + 1
}
