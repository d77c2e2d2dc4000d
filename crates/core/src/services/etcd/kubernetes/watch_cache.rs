//! The watch cache of an API server: all objects as of one revision, the last events, and those who wait for the next.

use super::api::{Response, Selector, Status};
use super::object::{Object, Objects};
use super::rules::*;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::facts;
use crate::services::contract::Call;
use crate::services::etcd::Outbox;
use crate::services::etcd::message::Message;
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
    watches: Vec<Reader>,
    /// Each is answered when the cache has its revision.
    lists: Vec<Reader>,
}

#[derive(Clone)]
struct Reader {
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

    pub fn on_event(&mut self, changed: Objects, out: &mut Outbox) {
        let mut event = Objects { revision: changed.revision, items: Vec::new() };
        for new in changed.items {
            // Who has selected an object by what it was has to hear that it is gone.
            let has_left =
                |old: &&Rc<Object>| new.is_gone || (!old.node.is_empty() && old.node != new.node);
            if let Some(old) = self.objects.get(&new.id).filter(has_left) {
                event.items.push(Rc::new(Object { is_gone: true, ..Object::clone(old) }));
            }
            if !new.is_gone {
                event.items.push(new);
            }
        }
        self.objects.update(&event);
        let told: NodeSet = self
            .watches
            .iter()
            .filter(|it| it.tell(&event, out))
            .map(|it| it.call.client)
            .collect();
        out.cite(&PASS_EVENT, facts![revision = event.revision, told]);
        self.events.push(Rc::new(event));
        if self.events.len() > WINDOW {
            self.oldest = self.events.remove(0).revision;
        }
        for Reader { call, selector, revision } in std::mem::take(&mut self.lists) {
            self.list(call, selector, revision, out);
        }
    }

    /// Answers with objects that are not older than a revision.
    pub fn list(&mut self, call: Call, selector: Selector, revision: u64, out: &mut Outbox) {
        if self.objects.revision < revision {
            out.cite(
                &AWAIT_REVISION,
                facts![client = call.client, revision, cache = self.objects.revision],
            );
            return self.lists.push(Reader { call, selector, revision });
        }
        out.cite(&LIST_FROM_CACHE, facts![client = call.client, revision = self.objects.revision]);
        respond(call, Ok(selector.among(&self.objects)), out);
    }

    pub fn watch(&mut self, call: Call, selector: Selector, after: Option<u64>, out: &mut Outbox) {
        let revision = after.unwrap_or(self.objects.revision);
        if revision < self.oldest {
            return respond(call, Err(Status::Gone), out);
        }
        out.cite(&SERVE_WATCH, facts![client = call.client, revision]);
        respond(call, Ok(Objects { revision, items: Vec::new() }), out);
        let watch = Reader { call, selector, revision };
        for event in &self.events {
            watch.tell(event, out);
        }
        self.watches.push(watch);
    }

    pub fn forget(&mut self, client: NodeId) {
        for readers in [&mut self.watches, &mut self.lists] {
            readers.retain(|reader| reader.call.client != client);
        }
    }

    /// The cache is given up, and all who hang on it are told.
    pub fn end(self, out: &mut Outbox) {
        for reader in self.watches.iter().chain(&self.lists) {
            respond(reader.call, Err(Status::NotReady), out);
        }
    }
}

impl Reader {
    /// True if an event has something for this watch.
    fn tell(&self, event: &Objects, out: &mut Outbox) -> bool {
        let own = self.selector.among(event);
        let is_news = event.revision > self.revision && !own.items.is_empty();
        if is_news {
            out.send(self.call.client, Message::ApiEvent(self.call.number, own));
        }
        is_news
    }
}

/// Sends a client of the API server its answer.
pub fn respond(call: Call, response: Response, out: &mut Outbox) {
    if let Err(status) = response {
        out.cite(&REFUSE, facts![client = call.client, status = status.reason()]);
    }
    out.send(call.client, Message::ApiReply(call.number, response));
}
