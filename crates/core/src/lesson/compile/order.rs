//! The rules for the order of a part's blocks.

use super::super::Block;

/// Why a block cannot follow the blocks above it, if it cannot.
pub(super) fn misplaced(block: &Block, above: &[Block]) -> Option<&'static str> {
    let follows = |is_wanted: fn(&Block) -> bool| above.iter().any(is_wanted);
    let is_diagram = |it: &Block| matches!(it, Block::Diagram(_));
    Some(match block {
        Block::Scenario(_) | Block::Predict(_) | Block::Slider(_)
            if follows(|it| matches!(it, Block::Do(_))) =>
        {
            "only goals, notes and prose can follow a goal, because learners reach it in different ways: start a new part"
        }
        Block::Scenario(_) | Block::Predict(_) | Block::Slider(_) | Block::Do(_)
            if follows(|it| matches!(it, Block::Slider(_))) =>
        {
            "only notes and prose can follow a slider, because learners leave it at different values: start a new part"
        }
        Block::Scenario(_) if matches!(above, [Block::Picture(_)]) => {
            "a part's opening scenario must come first: move the picture block below it"
        }
        Block::Controls(_) if follows(|it| matches!(it, Block::Controls(_))) => {
            "a part can have only one controls block"
        }
        Block::Turn(_) if follows(|block| matches!(block, Block::Turn(_) | Block::Do(_))) => {
            "a part can have only one turn, above its goals: move this block up, or start a new part"
        }
        Block::Diagram(_) if follows(is_diagram) => {
            "a part can have only one diagram: start a new part"
        }
        _ if is_diagram(block) && follows(Block::shows_latency)
            || block.shows_latency() && follows(is_diagram) =>
        {
            "a part cannot show both a diagram and the latency, because they use the same space: start a new part"
        }
        _ => return None,
    })
}
