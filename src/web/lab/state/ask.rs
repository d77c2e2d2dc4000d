//! The state of "Can this happen?", in which the reader asks the model checker whether a condition
//! can become true.
//!
//! The lab itself uses only the queue, the address, the roll call and `is_stale`. Only the panel calls the code in
//! these modules, so that it is downloaded with the panel.

pub(crate) mod commands;
mod grid;
pub(crate) mod showing;
#[cfg(test)]
mod tests;

use quorarium_core::explain::stall::RollCall;
use quorarium_core::session::past::bookmark::Bookmark;
use quorarium_core::tools::can_this_happen::draft::Draft;
use quorarium_core::tools::can_this_happen::grid::Grid;
use quorarium_core::tools::can_this_happen::search::Search;
use quorarium_core::tools::can_this_happen::topics::Topics;
use quorarium_core::tools::can_this_happen::words::list::List;
use quorarium_core::tools::editor_help::values::Values;
use quorarium_core::tools::find_bug::reach::Bounds;
use showing::Shown;
use std::cell::RefCell;
use std::rc::Rc;

/// The grid, which the lab keeps while it is closed, and which its dialog edits without redrawing
/// the lab.
pub(crate) type SharedGrid = Rc<RefCell<Grid>>;

/// A heading and its lines.
type Section = (&'static str, Vec<String>);

#[derive(Default)]
pub(crate) struct Ask {
    /// The commands that wait for the panel's code.
    pub queue: Vec<String>,
    /// The parameters that the panel adds to the lab's address, each after a `&`.
    pub address: String,
    /// True if another run has replaced the one that the answers are about.
    pub is_stale: bool,
    pub draft: Draft,
    /// True once the saved question has been read.
    pub is_resumed: bool,
    /// True from a change of the draft until it has been saved.
    pub is_unsaved: bool,
    /// The bounds that suit the draft.
    suited: Bounds,
    pub edits_bounds: bool,
    /// What questions can be about.
    pub topics: Topics,
    /// The questions that match the draft.
    pub list: List,
    /// True if the list goes on after the common questions.
    pub lists_more: bool,
    /// The values that completion shows.
    pub values: Rc<Values>,
    /// The fingerprint of the state that those three are about.
    fingerprint: Option<u64>,
    /// The search for the draft. It goes away as soon as the draft changes.
    pub search: Option<Search>,
    /// The number of searches so far, which identifies the latest one.
    pub count: u32,
    shown: Option<Shown>,
    /// The votes behind an impossible answer, while the picture shows their state.
    pub roll_call: Option<Rc<RollCall>>,
    starts_here: bool,
    /// The step of an answer that a link has opened, at which the lab stays during the search.
    linked: Option<Bookmark>,
    pub grid: SharedGrid,
    /// The text of "Check a history" when that dialog last opened or closed.
    pub history: Option<String>,
    pub shows_history: bool,
    /// A setup, and the headings and lines that say what is assumed about its given state.
    pub start: RefCell<(String, Vec<Section>)>,
}

impl Ask {
    /// Begins with the question that was saved, when the panel first opens.
    pub fn resume_once(&mut self, saved: impl FnOnce() -> String) {
        if !std::mem::replace(&mut self.is_resumed, true) {
            self.queue.insert(0, commands::Command::Resume(saved()).to_string());
        }
    }

    /// The record of the question, if that has changed since the last call.
    pub fn take_unsaved(&mut self) -> Option<String> {
        std::mem::take(&mut self.is_unsaved).then(|| self.draft.record(&self.topics).to_string())
    }

    pub fn bounds(&self) -> Bounds {
        self.draft.bounds(self.suited)
    }

    pub fn is_running(&self) -> bool {
        self.search.as_ref().is_some_and(|it| it.is_running)
    }

    /// The schedule that is shown, if it belongs to the search.
    pub fn shown_answer(&self) -> Option<&Shown> {
        self.shown.as_ref().filter(|it| self.search.is_some() && it.search == self.count)
    }

    fn stop(&mut self) {
        self.search.iter_mut().for_each(|it| it.is_running = false);
    }
}

#[cfg(target_arch = "wasm32")]
impl super::LabState {
    /// True if the lab has the panel. The model checker cannot explore a service or the reader's own code.
    pub(crate) fn can_ask(&self) -> bool {
        self.run.shown.scene.service.is_none()
            && !self.run.session().world().has_code()
            && !self.is_recording()
    }
}
