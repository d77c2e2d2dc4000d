//! Follows the preview's reports, and makes a stop of each action that the author takes there.

use super::Studio;
use crate::web::browser::is_from;
use quorarium_core::story::figure_form::Field;
use serde::Deserialize;
use wasm_bindgen::JsCast;
use web_sys::{HtmlIFrameElement, MessageEvent, Window};
use yew::prelude::*;

/// The messages of an embed that the studio reads.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum Report {
    Ready { step: u64, last: u64, title: String },
    Step { step: u64, last: u64 },
    Resize { height: u32 },
    Action { statement: String, cue: Option<usize> },
}

/// Parses a message from the preview frame, ignoring other windows.
pub fn read(event: &web_sys::Event, frame: &NodeRef) -> Option<Report> {
    let event = event.dyn_ref::<MessageEvent>()?;
    is_from(event, &window_of(frame)?).then(|| serde_wasm_bindgen::from_value(event.data()).ok())?
}

pub fn window_of(frame: &NodeRef) -> Option<Window> {
    frame.cast::<HtmlIFrameElement>()?.content_window()
}

impl Studio {
    /// Records a report of the embed. Returns true if it changes anything.
    pub(super) fn follow(&mut self, report: Report) -> bool {
        let before = (self.seen, self.height);
        match report {
            Report::Ready { step, last, title } => {
                (self.seen, self.title) = (Some((step, last)), title);
                self.is_preview_behind = false;
                return true;
            }
            Report::Step { step, last } => self.seen = Some((step, last)),
            Report::Resize { height } => self.height = height.clamp(100, 1_600),
            // The second half of a double click arrives before the preview has the first.
            Report::Action { statement, .. }
                if self.is_preview_behind && statement == self.last_action => {}
            Report::Action { statement, cue } => {
                self.last_action.clone_from(&statement);

                // A preview that lacks the previous action cannot know where the next one belongs.
                let cue = cue.filter(|_| !self.is_preview_behind);
                self.edit_figure((Field::Action(cue), statement));
                return true;
            }
        }
        (self.seen, self.height) != before
    }
}
