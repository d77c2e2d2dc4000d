//! Key moments: the steps in which something is decided, such as an election or a commit.
//!
//! A protocol describes each in one record. The headline, the caption, the tally, the highlight, the
//! timeline and the pacing all read that record, so they cannot disagree.
//!
//! The world asks for the record after each step that is not routine. The protocol builds it from the facts that the step cited,
//! because a node often forgets its count once it has a quorum. A step keeps such facts only if its rule is among the `KEY_RULES`,
//! or while it is being explained. Moments are not part of a fingerprint, and random runs and searches do not record them.
//!
//! `sim/world/key_moments.rs` decides how long a moment holds the headline. Between moments, the first true row of the protocol's
//! `headlines.rs` is shown.

use super::assertion::Assertion;
use super::cluster::{Cluster, NodeId, NodeSet};
use super::fact::{Citation, Fact, fill};
use super::headline::About;
use super::headline::{Count, HeadlineFacts};
use super::ranking::Ranking;
use super::rule::Rule;
use super::value::Value;

/// The record of a key moment.
#[derive(Clone, Debug)]
pub struct KeyMoment {
    /// The step in which it happened.
    pub step: u64,
    /// The rule that decided it.
    pub rule: &'static Rule,
    /// The node at which it happened, if any node can tell.
    pub node: Option<NodeId>,
    /// What was decided. It stays above the picture for as long as the moment lasts.
    pub headline: Phrase,
    /// The reason or the consequence. It stays too, so later steps must not make it false.
    pub caption: Option<Phrase>,
    /// A sentence that is shown before the caption, and only at the moment's own step.
    pub detail: Option<Phrase>,
    /// The values for the names in its phrases.
    pub facts: Vec<(&'static str, Value)>,
    /// The deciding count.
    pub count: Option<Count>,
    /// The comparison of two votes that decided it.
    pub ranking: Option<Ranking>,
    /// False if playback goes on, as it does for the same moment at another node.
    pub holds: bool,
    /// The variables of its node that its words rely on. It ends when one of them changes.
    pub relies_on: &'static [&'static str],
}

/// A sentence with facts in braces, and what it claims.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phrase {
    /// The English template.
    pub says: &'static str,
    /// Its claims.
    pub asserts: &'static [Assertion],
}

impl KeyMoment {
    /// Adds facts for its phrases. They replace those of the same name.
    pub fn with_facts(mut self, cluster: &Cluster, facts: &[Fact]) -> KeyMoment {
        self.facts.retain(|(known, _)| facts.iter().all(|(name, _)| name != known));
        self.facts.extend(facts.iter().map(|(name, value)| (*name, value.value(cluster))));
        self
    }

    /// Replaces the headline, as a service does to tell its protocol's moment in its own words.
    pub fn with_headline(self, says: &'static str, asserts: &'static [Assertion]) -> KeyMoment {
        KeyMoment { headline: Phrase { says, asserts }, ..self }
    }

    /// Sets the caption.
    pub fn with_caption(self, says: &'static str, asserts: &'static [Assertion]) -> KeyMoment {
        KeyMoment { caption: Some(Phrase { says, asserts }), ..self }
    }

    /// Sets the sentence that is true only at its own step.
    pub(crate) fn with_detail(
        self,
        says: &'static str,
        asserts: &'static [Assertion],
    ) -> KeyMoment {
        KeyMoment { detail: Some(Phrase { says, asserts }), ..self }
    }

    /// Sets the deciding count.
    pub fn with_count(self, count: Count) -> KeyMoment {
        KeyMoment { count: Some(count), ..self }
    }

    /// Says whether playback holds at it.
    pub fn holding(self, holds: bool) -> KeyMoment {
        KeyMoment { holds, ..self }
    }

    /// The value of one of its facts.
    pub fn fact(&self, name: &str) -> Option<&Value> {
        self.facts.iter().find(|(known, _)| *known == name).map(|(_, value)| value)
    }

    /// Its headline, in the form that a protocol's other headlines have.
    pub fn claim(&self) -> (&'static str, HeadlineFacts) {
        let Phrase { says, asserts } = self.headline;
        (
            says,
            HeadlineFacts {
                about: About::Other,
                facts: self.facts.clone(),
                count: self.count.clone(),
                asserts,
                caption: None,
            },
        )
    }

