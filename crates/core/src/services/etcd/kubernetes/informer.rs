//! A component's copy of the objects, kept by a list and a watch, and its writes that the copy does not show yet.

use super::api::{Change, Response, Selector, Status, Verb};
use super::object::{Id, Kind, Object, Objects};
use super::rules::*;
use crate::protocol::fact::facts;
use crate::protocol::time::Micros;
use crate::services::contract::Text;
use crate::services::etcd::calls::Calls;
use crate::services::etcd::{Outbox, REQUEST_TIMEOUT, Timer};

#[derive(Clone)]
pub struct Informer {
    pub calls: Calls,
    pub selector: Selector,
    /// The copy; its revision is 0 before the first list.
    pub cache: Objects,
    feed: Feed,
    /// Objects about which it has written. It does nothing more about one until it knows what came of that.
    writes: Vec<(Id, Write)>,
}

/// What keeps the copy up to date, with the number of the call.
#[derive(Clone, Copy, PartialEq)]
enum Feed {
    MustList,
    Listing(u64),
    MustWatch,
    Watching(u64),
}

#[derive(Clone, Copy, PartialEq)]
enum Write {
    /// This call has no answer yet.
    Asked(u64),
    /// It made this revision.
    Made(u64),
    /// It waits for the next retry.
    Failed,
}

/// How long a client of an API server waits: longer than that server waits for etcd.
pub fn patience(out: &Outbox) -> Micros {
    Micros(out.length(&REQUEST_TIMEOUT).0 * 3 / 2)
}

impl Informer {
    pub fn new(selector: Selector, out: &Outbox) -> Informer {
        Informer {
            calls: Calls::new(out),
            selector,
            cache: Objects::default(),
            feed: Feed::MustList,
            writes: Vec::new(),
        }
    }

    pub fn is_watching(&self) -> bool {
        matches!(self.feed, Feed::Watching(_))
    }

    /// The timer: lists or watches if it has to, and may write again what has failed.
    pub fn retry(&mut self, out: &mut Outbox) {
        self.forget(&|write| write == Write::Failed);
        match self.feed {
            Feed::MustList => {
                out.cite(&LIST, facts![server = self.calls.server]);
                self.feed = Feed::Listing(self.ask(Verb::List(self.selector.clone()), out));
            }
            Feed::MustWatch => {
                self.watch(out.enforces(&RESUME_FROM_LAST).then_some(self.cache.revision), out)
            }
            _ => {}
        }
    }

    fn watch(&mut self, after: Option<u64>, out: &mut Outbox) {
        out.cite(&RESUME_FROM_LAST, facts![server = self.calls.server, after]);
        self.feed = Feed::Watching(self.ask(Verb::Watch(self.selector.clone(), after), out));
    }

    pub fn ask(&mut self, verb: Verb, out: &mut Outbox) -> u64 {
        self.calls.ask_api(verb, patience(out), out)
    }

    pub fn on_reply(&mut self, number: u64, response: &Response, out: &mut Outbox) {
        let (is_list, is_watch) =
            (self.feed == Feed::Listing(number), self.feed == Feed::Watching(number));
        self.calls.on_reply(number, is_watch && response.is_ok(), out);
        let write = self.writes.iter_mut().find(|(_, write)| *write == Write::Asked(number));
        match (response, write) {
            (Ok(objects), _) if is_list => {
                self.cache = objects.clone();
                self.watch(Some(objects.revision), out);
            }
            (Ok(_), _) if is_watch => out.cite(&WATCHING, facts![revision = self.cache.revision]),
            (Ok(made), Some((about, write))) => {
                let is_awaited =
                    about.kind != Kind::ReplicaSet || out.enforces(&EXPECT_OWN_CREATES);
                out.cite(&EXPECT_OWN_CREATES, facts![revision = made.revision]);
                *write = Write::Made(if is_awaited { made.revision } else { 0 });
            }
            (Err(status), write) if is_list || is_watch || write.is_some() => {
                let rule = if *status == Status::Gone { &RELIST } else { &BACK_OFF };
                out.cite(rule, facts![error = status.reason()]);
                match write {
                    Some((_, write)) => *write = Write::Failed,
                    None if is_list || *status == Status::Gone => self.feed = Feed::MustList,
                    None => self.feed = Feed::MustWatch,
                }
                self.calls.back_off(Timer::Retry, out);
            }
            _ => {}
        }
        // A load balancer would take an API server out that has lost etcd.
        if matches!(response, Err(Status::NotReady)) {
            self.calls.move_on(out);
        }
        self.forget_seen();
    }

    pub fn on_event(&mut self, number: u64, event: &Objects, out: &mut Outbox) {
        if self.feed == Feed::Watching(number) {
            out.cite(&INFORM, facts![revision = event.revision, object = Text(&event.items[0].id)]);
            self.cache.update(event);
            self.forget_seen();
        }
    }

    fn forget_seen(&mut self) {
        let seen = self.cache.revision;
        self.forget(&|write| matches!(write, Write::Made(revision) if revision <= seen));
    }

    fn forget(&mut self, is_over: &dyn Fn(Write) -> bool) {
        self.writes.retain(|(_, write)| !is_over(*write));
    }

    /// True if the copy shows all that it has written about an object.
    pub fn is_settled(&self, about: &Id) -> bool {
        self.writes.iter().all(|(id, _)| id != about)
    }

    /// The objects of a kind of which that is true.
    pub fn settled(&self, kind: Kind) -> Objects {
        self.cache.select(&|it| it.id.kind == kind && self.is_settled(&it.id))
    }

    /// Writes, for the sake of this object.
    pub fn write(&mut self, about: &Id, verb: Verb, out: &mut Outbox) {
        let number = self.ask(verb, out);
        self.writes.push((about.clone(), Write::Asked(number)));
    }

    /// Changes an object, if it is still as the copy has it.
    pub fn update(&mut self, object: &Object, change: Change, out: &mut Outbox) {
        self.write(&object.id, Verb::Update(object.id.clone(), change, Some(object.version)), out);
    }
}
