//! Turns the dialect in which a lesson was written into the one [`Style`] that its player and its pages read.
//!
//! Today's lessons have an `overview` block with settings, which compile to a [`Layout`]. Earlier ones have an `overview` without
//! settings, a `column` block, which is a layout alone, or neither. Only this file and the compiler may tell them apart.

use super::overview::Overview;
use super::{Block, Detail, Lesson, Part};
use crate::picture::layouts::plain::renamed;
use crate::picture::spec::PictureSpec;
use serde::{Deserialize, Serialize};

/// The key under which an overview's names list each client that is a person, so that the format of compiled lessons stays the
/// same. It has a space, and so is no word of any run.
pub(super) const PERSON: &str = "is person";

/// What an `overview` or a `column` block says about the whole lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Layout {
    /// The details that the plain picture draws from the start.
    pub known: Vec<Detail>,
    /// The commands that a what-if or Write sends, in order.
    pub writes: Vec<String>,
    /// The numbers of the parts that have the plain picture, in a lesson that is no overview.
    pub plain: Vec<usize>,
}

/// How a part of a lesson is told and drawn.
#[derive(Clone, Debug)]
pub struct Style {
    /// True if each headline is a caption, which gets a click and a picture of its own. Otherwise the text is running prose.
    pub has_captions: bool,
    /// True if a caption's paragraphs after the first wait behind More.
    pub(super) folds_paragraphs: bool,
    /// True if the picture is the plain one, unless the scenario chooses another.
    pub has_plain_picture: bool,
    /// True if a diagram or the latency takes the place of the plain picture's logs. Otherwise it stands below the picture.
    pub figure_replaces_logs: bool,
    /// True if a `picture` block that names a count gets the tally before `shows` has introduced it.
    pub(super) draws_named_count: bool,
    /// True if the key and the leader's pointers wait until the reader acts.
    pub(super) hides_key: bool,
    /// True if a part with any button has all of them, whatever its `controls` block lists.
    pub(super) offers_every_button: bool,
    /// True if `quorarium check` looks for a picture's subject at each caption, and not only where the script pauses.
    #[cfg(not(target_arch = "wasm32"))]
    pub(super) checks_each_caption: bool,
    /// The details that `shows` introduces for this lesson alone, and not for the rest of its course.
    #[cfg(not(target_arch = "wasm32"))]
    pub(super) own_details: &'static [Detail],
    /// The details that the plain picture draws from the start.
    pub(super) known: Vec<Detail>,
    /// The commands that a what-if or Write sends, in order.
    pub(super) writes: Vec<String>,
}

impl Lesson {
    /// The style of the part with this index.
    pub fn style(&self, part: usize) -> Style {
        let (is_overview, has_settings) = (self.overview().is_some(), self.layout().is_some());
        let Layout { known, writes, plain } = self.layout().cloned().unwrap_or_default();

        // A review question comes from another file, so it is prose and chooses its own picture.
        let is_own = part < self.own_parts();
        let has_captions = is_overview && is_own;
        let shows_history = self.parts.get(part).is_some_and(Part::shows_history);
        let has_latency_below = self.parts.get(part).is_some_and(|part| {
            part.blocks
                .iter()
                .any(|block| matches!(block, Block::Picture(it) if it.has_latency_below()))
        });

        Style {
            has_captions,
            folds_paragraphs: has_captions && has_settings,
            has_plain_picture: has_captions || (is_own && plain.contains(&(part + 1))),
            figure_replaces_logs: has_captions && !shows_history && !has_latency_below,
            draws_named_count: has_settings,
            hides_key: has_settings && !is_overview,
            offers_every_button: has_captions && !has_settings,
            #[cfg(not(target_arch = "wasm32"))]
            checks_each_caption: is_overview && has_settings,
            #[cfg(not(target_arch = "wasm32"))]
            own_details: if is_overview { Detail::IN_OVERVIEW } else { &[] },
            known,
            writes,
        }
    }

    /// Its settings, if its text is a series of captions. They do not apply to its review questions.
    pub fn overview(&self) -> Option<&Overview> {
        self.parts.first()?.blocks.iter().find_map(|block| match block {
            Block::Overview(overview) => Some(overview),
            _ => None,
        })
    }

    /// Its layout's settings, if it has any.
    pub fn layout(&self) -> Option<&Layout> {
        self.parts.first()?.blocks.iter().find_map(|block| match block {
            Block::Layout(layout) => Some(layout),
            _ => None,
        })
    }

    /// A value, with the names that the picture displays.
    pub fn with_names(&self, text: &str) -> String {
        renamed(text, self.names())
    }

    /// The words of its scenarios, each with the name that is displayed in its place.
    pub fn names(&self) -> &[(String, String)] {
        self.overview().map_or(&[], |overview| &overview.names)
    }

    /// Gives its names and its people to a picture of its run in the lab.
    pub fn lend_names(&self, picture: &mut PictureSpec) {
        (picture.words, picture.people) = (self.names().to_vec(), self.people());
    }

    /// The clients that are drawn as people.
    pub(super) fn people(&self) -> Vec<String> {
        let people = self.names().iter().filter(|(word, _)| word == PERSON);
        people.map(|(_, client)| client.clone()).collect()
    }
}
