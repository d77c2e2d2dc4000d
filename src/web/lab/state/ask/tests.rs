//! Questions and answers, from the panel's commands to the lab's branches and its address.

#[path = "../../../../../tests/support/answers.rs"]
mod answers;

use super::commands::{Command, update};
use crate::sweep;
use crate::web::lab::state::sharing::ScenarioText;
use crate::web::lab::state::{LabState, open_session};
use answers::{ACCEPTED, ANSWERS, FORGETFUL, LECTURE};
use quorarium_core::explain::stall::Fate;
use quorarium_core::link::Link;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::scenario::presets::PRESETS;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::typed_line::SEED;
use quorarium_core::tools::can_this_happen::grid::Column;
use quorarium_core::tools::can_this_happen::search::{Search, Verdict};
use quorarium_core::tools::find_bug::inquiry::Inquiry;
use quorarium_core::tools::find_bug::reach::{Answer, Report};
use quorarium_engine::protocols::PROTOCOLS;

/// Three servers of which S2 can still be elected, and S3 cannot.
const THREE: &str = "cluster raft S1 S2 S3
given S1 log=[1:a 2:b 3:c]
given S2 log=[1:a 2:b] currentTerm=2
given S3 log=[1:a] currentTerm=3 votedFor=S1
";

fn lab(text: &str) -> LabState {
    let mut lab = LabState::new(open_session("cluster raft 3\n").unwrap());
    lab.open_text(&ScenarioText::Given(text.into()), &Link::default(), Vec::new());
    assert_eq!(lab.sharing.notice, "");
    send(&mut lab, Command::Open);
    lab
}

fn send(lab: &mut LabState, command: Command) {
    lab.apply(command.into());
    update(lab);
}

/// Runs the search that is waiting for a worker, and returns its last report without telling the lab.
fn work(lab: &LabState) -> Report {
    let mut reach = Inquiry::new(&search(lab).task).unwrap();
    while reach.step().ending.is_none() {}
    reach.report
}

/// Finishes the search, and returns its headline.
fn finish(lab: &mut LabState) -> String {
    while lab.ask.is_running() {
        let report = work(lab);
        lab.hear_report(report);
        update(lab);
    }
    search(lab).headline()
}

fn ask(lab: &mut LabState, condition: &str) {
    send(lab, Command::Type(condition.into()));
    send(lab, Command::Search);
}

fn pick(lab: &mut LabState, id: &str) {
    send(lab, Command::Ask(id.into()));
}

fn search(lab: &LabState) -> &Search {
    lab.ask.search.as_ref().unwrap_or_else(|| panic!("{:?}", lab.ask.draft.error))
}

fn lead_up(lab: &LabState) -> &str {
    search(lab).lead_ups[0].as_ref().unwrap()
}

fn holds(lab: &LabState, condition: &str) -> bool {
    let session = lab.run.session();
    session.read_goal(condition).unwrap().holds(session.facts()).unwrap()
}

#[test]
fn a_yes_opens_a_branch_and_the_next_question_is_about_the_same_state() {
    let mut lab = lab(THREE);
    ask(&mut lab, "leader = S2");
    assert_eq!(finish(&mut lab), "Yes, in 4 steps");
    assert!(holds(&lab, "leader = S2") && lab.run.shown.branch() == "leader = S2");
    assert_eq!(lab.ask.shown.as_ref().unwrap().steps.len(), 4);
    send(&mut lab, Command::Replay(0));
    assert!(lab.run.step() == 0 && lab.playback.is_playing);

    pick(&mut lab, "next-leader:S3");
    assert_eq!(finish(&mut lab), "No, that is impossible");
    assert_eq!((lab.run.shown.branch(), lab.run.step()), ("main", 0));
    // S3 can win once another leader has brought its log up to date.
    let ever = search(&lab).follow_up().unwrap().id(&lab.ask.topics);
    pick(&mut lab, &ever);
    assert_eq!(finish(&mut lab), "Yes, in 9 steps");

    // The same schedule does not get a second branch.
    ask(&mut lab, "S2.role = leader");
    assert_eq!(finish(&mut lab), "Yes, in 4 steps");
    assert_eq!(lab.run.shown.branches.len(), 3);
    send(&mut lab, Command::StartHere);
    ask(&mut lab, "leader = S2");
    assert_eq!(finish(&mut lab), "Yes, it is already true");
}

#[test]
fn a_stopped_search_ignores_a_late_report() {
    for stop in [Command::Stop, Command::Close] {
        let mut lab = lab(THREE);
        pick(&mut lab, "next-leader:S2");
        let report = work(&lab);
        std::assert_matches!(report.answer(0), Answer::Yes(_));
        send(&mut lab, stop);
        lab.hear_report(report);
        assert_eq!(search(&lab).headline(), "The search did not finish");
    }
}

