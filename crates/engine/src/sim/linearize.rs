//! Linearizability of the clients' record, decided key by key.
//!
//! Sources: Herlihy and Wing, "Linearizability: a correctness condition for concurrent objects" (1990), for the
//! condition and for checking it for every key alone; those of the search are named there.

mod order;
mod search;

pub use order::{Finding, LinearizationPoint, order};

use crate::protocol::cluster::ClientId;
use crate::protocol::command::{Operation, Reply};
use crate::protocol::sort::sort_by_number;
use litemap::LiteMap;
use search::Search;
use std::collections::BTreeMap;

/// One call of a client and its outcome. Instants are numbers of events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CallRecord {
    /// The client.
    pub client: ClientId,
    /// The client's own number for the call.
    pub sequence: u64,
    /// The operation.
    pub operation: Operation,
    /// The event at which it was first sent.
    pub invoked: u64,
    /// The event at which the client heard the reply, and the reply; `NotLeader` is no outcome and is never recorded
    /// here.
    pub answered: Option<(u64, Reply)>,
}

/// The result: linearizable if the clients could have talked to one register per key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Some order of the calls explains every answer.
    Linearizable,
    /// No order does.
    Broken {
        /// The first such key, in the order of keys.
        key: String,
        /// A sentence that names the first answer that no order explains.
        because: String,
    },
    /// The budget ran out before either was known. It must never count as passed.
    Undecided {
        /// The first such key, in the order of keys.
        key: String,
    },
}

/// Decides if a record is linearizable, building no more than `budget` configurations in the search of each key. The
/// budget is each key's own, so that a key that is hard to decide cannot hide one that is plainly broken.
pub fn check(calls: &[CallRecord], budget: u64) -> Verdict {
    let mut keys: LiteMap<&str, KeyHistory> = LiteMap::new();
    for (index, record) in calls.iter().enumerate() {
        if let Some((key, write)) = access(&record.operation) {
            keys.entry(key).or_default().add(index, record, write);
        }
    }
    let mut undecided = None;
    for (key, mut history) in keys {
        match history.judge(budget) {
            Err(because) => return Verdict::Broken { key: key.to_string(), because },
            Ok(true) => {}
            Ok(false) => undecided = undecided.or(Some(key)),
        }
    }
    undecided.map_or(Verdict::Linearizable, |key| Verdict::Undecided { key: key.to_string() })
}

/// The key that an operation touches, and the value that it writes there unless it reads.
pub fn access(operation: &Operation) -> Option<(&str, Option<&str>)> {
    match operation {
        Operation::Put { key, value } => Some((key, Some(value))),
        Operation::Get { key } => Some((key, None)),
        Operation::Word(word) => Some(("value", Some(word))),
        Operation::Noop
        | Operation::Unstated
        | Operation::Config(_)
        | Operation::Service(_)
        | Operation::Range(_) => None,
    }
}

/// A value by number, so that the search compares no text.
type Value = usize;

/// The number of the value that a register has before anybody writes.
const UNSET: Value = 0;

/// A read or a write. One without a reply counts as answered at the end of time.
#[derive(Clone, Copy)]
struct Call {
    /// Its position in the record.
    index: usize,
    write: bool,
    value: Value,
    invoked: u64,
    answered: u64,
}

/// The calls of one key.
#[derive(Default)]
struct KeyHistory<'r> {
    writes: Vec<Call>,
    /// The reads that were answered, with their records, so that one that nothing explains can be named.
    reads: Vec<(Call, &'r CallRecord)>,
    unanswered_writes: Vec<Call>,
    /// This is a tree, because inserting into a sorted vector would take quadratic time.
    values: BTreeMap<&'r str, Value>,
    /// A reply that no register gives.
    misfit: Option<String>,
}

impl<'r> KeyHistory<'r> {
    fn add(&mut self, index: usize, record: &'r CallRecord, write: Option<&'r str>) {
        let invoked = record.invoked;
        let answer = record.answered.as_ref().map(|(event, reply)| ((*event).max(invoked), reply));
        let heard = match answer {
            Some((_, Reply::Value(text))) => text.as_deref(),
            _ => None,
        };
        let next = self.values.len() + 1;
        let value = write.or(heard).map_or(UNSET, |text| *self.values.entry(text).or_insert(next));
        match (write, answer) {
            (Some(_), None | Some((_, Reply::NotLeader(_) | Reply::Service(_)))) => self
                .unanswered_writes
                .push(Call { index, write: true, value, invoked, answered: u64::MAX }),
            (Some(_), Some((answered, Reply::Done))) => {
                self.writes.push(Call { index, write: true, value, invoked, answered });
            }
            (None, Some((answered, Reply::Value(_)))) => {
                self.reads.push((Call { index, write: false, value, invoked, answered }, record));
            }
            // Nobody heard the value that it read, so it constrains nothing.
            (None, None | Some((_, Reply::NotLeader(_) | Reply::Service(_)))) => {}
            (_, Some((event, Reply::Done | Reply::Value(_)))) => {
                let CallRecord { client, operation, .. } = record;
                let kind = write
                    .map_or("a read must return a value", |_| "a write must not return a value");
                let answer = format!("{client}'s {operation} completed at event {event}");
                self.misfit = Some(format!("{answer} with the wrong kind of reply: {kind}"));

                // Until that reply arrived, a write was still pending.
                let pending = Call { index, write: true, value, invoked, answered: u64::MAX };
                self.unanswered_writes.extend(write.and(Some(pending)));
            }
        }
    }

    /// True if some order explains the answers; false if that stays open, and an error if none does.
    fn judge(&mut self, budget: u64) -> Result<bool, String> {
        if let Some(misfit) = self.misfit.take() {
            return Err(misfit);
        }
        self.sort();
        match Search::new(self, self.reads.len()).run(budget) {
            Some(false) => Err(self.because(budget)),
            found => Ok(found.is_some()),
        }
    }

    fn sort(&mut self) {
        sort_by_number(&mut self.reads, |(call, _)| call.answered);
        sort_by_number(&mut self.unanswered_writes, |call| call.invoked);
    }

    /// The first read that breaks a broken history.
    ///
    /// All writes and the reads up to an event are linearizable exactly if everything up to that event is, because a
    /// write that answers no read can come last. So the number of reads that can be explained is found by halving.
    /// A half that stays undecided counts as explained: the read that is named is then a later one, but a true one.
    fn culprit(&self, budget: u64) -> (Call, &'r CallRecord) {
        let (mut explained, mut broken) = (0, self.reads.len());
        while broken - explained > 1 {
            let middle = explained.midpoint(broken);
            let is_broken = Search::new(self, middle).run(budget) == Some(false);
            *(if is_broken { &mut broken } else { &mut explained }) = middle;
        }
        self.reads[broken - 1]
    }

    fn because(&self, budget: u64) -> String {
        let (Call { answered: event, .. }, CallRecord { client, operation, answered, .. }) =
            self.culprit(budget);
        let heard = match answered {
            Some((_, Reply::Value(Some(text)))) => text,
            _ => "none",
        };
        let answer = format!("{client}'s {operation} returned {heard} at event {event}");
        format!("{answer}, but no valid ordering of the operations gives that result")
    }
}
