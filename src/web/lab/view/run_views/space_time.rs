//! The space-time view: the diagram, and the switches for its arrangement and for the causal past.

use crate::web::action::Spacing;
use crate::web::lab::state::LabState;
use crate::web::widgets::buttons::segment;
use crate::web::widgets::memo::memo;
use crate::web::widgets::svg::Picture;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// Draws the view with the step's description. `room` is used to measure the space for the diagram.
pub fn space_time(state: &LabState, diagram: Picture, room: &NodeRef, words: Html) -> Html {
    let shows_past = state.view_options.shows_past;
    let choice = |name: &str, spacing: Spacing| {
        segment(name, spacing == state.spacing(), Some(format!("spacing {}", spacing.name())))
    };

    html! {
        <section class={classes!("viewbox", "space-time", shows_past.then_some("with-past"))} aria-label={tr!("Space-time")}>
            { words }
            <div class="viewbar">
                <div class="seg" role="group" aria-label={tr!("Layout")}>
                    { choice(tr!("Rounds"), Spacing::Steps) }
                    { choice(tr!("Time"), Spacing::Time) }
                </div>
                <div class="seg">{ segment(tr!("Causal past"), shows_past, Some("causal-past".to_string())) }</div>
            </div>
            <div class="weave" ref={room.clone()}>{ memo(diagram) }</div>
        </section>
    }
}
