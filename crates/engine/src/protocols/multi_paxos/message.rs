//! The messages, by the names of PMS §2.2 where it has them.

use super::slots::{Decree, Slots, Vote};
use crate::protocol::Message;
use crate::protocol::card::Card;
use crate::protocol::cluster::Cluster;
use crate::protocol::command::written;
use crate::protocol::epoch::Epoch;
use crate::protocol::inspect::Inspect;
use crate::protocols::ballot::Ballot;
use crate::translation::tr;

/// A message between two nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum PaxosMessage {
    /// Phase 1a, for all slots at once: "Promise me to accept nothing of lower ballots."
    Prepare {
        /// The sender's new ballot.
        ballot: Ballot,
        /// The first slot whose chosen value the sender does not know.
        from_slot: u64,
    },
    /// Phase 1b: the promise, with the acceptor's votes from that slot on.
    Promise {
        /// The ballot that it replies to.
        ballot: Ballot,
        /// Its votes.
        accepted: Slots<Vote>,
    },
    /// Phase 2a: "Accept this value in this slot."
    Accept {
        /// The leader's ballot.
        ballot: Ballot,
        /// The slot.
        slot: u64,
        /// The value.
        decree: Decree,
    },
    /// Phase 2b: "I have accepted it."
    Accepted {
        /// The ballot that it replies to.
        ballot: Ballot,
        /// The slot.
        slot: u64,
    },
    /// "I have promised a higher ballot."
    Nack {
        /// The ballot that is rejected.
        ballot: Ballot,
        /// The ballot that the acceptor has promised.
        promised: Ballot,
    },
    /// "The value proposed under this ballot in this slot is chosen."
    Commit {
        /// The ballot.
        ballot: Ballot,
        /// The slot.
        slot: u64,
    },
    /// "I lead."
    Heartbeat {
        /// The leader's ballot.
        ballot: Ballot,
    },
    /// The reply to a Heartbeat, with the sender's progress.
    HeartbeatReply {
        /// The ballot that it replies to.
        ballot: Ballot,
        /// The last slot that it has executed.
        executed: u64,
    },
}

impl PaxosMessage {
    /// The ballot to which it belongs.
    pub fn ballot(&self) -> Ballot {
        match self {
            PaxosMessage::Prepare { ballot, .. }
            | PaxosMessage::Promise { ballot, .. }
            | PaxosMessage::Accept { ballot, .. }
            | PaxosMessage::Accepted { ballot, .. }
            | PaxosMessage::Nack { ballot, .. }
            | PaxosMessage::Commit { ballot, .. }
            | PaxosMessage::Heartbeat { ballot }
            | PaxosMessage::HeartbeatReply { ballot, .. } => *ballot,
        }
    }
}

