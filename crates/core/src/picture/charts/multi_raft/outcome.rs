//! Says what has become of the ranges since a reader's own action.

use super::{Moment, counted};
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::history::{Health, RangeStatus};
use quorarium_engine::multi_raft::{StoreSet, store_name};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;

/// More ranges than this are counted instead of named.
const NAMED_MAX: usize = 3;

/// The most serious change since a reader's action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RangeFinding {
    pub change: RangeChange,
    pub ranges: Vec<RangeId>,
    /// The stores whose failure has caused it, if it has such a cause.
    pub failed: StoreSet,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RangeChange {
    Unavailable,
    Created,
    Moved,
    NewLeader,
    None,
}

fn named(ranges: &[RangeId]) -> String {
    match ranges.len() {
        ..=NAMED_MAX => and_list(ranges),
        count => counted(count as u32, "range"),
    }
}

fn list(stores: StoreSet) -> String {
    and_list(stores.iter().map(store_name))
}

fn voters(status: &RangeStatus) -> StoreSet {
    status.descriptor.as_ref().map(|span| span.voters).unwrap_or_default()
}

impl Moment<'_> {
    /// The headline and the explanation of a what-if whose action was at this time.
    pub fn outcome(&self, acted: Micros) -> (String, String) {
        let told =
            self.finding(acted).map(|finding| (self.headline(&finding), self.reason(&finding)));
        let (headline, mut why) = told.unwrap_or_else(|| self.claim());

        if let Some((store, share)) = self.seen.tally.busiest().filter(|_| self.is_under_load()) {
            let store = store_name(store);
            why += &format!(" {}", tr!("{store} handles {share}% of the requests.", store, share));
        }
        (headline, why)
    }

    /// Returns `None` after a violation or during elections, which the usual claim describes.
    pub fn finding(&self, acted: Micros) -> Option<RangeFinding> {
        let tally = &self.seen.tally;
        if !self.session.multi_raft().breaches().is_empty() || tally.leaderless > tally.unavailable
        {
            return None;
        }

        // An action such as a crash changes the ranges within its own instant.
        let before = Moment::new(self.session, Micros(acted.0.saturating_sub(1)));
        let down: StoreSet = self
            .stores()
            .filter(|(_, store)| store.health != Health::Up)
            .map(|(store, _)| store)
            .collect();

        // Each range has its most serious change, and the stores that it has lost by that.
        let of_range = |range: RangeId| {
            let now = self.range(range)?;
            let (change, lost) = match before.range(range) {
                _ if !now.has_majority => (RangeChange::Unavailable, voters(now)),
                None => (RangeChange::Created, StoreSet::default()),
                Some(old) if voters(old) != voters(now) => {
                    (RangeChange::Moved, voters(old) - voters(now))
                }
                Some(old) if old.leader != now.leader => {
                    (RangeChange::NewLeader, old.leader.into_iter().collect())
                }
                Some(_) => return None,
            };
            Some((change, range, lost & down))
        };
        let mut all =
            Vec::from_iter((0..self.seen.ranges.len()).map(RangeId::at).filter_map(of_range));
        let change = all
            .iter()
            .map(|(change, ..)| *change)
            .min_by_key(|change| *change as u8)
            .unwrap_or(RangeChange::None);
        all.retain(|(own, ..)| *own == change);

        let is_cause = all.iter().all(|(.., failed)| !failed.is_empty());
        let failed =
            all.iter().flat_map(|(.., failed)| failed.iter()).filter(|_| is_cause).collect();
        Some(RangeFinding {
            change,
            ranges: all.into_iter().map(|(_, range, _)| range).collect(),
            failed,
        })
    }

    fn headline(&self, RangeFinding { change, ranges, .. }: &RangeFinding) -> String {
        let only = match ranges[..] {
            [range] => self.range(range).map(|status| (range, status)),
            _ => None,
        };
        let ranges = named(ranges);
        match (change, only) {
            (RangeChange::Unavailable, Some((range, _))) => tr!("{range} has no quorum.", range),
            (RangeChange::Unavailable, None) => tr!("{ranges} have no quorum.", ranges),
            (RangeChange::Created, _) => tr!("The split has created {ranges}.", ranges),
            (RangeChange::Moved, Some((range, now))) => {
                tr!("{range} is now on {stores}.", range, stores = list(voters(now)))
            }
            (RangeChange::Moved, None) => tr!("{ranges} have moved.", ranges),
            (RangeChange::NewLeader, Some((range, now))) => {
                tr!(
                    "{range} has a new leader, on {store}.",
                    range,
                    store = list(now.leader.into_iter().collect())
                )
            }
            (RangeChange::NewLeader, None) => tr!("{ranges} have new leaders.", ranges),
            (RangeChange::None, _) => tr!("No range has changed its leader.").into(),
        }
    }

    fn reason(&self, RangeFinding { change, ranges, failed }: &RangeFinding) -> String {
        let stores = list(*failed);
        match change {
            RangeChange::Unavailable if !failed.is_empty() => {
                tr!(
                    "Without {stores}, too few of their replicas are left, so requests for those keys get no reply.",
                    stores
                )
            }
            RangeChange::Unavailable => {
                tr!("A range needs a majority of its own replicas, so requests for those keys get no reply.").into()
            }
            RangeChange::Created => {
                tr!("Both halves start on the same stores, because a split moves no data.").into()
            }
            RangeChange::Moved if !failed.is_empty() => tr!(
                "The replicas on {stores} did not come back in time, so new ones replace them.",
                stores
            ),
            RangeChange::Moved => tr!("A new replica needs a copy of the whole range.").into(),
            RangeChange::NewLeader if !failed.is_empty() => {
                tr!("Only the ranges that were led from {stores} needed an election.", stores)
            }
            RangeChange::NewLeader if ranges.len() < self.seen.tally.ranges as usize => {
                tr!("Every other range has kept its leader.").into()
            }
            RangeChange::NewLeader => String::new(),
            RangeChange::None => {
                tr!("Every range has a leader and a majority of its replicas.").into()
            }
        }
    }
}
