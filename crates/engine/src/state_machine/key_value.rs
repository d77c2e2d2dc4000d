//! A key-value map with client sessions: the replicated machine.
//!
//! Modification from paper: a client's first command opens its session, and sessions never expire.

use crate::protocol::cluster::ClientId;
use crate::protocol::command::{CallId, Command, Operation, Reply};
use crate::protocol::shared_map::SharedMap;
use crate::protocol::snapshot::Record;
use litemap::LiteMap;
use std::hash::{Hash, Hasher};
use std::sync::OnceLock;

/// The key of a bare word.
pub const WORD_KEY: &str = "value";

/// The key that an operation writes, if it writes one.
pub fn written_key(operation: &Operation) -> Option<&str> {
    match operation {
        Operation::Put { key, .. } => Some(key),
        Operation::Word(_) => Some(WORD_KEY),
        _ => None,
    }
}

/// One replica of the map.
///
/// Sessions are part of the replicated state (Ongaro's dissertation, §6.3), so that every replica recognises the same
/// retries.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct KeyValue {
    map: SharedMap<String, String>,
    sessions: LiteMap<ClientId, Session>,
    listed: Listed,
}

/// The map as one sorted list, once [`KeyValue::map`] has been called. It is not copied, compared or hashed.
#[derive(Debug, Default)]
struct Listed(OnceLock<LiteMap<String, String>>);

impl Clone for Listed {
    fn clone(&self) -> Self {
        Listed::default()
    }
}

impl PartialEq for Listed {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Listed {}

impl Hash for Listed {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Session {
    sequence: u64,
    reply: Reply,
}

impl KeyValue {
    /// The keys and their values.
    pub fn pairs(&self) -> &SharedMap<String, String> {
        &self.map
    }

    /// The keys and their values as a sorted list. The first call after a command copies all pairs, which [`KeyValue::pairs`] does not.
    pub fn map(&self) -> &LiteMap<String, String> {
        let copy = |(key, value): (&String, &String)| (key.clone(), value.clone());
        self.listed.0.get_or_init(|| self.map.iter().map(copy).collect())
    }

    /// All that it holds, as a snapshot has it.
    pub fn save(&self) -> Vec<Record> {
        let pair = |(key, value): (&String, &String)| Record::Pair(key.clone(), value.clone());
        let session = |(client, session): (&ClientId, &Session)| {
            Record::Session(*client, session.sequence, session.reply.clone())
        };
        self.map.iter().map(pair).chain(self.sessions.iter().map(session)).collect()
    }

    /// The machine that holds this.
    pub fn restore(records: &[Record]) -> Self {
        let mut machine = KeyValue::default();
        for record in records.iter().cloned() {
            match record {
                Record::Pair(key, value) => drop(machine.map.insert(key, value)),
                Record::Session(client, sequence, reply) => {
                    machine.sessions.insert(client, Session { sequence, reply });
                }
                Record::Service(_) => {}
            }
        }
        machine
    }

    /// Applies a command and returns the reply to its client, if any.
    ///
    /// With `sessions`, a call that was applied before is not applied again: its stored reply is given. A call older
    /// than the client's last one has lost its reply, so no client is answered.
    pub fn apply(&mut self, command: &Command, sessions: bool) -> Option<Reply> {
        let Some(call) = command.call() else {
            return self.execute(command.operation());
        };
        if sessions
            && let Some(session) = self.sessions.get(&call.client)
            && call.sequence <= session.sequence
        {
            return (call.sequence == session.sequence).then(|| session.reply.clone());
        }
        let reply = self.execute(command.operation())?;
        self.sessions
            .insert(call.client, Session { sequence: call.sequence, reply: reply.clone() });
        Some(reply)
    }

    /// True if it has applied this call, or a later one from the same client.
    pub(crate) fn has_applied(&self, call: CallId) -> bool {
        self.sessions.get(&call.client).is_some_and(|session| call.sequence <= session.sequence)
    }

    /// The reply to a client that reads this copy as it stands; none if the operation is no read.
    pub fn read(&self, operation: &Operation) -> Option<Reply> {
        match operation {
            Operation::Get { key } => Some(Reply::Value(self.map.get(key).cloned())),
            _ => None,
        }
    }

    /// One copy of this for both of its callers.
    #[inline(never)]
    fn execute(&mut self, operation: &Operation) -> Option<Reply> {
        self.listed = Listed::default();
        match operation {
            Operation::Put { key, value } => {
                self.map.insert(key.clone(), value.clone());
                Some(Reply::Done)
            }
            Operation::Word(word) => {
                self.map.insert(WORD_KEY.to_string(), word.clone());
                Some(Reply::Done)
            }
            Operation::Range(words) => {
                match &words.split(':').collect::<Vec<_>>()[..] {
                    ["split", at] => {
                        for (key, _) in self.map.clone().range(at.to_string()..) {
                            self.map.remove(key);
                        }
                    }
                    ["merge", _range, _version, _end, pairs @ ..] => {
                        for [key, value] in pairs.as_chunks().0 {
                            self.map.insert(key.to_string(), value.to_string());
                        }
                    }
                    _ => {}
                }
                Some(Reply::Done)
            }
            _ => self.read(operation),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::command::CallId;

    fn put(value: &str, sequence: u64) -> Command {
        let operation = Operation::Put { key: "x".into(), value: value.into() };
        Command::new(operation, Some(CallId { client: ClientId(1), sequence }))
    }

    #[test]
    fn a_retried_call_is_answered_and_not_applied_again() {
        let mut machine = KeyValue::default();
        assert_eq!(machine.apply(&put("1", 1), true), Some(Reply::Done));
        assert_eq!(machine.apply(&put("2", 2), true), Some(Reply::Done));
        assert_eq!(machine.apply(&put("2", 2), true), Some(Reply::Done));
        assert_eq!(machine.apply(&put("1", 1), true), None);
        assert_eq!(machine.map().get("x").unwrap(), "2");
        machine.apply(&put("1", 1), false);
        assert_eq!(
            machine.map().get("x").unwrap(),
            "1",
            "without sessions the late retry is applied"
        );
    }
}
