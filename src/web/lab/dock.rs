//! The dock's first row: transport, clock and pace, the acts that fit the moment, and the invariants.

use super::acts::acts;
use super::invariants::invariants;
use super::state::LabState;
use crate::protocol::time::Micros;
use crate::web::pace::{Speed, in_words};
use crate::web::widgets::icon::{self, icon};
use yew::prelude::*;

/// The row; with its acts only where a reader may act.
pub fn dock(state: &LabState, has_acts: bool) -> Html {
    let (step, last_step) = (state.run.step(), state.run.shown.last_step);
    html! {
        <div class="transport">
            { playback_buttons(state.playback.is_playing) }
            <b class="clock">{ instant(state.playback.clock) }</b>
            { speeds(state) }
            <button type="button" class="btn quiet steps" title="Show the list of steps" data-do="panel steps">
                <b>{ format!("Step {step}") }</b>{ format!(" of {last_step}") }
            </button>
            <span class="grow" />
            if has_acts {
                <div class="acts-now" role="group" aria-label="Suggested actions">
                    { acts(state) }
                    { tool(icon::BOLT, "Scenarios", "sheet presets") }
                    { tool(icon::RULES, "Settings", "sheet settings") }
                </div>
            }
            { invariants(&state.run.shown.invariants) }
        </div>
    }
}

fn tool(data: &'static str, name: &'static str, action: &'static str) -> Html {
    html! {
        <button type="button" class="btn tool" aria-label={name} title={name} data-do={action}>{ icon(data) }<span>{ name }</span></button>
    }
}

/// The buttons that step and play.
pub fn playback_buttons(is_playing: bool) -> Html {
    let button =
        |class: &'static str, name: &'static str, data: &'static str, action: &'static str| {
            html! {
                <button type="button" {class} aria-label={name} title={name} data-do={action}>
                    { icon(data) }
                </button>
            }
        };
    let (play, play_data) =
        if is_playing { ("Pause (Space)", icon::PAUSE) } else { ("Play (Space)", icon::PLAY) };
    html! {
        <div class="buttons" role="group" aria-label="Playback controls">
            { button("ib", "Go to the start (Home)", icon::FIRST, "seek 0") }
            { button("ib b", "Step back (,)", icon::BACK, "back") }
            { button("play", play, play_data, "play") }
            { button("ib b", "Step forward (.)", icon::FORWARD, "step") }
            { button("ib", "Go to the last step (End)", icon::LAST, "end") }
        </div>
    }
}

/// How fast time passes now, and over it the list of speeds.
fn speeds(state: &LabState) -> Html {
    let present = state.playback.speed();
    let pace = in_words(state.playback.rate(&state.run));
    html! {
        <label class="btn quiet speed">
            <span aria-hidden="true">{ pace }</span>{ icon(icon::MORE) }
            <span class="sr">{ "Speed" }</span>
            // Keys change it too, and Firefox does not follow the options then.
            <select class="field" data-do="speed {}" ~value={present.0.to_string()}>
                { for Speed::ALL.map(|speed| html! {
                    <option value={speed.0.to_string()} selected={speed == present}>
                        { speed.name() }
                    </option>
                }) }
            </select>
        </label>
    }
}

/// An instant in tenths of a millisecond: what is finer changes too fast to be read.
fn instant(clock: Micros) -> String {
    format!("{}.{} ms", clock.0 / 1_000, clock.0 % 1_000 / 100)
}
