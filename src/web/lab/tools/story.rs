//! Draws the Story panel: the list of stops or the editor, and the buttons that present, share and save the story.

mod field;
mod stop;

use crate::web::action::{CommonTask, UiAction};
use crate::web::browser::lazy::lazy;
use crate::web::browser::{files, location};
use crate::web::icons;
use crate::web::lab::live::LiveLab;
use crate::web::lab::live::links::save_edit;
use crate::web::lab::state::LabState;
use crate::web::lab::state::story::StoryTab;
use crate::web::lab::state::story::edits::{self, Command};
use crate::web::lab::tools::frame::SidePanel;
use crate::web::player::Handle;
use crate::web::widgets::buttons::{button, close_button, segment};
use crate::web::widgets::editor::{Editor, Rejected, Status};
use crate::web::widgets::icon::icon;
use crate::web::widgets::saved::{SavedList, unsaved_warning};
use field::Field;
use quorarium_core::assets::live::style_sheets;
use quorarium_core::link::quotable;
use quorarium_core::scenario::parse::is_history;
use quorarium_core::session::Session;
use quorarium_core::story::order::StoryStop;
use quorarium_core::tools::editor_help::check::{self, Check};
use quorarium_core::tools::editor_help::values::Values;
use quorarium_engine::sim::history::AnnotationKind;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// The entry points of this lazily loaded chunk.
#[derive(Clone, Copy)]
pub struct Code {
    pub update: fn(&mut LabState, &Handle<LiveLab>),
    pub view: fn(&LabState, StoryTab, &Handle<LiveLab>) -> Html,
}

const STYLE: &str = style_sheets!("editor.css", "side-panel.css", "story.css");

lazy!(CODE: Code, story_after_scenarios, STYLE, Code { update, view });

fn update(state: &mut LabState, lab: &Handle<LiveLab>) {
    edits::update(state);
    save_edit(state, lab);
}

fn view(state: &LabState, open: StoryTab, lab: &Handle<LiveLab>) -> Html {
    let (stops, list) = (state.listed_stops(), NodeRef::default());
    let passed = stops
        .iter()
        .rposition(|it| it.stop.step <= state.run.step() && stop::is_on_the_way(state, it))
        .map_or(0, |it| it + 1);
    let tab = |tab, name: &str, command: Command| segment(name, tab == open, Some(command.into()));
    html! {
        <SidePanel name="story" label={tr!("Story")} first=".story .seg .on" list={list.clone()} follows=".now" position={passed as u64}>
            <div class="tabs">
                <h2>{ tr!("Story") }</h2>
                <div class="seg" role="group" aria-label={tr!("Story")}>
                    { tab(StoryTab::Stops, &tr!("Stops ({count})", count = stops.len()), Command::ShowStops) }
                    { tab(StoryTab::Text, tr!("As text"), Command::ShowText) }
                </div>
                <span class="grow" />
                <button type="button" class="btn pri add" aria-keyshortcuts="N" data-do={Command::Add}>
                    { icon(icons::FLAG) }<span>{ tr!("Add a stop here") }</span><kbd aria-hidden="true">{ "N" }</kbd>
                </button>
                { close_button(Command::Close) }
            </div>
            if open == StoryTab::Text {
                { editor(state, lab) }
            } else {
                <div class="story-fork" aria-live="polite">{ fork(state) }</div>
                <div class="stops" ref={list}>{ stop_list(state, &stops, lab) }</div>
                <SavedList place={place(state)} current={state.sharing.saving.text.clone()} is_open={stops.is_empty()} />
                { unsaved_warning(state.file_name(), || state.own_text().unwrap_or_else(|| state.run.session().to_whole_scenario())) }
                <div class="story-footer">
                    <button type="button" class="btn" disabled={stops.is_empty()} data-do={Command::Present}>
                        { icon(icons::SCREEN) }{ tr!("Present") }
                    </button>
                    <button type="button" class="btn" disabled={stops.is_empty()} data-do={Command::Read}>{ tr!("Read") }</button>
                    <span class="grow" />
                    { share_buttons(None) }
                </div>
            }
            <div class="story-report" role="status">
                { report(state, open) }
                if let Some(limit) = state.sharing.address.shortcoming { <p class="limit">{ limit }</p> }
            </div>
        </SidePanel>
    }
}

/// The offer to keep the current branch as a detour.
fn fork(state: &LabState) -> Html {
    html! {
        if let Some(fork) = state.fork() {
            <p>{ fork.sentence }</p>
            { button("btn", tr!("Keep as a detour"), Command::KeepDetour) }
            if fork.is_new { { button("btn quiet", tr!("Undo"), Command::DiscardBranch) } }
        }
    }
}

fn place(state: &LabState) -> String {
    format!("lab/{}", state.run.session().protocol())
}

/// The first title of the current branch.
fn title(session: &Session) -> Option<&str> {
    let title = session.annotations().into_iter().find(|it| it.1 == AnnotationKind::Title);
    title.map(|(.., text)| lookup(text))
}

