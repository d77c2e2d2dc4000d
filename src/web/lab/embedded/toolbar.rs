//! The layout of an embedded lab: the headline, the picture, and one bar.

use super::host::{EmbedHost, FULL};
use crate::link::View;
use crate::web::embed::options::{Controls, Panel};
use crate::web::lab::LabParts;
use crate::web::lab::state::LabState;
use crate::web::widgets::icon::{self, brand, icon};
use yew::prelude::*;

/// The icon for filling the screen.
const SCREEN: &str = "M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5";
/// The icon for leaving the embed.
const OUT: &str = "M14 4h6v6M20 4l-9 9M17 14v6H4V7h6";

pub fn lay_out(frame: &EmbedHost, state: &LabState, parts: &LabParts) -> Html {
    let options = &frame.options;
    // The nodes are not known before a packed history is read.
    let unread = state.sharing.is_opening && options.is_packed();
    html! {
        <>
            <h1 class="sr">{ state.run.session().heading().unwrap_or(state.run.title()).to_string() }</h1>
            { parts.notices() }
            if options.has(Panel::Caption) { { caption(state, parts) } }
            if state.view_options.view == View::Stage {
                <section class={if unread { "stagebox unread" } else { "stagebox" }} aria-label="Cluster">
                    { parts.picture() }
                    <p class="refusal" aria-hidden="true">{ &state.refusal }</p>
                </section>
                { parts.panel() }
            } else {
                { parts.view() }
            }
            if options.controls != Controls::None {
                <footer class="bar">{ bar(frame, state, parts) }</footer>
            }
        </>
    }
}

/// The headline, with what the last step did below it, and the scenario's own words.
fn caption(state: &LabState, parts: &LabParts) -> Html {
    html! {
        <div class="caption">
            { parts.words() }
            if let Some(remark) = state.run.session().caption() {
                <p class="mid">{ remark.to_string() }</p>
            }
        </div>
    }
}

fn bar(frame: &EmbedHost, state: &LabState, parts: &LabParts) -> Html {
    let options = &frame.options;
    let is_full = options.controls == Controls::Full;
    let (play, data) = if state.playback.is_playing {
        ("Pause (Space)", icon::PAUSE)
    } else {
        ("Play (Space)", icon::PLAY)
    };
    let made = state.sharing.address.text.as_ref().and_then(|made| made.as_ref().ok());
    let address = made.cloned().or_else(|| options.moment());
    let address = address.unwrap_or_else(|| format!("#/lab/{}", state.run.session().protocol()));
    html! {
        <>
            if is_full { { button("play", play, data, "play") } }
            { button("ib", "Step back (,)", icon::BACK, "back") }
            { button("ib", "Step forward (.)", icon::FORWARD, "step") }
            if is_full && options.has(Panel::Timeline) {
                { parts.timeline() }
            } else {
                <span class="grow" />
            }
            <span class="count mono" aria-label={format!("Step {} of {}", state.run.step(), state.run.shown.last_step)} role="img">
                { format!("{} / {}", state.run.step(), state.run.shown.last_step) }
            </span>
            if is_full { { button("ib", "Toggle full screen", SCREEN, &format!("guide {FULL}")) } }
            <a class="out" href={address} title="Open this step in the lab, in a new tab">
                { brand() }<span>{ "Open" }</span>{ icon(OUT) }
            </a>
        </>
    }
}

fn button(class: &'static str, name: &'static str, data: &'static str, action: &str) -> Html {
    html! {
        <button type="button" {class} aria-label={name} title={name} data-do={action.to_string()}>{ icon(data) }</button>
    }
}
