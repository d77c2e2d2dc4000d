//! "No, that is impossible": what gets a proof, and what takes it away.

mod random;
mod states;

use crate::support::exams::{FIGURE_7, FIGURE_7_LOGS, FIVE_SERVERS, FOUR_ACCEPTORS};
use crate::support::scenarios::open;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::tools::can_this_happen::plan::Plan;
use quorarium_core::tools::can_this_happen::proof::{self, Proof};
use quorarium_core::tools::can_this_happen::question::Question;
use quorarium_core::tools::can_this_happen::topics::Topics;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::protocols::{PROTOCOLS, theorems};

const QUIZ: &str = include_str!("../../../content/scenarios/raft/quiz-safe-to-apply.scenario");
const LECTURE: &str = "cluster raft 3\ngiven A log=[5 6 7]\ngiven B log=[5 8]\ngiven C log=[5 8]\n";
const WRITE: &str = "run until leader != none\nrequest x=1\nrun 200ms\n";
const STALE_READ: &str = "not holds(\"Linearizability\")";

fn prove(session: &Session, condition: &str) -> Option<Proof> {
    proof::of(session, &[condition.parse().unwrap()], NodeSet::EMPTY).remove(0)
}

fn assert_attempt_replays(session: &Session, proof: &Proof) {
    let scenario = session.to_scenario();
    let attempt = proof.attempt(session).unwrap_or_else(|| panic!("{}\n{scenario}", proof.reason));

    let end = open(&(scenario + &attempt.schedule.lines.join("\n")));
    assert_eq!(end.fingerprint(), attempt.schedule.fingerprint);
    assert!(attempt.schedule.steps > 0 && end.world().breaches().is_empty());
}

#[test]
fn every_invariant_has_a_proof_and_an_attempt() {
    for protocol in &PROTOCOLS {
        let session = open(&format!("cluster {} {}\n", protocol.name, protocol.lab_size()));
        let each = session.invariants().into_iter().map(|it| format!("not holds(\"{}\")", it.name));
        for condition in each.chain(["not safe".to_string()]) {
            assert_attempt_replays(&session, &prove(&session, &condition).expect(&condition));
        }

        for attempt in theorems(protocol.name).unwrap().invariants.iter().flat_map(|it| it.attempts)
        {
            session.read_goal(attempt.condition).unwrap();
        }
    }
}

#[test]
fn exactly_the_negative_answers_of_the_exams_get_a_proof() {
    let quiz = QUIZ.split("expect").next().unwrap();
    let histories =
        "cluster zab 3\ngiven A lastZxid=1.3\ngiven B lastZxid=1.2\ngiven C lastZxid=1.1\n";
    let slots = "cluster multi-paxos 3\nA: 1.A:x=1 1.A:y=1\nB: 1.A:x=1\nC: promised=1.A\n";
    let first_nine: Vec<usize> = (0..9).collect();

    // Each row ends with the positions of the nodes or entries that get a proof.
    let rows: [(&str, &str, &[usize]); 15] = [
        (quiz, "safe-to-apply", &[0, 1]),
        (FIGURE_7, "next-leader", &[2, 5, 6]),
        (FIGURE_7, "be-lost", &first_nine),
        (FIGURE_7_LOGS, "next-leader", &[2, 5, 6]),
        (FIGURE_7_LOGS, "be-lost", &first_nine),
        (FIGURE_7_LOGS, "be-overwritten:9:6", &[0]),
        (FIGURE_7_LOGS, "be-committed:4:2", &[0]),
        (FIGURE_7_LOGS, "vote-for:b", &[0, 1, 2, 3, 4]),
        (FIGURE_7_LOGS, "ever-leader", &[]),
        (FOUR_ACCEPTORS, "be-chosen-two", &[0]),
        (FIVE_SERVERS, "next-leader", &[0, 1]),
        (LECTURE, "next-leader", &[0]),
        (LECTURE, "be-lost", &[0, 1]),
        (histories, "be-lost", &[0, 1]),
        (slots, "be-overwritten", &[0]),
    ];
    for (scenario, id, expected) in rows {
        let session = open(scenario);
        let topics = Topics::of(session.world());
        let plan = Plan::of(&Question::named(id, &topics).unwrap(), &topics, session.world());

        let proofs: Vec<_> = plan.goals.iter().map(|(_, it)| prove(&session, it)).collect();
        let proved: Vec<usize> = (0..proofs.len()).filter(|it| proofs[*it].is_some()).collect();
        assert_eq!(proved, expected, "{id} after\n{scenario}");
        proofs.iter().flatten().for_each(|it| assert_attempt_replays(&session, it));
    }
}

