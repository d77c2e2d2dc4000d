//! A count or a limit in the manual that repeats the code has the same value as the code.

use super::reading::{passage, read, unwrapped};
use quorarium_core::lesson::course::lessons;
use quorarium_core::scenario::presets::LECTURE_CARDS;
use quorarium_core::tools::exercise::catalog::{EXERCISE_LESSONS, find_exercise_lesson};
use quorarium_core::tools::practice::topics::TOPICS;

const WORDS: &str = "zero one two three four five six seven eight nine ten eleven twelve";

const UNITS: [(usize, &str); 4] =
    [(1_000_000, "million"), (1_000_000, "MB"), (1 << 20, "MB"), (1 << 10, "KB")];

fn with_commas(number: usize) -> String {
    match number {
        0..1000 => number.to_string(),
        _ => format!("{},{:03}", with_commas(number / 1000), number % 1000),
    }
}

/// True if a text has the phrase, with some spelling of the number in place of `{}`.
fn says(text: &str, phrase: &str, number: usize) -> bool {
    let units = UNITS.iter().filter(|(size, _)| number.is_multiple_of(*size));
    let mut spellings =
        Vec::from_iter(units.map(|(size, unit)| format!("{} {unit}", number / size)));
    spellings.push(with_commas(number));
    spellings.extend(WORDS.split(' ').nth(number).map(String::from));

    // The space keeps "9 lessons" from matching "59 lessons".
    spellings.iter().any(|it| text.contains(&format!(" {}", phrase.replace("{}", it))))
}

#[track_caller]
fn assert_says(page: &str, phrase: &str, number: usize) {
    assert!(says(&unwrapped(page), phrase, number), "{page} should say {phrase:?} with {number}");
}

/// The value of a constant that is a number, a product or a shift.
fn constant(path: &str, name: &str) -> usize {
    let definition = passage(path, &format!("const {name}:"), ";").replace(['_', '"'], "");
    let (_, value) = definition.split_once(" = ").expect(name);
    let (factors, shift) = value.split_once(" << ").unwrap_or((value, "0"));

    let number = |text: &str| text.parse::<usize>().expect(name);
    factors.split(" * ").map(number).product::<usize>() << number(shift)
}

#[test]
fn the_counts_are_those_of_the_content() {
    assert_says("README.md", "Take {} lessons", lessons().count());
    for page in ["README.md", "docs/practice.md"] {
        assert_says(page, "on {} topics", TOPICS.len());
    }
    for page in ["README.md", "docs/teaching.md"] {
        assert_says(page, "{} lectures", LECTURE_CARDS.len());
    }
    for card in LECTURE_CARDS {
        assert_says("docs/teaching.md", "{} questions for the room", card.questions);
    }

    let errors = read("content/errors.toml").lines().filter(|line| line.starts_with("[[")).count();
    assert_says("docs/lab.md", "{} common error messages", errors);

    let parts = |id| find_exercise_lesson(id).unwrap().parts.len();
    assert_says("README.md", "{} planted bugs", parts("fix-raft"));
    assert_says("docs/lessons.md", "has {} examples", parts("fix-raft"));
    assert_says("docs/write.md", "has {} Raft nodes", parts("fix-raft"));
    assert_says("docs/write.md", "in {} parts", parts("write-raft"));
    assert_says("docs/write.md", "{} sets of exercises", EXERCISE_LESSONS.len());
}

#[test]
fn the_limits_and_versions_are_those_of_the_code() {
    let pages: toml::Table = read("tests/data/manual-numbers.toml").parse().unwrap();

    for (page, phrases) in &pages {
        for (phrase, source) in phrases.as_table().unwrap() {
            let (path, name) = source.as_str().unwrap().split_once(' ').expect(phrase);
            assert_says(page, phrase, constant(path, name));
        }
    }
}

#[test]
fn a_wrong_number_is_found() {
    let text = "It has 59 lessons of 64 KB each.";
    assert_eq!([59, 9, 5].map(|it| says(text, "{} lessons", it)), [true, false, false]);
    assert_eq!(
        [64 << 10, 64, 64 << 20].map(|it| says(text, "of {} each", it)),
        [true, false, false]
    );
}
