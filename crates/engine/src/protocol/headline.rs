//! Headlines: one statement about the cluster's current state, from the viewpoint of an outside observer.
//!
//! Each protocol has an ordered list of headlines, and the first whose condition holds is shown above the picture until
//! that condition ends. A headline has at most ten words, and states facts instead of motives.

use super::Protocol;
use super::assertion::{Assertion, claims};
use super::cluster::{ClientId, Cluster, NodeId, NodeSet};
use super::command::{Command, in_sentence, written};
use super::digest::Digest;
use super::fact::{Fact, facts};
use super::inspect::Variable;
use super::invariant::Witness;
use super::key_moment::Phrase;
use super::membership::Membership;
use super::quorum_sizes::QuorumKind::{self, Commit};
use super::value::Value;
use crate::translation::{fill, is_translating, lookup, msg, tr};
use std::fmt;

/// A sentence with placeholders in braces, and a function that returns their values if the sentence is true now.
pub type Headline<P> = (&'static str, fn(&Present<P>) -> Option<HeadlineFacts>);

/// What a headline is about, where other code has to know that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum About {
    /// Anything else.
    #[default]
    Other,
    /// A working leader. Why? explains it by that leader's election.
    Leader,
    /// The leader's latest commit. Why? explains it by the step that committed the counted entry.
    Commit,
    /// The latest state of a service's data.
    Data,
    /// A client's request that has no reply yet.
    Request,
}

impl About {
    /// Says that the result of a headline's condition is about this.
    pub fn of(self, facts: Option<HeadlineFacts>) -> Option<HeadlineFacts> {
        Some(HeadlineFacts { about: self, ..facts? })
    }
}

/// What a headline says.
#[derive(Clone, Debug, Default)]
pub struct HeadlineFacts {
    /// The values for the names in its sentence.
    pub facts: Vec<(&'static str, Value)>,
    /// The nodes that it counts, if any.
    pub count: Option<Count>,
    /// What its sentence claims.
    pub asserts: &'static [Assertion],
    /// The line below it, if no single step explains it.
    pub caption: Option<Phrase>,
    /// Its subject.
    pub about: About,
}

impl HeadlineFacts {
    /// A claim with these facts, and without a count.
    pub fn of(facts: Vec<(&'static str, Value)>) -> HeadlineFacts {
        HeadlineFacts { facts, ..HeadlineFacts::default() }
    }

    /// Sets the line below the headline.
    pub fn with_caption(self, says: &'static str, asserts: &'static [Assertion]) -> HeadlineFacts {
        HeadlineFacts { caption: Some(Phrase { says, asserts }), ..self }
    }
}

/// Adds the claims of a headline's sentence to the result of its condition.
pub fn asserting(
    claim: Option<HeadlineFacts>,
    asserts: &'static [Assertion],
) -> Option<HeadlineFacts> {
    Some(HeadlineFacts { asserts, ..claim? })
}

/// Gives a headline about a leader that is cut off the tally of the write that it cannot commit.
pub(crate) fn with_pending_write<P: Protocol>(
    now: &Present<P>,
    is_cut_off: fn(&Present<P>) -> Option<HeadlineFacts>,
    is_pending: fn(&Present<P>) -> Option<HeadlineFacts>,
) -> Option<HeadlineFacts> {
    let claim = is_cut_off(now)?;
    let count = claim.count.or_else(|| is_pending(now)?.count);
    Some(HeadlineFacts { count, ..claim })
}

/// A tally: the nodes that one node has counted toward a decision.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Count {
    /// The node that drives the protocol's phases, if the count is for one of those phases.
    pub hub: Option<NodeId>,
    /// What the counted nodes have done.
    pub kind: CountKind,
    /// The object of that action: the entry that they have, the candidate that they voted for.
    pub what: String,
    /// The node whose election, ballot or read is counted.
    pub owner: Option<NodeId>,
    /// True if a client is waiting for this count, so that it matters more than the headline's own.
    pub is_pending: bool,
    /// The nodes that the counting node knows about.
    pub known: NodeSet,
    /// The nodes that qualify, but whose replies the counting node has not received yet.
    pub unheard: NodeSet,
    /// The nodes whose rejections the counting node has received.
    pub rejected: NodeSet,
    /// The index of the counted entry, if the count is about an entry. In that case the `unheard` nodes count too.
    pub entry: Option<u64>,
    /// The number of nodes that are eligible.
    pub of: usize,
    /// The number of nodes that are enough, if that is not simply a majority.
    pub quorum: Option<usize>,
    /// How many are enough, and for what: "Three needed to elect a leader."
    pub enough: String,
    /// The words below the number: "replicas of entry 10". If it is empty, [`Count::subject`] is used.
    pub label: String,
    /// The client that counts, if it is not a node.
    pub client: Option<ClientId>,
    /// True if it counts what is true, which no node knows.
    pub is_observed: bool,
    /// True if no number of nodes is enough.
    pub has_no_threshold: bool,
    /// The nodes whose replies arrived after the deciding one. They do not add to the number.
    pub late: NodeSet,
    /// The phases of the election or request that it belongs to.
    pub checklist: Option<Checklist>,
    /// A joint configuration has two groups of voters. The other fields count the weaker group, and this one the other.
    pub other_group: Option<OtherGroup>,
}

/// The part of a [`Count`] that is about the second group of a joint configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OtherGroup {
    pub is_old: bool,
    pub known: NodeSet,
    pub unheard: NodeSet,
    pub of: usize,
}