#[test]
fn the_roll_call_of_figure_7_matches_the_attempt() {
    let session = open(FIGURE_7_LOGS);
    let proof = prove(&session, "nextLeader = b").unwrap();

    let votes: Vec<_> = proof.votes.iter().map(|it| (it.is_granted, &*it.says)).collect();
    assert_eq!(
        votes,
        [
            (false, "L, a, c and d end in a later term than b."),
            (false, "e ties on the term, but has a longer log."),
            (true, "b and f can give only 2 of the 4 votes that it needs."),
        ]
    );

    let attempt = proof.attempt(&session).unwrap();
    assert_eq!(attempt.label, "Watch b try");
    assert!(attempt.says.contains("rejected by L, a, c, d and e"), "{}", attempt.says);
}

#[test]
fn a_rule_decides_only_what_it_covers() {
    let chosen = "cluster paxos 3\npropose P1 tea\nsettle\n";
    let accepted =
        "cluster paxos 3\ngiven A1 accepted=1:X\ngiven A2 accepted=2:Y\ngiven A3 accepted=3:Z\n";
    let vetoed = "cluster two-phase-commit 2\ngiven P2 vote=no\n";
    let committed = "cluster two-phase-commit 2\npropose C1 commit\nsettle\n";
    let compacting = &format!("cluster raft 3\nset snapshot-after 5\n{WRITE}");
    let delivered = &format!("cluster zab 3\n{WRITE}");

    for (scenario, impossible, possible) in [
        (LECTURE, "nextLeader = A or not safe", "nextLeader = A or B.currentTerm = 12"),
        (LECTURE, "not (nextLeader != A or B.up)", "not (nextLeader != A and B.up)"),
        (LECTURE, "B.votedFor = A and nextLeader = none", "B.votedFor = A"),
        (LECTURE, "count(log.terms[2] != 8) >= 2", "count(log.terms[2] != 8) = 0"),
        (chosen, "chosen = jam", "chosen = tea"),
        (chosen, "any.learned = jam", "all.learned = jam"),
        (accepted, "chosen = X", "chosen = Y"),
        (vetoed, "count(status = committed) > 0", "P1.status = prepared"),
        (committed, "any.decision = abort", "P1.status != committed"),
        (compacting, "A.log.terms[2] = 9", "A.log.terms[2] = none"),
        (delivered, "A.history.terms[1] != 1.1", "A.lastCommitted != 1.1"),
    ] {
        let session = open(scenario);
        assert!(prove(&session, impossible).is_some(), "{impossible}");
        assert_eq!(prove(&session, possible), None, "{possible}");
    }
}

#[test]
fn too_few_nodes_decide_nothing_unless_the_others_can_return() {
    for (protocol, condition) in [
        ("raft", "nextLeader != none"),
        ("raft", "any.commitIndex > 0"),
        ("multi-paxos", "A.role = leader"),
        ("zab", "leader = A"),
        ("paxos", "chosen != none"),
    ] {
        let session =
            open(&format!("cluster {protocol} A B C\ncrash B\ncrash C\nisolate B\nisolate C\n"));
        let is_proved = |left: usize| {
            let down = session.world().cluster().nodes().skip(left).collect();
            proof::of(&session, &[condition.parse().unwrap()], down)[0].is_some()
        };
        assert_eq!([1, 2].map(is_proved), [true, false], "{protocol}: {condition}");
    }
}

