//! The picture of the clients' history: its orders against a replay, its verdicts, and real runs.

use crate::support::histories::{
    PORCUPINE, PUBLISHED, Store, WITH_REASONS, calls, random_histories,
};
use quorarium_core::picture::charts::client_history::{Drawn, draw, text};
use quorarium_core::picture::{Form, Shape};
use quorarium_core::session::past::client_history::ClientHistory;
use quorarium_core::session::reporting::runner::play;
use quorarium_engine::protocol::command::Reply;
use quorarium_engine::sim::linearize::{CallRecord, Finding, Verdict, check};

/// A call as the shapes show it, in tenths of a pixel.
#[derive(Debug)]
struct Bar {
    call: usize,
    is_red: bool,
    y: i32,
    from: i32,
    /// The right end, unless the bar is open.
    to: Option<i32>,
    /// The dot's position and its number.
    dot: Option<(i32, usize)>,
}

fn bars(drawn: &Drawn) -> Vec<Bar> {
    let parts = |shape: &Shape| match &shape.form {
        Form::Group { parts } => parts.clone(),
        _ => Vec::new(),
    };
    let bar = |shape: Shape| {
        let (call, parts) = (shape.key.strip_prefix("call")?.parse().ok()?, parts(&shape));
        let (from, y) = (parts[0].at.x.0, parts[0].at.y.0);
        let to = match parts[0].form {
            Form::Rect { width, .. } => Some(from + width.0),
            _ => None,
        };
        let dot = parts.get(3).map(|number| match &number.form {
            Form::Text { text, .. } => (parts[2].at.x.0, text.parse().unwrap()),
            other => panic!("{other:?} is not a number"),
        });
        Some(Bar { call, is_red: shape.class.contains("culprit"), y, from, to, dot })
    };
    drawn.shapes.iter().flat_map(parts).filter_map(bar).collect()
}

/// Checks that one bar ends before another begins exactly if its call does, and that bars in one lane do not overlap.
fn assert_bars_keep_real_time(calls: &[CallRecord], bars: &[Bar]) {
    for (one, other) in bars.iter().flat_map(|one| bars.iter().map(move |other| (one, other))) {
        let end = calls[one.call].answered.as_ref().map(|(step, _)| *step);
        let is_before = end.is_some_and(|end| end < calls[other.call].invoked);
        assert_eq!(one.to.is_some_and(|to| to < other.from), is_before, "{calls:?}");
        assert!(one.y != other.y || one.call >= other.call || is_before, "{calls:?}");
    }
}

/// Applies the calls in the order of their dots, and checks every reply.
fn assert_dots_replay(calls: &[CallRecord], mut bars: Vec<Bar>) {
    assert!(bars.iter().all(|bar| !bar.is_red && (bar.dot.is_some() || bar.to.is_none())));
    bars.retain(|bar| bar.dot.is_some());
    bars.sort_by_key(|bar| bar.dot);
    let (mut store, mut last) = (Store::default(), -1);
    for (place, bar) in bars.iter().enumerate() {
        let ((x, number), call) = (bar.dot.unwrap(), &calls[bar.call]);
        assert!(last < x && number == place + 1, "{bars:?}");
        assert!(bar.from <= x && bar.to.is_none_or(|to| x <= to), "{bars:?}");
        let reply = store.apply(&call.operation);
        assert!(call.answered.as_ref().is_none_or(|(_, heard)| *heard == reply), "{calls:?}");
        last = x;
    }
}

