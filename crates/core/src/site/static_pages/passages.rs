//! The passages of a lesson's page, among which Search finds the one that answers a query.
//!
//! The first line names the format. Every other line has a passage's part, its id on the page and its text, separated by tabs.
//! The lines of the summary have the part 0. A line with the word `setup` and an id marks a passage that only sets the scene.
//! Earlier releases skip such a line, so the format has kept its version.

use crate::lesson::player::{Outcome, ShownBlock, statements};
use crate::lesson::prose::{Prose, plain};
use crate::lesson::{Block, Part};
use crate::scenario::invitation;
use std::ops::Range;

pub const FILE: &str = "passages.txt";

const FORMAT: &str = "quorarium passages 1";

pub struct Passages(pub String);

impl Passages {
    pub fn new() -> Passages {
        Passages(format!("{FORMAT}\n"))
    }

    pub fn add(&mut self, part: usize, id: &str, text: &str) {
        if !text.trim().is_empty() {
            self.0 += &format!("{part}\t{id}\t{}\n", text.trim().replace(['\t', '\r', '\n'], " "));
        }
    }

    pub(crate) fn mark_as_setup(&mut self, id: &str) {
        self.0 += &format!("setup\t{id}\n");
    }
}

/// True if the passage in these blocks of a part sets the scene: it opens the part's run, or leads up to something that the reader does.
pub fn is_setup(part: &[Block], passage: Range<usize>) -> bool {
    let is_task = |block: &Block| match block {
        Block::Scenario(text) => statements(text).any(|(_, line)| invitation::is_line(line)),
        _ => matches!(block, Block::Predict(_) | Block::Do(_) | Block::Slider(_)),
    };
    let is_text = |block: &Block| matches!(block, Block::Prose(_) | Block::Shows(_));
    let (above, below) = (&part[..passage.start], &part[passage.end..]);

    let is_opening = !above.iter().any(|block| is_text(block) || is_task(block));
    let next = below
        .iter()
        .find(|block| is_task(block) || matches!(block, Block::Headline(_) | Block::Scenario(_)));

    // A list of several points explains something, even if the reader's next move follows it.
    let explains =
        |block: &Block| matches!(block, Block::Prose(Prose::List(_, items)) if items.len() > 1);
    let own = &part[passage];
    own.iter().any(is_text)
        && (is_opening || next.is_some_and(is_task) && !own.iter().any(explains))
}

/// True if a block continues the passage of the one above it: a caption's line, or a list after its introduction.
pub fn continues(part: &Part, above: &ShownBlock, block: &ShownBlock) -> bool {
    let (ShownBlock::Plain(above), ShownBlock::Plain(block)) = (above, block) else { return false };
    match (above, block) {
        (Block::Headline(_), Block::Prose(_) | Block::Shows(_)) => part.has_captions,
        (Block::Prose(Prose::Paragraph(_)), Block::Prose(Prose::List(..))) => true,
        _ => false,
    }
}

/// The words of a block that can answer a query.
pub fn words(part: &Part, block: &ShownBlock) -> String {
    let texts = match block {
        ShownBlock::Plain(Block::Prose(prose)) => prose.texts(),
        ShownBlock::Question(it) if let Some(Outcome::Right(right)) = it.outcome => {
            vec![&it.predict.choices[right].why]
        }
        _ if !part.has_captions => Vec::new(),
        ShownBlock::Plain(Block::Headline(text)) => vec![text],
        ShownBlock::Plain(Block::Shows(shown)) => shown.iter().map(|(_, says)| says).collect(),

        _ => Vec::new(),
    };
    texts.into_iter().map(|it| plain(it) + " ").collect()
}
