//! Formats the node's state for display.

use super::acceptor::Acceptor;
use super::learner::{Accepts, Learner};
use super::message::Vote;
use super::node::{Paxos, Persistent, Volatile};
use super::phase::{Phase, Promises};
use super::proposer::Proposer;
use crate::protocol::cluster::{Cluster, NodeSet};
use crate::protocol::command::{Command, Operation};
use crate::protocol::digest::Digest;
use crate::protocol::inspect::{Glyph, Inspect, LogCell, NodeView, ProposalView, Variable};
use crate::protocol::value::Value;
use crate::protocol::{Given, Protocol, Stable};
use crate::protocols::ballot::Ballot;
use crate::translation::{msg, tr};

impl Stable for Persistent {
    fn inspect(&self, see: &mut dyn Inspect) {
        if let Persistent::Proposer { n } | Persistent::Server { n, .. } = self {
            see.group(msg!("On proposers, persistent"));
            see.variable("n", n);
        }
        if let Some(acceptor) = self.acceptor() {
            see.group(msg!("On acceptors, persistent"));
            see.variable("promised", &acceptor.promised);
            see.variable("accepted", &acceptor.accepted);
        }
    }

    fn set_variable(
        &mut self,
        cluster: &Cluster,
        variable: &str,
        value: Given,
    ) -> Result<(), String> {
        let word = match (value, variable) {
            (Given::Word(word), _) => word,
            (Given::List(_), "n" | "promised" | "accepted") => {
                return Err(tr!("{variable} takes a single value, not a list", variable));
            }
            (Given::List(_), _) => {
                return Err(format!(
                    "Basic Paxos chooses a single value, so it has no {variable}: write promised=12 accepted=10:X"
                ));
            }
        };

        match (&mut *self, variable) {
            (Persistent::Proposer { n } | Persistent::Server { n, .. }, "n") => {
                *n = number(cluster, word)?
            }
            (Persistent::Acceptor(acceptor) | Persistent::Server { acceptor, .. }, "promised") => {
                acceptor.promised = number(cluster, word)?;
            }
            (Persistent::Acceptor(acceptor) | Persistent::Server { acceptor, .. }, "accepted") => {
                acceptor.accepted = vote(cluster, word)?;
            }
            (Persistent::Proposer { .. }, _) => {
                return Err(format!(
                    "a proposer does not store \"{variable}\" on disk; it stores only n"
                ));
            }
            (Persistent::Acceptor(_), _) => {
                return Err(format!(
                    "an acceptor does not store \"{variable}\" on disk; it stores only promised and accepted"
                ));
            }
            (Persistent::Server { .. }, _) => {
                return Err(format!(
                    "a server does not store \"{variable}\" on disk; it stores only n, promised and accepted"
                ));
            }
            (Persistent::Learner, _) => {
                return Err(tr!("a learner stores nothing on disk").to_string());
            }
        }

        if let Persistent::Acceptor(acceptor) | Persistent::Server { acceptor, .. } = self {
            // An acceptor that has accepted a proposal has promised its number.
            let accepted = acceptor.accepted.as_ref().map(|vote| vote.n);
            acceptor.promised = acceptor.promised.max(accepted);
        }
        Ok(())
    }
}

fn number(cluster: &Cluster, word: &str) -> Result<Option<Ballot>, String> {
    if word == "none" { Ok(None) } else { Ballot::parse(cluster, word).map(Some) }
}

/// Reads `NUMBER:VALUE` or `none`.
pub(super) fn vote(cluster: &Cluster, word: &str) -> Result<Option<Vote>, String> {
    if word == "none" {
        return Ok(None);
    }

    let wrong = || {
        format!("\"{word}\" is not a valid proposal; write number:value, such as 10:X or 1.P1:X")
    };
    let (n, value) = word.split_once(':').ok_or_else(wrong)?;
    let value = Some(value).filter(|value| !value.is_empty()).ok_or_else(wrong)?;
    let value = Command::new(Operation::Word(value.to_string()), None);
    Ok(Some(Vote { n: Ballot::parse(cluster, n)?, value }))
}