/// Draws a history, checks the picture against the replay, and returns the picture's first sentence.
fn judged(calls: &[CallRecord]) -> String {
    let history = ClientHistory::new(calls.to_vec());
    let finding = history.judge();
    let drawn = draw(&history, Some(&finding), 1_300, None);
    let bars = bars(&drawn);
    assert_eq!(bars.len(), calls.len());
    assert_bars_keep_real_time(calls, &bars);
    let end = |call: usize| calls[call].answered.as_ref().map(|(step, _)| *step);
    assert_eq!(
        check(calls, 100_000) == Verdict::Linearizable,
        matches!(finding, Finding::Order(_))
    );
    match finding {
        Finding::Order(points) => {
            assert!(points.is_sorted_by_key(|point| point.event));
            for point in points {
                let interval = calls[point.call].invoked..=end(point.call).unwrap_or(u64::MAX);
                assert!(interval.contains(&point.event), "{calls:?}");
            }
            assert_dots_replay(calls, bars);
        }
        Finding::Unexplained(culprit) => {
            assert!(end(culprit).is_some(), "{calls:?}");
            assert!(
                bars.iter().all(|bar| bar.dot.is_none() && bar.is_red == (bar.call == culprit))
            );
        }
        Finding::Undecided => panic!("undecided: {calls:?}"),
    }
    drawn.words.lines().next().unwrap().to_string()
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_picture_of_a_random_history_agrees_with_a_replay() {
    let histories = random_histories();
    let count = histories.len();

    let mut broken = 0;
    let mut with_pending_dot = 0;
    for calls in histories {
        broken += usize::from(judged(&calls).starts_with("Not linearizable"));
        if let Finding::Order(points) = ClientHistory::new(calls.clone()).judge() {
            with_pending_dot +=
                usize::from(points.iter().any(|it| calls[it.call].answered.is_none()));
        }
    }
    println!(
        "{count} histories: {broken} not linearizable, {with_pending_dot} with a dot on a pending write"
    );
    assert!((count / 5..count * 4 / 5).contains(&broken) && with_pending_dot > count / 25);
}

const VALID: &str = "Linearizable: the dots show one valid order.";

#[test]
fn porcupines_histories_get_its_verdicts() {
    assert_eq!(judged(&calls(PORCUPINE[0])), VALID);
    assert_eq!(
        judged(&calls(PORCUPINE[1])),
        "Not linearizable: no order explains c3's get x → none, because c2 had already read 200."
    );
    assert_eq!(judged(&calls(PORCUPINE[2])), VALID);
    assert_ne!(judged(&calls(PORCUPINE[3])), VALID);
}

#[test]
fn published_histories_get_their_published_verdicts() {
    for &(history, is_linearizable) in PUBLISHED {
        assert_eq!(judged(&calls(history)) == VALID, is_linearizable, "{history}");
    }
}

#[test]
fn the_verdict_gives_a_reason() {
    for &(history, ending) in WITH_REASONS {
        let verdict = judged(&calls(history));
        assert!(verdict.ends_with(ending), "{verdict}");
    }
}

#[test]
fn a_long_history_shows_its_latest_calls_or_the_culprit_and_counts_the_others() {
    let pair = |at: u64| {
        format!("1 x={at} {0} {1}, {2} x?{at} {1} {3}", 4 * at, 4 * at + 1, 2 + at % 5, 4 * at + 2)
    };
    let valid = calls(&(0..300).map(pair).collect::<Vec<_>>().join(","));
    let mut broken = valid.clone();
    broken[201].answered = Some((402, Reply::Value(Some("3".to_string()))));
    for (calls, wanted) in [(valid, 599), (broken, 201)] {
        let history = ClientHistory::new(calls.clone());
        for (width, height) in [(316, 148), (700, 152), (1_300, 204)] {
            let drawn = draw(&history, Some(&history.judge()), width, Some(height));
            let bars = bars(&drawn);
            assert_bars_keep_real_time(&calls, &bars);
            assert!(bars.len() >= 2 && bars.iter().any(|bar| bar.call == wanted), "{bars:?}");
            assert!(bars.iter().all(|bar| bar.to < Some((width as i32 - 28) * 10)), "{bars:?}");
            assert!(bars.iter().all(|bar| bar.y < (height as i32 - 70) * 10), "{bars:?}");
            assert!(drawn.words.contains(&format!("\n{} ", 600 - bars.len())), "{}", drawn.words);
        }
    }
}

#[test]
fn without_a_finding_the_picture_gives_nothing_away() {
    for text in ["1 x=1 1 2, 2 x? 3 4", "1 x=1 1 4, 2 x? 2 3"] {
        let drawn = draw(&ClientHistory::new(calls(text)), None, 600, None);
        assert!(bars(&drawn).iter().all(|bar| bar.dot.is_none() && !bar.is_red));
        assert!(!drawn.words.contains("inearizable") && !drawn.words.contains("order"));
    }
}

/// Checks that the description of a run's history has each of these phrases. Each line of `requests` is followed by a pause.
#[track_caller]
fn assert_says(setup: &str, requests: &str, phrases: &[&str]) {
    let requests: String = requests.lines().map(|line| format!("{line}\nrun 150ms\n")).collect();
    let played = play(&format!("{setup}\n{requests}"), None, None);
    assert_eq!(played.errors, []);
    let words = text(&played.session.unwrap());
    assert!(phrases.iter().all(|phrase| words.contains(phrase)), "{words}");
}

const ETCD: &str = "cluster etcd 3\nset latency 1ms\ntimeout A\nrun 500ms";
const ZOOKEEPER: &str = "cluster zookeeper 3\nset latency 1ms\nrun 1s";

#[test]
fn plain_reads_and_writes_are_checked_in_every_system() {
    let led = |protocol| format!("cluster {protocol} 3\nset latency 1ms\nrun 1s");
    for protocol in ["raft", "multi-paxos", "zab", "etcd", "zookeeper"] {
        let requests = "request get x\nrequest x=007\nrequest get x as c2";
        assert_says(&led(protocol), requests, &[VALID, "x → none", "Number 3 in the order."]);
    }
    assert_says(ETCD, "request put a@b c=d@e\nrequest get a@b", &[VALID, "get a@b → c=d@e"]);
    let requests =
        "request create /a 1\nrequest create /a 2\nrequest set /a 3 version=9\nrequest get /a";
    assert_says(
        ZOOKEEPER,
        requests,
        &["The checked calls are linearizable", "NodeExists", "get /a → 1"],
    );
}

#[test]
fn a_key_that_something_else_may_change_is_not_checked() {
    for (setup, change) in [
        (ETCD, "request delete x"),
        (ETCD, "request delete a z"),
        (ETCD, "request txn if x version > 0 then put x 2"),
        (ETCD, "request grant 1 ttl=500ms\nrequest put x 2 lease=1"),
        (ETCD, "request x=2\nrequest x=3 as c2\nretry c1"),
        (ZOOKEEPER, "request delete /x"),
        (ZOOKEEPER, "request multi set /x 2"),
        (ZOOKEEPER, "request set /x NoNode"),
    ] {
        let requests = format!("request x=1\n{change}\nrequest get x");
        assert_says(setup, &requests, &["None of these calls", "x is not checked"]);
    }
    let given = "cluster raft 3\ngiven A currentTerm=1 log=[1:x=1]\ntimeout A\nrun 200ms";
    assert_says(
        given,
        "request get x\nrequest y=1",
        &["The checked calls are", "x is not checked"],
    );
}

#[test]
fn a_stale_read_that_the_system_allows_says_so() {
    let requests =
        "request x=1 to A\ncut A-C B-C\nrequest x=2 to A\nrequest get x serializable as c2 to C";
    assert_says(ETCD, requests, &["c2's get x → 1, because x←2", "etcd allows serializable reads"]);
}

#[test]
fn a_redirected_call_stays_open_and_says_why() {
    let setup = "cluster raft 3\ntimeout A\nrun 100ms";
    assert_says(setup, "request x=1 to B", &["No read or write has completed", "x←1 (redirected)"]);
}

#[test]
fn a_write_that_timed_out_may_still_take_effect() {
    let requests =
        "cut B->A C->A\nrequest x=1 to A\nrun 10s\nheal\nrun 2s\nrequest get x as c2 to B";
    let setup = format!("{ETCD}\nset check-quorum off");
    assert_says(&setup, requests, &[VALID, "get x → 1", "c1: x←1 → "]);
}

#[test]
fn a_write_that_ran_twice_is_named_with_the_calls_that_show_it() {
    let setup = "cluster raft 3\nrule off raft.sessions\nset client-network on\ntimeout A\nsettle\n\
        request x=1\nrun until A.state[x] = 1\ndrop A->c1";
    let requests = "request get x as c3\nrequest x=2 as c2\nrequest get x as c3\nretry c1\nrequest get x as c3";
    let phrases = [
        "c3's second get x → 1, because c1's x←1 would have to take effect both before and after c2's x←2.",
        "c3's first get x → 1 ended before c2's x←2 began, so 1 was written before 2.",
        "c2's x←2 ended before c3's second get x → 1 began, so 2 was written before 1.",
    ];
    assert_says(&format!("{setup}\n{}", requests.replace('\n', "\nsettle\n")), "settle", &phrases);
}