#[test]
fn a_log_that_is_behind_may_win_while_the_logs_can_still_change() {
    let start = "cluster raft 3\nset disk 1ms\ntimers manual\nnetwork manual\ntimeout A\nsettle\n";
    let replicated = format!("{start}request x=1\nsync A\ndeliver A->B AppendEntries\n");
    let is_proved =
        |more: &str| prove(&open(&format!("{replicated}{more}")), "nextLeader = C").is_some();

    assert!(is_proved("sync B\ndrop A->C AppendEntries\ncrash A\n"));
    assert!(!is_proved("drop A->C AppendEntries\ncrash A\n"), "B can lose the entry");
    assert!(!is_proved("sync B\ncrash A\n"), "C can receive the entry");
    assert!(!is_proved("sync B\ndrop A->C AppendEntries\n"), "A can resend the entry");
}

#[test]
fn a_vote_still_counts_after_its_voter_has_gone_down() {
    let start = "cluster raft 5\ntimers manual\nnetwork manual\ntimeout A\n";
    let is_proved = |votes: &str| {
        let crashes = ["C", "D", "E"].map(|it| format!("crash {it}\nisolate {it}\n")).concat();
        let session = open(&format!("{start}{votes}{crashes}"));
        let down = session.world().cluster().nodes().skip(2).collect();
        proof::of(&session, &["nextLeader = A".parse().unwrap()], down)[0].is_some()
    };

    assert!(is_proved(""));
    assert!(!is_proved("deliver A->C RequestVote\ndeliver C->A RequestVoteReply\n"));
}

#[test]
fn breaking_any_assumption_removes_the_proof() {
    let raft = "cluster raft 3\n";
    let running = &format!("{raft}{WRITE}");
    let zab = &format!("cluster zab 3\n{WRITE}");
    let one_liar = "cluster pbft A B C D\nbyzantine A\n";

    for (scenario, condition, change) in [
        (raft, "not safe", "rule off raft.refuse-log"),
        (raft, "not safe", "rule off raft.refuse-log\nstep\nrule on raft.refuse-log"),
        (
            running,
            "not safe",
            "rule off raft.refuse-log\nstep\nrule on raft.refuse-log\nrun 2s\nbranch \"later\" at 150",
        ),
        (raft, "not safe", "set commit-quorum 1"),
        (raft, "not safe", "set election-quorum 1\nset commit-quorum 3"),
        (running, "not safe", "wipe A"),
        (running, "not safe", "crash A\ncorrupt A log=[1:noop]"),
        (running, "not safe", "backup A\nrestore"),
        (running, "not safe", "crash A\nrestart A force-new-cluster"),
        (running, "not safe", "byzantine A"),
        (running, "not safe", "set config-on apply"),
        (raft, "not safe", "given A log=[3]\ngiven B currentTerm=1\ngiven C currentTerm=1"),
        (zab, "not safe", "set mode zookeeper"),
        (one_liar, "not safe", "byzantine B"),
        (one_liar, STALE_READ, "byzantine B"),
        (raft, STALE_READ, "set reads lease"),
        (running, STALE_READ, "set reads lease\nstep\nset reads log"),
        (raft, STALE_READ, "given A log=[1:x=1]"),
        ("cluster quorum-register 3\n", STALE_READ, "set read-quorum 1"),
        (FOUR_ACCEPTORS, "not safe", "set election-quorum 2"),
        (LECTURE, "nextLeader = A", "given B role=leader"),
        (FIVE_SERVERS, "nextLeader = S1", "set election oracle"),
    ] {
        assert!(prove(&open(scenario), condition).is_some(), "{condition} after\n{scenario}");
        let changed = open_scenario(&format!("{scenario}{change}\n")).unwrap();
        assert_eq!(prove(&changed.session, condition), None, "{change}: {:?}", changed.problems);
    }

    for protocol in ["zab", "register"] {
        assert_eq!(prove(&open(&format!("cluster {protocol} 3\n")), STALE_READ), None);
    }
}

#[test]
fn a_fault_in_the_future_or_on_another_branch_does_not_count() {
    let scenario = format!("cluster raft 3\n{WRITE}wipe A\n");
    let mut session = open(&scenario);
    session.seek(3);

    assert!(prove(&session, "not safe").is_some());
    assert!(
        prove(&open(&format!("{scenario}branch \"other\" at 3\n{WRITE}")), "not safe").is_some()
    );
}
