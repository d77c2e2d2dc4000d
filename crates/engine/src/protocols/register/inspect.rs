//! Formats the node's state for display.

use super::message::Stamp;
use super::node::{Persistent, Register};
use crate::protocol::cluster::Cluster;
use crate::protocol::command::Command;
use crate::protocol::inspect::{Glyph, Inspect, NodeView};
use crate::protocol::value::parse_counter;
use crate::protocol::{Given, Protocol, Stable};
use crate::translation::msg;
use litemap::LiteMap;

impl Stable for Persistent {
    fn inspect(&self, see: &mut dyn Inspect) {
        see.group(msg!("Persistent state on all nodes"));
        see.variable("counter", &self.counter);
        let commands = self.register.iter().map(|(key, (_, it))| (key.clone(), it.to_string()));
        see.variable("register", &commands.collect::<LiteMap<String, String>>());
    }

    fn set_variable(
        &mut self,
        _cluster: &Cluster,
        variable: &str,
        value: Given,
    ) -> Result<(), String> {
        match (variable, value) {
            ("counter", Given::Word(word)) => {
                self.counter = parse_counter(word, "counter")?;
                Ok(())
            }
            _ => Err(format!(
                "cannot set {variable} on a register node's disk: only the counter variable can be set"
            )),
        }
    }
}

/// The node as the stage draws it. Its "log" is its stored writes, ordered by timestamp.
pub fn node_view(node: &Register, _cluster: &Cluster) -> NodeView {
    let writes: LiteMap<Stamp, &Command> =
        node.stable.register.values().map(|(stamp, command)| (*stamp, command)).collect();
    let cell = |(index, (stamp, command)): (u64, (&Stamp, &&Command))| stamp.cell(index, command);
    NodeView {
        log: (1..).zip(writes.iter()).map(cell).collect(),
        ..NodeView::new(node.status(), Glyph::Circle, Register::PROFILE.vocabulary.letter)
    }
}
