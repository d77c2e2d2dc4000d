//! Follows the preview's reports, and keeps what the author does there as the figure's run.

use super::{Origin, Studio};
use crate::web::browser::is_from;
use gloo_timers::callback::Timeout;
use quorarium_core::link::Kind;
use quorarium_core::session::picture_form::current_run;
use serde::Deserialize;
use wasm_bindgen::JsCast;
use web_sys::{HtmlIFrameElement, MessageEvent, Window};
use yew::prelude::*;

/// The message that asks an embed for its state, which includes its scenario.
const STATE_REQUEST: &str = r#"{"ns":"quorarium","v":1,"type":"state","id":"studio"}"#;

/// How long the preview must stay at a step before its run is read. Steps come in bursts, and each reading replays the run.
const QUIET_MS: u32 = 150;

/// The messages of an embed that the studio reads.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum Report {
    Ready { step: u64, last: u64, title: String },
    Step { step: u64, last: u64 },
    Resize { height: u32 },
    State { scenario: Option<String> },
}

/// The runs that the preview has reported since it was loaded.
pub struct Runs {
    first: String,
    latest: String,
}

/// Parses a message from the preview frame, ignoring other windows.
pub fn read(event: &web_sys::Event, frame: &NodeRef) -> Option<Report> {
    let event = event.dyn_ref::<MessageEvent>()?;
    is_from(event, &window_of(frame)?).then(|| serde_wasm_bindgen::from_value(event.data()).ok())?
}

pub fn window_of(frame: &NodeRef) -> Option<Window> {
    frame.cast::<HtmlIFrameElement>()?.content_window()
}

fn ask_for_state(frame: &NodeRef) {
    if let (Some(window), Ok(request)) = (window_of(frame), js_sys::JSON::parse(STATE_REQUEST)) {
        let _ = window.post_message(&request, "*");
    }
}

impl Studio {
    /// Records a report of the embed. Returns true if it changes anything.
    pub(super) fn follow(&mut self, report: Report) -> bool {
        let before = (self.seen, self.height);
        match report {
            Report::Ready { step, last, title } => {
                (self.seen, self.title) = (Some((step, last)), title);
                self.runs = None;
                if self.spec.kind() == Kind::Lab {
                    ask_for_state(&self.frame);
                }
                return true;
            }
            Report::Step { step, last } => {
                self.seen = Some((step, last));
                if self.keeps_run() {
                    let frame = self.frame.clone();
                    self.next_request = Some(Timeout::new(QUIET_MS, move || ask_for_state(&frame)));
                }
            }
            Report::Resize { height } => self.height = height.clamp(100, 1_600),
            Report::State { scenario } => {
                scenario.into_iter().for_each(|text| self.keep(&text));
                return true;
            }
        }
        (self.seen, self.height) != before
    }

    /// False if keeping the run would lose something, such as the later stops of a story.
    fn keeps_run(&self) -> bool {
        self.picture.as_ref().is_some_and(|(form, _)| form.caption.is_some())
    }

    /// Makes the preview's run the figure's, unless it is the run that the preview had before.
    fn keep(&mut self, scenario: &str) {
        let Some(run) = current_run(scenario) else { return };
        let runs =
            self.runs.get_or_insert_with(|| Runs { first: run.clone(), latest: run.clone() });
        let (is_new, is_back) = (runs.latest != run, runs.first == run);
        runs.latest.clone_from(&run);
        if !is_new || !self.keeps_run() {
            return;
        }

        // With a caption, the author's actions are what-ifs. "Back to the story" then shows the figure that includes them.
        match is_back && self.is_story {
            true => self.show(Origin::Form),
            false => {
                self.edit_figure(Box::new(move |form| form.replace_run(&run)), Origin::Preview)
            }
        }
    }
}
