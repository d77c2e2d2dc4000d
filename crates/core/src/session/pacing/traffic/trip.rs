//! One message on the screen, from its departure until it has arrived or has been shown as lost.
//!
//! Times are in real microseconds at normal speed.

use crate::scene::{MessageEnd, MessageScene, Scene, message_scene};
use crate::session::pacing::watching::{ARRIVAL_MS, COUNTED_ARRIVAL_MS, TRAVEL_MS};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::network::Packet;
use quorarium_engine::sim::world::World;

/// The progress at the receiver, and at the place where a message waits for its turn to arrive.
const WHOLE: u64 = 1_000_000;
const WAITING: u64 = WHOLE / 4 * 3;

/// How long a message travels to its waiting place.
const TRAVEL: u64 = TRAVEL_MS * 1_000;

/// How long a message stays struck through.
const STRUCK: u64 = TRAVEL;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fate {
    InFlight,
    /// It has been delivered. Unless it was counted, it is still on its way on the screen.
    Delivered,
    /// It has been lost. It moves on up to this progress, and then stays for this long.
    Lost {
        at: u64,
        stays: u64,
    },
}

/// A message on the screen.
#[derive(Clone, Debug)]
pub struct Trip {
    /// The message.
    pub message: MessageScene,
    /// The sender of the first of several identical replies, in whose dock their card stays.
    pub(crate) first_sender: MessageEnd,
    progress: u64,
    /// How long the message waits before it departs.
    pub(super) wait: u64,
    /// How many times faster than usual it moves, except in an arrival that is counted.
    pub(super) haste: u64,
    fate: Fate,
    /// True if a key moment has sent it, and it stays with its sender until the hold ends.
    pub(crate) is_docked: bool,
    /// True if its arrival changes the tally.
    pub(super) is_counted: bool,
    /// True if it only keeps the cluster alive, and changes nothing.
    is_routine: bool,
    /// True while it is delayed or held, or must be delivered by hand.
    is_parked: bool,
    /// True for a routine message that is left out, because its link already shows one.
    is_hidden: bool,
    /// True once a frame has shown it.
    has_started: bool,
}

impl Trip {
    pub(super) fn new(message: MessageScene, is_routine: bool) -> Trip {
        Trip {
            first_sender: message.from.clone(),
            message,
            progress: 0,
            wait: 0,
            haste: 1,
            fate: Fate::InFlight,
            is_docked: false,
            is_counted: false,
            is_routine,
            is_parked: false,
            is_hidden: false,
            has_started: false,
        }
    }

    /// The messages of a scene at a simulated time. At the scene's own time, they are at their waiting
    /// places. Later, as on the even clock of a comparison, they are as far as that time has taken them.
    /// `next` has the numbers of those that a key moment has sent, which wait at their sender.
    pub(crate) fn at_rest(scene: &Scene, next: &[u64], clock: Micros) -> Vec<Trip> {
        let at_rest = |message: &MessageScene| {
            let is_moving = clock > scene.now && !scene.network_manual && !message.is_held;
            let whole = u128::from(message.due.saturating_sub(message.sent).0.max(1));
            let done = u128::from(clock.saturating_sub(message.sent).0).min(whole);
            let progress =
                if is_moving { (done * u128::from(WHOLE) / whole) as u64 } else { WAITING };
            let is_docked = next.contains(&message.number) && !is_moving && !scene.network_manual;
            Trip { progress, is_docked, has_started: true, ..Trip::new(message.clone(), false) }
        };
        scene.messages.iter().map(at_rest).collect()
    }

    /// The part of its link that it has crossed, in thousandths.
    pub fn progress(&self) -> i32 {
        (self.progress / 1_000) as i32
    }

    /// True if it is drawn now. Otherwise it has not left yet, or is left out.
    pub fn is_drawn(&self) -> bool {
        self.wait == 0 && !self.is_hidden && !self.is_docked
    }

    /// True if the message is in flight in the simulation too.
    pub fn is_in_flight(&self) -> bool {
        self.fate == Fate::InFlight
    }

    /// True if it is shown as lost.
    pub(crate) fn is_struck(&self) -> bool {
        matches!(self.fate, Fate::Lost { at, .. } if self.progress >= at)
    }

