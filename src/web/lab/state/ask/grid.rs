//! Opens the grid on the lab's run, and starts a new run from it.

use crate::web::lab::state::LabState;
use crate::web::lab::state::sharing::Origin;
use crate::web::lab::state::story::StoryTab;
use quorarium_core::tools::can_this_happen::grid::Grid;
use quorarium_engine::translation::tr;

impl LabState {
    /// Opens the grid, with what the reader last typed unless the run starts from another state by now.
    pub(crate) fn open_grid(&mut self) {
        self.pause();
        let Some(fresh) = Grid::of(self.run.session()) else {
            return;
        };
        let mut grid = self.ask.grid.borrow_mut();
        if grid.source != fresh.source {
            *grid = fresh;
        }
        grid.is_open = true;
    }

    /// Replaces the run with one that starts from the grid, unless the grid has a problem. The old run can be restored.
    pub(crate) fn start_from_grid(&mut self, edits_text: bool) {
        let shared = self.ask.grid.clone();
        let mut grid = shared.borrow_mut();
        let Some(session) = grid.open() else { return };
        let mut text = grid.scenario().0;
        if edits_text {
            let comment = tr!("Edit the given lines. Then close this editor to ask your question.");
            text = format!("# {comment}\n{text}");
        }
        grid.source = Grid::of(&session).map(|it| it.source).unwrap_or_default();
        grid.is_open = false;
        grid.unread.clear();
        grid.skipped.clear();
        let (name, written) =
            (format!("{}.scenario", session.protocol()), session.written_as(&text));
        self.stash_and_open(session);
        self.sharing.origin = Some(Origin { name, source: None, written });
        self.sharing.saving.is_typed = true;
        self.sharing.saving.is_due = true;
        self.playback.narration = tr!("The run starts from the state that you typed.").to_string();
        if edits_text {
            self.show_story(StoryTab::Text);
        }
    }
}