impl Message for PaxosMessage {
    const KINDS: &'static [&'static str] = &[
        "Prepare",
        "Promise",
        "Accept",
        "Accepted",
        "Nack",
        "Commit",
        "Heartbeat",
        "HeartbeatReply",
    ];

    fn kind(&self) -> &'static str {
        match self {
            PaxosMessage::Prepare { .. } => "Prepare",
            PaxosMessage::Promise { .. } => "Promise",
            PaxosMessage::Accept { .. } => "Accept",
            PaxosMessage::Accepted { .. } => "Accepted",
            PaxosMessage::Nack { .. } => "Nack",
            PaxosMessage::Commit { .. } => "Commit",
            PaxosMessage::Heartbeat { .. } => "Heartbeat",
            PaxosMessage::HeartbeatReply { .. } => "HeartbeatReply",
        }
    }

    fn is_reply(&self) -> bool {
        matches!(
            self,
            PaxosMessage::Promise { .. }
                | PaxosMessage::Accepted { .. }
                | PaxosMessage::Nack { .. }
                | PaxosMessage::HeartbeatReply { .. }
        )
    }

    fn epoch(&self) -> Epoch {
        self.ballot().epoch()
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        see.variable("ballot", &self.ballot());
        match self {
            PaxosMessage::Prepare { from_slot, .. } => see.variable("fromSlot", from_slot),
            PaxosMessage::Promise { accepted, .. } => see.variable("accepted", accepted),
            PaxosMessage::Accept { slot, decree, .. } => {
                see.variable("slot", slot);
                see.variable("value", &decree.command);
            }
            PaxosMessage::Accepted { slot, .. } | PaxosMessage::Commit { slot, .. } => {
                see.variable("slot", slot);
            }
            PaxosMessage::Nack { promised, .. } => see.variable("promised", promised),
            PaxosMessage::Heartbeat { .. } => {}
            PaxosMessage::HeartbeatReply { executed, .. } => see.variable("executed", executed),
        }
    }

    fn summary(&self) -> String {
        match self {
            PaxosMessage::Prepare { from_slot, .. } => tr!("slots from {from_slot}", from_slot),
            PaxosMessage::Promise { accepted, .. } => {
                match (accepted.iter().count(), accepted.left_out + 1) {
                    (0, 1) => tr!("nothing accepted").to_string(),
                    (1, 1) => tr!("1 slot accepted").to_string(),
                    (n, 1) => tr!("{n} slots accepted", n),
                    (0, slot) => tr!("nothing from slot {slot} on", slot),
                    (n, slot) => tr!("{n} accepted from slot {slot} on", n, slot),
                }
            }
            PaxosMessage::Accept { slot, decree, .. } => format!("{slot}: {}", decree.command),
            PaxosMessage::Accepted { slot, .. } | PaxosMessage::Commit { slot, .. } => {
                tr!("slot {slot}", slot)
            }
            PaxosMessage::Nack { promised, .. } => {
                tr!("promised round {round}", round = promised.round)
            }
            PaxosMessage::Heartbeat { .. } => tr!("leader is alive").to_string(),
            PaxosMessage::HeartbeatReply { executed, .. } => tr!("executed {executed}", executed),
        }
    }

    fn word(&self) -> String {
        match self {
            PaxosMessage::Accept { decree, .. } => written(&decree.command.to_string()),
            PaxosMessage::Heartbeat { .. } | PaxosMessage::HeartbeatReply { .. } => String::new(),
            PaxosMessage::Commit { .. } => "Commit".to_string(),
            _ => self.kind().to_string(),
        }
    }

    fn card(&self, cluster: &Cluster) -> Card {
        let kind = self.kind();
        let cell =
            |slot, ballot: Ballot, decree: &Decree| ballot.cell(slot, &decree.command, cluster);

        match self {
            PaxosMessage::Prepare { .. } => Card::new(kind).with_note(self.summary()),
            PaxosMessage::Promise { accepted, .. } => {
                let mut cells = accepted.iter().map(|(slot, it)| cell(slot, it.ballot, &it.decree));
                let card = Card::reply(true, kind).with_cells(accepted.iter().count(), &mut cells);
                let values = card.cells.iter().map(|it| written(it.name()));
                let more = (card.more_cells > 0).then(|| "…".to_string());
                let note = match Vec::from_iter(values.chain(more)).join(", ") {
                    value if value.is_empty() => self.summary(),
                    value => tr!("reports {value}", value),
                };
                card.with_note(note)
            }
            PaxosMessage::Accept { ballot, slot, decree } => Card::new(kind)
                .with_cell(cell(*slot, *ballot, decree))
                .with_note(tr!("slot {slot}", slot)),
            PaxosMessage::Accepted { .. } => Card::reply(true, kind).with_note(self.summary()),
            PaxosMessage::Commit { .. } => {
                Card::new(kind).with_label("commit").with_note(self.summary())
            }
            PaxosMessage::Nack { promised, .. } => promised.nack(cluster),
            PaxosMessage::Heartbeat { .. } | PaxosMessage::HeartbeatReply { .. } => {
                Card::heartbeat(self.is_reply())
            }
        }
    }
}