fn stop_list(state: &LabState, stops: &[StoryStop], lab: &Handle<LiveLab>) -> Html {
    let title = title(state.run.session()).unwrap_or_default().to_string();
    let item = |(index, stop)| stop::item(state, index, stop, lab);
    html! {
        <>
            <div tabindex="-1">
                <Field class="title" label={tr!("Title of the story")} placeholder={tr!("Title of the story")}
                    value={title} on_save={send(lab, Command::Title)} />
            </div>
            if stops.is_empty() {
                <p class="empty">{ tr!("A story is a run with captions. Play the run or act on the cluster, and add a stop at each step that you want to talk about. You can also go back and add stops at earlier steps.") }</p>
                if location::has_manual() {
                    <p class="empty"><a href="./learn/manual/teaching.html#building-a-story" target="_blank" rel="noopener">{ tr!("Stories in the manual") }</a></p>
                }
            } else {
                <ol>{ for stops.iter().enumerate().map(item) }</ol>
            }
        </>
    }
}

fn editor(state: &LabState, lab: &Handle<LiveLab>) -> Html {
    let story = &state.story;
    let file = story.bad_file.as_ref().filter(|_| story.is_file_new.get());
    let rejected = file.map(|(_, text)| Rejected::new(text.clone(), &[]));
    let known = story.edits.values.clone();
    let values = Callback::from(move |()| Values::clone(&known));
    let on_discard = lab.dispatch().reform(|()| Command::ForgetFile.into());
    let forget = on_discard.clone();
    let on_status = Callback::from(move |status: Status| {
        if !status.is_draft {
            forget.emit(());
        }
    });
    let name = story.bad_file.as_ref().map_or_else(|| state.file_name(), |(name, _)| name.clone());
    let check_history = lab.callback(|lab, text: AttrValue| lab.state.check_history(&text));
    let buttons = Callback::from(move |draft: Option<AttrValue>| match draft {
        Some(text) if is_history(&text) => {
            let onclick = check_history.reform(move |_: MouseEvent| text.clone());
            html! { <button type="button" class="btn pri" aria-haspopup="dialog" {onclick}>{ tr!("Check a history") }</button> }
        }
        _ => share_buttons(draft.map(|text| (name.clone(), text))),
    });
    html! {
        <Editor label={tr!("The run as a scenario")} text={AttrValue::from(story.edits.text.clone())}
            place={place(state)} check={check::scenario as Check}
            on_run={send(lab, Command::Run)} is_live=true marks_notes=true {rejected} {values} {on_status} {on_discard} {buttons}>
            if location::has_folder() {
                <a class="btn icon quiet" href="./reference.html" target="_blank" rel="noopener"
                    aria-label={tr!("Scenario language reference")} title={tr!("Scenario language reference")}>{ icon(icons::BOOK) }</a>
            }
        </Editor>
    }
}

/// The buttons that share and save the text. `draft` is the file name and the text of a draft that the editor shows.
fn share_buttons(draft: Option<(String, AttrValue)>) -> Html {
    // The disabled button stays clickable, so that it can give its reason on a touch screen.
    let reason = draft.is_some().then(|| {
        tr!("This draft has no link, because it has not been run. Run it or discard it first.")
    });
    let copy = reason.map_or_else(|| CommonTask::CopyLink.into(), |it| format!("refuse {it}"));
    let save_run = draft.is_none().then(|| String::from(CommonTask::Save));
    let save_draft =
        draft.map(|(name, text)| Callback::from(move |_: MouseEvent| files::save(&name, &text)));
    html! {
        <>
            <button type="button" class="btn" aria-disabled={reason.map(|_| "true")} title={reason} data-do={copy}>{ tr!("Copy link") }</button>
            <button type="button" class="btn" data-do={save_run} onclick={save_draft}>{ tr!("Save file") }</button>
        </>
    }
}

/// Reports what the last command did, with a button that deals with it.
fn report(state: &LabState, open: StoryTab) -> Html {
    let (edits, outcome) = (&state.story.edits, &state.sharing.outcome);
    // Playback may extend the run, and that would make the undo stale.
    let undo = edits.undo.as_ref().filter(|_| !state.playback.is_playing);
    html! {
        if !outcome.is_empty() && state.view_options.sheet.is_none() {
            <p>{ outcome }</p>
        } else if let Some((name, _)) = state.story.bad_file.as_ref().filter(|_| open == StoryTab::Text) {
            <p>{ tr!("\"{name}\" has errors. Fix them here to open it.", name = quotable(name)) }</p>
            if edits.can_open_anyway { { button("btn quiet", tr!("Open anyway"), Command::OpenAnyway) } }
        } else if let Some(report) = undo.and_then(|undo| undo.report) {
            <p>{ report }</p>
            { button("btn quiet", tr!("Undo"), Command::Undo) }
        }
    }
}

pub(super) fn send(
    lab: &Handle<LiveLab>,
    command: impl Fn(String) -> Command + 'static,
) -> Callback<String> {
    lab.dispatch().reform(move |text| UiAction::from(command(text)))
}
