//! The presenter of a lab or a lesson: a host that takes the lab over and passes actions on to the lesson, if there is one.

mod caption;
mod notes;
mod page;

use super::LabParts;
use super::host::{Handled, LabHost, Lecture, LessonCommand};
use super::state::LabState;
use crate::language::{lookup, tr};
use crate::lesson::player::Pending;
use crate::link::route::Route;
use crate::presets;
use crate::render::Shape;
use crate::render::emphasis::Emphasis;
use crate::session::bookmark::Bookmark;
use crate::web::action::UiAction;
use crate::web::browser::lazy::lazy;
use crate::web::keys::Key;
use crate::web::present::command::Command;
use crate::web::present::presentation::{Presentation, unit};
use crate::web::present::slides::{Click, Slides};
use crate::web::present::story::{Story, go_to_outcome};
use crate::web::present::visit_presenting;
use crate::web::widgets::icon;
use crate::web::widgets::transport::button;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// How much the picture is enlarged on a 1920 by 1080 slide, so that no text is smaller than 20 pixels.
const ZOOM: f64 = 1.85;

/// Creates a presenter from the lab's own host, if it has one, and a callback that performs actions.
pub type NewPresenter = fn(Option<Rc<dyn LabHost>>, Callback<UiAction>) -> Rc<dyn LabHost>;

lazy!(CODE: NewPresenter, present, "", presenter);

pub fn presenter(inner: Option<Rc<dyn LabHost>>, act: Callback<UiAction>) -> Rc<dyn LabHost> {
    let presentation = RefCell::new(Presentation::new(act));
    Rc::new(Presenter { inner, now: RefCell::default(), presentation })
}

struct Presenter {
    /// The lab's host outside of presenter mode.
    inner: Option<Rc<dyn LabHost>>,
    now: RefCell<PresenterState>,
    presentation: RefCell<Presentation>,
}

/// The position in the presentation.
#[derive(Default)]
struct PresenterState {
    /// The slides of a lesson's part.
    slides: Option<Slides>,
    /// The stops of a lab.
    story: Story,
    /// Whether a sheet or a panel is open.
    is_covered: bool,
}

impl Presenter {
    fn lecture(&self) -> Option<Lecture> {
        self.inner.as_ref()?.lecture()
    }

    /// True if the lesson is waiting to continue, so that stepping forward should go to its next stop.
    fn waits(&self, state: &LabState) -> bool {
        let stop = self.lecture().map(|lecture| lecture.stop);
        state.run.bookmark.is_none()
            && matches!(stop, Some(Pending::Moves(_) | Pending::Question(_)))
    }

    /// Goes to the next or previous slide of a lesson, or stop of a scenario.
    fn turn(&self, state: &mut LabState, is_on: bool, stride: Stride) -> Handled {
        let now = &mut *self.now.borrow_mut();
        if state.run.bookmark.is_some() {
            return explore(state, is_on, stride);
        }
        let (Some(inner), Some(lecture)) = (&self.inner, self.lecture()) else {
            // A presentation remote cannot press the link back to a problem, so the click after the last stop does.
            if is_on
                && state.run.step() == state.run.shown.last_step
                && let Some(from) = &state.sharing.from
                && matches!(Route::parse(from), Route::Practice { .. })
            {
                visit_presenting(from);
                return Handled::Done;
            }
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
                inner.apply(state, LessonCommand::Continue.into());
                trail.arrive(Bookmark {
                    step: state.run.session().last_step(),
                    ..state.run.place()
                });
            }
            // Leaving this part would lose the frozen picture.
            Click::Leave if self.presentation.borrow().is_frozen => {}
            Click::Leave => {
                let address = if is_on { Some(lecture.after.0) } else { lecture.before };
                address.iter().for_each(|address| visit_presenting(address));
            }
        }
        Handled::Done
    }

    fn run_command(&self, state: &mut LabState, command: Command) -> Handled {
        let result = self.presentation.borrow_mut().run(command);
        state.refusal = result.as_ref().err().map(ToString::to_string).unwrap_or_default();
        match (result.unwrap_or_default(), &self.inner) {
            (Some(command), _) if let Some((is_on, is_page)) = command.turn() => {
                // The lecturer has moved on, and a panel or sheet would cover the next stop.
                (state.view_options.panel, state.view_options.sheet) = (None, None);
                self.turn(state, is_on, if is_page { Stride::Page } else { Stride::Arrow })
            }
            (Some(Command::Return), _) if let Some(bookmark) = &state.run.bookmark => {
                Handled::Pass(UiAction::go_to(bookmark))
            }
            (Some(Command::Choose(index)), Some(inner)) => {
                inner.apply(state, LessonCommand::Choose(index).into())
            }
            (Some(Command::Preset(number @ 1..)), None) => {
                let protocol = state.run.session().protocol();
                if let Some(preset) = presets::of(protocol).nth(number - 1) {
                    visit_presenting(&format!("#/lab/{protocol}?scenario={}", preset.name));
                }
                Handled::Done
            }
            _ => Handled::Done,
        }
    }
}

