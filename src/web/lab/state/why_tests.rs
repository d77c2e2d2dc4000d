//! Tests of the clicks that ask why, of remedies, and of the stall line.

use super::LabState;
use super::inquiry::Help;
use crate::web::action::{Panel, UiAction};
use quorarium_core::session::opening::open::open_scenario;

/// Only A and C have y←7, which is entry 2.
const SHORT: &str = "cluster raft 5; seed 3; set disk 5ms; set client-network on; timeout C; \
    run until all.commitIndex = 1 and inFlight = 0; crash D; isolate E; request y=7 to C; \
    run until B.log.length = 2; crash B; run until C.matchIndex[A] = 2 and inFlight = 0";

const NO_PRIMARY: &str = "cluster pbft 4; crash A";
const CANDIDATE: &str = "cluster raft 5; isolate A; timeout A";

/// A lab that is refreshed after each action and frame, as on its page.
struct Page {
    lab: LabState,
    now: f64,
}

impl Page {
    fn open(lines: &str) -> Page {
        let opened = open_scenario(&lines.replace("; ", "\n")).expect(lines);
        Page { lab: LabState::new(opened.session), now: 0.0 }
    }

    fn act(&mut self, actions: &str) {
        for action in actions.split("; ") {
            match UiAction::parse(action).expect(action) {
                UiAction::Remedy(index) => self.lab.perform_remedy(index),
                action => self.lab.apply(action),
            }
            self.lab.explain();
        }
    }

    fn until(&mut self, holds: impl Fn(&LabState) -> bool) {
        while !holds(&self.lab) {
            assert!(self.now < 120_000.0, "{}", self.lab.run.sentence());
            self.now += 50.0;
            self.lab.tick(self.now);
            self.lab.explain();
        }
    }
}

fn is_stalled(lab: &LabState) -> bool {
    lab.run.stall_line.shown().is_some()
}

#[test]
fn a_click_on_something_that_waits_pauses_and_asks_why() {
    let unchosen = "cluster paxos 3; propose P1 X";
    for (run, target) in
        [(SHORT, "cell-2-2"), (SHORT, "client-0"), (CANDIDATE, "node-0"), (unchosen, "cell-2-0")]
    {
        let mut page = Page::open(run);
        page.act(&format!("play; press {target}"));
        assert!(!page.lab.playback.is_playing, "{target}");
        assert!(page.lab.run.explained.roll_call.is_some(), "{target}");

        page.act("panel target");
        assert_eq!(page.lab.view_options.panel, Some(Panel::Target));
        page.act(&format!("why selected; press {target}"));
        assert_eq!((page.lab.view_options.panel, page.lab.view_options.selected), (None, None));
    }
}

#[test]
fn a_follower_opens_its_actions_and_so_does_a_candidate_during_a_goal() {
    for (help, target) in [(Help::Remedies, "node-1"), (Help::Reasons, "node-0")] {
        let mut page = Page::open(CANDIDATE);
        page.lab.inquiry.help = help;
        page.act(&format!("play; press {target}"));
        assert_eq!(page.lab.view_options.panel, Some(Panel::Target));
        assert!(page.lab.playback.is_playing);
    }
}

#[test]
fn a_candidate_that_is_about_to_win_opens_its_actions() {
    let mut page = Page::open("cluster raft 5; timeout A");
    page.act("press node-0");
    assert_eq!(page.lab.view_options.panel, Some(Panel::Target));
}

#[test]
fn playback_keeps_no_answer() {
    let mut page = Page::open(SHORT);
    page.act("press cell-2-2; play");
    assert!(page.lab.run.explained.why_not.is_none() && page.lab.run.explained.roll_call.is_none());

    page.act("play");
    assert!(page.lab.run.explained.why_not.is_some());
}

#[test]
fn a_remedy_is_recorded_and_plays_until_the_wait_ends() {
    for actions in ["press cell-2-2; remedy 0", "play; remedy"] {
        let mut page = Page::open(SHORT);
        page.act(actions);
        assert!(page.lab.run.session().to_scenario().contains("restart B"), "{actions}");
        assert!(page.lab.playback.is_playing && !is_stalled(&page.lab), "{actions}");
        page.until(|lab| lab.run.shown.scene.clients[0].heard.is_some());
    }
}

#[test]
fn a_goal_hides_the_remedy_and_a_prediction_hides_the_reason() {
    let mut page = Page::open(SHORT);
    page.lab.inquiry.help = Help::Reasons;
    page.act("press cell-2-2; remedy 0");
    assert_eq!(page.lab.run.stall_line.shown().expect("a stall").remedy, None);
    assert!(!page.lab.run.shown.scene.nodes[1].up);

    page.lab.inquiry.help = Help::Nothing;
    page.lab.explain();
    assert!(!is_stalled(&page.lab) && page.lab.run.explained.why_not.is_none());
}

#[test]
fn play_responds_at_once_and_a_stall_replaces_its_notice() {
    for (run, stalls) in [(NO_PRIMARY, true), ("cluster pbft 4", false)] {
        let mut lab = Page::open(run).lab;
        lab.apply(UiAction::TogglePlay);
        (0..5).for_each(|frame| lab.tick(f64::from(frame) * 50.0));
        assert!(!lab.playback.is_playing && !lab.refusal.is_empty(), "{run}");

        lab.explain();
        assert_eq!((is_stalled(&lab), lab.refusal.is_empty()), (stalls, stalls), "{run}");
        assert_eq!(lab.run.stall_line.presses, 1);
    }
}

#[test]
fn a_stall_waits_for_the_caption_is_announced_once_and_yields_to_a_step() {
    let mut page = Page::open("cluster raft 3; timeout A; run 30ms; crash B");
    page.act("play; do crash C");
    page.until(is_stalled);
    assert!(page.now >= 2_000.0);

    let cause = page.lab.run.stall_line.shown().expect("a stall").cause.clone();
    assert_eq!(std::mem::take(&mut page.lab.playback.narration), cause);
    page.act("play");
    assert!(is_stalled(&page.lab) && page.lab.spoken().is_empty());

    page.act("step");
    assert!(!is_stalled(&page.lab));
}

#[test]
fn a_fresh_lab_and_a_manual_step_keep_their_sentences() {
    for run in ["cluster paxos 3", "cluster raft 3; network manual; timeout A; deliver A->B"] {
        let mut lab = Page::open(run).lab;
        lab.explain();
        assert!(!is_stalled(&lab), "{run}");
    }
}

#[test]
fn why_explains_a_blocked_client_whatever_the_headline_is_about() {
    let cases = [
        (
            "cluster zookeeper 3; set session-timeout 4s; run 1s; recipe c1 lock /a; run 100ms; \
             recipe c2 lock /a; run 100ms; crash c1; run 500ms",
            "c1 holds the lock, but has crashed.",
        ),
        (
            "cluster multi-paxos 3; timers manual; timeout A; run 20ms; request x=1; \
             hold A->* Accept all; request y=2 as c2; run 50ms",
            "The Accept messages from A to B and C are held.",
        ),
    ];
    for (run, cause) in cases {
        let mut page = Page::open(run);
        page.act("end; panel why");
        let why = page.lab.run.explained.why_not.as_ref().expect(run);
        assert!(why.answer[0].starts_with(cause), "{why}");
    }
}
