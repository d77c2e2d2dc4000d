//! What a protocol's timers are for.

use crate::translation::msg;

/// The purpose of a timer, and the label of the button that fires it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerSpec {
    /// Its name in scenarios, as [`Timer::name`](super::Timer::name) returns it.
    pub name: &'static str,
    /// Its purpose.
    pub kind: TimerKind,
    /// What firing it does, in English, if "Trigger NAME timeout" does not say so.
    pub label: Option<&'static str>,
    /// The option that sets its length, if Why? should compare that with other times.
    pub option: Option<&'static str>,
    /// True if a follower gives up on its leader when it fires.
    pub watches_leader: bool,
    /// The option that sets its length instead, until a new leader has synchronized its followers.
    pub startup_option: Option<&'static str>,
    /// The switch that makes its length random, so that rivals do not retry in step.
    pub backoff_option: Option<&'static str>,
}

impl TimerSpec {
    /// The usual election timer.
    pub const ELECTION: TimerSpec =
        TimerSpec::new("election", TimerKind::Election).watching_leader("election-timeout");

    /// The usual heartbeat timer.
    pub const HEARTBEAT: TimerSpec = TimerSpec {
        option: Some("heartbeat"),
        ..TimerSpec::new("heartbeat", TimerKind::Heartbeat).labeled(msg!("Send heartbeat"))
    };

    /// A timer of this kind.
    pub const fn new(name: &'static str, kind: TimerKind) -> TimerSpec {
        TimerSpec {
            name,
            kind,
            label: None,
            option: None,
            watches_leader: false,
            startup_option: None,
            backoff_option: None,
        }
    }

    /// A timer of the kind [`TimerKind::Timeout`].
    pub const fn timeout(name: &'static str) -> TimerSpec {
        TimerSpec::new(name, TimerKind::Timeout)
    }

    /// The same timer as the one with which a follower waits for its leader, for as long as an option says.
    pub(crate) const fn watching_leader(self, option: &'static str) -> TimerSpec {
        TimerSpec { option: Some(option), watches_leader: true, ..self }
    }

    /// The same timer with a label for its button.
    pub const fn labeled(self, label: &'static str) -> TimerSpec {
        TimerSpec { label: Some(label), ..self }
    }
}

/// The purpose of a timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimerKind {
    /// The node tries to become the leader. A scenario can set this timer's length for one node.
    Election,
    /// The leader shows that it is alive.
    Heartbeat,
    /// The leader's lease ends.
    Lease,
    /// A periodic check or message that keeps leadership, a connection or a session alive.
    KeepAlive,
    /// The node stops waiting for something else.
    Timeout,
}

impl TimerKind {
    /// True if such a timer keeps firing in a healthy, idle cluster.
    pub(crate) fn is_routine(self) -> bool {
        matches!(self, TimerKind::Heartbeat | TimerKind::Lease | TimerKind::KeepAlive)
    }
}
