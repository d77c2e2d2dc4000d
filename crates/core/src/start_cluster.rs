//! The start page's cluster: its initial state, and a static picture to show until the program has loaded.

use crate::catalog::find_protocol;
use crate::protocol::command::Operation;
use crate::protocol::time::Micros;
use crate::protocols::ProtocolEntry;
use crate::render::layout::Beside;
use crate::render::stage::{self, Seen, StageParams};
use crate::render::{Frame, Shape, svg};
use crate::session::Session;
use crate::session::reader::{SEED, fresh};
use crate::session::scene::Scene;

/// The protocol that the start page runs.
pub const START_PROTOCOL: &str = "raft";

/// How many writes the cluster runs before it is shown, and the maximum number of steps to spend on them.
const WRITES: u64 = 6;
const STEPS_MAX: u64 = 600;

/// The simulated time between the client's requests.
const REQUEST_INTERVAL: Micros = Micros::from_millis(120);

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

/// Sends the leader the next request if it is due. Returns true if a request was sent.
pub fn request_if_due(session: &mut Session) -> bool {
    let scene = session.scene();
    let is_due = scene.now.0 / REQUEST_INTERVAL.0 > scene.requests;
    let (key, value) = ("x".to_string(), (scene.requests % 9 + 1).to_string());
    scene.leader().is_some() && is_due && session.request(Operation::Put { key, value }).is_ok()
}

/// The stage's size in the most common windows, each with the class in home.css that shows the picture of that size.
const FRAMES: [(&str, Frame); 3] = [
    ("wide", Frame { width: 744, height: 470 }),
    ("small", Frame { width: 640, height: 470 }),
    ("narrow", Frame { width: 358, height: 300 }),
];

/// Renders the initial cluster for index.html. Messages are omitted, because they cannot move until the program loads.
pub fn first_picture() -> Result<String, String> {
    let session = open()?;
    let scene = Scene { messages: Vec::new(), ..session.scene() };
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
