//! The lab as the reader of a story, in a link, an embed or a presentation.
//!
//! This file holds what the lab needs from the start. The rest is downloaded with the code for links.

pub(crate) mod cues;
pub(crate) mod moves;
#[cfg(test)]
mod tests;

use super::LabState;
use quorarium_core::playthrough::Playthrough;
use quorarium_core::session::Session;
use quorarium_engine::sim::history::AnnotationKind;

#[derive(Default)]
pub(crate) struct StoryReader {
    /// True if the run was opened as a story.
    is_on: bool,
    /// True if the story began to play by itself, so that its bar needs a Pause button.
    pub is_played: bool,
}

impl StoryReader {
    /// True if the run was opened as a story, even if the reader has left it since.
    pub fn is_on(&self) -> bool {
        self.is_on
    }
}

impl LabState {
    /// Begins the story that starts on this branch. Unless it `is_read`, it is only presented, and the lab keeps its own controls.
    pub(super) fn begin_story(&mut self, first_branch: &str, is_read: bool) {
        self.reader = StoryReader { is_on: is_read, is_played: false };
        self.playthrough = Playthrough::of_story(first_branch);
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
