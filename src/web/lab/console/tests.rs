//! Tests of whole tasks in the console.

mod syntax;

use super::commands::{self, ConsoleCommand};
use crate::session::open::open_scenario;
use crate::web::action::UiAction;
use crate::web::lab::state::LabState;

fn lab(scenario: &str) -> LabState {
    let mut state = LabState::new(open_scenario(scenario).unwrap().session);
    state.playback.reduced_motion = true;
    state
}

fn shown(state: &LabState) -> Vec<String> {
    let lines = commands::lines(state, &commands::terminal(state).unwrap());
    lines.into_iter().map(|it| it.text).collect()
}

fn enter(state: &mut LabState, lines: &[&str]) {
    for line in lines {
        commands::edit(state, line.to_string());
        commands::apply(state, ConsoleCommand::Enter);
        assert_eq!(state.console.rejection, None, "{line}");
    }
}

fn suggestions(state: &LabState) -> Vec<String> {
    commands::terminal(state).unwrap().suggestions()
}

/// Checks that the recorded scenario leads to the same state and the same transcript.
fn assert_replays(state: &LabState) {
    let replayed = lab(&state.run.session().to_scenario());
    assert_eq!(replayed.run.shown.fingerprint, state.run.shown.fingerprint);
    let transcript = |state| commands::terminal(state).unwrap().lines();
    assert_eq!(transcript(&replayed), transcript(state));
}

#[test]
fn a_watch_survives_the_leader_and_sees_its_key_expire() {
    let state = &mut lab("cluster etcd 3\ntimeout A\n");
    enter(state, &["lease grant 2", "put x 1 --lease=1", "watch x", "crash A", "sleep 4"]);
    let expected = [
        "etcdctl lease grant 2",
        "lease 1 granted with TTL(2s)",
        "etcdctl put x 1 --lease=1",
        "OK",
        "etcdctl watch x",
        "Watching from revision 3.",
        "crash A",
        "The watch lost its connection to A.",
        "sleep 4",
        "The watch resumed on B from revision 3.",
        "DELETE x",
    ];
    let mut lines = shown(state);
    // The watch may resume before or after `sleep` is typed.
    lines[7..10].sort_by_key(|line| expected.iter().position(|it| it == line));
    assert_eq!(lines, expected);
    assert_replays(state);
}

#[test]
fn lines_follow_the_step_and_the_branch() {
    let state = &mut lab("cluster etcd 3\n");
    enter(state, &["put a 1"]);
    let step = state.run.step();
    enter(state, &["put a 2", "lease list"]);
    state.apply(UiAction::Seek(step));
    assert_eq!(shown(state), ["etcdctl put a 1", "OK"]);
    enter(state, &["get a"]);
    assert_eq!(shown(state), ["etcdctl put a 1", "OK", "etcdctl get a", "a", "1"]);
    state.apply(UiAction::NextBranch);
    assert_eq!(shown(state)[2..], ["etcdctl put a 2", "OK", "lease list", "found 0 leases"]);
}

#[test]
fn a_lagging_watch_can_resume_on_the_leader() {
    let state = &mut lab("cluster etcd 3\ntimeout A\nsettle\n");
    enter(state, &["watch a --endpoints=B", "put a 1"]);
    state.apply(UiAction::Statement("partition B | A C".to_string()));
    enter(state, &["put a 2"]);
    assert_eq!(suggestions(state)[0], "watch a --rev=3 --endpoints=A");
    commands::apply(state, ConsoleCommand::Run(suggestions(state).remove(0)));
    assert_eq!(shown(state).last().unwrap(), "PUT a 2");
    assert!(!suggestions(state)[0].starts_with("watch"));
}

#[test]
fn kubectl_scales_a_deployment_and_fails_without_a_quorum() {
    let state = &mut lab("cluster etcd 3\nkubernetes nodes=2\ntimeout A\nrun 110ms\n");
    enter(
        state,
        &[
            "kubectl apply -f web.yaml",
            "kubectl scale deployment web --replicas=3",
            "sleep 1",
            "get pods",
        ],
    );
    let lines = shown(state);
    assert_eq!(
        [&lines[1], &lines[3]],
        ["deployment.apps/web created", "deployment.apps/web scaled"]
    );
    assert_eq!(lines.iter().filter(|it| it.contains("1/1    Running")).count(), 3, "{lines:#?}");
    enter(state, &["crash B", "crash C", "apply -f web.yaml"]);
    assert!(shown(state).last().unwrap().starts_with("Error from server: 500"));
    assert_replays(state);
}

