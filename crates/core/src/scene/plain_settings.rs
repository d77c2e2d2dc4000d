//! The settings of a plain picture. They say what to draw, so the drawing never knows whether a lesson or a scenario chose them.

use super::reserved::Reserved;
use super::{NodeScene, Scene};
use crate::scenario::drawing::PictureKind;
use crate::scenario::picture_parts::{Parts, PicturePart};
use crate::scenario::subject::Subject;
use crate::session::Session;
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::profile::LabPicture;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::history::AnnotationKind;
use quorarium_engine::translation::lookup;

/// A scenario has no text that explains its notation, so its picture has these labels too.
pub(crate) const LABELS: Parts =
    Parts::of(&[PicturePart::Remarks, PicturePart::IdleClients, PicturePart::Requests]);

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
    /// The names of the servers whose logs are left out while they are down.
    pub(crate) hidden_logs: Vec<String>,
    /// The display names of the clients that are drawn even while idle, because the text names them or the reader sends their requests.
    pub(crate) featured_clients: Vec<String>,
    /// Words of the run, each with the word that is displayed in its place.
    pub(crate) words: Vec<(String, String)>,
    /// The indexes that the caption names.
    pub(crate) named_indexes: Vec<u64>,
    /// The entries that the text points at.
    pub(crate) cited_entries: Vec<CitedEntry>,
    /// The nodes that stand for the variables of an argument, each with the words that replace its role.
    pub(crate) labels: Vec<(usize, String)>,
}

/// An entry in the log of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CitedEntry {
    pub node: usize,
    pub index: u64,
}

/// The server that a word such as `B.log` names.
pub(crate) fn log_owner(word: &str) -> Option<&str> {
    word.strip_suffix(".log")
}

/// The words of a text that could only be the names of fields, such as `prevLogIndex`. A word such as "term" is ordinary English too.
pub(crate) fn field_names(text: &str) -> impl Iterator<Item = String> {
    let is_field =
        |word: &&str| word.starts_with(char::is_lowercase) && word.contains(char::is_uppercase);
    text.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(is_field).map(str::to_string)
}

/// The indexes that a text names, as in "slot 2", "indexes 1 and 3" or "entries 2 to 4".
pub(crate) fn named_indexes(text: &str) -> Vec<u64> {
    const LONGEST_RANGE: usize = 20;
    let text = text.to_lowercase().replace('–', " to ");
    let words =
        text.split_whitespace().map(|word| word.trim_matches(|sign: char| !sign.is_alphanumeric()));
    let words = Vec::from_iter(words);

    let mut indexes = Vec::new();
    for (at, noun) in words.iter().enumerate() {
        let list = match *noun {
            "slot" | "index" | "entry" => words.get(at + 1..at + 2).unwrap_or_default(),
            "slots" | "indexes" | "indices" | "entries" => &words[at + 1..],
            _ => continue,
        };

        let (mut previous, mut is_range) = (None, false);
        for word in list {
            match (word.parse::<u64>(), previous) {
                (Ok(index), Some(from)) if is_range => {
                    indexes.extend((from..=index).take(LONGEST_RANGE));
                }
                (Ok(index), _) => indexes.push(index),
                (Err(_), Some(_)) if ["and", "or", "to", "through"].contains(word) => {}
                _ => break,
            }
            is_range = ["to", "through"].contains(word);
            previous = word.parse().ok().or(previous);
        }
    }
    indexes
}

impl Scene {
    /// True if the plain picture of this scene has a part.
    pub fn shows(&self, part: PicturePart) -> bool {
        self.extras.settings.parts.has(part)
    }

    /// True if the picture has no log for a crashed node, because the story says that its disk is destroyed.
    pub(crate) fn hides_log_of(&self, node: &NodeScene) -> bool {
        !node.up && self.extras.settings.hidden_logs.contains(&node.name)
    }

    /// True if the nodes store values without a log, and one of them has stored one.
    pub(crate) fn has_stored_value(&self) -> bool {
        let mut views = self.nodes.iter().filter_map(|node| node.latest_view());
        !self.has_log
            && self.picture != LabPicture::Ballots
            && views.any(|view| !view.log.is_empty())
    }

    /// True if it has that part at this stop or at another one.
    pub(crate) fn reserves(&self, part: PicturePart) -> bool {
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
        let named_indexes = captions.clone().flat_map(|(.., text)| named_indexes(text)).collect();
        let fields = captions.flat_map(|(.., text)| field_names(lookup(text))).collect();

        // Finding the longest log of a story would take a replay, so each write of a branch is taken to add an entry.
        let is_write = |action: &Action| matches!(action, Action::Request { operation, .. } if !matches!(operation, Operation::Get { .. }));
        let branches = self.history().branches().iter();
        let writes = branches
            .map(|branch| branch.actions().iter().filter(|(_, action)| is_write(action)).count());
        let mut reserved =
            Reserved { last_index: writes.max().unwrap_or(0) as u64, ..Reserved::default() };
        for picture in self.pictures().iter().filter(|picture| picture.kind == PictureKind::Plain) {
            reserved.parts = reserved.parts.and(picture.parts);
        }
        let subjects = annotations.iter().filter(|(_, kind, _)| *kind == AnnotationKind::About);
        let mut subjects = subjects.flat_map(|(.., text)| Subject::parse(text));
        reserved.parts.set(PicturePart::Count, subjects.any(|subject| subject.count().is_some()));

        // At a stop, only the subject gets a card, because other messages would compete with the caption.
        let mut parts = chosen.and(LABELS);
        parts.set(PicturePart::LatestCard, !is_at_stop);
        parts.set(PicturePart::CardNotes, is_at_stop);
        parts.set(PicturePart::Wishes, is_at_stop);
        // Finding the changes takes a replay, which a lab that plays on and on cannot afford at every step.
        parts.set(PicturePart::Changes, self.naming.viewers_choice.is_none() || is_at_stop);
        parts.set(PicturePart::Answers, !is_at_question);
        parts.set(PicturePart::EntryTerms, chosen.has(PicturePart::Terms));
        parts.set(PicturePart::TermColors, chosen.and(reserved.parts).has(PicturePart::Terms));
        PlainSettings { parts, reserved, fields, named_indexes, ..PlainSettings::default() }
    }
}

#[cfg(test)]
mod tests {
    use super::named_indexes;

    #[test]
    fn a_caption_names_single_indexes_lists_and_ranges() {
        assert_eq!(named_indexes("B proposes x←2 in slot 2, and a no-op in slot 3."), [2, 3]);
        assert_eq!(named_indexes("Indexes 1, 3 and 7 are on 2 nodes."), [1, 3, 7]);
        assert_eq!(named_indexes("They execute slots 2 to 4."), [2, 2, 3, 4]);
        assert_eq!(named_indexes("Entry 1.2 is in a slot, and entries to 3 nodes too."), [0; 0]);
    }
}
