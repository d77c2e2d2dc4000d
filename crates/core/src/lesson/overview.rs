//! The numbers by which links name the places in a part, and the blocks that make up a caption.

use super::{Block, Part};

/// A place in a part that `?stop=` can name. Released links fix this numbering, so it does not follow the player's passages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stop {
    pub kind: Kind,
    /// The block that it shows.
    pub block: usize,
    /// The number of the part's blocks that apply there.
    pub end: usize,
}

/// What such a place shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A headline, and the line below it.
    Caption,
    Question,
    /// The feedback on the reader's choice.
    Answer,
    Goal,
    Slider,
    Summary,
}

impl Part {
    /// The places that `?stop=` can name, in order.
    pub fn numbered_stops(&self) -> Vec<Stop> {
        let mut stops = Vec::new();
        for (index, block) in self.blocks.iter().enumerate() {
            let stop = |kind, belongs: fn(&Block) -> bool| {
                let more = self.blocks[index + 1..].iter().take_while(|it| belongs(it)).count();
                Stop { kind, block: index, end: index + 1 + more }
            };
            let follows_goal = matches!(self.blocks[..index], [.., Block::Do(_)]);
            match block {
                Block::Headline(_) => stops.push(stop(Kind::Caption, belongs_to_caption)),
                Block::Predict(_) => {
                    // A second picture belongs to the next stop.
                    let answer = stop(Kind::Answer, |it| matches!(it, Block::Picture(_)));
                    stops.extend([
                        stop(Kind::Question, |_| false),
                        Stop { end: answer.end.min(index + 2), ..answer },
                    ]);
                }
                Block::Do(_) if !follows_goal => {
                    stops.push(stop(Kind::Goal, |it| matches!(it, Block::Do(_))))
                }
                Block::Slider(_) => stops.push(stop(Kind::Slider, |_| false)),
                Block::Remember(_) => stops.push(stop(Kind::Summary, |_| false)),
                _ => {}
            }
        }

        // A part counts as done once all of its blocks are shown, including a note at its end.
        if let Some(last) = stops.last_mut() {
            last.end = self.blocks.len();
        }
        stops
    }
}

/// The id of a block's text on its lesson's static page. Both indexes count from 0.
pub fn anchor(part: usize, block: usize) -> String {
    format!("text-{}-{block}", part + 1)
}

pub(super) fn belongs_to_caption(block: &Block) -> bool {
    use Block::{Compare, Diagram, Experiment, Note, Prose, Shows};
    matches!(block, Prose(_) | Shows(_) | Note(_) | Diagram(_) | Compare(_) | Experiment(_))
}
