//! The story reader, which goes through a run from stop to stop. A link, an embed and presenter mode all use it.
//!
//! This file holds the reader's state, which the lab needs from the start. The rest is downloaded with the code for links.

#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod cues;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod moves;
#[cfg(test)]
mod tests;

use quorarium_core::session::Session;
use quorarium_engine::sim::history::AnnotationKind;

#[derive(Default)]
pub(crate) struct StoryReader {
    /// True if the run was opened as a story.
    is_on: bool,
    /// The branch on which the story begins. It may go on to other endings on later branches.
    first_branch: String,
    /// The index of the cue that is shown, or else of the next one on this branch. Several cues may share a step, so the step
    /// alone does not say.
    at: usize,
    /// True if the story began to play by itself, so that its bar needs a Pause button.
    pub is_played: bool,
}

impl StoryReader {
    /// A reader of the story that begins on this branch.
    pub fn reading(first_branch: String) -> StoryReader {
        StoryReader { is_on: true, first_branch, ..StoryReader::default() }
    }

    /// The same for a presentation, after which the lab has its own controls again.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub fn presenting(first_branch: String) -> StoryReader {
        StoryReader { first_branch, ..StoryReader::default() }
    }

    pub fn cue(&self) -> usize {
        self.at
    }

    /// True if the run was opened as a story, even if the reader has left it since.
    pub fn is_on(&self) -> bool {
        self.is_on
    }

    /// Makes the story follow a branch to its new name.
    pub fn follow_rename(&mut self, old: &str, new: &str) {
        if self.first_branch == old {
            self.first_branch = new.to_string();
        }
    }
}

/// True if a run opens in the reader. The notes in a run of someone's code describe a test, and finding the bug takes the
/// lab's own controls, unless the scenario chooses a picture, as the story of a trace does.
pub(crate) fn is_story(session: &Session) -> bool {
    !session.stops().is_empty() && (!session.world().has_code() || session.chooses_picture())
}

/// The step at which a story starts, or `None` if the run has no stops. On a slide, a title comes before the first stop.
pub(crate) fn start(session: &Session, is_presented: bool) -> Option<u64> {
    let first = session.stops().first()?.step;
    let mut annotations = session.annotations().into_iter();
    let has_title = annotations.any(|(at, kind, _)| at.step == 0 && kind == AnnotationKind::Title);
    Some(if is_presented && has_title { 0 } else { first })
}
