//! Tests of actions on the state.

use super::*;
use crate::web::action::{Panel, Sheet};
use quorarium_core::link::View;
use std::collections::BTreeMap;

fn lab() -> LabState {
    LabState::new(open_session("cluster raft 5\nseed 7\n").expect("a set-up"))
}

fn done(actions: &[&str]) -> LabState {
    let mut lab = lab();
    lab.playback.reduced_motion = true;
    for action in actions {
        lab.apply(UiAction::parse(action).unwrap_or_else(|| panic!("{action} is no action")));
    }
    lab
}

#[test]
fn steps_go_forward_and_back() {
    assert_eq!(done(&["by 8", "back"]).run.step(), 0, "nothing is recorded beyond the start");
    let lab = done(&["step", "step", "step", "back", "by -10", "end", "back"]);
    assert_eq!((lab.run.step(), lab.run.shown.last_step), (2, 3));
}

#[test]
fn a_clicker_goes_from_headline_to_headline() {
    let mut lab = done(&["headline next"]);
    let mut seen = vec![(lab.run.step(), lab.run.shown.scene.headline.clone())];
    while lab.run.shown.scene.headline != "B wins term 1." {
        assert!(seen.len() < 10, "{seen:?}");
        lab.apply(UiAction::Headline(true));
        seen.push((lab.run.step(), lab.run.shown.scene.headline.clone()));
    }
    assert!(seen.array_windows().all(|[one, next]| one.0 < next.0 && one.1 != next.1), "{seen:?}");
    while let Some(there) = seen.pop() {
        assert_eq!((lab.run.step(), lab.run.shown.scene.headline.clone()), there);
        lab.apply(UiAction::Headline(false));
    }
    assert_eq!(lab.run.step(), 0);
}

#[test]
fn pressing_a_target_toggles_its_panel() {
    let shown = |actions: &[&str]| {
        let ViewOptions { selected, panel, inspected_node, .. } = done(actions).view_options;
        (selected, panel, inspected_node)
    };
    let node = Some(Target::Node(2));
    assert_eq!(shown(&["press node-2"]), (node, Some(Panel::Target), 2));
    assert_eq!(shown(&["press node-2", "press node-2"]), (None, None, 2));
    assert_eq!(shown(&["press node-2", "close"]), (None, None, 2));
    assert_eq!(shown(&["select node-2", "close"]), (None, None, 2));
    let link = Some(Target::Link(0, 3));
    assert_eq!(shown(&["press node-2", "press link-0-3"]), (link, Some(Panel::Target), 2));
    assert_eq!(shown(&["press variable-1-0"]).1, Some(Panel::Why));
    assert_eq!(shown(&["select node-1"]).1, None, "the keyboard only goes there");
}

#[test]
fn no_key_acts_on_a_node_that_is_not_selected() {
    let selections: [&[&str]; 4] =
        [&[], &["press node-2", "close"], &["press node-2", "press link-0-3"], &["select node-8"]];
    let letters = "kitcl".chars().map(UiAction::Letter);
    for key in letters.chain([UiAction::OfNode(-1), UiAction::OpenSelected]) {
        for selection in selections {
            let mut lab = done(&[&["do step 20"], selection].concat());
            let before = (lab.run.shown.fingerprint, lab.view_options.clone());
            lab.apply(key.clone());
            assert_eq!(
                (lab.run.shown.fingerprint, lab.view_options),
                before,
                "{key:?} after {selection:?}"
            );
        }
    }
    let mut lab = done(&["select node-2"]);
    lab.apply(UiAction::Letter('k'));
    assert!(!lab.run.shown.scene.nodes[2].up);
}

#[test]
fn an_impossible_statement_is_rejected_and_takes_no_step() {
    for action in ["do restart A", "do crash Z", "do x = = 1", "do drop #999"] {
        let lab = done(&["step", action]);
        assert!(!lab.refusal.is_empty(), "{action}");
        assert_eq!((lab.run.step(), lab.run.shown.last_step), (1, 1), "{action}");
    }
}

