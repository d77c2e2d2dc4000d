//! Events: what happened in one step.

use super::network::Endpoint;
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::Citation;
use crate::protocol::time::Micros;
use crate::protocol::timers::TimerKind;

/// The kinds of events, by their names in `--json`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// A message arrived.
    Deliver,
    /// A message was lost.
    Lose,
    /// A timer fired.
    Timer,
    /// A disk sync completed.
    Sync,
    /// A second copy of a message is in flight.
    Duplicate,
    /// A message arrives later.
    Delay,
    /// A node stopped.
    Crash,
    /// A node started from its disk.
    Restart,
    /// A node started from an empty disk.
    Wipe,
    /// A process paused.
    Pause,
    /// A paused process goes on.
    Resume,
    /// Links were cut.
    Cut,
    /// Links were healed.
    Heal,
    /// A client sent a new command.
    Request,
    /// A client sent its last command again.
    Retry,
    /// A node was told to propose a value.
    Propose,
    /// The oracle named the leader.
    Elect,
    /// An operator asked for other members.
    Reconfigure,
    /// An operator asked for another leader.
    Transfer,
    /// The leader refused what an operator asked for, and nothing changed.
    Refuse,
    /// A node was told to take a snapshot.
    Snapshot,
    /// A node restarted as the only member of a new cluster.
    ForceNewCluster,
    /// A node's state was saved as the backup.
    Backup,
    /// The cluster restarted from the backup.
    Restore,
    /// A disk lost the end of its log.
    Corrupt,
    /// A node received a message that a scenario made up.
    Tell,
    /// A node became Byzantine.
    Byzantine,
    /// A Byzantine node changed one of its messages.
    Change,
    /// A message was held in flight.
    Hold,
    /// A held message was released.
    Release,
}

impl EventKind {
    /// True if such an event, brought about by hand, changes the course of things. Delivering a message or firing a
    /// timer by hand only chooses the next among events that would come anyway.
    pub fn is_intervention(self) -> bool {
        !matches!(self, EventKind::Deliver | EventKind::Timer | EventKind::Sync)
    }

    /// True if such an event copies, replaces or damages a disk.
    pub fn is_on_disk(self) -> bool {
        use EventKind::{Backup, Corrupt, ForceNewCluster, Restore, Wipe};
        matches!(self, Wipe | ForceNewCluster | Backup | Restore | Corrupt)
    }

    /// The kind's name in `--json`.
    pub fn name(self) -> &'static str {
        match self {
            EventKind::Deliver => "deliver",
            EventKind::Lose => "lose",
            EventKind::Timer => "timer",
            EventKind::Sync => "sync",
            EventKind::Duplicate => "duplicate",
            EventKind::Delay => "delay",
            EventKind::Crash => "crash",
            EventKind::Restart => "restart",
            EventKind::Wipe => "wipe",
            EventKind::Pause => "pause",
            EventKind::Resume => "resume",
            EventKind::Cut => "cut",
            EventKind::Heal => "heal",
            EventKind::Request => "request",
            EventKind::Propose => "propose",
            EventKind::Retry => "retry",
            EventKind::Elect => "elect",
            EventKind::Reconfigure => "reconfigure",
            EventKind::Transfer => "transfer",
            EventKind::Refuse => "refuse",
            EventKind::Snapshot => "snapshot",
            EventKind::ForceNewCluster => "force-new-cluster",
            EventKind::Backup => "backup",
            EventKind::Restore => "restore",
            EventKind::Corrupt => "corrupt",
            EventKind::Tell => "tell",
            EventKind::Byzantine => "byzantine",
            EventKind::Change => "change",
            EventKind::Hold => "hold",
            EventKind::Release => "release",
        }
    }
}

/// The cause of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// A person, or a line of a scenario.
    You,
    /// An earlier step: its node made the message, set the timer or wrote the state that the disk has now.
    Step(u64),
}

/// An event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// Its step, from 1.
    pub step: u64,
    /// The time at which it happened.
    pub time: Micros,
    /// The kind.
    pub kind: EventKind,
    /// The node that it happened to, if any.
    pub node: Option<NodeId>,
    /// Its message, if any.
    pub message: Option<MessageLabel>,
    /// The timer that fired, by name.
    pub timer: Option<&'static str>,
    /// The purpose of that timer.
    pub timer_kind: Option<TimerKind>,
    /// Its cause, whoever chose its instant.
    pub cause: Cause,
    /// True if it was done by hand: an action, or a message or timer that was chosen.
    pub by_hand: bool,
    /// The rules that it carried out.
    pub citations: Vec<Citation>,
    /// The simulation's own sentence, where no rule is cited; empty when nobody looks.
    pub remark: String,
    /// What the simulation says after the rules of an action, such as the reply that a client receives.
    pub closing_remark: String,
    /// The names of the invariants that it broke.
    pub broke: Vec<&'static str>,
    /// True if a variable of its node has another value after it; timers do not count.
    pub changed: bool,
    /// Messages that left in it and were lost at once, at a cut link.
    pub stopped: Vec<MessageLabel>,
    /// The sender, the receiver and the kind of each message that arrived at once, because clients
    /// have no network. They are collected only if tracing is on.
    pub immediate: Vec<(Endpoint, Endpoint, &'static str)>,
    /// True if some node became a leader in it.
    pub elected: bool,
    /// The leader that stepped down in it, if any. A leader that crashes or loses its disk does not step down.
    pub stepped_down: Option<NodeId>,
    /// True if a command was committed in it that nobody had committed before.
    pub committed: bool,
}

/// A message, as an event names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageLabel {
    /// Its number.
    pub number: u64,
    /// Its name in the paper.
    pub kind: &'static str,
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
    /// True if it answers another message.
    pub is_reply: bool,
    /// The step in which it left.
    pub sent_in: u64,
}
