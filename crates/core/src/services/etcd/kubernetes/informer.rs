//! A component's informer: its cache of the objects, which a list and a watch keep up to date, and
//! its writes that the cache does not show yet.

use super::api::{Change, Response, Selector, Status, Verb};
use super::object::{Id, Kind, Object, Objects};
use super::rules::*;
use crate::services::contract::Text;
use crate::services::etcd::calls::Calls;
use crate::services::etcd::{Outbox, REQUEST_TIMEOUT, Timer};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;

#[derive(Clone)]
pub struct Informer {
    pub calls: Calls,
    pub selector: Selector,
    /// The cache; its revision is 0 before the first list.
    pub cache: Objects,
    feed: Feed,
    /// Objects about which it has written. It does nothing more about one until it knows what came of that.
    writes: Vec<(Id, Write)>,
}

/// What keeps the cache up to date, with the number of the call.
#[derive(Clone, Copy, PartialEq)]
enum Feed {
    MustList,
    Listing(u64),
    MustWatch,
    Watching(u64),
}

#[derive(Clone, Copy, PartialEq)]
enum Write {
    /// This call has no reply yet.
    InFlight(u64),
    /// It was stored at this revision.
    Stored(u64),
    /// It waits for the next retry.
    Failed,
}

/// How long a client of an API server waits: longer than that server waits for etcd.
pub fn api_timeout(out: &Outbox) -> Micros {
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

    pub(crate) fn is_watching(&self) -> bool {
        matches!(self.feed, Feed::Watching(_))
    }

    /// Handles the timer that fires when the component starts, and some time after a failure.
    pub fn retry(&mut self, out: &mut Outbox) {
        // The objects whose writes have failed can be reconciled again.
        self.forget(&|write| write == Write::Failed);

        match self.feed {
            // A watch reports only changes, so the cache must first be filled by a list.
            Feed::MustList => {
                out.cite(&LIST, facts![server = self.calls.server]);
                self.feed = Feed::Listing(self.ask(Verb::List(self.selector.clone()), out));
            }

            // The cache only lacks the changes since its watch broke. With the rule off, the new
            // watch starts from now, and the cache never learns of those changes.
            Feed::MustWatch => {
                let after = out.enforces(&RESUME_FROM_LAST).then_some(self.cache.revision);
                self.watch(after, out);
            }

            Feed::Listing(_) | Feed::Watching(_) => {}
        }
    }

    /// Watches for the changes after a revision, which is that of the cache's last list or event.
    ///
    /// `after` is `None` only if the rule is off. The watch then starts from now, so the cache
    /// misses every change that happened while it had no watch, and nothing tells it so.
    fn watch(&mut self, after: Option<u64>, out: &mut Outbox) {
        let reason = match after {
            Some(_) => tr!("Its cache is at that revision"),
            None => tr!("With the rule off, it misses whatever changed while it had no watch"),
        };
        out.cite(&RESUME_FROM_LAST, facts![server = self.calls.server, after, reason]);
        self.feed = Feed::Watching(self.ask(Verb::Watch(self.selector.clone(), after), out));
    }

    pub fn ask(&mut self, verb: Verb, out: &mut Outbox) -> u64 {
        self.calls.ask_api(verb, api_timeout(out), out)
    }

    /// Handles the API server's response to a list, a watch or a write.
    pub(crate) fn on_reply(&mut self, number: u64, response: &Response, out: &mut Outbox) {
        let is_list = self.feed == Feed::Listing(number);
        let is_watch = self.feed == Feed::Watching(number);
        let write = self.writes.iter().position(|(_, write)| *write == Write::InFlight(number));
        self.calls.on_reply(number, is_watch && response.is_ok(), out);

        match (response, write) {
            (Ok(objects), _) if is_list => {
                self.cache = objects.clone();
                self.watch(Some(objects.revision), out);
            }
            (Ok(_), _) if is_watch => out.cite(&WATCHING, facts![revision = self.cache.revision]),
            (Ok(stored), Some(index)) => self.on_stored(index, stored.revision, out),
            (Err(status), _) if is_list || is_watch || write.is_some() => {
                self.on_error(*status, write, out)
            }
            _ => {}
        }

        // A load balancer would stop using an API server that has lost etcd.
        if matches!(response, Err(Status::NotReady)) {
            self.calls.move_on(out);
        }
        self.forget_seen();
    }

    /// Records that one of this component's writes was stored at `revision`. The object that the
    /// write was made for is not reconciled again until the cache has reached the recorded
    /// revision.
    fn on_stored(&mut self, index: usize, revision: u64, out: &mut Outbox) {
        let (object, write) = &mut self.writes[index];

        // The reply can arrive before the watch event. A ReplicaSet controller that counted its
        // pods in between would miss the new ones, and create them again. Switching the rule off
        // affects only that controller, which then waits for revision 0, that is, not at all.
        let must_wait = object.kind != Kind::ReplicaSet || out.enforces(&EXPECT_OWN_CREATES);
        *write = Write::Stored(if must_wait { revision } else { 0 });

        let reason = match must_wait {
            _ if self.cache.revision >= revision => {
                tr!("Its cache has already reached that revision")
            }
            true => tr!("It leaves the object alone until its cache reaches that revision"),
            false => tr!("With the rule off, it does not wait for its cache to show the write"),
        };
        out.cite(&EXPECT_OWN_CREATES, facts![revision, reason]);
    }

    /// Handles the failure of a write, if `write` has its index, or else of the list or the watch.
    fn on_error(&mut self, status: Status, write: Option<usize>, out: &mut Outbox) {
        let is_gone = status == Status::Gone;
        if is_gone {
            out.cite(&RELIST, facts![error = status.reason()]);
        } else {
            out.cite(&BACK_OFF, facts![error = status.reason()]);
        }

        if let Some(index) = write {
            // The write is not simply repeated. Its object is reconciled again after the delay.
            self.writes[index].1 = Write::Failed;
        } else if is_gone || matches!(self.feed, Feed::Listing(_)) {
            // 410 Gone means that the API server does not have the events that the cache lacks, so
            // only a new list can bring the cache up to date. A failed list is also repeated.
            self.feed = Feed::MustList;
        } else {
            // After any other error, the watch can resume from the cache's revision.
            self.feed = Feed::MustWatch;
        }

        // The delay keeps the components from flooding an API server that is in trouble.
        self.calls.back_off(Timer::Retry, out);
    }

    /// Applies a watch event to the cache. Afterward, the component reconciles from the whole cache
    /// and not from the event, so it does not matter which events led to that state.
    pub(crate) fn on_event(&mut self, number: u64, event: &Objects, out: &mut Outbox) {
        // An event from an earlier watch could take the cache back to an older revision.
        if self.feed != Feed::Watching(number) {
            return;
        }

        out.cite(&INFORM, facts![revision = event.revision, object = Text(&event.items[0].id)]);
        self.cache.update(event);

        // The cache may now show this component's own writes, so it can stop waiting for them.
        self.forget_seen();
    }

    fn forget_seen(&mut self) {
        let seen = self.cache.revision;
        self.forget(&|write| matches!(write, Write::Stored(revision) if revision <= seen));
    }

    fn forget(&mut self, is_over: &dyn Fn(Write) -> bool) {
        self.writes.retain(|(_, write)| !is_over(*write));
    }

    /// True if the cache shows all that it has written about an object.
    pub fn is_settled(&self, about: &Id) -> bool {
        self.writes.iter().all(|(id, _)| id != about)
    }

    /// The objects of a kind of which that is true.
    pub(crate) fn settled(&self, kind: Kind) -> Objects {
        self.cache.select(&|it| it.id.kind == kind && self.is_settled(&it.id))
    }

    /// Writes, for the sake of this object.
    pub fn write(&mut self, about: &Id, verb: Verb, out: &mut Outbox) {
        let number = self.ask(verb, out);
        self.writes.push((about.clone(), Write::InFlight(number)));
    }

    /// Changes an object, if it is still as the cache has it.
    pub fn update(&mut self, object: &Object, change: Change, out: &mut Outbox) {
        self.write(&object.id, Verb::Update(object.id.clone(), change, Some(object.version)), out);
    }
}
