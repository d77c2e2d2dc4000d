//! The part of the Why panel that explains a wait: the answer, the roll call and the remedies.

use crate::web::widgets::memo::memo;
use quorarium_core::explain::stall::{Fate, Outlook, Remedy, Row, Wait, WhyNot};
use quorarium_core::picture::Point;
use quorarium_core::picture::layouts::roll_call;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// Draws everything but the remedies. `hue` is the color of the check marks.
pub fn explanation(why: &WhyNot, names: &[String], hue: &str) -> Html {
    let Some((first, others)) = why.answer.split_first() else { return Html::default() };
    html! {
        <>
            <p class="says">{ first }</p>
            if !others.is_empty() { <p class="because">{ others.join(" ") }</p> }
            if let Some(call) = &why.roll_call {
                <ul class="roll-call">{ for call.rows.iter().map(|it| row(it, &names[it.node], hue)) }</ul>
                if let Some(knows) = &call.knows { <p class="knowledge">{ knows }</p> }
            }
            if !why.forecast.is_empty() { <p class="forecast">{ &why.forecast }</p> }
        </>
    }
}

fn row(row: &Row, name: &str, hue: &str) -> Html {
    html! {
        <li>
            { marked_sentence(row.fate, &row.says, &[name], hue) }
            if let Some(step) = row.step {
                <button type="button" class="text-button" data-do={format!("seek {step}")}>{ tr!("step {step}", step) }</button>
            }
        </li>
    }
}

/// Draws the mark of a fate, and a sentence in which the first mention of each name is bold.
pub fn marked_sentence(fate: Fate, says: &str, names: &[&str], hue: &str) -> Html {
    let mark = roll_call::mark("mark", fate, hue, Point::new(100, 100), 90);

    // A later word may only look like a name, such as the article "a".
    let mut unseen = names.to_vec();
    let mut is_name = |word: &str| {
        let word = word.trim_end_matches(|it: char| !it.is_alphanumeric());
        unseen.iter().position(|it| *it == word).map(|at| unseen.remove(at)).is_some()
    };
    let word = |word: &str| {
        if is_name(word) {
            html! { <b>{ word }</b> }
        } else {
            word.into()
        }
    };

    html! {
        <>
            <svg width="20" height="20" aria-hidden="true">{ memo(mark) }</svg>
            <span>{ for says.split_inclusive([' ', '、']).map(word) }</span>
        </>
    }
}

/// Draws the first remedy as a button with its outcome, and the others as links. A service's own work needs only time, but
/// that can be minutes of playback.
pub fn remedies(why: &WhyNot) -> Html {
    if why.outlook == Outlook::Ends && matches!(why.wait, Wait::Task(..)) {
        return html! {
            <div class="remedies"><button type="button" class="btn" data-do="skip">{ tr!("Skip to the next key moment") }</button></div>
        };
    }

    let Some((first, others)) = why.remedies.split_first() else { return Html::default() };
    let link = |(index, remedy): (usize, &Remedy)| {
        html! {
            <>
                { if index == 1 { " " } else { ", " } }
                <button type="button" class="text-button" data-do={format!("remedy {index}")} title={remedy.outcome.clone()}>{ &remedy.words }</button>
            </>
        }
    };

    html! {
        <div class="remedies">
            <button type="button" class="btn pri" data-do="remedy 0">{ first.label() }</button>
            <p>
                { &first.outcome }
                if !others.is_empty() { { " " }{ tr!("Other remedies:") }{ for (1..).zip(others).map(link) } }
            </p>
        </div>
    }
}
