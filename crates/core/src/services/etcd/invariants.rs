//! The invariants of etcd and Kubernetes.
//!
//! The observer keeps its own store, with every rule on, and applies each command as soon as the first member commits it.
//! It checks every message to a client, and every changed process, against that store.

use super::command::{Answer, Error, Outcome, Request, Txn, Watch};
use super::kubernetes::api::{self, Selector, Verb};
use super::kubernetes::object::{Kind, Object, Objects};
use super::message::Message;
use super::recovery::Bumps;
use super::server::Server;
use super::store::{Change, KeyValue, Replica};
use super::{Etcd, locks, request_words};
use crate::services::contract::{Call, Nodes, invariants};
use crate::services::recipe::observer::Observer;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::consequence::{Consequence, StaleRead};
use quorarium_engine::protocol::digest::Digest;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::invariant::Invariant;
use quorarium_engine::protocol::service::Payload;
use quorarium_engine::protocol::shared_map::SharedMap;
use quorarium_engine::protocol::shared_vec::SharedVec;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use std::ops::Range;
use std::rc::Rc;

// If several invariants are violated at once, they are reported in this order.
invariants! {
    SAME_MACHINE "Same Machine", "Our own rule, after etcd, corrupt.go",
        "Members that have applied the log up to the same index have the same keys, leases and compaction revision.";
    KEY_FIELDS "Key Fields", "etcd, data model",
        "A key's create revision is the revision at which the key was created. Its version is 1 at creation and increases by 1 with every later put of that key.";
    LEASES_AGREE "Leases and Keys Agree", "etcd, lessor.go",
        "A key refers to a lease if and only if that lease exists and lists the key.";
    WATCH_COMPLETE "Watch Complete", "etcd, API guarantees",
        "A watch delivers every change to the watched keys, from its start revision onward. The changes arrive in order, with no gaps or duplicates, and all changes of one revision arrive together.";
    REVISIONS "Revisions Count Changes", "etcd, data model",
        "A member's revision starts at 1 and increases by exactly 1 for each applied command that changes at least one key.";
    LEASE_KEPT "Lease Kept", "Our own rule, after etcd, Failure modes",
        "As long as the members' clocks are accurate, a lease does not expire until at least one TTL after its last renewal. This guarantee does not cover a renewal by a stale leader, because the next leader never learns of that renewal.";
    FRESH_READS "Fresh Reads", "etcd, API guarantees",
        "The result of a linearizable read is at least as recent as every result that was returned before the read began.";
    LINEARIZABILITY "Linearizability", "etcd, API guarantees",
        "Every result matches what a single, unreplicated store would have returned at some instant between the request and the reply. A serializable read may return stale data from before the request was sent.";
    ACKNOWLEDGED "Acknowledged Is Committed", "apiserver, etcd3/store.go",
        "Every write that an API server has acknowledged is committed in etcd, at the revision that the API server reported.";
    NO_LOST_UPDATE "No Lost Update", "apiserver, registry/store.go",
        "A write that specifies a resourceVersion succeeds only if the object is still at that version.";
    BOUND_ONCE "Bound Once", "Kubernetes, pod/storage.go",
        "Once a pod is bound to a node, it is never rebound to a different node.";
    CACHES "Caches Are a Past", "Our own rule, after client-go, reflector.go",
        "A cache may be stale, but it always matches what etcd contained at the cache's revision.";
}

/// The maximum number of calls that are remembered. A call whose reply was lost never ends, so the longest-idle call is
/// evicted.
const CALLS_MAX: usize = 256;

