//! Links, files and presets; and the branches of a history, named, deleted, compared and searched.
//!
//! Work that only the browser can do, such as copying, is handed back as a [`BrowserEffect`].

pub mod address;
pub mod branch_edits;
mod opening;
pub mod search;

use super::state::LabState;
use crate::lesson::player::Player;
use crate::link::Link;

use crate::scenario::statement::Statement;
use crate::scenario::word::Word;
use address::Address;
use branch_edits::BranchEdits;
pub use opening::{Origin, ScenarioText};
use search::Search;

/// The state of links, files, branches and search.
#[derive(Default)]
pub struct Sharing {
    /// The page is an embed: its address stays what it was.
    pub is_embedded: bool,
    /// The lesson that the history comes from, if it was handed over by one.
    pub from_lesson: Option<FromLesson>,
    /// The preset or the file that the history began as.
    pub origin: Option<Origin>,
    /// A scenario is being opened: the page is quiet until it is here.
    pub is_opening: bool,
    /// The link that was followed last: the text of an earlier one comes too late.
    pub followed: Option<Link>,
    /// The notice about what was opened.
    pub notice: String,
    /// The whole history as text, when the reader asked for it.
    pub text: Option<String>,
    /// The outcome of the last action in a sheet.
    pub outcome: String,
    /// The address of the present moment.
    pub address: Address,
    /// The changes of branches.
    pub branches: BranchEdits,
    /// The search for events.
    pub search: Search,
}

/// A lesson that lent its history to a lab, to come back to.
#[derive(Clone)]
pub struct FromLesson {
    /// The address of its part, from the `#` on.
    pub address: String,
    /// Its title.
    pub title: String,
    /// The player of the part, as it was left.
    pub player: Player,
}

/// Work that only the browser can do.
#[derive(Clone, Debug, PartialEq)]
pub enum BrowserEffect {
    /// Nothing.
    Nothing,
    /// Copies a text to the clipboard.
    Copy(String),
    /// Saves a text as a file of this name.
    Save(String, String),
    /// Reads the file that was chosen.
    Read,
    /// Makes a deletion final after a while.
    Forget,
    /// Goes on with the search after a pause.
    GoOn,
}

impl Sharing {
    /// The state for another history in the same place: its address is a new entry in the browser's history, so that
    /// the browser's Back leads to the one before.
    pub(super) fn of_another_history(&self) -> Sharing {
        Sharing {
            is_embedded: self.is_embedded,
            from_lesson: self.from_lesson.clone(),
            address: self.address.of_another_history(),
            ..Sharing::default()
        }
    }

    /// Clears what another sheet left.
    pub(super) fn begin_sheet(&mut self) {
        self.outcome.clear();
        self.branches.renaming = None;
        self.search.query.clear();
    }
}

impl LabState {
    /// Begins a task, given as text; what only the browser can do of it is handed back.
    pub fn run_task(&mut self, words: &str) -> BrowserEffect {
        let (word, rest) = words.split_once(' ').unwrap_or((words, ""));
        self.refusal.clear();
        self.sharing.outcome.clear();
        match word {
            "copy" => return self.copied(rest),
            "save" => {
                return BrowserEffect::Save(self.file_name(), self.file_text());
            }
            "text" => self.sharing.text = Some(self.run.session().to_whole_scenario()),
            "file" => return BrowserEffect::Read,
            "dismiss" => self.sharing.notice.clear(),
            "find" => return self.sharing.search.find(&self.run, rest),
            "renaming" => self.sharing.branches.renaming = rest.parse().ok(),
            "rename" => self.rename(rest),
            "delete" => return self.delete(rest),
            "undo" => self.undo_delete(),
            "branch" => {
                let (name, at) = (Word::new(rest.trim()), self.run.step());
                self.perform(&Statement::Branch { name, at });
            }
            "compare" => self.sharing.branches.compare(&self.run, rest),
            _ => {}
        }
        BrowserEffect::Nothing
    }

    fn copied(&self, what: &str) -> BrowserEffect {
        let session = self.run.session();
        match (what, &self.sharing.address.text) {
            ("link", Some(Ok(address))) => BrowserEffect::Copy(address.clone()),
            ("line", _) => BrowserEffect::Copy(session.to_scenario()),
            ("whole", _) => BrowserEffect::Copy(self.file_text()),
            ("block", _) => BrowserEffect::Copy(session.to_block()),
            ("solution", _) => BrowserEffect::Copy(session.to_solution()),
            _ => BrowserEffect::Nothing,
        }
    }

    /// The name under which the history is saved.
    pub fn file_name(&self) -> String {
        let usual = || format!("{}.scenario", self.run.session().protocol());
        self.sharing.origin.as_ref().map_or_else(usual, |origin| origin.name.clone())
    }

    /// The whole history, in its author's words as far as these go.
    fn file_text(&self) -> String {
        let session = self.run.session();
        let kept = self.sharing.origin.as_ref().and_then(|it| session.continued(&it.written));
        kept.unwrap_or_else(|| session.to_whole_scenario())
    }
}
