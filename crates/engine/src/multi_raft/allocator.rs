//! The allocator: what leaders report to it, and the rules by which it finds work, which are adapted from PD's. It never touches data.

use super::descriptor::{Descriptor, Key, RangeId};
use super::operator::{Goal, LIVES_MAX, Operator};
use super::options::{DEAD_AFTER, MERGE_AFTER, SPLIT_RATE, SPLIT_SIZE, VALUE_SIZE};
use super::range::{Range, ReplicaId};
use super::rules::{
    BALANCE_LEADERS, BALANCE_REPLICAS, BALANCE_TOLERANCE, DIVERSITY, MERGE_SMALL, REPAIR,
    SPLIT_HOT, SPLIT_LARGE, SPREAD_HOT,
};
use super::{Event, MultiRaft, NEVER, SECOND, STORES_MAX, StoreId, StoreSet, client, store_name};
use crate::protocol::Protocol;
use crate::protocol::rule::Rule;
use crate::protocol::time::Micros;
use crate::protocol::value::grouped;
use crate::translation::tr;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The pause between two rounds that find work, and the longest pause between rounds that do not.
const SHORTEST_REST: Micros = Micros::from_millis(10);
const LONGEST_REST: Micros = Micros::from_millis(5_000);
/// The maximum number of concurrent operators of one kind.
const AT_ONCE: usize = 4;
/// The seconds for which a range has too many requests before it is split.
const HOT_FOR: u32 = 10;

#[derive(Default)]
pub struct Allocator {
    /// The time of the next round and the pause before it, or `None` while the allocator is off.
    round: Option<(Micros, Micros)>,
    /// The ranges by their first keys.
    pub directory: BTreeMap<Key, RangeId>,
    pub(super) operators: BTreeMap<RangeId, Operator>,
    /// The traffic of the ranges that have had requests recently.
    pub traffic: BTreeMap<RangeId, Traffic>,
    pub orders: u64,
    pub last_order: Micros,
    /// The goals that were reached.
    pub transfers: u64,
    pub moves: u64,
}

/// The requests to a range.
#[derive(Default)]
pub struct Traffic {
    /// The keys requested in the current second.
    pub keys: Vec<Key>,
    /// The keys requested in the previous second, sorted.
    last: Vec<Key>,
    /// The number of consecutive seconds with too many requests.
    hot_for: u32,
}

impl Traffic {
    fn rate(&self) -> u32 {
        self.last.len() as u32
    }

    /// Splits off the requests from a key on. Neither part counts as hot afterwards.
    pub fn split_off(&mut self, start: &Key) -> Traffic {
        self.hot_for = 0;
        let [keys, last] = [&mut self.keys, &mut self.last]
            .map(|all| all.extract_if(.., |key| *key >= *start).collect());
        Traffic { keys, last, hot_for: 0 }
    }
}

/// The counts that each store will have when all operators are done.
#[derive(Default)]
struct StoreCounts {
    live: StoreSet,
    leaders: [i64; STORES_MAX],
    replicas: [i64; STORES_MAX],
    requests: [i64; STORES_MAX],
    transfers: usize,
    moves: usize,
    others: usize,
}

impl StoreCounts {
    /// All pairs of live stores whose counts differ by more than `gap`, with the fuller store first and the largest
    /// difference first.
    fn slopes(&self, counts: &[i64], gap: i64) -> Vec<(StoreId, StoreId)> {
        let slope = |(from, to): &(StoreId, StoreId)| counts[from.index()] - counts[to.index()];
        let mut pairs: Vec<_> = self
            .live
            .iter()
            .flat_map(|from| self.live.iter().map(move |to| (from, to)))
            .filter(|it| slope(it) > gap)
            .collect();
        pairs.sort_by_key(|it| Reverse(slope(it)));
        pairs
    }
}

/// A goal for a range, and the reason in words.
type Work = Option<(RangeId, Goal, String)>;
type Search = fn(&MultiRaft, &StoreCounts) -> Work;

