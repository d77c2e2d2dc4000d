//! Paths: selections of a course's lessons, in an order of their own.

#[cfg(not(target_arch = "wasm32"))]
pub(super) mod read;

use super::course::{Listed, Outline, PATHS, lessons};
use serde::{Deserialize, Serialize};

/// The version of the paths in a compiled course.
const COMPILED: u8 = 1;

/// A path through a course.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LearningPath {
    /// Its name in links, unique in its course.
    pub id: String,
    /// Its title.
    pub title: String,
    /// What it covers, and who it is for. It may be empty.
    pub about: String,
    /// Its lessons, in order.
    pub lessons: Vec<Listed>,
}

impl LearningPath {
    /// The paths of the built-in course. Their lessons have no descriptions, which only the list of lessons downloads.
    pub fn built_in() -> Vec<LearningPath> {
        let listed = |id: &&str| lessons().find(|entry| entry.id == *id).map(|it| it.listed(""));
        let path = |(id, title, about, ids): &(&str, &str, &str, &[&str])| LearningPath {
            id: id.to_string(),
            title: title.to_string(),
            about: about.to_string(),
            lessons: ids.iter().filter_map(listed).collect(),
        };
        PATHS.iter().map(path).collect()
    }

    /// The minutes that its lessons take together.
    pub fn minutes(&self) -> usize {
        minutes(&self.lessons)
    }
}

/// The minutes that some lessons take together.
#[doc(hidden)]
pub fn minutes(lessons: &[Listed]) -> usize {
    lessons.iter().map(|lesson| usize::from(lesson.minutes)).sum()
}

impl Outline {
    /// The contents of [`Outline::FILE`]. The paths follow the outline, where a page of an earlier release ignores them.
    pub fn to_bytes(&self, paths: &[LearningPath]) -> Vec<u8> {
        let bytes = match paths {
            [] => postcard::to_allocvec(self),
            _ => postcard::to_allocvec(&(self, COMPILED, paths)),
        };
        // Serialization fails only for types that an outline does not contain.
        bytes.unwrap_or_default()
    }

    /// Decodes a course that any release has compiled. Paths in a later format are left out.
    pub fn from_bytes(bytes: &[u8]) -> Option<(Outline, Vec<LearningPath>)> {
        match postcard::take_from_bytes(bytes).ok()? {
            (outline, [COMPILED, paths @ ..]) => Some((outline, postcard::from_bytes(paths).ok()?)),
            (outline, _) => Some((outline, Vec::new())),
        }
    }
}
