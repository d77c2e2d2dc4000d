//! The API server. It turns every write into an etcd transaction, replies once etcd has replied, and persists nothing
//! itself.

use super::api::{Change, Selector, Status, Verb};
use super::object::{Id, Kind, Object, ObjectWrite, Objects};
use super::rules::*;
use super::watch_cache::{WatchCache, respond};
use crate::services::contract::{Call, Text};
use crate::services::etcd::calls::{Calls, take};
use crate::services::etcd::command::{Answer, Error, Outcome};
use crate::services::etcd::message::Message;
use crate::services::etcd::{Outbox, Process, REQUEST_TIMEOUT, Timer, request_words};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::digest::Digest;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::{msg, tr};
use std::rc::Rc;

/// How long the cache is kept without a watch on etcd: 30 s in `cacher.go`.
const CACHE_KEPT: Micros = Micros::from_millis(3_000);

/// An API server.
#[derive(Clone)]
pub struct ApiServer {
    calls: Calls,
    cache: Option<WatchCache>,
    /// The call that fills the cache, or the watch that feeds it.
    feed: Option<u64>,
    /// The requests of its clients, by the call to etcd that each waits for.
    tasks: Vec<(u64, Task)>,
}

#[derive(Clone)]
struct Task {
    call: Call,
    verb: Rc<Verb>,
    /// The object that it has asked etcd to write.
    written: Option<Rc<Object>>,
    /// True for a list that etcd serves, because there was no cache when the request arrived.
    bypasses_cache: bool,
}

