//! What an operation waits for: the replies to its Query, or the acknowledgments of its Store.

use super::counts;
use super::message::RegisterMessage::{self, Query, QueryReply, Store, StoreReply};
use super::node::QuorumRegister;
use super::operation::{Pending, Phase};
use crate::protocol::cluster::NodeId;
use crate::protocol::headline::Present;
use crate::protocol::waiting::{Focus, Purpose, Round, RoundPart};
use crate::translation::tr;

pub fn all(now: &Present<QuorumRegister>, focus: Focus) -> Vec<Round> {
    let of = |(node, replica): (NodeId, &QuorumRegister)| {
        let pending = replica.pending.iter().find(|it| focus.admits(it.call))?;
        Some(round(now, node, pending))
    };
    now.running().filter_map(of).collect()
}

fn round(now: &Present<QuorumRegister>, node: NodeId, pending: &Pending) -> Round {
    let own = pending.call;
    let is_query = matches!(pending.phase, Phase::Query(_));
    let part = move |message: &RegisterMessage| match (message, is_query) {
        (Query { call, .. }, true) | (Store { call, .. }, false) => {
            (*call == own).then_some(RoundPart::Request)
        }
        (QueryReply { call, .. }, true) | (StoreReply { call, .. }, false) => {
            (*call == own).then_some(RoundPart::Reply)
        }
        _ => None,
    };

    let is_write_back = !is_query && pending.write.is_none();
    let note = tr!(
        "In ABD, a read writes its value back to W replicas, whereas in some courses it returns after R replies."
    );
    Round::new(Purpose::Call(own), 0, counts::running(now, node, pending), now.voters(), part)
        .with_note(is_write_back.then_some(note))
}
