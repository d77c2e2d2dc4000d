//! The two states that a what-if compares, and what has happened between them.

use super::claim::{Because, Cited};
use super::{Span, Wording};
use crate::explain::stall::wait::has_leaders;
use crate::session::Session;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::outcome::{Decision, Outcome};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::consequences::Noticed;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::history::Record;
use quorarium_engine::sim::trace::{Sentence, TraceLine};
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, tr};

/// A deciding step is searched for this many steps before the reader's actions too, because a move often only brings to light
/// what an earlier election has decided.
const STEPS_BEFORE: u64 = 512;

pub(super) struct Change<'s> {
    pub session: &'s Session,
    /// The state before the reader's actions.
    pub before: World,
    /// The settled state.
    pub after: &'s World,
    pub span: Span,
    pub wording: Wording,
    /// What the users saw before the reader's actions, and after each step that changed it.
    pub sightings: Vec<Sighting>,
    /// The consequences on the way, and shortly before it. A world remembers only those since the last action.
    pub noticed: Vec<Noticed>,
    /// The rules that have decided something, counted a quorum or ended a leadership, in order.
    cited: Vec<Cited>,
}

pub(super) struct Sighting {
    pub step: u64,
    pub time: Micros,
    pub outcomes: Vec<Outcome>,
}

impl Sighting {
    fn of(world: &World) -> Sighting {
        Sighting { step: world.steps(), time: world.now(), outcomes: world.outcomes() }
    }
}

