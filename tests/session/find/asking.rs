//! "Can this happen?" finds the Yes with its defaults, and qualifies every other answer.

mod leads;
mod reached;
mod words;

use crate::support::scenarios::open_inline;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::tools::can_this_happen::draft::Draft;
use quorarium_core::tools::can_this_happen::question::Question;
use quorarium_core::tools::can_this_happen::search::{Search, Verdict};
use quorarium_core::tools::can_this_happen::topics::Topics;
use quorarium_core::tools::find_bug::inquiry::Inquiry;
use quorarium_core::tools::find_bug::reach::bounds::Stated;

/// Asks a question by its name, or a condition. If `is_hasty`, a Yes is not shortened by a search.
fn ask_within(session: &Session, text: &str, stated: Stated, is_hasty: bool) -> Search {
    let topics = Topics::of(session.world());
    let question = Question::named(text, &topics);
    let draft = Draft { question, condition: text.into(), stated, ..Draft::default() };
    let mut search =
        Search::new(session, &topics, &draft, draft.plan(&topics, session.world())).unwrap();

    let mut inquiry = Inquiry::new(&search.task).unwrap();
    while inquiry.step().ending.is_none() {
        if is_hasty && inquiry.report.schedules.iter().all(Option::is_some) {
            break;
        }
    }
    search.hear(inquiry.report);
    search
}

fn ask(statements: &str, text: &str) -> Search {
    ask_within(&open_inline(statements), text, Stated::default(), false)
}

/// Checks that the run of a Yes replays from its text, and that a condition holds at its end.
fn assert_replays(session: &Session, search: &Search, condition: &str) {
    let run = search.run(0).unwrap();
    let scenario = format!("{}{}\n", session.to_scenario(), run.lines.join("\n"));
    let end = open_scenario(&scenario).unwrap().session;

    assert_eq!(end.fingerprint(), run.fingerprint, "{scenario}");
    assert_eq!(end.read_goal(condition).unwrap().holds(end.facts()), Ok(true), "{scenario}");
}

fn assert_all_yes(cases: &[(&str, &str)]) {
    for (statements, condition) in cases {
        let session = open_inline(statements);
        let search = ask_within(&session, condition, Stated::default(), true);

        assert_eq!(search.verdict(0), Verdict::Yes, "{statements}: {condition}");
        assert_replays(&session, &search, condition);
    }
}

const UNSAFE_QUORUMS: &str = "cluster quorum-register 3; set read-quorum 1; set write-quorum 1";

