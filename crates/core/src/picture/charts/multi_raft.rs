//! A Multi-Raft cluster at one instant of its history: a square for each replica, and a summary in words.

pub mod actions;
pub mod few;
pub mod outcome;
pub mod range;
pub mod still;
pub mod timeline;

use crate::assets::live::style_sheets;
use crate::session::running::multi_raft::MultiRaftSession;
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::history::{
    GRAIN, Health, Overview, RangeStatus, Remark, StoreStatus,
};
use quorarium_engine::multi_raft::options::Keepalive;
use quorarium_engine::multi_raft::rules::*;
use quorarium_engine::multi_raft::{SECOND, STORES_MAX, StoreId, StoreSet, store_name};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::headline::{capitalised, in_words};
use quorarium_engine::protocol::invariant;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::sim::history::AnnotationKind;
use quorarium_engine::translation::{lookup, msg, tr};
use quorarium_engine::wording::plural;
use std::borrow::Cow;
use std::ops::Range;

/// The styles of the pictures, which are embedded in a still.
pub const STYLE: &str = style_sheets!("fleet-pictures.css");

/// What a replica is drawn as.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Square {
    Leader,
    Follower,
    Leaderless,
    Stopped,
    QuiescedLeader,
    QuiescedFollower,
}

impl Square {
    pub const ALL: [Square; 6] = [
        Square::Leader,
        Square::Follower,
        Square::Leaderless,
        Square::Stopped,
        Square::QuiescedLeader,
        Square::QuiescedFollower,
    ];

    /// Its name in style sheets.
    pub fn name(self) -> &'static str {
        ["leads", "follows", "leaderless", "stopped", "quiesced-leads", "quiesced"][self as usize]
    }
}

/// A grid of squares that are as large as the available space allows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Grid {
    pub pitch: u32,
    pub columns: u32,
}

impl Grid {
    pub fn fit(squares: u32, width: u32, height: u32) -> Grid {
        let pitch =
            (2..=48).rfind(|pitch| (width / pitch) * (height / pitch) >= squares).unwrap_or(1);
        Grid { pitch, columns: (width / pitch).max(1) }
    }

    /// The upper left corner of a square.
    pub fn corner(self, place: usize) -> (u32, u32) {
        (place as u32 % self.columns * self.pitch, place as u32 / self.columns * self.pitch)
    }

    /// The side length of a square. The smallest squares have no gap between them.
    pub fn side(self) -> u32 {
        if self.pitch > 2 { self.pitch - (self.pitch / 6).max(1) } else { self.pitch }
    }

    /// The square under a point.
    pub fn place_at(self, x: u32, y: u32) -> usize {
        (y / self.pitch * self.columns + (x / self.pitch).min(self.columns - 1)) as usize
    }
}

/// The singular and plural templates of [`counted`] that translators get. Other nouns stay in English.
const COUNTS: [[&str; 2]; 6] = [
    [msg!("{count} Raft group"), msg!("{count} Raft groups")],
    [msg!("{count} leader"), msg!("{count} leaders")],
    [msg!("{count} range"), msg!("{count} ranges")],
    [msg!("{count} replica"), msg!("{count} replicas")],
    [msg!("{count} request"), msg!("{count} requests")],
    [msg!("{count} store"), msg!("{count} stores")],
];

/// Formats a count with its noun, such as "1 range" or "2,400 ranges".
pub fn counted(count: u32, noun: &str) -> String {
    let english = plural(count, noun).replacen(&count.to_string(), "{count}", 1);
    let template = COUNTS.iter().flatten().find(|it| **it == english);
    template.map_or(&*english, |it| lookup(it)).replace("{count}", &grouped(count.into()))
}

/// An instant, to a tenth of a second.
pub fn seconds(instant: Micros) -> String {
    format!("{}.{} s", grouped(instant.0 / SECOND.0), instant.0 / 100_000 % 10)
}

/// A store's health, in a word.
pub fn state(health: Health) -> &'static str {
    match health {
        Health::Up => tr!("up"),
        Health::Down => tr!("down"),
        Health::Paused => tr!("paused"),
        Health::CutOff => tr!("isolated"),
    }
}

