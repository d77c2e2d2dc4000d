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
        let without_epoch = Card { lacks_epoch: true, ..named.clone() };

        match self {
            ZabMessage::Notification(notification) => {
                let leader = cluster.name(notification.vote.leader);
                let zxid = notification.vote.zxid;

                // Among more servers, wide tokens would cover each other, so only the card has the zxid.
                let label = match cluster.founders().len() {
                    ..=3 => format!("{leader} {zxid}"),
                    _ => leader.to_string(),
                };
                match notification.state {
                    ServerState::Looking => Card {
                        is_report: true,
                        ..Card::new(&tr!("Vote for {leader}", leader))
                            .or_short(tr!("Vote"))
                            .with_label(&label)
                            .with_note(format!("zxid {zxid}"))
                    },
                    _ => Card::new(&tr!("leader is {leader}", leader)).with_label(leader),
                }
            }
            ZabMessage::FollowerInfo { accepted_epoch, .. } => {
                named.with_note(format!("acceptedEpoch {accepted_epoch}"))
            }
            ZabMessage::LeaderInfo { epoch, .. } => {
                named.with_note(tr!("the epoch is {epoch}", epoch))
            }
            ZabMessage::AckEpoch { last, current_epoch, .. } => {
                acknowledged.with_label(&last.to_string()).with_note(match current_epoch {
                    Some(epoch) => tr!("currentEpoch {epoch}, zxid {zxid}", epoch, zxid = last),
                    None => tr!("last zxid {zxid}", zxid = last),
                })
            }
            ZabMessage::NewLeader { history, .. } => {
                history.iter().fold(named.with_note(tr!("adopt my history").into()), with_history)
            }
            ZabMessage::Snap { history } => {
                without_epoch.with_note(tr!("state up to {zxid}", zxid = history.last()))
            }
            ZabMessage::Diff { zxid } => without_epoch.with_note(tr!("catch up to {zxid}", zxid)),
            ZabMessage::Trunc { zxid } => {
                without_epoch.with_note(tr!("truncate after {zxid}", zxid))
            }
            ZabMessage::Propose { transaction, .. } => {
                let cell = transaction.cell(0, false);
                named.with_note(format!("zxid {}", cell.number)).with_cell(cell)
            }
            ZabMessage::Ack { zxid } => Card::reply(true, "ACK").with_note(format!("zxid {zxid}")),
            ZabMessage::AckLeader { .. } => acknowledged.with_note(tr!("history on disk").into()),
            ZabMessage::Commit { zxid } => {
                Card::new("COMMIT").with_label("commit").with_note(format!("zxid {zxid}"))
            }
            ZabMessage::Ping { is_answer, .. } => Card::heartbeat(*is_answer),
            ZabMessage::Sync { is_answer: true, .. } => {
                acknowledged.with_note(tr!("all commits sent").into())
            }
            ZabMessage::Sync { .. } => named.with_note(tr!("send all commits").into()),
            ZabMessage::CommitLeader { .. } => named.with_note(tr!("commit history").into()),
            ZabMessage::UpToDate { .. } => named.with_note(tr!("serve clients").into()),
        }
    }
}

fn with_history(card: Card, history: &History) -> Card {
    let mut cells = (1..).zip(history.iter()).map(|(index, it)| it.cell(index, false));
    card.with_cells(history.len() as usize, &mut cells)
}
