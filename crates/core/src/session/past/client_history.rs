//! The clients' history up to the present step: their calls, which of them can be checked, and what the check finds.

mod conflict;
mod order;
mod reason;

use crate::services::etcd::command::Keys;
use crate::services::registers::{self, Access, only, starting_with};
use crate::session::Session;
use quorarium_engine::protocol::cluster::ClientId;
use quorarium_engine::protocol::command::{CallId, Operation, Reply, written};
use quorarium_engine::protocol::profile::Guarantee;
use quorarium_engine::sim::linearize::{self, CallRecord, Finding, access};
use quorarium_engine::sim::load;
use quorarium_engine::translation::{displayed, lookup, tr};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The search may build this many configurations for each key, and a few more for each call. That is less than a condition
/// allows, because the page searches again after every reply.
const BUDGET: u64 = 50_000;
const BUDGET_PER_CALL: u64 = 10;

/// In a typed history, this client writes the initial values before any other call begins.
pub(crate) const INITIAL: ClientId = ClientId(0);

/// The calls that the clients have made.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientHistory {
    /// The calls in the order of their requests.
    pub calls: Vec<CallRecord>,
    /// The same calls as reads and writes of registers. A call that is not checked is a no-op.
    checked: Vec<CallRecord>,
    /// The writes from before the run, which are checked but not drawn.
    given: Vec<CallRecord>,
    /// The positions of the reads that are allowed to be stale, in ascending order.
    relaxed: Vec<usize>,
    /// The calls that a node has rejected because it is not the leader.
    redirected: Vec<CallId>,
    /// The first key whose reads and writes are not checked, because something else may also change it.
    pub(crate) unchecked_key: Option<String>,
    /// The name of the protocol or service in prose.
    system: &'static str,
    /// The system's own sentence about reads that may be stale.
    stale_reads: Option<&'static str>,
    /// The clients' names by their numbers, if the history was typed.
    names: Vec<String>,
    /// The request and the result of each typed call that is recorded as a write, but is not one.
    typed_words: Vec<Option<(String, Option<String>)>>,
}

/// A set of keys.
#[derive(Default)]
struct KeySet {
    single: BTreeSet<Rc<str>>,
    ranges: Vec<Keys>,
}

impl KeySet {
    fn add(&mut self, keys: Keys) {
        if keys.prefix().is_none() && keys.end().is_none() {
            self.single.insert(keys.0);
        } else if !self.ranges.contains(&keys) {
            self.ranges.push(keys);
        }
    }

    fn contains(&self, key: &str) -> bool {
        self.single.contains(key) || self.ranges.iter().any(|keys| keys.contains(key))
    }
}

impl ClientHistory {
    /// A history of plain reads and writes, in which nothing else changes a key.
    pub fn new(calls: Vec<CallRecord>) -> ClientHistory {
        ClientHistory { checked: calls.clone(), calls, ..ClientHistory::default() }
    }

    /// The same for a typed history, whose clients have these names.
    pub(crate) fn typed(
        calls: Vec<CallRecord>,
        names: Vec<String>,
        typed_words: Vec<Option<(String, Option<String>)>>,
    ) -> ClientHistory {
        ClientHistory { names, typed_words, ..ClientHistory::new(calls) }
    }

