//! One write, as a strip of the fsyncs and messages that its reply waited for.

mod drawing;

use super::run::Run;
use super::{figure, millis};
use crate::session::Session;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::event::{Cause, EventKind};
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;

/// A message from one node to another, or an fsync if both nodes are the same. Times are in milliseconds since the request.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Piece {
    pub from: NodeId,
    pub to: NodeId,
    pub begins: f64,
    pub ends: f64,
}

/// The critical path of a write.
#[derive(Clone, Debug, PartialEq)]
pub struct Strip {
    /// The messages and fsyncs that the reply waited for, in sequence.
    pub pieces: Vec<Piece>,
    /// The leader's fsync, if it is not on the critical path.
    beside: Option<Piece>,
    leader: NodeId,
    names: Vec<String>,
    /// The time that the whole width stands for, unless the write takes longer.
    scale: f64,
}

/// The world right after the request.
fn at_request(run: &Run) -> World {
    run.session.context.history.world_at(run.from)
}

/// The times at which the leader's own disk and each follower first acknowledged the write.
pub(super) fn answers(run: &Run) -> Vec<f64> {
    let mut world = at_request(run);
    let (asked, leader) = (world.now(), world.leader());
    let mut heard = vec![None; world.cluster().size()];
    // Slow followers reply after the run has ended.
    for event in
        std::iter::from_fn(|| world.advance(false)).take(400).filter(|it| it.node == leader)
    {
        let from = match event.kind {
            EventKind::Sync => leader,
            EventKind::Deliver => event.message.and_then(|it| it.from.node()),
            _ => None,
        };
        if let Some(from) = from {
            heard[from.index()].get_or_insert(millis(event.time - asked));
        }
    }
    heard.into_iter().flatten().collect()
}

impl Strip {
    /// The strip of an experiment's run. Returns `None` unless the run measured exactly one write.
    pub fn of(run: &Run) -> Option<Strip> {
        Strip::between(&run.session, run.from, run.session.calls().first()?.answered.as_ref()?.0)
    }

    /// The strip of the last request that has completed at the session's position. Returns `None` if there is none, or if
    /// its reply waited for anything other than fsyncs and messages between nodes.
    pub fn of_last_write(session: &Session) -> Option<Strip> {
        let calls = session.calls().into_iter();
        let (reply, request) = calls.filter_map(|it| Some((it.answered?.0, it.invoked))).max()?;
        Strip::between(session, request, reply)
    }

    /// Follows the causes back from the step of a reply to the step of its request.
    fn between(session: &Session, request: u64, reply: u64) -> Option<Strip> {
        let world = session.context.history.world_at(request);
        let (asked, leader) = (world.now(), world.leader()?);
        let since = |time| millis(time) - millis(asked);
        let mut pieces = Vec::new();
        let mut step = reply;
        while step > request {
            let event = session.tell(step, step).pop()?.event;
            let (Cause::Step(cause), to) = (event.cause, event.node?) else { return None };
            let (made, ends) = (since(session.record(cause)?.time), since(event.time));
            let before = session.context.history.world_at(step - 1);
            let packet = event
                .message
                .and_then(|label| before.in_flight().iter().find(|it| it.number == label.number));
            let (from, left) = match packet {
                Some(packet) => (packet.from.node()?, since(packet.sent)),
                None if event.kind == EventKind::Sync => (to, ends),
                None => return None,
            };
            pieces.push(Piece { from, to, begins: left, ends });
            pieces.push(Piece { from, to: from, begins: made, ends: left });
            step = cause;
        }
        pieces.retain(|it| it.ends > it.begins);
        pieces.reverse();
        let own = world.host(leader).disk.syncing.as_ref().map(|sync| Piece {
            from: leader,
            to: leader,
            begins: 0.0,
            ends: since(sync.due),
        });
        let beside = own.filter(|it| !pieces.contains(it));
        let names = world.cluster().names().to_vec();
        let is_whole = step == request && !pieces.is_empty();
        is_whole.then_some(Strip { pieces, beside, leader, names, scale: 0.0 })
    }

    /// The same strip at the scale of a write that takes this long.
    pub fn at_scale(self, longest: Micros) -> Strip {
        Strip { scale: millis(longest), ..self }
    }

    /// The time of the whole write.
    pub fn total(&self) -> f64 {
        self.pieces.last().map_or(0.0, |it| it.ends)
    }

    fn name_of(&self, piece: &Piece) -> String {
        let to = &self.names[piece.to.index()];
        match piece {
            _ if piece.from == piece.to => tr!("{to}'s disk", to),
            _ if piece.to == self.leader => tr!("reply").to_string(),
            _ => tr!("to {to}", to),
        }
    }

    /// Describes the sum as text.
    pub fn words(&self) -> String {
        let piece = |it: &Piece| format!(" + {} {}", figure(it.ends - it.begins), self.name_of(it));
        tr!(
            "0 client{terms} = {total} ms",
            terms = self.pieces.iter().map(piece).collect::<String>(),
            total = figure(self.total())
        )
    }
}
