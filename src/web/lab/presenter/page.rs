//! The page before an audience: the picture, one sentence with its reason, and a band of steps.

use super::caption::{Caption, caption};
use super::dock::dock;
use super::{PresenterState, address};
use crate::web::lab::LabParts;
use crate::web::lab::host::{Lecture, LectureQuestion};
use crate::web::lab::state::LabState;
use crate::web::present::font_size::{fit, fit_choices};
use crate::web::widgets::icon::{self, icon};
use std::fmt::Write;
use yew::prelude::*;

/// The least number of steps that the band has room for.
const STEPS_LEAST: u64 = 60;

/// The most steps that are drawn one by one in the band.
const STEPS_DRAWN: u64 = 160;

pub fn page(
    state: &LabState,
    parts: &LabParts,
    lecture: Option<&Lecture>,
    now: &PresenterState,
) -> Html {
    let said = caption(state, lecture, now);
    html! {
        <div class="show">
            <header class="words">
                { words(&said, lecture.map(|it| it.lang.clone())) }
                <div class="count">
                    if let Caption::Question(_, round) = &said { <p class="round">{ round.says() }</p> }
                    if let Some(mark) = &state.run.bookmark {
                        <p class="exploring">
                            <b>{ "Exploring" }</b>{ format!("Backspace returns to step {}", mark.step) }
                        </p>
                    }
                    <p>{ format!("Step {} of {}", state.run.step(), state.run.shown.last_step) }</p>
                    { invariants(state) }
                </div>
                { address::small(state) }
            </header>
            <section class="stagebox" aria-label="Cluster">{ parts.picture() }</section>
            if let Some(lecture) = lecture.filter(|it| !it.buttons.is_empty()) {
                <p class="offers">
                    { for lecture.buttons.iter().map(|(says, action)| html! { <button type="button" class="btn" data-do={action.clone()}>{ says }</button> }) }
                </p>
            }
            { band(state.run.step(), state.run.shown.last_step) }
            { parts.notices() }
            { parts.panel() }
            <p class="refusal" aria-hidden="true">{ &state.refusal }</p>
        </div>
    }
}

/// The stage, and what lies over it.
pub fn over(state: &LabState, now: &PresenterState) -> Html {
    html! {
        <>
            { now.still.clone() }
            if now.shows_address { { address::large(state) } }
            { dock(state, now) }
            if now.is_black {
                <div class="black" role="img" aria-label="The screen is blacked out. Click Next to resume." />
            }
        </>
    }
}

/// `lang` is the language of the lesson, in which questions and answers are.
fn words(said: &Caption, lang: Option<String>) -> Html {
    let letters = |text: &str| text.chars().count();
    match said {
        Caption::Words(says, why, cite) => {
            let size = fit(letters(says), letters(why) + letters(cite));
            html! {
                <div class={format!("said fit-{size}")}>
                    <h1 class="big">{ says }</h1>
                    <p class="why">{ why }{ " " }<span class="cite">{ cite }</span></p>
                </div>
            }
        }
        Caption::Answer(says, number, answer, why) => {
            let size = fit(letters(says), letters(answer) + letters(why) + 8);
            html! {
                <div class={format!("said fit-{size}")}>
                    <h1 class="big">{ says }</h1>
                    <p class="why right" {lang}>
                        <span class="sign">{ icon(icon::TICK) }</span><span class="sr">{ "Correct answer: " }</span>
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
                <span>{ says }if is_chosen { <span class="sr">{ " (selected)" }</span> }</span>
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

/// The number of invariants that hold, or the one that is broken.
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
                1 => "1 invariant holds".to_string(),
                count => format!("{count} invariants hold"),
            } }</p>
        },
        false => html! {
            <p class="hold bad">{ icon(icon::CROSS) }{ format!("{} violated", broken.join(", ")) }</p>
        },
    }
}

/// A mark a step, the present one longer; where there are many, they run together.
fn band(step: u64, last: u64) -> Html {
    let whole = last.max(STEPS_LEAST);
    let gap = if whole <= STEPS_DRAWN { "h.86" } else { "h1" };
    let marks = |from: u64, to: u64, high: &str| {
        let mut data = String::new();
        for at in from..to {
            let _ = write!(data, "M{at} 20v-{high}{gap}v{high}z");
        }
        data
    };
    let run = |from: u64, to: u64| match whole <= STEPS_DRAWN {
        true => marks(from, to, "8"),
        false => format!("M{from} 20v-8H{to}v8z"),
    };
    html! {
        <svg class="band" viewBox={format!("0 0 {whole} 20")} preserveAspectRatio="none" aria-hidden="true">
            <path class="past" d={run(0, step.saturating_sub(1))} />
            <path d={run(step, last)} />
            if step > 0 {
                <path class="now" d={match whole <= STEPS_DRAWN {
                    true => marks(step - 1, step, "16"),
                    // As wide as one of the most marks that are drawn one by one.
                    false => { let wide = whole.div_ceil(STEPS_DRAWN); format!("M{} 20v-16h{wide}v16z", (step - 1).min(whole - wide)) }
                }} />
            }
        </svg>
    }
}
