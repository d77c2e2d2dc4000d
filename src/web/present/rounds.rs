//! The rounds in which an audience answers a question.

use quorarium_engine::translation::tr;

/// What the audience does while a question stands: Mazur's peer instruction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Round {
    /// Each decides alone.
    Vote,
    /// Neighbours try to convince each other.
    Talk,
    /// Each decides once more.
    VoteAgain,
}

impl Round {
    /// The words on the screen.
    pub fn says(self) -> &'static str {
        match self {
            Round::Vote => tr!("Vote"),
            Round::Talk => tr!("Talk to a neighbor"),
            Round::VoteAgain => tr!("Vote again"),
        }
    }

    /// The round after this one.
    pub fn next(self) -> Option<Round> {
        [Round::Talk, Round::VoteAgain].get(self as usize).copied()
    }
}
