//! The quizzes that a teacher has printed. Each quiz has a seed of its own, so this list is how a later visit prints its keys.

use crate::web::storage::Storage;
use quorarium_core::link::Query;

/// The entry with the list. Its first line is the version, and each further one is a date, a space and a quiz's parameters.
const QUIZZES: &str = "quorarium-quizzes";
const VERSION: &str = "1";

/// Earlier releases stored one seed for all quizzes, and repeated it in the second entry if each group was to have a problem.
const ONLY_SEED: &str = "quorarium-worksheet-seed";
const ONLY_SEED_WITH_GROUPS: &str = "quorarium-worksheet-each-group";

#[derive(Clone, Debug, PartialEq)]
pub struct Quiz {
    /// The day on which it was printed, as `2027-01-08`. It is empty for the seed of an earlier release, whose topics are unknown.
    pub date: String,
    /// Its topics, count and seed, as an address has them.
    pub parameters: Query,
}

/// The printed quizzes, newest first.
pub fn load(storage: &dyn Storage) -> Vec<Quiz> {
    let mut quizzes = listed(storage);

    let seed = storage.read(ONLY_SEED);
    if !seed.is_empty() {
        let mut parameters = Query::default();
        parameters.push("seed", &seed);
        if storage.read(ONLY_SEED_WITH_GROUPS) == seed {
            parameters.push("each-group", "on");
        }
        quizzes.push(Quiz { date: String::new(), parameters });
    }
    quizzes
}

/// Adds a quiz, unless it is being printed again.
pub fn add(storage: &dyn Storage, quiz: Quiz) {
    // Another tab may have added to the list.
    let earlier = listed(storage);
    if earlier.iter().all(|it| it.parameters != quiz.parameters) {
        let lines =
            [quiz].into_iter().chain(earlier).map(|it| format!("\n{} {}", it.date, it.parameters));
        storage.write(QUIZZES, &format!("{VERSION}{}", String::from_iter(lines)));
    }
}

fn listed(storage: &dyn Storage) -> Vec<Quiz> {
    let text = storage.read(QUIZZES);
    let lines = text.strip_prefix(VERSION).unwrap_or_default().lines();
    let quiz =
        |(date, query): (&str, &str)| Quiz { date: date.into(), parameters: Query::parse(query) };
    lines.filter_map(|line| line.split_once(' ')).map(quiz).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::web::storage::Memory;

    #[test]
    fn a_list_of_format_1_opens_above_the_seed_of_an_earlier_release() {
        let storage = Memory::of_release("3de75edd");
        storage.write(QUIZZES, include_str!("../../../tests/data/frozen/quizzes-format1.txt"));
        for query in ["topics=zab&seed=7", "topics=raft&count=6&seed=5003264045"] {
            add(&storage, Quiz { date: "2027-02-01".into(), parameters: Query::parse(query) });
        }

        let lines = load(&storage).into_iter().map(|it| format!("{} {}", it.date, it.parameters));
        assert_eq!(
            Vec::from_iter(lines),
            [
                "2027-02-01 topics=zab&seed=7",
                "2027-01-08 topics=raft&count=6&seed=5003264045",
                " seed=269080352&each-group=on"
            ]
        );
    }
}
