//! The fate of the writes that were pending, and of the last one that was confirmed, in a protocol with a leader and a log.

use super::calls;
use super::change::Change;
use super::claim::{Because, Cited, Claim, OfEntry, Write, WriteFate as Fate};
use super::elections::Election;
use super::finding::{Finding, Weight};
use super::progress::can_decide;
use crate::explain::stall::WaitSubject;
use crate::explain::stall::client::{is_committed, is_in_flight};
use crate::explain::stall::wait::{Wait, committed_at, has_entry, working_leader};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::{CallId, CommandKind, Operation, Reply};
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::outcome::Decision;
use quorarium_engine::sim::client::Client;
use quorarium_engine::sim::world::World;
use std::mem::discriminant;

pub(super) fn findings(change: &Change) -> Vec<Finding> {
    // Writes with the same fate share a sentence, because only two sentences fit.
    let mut groups: Vec<(Fate, Vec<Write>)> = Vec::new();
    let mut overwritten = None;
    for write in open_writes(change) {
        let fate = write.fate(change.after);
        if write.is_old_news(change, fate) {
            overwritten = overwritten.or_else(|| overwrite(change, write));
            continue;
        }
        match groups.iter_mut().find(|(known, _)| {
            *known == fate || matches!((known, fate), (Fate::Stored(_), Fate::Stored(_)))
        }) {
            Some((shared, writes)) => {
                if let (Fate::Stored(all), Fate::Stored(own)) = (*shared, fate) {
                    *shared = Fate::Stored(all & own);
                }
                writes.push(write);
            }
            None => groups.push((fate, vec![write])),
        }
    }

    groups.sort_by_key(|(fate, _)| *fate != Fate::Lost);
    let is_uneventful = groups.is_empty();
    let mut all =
        Vec::from_iter(groups.into_iter().map(|(fate, writes)| finding(change, fate, writes)));
    all.extend(overwritten);
    all.extend(calls::results(change, |operation| operation.is_read()));
    if is_uneventful {
        all.extend(last_confirmed(change));
    }
    all
}

/// The writes without a reply at the start, those that the reader has sent, and the uncommitted entries of no client.
fn open_writes(change: &Change) -> Vec<Write> {
    let (mut writes, mut labels) = (Vec::new(), Vec::new());
    for call in change.after.clients().calls() {
        let label = call.operation.to_string();
        let is_write = matches!(call.operation, Operation::Put { .. } | Operation::Word(_));
        let is_open = call.answered.is_none_or(|(step, _)| step > change.span.from);
        if is_write && is_open && Some(call.invoked) != change.span.probe {
            writes.push(Write {
                label: label.clone(),
                call: Some(CallId { client: call.client, sequence: call.sequence }),
            });
        }
        labels.push(label);
    }

    for (_, cell) in entries(&change.before) {
        if cell.kind == CommandKind::Put && !labels.contains(&cell.label) {
            labels.push(cell.label.clone());
            writes.push(Write { label: cell.label, call: None });
        }
    }

    let cells = Vec::from_iter(entries(&change.before).chain(entries(change.after)));
    writes.sort_by_key(|write| {
        cells.iter().find(|(_, cell)| cell.label == write.label).map(|(_, cell)| cell.index)
    });
    writes
}

/// Every entry of every log, including the logs on the disks of crashed nodes.
pub(super) fn entries(world: &World) -> impl Iterator<Item = (NodeId, LogCell)> {
    world.cluster().nodes().flat_map(|node| {
        let view = world.node_view(node).or_else(|| world.disk_view(node));
        view.into_iter().flat_map(|view| view.log).map(move |cell| (node, cell))
    })
}

