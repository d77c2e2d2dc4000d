//! Clients, which look up a key's range in a cache that may be stale and follow redirects, and the load generator.
//!
//! A request reaches any running store instantly. Once a leader has appended it, it is never retried, so without a reply
//! its outcome is unknown.

use super::descriptor::{Descriptor, Key, WORDS, check_word, word};
use super::options::{KEYS, STALE_ROUTE};
use super::range::ReplicaId;
use super::rules::CHECK_ROUTE;
use super::{Event, MultiRaft, NEVER, STORES_MAX, StoreId, StoreSet, store_name};
use crate::protocol::Protocol;
use crate::protocol::cluster::ClientId;
use crate::protocol::command::{Operation, Reply};
use crate::protocol::time::Micros;
use crate::protocol::value::grouped;
use crate::protocols::raft::Raft;
use crate::sim::linearize::CallRecord;
use crate::sim::load::{CLIENTS, ENTRY_COST, RATE};
use crate::sim::random::Source;
use crate::translation::tr;
use std::collections::BTreeMap;
use std::rc::Rc;

/// How long a client that found no leader waits before it retries, and how long until it gives up.
const BACKOFF: Micros = Micros::from_millis(100);
const PATIENCE: Micros = Micros::from_millis(10_000);
/// The maximum number of stores that a client tries in one attempt.
const HOPS_MAX: usize = 2 * STORES_MAX;
/// The last character of the load's keys. No other client can use it in a key.
pub const LOAD_MARK: char = '.';
/// The maximum number of calls in a load, because the invariants remember every entry.
const LOAD_MAX: u64 = 300_000;

/// A request in flight.
struct Call {
    /// The call's index in the record, or `None` for a call of the load, which is only counted.
    record: Option<usize>,
    key: Key,
    operation: Operation,
    /// The store to ask first, whatever the cache says.
    first: Option<StoreId>,
    /// The store whose CPU has already processed the call.
    worked_on: Option<StoreId>,
    /// True once a leader has rejected the call's route.
    was_misrouted: bool,
    /// The leader that has appended the call to its log.
    taken_by: Option<ReplicaId>,
    deadline: Micros,
    due: Micros,
}

/// A range, and the store that is believed to lead it.
type Route = (Rc<Descriptor>, Option<StoreId>);

enum Refusal {
    /// The store does not reply, or does not lead this range. It may name the store that does.
    NotLeader(Option<StoreId>),
    /// The client's descriptor is stale, and these are the store's.
    WrongRange(Vec<Rc<Descriptor>>),
    /// The leader is not accepting requests at the moment.
    Busy,
}

#[derive(Default)]
pub struct Clients {
    calls: BTreeMap<u64, Call>,
    numbered: u64,
    /// The cached routes of each client and of the load, by the first key of the range.
    caches: BTreeMap<Option<ClientId>, BTreeMap<Key, Route>>,
    pub record: Vec<CallRecord>,
    /// For each call of the record, how often a store was asked.
    pub hops: Vec<u64>,
    /// A logical clock that orders the starts and ends of the recorded calls.
    clock: u64,
    /// The number of the load's writes in flight.
    loaded: u64,
    /// The time of the next write of an open loop, in nanoseconds.
    next_write: Option<u64>,
}

impl MultiRaft {
    /// A client writes or reads a key.
    pub fn request(
        &mut self,
        client: ClientId,
        operation: Operation,
        first: Option<StoreId>,
    ) -> Result<(), String> {
        let key = match &operation {
            Operation::Put { key, value } => check_word(value).map(|()| key)?,
            Operation::Get { key } => key,
            _ => {
                return Err(
                    "a Multi-Raft cluster routes requests by key: write `key=value` or `get key`"
                        .to_string(),
                );
            }
        };
        check_word(key)?;
        let Clients { record, hops, clock, .. } = &mut self.clients;
        let index = record.len();
        *clock += 1;
        record.push(CallRecord {
            client,
            sequence: index as u64,
            operation: operation.clone(),
            invoked: *clock,
            answered: None,
        });
        hops.push(0);
        let number = self.call(Some(index), key.as_str().into(), operation, first);
        self.attempt(number);
        self.finish();
        Ok(())
    }

    /// The calls of all clients outside the load.
    pub fn calls(&self) -> &[CallRecord] {
        &self.clients.record
    }

    fn call(
        &mut self,
        record: Option<usize>,
        key: Key,
        operation: Operation,
        first: Option<StoreId>,
    ) -> u64 {
        let call = Call {
            record,
            key,
            operation,
            first,
            worked_on: None,
            was_misrouted: false,
            taken_by: None,
            deadline: self.now + PATIENCE,
            due: NEVER,
        };
        self.clients.numbered += 1;
        self.clients.calls.insert(self.clients.numbered, call);
        self.clients.numbered
    }