/// The ghost state, which only the observer has.
#[derive(Clone, Default)]
pub struct Ghost {
    /// The store after all committed entries.
    pub store: Replica,
    /// The commands that changed a key, in order: the first made revision 2.
    pub commits: SharedVec<Mark>,
    /// The commands of the last step that committed any.
    pub(super) latest_commits: Vec<Commit>,
    /// The number of containers, with each step at which it changed.
    pub containers: Rc<Vec<(u64, usize)>>,
    /// With Kubernetes or a lock, the instant by which the last non-routine request should have had its effects.
    pub idle_from: Option<Micros>,
    /// The deployments that were deleted.
    pub deleted: Objects,
    /// The last expiry or stale read, with its step.
    pub consequence: Option<(u64, Rc<Consequence>)>,
    /// The revision bumps in the history of the last new cluster.
    pub(super) bumps: Bumps,
    /// The current step.
    step: u64,
    pub locks: Observer,
    /// True if the resource received a write in this step.
    is_written: bool,
    /// The number of commands that are committed.
    position: usize,
    /// The digest of the store of the first member that was seen to have applied up to an index.
    digests: SharedVec<Mark>,
    /// For each node, a digest of the state that was last checked.
    checked: Vec<u64>,
    /// The highest revision in any reply.
    acknowledged: u64,
    /// The highest revision that clients had seen when a new cluster was last created, or 0.
    seen_before_recovery: u64,
    calls: Vec<Rc<Asked>>,
    leases: SharedMap<u64, LeaseLife>,
    /// The leases whose records have changed in this step.
    changed_leases: Vec<u64>,
    /// The latest term whose leader has taken over the leases, and when a stale leader last acted as leader.
    lease_term: Epoch,
    stale_leader_at: Option<Micros>,
    /// True if any member's clock has been skewed.
    is_skewed: bool,
    /// This step's messages, and the violations in this step.
    overheard: Vec<(Call, Message)>,
    broken: Vec<(&'static str, String)>,
}

/// A log index with an associated number: either the step in which it was committed, or a digest.
pub type Mark = (u64, u64);

/// A command that was committed, and what it did to the observer's store.
#[derive(Clone)]
pub(super) struct Commit {
    pub step: u64,
    pub index: u64,
    pub command: Payload,
    /// The node that asked for it, which is a member if a lease has expired.
    pub client: Option<NodeId>,
    pub has_succeeded: bool,
    /// The revision after it, and the positions of its changes in the store's history.
    pub revision: u64,
    pub changes: Range<usize>,
}

/// A call that a server has received.
#[derive(Clone)]
struct Asked {
    call: Call,
    request: Message,
    at: Micros,
    /// The highest revision in any reply when the call arrived.
    acknowledged: u64,
    /// For a committed write, the expected reply.
    expected: Option<Answer>,
    /// For a watch, the first revision that it has not received.
    next: u64,
}

/// The first lease with a given ID. As in etcd, a revocation proposed for it may end a later lease with the same ID.
#[derive(Clone, Default)]
struct LeaseLife {
    /// The number of leases that were seen before it.
    order: usize,
    /// The time until which its clients may rely on it.
    promised: Micros,
    /// When its revocation was committed, and whether it had expired.
    ended: Option<(Micros, bool)>,
    is_granted_again: bool,
}

impl Ghost {
    pub(super) fn overhear(&mut self, from: NodeId, to: NodeId, message: &Message) {
        let (client, number) = match *message {
            Message::Request(number, _) | Message::ApiRequest(number, _) => (from, number),
            Message::Reply(number, _)
            | Message::ApiReply(number, _)
            | Message::Event(number, _) => (to, number),
            Message::Write(_) => return self.is_written = true,
            _ => return,
        };
        self.overheard.push((Call { client, number }, message.clone()));
    }

