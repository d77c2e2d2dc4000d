//! A small picture of a scenario, drawn from its run.

use crate::web::browser::lazy::load_protocols;
use crate::web::widgets::svg::image;
use gloo_timers::future::TimeoutFuture;
use quorarium_core::picture::Frame;
use quorarium_core::picture::parts::layout::Beside;
use quorarium_core::picture::spec::PictureSpec;
use quorarium_core::scenario::presets::Preset;
use quorarium_core::session::opening::open::open_scenario;
use yew::Html;

/// The style sheet scales the picture down from this size.
const FRAME: Frame = Frame { width: 700, height: 350 };

/// The slide two thirds of the way through the story, when there is the most to see. It is `None` if a download fails.
pub async fn thumbnail(preset: &Preset) -> Option<Html> {
    // The page appears first, and answers clicks between two pictures.
    TimeoutFuture::new(0).await;
    load_protocols(preset.text).await.ok()?;
    let mut session = open_scenario(preset.text).ok()?.session;
    let stops = session.stops();
    session.seek(stops.get(stops.len() * 2 / 3)?.step);

    let _names = session.use_display_names();
    let mut description = PictureSpec::of_step(&session).of_cluster();
    description.is_on_slide = true;
    let picture = description.assemble(&session, session.scene());
    let frame = picture.frame_for(FRAME);
    Some(image(picture.shapes(frame, Beside::All, None), frame, preset.title()))
}
