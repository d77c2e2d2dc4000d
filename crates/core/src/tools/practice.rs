//! Practice problems in the style of exam questions, generated from a seed.
//!
//! A [`Family`] turns a seed into a [`problem::Problem`]. A generator only invents the state that the question shows. It
//! gets each answer by running the real nodes or a checker, and the scenario that it ran becomes the answer's "Show me".
//!
//! To add a topic, write a generator like `raft/election.rs`, add its `Family` to the group's list, and add an `Examiner` to
//! `tests/session/practice/`. To keep the answers balanced, pick the answer first, and redraw until the state fits. Links name a
//! problem by its topic and seed, so you can reword a released topic, but a change to its states or answers needs a new ID. A
//! new topic changes its group's worksheets, so after a release it needs a new group. To keep the page from picking some of a
//! topic's problems, give its `Family` an `is_advanced`. End each "Show me" at the step that its explanation describes, and name
//! that stop's subject with `Play::about`.

pub mod drawing;
mod general;
mod paxos;
mod play;
pub mod problem;
mod raft;
pub mod still;
pub mod topics;
mod transactions;
pub mod worksheet;
mod zab;

use crate::session::random::Random;
use problem::Problem;
use quorarium_engine::translation::msg;

/// A heading in the list of families.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    /// Ideas that belong to no single protocol.
    Foundations,
    /// Basic Paxos and Multi-Paxos.
    Paxos,
    /// Raft.
    Raft,
    /// ZAB.
    Zab,
    /// Atomic commit.
    Transactions,
}

impl Group {
    /// All groups, in the order of the course.
    pub const ALL: [Group; 5] =
        [Group::Foundations, Group::Paxos, Group::Raft, Group::Zab, Group::Transactions];

    /// The group's name on the command line.
    pub fn id(self) -> &'static str {
        match self {
            Group::Foundations => "foundations",
            Group::Paxos => "paxos",
            Group::Raft => "raft",
            Group::Zab => "zab",
            Group::Transactions => "transactions",
        }
    }

    /// The heading, in English.
    pub fn title(self) -> &'static str {
        match self {
            Group::Foundations => msg!("Foundations"),
            Group::Paxos => "Paxos",
            Group::Raft => "Raft",
            Group::Zab => "ZAB",
            Group::Transactions => msg!("Transactions"),
        }
    }

    /// The group's families, in the order in which the course teaches them.
    pub const fn families(self) -> &'static [Family] {
        match self {
            Group::Foundations => general::FAMILIES,
            Group::Paxos => paxos::FAMILIES,
            Group::Raft => raft::FAMILIES,
            Group::Zab => zab::FAMILIES,
            Group::Transactions => transactions::FAMILIES,
        }
    }
}

/// One kind of question, with a problem for every seed.
#[derive(Debug)]
pub struct Family {
    /// The name in links and on the command line. It never changes.
    pub id: &'static str,
    /// The heading that the family is listed under.
    pub group: Group,
    /// The topic in a few words, in English.
    pub title: &'static str,
    /// The id of the lesson that teaches the topic.
    pub lesson: &'static str,
    /// The protocols that the generator runs. The page must fetch them before it asks for a problem.
    pub protocols: &'static [&'static str],
    generate: fn(&mut Random) -> Result<Problem, String>,
    is_advanced: Option<fn(&mut Random) -> bool>,
}

impl Family {
    /// True if the problem for a seed needs more than the family's lesson teaches. Its link works, but the page does not
    /// pick it. This runs no protocol.
    pub fn is_advanced(&self, seed: u32) -> bool {
        self.is_advanced.is_some_and(|it| it(&mut Random::named(self.id, seed)))
    }

    /// The problem for a seed, which is the same on every machine. This fails only if a protocol has not been fetched.
    pub fn problem(&self, seed: u32) -> Result<Problem, String> {
        (self.generate)(&mut Random::named(self.id, seed))
    }
}

/// All families, group by group.
pub fn families() -> impl Iterator<Item = &'static Family> {
    Group::ALL.into_iter().flat_map(Group::families)
}

/// The family with this id.
pub fn find_family(id: &str) -> Option<&'static Family> {
    families().find(|family| family.id == id)
}
