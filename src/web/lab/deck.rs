//! The slides of a lab: its story's stops, and the detours that the lecturer takes from them. A lesson's deck builds on these.

mod notes;
mod slide;

pub use notes::{next_step, notes};
pub use slide::{Extras, slide, step_words};

use super::live::LiveLab;
use super::page::LabPage;
use super::state::LabState;
use crate::link::route::Route;
use crate::presets;
use crate::web::action::UiAction;
use crate::web::browser::lazy::lazy;
use crate::web::player::presenter::{self, Deck, NewPresenter, Presenter, Slide};
use crate::web::player::{Playable, Remote, find};
use crate::web::present::command::Command;
use crate::web::present::presentation::unit;
use crate::web::present::story::{Story, go_to_outcome};
use crate::web::present::visit_presenting;

/// How much the picture is enlarged on a 1920 by 1080 slide, so that no text is smaller than 20 pixels.
const ZOOM: f64 = 1.85;

lazy!(CODE: NewPresenter, present_after_scenarios, "", start);

pub fn start(remote: &Remote) -> Box<dyn Presenter> {
    presenter::present(remote, Box::new(LabDeck::default()))
}

#[derive(Default)]
struct LabDeck {
    story: Story,
}

impl Deck for LabDeck {
    fn slide(&mut self, page: &mut dyn Playable, _: Option<&str>, _: bool) -> Option<Slide> {
        let lab = find::<LiveLab>(page)?;
        let state = &lab.state;
        if state.run.bookmark.is_none() {
            self.story.follow(state.run.session());
        }
        let is_on_story = state.run.bookmark.is_none() && state.run.departure.is_none();
        let stop = self.story.present(state.run.step()).filter(|_| is_on_story);
        let words = step_words(state, stop.map_or("", |stop| &stop.note));
        // At a stop of a story, the audience does not need to read about heartbeats.
        let is_stepping = state.run.note().is_none() && !state.playback.is_playing;
        Some(slide(
            lab,
            Extras { words, is_stepping, ..Extras::default() },
            notes::of_story(state, &self.story),
        ))
    }

    fn run(&mut self, page: &mut dyn Playable, command: Command, _: bool) -> Result<(), String> {
        let has_own_page = find::<LabPage>(page).is_some();
        let Some(LiveLab { state, .. }) = find(page) else { return Ok(()) };
        if let Some((is_forward, stride)) = run_on_lab(state, &command) {
            self.turn(state, is_forward, stride);
        } else if let (Command::Preset(number @ 1..), true) = (command, has_own_page) {
            let protocol = state.run.session().protocol();
            if let Some(preset) = presets::of(protocol).nth(number - 1) {
                visit_presenting(&format!("#/lab/{protocol}?scenario={}", preset.name));
            }
        }
        Ok(())
    }

    fn apply(&mut self, page: &mut dyn Playable, action: UiAction) -> Result<(), String> {
        apply(page, action)
    }

    fn fit(&self, page: &mut dyn Playable) {
        fit(page);
    }
}

impl LabDeck {
    /// Goes to the next or the previous stop. Going forward replays the steps in between. If the run has no stops, this goes to a
    /// headline or a step.
    fn turn(&mut self, state: &mut LabState, is_forward: bool, stride: Stride) {
        // A presentation remote cannot press the link back to a problem, so the click after the last stop does.
        if is_forward
            && state.run.step() == state.run.shown.last_step
            && let Some(from) = &state.sharing.from
            && matches!(Route::parse(from), Route::Practice { .. })
        {
            return visit_presenting(from);
        }
        if self.story.is_empty() {
            return state.apply(stride.action(is_forward));
        }
        state.playback.end_replay(&mut state.run);
        self.story.follow(state.run.session());
        let (from, last) = (state.run.step(), state.run.shown.last_step);
        let stop = if is_forward { self.story.next(from, last) } else { self.story.previous(from) };
        state.run.session_mut().seek(stop);
        state.replay_from(from);
    }
}

/// The key with which the lecturer moves on. If the run has stops, both the arrows and the page keys go from stop to stop.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Stride {
    Step,
    Arrow,
    Page,
}

impl Stride {
    /// What the key does where there are no stops.
    fn action(self, is_forward: bool) -> UiAction {
        match self {
            Stride::Page => UiAction::Headline(is_forward),
            _ => UiAction::StepBy(if is_forward { 1 } else { -1 }),
        }
    }
}

/// Enlarges the lab's picture for the slide.
pub fn fit(page: &mut dyn Playable) {
    find::<LiveLab>(page).into_iter().for_each(|lab| lab.slide_zoom = ZOOM * unit());
}

/// Performs an action, which may mean something else on a detour.
pub fn apply(page: &mut dyn Playable, action: UiAction) -> Result<(), String> {
    if let Some(LiveLab { state, .. }) = find(page) {
        let is_detour = state.run.bookmark.is_some();
        match action {
            // Only the cluster view is large enough for an audience.
            UiAction::NextView => return Ok(()),
            UiAction::StepBy(1) if is_detour => {
                explore(state, true, Stride::Step);
                return Ok(());
            }
            UiAction::TogglePlay if is_detour && !state.playback.is_playing => let_run(state),
            _ => {}
        }
    }
    page.apply(action)
}

/// Carries out a command that concerns a detour. If the command turns the slide instead, this returns its direction and stride.
pub fn run_on_lab(state: &mut LabState, command: &Command) -> Option<(bool, Stride)> {
    state.refusal.clear();
    if let (Command::Return, Some(bookmark)) = (command, &state.run.bookmark) {
        state.apply(UiAction::go_to(bookmark));
    }
    let (is_forward, is_page) = command.turn()?;
    let stride = if is_page { Stride::Page } else { Stride::Arrow };
    // The lecturer has moved on, and a panel or a sheet would cover the next stop.
    (state.view_options.panel, state.view_options.sheet) = (None, None);
    if state.run.bookmark.is_none() {
        return Some((is_forward, stride));
    }
    explore(state, is_forward, stride);
    None
}

/// Moves on a detour. The page keys go forward to the outcome or back to the bookmarked stop, and other keys move by one step.
fn explore(state: &mut LabState, is_forward: bool, stride: Stride) {
    if is_forward && (stride == Stride::Page || state.run.session().next_due().is_none()) {
        let_run(state);
    }
    if stride == Stride::Page {
        if let Some(stop) = state.run.bookmark.as_ref().filter(|_| !is_forward) {
            return state.apply(UiAction::go_to(stop));
        }
        state.playback.end_replay(&mut state.run);
        let from = state.run.step();
        if go_to_outcome(state.run.session_mut()) {
            return state.replay_from(from);
        }
    }
    state.apply(stride.action(is_forward));
}

/// Makes messages and timers automatic, because a scenario that moves them by hand does not do so on a detour.
fn let_run(state: &mut LabState) {
    let scene = state.run.shown.scene.clone();
    for (is_manual, what) in [(scene.network_manual, "network"), (scene.timers_manual, "timers")] {
        if is_manual {
            state.apply(UiAction::Statement(format!("{what} auto")));
        }
    }
}
