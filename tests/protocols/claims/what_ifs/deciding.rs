//! A what-if gives the reason that a teacher would give, and Why? opens at the step and the rule that decided it.

use super::Stop;
use super::routes::{ETCD_QUEUE, ONLY_ON_A_AND_C, play};
use quorarium_core::explain::what_if::claim::{Because, OfEntry};

/// Checks that the answer begins with the first phrase and has the others, and that Why? names a rule, unless that is empty.
#[track_caller]
fn check(stop: Stop, moves: &[&str], phrases: &[&str], rule: &str) -> String {
    let played = play(stop, moves);
    let text = played.text();
    assert!(
        text.starts_with(phrases[0]) && phrases.iter().all(|phrase| text.contains(phrase)),
        "{moves:?}: {text}"
    );

    let why = played.session.why_decided(&played.told.decided);
    assert!(why.sentences[0].what.starts_with(&played.told.headline));
    assert_eq!(why.sentences[0].rule.map_or("", |rule| rule.id), rule, "{text}");
    let cited = why.line.unwrap().event.citations;
    assert!(rule.is_empty() || cited.iter().any(|citation| citation.rule.id == rule));
    text
}

#[test]
fn a_follower_that_was_cut_off_forces_an_election_on_its_return() {
    let phrases = ["B is elected again.", "A kept starting elections while it was cut off"];
    check(
        Stop::at("raft-overview/4?stop=1"),
        &["isolate A", "heal A-*"],
        &phrases,
        "raft.step-down",
    );
}

#[test]
fn an_entry_that_could_never_be_committed_is_still_said_to_be_overwritten() {
    let phrases = ["f2←ben is overwritten on A.", "none of them had f2←ben"];
    check(Stop::at("raft-log-repair/2?stop=3"), &["crash B"], &phrases, "raft.become-leader");
}

#[test]
fn a_measurement_comes_first_and_is_compared_with_the_run_without_the_move() {
    let phrases =
        ["Nothing was committed for 268 ms.", "C no longer heard from A, and was elected"];
    check(Stop::at("batch-and-pipeline/2?stop=1"), &["crash A"], &phrases, "raft.become-leader");

    let phrases =
        ["A write now takes", "instead of 46 ms", "C now has to wait for B, which is slower"];
    check(Stop::at("how-many-nodes/4?stop=1"), &["crash A"], &phrases, "raft.commit-majority");

    let phrases = ["A write takes 46.38 ms, as it would have anyway.", "Writes arrive faster"];
    check(Stop::at("batch-and-pipeline/6?stop=2"), &["crash B"], &phrases, "");
}

#[test]
fn a_value_is_lost_or_survives_in_phase_1() {
    let phrases = [
        "x←1 and x←2 are lost.",
        "D counted the promises of B, D and E, and none reported x←1 or x←2.",
    ];
    let text = check(Stop::at("mp-gaps/1?stop=2"), &["crash C"], &phrases, "multi-paxos.fill-gaps");
    assert!(!text.contains("still a majority"), "{text}");

    let phrases = ["y←2 stays chosen.", "B did not have y←2, but A reported it in its promise."];
    check(Stop::of_scenario(ONLY_ON_A_AND_C), &["crash C"], &phrases, "multi-paxos.adopt-reported");
}

#[test]
fn a_holder_that_resumes_has_a_new_session_and_its_late_write_is_accepted() {
    let phrases = ["Ann has a new session", "Ann's session has expired"];
    let text = check(
        Stop::at("zookeeper-fencing/1?stop=2"),
        &["pause c1", "resume c1"],
        &phrases,
        "zookeeper.close-through-log",
    );
    assert!(!text.contains("keeps the session"), "{text}");

    let phrases =
        ["Ann's write is accepted, although Ann has lost the lock.", "Ann has a new session"];
    check(Stop::at("zookeeper-fencing/3?stop=3"), &["resume c1"], &phrases, "recipe.take-write");
}

