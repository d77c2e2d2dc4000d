//! Draws the list of questions and the field that filters it, and moves the focus between them.

use crate::web::lab::live::LiveLab;
use crate::web::lab::state::ask::Ask;
use crate::web::lab::state::ask::commands::Command;
use crate::web::player::Handle;
use crate::web::{browser, dom_events};
use quorarium_core::tools::can_this_happen::words::list::Offer;
use quorarium_engine::translation::tr;
use yew::prelude::*;

pub const FIELD: &str = "#question";
const FIRST: &str = ".question-list button";

/// The typed words, or else the question that was chosen from the list.
pub fn field_text(ask: &Ask) -> &str {
    let chosen =
        ask.search.as_ref().filter(|it| it.question.is_some() && ask.draft.words.is_empty());
    chosen.map_or(&ask.draft.words, |it| &it.title)
}

pub fn field(ask: &Ask, lab: &Handle<LiveLab>) -> Html {
    let oninput = lab.dispatch().reform(|event: InputEvent| {
        let field = dom_events::element(event.target());
        Command::Words(field.as_ref().map(dom_events::value).unwrap_or_default()).into()
    });

    // Enter never asks a question that only resembles the words. It leads to the list instead.
    let needs_choice = ask.search.is_none() && ask.draft.needs_choice();
    let onkeydown = move |event: KeyboardEvent| {
        let goes_down = event.key() == "ArrowDown" || (event.key() == "Enter" && needs_choice);
        if goes_down && !event.is_composing() {
            event.prevent_default();
            browser::focus(FIRST);
        }
    };

    html! {
        <form data-do={Command::Search}>
            <input id="question" class="field" value={field_text(ask).to_string()} {oninput} {onkeydown} maxlength="1000"
                aria-label={tr!("Filter the questions")} placeholder={tr!("Filter the questions")}
                autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="search" />
        </form>
    }
}

pub fn view(ask: &Ask) -> Html {
    let list = &ask.list;
    let more = list.more.iter().filter(|_| ask.lists_more);

    html! {
        <>
            if !list.note.is_empty() { <p class="doubt">{ &list.note }</p> }
            <ul class="question-list" onkeydown={move_focus}>
                if ask.draft.is_condition() {
                    <li><button type="button" data-do={Command::Search}>{ condition_question(&ask.draft.condition) }</button></li>
                }
                { for list.offers.iter().map(offer) }
                if !list.more.is_empty() {
                    <li>
                        <button type="button" class="more-questions" aria-expanded={ask.lists_more.to_string()} data-do={Command::More}>
                            { tr!("More questions ({count})", count = list.more.len()) }
                        </button>
                    </li>
                }
                { for more.map(offer) }
            </ul>
        </>
    }
}

/// What a screen reader says once typed words have changed the list.
pub fn spoken(ask: &Ask) -> String {
    if ask.draft.words.is_empty() || ask.draft.is_condition() {
        return String::new();
    }
    format!("{} {}", ask.list.note, tr!("Questions listed: {count}", count = ask.list.offers.len()))
}

pub fn condition_question(condition: &str) -> Html {
    html! { <>{ tr!("Can this condition become true?") }{ " " }<code>{ condition }</code></> }
}

fn offer(offer: &Offer) -> Html {
    let piece = |(text, differs): &(String, bool)| {
        let (words, end) = text.split_at(text.trim_end_matches([' ', '?']).len());
        html! { if *differs { <mark>{ words }</mark>{ end } } else { { text } } }
    };

    html! {
        <li>
            <button type="button" data-do={Command::Ask(offer.id.clone())}>
                { for offer.pieces.iter().map(piece) }
                if !offer.left_out.is_empty() {
                    { " " }<small>{ tr!("Not in this question: “{words}”", words = offer.left_out.join(" … ")) }</small>
                }
            </button>
        </li>
    }
}

fn move_focus(event: KeyboardEvent) {
    let next = match &*event.key() {
        "ArrowDown" => ".question-list li:focus-within + li button",
        "ArrowUp" if browser::find(".question-list li:first-child:focus-within").is_some() => FIELD,
        "ArrowUp" => ".question-list li:has(+ li:focus-within) button",
        _ => return,
    };
    event.prevent_default();
    browser::focus(next);
}