    /// A request may arrive, be committed and get its reply within one step, so these are checked in that order.
    pub(super) fn observe(&mut self, nodes: &Nodes<Etcd>) -> Vec<(&'static str, String)> {
        let (overheard, (step, at)) = (std::mem::take(&mut self.overheard), nodes.witness.now());
        self.step = step;
        let is_request =
            |message: &Message| matches!(message, Message::Request(..) | Message::ApiRequest(..));
        for (call, request) in overheard.iter().filter(|(_, it)| is_request(it)).cloned() {
            if self.calls.len() == CALLS_MAX {
                self.calls.remove(0);
            }
            self.calls.push(Rc::new(Asked {
                call,
                request,
                at,
                acknowledged: self.acknowledged,
                expected: None,
                next: 0,
            }));
        }
        let is_news = |(call, message): &(Call, Message)| match message {
            Message::ApiRequest(_, verb) if !verb.is_upkeep() => true,
            Message::Request(_, command)
                if matches!(Request::of(command), Request::KeepAlive(_)) =>
            {
                false
            }
            Message::Reply(_, Answer { outcome: Outcome::Ttl(_), .. }) => false,
            _ => {
                (self.idle_from.is_some() || self.locks.lock.is_some())
                    && nodes
                        .witness
                        .cluster()
                        .program(call.client)
                        .is_some_and(|it| !it.commands.is_empty())
            }
        };
        if self.is_written || overheard.iter().any(is_news) {
            self.idle_from = Some(at + Micros::from_millis(15));
        }
        let committed = self.position;
        self.commit(nodes, u64::MAX);
        self.note_lease_leader(nodes);
        for (call, message) in overheard.iter().filter(|(_, it)| !is_request(it)) {
            self.check_message(*call, message, nodes.name(call.client));
        }
        self.check_process(nodes);
        self.check_leases_kept();
        let mut broken = Vec::new();
        for invariant in INVARIANTS.iter().take_while(|_| !self.broken.is_empty()) {
            broken.extend(self.broken.iter().find(|(name, _)| *name == invariant.name).cloned());
        }
        self.broken.clear();
        let node = nodes.witness.changed();
        match nodes.get(node) {
            Some(Etcd::Client(client)) => self.locks.see_client(node, &client.mutex.belief),
            Some(Etcd::Resource(it)) if std::mem::take(&mut self.is_written) => {
                broken.extend(self.locks.see_write(it))
            }
            Some(_) if committed == self.position => return broken,
            _ => {}
        }
        broken.extend(locks::observe(self, nodes));
        for (call, _) in overheard.iter().filter(|(_, it)| matches!(it, Message::Event(..))) {
            self.locks.see_event(call.client);
        }
        broken
    }

    /// Rebuilds the store from a new cluster's commands. The revisions that clients have seen still count, so a read of an
    /// earlier revision remains a violation.
    pub(super) fn adopt_history(&mut self, nodes: &Nodes<Etcd>) {
        let old = std::mem::take(self);
        for bump in old.bumps.0.iter() {
            self.commit(nodes, bump.index);
            self.store.bump(*bump);
        }
        self.commit(nodes, u64::MAX);
        let mut commits = old.commits.clone();
        let pairs = old.commits.iter().zip(self.commits.iter());
        commits.truncate(pairs.take_while(|(old, new)| old.0 == new.0).count());
        self.commits.iter_from(commits.len()).for_each(|mark| commits.push(*mark));
        let Ghost { store, deleted, position, leases, .. } = std::mem::take(self);
        *self = Ghost {
            store,
            commits,
            deleted,
            position,
            leases,
            digests: SharedVec::new(),
            seen_before_recovery: old.acknowledged,
            lease_term: Epoch::default(),
            ..old
        };
    }

    fn breach(&mut self, invariant: &'static str, seen: String) {
        self.broken.push((invariant, seen));
    }

