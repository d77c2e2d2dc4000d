//! What the Story panel says and offers when the author has acted in the middle of the story.

use crate::web::lab::state::LabState;
use quorarium_core::story::order::StoryStop;
use quorarium_engine::translation::tr;

/// A branch that misses some of the stops, and that can become a detour.
pub(crate) struct Fork {
    pub sentence: String,
    /// True if neither the branch nor any later one has a stop, so that it can be discarded.
    pub is_new: bool,
}

impl LabState {
    /// The stops that the panel lists.
    pub(crate) fn listed_stops(&self) -> Vec<StoryStop<'_>> {
        self.run.session().story(&self.sharing.story_branch)
    }

    /// The number in the list of each stop that the current branch passes.
    pub(super) fn listed_numbers(&self) -> Vec<usize> {
        let listed = self.listed_stops();
        let number =
            |note: &str| Some(listed.iter().position(|it| std::ptr::eq(it.stop.note, note))? + 1);
        self.run.session().stops().iter().map_while(|it| number(it.note)).collect()
    }

    /// The current branch, unless the story already has a place for it.
    pub(crate) fn fork(&self) -> Option<Fork> {
        let session = self.run.session();
        let (branches, current) = (session.history().branches(), session.history().current());
        let branch = &branches[current];
        let parent = &branches[branch.parent?];
        let listed = self.listed_stops().len();

        let hidden = session.story(&parent.name).len().saturating_sub(listed);
        if hidden > 0 {
            let sentence = tr!(
                "This branch leaves out {hidden} of the stops. As a detour, it returns to them.",
                hidden
            );
            return Some(Fork { sentence, is_new: false });
        }

        if !branch.remarks().is_empty()
            || session.stops().len() >= listed
            || session.position() <= branch.start()
        {
            return None;
        }
        let number = self.listed_numbers().last().map_or(1, |it| it + 1);
        let sentence = tr!(
            "You have left the story. The stops that you add here become a detour, which returns to stop {number}.",
            number
        );
        let is_new = branches[current..].iter().all(|it| it.remarks().is_empty());
        Some(Fork { sentence, is_new })
    }
}