    /// The history of a run, up to its present step.
    pub fn of(session: &Session) -> ClientHistory {
        let (world, profile) = (session.world(), session.world().protocol().profile());
        let mut history = ClientHistory::new(session.calls());
        history.given = world.given_writes().to_vec();
        history.system = profile.title;
        history.stale_reads = profile.words.stale_reads;
        history.redirected = world.clients().redirects().map(|(call, _)| call).collect();
        let mut unchecked = changed_outside(session);
        for (index, call) in history.checked.iter_mut().enumerate() {
            let mut may_be_stale = profile.guarantee == Guarantee::LinearizableWrites;
            if matches!(call.operation, Operation::Range(_)) {
                unchecked.add(starting_with(""));
            } else if world.protocol().service().is_some() {
                may_be_stale = as_register_call(profile.name, call, &mut unchecked);
                // A service treats a retry as a new request, so one call may write twice.
                let id = CallId { client: call.client, sequence: call.sequence };
                if let Some((key, Some(_))) = access(&call.operation)
                    && world.consequences().was_retried(id)
                {
                    unchecked.add(only(key));
                }
            }
            history.relaxed.extend((may_be_stale && call.operation.is_read()).then_some(index));
        }
        for call in &mut history.checked {
            if let Some((key, _)) = access(&call.operation)
                .filter(|it| unchecked.contains(it.0) && !world.has_given_write(it.0))
            {
                history.unchecked_key.get_or_insert_with(|| key.to_string());
                call.operation = Operation::Noop;
            }
        }
        history
    }

    /// Searches for an order of the calls that can be checked.
    pub fn judge(&self) -> Finding {
        let all = [&self.checked[..], &self.given].concat();
        let mut finding = linearize::order(&all, BUDGET + BUDGET_PER_CALL * all.len() as u64);
        if let Finding::Order(points) = &mut finding {
            points.retain(|point| point.call < self.calls.len());
        }
        finding
    }

    /// True if the call is a read or a write that the verdict covers.
    pub fn is_checked(&self, call: usize) -> bool {
        access(&self.checked[call].operation).is_some()
    }

    /// The step in which a call ended. A write whose outcome is unknown never ends, even if its client got an error.
    pub fn end(&self, call: usize) -> Option<u64> {
        let record = if self.is_checked(call) { &self.checked[call] } else { &self.calls[call] };
        record.answered.as_ref().map(|(step, _)| record.invoked.max(*step))
    }

    /// Says why a call has no result yet. A redirect does not end a call, because the client may retry it.
    pub(crate) fn why_open(&self, call: usize) -> &'static str {
        let CallRecord { client, sequence, .. } = self.calls[call];
        if self.redirected.contains(&CallId { client, sequence }) {
            tr!("redirected")
        } else {
            tr!("no reply")
        }
    }

    /// The request as people write it, and the result that its client received, unless that is only an acknowledgment.
    pub(crate) fn words(&self, call: usize) -> (String, Option<String>) {
        if let Some(Some(words)) = self.typed_words.get(call) {
            return words.clone();
        }

        let is_closed = self.is_checked(call) && self.end(call).is_some();
        let CallRecord { operation, answered, .. } =
            if is_closed { &self.checked[call] } else { &self.calls[call] };
        let request = match &self.checked[call].operation {
            Operation::Put { key, value } => format!("{key}←{value}"),
            Operation::Get { key } => format!("get {key}"),
            _ => written(&operation.to_string()),
        };
        let result = match answered {
            Some((_, Reply::Value(value))) => Some(value.as_deref().unwrap_or("none")),
            Some((_, Reply::Service(words))) => Some(&**words).filter(|words| *words != "ok"),
            _ => None,
        };
        (request, result.map(str::to_string))
    }

    /// The name of the client that made a call.
    pub(crate) fn client(&self, call: usize) -> String {
        let client = self.calls[call].client;
        let typed = self.names.get(usize::from(client.0));
        typed.cloned().unwrap_or_else(|| displayed(&client.to_string()))
    }

    /// A name that fits no other call, such as "c3's second get x → 1".
    pub(crate) fn name(&self, at: usize) -> String {
        let call = match self.words(at) {
            (request, Some(result)) => format!("{request} → {result}"),
            (request, None) => request,
        };
        if self.is_initial(at) {
            return tr!("the initial {call}", call);
        }
        tr!("{client}'s {call}", client = self.client(at), call = self.numbered(at, call))
    }

    /// Adds an ordinal to a call's label if its client has made the same call with the same result more than once.
    pub(crate) fn numbered(&self, at: usize, call: String) -> String {
        let identity = |it: usize| {
            (
                self.checked[it].client,
                &self.checked[it].operation,
                self.value(it),
                self.typed_words.get(it),
            )
        };
        let is_alike = |other: &usize| identity(*other) == identity(at);

        match (0..=at).filter(is_alike).count() {
            1 if !(at + 1..self.calls.len()).any(|it| is_alike(&it)) => call,
            1 => tr!("first {call}", call),
            2 => tr!("second {call}", call),
            3 => tr!("third {call}", call),
            number => tr!("{call} (number {number})", call, number),
        }
    }

    /// A sentence that excuses this read, if the system allows it to be stale.
    pub(crate) fn excuse(&self, call: usize) -> Option<String> {
        self.relaxed.binary_search(&call).ok()?;
        Some(match self.stale_reads {
            Some(sentence) => lookup(sentence).to_string(),
            None => tr!("{system} allows reads to be stale.", system = self.system),
        })
    }

    /// The key of a write or of a completed read, and the value that it has stored or returned.
    fn value(&self, call: usize) -> Option<(&str, Option<&str>)> {
        let CallRecord { operation, answered, .. } = &self.checked[call];
        match (access(operation)?, answered) {
            ((key, Some(value)), _) => Some((key, Some(value))),
            ((key, None), Some((_, Reply::Value(value)))) => Some((key, value.as_deref())),
            _ => None,
        }
    }

    fn is_initial(&self, call: usize) -> bool {
        self.calls[call].client == INITIAL && !self.names.is_empty()
    }

    fn is_write(&self, call: usize) -> bool {
        !self.checked[call].operation.is_read()
    }

    /// The step in which a call ended, or the end of time.
    fn deadline(&self, call: usize) -> u64 {
        self.end(call).unwrap_or(u64::MAX)
    }

    /// True if one call ended before the other began.
    pub(crate) fn precedes(&self, first: usize, second: usize) -> bool {
        self.deadline(first) < self.calls[second].invoked
    }
}

