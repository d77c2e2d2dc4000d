//! The settings of a plain picture. They say what to draw, so the drawing never knows whether a lesson or a scenario chose them.

use super::scene::Scene;
use crate::scenario::picture_parts::{Part, Parts};
use crate::scenario::statement::AnnotationKind;
use crate::session::Session;

/// A figure has no text that explains its notation, so it labels more than a lesson does.
const SELF_EXPLAINING: Parts = Parts::of(&[
    Part::Key,
    Part::Changes,
    Part::Remarks,
    Part::IdleClients,
    Part::Requests,
    Part::CountedEntries,
]);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlainSettings {
    pub(crate) parts: Parts,
    /// The parts whose places are kept, because other stops draw them.
    pub(crate) reserved: Parts,
    /// True if the nodes stand in a ring that depends only on the frame, and not on the names and entries.
    pub(crate) has_fixed_ring: bool,
    /// The variables that get a column, in the author's words.
    pub(crate) variables: Vec<String>,
    /// The names of the nodes whose rows stand out, and of those that are left out.
    pub(crate) highlighted: Vec<String>,
    pub(crate) hidden_nodes: Vec<String>,
    /// Words of the run, each with the word that is displayed in its place.
    pub(crate) words: Vec<(String, String)>,
}

impl Scene {
    /// True if the plain picture of this scene has a part.
    #[doc(hidden)]
    pub fn shows(&self, part: Part) -> bool {
        self.extras.settings.parts.has(part)
    }
}

impl Session {
    /// The settings for the parts that a `picture` line has chosen, at the present step.
    pub(crate) fn plain_settings(&self, chosen: Parts) -> PlainSettings {
        let mut captions = self.annotations();
        captions.retain(|(at, kind, _)| kind.is_caption() && at.step == self.position());
        let is_at_stop = !captions.is_empty();
        let is_at_question = captions.iter().any(|(_, kind, _)| *kind == AnnotationKind::Question);

        // At a stop, only the subject gets a card, because other messages would compete with the caption.
        let mut parts = chosen.and(SELF_EXPLAINING);
        parts.set(Part::LatestCard, !is_at_stop);
        parts.set(Part::CardNotes, is_at_stop);
        parts.set(Part::Wishes, is_at_stop);
        parts.set(Part::Answers, !is_at_question);
        parts.set(Part::EntryTerms, chosen.has(Part::Terms));

        let pictures = self.pictures();
        let changing = pictures.iter().filter(|_| pictures.len() > 1);
        let reserved = changing.fold(Parts::default(), |all, picture| all.and(picture.parts));
        PlainSettings { parts, reserved, ..PlainSettings::default() }
    }
}
