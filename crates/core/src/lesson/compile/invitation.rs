//! Checks that each `invite` of a lesson stands between a stop and an action.

use super::blocks::BlockReader;
use crate::lesson::Block;
use crate::lesson::player::statements;
use crate::scenario::invitation::{self, Invitation};
use crate::scenario::parse::{parse_line, parse_statement};

const MISPLACED: &str = "`invite` belongs to a stop: make it the first line of a scenario block that directly follows a caption or a paragraph in the same part";

impl BlockReader<'_> {
    /// Checks the statements that begin after the line `before`. `above` has the part's earlier blocks, if they are a scenario block.
    pub(super) fn check_invitations(&mut self, text: &str, before: u32, above: &[Block]) {
        let lines = Vec::from_iter(statements(text));
        for (index, (at, line)) in lines.iter().enumerate() {
            let statement = invitation::is_line(line).then(|| parse_statement(line).ok()).flatten();
            if statement.as_ref().and_then(Invitation::of).is_none() {
                continue;
            }

            let next = lines.get(index + 1).and_then(|(_, next)| parse_line(next).ok());
            let checked = match index > 0 || !ends_with_text(above) {
                true => Err(MISPLACED.to_string()),
                false => invitation::check(&Vec::from_iter(next.iter().flatten())),
            };
            checked.unwrap_or_else(|message| self.complain(before + at, message));
        }
    }
}

/// True if the reader has something to read after the last movement.
fn ends_with_text(blocks: &[Block]) -> bool {
    let mut since_movement =
        blocks.iter().rev().take_while(|block| !matches!(block, Block::Scenario(_)));
    since_movement.any(|block| {
        matches!(block, Block::Headline(_) | Block::Prose(_) | Block::Shows(_) | Block::Predict(_))
    })
}
