//! The start page's cluster: its initial state, and a static picture to show until the program has loaded.

use crate::catalog::find_protocol;
use crate::picture::layouts::stage;
use crate::picture::markup::svg;
use crate::picture::parts::layout::Beside;
use crate::picture::parts::viewpoint::{Seen, StageParams};
use crate::picture::shown::ShownScene;
use crate::picture::{Frame, Shape};
use crate::scene::Scene;
use crate::session::Session;
use crate::session::typed_line::{SEED, fresh};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocols::ProtocolEntry;
use quorarium_engine::sim::event::EventKind;

/// The protocol that the start page runs.
pub const START_PROTOCOL: &str = "raft";

/// How many writes the cluster has committed when it is shown, and the maximum number of steps to spend on them.
const WRITES: u64 = 3;
const STEPS_MAX: u64 = 600;

/// The least simulated time between two writes. It lets one round of heartbeats pass, and the whole takes about six seconds to watch.
const REQUEST_INTERVAL: Micros = Micros::from_millis(40);

/// Creates a cluster that has a leader and a write in flight.
pub fn open() -> Result<Session, String> {
    let protocol = find_protocol(START_PROTOCOL).and_then(ProtocolEntry::protocol);
    let mut session = fresh(protocol.ok_or("Raft has not been loaded.")?, SEED, &[])?;
    let has_write_in_flight = |scene: &Scene| {
        scene.requests > WRITES
            && scene.count.as_ref().is_some_and(|count| (count.known | count.unheard).len() == 1)
    };
    while !has_write_in_flight(&session.scene())
        && session.last_step() < STEPS_MAX
        && session.step()
    {
        request_if_due(&mut session);
    }
    Ok(session)
}

/// Sends the leader the next request if it is due and the network is quiet. Returns true if a request was sent.
pub fn request_if_due(session: &mut Session) -> bool {
    let world = session.world();
    if world.leader().is_none() || !world.in_flight().is_empty() {
        return false;
    }

    let records = session.records().into_iter().flatten().rev();
    let mut recent =
        records.take_while(|it| world.now().saturating_sub(it.time) < REQUEST_INTERVAL);
    if recent.any(|it| it.kind == EventKind::Request) {
        return false;
    }

    let value = (session.scene().requests % 9 + 1).to_string();
    session.request(Operation::Put { key: "x".to_string(), value }).is_ok()
}

/// The stage's size in the most common windows, each with the class in home.css that shows the picture of that size.
const FRAMES: [(&str, Frame); 3] = [
    ("wide", Frame { width: 680, height: 410 }),
    ("small", Frame { width: 480, height: 380 }),
    ("narrow", Frame { width: 358, height: 300 }),
];

/// Renders the initial cluster for index.html. Messages are omitted, because they cannot move until the program loads.
pub fn first_picture() -> Result<String, String> {
    let session = open()?;
    let scene = ShownScene::of(Scene { messages: Vec::new(), ..session.scene() });
    let pictures = FRAMES.map(|(class, frame)| {
        let params =
            StageParams { frame, clock: session.now(), selected: None, beside: Beside::Writes };
        let shapes = stage::of(&scene).picture(&scene, Seen::default(), params);
        let shapes: Vec<Shape> = shapes.into_iter().filter_map(Shape::inert).collect();
        format!("<div class=\"stage {class}\">{}</div>", svg::document(&shapes, frame, ""))
    });

    // The picture is hidden from screen readers, because the text next to it says the same thing.
    Ok(format!("<div class=\"first-picture\" aria-hidden=\"true\">{}</div>", pictures.concat()))
}
