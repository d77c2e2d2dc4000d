//! Each way in which a test can make no progress, with the explanation that it gets.

use super::by_hand::{Run, append, elected, replicated};
use super::{read, report};
use serde_json::{Value, json};

fn no() -> Value {
    json!({ "Success": false })
}

/// Adds 20 rounds, which are numbered from 2.
fn repeat(run: Run, round: impl Fn(Run, i32) -> Run) -> Run {
    (2..22).fold(run, round)
}

/// A request for a vote is rejected. The candidate's log has this length.
fn deny(run: Run, link: [u8; 2], term: i32, length: i32) -> Run {
    let request = json!({ "Term": term, "LastLogTerm": 1, "LastLogIndex": length });
    run.call(link, "RequestVote", request, no())
}

fn reject(run: Run, previous: i32) -> Run {
    run.call([0, 2], "AppendEntries", append([1, previous, 0], &[[1, previous]]), no())
}

fn assert_explained<const N: usize>(cases: [(&str, Run); N]) {
    for (words, run) in cases {
        let observations = &report(&run.text())["observations"];
        assert!(
            observations[0]["says"].to_string().contains(words) && observations[1].is_null(),
            "{words}: {observations}"
        );
        assert_eq!(report(&run.text().replace("fail", "pass"))["observations"], json!([]));
    }
}

#[test]
fn no_leader_or_none_that_lasts() {
    let always = |round: &dyn Fn(Run, i32) -> Run| repeat(Run::default(), round);
    let in_turn =
        |run, round, length| deny(deny(run, [0, 1], 2 * round, length), [1, 0], 2 * round + 1, 1);
    let depose = |run: Run, term: i32| {
        let link = [term as u8 % 2, 1 - term as u8 % 2];
        run.vote(link, term).append(link, [term, 0, 0], &[])
    };
    let depose_late =
        |run, term: i32| depose(run, term).append([term as u8 % 2, 2], [term, 0, 0], &[]);

    let together = |run: Run, term: i32| {
        let request = json!({ "Term": term, "LastLogTerm": 1, "LastLogIndex": 1 });
        let run =
            run.begin([0, 1], "RequestVote", request.clone()).begin([1, 0], "RequestVote", request);
        let first = 8 * (term as usize - 2);
        run.finish(first, no()).finish(first + 2, no())
    };

    let passive = always(&|run, term| deny(run, [0, 1], term, 3));
    assert_explained([
        ("suggests a deadlock", elected().begin([0, 1], "AppendEntries", append([1, 0, 0], &[]))),
        (
            "S0 started 20 elections with a log that ends at index 3 of term 1, and was rejected by S1",
            passive.clone(),
        ),
        (
            "seems to have ended",
            elected().begin([0, 1], "AppendEntries", append([1, 0, 0], &[])).lose(4),
        ),
        ("only if the vote is granted", passive),
        ("never acted as its leader", always(&|run, term| run.vote([0, 1], term))),
        ("how the voter compares the logs", always(&|run, round| in_turn(run, round, 2))),
        ("clears votedFor", always(&|run, round| in_turn(run, round, 1))),
        ("In 20 of 20 terms", always(&together)),
        (
            "S1 did not adopt term 21",
            always(&|run, term| deny(deny(run, [0, 1], term, 1).at(2, "tick"), [1, 0], term, 1)),
        ),
        ("resets the election timer", always(&depose)),
        ("heartbeats came too late", always(&depose_late)),
    ]);
}

