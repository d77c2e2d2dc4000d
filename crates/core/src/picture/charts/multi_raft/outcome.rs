//! Says what has become of the ranges since a reader's own action.

use super::{Moment, counted};
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::history::RangeStatus;
use quorarium_engine::multi_raft::{StoreSet, store_name};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;

/// More ranges than this are counted instead of named.
const NAMED_MAX: usize = 3;

type Ranges<'a> = [(RangeId, &'a RangeStatus)];

fn named(ranges: &Ranges) -> String {
    match ranges.len() {
        ..=NAMED_MAX => and_list(ranges.iter().map(|(range, _)| range)),
        count => counted(count as u32, "range"),
    }
}

fn voters(status: &RangeStatus) -> StoreSet {
    status.descriptor.as_ref().map(|span| span.voters).unwrap_or_default()
}

impl Moment<'_> {
    /// The headline and the explanation of a what-if whose action was at this time.
    pub fn outcome(&self, acted: Micros) -> (String, String) {
        // An action such as a crash changes the ranges within its own instant.
        let before = Moment::new(self.session, Micros(acted.0.saturating_sub(1)));
        let (headline, mut why) = self.change_since(&before).unwrap_or_else(|| self.claim());

        if let Some((store, share)) = self.seen.tally.busiest().filter(|_| self.is_under_load()) {
            let store = store_name(store);
            why += &format!(" {}", tr!("{store} handles {share}% of the requests.", store, share));
        }
        (headline, why)
    }

    /// The most serious change. Returns `None` after a violation or during elections, which the usual claim describes.
    fn change_since(&self, before: &Moment) -> Option<(String, String)> {
        let tally = &self.seen.tally;
        if !self.session.multi_raft().breaches().is_empty() || tally.leaderless > tally.unavailable
        {
            return None;
        }
        let those = |is_meant: fn(Option<&RangeStatus>, &RangeStatus) -> bool| {
            let all = (0..self.seen.ranges.len()).map(RangeId::at);
            let all = all.filter_map(|range| Some((range, self.range(range)?)));
            Vec::from_iter(all.filter(|(range, now)| is_meant(before.range(*range), now)))
        };
        let stalled = those(|_, now| !now.has_majority);
        let born = those(|old, _| old.is_none());
        let moved = those(|old, now| old.is_some_and(|old| voters(old) != voters(now)));
        let elected = those(|old, now| old.is_some_and(|old| old.leader != now.leader));

        let unavailable = tr!(
            "A range needs a majority of its own replicas, so requests for those keys get no reply."
        );
        let copied = tr!("A new replica needs a copy of the whole range.");
        let others = match elected.len() < tally.ranges as usize {
            true => tr!("Every other range has kept its leader."),
            false => "",
        };
        let (headline, why) = match (&stalled[..], &born[..], &moved[..], &elected[..]) {
            ([(range, _)], ..) => (tr!("{range} has no quorum.", range), unavailable),
            ([_, ..], ..) => {
                (tr!("{ranges} have no quorum.", ranges = named(&stalled)), unavailable)
            }
            (_, [_, ..], ..) => (
                tr!("The split has created {ranges}.", ranges = named(&born)),
                tr!("Both halves start on the same stores, because a split moves no data."),
            ),
            (_, _, [(range, now)], _) => {
                let stores = and_list(voters(now).iter().map(store_name));
                (tr!("{range} is now on {stores}.", range, stores), copied)
            }
            (_, _, [_, ..], _) => (tr!("{ranges} have moved.", ranges = named(&moved)), copied),
            (.., [(range, now)]) => {
                let store = store_name(now.leader?);
                (tr!("{range} has a new leader, on {store}.", range, store), others)
            }
            (.., [_, ..]) => (tr!("{ranges} have new leaders.", ranges = named(&elected)), others),
            _ => (
                tr!("No range has changed its leader.").to_string(),
                tr!("Every range has a leader and a majority of its replicas."),
            ),
        };
        Some((headline, why.to_string()))
    }
}