#[test]
fn a_membership_change_that_the_leader_rejects_is_still_a_step() {
    let lab = done(&["do run until leader != none", "do remove C", "do remove B"]);
    assert!(lab.refusal.contains("rejects the"), "{}", lab.refusal);
    assert!(lab.run.shown.line().is_some(), "it can be gone back to");
}

#[test]
fn acting_in_the_past_keeps_the_old_future() {
    let lab = done(&["step", "step", "step", "step", "back", "back", "do crash A"]);
    assert_eq!((lab.run.step(), lab.run.shown.branches.len()), (3, 2));
}

#[test]
fn the_why_panel_explains_the_step_or_the_selected_variable() {
    let explained = |actions: &[&str]| {
        let mut lab = done(actions);
        lab.explain();
        lab.run.explained
    };
    assert_eq!(explained(&["step"]).why, None, "nobody asks");
    let says =
        |actions: &[&str]| explained(actions).why.expect("an answer").sentences[0].what.clone();
    assert!(says(&["step", "why step"]).ends_with("votes for itself."));
    assert_eq!(says(&["press variable-0-1"]), "A's role is follower.");
    assert_eq!(explained(&["panel why"]).why, None, "nothing has happened");
    let elected = ["by 1", "do run until leader != none", "panel why"];
    assert_eq!(explained(&elected).quorums.len(), 1);
    assert!(
        done(&["quorum"]).view_options.shows_quorums
            && !done(&["quorum", "quorum"]).view_options.shows_quorums
    );
}

#[test]
fn one_sheet_is_open_at_a_time() {
    assert_eq!(done(&["sheet share", "sheet keys"]).view_options.sheet, Some(Sheet::Keys));
    assert_eq!(done(&["sheet share", "sheet share"]).view_options.sheet, None);
    assert_eq!(done(&["view tables"]).view_options.view, View::Tables);
}

#[test]
fn a_run_can_be_restored_after_a_reset_or_a_new_cluster() {
    let mut lab = done(&["step", "step", "step", "do crash A", "back"]);
    let (state, branches) = (lab.run.shown.fingerprint, lab.run.shown.branches.clone());
    for begins_anew in ["reset", "set-up cluster 3"] {
        lab.apply(UiAction::parse(begins_anew).expect("an action"));
        assert_eq!((lab.run.step(), lab.run.shown.last_step), (0, 0), "{begins_anew}");
        assert!(lab.sharing.notice.contains("4 steps"), "{}", lab.sharing.notice);
        lab.apply(UiAction::BringBack);
        assert_eq!((lab.run.step(), lab.run.shown.last_step), (3, 4), "{begins_anew}");
        assert_eq!((lab.run.shown.fingerprint, &lab.run.shown.branches), (state, &branches));
        assert!(!lab.run.has_stashed(), "nothing was recorded in between");
    }
}

#[test]
fn simultaneous_steps_are_played_one_by_one() {
    let figure =
        quorarium_core::scenario::presets::named("raft", "figure-8").expect("a preset").text;
    let Ok(reading) = quorarium_core::session::opening::open::open_within(figure, None) else {
        panic!()
    };
    let mut lab = LabState::new(reading.session);
    lab.apply(UiAction::Seek(0));
    lab.apply(UiAction::TogglePlay);
    let mut seen = vec![0];
    for frame in 0..300 {
        lab.tick(f64::from(frame) * 16.7);
        if seen.last() != Some(&lab.run.step()) {
            seen.push(lab.run.step());
        }
    }
    assert!(
        seen.len() > 5 && seen.array_windows().all(|[one, next]| *next == *one + 1),
        "{seen:?}"
    );
    assert!(seen.len() < 20, "{} steps in five seconds", seen.len());
}

