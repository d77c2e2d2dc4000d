//! The lesson parts that a reader has completed in one course. `record` has those of all courses.

pub mod last_part;
pub mod onward;
pub mod record;

use super::course::Listed;
use crate::text::is_invisible;
use std::fmt;
use std::str::FromStr;

/// The completed parts of each lesson. It is displayed as a code such as `1~quorums.1.3~flp.2`, which an embedded lesson
/// reports to its host.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Each lesson with its completed parts, zero-based and sorted. Lessons that this page does not know are kept.
    lessons: Vec<(String, Vec<usize>)>,
}

/// The version of the code.
const VERSION: &str = "1";

/// The maximum length of a code, which is enough for dozens of courses.
const CODE_MAX: usize = 100_000;

const WRONG: &str = "This is not a valid progress code. A code looks like 2~quorums.1.2~flp.1";

impl Progress {
    /// True if the zero-based part is completed.
    pub fn has(&self, lesson: &str, part: usize) -> bool {
        self.parts(lesson).contains(&part)
    }

    /// The number of completed parts of a lesson.
    pub fn count(&self, lesson: &str) -> usize {
        self.parts(lesson).len()
    }

    /// The number of completed parts among those that a lesson has. A code may name others.
    pub fn completed(&self, lesson: &Listed) -> usize {
        self.parts(&lesson.id).partition_point(|part| *part < lesson.parts)
    }

    /// True if all parts of a lesson are completed.
    pub fn has_completed(&self, lesson: &Listed) -> bool {
        self.completed(lesson) == lesson.parts
    }

    /// The lessons, in the order in which the reader completed a first part of them.
    fn begun(&self) -> impl DoubleEndedIterator<Item = &str> {
        self.lessons.iter().map(|(lesson, _)| lesson.as_str())
    }

    /// Marks a part as completed, and returns true if it was not completed before.
    pub fn add(&mut self, lesson: &str, part: usize) -> bool {
        let Err(index) = self.parts(lesson).binary_search(&part) else { return false };
        match self.lessons.iter_mut().find(|(known, _)| known == lesson) {
            Some((_, parts)) => parts.insert(index, part),
            None => self.lessons.push((lesson.to_string(), vec![part])),
        }
        true
    }

    /// Merges in the progress from another browser.
    pub fn merge(&mut self, other: &Progress) {
        for (lesson, parts) in &other.lessons {
            for part in parts {
                self.add(lesson, *part);
            }
        }
    }

    fn parts(&self, lesson: &str) -> &[usize] {
        self.lessons.iter().find(|(known, _)| known == lesson).map_or(&[], |(_, parts)| parts)
    }

    /// Writes a piece such as `~flp.1.2` for each lesson, with a prefix before its id.
    fn write_pieces(&self, f: &mut fmt::Formatter<'_>, prefix: &str) -> fmt::Result {
        for (lesson, parts) in &self.lessons {
            write!(f, "~{prefix}{lesson}")?;
            parts.iter().try_for_each(|part| write!(f, ".{}", part + 1))?;
        }
        Ok(())
    }

    /// Adds the parts of a piece such as `flp.1.2`.
    fn add_piece(&mut self, piece: &str) -> Result<(), &'static str> {
        let mut words = piece.split('.');
        let lesson = words.next().unwrap_or_default();
        let is_name = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        if lesson.is_empty() || !lesson.chars().all(is_name) {
            return Err(WRONG);
        }

        for word in words {
            let part = word.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
            self.add(lesson, part.ok_or(WRONG)?);
        }
        Ok(())
    }
}

/// The pieces of a code, if it has this version.
fn pieces<'c>(
    code: &'c str,
    version: &str,
) -> Result<impl Iterator<Item = &'c str> + use<'c>, &'static str> {
    let code = code.trim_matches(|c: char| c.is_whitespace() || is_invisible(c));
    let mut pieces = code.split('~');
    if code.len() > CODE_MAX || pieces.next() != Some(version) {
        return Err(WRONG);
    }
    Ok(pieces)
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(VERSION)?;
        self.write_pieces(f, "")
    }
}

impl FromStr for Progress {
    /// The error in the code.
    type Err = &'static str;

    fn from_str(code: &str) -> Result<Progress, &'static str> {
        let mut progress = Progress::default();
        pieces(code, VERSION)?.try_for_each(|piece| progress.add_piece(piece))?;
        Ok(progress)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_says_what_was_done() {
        let mut progress = Progress::default();
        assert!(progress.add("quorums", 0) && progress.add("quorums", 2) && progress.add("flp", 1));
        assert!(!progress.add("flp", 1), "it was done already");
        let code = progress.to_string();
        assert_eq!(code, "1~quorums.1.3~flp.2");
        assert_eq!(code.parse(), Ok(progress.clone()));
        assert!(progress.has("quorums", 2) && !progress.has("quorums", 1));
        let mut other: Progress = "1~quorums.2~unknown-here.7".parse().unwrap();
        other.merge(&progress);
        assert_eq!((other.count("quorums"), other.count("unknown-here")), (3, 1));
    }

    #[test]
    fn every_part_of_a_long_lesson_counts() {
        let mut progress = Progress::default();
        assert!((0..100).rev().all(|part| progress.add("long", part)));
        let read: Progress = progress.to_string().parse().unwrap();
        assert_eq!((read.count("long"), read.has("long", 99)), (100, true));
    }

    #[test]
    fn a_part_that_a_lesson_lacks_does_not_count() {
        let flp = crate::lesson::course::lessons().find(|lesson| lesson.id == "flp").unwrap();
        let progress: Progress = "1~flp.2.21.22.23.24.25.26.27.28.29".parse().unwrap();
        assert_eq!(progress.completed(&flp.listed("")), 1);
        assert!(!progress.has_completed(&flp.listed("")));
    }

    #[test]
    fn what_is_no_code_is_refused() {
        for code in ["", "2~quorums.1", "1~", "1~Quorums.1", "1~quorums.0", "1~a.b", "x"] {
            assert!(code.parse::<Progress>().is_err(), "{code}");
        }
        assert_eq!("1".parse(), Ok(Progress::default()));
    }
}
