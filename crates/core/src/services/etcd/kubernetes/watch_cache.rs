//! The watch cache of an API server: all objects as of one revision, the recent events, and the
//! clients that wait for more.

use super::api::{Response, Selector, Status};
use super::object::{Object, Objects};
use super::rules::*;
use crate::services::contract::Call;
use crate::services::etcd::Outbox;
use crate::services::etcd::message::Message;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::translation::tr;
use std::rc::Rc;

/// The events that are kept: the least that Kubernetes keeps.
const WINDOW: usize = 100;

#[derive(Clone)]
pub struct WatchCache {
    pub objects: Objects,
    events: Vec<Rc<Objects>>,
    /// The revision before the first of these.
    oldest: u64,
    /// Each gets the events after its revision.
    watches: Vec<CacheReader>,
    /// Each is answered when the cache has its revision.
    lists: Vec<CacheReader>,
}

#[derive(Clone)]
struct CacheReader {
    call: Call,
    selector: Selector,
    revision: u64,
}

impl WatchCache {
    /// A cache that has just been filled has no past.
    pub fn new(objects: Objects) -> WatchCache {
        WatchCache {
            oldest: objects.revision,
            objects,
            events: Vec::new(),
            watches: Vec::new(),
            lists: Vec::new(),
        }
    }

    /// Handles a watch event from etcd, which has the objects that one revision has changed.
    pub(crate) fn on_event(&mut self, changed: Objects, out: &mut Outbox) {
        let event = self.event_for(changed);
        self.objects.update(&event);

        // One watch on etcd serves all clients, so etcd's load does not grow with their number.
        // Each client gets only the objects that its selector matches.
        let mut notified = NodeSet::EMPTY;
        for watch in &self.watches {
            if watch.notify(&event, out) {
                notified.insert(watch.call.client);
            }
        }
        out.cite(&PASS_EVENT, facts![revision = event.revision, told = notified]);

        // Recent events are kept, so that a client can resume its watch without a new list.
        self.events.push(Rc::new(event));
        if self.events.len() > WINDOW {
            self.oldest = self.events.remove(0).revision;
        }

        // The cache may have reached the revision that a list request was waiting for.
        for CacheReader { call, selector, revision } in std::mem::take(&mut self.lists) {
            self.list(call, selector, revision, out);
        }
    }

    /// The event that clients get for the objects that one revision has changed.
    fn event_for(&self, changed: Objects) -> Objects {
        let mut event = Objects { revision: changed.revision, items: Vec::new() };
        for new in changed.items {
            // A watch that selected the object by its old fields must learn that it is gone.
            if let Some(old) = self.objects.get(&new.id)
                && (new.is_gone || (!old.node.is_empty() && old.node != new.node))
            {
                event.items.push(Rc::new(Object { is_gone: true, ..Object::clone(old) }));
            }
            if !new.is_gone {
                event.items.push(new);
            }
        }
        event
    }

    /// Serves a list request with objects that are at least as recent as `revision`. That is the
    /// current revision that etcd has reported, or 0 if the client accepts stale data (`rv=0`).
    pub fn list(&mut self, call: Call, selector: Selector, revision: u64, out: &mut Outbox) {
        let client = call.client;
        let cached = self.objects.revision;

        // The cache trails etcd, so a reply now could miss a write that was acknowledged before the
        // request. The request is tried again after each event.
        if cached < revision {
            out.cite(&AWAIT_REVISION, facts![client, revision, cache = cached]);
            self.lists.push(CacheReader { call, selector, revision });
            return;
        }

        // The cache is recent enough, which spares etcd from sending all the objects.
        let reason = match revision {
            0 => tr!("The request accepts stale data, so there is no need to ask etcd"),
            _ => tr!("The cache has reached the revision that etcd reported"),
        };
        out.cite(&LIST_FROM_CACHE, facts![client, revision = cached, reason]);
        respond(call, Ok(selector.among(&self.objects)), out);
    }

    /// Starts a client's watch for the changes after a revision, or from now on if it names none.
    pub fn watch(&mut self, call: Call, selector: Selector, after: Option<u64>, out: &mut Outbox) {
        let revision = after.unwrap_or(self.objects.revision);

        // The cache has only the events after `oldest`. A watch from an earlier revision would have
        // a gap, so the client gets 410 Gone, and must list its objects again.
        if revision < self.oldest {
            respond(call, Err(Status::Gone), out);
            return;
        }

        out.cite(&SERVE_WATCH, facts![client = call.client, revision]);
        respond(call, Ok(Objects { revision, items: Vec::new() }), out);

        // The client first gets the events that it has missed, and then each new one.
        let watch = CacheReader { call, selector, revision };
        for event in &self.events {
            watch.notify(event, out);
        }
        self.watches.push(watch);
    }

    pub fn forget(&mut self, client: NodeId) {
        for readers in [&mut self.watches, &mut self.lists] {
            readers.retain(|reader| reader.call.client != client);
        }
    }

    /// Discards the cache, and fails every watch and list request that depends on it.
    pub fn end(self, out: &mut Outbox) {
        for reader in self.watches.iter().chain(&self.lists) {
            respond(reader.call, Err(Status::NotReady), out);
        }
    }
}

impl CacheReader {
    /// Sends the part of an event that this watch selects, and returns true if there was any.
    fn notify(&self, event: &Objects, out: &mut Outbox) -> bool {
        let own = self.selector.among(event);
        let is_news = event.revision > self.revision && !own.items.is_empty();
        if is_news {
            out.send(self.call.client, Message::ApiEvent(self.call.number, own));
        }
        is_news
    }
}

/// Why an API server replies with an error.
fn cause(status: Status) -> &'static str {
    match status {
        Status::NotFound => tr!("etcd has no such object"),
        Status::AlreadyExists => tr!("etcd already has an object with that name"),
        Status::Conflict | Status::AlreadyBound => tr!("The client has to read the object again"),
        Status::Gone => tr!("Its cache does not go back to the revision that the watch needs"),
        Status::NotReady => tr!("It has no cache to serve the request from"),
        Status::Etcd(_) | Status::Unanswered(_) => tr!("Its own request to etcd has failed"),
    }
}

/// Sends the API server's response to a client.
pub fn respond(call: Call, response: Response, out: &mut Outbox) {
    // The status tells the client what to do next: read the object again after 409, list again
    // after 410, or retry later after 429. After 500, a write may still be committed.
    if let Err(status) = response {
        out.cite(
            &REFUSE,
            facts![client = call.client, status = status.reason(), reason = cause(status)],
        );
    }

    out.send(call.client, Message::ApiReply(call.number, response));
}