#[test]
fn a_zookeeper_watch_prints_its_event_in_its_own_tab() {
    let state = &mut lab("cluster zookeeper 3\n");
    enter(state, &["create /a", "ls -w /a"]);
    let watcher = commands::terminal(state).unwrap().node.0;
    commands::apply(state, ConsoleCommand::Tab(watcher + 1));
    enter(state, &["create -e -s /a/n-"]);
    assert_eq!(shown(state).last().unwrap(), "Created /a/n-0000000000");
    commands::apply(state, ConsoleCommand::Tab(watcher));
    assert_eq!(shown(state).last().unwrap(), "WatchedEvent type:NodeChildrenChanged path:/a");
    enter(state, &["deleteall /a", "ls /"]);
    assert_eq!(shown(state).last().unwrap(), "[]");
    assert_replays(state);
}

#[test]
fn a_recipe_on_a_new_cluster_runs_until_it_has_the_lock() {
    for (service, line) in [("zookeeper", "recipe lock /l"), ("etcd", "lock /l")] {
        let state = &mut lab(&format!("cluster {service} 5\n"));
        enter(state, &[line]);
        assert_eq!(commands::terminal(state).unwrap().status().unwrap(), "c1: has lock");
    }
}

#[test]
fn every_suggestion_runs() {
    for scenario in
        ["cluster etcd 3\n", "cluster etcd 3\nkubernetes nodes=2\n", "cluster zookeeper 3\n"]
    {
        let state = &mut lab(scenario);
        for round in [0, 1, 0, 0, 1, 0, 2, 2, 1, 0] {
            let all = suggestions(state);
            enter(state, &[&all[round % all.len()]]);
        }
        assert_replays(state);
    }
}

#[test]
fn a_rejected_line_stays_at_the_prompt_and_takes_no_step() {
    let state = &mut lab("cluster etcd 3\n");
    for line in ["ptu a 1", "restart A"] {
        commands::edit(state, line.to_string());
        commands::apply(state, ConsoleCommand::Enter);
        assert_eq!((&*state.console.draft, state.run.step(), &*state.refusal), (line, 0, ""));
        assert!(state.console.rejection.take().is_some());
    }
}

#[test]
fn history_has_the_scenarios_commands_and_keeps_the_draft() {
    let state = &mut lab("cluster etcd 3\nrequest put a 1\n");
    enter(state, &["get a", "help"]);
    commands::edit(state, "de".to_string());
    let mut recalled = Vec::new();
    for is_back in [true, true, true, true, false, false, false] {
        commands::recall(state, is_back);
        recalled.push(state.console.draft.clone());
    }
    assert_eq!(
        recalled,
        ["help", "get a", "etcdctl put a 1", "etcdctl put a 1", "get a", "help", "de"]
    );
}

#[test]
fn tab_completes_only_while_it_adds_text() {
    let state = &mut lab("cluster etcd 3\n");
    assert!(!commands::complete(state));
    commands::edit(state, "lea".to_string());
    assert!(commands::complete(state));
    assert!(!commands::complete(state));
    assert_eq!(state.console.draft, "lease ");
}

#[test]
fn another_scenario_brings_its_own_history() {
    let state = &mut lab("cluster etcd 3\nrun 1s\n");
    enter(state, &["put x 1"]);
    state.replace(open_scenario("cluster etcd 3\nrun 1s\nrequest put y 2\n").unwrap().session);
    commands::recall(state, true);
    assert!(state.console.draft.ends_with("put y 2"), "{}", state.console.draft);
}

#[test]
fn choosing_a_server_keeps_the_line_at_the_prompt() {
    let state = &mut lab("cluster etcd 3\nrun 1s\n");
    commands::edit(state, "put x".into());
    for (node, name) in [(1, "B"), (2, "C")] {
        state.open_console(Some(node));
        commands::update(state);
        assert_eq!(state.console.draft, format!("etcdctl --endpoints={name} put x"));
    }
}
