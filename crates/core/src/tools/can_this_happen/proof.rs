//! The proofs behind "No, that is impossible".
//!
//! A protocol declares its theorems and rules. `assumptions` checks that they apply to a run, and
//! `logic` takes a condition apart into the `comparison`s that they can rule out.

mod assumptions;
mod comparison;
mod logic;

use quorarium_engine::protocol::theorems::{Argument, Demonstration, Vote};

use super::attempt::Attempt;
use crate::scenario::condition::Condition;
use crate::session::Session;
use logic::Prover;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocols::theorems;
use quorarium_engine::translation::lookup;

/// The reason why no continuation of a run makes a condition true.
#[derive(Clone, Debug, PartialEq)]
pub struct Proof {
    pub reason: String,
    /// The citation, such as "Raft §5.4.1".
    pub source: String,
    /// The rule that decides it.
    pub rule: Option<&'static Rule>,
    /// The roll call, if it is about one candidate.
    pub votes: Vec<Vote>,
    /// What was checked, and what must stay true.
    pub assumes: String,
    candidate: Option<NodeId>,
    attempts: &'static [Demonstration],
    down: NodeSet,
}

/// The proof for each condition that has one. The nodes in `down` have already been crashed and
/// isolated, and take no further part.
pub fn of(session: &Session, conditions: &[Condition], down: NodeSet) -> Vec<Option<Proof>> {
    let past = assumptions::past(session);
    let state = session.world().proof_state(&past, down);
    let declared = theorems(session.protocol());
    let Some(theorems) = declared.filter(|it| assumptions::hold(session, it, &past, &state)) else {
        return vec![None; conditions.len()];
    };

    let prover = Prover::new(session, theorems, state);
    let present = session.goals(Vec::new());
    let prove = |condition: &Condition| {
        let arguments = prover.refute(&condition.as_meant(session.facts()))?;
        if present.may_be(condition, true, session.world()) {
            return None;
        }
        Proof::new(session, &arguments, down)
    };
    conditions.iter().map(prove).collect()
}

impl Proof {
    /// Combines the arguments against each way in which a condition could become true.
    fn new(session: &Session, arguments: &[Argument], down: NodeSet) -> Option<Proof> {
        let first = arguments.first()?;
        let has_one_roll_call = arguments.iter().all(|it| it.votes == first.votes);

        let usual = assumptions::in_words(session, down);
        let checked = arguments.iter().filter_map(|it| it.checked).map(|it| -> &str { lookup(it) });
        Some(Proof {
            reason: distinct(arguments.iter().map(|it| &*it.reason)).join(" "),
            source: distinct(arguments.iter().map(|it| it.source)).join("; "),
            rule: Some(first.rule),
            votes: if has_one_roll_call { first.votes.clone() } else { Vec::new() },
            assumes: distinct(checked.chain([&*usual])).join(" "),
            candidate: first.candidate,
            attempts: first.attempts,
            down,
        })
    }

    /// The nearest failed attempt, from the state that the proof is about.
    pub fn attempt(&self, session: &Session) -> Option<Attempt> {
        let election = self.candidate.and_then(|it| Attempt::of_candidate(session, it));
        election.or_else(|| {
            self.attempts.iter().find_map(|it| Attempt::of_rule(session, it, self.down))
        })
    }
}

fn distinct<'a>(texts: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut all = Vec::new();
    for text in texts {
        if !all.contains(&text) {
            all.push(text);
        }
    }
    all
}
