//! Prints random histories in both notations, types them back in, and has Stateright judge the answers.

use crate::stateright_checkers::stateright_accepts;
use crate::support::histories::{
    PORCUPINE, PUBLISHED, Store, WITH_REASONS, calls, random_histories,
};
use quorarium_core::tools::can_this_happen::history::check;
use quorarium_engine::protocol::command::{Operation, Reply};
use quorarium_engine::sim::linearize::CallRecord;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use std::collections::BTreeSet;

/// The columns of half a step, which have room for any label.
const COLUMNS: usize = 10;

fn end(call: &CallRecord) -> Option<u64> {
    call.answered.as_ref().map(|(step, _)| *step)
}

fn precedes(first: &CallRecord, second: &CallRecord) -> bool {
    end(first).is_some_and(|end| end < second.invoked)
}

fn label(call: &CallRecord) -> String {
    match (&call.operation, &call.answered) {
        (Operation::Put { key, value }, _) => format!("W{key}{value}"),
        (Operation::Get { key }, Some((_, Reply::Value(value)))) => {
            format!("R{key}{}", value.as_deref().unwrap_or("nil"))
        }
        (Operation::Get { key }, _) => format!("R{key}"),
        _ => unreachable!("the histories have only reads and writes"),
    }
}

/// The bars and the calls with times, and the positions of the calls in the order in which an answer lists them. A reply
/// comes half a step late, because calls that meet in a step are concurrent.
fn printed(calls: &[CallRecord]) -> ([String; 2], Vec<usize>) {
    let mut lanes: Vec<Vec<usize>> = Vec::new();
    for (at, call) in calls.iter().enumerate() {
        match lanes.iter_mut().find(|lane| lane.iter().all(|it| precedes(&calls[*it], call))) {
            Some(lane) => lane.push(at),
            None => lanes.push(vec![at]),
        }
    }

    let mut bars = "history\ninitially x=none y=none\n".to_string();
    let mut times = bars.clone();
    for (client, lane) in (1..).zip(&lanes) {
        let mut row = String::new();
        for call in lane.iter().map(|at| &calls[*at]) {
            let label = label(call);
            let from = 2 * call.invoked as usize * COLUMNS;
            row = match end(call).map(|end| (2 * end as usize + 1) * COLUMNS - from - 1) {
                Some(inside) => format!("{row:from$}|{label:-^inside$}|"),
                None => format!("{row:from$}|-{label}->"),
            };

            let until = end(call).map_or("...".to_string(), |end| format!("{end}.5"));
            times += &format!("c{client}: {label} {} {until}\n", call.invoked);
        }
        bars += &format!("c{client}: {row}\n");
    }

    let mut positions = lanes.concat();
    positions.sort_by_key(|at| calls[*at].invoked);
    ([bars, times], positions)
}

/// Long writes and short reads of one key. Their conflicts are seldom a plain stale read.
fn tangled(seed: u64) -> Vec<CallRecord> {
    let mut random = ChaCha8Rng::seed_from_u64(seed);
    let mut below = |limit: u32| random.random_range(0..limit);
    let call = |at: u32| match at {
        0..3 => format!("1 x={} {} {}", at % (2 + below(2)), below(4), 4 + below(16)),
        _ => format!("2 x?{} {} {}", below(2), 3 * at - 6, 3 * at - 6 + below(4)),
    };
    calls(&(0..8).map(call).collect::<Vec<_>>().join(","))
}

fn assert_valid_order(calls: &[CallRecord], order: &[usize], text: &str) {
    let mut store = Store::default();
    for (place, call) in order.iter().map(|at| &calls[*at]).enumerate() {
        let reply = store.apply(&call.operation);
        assert!(call.answered.as_ref().is_none_or(|it| it.1 == reply), "{text}");
        assert!(!order[..place].iter().any(|it| precedes(call, &calls[*it])), "{text}");
    }
    assert!((0..calls.len()).all(|at| order.contains(&at) || end(&calls[at]).is_none()), "{text}");
}

fn assert_real_conflict(calls: &[CallRecord], conflict: &[usize], text: &str) {
    let accepts = |is_kept: &dyn Fn(usize) -> bool| {
        let kept = (0..calls.len()).filter(|at| is_kept(*at)).map(|at| calls[at].clone());
        stateright_accepts(&kept.collect::<Vec<_>>(), 100)
    };
    let is_write = |at: usize| !calls[at].operation.is_read();
    assert!(!accepts(&|at| conflict.contains(&at)), "{text}");

    // The conflict does not come from leaving out a write that one of its reads saw.
    let source = |read: usize| label(&calls[read]).replace('R', "W");
    let is_source = |at: usize| conflict.iter().any(|it| source(*it) == label(&calls[at]));
    assert!(!accepts(&|at| conflict.contains(&at) || is_source(at)), "{text}");

    for read in conflict.iter().copied().filter(|at| !is_write(*at)) {
        let is_written = calls.iter().any(|it| label(it) == source(read));
        assert_eq!(
            conflict.iter().any(|at| label(&calls[*at]) == source(read)),
            is_written,
            "{text}"
        );
    }
}

#[test]
fn typed_histories_get_staterights_verdict_and_a_real_order_or_conflict() {
    let mut histories = random_histories();
    histories.extend((0..histories.len() as u64 / 4).map(tangled));
    histories.extend(PORCUPINE.iter().copied().map(calls));
    histories.extend(PUBLISHED.iter().map(|(text, _)| calls(text)));
    histories.extend(WITH_REASONS.iter().map(|(text, _)| calls(text)));

    let mut verdicts = Vec::new();
    for calls in &histories {
        let is_linearizable = stateright_accepts(calls, 100);
        let (texts, positions) = printed(calls);
        let original =
            |listed: &[usize]| listed.iter().map(|at| positions[*at]).collect::<Vec<_>>();

        for text in texts {
            let answer = check(&text).unwrap_or_else(|error| panic!("{text}{error}"));
            assert_eq!(answer.linearizable, Some(is_linearizable), "{text}");
            assert_eq!(
                BTreeSet::from_iter(answer.calls.iter().map(|it| &it.name)).len(),
                calls.len()
            );
            assert_eq!(answer.verdict.contains("because"), !is_linearizable, "{text}");
            match is_linearizable {
                true => assert_valid_order(calls, &original(&answer.order), &text),
                false => assert_real_conflict(calls, &original(&answer.conflict), &text),
            }
            verdicts.push(answer.verdict);
        }
    }

    for kind in [
        "Linearizable",
        "had written",
        "already completed",
        "already read",
        "both before",
        "conflicts with",
    ] {
        let count = verdicts.iter().filter(|it| it.contains(kind)).count() / 2;
        println!("{kind}: {count} of {} histories", histories.len());
        assert!(count >= 3, "too few histories test this kind of answer");
    }
}
