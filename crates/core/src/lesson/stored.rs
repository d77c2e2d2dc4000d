//! Writes compiled lessons, and reads those of every release.
//!
//! A file is `quorarium`, one byte with the version, and then the lesson in postcard. Postcard stores fields and variants by
//! position, so a change to [`Lesson`] or to any type in it is a new version. The earlier version then gets a copy of the types
//! that have changed, and a conversion. No code outside this folder asks which version a lesson had.

mod format_1;
mod formats_4_to_9;
mod packing;

use super::Lesson;
use formats_4_to_9::{Goal, GoalWithReasons};
use serde::de::DeserializeOwned;
use std::fmt;

const VERSION: u8 = 10;
const MARK: &[u8] = b"quorarium";

/// Why bytes could not be decoded as a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecodeError {
    /// The bytes are not a lesson, or are corrupt.
    Foreign,
    /// The bytes use another version of the format.
    OtherVersion(u8),
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            DecodeError::Foreign => f.write_str(
                "This file is damaged or is not a compiled lesson. Use `quorarium compile` to compile a lesson from its Markdown file.",
            ),
            DecodeError::OtherVersion(version) => write!(
                f,
                "This lesson was compiled for format {version}, but this page reads only formats 1 and 4 to {VERSION}. Recompile it with the same release of Quorarium as this page."
            ),
        }
    }
}

impl Lesson {
    /// The bytes that the page fetches.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut packed = self.clone();
        packing::pack(&mut packed);

        // Serialization fails only for types that a lesson does not contain.
        [MARK, &[VERSION], &postcard::to_vec(&packed).unwrap_or_default()].concat()
    }

    /// Decodes a lesson that any release has compiled. Untrusted bytes cause nothing worse than an error.
    pub fn from_bytes(bytes: &[u8]) -> Result<Lesson, DecodeError> {
        let lesson = match bytes.strip_prefix(MARK) {
            Some([1, data @ ..]) => decode::<format_1::Lesson>(data),
            Some([4, data @ ..]) => decode::<formats_4_to_9::Lesson<Goal>>(data),
            Some([5..=9, data @ ..]) => decode::<formats_4_to_9::Lesson<GoalWithReasons>>(data),
            Some([VERSION, data @ ..]) => decode::<Lesson>(data),
            Some([other, ..]) => return Err(DecodeError::OtherVersion(*other)),
            _ => None,
        };
        lesson.ok_or(DecodeError::Foreign)
    }
}

fn decode<Format: DeserializeOwned + Into<Lesson>>(data: &[u8]) -> Option<Lesson> {
    let (stored, rest) = postcard::take_from_bytes::<Format>(data).ok()?;
    let mut lesson: Lesson = stored.into();
    packing::unpack(&mut lesson)?;
    (rest.is_empty() && !lesson.parts.is_empty()).then_some(lesson)
}
