//! What the router gives every page: how the page is shown, and a slot through which one page hands a run to the next.

use super::embedded::Frame;
use crate::web::embed::options::Options;
use crate::web::widgets::still_buttons::Stills;
use quorarium_core::lesson::path::LearningPath;
use quorarium_core::link::Query;
use quorarium_core::link::lesson_source::{LessonSource, along};
use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Callback;

/// The page that a run is handed to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Destination {
    /// The lab of the run's protocol.
    Lab,
    /// The lesson with this address.
    Lesson(String),
}

/// How a page is shown.
#[derive(Clone, Default, PartialEq)]
pub enum Mode {
    #[default]
    Alone,
    /// In a frame on another site.
    Embedded(Rc<Embedding>),
    /// Hidden, and only to make its picture for the embed studio.
    Still(Callback<Option<Stills>>),
}

/// The settings of an embed.
pub struct Embedding {
    pub options: Options,
    /// What is wrong with the options in the address.
    pub problems: Vec<String>,
    /// The options as the address gives them.
    pub query: Query,
    /// The address of the same content outside of the embed.
    pub address: String,
    pub(super) frame: Frame,
}

impl Embedding {
    /// True if the address says `faults=on`, instead of leaving that to the default.
    pub(crate) fn asks_for_faults(&self) -> bool {
        self.query.get("faults").and_then(|it| it.value()).is_some_and(|value| value == "on")
    }

    /// True if the picture and the caption are as large as in presenter mode.
    pub(crate) fn is_on_slide(&self) -> bool {
        self.query.get("layout").is_some_and(|it| it.raw() == "slide")
    }

    /// The URL of this embed with other content. `name` is the path after `#/embed/`.
    pub(crate) fn elsewhere(&self, name: &str, query: &str) -> String {
        let mut query = Query::parse(query);
        if self.asks_for_faults() && query.get("faults").is_none() {
            query.push("faults", "on");
        }
        if self.is_on_slide() && query.get("layout").is_none() {
            query.push("layout", "slide");
        }
        self.options.elsewhere(name, &query.to_string())
    }

    /// The URL of this embed with the page at this address as its content.
    pub(crate) fn showing(&self, address: &str) -> String {
        let (path, query) = Query::split(address);
        self.elsewhere(path.trim_start_matches("#/").trim_start_matches("lab/"), &query.to_string())
    }
}

impl Mode {
    pub(crate) fn embedding(&self) -> Option<&Embedding> {
        match self {
            Mode::Embedded(embedding) => Some(embedding),
            _ => None,
        }
    }
}

impl PartialEq for Embedding {
    fn eq(&self, other: &Embedding) -> bool {
        std::ptr::eq(self, other)
    }
}

/// A run on its way to another page. It is stored as `Any` because this layer does not know the lab's types.
type Handover = (Destination, Box<dyn Any>);

/// A place for a page's unfinished work that outlasts the page's entry of the browser's history.
pub trait Keeper {
    /// Makes the earlier work this visit's own. Until then, it is neither handed out nor overwritten.
    fn claim(&self);

    /// Lets this visit's work take the place of the earlier work, unless that has been claimed.
    fn supersede(&self);

    /// The age in milliseconds of the earlier work, if there is some and it is not claimed.
    fn unclaimed_age(&self) -> Option<u64>;

    fn earlier_work(&self) -> Option<String>;

    /// Saves the work. `is_active` is false if the reader is leaving, and may already be at work elsewhere.
    fn save(&self, work: &str, is_active: bool);
}

/// The context of one visit to a page.
#[derive(Clone, Default)]
pub struct Page {
    handover: Rc<RefCell<Option<Handover>>>,
    pub mode: Mode,
    /// Counts navigations, so that a page starts again even if its address is the same as before.
    pub visit: u32,
    /// The path through a course that the reader is following.
    pub path: Option<Rc<LearningPath>>,
    pub keeper: Option<Rc<dyn Keeper>>,
}

impl PartialEq for Page {
    fn eq(&self, other: &Page) -> bool {
        Rc::ptr_eq(&self.handover, &other.handover)
            && (&self.mode, self.visit) == (&other.mode, other.visit)
    }
}

impl Page {
    /// The context of the next visit.
    pub fn next(&self, mode: Mode) -> Page {
        Page { handover: self.handover.clone(), mode, visit: self.visit + 1, ..Page::default() }
    }

    pub(crate) fn embedding(&self) -> Option<&Embedding> {
        self.mode.embedding()
    }

    /// Leaves a run for the page that opens next.
    pub(crate) fn hand_over(&self, to: Destination, run: impl Any) {
        self.handover.replace(Some((to, Box::new(run))));
    }

    /// The run that was left for this page, if any. A run that was left for a different page is dropped.
    pub(crate) fn take_over<T: Any>(&self, to: &Destination) -> Option<T> {
        let mut slot = self.handover.borrow_mut();
        slot.take_if(|(meant, _)| meant != to);
        let (_, run) = slot.take_if(|(_, run)| run.is::<T>())?;
        run.downcast().ok().map(|run| *run)
    }

    /// This visit, for a reader who follows a path.
    pub fn following(&self, path: Option<LearningPath>) -> Page {
        Page { path: path.map(Rc::new), ..self.clone() }
    }

    /// The address of a lesson or of a course's list that keeps the reader on their path.
    pub fn along(&self, address: String) -> String {
        along(address, self.path.as_ref().map(|path| &*path.id))
    }

    /// The address of a lesson's part, counted from 0. In an embed, the address keeps the embed's options.
    pub fn lesson_address(&self, lesson: &LessonSource, part: usize) -> String {
        let Some(embedding) = self.embedding() else { return self.along(lesson.address(part)) };
        let (path, query) = lesson.path_and_query(part);
        self.along(format!(
            "#/embed/learn{path}?{}",
            Query::parse(&query).and(embedding.query.clone())
        ))
    }
}
