//! Detects stale reads from the clients' calls alone, without searching the whole history.
//!
//! A read is stale if a newer value was acknowledged before the read began, and every write of the returned value had
//! completed before that newer value was first written. No linearizable history contains such a read.

use crate::protocol::cluster::ClientId;
use crate::protocol::command::{CallId, Operation, Reply};
use crate::protocol::consequence::StaleRead;
use crate::protocol::given::{GivenWrite, Progress};
use crate::protocol::shared_map::SharedMap;
use crate::sim::linearize::CallRecord;
use crate::state_machine::key_value::WORD_KEY;
use std::rc::Rc;

/// The instant of step 0. The instants up to it order the given writes by their [`Progress`].
const START: u64 = Progress::Pending as u64 + 1;

/// What the clients have written and read.
#[derive(Clone, Debug, Default)]
pub struct Reads {
    /// The calls that have no reply yet.
    open: SharedMap<CallId, Rc<Open>>,
    /// The writes of each key and value.
    writes: SharedMap<(String, String), Writes>,
    /// For each key, the newest value that a client knows to have been written.
    newest: SharedMap<String, Newest>,
    /// The writes from before the run whose values a read may still return.
    pub given: Vec<CallRecord>,
}

#[derive(Debug)]
enum Open {
    Write { key: String, value: String, asked: u64 },
    Read { key: String, newest: Option<Newest>, committed: u64 },
}

/// All writes of one value to one key.
#[derive(Clone, Debug)]
struct Writes {
    first_asked: u64,
    last_answered: u64,
    unanswered: u64,
}

/// A value that took effect no earlier than a given step.
#[derive(Clone, Debug)]
struct Newest {
    value: String,
    since: u64,
}

impl Reads {
    /// Records the writes from before the run, which must come oldest first.
    pub fn give(&mut self, writes: &[GivenWrite]) {
        for (sequence, GivenWrite { key, value, progress }) in (1..).zip(writes) {
            let instant = *progress as u64 + 1;
            let first = || Writes { first_asked: instant, last_answered: 0, unanswered: 0 };
            let known = self.writes.get_or_insert_with((key.clone(), value.clone()), first);
            known.last_answered = instant;
            known.unanswered += u64::from(*progress == Progress::Pending);

            let answered = match progress {
                Progress::Overwritten => continue,
                Progress::Pending => None,
                Progress::Complete => {
                    self.learn(key, value, instant);
                    Some((0, Reply::Done))
                }
            };
            let operation = Operation::Put { key: key.clone(), value: value.clone() };
            let client = ClientId(0);
            self.given.push(CallRecord { client, sequence, operation, invoked: 0, answered });
        }
    }

    /// Records a new call, which begins when `committed` commands have been committed.
    pub fn ask(&mut self, call: CallId, operation: &Operation, step: u64, committed: u64) {
        let step = START + step;
        let (key, value) = match operation {
            Operation::Put { key, value } => (key.clone(), value.clone()),
            Operation::Word(word) => (WORD_KEY.to_string(), word.clone()),
            Operation::Get { key } => {
                let newest = self.newest.get(key).cloned();
                let read = Open::Read { key: key.clone(), newest, committed };
                self.open.insert(call, Rc::new(read));
                return;
            }
            _ => return,
        };
        let first = || Writes { first_asked: step, last_answered: 0, unanswered: 0 };
        self.writes.get_or_insert_with((key.clone(), value.clone()), first).unanswered += 1;
        self.open.insert(call, Rc::new(Open::Write { key, value, asked: step }));
    }

    /// Records a reply, and returns the read that it completes if that read is stale. If the protocol has a log, `applied`
    /// is the number of commands that the replying node had applied.
    pub fn hear(
        &mut self,
        call: CallId,
        reply: &Reply,
        step: u64,
        applied: Option<u64>,
    ) -> Option<StaleRead> {
        if matches!(reply, Reply::NotLeader(_)) {
            return None;
        }
        match (&*self.open.remove(&call)?, reply) {
            (Open::Write { key, value, asked }, _) => {
                let id = (key.clone(), value.clone());
                let known = self.writes.get(&id)?;
                let unanswered = known.unanswered - 1;
                self.writes
                    .insert(id, Writes { last_answered: START + step, unanswered, ..*known });
                self.learn(key, value, *asked);
                None
            }
            (Open::Read { key, newest, committed }, Reply::Value(read)) => {
                let writes = read.as_ref().map(|it| self.writes.get(&(key.clone(), it.clone())));
                let over_since = match writes.map(Option::<&Writes>::cloned) {
                    None => 0,
                    // The value comes from the load or from a given log, so its age is unknown.
                    Some(None) => return None,
                    Some(Some(writes)) => {
                        self.learn(key, read.as_ref()?, writes.first_asked);
                        if writes.unanswered > 0 {
                            return None;
                        }
                        writes.last_answered
                    }
                };
                // The node had applied everything that was committed when the read began, so the value is current, even if it
                // comes from a duplicate write.
                if applied.is_some_and(|applied| applied >= *committed) {
                    return None;
                }
                let newer = newest.as_ref().filter(|it| over_since < it.since)?;
                let latest = self.newest.get(key).filter(|it| Some(&it.value) != read.as_ref());
                Some(StaleRead {
                    client: call.client.to_string(),
                    key: Some(key.clone()),
                    read: read.clone(),
                    current: Some(latest.unwrap_or(newer).value.clone()),
                })
            }
            (Open::Read { .. }, _) => None,
        }
    }

    fn learn(&mut self, key: &String, value: &str, since: u64) {
        if self.newest.get(key).is_none_or(|known| known.since < since) {
            self.newest.insert(key.clone(), Newest { value: value.to_string(), since });
        }
    }
}
