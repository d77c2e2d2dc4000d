//! The interface between a lab and its host: the start page, a lesson, an exercise, the presenter or an embed. The host opens
//! the run, lays out the page, gets the first chance to handle each action, and observes the result.

use super::LabParts;
use super::state::LabState;
use crate::lesson::player::Pending;
use crate::render::Shape;
use crate::render::emphasis::Emphasis;
use crate::render::layout::Beside;
use crate::web::action::UiAction;
use crate::web::action::commands::commands;
use crate::web::keys::Key;
use crate::web::player::page::Destination;
use std::rc::Rc;
use yew::prelude::*;

/// A lab's host. The methods take `&self`, so a host keeps its mutable state in cells.
pub trait LabHost {
    /// Creates the lab's initial state.
    fn open(&self) -> Result<LabState, String>;
    /// The lab URL to go to after opening, or `None` to keep the initial state.
    fn moment(&self) -> Option<String> {
        None
    }
    /// The HTML tag of the lab's root element.
    fn tag(&self) -> &'static str {
        "main"
    }
    /// The CSS classes of the lab.
    fn class(&self) -> String;
    /// Lays out the lab's parts together with the host's own content.
    fn view(&self, state: &LabState, parts: &LabParts) -> Html;
    /// What the Share sheet offers, if it is not the lab's own link and files.
    fn share(&self, _state: &LabState) -> Option<HostShare> {
        None
    }
    /// What a slide shows next to the picture.
    fn on_slide(&self) -> Html {
        Html::default()
    }
    /// True if playback pauses at a consequence. The start page plays on, and a lesson decides for itself where to stop.
    fn pauses_at_consequences(&self) -> bool {
        false
    }
    /// Maps a key to an action, overriding the lab's own bindings.
    fn key_action(&self, _key: &Key) -> Option<UiAction> {
        None
    }
    /// Handles an action or passes it on to the lab.
    fn apply(&self, state: &mut LabState, action: UiAction) -> Handled;
    /// Called after every change to the state.
    fn after_update(&self, _state: &mut LabState) {}
    /// Called when [`LabHost::view`] is on the screen.
    fn after_render(&self) {}
    /// The lesson content for presenter mode, or `None` if the host is not a lesson.
    fn lecture(&self) -> Option<Lecture> {
        None
    }
    /// The factor by which the stage is shown larger than it is laid out.
    fn zoom(&self) -> f64 {
        1.0
    }
    /// True if a service's console is open from the start.
    fn shows_console(&self) -> bool {
        false
    }
    /// Selects what is drawn next to the nodes.
    fn beside(&self) -> Beside {
        Beside::All
    }
    /// Selects the count and the extras of the picture.
    fn emphasis(&self) -> Emphasis {
        Emphasis::default()
    }
    /// Highlights the targets that the text refers to, and dims the others.
    fn highlight(&self, _state: &LabState, _shapes: &mut [Shape]) {}
}

/// A host's part of the Share sheet. The lab adds the pictures, whose code is downloaded only when a sheet opens.
pub struct HostShare {
    /// The full URL, or why there is none. It is `None` while the link is being made.
    pub address: Option<Result<String, &'static str>>,
    /// What the link opens.
    pub about: Html,
    /// The name of the picture's files without an extension, or `None` if there is no run to draw.
    pub stem: Option<String>,
    /// The host's own ways to share.
    pub own: Html,
}

/// What a host did with an action.
#[derive(Clone, Debug, PartialEq)]
pub enum Handled {
    Done,
    /// The lab should apply this action.
    Pass(UiAction),
    /// The lab should hand its state to another page.
    Leave(Destination),
}

commands! {
    /// The commands of a lesson's text. The presenter gives some of them too. Blocks and answers are given by their index.
    pub enum LessonCommand: "guide" {
        /// Performs the next actions of the lesson, or the step that answers its question.
        Continue = "on",
        Back = "back",
        NextPart = "next",
        Restart = "restart",
        Choose(answer: usize) = "choose",
        Hint(block: usize) = "hint",
        ShowSolution(block: usize) = "show",
        SaveSolution = "save",
        /// Presses one of a goal's buttons.
        Press(block: usize, button: usize) = "press",
        /// Highlights a node or another target in the picture.
        Look(target: String) = "look",
        /// Opens or closes the explanation of a term or a rule.
        Explain(block: usize, target: String) = "open",
        /// Opens the run on its own page.
        OpenInLab = "lab",
    }
}

/// The content of a lesson's part that presenter mode needs.
pub struct Lecture {
    /// The language that the lesson is written in.
    pub lang: String,
    pub title: String,
    /// The lesson's title and this part's position in it.
    pub place: String,
    /// The questions that were reached, in order.
    pub questions: Vec<LectureQuestion>,
    /// The goals of the blocks that were reached.
    pub goals: Vec<String>,
    /// The label and action of each goal's buttons.
    pub buttons: Vec<(String, String)>,
    /// The lecturer's notes.
    pub notes: Vec<String>,
    /// A diagram that goes below the picture. It may be empty.
    pub figure: Html,
    /// The next stop of the lesson.
    pub stop: Pending,
    /// The URL of the previous part.
    pub before: Option<String>,
    /// The URL and title of the next page.
    pub after: (String, String),
}

/// A question of a lesson.
pub struct LectureQuestion {
    /// The index of the block that contains the question.
    pub block: usize,
    pub ask: String,
    /// The answers, each with why it is right or wrong.
    pub choices: Vec<(String, String)>,
    /// The answer that was picked.
    pub chosen: Option<usize>,
    /// The answer that the run showed to be correct.
    pub right: Option<usize>,
}

/// Wraps a host as a Yew property. Hosts are compared by pointer.
#[derive(Clone)]
pub struct HostProp(pub Rc<dyn LabHost>);

impl PartialEq for HostProp {
    fn eq(&self, other: &HostProp) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}