#[test]
fn a_mistake_keeps_the_text_and_starts_no_search() {
    let mut lab = lab(THREE);
    ask(&mut lab, " leader = S22 ");
    let state = &lab.ask;
    assert!(state.draft.error.as_ref().unwrap().contains("did you mean \"S2\"?"));
    assert!(state.draft.condition == " leader = S22 " && state.search.is_none());
}

#[test]
fn the_address_asks_the_same_question_again() {
    // The rule is turned off after the last step, and the link must not lose that.
    let mut first = lab(&format!("{THREE}timeout S3\nrule off raft.refuse-log\n"));
    send(&mut first, Command::Type("leader =".into()));
    send(&mut first, Command::SetBound(1, 0));
    ask(&mut first, "leader = S3");
    assert_eq!(finish(&mut first), "Yes, in 2 steps");
    assert_eq!(first.ask.address, "&ask=leader%20%3D%20S3&bounds=10.0.1.1.0.0&start=1");
    let mut second = lab(&first.link().1.unwrap());
    send(&mut second, Command::Link(first.ask.address.clone()));
    assert_eq!(finish(&mut second), "Yes, in 2 steps");
    assert_eq!(second.run.shown.fingerprint, first.run.shown.fingerprint);
    assert_eq!(second.run.shown.branches.len(), 2);
}

/// Question 2 of the Raft quiz in appendix A.1 of Ongaro's dissertation.
#[test]
fn only_the_first_two_entries_of_the_quiz_are_safe_to_apply() {
    let quiz = PRESETS.iter().find(|it| it.name == "quiz-safe-to-apply").unwrap();
    let mut lab = lab(open_session(quiz.text).unwrap().set_up());
    pick(&mut lab, "safe-to-apply");
    assert_eq!(finish(&mut lab), "Up to entry 2");
    let conditions = search(&lab).goals.clone();
    assert_eq!(conditions.len(), 7);
    for (index, (_, condition)) in conditions.iter().enumerate().skip(2) {
        send(&mut lab, Command::Show(index));
        assert!(holds(&lab, condition), "{condition}");
        assert_eq!(lab.view_options.selected, Some(Target::Cell(0, index as u64 + 1)));
    }
}

#[test]
fn a_partition_or_a_pause_does_not_make_an_entry_safe() {
    let logs = "given A log=[1 1] role=leader\ngiven B log=[1]\ngiven C log=[1]";
    for fault in ["isolate B", "pause B"] {
        let mut lab = lab(&format!("cluster raft 3\ntimers manual\n{logs}\nisolate A\n{fault}\n"));
        pick(&mut lab, "safe-to-apply");
        assert_eq!(finish(&mut lab), "Up to entry 1", "{fault}");
        send(&mut lab, Command::Show(1));
        assert!(holds(&lab, "count(role = leader and log.terms[2] != 1) > 0"), "{fault}");
    }
}

#[test]
fn a_question_gets_the_answer_and_the_bounds_of_the_command_line() {
    for (scenario, name, headline, bounds) in ANSWERS {
        let mut lab = lab(scenario);
        pick(&mut lab, name);
        let found = finish(&mut lab);

        assert!(found.starts_with(headline), "{name}: {found}");
        assert_eq!(search(&lab).task.query.bounds.print(), bounds, "{name}");
    }
}

#[test]
fn words_filter_the_list_and_fill_the_condition() {
    let mut lab = lab(LECTURE);
    send(&mut lab, Command::Words("can server 2 be elected next".into()));
    assert_eq!(lab.ask.draft.condition, "nextLeader = S2");
    send(&mut lab, Command::Search);
    assert_eq!(finish(&mut lab), "Yes, in 3 steps");
    assert_eq!(search(&lab).title, "Can S2 win the next election?");

    // Either field takes both words and conditions.
    ask(&mut lab, "S1 is leader");
    let state = &lab.ask;
    assert!(state.search.is_none() && state.list.offers.len() == 2);
    send(&mut lab, Command::Words("S1.term > S2.term".into()));
    send(&mut lab, Command::Search);
    assert!(lab.ask.draft.error.as_ref().unwrap().contains("\"currentTerm\""));
}

#[test]
fn an_answer_and_a_late_report_disappear_when_the_question_changes() {
    for change in [Command::Words("t".into()), Command::Type("x".into()), Command::List] {
        let mut lab = lab(LECTURE);
        pick(&mut lab, "next-leader:S2");
        let report = work(&lab);
        lab.hear_report(report.clone());
        send(&mut lab, change);
        lab.hear_report(report);
        assert!(lab.ask.search.is_none());
        assert_eq!(lab.ask.address, "&ask=");
    }
}

