//! Sentences in the unusual cases of their rules: lies, lost disks, restarts and rules that are off.

use crate::support::scenarios::{open_inline, run_inline};
use quorarium_core::lesson::player::perform;
use quorarium_core::session::Session;
use quorarium_core::session::reporting::runner::run_scenario;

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

fn last_sentences(session: &Session) -> String {
    let step = session.position();
    session.tell(step - 1, step).pop().unwrap().says
}

#[test]
fn a_duplicated_reply_is_not_said_to_be_counted() {
    for start in [
        "cluster raft 5; network manual; timeout A",
        "cluster paxos proposers=1 acceptors=5; network manual; propose P1 tea",
        "cluster multi-paxos 5; timeout A; settle; network manual; request x=1",
        "cluster quorum-register 5; network manual; request x=1 to A",
        "cluster two-phase-commit 3; network manual; propose C1 commit",
        "cluster pbft 7; network manual; request x=1",
    ] {
        let mut session = open_inline(&start.replacen(';', "; timers manual;", 1));
        let mut counted = 0;
        while let Some(number) = session.scene().messages.first().map(|message| message.number) {
            let mut twice = session.copy();
            perform(&mut session, &format!("deliver #{number}")).unwrap();
            let first = last_sentences(&session);
            if !first.contains(" counts ")
                || perform(&mut twice, &format!("duplicate #{number}")).is_err()
            {
                continue;
            }

            let copy = twice.scene().messages.iter().map(|message| message.number).max().unwrap();
            perform(&mut twice, &format!("deliver #{number}\ndeliver #{copy}")).unwrap();
            let second = last_sentences(&twice);
            assert!(!second.contains(" counts "), "{start}: {first} Then: {second}");
            counted += 1;
        }
        assert!(counted > 0, "{start}");
    }
}

#[test]
fn a_server_with_three_roles_comes_to_its_conclusion_once() {
    let session = open_inline("cluster paxos S1 S2 S3; propose S1 tea; run until S1.learned = tea");
    assert_eq!(last_sentences(&session).matches("concludes").count(), 1);
}

#[test]
fn a_command_is_quoted_as_it_is_typed() {
    for (statements, typed) in [
        ("cluster zookeeper 3; run 1s; request children /app watch", "\"ls -w /app\""),
        ("cluster zookeeper 3; run 1s; request create /a 1 ephemeral", "\"create -e /a 1\""),
        ("cluster etcd 3; run 1s; request get /a serializable", "\"get /a --consistency=s\""),
    ] {
        let said = last_sentences(&open_inline(statements));
        assert!(said.contains(typed), "{said}");
    }
}

#[test]
fn zab_names_the_write_that_it_commits_or_discards() {
    let start = "cluster zab 3; run until leader = C; run 100ms";
    let mut session = open_inline(&format!(
        "{start}; request x=1; settle; isolate C; request y=2 as c2 to C; run 5s; heal; run 5s"
    ));
    let steps = session.key_moments();
    let headlines = Vec::from_iter(
        steps.into_iter().map(|step| session.at_step(step, |then| then.scene().headline)),
    );
    for expected in ["C commits x←1 (1.1).", "C discards y←2 (1.2)."] {
        assert!(headlines.iter().any(|headline| headline == expected), "{headlines:?}");
    }
}

#[test]
fn agreement_does_not_hold_once_two_values_are_chosen() {
    run_inline(
        "cluster paxos proposers=2 acceptors=3 learners=1; timers manual; rule off paxos.persist-accepted; propose P1 ann; settle; \
         expect holds(\"Agreement\"); crash A1 A2; restart A1; restart A2; propose P2 ben; settle; expect not holds(\"Agreement\")",
    );
}

#[test]
fn an_assumed_promise_would_not_have_reported_another_value() {
    run_inline(
        "cluster paxos proposers=1 acceptors=5; given A1 accepted=1:tea; given A2 accepted=2:milk; given A3 accepted=3:soda; \
         given A4 accepted=4:tea; expect count(promised = 4) = 3 and A1.promised = 4 and A5.promised = 4",
    );
}
