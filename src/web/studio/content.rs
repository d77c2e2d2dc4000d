//! The content that the studio offers, in two levels: sections, and the items of each section.

use crate::web::embed::spec::Spec;
use quorarium_core::catalog::{entries, find_protocol};
use quorarium_core::lesson::course::COURSE;
use quorarium_core::link::Kind;
use quorarium_core::scenario::presets::{self, Preset};
use quorarium_core::session::Session;
use quorarium_core::session::running::multi_raft;
use quorarium_core::tools::compare::COMPARISONS;
use quorarium_core::tools::exercise::catalog::EXERCISE_LESSONS;
use quorarium_core::tools::experiment::TITLES;
use quorarium_core::tools::find_bug::listed_rules;
use quorarium_core::tools::practice::topics::TOPICS;
use quorarium_engine::translation::{lookup, msg, tr};

const ADVERSARY: &str = "find/adversary";

/// The sections after the labs, each with the beginning of its addresses.
const PAGES: [(&str, &str); 8] = [
    ("learn", msg!("Lessons")),
    ("multi-raft", msg!("Multi-Raft")),
    ("compare", msg!("Comparisons")),
    ("speed", msg!("Experiments")),
    ("find", msg!("Counterexamples")),
    (ADVERSARY, msg!("The adversary")),
    ("practice", msg!("Practice problems")),
    ("write", msg!("Write a node")),
];

/// One thing to embed.
pub struct Item {
    /// The heading that it is listed under, which may be empty.
    pub group: &'static str,
    /// The part of its address after `#/embed/`.
    pub address: String,
    pub title: String,
}

/// The name and the title of each section.
pub fn sections() -> impl Iterator<Item = (&'static str, &'static str)> {
    let labs = entries().map(|entry| (entry.name, entry.title));
    labs.chain(PAGES).map(|(name, title)| (name, lookup(title)))
}

/// The name of the section that a choice belongs to.
pub fn section_of(spec: &Spec) -> &str {
    match spec.kind() {
        Kind::Adversary => ADVERSARY,
        _ => spec.name.split('/').next().unwrap_or_default(),
    }
}

/// The items of a section.
pub fn items(section: &str) -> Vec<Item> {
    let mut all = Vec::new();
    let mut add = |group, address: String, title: &str| {
        all.push(Item { group: lookup(group), address, title: lookup(title).to_string() })
    };
    let named = |name: &str| format!("{section}/{name}");
    match Kind::of(section) {
        Kind::Lab => {
            add("", section.to_string(), tr!("New cluster"));
            presets::of(section).for_each(|it| add("", named(it.name), title(it)));
            let lectures = presets::LECTURE_CARDS.iter().filter(|it| it.protocol == section);
            lectures.for_each(|it| add("", named(it.name), it.title));
        }
        Kind::Lesson => {
            for (group, lesson) in
                COURSE.iter().flat_map(|it| it.lessons.iter().map(|lesson| (it.title, lesson)))
            {
                for part in 1..=lesson.parts {
                    let title = tr!("{title}, part {part}", title = lookup(lesson.title), part);
                    add(group, format!("learn/{}/{part}", lesson.id), &title);
                }
            }
        }
        Kind::MultiRaft => {
            multi_raft::presets::PRESETS.iter().for_each(|it| add("", named(it.name), title(it)))
        }
        Kind::Comparison => COMPARISONS.iter().for_each(|it| add("", named(it.name), it.asks().0)),
        Kind::Experiment => TITLES.iter().for_each(|(name, title)| add("", named(name), title)),
        Kind::Counterexample => {
            for (protocol, row) in listed_rules() {
                let address = format!("find/{protocol}?rule={}&guess={}", row.rule, row.position);
                add(find_protocol(protocol).map_or("", |it| it.title), address, row.title);
            }
        }
        // The chart is empty at the first step, so the item starts after ten proposals.
        Kind::Adversary => add("", format!("{ADVERSARY}?k=120"), tr!("Dueling proposers")),
        Kind::Practice => {
            for (id, group, title) in TOPICS {
                add(group.title(), format!("practice/{id}?seed=1"), title);
            }
        }
        Kind::Exercise => {
            for lesson in EXERCISE_LESSONS {
                for (part, title) in (1..).zip(lesson.parts) {
                    add(lesson.title, format!("write/{}/{part}", lesson.id), title);
                }
            }
        }
    }
    all
}

fn title(preset: &Preset) -> &'static str {
    preset
        .current_text()
        .lines()
        .find_map(|line| line.strip_prefix("title "))
        .unwrap_or(preset.name)
}

/// The step that the fallback image of a story shows if no stop is chosen, or `None` for a run without stops. The first stop is
/// usually an idle cluster and the last one gives the ending away, so this is the middle one.
pub fn telling_step(session: &Session) -> Option<u64> {
    let stops = session.stops();
    let middle = stops.get(stops.len() / 2)?.step;
    Some(if middle > 0 { middle } else { session.last_step() })
}

impl Item {
    /// True if a choice shows this item, regardless of its step and view.
    pub(crate) fn is_shown_by(&self, spec: &Spec) -> bool {
        let mut own = spec.clone();
        own.choose(&self.address);
        let sources = ["s", "scenario", "file", "rule", "moves"];
        own.name == spec.name && sources.iter().all(|key| own.parameter(key) == spec.parameter(key))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorarium_core::session::opening::open::open_scenario;
    use quorarium_core::tools::find_bug::Case;

    #[test]
    fn every_item_selects_itself_and_nothing_else() {
        let mut spec = Spec::parse("", "").0;
        for (section, _) in sections() {
            let all = items(section);
            assert!(!all.is_empty(), "{section}");
            for item in &all {
                spec.choose(&item.address);
                assert_eq!((section_of(&spec), spec.kind()), (section, Kind::of(section)));
                assert_eq!(
                    all.iter().filter(|it| it.is_shown_by(&spec)).count(),
                    1,
                    "{}",
                    item.address
                );
                assert!(!item.title.is_empty(), "{}", item.address);
                assert_eq!(
                    item.group.is_empty(),
                    !["learn", "find", "practice", "write"].contains(&section)
                );
            }
        }
        let (shared, _) = Spec::parse("compare/lost-leader", "s=1abc");
        assert!(!items("compare").iter().any(|it| it.is_shown_by(&shared)));
    }

    #[test]
    fn the_image_of_a_story_shows_its_middle_stop() {
        let step = |text: &str| {
            telling_step(&open_scenario(&format!("cluster raft 3\n{text}")).unwrap().session)
        };
        assert_eq!(step("note a\nstep 4\nnote b\nstep 5\nnote c\n"), Some(4));
        assert_eq!(step("note a\nstep 7\n"), Some(7));
        assert_eq!(step("step 7\n"), None);
    }

    #[test]
    fn every_counterexample_opens_with_the_right_guess() {
        for (protocol, row) in listed_rules() {
            let protocol = find_protocol(protocol).and_then(|it| it.protocol()).unwrap();
            let case = Case::named(protocol, row.rule).unwrap();
            assert_eq!(case.guesses().get(row.position), Some(&case.description()), "{}", row.rule);
        }
    }
}
