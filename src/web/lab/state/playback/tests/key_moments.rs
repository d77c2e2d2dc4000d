//! The holds at key moments, and how long a viewer sees the count that decides.

use super::{FRAME_MS, Viewer};
use crate::web::action::{Panel, UiAction};
use crate::web::pace::Speed;
use quorarium_core::link::ready::KUBERNETES;
use quorarium_engine::protocol::headline::Count;
use quorarium_engine::protocols::PROTOCOLS;

const RAFT: &str = "cluster raft 5\nseed 7\nrun until leader != none\nrun 20ms";

/// Each lab's scenario, and what a viewer does there. An empty action waits for the first leader.
const LABS: [(&str, &[&str]); 12] = [
    ("cluster raft 5", FAILOVER),
    ("cluster multi-paxos 5", FAILOVER),
    ("cluster zab 5", FAILOVER),
    ("cluster paxos 5", &["propose P1 X", "propose P2 Y"]),
    ("cluster quorum-register 5", &["request x=1 to A", "request get x to E"]),
    ("cluster two-phase-commit 3", &["propose C1 commit"]),
    ("cluster two-phase-commit-raft 3", &["", "propose leader commit"]),
    ("cluster pbft 4", &["request x=1", "request x=2"]),
    ("cluster pbft 4\ncrash A", &["request x=1 to B"]),
    ("cluster etcd 3", &["", "request put foo bar", "request get foo", "crash leader"]),
    ("cluster zookeeper 3", &["", "request create /app", "crash leader"]),
    (KUBERNETES.scenario, &["kubectl apply web replicas=2"]),
];

const FAILOVER: &[&str] = &["", "request x=1", "request x=2", "crash leader", "request x=3"];

impl Viewer {
    /// Watches until there is a leader if the lab needs one, and only routine has happened for a while.
    fn until_calm(&mut self, needs_leader: bool) {
        self.until(|it| !needs_leader || it.leader().is_some());
        loop {
            let notable = self.lab.run.session().world().last_notable_step();
            self.watch(3.0);
            if notable == self.lab.run.session().world().last_notable_step() && !self.is_holding() {
                return;
            }
            assert!(self.at < 600_000.0, "never calm: {:?}", self.headlines);
        }
    }

    /// The lengths of the holds that are over, in tenths of a second.
    fn hold_lengths(&self) -> Vec<u32> {
        let holds = self.holds.complete().iter().filter(|(step, _)| step.is_some());
        holds.map(|(_, length)| (length / 100.0).round() as u32).collect()
    }
}

