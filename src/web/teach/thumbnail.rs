//! A small picture of a scenario, drawn from its run.

use crate::web::browser::lazy::load_protocols;
use crate::web::widgets::svg::image;
use gloo_timers::future::TimeoutFuture;
use quorarium_core::presets::Preset;
use quorarium_core::render::Frame;
use quorarium_core::render::layout::Beside;
use quorarium_core::render::stage::{self, Seen, StageParams};
use quorarium_core::session::open::open_scenario;
use yew::Html;

/// The style sheet scales the picture down from this size.
const FRAME: Frame = Frame { width: 700, height: 350 };

/// The cluster two thirds of the way through the story, when there is the most to see. It is `None` if a download fails.
pub async fn thumbnail(preset: &Preset) -> Option<Html> {
    // The page appears first, and answers clicks between two pictures.
    TimeoutFuture::new(0).await;
    load_protocols(preset.text).await.ok()?;
    let mut session = open_scenario(preset.text).ok()?.session;
    let stops = session.stops();
    session.seek(stops.get(stops.len() * 2 / 3)?.step);
    let scene = session.scene();
    let look = StageParams { frame: FRAME, clock: scene.now, selected: None, beside: Beside::Logs };
    let shapes = stage::of(&scene).picture(&scene, Seen { selected: None, before: None }, look);
    Some(image(shapes, FRAME, preset.title()))
}
