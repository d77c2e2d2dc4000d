//! The words that the papers and the lab use for protocols, nodes, messages, sizes and options.

use super::{all_end_with, warnings_of};
use crate::support::program::quorarium;
use quorarium_core::catalog::{self, about, words};
use quorarium_core::scenario::parse::parse;
use quorarium_core::session::opening::open::open_scenario;

fn lines(text: &str) -> String {
    text.replace("; ", "\n") + "\n"
}

/// Checks that two scenarios pass without a warning, and are exported as the same text.
#[track_caller]
fn assert_same(typed: &str, standard: &str) {
    let exported = |text: &str| {
        let text = lines(text);
        assert_eq!(warnings_of(&text), "", "{text}");
        open_scenario(&text).unwrap().session.to_scenario()
    };
    assert_eq!(exported(typed), exported(standard), "{typed}");
}

#[track_caller]
fn assert_rejected(cases: &[(&str, &str)]) {
    all_end_with(2, &Vec::from_iter(cases.iter().map(|(text, says)| (lines(text), *says))));
}

#[test]
fn a_first_two_phase_commit_runs_as_it_is_typed() {
    let rest = "run until count(status = prepared) = 3";
    let end = "run 2s; expect count(blocked) = 3";
    assert_same(
        &format!("cluster 2pc 3; propose coordinator commit; {rest}; crash coordinator; {end}"),
        &format!("cluster two-phase-commit 3; propose C1 commit; {rest}; crash C1; {end}"),
    );
}

#[test]
fn a_first_equivocation_runs_as_it_is_typed() {
    assert_same(
        "cluster pbft f=1; network manual; byzantine primary; request x=1; deliver c1->primary REQUEST; \
         change primary->B PRE-PREPARE sequence=2; deliver primary->B primary->C PRE-PREPARE; \
         delay primary->D pre-prepare by 5ms; drop *->* view-change all; expect delivered.PRE-PREPARE = 2",
        "cluster pbft 4; network manual; byzantine A; request x=1; deliver c1->A Request; \
         change A->B PrePrepare sequence=2; deliver A->B A->C PrePrepare; \
         delay A->D PrePrepare by 5ms; drop *->* ViewChange all; expect delivered.PrePrepare = 2",
    );
}

#[test]
fn every_declared_word_means_what_it_says() {
    for entry in catalog::entries() {
        let name = entry.name;
        let protocol = entry.protocol().unwrap();
        let declared = about::words().of(name).unwrap();
        let cluster = format!("cluster {name} 4");

        let joined = name.replace('-', "");
        for alias in declared.aliases.iter().copied().chain([&*joined]) {
            assert_same(&format!("cluster {} 4", alias.to_uppercase()), &cluster);
        }

        let borrowed = declared.built_on.iter().map(|it| about::words().of(it).unwrap());
        for (other, kind) in borrowed.chain([declared]).flat_map(|it| it.messages) {
            assert!(protocol.messages().contains(kind), "{name} has no {kind}");
            let condition = format!("sent[{other}] = sent.{kind}");
            assert_same(&format!("{cluster}; drop *->* {other} all; expect {condition}"), &cluster);
        }

        for (other, option) in declared.options {
            assert_same(
                &format!("{cluster}; set {other} 4"),
                &format!("{cluster}; set {option} 4"),
            );
        }

        for role in declared.members {
            assert!(protocol.profile().member_roles.iter().any(|it| it.name == *role), "{role}");
        }
    }
}

#[test]
fn other_words_work_wherever_the_standard_ones_do() {
    for (typed, standard) in [
        ("cluster zab 3; set machine zk", "cluster zab 3; set machine zookeeper"),
        ("cluster raft f=2", "cluster raft 5"),
        ("cluster pbft F = 2", "cluster pbft 7"),
        ("cluster basic-paxos f=2; crash learner", "cluster paxos 5; crash L1"),
        ("cluster 2pc 2; set disk coordinator 5ms", "cluster two-phase-commit 2; set disk C1 5ms"),
        ("cluster 2pc 2; cut coordinator-P1", "cluster two-phase-commit 2; cut C1-P1"),
        (
            "cluster abd 3; set R 3; set W=1",
            "cluster quorum-register 3; set read-quorum 3; set write-quorum 1",
        ),
        (
            "cluster 2pc-raft f=1; run until coordinator != none; crash coordinator",
            "cluster two-phase-commit-raft 3; run until leader != none; crash leader",
        ),
        (
            "cluster zk f=1; run until primary != none; isolate primary",
            "cluster zookeeper 3; run until leader != none; isolate leader",
        ),
        (
            "cluster raft 3; timeout A; deliver A->B request-vote",
            "cluster raft 3; timeout A; deliver A->B RequestVote",
        ),
    ] {
        assert_same(typed, standard);
    }

    let printed = |text| parse(&lines(text)).unwrap().to_string();
    assert_eq!(
        printed("compare multipaxos f=1; compare zab 3 with machine=zk; in multi_paxos crash A"),
        printed(
            "compare multi-paxos 3; compare zab 3 with machine=zookeeper; in multi-paxos crash A"
        )
    );
}