#[test]
fn a_yes_says_what_had_to_happen_first() {
    for (text, id, says) in [
        (
            LECTURE,
            "ever-leader:S1",
            "is elected in term 9 and overwrites S1's entries 2 and 3. Then S1 is elected in term 10.",
        ),
        (THREE, "ever-leader:S3", "and replicates its log to S3. Then S3 is elected"),
        (ACCEPTED, "be-chosen:X", "adopts X from a Promise. Then a quorum accepts X."),
        ("cluster zab 3\ngiven A history=[1.1:x=1]\n", "next-leader:A", "A is elected."),
        (FORGETFUL, "leaders-in-one-term", "goes down and restarts"),
    ] {
        let mut lab = lab(text);
        pick(&mut lab, id);
        finish(&mut lab);
        assert!(lead_up(&lab).contains(says), "{id}: {}", lead_up(&lab));
    }
}

#[test]
fn the_address_of_a_question_reopens_its_sentence() {
    let mut first = lab(LECTURE);
    pick(&mut first, "next-leader:S3~S2");
    assert_eq!(finish(&mut first), "Yes, in 5 steps");
    let mut second = lab(&first.link().1.unwrap());
    send(&mut second, Command::Link(first.ask.address.clone()));
    assert_eq!(finish(&mut second), "Yes, in 5 steps");
    assert_eq!(search(&second).title, "Can S3 win the next election if S2 stays down?");
    assert_eq!(second.run.shown.fingerprint, first.run.shown.fingerprint);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn deeper_bounds_belong_to_one_question() {
    let mut lab = lab(LECTURE);
    pick(&mut lab, "ever-leader:S1");
    let usual = search(&lab).bounds();
    send(&mut lab, Command::SetBound(0, 3));
    send(&mut lab, Command::Search);
    assert!(finish(&mut lab).starts_with("Not found within 3 steps"));
    assert!(search(&lab).run(0).is_some() && lab.ask.shown.is_none(), "the attempt waits");

    send(&mut lab, Command::Deeper);
    assert_eq!(search(&lab).bounds().steps, 5);
    assert!(finish(&mut lab).starts_with("Yes"));
    pick(&mut lab, "ever-leader:S2");
    assert_eq!(search(&lab).bounds(), usual);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_bounds_of_a_question_leave_room_for_its_plain_answer() {
    let zab = "cluster zab 3\nrun 2s\nrequest x=1\nrun 1s\nexpect leader = C\n";
    let all = "cluster paxos 3\nset election-quorum 3\nset commit-quorum 3\n";
    let led = "cluster raft 3\ngiven A log=[1 2] currentTerm=3 role=leader\ngiven B log=[1]\ngiven C log=[1]\n";
    let slots = "cluster multi-paxos 3\nA: 1.A:x=1 1.A:y=1\nB: 1.A:x=1\nC: promised=1.A\n";
    for (text, id, answer) in [
        (zab, "next-leader:B", "Yes"),
        (all, "be-chosen:tea", "Yes"),
        (ACCEPTED, "be-chosen", "X and Y"),
        (LECTURE, "next-leader", "S2 and S3"),
        (LECTURE, "next-leader~S2~S3", "None"),
        (LECTURE, "be-lost", "S1's entries 2 and 3"),
        (LECTURE, "be-overwritten:3:7", "Yes"),
        (LECTURE, "be-committed:2:8", "Yes"),
        (LECTURE, "leaders-at-once", "Yes"),
        (LECTURE, "split-vote", "Yes"),
        (led, "be-committed:2:2", "Yes"),
        (led, "be-committed-new", "Yes"),
        (led, "step-down:A", "Yes"),
        (slots, "be-overwritten:2:y=1", "Yes"),
        (slots, "be-committed:2:y=1", "Yes"),
        ("cluster raft 3\nrule off raft.refuse-log\n", "be-lost-committed", "Yes"),
        ("cluster paxos 3\nrule off paxos.adopt-reported\n", "be-chosen-two", "Yes"),
    ] {
        let mut lab = lab(text);
        pick(&mut lab, id);
        let found = finish(&mut lab);
        assert!(found.starts_with(answer), "{text}{id}: {found}");
    }
}

#[test]
fn a_saved_question_comes_back_with_its_words_and_its_bounds() {
    let mut first = lab(THREE);
    send(&mut first, Command::Words("can S2 win the next election".into()));
    send(&mut first, Command::SetBound(0, 7));
    let state = &first.ask;
    assert!(state.is_unsaved);

    let mut second = lab(THREE);
    send(&mut second, Command::Resume(state.draft.record(&state.topics).to_string()));

    let resumed = &second.ask;
    assert_eq!(resumed.draft.words, "can S2 win the next election");
    assert_eq!(resumed.draft.id(&resumed.topics), "next-leader:S2");
    assert_eq!(resumed.bounds().steps, 7);
}

#[test]
fn the_lab_starts_from_the_grid_and_keeps_what_was_typed() {
    let mut lab = LabState::new(open_scenario("cluster paxos 3\nseed 7").unwrap().session);
    let shared = lab.ask.grid.clone();
    lab.open_grid();
    shared.borrow_mut().type_in((0, Column::Value(1)), "(10, X)");
    shared.borrow_mut().type_in((1, Column::Value(0)), "ten");
    lab.start_from_grid(false);
    assert!(shared.borrow().is_open && !lab.run.session().set_up().contains("given"));
    shared.borrow_mut().is_open = false;

    lab.open_grid();
    shared.borrow_mut().type_in((1, Column::Value(0)), "10");
    shared.borrow_mut().type_in((2, Column::Down), "on");
    lab.start_from_grid(false);
    let scenario = lab.run.session().to_scenario();
    assert!(
        scenario.ends_with("seed 7\ngiven A1 accepted=10:X\ngiven A2 promised=10\ncrash A3\n"),
        "{scenario}"
    );
    lab.open_grid();
    assert_eq!(shared.borrow().rows[0].text(Column::Value(1)), "(10, X)");

    lab.stash_and_open(open_scenario("cluster zab 3\nB: 1.1").unwrap().session);
    lab.open_grid();
    assert_eq!(shared.borrow().rows[1].text(Column::Entry(0)), "1.1");
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_question_of_every_new_lab_gets_a_verdict() {
    let mut undecided = Vec::new();
    for entry in &PROTOCOLS {
        let mut lab = LabState::fresh(entry.protocol().unwrap(), SEED, &[]).unwrap();
        send(&mut lab, Command::Open);

        let list = std::mem::take(&mut lab.ask.list);
        assert!((4..=8).contains(&list.offers.len()), "{}", entry.name);

        for offer in list.offers.iter().chain(if sweep::is_large() { &list.more[..] } else { &[] })
        {
            pick(&mut lab, &offer.id);
            let answer = format!("{}, {}: {}", entry.name, offer.id, finish(&mut lab));
            println!("{answer}");

            let search = search(&lab);
            let is_decided = |goal| {
                !matches!(
                    search.verdict(goal),
                    Verdict::Unfinished | Verdict::Failed | Verdict::Open
                )
            };
            assert_eq!((search.from.at.step, &*lab.refusal), (0, ""), "{answer}");
            undecided.extend((!(0..search.goals.len()).all(is_decided)).then_some(answer));
        }
    }
    assert_eq!(undecided, [""; 0]);
}

#[test]
fn questions_that_look_alike_get_opposite_answers() {
    for (cluster, possible, impossible) in [
        ("raft 5", "be-overwritten-uncommitted", "be-lost-committed"),
        ("paxos 3", "accept-two", "be-chosen-two"),
        ("two-phase-commit 3", "abort-after-yes", "commit-and-abort"),
        ("quorum-register 3", "replicas-differ", "stale-read"),
        ("pbft 4", "primaries-at-once", "execute-different"),
    ] {
        let mut lab = lab(&format!("cluster {cluster}\n"));
        for (id, verdict) in [(possible, Verdict::Yes), (impossible, Verdict::Impossible)] {
            pick(&mut lab, id);
            finish(&mut lab);
            assert_eq!(search(&lab).verdict(0), verdict, "{id}");
        }
    }
}

#[test]
fn an_impossible_election_is_marked_in_the_picture_and_tried_only_on_request() {
    let mut lab = lab(LECTURE);
    pick(&mut lab, "next-leader:S1");
    assert_eq!(finish(&mut lab), "No, that is impossible");
    assert_eq!((lab.run.shown.branch(), lab.run.shown.last_step), ("main", 0));
    assert!(lab.answer_emphasis().favors_logs);

    let rows = &lab.ask.roll_call.as_ref().unwrap().rows;
    let fate = |node| rows.iter().find(|it| it.node == node).unwrap().fate;
    assert_eq!([0, 1, 2].map(fate), [Fate::Counted, Fate::Rejected, Fate::Rejected]);

    send(&mut lab, Command::Replay(0));
    assert!(lab.playback.is_playing && lab.run.shown.branch() == "failed attempt");
    send(&mut lab, Command::Show(0));
    assert!(holds(&lab, "S1.currentTerm > 7 and leader = none"));
    assert!(lab.ask.roll_call.is_none());

    let mut second = self::lab(&lab.link().1.unwrap());
    send(&mut second, Command::Link(format!("{}&k={}", lab.ask.address, lab.run.step())));
    assert_eq!(second.run.shown.fingerprint, lab.run.shown.fingerprint);
    assert!(second.ask.shown_answer().is_some());
}
