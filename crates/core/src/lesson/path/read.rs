//! Reads and checks the `[[path]]` tables of `course.toml`.

use super::LearningPath;
use crate::lesson::course::Listed;
use crate::scenario::word::did_you_mean;
use serde::Deserialize;
use toml::Spanned;

/// A path as its author writes it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(in crate::lesson) struct PathText {
    id: Spanned<String>,
    title: Spanned<String>,
    #[serde(default)]
    about: String,
    lessons: Spanned<Vec<Spanned<String>>>,
}

/// Looks up the lessons of each path, and returns the paths and their errors. An error has its position in the file.
/// `is_broken` is true for the id of a lesson whose own errors have been reported.
pub(in crate::lesson) fn resolve(
    texts: &[PathText],
    course: &[Listed],
    is_broken: impl Fn(&str) -> bool,
) -> (Vec<LearningPath>, Vec<(usize, String)>) {
    let (mut paths, mut errors) = (Vec::<LearningPath>::new(), Vec::new());
    for text in texts {
        let (id, title) = (text.id.get_ref(), text.title.get_ref());
        let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        if id.is_empty() || !id.chars().all(is_plain) {
            let message =
                "a path's id must consist of lowercase letters, digits and hyphens, such as week-1";
            errors.push((text.id.span().start, message.to_string()));
        } else if paths.iter().any(|path| path.id == *id) {
            errors
                .push((text.id.span().start, format!("another path already has the id \"{id}\"")));
        }
        if title.trim().is_empty() {
            errors.push((text.title.span().start, "a path's title cannot be empty".to_string()));
        }
        if text.lessons.get_ref().is_empty() {
            let message = format!("the path \"{id}\" has no lessons: list their ids in order");
            errors.push((text.lessons.span().start, message));
        }
        let mut lessons: Vec<Listed> = Vec::new();
        for wanted in text.lessons.get_ref() {
            let (at, name) = (wanted.span().start, wanted.get_ref());
            match course.iter().find(|lesson| lesson.id == *name) {
                Some(lesson) if lessons.contains(lesson) => {
                    errors
                        .push((at, format!("the path \"{id}\" lists the lesson \"{name}\" twice")));
                }
                Some(lesson) => lessons.push(lesson.clone()),
                None if is_broken(name) => {}
                None => {
                    let meant = did_you_mean(name, course.iter().map(|lesson| &lesson.id));
                    errors.push((
                        at,
                        format!("unknown lesson \"{name}\" in the path \"{id}\"{meant}"),
                    ));
                }
            }
        }
        let about = text.about.clone();
        paths.push(LearningPath { id: id.clone(), title: title.clone(), about, lessons });
    }
    (paths, errors)
}