#[test]
fn a_normal_run_is_found_however_long_it_is() {
    assert_all_yes(&[
        ("cluster pbft 4", "B.executed = 1"),
        ("cluster pbft 4; set client-network off", "A.executed = 1"),
        ("cluster raft 5", "A.commitIndex = 1"),
        ("cluster paxos 3", "L1.learned = tea"),
        ("cluster paxos 3; set disk 5ms", "chosen = tea"),
        ("cluster two-phase-commit-raft 3", "P1.status = committed"),
        ("cluster two-phase-commit 3", "count(blocked = true) = 3"),
    ]);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn lies_reads_retries_aborts_crashes_and_duplicates_are_moves() {
    assert_all_yes(&[
        ("cluster paxos 3; rule off paxos.distinct-promises", "not safe"),
        ("cluster raft 5; rule off raft.persist-vote", "not holds(\"Election Safety\")"),
        ("cluster raft 3; byzantine C", "not holds(\"Election Safety\")"),
        ("cluster raft 3; timeout A; settle; byzantine A; request x=1", "not safe"),
        ("cluster pbft 4; byzantine A; byzantine B", "not safe"),
        ("cluster zab 3", "not holds(\"Linearizability\")"),
        ("cluster zab 5", "not holds(\"Linearizability\")"),
        (UNSAFE_QUORUMS, "not holds(\"Linearizability\")"),
        ("cluster pbft 4; request x=1; crash A; isolate A; drop all", "B.role = primary"),
        ("cluster two-phase-commit 3", "P1.status = aborted and C1.decision = none"),
        ("cluster two-phase-commit 3; rule off two-phase-commit.unanimity", "not safe"),
        ("cluster two-phase-commit 3; rule off two-phase-commit.persist-prepare", "not safe"),
    ]);
}

#[test]
fn clients_send_what_a_condition_names() {
    assert_all_yes(&[
        ("cluster raft 3; timeout A; settle; request y=1; settle", "A.state[x] = 1"),
        ("cluster raft 3", "B.log contains 2:color=red"),
        ("cluster paxos 3", "chosen = lemonade"),
        ("cluster quorum-register 3", "c2.heard = 7"),
    ]);
}

#[test]
fn a_stale_read_is_not_safe() {
    let search = ask(UNSAFE_QUORUMS, "not safe");
    let lead_up = search.lead_ups[0].as_deref().unwrap();

    assert_eq!(search.headline(), "Yes, in 2 steps");
    assert!(lead_up.contains("sends a read. This violates Linearizability"), "{lead_up}");
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn an_option_that_only_affects_timing_does_not_change_an_answer() {
    for option in ["pre-vote on", "check-quorum on", "reads lease", "disk 5ms"] {
        let led =
            format!("cluster raft 5; set {option}; timers manual; run 400ms; timeout A; settle");
        let isolated = format!("{led}; isolate A; request x=1; settle");

        assert_eq!(ask(&isolated, "safe-to-apply").headline(), "Up to entry 1", "{option}");
        assert_eq!(ask(&led, "next-leader~A").headline(), "B, C, D and E", "{option}");
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn bounds_that_allow_no_election_make_no_entry_safe() {
    let session = open_inline("cluster raft 3; timeout A; settle; isolate A; request x=1");
    let search = ask_within(&session, "safe-to-apply", [4, 0, 0, 0, 0, 0].map(Some), false);

    assert_eq!(search.headline(), "At least up to entry 1");
    assert_eq!(search.rows()[1].verdict, "no run found within the bounds");
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_run_exceeds_a_stated_bound() {
    let session = open_inline("cluster raft 3");

    for (index, needed, condition) in [
        (0, 3, "A.role = leader"),
        (1, 2, "A.currentTerm = 2"),
        (3, 1, "A.log contains 1:x=1"),
        (4, 1, "not A.up"),
    ] {
        for (bound, verdict) in [(needed - 1, Verdict::NotFound), (needed, Verdict::Yes)] {
            let mut stated = [Some(4), None, None, None, None, None];
            stated[index] = Some(bound);
            let search = ask_within(&session, condition, stated, false);

            assert_eq!(search.verdict(0), verdict, "{condition}");
            assert_eq!(search.bounds().values()[index], bound, "{condition}");
        }
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn not_found_has_widened_bounds_the_nearest_attempt_and_the_missing_moves() {
    let search = ask("cluster two-phase-commit 2; isolate P2", "count(status = prepared) = 2");
    let attempt = search.attempts[0].as_ref().unwrap();

    assert!(search.headline().starts_with("Not found within "), "{}", search.headline());
    assert!(search.bounds().steps > search.task.query.bounds.steps);
    assert!(attempt.says.contains("is 1") && attempt.schedule.steps == 2, "{attempt:?}");
    for words in ["a participant's own abort.", "Not tried: healing the cut links and lost disks."]
    {
        assert!(search.left_out().contains(words), "{}", search.left_out());
    }
}

#[test]
fn a_shortest_run_names_the_moves_that_could_make_a_shorter_one() {
    const LED: &str = "cluster raft 3; timers manual; timeout A; settle";

    for (statements, condition, moves) in [
        ("cluster two-phase-commit 2", "P1.status = prepared", "a participant's own abort"),
        ("cluster paxos 3", "A1.promised = 2.P1", "proposals with a chosen number"),
        (LED, "leader = none", "crashes"),
    ] {
        let explanation = ask(statements, condition).explanation();
        let excluded = explanation.split_once("exclude").and_then(|it| it.1.split_once(". "));
        assert!(excluded.is_none_or(|it| it.0.contains(moves)), "{explanation}");
        assert!(excluded.is_some() || explanation.is_empty(), "{explanation}");
    }
    assert_eq!(ask(LED, "A.role != leader").explanation(), "");
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn random_runs_alone_never_finish_a_search() {
    let search = ask("cluster quorum-register 3; isolate A; isolate B", "c1.heard = done");
    assert_eq!(search.verdict(0), Verdict::Unfinished);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn nodes_that_stay_down_neither_restart_nor_make_an_entry_safe() {
    assert!(!ask("cluster register 2", "stale-read~A").verdict(0).is_yes());
    assert!(!ask("cluster raft 3", "split-vote~C").verdict(0).is_yes());

    let logs = "cluster raft 3; given A log=[1 1]; given B C log=[1]";
    assert_eq!(ask(logs, "safe-to-apply~A~B").headline(), "At least up to entry 1");
}

#[test]
fn a_proof_of_the_invariants_says_if_reads_can_still_be_stale() {
    let reason = |cluster| ask(cluster, "not safe").proofs[0].clone().unwrap().reason;

    assert!(reason("cluster raft 3; set reads lease").contains("stale read"));
    assert!(!reason("cluster raft 3").contains("stale read"));
}
