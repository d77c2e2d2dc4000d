//! The presenter: the host of a lab before an audience, with the actions of clickers and keys.

mod address;
mod caption;
mod dock;
mod notes;
mod page;

use super::LabParts;
use super::host::{Handled, LabHost, Lecture};
use super::state::LabState;
use crate::lesson::player::Pending;
use crate::presets;
use crate::render::Shape;
use crate::session::bookmark::Bookmark;
use crate::web::action::UiAction;
use crate::web::browser::lazy::lazy;
use crate::web::browser::{self, StyleSheet, location, on};
use crate::web::keys::Key;
use crate::web::present::notes_channel::{self, NotesUpdate};
use crate::web::present::slides::{Click, Slides};
use crate::web::present::story::{Story, go_to_outcome};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use gloo_utils::{document, window};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// The factor by which the stage is drawn larger than it is laid out, on a page of 1920 by 1080: no text is smaller
/// than 20 pixels.
const ZOOM: f64 = 1.85;

/// The time that the buttons stay after the pointer has moved, in milliseconds.
const AWAKE_MS: u32 = 2_000;

/// Creates a presenter from the lab's own host, if it has one, and a callback that performs actions.
pub type NewPresenter = fn(Option<Rc<dyn LabHost>>, Callback<UiAction>) -> Rc<dyn LabHost>;

lazy!(CODE: NewPresenter, present, "", presenter);

/// The presenter of a lab, over the lab's present host.
pub fn presenter(inner: Option<Rc<dyn LabHost>>, act: Callback<UiAction>) -> Rc<dyn LabHost> {
    let now = RefCell::new(PresenterState::default());
    let style = StyleSheet::new(crate::web::present::STYLE);
    Rc::new(Presenter { inner, now, _style: style, _listeners: [notes_channel::hear(act), wake()] })
}

struct Presenter {
    /// The host that the lab has otherwise.
    inner: Option<Rc<dyn LabHost>>,
    now: RefCell<PresenterState>,
    _style: StyleSheet,
    _listeners: [EventListener; 2],
}

/// The state of the presentation.
#[derive(Default)]
pub(super) struct PresenterState {
    /// The slides of a part of a lesson.
    pub slides: Option<Slides>,
    /// The stops of a lab.
    pub story: Story,
    /// The address fills the screen.
    pub shows_address: bool,
    /// The screen is black.
    pub is_black: bool,
    /// The picture is frozen.
    pub is_frozen: bool,
    /// The picture that was drawn last.
    pub still: Html,
    is_open: bool,
    told: Option<NotesUpdate>,
}

impl Presenter {
    fn lecture(&self) -> Option<Lecture> {
        self.inner.as_ref()?.lecture()
    }

    /// True if the next step of the history is the next stop of the lesson.
    fn waits(&self, state: &LabState) -> bool {
        let stop = self.lecture().map(|lecture| lecture.stop);
        state.run.bookmark.is_none()
            && matches!(stop, Some(Pending::Moves(_) | Pending::Question(_)))
    }

    /// Goes to the next slide of a lesson or the next stop of a story, or to the one before.
    fn turn(&self, state: &mut LabState, is_on: bool, stride: Stride) -> Handled {
        let now = &mut *self.now.borrow_mut();
        if is_on && (std::mem::take(&mut now.is_black) | std::mem::take(&mut now.shows_address)) {
            return Handled::Done;
        }
        if state.run.bookmark.is_some() {
            return explore(state, is_on, stride);
        }
        let (Some(inner), Some(lecture)) = (&self.inner, self.lecture()) else {
            return tell(&mut now.story, state, is_on, stride);
        };
        if state.playback.is_replaying() {
            // A click during a replay ends it at once.
            state.apply(UiAction::StepBy(1));
            if is_on {
                return Handled::Done;
            }
        }
        let here = state.run.place();
        let trail = now.slides.get_or_insert_with(|| Slides::new(here.clone()));
        let is_elsewhere = is_on && trail.is_last() && here != *trail.mark();
        if is_elsewhere && matches!(lecture.stop, Pending::Moves(_) | Pending::Question(_)) {
            go(state, &trail.mark().clone());
        }
        match if is_on {
            trail.next(lecture.stop, stride != Stride::Step)
        } else {
            trail.previous()
        } {
            Click::Turn => {}
            Click::To(bookmark) => go(state, &bookmark),
            Click::GoOn => {
                inner.apply(state, UiAction::HostCommand("on".to_string()));
                trail.arrive(Bookmark {
                    step: state.run.session().last_step(),
                    ..state.run.place()
                });
            }
            // The frozen picture is one of this part.
            Click::Leave if now.is_frozen => {}
            Click::Leave => {
                let address = if is_on { Some(lecture.after.0) } else { lecture.before };
                address.iter().for_each(|address| leave(address));
            }
        }
        Handled::Done
    }

