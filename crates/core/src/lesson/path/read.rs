//! Reads and checks the `[[path]]` tables of `course.toml`.

use super::LearningPath;
use super::guide::{Guide, Section, Suggestion, Target};
use crate::lesson::course::Listed;
use crate::link::route::Route;
use crate::scenario::word::{did_you_mean, unknown};
use crate::tools::practice::topics::TOPICS;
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
    lessons: Option<Ids>,
    #[serde(default)]
    follows: String,
    #[serde(default)]
    notes: Vec<String>,
    #[serde(default)]
    section: Vec<SectionText>,
    #[serde(default)]
    outcomes: Vec<String>,
    #[serde(default)]
    practice: Vec<Spanned<SuggestionText>>,
    #[serde(default)]
    skipped: Vec<Spanned<SuggestionText>>,
    #[serde(default)]
    next: Vec<Spanned<SuggestionText>>,
}

type Ids = Spanned<Vec<Spanned<String>>>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SectionText {
    title: Spanned<String>,
    #[serde(default)]
    about: String,
    lessons: Ids,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SuggestionText {
    topic: Option<Spanned<String>>,
    lesson: Option<Spanned<String>>,
    path: Option<Spanned<String>>,
    link: Option<Spanned<String>>,
    title: Option<String>,
    #[serde(default)]
    about: String,
}

/// Looks up what each path refers to, and returns the paths and their errors. An error has its position in the file.
/// `is_broken` is true for the id of a lesson whose own errors have been reported.
pub(in crate::lesson) fn resolve(
    texts: &[PathText],
    course: &[Listed],
    is_broken: impl Fn(&str) -> bool,
) -> (Vec<LearningPath>, Vec<(usize, String)>) {
    let mut reader = PathParser { texts, course, is_broken: &is_broken, errors: Vec::new() };
    let paths = (0..texts.len()).map(|at| reader.path(&texts[at], &texts[..at])).collect();
    (paths, reader.errors)
}

/// What the paths can refer to, and the errors so far.
struct PathParser<'a> {
    texts: &'a [PathText],
    course: &'a [Listed],
    is_broken: &'a dyn Fn(&str) -> bool,
    errors: Vec<(usize, String)>,
}

impl<'a> PathParser<'a> {
    fn complain<T>(&mut self, value: &Spanned<T>, message: impl Into<String>) {
        self.errors.push((value.span().start, message.into()));
    }

    fn path(&mut self, text: &PathText, earlier: &[PathText]) -> LearningPath {
        let id = text.id.get_ref();
        let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        if id.is_empty() || !id.chars().all(is_plain) {
            let message =
                "a path's id must consist of lowercase letters, digits and hyphens, such as week-1";
            self.complain(&text.id, message);
        } else if earlier.iter().any(|path| path.id.get_ref() == id) {
            self.complain(&text.id, format!("another path already has the id \"{id}\""));
        }
        let (title, lessons) = (self.title(&text.title, "path"), self.lessons(text));
        for name in text.skipped.iter().filter_map(|it| it.get_ref().lesson.as_ref()) {
            if lessons.iter().any(|lesson| lesson.id == *name.get_ref()) {
                let message = format!(
                    "the path \"{id}\" includes the lesson \"{name}\", so remove it from `skipped`"
                );
                self.complain(name, message);
            }
        }
        let guide = Guide {
            follows: text.follows.clone(),
            notes: text.notes.clone(),
            sections: text.section.iter().filter_map(|it| self.section(it)).collect(),
            outcomes: text.outcomes.clone(),
            practice: text.practice.iter().filter_map(|it| self.suggestion(it, id)).collect(),
            skipped: text.skipped.iter().filter_map(|it| self.suggestion(it, id)).collect(),
            next: text.next.iter().filter_map(|it| self.suggestion(it, id)).collect(),
        };
        LearningPath { id: id.clone(), title, about: text.about.clone(), lessons, guide }
    }

    fn title(&mut self, title: &Spanned<String>, owner: &str) -> String {
        if title.get_ref().trim().is_empty() {
            self.complain(title, format!("a {owner}'s title cannot be empty"));
        }
        title.get_ref().clone()
    }