    /// True if the message is in flight, is not parked, and will have an effect.
    pub fn is_telling(&self) -> bool {
        self.is_in_flight() && !self.is_routine && !self.is_parked
    }

    pub(super) fn is_on_screen(&self) -> bool {
        match self.fate {
            Fate::InFlight => true,
            Fate::Delivered => !self.is_hidden && self.progress < WHOLE,
            Fate::Lost { stays, .. } => !self.is_hidden && stays > 0,
        }
    }

    /// True if the other message has the same sender and receiver.
    pub(super) fn has_link_of(&self, other: &Trip) -> bool {
        (&self.message.from, &self.message.to) == (&other.message.from, &other.message.to)
    }

    /// True if the other message travels on the same link in the opposite direction.
    fn is_opposite_to(&self, other: &Trip) -> bool {
        (&self.message.from, &self.message.to) == (&other.message.to, &other.message.from)
    }

    /// Lets a reply share the card of the identical replies that are already on the screen.
    pub(super) fn join_replies(&mut self, others: &[Trip]) {
        let own = &self.message;
        let is_copy = |other: &&Trip| {
            let it = &other.message;
            own.is_reply && (&it.to, it.epoch, &it.card) == (&own.to, own.epoch, &own.card)
        };
        if let Some(copy) = others.iter().rfind(is_copy) {
            self.first_sender = copy.first_sender.clone();
        }
    }

    /// Updates the trip from its packet, or records its end if the packet is gone. The flags are true if it was the next
    /// message to arrive, and if the last step was a delivery.
    pub(super) fn follow(
        &mut self,
        packet: Option<&Packet>,
        world: &World,
        (was_next, is_delivery): (bool, bool),
    ) {
        if let Some(packet) = packet {
            let longest = *world.latency(packet.from, packet.to).end();
            self.message.due = packet.due;
            self.message.is_held = world.is_held(packet);
            if packet.is_changed {
                self.message = message_scene(world, packet);
            }
            if packet.is_changed || self.message.is_held {
                (self.is_routine, self.is_hidden) = (false, false);
            }
            self.is_parked = world.network_manual()
                || self.message.is_held
                || packet.due.saturating_sub(world.now()) > longest
                || packet.to.node().is_some_and(|node| world.host(node).paused);
        } else if self.is_in_flight() {
            self.message.is_held = false;
            self.is_parked = false;
            if self.is_counted && was_next {
                self.progress = WHOLE;
            }
            self.fate = match (is_delivery, was_next) {
                (true, _) => Fate::Delivered,
                (false, true) => Fate::Lost { at: WHOLE, stays: STRUCK / 2 },
                (false, false) => Fate::Lost { at: self.progress, stays: STRUCK },
            };
        }
    }

    /// Schedules a routine message among the others on its link. A reply follows its request. Unless heartbeats can hold the
    /// clock, they are sent faster than they cross the screen, so a link shows only one exchange at a time.
    pub(super) fn share_link(&mut self, others: &[Trip], is_healthy: bool) {
        let mut shown = others.iter().filter(|it| !it.is_hidden && !it.is_struck());
        if self.message.is_reply {
            let request = shown.clone().rfind(|it| it.is_opposite_to(self));
            self.wait = request.map_or(0, Trip::time_until_landing);
            self.is_hidden = shown.any(|it| it.is_routine && it.has_link_of(self));
        } else if !is_healthy {
            self.is_hidden =
                shown.any(|it| it.is_routine && (it.has_link_of(self) || it.is_opposite_to(self)));
        }
    }

    /// The real time at normal speed until it has been on its way for this long.
    pub(super) fn time_until_ahead_by(&self, lead: u64) -> u64 {
        (self.wait + lead).saturating_sub(self.progress * self.first_leg() / WAITING)
    }

    /// Lets the message go on to its receiver, because it arrives in the next step.
    pub(super) fn release(&mut self, is_by_hand: bool) {
        self.is_parked = false;
        self.is_counted = false;
        self.is_routine &= !is_by_hand;
        self.is_hidden &= !is_by_hand;
    }