    fn run_command(&self, state: &mut LabState, words: &str) -> Handled {
        state.refusal.clear();
        let (word, rest) = words.split_once(' ').unwrap_or((words, ""));
        let now = || self.now.borrow_mut();
        match word {
            "next" | "previous" => {
                let stride = if rest == "page" { Stride::Page } else { Stride::Arrow };
                // The lecturer has moved on, and a panel or sheet would cover the next stop.
                (state.view_options.panel, state.view_options.sheet) = (None, None);
                return self.turn(state, word == "next", stride);
            }
            "address" => now().shows_address ^= true,
            "black" => {
                let is_black = now().is_black;
                now().is_black = !is_black;
            }
            "freeze" => {
                let is_frozen = now().is_frozen;
                now().is_frozen = !is_frozen;
            }
            "return" => {
                if let Some(bookmark) = &state.run.bookmark {
                    return Handled::Pass(UiAction::go_to(bookmark));
                }
            }
            "notes" if !notes_channel::open() => {
                state.refusal =
                    "The browser blocked the notes window. Allow pop-ups for this page.".into();
            }
            "hello" => now().told = None,
            "full" => browser::toggle_fullscreen(),
            "preset" if self.inner.is_none() => {
                let place = rest.parse::<usize>().unwrap_or_default();
                let protocol = state.run.session().protocol();
                let preset = place.checked_sub(1).and_then(|at| presets::of(protocol).nth(at));
                if let Some(preset) = preset {
                    leave(&format!("#/lab/{protocol}?scenario={}", preset.name));
                }
            }
            "choose" => {
                if let Some(inner) = &self.inner {
                    return inner.apply(state, UiAction::HostCommand(words.to_string()));
                }
            }
            _ => {}
        }
        Handled::Done
    }
}

impl LabHost for Presenter {
    fn open(&self) -> Result<LabState, String> {
        Err("This presentation is already open.".to_string())
    }

    fn class(&self) -> String {
        "app lab presenting".to_string()
    }

    fn view(&self, state: &LabState, parts: &LabParts) -> Html {
        let now = &mut *self.now.borrow_mut();
        if !now.is_frozen {
            now.still = page::page(state, parts, self.lecture().as_ref(), now);
        }
        page::over(state, now)
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        let now = self.now.borrow();
        // An open panel or sheet has the keys to itself, except the two that a clicker sends.
        let is_clicker = matches!(key.name, "PageDown" | "PageUp");
        if (now.is_open && !is_clicker) || (key.on_button && matches!(key.name, "Enter" | " ")) {
            return None;
        }
        if let Some(digit) = key.digit.filter(|digit| key.shift && *digit > 0) {
            return Some(UiAction::Present(format!("preset {digit}")));
        }
        let words = match key.name {
            "PageDown" => "next page",
            "PageUp" => "previous page",
            "ArrowRight" | "ArrowDown" if key.shift => return Some(UiAction::StepBy(1)),
            "ArrowLeft" | "ArrowUp" if key.shift => return Some(UiAction::StepBy(-1)),
            "Enter" | "ArrowRight" | "ArrowDown" => "next",
            "ArrowLeft" | "ArrowUp" => "previous",
            "Escape" if now.shows_address => "address",
            "q" | "Q" => "address",
            " " => return Some(UiAction::TogglePlay),
            "Backspace" => "return",
            "Escape" => "",
            "b" | "B" => "black",
            "z" | "Z" => "freeze",
            "w" | "W" => "notes",
            "f" | "F" => "full",
            // The stage alone is large enough for an audience.
            "v" | "V" => "stage",
            _ => return self.inner.as_ref().and_then(|inner| inner.key_action(key)),
        };
        Some(UiAction::Present(words.to_string()))
    }

    fn apply(&self, state: &mut LabState, action: UiAction) -> Handled {
        if action == UiAction::Reset
            || matches!(&action, UiAction::HostCommand(words) if words == "restart")
        {
            self.now.borrow_mut().slides = None;
        }
        match action {
            UiAction::Present(words) if !words.is_empty() => self.run_command(state, &words),
            UiAction::StepBy(1) | UiAction::TogglePlay
                if self.waits(state) && !state.playback.is_playing =>
            {
                self.turn(state, true, Stride::Step)
            }
            UiAction::StepBy(1) if state.run.bookmark.is_some() => {
                explore(state, true, Stride::Step)
            }
            UiAction::TogglePlay if state.run.bookmark.is_some() && !state.playback.is_playing => {
                let_run(state);
                Handled::Pass(action)
            }
            UiAction::HostCommand(words) if words == "next" => {
                self.lecture().iter().for_each(|lecture| leave(&lecture.after.0));
                Handled::Done
            }
            action => match &self.inner {
                Some(inner) => inner.apply(state, action),
                None => Handled::Pass(action),
            },
        }
    }