/// The rules, the most urgent first.
static SEARCHES: [(&Rule, Search); 8] = [
    (&REPAIR, MultiRaft::repair),
    (&DIVERSITY, MultiRaft::diversify),
    (&BALANCE_LEADERS, MultiRaft::balance_leaders),
    (&BALANCE_REPLICAS, MultiRaft::balance_replicas),
    (&SPLIT_HOT, MultiRaft::split_hot),
    (&SPREAD_HOT, MultiRaft::spread_hot),
    (&SPLIT_LARGE, MultiRaft::split_large),
    (&MERGE_SMALL, MultiRaft::merge_small),
];

impl MultiRaft {
    /// The range that has a key.
    pub fn locate(&self, key: &str) -> RangeId {
        self.allocator
            .directory
            .range(..=Key::from(key))
            .next_back()
            .map_or(RangeId(1), |(_, range)| *range)
    }

    /// Handles the report of a new descriptor, and notifies the replicas that it no longer includes.
    pub(super) fn report(&mut self, new: Rc<Descriptor>) {
        let old = std::mem::replace(&mut self.range_mut(new.range).descriptor, Rc::clone(&new));
        self.check_change(&old, &new);
        for id in self.replicas_of(new.range) {
            self.remove_if_stale(id);
        }
        self.attend(new.range);
    }

    pub(super) fn report_leader(&mut self, id: ReplicaId) {
        let Some(term) =
            self.replica(id).raft().filter(|it| it.leads()).map(|it| it.stable().current_term)
        else {
            return;
        };
        if self.range(id.range).leader.is_none_or(|(_, known)| known < term) {
            self.range_mut(id.range).leader = Some((id.node, term));
            self.counts.elections += 1;
            self.attend(id.range);
        }
    }

    /// Once a second, leaders report their requests.
    pub(super) fn report_traffic(&mut self) {
        let limit = self.options.settings.count(&SPLIT_RATE);
        self.allocator.traffic.retain(|range, traffic| {
            self.touched.push(*range);
            traffic.last = std::mem::take(&mut traffic.keys);
            traffic.last.sort();
            traffic.hot_for =
                if (1..traffic.rate().into()).contains(&limit) { traffic.hot_for + 1 } else { 0 };
            traffic.rate() > 0
        });
        if !self.allocator.traffic.is_empty() {
            self.await_tick();
            self.hurry_allocator();
        }
    }

    /// True if the allocator looks for work by itself.
    pub fn is_allocator_on(&self) -> bool {
        self.allocator.round.is_some()
    }

    /// Turns the allocator on or off. Operators that have begun continue.
    pub fn switch_allocator(&mut self, is_on: bool) {
        self.rest(is_on.then_some(SHORTEST_REST));
    }

    pub(super) fn hurry_allocator(&mut self) {
        if self.allocator.round.is_some_and(|(due, _)| due > self.now + SHORTEST_REST) {
            self.rest(Some(SHORTEST_REST));
        }
    }

    fn rest(&mut self, length: Option<Micros>) {
        let next = length.map(|length| (self.now + length, length));
        let [from, to] =
            [self.allocator.round, next].map(|round| round.map_or(NEVER, |(due, _)| due));
        self.allocator.round = next;
        self.reschedule(Event::Round, from, to);
    }