/// The phases of an election or a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checklist {
    /// What they are the phases of: "Writing x←1".
    pub title: String,
    /// Their English names, in order.
    pub phases: &'static [&'static str],
    /// The position of the phase in progress. It is past the last one once all are done.
    pub current: usize,
}

impl Checklist {
    /// A checklist whose phases are done up to the `current` one.
    pub fn new(title: String, phases: &'static [&'static str], current: usize) -> Checklist {
        Checklist { title, phases, current }
    }
}

/// What the nodes of a [`Count`] have done.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CountKind {
    /// They have an entry on disk.
    #[default]
    Replicas,
    /// They voted for a candidate.
    Votes,
    /// They would vote for a pre-candidate.
    PreVotes,
    /// They promised a ballot or an epoch.
    Promises,
    /// They accepted a value.
    Accepts,
    /// They confirmed that a leader may serve a read.
    Read,
    /// They connected to a prospective leader.
    Followers,
    /// They adopted a new leader's history.
    Synced,
    /// They are running.
    Up,
    /// They replied to a query.
    Replies,
    /// They acknowledged a value or a decision.
    Acknowledgments,
    /// They voted to commit a transaction.
    YesVotes,
    /// They prepared a request.
    Prepares,
    /// They executed a request.
    Executions,
    /// They asked for a view.
    ViewChanges,
    /// They are running pods. The count's sets then number the pods from 0, and name no nodes.
    Pods,
}

impl Count {
    /// Counts the nodes that a node has heard from, and marks those whose replies have not arrived yet. A quorum is `needed` out
    /// of `of` nodes. `enough` is a sentence, in which `{n}` is the size of the quorum.
    pub(crate) fn toward_quorum(
        what: &str,
        known: NodeSet,
        done: NodeSet,
        (needed, of): (usize, usize),
        enough: &str,
    ) -> Count {
        let unheard = done.iter().filter(|node| !known.contains(*node)).collect();
        let enough = fill(enough, &[&capitalised(&in_words(needed))]);
        let quorum = Some(needed).filter(|needed| *needed != of / 2 + 1);
        Count { what: what.to_string(), known, unheard, of, quorum, enough, ..Count::default() }
    }

    /// Counts toward a quorum of a configuration, and leaves out the nodes that have no vote. In `enough`, `{n}` is that quorum.
    pub fn among(
        members: &Membership,
        kind: QuorumKind,
        (known, done): (NodeSet, NodeSet),
        (what, enough): (&str, &str),
    ) -> Count {
        let group = members.weakest_group(kind, known);
        let size = (members.needed(kind, group), group.len());
        let count = Count::toward_quorum(what, known & group, done & group, size, enough);

        let is_old = group == members.voters;
        let other = if is_old { members.old_voters } else { members.voters };
        let unheard = (done & other) - known;
        let other = OtherGroup { is_old, known: known & other, unheard, of: other.len() };
        Count { other_group: members.is_joint().then_some(other), ..count }
    }

