//! The timeline in the dock: its picture, a slider over the recorded steps, and the description of the hovered step.

use super::run_views::ViewCache;
use crate::web::lab::state::LabState;
use crate::web::widgets::memo::memo;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// Draws the timeline, with the story's flags if `has_stops` is set. `hover` receives the pointer's x position.
pub fn timeline(
    state: &LabState,
    views: &ViewCache,
    has_stops: bool,
    hover: Callback<Option<i32>>,
) -> Html {
    let (step, last_step) = (state.run.step(), state.run.shown.last_step);
    let sentence = state.run.shown.line().map_or("", |line| &line.says);
    let away = hover.reform(|_: MouseEvent| None);
    // The description stays until the pointer leaves the timeline, so that the pointer can move onto it.
    let over = Callback::from(move |event: MouseEvent| {
        let scrub = crate::web::dom_events::element(event.target());
        let scrub = scrub.filter(|found| found.class_name() == "scrub");
        if let Some(track) = scrub.and_then(|found| found.parent_element()) {
            hover.emit(Some(event.client_x() - track.get_bounding_client_rect().left() as i32));
        }
    });
    let (told, says) = views.told(state);
    html! {
        <div class={if state.playback.is_fast() { "timeline fast" } else { "timeline" }} onmouseleave={away}>
            if has_stops && views.has_flags() { <div class="flags">{ memo(views.flags()) }</div> }
            <div class="track" ref={views.track.clone()} onmousemove={over}>
                { memo(views.timeline()) }
                <input
                    class="scrub"
                    ref={views.scrub.clone()}
                    type="range"
                    min="0"
                    max={last_step.max(1).to_string()}
                    step="1"
                    value={step.to_string()}
                    disabled={last_step == 0}
                    aria-label={tr!("Timeline")}
                    aria-valuetext={tr!("Step {step} of {last_step}: {sentence}", step, last_step, sentence)}
                    data-do="seek {}"
                />
            </div>
            if told != step { <p class="told" aria-hidden="true"><span class="no">{ told }</span>{ says }</p> }
        </div>
    }
}
