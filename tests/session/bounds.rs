//! What no text may ask for: time that stands still, numbers and disks that no run comes to, and moves without an end.
//! Each is refused in a sentence that says what to write instead.

use crate::support::scenarios::start;
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open;
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::options::{OptionKind, OptionSpec};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocols;
use quorarium_engine::sim::network;

/// Carries out a statement; the answer is its refusal, or nothing.
fn refusal(session: &mut Session, statement: &str) -> String {
    let outcome = session.perform(&parse_statement(statement).unwrap());
    outcome.err().map(|refusal| refusal.message).unwrap_or_default()
}

/// Runs texts, each with the exit code and the complaint that it gets.
fn all_are_refused(cases: &[(&str, u8, &str)]) {
    for (text, code, complaint) in cases {
        let outcome = run_scenario(text, "f", false);
        assert_eq!((outcome.code, &*outcome.complaint), (*code, *complaint), "{text}");
    }
}

#[test]
fn a_timer_has_some_length() {
    let why = "otherwise its timer could fire repeatedly without time advancing";
    all_are_refused(&[
        (
            "cluster raft 3\nset heartbeat 0ms\n",
            2,
            &format!(
                "f:2:15: \"heartbeat\" must be at least 1us, such as 50ms, not \"0ms\": {why}"
            ),
        ),
        (
            "cluster zab 3\nset election-timeout 0ms..300ms\n",
            2,
            &format!(
                "f:2:22: \"election-timeout\" must be at least 1us, such as 150ms..300ms, not \"0ms..300ms\": {why}"
            ),
        ),
        (
            "cluster paxos 3\nset retry 0ms\n",
            2,
            &format!("f:2:11: \"retry\" must be at least 1us, such as 20ms, not \"0ms\": {why}"),
        ),
        (
            "cluster multi-paxos 3\nrun 1ms\nset client-retry 0s\n",
            2,
            &format!("f:3:18: \"client-retry\" must be off or at least 1us, not \"0s\": {why}"),
        ),
        ("cluster raft 3\nset latency 0ms\nset disk 0ms\nset client-retry off\nrun 1s\n", 0, ""),
    ]);
}

/// The shortest length that an option may have; none if it is no length.
fn shortest(choice: &OptionSpec) -> Option<Micros> {
    match choice.kind {
        OptionKind::Length { least }
        | OptionKind::LengthOrOff { least }
        | OptionKind::Range { least } => Some(least),
        _ => None,
    }
}

fn is_refused(kind: &dyn AnyProtocol, choice: &OptionSpec) -> bool {
    let refusals = kind.refusals();
    refusals.of_option(choice.name).is_some()
        || (choice.name == "client-retry" && refusals.retried_writes.is_some())
}

/// The statement that gives a cluster something to do. A replicated coordinator first gets the time to elect a leader.
fn work(session: &mut Session) -> Option<String> {
    let first = session.world().cluster().names()[0].clone();
    match session.world().protocol().profile().workload {
        Workload::Requests => Some(format!("request x=1 to {first}")),
        Workload::Proposals(_) => Some(format!("propose {} x", session.proposers()[0])),
        Workload::Transaction(_) if !session.scene().has_leaders() => {
            Some(format!("propose {first} commit"))
        }
        Workload::Transaction(_) => {
            (0..300).find(|_| session.world().leader().is_some() || !session.step());
            let world = session.world();
            Some(format!("propose {} commit", world.cluster().name(world.leader()?)))
        }
    }
}

/// With every length at its shortest, alone and on the fastest clocks, whether all is heard or nothing.
#[test]
fn time_passes_whatever_is_set() {
    let mut tried = 0;
    for entry in &protocols::PROTOCOLS {
        let kind = entry.protocol().unwrap();
        for choice in network::OPTIONS.iter().copied().chain(kind.profile().all_options()) {
            let Some(least) = shortest(choice).filter(|_| !is_refused(kind, choice)) else {
                continue;
            };
            for (size, loss) in [(1, 0), (3, 0), (3, 100)] {
                let size = kind.refusals().fitting_size(size);
                let names = kind.cluster(size).names().to_vec();
                let clocks: String =
                    names.iter().map(|name| format!("set clock {name} 1000\n")).collect();
                let (entry, option) = (entry.name, choice.name);
                let text = format!(
                    "cluster {entry} {size}\nset {option} {least}\nset loss {loss}%\n{clocks}"
                );
                let mut session = start(&text);
                if let Some(work) = work(&mut session) {
                    assert_eq!(refusal(&mut session, &work), "", "{text}");
                }
                // First somebody comes to lead, or to know that nobody does.
                let begins = (0..300).all(|_| session.step());
                let before = session.now();
                let goes_on = begins && (0..700).all(|_| session.step());
                assert!(!goes_on || session.now() > before, "time stands still:\n{text}");
                tried += usize::from(goes_on);
            }
        }
    }
    assert!(tried > 50, "only {tried} went on for long enough to show anything");
}

