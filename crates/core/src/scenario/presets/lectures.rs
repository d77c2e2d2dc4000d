//! The ready-made lectures: stories of about 15 minutes, with speaker notes and questions for the room.
//!
//! A lecture is several times as long as other scenarios. Pages therefore list the lectures by
//! their cards, which `build.rs` reads from the texts.

use super::Preset;

/// What a list shows of a lecture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LectureCard {
    /// The protocol that it runs on.
    pub protocol: &'static str,
    /// Its name in links.
    pub name: &'static str,
    /// Its `title`.
    pub title: &'static str,
    /// One sentence on its problem, which is its first `note`.
    pub about: &'static str,
    /// The number of its stops. A question and its answer count as one stop.
    pub stops: usize,
    /// The number of its stops that are questions.
    pub questions: usize,
}

/// The lectures with their texts, starting with those on consensus. Code in the web app should use
/// [`LECTURE_CARDS`] instead.
pub static LECTURES: &[Preset] = include!(concat!(env!("OUT_DIR"), "/lists/lectures.rs"));

/// The cards of the [`LECTURES`], in the same order.
pub static LECTURE_CARDS: &[LectureCard] =
    include!(concat!(env!("OUT_DIR"), "/lists/lecture_cards.rs"));
