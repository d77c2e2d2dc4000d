//! The ten planted bugs, which are the exercises of `content/exercises/fix-raft.md`.

use quorarium::exercise::catalog::FILES;
use quorarium::lesson::Exercise;
use quorarium::lesson::collection::{File, assemble};

/// The title of the only bug that violates liveness rather than safety.
pub const LIVENESS: &str = "Raft: a majority that elects no leader";

/// Each exercise with its title.
pub fn bugs() -> Vec<(String, Exercise)> {
    let file =
        |(path, text): &(&str, &str)| File { path: path.to_string(), text: text.to_string() };
    let lessons = assemble(&FILES.iter().map(file).collect::<Vec<_>>()).lessons;
    let (_, source) = lessons.into_iter().find(|(_, it)| it.lesson.id == "fix-raft").unwrap();
    let parts = source.lesson.parts.iter();
    let bugs: Vec<_> = parts.map(|it| (it.title.clone(), it.exercise().unwrap().clone())).collect();
    assert_eq!(bugs.len(), 10);
    bugs
}