    /// The nodes that the counting node knows about, in both groups of a joint configuration.
    pub fn in_all_groups(&self) -> NodeSet {
        self.other_group.map_or(self.known, |other| self.known | other.known)
    }

    /// The count in digits: "2 of 3", or "2 of 3 old and 1 of 3 new".
    pub fn share(&self) -> String {
        let share = |known: NodeSet, all: usize| tr!("{have} of {all}", have = known.len(), all);
        let own = share(self.known, self.of);
        let Some(other) = self.other_group else { return own };
        let theirs = share(other.known, other.of);
        let (old, new) = if other.is_old { (theirs, own) } else { (own, theirs) };
        tr!("{old} old and {new} new", old, new)
    }

    /// The number of nodes that are enough.
    pub fn needed(&self) -> usize {
        self.quorum.unwrap_or(self.of / 2 + 1)
    }

    /// How many more replies the counting node needs, or `None` if it has a quorum.
    pub(crate) fn missing(&self, what: &'static str) -> Option<More> {
        let missing = self.needed().saturating_sub(self.known.len());
        (missing > 0).then_some(More(missing, what))
    }

    /// Sets the words below the number.
    pub fn with_label(self, label: String) -> Count {
        Count { label, ..self }
    }

    /// Sets the phases.
    pub(crate) fn with_checklist(self, checklist: Checklist) -> Count {
        Count { checklist: Some(checklist), ..self }
    }

    /// Makes this a count that has decided something. With a rule off, fewer nodes than a quorum can.
    pub fn reached(self) -> Count {
        let n = self.known.len();
        match n < self.needed() {
            true => Count {
                quorum: Some(n),
                enough: tr!("With the rule off, a quorum is {n}.", n),
                ..self
            },
            false => self,
        }
    }

    /// True if both count the same thing at the same node.
    pub fn is_same_as(&self, other: &Count) -> bool {
        (self.kind, self.owner, self.client, self.entry)
            == (other.kind, other.owner, other.client, other.entry)
            && (self.is_observed, &self.what, &self.label)
                == (other.is_observed, &other.what, &other.label)
    }

    /// Makes this a count of the nodes that have an entry.
    pub fn of_entry(self, index: u64) -> Count {
        Count { entry: Some(index), ..self }
    }

    /// Makes this a count for a leader that drives the protocol's phases.
    pub(crate) fn for_leader(self, leader: NodeId) -> Count {
        Count { hub: Some(leader), ..self }
    }

    /// Says what is counted, and for which node.
    pub fn of_kind(self, kind: CountKind, owner: NodeId) -> Count {
        Count { kind, owner: Some(owner), ..self }
    }

    /// The words that follow "3 of 5", such as "voted for A" or "have x←1".
    pub fn subject(&self) -> String {
        let (what, is_one) = (&self.what, self.counted().len() == 1);
        match self.kind {
            CountKind::Replicas if is_one => tr!("has {what}", what),
            CountKind::Replicas => tr!("have {what}", what),
            CountKind::Votes => tr!("voted for {node}", node = what),
            CountKind::PreVotes => tr!("would vote for {node}", node = what),
            CountKind::Promises => tr!("promised {promised}", promised = what),
            CountKind::Accepts => tr!("accepted {what}", what),
            CountKind::Read => tr!("confirmed {what}", what),
            CountKind::Followers => tr!("connected to {node}", node = what),
            CountKind::Synced => tr!("synced with {node}", node = what),
            CountKind::Up => tr!("running").to_string(),
            CountKind::Pods => tr!("running pods").to_string(),
            CountKind::Replies => tr!("replied").to_string(),
            CountKind::Acknowledgments => tr!("acknowledged {what}", what),
            CountKind::YesVotes => tr!("yes votes received").to_string(),
            CountKind::Prepares => tr!("prepared {what}", what),
            CountKind::Executions => tr!("executed {what}", what),
            CountKind::ViewChanges => tr!("asked for view {view}", view = what),
        }
    }

    /// The nodes that the headline counts.
    pub fn counted(&self) -> NodeSet {
        match self.entry {
            Some(_) => self.known.iter().chain(self.unheard.iter()).collect(),
            None => self.known,
        }
    }
}