#[test]
fn votes_are_seen_in_flight_and_silence_passes_quickly() {
    let mut lab = lab();
    lab.apply(UiAction::TogglePlay);
    let mut seen: BTreeMap<u64, (f64, f64)> = BTreeMap::new();
    let leads = |lab: &LabState| lab.run.shown.scene.leader().is_some();
    let mut now = 0.0;
    while !leads(&lab) {
        now += 1_000.0 / 60.0;
        assert!(now < 10_000.0, "nobody leads after ten seconds");
        lab.tick(now);
        for message in &lab.run.shown.scene.messages {
            seen.entry(message.number).or_insert((now, now)).1 = now;
        }
    }
    let still_flying = &lab.run.shown.scene.messages;
    seen.retain(|number, _| still_flying.iter().all(|message| message.number != *number));
    assert!(seen.len() >= 4, "{seen:?}");
    for (from, to) in seen.values() {
        assert!(to - from >= 480.0, "{seen:?}");
    }
    // The first election begins after some 170 simulated milliseconds.
    assert!(seen.values().all(|(from, _)| *from < 3_000.0), "{seen:?}");
}

#[test]
fn an_action_in_presenter_mode_starts_a_detour() {
    let mut lab = done(&["by 8", "do run until leader != none", "step", "step", "back", "present"]);
    let (step, last, before) = (lab.run.step(), lab.run.shown.last_step, lab.run.shown.fingerprint);
    for lines in [2, 3] {
        lab.apply(UiAction::parse("do crash A").expect("an action"));
        assert_eq!((lab.run.shown.branches.len(), lab.run.step()), (lines, step + 1));
        let bookmark = lab.playthrough.origin().cloned().expect("a place to come back to");
        lab.apply(UiAction::go_to(&bookmark));
        assert_eq!(
            (lab.run.step(), lab.run.shown.last_step, lab.run.shown.fingerprint),
            (step, last, before)
        );
        assert!(!lab.playthrough.has_left());
    }
    let names: Vec<&str> = lab.run.shown.branches.iter().map(|line| &*line.name).collect();
    assert_eq!(names[1..], ["detour", "detour 2"]);
}

#[test]
fn an_impossible_action_or_a_wait_starts_no_detour() {
    for action in ["do restart A", "do crash Z", "do run 5ms", "step"] {
        let lab = done(&["do run until leader != none", "present", action]);
        assert_eq!((lab.run.shown.branches.len(), lab.playthrough.origin()), (1, None), "{action}");
    }
}

#[test]
fn an_action_at_the_last_step_also_starts_a_detour() {
    let lab = done(&["do run until leader != none", "present", "do crash A", "step"]);
    let bookmark = lab.playthrough.origin().cloned().expect("a place to come back to");
    let main = &lab.run.shown.branches[0];
    assert_eq!(
        (main.last_step, &*main.name),
        (bookmark.step, &*bookmark.branch),
        "nothing was added to it"
    );
}

#[test]
fn only_the_request_form_rejects_an_ambiguous_command() {
    let mut lab = done(&["do request x+=1 to A as c1"]);
    assert_eq!((&*lab.refusal, lab.run.step()), ("", 1));
    lab.apply(UiAction::Sheet(Sheet::Request));
    lab.apply(UiAction::Statement("request x+=1 to A as c1".to_string()));
    assert!(lab.refusal.contains("cannot do arithmetic") && lab.run.step() == 1);
    lab.apply(UiAction::Statement("request \"x+=1\" to A as c1".to_string()));
    assert_eq!((&*lab.refusal, lab.run.step()), ("", 2));
}

#[test]
fn the_request_form_rejects_a_textbook_read() {
    let mut lab = done(&[]);
    lab.apply(UiAction::Sheet(Sheet::Request));
    lab.apply(UiAction::Statement("request Rx1 to A as c1".to_string()));

    assert_eq!(lab.run.step(), 0);
    assert!(lab.refusal.contains("write get x"), "{}", lab.refusal);
}

#[test]
fn a_write_copies_long_logs_only_once_a_table_shows_them() {
    let text = "cluster raft 3\nset clients 8\nrun until answered >= 200\nset clients 0\nrun 100ms";
    let mut lab =
        LabState::new(quorarium_core::session::opening::open::open_scenario(text).unwrap().session);
    let entries = |lab: &LabState| lab.run.node(0).unwrap().view.as_ref().unwrap().log.len();

    lab.apply(UiAction::Statement("request x=1".to_string()));
    assert!(entries(&lab) < 100 && !lab.playback.is_playing);

    lab.apply(UiAction::NextView);
    assert!(entries(&lab) > 200 && lab.run.shown.before.is_some());
}
