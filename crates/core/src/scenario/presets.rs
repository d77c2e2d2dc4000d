//! The built-in scenarios, which `build.rs` lists. Each is checked by its own expectations.
//!
//! What a lab starts with knows only their [`names`], and fetches the [`file()`] of the one that it opens: the texts of all would
//! be a twenty-fifth of its download.

mod lectures;

use crate::assets::live::current_text;
use crate::scenario::parse::parse_statement;
use quorarium_engine::sim::history::AnnotationKind;

pub use lectures::{LECTURE_CARDS, LECTURES, LectureCard};

/// A scenario with a name, as links and the page's list of presets open it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Preset {
    /// The protocol that it runs on.
    pub protocol: &'static str,
    /// Its name in links, which is that of its file.
    pub name: &'static str,
    /// The whole scenario.
    pub text: &'static str,
}

/// The listed scenarios of all labs, in the order of the indexes in `content/scenarios/`.
pub static PRESETS: &[Preset] = include!(concat!(env!("OUT_DIR"), "/lists/presets.rs"));

/// The protocol, the English heading and the scenarios of each topic.
pub static TOPICS: &[(&str, &str, &[&str])] =
    include!(concat!(env!("OUT_DIR"), "/lists/scenario_topics.rs"));

/// The scenarios that newer ones have replaced. No list offers them, but their names still open the same runs.
pub static UNLISTED: &[Preset] = include!(concat!(env!("OUT_DIR"), "/lists/unlisted.rs"));

static NAMES: [(&str, &str); PRESETS.len()] = without_texts(PRESETS);
static UNLISTED_NAMES: [(&str, &str); UNLISTED.len()] = without_texts(UNLISTED);
static LECTURE_NAMES: [(&str, &str); LECTURES.len()] = without_texts(LECTURES);

/// The protocol and the name of each scenario.
const fn without_texts<const N: usize>(presets: &[Preset]) -> [(&'static str, &'static str); N] {
    let (mut names, mut index) = ([("", ""); N], 0);
    while index < N {
        names[index] = (presets[index].protocol, presets[index].name);
        index += 1;
    }
    names
}

/// True if a scenario has this name, whether it is listed or not.
pub fn exists(protocol: &str, name: &str) -> bool {
    let lists: [&[_]; 3] = [&NAMES, &UNLISTED_NAMES, &LECTURE_NAMES];
    lists.iter().any(|list| list.contains(&(protocol, name)))
}

/// Every scenario of the labs, including the unlisted ones and the lectures.
pub fn all() -> impl Iterator<Item = &'static Preset> {
    PRESETS.iter().chain(UNLISTED).chain(LECTURES)
}

/// The names of a protocol's scenarios.
pub fn names(protocol: &str) -> impl Iterator<Item = &'static str> {
    NAMES.iter().filter(move |it| it.0 == protocol).map(|it| it.1)
}

/// The path of a scenario's file, relative to the page.
pub fn file(protocol: &str, name: &str) -> String {
    format!("scenarios/{protocol}.{name}.scenario")
}

/// The scenario of this protocol with this name.
pub fn named(protocol: &str, name: &str) -> Option<&'static Preset> {
    all().find(|it| it.protocol == protocol && it.name == name)
}

/// The scenarios of a protocol.
pub fn of(protocol: &str) -> impl Iterator<Item = &'static Preset> {
    PRESETS.iter().filter(move |preset| preset.protocol == protocol)
}

impl Preset {
    /// A few words on what happens in it: its `title`.
    pub fn title(&self) -> String {
        self.first(AnnotationKind::Title)
    }

    /// A sentence or two on what it shows: its first `note`.
    pub fn about(&self) -> String {
        self.first(AnnotationKind::Note)
    }

    /// The text, with any edits that the development server has seen.
    pub fn current_text(&self) -> &'static str {
        let Preset { protocol, name, text } = self;
        current_text(text, || format!("content/scenarios/{protocol}/{name}.scenario"))
    }

    fn first(&self, kind: AnnotationKind) -> String {
        let mut statements =
            self.current_text().lines().filter_map(|line| parse_statement(line).ok());
        statements.find_map(|it| it.annotation(kind).map(str::to_string)).unwrap_or_default()
    }
}
