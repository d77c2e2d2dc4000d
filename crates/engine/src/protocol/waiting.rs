//! What a cluster is waiting for. A protocol declares it, so that Why? can explain what has not happened.
//!
//! A **round** is a count that has not reached its quorum. The protocol gives its voters, recognizes its messages, and names the
//! rule in its way, if there is one. A **task** is other unfinished work, such as choosing a value or starting pods.

use super::Message;
use super::cluster::{ClientId, NodeId, NodeSet};
use super::command::{CallId, Command, Operation};
use super::erased::AnyMessage;
use super::headline::Count;
use super::rule::Rule;
use crate::translation::{fill, lookup, msg};
use std::ops::RangeInclusive;
use std::rc::Rc;

/// Selects among a node's pending entries and calls, of which there can be thousands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Focus {
    /// The oldest one that is more than a no-op.
    Oldest,
    Entry(u64),
    Call(CallId),
}

impl Focus {
    /// Selects one of the `pending` indexes of a log.
    pub(crate) fn index<'c>(
        self,
        mut pending: RangeInclusive<u64>,
        command: &dyn Fn(u64) -> Option<&'c Command>,
    ) -> Option<u64> {
        pending.find(|index| {
            command(*index).is_some_and(|it| match self {
                Focus::Oldest => *it.operation() != Operation::Noop,
                Focus::Entry(wanted) => *index == wanted,
                Focus::Call(call) => it.call() == Some(call),
            })
        })
    }

    pub(crate) fn admits(self, call: CallId) -> bool {
        self == Focus::Oldest || self == Focus::Call(call)
    }
}

/// What a round is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// The counting node wants to become the leader.
    Candidacy,
    /// The cluster is to get a leader, but the counting node is no candidate.
    NewLeader,
    /// The entry at this index is to be committed.
    Entry(u64),
    /// A call that has no entry is to get its result.
    Call(CallId),
    /// The protocol's [`Task`] is to be done.
    Task,
}

/// The part that a message plays in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundPart {
    /// It asks its receiver for a reply.
    Request,
    /// It makes its sender count.
    Reply,
    Rejection,
    /// It is a reply if it goes to the counting node, and otherwise a request.
    Vote,
}

impl RoundPart {
    pub(crate) fn reply(is_yes: bool) -> RoundPart {
        if is_yes { RoundPart::Reply } else { RoundPart::Rejection }
    }
}

type PartOf = Rc<dyn Fn(&AnyMessage) -> Option<RoundPart>>;

/// The replies that one node is still collecting.
#[derive(Clone)]
pub struct Round {
    pub purpose: Purpose,
    /// The node that counts.
    pub counter: NodeId,
    /// Tells it from the same node's earlier rounds for the same purpose, as a term does.
    pub attempt: u64,
    /// The tally, as the picture shows it.
    pub count: Count,
    /// The nodes that can be counted.
    pub voters: NodeSet,
    /// The rule that the node is waiting on, with a sentence that says more than the count.
    pub obstacle: Option<(&'static Rule, String)>,
    /// A sentence that says why the round is needed, if courses teach a variant without it.
    pub note: Option<&'static str>,
    /// The English sentence about a `{node}` for which no message of the round was seen.
    pub silence: &'static str,
    /// True if other nodes start it, so that its messages can be older than the count.
    pub has_early_messages: bool,
    part: PartOf,
}

impl Round {
    /// The round of the count's owner, in which `part` recognizes the messages.
    pub(crate) fn new<M: Message>(
        purpose: Purpose,
        attempt: u64,
        count: Count,
        voters: NodeSet,
        part: impl Fn(&M) -> Option<RoundPart> + 'static,
    ) -> Round {
        Round {
            purpose,
            counter: count.owner.unwrap_or_default(),
            attempt,
            count,
            voters,
            obstacle: None,
            note: None,
            silence: msg!("{node} has not been asked yet."),
            has_early_messages: false,
            part: Rc::new(move |it| if it.is::<M>() { part(it.read()) } else { None }),
        }
    }

    pub(crate) fn with_obstacle(self, rule: &'static Rule, says: &str) -> Round {
        Round { obstacle: Some((rule, says.to_string())), ..self }
    }

    pub(crate) fn with_note(self, note: Option<&'static str>) -> Round {
        Round { note, ..self }
    }

    pub(crate) fn with_silence(self, silence: &'static str) -> Round {
        Round { silence, ..self }
    }

    pub(crate) fn with_early_messages(self) -> Round {
        Round { has_early_messages: true, ..self }
    }

    /// The same round in a protocol that wraps the messages in its own.
    pub(crate) fn wrapped<M: Message>(self, unwrap: fn(&M) -> AnyMessage) -> Round {
        let part = self.part.clone();
        Round { part: Rc::new(move |it| part(&unwrap(it.read()))), ..self }
    }

    /// The voter that a message belongs to, and its part. That part is never [`RoundPart::Vote`].
    pub fn part_of(
        &self,
        from: NodeId,
        to: NodeId,
        it: &AnyMessage,
    ) -> Option<(NodeId, RoundPart)> {
        let (voter, part) = match (self.part)(it)? {
            RoundPart::Vote if to == self.counter => (from, RoundPart::Reply),
            RoundPart::Vote | RoundPart::Request
                if from != self.counter && !self.has_early_messages =>
            {
                return None;
            }
            RoundPart::Vote | RoundPart::Request => (to, RoundPart::Request),
            reply if to == self.counter => (from, reply),
            _ => return None,
        };
        self.voters.contains(voter).then_some((voter, part))
    }

    /// True if both are the same round, possibly at different steps.
    pub fn is_same_as(&self, other: &Round) -> bool {
        let identity = |it: &Round| (it.purpose, it.counter, it.attempt, it.count.kind);
        identity(self) == identity(other)
    }

    /// The focus under which a protocol lists this round.
    pub fn focus(&self) -> Focus {
        match self.purpose {
            Purpose::Entry(index) => Focus::Entry(index),
            Purpose::Call(call) => Focus::Call(call),
            Purpose::Candidacy | Purpose::NewLeader | Purpose::Task => Focus::Oldest,
        }
    }
}

/// Unfinished work that is neither an election, an entry nor a client's call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Task {
    /// The English sentence that says what has not happened.
    pub pending: &'static str,
    /// The English sentence that follows a remedy, and says what happens then.
    pub done: &'static str,
    /// The client that is in the way, and the words of the command that makes it let go. The
    /// sentence `pending` calls it `{holder}`.
    pub holder: Option<(ClientId, &'static [&'static str])>,
}

impl Task {
    pub const fn new(pending: &'static str, done: &'static str) -> Task {
        Task { pending, done, holder: None }
    }

    pub fn held_by(self, client: ClientId, release: &'static [&'static str]) -> Task {
        Task { holder: Some((client, release)), ..self }
    }

    /// What has not happened, in the reader's language.
    pub fn says(&self) -> String {
        match self.holder {
            Some((client, _)) => fill(self.pending, &[&client]),
            None => lookup(self.pending).to_string(),
        }
    }
}
