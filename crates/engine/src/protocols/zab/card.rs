//! What the picture shows of each message.

use super::history::History;
use super::message::ZabMessage;
use super::vote::ServerState;
use crate::protocol::Message;
use crate::protocol::card::Card;
use crate::protocol::cluster::Cluster;
use crate::translation::tr;

impl ZabMessage {
    pub(super) fn to_card(&self, cluster: &Cluster) -> Card {
        let named = Card::new(self.kind());
        let acknowledged = Card::reply(true, self.kind());

        match self {
            ZabMessage::Notification(notification) => {
                let leader = cluster.name(notification.vote.leader);
                let zxid = notification.vote.zxid;
                match notification.state {
                    ServerState::Looking => Card::new(&tr!("Vote for {leader}", leader))
                        .or_short(&tr!("for {leader}", leader))
                        .with_note(tr!("last zxid {zxid}", zxid)),
                    _ => Card::new(&tr!("leader is {leader}", leader)),
                }
            }
            ZabMessage::FollowerInfo { accepted_epoch, .. } => {
                named.with_note(format!("acceptedEpoch {accepted_epoch}"))
            }
            ZabMessage::LeaderInfo { epoch, .. } => {
                named.with_note(tr!("the epoch is {epoch}", epoch))
            }
            ZabMessage::AckEpoch { last, .. } => {
                acknowledged.with_note(tr!("last zxid {zxid}", zxid = last))
            }
            ZabMessage::NewLeader { history: Some(history), .. } | ZabMessage::Snap { history } => {
                with_history(named, history)
            }
            ZabMessage::Diff { zxid } => named.with_note(tr!("catch up to {zxid}", zxid)),
            ZabMessage::Trunc { zxid } => named.with_note(tr!("truncate after {zxid}", zxid)),
            ZabMessage::Propose { transaction, .. } => named.with_cell(transaction.cell(0, false)),
            ZabMessage::Ack { zxid } => Card::reply(true, &format!("ACK {zxid}")).or_short("ACK"),
            ZabMessage::AckLeader { .. } => acknowledged,
            ZabMessage::Commit { zxid } => Card::new(&format!("COMMIT {zxid}")).or_short("COMMIT"),
            ZabMessage::Ping { is_answer, .. } => Card::heartbeat(*is_answer),
            ZabMessage::Sync { is_answer: true, .. } => acknowledged,
            ZabMessage::NewLeader { .. }
            | ZabMessage::CommitLeader { .. }
            | ZabMessage::UpToDate { .. }
            | ZabMessage::Sync { .. } => named,
        }
    }
}

fn with_history(card: Card, history: &History) -> Card {
    let mut cells = (1..).zip(history.iter()).map(|(index, it)| it.cell(index, false));
    card.with_cells(history.len() as usize, &mut cells)
}