    /// The phrases below the headline at a step.
    pub fn phrases_at(&self, step: u64) -> impl Iterator<Item = Phrase> + use<> {
        self.detail.filter(|_| step == self.step).into_iter().chain(self.caption)
    }

    /// The line below the headline at a step.
    pub fn caption_at(&self, step: u64) -> String {
        let sentences = self.phrases_at(step).map(|phrase| fill(phrase.says, &self.facts));
        sentences.collect::<Vec<_>>().join(" ").trim().to_string()
    }
}

/// The step that has just been taken, which a protocol examines for a key moment.
pub struct LastStep<'a> {
    /// Its number.
    pub number: u64,
    /// The nodes.
    pub cluster: &'a Cluster,
    /// The node that it happened to.
    pub node: Option<NodeId>,
    /// The node whose message it delivered.
    pub sender: Option<NodeId>,
    /// True if a liar had changed that message.
    pub is_lie: bool,
    /// True if it completed an fsync that took time.
    pub is_fsync: bool,
    /// True if some node became a leader in it.
    pub has_elected: bool,
    /// True if it committed a command that no node had committed before.
    pub has_committed: bool,
    /// False if the run is outside the protocol's assumptions: a rule is off, the quorums do not
    /// intersect, too many nodes lie, or a disk has lost data. No caption may then promise safety.
    pub has_guarantees: bool,
    /// The latest key moment before it, even if that no longer holds the headline.
    pub previous: Option<&'a KeyMoment>,
    /// The rules that it cited. Those in the protocol's `KEY_RULES` come with their facts.
    pub(crate) citations: &'a [Citation],
    pub(crate) key_rules: &'a [&'static Rule],
}

impl<'a> LastStep<'a> {
    /// Its last citation of one of the protocol's `KEY_RULES`.
    pub fn cited(&self, rule: &'static Rule) -> Option<Cited<'a>> {
        // Other rules have their facts only while tracing is on, so a seek would lose the moment.
        self.key_rules.contains(&rule).then_some(())?;
        let citation = self.citations.iter().rfind(|it| it.rule == rule && !it.facts.is_empty())?;
        Some(Cited { citation, cluster: self.cluster, step: self.number })
    }

    /// A key moment that no citation marks, because only an observer can see it. It has no facts yet.
    pub fn moment(
        &self,
        rule: &'static Rule,
        says: &'static str,
        asserts: &'static [Assertion],
    ) -> KeyMoment {
        moment(self.number, rule, Phrase { says, asserts })
    }
}

/// A citation of the last step, with its facts.
#[derive(Clone, Copy)]
pub struct Cited<'a> {
    citation: &'a Citation,
    cluster: &'a Cluster,
    step: u64,
}

impl<'a> Cited<'a> {
    /// The value of a fact.
    pub fn fact(&self, name: &str) -> Option<&'a Value> {
        self.citation.facts.iter().find(|(known, _)| *known == name).map(|(_, value)| value)
    }

    /// A fact that is a number.
    pub fn number(&self, name: &str) -> Option<u64> {
        match self.fact(name)? {
            Value::Number(number) => u64::try_from(*number).ok(),
            _ => None,
        }
    }

    /// The nodes that a fact names.
    pub fn nodes(&self, name: &str) -> NodeSet {
        let items = match self.fact(name) {
            Some(Value::List(items)) => items.as_slice(),
            Some(value) => std::slice::from_ref(value),
            None => &[],
        };
        let is_named = |node: &NodeId| items.contains(&Value::from_text(self.cluster.name(*node)));
        self.cluster.nodes().filter(is_named).collect()
    }

    /// A fact that is one node. The citing node is `me`.
    pub fn node(&self, name: &str) -> Option<NodeId> {
        self.nodes(name).iter().next()
    }

    /// The key moment that this citation decides. It happens at the citing node, and has the citation's facts.
    pub fn moment(&self, says: &'static str, asserts: &'static [Assertion]) -> KeyMoment {
        KeyMoment {
            node: self.node("me"),
            facts: self.citation.facts.clone(),
            ..moment(self.step, self.citation.rule, Phrase { says, asserts })
        }
    }
}

fn moment(step: u64, rule: &'static Rule, headline: Phrase) -> KeyMoment {
    KeyMoment {
        step,
        rule,
        node: None,
        headline,
        caption: None,
        detail: None,
        facts: Vec::new(),
        count: None,
        ranking: None,
        holds: true,
        relies_on: &[],
    }
}
