//! Draws the reader's words and its bar, and gives it its keys.

use super::named_nodes::piece;
use super::tags::icon_of;
use super::what_if::{notes, undo_button};
use crate::web::action::UiAction;
use crate::web::embed::mailbox::FrameCommand;
use crate::web::icons;
use crate::web::keys::Key;
use crate::web::lab::state::LabState;
use crate::web::lab::state::reader::cues::{Words, position, subject, unbreakable};
use crate::web::lab::state::reader::moves::{self, Command};
use crate::web::widgets::icon::icon;
use crate::web::widgets::map_links::to_lesson;
use quorarium_core::assets::live::style_sheets;
use quorarium_core::lesson::course::Entry;
use quorarium_core::lesson::map;
use quorarium_core::link::Source;
use quorarium_core::picture::layouts::plain::mentions;
use quorarium_core::picture::shown::contents::NodeMark;
use quorarium_core::playthrough::story::Place;
use quorarium_core::scenario::subject::Subject;
use quorarium_core::site::reference_pages::{REFERENCE, ReferencePage};
use quorarium_core::text::direction::is_right_to_left;
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::width_in_letters;
use yew::prelude::*;

/// The reader's entry points.
#[derive(Clone, Copy)]
pub struct Code {
    pub apply: fn(&mut LabState, UiAction) -> Option<UiAction>,
    pub follow: fn(&mut LabState),
    pub key_action: fn(&LabState, &Key) -> Option<UiAction>,
    pub class: fn(&LabState) -> &'static str,
    pub words: fn(&LabState) -> Html,
    pub controls: fn(&LabState) -> Html,
    pub position: fn(&LabState) -> (usize, usize),
    pub subject: fn(&LabState) -> Option<Subject>,
}

pub const CODE: Code = Code {
    apply: moves::apply,
    follow: moves::follow,
    key_action,
    class,
    words,
    controls,
    position,
    subject,
};

pub const STYLE: &str = style_sheets!("reader.css");

/// The lengths of a caption, in characters, for which `static/reader.css` computes a type size.
const LENGTHS: [usize; 13] = [24, 32, 40, 48, 56, 64, 72, 80, 104, 136, 176, 232, 320];

fn key_action(state: &LabState, key: &Key) -> Option<UiAction> {
    let options = &state.view_options;
    // The row of stops is a slider, but its keys would skip the answers to questions.
    let is_taken = key.shift || key.on.is_some() || (key.on_slider && options.panel.is_some());
    let is_forward = match key.name {
        _ if options.sheet.is_some() || state.playthrough.is_free() => return None,
        "PageDown" => true,
        "PageUp" => false,
        _ if is_taken => return None,
        "ArrowRight" => true,
        "ArrowLeft" => false,
        " " if !key.on_button && !state.playback.is_playing && state.is_reading() => true,
        _ => return None,
    };
    let place = state.place();
    let neighbor = if is_forward { place.next() } else { place.previous() };
    let is_at_end = neighbor.is_none() && !state.playthrough.has_left();
    Some(match is_forward {
        // A slide deck around an embed goes on to its own next slide.
        _ if is_at_end && state.sharing.is_embedded && key.name != " " => {
            FrameCommand::HandBack(key.name.to_string()).into()
        }
        true => Command::Next.into(),
        false => Command::Back.into(),
    })
}

/// The classes of the page.
pub fn class(state: &LabState) -> &'static str {
    let hides_counts = state.is_reading() && state.place().hides_counts();
    if hides_counts { " has-story no-tally" } else { " has-story" }
}

fn words(state: &LabState) -> Html {
    let place = state.place();
    let words = Words::of_what_if(state).unwrap_or_else(|| Words::at(&place, state));
    html! { <div class="claim story-claim">{ caption(words, &place, state, false) }</div> }
}

/// The words, in the largest size at which they fit the band around them. On a slide, they are the page's heading.
pub fn caption(
    Words { lead_in, headline, detail, is_authored }: Words,
    place: &Place,
    state: &LabState,
    is_slide: bool,
) -> Html {
    let (tag, class) = if is_slide { ("h1", "big headline") } else { ("p", "headline") };
    let (marks, what_if) = (&state.node_marks, state.what_if_words());
    let letters = width_in_letters(&headline);
    let length = LENGTHS.into_iter().find(|it| *it >= letters);
    // Only a caption that is longer than all known lengths may have to be scrolled.
    let tabindex = length.is_none().then_some("0");
    let length = length.unwrap_or(LENGTHS[LENGTHS.len() - 1]).to_string();
    html! {
        <div class={if is_authored { "story-words authored" } else { "story-words" }}>
            <p class="lead-in">if place.is_asking() { <b>{ tr!("Question") }</b> }{ lead_in }{ what_if.as_ref().map(notes) }</p>
            <div class="story-headline" {tabindex} dir={is_right_to_left(&headline).then_some("rtl")}><@{tag} {class} data-length={length}>{ with_whole_terms(&headline, marks) }</@></div>
            if !is_authored || !detail.is_empty() { <p class="story-detail" dir={is_right_to_left(&detail).then_some("rtl")}>{ detail }</p> }
        </div>
    }
}

fn with_whole_terms(caption: &str, marks: &[NodeMark]) -> Html {
    let mentions = mentions(caption, marks);
    let mut start = 0;
    let term = |term: String| {
        let words = piece(caption, start..start + term.len(), &mentions);
        let html = html! { <>if start > 0 { { " " } }if term.contains(' ') { <span>{ words }</span> } else { { words } }</> };
        start += term.len() + 1;
        html
    };
    unbreakable(caption).into_iter().map(term).collect()
}

