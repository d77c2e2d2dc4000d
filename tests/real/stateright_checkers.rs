//! Compares our linearizability checker and our model checker with those of Stateright.

use crate::support::histories::{
    PORCUPINE, PUBLISHED, Store, WITH_REASONS, calls, random_histories,
};
use crate::support::stateright_paxos::{our_count, their_count};
use quorarium_core::session::past::client_history::ClientHistory;
use quorarium_engine::protocol::command::{Operation, Reply};
use quorarium_engine::sim::linearize::{CallRecord, Finding};
use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};

impl SequentialSpec for Store {
    type Op = Operation;
    type Ret = Reply;

    fn invoke(&mut self, operation: &Operation) -> Reply {
        self.apply(operation)
    }
}

/// Stateright's verdict on everything up to a step. Each call is a thread, because a client may abandon a call.
pub fn stateright_accepts(calls: &[CallRecord], last_step: u64) -> bool {
    let mut tester = LinearizabilityTester::new(Store::default());
    for step in 0..=last_step {
        for (thread, call) in calls.iter().enumerate().filter(|(_, it)| it.invoked == step) {
            tester.on_invoke(thread, call.operation.clone()).unwrap();
        }
        for (thread, call) in calls.iter().enumerate() {
            if let Some((_, reply)) = call.answered.as_ref().filter(|(at, _)| *at == step) {
                tester.on_return(thread, reply.clone()).unwrap();
            }
        }
    }
    tester.is_consistent()
}

#[test]
fn both_reject_the_same_histories_at_the_same_reply() {
    let mut histories = random_histories();
    histories.extend(PORCUPINE.iter().copied().map(calls));
    histories.extend(PUBLISHED.iter().map(|(text, _)| calls(text)));
    histories.extend(WITH_REASONS.iter().map(|(text, _)| calls(text)));

    for calls in &histories {
        match ClientHistory::new(calls.clone()).judge() {
            Finding::Order(_) => assert!(stateright_accepts(calls, 100), "{calls:?}"),
            Finding::Unexplained(culprit) => {
                let step = calls[culprit].answered.as_ref().unwrap().0;
                assert!(!stateright_accepts(calls, 100), "{calls:?}");
                assert!(!stateright_accepts(calls, step), "{calls:?}");
                assert!(step == 0 || stateright_accepts(calls, step - 1), "{calls:?}");
            }
            Finding::Undecided => panic!("undecided: {calls:?}"),
        }
    }
}

#[test]
fn both_count_what_stateright_has_published() {
    assert_eq!([our_count(2), their_count(2)], [16_668; 2]);
    assert_eq!(our_count(3), 1_194_428);
}