    /// Applies the entries that were committed in this step, up to an index.
    fn commit(&mut self, nodes: &Nodes<Etcd>, last: u64) {
        let (step, now) = nodes.witness.now();
        while let Some((origin, entry)) = nodes.witness.committed(self.position)
            && origin.counter <= last
        {
            self.position += 1;
            let command = request_words::from_operation(entry.operation());
            let Some(command) = command.filter(|it| Request::of(it).is_logged()) else { continue };
            let request = Request::of(&command);
            let (call, changes) = (entry.call().map(Call::from), self.store.history.len());
            let undecided = match request {
                Request::Txn(txn) if txn.decided.is_some() => Some(self.store.clone().execute(
                    &Request::Txn(Box::new(Txn { decided: None, ..Txn::clone(txn) })),
                    &[],
                )),
                _ => None,
            };
            let answer = self.store.execute(request, &[]);
            if self.store.history.len() > changes {
                self.commits.push((origin.counter, step));
                if answer.revision <= self.seen_before_recovery {
                    self.breach(REVISIONS, tr!("Revision {revision} is used twice: the old cluster had already assigned it to a different write.", revision = answer.revision));
                }
            }
            for Change { after, .. } in
                self.store.history.iter_from(changes).filter(|it| it.after.version == 0)
            {
                self.deleted.items.extend(
                    Object::decode(after).filter(|it| it.id.kind == Kind::Deployment).map(Rc::new),
                );
            }
            let is_of_member =
                call.is_some_and(|it| nodes.witness.cluster().program(it.client).is_none());
            match (request, &answer.outcome) {
                (Request::Grant(id, _), Outcome::Ttl(_)) => {
                    let life = self.life(*id);
                    life.is_granted_again = life.ended.is_some();
                }
                (Request::Revoke(id), Outcome::Ok) => {
                    self.life(*id).ended.get_or_insert((now, is_of_member));
                    if is_of_member {
                        let deleted = self.store.history.iter_from(changes);
                        let keys = deleted.map(|it| it.after.key.to_string()).collect();
                        let expiry = Consequence::LeaseExpired { lease: *id, keys };
                        self.consequence = Some((step, Rc::new(expiry)));
                    }
                }
                _ => {}
            }

            if self.latest_commits.last().is_some_and(|it| it.step != step) {
                self.latest_commits.clear();
            }
            self.latest_commits.push(Commit {
                step,
                index: origin.counter,
                command: command.clone(),
                client: call.map(|it| it.client),
                has_succeeded: !matches!(answer.outcome, Outcome::Error(_)),
                revision: answer.revision,
                changes: changes..self.store.history.len(),
            });
            if let Some(asked) = self.calls.iter_mut().find(|asked| Some(asked.call) == call) {
                Rc::make_mut(asked).expected = undecided.or(Some(answer));
            }
        }
    }

    fn note_lease_leader(&mut self, nodes: &Nodes<Etcd>) {
        let node = nodes.witness.changed();
        if let (Some(Etcd::Server(server)), Some(member)) =
            (nodes.get(node), nodes.witness.node(node))
            && server.lessor.expiries().is_some()
        {
            let term = member.status().epoch;
            if term < self.lease_term {
                self.stale_leader_at = Some(nodes.witness.now().1);
            }
            self.lease_term = self.lease_term.max(term);
        }
    }

    fn life(&mut self, id: u64) -> &mut LeaseLife {
        self.changed_leases.push(id);
        let order = self.leases.len();
        self.leases.get_or_insert_with(id, || LeaseLife { order, ..LeaseLife::default() })
    }

    /// True if a lease has expired because it was not renewed.
    pub(super) fn has_run_out(&self, id: u64) -> bool {
        self.leases.get(&id).is_some_and(|life| matches!(life.ended, Some((_, true))))
    }

    fn check_leases_kept(&mut self) {
        let broken_promise = |id: u64| {
            let &LeaseLife { order, promised, ended, .. } = self.leases.get(&id)?;
            matches!(ended, Some((at, true)) if at < promised).then_some((order, id, promised))
        };
        let early = self.changed_leases.drain(..).filter_map(broken_promise).min();
        if let Some((_, id, promised)) = early.filter(|_| !self.is_skewed) {
            self.breach(
                LEASE_KEPT,
                tr!(
                    "Lease {id} expired early: it was guaranteed to last until {promised}.",
                    id,
                    promised
                ),
            );
        }
    }

    fn check_message(&mut self, call: Call, message: &Message, client: &str) {
        let Some(place) = self.calls.iter().position(|asked| asked.call == call) else { return };
        let mut asked = self.calls.remove(place);
        let next = match (&asked.request, message) {
            (Message::ApiRequest(_, verb), Message::ApiReply(_, Ok(objects))) => {
                return self.check_write(verb, objects, client);
            }
            (Message::Request(_, command), _) => match (Request::of(command), message) {
                (
                    Request::Watch(watch),
                    Message::Reply(_, Answer { revision, outcome: Outcome::Watching }),
                ) => {
                    if watch.from == 0 {
                        revision + 1
                    } else {
                        watch.from
                    }
                }
                (Request::Watch(watch), Message::Event(_, events)) => {
                    self.check_events(watch, asked.next, events, client)
                }
                (request, Message::Reply(_, answer)) => {
                    return self.check_answer(&asked, request, answer, client);
                }
                _ => return,
            },
            _ => return,
        };
        Rc::make_mut(&mut asked).next = next;
        self.calls.push(asked);
    }