impl Variable for Accepts {
    fn value(&self, cluster: &Cluster) -> Value {
        let line = |(vote, nodes): &(Vote, NodeSet)| (vote.shown(cluster), nodes.value(cluster));
        self.iter().map(line).collect()
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// The volatile variables.
pub(super) fn volatile(node: &Paxos, see: &mut dyn Inspect) {
    if let Some(proposer) = node.proposer() {
        see.group(msg!("On proposers, volatile"));
        see.variable("phase", &proposer.phase.name());
        let (value, accepts) = match &proposer.phase {
            Phase::Idle | Phase::Prepare(_) => (proposer.own.as_ref(), NodeSet::EMPTY),
            Phase::Accept { value, accepts, .. } | Phase::Done { value, accepts } => {
                (Some(value), *accepts)
            }
        };
        let promises = proposer.promises();
        see.variable("own", &proposer.own);
        see.variable("value", &value.cloned());
        see.variable("promises", &promises.map_or(NodeSet::EMPTY, Promises::who));
        see.variable("reported", &promises.and_then(Promises::highest).cloned());
        see.variable("accepts", &accepts);
    }

    if let Some(learner) = node.learner() {
        see.group(msg!("On learners, volatile"));
        see.variable("learned", &learner.value().cloned());
        // A server already has a variable called `accepts`, as a proposer.
        let name = if node.proposer().is_some() { "acceptances" } else { "accepts" };
        see.large_variable(name, &learner.accepts);
    }
}

/// The node as the stage draws it; its "log" is the one proposal that it has accepted, or the value that it has
/// learned.
pub(super) fn node_view(node: &Paxos, cluster: &Cluster) -> NodeView {
    let blank = |glyph| NodeView {
        badge: String::new(),
        ..NodeView::new(node.status(), glyph, Paxos::PROFILE.vocabulary.letter)
    };
    let as_acceptor = |view| match node.acceptor() {
        Some(acceptor) => accepting(acceptor, view, cluster),
        None => view,
    };

    match &node.volatile {
        Volatile::Proposer(proposer) => proposing(proposer, blank(Glyph::Pentagon), cluster),
        Volatile::Acceptor => as_acceptor(blank(Glyph::Square)),
        Volatile::Learner(learner) => learning(learner, blank(Glyph::Eye), cluster),
        Volatile::Server(proposer, learner) => {
            let view = as_acceptor(proposing(proposer, blank(Glyph::Square), cluster));

            // The color shows the highest number that the server has seen, so an older proposal
            // gets no badge.
            let is_latest = proposer.n.is_some_and(|n| n.epoch() == view.epoch);
            let view = if is_latest { view } else { NodeView { badge: String::new(), ..view } };

            let is_learning = learner.learned.is_some() && proposer.promises().is_none();
            if !is_learning {
                return view;
            }
            let view = learning(learner, view, cluster);
            NodeView { doing: view.phase.clone().unwrap_or_default(), phase: None, ..view }
        }
    }
}

fn cell(vote: &Vote, cluster: &Cluster, committed: bool) -> LogCell {
    LogCell { committed, ..vote.n.cell(1, &vote.value, cluster) }
}

fn accepting(acceptor: &Acceptor, blank: NodeView, cluster: &Cluster) -> NodeView {
    let Acceptor { promised, accepted } = acceptor;
    let none = || tr!("none").to_string();
    let promised = promised.map_or_else(none, |n| n.shown(cluster));
    let vote = |vote: &Vote| format!("{} {}", vote.n.shown(cluster), vote.value);
    let voted = accepted.as_ref().map_or_else(none, vote);
    NodeView {
        card: vec![tr!("promised {promised}", promised), tr!("accepted {voted}", voted)],
        log: accepted.iter().map(|vote| cell(vote, cluster, false)).collect(),
        ..blank
    }
}

fn learning(learner: &Learner, blank: NodeView, cluster: &Cluster) -> NodeView {
    let (phase, doing) = match &learner.learned {
        Some(vote) => (
            tr!("Learned {value}", value = vote.value),
            tr!("proposal {n}", n = vote.n.shown(cluster)),
        ),
        None => (tr!("Nothing learned").to_string(), tr!("no majority seen yet").to_string()),
    };
    NodeView {
        phase: Some(phase),
        doing,
        log: learner.learned.iter().map(|vote| cell(vote, cluster, true)).collect(),
        ..blank
    }
}

/// A proposer's progress.
fn proposing(proposer: &Proposer, blank: NodeView, cluster: &Cluster) -> NodeView {
    let ballot = proposer.n.map_or(String::new(), |n| n.shown(cluster));
    let wants = match &proposer.own {
        Some(own) => tr!("wants {own}", own),
        None => tr!("no value to propose").to_string(),
    };

    let (phase, doing) = match &proposer.phase {
        Phase::Idle if proposer.n.is_none() => (None, String::new()),
        Phase::Idle => (Some(tr!("Idle after {ballot}", ballot)), wants),
        Phase::Prepare(_) => (Some(tr!("Phase 1 of {ballot}", ballot)), wants),
        Phase::Accept { value, .. } => {
            let doing = match proposer.own.as_ref().filter(|own| *own != value) {
                Some(own) => tr!("wanted {own}, proposes {value}", own, value),
                None => tr!("proposes {value}", value),
            };
            (Some(tr!("Phase 2 of {ballot}", ballot)), doing)
        }
        Phase::Done { value, .. } => {
            (Some(tr!("Done with {ballot}", ballot)), tr!("{value} is chosen", value))
        }
    };
    let proposal = proposal(proposer, cluster).map(Box::new);
    NodeView { phase, doing, badge: ballot, proposal, ..blank }
}

fn proposal(proposer: &Proposer, cluster: &Cluster) -> Option<ProposalView> {
    let value = match &proposer.phase {
        Phase::Idle | Phase::Prepare(_) => None,
        Phase::Accept { value, .. } | Phase::Done { value, .. } => Some(value.to_string()),
    };

    let promises = proposer.promises().into_iter().flat_map(|it| it.reports.iter());
    let reports = promises
        .filter_map(|(from, vote)| Some((from.index(), cell(vote.as_ref()?, cluster, false))));
    Some(ProposalView {
        epoch: proposer.n?.epoch(),
        own: proposer.own.as_ref().map(Command::to_string),
        value,
        reports: reports.collect(),
        is_running: proposer.promises().is_some(),
        is_done: matches!(proposer.phase, Phase::Done { .. }),
    })
}
