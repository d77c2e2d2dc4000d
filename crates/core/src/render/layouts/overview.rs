//! The picture of an overview: a few large nodes, their clients and their logs, and at most one card.
//!
//! Everything has its place from the start, but is drawn only once the lesson has explained it.

mod figures;
mod logs;
mod messages;
mod plan;
mod words;

pub use words::renamed;

use super::stage::{self, Painter, Stage, StageParams};
use crate::render::Shape;
use crate::render::parts::layout::Layout;
use crate::render::parts::links;
use crate::render::parts::message::Flights;
use crate::session::showing::scene::Scene;
use messages::Messages;
use plan::Plan;

/// Draws the picture.
pub static PAINTER: Painter = Painter { stage: &STAGE, frame };

static STAGE: Stage = Stage {
    layout: |scene, frame, beside| Plan::new(scene, frame).layout(beside),
    beside: |scene, layout, _| logs::shapes(&Plan::new(scene, layout.frame)),
    describe: |scene| (stage::of(scene).describe)(scene),
    lanes: |_| Vec::new(),
    has_members_on_the_right: false,
};

/// The shapes that move, from back to front.
fn frame(
    scene: &Scene,
    layout: &Layout,
    params: StageParams,
    flights: Flights,
    _: &[Shape],
) -> Vec<Shape> {
    let mut plan = Plan::new(scene, layout.frame);
    let messages = Messages::new(scene, params.clock, flights.selected);
    let mut all = links::shapes(scene, layout);
    all.extend(figures::client_links(&plan));
    all.extend(messages.trails(&plan));
    all.extend(links::cut_marks(scene, layout));

    all.extend(figures::shapes(&mut plan, layout, params));
    all.extend(messages.card(&mut plan));
    all.extend(messages.tokens(&plan));
    all
}
