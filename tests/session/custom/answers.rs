//! What the simulator does with the answers of a learner's code: faults, invariants, and the description of a step.

use quorarium_core::catalog::own_node::{NodeCode, RUNS_WITHOUT_ERROR, Ran};
use quorarium_core::tools::exercise::failed::Failed;
use quorarium_core::tools::exercise::script::{Ending, play};

const RAFT: &str = include_str!("../../../content/exercises/raft.js");

/// A node that runs `body`, which is on line 2, when it receives a request.
fn node(body: &str) -> String {
    format!(
        "function onRequest(node, command) {{\n{body}\n}}\nconst messages = ['Ping'], timers = ['tick'];\n\
         function start(node) {{ node.state = {{}}; }}\nfunction onTimer() {{}}\n\
         function onMessage(node) {{ for (const peer of node.peers) node.send(peer, {{type: 'Ping'}}); }}\n"
    )
}

fn violation(source: &str, scenario: &str) -> Failed {
    match play(scenario, &NodeCode::compile(source).unwrap()).unwrap().ending {
        Ending::Violated(failed) => failed,
        other => panic!("no violation in {source}: {:?}", other.failed()),
    }
}

#[test]
fn an_invalid_call_stops_the_node_and_says_what_is_allowed() {
    for (body, line, expected) in [
        ("node.send('Z', {type: 'Ping'})", 2, r#""Z" is not a peer of A; node.peers is [B, C]."#),
        ("node.send(node.id, {type: 'Ping'})", 2, r#""A" is not a peer of A"#),
        (
            "node.send('B', {type: 'Pong'})",
            2,
            r#""Pong" is not a message type; `messages` declares Ping."#,
        ),
        ("node.setTimer('tock', 5)", 2, r#""tock" is not a timer; `timers` declares tick."#),
        ("node.cancelTimer('tock')", 2, r#""tock" is not a timer"#),
        ("node.setTimer('tick', 0.5)", 2, "A timer lasts at least 1 ms"),
        ("node.setTimer('tick', -3)", 2, "A timer lasts at least 1 ms"),
        ("node.setTimer('tick', 9, 3)", 2, "maximum, 3ms, is below its minimum, 9ms"),
        ("node.apply('x=1')", 2, r#"is "x=1", which is not a command"#),
        ("node.redirect(command, 'Z')", 2, r#""Z" is not a peer of A"#),
        ("for (let i = 0; i < 1001; i++) node.send('B', {type: 'Ping'})", 2, "1,000 effects"),
        ("node.state.big = 'x'.repeat(70000)", 1, "64 KB"),
        ("for (let i = 0; i < 40; i++) node.state.deep = [node.state.deep ?? 0]", 2, "32 levels"),
        ("node.send('B', {type: 'Ping'})", 7, "1,000 messages"),
    ] {
        let failed = violation(&node(body), "cluster custom 3\nrequest x=1 to A\nrun 100ms");
        assert_eq!(failed.property, RUNS_WITHOUT_ERROR, "{body}");
        assert!(failed.sentence.contains(expected), "{body}: {}", failed.sentence);
        assert_eq!(failed.line, Some(line), "{body}");
    }
}

#[test]
fn a_long_log_reaches_the_state_the_disk_and_a_message_whole() {
    let source = node(
        "const log = (node.state.log ??= []);
         if (log.length > 0) log[log.length - 1] *= command.includes('grow') ? 100 : 1;
         while (log.push(1000 + log.length) % 50);
         node.state = { copy: { log }, log, last: log.length, big: command.includes('big') ? 'x'.repeat(64000) : '' };
         node.save({ log });
         node.send('B', { type: 'Ping', log });",
    )
    .replace("function onMessage(node) {", "function onMessage(node, _, it) { return node.state = it;");
    let requests = "request x=1 to A\nrequest x=2 to A\nrequest x=grow to A\nrequest x=3 to A";
    let scenario = format!("cluster custom 2\nset order fifo\n{requests}\nsettle");
    let session = play(&scenario, &NodeCode::compile(&source).unwrap()).unwrap().session;
    let (world, numbers) = (session.world(), 1000..1200);
    let log = Vec::from_iter(numbers.map(|it| if it == 1099 { it * 100 } else { it }.to_string()));
    for (node, name) in [("A", "log"), ("A", "copy"), ("A", "saved"), ("B", "log")] {
        let value = world.variable(world.cluster().node(node).unwrap(), name).unwrap().to_string();
        let found = value.split(|it: char| !it.is_ascii_digit()).filter(|it| !it.is_empty());
        assert_eq!(Vec::from_iter(found), log, "{node}.{name}");
    }
    let failed = violation(&source, &format!("{scenario}\nrequest x=big to A"));
    assert!(failed.sentence.contains("64 KB"), "{}", failed.sentence);
}

#[test]
fn a_faulty_step_has_no_effects() {
    let source =
        node("node.send('B', {type: 'Ping'}); node.state.seen = 1; node.send('Z', {type: 'Ping'})");
    let code = NodeCode::compile(&source).unwrap();
    let session = play("cluster custom 3\nrequest x=1 to A", &code).unwrap().session;
    assert_eq!(session.sent(), 0);
    let a = session.world().cluster().node("A").unwrap();
    assert_eq!(session.world().variable(a, "seen"), None);
}

#[test]
fn a_raft_must_have_the_variables_of_figure_2() {
    for (old, new, expected) in [
        ("commitIndex: 0, ", "", "state.commitIndex is missing"),
        ("role: \"follower\", c", "role: \"Follower\", c", r#"state.role must be "follower""#),
        ("votedFor: null,", "votedFor: -1,", "state.votedFor must be a node's name or null"),
        ("log: [],", "log: [{term: 0, command: null}],", "state.log[0] has term 0"),
        ("log: [],", "log: [{term: 1, cmd: null}],", "state.log[0] must be {term, command}"),
    ] {
        assert!(RAFT.contains(old), "{old}");
        let failed = violation(&RAFT.replacen(old, new, 1), "cluster custom-raft 3");
        assert!(failed.sentence.contains(expected), "{}", failed.sentence);
    }
    let code = NodeCode::compile(&RAFT.replace(r#", "heartbeat"]"#, "]")).unwrap();
    assert!(code.protocol("custom-raft").unwrap_err().message.contains(r#"lacks "heartbeat""#));
}

#[test]
fn nodes_must_apply_the_same_commands_and_only_those_of_clients() {
    let both = "cluster custom 2\nrequest x=1 as c1 to A\nrequest x=2 as c2 to B";
    let failed = violation(&node("node.apply(command, {answer: true})"), both);
    assert_eq!(
        failed.sentence,
        "B applies x←2 as write number 1, but A applied x←1 at that position."
    );
    let failed = violation(&node("node.apply(command.replace('1', '7'))"), both);
    assert_eq!(failed.sentence, "A applies x←7, which no client has sent.");
}

#[test]
fn equal_writes_of_different_clients_are_told_apart() {
    let both = "cluster custom 2\nrequest x=1 as c1 to A\nrequest x=1 as c2 to B";
    let sentence = violation(&node("node.apply(command);"), both).sentence;
    assert!(sentence.contains("x←1 (c2's request 1) as write number 1"), "{sentence}");
}

#[test]
fn a_stale_read_violates_linearizability() {
    let scenario = "cluster custom 2\nrequest x=1 as c1 to A\nrequest get x as c2 to B";
    let failed = violation(&node("node.apply(command, {answer: true})"), scenario);
    assert_eq!(failed.property, "Linearizability");
}

#[test]
fn disks_are_checked_only_on_request() {
    let forgetful = RAFT.replace("node.save({ currentTerm, votedFor, log });", "");
    let run = "timeout A\nrun 10ms\nrequest x=1 to A\nrun 10ms\nexpect A.commitIndex = 1";
    let code = NodeCode::compile(&forgetful).unwrap();
    assert_eq!(
        play(&format!("cluster custom-raft 3\n{run}"), &code).unwrap().ending.failed(),
        None
    );
    let failed =
        violation(&forgetful, &format!("cluster custom-raft 3\nset check-disks on\n{run}"));
    assert_eq!(failed.property, "Match Is Durable");
}

#[test]
fn a_reply_waits_for_the_disk() {
    let code = NodeCode::compile(&node("node.save(command); node.apply(command, {answer: true})"))
        .unwrap();
    let scenario = "cluster custom 2\nset disk 5ms\nrequest x=1 as c1 to A\nexpect c1.heard = none\nrun 6ms\nexpect c1.heard = done";
    assert_eq!(play(scenario, &code).unwrap().ending.failed(), None);
}

#[test]
fn a_step_is_told_with_the_lines_that_ran() {
    let scenario = "cluster custom-raft 3\nnetwork manual\ntimeout A\ndeliver A->B\ndeliver B->A";
    let session = play(scenario, &NodeCode::compile(RAFT).unwrap()).unwrap().session;
    let lines = session.tell(1, 3);
    let says: Vec<&str> = lines.iter().map(|line| line.brief().0).collect();
    assert_eq!(
        says,
        [
            "A times out and starts an election for term 1.",
            "B receives A's RequestVote (term 1) and votes for A in term 1.",
            "A receives B's RequestVoteReply (term 1) and becomes leader."
        ]
    );
    assert!(lines[1].why.contains("currentTerm = 1, votedFor = A"), "{}", lines[1].why);
    let source_of = |line: u32| RAFT.lines().nth(line as usize - 1).unwrap();
    let ran = Ran::of(&lines[1].event.citations);
    assert!(source_of(ran.handler.unwrap().0).starts_with("function onMessage"));
    let send = ran.calls.iter().find(|call| call.sent.is_some()).unwrap();
    assert_eq!(send.sent, Some(("A".to_string(), "RequestVoteReply".to_string())));
    assert!(source_of(send.lines[0]).contains(r#"type: "RequestVoteReply""#));
}
