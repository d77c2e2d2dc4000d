//! Finds the lesson that teaches a lab, a rule, a scenario or a comparison. `content/map.toml` is the source.

use super::course::{CHALLENGES, Challenge, Entry, lessons};
use crate::link::lesson_source::LessonSource;

/// The names of one kind. Each row has the id of a lesson, and the names that it teaches, separated by spaces.
#[derive(Clone, Copy, Debug)]
pub struct Taught(&'static [(&'static str, &'static str)]);

/// The lesson that introduces each lab.
pub static LABS: Taught = Taught(include!(concat!(env!("OUT_DIR"), "/lists/map_labs.rs")));

/// The rules, by their ids.
pub static RULES: Taught = Taught(include!(concat!(env!("OUT_DIR"), "/lists/map_rules.rs")));

/// The scenarios, by names such as `raft/figure-8`.
pub static SCENARIOS: Taught =
    Taught(include!(concat!(env!("OUT_DIR"), "/lists/map_scenarios.rs")));

/// The comparisons, by their names.
pub static COMPARISONS: Taught =
    Taught(include!(concat!(env!("OUT_DIR"), "/lists/map_comparisons.rs")));

/// Each rule that a goal of the course turns off, with the id of the lesson and the number of the part.
pub static GOALS: &[(&str, &str, usize)] =
    include!(concat!(env!("OUT_DIR"), "/lists/map_goals.rs"));

impl Taught {
    /// Each name with the id of its lesson.
    pub fn all(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.0.iter().flat_map(|(lesson, names)| names.split(' ').map(|name| (name, *lesson)))
    }

    /// The lesson that teaches a name.
    pub fn lesson(self, name: &str) -> Option<&'static Entry> {
        let (_, id) = self.all().find(|(taught, _)| *taught == name)?;
        lessons().find(|lesson| lesson.id == id)
    }
}

/// The address of a goal that the reader plays with this rule off. A challenge comes before a goal of the course.
pub fn goal_without(rule: &str) -> Option<String> {
    let challenge = CHALLENGES.iter().find(|challenge| challenge.rule_off == Some(rule));
    challenge.map(Challenge::address).or_else(|| {
        let (_, lesson, part) = GOALS.iter().find(|(off, ..)| *off == rule)?;
        Some(LessonSource::Ours((*lesson).to_string()).address(part - 1))
    })
}
