//! Keeps a compiled lesson small when its exercises share most of their code and tests.
//!
//! In every exercise but the first, each long text is stored as its difference from a text of the previous exercise:
//! `PREFIX SUFFIX middle`, where the two numbers count the bytes that both texts begin and end with.

use crate::lesson::exercise::Exercise;
use crate::lesson::{Block, Lesson};

/// A few bytes can stand for a long text, so a damaged or hostile file could otherwise fill the memory.
const UNPACKED_BYTES_MAX: usize = 32 << 20;

pub fn pack(lesson: &mut Lesson) {
    let mut exercises = exercises(lesson);
    // The last exercise comes first, so that the one before it is still whole.
    while let (Some(last), Some(previous)) = (exercises.pop(), exercises.last()) {
        for (text, base) in texts_and_bases(last, previous) {
            *text = difference(text, base);
        }
    }
}

/// Returns `None` if the lesson is damaged.
pub fn unpack(lesson: &mut Lesson) -> Option<()> {
    let (mut previous, mut room) = (None, UNPACKED_BYTES_MAX);
    for exercise in exercises(lesson) {
        if let Some(previous) = previous {
            for (text, base) in texts_and_bases(exercise, previous) {
                *text = restored(text, base)?;
                room = room.checked_sub(text.len())?;
            }
        }
        previous = Some(&*exercise);
    }
    Some(())
}

fn exercises(lesson: &mut Lesson) -> Vec<&mut Exercise> {
    let blocks = lesson.parts.iter_mut().flat_map(|part| &mut part.blocks);
    let found = blocks.filter_map(|block| match block {
        Block::Exercise(exercise) => Some(&mut **exercise),
        _ => None,
    });
    found.collect()
}

fn texts_and_bases<'a>(
    exercise: &'a mut Exercise,
    previous: &'a Exercise,
) -> impl Iterator<Item = (&'a mut String, &'a String)> {
    let Exercise { starter, solution, plan, .. } = exercise;
    [(starter, &previous.solution), (solution, &previous.solution)]
        .into_iter()
        .chain(plan.rules.iter_mut().zip(&previous.plan.rules))
        .chain(plan.stories.iter_mut().zip(&previous.plan.stories))
}

fn difference(text: &str, base: &str) -> String {
    fn shared(pairs: impl Iterator<Item = (char, char)>) -> usize {
        pairs.take_while(|(one, other)| one == other).map(|(one, _)| one.len_utf8()).sum()
    }
    let prefix = shared(text.chars().zip(base.chars()));
    let (text, base) = (&text[prefix..], &base[prefix..]);
    let suffix = shared(text.chars().rev().zip(base.chars().rev()));
    format!("{prefix} {suffix} {}", &text[..text.len() - suffix])
}

fn restored(difference: &str, base: &str) -> Option<String> {
    let (prefix, rest) = difference.split_once(' ')?;
    let (suffix, middle) = rest.split_once(' ')?;
    let end = base.len().checked_sub(suffix.parse().ok()?)?;
    Some([base.get(..prefix.parse().ok()?)?, middle, base.get(end..)?].concat())
}
