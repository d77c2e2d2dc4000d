//! The line below the timeline: the time, the step, the branch and the invariants.

use crate::web::icons;
use crate::web::lab::state::LabState;
use crate::web::pace::clock;
use crate::web::widgets::icon::icon;
use quorarium_core::session::InvariantStatus;
use quorarium_core::session::running::branch_name::shown_name;
use quorarium_engine::translation::tr;
use yew::prelude::*;

pub fn status(state: &LabState) -> Html {
    let (playback, shown) = (&state.playback, &state.run.shown);
    let (step, last) = (state.run.step(), shown.last_step);
    let is_past = step < last && !playback.is_playing && !playback.is_replaying();
    html! {
        <div class="run-status">
            <b class="clock">{ clock(playback.clock) }</b>
            <span class="steps"><b>{ tr!("Step {step}", step) }</b>{ " " }<span>{ tr!("of {last}", last) }</span></span>
            if playback.hold().is_some() { <span class="hold-note">{ tr!("Key moment") }</span> }
            if shown.branches.len() > 1 { <span class="branch-name">{ shown_name(shown.branch()) }</span> }
            if is_past && !state.is_recording() {
                <span class="will-branch">{ tr!("An action here starts a new branch") }</span>
            }
            <span class="inv">{ invariants(&shown.invariants) }</span>
        </div>
    }
}

/// Says how many invariants hold. After a violation, it is a button that goes to the step of the first one.
fn invariants(lines: &[InvariantStatus]) -> Html {
    let broken: Vec<_> =
        lines.iter().filter_map(|line| Some((line, line.broken.as_ref()?.0))).collect();
    let says = match broken.len() {
        0 if lines.len() == 1 => tr!("1 invariant holds").to_string(),
        0 => tr!("{count} invariants hold", count = lines.len()),
        1 => tr!("{invariant} violated", invariant = broken[0].0.name),
        many => tr!("{many} invariants violated", many),
    };
    match broken.iter().map(|(_, step)| *step).min() {
        None => html! { <>{ icon(icons::TICK) }{ says }</> },
        Some(step) => html! {
            <button type="button" class="bad" title={tr!("Go to step {step}", step)} data-do={format!("seek {step}")}>
                { icon(icons::CROSS) }<span>{ says }</span>
            </button>
        },
    }
}
