//! Tells routine steps from the others. Heartbeats, pings, keep-alives and their replies are routine, unless they make a node
//! write to its disk or change its role.

use super::event::{Cause, Event, EventKind};

/// The recent steps that were routine.
#[derive(Clone, Copy, Debug, Default)]
pub struct Routine {
    /// The last step that was not routine.
    pub last_notable: u64,
    /// One bit for each of the last 64 steps, which is set if a routine timer began its chain of messages.
    chains: u64,
    /// True if the current step wrote to a disk, closed a connection or completed a client's call.
    pub is_eventful: bool,
    /// True if the current step had a consequence, or changed a node's role or epoch.
    pub stands_out: bool,
}

impl Routine {
    /// Classifies a step. `is_idle` is true if a service has only background activity, which may include writes.
    pub fn note(&mut self, event: &Event, is_idle: bool) {
        let is_in_chain = match (event.timer_kind, event.cause) {
            (Some(kind), _) => kind.is_routine(),
            (None, Cause::Step(cause)) => match event.step.saturating_sub(cause + 1) {
                _ if matches!(event.kind, EventKind::Request | EventKind::Retry) => false,
                back @ ..64 => (self.chains >> back) & 1 == 1,
                _ => cause > self.last_notable,
            },
            (None, Cause::You) => false,
        };
        let is_quiet = is_in_chain && !self.is_eventful && !event.committed;
        let stands_out = std::mem::take(&mut self.stands_out) || event.by_hand;
        self.is_eventful = false;
        self.chains = (self.chains << 1) | u64::from(is_quiet);
        if stands_out || !(is_quiet || is_idle) {
            self.last_notable = event.step;
        }
    }
}