#[test]
fn no_progress_with_a_follower() {
    let install = |run: Run| {
        run.call([0, 2], "InstallSnapshot", json!({ "Term": 1, "LastIncludedIndex": 9 }), json!({}))
    };
    let misstate = |run: Run| {
        let mut request = append([1, 1, 0], &[[1, 8]]);
        request["PrevLogTerm"] = (-1).into();
        run.call([0, 2], "AppendEntries", request, no())
    };
    let beat =
        |previous| repeat(replicated(), move |run, _| run.append([0, 2], [1, previous, 0], &[]));
    assert_explained([
        ("(prevLogIndex 2) 20 times. The leader never", repeat(elected(), |run, _| reject(run, 2))),
        ("when an InstallSnapshot returns", repeat(elected(), |run, _| install(run))),
        (
            "(up to index 9) 20 times, and rejected",
            repeat(elected(), |run, _| reject(install(run), 9)),
        ),
        ("only from index 27 to 9", repeat(elected(), |run, round| reject(run, 30 - round))),
        (
            "only from index 27 to 9",
            repeat(elected(), |run, round| reject(reject(run, 40), 30 - round)),
        ),
        (
            "as far as index 18",
            repeat(elected(), |run, round| reject(reject(run, 70), 60 - 2 * round)),
        ),
        ("Its prevLogTerm is not", repeat(replicated(), |run, _| misstate(run))),
        ("sends everything from nextIndex", beat(0)),
        ("consistency check on heartbeats", beat(1)),
    ]);
}

#[test]
fn no_commit_or_no_apply() {
    let announced = |commit| replicated().append([0, 1], [1, 1, commit], &[]);
    assert_explained([
        ("no leader announced it", announced(0)),
        ("every request carries its commitIndex", announced(0).apply(0, 1, 7)),
        ("No server has applied it", announced(1)),
        ("wakes its own applier", announced(1).apply(1, 1, 7)),
        ("a follower adopts leaderCommit", announced(1).apply(0, 1, 7)),
    ]);
}

#[test]
fn a_no_op_is_named_only_if_the_test_sees_shifted_indexes() {
    for (index, is_named) in [(2, true), (1, false)] {
        let run = elected().append([0, 1], [1, 0, 0], &[[1, 0], [1, 7]]).apply(0, index, 7);
        let observations = report(&run.text())["observations"].to_string();
        assert_eq!(observations.contains("leave the no-op out"), is_named, "{observations}");
    }
}

#[test]
fn a_stall_is_explained_long_after_a_finding_but_not_right_after_one() {
    let stalled = |run| repeat(run, |run, _| reject(run, 2));
    let vote_twice = |run: Run| run.vote([2, 1], 1);
    for (run, count) in [(stalled(vote_twice(elected())), 1), (vote_twice(stalled(elected())), 0)] {
        let report = report(&run.text());
        assert_eq!(report["finding"]["rule"], "one-vote");
        assert_eq!(report["observations"].as_array().unwrap().len(), count);
    }
}

#[test]
fn the_shutdown_at_the_end_of_a_test_hides_no_stall() {
    let stalled = repeat(Run::default(), |run, term| deny(run, [0, 1], term, 3));
    let text = (0..3).fold(stalled, |run, server| run.at(server, "crash")).text();
    let (events, _) = text.trim_end().rsplit_once('\n').unwrap();

    let failed = report(&format!("{events}\n{}\n", json!({ "event": "end", "result": "fail" })));
    assert!(failed["observations"][0]["says"].to_string().contains("No leader"), "{failed}");
}

#[test]
fn a_shutdown_that_stops_at_a_dead_server_hides_no_panic() {
    let dead = elected().begin([0, 1], "AppendEntries", append([1, 0, 0], &[])).lose(4);
    let text = repeat(dead, |run, _| run.append([0, 2], [1, 0, 0], &[])).at(1, "crash").text();
    let (events, _) = text.trim_end().rsplit_once('\n').unwrap();
    assert!(report(events)["observations"][0]["says"].to_string().contains("seems to have ended"));
}

#[test]
fn one_rejection_for_each_new_leader_is_not_a_repetition() {
    let run = repeat(Run::default(), |run, term| {
        run.vote([0, 1], term).call([0, 2], "AppendEntries", append([term, 1, 0], &[[1, 7]]), no())
    });
    assert_ne!(report(&run.text())["observations"][0]["kind"], "no-progress");
}

