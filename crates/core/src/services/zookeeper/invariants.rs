//! The invariants of ZooKeeper and of its recipes.
//!
//! The observer keeps its own tree, and applies each transaction as soon as the first server commits it. It checks every
//! transaction, every reply to a client, and every changed process against that tree.

use super::client::Client;
use super::command::{Error, Outcome, Path, Read, Request, brief};
use super::handle::Handle;
use super::message::{EXPIRY_XID, Message, PING_XID};
use super::past::Past;
use super::recipe::{Step, lock};
use super::server::Server;
use super::tree::{Change, Packet, Session, Transaction, Tree, Znode, Zxid, number_of, parent_of};
use super::watches::{Event, Watch, WatchType, Watches};
use super::{ZooKeeper, transaction_of};
use crate::services::contract::{self, invariants};
use crate::services::recipe::observer::{Believer, Observer};
use crate::services::recipe::{Lock, Recipe};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::consequence::{Consequence, StaleRead};
use quorarium_engine::protocol::digest::Digest;
use quorarium_engine::protocol::invariant::Invariant;
use quorarium_engine::protocol::shared_vec::SharedVec;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use std::rc::Rc;

pub type Nodes<'w> = contract::Nodes<'w, ZooKeeper>;

invariants! {
    SAME_TREE "Same Tree", "ZooKeeper, Internals",
        "If two servers have delivered the same number of transactions, they have identical trees and sessions.";
    TREE "Tree", "ZooKeeper, Data Model",
        "Every znode's parent exists. An ephemeral znode has no children, and the session that owns it is still open.";
    VERSIONS "Versions", "ZooKeeper, Data Model",
        "Every successful set request increments the znode's version, so if two set requests expect the same version of a znode, at most one of them succeeds.";
    UNIQUE_NUMBERS "Unique Numbers", "ZooKeeper, Data Model",
        "As long as a parent znode exists, the sequence numbers of its children increase and are never reused.";
    LINEARIZABLE_WRITES "Linearizable Writes", "ZooKeeper, Internals",
        "Writes behave as if they were applied to a single tree, one at a time and in log order.";
    SINGLE_IMAGE "Single System Image", "ZooKeeper, Consistency Guarantees",
        "Every reply to a client reflects that client's own earlier writes, and is at least as recent as any state that the client has already seen.";
    READS_MATCH "Reads Match the Log", "ZooKeeper, Consistency Guarantees",
        "A read returns the data, version and children that the znode had as of the zxid in the reply.";
    EVENT_FIRST "Event Before Data", "ZooKeeper, Watches",
        "If a client watches a znode, it is notified of a change to that znode before it receives any reply that reflects the change.";
    SESSION_KEPT "Session Kept", "ZooKeeper, Sessions",
        "As long as the servers' clocks are accurate, the leader expires a session only after it has seen no activity from that session for a full timeout.";
    NO_FORGOTTEN_WAITER "No Forgotten Waiter", "Our own rule, after ZooKeeper, Recipes: Locks",
        "A client that is waiting for a lock appears in the queue exactly once. The client is always either waiting for a server's reply or watching a znode that is ahead of its own.";
}

/// The time within which a message should have had all its effects.
const AFTERMATH: Micros = Micros::from_millis(15);

