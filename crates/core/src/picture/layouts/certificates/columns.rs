//! Chooses the certificates that all rows show, and divides the width between their columns.
//!
//! Lengths are in tenths of a pixel.

use super::of;
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Rows, count};
use crate::picture::shown::ShownScene;
use crate::scene::NodeScene;
use quorarium_engine::protocol::headline::{Count, CountKind};
use quorarium_engine::protocol::inspect::Signatures;

/// The space before a column.
pub const GAP: i32 = 160;

/// The width of the words after a certificate, with the space before them.
const WORDS: i32 = 920;

/// The width that the logs keep, which is enough for one entry and a fold.
const LOG_LEAST: i32 = 880;

/// The radius of a signature, and whether words follow the first certificate, from the roomiest down.
const SIZES: [(i32, bool); 6] =
    [(150, true), (125, true), (150, false), (125, false), (105, false), (85, false)];

/// The certificate that a column shows for every node.
#[derive(Clone, Copy)]
pub struct ShownCertificate {
    /// The name of the message that is signed.
    pub title: &'static str,
    number: u64,
    /// The number of signatures that complete it.
    pub needed: usize,
}

impl ShownCertificate {
    pub fn at(self, node: &NodeScene) -> Option<&Signatures> {
        of(node).iter().find(|it| (it.title, it.number) == (self.title, self.number))
    }

    /// True if the first signature is the primary's PrePrepare.
    pub(crate) fn has_pre_prepare(self) -> bool {
        self.title == "Prepare"
    }

    pub(crate) fn is_counted_by(self, count: &Count) -> bool {
        let kind = match self.title {
            "Prepare" => CountKind::Accepts,
            "Commit" => CountKind::Prepares,
            "ViewChange" => CountKind::ViewChanges,
            _ => return false,
        };
        count.kind == kind && count.entry.is_none_or(|it| it == self.number)
    }
}

/// The certificates of the view change or the request that an author has chosen or that is being counted. Once a request is over,
/// the checkpoint that covers it takes their place.
pub fn subjects(scene: &ShownScene, counted: Option<&Count>) -> Vec<ShownCertificate> {
    let all =
        |title: &'static str| scene.nodes.iter().flat_map(of).filter(move |it| it.title == title);
    let latest = |title| all(title).map(|it| it.number).max();
    let subject = |title, number| {
        let known = all(title).next().map(|it| it.needed);
        ShownCertificate {
            title,
            number,
            needed: known.unwrap_or(scene.quorums.commit(scene.nodes.len())),
        }
    };

    let running = counted.or(scene.counts.first());

    // A client counts the replies to a committed request, although a later number may be open.
    let committed = all("Commit").filter(|it| it.is_complete).map(|it| it.number).max();
    let counted_sequence = running.and_then(|it| it.entry.or(it.client.and(committed)));
    let chosen = scene.index;
    let sequence = chosen.or(counted_sequence).or(latest("Prepare")).unwrap_or_default();

    let is_changing = |it: &&Count| it.kind == CountKind::ViewChanges;
    let others = scene.counts.iter().filter(|_| counted.is_none());
    if let Some(view) = counted.into_iter().chain(others).find(is_changing) {
        let view = view.what.parse().unwrap_or_default();
        let proved = all("Prepare").filter(|it| it.is_complete).map(|it| it.number).max();
        return vec![
            subject("Prepare", chosen.or(proved).unwrap_or(sequence)),
            subject("ViewChange", view),
        ];
    }

    let is_deciding = scene.moment.is_some() && counted.is_some_and(|it| it.entry.is_some());
    match latest("Checkpoint") {
        Some(checkpoint) if checkpoint >= sequence && !is_deciding => {
            vec![subject("Checkpoint", checkpoint)]
        }
        _ => vec![subject("Prepare", sequence), subject("Commit", sequence)],
    }
}

#[derive(Clone, Copy)]
pub struct Column {
    pub subject: ShownCertificate,
    pub left: i32,
    /// The radius of a signature.
    pub radius: i32,
    /// True if words follow the signatures.
    pub has_words: bool,
}

impl Column {
    /// The width of the plus sign after a PrePrepare.
    pub(crate) fn plus(&self) -> i32 {
        if self.subject.has_pre_prepare() && self.subject.needed > 1 {
            40 + self.radius * 2 / 3
        } else {
            0
        }
    }

    /// The left edge of a signature.
    pub fn place(&self, position: usize) -> i32 {
        let pitch = 2 * self.radius + self.radius / 3 - 10;
        self.left + pitch * count(position) + if position > 0 { self.plus() } else { 0 }
    }

    /// The right edge of the last signature.
    pub(crate) fn end_of_signatures(&self) -> i32 {
        self.place(self.subject.needed.max(1) - 1) + 2 * self.radius
    }

    pub fn right(&self) -> i32 {
        let shortest = self.left + Font::STRONG.width(self.subject.title);
        (self.end_of_signatures() + if self.has_words { WORDS } else { 0 }).max(shortest)
    }

    /// The longest heading that fits. The names of messages are not translated.
    pub fn heading(&self) -> String {
        let ShownCertificate { title, needed, number } = self.subject;
        let parts = match (title, needed) {
            ("Prepare", 1) => "PrePrepare".to_string(),
            ("Prepare", 2) => "PrePrepare + Prepare".to_string(),
            ("Prepare", _) => format!("PrePrepare + {} Prepares", needed - 1),
            _ => format!("{needed} {title}s"),
        };

        // The first column names the sequence number, unless that is the first request's.
        let is_numbered = matches!(title, "Prepare" | "Checkpoint") && number > 1;
        let numbered = [format!("n = {number}: {parts}"), format!("n = {number}: {title}")];

        let fits = |it: &String| Font::STRONG.width(it) <= self.right() - self.left;
        let mut wordings = numbered.into_iter().filter(|_| is_numbered).chain([parts]);
        wordings.find(fits).unwrap_or_else(|| title.to_string())
    }
}

/// Places the columns at the end of the logs, as large as they fit. If two do not fit, only the one
/// that is being counted stays.
pub fn place(subjects: &[ShownCertificate], counted: Option<&Count>, rows: Rows) -> Vec<Column> {
    let in_size = |subjects: &[ShownCertificate], (radius, has_words): (i32, bool)| {
        let radius = radius.min(rows.pitch / 2 - 25).max(85.min(rows.pitch / 2 - 5));
        let mut columns = Vec::new();
        let mut right = rows.log.1 - 60;
        for (position, subject) in subjects.iter().enumerate().rev() {
            let has_words = has_words && position == 0;
            let column = Column { subject: *subject, left: 0, radius, has_words };
            let left = right - column.right();
            columns.insert(0, Column { left, ..column });
            right = left - GAP;
        }
        (right - rows.log.0 >= LOG_LEAST).then_some(columns)
    };
    let largest =
        |subjects: &[ShownCertificate]| SIZES.iter().find_map(|size| in_size(subjects, *size));

    let is_counted = |it: &&ShownCertificate| counted.is_some_and(|count| it.is_counted_by(count));
    let main = subjects.iter().find(is_counted).or(subjects.last());
    largest(subjects).or_else(|| largest(&[*main?])).unwrap_or_default()
}