#[test]
fn numbers_are_such_as_a_run_comes_to() {
    let most = "write a whole number no greater than 1000000000";
    let round = "is not a valid proposal number: the round must be at most 1000000000";
    all_are_refused(&[
        (
            "cluster raft 3\ngiven A currentTerm=18446744073709551615\nrun 1s\n",
            2,
            &format!("f:2:9: \"18446744073709551615\" is not a valid term: {most}"),
        ),
        ("cluster raft 3\ngiven A currentTerm=1000000000\nrun 1s\nexpect safe\n", 0, ""),
        (
            "cluster raft 3\ngiven A log=[1000000001:x=1]\n",
            2,
            &format!("f:2:9: \"1000000001\" is not a valid term: {most}"),
        ),
        (
            "cluster zab 3\ngiven A acceptedEpoch=1000000001\n",
            2,
            &format!("f:2:9: \"1000000001\" is not a valid epoch: {most}"),
        ),
        (
            "cluster zab 3\ngiven A history=[1000000001.1:x=1]\n",
            2,
            &format!("f:2:9: \"1000000001\" is not a valid epoch: {most}"),
        ),
        (
            "cluster register 3\ngiven A counter=1000000001\n",
            2,
            &format!("f:2:9: \"1000000001\" is not a valid counter: {most}"),
        ),
        (
            "cluster multi-paxos 3\ngiven A promised=1000000001.B\n",
            2,
            &format!("f:2:9: \"1000000001.B\" {round}"),
        ),
        (
            "cluster paxos 3\ngiven P1 n=1000000001.P1\n",
            2,
            &format!("f:2:10: \"1000000001.P1\" {round}"),
        ),
        (
            "cluster paxos 3\npropose P1 x n=1000000001\n",
            2,
            "f:2:14: \"n=1000000001\" is not a valid round: write it like n=4, up to n=1000000000",
        ),
    ]);
}

/// What is broken before anything has happened is no protocol's doing. Where a rule is off, a run without it may have left it.
#[test]
fn given_disks_do_not_contradict_each_other() {
    let raft = "given A currentTerm=1 log=[1:x=1]\ngiven B currentTerm=1 log=[1:x=2]\nrun 1s\n";
    all_are_refused(&[
        (
            &format!("cluster raft 3\n{raft}"),
            2,
            "f:3:1: the given values contradict each other. A and B both have an entry from term 1 at index 1, but their logs differ at or before that index. No run can violate Log Matching, so change one of the values",
        ),
        (&format!("cluster raft 3\nrule off raft.consistency-check\n{raft}"), 0, ""),
        (
            "cluster zab 3\ngiven A history=[1.1:x=1]\ngiven B history=[1.1:x=2]\n",
            2,
            "f:3:1: the given values contradict each other. B has x=2 at zxid 1.1, but that zxid was already used for x=1. No run can violate One Transaction a Zxid, so change one of the values",
        ),
        (
            "cluster multi-paxos 3\ngiven A log=[1.A:x=1]\ngiven B log=[1.A:x=2]\n",
            2,
            "f:3:1: the given values contradict each other. In slot 1, A has accepted x=1 and B has accepted x=2, both in proposal 1.A. A proposal has only one value. No run can lead to this state, so change one of the values",
        ),
    ]);
}

const STOPPED: &str = "one statement can run at most 1000000 events, or fewer if many conditions are watched or many messages are in flight. Use a shorter duration, several statements or fewer conditions, or raise the limit with --max-events on the command line";

/// A condition that looks at a thousand elements, so that it counts like a thousand.
fn long_condition() -> String {
    format!("A.log = [{}]", "x ".repeat(1_000))
}

#[test]
fn a_move_comes_to_its_end() {
    let long = long_condition();
    for (before, statement) in [
        (format!("never {long}"), "run 1000000s".to_string()),
        (format!("never {long}"), "step 4000000000".to_string()),
        ("set loss 0%".to_string(), format!("run until {long} within 1000000s")),
    ] {
        let mut session = start("cluster raft 3\n");
        assert_eq!(refusal(&mut session, &before), "");
        let said = refusal(&mut session, &statement);
        assert_eq!(said, format!("stopped at {}: {STOPPED}", session.now()), "{statement}");
        // What happened before stays, and the next move has room again.
        assert_eq!(session.position(), 1_000_000 / 1_001, "{statement}");
        assert_eq!(refusal(&mut session, "step 9"), "");
    }
}

/// How many events of a text that does not end are carried out, within the same limit.
fn events(lines: &str) -> u64 {
    let text = format!("cluster raft 3\nset loss 0%\n{lines}run 1000000s\n");
    let opened = open::open_within(&text, Some(10_000)).unwrap();
    assert!(opened.is_truncated);
    opened.session.last_step()
}

#[test]
fn what_is_watched_and_what_is_in_flight_counts() {
    assert_eq!(events(""), 10_000 - 1);
    assert_eq!(events(&"never time > 999999s\n".repeat(300)), (10_000 - 301) / 301);
    assert_eq!(events("never time > 999999s and not safe\n"), (10_000 - 2) / 3);
    // What is never delivered piles up, and whatever is next is looked for among it.
    assert!(events("set latency 100000s\n") < 2_000);
}