    pub(super) fn look_for_work(&mut self) {
        let mut rest = self.allocator.round.map(|(_, rest)| LONGEST_REST.min(rest + rest));
        let mut counts = self.store_counts();
        self.follows(&BALANCE_TOLERANCE);
        for (rule, search) in SEARCHES {
            while let Some((range, goal, why)) = search(self, &counts) {
                let what = match &goal {
                    Goal::Transfer(to) => {
                        tr!(
                            "transfers leadership of {range} to {store}",
                            range,
                            store = store_name(*to)
                        )
                    }
                    Goal::Move(from, to) => {
                        tr!(
                            "moves {range} from {from} to {to}",
                            range,
                            from = store_name(*from),
                            to = store_name(*to)
                        )
                    }
                    Goal::Split(key) => tr!("splits {range} at {key}", range, key),
                    Goal::Merge(_) | Goal::RollBack => {
                        tr!("merges {range} with its neighbor", range)
                    }
                };
                self.tell(rule, tr!("The allocator {what} because {why}.", what, why));
                self.expect(&mut counts, range, &goal);
                self.begin(range, goal, false);
                rest = Some(SHORTEST_REST);
            }
        }
        self.rest(rest);
    }

    fn store_counts(&self) -> StoreCounts {
        let mut counts = StoreCounts { live: self.live_stores(), ..StoreCounts::default() };
        for status in &self.history.present.ranges {
            let Some(descriptor) = &status.descriptor else { continue };
            descriptor.voters.iter().for_each(|store| counts.replicas[store.index()] += 1);
            if let Some(store) = status.elected {
                counts.leaders[store.index()] += 1;
                counts.requests[store.index()] += i64::from(status.requests);
            }
        }
        self.allocator
            .operators
            .iter()
            .for_each(|(range, it)| self.expect(&mut counts, *range, &it.goal));
        counts
    }

    /// Counts a goal as if it were reached.
    fn expect(&self, counts: &mut StoreCounts, range: RangeId, goal: &Goal) {
        let range = self.range(range);
        match (goal, range.led_by()) {
            (Goal::Transfer(to), Some(from)) => {
                counts.transfers += 1;
                counts.leaders[from.index()] -= 1;
                counts.leaders[to.index()] += 1;
            }
            (Goal::Move(from, to), _) => {
                counts.moves += 1;
                counts.replicas[from.index()] -= i64::from(range.descriptor.voters.contains(*from));
                counts.replicas[to.index()] += i64::from(!range.descriptor.voters.contains(*to));
            }
            (Goal::RollBack, _) => {}
            _ => counts.others += 1,
        }
    }

    /// True if a range can be given a goal: it has had a leader, has a live majority, and has no other goal.
    fn is_free(&self, range: &Range, counts: &StoreCounts) -> bool {
        let Descriptor { range: id, voters, .. } = *range.descriptor;
        let has_majority = 2 * (voters & counts.live).len() > voters.len();
        range.merged_in.is_none()
            && range.leader.is_some()
            && has_majority
            && range.descriptor.is_settled()
            && self.operator_of(id).is_none()
    }

    fn can_move(&self, range: &Range, counts: &StoreCounts) -> bool {
        range.replicas.len() < LIVES_MAX && self.is_free(range, counts)
    }

    pub(super) fn requests(&self, range: RangeId) -> u32 {
        self.allocator.traffic.get(&range).map_or(0, |it| it.rate())
    }

    /// True if a range has at least a tenth of the request rate at which it would be split.
    fn is_hot(&self, range: &Range) -> bool {
        10 * u64::from(self.requests(range.descriptor.range))
            > self.options.settings.count(&SPLIT_RATE)
    }

    /// The size of a range in KB, as its leader has it.
    pub(super) fn size(&self, range: &Range) -> u64 {
        let keys =
            range.leader.map_or(0, |(node, _)| range.replicas[node.index()].map.pairs().len());
        keys as u64 * self.options.settings.count(&VALUE_SIZE)
    }

    /// The zones that a move adds to a range, or takes from it.
    fn zones_gained(&self, range: &Range, from: StoreId, to: StoreId) -> i64 {
        let voters = range.descriptor.voters;
        i64::from(self.setup.diversity((voters - from.into()) | to.into()))
            - i64::from(self.setup.diversity(voters))
    }

