//! Compiles the block `overview`, and checks that an overview has only what its layout can show.

use super::super::overview::belongs_to_caption;
use super::super::{Block, Detail, Overview};
use super::BlockLines;
use super::blocks::Reader;
use crate::protocol::profile::Picture;
use crate::wording::and_list;
use serde::Deserialize;
use std::collections::BTreeMap;

/// The most nodes with a log that fit into the picture.
const NODES_MAX: usize = 5;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct OverviewText {
    #[serde(default)]
    names: BTreeMap<String, String>,
}

impl From<OverviewText> for Block {
    fn from(text: OverviewText) -> Block {
        Block::Overview(Overview { names: text.names.into_iter().collect() })
    }
}

impl Reader<'_> {
    /// Checks the blocks of the part whose heading is on this line.
    pub(super) fn check_overview(&mut self, blocks: &[Block], lines: &[BlockLines], heading: u32) {
        let is_first = self.is_overview.is_none();
        let is_declared = blocks.iter().any(|it| matches!(it, Block::Overview(_)));
        let is_overview = *self.is_overview.get_or_insert(is_declared);

        for (index, (block, line)) in blocks.iter().zip(lines).enumerate() {
            let problem = match block {
                Block::Overview(_) if !is_first => {
                    Some("only a lesson's first part can have an overview block".to_string())
                }
                _ if is_overview => unsupported(block, &blocks[..index]),
                _ => block.introduces().find(|it| !Detail::ALL.contains(it)).map(|it| {
                    format!("only an overview hides {}: add an overview block", it.name())
                }),
            };
            problem.into_iter().for_each(|it| self.complain(line.begins, it));
        }
        if !is_overview {
            return;
        }

        let is_stop = |it: &&Block| !it.is_setting() || matches!(it, Block::Headline(_));
        let mut stops = blocks.iter().filter(is_stop);
        if stops.next_back().is_none_or(|it| matches!(it, Block::Scenario(_))) {
            let message = "in an overview, a headline must follow the last scenario of a part";
            self.complain(heading, message);
        }
        if !self.fits_overview() {
            let message = format!(
                "an overview can show Paxos, Multi-Paxos, Raft, ZAB or a register, with at most {NODES_MAX} nodes in each role"
            );
            self.complain(heading, message);
        }
    }

    /// True if an overview's picture can draw the present cluster. A cluster with an error has been reported already.
    fn fits_overview(&self) -> bool {
        let Some(cluster) = &self.cluster else { return true };
        cluster.scene().is_some_and(|scene| {
            matches!(scene.picture, Picture::Ring | Picture::Ballots)
                && scene.parts().iter().all(|(_, size)| *size <= NODES_MAX)
        })
    }
}

/// Why an overview cannot show a block after those above it, if it cannot.
fn unsupported(block: &Block, above: &[Block]) -> Option<String> {
    let owner = above.iter().rfind(|it| !belongs_to_caption(it));
    if let Some(detail) = block.introduces().find(|it| !Detail::IN_OVERVIEW.contains(it)) {
        let known = and_list(Detail::IN_OVERVIEW.iter().map(|it| it.name()));
        return Some(format!("an overview can introduce {known}, but not {}", detail.name()));
    }

    let message = match block {
        Block::Prose(_) | Block::Shows(_) if !matches!(owner, Some(Block::Headline(_))) => {
            "in an overview, text appears only below a headline: add a headline block above it"
        }
        Block::Picture(it) if it.shows_history() || it.shows_latency() => {
            "an overview's picture has no room for the history or the latency: remove it"
        }
        Block::Compare(_)
        | Block::Experiment(_)
        | Block::Quorums
        | Block::Slider(_)
        | Block::Diagram(_) => "an overview has no room for this block: move it to another lesson",
        _ => return None,
    };
    Some(message.to_string())
}