/// The ghost state, which only the observer has.
#[derive(Clone, Default)]
pub struct Ghost {
    /// The tree after all committed transactions.
    pub tree: Tree,
    pub locks: Observer,
    /// The instant after which only pings are sent.
    pub idle_from: Micros,
    /// The client that received the last reply, if that reply was stale.
    pub has_read_the_past: Option<NodeId>,
    /// The last expiry or stale read, with its step.
    pub consequence: Option<(u64, Rc<Consequence>)>,
    /// The clients that have had a session expire.
    pub(super) expired: NodeSet,
    /// The digest of the tree after each transaction.
    digests: SharedVec<(Zxid, u64)>,
    past: Past,
    /// The zxid of the latest write whose reply has reached its client.
    pub(super) acknowledged: Zxid,
    /// Every event that a client could have watched for.
    events: SharedVec<(Zxid, Event)>,
    /// When the leader last heard from each session that is open, or that a client may believe is open.
    heard: Vec<(Session, Micros)>,
    /// The latest epoch that has had a leader. Messages that a deposed leader receives are ignored.
    epoch: u64,
    /// The observations of each node, by node index.
    seen: Vec<Rc<Seen>>,
    /// The nodes whose clocks have been skewed.
    skewed: NodeSet,
    /// This step's message with its receiver, and the violations in this step.
    overheard: Option<(NodeId, Message)>,
    broken: Vec<(&'static str, String)>,
}

/// What the observer remembers about a node.
#[derive(Clone, Default)]
struct Seen {
    /// For a server, the zxid and the number of sessions when its tree was last checked.
    checked: (Zxid, usize),
    /// For a client, its handle before this step.
    handle: Option<Handle>,
    /// For each pending request, its xid and the latest write that had been acknowledged when the request was sent.
    sent: Vec<(u64, Zxid)>,
    /// The zxid of the client's last reply, and the zxid of its server when it connected.
    answered: Zxid,
    connected: Zxid,
    /// When the client last heard from a server.
    heard_at: Micros,
}

impl Ghost {
    pub(super) fn overhear(&mut self, to: NodeId, message: &Message) {
        self.overheard = Some((to, message.clone()));
    }

    pub(super) fn observe(&mut self, nodes: &Nodes) -> Vec<(&'static str, String)> {
        let (node, (_, now), before) =
            (nodes.witness.changed(), nodes.witness.now(), self.tree.zxid);
        let message = self.overheard.take_if(|(to, _)| *to == node).map(|(_, it)| it);
        self.seen.resize_with(nodes.witness.cluster().size(), Rc::default);
        if nodes.is_skewed(node) {
            self.skewed.insert(node);
        }
        while let Some((zxid, command)) = nodes.witness.committed(self.digests.len()) {
            if let Some(transaction) = transaction_of(command) {
                self.commit(*zxid, transaction, nodes);
            }
            self.digests.push((*zxid, Digest::of(&self.tree)));
        }
        if self.tree.zxid != before || message.as_ref().is_some_and(|it| !it.is_upkeep()) {
            self.idle_from = now + AFTERMATH;
        }
        match nodes.get(node) {
            Some(ZooKeeper::Server(server)) => self.check_server(server, message.as_ref(), nodes),
            Some(ZooKeeper::Client(client)) => self.check_client(client, message.as_ref(), nodes),
            Some(ZooKeeper::Resource(it)) if message.is_some() => {
                self.broken.extend(self.locks.see_write(it))
            }
            _ => {}
        }
        if self.tree.zxid != before || nodes.witness.cluster().program(node).is_some() {
            self.check_holders(nodes);
        }
        std::mem::take(&mut self.broken)
    }

    fn breach(&mut self, invariant: &'static str, seen: String) {
        self.broken.push((invariant, seen));
    }

    fn commit(&mut self, zxid: Zxid, transaction: &Transaction, nodes: &Nodes) {
        let Transaction { packet, changes, outcome } = transaction;
        let right = self.tree.transaction_for(packet, zxid);
        self.tree.zxid = zxid;
        self.has_read_the_past = None;
        if let Some(expiry) = expiry(changes).filter(|_| packet.xid == EXPIRY_XID) {
            self.consequence = Some((nodes.witness.now().0, Rc::new(expiry)));
            let client = nodes.witness.cluster().client(packet.session.client);
            self.expired = self.expired | client.into_iter().collect();
        }
        for change in changes {
            self.check_change(change, packet.xid == EXPIRY_XID, nodes);
            self.past.record(zxid, change, &self.tree);
            self.tree.apply(zxid, std::slice::from_ref(change));
            Event::of(change).into_iter().for_each(|event| self.events.push((zxid, event)));
        }
        if let Some(node) = self.tree.orphan_after(changes).cloned() {
            self.breach(
                TREE,
                tr!(
                    "After {zxid}, {path} has no persistent parent, or its session has ended.",
                    zxid,
                    path = node.path
                ),
            );
        }
        if right != *transaction && *outcome != Outcome::Error(Error::SessionMoved) {
            self.breach(
                LINEARIZABLE_WRITES,
                tr!("Transaction {zxid} does not match the result of running {request} on a single tree.", zxid, request = packet.request),
            );
        }
    }

