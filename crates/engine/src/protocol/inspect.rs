//! States as seen from outside: one list of variables serves the inspector, conditions, digests and `--json`.

use super::NodeStatus;
use super::cluster::{ClientId, Cluster, NodeId, NodeSet};
use super::command::NOOP;
use super::command::{Command, Origin};
use super::digest::{Digest, Extension, UNUSED};
use super::time::Micros;
use super::value::Value;
use crate::protocol::epoch::Epoch;
use crate::translation::{lookup, tr};
use litemap::LiteMap;
use std::hash::Hash;
use std::rc::Rc;

/// A visitor of the variables of a node or a message.
pub trait Inspect {
    /// Begins a group: the following variables belong under this heading of the paper.
    fn group(&mut self, title: &'static str);
    /// A variable by the paper's name.
    fn variable(&mut self, name: &'static str, value: &dyn Variable);
}

/// A variable that can be shown and compared.
pub trait Variable {
    /// Its value as people read it.
    fn value(&self, cluster: &Cluster) -> Value;
    /// A number that changes when it does.
    fn digest(&self) -> u64;
    /// The nodes, if it is a set of nodes.
    fn nodes(&self) -> NodeSet {
        NodeSet::EMPTY
    }
}

macro_rules! variables {
    ($($type:ty: |$me:ident, $cluster:ident| $value:expr;)*) => {$(
        impl Variable for $type {
            fn value(&self, $cluster: &Cluster) -> Value {
                let $me = self;
                $value
            }
            fn digest(&self) -> u64 {
                Digest::of(self)
            }
        }
    )*};
}

variables! {
    bool: |me, _cluster| Value::Bool(*me);
    u64: |me, _cluster| Value::Number(*me as i64);
    usize: |me, _cluster| Value::Number(*me as i64);
    &'static str: |me, _cluster| Value::Word((*me).to_string());
    Micros: |me, _cluster| Value::Duration(*me);
    NodeId: |me, cluster| Value::from_text(cluster.name(*me));
    // Below a service, the clients of a protocol are nodes, and have their numbers.
    ClientId: |me, cluster| match cluster.has_programs() {
        true => NodeId(me.0 as u8).value(cluster),
        false => Value::Word(me.to_string()),
    };
    Command: |me, _cluster| Value::from_text(&me.to_string());
    String: |me, _cluster| Value::from_text(me);
    Rc<str>: |me, _cluster| Value::from_text(me);
    &Rc<str>: |me, _cluster| Value::from_text(me);
    Origin: |me, _cluster| Value::Word(me.to_string());
    Vec<usize>: |me, cluster| Value::List(me.iter().map(|item| item.value(cluster)).collect());
}

impl Variable for NodeSet {
    fn value(&self, cluster: &Cluster) -> Value {
        Value::List(self.iter().map(|node| node.value(cluster)).collect())
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
    fn nodes(&self) -> NodeSet {
        *self
    }
}

impl<T: Variable> Variable for Option<T> {
    fn value(&self, cluster: &Cluster) -> Value {
        self.as_ref().map_or(Value::None, |inner| inner.value(cluster))
    }
    fn digest(&self) -> u64 {
        self.as_ref().map_or(0, |inner| inner.digest().wrapping_add(1))
    }
}

/// A number that only an extension changes.
impl Variable for Extension<u64> {
    fn value(&self, cluster: &Cluster) -> Value {
        self.0.value(cluster)
    }
    fn digest(&self) -> u64 {
        if self.0 == 0 { UNUSED } else { Digest::of(&self.0) }
    }
}

/// A value for each of some nodes: `nextIndex` and `matchIndex` of a leader.
pub struct ByPeer<'a> {
    /// The nodes.
    pub peers: NodeSet,
    /// The values, by node.
    pub values: &'a [u64],
}

impl Variable for ByPeer<'_> {
    fn value(&self, cluster: &Cluster) -> Value {
        let of_peer = |peer: NodeId| {
            (cluster.name(peer).to_string(), self.values[peer.index()].value(cluster))
        };
        self.peers.iter().map(of_peer).collect()
    }
    fn digest(&self) -> u64 {
        Digest::of(self.values)
    }
}

/// Values by key, such as the replicated map.
impl Variable for LiteMap<String, String> {
    fn value(&self, _cluster: &Cluster) -> Value {
        let pair = |(key, value): (&String, &String)| (key.clone(), Value::from_text(value));
        self.iter().map(pair).collect()
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// A list of items that print as words, such as a log.
pub struct DisplayList<'a, T> {
    /// The items, in order.
    pub items: &'a T,
}

impl<T> Variable for DisplayList<'_, T>
where
    T: Hash,
    for<'b> &'b T: IntoIterator<Item: std::fmt::Display>,
{
    fn value(&self, _cluster: &Cluster) -> Value {
        Value::List(
            self.items.into_iter().map(|item| Value::from_text(&item.to_string())).collect(),
        )
    }
    fn digest(&self) -> u64 {
        Digest::of(self.items)
    }
}

/// The paper's words for what every protocol has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vocabulary {
    /// A leader's number: `term`, `ballot`, `epoch`.
    pub epoch: &'static str,
    /// The letter before that number on a badge: `T`. None where the number names its node.
    pub letter: &'static str,
    /// A leader's whole number as people write it: `3`, or `3.A`.
    pub sample: &'static str,
    /// The number of a place in the log: `index`, `slot`.
    pub place: &'static str,
    /// An entry that stays for good: `committed`, `chosen`.
    pub decided: &'static str,
}

impl Vocabulary {
    /// The number of the node at a place: ballots of one round are told apart by their proposers.
    pub fn epoch_of(&self, number: u16, place: u8) -> Epoch {
        let has_proposer = number > 0 && self.letter.is_empty();
        Epoch { number: number.into(), proposer: has_proposer.then_some(place) }
    }

