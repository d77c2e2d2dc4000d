//! Shortens the way to the next key moment, so that a run's length on the screen depends on what it
//! decides rather than on the number of its messages.

use crate::session::Session;
use crate::session::pacing::watching::{ARRIVAL_MS, TRAVEL_MS};
use quorarium_engine::sim::event::EventKind;

/// The real milliseconds that the messages before a key moment should take at most. A round trip to
/// all nodes fits, so it keeps its normal speed.
const WAY_MS: u64 = 2_500;

/// The eye cannot follow a token that is faster than this many times its normal speed.
const FACTOR_MAX: u64 = 3;

/// The most steps that are searched for a key moment within one frame.
const HORIZON: u64 = 160;

#[derive(Clone, Copy, Debug)]
pub(super) struct Haste {
    /// How many times faster than usual the messages move and idle time passes.
    pub factor: u64,
    /// The kind of the next key moment, if one is in sight.
    pub next: Option<&'static str>,
    /// The step up to which that holds, unless the number of actions changes.
    until: u64,
    actions: u64,
}

impl Default for Haste {
    fn default() -> Haste {
        Haste { factor: 1, next: None, until: 0, actions: 0 }
    }
}

impl Haste {
    /// Looks for the next key moment, once the last one is reached or an action has changed the future.
    pub fn follow(&mut self, session: &Session) {
        let (step, actions) = (session.world().steps(), session.world().actions());
        if actions != self.actions {
            *self = Haste { actions, ..Haste::default() };
        }
        if step < self.until {
            return;
        }

        let way = way_to_key_moment(session);
        self.next = way.map(|(_, kind, _)| kind);
        (self.until, self.factor) = match way {
            // A series of key moments does not slow down halfway, which would look like a slower network.
            Some((end, _, length)) => (end, length.div_ceil(WAY_MS).clamp(self.factor, FACTOR_MAX)),
            None => (step + HORIZON / 2, 1),
        };
    }
}

/// The step and the kind of the next key moment that needs no action, and about how many real milliseconds the
/// messages before it take at their normal speed.
fn way_to_key_moment(session: &Session) -> Option<(u64, &'static str, u64)> {
    let mut ahead = session.world().clone();
    let start = ahead.steps();
    let mut length: u64 = 0;
    let mut shown_at = vec![0];

    for _ in 0..HORIZON {
        let event = session.context.history.step_ahead(&mut ahead).filter(|it| !it.by_hand)?;
        if let Some(message) = &event.message
            && event.kind == EventKind::Deliver
            && ahead.last_notable_step() == event.step
        {
            // The messages of a wave travel together, and then arrive one after the other.
            let sent = shown_at[message.sent_in.saturating_sub(start) as usize];
            length = length.max(sent + TRAVEL_MS) + ARRIVAL_MS / 2;
        }
        shown_at.push(length);

        if ahead.has_just_decided() {
            return Some((event.step, ahead.news().says, length));
        }
    }
    None
}