impl Write {
    /// Its client, as long as this is that client's latest call.
    fn client<'w>(&self, world: &'w World) -> Option<&'w Client> {
        let call = self.call?;
        world.clients().get(call.client).filter(|client| client.sequence == call.sequence)
    }

    pub(super) fn fate(&self, world: &World) -> Fate {
        let client = self.client(world);
        let heard = client.and_then(|client| client.heard.as_ref());
        let copies = Vec::from_iter(entries(world).filter(|(_, cell)| cell.label == self.label));

        // In Multi-Paxos, a value can be chosen before any node knows it.
        let is_decided =
            |cell: &LogCell| cell.label == self.label && (self.call.is_none() || !cell.committed);
        if heard == Some(&Reply::Done)
            || self.call.is_some_and(|call| is_committed(world, call))
            || world.decided().iter().any(is_decided)
        {
            return Fate::Committed { is_confirmed: client.is_none() || heard.is_some() };
        }

        // With a rule off or with a liar, a copy can still replace what another node has committed.
        let is_open = |cell: &LogCell| {
            !world.rules_off().is_empty()
                || !world.cluster().byzantine().is_empty()
                || committed_at(world, cell.index).is_none()
        };
        let holders: NodeSet =
            copies.iter().filter(|(_, cell)| is_open(cell)).map(|(node, _)| *node).collect();
        if !holders.is_empty() {
            return Fate::Stored(holders);
        }

        let may_arrive = client.is_some_and(|client| client.retry.is_some())
            || self.call.is_some_and(|call| is_in_flight(world, call));
        let is_displaced = |cell: &LogCell| {
            committed_at(world, cell.index).is_some_and(|other| other.label != cell.label)
        };
        let is_gone = self.call.is_none()
            || copies.iter().any(|(_, cell)| is_displaced(cell))
            || self.overwritten_on(world).is_some()
            || self.call.is_some_and(|call| world.consequences().lost_in(call).is_some())
            || client.is_some_and(|client| world.status(client.target).is_none());
        let is_rejected = self.call.zip(client).is_some_and(|(call, client)| {
            world
                .clients()
                .redirects()
                .any(|(rejected, step)| rejected == call && step >= client.sent_in)
        });
        if may_arrive {
            Fate::Missing
        } else if is_rejected && copies.is_empty() {
            Fate::Rejected
        } else if is_gone {
            Fate::Lost
        } else {
            Fate::Missing
        }
    }

    /// The node that has overwritten it since the reader's last action.
    fn overwritten_on(&self, world: &World) -> Option<NodeId> {
        world.consequences().recent().iter().find_map(|noticed| match &*noticed.what {
            Consequence::Overwritten(lost)
                if lost
                    .entries
                    .iter()
                    .any(|entry| entry.command.operation().to_string() == self.label) =>
            {
                Some(lost.node)
            }
            _ => None,
        })
    }

    /// True if it is an uncommitted entry in the leader's log, from before that leader's election.
    fn is_inherited(&self, world: &World) -> bool {
        let Some(view) = working_leader(world).and_then(|leader| world.node_view(leader)) else {
            return false;
        };
        view.log
            .iter()
            .any(|cell| cell.label == self.label && !cell.committed && cell.epoch < view.epoch)
    }

    fn is_sent_by(&self, world: &World) -> bool {
        self.call.is_none_or(|call| {
            world.clients().get(call.client).is_some_and(|client| client.sequence >= call.sequence)
        })
    }

    /// True if a leader was about to commit it, or if the reader has sent it.
    fn was_in_progress(&self, change: &Change) -> bool {
        let before = &change.before;
        if !self.is_sent_by(before) || self.call.is_some_and(|call| is_in_flight(before, call)) {
            return true;
        }
        match self.fate(before) {
            Fate::Stored(holders) => {
                working_leader(before).is_some_and(|leader| holders.contains(leader))
                    && !self.is_inherited(before)
            }
            _ => false,
        }
    }

    /// True if its fate was sealed before the reader acted.
    fn is_old_news(&self, change: &Change, fate: Fate) -> bool {
        !self.was_in_progress(change)
            && match (self.fate(&change.before), fate) {
                (Fate::Stored(_), _) => false,
                (Fate::Committed { .. }, _) => true,
                (_, now) => !matches!(now, Fate::Committed { .. } | Fate::Stored(_)),
            }
    }
}

