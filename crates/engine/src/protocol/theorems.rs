//! What lets "Can this happen?" answer that something is impossible.
//!
//! A protocol declares its theorems, and the rules that decide a particular state. Each must hold
//! in every continuation: with any delays, losses, duplicates, timeouts, crashes, restarts, heals
//! and requests. They may take for granted that every rule has always been on, that the quorums
//! intersect, that no disk has lost data, and that the liars are tolerated. Where an argument does
//! not clearly apply, it must give no answer, and leave the question to the search.

mod goal;
mod state;

pub use goal::{Comparison, Goal, Shape, Variable};
pub use state::{AnyState, Premises, State};

use super::cluster::{NodeId, NodeSet};
use super::rule::Rule;
use crate::translation::{lookup, tr};

/// What a protocol can prove.
#[derive(Clone, Copy)]
pub struct Theorems {
    /// The reasons for its invariants. The first also stands for all of them together.
    pub invariants: &'static [Theorem],
    /// The reason why its clients' history is linearizable, if it is with these options.
    pub linearizability: fn(&Premises) -> Option<&'static Theorem>,
    /// The options that must not change during a run.
    pub fixed_options: &'static [&'static str],
    /// True if the theorems hold from a given state. The checks of `given` lines are not enough,
    /// because they accept a state whenever they are in doubt.
    pub hold_from: fn(&AnyState) -> bool,
    /// The reason why no continuation of a state reaches a goal.
    pub rule_out: fn(&AnyState, &Goal) -> Option<Argument>,
    /// The timers that a node fires, in order, to be elected.
    pub election_timers: &'static [&'static str],
    /// The rules that can stop a candidate, with the most telling one first.
    pub obstacles: &'static [Obstacle],
}

impl Theorems {
    /// A protocol that proves nothing.
    pub const NONE: Theorems = Theorems {
        invariants: &[],
        linearizability: |_| None,
        fixed_options: &[],
        hold_from: |_| false,
        rule_out: |_, _| None,
        election_timers: &[],
        obstacles: &[],
    };
}

/// A reason that does not depend on the details of a state.
pub struct Theorem {
    /// The invariants that follow from it.
    pub proves: &'static [&'static str],
    /// One to three sentences, marked with `msg!`.
    pub reason: &'static str,
    pub source: &'static str,
    pub rule: &'static Rule,
    /// The runs that show the rule at work, with the most telling one first.
    pub attempts: &'static [Demonstration],
}

/// A kind of run in which a rule stops a violation.
#[derive(Debug, PartialEq)]
pub struct Demonstration {
    /// The condition at the end of the run.
    pub condition: &'static str,
    /// What happens in every such run, marked with `msg!`.
    pub says: &'static str,
}

/// A rule that stops a candidate.
pub struct Obstacle {
    pub rule: &'static Rule,
    /// True if the candidate follows the rule, and false if its voters do.
    pub is_own: bool,
    /// The sentence about it, from the names of the nodes that followed it.
    pub says: fn(&str) -> String,
}

/// The reason why a goal is out of reach.
#[derive(Clone, Debug, PartialEq)]
pub struct Argument {
    pub reason: String,
    pub source: &'static str,
    pub rule: &'static Rule,
    pub votes: Vec<Vote>,
    /// A sentence about what it has checked beyond the usual assumptions, marked with `msg!`.
    pub checked: Option<&'static str>,
    /// The node whose election would come closest to the goal.
    pub candidate: Option<NodeId>,
    pub attempts: &'static [Demonstration],
}

/// The nodes that would treat a candidate alike.
#[derive(Clone, Debug, PartialEq)]
pub struct Vote {
    pub nodes: Vec<NodeId>,
    pub is_granted: bool,
    /// A sentence that begins with their names.
    pub says: String,
}

impl Theorem {
    pub fn argument(&self) -> Argument {
        Argument {
            reason: lookup(self.reason).to_string(),
            source: self.source,
            rule: self.rule,
            votes: Vec::new(),
            checked: None,
            candidate: None,
            attempts: self.attempts,
        }
    }
}

impl Premises<'_> {
    /// The nodes that can still exchange messages with a node, including that node.
    pub(crate) fn in_touch_with(&self, node: NodeId) -> NodeSet {
        if self.down.contains(node) { node.into() } else { self.remaining() }
    }

    /// The voters that do not stay down.
    pub(crate) fn remaining(&self) -> NodeSet {
        self.cluster.voters() - self.down
    }

    /// The argument that some nodes are too few for the quorum that a rule demands.
    pub(crate) fn too_few(
        &self,
        nodes: NodeSet,
        needed: usize,
        rule: &'static Rule,
    ) -> Option<Argument> {
        // A node that is cut off can still count itself.
        if nodes.len().max(1) >= needed {
            return None;
        }

        let left = self.remaining().len();
        let all = self.cluster.voters().len();
        let reason = match left < needed {
            true => tr!(
                "That takes a quorum of {needed}, but the crashes leave only {left} of {all} voters.",
                needed,
                left,
                all
            ),
            false => tr!("A node that stays down cannot collect a quorum.").to_string(),
        };

        Some(Argument {
            reason,
            source: rule.section,
            rule,
            votes: Vec::new(),
            checked: None,
            candidate: self.remaining().iter().next().filter(|_| left < needed),
            attempts: &[],
        })
    }

    /// The roll call of a candidate that cannot win. Each group of opponents comes with the
    /// sentence about its names.
    pub(crate) fn roll_call(
        &self,
        opponents: &[(NodeSet, Sentence)],
        supporters: NodeSet,
        needed: usize,
    ) -> Vec<Vote> {
        let count = supporters.len();
        let absent: Sentence = &|names| tr!("{names} will stay down.", names);
        let granted: Sentence = &|names| {
            tr!(
                "{names} can give only {count} of the {needed} votes that it needs.",
                names,
                count,
                needed
            )
        };

        let vote = |nodes: NodeSet, is_granted, says: Sentence| Vote {
            nodes: nodes.iter().collect(),
            is_granted,
            says: says(&self.cluster.translated_list(nodes.iter())),
        };
        let mut votes: Vec<Vote> =
            opponents.iter().map(|(nodes, says)| vote(*nodes, false, *says)).collect();
        votes.push(vote(self.down - supporters, false, absent));
        votes.push(vote(supporters, true, granted));

        votes.retain(|it| !it.nodes.is_empty());
        votes
    }
}

/// Makes a sentence about a list of names.
pub(crate) type Sentence<'a> = &'a dyn Fn(&str) -> String;
