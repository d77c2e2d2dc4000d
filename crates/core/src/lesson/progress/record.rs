//! A reader's progress in all courses, as the browser stores it and as a code transfers it to another browser.

use super::{Progress, pieces};
use crate::link::percent_encode;
use std::fmt;
use std::str::FromStr;

/// The version of the code. Version 1 is a [`Progress`], and does not say which course a lesson belongs to.
const VERSION: &str = "2";

/// The key of the entries of version 1, which count for every course.
const EVERY_COURSE: &str = "*";

/// The progress in each course. It is displayed as a code such as `2~quorums.1.3~ds101/quorums.2~*/flp.1`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// Each course by its percent-encoded address, which is empty for the built-in one.
    courses: Vec<(String, Progress)>,
}

impl Record {
    /// The progress in the course or the single lesson at this address.
    pub fn of(&self, address: &str) -> Progress {
        let mut progress = Progress::default();
        for wanted in [EVERY_COURSE, &key(address)] {
            let found = self.courses.iter().filter(|(known, _)| known == wanted);
            found.for_each(|(_, own)| progress.merge(own));
        }
        progress
    }

    /// Records the parts that do not count for that course yet.
    pub fn add(&mut self, address: &str, progress: &Progress) {
        let (known, key) = (self.of(address), key(address));
        for (lesson, parts) in &progress.lessons {
            for part in parts.iter().filter(|part| !known.has(lesson, **part)) {
                self.course(&key).add(lesson, *part);
            }
        }
    }

    /// Merges in the record of another tab or another browser.
    pub fn merge(&mut self, other: &Record) {
        other.courses.iter().for_each(|(key, progress)| self.course(key).merge(progress));
    }

    fn course(&mut self, key: &str) -> &mut Progress {
        let index = self.courses.iter().position(|(known, _)| known == key).unwrap_or_else(|| {
            self.courses.push((key.to_string(), Progress::default()));
            self.courses.len() - 1
        });
        &mut self.courses[index].1
    }
}

/// A tilde would end the piece of the code.
fn key(address: &str) -> String {
    percent_encode(address).replace('~', "%7E")
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(VERSION)?;
        self.courses.iter().try_for_each(|(key, progress)| {
            progress
                .write_pieces(f, &if key.is_empty() { String::new() } else { format!("{key}/") })
        })
    }
}

impl FromStr for Record {
    /// The error in the code.
    type Err = &'static str;

    fn from_str(code: &str) -> Result<Record, &'static str> {
        if let Ok(progress) = code.parse() {
            return Ok(Record { courses: vec![(EVERY_COURSE.to_string(), progress)] });
        }

        let mut record = Record::default();
        for piece in pieces(code, VERSION)? {
            let (key, lesson) = piece.rsplit_once('/').unwrap_or(("", piece));
            record.course(key).add_piece(lesson)?;
        }
        Ok(record)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_counts_only_for_its_course_unless_version_1_stored_it() {
        let mut record: Record = "1~flp.1".parse().unwrap();
        for (address, code) in [("", "1~quorums.1.3"), ("/~ann/a b.lesson", "1~quorums.2~flp.1")] {
            record.add(address, &code.parse().unwrap());
        }

        let code = include_str!("../../../../../tests/data/frozen/progress-format2.txt");
        assert_eq!((record.to_string(), code.parse()), (code.to_string(), Ok(record.clone())));
        assert_eq!(
            ["", "/~ann/a b.lesson", "ds101"].map(|address| record.of(address).to_string()),
            ["1~flp.1~quorums.1.3", "1~flp.1~quorums.2", "1~flp.1"]
        );
    }

    #[test]
    fn what_is_no_code_is_refused() {
        for code in ["", "3~quorums.1", "2~", "2~ds101/", "2~ds101/quorums.0", "1~ds101/flp.1"] {
            assert!(code.parse::<Record>().is_err(), "{code}");
        }
    }
}
