//! The API server. It turns every write into an etcd transaction, replies once etcd has replied, and persists nothing
//! itself.

use super::api::{Change, Selector, Status, Verb};
use super::object::{Object, ObjectWrite, Objects};
use super::rules::*;
use super::watch_cache::{WatchCache, respond};
use crate::language::{msg, tr};
use crate::protocol::cluster::NodeId;
use crate::protocol::digest::Digest;
use crate::protocol::fact::facts;
use crate::protocol::inspect::Inspect;
use crate::protocol::time::Micros;
use crate::services::contract::{Call, Text};
use crate::services::etcd::calls::{Calls, take};
use crate::services::etcd::command::{Answer, Error, Outcome};
use crate::services::etcd::message::Message;
use crate::services::etcd::{Outbox, Process, REQUEST_TIMEOUT, Timer, parse};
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
                    self.on_answer(task, answer, out);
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
            // The cached object is a guess that saves a read. Only etcd can confirm that a change is impossible or
            // unnecessary.
            (Verb::Update(id, change, version), _) => {
                match self.cached().and_then(|cache| cache.get(id)) {
                    Some(old)
                        if let Ok(new) = changed(old, change, *version, out)
                            && new != **old =>
                    {
                        self.write(task, new, out)
                    }
                    _ => self.read(task, out),
                }
            }
        }
    }

    /// Reads the objects of a request. For a list from the cache, only the revision matters.
    fn read(&mut self, task: Task, out: &mut Outbox) {
        let (rule, key, what) = match &*task.verb {
            Verb::Get(id) | Verb::Update(id, ..) => (&READ, id.key(), id.to_string()),
            Verb::List(Selector::Kind(kind)) if task.bypasses_cache => {
                (&LIST_FROM_ETCD, format!("{}*", kind.prefix()), format!("every {}", kind.name()))
            }
            _ => (&READ, "/registry".to_string(), "the current revision".to_string()),
        };
        let said = match &*task.verb {
            Verb::Get(_) | Verb::Update(..) => what.clone(),
            Verb::List(Selector::Kind(kind)) if task.bypasses_cache => {
                tr!("every {kind}", kind = kind.name())
            }
            _ => tr!("the current revision").to_string(),
        };
        out.cite(rule, facts![member = self.calls.server, what = said, client = task.call.client]);
        let number = self.ask(&["get", &key], Some(format!("get {what}")), out);
        self.tasks.push((number, task));
    }

    /// Writes an object if its key is unchanged since the object was read. For a new object, the key must be absent.
    fn write(&mut self, task: Task, new: Object, out: &mut Outbox) {
        let (key, value, version) = (new.id.key(), new.encode(), new.version.to_string());
        let op: &[&str] = if new.is_gone { &["delete", &key] } else { &["put", &key, &value] };
        let (verb, kind, name) = (task.verb.words().0, new.id.kind, &*new.id.name);
        let what = ObjectWrite { verb, kind, name }.to_string();
        let rule = if new.version == 0 { &CREATE } else { &UPDATE };
        out.cite(rule, facts![member = self.calls.server, what, version]);
        let words =
            [&["txn", "if", &key, "mod", "=", &version, "then"], op, &["else", "get", &key]]
                .concat();
        let number = self.ask(&words, Some(what), out);
        if out.enforces(&ANSWER_AFTER_COMMIT) {
            self.tasks.push((number, Task { written: Some(Rc::new(new)), ..task }));
        } else {
            let version = self.cached().map_or(1, |cache| cache.revision) + 1;
            respond(task.call, Ok(Objects::one(Object { version, ..new })), out);
        }
    }

    /// Sends a command to etcd. The timeout is slightly longer than a member's, so that the member's own error arrives
    /// first.
    fn ask(&mut self, words: &[&str], brief: Option<String>, out: &mut Outbox) -> u64 {
        let Ok(command) = parse::command(words, brief) else {
            unreachable!("an API server sends commands")
        };
        self.calls.ask_etcd(command, Micros(out.length(&REQUEST_TIMEOUT).0 * 5 / 4), out)
    }

    fn on_answer(&mut self, task: Task, Answer { revision, outcome }: Answer, out: &mut Outbox) {
        match (outcome, &task.written) {
            (Outcome::Txn(true, _), Some(written)) => {
                out.cite(&ANSWER_AFTER_COMMIT, facts![client = task.call.client, revision]);
                respond(
                    task.call,
                    Ok(Objects::one(Object { version: revision, ..Object::clone(written) })),
                    out,
                );
            }
            (Outcome::Txn(_, mut read), _) => {
                self.on_answer(task, Answer { revision, outcome: read.remove(0) }, out)
            }
            (Outcome::Found(keys), _) => self.on_read(task, Objects::decode(revision, &keys), out),
            // A read can be retried at another member. A write cannot, because it may already have been applied.
            (Outcome::Error(Error::ConnectionLost), None) if self.calls.is_connected() => {
                self.read(task, out)
            }
            (Outcome::Error(error), _) => respond(task.call, Err(Status::Etcd(error)), out),
            _ => {}
        }
    }

    /// Handles the current objects that etcd returned from a read, or from a failed comparison.
    fn on_read(&mut self, task: Task, found: Objects, out: &mut Outbox) {
        let client = task.call.client;
        let response = match (&*task.verb.clone(), found.items.first()) {
            _ if task.bypasses_cache => return respond(task.call, Ok(found), out),
            (Verb::List(selector), _) => match &mut self.cache {
                Some(cache) => return cache.list(task.call, selector.clone(), found.revision, out),
                None => Err(Status::NotReady),
            },
            (Verb::Create(_), _) => Err(Status::AlreadyExists),
            (_, None) => Err(Status::NotFound),
            (Verb::Update(id, change, named), Some(old)) => match changed(old, change, *named, out)
            {
                Ok(new) if new != **old => return self.write(task, new, out),
                Err(Status::Conflict) => {
                    out.cite(
                        &COMPARE_VERSION,
                        facts![client, object = Text(id), named = *named, version = old.version],
                    );
                    Err(Status::Conflict)
                }
                Err(status) => {
                    out.cite(&BIND_ONCE, facts![client, pod = Text(id), node = Text(&old.node)]);
                    Err(status)
                }
                unchanged => unchanged,
            },
            (_, Some(object)) => Ok(Object::clone(object)),
        };
        if let Ok(object) = &response {
            out.cite(&ANSWER_READ, facts![client, object = Text(&object.id)]);
        }
        respond(task.call, response.map(Objects::one), out);
    }

    /// Lists all objects or, if they are cached, watches from the cache's revision. It watches every key in order to see
    /// every revision.
    fn feed_cache(&mut self, out: &mut Outbox) {
        let member = self.calls.server;
        self.feed = Some(match self.cached().map(|cache| cache.revision + 1) {
            None => {
                out.cite(&FILL_CACHE, facts![member]);
                self.ask(&["get", "/registry/*"], None, out)
            }
            Some(from) => {
                out.cite(&WATCH_ETCD, facts![member, from]);
                self.ask(&["watch", "*", &format!("from={from}"), "require-leader"], None, out)
            }
        });
    }

    fn on_feed(&mut self, answer: Answer, out: &mut Outbox) {
        match answer.outcome {
            Outcome::Found(keys) => {
                self.cache = Some(WatchCache::new(Objects::decode(answer.revision, &keys)));
                self.feed_cache(out);
            }
            Outcome::Error(error) => {
                out.cite(&BACK_OFF, facts![error = error.text()]);
                self.feed = None;
                self.calls.back_off(Timer::Retry, out);
                match error {
                    Error::Compacted(_) => self.drop_cache(out),
                    _ if self.cache.is_some() => out.keep_timer(Timer::Cache, CACHE_KEPT),
                    _ => {}
                }
            }
            _ => {
                out.cite(&WATCHING, facts![revision = self.cached().map(|it| it.revision)]);
                out.cancel_timer(Timer::Cache);
            }
        }
    }

    fn drop_cache(&mut self, out: &mut Outbox) {
        let Some(cache) = self.cache.take() else { return };
        out.cite(&DROP_CACHE, facts![revision = cache.objects.revision]);
        cache.end(out);
        out.cancel_timer(Timer::Cache);
        self.end_feed(out);
        self.calls.back_off(Timer::Retry, out);
    }

    /// Ends the call that feeds the cache, and returns true if there was one.
    fn end_feed(&mut self, out: &mut Outbox) -> bool {
        let Some(feed) = self.feed.take() else { return false };
        self.calls.on_reply(feed, false, out);
        self.ask(&["unwatch"], None, out);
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

/// The object after a change, unless the change is rejected.
fn changed(
    old: &Object,
    change: &Change,
    named: Option<u64>,
    out: &Outbox,
) -> Result<Object, Status> {
    if named.is_some_and(|named| named != old.version) && out.enforces(&COMPARE_VERSION) {
        return Err(Status::Conflict);
    }
    if matches!(change, Change::Bind(_)) && !old.node.is_empty() && out.enforces(&BIND_ONCE) {
        return Err(Status::AlreadyBound);
    }
    Ok(change.of(old))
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