    /// The number under which a node leads or asks to, as people write it: `T3`, or `3.A`.
    pub fn number(&self, epoch: u64, name: &str) -> String {
        match self.letter {
            "" => format!("{epoch}.{name}"),
            letter => format!("{letter}{epoch}"),
        }
    }
}

/// A node as the stage draws it: role, term and log, without a protocol's types.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeView {
    /// The role's name in scenarios: `follower`, `leader`.
    pub role: &'static str,
    /// The shape that stands for the role.
    pub glyph: Glyph,
    /// The term, ballot or epoch; 0 before the first.
    pub epoch: Epoch,
    /// The leader or primary, in the sense of the scenario's `leader`.
    pub leads: bool,
    /// One line about what it is doing: "1 vote, needs 3".
    pub doing: String,
    /// Words that take the place of its role where they say more: "Phase 1 of 5.P1".
    pub phase: Option<String>,
    /// The number on its badge, `T3` or `5.P1`; empty if it has none.
    pub badge: String,
    /// The variables that others rely on, with their names, where they are better read than its log: `promised 5.P1`.
    pub card: Vec<String>,
    /// The phases that it leads the others through, in order; none if it does not, or if leading has no phases.
    pub phases: Vec<PhaseView>,
    /// The node that it votes for while it looks for a leader, by place in the cluster.
    pub votes_for: Option<usize>,
    /// Its log, in order; an index without an entry below the last one is a gap.
    pub log: Vec<LogCell>,
    /// The last place for which a snapshot stands; 0 if there is none.
    pub covered: u64,
    /// The members as it knows them, where they can change.
    pub members: Option<MembersView>,
}

/// The members as a node knows them, and whom of them it counts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MembersView {
    /// The groups of which a majority is needed.
    pub groups: Vec<MemberGroup>,
    /// Those who learn and count nowhere, each with the part of the log that it has, in percent.
    pub learners: Vec<(NodeId, u8)>,
    /// What the node counts: "Entry 9", "Votes".
    pub what: String,
    /// The command of that entry, or the term of the votes.
    pub says: String,
    /// The index, if it is an entry.
    pub entry: Option<u64>,
}

/// Members of which a majority is needed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberGroup {
    /// "Members"; "Old members" and "New members".
    pub title: String,
    /// The members.
    pub nodes: NodeSet,
    /// Those that the node counts.
    pub counted: NodeSet,
}

