//! Histories of reads and writes. Both their pictures and Stateright's verdicts are tested on them.

use super::sweep;
use proptest::collection::vec;
use proptest::option::{of, weighted};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use quorarium_engine::protocol::cluster::ClientId;
use quorarium_engine::protocol::command::{Operation, Reply};
use quorarium_engine::sim::linearize::CallRecord;
use std::collections::BTreeMap;

/// `TestRegisterModel` and `TestZeroDuration` in Porcupine's `porcupine_test.go` at 012101c. The former takes its histories
/// from section VII of MIT 6.824's second quiz of 2017. Porcupine's initial value 0 is a key without a value here.
pub const PORCUPINE: &[&str] = &[
    "1 x=100 0 100, 2 x?100 25 75, 3 x? 30 60",
    "1 x=200 0 100, 2 x?200 10 30, 3 x? 40 90",
    "1 x=100 0 100, 2 x?100 25 75, 3 x? 30 30, 4 x? 30 30",
    "1 x=200 0 100, 2 x?200 10 10, 3 x?200 10 10, 4 x? 40 90",
];

/// The six examples in the notes of MIT 6.5840's lecture "Consistency, Linearizability" (2026), whose times are the columns of
/// the drawings, and Herlihy and Wing's H5 and H6 as the repository `mwhittaker/linearizability` gives them.
pub const PUBLISHED: &[(&str, bool)] = &[
    ("1 x=1 2 10, 1 x=2 12 20, 2 x?2 5 17, 3 x?1 7 15", true),
    ("1 x=1 2 8, 1 x=2 10 22, 2 x?1 18 24", true),
    ("1 x=1 2 8, 1 x=2 10 22, 2 x?2 4 14, 3 x?1 16 22", false),
    (
        "1 x=0 0 8, 1 x=1 11 19, 2 x=2 12 20, 3 x?2 9 15, 3 x?1 17 23, 4 x?1 9 15, 4 x?2 17 23",
        false,
    ),
    ("1 x=1 0 6, 2 x=2 8 14, 3 x?1 16 22", false),
    ("1 x=1 4 25, 2 x=2 11 17, 3 x?1 6 12, 3 x?2 14 20, 3 x?1 23 29", false),
    ("1 x=0 1 2, 2 x=1 3 8, 1 x?1 4 5, 3 x=0 6 7, 2 x?0 9 10", true),
    ("1 x=0 1 2, 2 x=1 3 8, 1 x?1 4 5, 3 x=0 6 7, 2 x?1 9 10", false),
];

/// Histories that are not linearizable, each with the end of its verdict.
pub const WITH_REASONS: &[(&str, &str)] = &[
    ("1 x=1 1 2, 1 x=2 3 4, 2 x?1 5 6", "c2's get x → 1, because x←2 had already completed."),
    ("2 x?7 1 2, 1 x=7 3 4", "c2's get x → 7, because no client had written 7."),
    ("1 x=1 1 2, 1 x=2 3, 2 x?2 4 5, 3 x?1 6 7", "c3's get x → 1, because c2 had already read 2."),
    (
        "1 x=1 1, 2 x=2 2, 3 x?1 3 4, 3 x?2 5 6, 3 x?1 7 8",
        "c3's second get x → 1, because c1's x←1 would have to take effect both before and after c2's x←2.",
    ),
    (
        "1 x=1 1, 2 x=1 1, 3 x?1 2 3, 3 x=2 4 5, 3 x?1 6 7, 3 x=2 8 9, 3 x?1 10 11",
        "c3's third get x → 1, because it conflicts with 6 other calls.",
    ),
    (
        "1 a=1 1 2, 1 z=1 3 4, 2 z? 5 6, 2 a? 7 8",
        "c2's get z → none, because z←1 had already completed.",
    ),
];

/// Reads calls such as `1 x=1 0 9` and `2 x?1 3 4`: the client, a write or a read with its result, and the steps of the
/// request and the reply. `x?` is a read of a key without a value, and a call with one step has no reply.
pub fn calls(text: &str) -> Vec<CallRecord> {
    let call = |text: &str| {
        let words: Vec<&str> = text.split_whitespace().collect();
        let (operation, reply) = match words[1].split_once('?') {
            Some((key, value)) => {
                let value = Some(value.to_string()).filter(|value| !value.is_empty());
                (Operation::Get { key: key.to_string() }, Reply::Value(value))
            }
            None => (words[1].parse().unwrap(), Reply::Done),
        };
        let (client, invoked) = (ClientId(words[0].parse().unwrap()), words[2].parse().unwrap());
        let answered = words.get(3).map(|step| (step.parse().unwrap(), reply));
        CallRecord { client, sequence: 1, operation, invoked, answered }
    };
    let mut calls: Vec<CallRecord> = text.split(',').map(call).collect();
    calls.sort_by_key(|call| call.invoked);
    calls
}

/// A map from keys to values, as the specification that the replay and Stateright use.
#[derive(Clone, Default)]
pub struct Store(BTreeMap<String, String>);

impl Store {
    pub fn apply(&mut self, operation: &Operation) -> Reply {
        match operation {
            Operation::Put { key, value } => {
                self.0.insert(key.clone(), value.clone());
                Reply::Done
            }
            Operation::Get { key } => Reply::Value(self.0.get(key).cloned()),
            _ => unreachable!("the histories have only reads and writes"),
        }
    }
}

/// Random histories, which depend on the seed of the property tests.
pub fn random_histories() -> Vec<Vec<CallRecord>> {
    let strategy = random_history();
    let mut runner = TestRunner::default();
    let draw = |_| strategy.new_tree(&mut runner).unwrap().current();
    (0..sweep::scaled(2_000)).map(draw).collect()
}

/// Up to seven calls to a real store with two keys and three values, in which some reads then get a random result.
fn random_history() -> impl Strategy<Value = Vec<CallRecord>> {
    let times = (0..16_u64, 0..4_u64, weighted(0.8, 0..4_u64));
    let call =
        (1..4_u16, prop::bool::weighted(0.7), of(0..3_u8), times, weighted(0.3, of(0..3_u8)));
    vec(call, 3..=7).prop_map(|mut plans| {
        plans.sort_by_key(|(_, _, _, (invoked, effect, _), _)| invoked + effect);
        let (mut store, mut calls) = (Store::default(), Vec::new());
        for (client, is_x, write, (invoked, effect, answer), lie) in plans {
            let key = if is_x { "x" } else { "y" }.to_string();
            let operation = match write {
                Some(value) => Operation::Put { key, value: value.to_string() },
                None => Operation::Get { key },
            };
            let reply = match (store.apply(&operation), lie) {
                (Reply::Value(_), Some(lie)) => Reply::Value(lie.map(|it| it.to_string())),
                (reply, _) => reply,
            };
            let answered = answer.map(|more| (invoked + effect + more, reply));
            let client = ClientId(client);
            calls.push(CallRecord { client, sequence: 1, operation, invoked, answered });
        }
        calls.sort_by_key(|call| call.invoked);
        calls
    })
}
