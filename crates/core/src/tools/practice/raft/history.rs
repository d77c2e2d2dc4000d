//! Invents the past of a cluster, so that a problem's logs are ones that Raft can reach. This only proposes states: the
//! real nodes work out the answers.

use super::logs::{Log, end, shared};
use crate::session::random::Random;

/// The logs of a cluster after some terms.
#[derive(Clone)]
pub(super) struct History {
    pub(super) logs: Vec<Log>,
    /// The latest term.
    pub(super) term: u64,
    /// The leader of the latest term.
    pub(super) leader: usize,
}

impl History {
    /// A cluster in which this many leaders have each appended entries and replicated some of them.
    pub(super) fn new(random: &mut Random, servers: usize, leaders: usize) -> History {
        let mut history = History { logs: vec![Log::new(); servers], term: 0, leader: 0 };
        for _ in 0..leaders {
            history.elect(random);
            history.append(random.pick(&[1, 1, 2, 2, 3]));
            let reach = if history.term == 1 { 100 } else { random.pick(&[15, 40, 70]) };
            history.replicate(random, reach);
        }
        history
    }

    /// A cluster whose servers all have the same committed entries.
    pub(super) fn settled(random: &mut Random, servers: usize, entries: usize) -> History {
        let mut log = vec![1; entries];
        if entries > 1 && random.chance(30) {
            log[entries - 1] = 2;
        }
        History { term: end(&log).0, logs: vec![log; servers], leader: 0 }
    }

    /// True if a majority of the logs are no more up to date than this server's.
    pub(super) fn can_win(&self, server: usize) -> bool {
        let votes = self.logs.iter().filter(|other| end(other) <= end(&self.logs[server]));
        votes.count() > self.logs.len() / 2
    }

    /// Elects a leader.
    pub(super) fn elect(&mut self, random: &mut Random) {
        self.elect_one_of(random, &self.candidates());
    }

    /// Elects a leader that has no entry from the latest term, if one can win. This makes the logs diverge.
    pub(super) fn elect_rival(&mut self, random: &mut Random) {
        let mut rivals = self.candidates();
        rivals.retain(|server| end(&self.logs[*server]).0 < self.term);
        if rivals.is_empty() { self.elect(random) } else { self.elect_one_of(random, &rivals) }
    }

    fn candidates(&self) -> Vec<usize> {
        (0..self.logs.len()).filter(|server| self.can_win(*server)).collect()
    }

    /// Sometimes a term is skipped, as it is after a split vote.
    fn elect_one_of(&mut self, random: &mut Random, candidates: &[usize]) {
        self.leader = random.pick(candidates);
        self.term += if self.term > 0 && random.chance(15) { 2 } else { 1 };
    }

    /// Appends entries to the leader's log.
    pub(super) fn append(&mut self, entries: usize) {
        self.logs[self.leader].extend(std::iter::repeat_n(self.term, entries));
    }

    /// Each follower receives some of the entries that it lacks, with a probability of `percent`.
    pub(super) fn replicate(&mut self, random: &mut Random, percent: usize) {
        let source = self.logs[self.leader].clone();
        for log in &mut self.logs {
            let matching = shared(log, &source);
            if matching < source.len() && random.below(100) < percent {
                *log = source[..random.within(matching + 1..=source.len())].to_vec();
            }
        }
    }

    /// The length of the longest log.
    pub(super) fn longest(&self) -> usize {
        self.logs.iter().map(Vec::len).max().unwrap_or(0)
    }
}