/// The buttons of the bar, or the way back from the lab.
fn controls(state: &LabState) -> Html {
    if !state.is_reading() {
        let undo = (state.playthrough.undoable() > 0).then(|| undo_button(Command::Back.into()));
        return html! { <>{ undo }{ way_back(Command::Return.into()) }</> };
    }
    let place = state.place();
    let is_what_if = state.playthrough.has_left();
    let is_invitation = state.offer.invited.is_some() && !is_what_if;
    let (label, next) = match (&state.offer.invited, place.next()) {
        _ if state.what_if_words().is_some_and(|words| !words.is_final) => {
            (tr!("Skip to the result").into(), Command::Next)
        }
        _ if is_what_if => {
            (html! { <>{ icon(icons::RETURN) }{ tr!("Back to the story") }</> }, Command::Next)
        }
        (Some(invited), _) => {
            (html! { <>{ icon(icon_of(&invited.action)) }{ &invited.label }</> }, Command::Next)
        }
        (None, None) => (html! { <>{ tr!("Replay") }{ icon(icons::RESET) }</> }, Command::Replay),
        (None, Some(_)) => (html! { <>{ tr!("Next") }{ icon(icons::RIGHT) }</> }, Command::Next),
    };
    let to_lab = if state.sharing.is_embedded { tr!("Show controls") } else { tr!("Open in lab") };
    // The buttons stay clickable at either end, so that they keep the focus.
    html! {
        <div class="story-controls" role="group" aria-label={tr!("Story")}>
            <button type="button" class="btn go-back" aria-disabled={(place.previous().is_none() && !is_what_if).then_some("true")} data-do={Command::Back}>
                { icon(icons::LEFT) }{ if state.playthrough.undoable() > 0 { tr!("Undo") } else { tr!("Back") } }
            </button>
            <button type="button" class={classes!("btn", "pri", "go-on", is_invitation.then_some("invites"))} data-do={next}>{ label }</button>
            if state.reader.is_played { { play_button(state.playback.is_playing) } }
            { progress(&place) }
            // The bar has room for only one link.
            if place.next().is_none() && !is_what_if {
                { lecture_summary(state).map(to_summary).or_else(|| lesson(state).map(to_lesson)) }
            }
            if state.view_options.can_present {
                <button type="button" class="btn quiet to-slides" data-do="present">{ icon(icons::SCREEN) }{ tr!("Present") }</button>
            }
            if !state.is_recording() {
                <button type="button" class="btn to-lab" data-do={Command::OpenInLab}>{ icon(icons::STAGE) }{ to_lab }</button>
            }
        </div>
    }
}

/// The name of the built-in scenario that is open. An embed links nowhere from it, because its host has a course of its own.
fn scenario_name(state: &LabState) -> Option<&str> {
    match state.sharing.origin.as_ref()?.source.as_ref()? {
        Source::Named(name) if !state.sharing.is_embedded => Some(name),
        _ => None,
    }
}

/// The lesson that teaches a built-in scenario.
fn lesson(state: &LabState) -> Option<&'static Entry> {
    map::SCENARIOS.lesson(&format!("{}/{}", state.run.session().protocol(), scenario_name(state)?))
}

/// The summary of a lecture's protocol, which has the rules that the lecture has shown by example.
pub fn lecture_summary(state: &LabState) -> Option<&'static ReferencePage> {
    let is_lecture = scenario_name(state)?.starts_with("lecture");
    ReferencePage::named(state.run.session().protocol()).filter(|_| is_lecture)
}

fn to_summary(summary: &ReferencePage) -> Html {
    html! {
        <a class="btn to-lesson" href={summary.address()}>
            { icon(icons::BOOK) }<span>{ lookup(REFERENCE) }{ " " }<b>{ lookup(summary.title) }</b></span>
        </a>
    }
}

fn play_button(is_playing: bool) -> Html {
    let (label, data) =
        if is_playing { (tr!("Pause"), icons::PAUSE) } else { (tr!("Play"), icons::PLAY) };
    html! { <button type="button" class="btn story-play" data-do={Command::TogglePlay}>{ icon(data) }{ label }</button> }
}

pub fn way_back(action: String) -> Html {
    html! { <button type="button" class="btn to-story" data-do={action}>{ icon(icons::RETURN) }<span>{ tr!("Back to the story") }</span></button> }
}

/// The count of the stops, and a dot for each. A slider lies over the dots, so that any number of them is one control.
pub fn progress(place: &Place) -> Html {
    let (number, count) = place.count();
    let dot = |dot: usize| {
        let is_here = dot == number && place.is_at_cue;
        html! { <i class={if is_here { "here" } else if dot <= number { "seen" } else { "" }} /> }
    };
    html! {
        <>
            <b class="stop-count">{ tr!("{have} of {all}", have = number, all = count) }</b>
            <div class="stop-row">
                <div class="stop-dots">
                    { for (1..=count).map(dot) }
                    <input type="range" min="1" max={count.to_string()} ~value={number.to_string()} aria-label={tr!("Stops")}
                        aria-valuetext={tr!("Stop {number} of {count}", number, count)} data-do="read stop {}" />
                </div>
            </div>
        </>
    }
}