    fn take_call(&mut self, number: u64) -> Option<Call> {
        let call = self.clients.calls.remove(&number)?;
        self.reschedule(Event::Call(number), call.due, NEVER);
        Some(call)
    }

    fn wait(&mut self, number: u64, call: Call, due: Micros) {
        self.clients.calls.insert(number, Call { due, ..call });
        self.reschedule(Event::Call(number), NEVER, due);
    }

    pub(super) fn attempt(&mut self, number: u64) {
        let Some(mut call) = self.take_call(number) else { return };
        if call.deadline <= self.now {
            self.take_route(&call);
            return self.end(&call, None);
        }
        let Some(leader) = self.find_leader(&mut call) else {
            return self.wait(number, call, self.now + BACKOFF);
        };
        let (store, cost) = (self.replica(leader).store, self.options.settings.count(&ENTRY_COST));
        if cost > 0 && call.worked_on.replace(store) != Some(store) {
            let busy_until = &mut self.stores[store.index()].busy_until;
            *busy_until = (self.now.0 * 1_000).max(*busy_until) + cost;
            let done = Micros(busy_until.div_ceil(1_000));
            return self.wait(number, call, done);
        }
        self.allocator.traffic.entry(leader.range).or_default().keys.push(Rc::clone(&call.key));
        self.await_tick();
        let (operation, deadline) = (call.operation.clone(), call.deadline);
        self.wait(number, Call { taken_by: Some(leader), ..call }, deadline);
        self.propose(leader, operation, number);
    }

    fn cache(&mut self, call: &Call) -> &mut BTreeMap<Key, Route> {
        let client = call.record.map(|index| self.clients.record[index].client);
        self.clients.caches.entry(client).or_default()
    }

    /// Takes a call's route out of its client's cache, or asks the allocator after a miss.
    fn take_route(&mut self, call: &Call) -> Route {
        let cache = self.cache(call);
        let start = cache
            .range(..=Rc::clone(&call.key))
            .next_back()
            .filter(|(_, (it, _))| it.contains(&call.key))
            .map(|(start, _)| Rc::clone(start));
        start.and_then(|start| cache.remove(&start)).unwrap_or_else(|| {
            let range = self.range(self.locate(&call.key));
            (Rc::clone(&range.descriptor), range.led_by())
        })
    }

    fn remember(&mut self, call: &Call, route: Route) {
        self.cache(call).insert(Rc::clone(&route.0.start), route);
    }

    /// Tries one store after another, and forgets a route that leads to no leader.
    fn find_leader(&mut self, call: &mut Call) -> Option<ReplicaId> {
        let (mut known, mut hint) = self.take_route(call);
        hint = call.first.take().or(hint);
        let mut asked = StoreSet::EMPTY;
        for _ in 0..HOPS_MAX {
            let store =
                hint.into_iter().chain(known.voters.iter()).find(|it| !asked.contains(*it))?;
            asked.insert(store);
            if let Some(index) = call.record.filter(|_| call.worked_on != Some(store)) {
                self.clients.hops[index] += 1;
            }
            match self.ask(store, &known, &call.key) {
                Ok(leader) => {
                    self.remember(call, (known, Some(store)));
                    return Some(leader);
                }
                Err(Refusal::NotLeader(leader)) => hint = leader,
                Err(Refusal::WrongRange(newer)) => {
                    call.was_misrouted = true;
                    newer.into_iter().for_each(|it| self.remember(call, (it, Some(store))));
                    ((known, hint), asked) = (self.take_route(call), StoreSet::EMPTY);
                }
                Err(Refusal::Busy) => return None,
            }
        }
        None
    }

    /// A request arrives at a store. The members in the client's descriptor do not matter.
    fn ask(&mut self, store: StoreId, known: &Descriptor, key: &str) -> Result<ReplicaId, Refusal> {
        let id = self
            .replica_on(known.range, store)
            .filter(|_| self.store(store).is_running())
            .ok_or(Refusal::NotLeader(None))?;
        self.wake_with_leader(id);
        let replica = self.replica(id);
        if !replica.leads() {
            return Err(Refusal::NotLeader(
                replica.raft().and_then(Raft::leader).map(|it| self.range(id.range).store_of(it)),
            ));
        }
        let own = replica.ready().filter(|it| it.frozen_for.is_none()).ok_or(Refusal::Busy)?;
        let is_old = own.epoch.version != known.epoch.version
            && self.options.settings.word(&STALE_ROUTE) == "epoch";
        if (is_old || !own.contains(key)) && self.follows(&CHECK_ROUTE) {
            let parts =
                self.holders_before(store, &known.end).take_while(|(_, it)| it.end > known.start);
            return Err(Refusal::WrongRange(parts.map(|(_, it)| Rc::clone(it)).collect()));
        }
        Ok(id)
    }