    /// Checks the events that a watch received, and returns the revision after them.
    fn check_events(
        &mut self,
        watch: &Watch,
        next: u64,
        events: &[Rc<KeyValue>],
        client: &str,
    ) -> u64 {
        if self.store.next_events(&watch.keys, next) != events {
            let got = events[0].event();
            self.breach(WATCH_COMPLETE, tr!("{client} received {got}, but its watch should have delivered all events of the first matching revision from {next} onward.", client, got, next));
        }
        events[0].modified + 1
    }

    fn check_answer(&mut self, asked: &Asked, request: &Request, answer: &Answer, client: &str) {
        let (Answer { revision, outcome }, before) = (answer, asked.acknowledged);
        if matches!(
            outcome,
            Outcome::Error(
                Error::TimedOut
                    | Error::ProposalDropped
                    | Error::DuplicateKey
                    | Error::NotSupportedForLearner
            )
        ) {
            return;
        }
        self.acknowledged = self.acknowledged.max(*revision);
        let is_past = request.is_read() && *revision < before;
        // After a recovery, a read can be older than an earlier reply although no replica is behind.
        if is_past && (before > self.seen_before_recovery || *revision < self.store.revision()) {
            let (read, current) = (Some(revision.to_string()), Some(self.acknowledged.to_string()));
            let read = StaleRead { client: client.to_string(), key: None, read, current };
            self.consequence = Some((self.step, Rc::new(Consequence::StaleRead(read))));
        }
        let is_stale = is_past && !request.is_serializable();
        if is_stale {
            self.breach(FRESH_READS, tr!("{client} read revision {revision}, but revision {before} was acknowledged before the read began.", client, revision, before));
        }
        let is_right = match outcome {
            _ if request.is_logged() => asked.expected.as_ref() == Some(answer),
            Outcome::Error(Error::Compacted(first)) => *first <= self.store.compacted,
            _ => !request.is_read() || self.store.at(*revision).execute(request, &[]) == *answer,
        };
        if is_stale || !is_right {
            self.breach(LINEARIZABILITY, tr!("{client} received \"{outcome}\" at revision {revision}, but a single, unreplicated store would not have returned that result.", client, outcome, revision));
        }
        if let (Request::Grant(id, _) | Request::KeepAlive(id), Outcome::Ttl(ttl)) =
            (request, outcome)
        {
            let may_be_stale =
                matches!(request, Request::KeepAlive(_)) && self.stale_leader_at >= Some(asked.at);
            let life = self.life(*id);
            if !life.is_granted_again && !may_be_stale {
                life.promised = life.promised.max(asked.at + *ttl);
            }
        }
    }

    /// Checks a write that an API server has reported as successful.
    fn check_write(&mut self, verb: &Verb, answer: &Objects, client: &str) {
        let (Verb::Create(_) | Verb::Update(..), [object]) = (verb, &answer.items[..]) else {
            return;
        };
        let (id, key, revision) = (&object.id, object.id.key(), answer.revision);
        let change = self
            .store
            .since(revision)
            .find(|it| it.after.modified == revision && *it.after.key == key);
        let Some(Change { before, .. }) = change else {
            return self.breach(
                ACKNOWLEDGED,
                tr!(
                    "{client}'s write to {id} was acknowledged, but it is not committed.",
                    client,
                    id
                ),
            );
        };
        let Object { version, node, .. } =
            before.as_deref().and_then(Object::decode).unwrap_or_default();
        match verb {
            // An update that changes nothing returns the version that it named.
            Verb::Update(_, _, Some(named)) if ![version, revision].contains(named) => {
                self.breach(
                    NO_LOST_UPDATE,
                    tr!("{client} specified version {named} of {id}, but overwrote version {version}.", client, named, id, version),
                );
            }
            Verb::Update(_, api::Change::Bind(new), _) if !node.is_empty() && node != *new => {
                self.breach(
                    BOUND_ONCE,
                    tr!(
                        "{id} was already bound to {node}, but {client} bound it to {new}.",
                        id,
                        node,
                        client,
                        new
                    ),
                );
            }
            _ => {}
        }
    }

