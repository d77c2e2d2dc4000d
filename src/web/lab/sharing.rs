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
use crate::web::action::CommonTask;
use crate::web::action::commands::commands;

use crate::scenario::statement::Statement;
use crate::scenario::word::Word;
use address::Address;
use branch_edits::BranchEdits;
pub use opening::{Origin, ScenarioText};
use search::Search;

commands! {
    /// The commands of the lab's own sheets. Branches are given by their index.
    pub(crate) enum LabTask: "task" => Task {
        CopyScenario = "copy line",
        CopyAllBranches = "copy whole",
        CopyBlock = "copy block",
        CopySolution = "copy solution",
        /// Makes the whole run available as text, for the parent of an embed.
        Text = "text",
        /// Shows the field for a branch's new name, or hides it if no branch is given.
        StartRenaming(branch: String) = "renaming",
        Rename(branch: usize, name: String) = "rename",
        Delete(branch: usize) = "delete",
        UndoDelete = "undo",
        Branch(name: String) = "branch",
        Compare(branches: String) = "compare",
    }
}

/// The state of links, files, branches and search.
#[derive(Default)]
pub struct Sharing {
    /// The page is an embed: its address stays what it was.
    pub is_embedded: bool,
    /// The lesson that the history comes from, if it was handed over by one.
    pub from_lesson: Option<FromLesson>,
    /// The address of the page that the run was opened from.
    pub from: Option<String>,
    /// The URL that Share offers instead of a link to the run, if the lab is part of another page.
    pub host_address: Option<String>,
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
            from: self.from.clone(),
            host_address: self.host_address.clone(),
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
    /// Carries out a task that is given as text, and returns the part of it that only the browser can do.
    pub fn run_task(&mut self, words: &str) -> BrowserEffect {
        self.refusal.clear();
        self.sharing.outcome.clear();
        match (words.parse(), words.parse()) {
            (Ok(task), _) => self.run_common_task(task),
            (_, Ok(task)) => self.run_lab_task(task),
            _ => BrowserEffect::Nothing,
        }
    }

    fn run_common_task(&mut self, task: CommonTask) -> BrowserEffect {
        match task {
            CommonTask::CopyLink => {
                let own = || self.sharing.address.text.clone()?.ok();
                let address = self.sharing.host_address.clone().or_else(own);
                address.map_or(BrowserEffect::Nothing, BrowserEffect::Copy)
            }
            CommonTask::Save => BrowserEffect::Save(self.file_name(), self.file_text()),
            CommonTask::OpenFile => BrowserEffect::Read,
            CommonTask::Search(words) => self.sharing.search.find(&self.run, &words),
            CommonTask::Dismiss => {
                self.sharing.notice.clear();
                BrowserEffect::Nothing
            }
        }
    }

    fn run_lab_task(&mut self, task: LabTask) -> BrowserEffect {
        let session = self.run.session();
        match task {
            LabTask::CopyScenario => return BrowserEffect::Copy(session.to_scenario()),
            LabTask::CopyAllBranches => return BrowserEffect::Copy(self.file_text()),
            LabTask::CopyBlock => return BrowserEffect::Copy(session.to_block()),
            LabTask::CopySolution => return BrowserEffect::Copy(session.to_solution()),
            LabTask::Text => self.sharing.text = Some(session.to_whole_scenario()),
            LabTask::StartRenaming(branch) => self.sharing.branches.renaming = branch.parse().ok(),
            LabTask::Rename(branch, name) => self.rename(branch, &name),
            LabTask::Delete(branch) => return self.delete(branch),
            LabTask::UndoDelete => self.undo_delete(),
            LabTask::Branch(name) => {
                let (name, at) = (Word::new(name.trim()), self.run.step());
                self.perform(&Statement::Branch { name, at });
            }
            LabTask::Compare(branches) => self.sharing.branches.compare(&self.run, &branches),
        }
        BrowserEffect::Nothing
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
