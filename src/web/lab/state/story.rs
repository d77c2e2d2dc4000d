//! The Story panel, in which the reader adds stops to the run or edits the run as text.
//!
//! Every change is a change to the run's text, which is then run again, so the list, the text, the timeline and the link
//! cannot disagree. This file holds the little that the lab needs before the panel's code has been downloaded.

#[cfg(any(test, target_arch = "wasm32"))]
mod detours;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod edits;
#[cfg(test)]
mod tests;

use super::LabState;
use super::reader::StoryReader;
use quorarium_core::link::names;
use std::cell::Cell;

names! {
    /// A tab of the Story panel. Its name is the value of the address parameter `story`.
    StoryTab {
        /// The list of stops.
        Stops = "1",
        /// The run as a scenario.
        Text = "text",
    }
}

/// The state of the Story panel.
#[derive(Default)]
pub struct Story {
    /// The commands that wait for the panel's code.
    pub queue: Vec<String>,
    /// The number in the list of each stop that the current branch passes.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) numbers: Vec<usize>,
    /// The name and the text of a file that has errors.
    pub bad_file: Option<(String, String)>,
    /// True until the editor has been given that text.
    pub is_file_new: Cell<bool>,
    /// True if the reader has chosen to open that file without the lines that fail.
    pub opens_anyway: bool,
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) edits: edits::Edits,
}

#[cfg(target_arch = "wasm32")]
impl Story {
    /// Forgets the requests that the panel has now received. Its view cannot do this, because on a busy machine Yew may replace a
    /// view with a newer one before the fields and the editor have seen it.
    pub(crate) fn after_render(&self) {
        self.edits.focus.set(None);
        self.edits.answer_focus.set(None);
        self.is_file_new.set(false);
    }
}

impl LabState {
    /// Opens the Story panel, and closes whatever would cover it.
    pub(crate) fn show_story(&mut self, tab: StoryTab) {
        let options = &mut self.view_options;
        (options.story, options.panel, options.sheet) = (Some(tab), None, None);
        // The author needs the timeline, and acts on the story itself.
        self.reader = StoryReader::default();
    }

    /// Shows a file that has errors in the editor, and keeps the current run.
    pub(crate) fn edit_bad_file(&mut self, name: &str, text: &str) {
        // The editor's text of the current run is updated only while playback is paused.
        self.pause();
        self.story.bad_file = Some((name.to_string(), text.to_string()));
        self.story.is_file_new.set(true);
        self.view_options.is_presenting = false;
        self.sharing.notice.clear();
        self.show_story(StoryTab::Text);
    }
}