fn finding(change: &Change, fate: Fate, writes: Vec<Write>) -> Finding {
    let (first, world) = (writes[0].clone(), change.after);
    let is_news = writes.iter().any(|write| write.was_in_progress(change));
    let step = change.when(|world| discriminant(&first.fate(world)) == discriminant(&fate));

    // A reason for the first of several writes is given only if it holds for all.
    let reasons = Vec::from_iter(writes.iter().map(|write| reason(change, write)));
    let is_shared = reasons.iter().all(|(_, reason)| *reason == reasons[0].1);
    let (decided, reason) = reasons.into_iter().next().filter(|_| is_shared).unwrap_or_default();
    let mut finding = Finding {
        decided,
        ..Finding::new(Claim::Writes(writes, fate), Weight::Write).because(reason)
    };

    if fate == (Fate::Committed { is_confirmed: false }) {
        finding = finding.because(server_down(world, &first));
    }
    if let (Fate::Stored(_) | Fate::Missing, Some(call), None) = (fate, first.call, decided) {
        finding = finding.waiting(WaitSubject::Client(call.client));
    }
    match fate {
        Fate::Stored(_) if !is_news => finding,
        Fate::Stored(_) | Fate::Missing => finding.at(change.span.from + 1),
        _ => finding.at(step),
    }
}

/// The reason for a write's fate, and the rule that has decided it.
fn reason(change: &Change, write: &Write) -> (Option<Cited>, Option<Because>) {
    let (world, fate) = (change.after, write.fate(change.after));
    let is_entry = |cell: &LogCell| cell.label == write.label;
    let holders: NodeSet =
        entries(world).filter(|(_, cell)| is_entry(cell)).map(|(node, _)| node).collect();
    let stale_leader = || {
        let leaders =
            holders.iter().filter(|node| world.status(*node).is_some_and(|status| status.leads));
        leaders.filter_map(|node| change.unreachable(node)).next()
    };
    let dropped = || {
        let was_stored = !holders.is_empty()
            || entries(&change.before).any(|(_, cell)| is_entry(&cell))
            || write.overwritten_on(world).is_some();
        let election = Election::until(change, change.end())
            .filter(|election| was_stored && Some(election.leader) == working_leader(world))?;
        election.dropped(change, &is_entry).map(|(cited, reason)| (cited, reason.into()))
    };

    let explanation = match fate {
        Fate::Committed { .. } => {
            let step = change.when(|world| matches!(write.fate(world), Fate::Committed { .. }));
            why_committed(change, write, step)
        }
        Fate::Rejected => why_rejected(change, write),
        _ if let Some(reason) = stale_leader() => return (None, Some(reason)),
        Fate::Stored(_) if let Some(reason) = obstacle(world, write) => {
            return (None, Some(reason));
        }
        _ => dropped(),
    };
    match explanation {
        Some((cited, reason)) => (Some(cited), Some(reason)),
        None if holders.is_empty() => (None, server_down(world, write)),
        None => (None, None),
    }
}

/// A write that has outlived its leader owes that to the election, and any other to the quorum that has stored it.
pub(super) fn why_committed(change: &Change, write: &Write, step: u64) -> Option<(Cited, Because)> {
    let election =
        Election::until(change, step).filter(|election| election.cited.step > change.span.from);
    let inherited =
        election.and_then(|election| election.kept(change, &|cell| cell.label == write.label));

    // In Multi-Paxos, a value is chosen some steps before its leader counts the replies.
    let counted = || {
        let is_known = |world: &World| {
            entries(world).any(|(_, cell)| cell.committed && cell.label == write.label)
        };
        let step = if change.quorum_in(step).is_some() { step } else { change.when(is_known) };
        let (cited, nodes) = change.quorum_in(step)?;

        // Once two leaders have used one term, an acknowledgment can be for another entry.
        let has_it = |node| {
            entries(change.after).any(|(holder, cell)| holder == node && cell.label == write.label)
        };
        (change.after.breaches().is_empty() || nodes.iter().all(has_it))
            .then_some((cited, OfEntry::Quorum(nodes)))
    };

    // A protocol that counts no named quorum has its own words for it.
    let own =
        || change.reason_among(change.new_decisions(Decision::Reply, step).take(1), Because::Step);
    inherited.or_else(counted).map(|(cited, reason)| (cited, reason.into())).or_else(own)
}