/// A cluster at one instant.
pub struct Present<'a, P: Protocol> {
    /// The nodes and the disks.
    pub witness: &'a dyn Witness<P>,
    /// What is known from outside, such as the chosen value.
    pub ghost: &'a P::Ghost,
    /// The directions in which messages are lost.
    pub cuts: &'a [(NodeId, NodeId)],
}

impl<'a, P: Protocol> Present<'a, P> {
    /// The cluster.
    pub fn cluster(&self) -> &'a Cluster {
        self.witness.cluster()
    }

    /// The voting members.
    pub fn voters(&self) -> NodeSet {
        P::voters(self.ghost, self.cluster())
    }

    /// The configuration that a node uses, or the committed one while the node is down.
    pub(crate) fn membership_at(&self, node: NodeId) -> Membership {
        P::membership(self.ghost, self.witness.node(node), self.cluster())
    }

    /// The number of voters that elect a leader, in a protocol whose membership is fixed.
    pub(crate) fn election_quorum(&self) -> usize {
        self.cluster().quorums().election(self.voters().len())
    }

    /// The number of voters that commit a value, in such a protocol.
    pub(crate) fn commit_quorum(&self) -> usize {
        self.cluster().quorums().commit(self.voters().len())
    }

    /// The nodes that run.
    pub fn running(&self) -> impl Iterator<Item = (NodeId, &'a P)> {
        self.cluster().nodes().filter_map(|node| Some((node, self.witness.node(node)?)))
    }

    /// The nodes that act as leader.
    fn leaders(&self) -> impl Iterator<Item = (NodeId, &'a P)> {
        self.running().filter(|(_, node)| node.status().leads)
    }

    /// The leader, or the one with the highest epoch if there are several. A node stops counting as the leader once no
    /// commit quorum would accept it, even if it does not know that yet.
    pub fn leader(&self) -> Option<(NodeId, &'a P)> {
        let latest = self.leaders().max_by_key(|(_, node)| node.status().epoch);
        latest.filter(|(_, leader)| self.is_heeded(leader))
    }

    /// True if a commit quorum would still accept this leader.
    fn is_heeded(&self, leader: &P) -> bool {
        let members = P::membership(self.ghost, Some(leader), self.cluster());
        members.has_quorum(Commit, self.disks(|disk| P::heeds(disk, leader)))
    }

    /// The nodes whose disks match a predicate.
    pub fn disks(&self, holds: impl Fn(&P::Stable) -> bool) -> NodeSet {
        self.cluster().nodes().filter(|node| holds(self.witness.disk(*node))).collect()
    }

    /// The running nodes that can receive messages from a node, including the node itself.
    fn hearers(&self, node: NodeId) -> NodeSet {
        let running = self.running().map(|(other, _)| other);
        running.filter(|other| !self.cuts.contains(&(node, *other))).collect()
    }

    /// True if this node cannot reach any other node.
    pub fn is_alone(&self, node: NodeId) -> bool {
        self.cluster().size() > 1 && self.hearers(node).len() == 1
    }

    /// True if this node can reach this many voters, including itself.
    pub(crate) fn reaches(&self, node: NodeId, needed: usize) -> bool {
        (self.hearers(node) & self.voters()).len() >= needed
    }

    /// True if this node can reach a quorum of its own configuration.
    pub(crate) fn reaches_quorum(&self, node: NodeId, kind: QuorumKind) -> bool {
        self.membership_at(node).has_quorum(kind, self.hearers(node))
    }

    /// True if there is a leader that can reach a commit quorum.
    pub fn is_led(&self) -> bool {
        self.leader().is_some_and(|(leader, _)| self.reaches_quorum(leader, Commit))
    }

    /// The facts of a headline that is true.
    pub fn claim(&self, facts: &[Fact]) -> Option<HeadlineFacts> {
        let facts = facts.iter().map(|(name, value)| (*name, value.value(self.cluster())));
        Some(HeadlineFacts::of(facts.collect()))
    }

    /// Like [`Present::claim`], with a count that fills in `{have}` and `{all}`.
    pub fn count(&self, facts: &[Fact], count: Count) -> Option<HeadlineFacts> {
        let (have, all) = (Number(count.counted().len()), Number(count.of));
        let mut claim = self.claim(facts)?;
        claim.facts.extend(self.claim(facts![have, all])?.facts);
        Some(HeadlineFacts { count: Some(count), ..claim })
    }
}

