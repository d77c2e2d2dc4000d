//! The values that a scenario's `given` lines state. Every other value on a disk is unknown, rather than zero.

use super::Given;
use super::cluster::NodeId;

/// The variables that were stated, with the text of those that are a single word.
#[derive(Clone, Debug, Default)]
pub struct Stated(Vec<(NodeId, String, Option<String>)>);

impl Stated {
    /// Records a value. It replaces an earlier value of the same variable.
    pub fn add(&mut self, node: NodeId, variable: &str, value: Given) {
        let word = match value {
            Given::Word(word) => Some(word.to_string()),
            Given::List(_) => None,
        };
        self.0.retain(|(known, name, _)| (*known, &**name) != (node, variable));
        self.0.push((node, variable.to_string(), word));
    }

    /// True if a node's variable was stated.
    pub fn has(&self, node: NodeId, variable: &str) -> bool {
        self.0.iter().any(|(known, name, _)| *known == node && name == variable)
    }

    /// The stated value of a variable that holds a number.
    pub fn number(&self, node: NodeId, variable: &str) -> Option<u64> {
        let (.., word) =
            self.0.iter().find(|(known, name, _)| *known == node && name == variable)?;
        word.as_ref()?.parse().ok()
    }
}
