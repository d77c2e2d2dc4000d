//! Input that makes no sense for the quorum register, two-phase commit or PBFT is refused, with the reason.

use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::reporting::runner::run_scenario;

/// A scenario whose last line is refused, and words from the error.
const REFUSED: &[(&str, &str)] = &[
    ("quorum-register 3\nrequest x=1 to A\nretry c1", "would get a second timestamp"),
    ("quorum-register 3\nset client-retry 100ms", "would get a second timestamp"),
    ("quorum-register 3\nrequest x=1 to A\nset client-retry 1s", "would get a second timestamp"),
    ("quorum-register 3\nset commit-quorum 2", "Set read-quorum and write-quorum"),
    ("quorum-register 3\nset quorum 2", "`set read-quorum N`"),
    ("quorum-register 3\nset read-quorum 4", "only 3"),
    ("quorum-register 3\nrequest x=1 to A\nset write-quorum 1", "cannot change during a run"),
    ("quorum-register 3\ngiven A stored=1", "stored needs a key"),
    ("two-phase-commit-raft 3\ngiven P1 records=[prepare]", "use `cluster two-phase-commit 3`"),
    ("two-phase-commit 3\nset write-quorum 2", "it has no quorums"),
    ("two-phase-commit 3\npropose C1 commit\nset presumed-abort on", "cannot change during a run"),
    ("two-phase-commit-raft 3\nset presumed-abort on", "a stale leader could presume abort"),
    ("two-phase-commit-raft 3\nset presumed-commit on", "only the basic protocol"),
    ("two-phase-commit coordinators=2", "two-phase-commit-raft"),
    ("two-phase-commit A B C", "name them by role"),
    ("two-phase-commit 3\ngiven C1 vote=no", "only a participant's vote"),
    ("two-phase-commit 3\ngiven P1 vote=maybe", "yes or no"),
    ("two-phase-commit 3\npropose C1 tea", "can only commit or abort"),
    ("two-phase-commit 3\npropose P1 commit", "`propose C1 commit`"),
    ("two-phase-commit 3\nrequest x=1", "clients can only read"),
    ("two-phase-commit 3\nrequest get hotel to C1", "C1 stores no keys"),
    ("two-phase-commit-raft 3\npropose C1 commit", "wait for a leader"),
    ("two-phase-commit-raft 3\nset no-op off", "needs its no-op"),
    ("two-phase-commit-raft 3\nset pre-vote on", "without extensions"),
    ("two-phase-commit-raft 3\nrule off two-phase-commit.persist-decision", "unknown rule"),
    ("two-phase-commit 3\ncrash leader", "there is no leader in this protocol: write one of"),
    ("quorum-register 3\ncrash leader", "there is no leader in this protocol: write one of"),
    ("pbft 4\ncrash A\nisolate leader", "there is no primary: use"),
    ("pbft 4\ncrash B\ncorrupt B from 1", "cannot corrupt part of a disk; use `wipe B`"),
    ("pbft 4\nrequest noop", "it has no result"),
    ("pbft 1", "needs at least 3f + 1 replicas"),
    ("pbft A B", "choose 4 to 9, or 3"),
    ("pbft 6\nset commit-quorum 3", "write `rule off pbft.quorum-size`"),
    ("pbft 4\nset clients 2", "trusts a single reply"),
    ("pbft 4\ngiven A view=2", "consists of signed messages"),
];

#[test]
fn each_refusal_names_its_line_and_its_reason() {
    for (text, reason) in REFUSED {
        let outcome = run_scenario(&format!("cluster {text}\n"), "f", false);
        let line = format!("f:{}:", text.lines().count());
        let complaint = &outcome.complaint;
        assert!(complaint.starts_with(&line) && complaint.contains(reason), "{text}\n{complaint}");
    }
}

#[test]
fn settings_do_not_offer_a_refused_option() {
    let offers = |protocol: &str, option: &str| {
        let session = open_scenario(&format!("cluster {protocol} 3\n")).unwrap().session;
        session.options().iter().any(|(it, _)| it.name == option)
    };
    assert!(offers("raft", "client-retry") && !offers("quorum-register", "client-retry"));
    assert!(offers("two-phase-commit-raft", "heartbeat"));
    assert!(!offers("two-phase-commit-raft", "commit-quorum"));
}

#[test]
fn a_side_of_a_partition_has_a_quorum_only_where_quorums_exist() {
    let sides = |text: &str| {
        let scene = open_scenario(&format!("cluster {text}\n")).unwrap().session.scene();
        scene.sides().iter().map(|side| side.has_quorum).collect::<Vec<_>>()
    };
    assert_eq!(sides("two-phase-commit 3\nisolate P3"), [None, None]);
    assert_eq!(sides("quorum-register 3\nisolate C"), [Some(true), Some(false)]);
    assert_eq!(
        sides("two-phase-commit-raft 3\npartition C1 P1 P2 P3 | C2 C3"),
        [Some(false), Some(true)]
    );
}
