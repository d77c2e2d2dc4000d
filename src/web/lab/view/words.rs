//! The words around a lab's picture: the sentence below the headline, the scenario's caption, and the rules that are off.

use crate::web::icons;
use crate::web::lab::state::LabState;
use crate::web::widgets::icon::icon;
use quorarium_core::explain::stall::Stall;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The cause of a stall, the caption during playback, or else the description of the step. A button opens the Why panel.
pub fn brief(state: &LabState) -> Html {
    if let Some((_, introduction)) = state.introduction() {
        return html! { <p class="brief">{ introduction }</p> };
    }
    if let Some(stall) = state.run.stall_line.shown() {
        return stall_line(state, stall);
    }
    if let Some(cause) =
        state.run.stall_line.failures().and_then(|failures| failures.cause.as_ref())
    {
        return html! { <p class="brief"><b>{ cause }</b>{ " " }{ why_button() }{ off(state.run.rules_off()) }</p> };
    }
    if let Some(caption) = state.playback.caption() {
        return html! {
            <p class="brief playing">
                <b>{ caption }</b>
                if state.run.shown.scene.moment.is_some() { { " " }{ why_button() } }
                { off(state.run.rules_off()) }
            </p>
        };
    }
    // During a step's animation, the text still describes the scene on the stage.
    let scene = state.on_stage().0;
    let Some(told) = state.run.explanation_at(scene.step) else {
        return html! { <p class="brief">{ state.run.advice() }{ off(state.run.rules_off()) }</p> };
    };
    html! {
        <p class="brief">
            <b>{ &told.says }</b>
            // A narrow screen cuts the end of this paragraph, and a lost write matters more than the rule.
            if let Some(lost) = scene.consequences.lost_write() {
                <span class="addendum lost">{ " " }{ lost.sentence() }</span>
            }
            if !told.why.is_empty() { { " " }{ &told.why } }
            { " " }{ why_button() }
            { off(told.rules_off.clone()) }
            if let Some(meanwhile) = &told.meanwhile {
                <span class="addendum">{ " " }{ meanwhile }</span>
            }
        </p>
    }
}

fn stall_line(state: &LabState, stall: &Stall) -> Html {
    // A new key makes a new element, whose highlight starts again.
    let presses = state.run.stall_line.presses;
    let failing = state.run.stall_line.failures().map(|_| "failing");
    html! {
        <p class={classes!("brief", "stall-line", failing, (presses > 0).then_some("prompted"))}>
            <span class="stall-cause">
                <span><b key={presses}>{ &stall.cause }</b></span>
                { off(state.run.rules_off()) }
            </span>
            if let Some(remedy) = &stall.remedy {
                { " " }<button type="button" class="text-button" data-do="remedy" title={remedy.clone()}>{ remedy }</button>
            }
            { " " }{ why_button() }
        </p>
    }
}

fn why_button() -> Html {
    html! { <button type="button" class="cite" data-do="panel why">{ tr!("Why?") }</button> }
}

fn off(label: Option<String>) -> Option<Html> {
    Some(html! { <>{ " " }<span class="off">{ label? }</span></> })
}

/// The scenario's caption, or a way back to the scenario once the reader has left it.
pub fn caption(state: &LabState, class: &'static str) -> Option<Html> {
    // The Story panel shows the captions itself, and an action there continues the story.
    if state.view_options.shown_story().is_some() {
        return None;
    }
    let Some(left) = &state.run.departure else {
        return Some(html! { <p {class}>{ state.run.caption()? }</p> });
    };
    Some(html! {
        <p class={classes!(class, "departure")}>
            { tr!("You left the scenario at step {step}.", step = left.step) }
            <button type="button" class="btn" data-do={format!("do {}", left.statement())}>
                { icon(icons::RETURN) }{ tr!("Return to the scenario") }
            </button>
        </p>
    })
}

/// The warning on a slide or in an embed that a rule is off.
pub fn rules_off_badge(state: &LabState) -> Option<Html> {
    Some(html! { <p class="rule-off">{ state.run.rules_off()? }</p> })
}
