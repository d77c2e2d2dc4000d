//! The course: its lessons in order, as lists show them, and the terms that they explain. It is compiled in.

use crate::language::ENGLISH;
use serde::{Deserialize, Serialize};

/// Lessons that belong together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CoursePart {
    /// Their subject, in a word or three.
    pub title: &'static str,
    /// The protocol, or the idea.
    pub says: &'static str,
    /// The lessons, in order.
    pub lessons: &'static [Entry],
}

/// A lesson, as a list shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Its name in links.
    pub id: &'static str,
    /// Its title.
    pub title: &'static str,
    /// The minutes that it takes.
    pub minutes: u8,
    /// The number of its parts.
    pub parts: u8,
}

impl Entry {
    /// The lesson with its description, in the form that the lessons of every course have.
    #[doc(hidden)]
    pub fn listed(&self, about: &str) -> Listed {
        Listed {
            id: self.id.to_string(),
            title: self.title.to_string(),
            lang: ENGLISH.to_string(),
            about: about.to_string(),
            minutes: self.minutes,
            parts: self.parts.into(),
        }
    }
}

include!(concat!(env!("OUT_DIR"), "/lists/course.rs"));

/// The name and the text of each lesson's file, for a command line that has no folder of them.
#[cfg(not(target_arch = "wasm32"))]
pub static FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/course_files.rs"));

/// All lessons, in order.
pub fn lessons() -> impl Iterator<Item = &'static Entry> {
    COURSE.iter().flat_map(|part| part.lessons)
}

/// A term as the glossary prints it. In a lowercase name such as `split-vote`, hyphens stand for spaces. A name with a
/// space or a capital, such as `Multi-Raft`, is printed as it is written.
#[doc(hidden)]
pub fn headword(name: &str) -> String {
    match name.contains(|letter: char| letter == ' ' || letter.is_uppercase()) {
        true => name.to_string(),
        false => name.replace('-', " "),
    }
}

/// A course of somebody else, as `quorarium compile` writes it beside its lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outline {
    /// Its title.
    pub title: String,
    /// Its lessons, in order.
    pub lessons: Vec<Listed>,
}

/// A lesson of such a course.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listed {
    /// Its name in links.
    pub id: String,
    /// Its title.
    pub title: String,
    /// Its language.
    pub lang: String,
    /// What it is about.
    pub about: String,
    /// The minutes that it takes.
    pub minutes: u8,
    /// The number of its parts.
    pub parts: usize,
}

impl Outline {
    /// The name of its file.
    pub const FILE: &str = "course.list";
}

#[cfg(test)]
mod tests {
    use super::headword;

    #[test]
    fn hyphens_become_spaces_only_in_lowercase_names_without_spaces() {
        assert_eq!(headword("split-vote"), "split vote");
        assert_eq!(headword("Multi-Raft"), "Multi-Raft");
        assert_eq!(headword("no-op command"), "no-op command");
    }
}
