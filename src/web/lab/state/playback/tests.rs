//! What a viewer sees of a run that plays. The frames are simulated, so nothing here depends on the machine's speed.

mod key_moments;
mod pacing;

use crate::web::action::UiAction;
use crate::web::lab::state::LabState;
use crate::web::pace::Speed;
use quorarium_core::scenario::presets::PRESETS;
use quorarium_core::scene::MessageEnd;
use quorarium_core::session::reporting::runner::end_of_scenario;
use quorarium_engine::protocol::headline::Count;
use std::collections::BTreeMap;

const FRAME_MS: f64 = 1_000.0 / 60.0;

/// A lab that plays, and what has been on its screen.
struct Viewer {
    lab: LabState,
    at: f64,
    /// The kind of each message that was drawn, and the times at which it appeared and was gone.
    messages: BTreeMap<u64, (&'static str, f64, f64)>,
    captions: Spans<String>,
    headlines: Spans<String>,
    tallies: Spans<Option<Count>>,
    /// The step at which playback holds, if it does.
    holds: Spans<Option<u64>>,
}

/// What one part of the screen has shown, and for how many milliseconds each time.
#[derive(Debug, Default)]
struct Spans<T>(Vec<(T, f64)>);

impl<T: PartialEq> Spans<T> {
    fn add_frame(&mut self, shown: T) {
        match self.0.last_mut().filter(|(last, _)| *last == shown) {
            Some((_, length)) => *length += FRAME_MS,
            None => self.0.push((shown, FRAME_MS)),
        }
    }

    /// The spans whose beginning and end have both been seen.
    fn complete(&self) -> &[(T, f64)] {
        self.0.get(1..self.0.len().saturating_sub(1)).unwrap_or_default()
    }
}

impl Viewer {
    fn new(text: &str) -> Viewer {
        Viewer::of(LabState::new(end_of_scenario(text, "test").expect("a scenario")))
    }

    fn of(mut lab: LabState) -> Viewer {
        lab.playback.pauses_at_consequences = false;
        lab.apply(UiAction::TogglePlay);
        Viewer {
            lab,
            at: 0.0,
            messages: BTreeMap::new(),
            captions: Spans::default(),
            headlines: Spans::default(),
            tallies: Spans::default(),
            holds: Spans::default(),
        }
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
        for trip in lab.playback.flights(&lab.run, None).trips.iter().filter(|it| it.is_drawn()) {
            let seen = (trip.message.kind, clock, clock);
            self.messages.entry(trip.message.number).or_insert(seen).2 = self.at;
        }

        let scene = lab.on_stage().0;
        // Late replies change a tally's rows, but not its number.
        let number = |Count { kind, owner, what, known, of, quorum, .. }| Count {
            kind,
            owner,
            what,
            known,
            of,
            quorum,
            ..Count::default()
        };
        self.captions.add_frame(lab.playback.caption().unwrap_or_default().to_string());
        self.headlines.add_frame(scene.headline.clone());
        self.tallies.add_frame(scene.count.clone().map(number));
        self.holds.add_frame(lab.playback.hold().map(|_| scene.step));
    }

