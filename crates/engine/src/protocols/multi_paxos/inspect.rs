//! Formats the node's state for display.

use super::node::{MultiPaxos, Persistent, Role};
use super::quorums::election_quorum;
use super::slots::{Decree, Slots, Vote};
use crate::protocol::cluster::Cluster;
use crate::protocol::command::Command;
use crate::protocol::given::HOLES;
use crate::protocol::inspect::{Glyph, Inspect, LogCell, NodeView};
use crate::protocol::window::Window;
use crate::protocol::{Given, Protocol, Stable};
use crate::protocols::ballot::Ballot;
use crate::translation::{msg, tr};

impl Stable for Persistent {
    fn inspect(&self, see: &mut dyn Inspect) {
        see.group(msg!("Acceptor, persistent"));
        see.variable("promised", &self.promised);
        see.large_variable("log", &self.log);
        see.items("log", &self.log);
    }

    fn truncated(&self, last: u64, _cluster: &Cluster) -> Option<Self> {
        let kept = self.log.iter().take_while(|(slot, _)| *slot <= last);
        let log = kept.map(|(slot, vote)| (slot, vote.clone())).collect();
        Some(Persistent { log, ..self.clone() })
    }

    fn set_variable(
        &mut self,
        cluster: &Cluster,
        variable: &str,
        value: Given,
    ) -> Result<(), String> {
        match (variable, value) {
            ("promised", Given::Word("none")) => self.promised = None,
            ("promised", Given::Word(word)) => self.promised = Some(Ballot::parse(cluster, word)?),
            ("log", Given::List(words)) => self.log = parse_log(cluster, words)?,
            ("log", Given::Word(word)) => {
                return Err(format!(
                    "\"{word}\" is not a valid log; write it in brackets, such as [1.A:x=1 - 2.B:noop]"
                ));
            }
            ("role" | "commitIndex", _) => {
                return Err(format!(
                    "only Raft can start with a given {variable}: give the disks, and then elect a leader with `timeout A` and `settle`"
                ));
            }
            ("promised", Given::List(_)) => {
                return Err(tr!("{variable} takes a single value, not a list", variable));
            }
            _ => {
                return Err(format!(
                    "a Multi-Paxos node does not store \"{variable}\" on disk; it stores only promised and log"
                ));
            }
        }

        // Accepting a ballot implies promising it.
        let accepted = self.log.iter().map(|(_, vote)| vote.ballot).max();
        self.promised = self.promised.max(accepted);
        Ok(())
    }
}

fn parse_log(cluster: &Cluster, words: &[&str]) -> Result<Slots<Vote>, String> {
    let mut log = Slots::default();
    for (slot, word) in (1..).zip(words).filter(|(_, word)| !HOLES.contains(word)) {
        let wrong = || {
            format!(
                "\"{word}\" is not a valid log entry; write ballot:command, such as 2:x=1 or 2.B:x=1, or - for a gap"
            )
        };
        let (ballot, command) = word.split_once(':').ok_or_else(wrong)?;
        let ballot = Ballot::parse(cluster, ballot)?;
        let command = Command::new(command.parse().map_err(|_| wrong())?, None);
        log.insert(slot, Vote { ballot, decree: Decree::new(command, ballot, slot) });
    }
    Ok(log)
}

/// The volatile variables. A variable that a role does not have is `none`, so that every node shows the same list.
pub fn volatile(node: &MultiPaxos, see: &mut dyn Inspect) {
    see.group(msg!("Replica, volatile"));
    see.large_variable("decided", &node.decided);
    see.items("decided", &node.decided);
    see.variable("executed", &node.executed);

    see.group(msg!("Proposer, volatile"));
    see.variable("ballot", &node.ballot);
    let (promises, next_slot) = match &node.role {
        Role::Follower => (None, None),
        Role::Candidate { promises, .. } => (Some(*promises), None),
        Role::Leader(leader) => (None, Some(leader.next_slot)),
    };
    see.variable("promises", &promises);
    see.variable("nextSlot", &next_slot);
}

/// The node as the stage draws it.
pub fn node_view(node: &MultiPaxos, cluster: &Cluster) -> NodeView {
    view_in(node, cluster, &Window::WHOLE)
}

/// The same, with only the entries in a window.
pub(super) fn view_in(node: &MultiPaxos, cluster: &Cluster, window: &Window) -> NodeView {
    let status = node.status();
    let (glyph, doing) = match &node.role {
        Role::Follower => {
            let promised = node.stable.promised;
            let promised =
                promised.map(|ballot| tr!("promised {promised}", promised = ballot.shown(cluster)));
            (Glyph::Circle, promised.unwrap_or_default())
        }
        Role::Candidate { promises, .. } => {
            let have = promises.len();
            let need = election_quorum(cluster);
            let noun = if have == 1 { tr!("promise") } else { tr!("promises") };
            (Glyph::Diamond, tr!("{have} {noun}, needs {need}", have, noun, need))
        }
        Role::Leader(_) => (Glyph::Hexagon, String::new()),
    };

    let log = &node.stable.log;
    let decided = &node.decided;
    let cell = |slot| {
        let vote = log.get(slot);
        let known = decided.get(slot);
        let decree = known.or(vote.map(|vote| &vote.decree))?;
        Some(LogCell {
            index: slot,
            epoch: vote.map(|vote| vote.ballot.epoch()).unwrap_or_default(),
            number: vote.map_or(String::new(), |vote| vote.ballot.shown(cluster)),
            label: decree.command.to_string(),
            committed: known.is_some(),
            kind: decree.command.operation().kind(),
            origin: None,
        })
    };

    NodeView {
        doing,
        badge: node.ballot.map_or(String::new(), |ballot| ballot.shown(cluster)),
        log: window.indexes(1..=log.last().max(decided.last())).filter_map(cell).collect(),
        committed_prefix: (!window.is_whole()).then_some(node.executed),
        ..NodeView::new(status, glyph, MultiPaxos::PROFILE.vocabulary.letter)
    }
}