#[test]
fn a_lock_passes_on_by_a_release_or_by_an_expiry() {
    let text = check(
        Stop::of_scenario(ETCD_QUEUE),
        &["recipe c1 release"],
        &["c2 holds the lock.", "c1 has released it."],
        "recipe.release",
    );
    assert!(!text.contains("expired"), "{text}");

    let phrases = [
        "c2 holds the lock.",
        "c1's lease has expired",
        "For 62 ms, c1 and c2 both believed that they held the lock.",
    ];
    check(Stop::of_scenario(ETCD_QUEUE), &["isolate c1"], &phrases, "etcd.expire-through-log");
}

#[test]
fn an_idle_watch_is_cancelled_if_it_has_to_resume_after_a_compaction() {
    let compacted = "cluster etcd 3; timeout A; run 100ms; request put /cfg v1; run 10ms; request watch /cfg as c2 to B; run 10ms; \
        request put /other 1; run 10ms; request put /other 2; run 10ms; request put /other 3; run 10ms; request compact 5; run 100ms";
    check(
        Stop::of_scenario(compacted),
        &["crash B"],
        &["c2's watch is cancelled.", "have been compacted"],
        "etcd.refuse-compacted",
    );
}

#[test]
fn pods_are_missed_only_once_they_are_desired() {
    let text = check(
        Stop::at("etcd-kubernetes/1?stop=1"),
        &["crash A"],
        &["C is the new leader."],
        "raft.become-leader",
    );
    assert!(!text.contains("pod"), "{text}");

    let deployed = "cluster etcd 3; kubernetes nodes=2; timeout A; run 500ms; kubectl apply web replicas=2; run until running[web] = 2; run 500ms";
    check(
        Stop::of_scenario(deployed),
        &["crash n2"],
        &["Both pods run on n1.", "n2 did not come back in time"],
        "kubernetes.evict",
    );
    let why = play(Stop::of_scenario(deployed), &["crash n2", "crash n1"]).why();
    assert!(why.starts_with("n1 and n2 (kubelet) are down."), "{why}");
}

#[test]
fn a_node_that_returns_says_how_it_has_caught_up_or_why_it_is_harmless() {
    check(
        Stop::at("raft-snapshots/3?stop=3"),
        &["restart C"],
        &["C follows A, and catches up.", "snapshot"],
        "raft.send-snapshot",
    );
    let phrases = ["E follows A", "With PreVote, E did not raise its term"];
    check(
        Stop::at("raft-disruptive/2?stop=1"),
        &["isolate E", "heal E-*"],
        &phrases,
        "raft.pre-vote",
    );
    check(
        Stop::at("quorum-loss/5?stop=3"),
        &["heal"],
        &["B and C shut down.", "removed"],
        "etcd.stop-when-removed",
    );
}

#[test]
fn what_was_held_up_arrives_once_the_way_is_free() {
    let phrases = ["Ben's watch delivers the events that were overdue.", "skips no revision"];
    check(
        Stop::at("etcd-watches-leases/2?stop=4"),
        &["request put /a new", "heal B-*"],
        &phrases,
        "etcd.send-event",
    );
    let phrases = ["P1, P2 and P3 learn the decision", "C1 finds the commit record"];
    check(
        Stop::at("two-phase-commit-blocking/3?stop=2"),
        &["restart C1"],
        &phrases,
        "two-phase-commit.recover-decided",
    );
}

#[test]
fn a_register_loses_or_splits_the_storys_own_bookings() {
    let phrases = ["Ann's write was confirmed, but is overwritten on A.", "the later timestamp"];
    check(Stop::at("paxos-overview/1?stop=2"), &["crash B"], &phrases, "register.newest-wins");

    let text = check(
        Stop::at("paxos-overview/1?stop=2"),
        &["cut A-B"],
        &["A keeps seat←ann, but B keeps seat←ben."],
        "",
    );
    assert!(!text.contains("x←"), "{text}");

    check(
        Stop::at("zab-overview/1?stop=2"),
        &["cut A-B"],
        &["seat←ann is only on A.", "did not reach B"],
        "",
    );
    check(
        Stop::at("zab-overview/1?stop=3"),
        &["crash B"],
        &["No node is running", "seat←ann is only on A."],
        "",
    );
}

