//! The first row of a lab's dock: the playback controls, the suggested actions and the invariants.

use super::acts::acts;
use super::invariants::invariants;
use super::state::LabState;
use crate::language::tr;
use crate::web::pace::{clock, in_words};
use crate::web::widgets::transport::{Speeds, transport};
use yew::prelude::*;

/// The row. It suggests actions only if `has_acts` is set.
pub fn dock(state: &LabState, has_acts: bool) -> Html {
    let (playback, step, last) = (&state.playback, state.run.step(), state.run.shown.last_step);
    let speeds =
        Speeds { label: in_words(playback.rate(&state.run)), ..Speeds::usual(playback.speed()) };
    let own = html! {
        <>
            <button type="button" class="btn quiet steps" title={tr!("Show the list of steps")} data-do="panel steps">
                <b>{ tr!("Step {step}", step) }</b>{ " " }{ tr!("of {last}", last) }
            </button>
            <span class="grow" />
            if has_acts { { acts(state) } }
            { invariants(&state.run.shown.invariants) }
        </>
    };
    transport(playback.is_playing, clock(playback.clock), &speeds, own)
}