/// A Multi-Raft cluster at one instant.
pub struct Moment<'a> {
    pub session: &'a MultiRaftSession,
    pub at: Micros,
    pub seen: Cow<'a, Overview>,
    /// The range whose replicas are marked among all others.
    pub marked: Option<RangeId>,
}

impl<'a> Moment<'a> {
    pub fn new(session: &'a MultiRaftSession, at: Micros) -> Self {
        let history = session.multi_raft().history();
        let seen = if at < session.multi_raft().now() {
            Cow::Owned(history.at(at))
        } else {
            Cow::Borrowed(&history.present)
        };
        Moment { session, at, seen, marked: None }
    }

    pub fn stores(&self) -> impl Iterator<Item = (StoreId, StoreStatus)> + Clone {
        (0..).map(NodeId).zip(self.seen.stores.iter().copied())
    }

    /// The status of a range that exists at this instant.
    pub fn range(&self, range: RangeId) -> Option<&RangeStatus> {
        self.seen.ranges.get(range.index()).filter(|it| it.descriptor.is_some())
    }

    pub fn square(&self, range: &RangeStatus, store: StoreId) -> Square {
        match range.leader {
            Some(leader) if leader == store && range.is_asleep => Square::QuiescedLeader,
            Some(leader) if leader == store => Square::Leader,
            _ if self.seen.stores[store.index()].health != Health::Up => Square::Stopped,
            Some(_) if range.is_asleep => Square::QuiescedFollower,
            Some(_) => Square::Follower,
            None => Square::Leaderless,
        }
    }

    /// Each store's replicas of the `shown` ranges, ordered by range ID.
    pub fn squares(&self, shown: Range<usize>) -> Vec<Vec<(RangeId, Square)>> {
        let mut all = vec![Vec::new(); self.seen.stores.len()];
        for (index, range) in self.seen.ranges.iter().enumerate().take(shown.end).skip(shown.start)
        {
            range.replicas.iter().for_each(|store| {
                all[store.index()].push((RangeId::at(index), self.square(range, store)))
            });
        }
        all
    }

    /// True if clients send enough requests for each store's rate to be worth showing.
    pub fn is_under_load(&self) -> bool {
        self.fair_share(self.seen.tally.requests.iter().sum()) > 2
    }

    /// The share of `total` that each live store would have if it were spread evenly.
    pub fn fair_share(&self, total: u32) -> u32 {
        total / (self.stores().filter(|(_, it)| it.health == Health::Up).count() as u32).max(1)
    }

    /// The packets and steps per second that are needed to keep these ranges alive in an idle, healthy cluster.
    pub fn upkeep(&self, way: Keepalive, heartbeat: Micros) -> (u64, u64) {
        let (ranges, stores) = (u64::from(self.seen.tally.ranges), self.seen.stores.len() as u64);
        let (messages, pairs) = (
            2 * ranges * u64::from(self.session.multi_raft().setup().replicas - 1),
            2 * stores * (stores - 1),
        );
        let rate = |count: u64| count * SECOND.0 / heartbeat.0;
        match way {
            Keepalive::Range => (rate(messages), rate(ranges + messages)),
            Keepalive::Packed => (rate(2 * self.leading_pairs()), rate(ranges + messages)),
            Keepalive::Sleep => (0, 0),
            Keepalive::Store => (pairs, pairs),
        }
    }

    /// The number of store pairs in which the first store has a leader and the second has one of its followers.
    fn leading_pairs(&self) -> u64 {
        let mut followers = [StoreSet::EMPTY; STORES_MAX];
        for range in &self.seen.ranges {
            if let Some(store) = range.elected {
                followers[store.index()] =
                    followers[store.index()] | (range.replicas - store.into());
            }
        }
        followers.iter().map(|it| it.len() as u64).sum()
    }

    /// The remarks up to this instant, the latest first.
    pub fn remarks(&self) -> impl Iterator<Item = &Remark> {
        self.session.multi_raft().history().remarks.iter().rev().skip_while(|it| it.at > self.at)
    }

