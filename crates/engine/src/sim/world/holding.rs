//! Holds messages in flight, and releases them.
//!
//! A held message keeps its time of arrival, and the scheduler passes over it, as it does for a paused
//! receiver. Released messages therefore arrive in their old order, and at once if they are overdue.

use super::scheduler::label;
use super::*;
use crate::translation::tr;

impl World {
    /// The messages that were held, without those that only wait behind them.
    pub fn held_messages(&self) -> impl Iterator<Item = &Packet> {
        let place = |number| self.in_flight.binary_search_by_key(number, |it| it.number).ok();
        self.on_hold.iter().filter_map(place).map(|place| &self.in_flight[place])
    }

    /// True if a message was held, or cannot overtake one that was.
    pub fn is_held(&self, packet: &Packet) -> bool {
        !self.on_hold.is_empty() && self.held_messages().any(|held| self.holds_up(held, packet))
    }

    fn holds_up(&self, held: &Packet, packet: &Packet) -> bool {
        let is_ahead =
            (held.from, held.to) == (packet.from, packet.to) && held.number < packet.number;
        held.number == packet.number || (is_ahead && self.is_fifo(packet))
    }

    pub(super) fn hold_message(&mut self, place: usize) -> Event {
        let message @ MessageLabel { number, kind, from, to, .. } = label(&self.in_flight[place]);
        self.on_hold.push(number);

        let event = self.begin(EventKind::Hold, to.node(), Cause::You, true);
        let (from, to) = (self.endpoint_name(from), self.endpoint_name(to));
        self.remark(|_| tr!("The {kind} message from {from} to {to} is held.", kind, from, to));
        self.finish(Event { message: Some(message), ..event })
    }

    /// Also releases the messages that this one cannot overtake, because it would otherwise stay held.
    pub(super) fn release_message(&mut self, place: usize) -> Event {
        let packet = &self.in_flight[place];
        let message @ MessageLabel { kind, from, to, .. } = label(packet);
        let others = self.held_messages().filter(|held| !self.holds_up(held, packet));
        self.on_hold = others.map(|it| it.number).collect();

        let event = self.begin(EventKind::Release, to.node(), Cause::You, true);
        let (from, to) = (self.endpoint_name(from), self.endpoint_name(to));
        self.remark(|_| tr!("The {kind} message from {from} to {to} is released.", kind, from, to));
        self.finish(Event { message: Some(message), ..event })
    }
}
