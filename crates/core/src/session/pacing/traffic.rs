//! The messages as a viewer sees them. A message travels to its waiting place by real time, and goes on
//! to its receiver when it is its turn. Its delivery waits for it.
//!
//! Traffic only decides when the next step is taken, and never which step that is, so pacing cannot change a run. Real
//! times are in microseconds.
//!
//! It looks ahead in a copy of the world, except at 16×. Only during playback does `picture/parts/message/placing.rs` get the previous
//! frame, so that a token glides around obstacles. In a lesson's plain picture, tokens follow the simulated clock instead.

mod haste;
mod holds;
mod trip;

pub use trip::Trip;

use super::watching::{self, TRAVEL_MS};
use crate::scene::{MessageScene, Scene, message_scene, scene};
use crate::session::Session;
use haste::Haste;
use holds::Holds;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::network::Packet;
use quorarium_engine::sim::world::World;

/// The real time between two messages on one link.
const LINK_SPACING: u64 = 200_000;

/// The longest that a message waits for its turn to leave.
const WAIT_MAX: u64 = 600_000;

/// An idle period of at least this length is long enough to watch the timers run.
const VISIBLE_GAP: Micros = Micros::from_millis(10);

/// How fast the run is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tempo {
    /// The speed, in quarters of normal speed.
    pub quarters: u64,
    /// True if playback never waits for a heartbeat to arrive.
    pub skips_heartbeats: bool,
}

impl Tempo {
    /// The tempo at a speed, in quarters of normal speed.
    pub fn new(quarters: u32) -> Tempo {
        let tempo = Tempo { quarters: quarters.max(1).into(), skips_heartbeats: false };
        Tempo { skips_heartbeats: !tempo.shows_cards(), ..tempo }
    }

    /// False at the highest speed, where only the trails of messages are drawn.
    pub fn shows_cards(self) -> bool {
        self.quarters < 64
    }

    /// False from 4× on, where playback waits neither at key moments nor for headlines.
    fn has_holds(self) -> bool {
        self.quarters < 16
    }
}

/// The messages on the screen, and the time until the next step.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    /// In order of number.
    trips: Vec<Trip>,
    /// The numbers of steps and of actions that the session had when it was last followed.
    followed: Option<(u64, u64)>,
    /// The message that arrives in the next step.
    next_arrival: Option<u64>,
    /// The real time at normal speed that must pass before the next step, and the same if heartbeats are skipped.
    gap: (u64, u64),
    /// True while the cluster is healthy and has nothing to show but heartbeats.
    is_calm: bool,
    holds: Holds,
    haste: Haste,
    /// True if a long way to a key moment takes its full time.
    pub is_unhurried: bool,
    /// The tempo of the last frame, or `None` while playback is paused.
    tempo: Option<Tempo>,
    /// True once it is known whether the next step changes the tally or the headline.
    has_looked_ahead: bool,
}

impl Traffic {
    /// Forgets the messages, because the run has jumped. The viewer still knows the same key moments.
    pub fn clear(&mut self) {
        *self = Traffic { holds: std::mem::take(&mut self.holds), ..Traffic::default() };
    }

    /// How much of the hold at a key moment is over, in thousandths, while playback holds.
    pub fn hold(&self) -> Option<u64> {
        self.holds.progress()
    }

    /// The messages on the screen, in order of number. Some may already have been delivered or lost.
    pub fn trips(&self) -> &[Trip] {
        &self.trips
    }

    /// True if exactly the messages of this scene are in flight.
    pub fn has_messages_of(&self, scene: &Scene) -> bool {
        let mut own =
            self.trips.iter().filter(|trip| trip.is_in_flight()).map(|trip| &trip.message);
        let is_same = |one: &MessageScene, other: &MessageScene| {
            (one.number, &one.from, &one.to) == (other.number, &other.from, &other.to)
                && one.fields == other.fields
        };
        scene.messages.iter().all(|it| own.next().is_some_and(|own| is_same(own, it)))
            && own.next().is_none()
    }

    /// Catches up with a session that has taken a step or performed an action. Returns false if it has done neither.
    pub fn follow(&mut self, session: &Session) -> bool {
        let world = session.world();
        let before = self.followed.replace((world.steps(), world.actions()));
        let has_moved = before != self.followed;

        // At the highest speed, no way is long enough to be worth the search for its end.
        if self.tempo.is_some_and(Tempo::shows_cards) && !self.is_unhurried {
            self.haste.follow(session);
        } else {
            self.haste = Haste::default();
        }
        self.trips.iter_mut().for_each(|trip| trip.haste = self.haste.factor);

        if has_moved {
            self.holds.end();
            let is_new_step = before.is_none_or(|(step, _)| step != world.steps());
            if is_new_step && self.tempo.is_none_or(Tempo::has_holds) {
                self.holds.begin_at(world, self.haste);
            }

            self.follow_trips(session);
            self.add_new_trips(world);
            self.plan(session);
        }

        // Looking ahead takes a step in a copy of the world, which a seek and fast playback do without.
        if !self.has_looked_ahead && self.tempo.is_some_and(Tempo::has_holds) {
            self.look_ahead(session);
        }
        has_moved
    }

