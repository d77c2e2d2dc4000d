//! Words: names that remember their column, what may be a name, and what a mistyped word probably meant.

/// The parser's only import from a higher layer, which holds nothing but tables of words.
pub(super) use crate::catalog::words as declared;

use super::statement::LEADER;
use super::token;
use crate::scenario::diagnostic::Diagnostic;
use quorarium_engine::protocol::cluster::numbered_name;
use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};

/// A word of a scenario and the column it began at. Two words are equal when their texts are.
#[derive(Clone, Debug)]
pub struct Word {
    /// The word itself, without quotation marks.
    pub text: String,
    /// The column where it began, counted in characters from 1; 0 for a word that no text was read for.
    pub column: u32,
}

impl Word {
    /// A word that was not read from a text, as the page makes them.
    pub fn new(text: impl Into<String>) -> Word {
        Word { text: text.into(), column: 0 }
    }

    /// Something wrong with this word, to be reported where it stands.
    pub fn error(&self, message: impl Into<String>) -> Diagnostic {
        Diagnostic::at(self.column, message)
    }

    /// The column behind it.
    pub fn end(&self) -> u32 {
        self.column + self.text.chars().count() as u32
    }

    /// The parts before and after its first `=`, each with its own column.
    pub fn halves(&self) -> Option<(Word, Word)> {
        self.split_once("=")
    }

    /// The same at any mark.
    pub fn split_once(&self, mark: &str) -> Option<(Word, Word)> {
        let (name, value) = self.text.split_once(mark)?;
        let before = u32::try_from(name.chars().count() + mark.len()).unwrap_or(0);
        let value = Word { text: value.to_string(), column: self.column.saturating_add(before) };
        Some((Word { text: name.to_string(), column: self.column }, value))
    }

    /// The word as a scenario may write it anywhere a value is wanted: in quotation marks if it would not stay one
    /// word.
    pub fn shown(&self) -> String {
        token::shown(&self.text)
    }
}

impl From<&str> for Word {
    fn from(text: &str) -> Word {
        Word::new(text)
    }
}

impl PartialEq for Word {
    fn eq(&self, other: &Word) -> bool {
        self.text == other.text
    }
}

impl Eq for Word {}

impl Hash for Word {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.text.hash(state);
    }
}