impl LabHost for Presenter {
    fn open(&self) -> Result<LabState, String> {
        Err(tr!("This presentation is already open.").to_string())
    }

    fn class(&self) -> String {
        "app lab presenting".to_string()
    }

    fn view(&self, state: &LabState, parts: &LabParts) -> Html {
        let presentation = &mut *self.presentation.borrow_mut();
        presentation.set_slide(page::slide(
            state,
            parts,
            self.lecture().as_ref(),
            &self.now.borrow(),
            self.inner.as_ref().map(|inner| inner.on_slide()),
        ));
        let buttons = html! {
            <>
                if state.run.bookmark.is_some() {
                    { button("ib", tr!("Return to the presentation (Backspace)"), icon::RESET, &String::from(Command::Return)) }
                }
                { button("ib", lookup(state.run.shown.scene.request_label()), icon::CLIENT, "sheet request") }
            </>
        };
        presentation.view(&page::address(state), Some(state.playback.is_playing), buttons)
    }

    fn emphasis(&self) -> Emphasis {
        self.inner.as_ref().map(|inner| inner.emphasis()).unwrap_or_default()
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        let is_covered = self.now.borrow().is_covered;
        let own = self.presentation.borrow().key_action(key, is_covered);
        own.or_else(|| self.inner.as_ref().filter(|_| !is_covered)?.key_action(key))
    }

    fn apply(&self, state: &mut LabState, action: UiAction) -> Handled {
        if action == UiAction::Reset || action == LessonCommand::Restart.into() {
            self.now.borrow_mut().slides = None;
        }
        match action {
            UiAction::Present(ref words) if !words.is_empty() => {
                words.parse().map_or(Handled::Done, |command| self.run_command(state, command))
            }
            // Only the cluster view is large enough for an audience.
            UiAction::NextView => Handled::Done,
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
            action if action == LessonCommand::NextPart.into() => {
                self.lecture().iter().for_each(|lecture| visit_presenting(&lecture.after.0));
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
        now.is_covered = state.view_options.sheet.is_some() || state.view_options.panel.is_some();
        let lecture = self.lecture();
        if lecture.is_none() && state.run.bookmark.is_none() {
            now.story.follow(state.run.session());
        }
        if lecture.is_some() && now.slides.is_none() {
            now.slides = Some(Slides::new(state.run.place()));
        }
        let presentation = &mut *self.presentation.borrow_mut();
        presentation.update_notes(notes::notes_update(
            state,
            lecture.as_ref(),
            now,
            presentation.is_frozen,
        ));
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

/// The key with which the lecturer moves on. If the run has stops, both the arrows and the page keys go from stop to stop.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stride {
    Step,
    Arrow,
    Page,
}

/// Handles a presenter's click in a lab by going to the next or previous note. Going forward replays the steps in between.
/// If the scenario has no notes, the click goes to a headline or a step.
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

/// Handles a presenter's click on a detour. The page keys go forward to the outcome or back to the bookmarked stop, and
/// other keys move by one step.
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

/// Makes messages and timers automatic, because a scenario that moves them by hand does not do so on a detour.
fn let_run(state: &mut LabState) {
    let scene = state.run.shown.scene.clone();
    for (is_manual, what) in [(scene.network_manual, "network"), (scene.timers_manual, "timers")] {
        if is_manual {
            state.apply(UiAction::Statement(format!("{what} auto")));
        }
    }
}

fn go(state: &mut LabState, bookmark: &Bookmark) {
    let here = state.run.place();
    if here.branch != bookmark.branch {
        state.apply(UiAction::go_to(bookmark));
    } else if here.step != bookmark.step {
        state.apply(UiAction::Seek(bookmark.step));
    }
}
