//! What a Byzantine node can do to its messages.
//!
//! A Byzantine node runs the same code as an honest one, and its messages are changed in flight. That is enough to equivocate,
//! because each receiver gets its own copy. The approach is from Winter and others, "Randomized Testing of Byzantine Fault
//! Tolerant Algorithms" (OOPSLA 2023).
//!
//! No node knows who lies. PBFT's ghost records the signatures that each replica has received, and rejects a change that needs any
//! other.

use super::Protocol;
use super::cluster::{Cluster, NodeId};
use super::command::Operation;
use super::invariant::Witness;
use super::value::COUNTER_MAX;

/// The changes that a protocol allows in a Byzantine node's messages.
pub struct Lies<P: Protocol> {
    /// The number of Byzantine nodes that the protocol tolerates in a cluster.
    pub tolerated: fn(&Cluster) -> usize,
    /// The menu for a message, with the most harmful change first. It names every field that can be changed.
    pub menu: fn(&P::Message, &Liar<P>) -> Vec<Choice>,
    /// Sets a field that the menu names, or returns the reason why the liar cannot.
    pub tell: Tell<P>,
}

/// Sets a field of a message, given the field's name and its new value.
pub type Tell<P> = fn(&mut <P as Protocol>::Message, (&str, &str), &Liar<P>) -> Result<(), String>;

/// A field that the menus of some messages name.
#[derive(Clone, Copy, Debug)]
pub struct Field {
    pub name: &'static str,
    pub form: Form,
    /// The kinds of messages that have it.
    pub messages: &'static [&'static str],
}

impl Field {
    /// The only field that can be changed in a reply to a client, whatever the protocol.
    pub const REPLY: Field = Field::new("reply", Form::Reply, &[]);

    pub const fn new(name: &'static str, form: Form, messages: &'static [&'static str]) -> Field {
        Field { name, form, messages }
    }
}

/// The notation of a field's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    Number,
    Truth,
    /// Exactly this word.
    Word(&'static str),
    Node,
    Nodes,
    Command,
    CommandOrNone,
    /// A proposed value, which is a single word.
    Value,
    /// A value with its proposal number, or `none`.
    Proposal,
    /// The result of a client's request.
    Reply,
}

/// The sender of a message that is being changed.
pub struct Liar<'a, P: Protocol> {
    /// The Byzantine node.
    pub me: NodeId,
    /// The receiver of the message.
    pub to: NodeId,
    /// The cluster, which the adversary can watch.
    pub witness: &'a dyn Witness<P>,
    /// The ghost, which may record what the node has received.
    pub ghost: &'a P::Ghost,
}

/// An item of a message's menu.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The words on its button.
    pub label: String,
    /// The field that it sets.
    pub field: &'static str,
    /// The field's new value.
    pub value: String,
}

impl Choice {
    /// Creates a choice that sets a field.
    pub fn new(label: impl Into<String>, field: &'static str, value: impl ToString) -> Choice {
        Choice { label: label.into(), field, value: value.to_string() }
    }
}

/// Reads a field's new value as a number.
pub(crate) fn number((field, value): (&str, &str)) -> Result<u64, String> {
    let number = value.parse().ok().filter(|number| *number <= COUNTER_MAX);
    number.ok_or_else(|| {
        format!("{field} must be a whole number from 0 to {COUNTER_MAX}, not \"{value}\"")
    })
}

/// Reads a field's new value as true or false.
pub(crate) fn truth((field, value): (&str, &str)) -> Result<bool, String> {
    value.parse().map_err(|_| format!("{field} must be true or false, not \"{value}\""))
}

/// A command that is easy to tell from this one, and that no client is likely to have sent.
pub(crate) fn invented(operation: &Operation) -> String {
    match operation {
        Operation::Put { key, value } => format!("{key}={}", other_value(value)),
        Operation::Word(word) => if word == "fake" { "bogus" } else { "fake" }.to_string(),
        _ => "x=9".to_string(),
    }
}

/// A value that differs from this one.
pub(crate) fn other_value(value: &str) -> &'static str {
    if value == "9" { "8" } else { "9" }
}
