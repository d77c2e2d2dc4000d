//! The settings of a lesson that shows only what its text is about.

use super::{Block, Detail, Lesson};
use crate::render::layouts::description::Description;
use crate::render::layouts::plain::renamed;
use serde::{Deserialize, Serialize};

/// The key under which an overview's names list each client that is a person, so that the format of compiled lessons stays the
/// same. It has a space, and so is no word of any run.
pub(super) const PERSON: &str = "is person";

/// What an `overview` or a `column` block says about the whole lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Layout {
    /// The details that the plain picture draws from the start.
    pub known: Vec<Detail>,
    /// The commands that a what-if or Write sends, in order.
    pub writes: Vec<String>,
    /// The numbers of the parts that have the plain picture, in a lesson that is no overview.
    pub plain: Vec<usize>,
}

impl Lesson {
    /// Its layout's settings, if it has any.
    pub fn layout(&self) -> Option<&Layout> {
        self.parts.first()?.blocks.iter().find_map(|block| match block {
            Block::Layout(layout) => Some(layout),
            _ => None,
        })
    }

    /// A value, with the names that the picture displays.
    #[doc(hidden)]
    pub fn with_names(&self, text: &str) -> String {
        renamed(text, self.names())
    }

    /// The words of its scenarios, each with the name that is displayed in its place.
    #[doc(hidden)]
    pub fn names(&self) -> &[(String, String)] {
        self.overview().map_or(&[], |overview| &overview.names)
    }

    /// Gives its names and its people to a picture of its run in the lab.
    #[doc(hidden)]
    pub fn lend_names(&self, picture: &mut Description) {
        picture.set_names(self.names().to_vec(), self.people());
    }

    /// The clients that are drawn as people.
    pub(super) fn people(&self) -> Vec<String> {
        let people = self.names().iter().filter(|(word, _)| word == PERSON);
        people.map(|(_, client)| client.clone()).collect()
    }

    /// True if the part with this index has the plain picture.
    #[doc(hidden)]
    pub fn is_plain(&self, part: usize) -> bool {
        let is_listed = self.layout().is_some_and(|it| it.plain.contains(&(part + 1)));
        part < self.own_parts() && (is_listed || self.overview().is_some())
    }
}
