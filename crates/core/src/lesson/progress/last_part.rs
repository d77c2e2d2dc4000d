//! The part of a course that a reader had open last, in the form in which the browser stores it.

use std::fmt;

/// The version of the record.
const VERSION: &str = "1";

/// A reader's place in a course. It is displayed as `1~LESSON~PART~PATH`, with the work on a second line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LastPart {
    /// The id of the lesson.
    pub lesson: String,
    /// The zero-based part, which may be a review question.
    pub part: usize,
    /// The id of the path that the reader was following.
    pub path: Option<String>,
    /// The reader's answers and run, if an earlier release has written the record.
    pub work: String,
}

impl LastPart {
    /// Reads a record. Returns `None` if it is damaged, or if a later release has written it.
    pub fn read(text: &str) -> Option<LastPart> {
        let (head, work) = text.split_once('\n')?;
        let mut fields = head.splitn(4, '~');
        fields.next().filter(|version| *version == VERSION)?;

        Some(LastPart {
            lesson: fields.next()?.to_string(),
            part: fields.next()?.parse::<usize>().ok()?.checked_sub(1)?,
            path: Some(fields.next()?.to_string()).filter(|it| !it.is_empty()),
            work: work.to_string(),
        })
    }
}

impl fmt::Display for LastPart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let path = self.path.as_deref().unwrap_or_default();
        write!(f, "{VERSION}~{}~{}~{path}\n{}", self.lesson, self.part + 1, self.work)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(path: Option<&str>, work: &str) -> LastPart {
        let path = path.map(str::to_string);
        LastPart { lesson: "flp".to_string(), part: 1, path, work: work.to_string() }
    }

    #[test]
    fn a_record_is_read_as_it_was_written() {
        for record in [record(None, ""), record(Some("ddia"), "choice2=1&run=a~b")] {
            assert_eq!(LastPart::read(&record.to_string()), Some(record));
        }
    }

    #[test]
    fn a_record_of_format_1_keeps_opening() {
        let text = include_str!("../../../../../tests/data/frozen/last-part-format1.txt");
        let LastPart { lesson, part, path, work } = LastPart::read(text).unwrap();
        assert_eq!(
            (&*lesson, part, path.as_deref()),
            ("raft-roles", 1, Some("raft-in-45-minutes"))
        );
        assert!(work.contains("&verdict="), "{work}");
    }

    #[test]
    fn a_damaged_or_later_record_is_ignored() {
        for text in ["", "1~flp~2~", "1~flp~0~\n", "1~flp~x~\n", "1~flp\n", "2~flp~2~\n"] {
            assert_eq!(LastPart::read(text), None, "{text:?}");
        }
    }
}
