//! The values that a scenario's `given` lines state. Every other value on a disk is unknown, rather than zero.

use super::Given;
use super::cluster::NodeId;
use super::erased::AnyStable;

/// The signs that exercises print for a position in a log that has no entry.
#[doc(hidden)]
pub const HOLES: [&str; 3] = ["_", "-", "?"];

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
    /// True if the state need not be one that the correct protocol can reach, because a rule is off.
    pub allows_any_state: bool,
}

impl Stated {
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