impl PartialOrd for Word {
    fn partial_cmp(&self, other: &Word) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Word {
    fn cmp(&self, other: &Word) -> Ordering {
        self.text.cmp(&other.text)
    }
}

impl fmt::Display for Word {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// Defines an enum of keywords. One table both parses and prints them.
#[macro_export]
macro_rules! worded {
    ($(#[$about:meta])* $name:ident { $($(#[$what:meta])* $variant:ident = $text:literal,)* }) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum $name { $($(#[$what])* $variant,)* }

        impl $name {
            /// Each of them, in the order of the handbook.
            pub const ALL: &'static [$name] = &[$($name::$variant,)*];

            /// Its word in a scenario.
            pub const fn word(self) -> &'static str {
                match self { $($name::$variant => $text,)* }
            }

            /// The one that a word names.
            pub fn of(word: &str) -> Option<$name> {
                match word { $($text => Some($name::$variant),)* _ => None }
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(self.word())
            }
        }
    };
}
pub use worded;

worded! {
    /// Events that happen by themselves, or wait for a statement.
    Mode {
        /// By itself, in its time.
        Auto = "auto",
        /// By a statement.
        Manual = "manual",
    }
}

worded! {
    /// A switch.
    Switch {
        /// In force.
        On = "on",
        /// Not in force.
        Off = "off",
    }
}

/// The most characters that a node's name has.
pub const NAME_MAX: usize = 8;

/// Words that no node can be called, since a condition or a statement gives them a meaning.
pub const RESERVED: &[&str] = &[
    "leader",
    "any",
    "all",
    "majority",
    "none",
    "true",
    "false",
    "not",
    "and",
    "or",
    "count",
    "holds",
    "cited",
    "contains",
    "chosen",
    "committed",
    "safe",
    "violated",
    "time",
    "inFlight",
    "sent",
    "delivered",
    "lost",
    "clock",
    "main",
    "to",
    "as",
    "at",
    "by",
    "with",
    "until",
    "within",
];

/// Checks that a node can be called this; the error says why not.
pub fn check_name(text: &str) -> Result<(), String> {
    if RESERVED.contains(&text) {
        return Err(format!("\"{text}\" is a reserved word and cannot be used as a name"));
    }
    if text.is_empty()
        || !text.chars().all(char::is_alphanumeric)
        || text.chars().count() > NAME_MAX
    {
        return Err(format!(
            "\"{text}\" is not a valid name: use up to {NAME_MAX} letters and digits"
        ));
    }
    let like_a_duration = text.parse::<quorarium_engine::protocol::time::Micros>().is_ok();
    if like_a_duration || !text.chars().any(char::is_alphabetic) {
        return Err(format!(
            "\"{text}\" is not a valid name, because it looks like a number or a duration"
        ));
    }
    Ok(())
}

/// The node that a word means: a name, a role such as `leader`, or `S2` for the number 2.
pub(super) fn node_name(word: Word) -> Result<Word, Diagnostic> {
    match numbered_name(&word.text) {
        Some(text) => Ok(Word { text, ..word }),
        None if word.text == LEADER || declared::is_role(&word.text) => Ok(word),
        None => check_name(&word.text).map_err(|message| word.error(message)).map(|()| word),
    }
}

/// The standard name of the protocol or the service that a word means.
pub(super) fn protocol_name(word: Word) -> Word {
    Word { text: declared::protocol(&word.text).to_string(), ..word }
}

/// True for the names that exercises use, such as `A`, `S1` and `2`, which are unlikely to be any other kind of word.
pub(super) fn is_like_a_node(text: &str) -> bool {
    let is_short = text.chars().count() == 1 || text.ends_with(|last: char| last.is_ascii_digit());
    is_short && node_name(text.into()).is_ok()
}

/// The message about an unknown node. If the nodes have their default names, it shows the line that names them like this one.
pub(crate) fn unknown_node(word: &str, names: &[String], protocol: Option<&str>) -> String {
    let stem = |name: &str| name.trim_end_matches(|it: char| it.is_ascii_digit()).to_string();
    let letters = stem(word);
    let is_default = names.first().is_some_and(|first| first == "A" || first == "P1");
    let has_such_names = names.iter().any(|name| *name != letters && stem(name) == letters);
    if !is_default || has_such_names || letters == word || letters.is_empty() {
        return unknown("node", word, names);
    }
    let count = names.iter().filter(|name| name.len() == 1 || stem(name) == "A").count();
    let own: Vec<String> = (1..=count.max(1)).map(|number| format!("{letters}{number}")).collect();
    let line = match protocol {
        Some(protocol) => format!("`cluster {protocol} {}`", own.join(" ")),
        None => format!("`{}` after the protocol in the `cluster` line", own.join(" ")),
    };
    format!(
        "unknown node \"{word}\": the nodes are {}. To choose their names, write {line}",
        names.join(", ")
    )
}

/// The end of a message about an unknown word: `, did you mean "crash"?`, or nothing when no candidate is near.
pub fn did_you_mean<S: AsRef<str>>(word: &str, candidates: impl IntoIterator<Item = S>) -> String {
    let letters = word.chars().count();
    if letters > WORD_MAX {
        return String::new();
    }
    // One letter off is a slip in a word, and another name where the name is one letter.
    let near = if letters > 1 { (letters / 3).max(1) } else { 0 };
    let nearest = candidates
        .into_iter()
        .filter(|candidate| candidate.as_ref() != word)
        // The distance is at least the difference in length, which is much cheaper to compute.
        .filter(|candidate| candidate.as_ref().chars().count().abs_diff(letters) <= near)
        .map(|candidate| (distance(word, candidate.as_ref()), candidate))
        .filter(|(distance, _)| *distance <= near)
        .min_by_key(|(distance, _)| *distance);
    match nearest {
        Some((_, candidate)) => format!(", did you mean \"{}\"?", candidate.as_ref()),
        None => String::new(),
    }
}

/// The whole message about an unknown word: what was meant, or else what there is.
pub fn unknown<S: AsRef<str>>(what: &str, word: &str, known: &[S]) -> String {
    let meant = did_you_mean(word, known.iter().map(AsRef::as_ref));
    if !meant.is_empty() {
        return format!("unknown {what} \"{word}\"{meant}");
    }
    let known: Vec<&str> = known.iter().map(AsRef::as_ref).collect();
    format!("unknown {what} \"{word}\": expected one of {}", known.join(", "))
}

/// The longest word that is compared: longer ones are not typing errors of anything, and measuring them would cost
/// their square.
const WORD_MAX: usize = 64;

/// The number of letters that must be put in, left out, changed or swapped with their neighbour; the case of ASCII does
/// not count. All words of the language are ASCII, and Unicode's tables of cases would be a twentieth of the page.
pub fn distance(left: &str, right: &str) -> usize {
    let right: String = right.chars().take(2 * WORD_MAX).collect();
    strsim::osa_distance(&left.to_ascii_lowercase(), &right.to_ascii_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mistyped_word_finds_what_was_meant() {
        let meant = |word| did_you_mean(word, ["crash", "restart", "commitIndex"]);
        assert_eq!(meant("crsh"), ", did you mean \"crash\"?");
        assert_eq!(meant("carsh"), ", did you mean \"crash\"?");
        assert_eq!(meant("comitindex"), ", did you mean \"commitIndex\"?");
        assert_eq!(meant("wombat"), "");
        assert_eq!(meant(""), "");
        assert_eq!(meant(&"x".repeat(100_000)), "");
    }

    #[test]
    fn names_are_letters_and_digits_and_mean_nothing_else() {
        for name in ["A", "P1", "n10", "server01", "1A", "ä"] {
            assert_eq!(check_name(name), Ok(()), "{name}");
        }
        for name in ["", "leader", "none", "ninechars", "a-b", "12", "1ms", "2s", "*", "to"] {
            assert!(check_name(name).is_err(), "{name}");
        }
    }
}
