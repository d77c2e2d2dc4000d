//! The evidence behind a verdict: one valid order of all calls, or the first reply that no order explains.

use super::search::Search;
use super::{CallRecord, KeyHistory, access};
use crate::protocol::sort::sort_by_number;
use std::collections::BTreeMap;

/// The instant at which a call takes effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinearizationPoint {
    /// The call's position in the record.
    pub call: usize,
    /// An event between the call's request and its reply, both included.
    pub event: u64,
}

/// What the search for an order has found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// One valid order. It has every completed read and write, and those pending writes whose value a read needs.
    Order(Vec<LinearizationPoint>),
    /// The position in the record of the call with the earliest reply that no order explains.
    Unexplained(usize),
    /// The budget ran out before either was known.
    Undecided,
}

/// Like [`check`](super::check), but returns the evidence.
pub fn order(calls: &[CallRecord], budget: u64) -> Finding {
    let (keys, mut unexplained) = by_key(calls);
    let (mut points, mut is_decided) = (Vec::new(), true);
    for mut history in keys {
        history.sort();
        let mut search = Search::new(&history, history.reads.len());
        match search.run(budget) {
            Some(true) => {
                // Each call takes effect as early as the order allows. That is never after its reply, because no call
                // before it in the order was invoked later than that.
                let mut event = 0;
                for call in search.into_order() {
                    event = event.max(call.invoked);
                    points.push(LinearizationPoint { call: call.index, event });
                }
            }
            Some(false) => {
                let (read, _) = history.culprit(budget);
                unexplained.push((read.answered, read.index));
            }
            None => is_decided = false,
        }
    }
    match unexplained.into_iter().min() {
        Some((_, call)) => Finding::Unexplained(call),
        None if is_decided => {
            // Linearizability is local, so the keys' orders can be merged by time.
            sort_by_number(&mut points, |point| point.event);
            Finding::Order(points)
        }
        None => Finding::Undecided,
    }
}

/// The history of each key, and the event and position of each reply that is of the wrong kind for its call.
fn by_key(calls: &[CallRecord]) -> (Vec<KeyHistory<'_>>, Vec<(u64, usize)>) {
    let mut keys: Vec<KeyHistory> = Vec::new();
    let mut places = BTreeMap::new();
    let mut misfits = Vec::new();
    for (index, record) in calls.iter().enumerate() {
        let Some((key, write)) = access(&record.operation) else { continue };
        let place = *places.entry(key).or_insert(keys.len());
        if place == keys.len() {
            keys.push(KeyHistory::default());
        }

        keys[place].add(index, record, write);
        if keys[place].misfit.take().is_some() {
            misfits.extend(record.answered.as_ref().map(|(event, _)| (*event, index)));
        }
    }
    (keys, misfits)
}
