//! A position in a history to come back to.

use crate::scenario::statement::Statement;
use crate::scenario::word::Word;
use crate::session::Session;
use quorarium_engine::sim::history::HistoryPoint;

/// A branch and a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bookmark {
    /// The name of the branch.
    pub branch: String,
    /// The step.
    pub step: u64,
}

impl Bookmark {
    /// The present position of a session.
    pub fn of(session: &Session) -> Bookmark {
        let present = session.branches().into_iter().find(|branch| branch.is_current);
        let branch = present.map(|branch| branch.name).unwrap_or_default();
        Bookmark { branch, step: session.position() }
    }

    /// The statement that returns to this position.
    pub fn statement(&self) -> Statement {
        Statement::Switch { name: Word::new(&self.branch), at: Some(self.step) }
    }
}

/// A branch and a point on it. Unlike a [`Bookmark`], it includes the settings that were changed after the last step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchPoint {
    /// The name of the branch.
    pub branch: String,
    /// The point.
    pub at: HistoryPoint,
}

impl BranchPoint {
    /// The present position of a session.
    pub fn of(session: &Session) -> BranchPoint {
        BranchPoint { branch: Bookmark::of(session).branch, at: HistoryPoint::of(session.world()) }
    }

    /// True if it is later than another point, or on another branch.
    pub(crate) fn is_beyond(&self, other: &BranchPoint) -> bool {
        self.branch != other.branch || self.at > other.at
    }
}
