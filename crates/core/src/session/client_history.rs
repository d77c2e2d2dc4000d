//! The clients' history up to the present step: their calls, which of them can be checked, and what the check finds.

use super::Session;
use crate::language::{lookup, tr};
use crate::protocol::command::{CallId, Operation, Reply, written};
use crate::protocol::profile::Guarantee;
use crate::services::etcd::command::Keys;
use crate::services::registers::{self, Access, only, starting_with};
use crate::sim::linearize::{self, CallRecord, Finding, access};
use crate::sim::load;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The search may build this many configurations for each key, and a few more for each call. That is less than a condition
/// allows, because the page searches again after every reply.
const BUDGET: u64 = 50_000;
const BUDGET_PER_CALL: u64 = 10;

/// The calls that the clients have made.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientHistory {
    /// The calls in the order of their requests.
    pub calls: Vec<CallRecord>,
    /// The same calls as reads and writes of registers. A call that is not checked is a no-op.
    checked: Vec<CallRecord>,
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
}

/// Why no order explains a reply.
pub(crate) struct Reason {
    /// A clause that can follow "because".
    pub words: String,
    /// The calls that the reader needs to see, the most important first.
    pub calls: Vec<usize>,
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

    /// The history of a run, up to its present step.
    pub fn of(session: &Session) -> ClientHistory {
        let (world, profile) = (session.world(), session.world().protocol().profile());
        let mut history = ClientHistory::new(session.calls());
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
            if let Some((key, _)) = access(&call.operation).filter(|it| unchecked.contains(it.0)) {
                history.unchecked_key.get_or_insert_with(|| key.to_string());
                call.operation = Operation::Noop;
            }
        }
        history
    }

    /// Searches for an order of the calls that can be checked.
    pub fn judge(&self) -> Finding {
        linearize::order(&self.checked, BUDGET + BUDGET_PER_CALL * self.calls.len() as u64)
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

    /// Says why no order explains this call's reply, if one other call is enough to show it.
    pub(crate) fn reason(&self, culprit: usize) -> Option<Reason> {
        let is_write = |call: &usize| !self.checked[*call].operation.is_read();
        let Some((key, value)) = self.value(culprit).filter(|_| !is_write(&culprit)) else {
            let words = tr!("the reply is of the wrong kind").to_string();
            return Some(Reason { words, calls: Vec::new() });
        };
        let (start, end) = (self.calls[culprit].invoked, self.end(culprit)?);
        let begun = || (0..self.calls.len()).filter(move |call| self.calls[*call].invoked <= end);
        let end_of = |call: &usize| self.end(*call).unwrap_or(u64::MAX);
        let last_write = |value: Option<&str>| {
            begun()
                .filter(|it| is_write(it) && self.value(*it) == Some((key, value)))
                .max_by_key(end_of)
        };
        let source = last_write(value);
        if let (Some(value), None) = (value, source) {
            let words = tr!("no client had written {value}", value);
            return Some(Reason { words, calls: Vec::new() });
        }
        // A call with another value, after every write of this value and before the read, shows that the value was gone.
        let is_between = |call: &usize| {
            self.value(*call).is_some_and(|other| other.0 == key && other.1 != value)
                && end_of(call) < start
                && source.is_none_or(|source| end_of(&source) < self.calls[*call].invoked)
        };
        let witness =
            begun().filter(is_between).max_by_key(|call| (is_write(call), end_of(call)))?;
        let (client, newer) = (self.calls[witness].client, self.value(witness)?.1);
        let words = match is_write(&witness) {
            true => tr!("{write} had already completed", write = self.words(witness).0),
            false => {
                tr!("{client} had already read {value}", client, value = newer.unwrap_or("none"))
            }
        };
        let writer = last_write(newer).filter(|_| !is_write(&witness));
        Some(Reason {
            words,
            calls: [Some(witness), writer, source].into_iter().flatten().collect(),
        })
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