impl<'s> Change<'s> {
    /// Replays the way to the present step once.
    pub fn new(session: &'s Session, span: Span, wording: Wording) -> Change<'s> {
        let (before, after) = (session.history().world_at(span.from), session.world());
        let mut sightings = vec![Sighting::of(&before)];
        let mut see = |sighting: Sighting| {
            if sightings.last().is_some_and(|last| last.outcomes != sighting.outcomes) {
                sightings.push(sighting);
            }
        };

        let (mut cited, mut noticed) = (Vec::new(), Vec::new());
        let is_decisive =
            |rule: &&Rule| rule.decides.is_some() || rule.counts.is_some() || rule.ends_leadership;
        session.history().skim(
            span.from.saturating_sub(STEPS_BEFORE),
            after.steps(),
            &mut |world, event| {
                let Some(event) = event else { return };
                let (step, node) = (event.step, event.node);
                let rules = || event.citations.iter().map(|citation| citation.rule);
                cited.extend(rules().filter(is_decisive).map(|rule| Cited { step, node, rule }));
                noticed.extend(
                    world
                        .consequences()
                        .recent()
                        .iter()
                        .filter(|recent| recent.step == step)
                        .cloned(),
                );
                if step <= span.from {
                    return;
                }

                // Heartbeats and renewals change nothing that the users see, and they are most of a service's steps.
                if world.last_notable_step() == step || rules().any(|rule| rule.decides.is_some()) {
                    see(Sighting::of(world));
                }
            },
        );
        see(Sighting::of(after));

        Change { session, before, after, span, wording, sightings, noticed, cited }
    }

    /// The rules that have made a decision of this kind up to a step, starting with the latest.
    pub fn decisions(&self, kind: Decision, until: u64) -> impl Iterator<Item = Cited> {
        let all = self.cited.iter().rev().copied();
        all.filter(move |cited| cited.step <= until && cited.rule.decides == Some(kind))
    }

    /// The same since the reader's actions.
    pub fn new_decisions(&self, kind: Decision, until: u64) -> impl Iterator<Item = Cited> {
        self.decisions(kind, until).take_while(|cited| cited.step > self.span.from)
    }

    /// The rule by which a node has first stepped down since the reader's actions.
    pub fn step_down(&self, node: NodeId) -> Option<Cited> {
        let mut own = self.cited.iter().copied().filter(|cited| cited.node == Some(node));
        own.find(|cited| cited.step > self.span.from && cited.rule.ends_leadership)
    }

    /// The rule that has counted a quorum in a step, with the nodes that it has counted.
    pub fn quorum_in(&self, step: u64) -> Option<(Cited, NodeSet)> {
        let cited =
            *self.cited.iter().rfind(|cited| cited.step == step && cited.rule.counts.is_some())?;

        // A liar acknowledges what it has not stored.
        let nodes = self
            .counted(cited)
            .filter(|nodes| (*nodes & self.after.cluster().byzantine()).is_empty())?;
        Some((cited, nodes))
    }

    pub fn counted(&self, cited: Cited) -> Option<NodeSet> {
        let mut citations = self.line(cited.step)?.event.citations.into_iter();
        citations
            .rfind(|citation| citation.rule == cited.rule)?
            .counted
            .map(|counted| counted.nodes)
    }

    /// The nodes that a rule's step names under a fact. A client without a network acts within its server's step, so only the
    /// fact `me` tells who has applied a rule.
    pub fn named(&self, Cited { step, rule, .. }: Cited, fact: &str) -> NodeSet {
        let citations = self.line(step).map(|line| line.event.citations).unwrap_or_default();
        let facts = citations
            .iter()
            .filter(|citation| citation.rule == rule)
            .flat_map(|citation| &citation.facts);
        facts
            .filter(|(name, _)| *name == fact)
            .filter_map(|(_, value)| self.after.cluster().node(&value.to_string()))
            .collect()
    }

    pub fn is_by(&self, cited: Cited, node: NodeId) -> bool {
        self.named(cited, "me").contains(node)
    }

    /// The consequences since the reader's actions.
    pub fn consequences(&self) -> impl DoubleEndedIterator<Item = &Noticed> {
        self.noticed.iter().filter(|noticed| noticed.step > self.span.from)
    }

    pub fn line(&self, step: u64) -> Option<TraceLine> {
        self.session.history().trace(step, step).pop()
    }

    /// What a step says as it applies a rule. If it does so several times, this prefers a sentence that has these words.
    pub fn sentence(&self, Cited { step, rule, .. }: Cited, words: &str) -> Option<Sentence> {
        let citations =
            self.line(step)?.event.citations.into_iter().filter(|citation| citation.rule == rule);
        let all = citations.map(|citation| Sentence {
            what: citation.what(),
            why: citation.why(),
            rule: Some(rule),
        });
        all.filter(|sentence| !sentence.why.is_empty())
            .min_by_key(|sentence| !sentence.what.contains(words))
    }

    /// The first of these rules whose step gives a reason in words, as the kind of reason that `told` makes of it.
    pub fn reason_among(
        &self,
        mut all: impl Iterator<Item = Cited>,
        told: fn(Cited) -> Because,
    ) -> Option<(Cited, Because)> {
        all.find(|cited| self.sentence(*cited, "").is_some()).map(|cited| (cited, told(cited)))
    }

    /// The roll call of a node that has no quorum.
    pub fn unreachable(&self, node: NodeId) -> Option<Because> {
        let world = self.after;
        let voters = if has_leaders(world) {
            world.membership_at(node).all_voters()
        } else {
            world.cluster().voters()
        };
        let missing = voters - world.reachable_voters(node);
        let lacks_quorum = [QuorumKind::Commit, QuorumKind::Election]
            .map(|kind| !world.reaches_quorum(node, kind));
        let has_led = world.status(node)?.leads;
        let is_short = lacks_quorum[0] || (lacks_quorum[1] && !has_led);
        (world.host(node).is_awake() && is_short && !missing.is_empty())
            .then_some(Because::Unreachable { node, missing })
    }

    /// What the users see in the end.
    pub fn outcomes(&self) -> &[Outcome] {
        self.sightings.last().map_or(&[], |last| &last.outcomes)
    }

    /// The step since which the users have seen such an outcome without a break, unless they saw one before the reader acted too.
    pub fn first_seen(&self, is_wanted: impl Fn(&Outcome) -> bool) -> Option<u64> {
        let has_it = |sighting: &&Sighting| sighting.outcomes.iter().any(&is_wanted);
        let first = self.sightings.iter().rev().take_while(has_it).last()?;
        (!has_it(&&self.sightings[0])).then_some(first.step)
    }

    /// The last step.
    pub fn end(&self) -> u64 {
        self.after.steps()
    }

    /// The steps between the two states.
    pub fn records(&self) -> impl DoubleEndedIterator<Item = (u64, Record)> {
        let steps = self.span.from + 1..=self.after.steps();
        steps.filter_map(|step| Some((step, self.session.record(step)?)))
    }

    /// The nodes at which the reader has caused an event of this kind.
    pub fn touched(&self, kind: EventKind) -> NodeSet {
        let own = self.records().filter(|(step, record)| {
            record.by_hand && record.kind == kind && Some(*step) != self.span.probe
        });
        let nodes = own.map(|(_, record)| NodeId(record.node));
        nodes.filter(|node| node.index() < self.after.cluster().size()).collect()
    }

    /// True if the reader has sent a request or has proposed a value.
    pub fn has_request(&self) -> bool {
        let is_request = |kind| matches!(kind, EventKind::Request | EventKind::Propose);
        self.records().any(|(_, record)| record.by_hand && is_request(record.kind))
    }

    /// True if a client's write was on its way when the reader acted, or if they have sent one.
    pub fn has_pending_write(&self) -> bool {
        let is_pending = |finding: &super::Finding| finding.weight == super::finding::Weight::Write;
        self.has_request()
            || (self.has_log_of_writes() && super::writes::findings(self).iter().any(is_pending))
    }

    /// The step at which something that is true now became so.
    pub fn when(&self, is_so: impl Fn(&World) -> bool) -> u64 {
        // An earlier world may lack a node that the condition is about.
        let is_new = |world: &World| world.steps() > self.span.from && is_so(world);
        let last = self.after.steps();
        self.session.history().last_became_true(last, &is_new).unwrap_or(last)
    }

    /// True if the clients' writes are the entries of a leader's log, and are few enough to be named.
    pub fn has_log_of_writes(&self) -> bool {
        let world = self.after;
        has_leaders(world)
            && world.protocol().profile().workload == Workload::Requests
            && !world.cluster().has_programs()
            && !world.load().is_on()
    }

    pub fn name(&self, node: NodeId) -> &'s str {
        self.after.cluster().name(node)
    }

    /// The word for a write that is final.
    pub fn decided(&self) -> &'static str {
        match self.wording {
            Wording::Technical | Wording::Timed if has_leaders(self.after) => {
                lookup(self.after.protocol().profile().vocabulary.decided)
            }
            _ => tr!("confirmed"),
        }
    }

    /// "A majority", unless this cluster needs some other quorum.
    pub fn quorum(&self) -> &'static str {
        let members = self.after.membership();
        let voters =
            if has_leaders(self.after) { members.voters } else { self.after.cluster().voters() };
        let is_majority = |kind| members.needed(kind, voters) == voters.len() / 2 + 1;

        // A Byzantine quorum of three is a majority of four only by coincidence.
        match !self.after.has_wary_clients()
            && is_majority(QuorumKind::Election)
            && is_majority(QuorumKind::Commit)
            && !members.is_joint()
        {
            true => tr!("a majority"),
            false => tr!("a quorum"),
        }
    }
}
