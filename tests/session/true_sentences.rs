//! Sentences in the unusual cases of their rules: lies, lost disks, restarts and rules that are off.

use crate::support::scenarios::run_inline;
use quorarium::session::runner::run_scenario;

#[test]
fn a_step_says_only_what_holds_in_its_case() {
    for (statements, true_words, false_words) in [
        (
            "cluster two-phase-commit 3; given P1 vote=no; network manual; propose C1 commit; deliver C1->P1; deliver P1->C1",
            "has to abort",
            "still waiting",
        ),
        (
            "cluster two-phase-commit 2; propose C1 commit; settle; wipe P1",
            "assumes that the coordinator",
            "free to abort",
        ),
        (
            "cluster raft 3; set pre-vote on; set reads lease; timers manual; timeout A; settle",
            "knows of no leader",
            "is still the leader",
        ),
        (
            "cluster raft 3; timers manual; timeout A; settle; byzantine B; timeout B; change B->A lastLogTerm=9; deliver B->A",
            "B says its log ends at index 1 (term 9)",
            "B's log ends at index 1 (term 9)",
        ),
        (
            "cluster raft 3; set no-op off; timers manual; network manual; timeout A; deliver A->B B->A; drop all; request x=1",
            "A holds back new entries from B and C",
            "from none",
        ),
        (
            "cluster raft 3; rule off raft.truncate-conflict; timers manual; timeout A; settle; network manual; request x=1; duplicate A->B; deliver A->B all",
            "even without a conflict",
            "none in A's message",
        ),
    ] {
        let steps = run_scenario(&statements.replace("; ", "\n"), "f", true).steps;
        let steps = format!("{steps:?}");
        assert!(
            steps.contains(true_words) && !steps.contains(false_words),
            "{statements}\n{steps}"
        );
    }
}

#[test]
fn a_promise_names_the_slots_that_it_is_about() {
    let session = run_inline(
        "cluster multi-paxos 3; timers manual; timeout A; settle; request x=1; settle; network manual; timeout B; deliver B->C",
    );
    let scene = session.scene();
    let promise = scene.messages.iter().find(|it| it.kind == "Promise").unwrap();
    assert_eq!(promise.card.note, "nothing from slot 2 on");
}
