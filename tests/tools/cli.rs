//! The command line `run` and `render`: exit codes and what they print.

use crate::support::program::{self, file};

fn run(arguments: &[&str]) -> (Option<i32>, String, String) {
    quorarium("run", arguments)
}

fn render(arguments: &[&str]) -> (Option<i32>, String, String) {
    quorarium("render", arguments)
}

fn quorarium(command: &str, arguments: &[&str]) -> (Option<i32>, String, String) {
    program::quorarium(&[&[command], arguments].concat())
}

#[test]
fn the_exit_code_is_the_highest_of_all_files() {
    let good = file("good.scenario", "cluster register 2\nexpect safe\n");
    let unmet = file("unmet.scenario", "cluster register 2\nexpect A.counter = 1\n");
    let wrong = file("wrong.scenario", "cluster register 2\ncrsh A\n");
    assert_eq!(run(&[&good]).0, Some(0));
    let (code, _, complaint) = run(&[&unmet, &good]);
    assert_eq!(code, Some(1));
    assert!(complaint.starts_with(&format!("{unmet}:2: expected A.counter = 1; A.counter is 0\n")));
    let (code, _, complaint) = run(&[&unmet, &wrong]);
    assert_eq!(code, Some(2));
    assert!(complaint.contains(&format!("{wrong}:2:1: unknown statement")), "{complaint}");
    assert_eq!(run(&["no such file"]).0, Some(2));
    assert_eq!(run(&[]).0, Some(2));
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_scenario_without_an_end_is_stopped() {
    let watched = "never time > 999999s\n".repeat(1_000);
    let long = file("long.scenario", format!("cluster raft 3\n{watched}run 1000000s\n"));
    let (code, _, complaint) = run(&[&long]);
    assert_eq!(code, Some(1));
    assert!(complaint.starts_with(&format!("{long}:1002: stopped at ")), "{complaint}");
}

#[test]
fn json_is_one_object_a_step_and_a_last_one() {
    let text = "cluster register A B\nnetwork manual\nrequest x=1 to A\nbranch \"b\" at 0\nrequest y=2 to B\nsettle\n";
    let (code, printed, _) = run(&["--json", &file("json.scenario", text)]);
    assert_eq!(code, Some(0));
    let lines: Vec<serde_json::Value> =
        printed.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let keys = [
        "step", "time_us", "event", "from", "to", "kind", "message", "cited", "text", "says",
        "why", "section",
    ];
    let steps: Vec<u64> = lines.iter().filter_map(|line| line["step"].as_u64()).collect();
    // The last one is the state after the last step.
    assert_eq!(steps, [1, 1, 2, 2]);
    for line in &lines[..3] {
        assert_eq!(line.as_object().unwrap().keys().collect::<Vec<_>>(), keys);
    }
    assert_eq!(lines[2]["from"], "B");
    assert_eq!(lines[2]["cited"], serde_json::json!(["register.newest-wins"]));
    assert_eq!(lines[3]["final"], true);
    assert_eq!(lines[3]["nodes"]["A"]["state"], serde_json::json!({ "y": 2 }));
    assert_eq!((&lines[3]["safe"], &lines[3]["violated"]), (&true.into(), &().into()));
}

#[test]
fn a_still_is_a_picture_that_needs_no_style_sheet() {
    let (code, svg, complaint) = render(&["content/scenarios/raft/figure-7.scenario"]);
    assert_eq!((code, &complaint[..]), (Some(0), ""));
    assert!(svg.starts_with("<svg ") && svg.ends_with("</svg>\n"));
    assert_eq!(svg.matches("<svg").count(), 1);
    assert!(svg.contains("Figure 7: six ways a follower's log can differ"));
    assert!(svg.contains("class=\"paper\"") && svg.contains(" fill=\"#FFFFFF\""));
    assert!(!svg.contains("<style"));
}

#[test]
fn a_still_has_the_colours_and_the_width_that_were_asked_for() {
    let figure = "content/scenarios/raft/figure-7.scenario";
    let (_, auto, _) = render(&[figure, "--theme", "auto", "--width", "750"]);
    assert!(
        auto.contains(
            "@media screen and (prefers-color-scheme:dark){.dark-fill-0E121A{fill:#0E121A}"
        )
    );
    assert!(auto.contains(" width=\"750\""));
    let (_, dark, _) = render(&[figure, "--theme", "dark"]);
    assert!(dark.contains(" fill=\"#0E121A\"") && !dark.contains("@media"));
    assert_eq!(render(&[figure, "--width", "20"]).0, Some(2));
}

#[test]
fn a_diagram_too_long_for_mermaid_is_printed_with_a_warning() {
    let long = file("long-diagram.scenario", "cluster raft 5\nrun 10s\n");
    let (code, diagram, warning) = render(&[&long, "--format", "mermaid"]);
    assert!(code == Some(0) && diagram.len() > 50_000);
    let from =
        warning.split_once("Use --from ").and_then(|it| it.1.split_once(',')).expect(&warning).0;
    assert_eq!(render(&[&long, "--format", "mermaid", "--from", from]).2, "");
}

#[test]
fn a_sequence_diagram_has_a_first_step_and_other_forms_have_none() {
    let figure = "content/scenarios/raft/figure-8.scenario";
    let mermaid = ["--format", "mermaid", "--at", "9"];
    let (code, printed, _) = render(&[&[figure][..], &mermaid, &["--from", "6"]].concat());
    assert_eq!(code, Some(0));
    assert!(printed.starts_with("sequenceDiagram\n"), "{printed}");
    assert!(printed.contains("S2-->>S1: RequestVoteReply granted"), "{printed}");
    assert!(!printed.contains("S1->>S2: RequestVote "), "{printed}");
    let (code, _, complaint) = render(&[&[figure][..], &mermaid, &["--from", "10"]].concat());
    assert_eq!(
        (code, &*complaint),
        (Some(2), &*format!("{figure}: --from 10 is after the last step shown, step 9\n"))
    );
    let (code, _, complaint) = render(&[figure, "--from", "3"]);
    assert_eq!(code, Some(2));
    assert_eq!(complaint, "--from applies only to --format mermaid\n");
}

#[test]
fn the_space_time_diagram_is_rendered_by_rounds_or_by_time() {
    let request = file("one-request.scenario", "cluster pbft 4\nseed 39\nrequest x=1\nrun 20ms\n");
    let column = ">A gives it number 1<";
    let (code, rounds, _) = render(&[&request, "--space-time", "rounds"]);
    assert!(code == Some(0) && rounds.contains(column) && rounds.contains(">PrePrepare<"));
    let (code, time, _) = render(&[&request, "--space-time", "time"]);
    assert!(code == Some(0) && time.contains(">time (ms)<") && !time.contains(column));

    for wrong in [
        &[&*request, "--space-time", "rounds", "--format", "text"][..],
        &[&request, "--space-time", "rounds", "--history"],
        &[&request, "--space-time", "sideways"],
        &["compare/one-command", "--space-time", "rounds"],
    ] {
        assert_eq!(render(wrong).0, Some(2), "{wrong:?}");
    }
}

#[test]
fn a_still_in_text_tells_the_nodes_the_messages_and_the_step() {
    let text = "title Two writes\ncluster register A B\nnetwork manual\nrequest x=1 to A\nrequest y=2 to A\n";
    let file = file("still.scenario", text);
    let (code, printed, _) = render(&[&file, "--format", "text", "--at", "1"]);
    assert_eq!(code, Some(0));
    assert!(printed.starts_with("Two writes\nStep 1 of 2, at 0ms\n\nA  "), "{printed}");
    assert!(printed.contains("\nIn flight:\n  #1 A->B Write "), "{printed}");
    assert!(!printed.contains("#2 "), "{printed}");
    assert!(printed.contains("x=1"), "{printed}");
    let (code, _, complaint) = render(&[&file, "--at", "3"]);
    assert_eq!(code, Some(2));
    assert_eq!(complaint, format!("{file}: there is no step 3: the run ends at step 2\n"));
}

#[test]
fn a_scenario_that_fails_has_no_still() {
    let unmet = file("no-still.scenario", "cluster register 2\nexpect A.counter = 1\n");
    let (code, printed, complaint) = render(&[&unmet]);
    assert_eq!((code, &printed[..]), (Some(1), ""));
    assert!(complaint.starts_with(&format!("{unmet}:2: expected A.counter = 1; A.counter is 0\n")));
    assert_eq!(render(&["no such file"]).0, Some(2));
    assert_eq!(render(&[&unmet, "--format", "pdf"]).0, Some(2));
}

#[test]
fn a_comparison_prints_when_its_command_is_safe_and_what_commands_cost() {
    let (code, printed, complaint) =
        quorarium("compare", &["content/scenarios/compare/half-finished-write.scenario"]);
    assert_eq!((code, &complaint[..]), (Some(0), ""));
    assert!(printed.starts_with("When is z←3 committed?\n"), "{printed}");
    assert!(printed.contains("Multi-Paxos: z←3 is committed at "), "{printed}");
    let wrong = file("wrong-comparison.scenario", "compare raft 3\ncompare raft 3\ncrash D\n");
    let (code, printed, complaint) = quorarium("compare", &[&wrong]);
    assert_eq!((code, &printed[..]), (Some(2), ""));
    assert_eq!(
        complaint,
        format!(
            "{wrong}:3:7: Raft: unknown node \"D\": expected one of A, B, C\n  3 | crash D\n    |       ^\n"
        )
    );
    let (code, _, complaint) = run(&["content/scenarios/compare/one-command.scenario"]);
    assert_eq!(code, Some(2));
    assert!(complaint.contains("this is a comparison"), "{complaint}");
}

#[test]
fn a_swarm_says_what_was_the_same_in_every_run_and_refuses_what_there_is_not() {
    let short = ["raft", "--seeds", "2", "--events", "50"];
    let swarm = |set: &[&str]| quorarium("swarm", &[&short[..], set].concat());
    let (code, printed, complaint) = swarm(&["--set", "heartbeat-entries=off", "--set", "loss=5%"]);
    assert_eq!((code, &complaint[..]), (Some(0), ""));
    assert!(printed.starts_with("raft, heartbeat-entries off, loss 5%: 2 seeds, "), "{printed}");
    let (code, printed, complaint) = swarm(&["--set", "colour=red"]);
    assert_eq!((code, &printed[..]), (Some(2), ""));
    assert_eq!(complaint, "unknown option \"colour\"\n");
    let (code, _, complaint) = swarm(&["--set", "loss"]);
    assert_eq!(code, Some(2));
    assert!(complaint.contains("expected OPTION=VALUE, such as loss=5%"), "{complaint}");
}

#[test]
fn an_experiment_is_printed_as_csv_json_or_one_run() {
    let text = "cluster raft 3\nset latency 0.5ms\nvary disk 0ms..1ms by 1ms\nmeasure latency\n";
    let good = file("disk.scenario", format!("{text}curve 2*disk + rtt"));
    let csv = "series,disk (ms),seed,latency (ms),curve (ms)\n,0,,1,1\n,1,,3,3\n";
    assert_eq!(quorarium("measure", &[&good]), (Some(0), csv.to_string(), String::new()));
    assert!(
        quorarium("measure", &[&good, "--json"])
            .1
            .contains(r#""value":"1ms","seed":null,"measured":3.0"#)
    );
    let second = quorarium("measure", &[&good, "--run", "2"]).1 + "expect latency = 3ms";
    assert_eq!(run(&[&file("second.scenario", &second)]).0, Some(0));
    assert!(run(&[&good]).2.contains("run it with `quorarium measure`"));
    for (line, code, said) in [
        ("curve q", 2, ":5:7: unknown name"),
        ("series alone down=2", 1, "produced no measurement"),
    ] {
        let (ended, _, complaint) =
            quorarium("measure", &[&file("bad.scenario", format!("{text}{line}"))]);
        assert!(ended == Some(code) && complaint.contains(said), "{complaint}");
    }
}

#[test]
fn explore_says_what_it_has_exhausted_and_what_not() {
    let whole = file("explore.scenario", "cluster raft 3\n");
    let bounds = ["--timeouts", "1", "--requests", "1", "--heartbeats", "0"];
    let (code, said, _) = quorarium("explore", &[&[&*whole], &bounds[..]].concat());
    assert_eq!(code, Some(0));
    assert!(
        said.contains("1 timeout, 1 request, no heartbeat, no crash")
            && said.contains("182 unique states"),
        "{said}"
    );
    for limit in [["--depth", "4"], ["--states", "500"], ["--memory", "1"]] {
        let (code, said, _) = quorarium("explore", &[&whole, limit[0], limit[1]]);
        assert!(
            code == Some(3)
                && said.contains(&format!(
                    "no violation found so far: reached the {} limit",
                    limit[0]
                )),
            "{said}"
        );
    }
    let service = file("explore-service.scenario", "cluster etcd 3\n");
    for wrong in [
        &[&*whole, "--invariant", "Agreement"][..],
        &[&whole, "--coarse", "--syncs"],
        &[&service],
        &["no such file"],
    ] {
        let (code, _, complaint) = quorarium("explore", wrong);
        assert!(code == Some(2) && !complaint.is_empty(), "{wrong:?}");
    }
}

#[test]
fn explore_claims_no_more_than_it_has_tried() {
    let safety = "--invariant,Election Safety,--timeouts,2,--requests,0,--heartbeats,0";
    let (voted, unsynced) = ("rule off raft.refuse-voted", "rule off raft.sync-before-reply");
    for (set_up, options, code, says) in [
        // One disk of its own neither hides the syncs of the others, nor has any that were not asked for.
        (
            format!("3\nset disk C 5ms\n{unsynced}\ncrash C"),
            "--syncs,--timeouts,1,--requests,0,--heartbeats,0",
            1,
            "set disk 1ms",
        ),
        (
            format!("3\nset disk B 5ms\n{unsynced}"),
            &format!("{safety},--crashes,1"),
            0,
            "disk writes finish instantly",
        ),
        // A server whose timer is overdue no longer holds to its leader.
        (format!("3\nset reads lease\ntimers manual\nrun 1s\n{voted}"), safety, 1, "after 6 steps"),
        (format!("3\n{voted}\npause A\npause B"), safety, 0, "paused nodes stay paused"),
        (
            "3\nset order fifo\nrule off raft.commit-never-falls".into(),
            "--timeouts,1,--requests,0,--heartbeats,2",
            0,
            "links never lose messages",
        ),
        ("3".into(), &format!("{safety},--coarse"), 3, "but --coarse skips other schedules"),
        ("1".into(), "--heartbeats,0", 3, "up to 150 steps"),
        // A small budget finds what the search without bounds does not reach.
        (
            format!("3\n{voted}"),
            "--invariant,Election Safety,--states,200",
            1,
            "there is no counterexample of up to",
        ),
    ] {
        let path = file("claims.scenario", format!("cluster raft {set_up}\n"));
        let words: Vec<&str> = [&*path].into_iter().chain(options.split(',')).collect();
        let (ended, said, _) = quorarium("explore", &words);
        assert!(ended == Some(code) && said.contains(says), "{set_up}: {said}");
    }
}

#[test]
fn explore_goes_on_from_the_end_of_a_scenario_and_writes_one_that_replays() {
    let begun = file(
        "begun.scenario",
        "cluster raft 3\nrule off raft.refuse-voted\nset disk 1ms\ntimeout A\n",
    );
    let out = file("explored.scenario", "");
    let (code, said, _) =
        quorarium("explore", &[&begun, "--invariant", "Election Safety", "--out", &out]);
    assert!(
        code == Some(1) && said.contains("Election Safety was violated after 5 steps"),
        "{said}"
    );
    assert_eq!(run(&[&out]).0, Some(0));
    assert_eq!(quorarium("explore", &[&out]).0, Some(2));
}