/// Rewrites a call to a service as a read, a write or a no-op. Returns true if it is a read that may be stale.
fn as_register_call(service: &str, call: &mut CallRecord, unchecked: &mut KeySet) -> bool {
    let (step, reply) = call.answered.take().unzip();
    match registers::access(service, &call.operation, reply.as_ref()) {
        Access::Write { key, value, is_done } => {
            call.operation = Operation::Put { key, value };
            call.answered = step.zip(is_done.then_some(Reply::Done));
            false
        }
        Access::Read { key, result, may_be_stale } => {
            call.operation = Operation::Get { key };
            call.answered = step.zip(result.map(Reply::Value));
            may_be_stale
        }
        Access::Other(changed) => {
            changed.into_iter().for_each(|keys| unchecked.add(keys));
            call.operation = Operation::Noop;
            false
        }
    }
}

/// The keys that get values from outside the record: from a load, from `given` lines or from Kubernetes.
fn changed_outside(session: &Session) -> KeySet {
    let (world, mut keys) = (session.world(), KeySet::default());
    if world.load().sent > 0 {
        keys.add(only(load::KEY));
    }
    if !world.protocol().profile().components.is_empty() {
        keys.add(starting_with("/registry/"));
    }
    let first = session.context.history.branches()[0].first_world();
    for node in first.cluster().nodes() {
        first.host(node).machine.pairs().iter().for_each(|(key, _)| keys.add(only(key)));
    }
    for command in world.observer().committed().filter(|it| it.call().is_none()) {
        let operation = command.operation();
        match (access(operation), registers::access("", operation, None)) {
            (Some((key, Some(_))), _) => keys.add(only(key)),
            (_, Access::Write { key, .. }) => keys.add(only(&key)),
            (_, Access::Other(changed)) => changed.into_iter().for_each(|it| keys.add(it)),
            (_, Access::Read { .. }) => {}
        }
    }
    keys
}
