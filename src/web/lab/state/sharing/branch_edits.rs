//! Renames, deletes, restores and compares branches.

use super::BrowserEffect;
use super::opening::Origin;
use crate::web::lab::state::LabState;
use crate::web::lab::state::run::LabRun;
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::scene::BranchSummary;
use quorarium_core::session::typed_line::READER;
use quorarium_engine::sim::history::Comparison;

/// How long the Undo button is shown after a deletion, in milliseconds.
pub const UNDO_MS: u32 = 8_000;

/// The branch edits in progress.
#[derive(Default)]
pub struct BranchEdits {
    /// The branch that was deleted last, while that can be undone.
    pub deleted: Option<String>,
    /// The run's text before that deletion, if the deletion has changed it.
    origin_with_deleted: Option<Origin>,
    /// The index of the branch that is being renamed.
    pub renaming: Option<usize>,
    compared: Option<Compared>,
}

/// Two branches side by side.
pub struct Compared {
    pub one: String,
    pub other: String,
    /// The comparison, or the reason why the branches cannot be compared.
    pub found: Result<Comparison, String>,
    last_steps: Vec<(String, u64)>,
}

impl BranchEdits {
    /// Ends the time in which the deletion of this branch can be undone.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn forget_deleted(&mut self, name: &str) {
        self.deleted.take_if(|deleted| deleted == name);
    }

    /// Compares two branches, given as indexes separated by a space.
    pub fn compare(&mut self, run: &LabRun, places: &str) {
        let (one, other) = places.split_once(' ').unwrap_or((places, ""));
        let (one, other) =
            (branch_name(run, one.parse().ok()), branch_name(run, other.parse().ok()));
        let found = run.session().compare(&one, &other).map_err(|refusal| refusal.message);
        let last_steps = last_steps(&run.shown.branches);
        self.compared = Some(Compared { one, other, found, last_steps });
    }

    /// Returns the comparison, unless the branches have changed since it was made.
    pub fn compared(&self, run: &LabRun) -> Option<&Compared> {
        let is_fresh =
            |compared: &&Compared| compared.last_steps == last_steps(&run.shown.branches);
        self.compared.as_ref().filter(is_fresh)
    }
}

impl LabState {
    pub(super) fn rename(&mut self, branch: usize, new: &str) {
        let name = branch_name(&self.run, Some(branch));
        let renamed = self.run.session_mut().rename(&name, new.trim());
        if renamed.is_ok() {
            self.sharing.branches.renaming = None;
            self.follow_rename(&name, new.trim());
        }
        self.branches_changed(renamed);
    }

    /// Puts a branch's new name into the run's text, and wherever else the lab remembers it.
    fn follow_rename(&mut self, old: &str, new: &str) {
        self.run.follow_rename(old, new);
        self.playthrough.follow_rename(old, new);
        if self.sharing.story_branch == old {
            self.sharing.story_branch = new.to_string();
        }

        if old != new
            && let Some(origin) = &mut self.sharing.origin
            && let Some(written) =
                READER.get().and_then(|it| (it.renamed)(&origin.written, old, new))
        {
            origin.written = written;
            // The preset or the hosted file still has the old name, so a link cannot refer to it.
            origin.source = None;
        }
    }

    pub(super) fn delete(&mut self, branch: usize) -> BrowserEffect {
        let name = branch_name(&self.run, Some(branch));
        let mut gone = Vec::from_iter(self.run.session().branches().into_iter().map(|it| it.name));
        let deleted = self.run.session_mut().delete_branch(&name);
        if deleted.is_err() {
            self.branches_changed(deleted);
            return BrowserEffect::Nothing;
        }

        // The branch's descendants are gone too.
        let left = self.run.session().history().branches();
        gone.retain(|name| left.iter().all(|it| it.name != *name));
        self.follow_deletion(&gone);

        self.branches_changed(Ok(()));
        self.sharing.branches.deleted = Some(name);
        BrowserEffect::Forget
    }

    /// Removes the lines of deleted branches from the run's text, so that its comments and checks stay.
    fn follow_deletion(&mut self, gone: &[String]) {
        self.sharing.branches.origin_with_deleted = None;
        if let Some(origin) = &self.sharing.origin
            && gone.iter().any(|name| origin.written.has_branch(name))
            && let Some(written) = READER.get().and_then(|it| (it.without)(&origin.written, gone))
        {
            let shortened = Origin { name: origin.name.clone(), source: None, written };
            self.sharing.branches.origin_with_deleted = self.sharing.origin.replace(shortened);
        }
    }

    pub(super) fn undo_delete(&mut self) {
        self.sharing.branches.deleted = None;
        let undone = self.run.session_mut().undo_delete();
        if undone.is_ok()
            && let Some(origin) = self.sharing.branches.origin_with_deleted.take()
        {
            self.sharing.origin = Some(origin);
        }
        self.branches_changed(undone);
    }

    /// Refreshes the lab after a branch edit, which may have switched or renamed the current branch.
    fn branches_changed(&mut self, outcome: Result<(), Diagnostic>) {
        self.refusal = outcome.err().map(|refusal| refusal.message).unwrap_or_default();
        self.sharing.search.forget();
        self.sharing.address.forget_moment();
        self.run.forget_after(0);
        self.playback.stop_at(&mut self.run);
    }
}

fn branch_name(run: &LabRun, index: Option<usize>) -> String {
    let branch = index.and_then(|index| run.shown.branches.get(index));
    branch.map(|branch| branch.name.clone()).unwrap_or_default()
}

fn last_steps(branches: &[BranchSummary]) -> Vec<(String, u64)> {
    branches.iter().map(|branch| (branch.name.clone(), branch.last_step)).collect()
}