/// Too few voters are running to commit, or to elect a leader while there is none.
pub(crate) fn too_few_run<P: Protocol>(now: &Present<P>) -> Option<HeadlineFacts> {
    let running: NodeSet = now.running().map(|(node, _)| node).collect();
    let could_lead = |node: NodeId| {
        let members = now.membership_at(node);
        members.electable.contains(node) && members.has_both_quorums(running)
    };
    let has_quorum = match now.leader() {
        Some((leader, _)) => now.membership_at(leader).has_quorum(Commit, running),
        None => running.iter().any(could_lead),
    };
    (!has_quorum).then(HeadlineFacts::default)
}

/// Several nodes are candidates. Up to three of them are named.
pub fn compete<P: Protocol>(now: &Present<P>, candidates: NodeSet) -> Option<HeadlineFacts> {
    let many = Value::Word(tr!("{count} nodes", count = capitalised(&in_words(candidates.len()))));
    match candidates.len() {
        0 | 1 => None,
        2 | 3 => now.claim(facts![candidates]),
        _ => Some(HeadlineFacts::of(vec![("candidates", many)])),
    }
}

/// A stale leader is still acting, although a new one has been elected and can commit.
pub(crate) fn leads_no_more<P: Protocol>(now: &Present<P>) -> Option<HeadlineFacts> {
    let (leader, _) = now.leader()?;
    let (old, _) = now.leaders().find(|(node, _)| *node != leader)?;
    let replies = |node: &NodeId| !now.cuts.contains(&(*node, leader));
    let reached = now.hearers(leader).iter().filter(replies).collect();
    let can_commit = now.membership_at(leader).has_quorum(Commit, reached);
    let count = capitalised(&in_words(now.leaders().count()));
    let claim = now.claim(facts![old, leader, count]).filter(|_| can_commit)?;
    let caption =
        msg!("{old} is a stale leader. It has not learned that {leader} has replaced it.");
    Some(claim.with_caption(caption, claims![is stale(old, leader)]))
}

/// The quorums do not intersect, so a new leader was elected although the old one still has a commit quorum.
pub(crate) fn both_can_commit<P: Protocol>(now: &Present<P>) -> Option<HeadlineFacts> {
    if now.cluster().quorums_intersect() {
        return None;
    }
    let can_commit = |(node, leader): &(NodeId, &P)| {
        let heeding = now.disks(|disk| P::heeds(disk, leader)) & now.hearers(*node);
        now.membership_at(*node).has_quorum(Commit, heeding)
    };
    let mut leaders = now.leaders().filter(can_commit).map(|(node, _)| node);
    let (one, other) = (leaders.next()?, leaders.next()?);
    now.claim(facts![one, other])
}

/// A leader is still acting, although a majority has moved to a later epoch, and there is no new leader yet.
pub fn is_deposed<P: Protocol>(now: &Present<P>) -> Option<HeadlineFacts> {
    let (old, _) = now.leaders().next()?;
    now.claim(facts![old])
}

/// The leader cannot reach any other node.
pub(crate) fn leads_alone<P: Protocol>(now: &Present<P>) -> Option<HeadlineFacts> {
    let (leader, _) = now.leader()?;
    let needs_no_other = now.membership_at(leader).has_quorum(Commit, leader.into());
    if now.is_alone(leader) && !needs_no_other { now.claim(facts![leader]) } else { None }
}

/// The leader cannot reach a commit quorum.
pub(crate) fn leads_too_few<P: Protocol>(now: &Present<P>) -> Option<HeadlineFacts> {
    let (leader, _) = now.leader()?;
    if now.reaches_quorum(leader, Commit) { None } else { now.claim(facts![leader]) }
}

/// There is a leader.
pub fn leads<P: Protocol>(now: &Present<P>) -> Option<HeadlineFacts> {
    let (leader, _) = now.leader()?;
    now.claim(facts![leader])
}

/// Always holds, so it ends a list of headlines.
pub fn otherwise<P: Protocol>(_: &Present<P>) -> Option<HeadlineFacts> {
    Some(HeadlineFacts::default())
}

