//! Compiles a `turn` block.

use super::super::Block;
use super::super::player::statements;
use super::blocks::BlockReader;
use crate::scenario::parse::parse_line;
use crate::scenario::phrase::{MessageVerb, NodeVerb};
use crate::scenario::statement::Statement;
use crate::scenario::word::did_you_mean;

/// The word that stands for whichever node leads.
const LEADER: &str = "leader";

impl BlockReader<'_> {
    /// A turn may be empty, for a goal at which the reader delivers each message.
    pub(super) fn turn(&mut self, text: &str, line: u32) -> Block {
        if self.is_on_multi_raft() {
            self.complain(
                line,
                "a part on Multi-Raft cannot be played in turns: remove this block",
            );
        }
        for (at, text) in statements(text) {
            match parse_line(text) {
                Ok(read) => read.into_iter().for_each(|one| self.check_in_turn(one, line + at)),
                Err(fault) => self.complain(line + at, fault.message),
            }
        }
        Block::Turn(text.to_string())
    }

    fn check_in_turn(&mut self, mut statement: Statement, line: u32) {
        if !can_be_in_turn(&statement) {
            return self.complain(
                line,
                format!(
                    "a turn cannot contain `{statement}`, because it only lets the cluster react: use settle, step, run, deliver, drop, sync, heartbeat, timeout or retry"
                ),
            );
        }
        self.check_words(&statement, line);

        // A turn skips what is impossible, so playing it would never reveal a misspelled name.
        if matches!(statement, Statement::Node(..) | Statement::Timeout { .. })
            && self.cluster.is_some()
            && let Some(node) = statement.nodes_mut().first().map(|word| word.text.clone())
            && node != LEADER
            && !self.names.contains(&node)
        {
            let meant = did_you_mean(&node, self.names.iter().map(String::as_str).chain([LEADER]));
            self.complain(line, format!("there is no node \"{node}\"{meant}"));
        }
    }
}

fn can_be_in_turn(statement: &Statement) -> bool {
    use Statement::{Message, Node, Retry, Run, RunUntil, Settle, Step, Timeout};
    matches!(statement, Settle | Step(_) | Run(_) | RunUntil { .. } | Timeout { .. } | Retry(_))
        || matches!(statement, Message(MessageVerb::Deliver | MessageVerb::Drop, _))
        || matches!(statement, Node(NodeVerb::Heartbeat | NodeVerb::Sync, _))
}
