//! How many steps of each kind a schedule may have, and how many it has had.

use super::moves::kind_of_timer;
use crate::sim::action::Action;
use crate::sim::world::World;

/// The kinds of step that could repeat forever.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bounded {
    Timeout,
    Heartbeat,
    Request,
    Crash,
    Duplicate,
}

/// How many steps of each kind a schedule may have, where `None` means any number. A crashed node may always restart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Bounds {
    /// Timers other than heartbeats that fire, and decisions of a leader oracle.
    pub timeouts: Option<u8>,
    /// Heartbeat timers that fire.
    pub heartbeats: Option<u8>,
    /// Writes of clients, or values that are proposed.
    pub requests: Option<u8>,
    /// Crashes.
    pub crashes: Option<u8>,
    /// Duplicated messages.
    pub duplicates: u8,
}

/// The number of steps taken so far, with one byte for each kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Spent(pub u64);

impl Spent {
    pub fn of(self, kind: Bounded) -> u8 {
        (self.0 >> (8 * kind as u64)) as u8
    }

    /// The counts after one more step, if the bounds allow it. Unbounded kinds are not counted, except for requests,
    /// whose number is also their value.
    pub fn after(self, kind: Bounded, bounds: &Bounds) -> Option<Spent> {
        match bounds.most(kind) {
            None => Some(self),
            Some(most) => {
                (self.of(kind) < most).then_some(Spent(self.0 + (1 << (8 * kind as u64))))
            }
        }
    }
}

fn counted(most: Option<u8>, one: &str, many: &str) -> String {
    match most {
        None => format!("any number of {many}"),
        Some(0) => format!("no {one}"),
        Some(1) => format!("1 {one}"),
        Some(most) => format!("{most} {many}"),
    }
}

impl Bounds {
    /// The bound for one kind. Requests are numbered in one byte, so they always have one.
    pub(super) fn most(&self, kind: Bounded) -> Option<u8> {
        match kind {
            Bounded::Timeout => self.timeouts,
            Bounded::Heartbeat => self.heartbeats,
            Bounded::Request => self.requests.or(Some(u8::MAX)),
            Bounded::Crash => self.crashes,
            Bounded::Duplicate => Some(self.duplicates),
        }
    }

    /// The narrowest bounds that allow a schedule.
    pub fn of(world: &World, actions: &[Action]) -> Bounds {
        let kind = |action: &Action| match action {
            Action::Fire(_, timer) => Some(kind_of_timer(world, *timer)),
            Action::Elect { .. } => Some(Bounded::Timeout),
            Action::Request { .. } | Action::Propose { .. } => Some(Bounded::Request),
            Action::Crash(_) => Some(Bounded::Crash),
            Action::Duplicate(_) => Some(Bounded::Duplicate),
            _ => None,
        };
        let count = |wanted| actions.iter().filter(|it| kind(it) == Some(wanted)).count() as u8;
        Bounds {
            timeouts: Some(count(Bounded::Timeout)),
            heartbeats: Some(count(Bounded::Heartbeat)),
            requests: Some(count(Bounded::Request)),
            crashes: Some(count(Bounded::Crash)),
            duplicates: count(Bounded::Duplicate),
        }
    }

    /// Each kind in words, and whether it may happen at all.
    pub(super) fn kinds(&self) -> [(String, bool); 5] {
        let Bounds { timeouts, heartbeats, requests, crashes, duplicates } = *self;
        [
            (timeouts, "timeout", "timeouts"),
            (requests, "request", "requests"),
            (heartbeats, "heartbeat", "heartbeats"),
            (crashes, "crash", "crashes"),
            (Some(duplicates), "duplicate", "duplicates"),
        ]
        .map(|(most, one, many)| (counted(most, one, many), most != Some(0)))
    }

    /// What may happen, in words.
    pub fn briefly(&self) -> String {
        self.kinds()
            .into_iter()
            .filter(|(_, happens)| *happens)
            .map(|(words, _)| words)
            .collect::<Vec<_>>()
            .join(", ")
    }
}
