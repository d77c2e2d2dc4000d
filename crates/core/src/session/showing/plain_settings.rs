//! The settings of a plain picture. They say what to draw, so the drawing never knows whether a lesson or a scenario chose them.

use super::reserved::Reserved;
use super::scene::Scene;
use crate::language::lookup;
use crate::protocol::profile::Picture;
use crate::scenario::drawing::PictureKind;
use crate::scenario::picture_parts::{Part, Parts};
use crate::scenario::statement::AnnotationKind;
use crate::scenario::subject::Subject;
use crate::session::Session;

/// A scenario has no text that explains its notation, so its picture has these labels too.
pub(crate) const LABELS: Parts = Parts::of(&[Part::Remarks, Part::IdleClients, Part::Requests]);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlainSettings {
    pub(crate) parts: Parts,
    /// What the other stops draw.
    pub(crate) reserved: Reserved,
    /// The variables that get a column, in the author's words.
    pub(crate) variables: Vec<String>,
    /// The fields of a message that its card shows, if it has them.
    pub(crate) fields: Vec<String>,
    /// The names of the nodes whose rows stand out, of those that are left out, and of the clients that are people.
    pub(crate) highlighted: Vec<String>,
    pub(crate) hidden_nodes: Vec<String>,
    pub(crate) people: Vec<String>,
    /// Words of the run, each with the word that is displayed in its place.
    pub(crate) words: Vec<(String, String)>,
    /// The entries that the text points at.
    pub(crate) cited_entries: Vec<CitedEntry>,
}

/// An entry in the log of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CitedEntry {
    pub node: usize,
    pub index: u64,
}

/// The words of a text that could only be the names of fields, such as `prevLogIndex`. A word such as "term" is ordinary English too.
pub(crate) fn field_names(text: &str) -> impl Iterator<Item = String> {
    let is_field =
        |word: &&str| word.starts_with(char::is_lowercase) && word.contains(char::is_uppercase);
    text.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(is_field).map(str::to_string)
}

impl Scene {
    /// True if the plain picture of this scene has a part.
    #[doc(hidden)]
    pub fn shows(&self, part: Part) -> bool {
        self.extras.settings.parts.has(part)
    }

    /// True if the nodes store values without a log, and one of them has stored one.
    pub(crate) fn has_stored_value(&self) -> bool {
        let mut views = self.nodes.iter().filter_map(|node| node.latest_view());
        !self.has_log && self.picture != Picture::Ballots && views.any(|view| !view.log.is_empty())
    }

    /// True if it has that part at this stop or at another one.
    pub(crate) fn reserves(&self, part: Part) -> bool {
        self.shows(part) || self.extras.settings.reserved.parts.has(part)
    }
}

impl Session {
    /// The settings for the parts that a `picture` line has chosen, at the present step.
    pub(crate) fn plain_settings(&self, chosen: Parts) -> PlainSettings {
        let annotations = self.annotations();
        let captions = annotations
            .iter()
            .filter(|(at, kind, _)| kind.is_caption() && at.step == self.position());
        let is_at_stop = captions.clone().next().is_some();
        let is_at_question = captions.clone().any(|(_, kind, _)| *kind == AnnotationKind::Question);
        let fields = captions.flat_map(|(.., text)| field_names(lookup(text))).collect();

        let mut reserved = Reserved::default();
        for picture in self.pictures().iter().filter(|picture| picture.kind == PictureKind::Plain) {
            reserved.parts = reserved.parts.and(picture.parts);
        }
        let subjects = annotations.iter().filter(|(_, kind, _)| *kind == AnnotationKind::About);
        let mut subjects = subjects.flat_map(|(.., text)| Subject::parse(text));
        reserved.parts.set(Part::Count, subjects.any(|subject| subject.count().is_some()));

        // At a stop, only the subject gets a card, because other messages would compete with the caption.
        let mut parts = chosen.and(LABELS);
        parts.set(Part::LatestCard, !is_at_stop);
        parts.set(Part::CardNotes, is_at_stop);
        parts.set(Part::Wishes, is_at_stop);
        // Finding the changes takes a replay, which a lab that plays on and on cannot afford at every step.
        parts.set(Part::Changes, self.naming.viewers_choice.is_none() || is_at_stop);
        parts.set(Part::Answers, !is_at_question);
        parts.set(Part::EntryTerms, chosen.has(Part::Terms));
        parts.set(Part::TermColors, chosen.and(reserved.parts).has(Part::Terms));
        PlainSettings { parts, reserved, fields, ..PlainSettings::default() }
    }
}