    /// Records which messages have arrived or were lost.
    fn follow_trips(&mut self, session: &Session) {
        let world = session.world();
        let is_delivery =
            session.record(world.steps()).is_some_and(|it| it.kind == EventKind::Deliver);

        for trip in &mut self.trips {
            let was_next = self.next_arrival == Some(trip.message.number);
            trip.is_docked = false;
            trip.follow(find(world.in_flight(), trip), world, (was_next, is_delivery));
        }
        self.trips.retain(Trip::is_on_screen);
    }

    /// Adds the messages that have been sent since the last call.
    fn add_new_trips(&mut self, world: &World) {
        let last = self.trips.last().map_or(0, |trip| trip.message.number);
        let new = &world.in_flight()[world.in_flight().partition_point(|it| it.number <= last)..];
        if new.is_empty() {
            return;
        }

        let is_healthy = is_healthy(world);
        let docks = self.hold().is_some() && world.new_key_moment().is_some();
        // Finding the heartbeats that have an effect runs the world far ahead, and trails all look alike.
        let mut telling = self.tempo.is_some_and(|it| !it.shows_cards()).then(Vec::new);
        for packet in new {
            let message = message_scene(world, packet);
            let seems_routine =
                message.card.is_heartbeat || packet.made_in > world.last_notable_step();
            let is_routine = seems_routine
                && !message.is_held
                && !world.network_manual()
                && !telling
                    .get_or_insert_with(|| world.telling_flights().0)
                    .contains(&(packet.sent, packet.due));

            let mut trip = Trip::new(message, is_routine);
            trip.haste = self.haste.factor;
            trip.is_docked = docks && packet.sent_in == world.steps() && !world.network_manual();
            trip.follow(Some(packet), world, (false, false));
            trip.join_replies(&self.trips);
            if is_routine {
                trip.share_link(&self.trips, is_healthy);
            } else if !seems_routine {
                trip.wait = self.time_until_departure(&trip);
            }
            self.trips.push(trip);
        }
    }

    /// The real time at normal speed until a message leaves. It keeps its distance from the message
    /// ahead of it, and does not leave before its cause has touched its sender.
    fn time_until_departure(&self, trip: &Trip) -> u64 {
        let ahead = self.trips.iter().rfind(|it| it.has_link_of(trip));
        let behind = ahead.map_or(0, |it| it.time_until_ahead_by(LINK_SPACING / trip.haste));
        let cause = self.trips.iter().find(|it| Some(it.message.number) == self.next_arrival);
        let landing = cause.filter(|it| !it.is_in_flight()).map_or(0, Trip::time_until_landing);

        behind.max(landing).min(WAIT_MAX / trip.haste)
    }

    /// Finds out whether the next step changes the tally, or replaces a headline that is still being read.
    fn look_ahead(&mut self, session: &Session) {
        self.has_looked_ahead = true;
        let world = session.world();
        let is_being_read = self.holds.show_headline(world);
        let is_next = |it: &&mut Trip| Some(it.message.number) == self.next_arrival;
        let arriving = self.trips.iter_mut().find(is_next).filter(|it| it.is_telling());
        if !is_being_read && arriving.is_none() {
            return;
        }

        let Some(next) = session.context.history.next_world() else { return };
        self.holds.expect_headline(&next);
        if let Some(trip) = arriving {
            let tally =
                |world: &World| scene(world, false).count.map(|it| (it.owner, it.what, it.known));
            trip.is_counted = next.new_key_moment().is_some() || tally(world) != tally(&next);
        }
    }

    /// Works out how long the time until the next step lasts on the screen.
    fn plan(&mut self, session: &Session) {
        let world = session.world();
        let idle = session.next_due().unwrap_or_default().saturating_sub(world.now());
        let is_by_hand = session.record(world.steps() + 1).is_some_and(|it| it.by_hand);
        self.has_looked_ahead = false;
        self.next_arrival = session.context.history.next_arrival();
        for trip in self.trips.iter_mut().filter(|it| Some(it.message.number) == self.next_arrival)
        {
            trip.release(is_by_hand);
        }
        self.is_calm = is_healthy(world) && !self.trips.iter().any(Trip::is_telling);
        // An fsync that takes time is shown for as long as a message, except under a service.
        let hosts = world.cluster().nodes().map(|node| world.host(node));
        let syncs = hosts.filter(|it| it.is_awake()).filter_map(|it| it.disk.syncing.as_ref());
        let shortest = syncs.map(|sync| sync.due.saturating_sub(sync.began).0).min();
        let syncing = shortest.filter(|_| !world.cluster().has_programs());
        let syncing = syncing.map_or(0, |length| idle.0.min(length) * TRAVEL_MS / length.max(1));
        let gap = watching::silence(idle).max(if is_by_hand { TRAVEL_MS } else { syncing });
        let is_watched = self.is_calm && self.next_arrival.is_none() && idle >= VISIBLE_GAP;
        self.gap = (if is_watched { gap.max(TRAVEL_MS) } else { gap } * 1_000, gap * 1_000);
    }

