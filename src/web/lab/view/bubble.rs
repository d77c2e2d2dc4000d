//! Draws the bubble of an object: one sentence, the obvious actions, and the way to its variables.

use super::offers::Act;
use super::offers::bubble::{acts, sentence};
use crate::web::icons;
use crate::web::lab::state::LabState;
use crate::web::widgets::icon::icon;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::picture::spec::PictureSpec;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// `picture` says what the reader has been taught. Returns `None` if the object is gone.
pub fn bubble(state: &LabState, picture: &PictureSpec, target: Target) -> Option<Html> {
    let _names = state.run.session().use_display_names();
    let sentence = sentence(state, picture, target)?;

    let draw = |act: Act| {
        html! { <button type="button" class="btn" data-do={act.action}>{ icon(act.icon) }{ act.simple.map_or(act.label, str::to_string) }</button> }
    };
    Some(html! {
        <div class="pinned bubble" role="dialog" aria-labelledby="bubble-says">
            <p id="bubble-says">{ sentence }</p>
            <div class="bubble-acts">{ for acts(state, picture, target).into_iter().map(draw) }</div>
            <button type="button" class="all-variables" data-do="panel target">{ tr!("All variables") }{ icon(icons::RIGHT) }</button>
        </div>
    })
}