    /// The best store for a replica that leaves another store. Zone diversity comes first.
    fn best_store(&self, range: &Range, from: StoreId, counts: &StoreCounts) -> Option<StoreId> {
        (counts.live - range.descriptor.voters)
            .iter()
            .min_by_key(|to| (-self.zones_gained(range, from, *to), counts.replicas[to.index()]))
    }

    fn tolerance(&self, usual: i64) -> i64 {
        if self.enforces(&BALANCE_TOLERANCE) { usual } else { 0 }
    }

    fn repair(&self, counts: &StoreCounts) -> Work {
        let limit = self.options.settings.length(&DEAD_AFTER)?;
        let dead = self.silent_for(limit) - counts.live;
        if dead.is_empty() || counts.moves >= AT_ONCE {
            return None;
        }
        self.ranges.iter().find_map(|it| {
            let from = (it.descriptor.voters & dead)
                .iter()
                .next()
                .filter(|_| self.can_move(it, counts))?;
            let goal = Goal::Move(from, self.best_store(it, from, counts)?);
            Some((
                it.descriptor.range,
                goal,
                tr!(
                    "{store} has been unresponsive for {seconds} s",
                    store = store_name(from),
                    seconds = limit.0 / SECOND.0
                ),
            ))
        })
    }

    fn diversify(&self, counts: &StoreCounts) -> Work {
        let possible = self.setup.diversity(counts.live).min(self.setup.replicas);
        if possible < 2 || counts.moves > 0 {
            return None;
        }
        let mut narrow = self.ranges.iter().filter(|it| {
            self.setup.diversity(it.descriptor.voters) < possible && self.can_move(it, counts)
        });
        narrow.find_map(|it| {
            it.descriptor.voters.iter().find_map(|from| {
                let to = self
                    .best_store(it, from, counts)
                    .filter(|to| self.zones_gained(it, from, *to) > 0)?;
                Some((
                    it.descriptor.range,
                    Goal::Move(from, to),
                    tr!("two of the range's replicas share a zone").to_string(),
                ))
            })
        })
    }

    fn balance_leaders(&self, counts: &StoreCounts) -> Work {
        if counts.transfers >= AT_ONCE {
            return None;
        }
        counts.slopes(&counts.leaders, 2 * self.tolerance(5)).into_iter().find_map(|(from, to)| {
            let fits = |it: &&Range| {
                it.descriptor.voters.contains(to)
                    && it.led_by() == Some(from)
                    && !self.is_hot(it)
                    && self.is_free(it, counts)
            };
            Some((
                self.ranges.iter().find(fits)?.descriptor.range,
                Goal::Transfer(to),
                compared(tr!("leaders"), &counts.leaders, from, to),
            ))
        })
    }

    fn balance_replicas(&self, counts: &StoreCounts) -> Work {
        if counts.moves > 0 {
            return None;
        }
        let tolerance = self.tolerance((counts.replicas.iter().max()? / 200).max(1));
        counts.slopes(&counts.replicas, 2 * tolerance).into_iter().find_map(|(from, to)| {
            let fits = |it: &&Range| {
                let voters = it.descriptor.voters;
                voters.contains(from)
                    && !voters.contains(to)
                    && (voters - counts.live).is_empty()
                    && self.zones_gained(it, from, to) >= 0
                    && !self.is_hot(it)
                    && self.can_move(it, counts)
            };
            // Prefer a range that has rarely moved, and whose leader can stay.
            let range = self
                .ranges
                .iter()
                .filter(fits)
                .min_by_key(|it| (it.replicas.len(), it.led_by() == Some(from)))?;
            Some((
                range.descriptor.range,
                Goal::Move(from, to),
                compared(tr!("replicas"), &counts.replicas, from, to),
            ))
        })
    }

    /// The split of a range at a key that was written, if it can be made.
    fn split_near(&self, range: &Range, key: &str, counts: &StoreCounts, why: String) -> Work {
        let (id, goal) =
            (range.descriptor.range, Goal::Split(key.trim_end_matches(client::LOAD_MARK).into()));
        (counts.others < AT_ONCE
            && self.is_free(range, counts)
            && self.check_goal(id, &goal).is_ok())
        .then_some((id, goal, why))
    }

