//! The slide of a lab or a lesson.

use super::PresenterState;
use super::caption::{Caption, caption};
use crate::language::tr;
use crate::link::{Link, Query};
use crate::web::browser::location;
use crate::web::lab::LabParts;
use crate::web::lab::host::{Lecture, LectureQuestion};
use crate::web::lab::state::LabState;
use crate::web::lab::toolbar::{back_link, origin};
use crate::web::lab::words::rules_off_badge;
use crate::web::present::font_size::{fit, fit_choices};
use crate::web::present::presenting;
use crate::web::present::slide::{self, Layout};
use crate::web::widgets::icon::{self, icon};
use yew::prelude::*;

pub(super) fn slide(
    state: &LabState,
    parts: &LabParts,
    lecture: Option<&Lecture>,
    now: &PresenterState,
    beside: Option<Html>,
) -> Html {
    let (caption, step, last) =
        (caption(state, lecture, now), state.run.step(), state.run.shown.last_step);
    // At a stop of a story or a lesson, the audience does not need to read about heartbeats.
    let is_stepping = lecture.is_none() && state.run.note().is_none() && !state.playback.is_playing;
    let meanwhile = state.run.explanation_at(step).and_then(|told| told.meanwhile.as_ref());
    let meanwhile = meanwhile.filter(|_| is_stepping);
    let layout = Layout {
        words: words(&caption, lecture.map(|it| it.lang.clone())),
        status: html! {
            <>
                if let Caption::Question(_, round) = &caption { <p class="round">{ round.says() }</p> }
                if let Some(mark) = &state.run.bookmark {
                    <p class="exploring">
                        <b>{ tr!("Exploring") }</b>{ tr!("Backspace returns to step {step}", step = mark.step) }
                    </p>
                }
                <p>{ tr!("Step {step} of {last}", step, last) }</p>
                { invariants(state) }
                { rules_off_badge(state) }
                if let Some((name, address)) = origin(state) { { back_link(name, presenting(&address), None) } }
            </>
        },
        address: &address(state),
        picture: html! {
            <>
                { beside }
                <section class="stagebox" aria-label={tr!("Cluster")}>
                    { parts.picture() }
                    { for lecture.map(|it| it.figure.clone()) }
                </section>
                if let Some(lecture) = lecture.filter(|it| !it.buttons.is_empty()) {
                    <p class="offers">
                        { for lecture.buttons.iter().map(|(label, action)| html! { <button type="button" class="btn" data-do={action.clone()}>{ label }</button> }) }
                    </p>
                }
                if let Some(meanwhile) = meanwhile { <p class="meanwhile">{ meanwhile }</p> }
                { parts.notices() }
                { parts.panel() }
                <p class="refusal" aria-hidden="true">{ &state.refusal }</p>
            </>
        },
        progress: Some((step, last)),
    };
    layout.draw()
}

/// The link to the start of the run rather than to its current step, so that it stays the same while people copy it.
pub fn address(state: &LabState) -> String {
    let fragment = location::fragment();
    let (path, mut query) = Query::split(&fragment);
    query.take(&|parameter| parameter.name() == "present");
    let query = match state.sharing.origin.as_ref().and_then(|origin| origin.source.clone()) {
        None if state.sharing.host_address.is_some() => query,
        None => {
            let source = Link::parse(&query.to_string()).0.source;
            Link { step: source.is_some().then_some(0), source, ..Link::default() }.query()
        }
        source => Link { source, ..Link::default() }.query(),
    };
    location::page() + &query.address(path)
}

/// Draws the caption. `lang` is the language of the lesson's questions and answers.
fn words(said: &Caption, lang: Option<String>) -> Html {
    let letters = |text: &str| text.chars().count();
    match said {
        Caption::Words(says, why, cite) => slide::words(says, why, cite),
        Caption::Answer(says, number, answer, why) => {
            let size = fit(letters(says), letters(answer) + letters(why) + 8);
            html! {
                <div class={format!("said fit-{size}")}>
                    <h1 class="big">{ says }</h1>
                    <p class="why right" {lang}>
                        <span class="sign">{ icon(icon::TICK) }</span><span class="sr">{ tr!("Correct answer: ") }</span>
                        <b>{ format!("{number}. {}:", answer.trim_end_matches('.')) }</b>{ " " }{ *why }
                    </p>
                </div>
            }
        }
        Caption::Question(asked, _) => question(asked, lang),
    }
}

fn question(asked: &LectureQuestion, lang: Option<String>) -> Html {
    let letters = |text: &str| text.chars().count();
    let choices: Vec<usize> = asked.choices.iter().map(|(says, _)| letters(says)).collect();
    let size = fit_choices(letters(&asked.ask), &choices);
    let choice = |(place, (says, _)): (usize, &(String, String))| {
        let is_chosen = asked.chosen == Some(place);
        html! {
            <li class={is_chosen.then_some("on")}>
                <span class="number">{ place + 1 }</span>
                <span>{ says }if is_chosen { <span class="sr">{ tr!(" (selected)") }</span> }</span>
            </li>
        }
    };
    html! {
        <div class={format!("said asks fit-{size}")} {lang}>
            <h1 class="big">{ &asked.ask }</h1>
            <ol>{ for asked.choices.iter().enumerate().map(choice) }</ol>
        </div>
    }
}

/// Shows how many invariants hold, or names the violated ones.
fn invariants(state: &LabState) -> Html {
    let lines = &state.run.shown.invariants;
    let is_broken = |step: &u64| *step <= state.run.step();
    let broken: Vec<&str> = lines
        .iter()
        .filter(|line| line.broken.as_ref().is_some_and(|(step, _)| is_broken(step)))
        .map(|line| line.name)
        .collect();
    match broken.is_empty() {
        true => html! {
            <p class="hold">{ icon(icon::TICK) }{ match lines.len() {
                1 => tr!("1 invariant holds").to_string(),
                count => tr!("{count} invariants hold", count),
            } }</p>
        },
        false => html! {
            <p class="hold bad">{ icon(icon::CROSS) }{ tr!("{invariants} violated", invariants = broken.join(", ")) }</p>
        },
    }
}
