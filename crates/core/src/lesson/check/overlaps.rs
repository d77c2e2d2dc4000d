//! Counts how often a reader would be right by picking the choice that shares the most words with the others.
//!
//! An author who makes each wrong choice by changing one detail of the right one leaves this cue.

use super::Answer;
use super::verdicts::{WHOLE, beats_chance};
use crate::lesson::prose::plain;
use crate::lesson::{Block, Lesson};
use std::collections::BTreeSet;

/// Similarities are whole numbers of this fraction, so that ties are exact.
const SCALE: usize = 720_720;

/// How well that guess does on some questions.
#[derive(Clone, Debug, Default)]
pub struct Overlaps {
    /// The number of choices of each question.
    sizes: Vec<usize>,
    /// The expected number of right guesses, in parts of [`WHOLE`], because ties are broken at random.
    score: usize,
    won: Vec<String>,
}

impl Overlaps {
    /// Counts the questions of a lesson, given the answers that its check has found.
    pub fn add(&mut self, lesson: &Lesson, answers: &[Answer]) {
        let blocks = lesson.parts.iter().flat_map(|part| &part.blocks);
        let questions = blocks.filter_map(|block| match block {
            Block::Predict(question) => Some(question),
            _ => None,
        });

        for (question, answer) in questions.zip(answers) {
            let choices = Vec::from_iter(question.choices.iter().map(|choice| plain(&choice.says)));
            let guesses = most_similar(&choices);
            self.sizes.push(choices.len());
            if guesses.contains(&answer.place) {
                self.score += WHOLE / guesses.len();
            }
            self.won.extend((guesses == [answer.place]).then(|| answer.ask.clone()));
        }
    }

    /// How often the guess is right, in percent.
    pub fn percent(&self) -> usize {
        let all = WHOLE * self.sizes.len().max(1);
        (100 * self.score + all / 2) / all
    }

    /// The questions in which the guess singles out the right answer.
    pub fn won(&self) -> &[String] {
        &self.won
    }

    /// True if the guess does better than luck explains.
    pub fn beats_chance(&self) -> bool {
        beats_chance(&self.sizes, self.score)
    }
}

/// The positions of the choices with the highest sum of Jaccard similarities to the others.
fn most_similar(choices: &[String]) -> Vec<usize> {
    let sets = Vec::from_iter(choices.iter().map(|choice| words(choice)));
    let similarity = |one: usize, other: usize| {
        let shared = sets[one].intersection(&sets[other]).count();
        SCALE * shared / sets[one].union(&sets[other]).count().max(1)
    };
    let sum = |one: usize| -> usize {
        (0..sets.len()).filter(|other| *other != one).map(|other| similarity(one, other)).sum()
    };

    let highest = (0..sets.len()).map(sum).max();
    (0..sets.len()).filter(|position| Some(sum(*position)) == highest).collect()
}

fn words(choice: &str) -> BTreeSet<String> {
    let words = choice.split(|letter: char| !letter.is_alphanumeric());
    words.filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_choice_that_the_others_vary_is_the_most_similar() {
        let guess = |choices: [&str; 3]| most_similar(&choices.map(String::from));
        assert_eq!(guess(["Leader in term 1", "Follower in term 1", "follower in term 2."]), [1]);
        assert_eq!(guess(["A wins", "B wins", "C wins"]), [0, 1, 2]);
        assert_eq!(guess(["A wins", "?", "C wins"]), [0, 2]);
    }
}
