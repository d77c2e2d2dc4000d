//! What a sentence or a headline claims, as data. The tests check each claim against the world.

/// One claim of a text, such as `is committed(index)`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Assertion {
    /// Whether the text affirms it, denies it, or only mentions it.
    pub mood: Mood,
    /// What is claimed: `sent`, `stored`, `committed`.
    pub verb: &'static str,
    /// The names of the text's facts that it is about. A word that names no fact stands for itself.
    pub arguments: &'static [&'static str],
}

/// How a text uses a verb.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mood {
    /// It is true at this step.
    Is,
    /// It is false at this step.
    Not,
    /// The text states a condition or a general rule, and claims nothing about this step.
    Mentions,
}

impl Assertion {
    /// The expansion of one item of [`claims!`].
    pub const fn new(mood: &str, verb: &'static str, arguments: &'static [&'static str]) -> Self {
        let mood = match mood.as_bytes() {
            b"is" => Mood::Is,
            b"not" => Mood::Not,
            b"mentions" => Mood::Mentions,
            _ => panic!("a claim starts with `is`, `not` or `mentions`"),
        };
        Assertion { mood, verb, arguments }
    }
}

/// True if a text with these claims says that a message is sent.
pub const fn has_send(claims: &[Assertion]) -> bool {
    match claims {
        [] => false,
        [first, rest @ ..] => {
            matches!((first.mood, first.verb.as_bytes()), (Mood::Is, b"sent")) || has_send(rest)
        }
    }
}

/// The claims of a text: `claims![is voted(me, candidate), not committed(index), mentions lost()]`.
/// Only tests read them, so the list is empty in the browser.
#[macro_export]
macro_rules! claims {
    (@all $($mood:ident $verb:ident($($argument:ident),*)),* $(,)?) => {
        &const {
            [$($crate::protocol::assertion::Assertion::new(
                stringify!($mood),
                stringify!($verb),
                &[$(stringify!($argument)),*],
            )),*]
        }
    };
    ($($claims:tt)*) => {
        const {
            let all: &[$crate::protocol::assertion::Assertion] = $crate::claims![@all $($claims)*];
            if cfg!(target_arch = "wasm32") { &[] } else { all }
        }
    };
}
pub use claims;
