//! One Multi-Raft range: its replicas side by side, and a sentence about its status.

use super::{Moment, counted, state};
use crate::picture::parts::node::{kind_of, outline};
use crate::picture::parts::pen::PixelPen;
use crate::picture::{Frame, Shape, hue, px};
use quorarium_engine::multi_raft::history::{Health, RangeStatus};
use quorarium_engine::multi_raft::{StoreId, store_name};
use quorarium_engine::protocol::inspect::Glyph;
use quorarium_engine::translation::tr;

pub const FRAME: Frame = Frame { width: 308, height: 84 };

/// The role of the range's replica on a store.
pub fn role(moment: &Moment, range: &RangeStatus, store: StoreId) -> (Glyph, &'static str) {
    let (voters, learners) =
        range.descriptor.as_ref().map(|it| (it.voters, it.learners)).unwrap_or_default();
    match moment.seen.stores[store.index()].health {
        _ if range.leader == Some(store) => (Glyph::Hexagon, tr!("leader")),
        _ if range.candidates.contains(store) => (Glyph::Diamond, tr!("candidate")),
        Health::Up if learners.contains(store) => (Glyph::Eye, tr!("learner")),
        Health::Up if !voters.contains(store) => (Glyph::Circle, tr!("removed")),
        Health::Up if range.elected == Some(store) => (Glyph::Circle, tr!("old leader")),
        Health::Up => (Glyph::Circle, tr!("follower")),
        health => (Glyph::Circle, state(health)),
    }
}

/// Draws the replicas. The history records only one term per range (the leader's, or else the highest), so a replica that
/// is not known to be in that term gets no color.
pub fn shapes(moment: &Moment, range: &RangeStatus) -> Vec<Shape> {
    let (mut pen, room) =
        (PixelPen::default(), FRAME.width as i32 / range.replicas.len().max(1) as i32);
    for (place, store) in (0..).zip(range.replicas.iter()) {
        let ((glyph, role), x) = (role(moment, range, store), place * room + room / 2);
        let has_term = range.leader.map_or(range.candidates, Into::into) == store.into();
        let kind = if role == state(Health::Down) { "down" } else { kind_of(glyph) };
        let mut node = PixelPen::default();
        node.add("body", x, 32, outline(glyph, px(22.min(room / 2 - 3)).0));
        node.centred("nm", x, 38, &store_name(store));
        pen.group(
            &format!(
                "node {kind} {}",
                hue(u64::from(if has_term { range.term } else { 0 }).into())
            ),
            node,
            None,
            "",
        );
        if room >= 56 {
            pen.centred(
                "lab2",
                x,
                78,
                &if has_term && room >= 76 {
                    format!("{role}, T{}", range.term)
                } else {
                    role.to_string()
                },
            );
        }
    }
    pen.0
}

/// Says whether the range can serve requests.
pub(super) fn condition(range: &RangeStatus) -> Option<String> {
    let descriptor = range.descriptor.as_ref()?;
    Some(match range.leader.map(store_name) {
        None if !range.has_majority => {
            tr!("The range has lost its quorum, so it cannot commit writes.").to_string()
        }
        None if !range.candidates.is_empty() => tr!(
            "To win, a candidate needs {needed} of {all} votes, including its own.",
            needed = descriptor.voters.len() / 2 + 1,
            all = descriptor.voters.len()
        ),
        None if range.is_asleep => {
            tr!("The followers are quiesced and do not know that the leader is gone.").to_string()
        }
        None => tr!("The replicas' election timers are running.").to_string(),
        Some(_) if descriptor.frozen_for.is_some() => {
            tr!("The range is frozen while it waits to be merged into its left neighbor.")
                .to_string()
        }
        Some(_) if range.is_asleep => {
            tr!("The range is quiesced: it runs no timers and sends nothing.").to_string()
        }
        Some(leader) if range.requests > 0 => {
            tr!(
                "The leader, {leader}, received {requests} in the last second.",
                leader,
                requests = counted(range.requests, "request")
            )
        }
        Some(leader) => tr!("{leader} is the leader.", leader),
    })
}

pub fn sentence(range: &RangeStatus) -> String {
    let Some(descriptor) = &range.descriptor else { return String::new() };
    let how = condition(range).unwrap_or_default();
    tr!(
        "This range holds the keys {keys}. Its epoch, which tracks splits, merges and membership changes, is {epoch}. {how}",
        keys = descriptor.span(),
        epoch = descriptor.epoch,
        how
    )
}