    /// Replies to a call, when the replica that appended it applies it.
    pub(super) fn answer(&mut self, id: ReplicaId, number: u64, reply: Reply) {
        if self.clients.calls.get(&number).is_some_and(|it| it.taken_by == Some(id))
            && let Some(call) = self.take_call(number)
        {
            self.counts.answered += 1;
            self.end(&call, Some(reply));
        }
    }

    fn end(&mut self, call: &Call, reply: Option<Reply>) {
        let Some(index) = call.record else {
            self.clients.loaded -= 1;
            // A client of a closed loop keeps its key.
            return if self.clients.loaded < self.closed_loop() {
                self.add_load(Rc::clone(&call.key))
            };
        };
        let outcome = match &reply {
            Some(Reply::Value(value)) => {
                tr!("returned {value}", value = value.as_deref().unwrap_or(tr!("nothing")))
            }
            Some(_) => tr!("succeeded").to_string(),
            None => tr!("timed out after 10 s").to_string(),
        };
        let range = call
            .taken_by
            .map(|it| {
                tr!(
                    " in {range} on {store}",
                    range = it.range,
                    store = store_name(self.replica(it).store)
                )
            })
            .unwrap_or_default();
        let Clients { record, hops, clock, .. } = &mut self.clients;
        *clock += 1;
        record[index].answered = reply.map(|reply| (*clock, reply));
        let way = match hops[index] {
            _ if call.was_misrouted => {
                tr!(" The client had to retry because its cached route was stale.").to_string()
            }
            1 => String::new(),
            tries => tr!(" The client made {tries} attempts.", tries),
        };
        let client = record[index].client;
        let says = tr!(
            "Client {client}: {command} {outcome}{range}.{way}",
            client,
            command = call.operation,
            outcome,
            range,
            way
        );
        self.history.tell(self.now, None, says);
    }

    /// The number of clients in a closed loop. An open loop replaces the closed one.
    fn closed_loop(&self) -> u64 {
        if self.options.settings.count(&RATE) > 0 {
            0
        } else {
            self.options.settings.count(&CLIENTS)
        }
    }

    pub(super) fn start_load(&mut self) {
        for _ in self.clients.loaded..self.closed_loop() {
            let key = self.draw_key();
            self.add_load(key);
        }
        if self.clients.next_write.is_none() {
            self.await_write(self.now.0 * 1_000);
        }
    }

    fn await_write(&mut self, after: u64) {
        let mean = 1_000_000_000_u64
            .checked_div(self.options.settings.count(&RATE))
            .filter(|_| self.clients.numbered < LOAD_MAX);
        self.clients.next_write =
            mean.map(|mean| after + self.streams.exponential(Source::Load, mean));
        self.reschedule(
            Event::Load,
            NEVER,
            self.clients.next_write.map_or(NEVER, |it| Micros(it.div_ceil(1_000))),
        );
    }

    pub(super) fn send_load(&mut self) {
        if self.options.settings.count(&RATE) > 0 {
            let key = self.draw_key();
            self.add_load(key);
        }
        self.await_write(self.clients.next_write.unwrap_or_default());
    }

    fn add_load(&mut self, key: Key) {
        if self.clients.numbered >= LOAD_MAX {
            return;
        }
        let operation = match self.options.load_reads() {
            true => Operation::Get { key: key.to_string() },
            false => Operation::Put {
                key: key.to_string(),
                value: (self.clients.numbered + 1).to_string(),
            },
        };
        let number = self.call(None, key, operation, None);
        self.clients.loaded += 1;
        // The clock must advance even if a write takes no time.
        self.reschedule(Event::Call(number), NEVER, self.now + Micros(1));
        if number == LOAD_MAX {
            self.history.tell(
                self.now,
                None,
                tr!("The load stops because it has reached the simulator's limit of {limit} requests.", limit = grouped(number)),
            );
        }
    }

    fn draw_key(&mut self) -> Key {
        const LETTER: u64 = WORDS / 26;
        let spread = self.options.settings.word(&KEYS);
        let is_hot = spread == "hot" && self.streams.happens(Source::Choice, 800);
        let mut among = |keys: u32, words: u64| {
            u64::from(self.streams.below(Source::Choice, keys)) * words / u64::from(keys)
        };
        let key = match spread {
            "ascending" => format!("zzzz{:06}", self.clients.numbered),
            _ if is_hot => word(u64::from(b'p' - b'a') * LETTER + among(104, LETTER)),
            _ => word(among(26 * self.setup.ranges, WORDS)),
        };
        format!("{key}{LOAD_MARK}").into()
    }
}
