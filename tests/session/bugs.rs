//! The ten planted bugs, which are the exercises of `content/exercises/fix-raft.md`, and twenty more.

use crate::session::suites::without_search;
use crate::support::sweep;
use quorarium_core::catalog::own_node::NodeCode;
use quorarium_core::lesson::collection::{Collection, File, assemble};
use quorarium_core::lesson::exercise::Exercise;
use quorarium_core::tools::exercise::catalog::FILES;
use quorarium_core::tools::exercise::tester::Tester;

/// The title of the only bug that violates liveness rather than safety.
pub const LIVENESS: &str = "Raft: a majority that elects no leader";

/// All built-in lessons of exercises.
pub fn built_in() -> Collection {
    let file =
        |(path, text): &(&str, &str)| File { path: path.to_string(), text: text.to_string() };
    assemble(&FILES.iter().map(file).collect::<Vec<_>>())
}

/// Each exercise with its title.
pub fn bugs() -> Vec<(String, Exercise)> {
    let lessons = built_in().lessons;
    let (_, source) = lessons.into_iter().find(|(_, it)| it.lesson.id == "fix-raft").unwrap();
    let parts = source.lesson.parts.iter();
    let bugs: Vec<_> = parts.map(|it| (it.title.clone(), it.exercise().unwrap().clone())).collect();
    assert_eq!(bugs.len(), 10);
    bugs
}

#[derive(serde::Deserialize)]
struct Edits {
    bug: Vec<Edit>,
}

#[derive(serde::Deserialize)]
struct Edit {
    name: String,
    old: String,
    new: String,
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn twenty_bugs_that_were_written_without_the_tests_are_caught() {
    let raft = include_str!("../../content/exercises/raft.js");
    let edits: Edits = toml::from_str(include_str!("../data/custom/more-bugs.toml")).unwrap();
    let plan = without_search("crashes");
    assert_eq!(edits.bug.len(), 20);
    for Edit { name, old, .. } in &edits.bug {
        assert_eq!(raft.matches(old).count(), 1, "{name}");
    }
    for Edit { name, old, new } in sweep::sample(4, edits.bug) {
        let code = NodeCode::compile(&raft.replace(&old, &new)).unwrap();
        assert!(Tester::new(&plan, &code, &[], 1).unwrap().finish().failure().is_some(), "{name}");
    }
}