    /// The path's own lessons, followed by those of its sections.
    fn lessons(&mut self, text: &PathText) -> Vec<Listed> {
        let id = text.id.get_ref();
        if text.section.is_empty() && text.lessons.iter().all(|it| it.get_ref().is_empty()) {
            let at = text.lessons.as_ref().map_or(text.id.span(), Spanned::span).start;
            self.errors
                .push((at, format!("the path \"{id}\" has no lessons: list their ids in order")));
        }
        let lists = text.lessons.iter().chain(text.section.iter().map(|it| &it.lessons));
        let mut lessons = Vec::new();
        for name in lists.flat_map(Spanned::get_ref) {
            match self.lesson(name, id) {
                Some(lesson) if lessons.contains(lesson) => {
                    let message = format!("the path \"{id}\" lists the lesson \"{name}\" twice");
                    self.complain(name, message);
                }
                found => lessons.extend(found.cloned()),
            }
        }
        lessons
    }

    fn lesson(&mut self, name: &Spanned<String>, path: &str) -> Option<&'a Listed> {
        let found = self.course.iter().find(|lesson| lesson.id == *name.get_ref());
        if found.is_none() && !(self.is_broken)(name.get_ref()) {
            let meant = did_you_mean(name.get_ref(), self.course.iter().map(|lesson| &lesson.id));
            self.complain(name, format!("unknown lesson \"{name}\" in the path \"{path}\"{meant}"));
        }
        found
    }

    fn section(&mut self, text: &SectionText) -> Option<Section> {
        let title = self.title(&text.title, "section");
        let Some(first) = text.lessons.get_ref().first() else {
            let message =
                format!("the section \"{title}\" has no lessons: list their ids in order");
            self.complain(&text.lessons, message);
            return None;
        };
        Some(Section { title, about: text.about.clone(), first: first.get_ref().clone() })
    }

    fn suggestion(&mut self, text: &Spanned<SuggestionText>, id: &str) -> Option<Suggestion> {
        let SuggestionText { topic, lesson, path, link, title, about } = text.get_ref();
        let (target, usual) = match (topic, lesson, path, link) {
            (Some(name), None, None, None) => self.topic(name)?,
            (None, Some(name), None, None) => {
                self.lesson(name, id).map(|it| (Target::Lesson(it.id.clone()), &*it.title))?
            }
            (None, None, Some(name), None) => self.other_path(name)?,
            (None, None, None, Some(address)) => (self.link(address)?, ""),
            _ => {
                let message =
                    "this entry must have exactly one of `topic`, `lesson`, `path` and `link`";
                self.complain(text, message);
                return None;
            }
        };
        let title = title.as_deref().unwrap_or(usual).to_string();
        if title.trim().is_empty() {
            self.complain(text, "this entry needs a `title`, which is the text of its link");
        }
        Some(Suggestion { target, title, about: about.clone() })
    }

    fn topic(&mut self, name: &Spanned<String>) -> Option<(Target, &'a str)> {
        let found = TOPICS.into_iter().find(|(id, ..)| id == name.get_ref());
        if found.is_none() {
            self.complain(name, unknown("practice topic", name.get_ref(), &TOPICS.map(|it| it.0)));
        }
        found.map(|(id, _, title)| (Target::Link(format!("#/practice/{id}")), title))
    }

    fn other_path(&mut self, name: &Spanned<String>) -> Option<(Target, &'a str)> {
        let found = self.texts.iter().find(|path| path.id.get_ref() == name.get_ref());
        if found.is_none() {
            let ids = Vec::from_iter(self.texts.iter().map(|path| path.id.get_ref()));
            self.complain(name, unknown("path", name.get_ref(), &ids));
        }
        found.map(|path| (Target::Path(name.get_ref().clone()), &**path.title.get_ref()))
    }

    fn link(&mut self, link: &Spanned<String>) -> Option<Target> {
        let address = link.get_ref();
        if !Target::is_allowed(address) {
            let message = format!("the link \"{address}\" must start with #/ or https://");
            self.complain(link, message);
        } else if address.starts_with('#') && Route::parse(address).problem().is_some() {
            let message = format!(
                "there is no page at \"{address}\": open the page, and copy its address from the #"
            );
            self.complain(link, message);
        } else {
            return Some(Target::Link(address.clone()));
        }
        None
    }
}