fn is_deciding(count: &Count) -> bool {
    count.known.len() == count.needed()
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_deciding_count_of_every_election_and_request_stays_long_enough() {
    // The plain register decides nothing, and a learner's code has no lab until it is written.
    let counting = PROTOCOLS.iter().filter(|it| it.name != "register");
    for protocol in counting.map(|it| format!("cluster {} ", it.name)) {
        assert!(LABS.iter().any(|(cluster, _)| cluster.starts_with(&protocol)), "{protocol}");
    }

    let mut failures = Vec::new();
    for (cluster, actions) in LABS {
        let mut viewer = Viewer::new(cluster);
        for action in actions {
            viewer.frame();
            let first = viewer.tallies.0.len();
            if !action.is_empty() {
                viewer.act(action);
            }
            viewer.until_calm(action.is_empty() || action.starts_with("crash"));

            let tallies = viewer.tallies.0[first..].iter();
            let lengths = tallies.filter(|(count, _)| count.as_ref().is_some_and(is_deciding));
            let lengths: Vec<f64> = lengths.map(|(_, length)| *length).collect();
            if !lengths.iter().any(|length| *length >= 1_200.0) {
                failures.push(format!("{cluster}, \"{action}\": {lengths:?}"));
            }
        }

        // With `--nocapture`, this shows how each lab is paced.
        println!("{cluster}: {:.0?}", viewer.headlines.0);

        let held = viewer.holds.0.iter().filter_map(|(step, ms)| step.filter(|_| *ms >= 1_200.0));
        let moments = viewer.lab.run.session().key_moments();
        let held: Vec<u64> = held.filter(|step| moments.contains(step)).collect();
        if held.is_empty() || !moments.ends_with(&held) {
            failures.push(format!("{cluster} holds at {held:?} of {moments:?}"));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn replies_are_counted_one_at_a_time() {
    let mut viewer = Viewer::new(RAFT);
    viewer.act("request x=1");
    let seconds = viewer.until(Viewer::is_holding) + viewer.until(|it| !it.is_holding());
    assert!((4.0..6.0).contains(&seconds), "a write takes {seconds} s");

    let counts =
        viewer.tallies.0.iter().filter_map(|(it, ms)| Some((it.as_ref()?.known.len(), *ms)));
    let counts: Vec<_> = counts.collect();
    std::assert_matches!(counts[..], [(1, _), (2, 330.0..), (3, 2_500.0..)], "{counts:?}");
}

#[test]
fn a_hold_is_shorter_after_three_of_its_kind_and_is_skipped_at_high_speeds() {
    let mut viewer = Viewer::new(RAFT);
    for quarters in [4, 4, 4, 4, 8, 16, 64] {
        viewer.lab.apply(UiAction::Speed(Speed(quarters)));
        viewer.act("request x=1");
        viewer.until(Viewer::has_replies);
        viewer.watch(4.0);
    }
    assert_eq!(viewer.hold_lengths(), [25, 25, 25, 12, 6]);
}

#[test]
fn during_a_hold_the_clock_stops_and_the_next_messages_stay_docked() {
    let mut viewer = Viewer::new("cluster raft 5\ntimeout A");
    viewer.until(Viewer::is_holding);
    let moment = viewer.lab.run.shown.scene.moment.clone().expect("a moment");
    let clock = viewer.lab.playback.clock;
    let has_left = |viewer: &Viewer| {
        let mut trips = viewer.lab.playback.traffic.trips().iter();
        trips.any(|it| moment.next.contains(&it.message.number) && it.progress() > 0)
    };
    assert_eq!(moment.next.len(), 4);

    while viewer.is_holding() {
        assert_eq!((viewer.lab.playback.clock, viewer.lab.run.step()), (clock, moment.step));
        assert_eq!(viewer.lab.playback.caption(), Some(&*moment.caption));
        assert!(!has_left(&viewer));
        let trips = viewer.lab.playback.traffic.trips();
        assert!(trips.iter().all(|it| !it.is_in_flight() || it.progress() <= 750));
        viewer.frame();
    }
    assert!(viewer.until(has_left) * 1_000.0 < 20.0 * FRAME_MS);
}

#[test]
fn space_and_why_pause_a_hold_and_a_step_or_an_action_ends_it() {
    let cases = [
        (UiAction::TogglePlay, 0, false),
        (UiAction::Panel(Panel::Why), 0, false),
        (UiAction::StepBy(1), 1, false),
        (UiAction::Statement("crash E".to_string()), 1, true),
    ];
    for (action, steps, plays_on) in cases {
        let mut viewer = Viewer::new("cluster raft 5\ntimeout A");
        viewer.until(Viewer::is_holding);
        let step = viewer.lab.run.step();

        viewer.lab.apply(action.clone());
        viewer.frame();
        assert!(!viewer.is_holding(), "{action:?}");
        assert_eq!(
            (viewer.lab.run.step(), viewer.lab.playback.is_playing),
            (step + steps, plays_on)
        );
    }
}

#[test]
fn stepping_back_to_a_key_moment_docks_its_messages_again() {
    let mut viewer = Viewer::new("cluster raft 5\ntimeout A");
    viewer.until(Viewer::is_holding);
    let lab = &mut viewer.lab;
    let next = lab.run.shown.scene.moment.clone().expect("a moment").next;

    for steps in [1, -1] {
        lab.apply(UiAction::StepBy(steps));
        [0.0, 1_000.0].into_iter().for_each(|at| lab.tick(at));
        let trips = lab.playback.flights(&lab.run, None).trips.iter();
        let drawn = trips.filter(|it| it.is_drawn() && next.contains(&it.message.number));
        assert_eq!(drawn.count() == 0, steps < 0);
    }
}

#[test]
fn a_replay_holds_too_and_can_be_paused_there() {
    let mut viewer = Viewer::new("cluster raft 5\ntimeout A\nrun 20ms");
    let last = viewer.lab.run.step();
    viewer.lab.replay_from(0);
    viewer.until(Viewer::is_holding);
    let step = viewer.lab.run.step();

    viewer.lab.apply(UiAction::TogglePlay);
    viewer.watch(5.0);
    assert_eq!((viewer.lab.run.step(), viewer.lab.playback.is_moving()), (step, false));

    viewer.lab.apply(UiAction::TogglePlay);
    viewer.until(|it| !it.lab.playback.is_moving());
    assert_eq!(viewer.lab.run.step(), last);
}

#[test]
fn with_reduced_motion_playback_stops_at_the_deciding_step() {
    let mut viewer = Viewer::new(RAFT);
    viewer.lab.playback.reduced_motion = true;
    viewer.act("request x=1");
    viewer.watch(10.0);
    assert_eq!(viewer.hold_lengths(), [30]);
}

#[test]
fn the_way_to_a_question_has_no_captions() {
    let mut viewer = Viewer::new("cluster raft 5\ntimeout A");
    viewer.lab.playback.hides_captions = true;
    viewer.until(Viewer::is_holding);
    assert_eq!((viewer.lab.playback.caption(), viewer.lab.spoken()), (Some(""), ""));
}

#[test]
fn headline_navigation_stops_at_each_key_moment_of_the_branch() {
    let writes = "\nrequest x=1\nrun 20ms".repeat(2);
    let mut lab = Viewer::new(&format!("{RAFT}{writes}")).lab;
    lab.playback.reduced_motion = true;
    let moments = lab.run.session().key_moments();
    assert_eq!(moments.len(), 3);

    for is_forward in [false, true] {
        let mut visited = Vec::new();
        while lab.run.step() != if is_forward { moments[2] } else { 0 } {
            lab.apply(UiAction::Headline(is_forward));
            visited.push(lab.run.step());
            assert!(visited.len() < 30, "{visited:?}");
        }
        assert!(moments[..2].iter().all(|step| visited.contains(step)), "{visited:?}");
    }

    lab.apply(UiAction::Seek(moments[2] - 1));
    lab.apply(UiAction::Statement("crash leader".to_string()));
    assert_eq!(lab.run.session().key_moments(), moments[..2]);
}

#[test]
fn skipping_visits_each_key_moment_and_leaves_an_idle_run_alone() {
    for is_playing in [true, false] {
        let mut viewer = Viewer::new("cluster zab 3");
        viewer.lab.playback.is_playing = is_playing;
        let mut visited = Vec::new();
        while viewer.leader().is_none() {
            viewer.lab.apply(UiAction::Skip);
            assert_eq!(viewer.lab.refusal, "");
            viewer.watch(1.0);
            assert_eq!(viewer.is_holding(), is_playing);
            visited.push(viewer.lab.run.step());
        }
        assert_eq!(visited, viewer.lab.run.session().key_moments());

        viewer.lab.apply(UiAction::Skip);
        assert!(viewer.lab.refusal.starts_with("No key moment"));
        assert_eq!(visited.last(), Some(&viewer.lab.run.session().last_step()));
    }
}

#[test]
fn a_run_that_has_played_to_its_end_rests_on_its_outcome() {
    let mut viewer = Viewer::new("cluster pbft 4\nrequest x=1");
    viewer.until(|it| !it.lab.playback.is_moving());

    let says = &viewer.lab.run.shown.explanation.as_ref().unwrap().says;
    assert!(says.ends_with("so the result is correct."), "{says}");
}
