//! The current values of a run's variables, which completion shows beside their names.

use crate::scenario::evaluate::Facts;
use crate::scenario::statement::LEADER;

/// The values at one step of a run, as text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Values {
    /// Each value under the name that a condition uses for it, such as `B.currentTerm`, `leader.role` or `time`.
    by_path: Vec<(String, String)>,
}

impl Values {
    /// Reads every variable and global, for example from `session.facts()`.
    pub fn of(facts: &dyn Facts) -> Values {
        let mut by_path = Vec::new();
        let nodes = facts.names().into_iter().enumerate();
        for (node, owner) in nodes.chain(facts.leader().map(|node| (node, LEADER.to_string()))) {
            for name in facts.variable_names() {
                let value = facts.variable(node, &name);
                by_path.extend(value.map(|value| (format!("{owner}.{name}"), value.to_string())));
            }
        }
        for name in facts.global_names() {
            by_path.extend(facts.global(&name).map(|value| (name, value.to_string())));
        }
        let leader = facts.leader().and_then(|node| facts.names().into_iter().nth(node));
        by_path.extend(leader.map(|name| (LEADER.to_string(), name)));
        Values { by_path }
    }

    /// The value of a variable or a global.
    pub fn get(&self, path: &str) -> Option<&str> {
        self.by_path.iter().find(|(known, _)| known == path).map(|(_, value)| value.as_str())
    }
}
