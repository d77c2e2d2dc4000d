//! Paths: selections of a course's lessons, in an order of their own.

pub mod guide;
#[cfg(not(target_arch = "wasm32"))]
pub(super) mod read;

use super::course::{Listed, Outline, PATHS, lessons};
use guide::Guide;
use serde::{Deserialize, Serialize};

/// The version of the paths in a compiled course.
const COMPILED: u8 = 1;

/// The version that adds the paths' guides. They follow the paths, so a page that knows only version 1 still shows those.
const WITH_GUIDES: u8 = 2;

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
    /// What its page shows around the lessons.
    #[serde(skip)]
    pub guide: Guide,
}

impl LearningPath {
    /// The paths of the built-in course. They lack their lessons' descriptions, their sections and their endings, which only
    /// a path's own page downloads.
    pub fn built_in() -> Vec<LearningPath> {
        let listed = |id: &&str| lessons().find(|entry| entry.id == *id).map(|it| it.listed(""));
        let path = |([id, title, about, follows], ids): &([&str; 4], &[&str])| LearningPath {
            id: id.to_string(),
            title: title.to_string(),
            about: about.to_string(),
            lessons: ids.iter().filter_map(listed).collect(),
            guide: Guide { follows: follows.to_string(), ..Guide::default() },
        };
        PATHS.iter().map(path).collect()
    }

    /// The minutes that its lessons take together.
    pub fn minutes(&self) -> usize {
        minutes(&self.lessons)
    }
}

/// The minutes that some lessons take together.
pub fn minutes(lessons: &[Listed]) -> usize {
    lessons.iter().map(|lesson| usize::from(lesson.minutes)).sum()
}

impl Outline {
    /// The contents of [`Outline::FILE`]. The paths follow the outline, where a page of an earlier release ignores them.
    pub fn to_bytes(&self, paths: &[LearningPath]) -> Vec<u8> {
        let guides = Vec::from_iter(paths.iter().map(|path| &path.guide));
        let bytes = match paths {
            [] => postcard::to_vec(self),
            _ => postcard::to_vec(&(self, COMPILED, paths, WITH_GUIDES, guides)),
        };
        // Serialization fails only for types that an outline does not contain.
        bytes.unwrap_or_default()
    }

    /// Decodes a course that any release has compiled. Whatever is in a later format is left out.
    pub fn from_bytes(bytes: &[u8]) -> Option<(Outline, Vec<LearningPath>)> {
        let (outline, rest) = postcard::take_from_bytes(bytes).ok()?;
        let [COMPILED, rest @ ..] = rest else { return Some((outline, Vec::new())) };
        let (mut paths, rest): (Vec<LearningPath>, _) = postcard::take_from_bytes(rest).ok()?;
        if let [WITH_GUIDES, rest @ ..] = rest {
            let guides: Vec<Guide> = postcard::from_bytes(rest).ok()?;
            paths.iter_mut().zip(guides).for_each(|(path, guide)| path.guide = guide);
        }
        Some((outline, paths))
    }
}