    fn check_change(&mut self, change: &Change, is_expiry: bool, nodes: &Nodes) {
        match change {
            Change::Set { path, version, .. }
                if self.tree.get(path).is_some_and(|old| old.version + 1 != *version) =>
            {
                self.breach(
                    VERSIONS,
                    tr!("{path} is assigned version {version} a second time.", path, version),
                )
            }
            Change::Create(node, creates)
                if self
                    .tree
                    .get(parent_of(&node.path))
                    .is_some_and(|it| it.creates >= *creates) =>
            {
                self.breach(
                    UNIQUE_NUMBERS,
                    tr!(
                        "{path} reuses a sequence number that its parent has already assigned.",
                        path = node.path
                    ),
                )
            }
            Change::CloseSession(session) if is_expiry && !self.has_skewed_server(nodes) => {
                let silence = nodes.witness.now().1 - self.heard_of(*session);
                if self.tree.timeout(*session).is_some_and(|timeout| silence < timeout) {
                    self.breach(
                        SESSION_KEPT,
                        tr!("{client}'s session expires too early, just {silence} after a leader last saw activity from it.", client = session.client, silence),
                    );
                }
            }
            _ => {}
        }
    }

    fn has_skewed_server(&self, nodes: &Nodes) -> bool {
        !(self.skewed & nodes.witness.cluster().founders()).is_empty()
    }

    fn heard_of(&self, session: Session) -> Micros {
        self.heard.iter().find(|(it, _)| *it == session).map_or(Micros::ZERO, |(_, at)| *at)
    }

    fn check_server(&mut self, server: &Server, message: Option<&Message>, nodes: &Nodes) {
        let (node, tree) = (nodes.witness.changed(), &server.tree);
        if let Some(epoch) = server.leads.filter(|epoch| *epoch >= self.epoch) {
            self.epoch = epoch;
            let is_open =
                |session: &&Session| server.tracker.0.iter().any(|it| it.session == **session);
            for session in message.map_or(&[][..], Message::sessions).iter().filter(is_open) {
                let is_past = |it: &Session| {
                    it.client == session.client
                        && it.number < session.number
                        && self.tree.timeout(*it).is_none()
                };
                self.heard.retain(|(it, _)| it != session && !is_past(it));
                self.heard.push((*session, nodes.witness.now().1));
            }
        }
        let state = (tree.zxid, tree.sessions.len());
        if self.seen[node.index()].checked != state {
            Rc::make_mut(&mut self.seen[node.index()]).checked = state;
            let first =
                self.digests.get(self.digests.partition_point(|(zxid, _)| *zxid < tree.zxid));
            if tree.zxid != Zxid::default() && first != Some(&(tree.zxid, Digest::of(tree))) {
                self.breach(
                    SAME_TREE,
                    tr!("{node} is at zxid {zxid}, but its tree does not match the log up to that point.", node = nodes.name(node), zxid = tree.zxid),
                );
            }
        }
    }

    fn check_client(&mut self, client: &Client, message: Option<&Message>, nodes: &Nodes) {
        let node = nodes.witness.changed();
        let mut seen = Rc::unwrap_or_clone(std::mem::take(&mut self.seen[node.index()]));
        self.locks.see_client(node, &client.program.belief);
        match message {
            Some(Message::ConnectReply(_, zxid)) => seen.connected = *zxid,
            Some(Message::Event(_)) => self.locks.see_event(node),
            Some(Message::Reply(xid, zxid, outcome)) if let Some(handle) = &seen.handle => {
                self.check_answer(handle, (*xid, *zxid), outcome);
                if let Some((_, asked)) = handle.pending.iter().find(|(_, it)| it.xid == *xid) {
                    self.note_reply(nodes, &seen, asked, *zxid, outcome);
                }
                self.check_events(&handle.watches, &seen, *zxid, nodes.name(node));
                seen.answered = *zxid;
            }
            _ => {}
        }
        if message.is_some() {
            seen.heard_at = nodes.witness.now().1;
        }
        let sent = |(_, packet): &(_, Packet)| {
            let known = seen.sent.iter().find(|(xid, _)| *xid == packet.xid);
            known.copied().unwrap_or((packet.xid, self.acknowledged))
        };
        seen.sent = client.handle.iter().flat_map(|it| &it.pending).map(sent).collect();
        seen.handle.clone_from(&client.handle);
        self.seen[node.index()] = Rc::new(seen);
        if let Some(fault) = self.why_forgotten(client) {
            self.breach(NO_FORGOTTEN_WAITER, format!("{} {fault}.", nodes.name(node)));
        }
    }

