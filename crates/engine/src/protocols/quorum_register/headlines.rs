//! The headlines, in order of priority.

use super::counts;
use super::node::QuorumRegister;
use super::operation::{Pending, Phase};
use crate::protocol::assertion::claims;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::{Fact, facts};
use crate::protocol::headline::*;
use crate::translation::{msg, tr};

type Now<'a> = Present<'a, QuorumRegister>;

pub const HEADLINES: &[Headline<QuorumRegister>] = &[
    ("No quorum: too many nodes are down.", too_few_run),
    ("{node} cannot reach a read quorum.", |now| is_cut_off(now, true)),
    ("{node} cannot reach a write quorum.", |now| is_cut_off(now, false)),
    ("{node} queries the replicas for {client}'s {kind}.", queries),
    ("{node} is writing {write} back.", |now| stores(now, false)),
    ("{node} waits for acknowledgments of {write}.", |now| stores(now, true)),
    ("{write} is on {replicas}.", is_stored),
    ("No replica has a value yet.", otherwise),
];

/// The operation that changed most recently, with the replica that runs it.
fn pending<'a>(now: &Now<'a>) -> Option<(NodeId, &'a Pending)> {
    let all = now.running().filter_map(|(node, replica)| Some((node, replica.pending.last()?)));
    all.max_by_key(|(node, _)| *node == now.ghost.busy)
}

/// A headline about an operation, with the replies that it has in its current phase.
fn about(now: &Now, node: NodeId, pending: &Pending, facts: &[Fact]) -> Option<HeadlineFacts> {
    Some(HeadlineFacts { count: Some(counts::running(now, node, pending)), ..now.claim(facts)? })
}

fn is_cut_off(now: &Now, is_query: bool) -> Option<HeadlineFacts> {
    let (node, pending) =
        pending(now).filter(|(_, it)| matches!(it.phase, Phase::Query(_)) == is_query)?;
    let is_linked =
        |other: &NodeId| !now.cuts.contains(&(node, *other)) && !now.cuts.contains(&(*other, node));
    let reached: NodeSet = now.running().map(|(other, _)| other).filter(is_linked).collect();
    let is_short = (reached | pending.replied).len() < pending.needed(now.cluster());
    about(now, node, pending, facts![node]).filter(|_| is_short)
}

fn queries(now: &Now) -> Option<HeadlineFacts> {
    let (node, pending) = pending(now).filter(|(_, it)| matches!(it.phase, Phase::Query(_)))?;
    about(now, node, pending, facts![node, client = pending.call.client, kind = pending.kind()])
}

fn stores(now: &Now, is_write: bool) -> Option<HeadlineFacts> {
    let (node, pending) = pending(now).filter(|(_, it)| it.write.is_some() == is_write)?;
    let Phase::Store(version) = &pending.phase else { return None };
    let noun = if is_write { msg!("the write") } else { msg!("the value") };

    // A key moment lasts until these facts change, so the tally of the query yields to this one when
    // the first acknowledgment arrives.
    let has_replies = pending.replied.len() > 1;
    about(now, node, pending, facts![node, write = Named(&version.write, noun, None), has_replies])
}

/// Counts the disks that hold the newest version of a key. That is the key with the highest
/// timestamp among those that were stored last.
fn is_stored(now: &Now) -> Option<HeadlineFacts> {
    let disks = || now.cluster().nodes().map(|node| now.witness.disk(node));
    let last =
        disks().filter_map(|disk| Some((&disk.last_key, disk.versions.get(&disk.last_key)?)));
    let (key, _) = last.max_by_key(|(_, version)| version.timestamp)?;
    let versions = disks().filter_map(|disk| disk.versions.get(key));
    let version = versions.max_by_key(|version| version.timestamp)?;

    let count = counts::holders(now, key, version);
    let (replicas, asserts) = match count.known.len() >= count.needed() {
        true => (tr!("a write quorum"), claims![is on_quorum(key, timestamp)]),
        false => (tr!("less than a write quorum"), claims![not on_quorum(key, timestamp)]),
    };

    let write = Named(&version.write, msg!("The write"), None);
    let claim = now.claim(facts![write, replicas, key = *key, timestamp = version.timestamp])?;
    Some(HeadlineFacts { count: Some(count), asserts, ..claim })
}