    fn split_hot(&self, counts: &StoreCounts) -> Work {
        self.allocator.traffic.iter().filter(|(_, it)| it.hot_for >= HOT_FOR).find_map(
            |(range, it)| {
                self.split_near(
                    self.range(*range),
                    &it.last[it.last.len() / 2],
                    counts,
                    tr!(
                        "the range gets {count} requests per second, half on each side of that key",
                        count = grouped(it.rate().into())
                    ),
                )
            },
        )
    }

    fn spread_hot(&self, counts: &StoreCounts) -> Work {
        if counts.transfers > 0 {
            return None;
        }
        let mean = counts.requests.iter().sum::<i64>() / counts.live.len().max(1) as i64;
        counts.slopes(&counts.requests, 0).into_iter().find_map(|(from, to)| {
            let (high, low) = (counts.requests[from.index()], counts.requests[to.index()]);
            if 100 * high <= 105 * mean || 100 * low >= 95 * mean {
                return None;
            }
            // Moving a range that makes up all of its store's load would only make another store the busiest.
            let mut helpful = self
                .allocator
                .traffic
                .iter()
                .filter(|(_, it)| 100 * (low + i64::from(it.rate())) < 80 * high)
                .map(|(id, _)| self.range(*id));
            let range = helpful.find(|it| {
                // The parts of a range that has just split have yet to report.
                it.split_at.0 / SECOND.0 < self.now.0 / SECOND.0
                    && it.led_by() == Some(from)
                    && it.descriptor.voters.contains(to)
                    && self.is_hot(it)
                    && self.is_free(it, counts)
            })?;
            Some((
                range.descriptor.range,
                Goal::Transfer(to),
                compared(tr!("requests per second"), &counts.requests, from, to),
            ))
        })
    }

    fn split_large(&self, counts: &StoreCounts) -> Work {
        let [limit, value] = [&SPLIT_SIZE, &VALUE_SIZE].map(|it| self.options.settings.count(it));
        self.ranges.iter().find_map(|it| {
            let map = it.replicas[it.leader?.0.index()].map.pairs();
            let middle = ((limit / value) as usize).max(map.len() / 2).max(1);
            let (key, _) = (2 * self.size(it) >= 3 * limit).then(|| map.iter().nth(middle))??;
            self.split_near(
                it,
                key,
                counts,
                tr!("the range has grown to {size} MB", size = self.size(it) / 1_000),
            )
        })
    }

    fn merge_small(&self, counts: &StoreCounts) -> Work {
        let wait = self
            .options
            .settings
            .length(&MERGE_AFTER)
            .filter(|it| *it <= self.now && counts.others == 0)?;
        let limit = self.options.settings.count(&SPLIT_SIZE) * 9 / 16;
        let is_small = |it: &Range| {
            let is_whole = (it.descriptor.voters - counts.live).is_empty();
            it.split_at + wait <= self.now
                && is_whole
                && self.size(it) < limit
                && !self.is_hot(it)
                && self.can_move(it, counts)
        };
        self.ranges.iter().filter(|it| is_small(it)).find_map(|left| {
            let right =
                self.neighbour(left.descriptor.range).filter(|it| is_small(self.range(*it)))?;
            Some((
                left.descriptor.range,
                Goal::Merge(right),
                tr!("both ranges are small").to_string(),
            ))
        })
    }
}

/// A comparison such as "s1 has 30 leaders and s2 has 0".
fn compared(what: &str, counts: &[i64], from: StoreId, to: StoreId) -> String {
    let [high, low] = [from, to].map(|it| grouped(counts[it.index()].unsigned_abs()));
    tr!(
        "{from} has {high} {what} and {to} has {low}",
        from = store_name(from),
        high,
        what,
        to = store_name(to),
        low
    )
}