#[test]
fn ticks_reveal_a_deadlock_in_a_test_that_never_ends() {
    let text = elected().begin([0, 1], "AppendEntries", append([1, 0, 0], &[])).text();
    let hung = report(&text.replace("\"end\"", "\"tick\""));
    assert!(
        hung["passed"].is_null() && hung["observations"][0]["kind"] == "stuck-handler",
        "{hung}"
    );
}

#[test]
fn a_leader_that_is_slow_or_silent() {
    let long_log = json!({ "Term": 1, "LastLogTerm": 1, "LastLogIndex": 50 });
    let ahead = Run::default().call([0, 1], "RequestVote", long_log, json!({ "Success": true }));
    let trickle = |run: Run, round: i32| run.append([0, 1], [1, round, 0], &[[1, round]]);
    assert_explained([
        ("one entry in each", repeat(ahead, trickle)),
        ("stopped sending", elected().append([0, 1], [1, 0, 0], &[])),
    ]);
}

#[test]
fn a_sudden_failure_is_explained_by_its_last_event() {
    let applied = || replicated().apply(1, 1, 7);
    let restarted = || applied().at(1, "snapshot").at(1, "crash").at(1, "start");
    let offer = json!({ "Term": 1, "LastIncludedIndex": 9 });
    for (words, run) in [
        ("index 1 right after index 1", applied().apply(1, 1, 7)),
        ("older than what it has applied", replicated().apply(1, 3, 9).at(1, "snapshot")),
        (
            "received one up to index 9",
            applied().begin([0, 1], "InstallSnapshot", offer.clone()).at(1, "snapshot"),
        ),
        (
            "passes it on to the apply channel",
            applied().begin([0, 1], "InstallSnapshot", offer).apply(1, 10, 9),
        ),
        ("once killed() returns true", applied().at(1, "crash").apply(1, 2, 8)),
        ("how it trims its log", applied().at(1, "snapshot")),
        ("check what it reads back", restarted()),
        ("every persist saves it", restarted().apply(1, 3, 9)),
        (
            "before its handler returned",
            applied().begin([0, 1], "AppendEntries", append([1, 5, 0], &[])),
        ),
    ] {
        let text = run.text();
        let (events, _) = text.trim_end().rsplit_once('\n').unwrap();
        let failed =
            report(&format!("{events}\n{}\n", json!({ "event": "end", "result": "fail" })));
        assert!(failed["observations"][0]["says"].to_string().contains(words), "{words}: {failed}");
        assert_eq!(report(events)["observations"], json!([]));
    }
}

#[test]
fn a_follower_must_not_apply_what_no_leader_has_announced() {
    let is_observed =
        |run: Run| report(&run.text())["observations"].to_string().contains("not-announced");
    assert!(is_observed(replicated().apply(1, 1, 7)));
    assert!(!is_observed(replicated().apply(0, 1, 7)));
    assert!(!is_observed(replicated().append([0, 1], [1, 1, 1], &[]).apply(1, 1, 7)));

    let from_zero = elected().append([0, 1], [1, -1, -1], &[[1, 7]]);
    assert!(is_observed(from_zero.clone().apply(1, 1, 7)));
    assert!(!is_observed(from_zero.append([0, 1], [1, 0, 0], &[]).apply(1, 1, 7)));
}

#[test]
fn a_death_is_the_only_explanation_of_the_stall_that_follows() {
    let stalled = |run| repeat(run, |run, _| reject(run, 2));
    let died = || stalled(elected().event("exit", json!({ "server": 1 })));
    let cause = json!({ "server": 1, "cause": "panic", "message": "boom", "place": "raft.go:7" });
    assert_explained_first([
        ("S1's process ended after 0.2 s", died().text()),
        ("S1 panicked at raft.go:7: boom.", died().event("exit", cause).text()),
        ("S1's process ended", died().text().replace("fail", "pass")),
    ]);
    assert!(read(&died().text()).check().story().unwrap().contains("crash S1"));

    // Ctrl+C ends the servers just before their test.
    let text = elected().event("exit", json!({ "server": 1 })).text();
    assert_eq!(report(text.trim_end().rsplit_once('\n').unwrap().0)["observations"], json!([]));

    // The test's own process may have been ended because of the stall.
    let observations = &report(&stalled(elected()).event("exit", json!({})).text())["observations"];
    assert_eq!([&observations[0]["kind"], &observations[1]["kind"]], ["died", "no-progress"]);
}

