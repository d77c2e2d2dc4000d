//! The fate of the writes that were pending, and of the last one that was confirmed, in a protocol with a leader and a log.

use super::change::Change;
use super::finding::{Finding, Weight};
use super::progress::can_decide;
use super::{Wording, clients};
use crate::explain::stall::WaitSubject;
use crate::explain::stall::cause::names;
use crate::explain::stall::client::{is_committed, is_in_flight};
use crate::explain::stall::wait::{committed_at, has_entry, working_leader};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::{CallId, CommandKind, Operation, Reply, in_sentence};
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::quorum_sizes::QuorumKind::Commit;
use quorarium_engine::sim::client::Client;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;

struct Write {
    /// The label of its entries.
    label: String,
    /// Its call, unless the scenario has put it into a log directly.
    call: Option<CallId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fate {
    Committed {
        is_confirmed: bool,
    },
    /// These nodes have it, and it can still be committed.
    Stored(NodeSet),
    /// It can never be committed.
    Lost,
    /// A node that does not lead has turned it away.
    Rejected,
    /// No node has it, but it may still arrive.
    Missing,
}

pub(super) fn findings(change: &Change) -> Vec<Finding> {
    // Writes with the same fate share a sentence, because only two sentences fit.
    let mut groups: Vec<(Fate, Vec<Write>)> = Vec::new();
    for write in open_writes(change) {
        let fate = write.fate(change.after);
        if write.is_old_news(change, fate) {
            continue;
        }
        match groups
            .iter_mut()
            .find(|(known, _)| std::mem::discriminant(known) == std::mem::discriminant(&fate))
        {
            Some((_, writes)) => writes.push(write),
            None => groups.push((fate, vec![write])),
        }
    }

    groups.sort_by_key(|(fate, _)| *fate != Fate::Lost);
    let mut all =
        Vec::from_iter(groups.iter().map(|(fate, writes)| finding(change, *fate, writes)));
    all.extend(clients::results(change, |operation| operation.is_read()));
    if groups.is_empty() {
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
fn entries(world: &World) -> impl Iterator<Item = (NodeId, LogCell)> {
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

    fn fate(&self, world: &World) -> Fate {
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

        // With a rule off, a copy can still replace what another node has committed.
        let is_open = |cell: &LogCell| {
            !world.rules_off().is_empty() || committed_at(world, cell.index).is_none()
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

    /// A person's only write is named after them, and any other write by its command.
    fn name(&self, change: &Change, opens_sentence: bool) -> String {
        let client = self.call.map(|call| call.client);
        let is_only = client
            .and_then(|client| change.after.clients().get(client))
            .is_some_and(|state| state.sequence == 1);
        match client.filter(|client| is_only && change.session.is_person(*client)) {
            Some(client) if opens_sentence => capitalised(&tr!("{client}'s write", client)),
            Some(client) => tr!("{client}'s write", client),
            None => in_sentence(&self.label),
        }
    }
}

fn finding(change: &Change, fate: Fate, writes: &[Write]) -> Finding {
    let (first, decided) = (&writes[0], change.decided());
    let (says, reason) = match writes {
        [only] => about_one(change, only, fate),
        _ => {
            let reason = writes.iter().find_map(|write| why_it_waits(change, write));
            let named =
                writes.iter().enumerate().map(|(index, write)| write.name(change, index == 0));
            let writes = and_list(named);
            let says = match fate {
                Fate::Committed { .. } if change.wording == Wording::Everyday => {
                    tr!("{writes} take effect.", writes)
                }
                Fate::Committed { .. } => tr!("{writes} are {decided}.", writes, decided),
                Fate::Lost => tr!("{writes} are lost.", writes),
                _ => tr!("{writes} are not {decided}.", writes, decided),
            };
            (says, reason.unwrap_or_default())
        }
    };

    let mut finding = Finding::new(says, Weight::Write).because(reason);
    if let (Fate::Stored(holders), [_], Some(leader)) = (fate, writes, working_leader(change.after))
    {
        finding.names_leader = !holders.contains(leader);
    }
    let finding = match (fate, first.call) {
        (Fate::Stored(_) | Fate::Missing, Some(call)) => {
            finding.waiting(WaitSubject::Client(call.client))
        }
        _ => finding,
    };
    match fate {
        Fate::Stored(_) if !writes.iter().any(|write| write.was_in_progress(change)) => finding,
        Fate::Stored(_) | Fate::Missing => finding.at(change.span.from + 1),
        Fate::Committed { .. } => {
            finding.at(change.when(|world| matches!(first.fate(world), Fate::Committed { .. })))
        }
        Fate::Lost | Fate::Rejected => finding.at(change.when(|world| first.fate(world) == fate)),
    }
}

/// The fate of one write, and the reason for it.
fn about_one(change: &Change, one: &Write, fate: Fate) -> (String, String) {
    let (world, decided) = (change.after, change.decided());
    let write = &one.name(change, true);
    let client = one.call.map(|call| call.client.to_string()).unwrap_or_default();
    let target = one.call.and_then(|call| world.clients().asked(call.client));
    let asked = target.map_or("", |node| change.name(node));
    let is_asked_down = target.is_some_and(|node| world.status(node).is_none());

    match fate {
        Fate::Committed { is_confirmed: true } => {
            // A write that was pending needs no reason, because the answer goes on to the reader's own action.
            let reason = match one.is_sent_by(&change.before) {
                true => String::new(),
                false => tr!("The leader has replicated it to {quorum}.", quorum = change.quorum()),
            };
            (tr!("{write} is {decided}.", write, decided), reason)
        }
        Fate::Committed { is_confirmed: false } => {
            let says = match change.wording {
                Wording::Everyday => {
                    tr!("{write} takes effect, but {client} gets no confirmation.", write, client)
                }
                Wording::Technical | Wording::Timed => tr!(
                    "{write} is {decided}, but {client} gets no confirmation.",
                    write,
                    decided,
                    client
                ),
            };
            let reason = if is_asked_down {
                tr!("{node} crashed before it could reply.", node = asked)
            } else {
                String::new()
            };
            (says, reason)
        }
        Fate::Stored(holders) => about_stored(change, one, holders),
        Fate::Lost => (tr!("{write} is lost.", write), why_lost(change, one).unwrap_or_default()),
        Fate::Rejected => {
            (tr!("{write} is rejected.", write), why_rejected(change, one).unwrap_or_default())
        }
        Fate::Missing => {
            (tr!("{write} gets no reply.", write), tr!("No node has stored it.").to_string())
        }
    }
}

fn why_lost(change: &Change, write: &Write) -> Option<String> {
    let (before, world, decided) = (&change.before, change.after, change.decided());
    let is_own = |(_, cell): &(NodeId, LogCell)| cell.label == write.label;

    let is_stale = |node| {
        world.status(node).is_some_and(|status| status.leads) && !world.reaches_quorum(node, Commit)
    };
    if let Some((node, _)) = entries(world).filter(is_own).find(|(node, _)| is_stale(*node)) {
        return Some(tr!(
            "{leader} could not reach {quorum}, and the new leader has committed another entry instead.",
            leader = change.name(node),
            quorum = change.quorum()
        ));
    }

    if let Some((_, own)) = entries(before).chain(entries(world)).find(is_own)
        && working_leader(world).is_some()
    {
        let is_gap = committed_at(world, own.index).is_some_and(|cell| cell.is_noop())
            && entries(before).any(|(_, cell)| cell.index > own.index && cell.committed);
        return Some(match is_gap {
            true => tr!(
                "It was never {decided}, so the new leader has filled its gap with a no-op.",
                decided
            ),
            false => {
                tr!("It was never {decided}, and the new leader was elected without it.", decided)
            }
        });
    }

    let client = write.call?.client;
    let asked = world.clients().asked(client).filter(|node| world.status(*node).is_none())?;
    Some(tr!("{client} sent it to {node}, which is down.", client, node = change.name(asked)))
}

/// The protocol's own step knows best what a node does with a write that it cannot accept.
fn why_rejected(change: &Change, write: &Write) -> Option<String> {
    let (_, step) =
        change.after.clients().redirects().find(|(call, _)| Some(*call) == write.call)?;
    Some(change.session.history().trace(step, step).pop()?.why)
}

/// Says so if the leader has a write from an earlier term, which it does not commit by itself.
fn why_it_waits(change: &Change, write: &Write) -> Option<String> {
    if !write.is_inherited(change.after) {
        return None;
    }
    Some(
        tr!("A new leader commits older entries only together with a write of its own.")
            .to_string(),
    )
}

fn about_stored(change: &Change, one: &Write, holders: NodeSet) -> (String, String) {
    let (world, decided) = (change.after, change.decided());
    let nodes = &names(world, holders);
    let stuck = tr!(
        "{write} is stored on {nodes}, but is not {decided}.",
        write = one.name(change, true),
        nodes,
        decided
    );
    let Some(leader) = working_leader(world) else { return (stuck, String::new()) };

    if holders.contains(leader) {
        return (stuck, why_it_waits(change, one).unwrap_or_default());
    }

    let stale = holders.iter().find(|node| world.status(*node).is_some_and(|status| status.leads));
    if let Some(node) = stale.filter(|_| working_leader(&change.before) == Some(leader)) {
        let reason = tr!(
            "{leader} still believes that it leads, but cannot reach {quorum}.",
            leader = change.name(node),
            quorum = change.quorum()
        );
        return (stuck, reason);
    }
    let (leader, write) = (change.name(leader), one.name(change, false));
    let says =
        tr!("{leader} leads without {write}, which is only on {nodes}.", leader, write, nodes);
    (says, tr!("It was never {decided}, so the client cannot count on it.", decided))
}

/// The last committed write, if the cluster has lost its leader or its quorum, and the write is still there.
fn last_confirmed(change: &Change) -> Option<Finding> {
    let (before, world) = (&change.before, change.after);
    let leader = working_leader(world);
    if can_decide(world) && leader == working_leader(before) {
        return None;
    }

    let mut committed = before.decided();
    committed.retain(|cell| cell.kind == CommandKind::Put && cell.committed);
    let is_everywhere =
        |cell: &LogCell| before.voters().iter().all(|node| has_entry(before, node, cell));
    let is_fresh = leader.is_some() && committed.last().is_some_and(|cell| !is_everywhere(cell));
    if !is_fresh && committed.len() > 1 && world.breaches().is_empty() {
        let says = tr!("The writes that were {decided} still stand.", decided = change.decided());
        return Some(Finding::new(says, Weight::Background));
    }

    let cell = committed.pop()?;
    let keepers = leader.map_or(world.voters(), NodeSet::from);
    if !keepers.iter().any(|node| has_entry(world, node, &cell)) {
        return None;
    }

    let call =
        before.clients().calls().into_iter().rfind(|call| call.operation.to_string() == cell.label);
    let call = call.map(|call| CallId { client: call.client, sequence: call.sequence });
    let write = Write { label: cell.label.clone(), call }.name(change, true);
    let says = match (leader, change.wording) {
        (Some(leader), _) => tr!(
            "{write} survives, because {leader} has it too.",
            write,
            leader = change.name(leader)
        ),
        (None, Wording::Everyday) => tr!("{write} still stands.", write),
        (None, Wording::Technical | Wording::Timed) => {
            tr!("{write} stays {decided}.", write, decided = change.decided())
        }
    };

    // A write that has only just been confirmed is what the reader is worried about.
    match change.records().rfind(|(_, record)| record.elected) {
        Some((step, _)) if is_fresh => Some(Finding::new(says, Weight::Essential).at(step)),
        _ => Some(Finding::new(says, Weight::Background)),
    }
}