    /// The message that the next step waits for.
    fn awaited(&self, tempo: Tempo) -> Option<&Trip> {
        let follows_heartbeats = self.is_calm && !tempo.skips_heartbeats;
        let next = self.trips.iter().find(|trip| Some(trip.message.number) == self.next_arrival);
        next.filter(|trip| trip.holds_clock(follows_heartbeats))
    }

    /// The real time at normal speed until the next message may leave its waiting place, or until the
    /// next step if that waits for no message.
    fn time_until_turn(&self, tempo: Tempo) -> u64 {
        let gap = if tempo.skips_heartbeats { self.gap.1 } else { self.gap.0 };
        let arrival = self.awaited(tempo).map_or(0, Trip::time_of_arrival);
        gap.div_ceil(self.haste.factor).max(self.holds.reading_time().saturating_sub(arrival))
    }

    /// The real time until the next step may be taken.
    pub fn time_left(&self, tempo: Tempo) -> u64 {
        let turn = self.time_until_turn(tempo);
        let left = self.awaited(tempo).map_or(turn, |trip| trip.time_until_step(turn));
        ((self.holds.time_left() + left) * 4).div_ceil(tempo.quarters)
    }

    /// Lets real time pass. During a hold, the clock stands still, and no message gets its turn.
    pub fn pass(&mut self, passed: u64, tempo: Tempo) {
        self.tempo = Some(tempo);
        if !tempo.has_holds() {
            self.holds.end();
        }

        let watched = (passed * tempo.quarters).div_ceil(4);
        let is_holding = self.hold().is_some();
        let turn = self.time_until_turn(tempo);
        self.holds.pass(watched);
        if !is_holding {
            let idle = watched * self.haste.factor;
            self.gap = (self.gap.0.saturating_sub(idle), self.gap.1.saturating_sub(idle));
        }

        let stays_docked = self.hold().is_some();
        for trip in &mut self.trips {
            let is_next = !is_holding && Some(trip.message.number) == self.next_arrival;
            trip.pass(watched, is_next.then_some(turn));
            trip.is_docked &= stays_docked;
        }
        self.trips.retain(Trip::is_on_screen);
    }

    /// Begins a frame. A message that has left starts to move only now, so that it is first drawn at its sender.
    pub fn begin_frame(&mut self) {
        self.trips.iter_mut().for_each(Trip::begin_frame);
    }

    /// Pauses, which ends a hold. Exactly the messages that are in flight stay on the screen.
    pub fn pause(&mut self) {
        self.tempo = None;
        self.has_looked_ahead = false;
        self.holds.end();

        self.trips.retain(Trip::is_in_flight);
        self.trips.iter_mut().for_each(Trip::show);
    }

    /// Moves the messages toward their waiting places, by `share` thousandths of the remaining distance.
    /// Going forward, the next message to arrive moves toward its receiver.
    pub fn glide(&mut self, is_forward: bool, share: u64) {
        for trip in &mut self.trips {
            let arrives = is_forward && Some(trip.message.number) == self.next_arrival;
            trip.glide(is_forward, arrives, share);
        }
    }

    /// Puts all messages at their waiting places, for readers who prefer reduced motion.
    pub fn stand_still(&mut self) {
        self.trips.retain(Trip::is_in_flight);
        self.trips.iter_mut().for_each(Trip::stand_still);
    }
}

/// The packet of a trip, if it is still in flight.
fn find<'p>(packets: &'p [Packet], trip: &Trip) -> Option<&'p Packet> {
    let place = packets.partition_point(|packet| packet.number < trip.message.number);
    packets.get(place).filter(|packet| packet.number == trip.message.number)
}

/// True if a leader sends heartbeats, and no node has missed one. Under a service, heartbeats are never the subject.
fn is_healthy(world: &World) -> bool {
    let timers = |node| {
        let pending = world.host(node).timers.iter().enumerate();
        pending.filter_map(|(place, it)| Some((place, it.as_ref()?)))
    };
    let leader = world.leader().filter(|it| world.host(*it).is_awake());
    let is_heartbeat = |place| world.timer_kind(place) == TimerKind::Heartbeat;
    let heartbeat = leader.and_then(|it| timers(it).find(|(place, _)| is_heartbeat(*place)));
    let Some((_, heartbeat)) = heartbeat else { return false };
    let follows = |node: &_| {
        world.host(*node).is_awake() && world.status(*node).is_some_and(|status| !status.leads)
    };
    let mut waiting = world.cluster().nodes().filter(follows).flat_map(timers);
    let has_missed_one = waiting.any(|(place, pending)| {
        let waited = pending.length.saturating_sub(pending.due.saturating_sub(world.now()));
        !world.protocol().timer(place).is_extension
            && waited.0 > heartbeat.length.0.saturating_mul(3) / 2
    });
    !has_missed_one && !world.cluster().has_programs()
}
