//! Checks a roll call against the world, the tally and the steps that it cites.

use quorarium_core::explain::stall::{Fate, RollCall, Row};
use quorarium_core::session::Session;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::sim::event::{Event, EventKind};
use quorarium_engine::sim::network::{Endpoint, Packet};
use quorarium_engine::sim::world::World;

pub fn check(session: &Session, roll_call: &RollCall) -> Result<(), String> {
    let RollCall { step, count, rows, .. } = roll_call;
    let world = &session.history().world_at(*step);
    if !rows.is_sorted_by(|one, next| one.node < next.node) {
        return Err("a node appears twice".into());
    }

    if let Some(count) = count {
        let counted = rows.iter().filter(|it| it.fate == Fate::Counted).map(|it| it.node);
        if rows.len() != count.of || !counted.eq(count.known.iter().map(NodeId::index)) {
            return Err("the rows are not the tally's nodes".into());
        }
        let shown = world.state_headline().1.count.filter(|it| it.is_same_as(count));
        if shown.is_some_and(|it| it.entry.is_some() && it.known != count.known) {
            return Err("the picture shows another tally".into());
        }
    }

    let wrong = rows.iter().find(|row| !is_true(session, world, roll_call, row));
    wrong.map_or(Ok(()), |row| Err(format!("{:?} is false: {}", row.fate, row.says)))
}

fn is_true(session: &Session, world: &World, roll_call: &RollCall, row: &Row) -> bool {
    let node = NodeId(row.node as u8);
    let counter = roll_call.counter.map_or(node, |it| NodeId(it as u8));
    let host = world.host(node);
    let me = Endpoint::Node(node);

    let step = row.step.unwrap_or_default();
    let event = session.tell(step, step).pop().map(|line| line.event);
    let before = || session.history().world_at(step.saturating_sub(1));
    let after = || session.history().world_at(step);
    let cited = |holds: &dyn Fn(&Event) -> bool| event.as_ref().is_some_and(holds);
    let is = |kind, at| cited(&|it| (it.kind, it.node) == (kind, Some(at)));

    let is_request = |_, to, kind: &str| to == me && row.says.contains(kind);
    let is_reply = |from, to, kind: &str| {
        (from, to) == (me, Endpoint::Node(counter)) && row.says.contains(kind)
    };
    type Fits<'a> = &'a dyn Fn(Endpoint, Endpoint, &str) -> bool;
    let flies = |fits: Fits, is_held: bool| {
        let mut sent = world.in_flight().iter().filter(|it| it.sent_in == step);
        sent.any(|it| fits(it.from, it.to, it.body.kind()) && world.is_held(it) == is_held)
    };
    let arrived = |fits: Fits| {
        cited(&|it| {
            it.kind == EventKind::Deliver
                && it.message.as_ref().is_some_and(|it| fits(it.from, it.to, it.kind))
        })
    };
    let was_lost = |fits: Fits| {
        let after = after();
        let is_gone = |it: &Packet| {
            fits(it.from, it.to, it.body.kind())
                && after.labels().all(|left| left.number != it.number)
        };
        let gone = before().in_flight().iter().filter(|it| is_gone(it)).count();
        gone > usize::from(arrived(fits))
            || cited(&|it| it.stopped.iter().any(|it| fits(it.from, it.to, it.kind)))
    };
    let was_cut = |from, to| {
        [world, &after()].iter().all(|it| it.links().is_cut(from, to))
            && !before().links().is_cut(from, to)
    };

    match row.fate {
        // A step at one end of a connection can also change the node at the other end.
        Fate::Counted => event.as_ref().is_none_or(|it| {
            it.node == Some(counter) || before().variables(counter) != after().variables(counter)
        }),
        Fate::Down | Fate::AlreadyDown => {
            host.process.is_none() && (event.is_none() || is(EventKind::Crash, node))
        }
        Fate::Paused => host.paused && is(EventKind::Pause, node),
        Fate::CrashedBeforeFsync => {
            is(EventKind::Crash, node) && !before().host(node).disk.is_synced()
        }
        Fate::CutOff => was_cut(counter, node),
        Fate::RepliesCut => was_cut(node, counter),
        Fate::AwaitsFsync => !host.disk.is_synced(),
        Fate::RequestUnsent => !world.host(counter).disk.is_synced(),
        Fate::RequestInFlight => flies(&is_request, false),
        Fate::RequestHeld => flies(&is_request, true),
        Fate::ReplyInFlight => flies(&is_reply, false),
        Fate::ReplyHeld => flies(&is_reply, true),
        Fate::RequestLost => was_lost(&is_request),
        Fate::ReplyLost => was_lost(&is_reply),
        Fate::Received => is(EventKind::Deliver, node),
        Fate::NotCounted => arrived(&is_reply),
        Fate::Rejected => cited(&|it| it.node == Some(node) && !it.citations.is_empty()),
        _ => host.is_awake() && world.links().is_whole(counter, node) && event.is_none(),
    }
}