#[test]
fn a_membership_change_is_not_rolled_back_while_its_leader_goes_on_with_it() {
    let phrases = [
        "The membership change cannot finish.",
        "C cannot reach A and B, so it has only 1 of 3 old members.",
        "A is the new leader.",
    ];
    check(Stop::at("members-joint/2?stop=2"), &["timeout A"], &phrases, "");

    let phrases = ["The cluster does not settle", "D was removed", "Ann's write is committed."];
    check(Stop::at("members-joint/4?stop=6"), &["restart D"], &phrases, "");
}

#[test]
fn pods_run_because_of_an_inherited_write_or_a_binding() {
    let phrases = ["kubectl's write is committed", "B had stored the write", "Both pods run"];
    check(Stop::at("etcd-kubernetes/1?stop=2"), &["crash A"], &phrases, "raft.become-leader");

    let phrases = ["Both pods run", "The scheduler has found a machine"];
    check(Stop::at("etcd-kubernetes/2?stop=3"), &["restart s1"], &phrases, "kubernetes.bind");
}

#[test]
fn a_release_wakes_the_herd() {
    let phrases = ["Ben holds the lock.", "Cy, Dee and Eve were watching too"];
    check(
        Stop::at("zookeeper-recipes/3?stop=3"),
        &["recipe c1 release"],
        &phrases,
        "recipe.release",
    );
}

#[test]
fn a_violation_names_the_write_that_an_election_has_forgotten() {
    let phrases =
        ["The cluster has decided on two", "none of them had \"put x 1\"", "an empty disk"];
    check(Stop::at("replace-a-member/6?stop=3"), &["restart A"], &phrases, "");
}

#[test]
fn a_transaction_commits_because_the_next_coordinator_has_the_decision() {
    let phrases = ["The transaction commits.", "C3 had stored the decision"];
    check(
        Stop::at("two-phase-commit-raft/2?stop=2"),
        &["crash C1"],
        &phrases,
        "raft.become-leader",
    );
}

#[test]
fn a_refused_request_has_the_reason_of_its_rule() {
    let phrases = ["A rejects the change", "unhealthy cluster"];
    check(Stop::at("replace-a-member/1?stop=2"), &["add D"], &phrases, "etcd.protect-quorum");

    let (stop, watch) =
        (Stop::at("etcd-watches-leases/3?stop=3"), "request watch /a from=3 as c2 to A");
    check(stop, &[watch], &["Ben gets the result \"compacted\"."], "etcd.refuse-compacted");
}

#[test]
fn nothing_is_called_final_or_unconfirmed_once_a_guarantee_is_broken() {
    let moves = ["wipe A2", "crash A1; propose P2 ben"];
    let text =
        check(Stop::at("paxos-on-disk/4?stop=1"), &moves, &["The cluster has decided on two"], "");
    assert!(!text.contains("final"), "{text}");

    let text = play(Stop::at("quorum-loss/7?stop=3"), &["restart A"]).text();
    assert!(text.contains("was committed") && !text.contains("unconfirmed"), "{text}");
}

#[test]
fn a_server_without_data_has_no_stale_copy() {
    let text = play(Stop::at("replace-a-member/2?stop=2"), &["restart C"]).text();
    assert!(text.contains("a majority again") && !text.contains("stale"), "{text}");
}

#[test]
fn a_write_that_a_node_has_lost_with_its_disk_is_not_said_to_be_on_a_majority() {
    let played = play(Stop::at("replace-a-member/6?stop=2"), &["pause C", "resume C"]);
    let is_kept = |reason: &Because| {
        matches!(reason, Because::Entry(OfEntry::LeaderHad { is_forced: false, .. }))
    };
    assert!(
        played.told.findings.iter().flat_map(|finding| &finding.reasons).any(is_kept),
        "{:?}",
        played.told
    );
}
