//! The host of a lab: the start page, a lesson, the presenter or an embed. It opens the history, lays out what is seen,
//! gets every action first, and looks at what came of it. The lab knows no more of it than this.

use super::LabParts;
use super::state::LabState;
use crate::lesson::player::Pending;
use crate::render::Shape;
use crate::render::layout::Beside;
use crate::web::action::UiAction;
use crate::web::action::commands::commands;
use crate::web::keys::Key;
use crate::web::player::page::Destination;
use std::rc::Rc;
use yew::prelude::*;

/// A host. It keeps its state in cells of its own.
pub trait LabHost {
    /// The history to begin with.
    fn open(&self) -> Result<LabState, String>;
    /// The moment to go to after opening, as the address of a lab; none to stay there.
    fn moment(&self) -> Option<String> {
        None
    }
    /// The element that the lab is.
    fn tag(&self) -> &'static str {
        "main"
    }
    /// The CSS classes of the lab.
    fn class(&self) -> String;
    /// Puts the parts of the lab in their places, among its own.
    fn view(&self, state: &LabState, parts: &LabParts) -> Html;
    /// The action of a key here, before it means anything else.
    fn key_action(&self, _key: &Key) -> Option<UiAction> {
        None
    }
    /// Does an action, or passes it on.
    fn apply(&self, state: &mut LabState, action: UiAction) -> Handled;
    /// Looks at the history after every change.
    fn after_update(&self, _state: &mut LabState) {}
    /// Called when [`LabHost::view`] is on the screen.
    fn after_render(&self) {}
    /// The lecture; none where nothing is lectured on.
    fn lecture(&self) -> Option<Lecture> {
        None
    }
    /// The factor by which the stage is shown larger than it is laid out.
    fn zoom(&self) -> f64 {
        1.0
    }
    /// What stands beside the nodes.
    fn beside(&self) -> Beside {
        Beside::All
    }
    /// Lights the targets that the text speaks of, and dims the others.
    fn highlight(&self, _state: &LabState, _shapes: &mut [Shape]) {}
}

/// What a host did with an action.
#[derive(Clone, Debug, PartialEq)]
pub enum Handled {
    /// It is done.
    Done,
    /// This action is left to the lab.
    Pass(UiAction),
    /// The lab goes to another place.
    Leave(Destination),
}

commands! {
    /// The commands of a lesson's text. The presenter gives some of them too. Blocks and answers are given by their index.
    pub enum LessonCommand: "guide" => HostCommand {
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

/// A part of a lesson as a lecturer needs it.
pub struct Lecture {
    /// The language of its author.
    pub lang: String,
    pub title: String,
    /// The lesson, and which part of it this is.
    pub place: String,
    /// The questions that were reached, in order.
    pub questions: Vec<LectureQuestion>,
    /// The goals of the blocks that were reached.
    pub goals: Vec<String>,
    /// Their buttons, each with its words and its action.
    pub buttons: Vec<(String, String)>,
    /// The lecturer's notes.
    pub notes: Vec<String>,
    /// The next stop of the lesson.
    pub stop: Pending,
    /// The address of the part before.
    pub before: Option<String>,
    /// The address and the title of what follows.
    pub after: (String, String),
}

/// A question of a lesson.
pub struct LectureQuestion {
    /// The block that it stands in.
    pub block: usize,
    pub ask: String,
    /// The answers, each with why it is right or wrong.
    pub choices: Vec<(String, String)>,
    /// The answer that was picked.
    pub chosen: Option<usize>,
    /// The answer that came true.
    pub right: Option<usize>,
}

/// A host as a property: two are the same if they are one.
#[derive(Clone)]
pub struct HostProp(pub Rc<dyn LabHost>);

impl PartialEq for HostProp {
    fn eq(&self, other: &HostProp) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}