#[test]
fn a_role_in_a_condition_is_a_node_unless_it_is_a_value_or_a_variable() {
    let pbft = "cluster pbft 4; request x=1; run 100ms";
    for text in [
        format!("{pbft}; expect primary = A and primary.view = A.view and B.primary = primary"),
        format!("{pbft}; expect A.role = primary and count(role = primary) = 1"),
        format!("{pbft}; expect count(primary = A) = 4"),
        format!("{pbft}; crash A; request x=2 to B; run until primary = B; expect primary.up"),
        "cluster pbft 4; request x=primary; run 100ms; expect A.state.x = primary".to_string(),
        "cluster 2pc 3; propose C1 commit; run until coordinator.decision = commit".to_string(),
    ] {
        assert_eq!(warnings_of(&lines(&text)), "", "{text}");
    }
    all_end_with(
        1,
        &[(lines("cluster 2pc 3; always coordinator.up; crash C1"), "`always C1.up` was violated")],
    );
}

#[test]
fn a_link_that_is_spelled_like_a_message_stays_a_link() {
    let elected = "cluster raft old new X; network manual; timers manual; timeout old; deliver all; deliver all";
    assert_same(
        &format!("{elected}; deliver old-X new-leader"),
        &format!("{elected}; deliver old-X; deliver new-old"),
    );

    let campaign = "cluster raft S1 S2 A; network manual; timeout S1";
    assert_same(
        &format!("{campaign}; deliver 1-2 1-A"),
        &format!("{campaign}; deliver S1-S2; deliver S1-A"),
    );
}

#[test]
fn a_role_names_a_node_in_a_starting_state() {
    let text = "cluster paxos proposers=1 acceptors=3; given proposer n=4; expect P1.n = 4";
    assert_eq!(warnings_of(&lines(text)), "");
}

#[test]
fn a_nodes_own_name_wins() {
    for text in [
        "cluster pbft A B C primary; crash primary; expect A.up and not primary.up",
        "cluster raft 3; timeout A; settle; add primary; expect primary.role = learner",
        "cluster raft pre vote C; network manual; timeout pre; drop pre->C pre-vote; expect lost = 2",
    ] {
        assert_eq!(warnings_of(&lines(text)), "", "{text}");
    }
}

#[test]
fn errors_say_what_to_write_and_suggest_no_unsafe_cluster() {
    assert_rejected(&[
        ("cluster pbft replicas=4", "write `cluster pbft 4` or `cluster pbft A B C D`"),
        ("cluster pbft f=3", "f must be a whole number up to 2, because pbft needs 3f + 1 nodes"),
        ("cluster 2pc f=1", "f does not determine the size of two-phase-commit"),
        ("cluster paxos f=1 proposers=2", "write either f or the nodes"),
        ("cluster pbtf f=1", "did you mean \"pbft\"?"),
        ("cluster pbft 4; cut c1-A", "that is a client, and the nodes are A, B, C, D"),
        ("cluster pbft 4; crash S1", "write `S1 S2 S3 S4` after the protocol"),
        ("cluster pbft 4; set disk primary 1ms", "there is no primary during the setup"),
        ("cluster pbft 4; set f 2", "the size belongs in the `cluster` line"),
        ("cluster 2pc 3; crash participant", "write one of P1, P2, P3"),
        ("cluster 2pc 3; crash c1", "did you mean \"C1\"?"),
        ("cluster 2pc 3; commit", "in two-phase-commit, write `propose coordinator commit`"),
        ("cluster 2pc 3; abort", "`propose P1 abort`"),
        (
            "cluster raft 3; set R 3",
            "it stands for read-quorum, which is an option of quorum-register",
        ),
        ("cluster raft 3; crash coordinator", "unknown node \"coordinator\""),
        ("cluster raft 3; timeout A; settle; add coordinator", "is not a valid name"),
        ("cluster raft 3; drop A->B PRE-PREPARE", "unknown message \"PRE-PREPARE\""),
    ]);
    all_end_with(1, &[(lines("cluster 2pc 2; crash leader"), "write one of C1, P1, P2")]);
}

#[test]
fn the_statements_in_hints_can_be_followed() {
    for text in [
        "cluster 2pc 3; propose coordinator abort; run 1s; expect coordinator.decision = abort",
        "cluster 2pc 3; propose P1 abort; propose coordinator commit; run 1s; expect C1.decision = abort",
        "cluster pbft 4; request x=1; drop c1->* all; expect lost = 1",
        "cluster pbft 4; crash primary; request x=1 to B; run 1s; expect primary = B",
    ] {
        assert_eq!(warnings_of(&lines(text)), "", "{text}");
    }
}

#[test]
fn the_command_line_takes_other_names() {
    assert_eq!(words::protocol("multiraft"), "multi-raft");
    let name = quorarium_core::scenario::presets::of("two-phase-commit").next().unwrap().name;
    let built_in = format!("2pc/{name}");
    for arguments in [
        &["swarm", "abd", "--seeds=1", "--events=50", "--nodes=3", "--set", "R=3"][..],
        &["swarm", "zab", "--seeds=1", "--events=50", "--set", "machine=zk"],
        &["run", &built_in],
    ] {
        let (code, _, error) = quorarium(arguments);
        assert_eq!(code, Some(0), "{arguments:?}: {error}");
    }
}
