//! Draws the "Can this happen?" panel: the field for a condition, the bounds, the answers and the common questions.

use super::asking::Command;
use super::common::{Common, SAFE_TO_APPLY};
use super::{answer, job};
use crate::find::reach::Query;
use crate::find::reach::bounds::{Kind, MOST, assumptions, kinds};
use crate::language::tr;
use crate::live::style_sheets;
use crate::protocol::profile::Workload;
use crate::web::browser::lazy::lazy;
use crate::web::browser::worker;
use crate::web::dom_events;
use crate::web::lab::live::LiveLab;
use crate::web::lab::side_panel::SidePanel;
use crate::web::lab::state::LabState;
use crate::web::player::Handle;
use crate::web::widgets::buttons::close_button;
use yew::prelude::*;

/// The entry points of this lazily loaded chunk.
#[derive(Clone, Copy)]
pub struct Code {
    pub update: fn(&mut LabState, &Handle<LiveLab>),
    pub view: fn(&LabState, &Handle<LiveLab>) -> Html,
    /// Runs a search in a worker.
    pub work: fn(),
}

const STYLE: &str = style_sheets!("side-panel.css", "explorer.css");

lazy!(CODE: Code, explorer_after_scenarios, STYLE, Code { update: job::update, view, work: worker::work::<Query> });

fn view(state: &LabState, lab: &Handle<LiveLab>) -> Html {
    let (asking, list) = (&state.explorer.asking, NodeRef::default());
    let latest = asking.searches.first();
    // A new answer scrolls into view, and so does the current step while the reader moves through a schedule.
    let (follows, position) = match &asking.shown {
        Some(shown) if shown.end.step != state.run.step() => (".now", state.run.step()),
        _ => (
            ".answer.latest",
            u64::MAX
                - 2 * u64::from(asking.count)
                - u64::from(latest.is_some_and(|it| it.is_running)),
        ),
    };
    let spoken = latest
        .filter(|it| !it.is_running)
        .map(|it| format!("{}. {}", it.headline(), it.explanation()));
    html! {
        <SidePanel name="explorer" label={tr!("Can this happen?")} first="#condition" list={list.clone()} {follows} {position}>
            <div class="tabs">
                <h2>{ tr!("Can this happen?") }</h2>
                <span class="grow" />
                { close_button(Command::Close) }
            </div>
            <div class="questions" ref={list}>
                { form(state, lab) }
                { bounds(state) }
                <div>{ for asking.searches.iter().enumerate().map(|(index, it)| answer::view(state, it, index == 0)) }</div>
                <h3>{ tr!("Common questions") }</h3>
                <ul class="common">{ for asking.common.0.iter().enumerate().map(question) }</ul>
                <p class="given">
                    { tr!("Working on an exercise?") }{ " " }
                    <button type="button" class="inline" data-do={Command::Given}>{ tr!("Type the starting state") }</button>
                </p>
            </div>
            <p class="sr" role="status">{ spoken.unwrap_or_default() }</p>
        </SidePanel>
    }
}

fn form(state: &LabState, lab: &Handle<LiveLab>) -> Html {
    let asking = &state.explorer.asking;
    let oninput = lab.dispatch().reform(|event: InputEvent| {
        let field = dom_events::element(event.target());
        Command::Type(field.as_ref().map(dom_events::value).unwrap_or_default()).into()
    });
    let world = state.run.session().world();
    let example = match world.protocol().profile().workload {
        Workload::Proposals(_) => "chosen != none".to_string(),
        Workload::Requests => {
            format!("leader = {}", world.cluster().names().last().map_or("", String::as_str))
        }
    };
    let is_running = asking.searches.first().is_some_and(|it| it.is_running);
    // One button both starts and stops, so that it keeps the focus. Enter in the field always starts a search.
    let (label, command) =
        if is_running { (tr!("Stop"), Command::Stop) } else { (tr!("Search"), Command::Search) };
    html! {
        <form data-do={Command::Search}>
            <label for="condition">{ tr!("Type a condition to search for a run that makes it true.") }</label>
            <input id="condition" class="field mono" value={asking.text.clone()} placeholder={example} {oninput} maxlength="1000"
                autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="search"
                aria-invalid={asking.error.is_some().to_string()} aria-describedby="condition-error" />
            <button type="button" class={classes!("btn", (!is_running).then_some("pri"))} data-do={command}>{ label }</button>
            <p id="condition-error" role="alert">{ asking.error.clone().unwrap_or_default() }</p>
        </form>
    }
}

fn bounds(state: &LabState) -> Html {
    let (asking, world, bounds) =
        (&state.explorer.asking, state.search_world(), state.search_bounds());
    let (workload, here) = (world.protocol().profile().workload, state.run.step());
    let field = |(index, kind): (usize, Kind)| {
        let option = |value: u8| html! { <option selected={value == bounds.values()[index]}>{ value }</option> };
        html! {
            // A search can change the bounds, and a list that the reader has used would ignore that.
            <label key={format!("{index} {}", asking.count)}>
                <span>{ kind.many }</span>
                <select class="field" data-do={format!("explore bound {index} {{}}")}>
                    { for (u8::from(index == 0)..=MOST[index]).map(option) }
                </select>
            </label>
        }
    };
    html! {
        <div class="bounds">
            <p>
                { tr!("Starts at step {step}.", step = world.steps()) }{ " " }{ bounds.sentences(workload) }{ " " }
                <span>
                    <button type="button" class="inline" aria-expanded={asking.edits_bounds.to_string()} data-do={Command::EditBounds}>
                        { tr!("Edit bounds") }
                    </button>
                    if world.steps() != here {
                        <button type="button" class="inline" data-do={Command::StartHere}>{ tr!("Start at step {step} instead", step = here) }</button>
                    }
                </span>
            </p>
            if asking.edits_bounds {
                <div class="fields" role="group" aria-label={tr!("Edit bounds")}>{ for kinds(workload).into_iter().enumerate().map(field) }</div>
                <p>{ assumptions(world, bounds, false) }</p>
            }
        </div>
    }
}

fn question((index, common): (usize, &Common)) -> Html {
    let button = |choice: usize, class: &'static str, label: &str| {
        let title = Some(common.choices[choice].1.clone()).filter(|it| it != SAFE_TO_APPLY);
        html! { <button type="button" {class} {title} data-do={Command::Pick(index, choice)}>{ label }</button> }
    };
    match &common.choices[..] {
        [(label, _)] if label.is_empty() => {
            html! { <li>{ button(0, "btn whole", &common.title) }</li> }
        }
        choices => html! {
            <li>
                <div role="group" aria-label={common.title.clone()}>
                    <span>{ &common.title }</span>
                    { for choices.iter().enumerate().map(|(choice, (label, _))| button(choice, "btn", label)) }
                </div>
            </li>
        },
    }
}
