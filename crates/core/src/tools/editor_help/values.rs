//! The current values of a run's variables, which completion shows beside their names.

use crate::scenario::evaluate::Facts;
use crate::scenario::statement::LEADER;

/// The names and values at one step of a run, as text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Values {
    pub(super) nodes: Vec<String>,
    pub(super) variables: Vec<String>,
    pub(super) globals: Vec<String>,
    /// Each value under the name that a condition uses for it, such as `B.currentTerm`, `leader.role` or `time`.
    by_path: Vec<(String, String)>,
}

impl Values {
    /// Reads every variable and global, for example from `session.facts()`.
    pub fn of(facts: &dyn Facts) -> Values {
        let (nodes, variables, globals) =
            (facts.names(), facts.variable_names(), facts.global_names());
        let mut by_path = Vec::new();
        let leader = facts.leader().map(|node| (node, LEADER));
        by_path.extend(leader.map(|(node, _)| (LEADER.to_string(), nodes[node].clone())));
        for (node, owner) in nodes.iter().map(String::as_str).enumerate().chain(leader) {
            for name in &variables {
                let value = facts.variable(node, name);
                by_path.extend(value.map(|value| (format!("{owner}.{name}"), value.to_string())));
            }
        }
        for name in &globals {
            by_path.extend(facts.global(name).map(|value| (name.clone(), value.to_string())));
        }
        Values { nodes, variables, globals, by_path }
    }

    /// The value of a variable or a global, or an empty string if the run has no such value.
    pub(super) fn get(&self, path: &str) -> &str {
        self.by_path.iter().find(|(known, _)| known == path).map_or("", |(_, value)| value)
    }
}
