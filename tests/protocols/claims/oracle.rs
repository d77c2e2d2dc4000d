//! An oracle decides a protocol's claims from the world and its ghost. It never calls the code that
//! worded them.

use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::event::Event;
use quorarium_engine::sim::world::World;

pub struct Oracle {
    /// The protocols whose claims it decides. The first is the prefix of its own rules' IDs.
    pub protocols: &'static [&'static str],
    /// Further words that make a claim in these protocols, each with the verb that a text must then carry.
    pub wording: &'static [(&'static str, &'static str)],
    /// Decides a claim, or returns `None` if it does not know the verb with these arguments.
    pub decide: fn(&Question) -> Option<Verdict>,
}

/// Whether a claim is true.
pub enum Verdict {
    False,
    True,
    /// The run has lost its guarantees in a way that lets the state support either answer.
    Unknown,
    /// It is true, and this must hold from now on, for as long as the run has its guarantees.
    Permanent(Box<dyn Fn(&World) -> bool>),
}

impl From<bool> for Verdict {
    fn from(is_true: bool) -> Verdict {
        if is_true { Verdict::True } else { Verdict::False }
    }
}

/// A claim at one step.
pub struct Question<'a> {
    pub verb: &'static str,
    pub arguments: Vec<Value>,
    /// The world after the step.
    pub world: &'a World,
    /// The world before it.
    pub before: &'a World,
    pub event: &'a Event,
    /// The node that the text calls `me`. A headline outlasts its step, so this need not be the node of the event.
    pub subject: Option<NodeId>,
    /// False if a rule is off, the quorums are unsafe, too many nodes lie, or a disk has lost data.
    pub has_guarantees: bool,
}

impl Question<'_> {
    /// An argument as text.
    pub fn word(&self, position: usize) -> String {
        self.arguments.get(position).map(Value::to_string).unwrap_or_default()
    }

    pub fn number(&self, position: usize) -> Option<u64> {
        number(self.arguments.get(position)?)
    }

    /// The nodes that an argument names, which is one node or a list.
    pub fn nodes(&self, position: usize) -> NodeSet {
        let items = match self.arguments.get(position) {
            Some(Value::List(items)) => items.as_slice(),
            Some(value) => std::slice::from_ref(value),
            None => &[],
        };
        items.iter().filter_map(|it| self.world.cluster().node(&it.to_string())).collect()
    }

    pub fn node(&self, position: usize) -> Option<NodeId> {
        self.nodes(position).iter().next()
    }

    /// A node's variable as text, by its name in scenarios.
    pub fn variable(&self, node: NodeId, name: &str) -> String {
        self.world.variable(node, name).map(|it| it.to_string()).unwrap_or_default()
    }
}

pub fn number(value: &Value) -> Option<u64> {
    match value {
        Value::Number(number) => u64::try_from(*number).ok(),
        _ => None,
    }
}
