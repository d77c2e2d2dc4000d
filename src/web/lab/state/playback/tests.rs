//! What a viewer sees of a run that plays. The frames are simulated, so nothing here depends on the machine's speed.

use crate::web::action::UiAction;
use crate::web::lab::state::LabState;
use crate::web::pace::Speed;
use quorarium_core::presets::PRESETS;
use quorarium_core::session::runner::end_of_scenario;
use quorarium_core::session::scene::MessageEnd;
use std::collections::BTreeMap;

const FRAME_MS: f64 = 1_000.0 / 60.0;

/// A lab that plays, and what has been on its screen.
struct Viewer {
    lab: LabState,
    at: f64,
    /// The kind of each message that was drawn, and the times at which it appeared and was gone.
    messages: BTreeMap<u64, (&'static str, f64, f64)>,
    /// Each caption, and the time at which it appeared. An empty one follows a caption that has been cleared.
    captions: Vec<(String, f64)>,
}

impl Viewer {
    fn new(text: &str) -> Viewer {
        Viewer::of(LabState::new(end_of_scenario(text, "test").expect("a scenario")))
    }

    fn of(mut lab: LabState) -> Viewer {
        lab.playback.pauses_at_consequences = false;
        lab.apply(UiAction::TogglePlay);
        Viewer { lab, at: 0.0, messages: BTreeMap::new(), captions: vec![(String::new(), 0.0)] }
    }

    fn act(&mut self, statement: &str) {
        self.lab.apply(UiAction::Statement(statement.to_string()));
        assert_eq!(self.lab.refusal, "");
    }

    fn frame(&mut self) {
        let (lab, clock) = (&mut self.lab, self.at);
        let before = lab.playback.clock;
        lab.tick(clock);
        assert!(lab.playback.clock >= before, "the clock runs backward");
        self.at += FRAME_MS;
        for trip in lab.playback.flights(&lab.run, None).1.trips.iter().filter(|it| it.is_drawn()) {
            let seen = (trip.message.kind, clock, clock);
            self.messages.entry(trip.message.number).or_insert(seen).2 = self.at;
        }
        let caption = lab.playback.caption().unwrap_or_default();
        if self.captions.last().is_some_and(|(last, _)| last != caption) {
            self.captions.push((caption.to_string(), clock));
        }
    }

    /// Watches until something is true, and returns how many seconds that took.
    fn until(&mut self, is_reached: impl Fn(&Viewer) -> bool) -> f64 {
        let start = self.at;
        while !is_reached(self) {
            assert!(self.at < start + 120_000.0, "stuck at step {}", self.lab.run.step());
            self.frame();
        }
        (self.at - start) / 1_000.0
    }

    fn watch(&mut self, seconds: f64) {
        let end = self.at + seconds * 1_000.0;
        self.until(|it| it.at >= end);
    }

    fn leader(&self) -> Option<String> {
        let scene = &self.lab.run.shown.scene;
        Some(scene.nodes[scene.leader()?].name.clone())
    }

    fn has_read(&self, words: &str) -> bool {
        self.captions.iter().any(|(caption, _)| caption.contains(words))
    }