    fn lately(&self, seconds: u64) -> impl Iterator<Item = &Remark> {
        self.remarks().take_while(move |it| it.at + Micros(seconds * SECOND.0) > self.at)
    }

    /// True if the reader has left the built-in scenario by this instant.
    pub fn has_left_scenario(&self) -> bool {
        self.session.left_at.is_some_and(|left_at| left_at <= self.at)
    }

    /// The scenario's title or its note, as of this instant.
    pub fn caption(&self, kind: AnnotationKind) -> &str {
        if self.has_left_scenario() {
            return "";
        }
        let said = self.session.moves_until(self.at).rev().find_map(|(_, it)| it.annotation(kind));
        let word = &format!("{} ", kind.word());
        let said =
            said.or_else(|| self.session.set_up().lines().find_map(|line| line.strip_prefix(word)));
        lookup(said.unwrap_or_default())
    }

    /// Describes `part` as a fraction, as in "1/6 of ranges fail over", if one is close enough, and otherwise as a count.
    fn share(&self, part: u32, singular: &str, plural: &str) -> String {
        let all = self.seen.tally.ranges;
        let one_in = (all + part / 2) / part;
        if (2..10).contains(&one_in) && part >= 20 && 10 * (one_in * part).abs_diff(all) < all {
            tr!("1/{one_in} of ranges {plural}", one_in, plural)
        } else {
            format!("{} {}", counted(part, "range"), if part == 1 { singular } else { plural })
        }
    }

    /// The headline, and a sentence that says why.
    pub fn claim(&self) -> (String, String) {
        let multi_raft = self.session.multi_raft();
        if let Some(breach) = multi_raft
            .breaches()
            .first()
            .filter(|_| multi_raft.history().broken_at <= Some(self.at))
        {
            return (
                tr!("{invariant} is violated.", invariant = invariant::title(breach.invariant)),
                breach.because.clone(),
            );
        }
        let trouble = self.trouble();
        if let (None, Some(claim)) = (&trouble, self.change()) {
            return claim;
        }
        let (headline, why) = trouble.or_else(|| self.work()).unwrap_or_else(|| self.calm());
        // A recent event is more informative than the ongoing state.
        (headline, self.lately(2).next().map_or(why, |it| it.says.clone()))
    }

    /// The headline and explanation while faults leave ranges without a leader.
    fn trouble(&self) -> Option<(String, String)> {
        let tally = &self.seen.tally;
        let faulty = self.stores().filter(|(_, it)| it.health != Health::Up);
        let (store, last) =
            faulty.clone().max_by_key(|(_, it)| it.since).filter(|_| tally.leaderless > 0)?;
        let (name, count) = (store_name(store), faulty.clone().count() as u32);
        let how = if last.health != Health::CutOff
            && faulty.clone().all(|(_, it)| it.health == last.health)
        {
            state(last.health)
        } else {
            tr!("offline")
        };
        let lead = match count {
            1 => tr!("One store {how}", how),
            2..=9 => {
                tr!("{count} stores {how}", count = capitalised(&in_words(count as usize)), how)
            }
            _ => return None,
        };
        if tally.unavailable > 0 {
            let why = tr!(
                "Requests to {ranges} get no reply until a store comes back and restores a quorum. No data is lost.",
                ranges = counted(tally.unavailable, "range")
            );
            let share = self.share(tally.unavailable, tr!("stalls"), tr!("stall"));
            return Some((format!("{lead}: {share}."), why));
        }
        let orphans = self.seen.ranges.iter().filter(|it| {
            it.descriptor.is_some()
                && it.leader.is_none()
                && faulty.clone().any(|(store, _)| it.elected == Some(store))
        });
        let (asleep, awake) = orphans.fold((0, 0), |(asleep, awake), it| {
            if it.is_asleep { (asleep + 1, awake) } else { (asleep, awake + 1) }
        });
        let curve = self
            .session
            .multi_raft()
            .history()
            .leaderless
            .iter()
            .rev()
            .skip_while(|(at, _)| *at > self.at);
        let changed = self.stores().map(|(_, it)| it.since).max()?;
        let most = curve
            .take_while(|(at, _)| at.0 + GRAIN > changed.0)
            .map(|(_, count)| *count)
            .fold(tally.leaderless, u32::max);
        if asleep > awake {
            let lead = if count == 1 { tr!("{name} is {how}", name, how) } else { lead };
            let why = tr!(
                "The followers in {ranges} are quiesced, so they run no election timers until they are woken up.",
                ranges = counted(asleep, "range")
            );
            return Some((
                tr!(
                    "{lead}: {ranges} leaderless.",
                    lead,
                    ranges = counted(tally.leaderless, "range")
                ),
                why,
            ));
        }
        let why = tr!(
            "Each leaderless range starts its own election when one of its followers times out. The other ranges still have a majority of their replicas, so they keep working."
        );
        let share = self.share(most, tr!("fails over"), tr!("fail over"));
        (awake > 0).then(|| (format!("{lead}: {share}."), why.to_string()))
    }