    /// Watches until something is true, and returns how many seconds that took.
    fn until(&mut self, is_reached: impl Fn(&Viewer) -> bool) -> f64 {
        let start = self.at;
        while !is_reached(self) {
            assert!(self.at < start + 300_000.0, "stuck at step {}", self.lab.run.step());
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
        self.headlines.0.iter().any(|(headline, _)| headline.contains(words))
    }

    fn has_replies(&self) -> bool {
        self.lab.run.shown.scene.clients.iter().all(|client| client.heard.is_some())
    }

    fn is_holding(&self) -> bool {
        self.lab.playback.hold().is_some()
    }

    /// Checks that every message and headline that is gone was there for long enough.
    fn check_durations(&self, what: &str) {
        // Only ZAB needs so many messages for a key moment that they go up to three times as fast.
        let least = if self.lab.run.session().protocol() == "zab" { 199.9 } else { 599.9 };
        let gone = self.messages.iter().filter(|(_, (.., end))| *end < self.at);
        for (number, (kind, start, end)) in gone {
            assert!(end - start > least, "{what}: {kind} #{number} lasts {} ms", end - start);
        }
        for (headline, length) in self.headlines.complete() {
            assert!(length + FRAME_MS > 999.9, "{what}: \"{headline}\" lasts {length} ms");
        }
    }
}

#[test]
fn a_failover_can_be_followed_and_is_over_soon() {
    for (protocol, limit) in [("raft", 10.0), ("multi-paxos", 10.0), ("zab", 30.0)] {
        for seed in 1..=2 {
            let what = format!("{protocol}, seed {seed}");
            let mut viewer = Viewer::new(&format!("cluster {protocol} 5\nseed {seed}\n"));
            viewer.until(|it| it.leader().is_some());
            viewer.watch(6.0);
            viewer.act("request x=1");
            viewer.until(Viewer::has_replies);
            viewer.watch(6.0);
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
        assert!(
            numbers.array_windows().all(|[one, next]| *one + 1 == *next),
            "{protocol}: {numbers:?}"
        );
        assert!((80..=88).contains(&numbers.len()), "{protocol}: {}", numbers.len());
        assert_eq!(viewer.captions.0.len(), 1, "{protocol}: {:?}", viewer.captions);
    }
}

#[test]
fn a_trace_is_identical_at_every_speed() {
    let texts = [
        "cluster raft 5\nset loss 10%\nrun until leader != none\nrequest x=1\nrequest y=2",
        "cluster paxos 3\npropose P1 tea\npropose P2 coffee",
        "cluster pbft 4\nrequest x=1",
    ];
    let tempos = Speed::ALL.map(|it| (it, false)).into_iter().chain([(Speed(4), true)]);
    for text in texts {
        let mut plain = end_of_scenario(text, "test").expect("a scenario");
        while plain.last_step() < 40 && plain.step() {}
        let last = plain.last_step();

        for (speed, reduced_motion) in tempos.clone() {
            let mut viewer = Viewer::new(text);
            viewer.lab.playback.reduced_motion = reduced_motion;
            viewer.lab.apply(UiAction::Speed(speed));
            viewer.until(|it| it.lab.run.step() >= last);
            viewer.lab.apply(UiAction::Seek(last));

            assert_eq!(viewer.lab.run.session().tell(1, last), plain.tell(1, last), "{speed:?}");
            assert_eq!(viewer.lab.run.shown.fingerprint, plain.fingerprint(), "{speed:?}");
        }
    }
}

#[test]
fn an_action_resumes_a_lab_that_was_idle_but_not_one_that_was_paused() {
    let mut viewer = Viewer::new("cluster paxos 3\n");
    for proposal in ["propose P1 tea", "propose P2 coffee"] {
        viewer.until(|it| !it.lab.playback.is_playing);
        viewer.act(proposal);
        assert!(viewer.lab.playback.is_playing, "{proposal}");
    }

    viewer.lab.apply(UiAction::TogglePlay);
    viewer.act("propose P1 milk");
    assert!(!viewer.lab.playback.is_playing);
}

#[test]
fn a_step_down_is_always_announced() {
    for protocol in ["raft", "multi-paxos", "zab"] {
        let mut viewer =
            Viewer::new(&format!("cluster {protocol} 5\nrun until leader != none\nrun 60ms"));
        let old = viewer.leader().expect("a leader");
        viewer.act(&format!("isolate {old}"));
        viewer.until(|it| it.leader().is_some_and(|new| new != old));
        viewer.watch(2.0);
        viewer.until(|it| it.headlines.0.last().is_some_and(|(_, length)| *length > 1_000.0));
        viewer.act("heal");
        viewer.watch(12.0);
        assert!(viewer.has_read("steps down"), "{protocol}: {:?}", viewer.headlines);
        viewer.check_durations(protocol);
    }
}

#[test]
fn a_new_action_replaces_the_caption_of_the_last_one_at_once() {
    for (statement, word) in [("heal", "again"), ("request x=1", "x←1"), ("crash C", "crash")] {
        let mut viewer = Viewer::new("cluster raft 5\ntimeout B\nrun 60ms");
        viewer.act("isolate B");
        viewer.watch(0.1);
        assert!(viewer.lab.playback.caption().unwrap().contains("B can no longer reach"));

        viewer.act(statement);
        viewer.frame();
        let caption = viewer.lab.playback.caption().unwrap();
        assert!(caption.contains(word), "after `{statement}`: {caption}");
    }
}

#[test]
fn the_captions_of_actions_have_at_most_twelve_words() {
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
            captions.follow(&lab.run, step as f64 * 10_000.0);
            if lab.run.shown.scene.moment.is_none() && !captions.shown().is_empty() {
                all.push(captions.shown().to_string());
            }
        }
    }
    assert!(all.len() > 10 && all.iter().all(|it| it.split(' ').count() <= 12), "{all:#?}");
}

#[test]
fn with_reduced_motion_one_wave_stands_at_its_waiting_places() {
    let mut viewer = Viewer::new("cluster raft 5\nset latency 1ms\ntimeout A");
    viewer.lab.playback.reduced_motion = true;
    let mut waves = Vec::new();
    for _ in 0..3 {
        viewer.watch(0.8);
        let lab = &mut viewer.lab;
        let trips = lab.playback.flights(&lab.run, None).trips;
        assert!(trips.iter().filter(|it| it.is_drawn()).all(|trip| trip.progress() == 750));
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
        let trips = lab.playback.flights(&lab.run, None).trips;
        let next = lab.run.shown.scene.moment.as_ref().map_or(&[][..], |it| &it.next);
        let shown = trips.iter().filter(|it| it.is_drawn() || next.contains(&it.message.number));
        let drawn: Vec<u64> = shown.map(|it| it.message.number).collect();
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
        let trips = lab.playback.flights(&lab.run, None).trips;
        let senders: Vec<_> = trips.iter().map(|trip| &trip.message.from).collect();
        assert_eq!(senders, [&MessageEnd::Node(sender); 2], "{statement}");
    }
}
