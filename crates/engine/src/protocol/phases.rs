//! The phases that a protocol's messages belong to. Each is a column of the space-time diagram.

use super::cluster::{Cluster, NodeId};
use super::fact::Citation;
use super::headline::{Count, CountKind};
use super::rule::Rule;
use super::value::Value;
use crate::translation::msg;

/// One round of messages, such as PBFT's Prepare phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessagePhase {
    /// Its English name.
    pub name: &'static str,
    /// Its purpose in a few English words. `{sender}` stands for the first node that sends in it,
    /// and `{index}` for the position of the first entry that this node sends.
    pub subtitle: &'static str,
    /// The kinds of its messages.
    pub kinds: &'static [&'static str],
    /// True if it takes only the heartbeats among those messages, and the replies to them.
    pub is_for_heartbeats: bool,
    /// What a quorum of its messages decides, if anything.
    pub outcome: Option<PhaseOutcome>,
    /// The rule that a node cites when it has that quorum, and the fact that lists the counted nodes.
    pub quorum_rule: Option<(&'static Rule, &'static str)>,
}

/// What a quorum in a phase decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PhaseOutcome {
    /// The kind of the key moment's count.
    pub count: CountKind,
    /// True if no node can see that quorum.
    pub is_observed: bool,
    /// The English word for the decision, such as "prepared".
    pub word: &'static str,
}

impl MessagePhase {
    /// A client's request, in a protocol that declares no phase for it.
    pub(crate) const REQUEST: MessagePhase =
        MessagePhase::new(msg!("Request"), msg!("{sender} sends a command"), &["Request"]);

    /// The reply to a client, in a protocol that declares no phase for it.
    pub const REPLY: MessagePhase =
        MessagePhase::new(msg!("Reply"), msg!("The client gets the result"), &["Reply"]);

    /// A phase with these kinds of messages.
    pub const fn new(
        name: &'static str,
        subtitle: &'static str,
        kinds: &'static [&'static str],
    ) -> MessagePhase {
        MessagePhase {
            name,
            subtitle,
            kinds,
            is_for_heartbeats: false,
            outcome: None,
            quorum_rule: None,
        }
    }

    /// The same phase, for a protocol whose heartbeats share their kind with other messages.
    pub(crate) const fn for_heartbeats(self) -> MessagePhase {
        MessagePhase { is_for_heartbeats: true, ..self }
    }

    /// The same phase, in which a node that completes this kind of count has decided something.
    pub const fn deciding(self, count: CountKind, word: &'static str) -> MessagePhase {
        MessagePhase { outcome: Some(PhaseOutcome { count, is_observed: false, word }), ..self }
    }

    /// Like [`MessagePhase::deciding`], for a quorum that no node can see.
    pub(crate) const fn deciding_unseen(
        self,
        count: CountKind,
        word: &'static str,
    ) -> MessagePhase {
        MessagePhase { outcome: Some(PhaseOutcome { count, is_observed: true, word }), ..self }
    }

    /// The same phase, whose quorums are marked wherever this rule is cited, even if that is no key
    /// moment. The citation's `fact` lists the nodes that were counted.
    pub const fn by_rule(self, rule: &'static Rule, fact: &'static str) -> MessagePhase {
        MessagePhase { quorum_rule: Some((rule, fact)), ..self }
    }

    /// The quorum of this phase that a step's citations report, if there is one.
    pub fn cited_quorum(&self, citations: &[Citation], cluster: &Cluster) -> Option<Count> {
        let (rule, fact) = self.quorum_rule?;
        let citation = citations.iter().find(|it| it.rule == rule)?;
        let names = match &citation.facts.iter().find(|(name, _)| *name == fact)?.1 {
            Value::List(names) => names.as_slice(),
            name => std::slice::from_ref(name),
        };

        let is_named = |node: &NodeId| names.contains(&Value::from_text(cluster.name(*node)));
        let known = cluster.nodes().filter(is_named).collect();
        Some(Count { kind: self.outcome?.count, known, ..Count::default() })
    }

    /// The phase of a kind of message. A kind that is not declared is a phase of its own.
    pub fn of(kind: &'static str, is_heartbeat: bool, declared: &[MessagePhase]) -> MessagePhase {
        let all = declared.iter().chain(&[MessagePhase::REQUEST, MessagePhase::REPLY]);
        let mut listing = all.filter(|phase| phase.kinds.contains(&kind));

        let special = listing.clone().find(|phase| is_heartbeat && phase.is_for_heartbeats);
        let found = special.or_else(|| listing.find(|phase| !phase.is_for_heartbeats));
        found.copied().unwrap_or(MessagePhase::new(kind, "", &[]))
    }

    /// True if this phase's messages fill the count.
    pub fn fills(&self, count: &Count) -> bool {
        self.outcome.is_some_and(|it| (it.count, it.is_observed) == (count.kind, count.is_observed))
    }
}