    /// The headline for a recent change to the ranges, together with the remark about that change.
    fn change(&self) -> Option<(String, String)> {
        let headlines = [
            (&SPLIT_IN_LOG, tr!("A range splits, and no data moves.")),
            (&FREEZE_BEFORE_MERGE, tr!("Two ranges merge into one.")),
            (&REPAIR, tr!("The allocator replaces lost replicas.")),
            (&DIVERSITY, tr!("Replicas spread across zones.")),
            (&BALANCE_REPLICAS, tr!("The allocator rebalances replicas.")),
            (&BALANCE_LEADERS, tr!("The allocator rebalances leaders.")),
        ];
        headlines.iter().find_map(|(rule, says)| {
            Some((says.to_string(), self.lately(1).find(|it| it.rule == Some(rule))?.says.clone()))
        })
    }

    fn work(&self) -> Option<(String, String)> {
        let (store, share) = self.seen.tally.busiest()?;
        let (index, hottest) =
            self.seen.ranges.iter().enumerate().max_by_key(|(_, it)| it.requests)?;
        let all: u32 = self.seen.tally.requests.iter().sum();
        (all >= 20).then(|| {
            (
                tr!("{store} handles {share}% of the requests.", store = store_name(store), share),
                tr!("In the last second, the cluster received {requests}, and {count} of them went to {range}, the busiest range.", requests = counted(all, "request"), count = grouped(hottest.requests.into()), range = RangeId::at(index)),
            )
        })
    }

    fn calm(&self) -> (String, String) {
        let tally = &self.seen.tally;
        let groups = counted(tally.ranges, tr!("Raft group"));
        let gone = self
            .stores()
            .find(|(store, it)| it.health != Health::Up && tally.leaders[store.index()] == 0);
        let headline = match gone {
            _ if tally.leaderless > 0 => {
                tr!(
                    "{groups}, {count} leaderless.",
                    groups,
                    count = grouped(tally.leaderless.into())
                )
            }
            Some((store, _)) => {
                let why = tr!(
                    "The offline store holds {replicas}. Until those replicas are replaced, they fall further behind with every write.",
                    replicas = counted(tally.replicas[store.index()], "replica")
                );
                return (
                    tr!("{store} is offline; no range is leaderless.", store = store_name(store)),
                    if tally.replicas[store.index()] > 1 { why } else { String::new() },
                );
            }
            None if tally.asleep == tally.ranges => tr!("{groups}, quiesced.", groups),
            None => format!("{groups}, {}.", counted(tally.ranges, "leader")),
        };
        let multi_raft = self.session.multi_raft();
        let [packets, steps] =
            [multi_raft.last_second(|it| it.packets), multi_raft.last_second(|it| it.steps)]
                .map(grouped);
        match self.caption(AnnotationKind::Note) {
            "" if self.at == multi_raft.now() => (
                headline,
                tr!(
                    "In the last second, the cluster sent {packets} packets and took {steps} simulation steps.",
                    packets,
                    steps
                ),
            ),
            note => (headline, note.to_string()),
        }
    }
}