    /// True if its delivery waits until it has crossed the screen.
    pub(super) fn holds_clock(&self, follows_heartbeats: bool) -> bool {
        !self.is_routine || (follows_heartbeats && !self.is_hidden && !self.message.is_reply)
    }

    /// How long it takes from its sender to its waiting place.
    fn first_leg(&self) -> u64 {
        TRAVEL / self.haste
    }

    /// How long it takes from its waiting place to its receiver.
    fn last_leg(&self) -> u64 {
        1_000 * if self.is_counted { COUNTED_ARRIVAL_MS } else { ARRIVAL_MS / self.haste }
    }

    /// The progress at which its step is taken. Arrivals overlap, unless they change the tally.
    fn progress_at_step(&self) -> u64 {
        match (self.is_counted, self.is_routine) {
            (true, _) => WHOLE,
            (false, false) => WAITING.midpoint(WHOLE),
            (false, true) => WAITING,
        }
    }

    fn time_until_waiting(&self) -> u64 {
        self.wait + (WAITING.saturating_sub(self.progress) * self.first_leg()).div_ceil(WAITING)
    }

    /// How long it still takes from its waiting place to this progress.
    fn time_beyond_waiting(&self, goal: u64) -> u64 {
        let distance = goal.saturating_sub(self.progress.max(WAITING));
        (distance * self.last_leg()).div_ceil(WHOLE - WAITING)
    }

    /// The time from the start of its turn to its step.
    pub(super) fn time_of_arrival(&self) -> u64 {
        self.time_beyond_waiting(self.progress_at_step())
    }

    /// The time until its step, given the time until its turn.
    pub(super) fn time_until_step(&self, turn: u64) -> u64 {
        turn.max(self.time_until_waiting()) + self.time_of_arrival()
    }

    /// The time until it touches its receiver, if it does not have to wait for its turn.
    pub(super) fn time_until_landing(&self) -> u64 {
        self.time_until_waiting() + self.time_beyond_waiting(WHOLE)
    }

    pub(super) fn begin_frame(&mut self) {
        self.has_started = self.wait == 0 && !self.is_docked;
    }

    /// Lets time pass. `turn` is the time until its turn, if it is the next to arrive.
    pub(super) fn pass(&mut self, passed: u64, turn: Option<u64>) {
        if self.is_docked {
            return;
        }
        self.wait = self.wait.saturating_sub(passed);
        if !self.has_started {
            return;
        }

        let (limit, turn) = match self.fate {
            Fate::InFlight => turn.map_or((WAITING, 0), |turn| (self.progress_at_step(), turn)),
            Fate::Delivered => (WHOLE, 0),
            Fate::Lost { at, .. } => (at, 0),
        };
        if let Fate::Lost { at, stays } = &mut self.fate
            && self.progress >= *at
        {
            *stays = stays.saturating_sub(passed);
        }

        let arriving = passed.saturating_sub(turn.max(self.time_until_waiting()));
        let traveled = WAITING.min(self.progress + (passed * WAITING).div_ceil(self.first_leg()));
        let beyond = (arriving * (WHOLE - WAITING)).div_ceil(self.last_leg());
        self.progress = self.progress.max(limit.min(traveled.max(self.progress) + beyond));
    }

    /// Shows the message in a paused picture. A message that is already on the screen stays where it is.
    pub(super) fn show(&mut self) {
        if self.is_docked {
            return;
        }
        if !self.has_started || self.is_hidden {
            self.progress = WAITING;
        }
        (self.wait, self.is_hidden, self.has_started) = (0, false, true);
    }

    pub(super) fn glide(&mut self, is_forward: bool, arrives: bool, share: u64) {
        if is_forward {
            (self.is_docked, self.wait, self.has_started) = (false, 0, true);
        }
        let goal = match (arrives, is_forward) {
            (true, _) => WHOLE,
            (false, true) => WAITING.max(self.progress),
            (false, false) => WAITING,
        };
        self.progress = (self.progress * (1_000 - share) + goal * share) / 1_000;
    }

    pub(super) fn stand_still(&mut self) {
        self.has_started = false;
        self.show();
    }
}