/// The protocol's own step knows best what a node does with a write that it cannot accept.
fn why_rejected(change: &Change, write: &Write) -> Option<(Cited, Because)> {
    let (_, step) =
        change.after.clients().redirects().find(|(call, _)| Some(*call) == write.call)?;
    let event = change.line(step)?.event;
    let rules = event.citations.iter().map(|citation| Cited {
        step,
        node: event.node,
        rule: citation.rule,
    });
    change.reason_among(rules, Because::Rule)
}

/// The rule that keeps the leader from committing a write, although a quorum may have it.
fn obstacle(world: &World, write: &Write) -> Option<Because> {
    let (_, cell) = entries(world)
        .find(|(node, cell)| Some(*node) == working_leader(world) && cell.label == write.label)?;
    let (rule, says) = Wait::Entry(cell).round(world)?.obstacle?;
    Some(Because::Obstacle { rule, says })
}

fn server_down(world: &World, write: &Write) -> Option<Because> {
    let client = write.call?.client;
    let node = world.clients().asked(client).filter(|node| world.status(*node).is_none())?;
    write.client(world).map(|_| Because::ServerDown { client, node })
}

/// A write that could no longer be committed anyway, and that a follower has now removed. A node that returns says so itself.
fn overwrite(change: &Change, write: Write) -> Option<Finding> {
    let (step, node) = change.consequences().find_map(|noticed| match &*noticed.what {
        Consequence::Overwritten(lost)
            if !lost.was_committed
                && lost
                    .entries
                    .iter()
                    .any(|entry| entry.command.operation().to_string() == write.label) =>
        {
            Some((noticed.step, lost.node))
        }
        _ => None,
    })?;
    let before = &change.before;
    let follows = |leader| {
        before.host(node).is_awake()
            && before.links().is_whole(node, leader)
            && before.status(node).is_some_and(|status| !status.leads)
    };
    before.leader().filter(|leader| follows(*leader))?;

    let reason = Election::until(change, step)
        .and_then(|election| election.dropped(change, &|cell| cell.label == write.label));
    let claim = Claim::Writes(vec![write], Fate::Overwritten { node, was_confirmed: false });
    Some(Finding::essential(claim).explained(reason).at(step))
}

/// The last committed write, if the cluster has lost its leader or its quorum, and the write is still there.
fn last_confirmed(change: &Change) -> Option<Finding> {
    let (before, world) = (&change.before, change.after);
    let leader = working_leader(world);
    if can_decide(world) && leader == working_leader(before) {
        return None;
    }

    let cell = before
        .decided()
        .into_iter()
        .rfind(|cell| cell.kind == CommandKind::Put && cell.committed)?;
    let keepers = leader.map_or(world.voters(), NodeSet::from);
    if !keepers.iter().any(|node| has_entry(world, node, &cell)) {
        return None;
    }

    let call =
        before.clients().calls().into_iter().rfind(|call| call.operation.to_string() == cell.label);
    let call = call.map(|call| CallId { client: call.client, sequence: call.sequence });
    let claim = Claim::Writes(vec![Write { label: cell.label.clone(), call }], Fate::Stands);
    let election = Election::until(change, change.end())
        .filter(|election| election.cited.step > change.span.from && leader.is_some());
    let Some(election) = election else { return Some(Finding::background(claim)) };
    let finding = Finding::background(claim).explained(
        election.kept(change, &|own| (own.index, &own.label) == (cell.index, &cell.label)),
    );

    // A write that some node still lacks has only just been confirmed, so it is what the reader is worried about.
    if before.voters().iter().all(|node| has_entry(before, node, &cell)) {
        return Some(finding);
    }
    Some(Finding { weight: Weight::Essential, ..finding.at(election.cited.step) })
}