#[test]
fn a_death_is_never_blamed_on_a_deadlock_and_on_a_handler_only_if_one_crashed() {
    let printed = |exit: Value| {
        let open = replicated().begin([0, 1], "AppendEntries", append([1, 5, 0], &[])).text();
        let (events, _) = open.trim_end().rsplit_once('\n').unwrap();
        let end = json!({ "event": "end", "result": "fail" });
        read(&format!("{events}\n{exit}\n{end}\n")).check().text()
    };

    for (exit, names_handler) in [
        (json!({ "event": "exit" }), false),
        (json!({ "event": "exit", "cause": "panic", "in_handler": true }), true),
        (json!({ "event": "exit", "cause": "panic", "in_handler": false }), false),
        (json!({ "event": "exit", "cause": "fatal", "in_handler": false }), false),
    ] {
        let text = printed(exit);
        assert_eq!(text.contains("handler returned"), names_handler, "{text}");
        assert!(text.contains("The test's process") && !text.contains("deadlock"), "{text}");
    }
}

#[test]
fn a_server_that_fails_every_call_at_once_seems_to_have_ended() {
    let unreachable = |delay_ms: usize| {
        let mut text = elected().text().trim_end().rsplit_once('\n').unwrap().0.to_string();
        for id in 10..30 {
            let us = id * 100_000;
            let args = append([1, 0, 0], &[]);
            let send = json!({ "event": "send", "us": us, "id": id, "from": 0, "to": 1, "method": "AppendEntries", "args": args });
            let lost =
                json!({ "event": "return", "us": us + delay_ms * 1_000, "id": id, "ok": false });
            text += &format!("\n{send}\n{lost}");
        }
        text
    };
    assert_explained_first([("S1's process seems to have ended", unreachable(1))]);
    let shutdown = json!({ "event": "crash", "us": 3_000_000, "server": 1 });
    assert_explained_first([("S1's process seems", format!("{}\n{shutdown}", unreachable(1)))]);
    assert_eq!(report(&unreachable(50))["observations"], json!([]));
}

/// Checks that each trace has one observation, with which both its report and its story begin.
fn assert_explained_first<const N: usize>(cases: [(&str, String); N]) {
    for (words, text) in cases {
        assert_eq!(report(&text)["observations"].as_array().unwrap().len(), 1, "{words}");
        let trace = read(&text);
        let (printed, story) = (trace.check().text(), trace.check().story().unwrap());
        assert!(printed.lines().nth(1).unwrap().starts_with(words), "{printed}");
        assert!(story.split_once("\nnote ").unwrap().1.starts_with(words), "{story}");
    }
}

#[test]
fn the_answers_come_first_and_the_skipped_rules_last_with_each_reason_once() {
    let run = repeat(elected().vote([2, 1], 1), |run, _| reject(run, 2));
    let text = read(&run.text().replace("LeaderCommit", "Done")).check().text();
    let places = ["S1 voted for", "made no progress", "Broken rule", "Skipped:"];
    assert!(places.map(|words| text.find(words).expect(&text)).is_sorted(), "{text}");
    assert_eq!(text.matches("leaderCommit was not found").count(), 1, "{text}");
}

#[test]
fn a_test_that_a_race_has_failed_gets_no_guess_about_a_stall() {
    let quiet = elected().append([0, 1], [1, 0, 0], &[]);
    let raced = quiet.clone().event("race", json!({ "places": ["raft.go:5"] }));
    assert_ne!(report(&quiet.text())["observations"], json!([]));
    assert_eq!(report(&raced.text())["observations"], json!([]));
}