impl Process for ApiServer {
    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox) {
        match message {
            Message::ApiRequest(number, verb) => {
                let call = Call { client: from, number };
                self.serve(Task { call, verb, written: None, bypasses_cache: false }, out)
            }
            Message::Reply(number, answer) => {
                self.calls.on_reply(number, answer.outcome == Outcome::Watching, out);
                if let Outcome::Error(
                    error @ (Error::NoLeader | Error::TimedOut | Error::NotSupportedForLearner),
                ) = answer.outcome
                    && from == self.calls.server
                {
                    // Move the watch too, because only calls can detect that a member has stopped responding.
                    if self.feed != Some(number) && self.end_feed(out) {
                        self.on_feed(error.into(), out);
                    }
                    self.calls.move_on(out);
                }
                if self.feed == Some(number) {
                    self.on_feed(answer, out);
                } else if let Some(task) = take(&mut self.tasks, number) {
                    self.on_etcd_reply(task, answer, out);
                }
            }
            Message::Event(number, keys)
                if self.feed == Some(number)
                    && let Some(cache) = &mut self.cache =>
            {
                cache.on_event(Objects::decode(keys[0].modified, &keys), out);
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox) {
        match timer {
            Timer::Retry if self.feed.is_none() => self.feed_cache(out),
            Timer::Cache => self.drop_cache(out),
            _ => {}
        }
    }

    fn on_client_gone(&mut self, client: NodeId, _out: &mut Outbox) {
        self.tasks.retain(|(_, task)| task.call.client != client);
        self.cache.iter_mut().for_each(|cache| cache.forget(client));
    }

    fn calls(&mut self) -> Option<&mut Calls> {
        Some(&mut self.calls)
    }
}

impl ApiServer {
    pub(crate) fn start(out: &mut Outbox) -> ApiServer {
        out.set_timer(Timer::Retry, Micros::from_millis(1));
        ApiServer { calls: Calls::new(out), cache: None, feed: None, tasks: Vec::new() }
    }

    /// The objects in its cache, if it has one.
    pub fn cached(&self) -> Option<&Objects> {
        self.cache.as_ref().map(|cache| &cache.objects)
    }

    /// The etcd member that it sends requests to.
    pub fn member(&self) -> NodeId {
        self.calls.server
    }

    fn serve(&mut self, task: Task, out: &mut Outbox) {
        match (&*task.verb.clone(), &mut self.cache) {
            // kubectl's list has a limit and no selector, so it is cheap enough to pass to etcd.
            (Verb::List(Selector::Kind(_)), None) => {
                self.read(Task { bypasses_cache: true, ..task }, out)
            }
            (Verb::List(_) | Verb::ListCached(_) | Verb::Watch(..), None) => {
                respond(task.call, Err(Status::NotReady), out)
            }
            (Verb::ListCached(selector), Some(cache)) => {
                cache.list(task.call, selector.clone(), 0, out)
            }
            (Verb::Watch(selector, after), Some(cache)) => {
                cache.watch(task.call, selector.clone(), *after, out)
            }
            (Verb::Get(_) | Verb::List(_), _) => self.read(task, out),
            (Verb::Create(object), _) => {
                let object = with_name(object, task.call);
                self.write(task, object, out);
            }
            // The cached object is a guess that saves a read. Only etcd can confirm that a change
            // is impossible or unnecessary.
            (Verb::Update(id, change, version), _) => {
                match self.cached().and_then(|cache| cache.get(id)) {
                    Some(old)
                        if !is_stale_write(old, *version, out)
                            && !is_second_binding(old, change, out)
                            && let new = change.of(old)
                            && new != **old =>
                    {
                        self.write(task, new, out)
                    }
                    _ => self.read(task, out),
                }
            }
        }
    }

    /// Passes a list request on to etcd, because this API server has no cache to serve it from.
    ///
    /// Only kubectl's lists get here. They have a limit and no selector, so they are cheap for
    /// etcd. The other lists are rejected, so that they cannot overload etcd while the cache is
    /// filled.
    fn list_from_etcd(&mut self, task: Task, kind: Kind, out: &mut Outbox) {
        let member = self.calls.server;
        let what = tr!("every {kind}", kind = kind.name());
        out.cite(&LIST_FROM_ETCD, facts![member, what, client = task.call.client]);

        let keys = format!("{}*", kind.prefix());
        let brief = format!("get every {}", kind.name());
        let number = self.send_to_etcd(&["get", &keys], Some(brief), out);
        self.tasks.push((number, task));
    }

    /// Starts a linearizable read in etcd, for a request that must not get stale data from the
    /// cache.
    fn read(&mut self, task: Task, out: &mut Outbox) {
        // If there was no cache when a list request arrived, etcd has to supply all the objects.
        if task.bypasses_cache
            && let Verb::List(Selector::Kind(kind)) = *task.verb
        {
            self.list_from_etcd(task, kind, out);
            return;
        }

        let member = self.calls.server;
        let client = task.call.client;
        let number = if let Verb::Get(id) | Verb::Update(id, ..) = &*task.verb {
            // One object is cheap to read, so it comes straight from etcd.
            out.cite(&READ, facts![member, what = id.to_string(), client]);
            self.send_to_etcd(&["get", &id.key()], Some(format!("get {id}")), out)
        } else {
            // A list can be large, so etcd supplies only its revision, which every reply carries.
            // The cache serves the list once it has caught up to that revision.
            out.cite(&READ, facts![member, what = tr!("the current revision").to_string(), client]);
            let brief = "get the current revision".to_string();
            self.send_to_etcd(&["get", "/registry"], Some(brief), out)
        };

        // The request continues when etcd replies.
        self.tasks.push((number, task));
    }

    /// Writes an object to etcd with a compare-and-swap. `new.version` is the resourceVersion that
    /// the change is based on, or 0 for a new object.
    fn write(&mut self, task: Task, new: Object, out: &mut Outbox) {
        let member = self.calls.server;
        let version = new.version.to_string();
        let verb = task.verb.words().0;
        let what = ObjectWrite { verb, kind: new.id.kind, name: &new.id.name }.to_string();
        if new.version == 0 {
            out.cite(&CREATE, facts![member, what, version]);
        } else {
            out.cite(&UPDATE, facts![member, what, version]);
        }

        // A plain put could overwrite a concurrent write, so the transaction compares the key's mod
        // revision first. An absent key has mod revision 0, so a create cannot replace an object.
        // If the comparison fails, the reply has the current object, on which an update is retried.
        let key = new.id.key();
        let value = new.encode();
        let compare: &[&str] = &["txn", "if", &key, "mod", "=", &version, "then"];
        let swap: &[&str] = if new.is_gone { &["delete", &key] } else { &["put", &key, &value] };
        let words = [compare, swap, &["else", "get", &key]].concat();
        let number = self.send_to_etcd(&words, Some(what), out);

        // The client's reply waits for etcd's. With the rule off, the API server guesses a version
        // and acknowledges at once, although the write may never be committed.
        if out.enforces(&ANSWER_AFTER_COMMIT) {
            self.tasks.push((number, Task { written: Some(Rc::new(new)), ..task }));
        } else {
            let version = self.cached().map_or(1, |cache| cache.revision) + 1;
            respond(task.call, Ok(Objects::one(Object { version, ..new })), out);
        }
    }

    /// Sends a command to etcd. The timeout is slightly longer than a member's, so that the member's own error arrives
    /// first.
    fn send_to_etcd(&mut self, words: &[&str], brief: Option<String>, out: &mut Outbox) -> u64 {
        let Ok(command) = request_words::command(words, brief) else {
            unreachable!("an API server sends commands")
        };
        self.calls.ask_etcd(command, Micros(out.length(&REQUEST_TIMEOUT).0 * 5 / 4), out)
    }

    /// Continues a client's request with etcd's reply. `task.written` is set if that was a write.
    fn on_etcd_reply(&mut self, task: Task, answer: Answer, out: &mut Outbox) {
        let Answer { revision, outcome } = answer;

        match (outcome, &task.written) {
            // Only now is the write on the disks of a majority, where it survives a crash. Had the
            // API server acknowledged it earlier, the client could rely on a write that is lost.
            (Outcome::Txn(true, _), Some(written)) => {
                out.cite(&ANSWER_AFTER_COMMIT, facts![client = task.call.client, revision]);
                let stored = Object { version: revision, ..Object::clone(written) };
                respond(task.call, Ok(Objects::one(stored)), out);
            }

            // The comparison failed, so nothing was written. The transaction has read the current
            // object instead, which is handled like the result of any other read.
            (Outcome::Txn(_, mut results), _) => {
                self.on_etcd_reply(task, Answer { revision, outcome: results.remove(0) }, out)
            }
            (Outcome::Found(keys), _) => self.on_read(task, Objects::decode(revision, &keys), out),

            // A read can be retried at another member. A write cannot, because it may already have
            // been applied, so its client gets the error.
            (Outcome::Error(Error::ConnectionLost), None) if self.calls.is_connected() => {
                self.read(task, out)
            }
            (Outcome::Error(error), _) => respond(task.call, Err(Status::Etcd(error)), out),

            _ => {}
        }
    }

    /// Handles the current objects that etcd returned from a read, or from a failed comparison.
    fn on_read(&mut self, task: Task, found: Objects, out: &mut Outbox) {
        if task.bypasses_cache {
            respond(task.call, Ok(found), out);
            return;
        }

        match (&*task.verb.clone(), found.items.first()) {
            (Verb::List(selector), _) => match &mut self.cache {
                Some(cache) => cache.list(task.call, selector.clone(), found.revision, out),
                None => respond(task.call, Err(Status::NotReady), out),
            },
            // A create gets here only if its comparison failed.
            (Verb::Create(_), _) => respond(task.call, Err(Status::AlreadyExists), out),
            (_, None) => respond(task.call, Err(Status::NotFound), out),
            (Verb::Update(id, change, version), Some(current)) => {
                self.update(task, id, change, *version, current, out)
            }
            (_, Some(object)) => respond_with(task.call, Object::clone(object), out),
        }
    }

    /// Applies a client's change to the `current` object, which has just been read from etcd.
    /// `expected` is the resourceVersion that the client has specified, if any.
    fn update(
        &mut self,
        task: Task,
        id: &Id,
        change: &Change,
        expected: Option<u64>,
        current: &Object,
        out: &mut Outbox,
    ) {
        let client = task.call.client;
        let object = Text(id);

        // The object is no longer at the version on which the client based its decision. Writing
        // anyway would overwrite a change that the client has never seen: a lost update.
        if is_stale_write(current, expected, out) {
            let version = current.version;
            out.cite(&COMPARE_VERSION, facts![client, object, named = expected, version]);
            respond(task.call, Err(Status::Conflict), out);
            return;
        }

        // The pod already has a node, whose kubelet may have started it. If a scheduler with a
        // stale cache could bind it again, the same pod could run on two nodes.
        if is_second_binding(current, change, out) {
            out.cite(&BIND_ONCE, facts![client, pod = object, node = Text(&current.node)]);
            respond(task.call, Err(Status::AlreadyBound), out);
            return;
        }

        // Writing an unchanged object would create a revision, and wake its watchers for nothing.
        let new = change.of(current);
        if new == *current {
            respond_with(task.call, new, out);
        } else {
            self.write(task, new, out);
        }
    }

    /// Takes the next step toward an up-to-date cache: first a list of all objects, then a watch.
    fn feed_cache(&mut self, out: &mut Outbox) {
        let member = self.calls.server;

        // An API server persists nothing, so after a start, or after it has discarded its cache, it
        // has to get every object from etcd.
        let Some(cached) = self.cached() else {
            out.cite(&FILL_CACHE, facts![member]);
            self.feed = Some(self.send_to_etcd(&["get", "/registry/*"], None, out));
            return;
        };

        // Starting right after the cache's revision misses no change, on whichever member. The
        // watch covers every key, so that the cache sees every revision that a list may wait for.
        // Without `require-leader`, a partitioned member could leave the cache stale forever.
        let from = cached.revision + 1;
        out.cite(&WATCH_ETCD, facts![member, from]);
        let watch = ["watch", "*", &format!("from={from}"), "require-leader"];
        self.feed = Some(self.send_to_etcd(&watch, None, out));
    }

    /// Handles etcd's reply to the list or the watch that feeds the cache.
    fn on_feed(&mut self, answer: Answer, out: &mut Outbox) {
        match answer.outcome {
            // The list fills the cache, and a watch from its revision keeps it up to date.
            Outcome::Found(keys) => {
                self.cache = Some(WatchCache::new(Objects::decode(answer.revision, &keys)));
                self.feed_cache(out);
            }

            // Retrying at once would flood a server that is already in trouble, so the delay grows
            // with each failure. Kubernetes components back off in the same way.
            Outcome::Error(error) => {
                out.cite(&BACK_OFF, facts![error = error.text()]);
                self.feed = None;
                self.calls.back_off(Timer::Retry, out);

                // After a compaction, the missing events are gone, so the cache can never catch up.
                // Other errors may pass, so the cache is kept for a while.
                match error {
                    Error::Compacted(_) => self.drop_cache(out),
                    _ if self.cache.is_some() => out.keep_timer(Timer::Cache, CACHE_KEPT),
                    _ => {}
                }
            }

            // The watch is established. Changes arrive without polling, as they do in a component's
            // watch, so the timer that would discard a stale cache is stopped.
            _ => {
                out.cite(&WATCHING, facts![revision = self.cached().map(|it| it.revision)]);
                out.cancel_timer(Timer::Cache);
            }
        }
    }

    /// Discards the cache, because it has had no watch on etcd for too long, or because etcd has
    /// compacted the events that it needs.
    fn drop_cache(&mut self, out: &mut Outbox) {
        let Some(cache) = self.cache.take() else { return };
        out.cite(&DROP_CACHE, facts![revision = cache.objects.revision]);

        // The clients' watches end with an error. Otherwise, the clients would take the silence to
        // mean that nothing has changed, instead of trying another API server.
        cache.end(out);

        // Start over after a delay, with a new list of all objects.
        out.cancel_timer(Timer::Cache);
        self.end_feed(out);
        self.calls.back_off(Timer::Retry, out);
    }

    /// Ends the call that feeds the cache, and returns true if there was one.
    fn end_feed(&mut self, out: &mut Outbox) -> bool {
        let Some(feed) = self.feed.take() else { return false };
        self.calls.on_reply(feed, false, out);
        self.send_to_etcd(&["unwatch"], None, out);
        true
    }

    pub(crate) fn inspect(&self, see: &mut dyn Inspect) {
        see.group(msg!("On API servers"));
        see.variable("server", &self.calls.server);
        see.variable("ready", &self.cache.is_some());
        see.variable("cache", &self.cached().map(|cache| cache.revision));
        see.variable("unanswered", &self.tasks.len());
    }
}

/// True if a write specifies a resourceVersion, and the object is at a different one.
fn is_stale_write(current: &Object, expected: Option<u64>, out: &Outbox) -> bool {
    expected.is_some_and(|version| version != current.version) && out.enforces(&COMPARE_VERSION)
}

/// True if a change binds a pod that already has a node.
fn is_second_binding(current: &Object, change: &Change, out: &Outbox) -> bool {
    matches!(change, Change::Bind(_)) && !current.node.is_empty() && out.enforces(&BIND_ONCE)
}

/// Returns an object as it was read from etcd, for a get or for an update that changes nothing.
///
/// The object's resourceVersion is the mod revision of its key. The client can specify it in a
/// later write, which then succeeds only if the object has not changed in between.
fn respond_with(call: Call, object: Object, out: &mut Outbox) {
    let version = object.version;
    out.cite(&ANSWER_READ, facts![client = call.client, object = Text(&object.id), version]);
    respond(call, Ok(Objects::one(object)), out);
}

/// A new object with its full name. Kubernetes appends five random characters, but here they are derived from the call.
fn with_name(object: &Object, call: Call) -> Object {
    const LETTERS: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";
    let mut name = object.id.name.to_string();
    if name.ends_with('-') {
        for byte in &Digest::of(&call).to_le_bytes()[..5] {
            name.push(char::from(LETTERS[usize::from(*byte) % LETTERS.len()]));
        }
    }
    Object { id: object.id.kind.named(&name), ..object.clone() }
}
