//! The values that a scenario's `given` lines state. Every other value on a disk is unknown, rather than zero.

use super::Given;
use super::cluster::NodeId;
use super::erased::AnyStable;
use super::options::{OptionSpec, OptionValue};

/// The signs that exercises print for a position in a log that has no entry.
pub const HOLES: [&str; 3] = ["_", "-", "?"];

/// The key whose timestamp a variable states, as in `timestamp.x`. It is empty for a plain
/// `timestamp`, which belongs to the value before it.
pub fn timestamp_key(variable: &str) -> Option<&str> {
    let (name, key) = variable.split_once('.').unwrap_or((variable, ""));
    let names = ["timestamp", "ts", "version", "tag"];
    names.iter().any(|it| it.eq_ignore_ascii_case(name)).then_some(key)
}

/// True for a word that says that there is no value or no record.
pub(crate) fn is_blank(word: &str) -> bool {
    let words = ["none", "null", "nil", "empty", "⊥", "∅", "–", "—", "−"];
    words.iter().chain(&HOLES).any(|it| it.eq_ignore_ascii_case(word))
}

/// A write that began before the run, and whose value is on a given disk.
#[derive(Clone, Debug)]
pub struct GivenWrite {
    pub(crate) key: String,
    pub(crate) value: String,
    pub(crate) progress: Progress,
}

/// How far such a write has come. An older write has an earlier variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    /// A later write is complete, so no read may return this value.
    Overwritten,
    /// It is the last write that is complete.
    Complete,
    /// It may take effect at any time, or never.
    Pending,
}

/// The state that a run starts from.
#[derive(Clone, Debug)]
pub struct GivenState {
    /// The values that were stated.
    pub stated: Stated,
    /// The completed disks of all nodes.
    pub disks: Vec<AnyStable>,
}

/// The variables that were stated, with the text of those that are a single word.
#[derive(Clone, Debug, Default)]
pub struct Stated {
    values: Vec<(NodeId, String, Option<String>)>,
    /// The options that the scenario sets, in the order of their lines.
    options: Vec<(String, String)>,
    /// True if the state need not be one that the correct protocol can reach, because a rule is off.
    pub allows_any_state: bool,
}

impl Stated {
    /// No values yet, in a scenario that sets these options.
    pub fn with_options(options: &[(String, String)]) -> Stated {
        Stated { options: options.to_vec(), ..Stated::default() }
    }

    /// True if a switch is on when the run starts.
    pub(crate) fn is_on(&self, option: &OptionSpec) -> bool {
        let set = self.options.iter().rfind(|(name, _)| name == option.name);
        let text = set.map_or(option.default, |(_, text)| text);
        matches!(option.parse(text), Ok(OptionValue::Switch(true)))
    }

    /// Records a value. It replaces an earlier value of the same variable.
    pub fn add(&mut self, node: NodeId, variable: &str, value: Given) {
        let word = match value {
            Given::Word(word) => Some(word.to_string()),
            Given::List(_) => None,
        };
        self.values.retain(|(known, name, _)| (*known, &**name) != (node, variable));
        self.values.push((node, variable.to_string(), word));
    }

    /// True if a node's variable was stated.
    pub fn has(&self, node: NodeId, variable: &str) -> bool {
        self.values.iter().any(|(known, name, _)| *known == node && name == variable)
    }

    /// The stated value of a variable that holds a single word.
    pub(crate) fn word(&self, node: NodeId, variable: &str) -> Option<&str> {
        let (.., word) =
            self.values.iter().find(|(known, name, _)| *known == node && name == variable)?;
        word.as_deref()
    }

    /// The stated value of a variable that holds a number.
    pub fn number(&self, node: NodeId, variable: &str) -> Option<u64> {
        self.word(node, variable)?.parse().ok()
    }
}