/// True if the counted nodes are a quorum. A wiped disk may have reduced them below that.
pub fn is_held(claim: &HeadlineFacts) -> bool {
    claim.count.as_ref().is_some_and(|count| count.counted().len() >= count.needed())
}

/// True if a headline can be about this command: it is a write, and not a retry of a command that is already in the log.
pub fn is_news<'a>(command: &Command, mut earlier: impl Iterator<Item = &'a Command>) -> bool {
    let writes = !command.is_internal() && !command.operation().is_read();
    writes && (command.call().is_none() || earlier.all(|it| it != command))
}

/// The indexes at which to look for the original of a retry at this index. A client retries after
/// one timeout, so the search can stop early, and costs the same in a log of any length.
pub(crate) fn shortly_before(index: u64) -> std::ops::Range<u64> {
    index.saturating_sub(256).max(1)..index
}

/// A number in a sentence: "two", "twelve" as 12.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Number(pub usize);

/// A number of additional things: "one more vote", "two more votes".
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct More(pub usize, pub &'static str);

/// A command as a sentence names it. A long command is replaced by a noun and, if it has one, its index: "x←1", "Entry 5", "The value".
#[derive(Clone, Copy, Debug)]
pub struct Named<'a>(pub &'a Command, pub &'static str, pub Option<u64>);

/// The maximum length of a command that is shown in full.
const SHORT: usize = 9;

/// The word with its first letter in upper case.
pub fn capitalised(word: &str) -> String {
    let mut letters = word.chars();
    let first = letters.next().map(|first| first.to_ascii_uppercase());
    first.into_iter().chain(letters).collect()
}

/// A number up to ten as a word, and any other in digits. Translations always get digits, because many languages inflect numerals.
pub fn in_words(number: usize) -> String {
    const WORDS: [&str; 11] =
        ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
    let word = WORDS.get(number).filter(|_| !is_translating());
    word.map_or_else(|| number.to_string(), |word| (*word).to_string())
}

macro_rules! words {
    ($($type:ty: |$me:ident| $digest:expr, $value:expr;)*) => {$(
        impl Variable for $type {
            fn value(&self, _cluster: &Cluster) -> Value {
                let $me = self;
                Value::Word($value)
            }
            fn digest(&self) -> u64 {
                let $me = self;
                Digest::of($digest)
            }
        }
    )*};
}

words! {
    Number: |me| me, in_words(me.0);
    More: |me| me, me.words();
    Named<'_>: |me| &(me.0, me.2), me.in_sentence();
}

impl Named<'_> {
    /// The command's own text, if it is short enough to be shown.
    fn text(&self) -> Option<String> {
        let text = self.0.to_string();
        (!self.0.is_unstated() && text.chars().count() <= SHORT).then_some(text)
    }

    fn in_sentence(&self) -> String {
        self.text().map_or_else(|| self.to_string(), |text| in_sentence(&text))
    }
}

impl fmt::Display for Named<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Named(_, other, place) = self;
        match (self.text(), place) {
            (Some(text), _) => f.write_str(&written(&text)),
            (None, Some(place)) => write!(f, "{} {place}", lookup(other)),
            (None, None) => f.write_str(lookup(other)),
        }
    }
}

/// The singular and plural phrases of [`More`] that translators get. Other nouns stay in English.
const MORE: [[&str; 2]; 8] = [
    [msg!("one more vote"), msg!("{n} more votes")],
    [msg!("one more promise"), msg!("{n} more promises")],
    [msg!("one more follower"), msg!("{n} more followers")],
    [msg!("one more acknowledgment"), msg!("{n} more acknowledgments")],
    [msg!("one more reply"), msg!("{n} more replies")],
    [msg!("one more ACK"), msg!("{n} more ACKs")],
    [msg!("one more acceptor"), msg!("{n} more acceptors")],
    [msg!("one more pod"), msg!("{n} more pods")],
];

impl More {
    fn words(self) -> String {
        let More(count, noun) = self;
        let singular = format!("one more {noun}");
        match MORE.iter().find(|[known, _]| *known == singular) {
            _ if count == 1 => lookup(&singular).to_string(),
            Some([_, plural]) => fill(plural, &[&in_words(count)]),
            None => format!("{} more {noun}s", in_words(count)),
        }
    }
}
