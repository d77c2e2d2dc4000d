//! Draws one stop in the Story panel: its caption, its speaker notes, its switches, and the answer if it is a question.

use super::field::Field;
use super::send;
use crate::web::lab::live::LiveLab;
use crate::web::lab::state::LabState;
use crate::web::lab::state::story::edits::Command;
use crate::web::player::Handle;
use crate::web::widgets::icon::icon;
use crate::web::{browser, icons};
use quorarium_core::story::order::StoryStop;
use quorarium_core::story::stops::Stop;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// True if the current branch passes a stop.
pub(super) fn is_on_the_way(state: &LabState, listed: &StoryStop) -> bool {
    listed.branch == state.run.shown.branch()
        || state
            .run
            .session()
            .annotations()
            .iter()
            .any(|(.., text)| std::ptr::eq(*text, listed.stop.note))
}

pub(super) fn item(
    state: &LabState,
    index: usize,
    listed: &StoryStop,
    lab: &Handle<LiveLab>,
) -> Html {
    let stop = &listed.stop;
    let (number, step) = (index + 1, stop.step);
    let is_now = step == state.run.step() && is_on_the_way(state, listed);
    let is_explained = stop.explanation.is_some();
    let last_caption = stop.answer.as_ref().map_or(stop.note, |answer| answer.note);
    let invitation = state.run.session().invitation_below(last_caption);
    let visit = if listed.branch == state.run.shown.branch() {
        format!("seek {step}")
    } else {
        format!("do {}", listed.place().statement())
    };

    html! {
        <li class={is_now.then_some("now")} tabindex="-1">
            <button type="button" class="visit" aria-current={is_now.then_some("step")} title={tr!("Go to this stop")} data-do={visit}>
                <b>{ number }</b>{ " " }<span>{ tr!("Step {step}", step) }</span>
                if listed.is_on_detour { { " " }<em>{ tr!("Detour") }</em> }
            </button>
            <Field class="stop-note" label={tr!("Caption of stop {number}", number)} placeholder={tr!("Caption")}
                value={lookup(stop.note).to_string()} takes_focus={state.story.edits.focus.get() == Some(index)}
                on_save={send(lab, move |text| Command::Note(index, text))} />
            <Field class="aside" label={tr!("Speaker notes for stop {number}", number)} placeholder={tr!("Speaker notes")}
                value={asides(stop)} is_multiline=true on_save={send(lab, move |text| Command::Asides(index, text))} />
            <Field class="stop-subject" label={tr!("Subject of stop {number}", number)} placeholder={subject_hint()}
                value={stop.subject.unwrap_or_default().to_string()} on_save={send(lab, move |text| Command::About(index, false, text))} />
            <div class="stop-switches">
                { switch(tr!("Question"), tr!("The answer appears at the next press."), stop.is_question, Command::Question(index, !stop.is_question)) }
                { switch(tr!("Describe the step"), tr!("Shows the generated description below the caption."), is_explained, Command::Explain(index, !is_explained)) }
                { switch(tr!("Reader's move"), tr!("The reader does the next action on the picture."), invitation.is_some(), Command::Invite(index, invitation.is_none())) }
            </div>
            if let Some(invitation) = invitation {
                <Field class="stop-subject" label={tr!("Button label at stop {number}", number)} placeholder={tr!("Button label (otherwise the action's name)")}
                    value={invitation.label.unwrap_or_default()} on_save={send(lab, move |text| Command::Label(index, text))} />
            }
            if stop.is_question {
                <Field class="stop-answer" label={tr!("Answer at stop {number}", number)} placeholder={tr!("Answer (otherwise the next stop)")}
                    value={stop.answer.as_ref().map_or("", |it| lookup(it.note)).to_string()}
                    takes_focus={state.story.edits.answer_focus.get() == Some(index)} on_save={send(lab, move |text| Command::Answer(index, text))} />
            }
            if let Some(answer) = &stop.answer {
                <Field class="aside" label={tr!("Speaker notes for the answer at stop {number}", number)} placeholder={tr!("Speaker notes")}
                    value={asides(answer)} is_multiline=true on_save={send(lab, move |text| Command::AnswerAsides(index, text))} />
                <Field class="stop-subject" label={tr!("Subject of the answer at stop {number}", number)} placeholder={subject_hint()}
                    value={answer.subject.unwrap_or_default().to_string()} on_save={send(lab, move |text| Command::About(index, true, text))} />
            }
            <button type="button" class="btn icon quiet remove" aria-label={tr!("Remove stop {number}", number)}
                title={tr!("Remove stop {number}", number)} data-do={Command::Remove(index)} onclick={|_| keep_focus_in_panel()}>
                { icon(icons::WIPE) }
            </button>
        </li>
    }
}

fn subject_hint() -> &'static str {
    tr!("Subject: entry 3, message A->B, votes")
}

fn asides(stop: &Stop<&str>) -> String {
    Vec::from_iter(stop.asides.iter().map(|aside| lookup(aside))).join("\n")
}

fn switch(label: &str, title: &'static str, is_on: bool, toggle: Command) -> Html {
    html! {
        <button type="button" {title} aria-pressed={is_on.to_string()} data-do={toggle}>{ icon(icons::TICK) }{ label }</button>
    }
}

/// The Remove button may disappear with its stop, and the keyboard focus would be lost with it.
fn keep_focus_in_panel() {
    if browser::find(".story .remove:focus").is_some() {
        browser::focus(".story .add");
    }
}
