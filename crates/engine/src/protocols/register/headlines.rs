//! The headlines, in order of priority.

use super::message::Stamp;
use super::node::Register;
use crate::protocol::assertion::claims;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::Command;
use crate::protocol::fact::facts;
use crate::protocol::headline::*;
use crate::translation::{msg, tr};

pub const HEADLINES: &[Headline<Register>] = &[
    ("Only {holder}, now down, has {write}.", is_gone),
    ("{one} and {other} wrote {key} independently.", are_independent),
    ("{one} and {other} disagree on {key}.", disagree),
    ("Only {holder} has {write}.", is_alone),
    ("{node} is isolated, but still responds.", answers_alone),
    ("Every node has {write}.", is_everywhere),
    ("{write} is on {have} of {all} nodes.", is_on_its_way),
    ("No node has persisted a write yet.", |now| {
        asserting(otherwise(now), claims![not stored(any)])
    }),
];

/// The newest write on any disk.
struct Newest<'a> {
    key: &'a String,
    stamp: Stamp,
    write: Named<'a>,
    holders: NodeSet,
}

fn newest<'a>(now: &Present<'a, Register>) -> Option<Newest<'a>> {
    let disks = now.cluster().nodes().map(|node| now.witness.disk(node));
    let writes = disks.flat_map(|disk| disk.register.iter());
    let (key, (stamp, command)): (_, &(Stamp, Command)) =
        writes.max_by_key(|(_, (stamp, _))| *stamp)?;
    let holders = now.disks(|disk| disk.register.get(key).is_some_and(|(it, _)| it == stamp));
    Some(Newest { key, stamp: *stamp, write: Named(command, msg!("the write"), None), holders })
}

/// Only one node has the newest write.
fn is_alone(now: &Present<Register>) -> Option<HeadlineFacts> {
    let newest = newest(now)?;
    let holder = newest.holders.iter().next().filter(|_| newest.holders.len() == 1)?;
    let claim = now.count(facts![holder, write = newest.write], holders(now, &newest))?;

    // With a single node, there are no replicas to count.
    Some(HeadlineFacts { count: claim.count.filter(|count| count.of > 1), ..claim })
}

fn is_gone(now: &Present<Register>) -> Option<HeadlineFacts> {
    let runs = |node: NodeId| now.witness.node(node).is_some();
    if newest(now)?.holders.iter().any(runs) { None } else { is_alone(now) }
}

/// The nodes that have a different write of the most recently written key, each with its timestamp.
fn older<'a>(
    now: &Present<'a, Register>,
    newest: &Newest,
) -> impl Iterator<Item = (NodeId, Stamp)> {
    let stamp = |node: NodeId| Some((node, now.witness.disk(node).register.get(newest.key)?.0));
    now.cluster().nodes().filter_map(stamp).filter(|(_, stamp)| *stamp != newest.stamp)
}

/// Two writes have the same counter, so neither of the writers had heard of the other's.
fn are_independent(now: &Present<Register>) -> Option<HeadlineFacts> {
    let newest = newest(now)?;
    let (_, stamp) = older(now, &newest).find(|(_, it)| it.counter == newest.stamp.counter)?;
    now.claim(facts![one = stamp.writer, other = newest.stamp.writer, key = *newest.key])
}

fn disagree(now: &Present<Register>) -> Option<HeadlineFacts> {
    let newest = newest(now)?;
    let (newer, (older, _)) = (newest.holders.iter().next()?, older(now, &newest).next()?);
    now.claim(facts![one = newer.min(older), other = newer.max(older), key = *newest.key])
}

fn answers_alone(now: &Present<Register>) -> Option<HeadlineFacts> {
    let (node, _) = now.running().find(|(node, _)| now.is_alone(*node))?;
    now.claim(facts![node])
}

/// The nodes that have the newest write. No node counts them, because the register has no quorum.
fn holders(now: &Present<Register>, Newest { write, holders, .. }: &Newest) -> Count {
    let (of, enough) = (now.cluster().size(), tr!("No quorum is required.").to_string());
    Count {
        what: write.to_string(),
        known: *holders,
        of,
        enough,
        is_observed: true,
        has_no_threshold: true,
        ..Count::default()
    }
}

fn is_everywhere(now: &Present<Register>) -> Option<HeadlineFacts> {
    let newest = newest(now)?;
    let is_there = newest.holders.len() == now.cluster().size();
    if is_there { now.count(facts![write = newest.write], holders(now, &newest)) } else { None }
}

fn is_on_its_way(now: &Present<Register>) -> Option<HeadlineFacts> {
    let newest = newest(now)?;
    let write = Named(newest.write.0, msg!("The write"), None);
    now.count(facts![write], holders(now, &newest))
}