    fn check_answer(&mut self, handle: &Handle, (xid, zxid): (u64, Zxid), outcome: &Outcome) {
        let (client, seen) = (handle.session.client, handle.seen);
        if handle.pending.is_empty() || xid == PING_XID {
            return;
        }
        if zxid < seen {
            self.breach(
                SINGLE_IMAGE,
                tr!("{client} has already seen zxid {seen}, but receives a reply as of zxid {zxid}.", client, seen, zxid),
            );
        }
        if let Some((_, write)) =
            handle.pending.iter().find(|(_, it)| it.xid < xid && it.request.is_write())
        {
            self.breach(
                SINGLE_IMAGE,
                tr!(
                    "{client}'s read does not reflect its own earlier write ({request}).",
                    client,
                    request = write.request
                ),
            );
        }
        if let Some((_, asked)) = handle.pending.iter().find(|(_, it)| it.xid == xid)
            && let Request::Read { read, path, .. } = &asked.request
            && !self.past.confirms(*read, path, outcome, zxid, &self.tree)
        {
            self.breach(
                READS_MATCH,
                tr!("{client} receives \"{outcome}\" for {request}, but the log up to {zxid} gives a different result.", client, outcome, request = asked.request, zxid),
            );
        }
    }

    /// Records an acknowledged write or a stale read. A read is stale only if it missed a write that had completed before the
    /// request was sent, because a concurrent write may take effect after the read.
    fn note_reply(
        &mut self,
        nodes: &Nodes,
        seen: &Seen,
        asked: &Packet,
        zxid: Zxid,
        outcome: &Outcome,
    ) {
        self.has_read_the_past = None;
        if asked.request.is_write() {
            self.acknowledged = self.acknowledged.max(zxid);
        }
        if let Request::Read { read: Read::Get, path, .. } = &asked.request
            && let Some((_, before)) = seen.sent.iter().find(|(xid, _)| *xid == asked.xid)
            && self.past.has_change(path, zxid, *before)
            && let current = self.tree.read(&asked.request)
            && current.value() != outcome.value()
        {
            let data = |outcome: &Outcome| match outcome {
                Outcome::Data(node) => Some(node.data.to_string()),
                _ => None,
            };
            let (client, key) = (asked.session.client.to_string(), Some(path.to_string()));
            let read = StaleRead { client, key, read: data(outcome), current: data(&current) };
            self.consequence = Some((nodes.witness.now().0, Rc::new(Consequence::StaleRead(read))));
            self.has_read_the_past = Some(nodes.witness.changed());
        }
    }

    /// Checks for missed watch events. ZooKeeper may miss only a znode that was created and deleted while the client was
    /// disconnected.
    fn check_events(&mut self, watches: &Watches, seen: &Seen, until: Zxid, client: &str) {
        let is_owed = |(zxid, event): &&(Zxid, Event)| {
            watches.0.iter().any(|it| {
                it.is_fired_by(event) && (it.0 != WatchType::Exists || *zxid > seen.connected)
            })
        };
        let first = self.events.partition_point(|(zxid, _)| *zxid <= seen.answered);
        let owed = self
            .events
            .iter_from(first)
            .take_while(|(zxid, _)| *zxid <= until)
            .find(is_owed)
            .cloned();
        if let Some((_, event)) = owed {
            self.breach(
                EVENT_FIRST,
                tr!(
                    "{client} sees the data at zxid {until} before it is notified that {event}.",
                    client,
                    until,
                    event
                ),
            );
        }
    }

