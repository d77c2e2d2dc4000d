//! What an `overview` block says about a whole lesson.

use super::Lesson;
use crate::explain::stall::Wording;
use crate::picture::layouts::plain::renamed;
use crate::picture::spec::PictureSpec;
use crate::scenario::picture_parts::Parts;
use crate::session::Session;
use serde::{Deserialize, Serialize};

/// A lesson without such a block has the default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settings {
    /// Words of the scenarios, such as `c1`, each with the name that is displayed in its place.
    pub names: Vec<(String, String)>,
    /// The clients that are drawn as people.
    pub people: Vec<String>,
    /// The parts that the plain picture draws from the start.
    pub known: Parts,
    /// The commands that a what-if or Write sends, in order.
    pub writes: Vec<String>,
    /// The words that a what-if may use.
    pub wording: Wording,
}

impl Lesson {
    /// A value, with the names that the picture displays.
    pub fn with_names(&self, text: &str) -> String {
        renamed(text, &self.settings.names)
    }

    /// Gives its names and its people to a picture of its run.
    pub fn lend_names(&self, picture: PictureSpec) -> PictureSpec {
        let Settings { names, people, .. } = &self.settings;
        PictureSpec { words: names.clone(), people: people.clone(), ..picture }
    }
}

impl Session {
    /// A generated sentence or a label, with a lesson's names for its values.
    pub fn reworded(&self, text: &str) -> String {
        renamed(text, &self.renamed_words())
    }
}