impl MembersView {
    /// True while a change needs a majority of the old members and one of the new.
    pub fn is_joint(&self) -> bool {
        self.groups.iter().any(|group| group.title == "Old members")
    }

    /// All that vote.
    pub fn voters(&self) -> NodeSet {
        self.groups.iter().fold(NodeSet::EMPTY, |all, group| all | group.nodes)
    }
}

impl NodeView {
    /// A view with this status and nothing else; its badge is the letter with the epoch.
    pub fn new(status: NodeStatus, glyph: Glyph, letter: &str) -> NodeView {
        let NodeStatus { role, epoch, leads } = status;
        NodeView {
            role,
            glyph,
            epoch,
            leads,
            doing: String::new(),
            phase: None,
            badge: format!("{letter}{epoch}"),
            card: Vec::new(),
            phases: Vec::new(),
            votes_for: None,
            log: Vec::new(),
            covered: 0,
            members: None,
        }
    }

    /// The last place of its log that it knows to be committed together with all places before it; 0 if there is none.
    pub fn committed(&self) -> u64 {
        let known = self.log.iter().filter(|cell| cell.committed);
        self.covered
            + (self.covered + 1..)
                .zip(known)
                .take_while(|(place, cell)| cell.index == *place)
                .count() as u64
    }
}

/// A phase that a leader goes through with those who follow it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PhaseView {
    /// Its name in the paper.
    pub name: &'static str,
    /// Its progress: "epoch promised by 3 of 5".
    pub says: String,
    /// Over, under way or still to come.
    pub state: PhaseState,
}

impl PhaseView {
    /// The phase in words: "Discovery, done: epoch promised by 3 of 5".
    pub fn words(&self) -> String {
        let state = match self.state {
            PhaseState::Done => tr!("done"),
            PhaseState::Now => tr!("in progress"),
            PhaseState::Ahead => tr!("not started"),
        };
        format!("{}, {state}: {}", lookup(self.name), self.says)
    }
}

/// The state of a phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PhaseState {
    /// It is over.
    Done,
    /// It is under way.
    Now,
    /// It has not begun.
    Ahead,
}

/// A ballot, and the progress of its requests at each acceptor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BallotRow {
    /// The same, for its colour.
    pub epoch: Epoch,
    /// The whole number: `5.P1`.
    pub number: String,
    /// The name of the node that took it.
    pub proposer: String,
    /// The value that it is used for, once there is one.
    pub value: Option<String>,
    /// The acceptors in order.
    pub cells: Vec<BallotCell>,
    /// True if a majority has accepted its value.
    pub chosen: bool,
}

/// The two requests of a ballot at one acceptor. Nothing is known of a request that was not made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BallotCell {
    /// The acceptor, by its place in the cluster.
    pub acceptor: usize,
    /// The request for a promise.
    pub promise: Option<RequestStatus>,
    /// The request to accept the value.
    pub accept: Option<RequestStatus>,
}

/// The progress of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestStatus {
    /// It has not arrived yet.
    OnItsWay,
    /// It never arrived, or a crash undid its effect.
    Lost,
    /// It came when it was no longer needed.
    Late,
    /// It is carried out, but not on the disk yet.
    Writing,
    /// It is carried out.
    Done,
    /// It is refused.
    Refused,
}

/// A shape that stands for a role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Glyph {
    /// A follower.
    Circle,
    /// A learner: a circle with an eye.
    Eye,
    /// A proposer.
    Pentagon,
    /// An acceptor.
    Square,
    /// A program: a rounded box.
    Box,
    /// A candidate.
    Diamond,
    /// A leader.
    Hexagon,
}

/// An entry of a log as drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogCell {
    /// Its index, from 1.
    pub index: u64,
    /// The term, ballot or epoch under which it was accepted.
    pub epoch: Epoch,
    /// The whole number, as people write it: `3`, or the ballot `3.A`.
    pub number: String,
    /// The command.
    pub label: String,
    /// True if this node itself knows it to be committed.
    pub committed: bool,
}

impl LogCell {
    /// True if the entry is a no-op.
    pub fn is_noop(&self) -> bool {
        self.label == NOOP
    }
}