    fn after_update(&self, state: &mut LabState) {
        if let Some(inner) = &self.inner {
            inner.after_update(state);
        }
        let now = &mut *self.now.borrow_mut();
        now.is_open = state.view_options.sheet.is_some() || state.view_options.panel.is_some();
        let lecture = self.lecture();
        if lecture.is_none() && state.run.bookmark.is_none() {
            now.story.follow(state.run.session());
        }
        if lecture.is_some() && now.slides.is_none() {
            now.slides = Some(Slides::new(state.run.place()));
        }
        let told = notes::notes_update(state, lecture.as_ref(), now);
        if now.told.as_ref() != Some(&told) && notes_channel::tell(&told) {
            now.told = Some(told);
        }
    }

    fn after_render(&self) {
        if let Some(inner) = &self.inner {
            inner.after_render();
        }
    }

    fn lecture(&self) -> Option<Lecture> {
        self.lecture()
    }

    fn zoom(&self) -> f64 {
        ZOOM * unit()
    }

    fn highlight(&self, state: &LabState, shapes: &mut [Shape]) {
        if let Some(inner) = &self.inner {
            inner.highlight(state, shapes);
        }
    }
}

impl Drop for Presenter {
    fn drop(&mut self) {
        notes_channel::tell(&NotesUpdate { is_over: true, ..NotesUpdate::default() });
        set_awake(false);
    }
}

/// The key by which the lecturer goes on. Where there are stops, arrows and the page keys of a clicker both go by them.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stride {
    Step,
    Arrow,
    Page,
}

/// A click in a lab: to a note, and what happens on the way is seen. Without notes, to a headline or a step.
fn tell(story: &mut Story, state: &mut LabState, is_on: bool, stride: Stride) -> Handled {
    if story.is_empty() {
        return Handled::Pass(match stride {
            Stride::Page => UiAction::Headline(is_on),
            _ => UiAction::StepBy(if is_on { 1 } else { -1 }),
        });
    }
    state.playback.end_replay(&mut state.run);
    story.follow(state.run.session());
    let (from, last) = (state.run.step(), state.run.shown.last_step);
    state.run.session_mut().seek(if is_on { story.next(from, last) } else { story.previous(from) });
    state.replay_from(from);
    Handled::Done
}

/// A click on a detour: a clicker goes on to what comes of it, or back to the stop; other keys go by steps.
fn explore(state: &mut LabState, is_on: bool, stride: Stride) -> Handled {
    if is_on && (stride == Stride::Page || state.run.session().next_due().is_none()) {
        let_run(state);
    }
    Handled::Pass(match (stride, &state.run.bookmark) {
        (Stride::Page, Some(stop)) if !is_on => UiAction::go_to(stop),
        (Stride::Page, _) => {
            state.playback.end_replay(&mut state.run);
            let from = state.run.step();
            if go_to_outcome(state.run.session_mut()) {
                state.replay_from(from);
                return Handled::Done;
            }
            UiAction::Headline(true)
        }
        _ => UiAction::StepBy(if is_on { 1 } else { -1 }),
    })
}

/// A story moves its messages and timers by hand, and nobody does so on a detour from it.
fn let_run(state: &mut LabState) {
    let scene = state.run.shown.scene.clone();
    for (is_manual, what) in [(scene.network_manual, "network"), (scene.timers_manual, "timers")] {
        if is_manual {
            state.apply(UiAction::Statement(format!("{what} auto")));
        }
    }
}

/// A pixel of a page of 1920 by 1080, in pixels of this one.
fn unit() -> f64 {
    let share = |length: Result<JsValue, JsValue>, whole: f64| {
        length.ok().and_then(|length| length.as_f64()).map_or(1.0, |length| length / whole)
    };
    let (width, height) = (window().inner_width(), window().inner_height());
    share(width, 1_920.0).min(share(height, 1_080.0)).max(0.1)
}

fn go(state: &mut LabState, bookmark: &Bookmark) {
    let here = state.run.place();
    if here.branch != bookmark.branch {
        state.apply(UiAction::go_to(bookmark));
    } else if here.step != bookmark.step {
        state.apply(UiAction::Seek(bookmark.step));
    }
}

/// Goes to another address, and goes on presenting there.
fn leave(address: &str) {
    let sign = if address.contains('?') { '&' } else { '?' };
    let is_list = address == "#/learn" || address.starts_with("#/learn?course=");
    let address = if is_list { address.to_string() } else { format!("{address}{sign}present=1") };
    location::visit(&address);
}

/// Shows the buttons and the pointer while the pointer moves, and a little longer.
fn wake() -> EventListener {
    // A new timeout cancels the one before.
    let mut _asleep = None;
    on(&window(), "pointermove", move |_| {
        set_awake(true);
        _asleep = Some(Timeout::new(AWAKE_MS, move || set_awake(false)));
    })
}

fn set_awake(is_awake: bool) {
    if let Some(root) = document().document_element() {
        let _ = root.set_attribute("data-awake", if is_awake { "yes" } else { "no" });
    }
}