    /// The reason why a waiting client will never get its lock, if there is one.
    fn why_forgotten(&self, Client { handle, program, .. }: &Client) -> Option<String> {
        let handle = handle.as_ref().filter(|it| {
            program.belief.lock == Lock::Waiting && it.pending.is_empty() && it.outgoing.is_empty()
        })?;
        let (recipe, subject) = (program.recipe()?, &program.subject);
        let is_watched = handle
            .watches
            .0
            .iter()
            .any(|Watch(what, path)| path == subject && *what != WatchType::Exists);
        if program.step != Step::Wait || !is_watched {
            return Some(tr!(
                "is waiting for {subject}, which has already been deleted",
                subject = brief(subject)
            ));
        }
        let (own, _) = program.belief.own.as_ref()?;
        if *subject != recipe.path && number_of(subject) > number_of(own) {
            return Some(tr!(
                "is waiting for {subject}, which is behind it in the queue",
                subject = brief(subject)
            ));
        }
        let guid = &own[..own.len() - 10];
        let twin = self
            .tree
            .children(&recipe.path)
            .find(|it| it.path != *own && it.path.starts_with(guid))?;
        Some(tr!("is waiting for {path}, which is its own znode", path = brief(&twin.path)))
    }

    /// The znodes whose owners hold the lock, according to the tree.
    pub fn holding(&self, recipe: &Recipe) -> Vec<&Rc<Znode>> {
        if !recipe.kind.has_line() {
            return self.tree.get(&recipe.path).into_iter().collect();
        }
        let all: Vec<Path> = self.tree.children(&recipe.path).map(|it| it.path.clone()).collect();
        let is_first = |path: &&Path| {
            number_of(path).is_some() && lock::ahead(path, number_of(path), &all).is_none()
        };
        all.iter().filter(is_first).filter_map(|path| self.tree.get(path)).collect()
    }

    fn check_holders(&mut self, nodes: &Nodes) {
        let Some(lock) = &self.locks.lock else { return };
        let holders = self
            .holding(lock)
            .iter()
            .filter_map(|it| nodes.witness.cluster().client(it.owner?.client))
            .collect();
        let believers: Vec<Believer> = clients(nodes)
            .into_iter()
            .filter_map(|(node, client, handle)| {
                Believer::of(node, &client.program.belief, &|own| {
                    self.is_excused(node, handle, own, nodes)
                })
            })
            .collect();
        self.broken.extend(self.locks.see_holders(holders, &believers, nodes));
    }

    /// A client stops using its lock two thirds of the timeout after its last reply, and the leader waits for the full
    /// timeout. So that reply may arrive at most one third of the timeout after the leader last heard from the client.
    fn is_excused(&self, node: NodeId, handle: &Handle, own: &str, nodes: &Nodes) -> bool {
        if self.tree.timeout(handle.session).is_some() {
            return self.tree.get(own).is_none_or(|it| it.owner != Some(handle.session));
        }
        let lag = self.seen[node.index()].heard_at.saturating_sub(self.heard_of(handle.session));
        3 * lag.0 > handle.timeout.0
            || nodes.witness.is_late(node)
            || nodes.is_skewed(node)
            || self.skewed.contains(node)
            || self.has_skewed_server(nodes)
    }
}

/// The running clients that have been given a command.
pub fn clients<'w>(nodes: &Nodes<'w>) -> Vec<(NodeId, &'w Client, &'w Handle)> {
    let client = |(node, process): (NodeId, &'w ZooKeeper)| match process {
        ZooKeeper::Client(it) => Some((node, &**it, it.handle.as_ref()?)),
        _ => None,
    };
    nodes.all().into_iter().filter_map(client).collect()
}

/// Describes the expiry of the session that these changes close.
fn expiry(changes: &[Change]) -> Option<Consequence> {
    let (mut client, mut znodes) = (None, Vec::new());
    for change in changes {
        match change {
            Change::CloseSession(session) => client = Some(session.client.to_string()),
            Change::Delete(path) => znodes.push(path.to_string()),
            _ => {}
        }
    }
    Some(Consequence::SessionExpired { client: client?, znodes })
}
