//! The lab and Multi-Raft treat waits, watchers and goals alike.

use quorarium_core::scenario::diagnostic::ErrorKind;
use quorarium_core::scenario::parse::{parse, parse_statement};
use quorarium_core::session::Session;
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use quorarium_core::session::running::simulation::Simulation;

fn both() -> [Box<dyn Simulation>; 2] {
    let lab = Session::open(&parse("cluster raft 3").unwrap());
    let multi_raft =
        MultiRaftSession::open(&parse("cluster multi-raft stores=3 ranges=2").unwrap(), None);
    [Box::new(lab.unwrap()), Box::new(multi_raft.unwrap())]
}

fn perform(simulation: &mut dyn Simulation, line: &str) -> Result<(), ErrorKind> {
    simulation.perform_all(&[(1, parse_statement(line).unwrap())]).map_err(|error| error.kind)
}

/// Checks that each line has the given outcome on both simulations.
fn check(script: &[(&str, Result<(), ErrorKind>)]) {
    for (name, mut simulation) in ["lab", "Multi-Raft"].into_iter().zip(both()) {
        for (line, outcome) in script {
            assert_eq!(perform(&mut *simulation, line), *outcome, "{name}: {line}");
        }
    }
}

const OK: Result<(), ErrorKind> = Ok(());
const UNMET: Result<(), ErrorKind> = Err(ErrorKind::Unmet);

#[test]
fn run_ends_exactly_at_its_deadline() {
    check(&[("run 1234ms", OK), ("expect time = 1234ms", OK), ("expect time = 1s", UNMET)]);
}

#[test]
fn run_until_stops_as_soon_as_its_condition_holds() {
    check(&[
        ("run until safe", OK),
        ("expect time = 0ms", OK),
        ("run until time >= 1s", OK),
        ("expect time >= 1s and time < 2s", OK),
    ]);
}

/// The error kinds differ, and must stay that way because callers can match on them.
#[test]
fn run_until_gives_up_after_ten_seconds() {
    for (mut simulation, kind) in both().into_iter().zip([ErrorKind::Impossible, ErrorKind::Unmet])
    {
        assert_eq!(perform(&mut *simulation, "run until not safe"), Err(kind));
        assert_eq!(perform(&mut *simulation, "expect time > 9s and time <= 10s"), OK);
    }
}

#[test]
fn a_failed_watcher_is_reported_once_and_the_others_stay() {
    check(&[
        ("always time < 1s", OK),
        ("never time > 3s", OK),
        ("run 5s", UNMET),
        ("expect time < 2s", OK),
        ("run 500ms", OK),
        ("run 5s", UNMET),
        ("run 1s", OK),
    ]);
}

#[test]
fn a_watcher_that_fails_at_once_is_not_kept() {
    check(&[("always time < 3s", OK), ("never safe", UNMET), ("step", OK), ("run 5s", UNMET)]);
}

#[test]
fn a_goal_stays_reached_after_it_has_held_once() {
    for mut simulation in both() {
        let goals = ["time = 0ms", "time > 500ms and time < 1500ms", "not safe"];
        simulation.set_goals(goals.map(|goal| goal.parse().unwrap()).into());
        assert_eq!(simulation.goals_reached(), [true, false, false]);
        assert_eq!(perform(&mut *simulation, "run 2s"), OK);
        assert_eq!(simulation.goals_reached(), [true, true, false]);
    }
}

/// A session reads only a part of a long list, and remembers its searches. Here it is compared with whole values, while logs
/// grow, are overwritten and are compacted, and while the session goes back in time.
#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_condition_on_a_part_of_a_list_agrees_with_the_whole_list() {
    use quorarium_core::scenario::condition::{Condition, Expr};
    use quorarium_engine::protocol::value::Value;
    for preset in
        quorarium_core::scenario::presets::PRESETS.iter().filter(|it| it.protocol != "paxos")
    {
        let mut session =
            quorarium_core::session::opening::open::open_scenario(preset.text).unwrap().session;
        let steps = (0..=session.last_step()).step_by(1 + session.last_step() as usize / 12);
        let mut seen = std::collections::BTreeSet::new();
        for step in steps.clone().chain(steps) {
            session.seek(step);
            let facts = session.facts();
            let node = &facts.names()[0];
            let lists = ["log", "log.terms", "history", "decided"].map(|it| format!("{node}.{it}"));
            for list in lists.iter().map(String::as_str).chain(["committed"]) {
                let value = |text: &str| text.parse::<Expr>().unwrap().value(facts);
                let Ok(Value::List(items)) = value(list) else { continue };
                let first = facts.first_index(0, list.split('.').nth(1).unwrap_or_default());
                let end = first + items.len() as u64;
                let length = value(&format!("{}.length", list.trim_end_matches(".terms")));
                assert_eq!(length, Ok(Value::Number(end as i64 - 1)));
                for index in [0, first, end - 1, end] {
                    let item = index.checked_sub(first).and_then(|at| items.get(at as usize));
                    assert_eq!(
                        &value(&format!("{list}[{index}]")).unwrap(),
                        item.unwrap_or(&Value::None)
                    );
                }
                let written = |item: &Value| match item {
                    Value::Word(word) => format!("{word:?}"),
                    item => item.to_string(),
                };
                let items: Vec<String> =
                    items.iter().filter(|it| **it != Value::None).map(written).collect();
                seen.extend(
                    items
                        .last()
                        .filter(|it| it.starts_with('"') || list.ends_with("terms"))
                        .map(|it| (list.to_string(), it.clone())),
                );
                for (_, item) in seen.iter().filter(|(known, _)| known == list) {
                    let condition: Condition = format!("{list} contains {item}").parse().unwrap();
                    assert_eq!(
                        condition.holds(facts),
                        Ok(items.contains(item)),
                        "{}: {condition}",
                        preset.name
                    );
                }
            }
        }
    }
}

#[test]
fn each_line_counts_the_next_leader_from_its_own_step() {
    let start = "cluster raft 3\ntimers manual\nexpect nextLeader = none\nnever nextLeader = B\ntimeout A\nsettle\n";
    let complaint = |rest: &str| run_scenario(&format!("{start}{rest}"), "next", false).complaint;
    assert_eq!(complaint("timeout B\nsettle\nexpect leader = B and nextLeader = A"), "");
    assert_eq!(complaint("never nextLeader = A\ntimeout B\nsettle\nexpect nextLeader = B"), "");
    assert_eq!(complaint("timeout C\nrun until nextLeader != none\nexpect leader = C"), "");
    assert!(complaint("never nextLeader = C\ntimeout C\nsettle").contains("nextLeader is C"));
}