    /// Checks that every message and caption that is gone was there for long enough.
    fn check_durations(&self, what: &str) {
        let gone = self.messages.iter().filter(|(_, (.., end))| *end < self.at);
        for (number, (kind, start, end)) in gone {
            assert!(end - start > 599.9, "{what}: {kind} #{number} lasts {} ms", end - start);
        }
        for pair in self.captions.windows(2).filter(|pair| !pair[0].0.is_empty()) {
            let ((caption, start), (_, end)) = (&pair[0], &pair[1]);
            let is_over = !self.lab.playback.is_playing && Some(&pair[1]) == self.captions.last();
            assert!(is_over || end - start > 1_999.9, "{what}: {caption} lasts {} ms", end - start);
        }
    }
}

#[test]
fn a_failover_can_be_followed_and_is_over_soon() {
    for (protocol, limit) in [("raft", 10.0), ("multi-paxos", 10.0), ("zab", 20.0)] {
        for seed in 1..=2 {
            let what = format!("{protocol}, seed {seed}");
            let mut viewer = Viewer::new(&format!("cluster {protocol} 5\nseed {seed}\n"));
            viewer.until(|it| it.leader().is_some());
            viewer.watch(4.0);
            viewer.act("request x=1");
            viewer.until(|it| it.has_read("x←1 is c"));
            viewer.watch(3.0);
            viewer.act(&format!("crash {}", viewer.leader().expect("a leader")));
            let seconds = viewer.until(|it| it.leader().is_some());
            assert!(seconds <= limit, "{what}: {seconds} s");
            viewer.watch(6.0);
            viewer.check_durations(&what);
        }
    }
}

#[test]
fn a_proposal_can_be_followed() {
    let mut viewer = Viewer::new("cluster paxos proposers=2 acceptors=3 learners=1\n");
    viewer.act("propose P1 tea");
    viewer.until(|it| !it.lab.playback.is_playing);
    viewer.frame();
    viewer.check_durations("paxos");
    assert!(viewer.messages.len() >= 12, "{:?}", viewer.messages);
}

#[test]
fn a_round_of_heartbeats_takes_about_a_second_and_all_of_it_is_drawn() {
    for protocol in ["raft", "multi-paxos", "zab"] {
        let text = format!("cluster {protocol} 5\nrun until leader != none\nrun 210ms");
        let mut viewer = Viewer::new(&text);
        viewer.watch(13.0);
        let numbers: Vec<u64> = viewer.messages.keys().copied().collect();
        assert!(numbers.windows(2).all(|pair| pair[0] + 1 == pair[1]), "{protocol}: {numbers:?}");
        assert!((80..=88).contains(&numbers.len()), "{protocol}: {}", numbers.len());
        assert_eq!(viewer.captions.len(), 1, "{protocol}: {:?}", viewer.captions);
    }
}

#[test]
fn pacing_never_changes_a_run() {
    let text = "cluster raft 5\nset loss 10%\nrun until leader != none\nrequest x=1\nrequest y=2";
    let mut plain = end_of_scenario(text, "test").expect("a scenario");
    for (speed, reduced_motion) in
        Speed::ALL.map(|it| (it, false)).into_iter().chain([(Speed(4), true)])
    {
        let mut viewer = Viewer::new(text);
        viewer.lab.playback.reduced_motion = reduced_motion;
        viewer.lab.apply(UiAction::Speed(speed));
        viewer.until(|it| it.lab.run.step() >= 60);
        while plain.last_step() < viewer.lab.run.step() {
            plain.step();
        }
        plain.seek(viewer.lab.run.step());
        assert_eq!(viewer.lab.run.shown.fingerprint, plain.fingerprint(), "{speed:?}");
    }
}

#[test]
fn a_step_down_is_always_announced() {
    for protocol in ["raft", "multi-paxos", "zab"] {
        let mut viewer =
            Viewer::new(&format!("cluster {protocol} 5\nrun until leader != none\nrun 60ms"));
        let old = viewer.leader().expect("a leader");
        viewer.act(&format!("isolate {old}"));
        viewer.until(|it| it.leader().is_some_and(|new| new != old));
        viewer.act("heal");
        viewer.watch(8.0);
        assert!(viewer.has_read("steps down"), "{protocol}: {:?}", viewer.captions);
        viewer.check_durations(protocol);
    }
}

#[test]
fn captions_have_at_most_twelve_words() {
    let mut all = Vec::new();
    for preset in PRESETS.iter().step_by(9) {
        let mut session = end_of_scenario(preset.text, "preset").expect("it holds");
        let last = session.last_step().min(80);
        session.seek(0);
        let mut lab = LabState::new(session);
        let mut captions = super::Captions::after(&lab.run.shown.scene);
        for step in 1..=last {
            lab.run.take_step();
            lab.run.refresh(true);
            if captions.follow(&lab.run, step as f64 * 10_000.0) {
                all.push(captions.shown().to_string());
            }
        }
    }
    assert!(all.len() > 10 && all.iter().all(|it| it.split(' ').count() <= 12), "{all:#?}");
}

#[test]
fn with_reduced_motion_one_wave_stands_in_the_middle_of_its_links() {
    let mut viewer = Viewer::new("cluster raft 5\nset latency 1ms\ntimeout A");
    viewer.lab.playback.reduced_motion = true;
    let mut waves = Vec::new();
    for _ in 0..3 {
        viewer.watch(0.8);
        let lab = &mut viewer.lab;
        let trips = lab.playback.flights(&lab.run, None).1.trips;
        assert!(trips.iter().all(|trip| trip.progress() == 500));
        waves.push(trips.last().map(|trip| trip.message.kind));
        viewer.watch(0.8);
    }
    assert_eq!(waves, ["RequestVote", "RequestVoteReply", "AppendEntries"].map(Some));
}

#[test]
fn a_pause_shows_exactly_the_messages_in_flight() {
    let mut viewer = Viewer::new("cluster raft 5\ntimeout A");
    for _ in 0..40 {
        viewer.watch(0.15);
        viewer.lab.apply(UiAction::TogglePlay);
        let lab = &mut viewer.lab;
        let trips = lab.playback.flights(&lab.run, None).1.trips;
        let drawn: Vec<u64> =
            trips.iter().filter(|it| it.is_drawn()).map(|it| it.message.number).collect();
        assert_eq!(
            drawn,
            lab.run.shown.scene.messages.iter().map(|it| it.number).collect::<Vec<_>>()
        );
        viewer.lab.apply(UiAction::TogglePlay);
    }
}

#[test]
fn a_message_under_the_pointer_slows_playback_until_it_arrives() {
    let seconds = |is_hovered: bool| {
        let mut viewer = Viewer::new("cluster raft 2\ntimeout A");
        viewer.lab.playback.hovered = is_hovered.then_some(1);
        let seconds = viewer.until(|it| it.lab.run.step() == 2);
        assert_eq!(viewer.lab.playback.hovered, None);
        seconds
    };
    assert!((3.8..4.2).contains(&(seconds(true) / seconds(false))));
}

#[test]
fn another_branch_shows_its_own_messages() {
    let mut lab = LabState::new(
        end_of_scenario("cluster raft 3\nnetwork manual\ntimeout A", "test").expect("it runs"),
    );
    lab.apply(UiAction::Seek(0));
    for (statement, sender) in [("timeout B", 1), ("switch main", 0)] {
        lab.apply(UiAction::Statement(statement.to_string()));
        assert_eq!(lab.refusal, "");
        let trips = lab.playback.flights(&lab.run, None).1.trips;
        let senders: Vec<_> = trips.iter().map(|trip| &trip.message.from).collect();
        assert_eq!(senders, [&MessageEnd::Node(sender); 2], "{statement}");
    }
}