    fn check_process(&mut self, nodes: &Nodes<Etcd>) {
        let (node, (step, _)) = (nodes.witness.changed(), nodes.witness.now());
        let name = nodes.name(node);
        match nodes.get(node) {
            Some(Etcd::Server(server)) => {
                self.is_skewed |= nodes.is_skewed(node);
                let digest = Digest::of(&server.store);
                if self.is_news(node, digest ^ server.applied) {
                    self.check_store(server, digest, name);
                }
                return;
            }
            Some(Etcd::ApiServer(server)) => {
                return server
                    .cached()
                    .into_iter()
                    .for_each(|it| self.check_cache(node, it, None, name));
            }
            Some(Etcd::Client(_) | Etcd::Kubectl(_) | Etcd::Resource(_)) => return,
            Some(Etcd::Component(component)) => {
                let (cache, selector) = component.cached();
                self.check_cache(node, cache, Some(selector), name);
            }
            None => {}
        }
        let containers = |(_, process): &(NodeId, &Etcd)| {
            if let Etcd::Component(it) = process { it.containers().len() } else { 0 }
        };
        let running = nodes.all().iter().map(containers).sum();
        if running != self.containers.last().map_or(0, |(_, before)| *before) {
            Rc::make_mut(&mut self.containers).push((step, running));
        }
    }

    /// Records a node's digest, and returns true if it differs from the one that was last checked.
    fn is_news(&mut self, node: NodeId, digest: u64) -> bool {
        self.checked.resize(self.checked.len().max(node.index() + 1), 0);
        std::mem::replace(&mut self.checked[node.index()], digest) != digest
    }

    fn check_store(&mut self, Server { store, applied, .. }: &Server, digest: u64, name: &str) {
        match self.digests.get(marks_before(&self.digests, *applied)) {
            None => self.digests.push((*applied, digest)),
            Some((index, other)) if index == applied && *other != digest => {
                self.breach(SAME_MACHINE, tr!("{name} has applied the log up to index {applied}, but its store differs from the store recorded earlier at that index.", name, applied));
            }
            Some(_) => {}
        }
        let (revision, changes) = (store.revision(), marks_before(&self.commits, applied + 1));
        if revision != 1 + changes as u64 + store.bumps.skipped_before(u64::MAX) {
            self.breach(REVISIONS, tr!("{name} is at revision {revision}, but the number of commands that changed a key is {changes}.", name, revision, changes));
        }
        for Change { after, before } in
            store.history.iter().rev().take_while(|it| it.after.modified == revision)
        {
            let KeyValue { key, create, version, .. } = &**after;
            if *version > 0
                && (*create, *version)
                    != before.as_ref().map_or((revision, 1), |old| (old.create, old.version + 1))
            {
                self.breach(KEY_FIELDS, tr!("On {name}, {key} has create revision {create}, mod revision {revision} and version {version}, but these values do not match the key's history.", name, key, create, revision, version));
            }
        }
        if !store.leases_agree() {
            self.breach(
                LEASES_AGREE,
                tr!("On {name}, the keys and the leases disagree about which key is attached to which lease.", name),
            );
        }
    }

    fn check_cache(
        &mut self,
        node: NodeId,
        cache: &Objects,
        selector: Option<&Selector>,
        name: &str,
    ) {
        let revision = cache.revision;
        if !self.is_news(node, revision << 16 | cache.items.len() as u64) {
            return;
        }
        let past = Objects::decode(revision, &self.store.at(revision).listed().keys)
            .select(&|it| selector.is_none_or(|own| own.matches(it)));
        for (one, other) in [(&past, cache), (cache, &past)] {
            if let Some(object) = one.items.iter().find(|it| other.get(&it.id) != Some(it)) {
                self.breach(CACHES, tr!("{name}'s cache is at revision {revision}, but disagrees with etcd about {id} at that revision.", name, revision, id = object.id));
            }
        }
    }
}

/// The number of marks before an index.
pub fn marks_before(marks: &SharedVec<Mark>, index: u64) -> usize {
    marks.partition_point(|(known, _)| *known < index)
}
