//! A lesson that is shown one caption at a time, and the stops into which its parts divide.

use super::{Block, Lesson, Part};
use serde::{Deserialize, Serialize};

/// The settings of a lesson that is shown one caption at a time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Overview {
    /// Words of the scenario, such as `c1`, each with the name that the picture displays in its place.
    pub names: Vec<(String, String)>,
}

/// A place at which an overview waits for the reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stop {
    pub kind: Kind,
    /// The block that it shows.
    pub block: usize,
    /// The number of the part's blocks that apply there.
    pub end: usize,
}

/// What a stop shows above the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Kind {
    /// A headline, and the line below it.
    Caption,
    Question,
    /// The feedback on the reader's choice.
    Answer,
    Goal,
    Summary,
}

impl Lesson {
    /// Its settings, if it is shown one caption at a time. Its review questions have the usual layout anyway.
    pub fn overview(&self) -> Option<&Overview> {
        self.parts.first()?.blocks.iter().find_map(|block| match block {
            Block::Overview(overview) => Some(overview),
            _ => None,
        })
    }
}

impl Part {
    /// Its stops in an overview, in order.
    #[doc(hidden)]
    pub fn stops(&self) -> Vec<Stop> {
        let mut stops = Vec::new();
        for (index, block) in self.blocks.iter().enumerate() {
            let stop = |kind, belongs: fn(&Block) -> bool| {
                let more = self.blocks[index + 1..].iter().take_while(|it| belongs(it)).count();
                Stop { kind, block: index, end: index + 1 + more }
            };
            let is_first_goal = !stops.iter().any(|it: &Stop| it.kind == Kind::Goal);
            match block {
                Block::Headline(_) => stops.push(stop(Kind::Caption, belongs_to_caption)),
                Block::Predict(_) => stops.extend([
                    stop(Kind::Question, |_| false),
                    stop(Kind::Answer, |it| matches!(it, Block::Picture(_))),
                ]),
                Block::Do(_) if is_first_goal => {
                    stops.push(stop(Kind::Goal, |it| matches!(it, Block::Do(_))))
                }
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

pub(super) fn belongs_to_caption(block: &Block) -> bool {
    matches!(block, Block::Prose(_) | Block::Shows(_) | Block::Note(_))
}
