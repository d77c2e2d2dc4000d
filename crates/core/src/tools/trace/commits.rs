//! The rules about `leaderCommit`. A leader may announce whatever it or any earlier leader had the right to commit.

use super::rules::Rule;
use super::telling::only;
use super::{At, Call, Claim, Findings, Kind, Trace, What};
use std::collections::BTreeMap;

/// The highest indexes that a leader has exchanged with one follower.
#[derive(Default)]
struct Follower {
    /// In a request, and in one that the follower has not rejected.
    sent: i64,
    stored: i64,
    /// In an acknowledgment that has returned to the leader, with that event.
    acknowledged: Option<(i64, At)>,
}

/// One server's time as the leader of one term.
#[derive(Default)]
pub(super) struct Leadership {
    followers: BTreeMap<usize, Follower>,
    /// The last index that is known to hold an entry of an earlier term.
    pub last_old: i64,
    /// The highest index that a majority has acknowledged, and the event that completed it.
    pub replicated: Option<(i64, At)>,
    /// The highest `leaderCommit` so far.
    pub announced: i64,
}

impl Leadership {
    fn send(&mut self, call: &Call, term: i64) {
        let follower = self.followers.entry(call.to).or_default();
        follower.sent = follower.sent.max(call.last_index().unwrap_or(0));

        let terms = call.indexed_entries().filter_map(|(index, it)| Some((index, it.term?)));
        let old =
            terms.chain(call.prev_index.zip(call.prev_term)).filter(|it| (1..term).contains(&it.1));
        self.last_old = old.map(|it| it.0).fold(self.last_old, i64::max);
    }

    /// Records the most that a reply could acknowledge. `returned` is the event at which the leader gets it.
    fn acknowledge(&mut self, call: &Call, returned: Option<At>) {
        let follower = self.followers.entry(call.to).or_default();
        let hinted = call.hint.map(|it| it.min(follower.sent));
        let index = match call.is_accepted {
            Some(false) if call.kind == Kind::Append => call.match_index,
            _ => call.last_index().max(call.match_index).max(hinted),
        };
        let Some(index) = index else { return };

        follower.stored = follower.stored.max(index);
        if let Some(at) = returned
            && follower.acknowledged.is_none_or(|it| it.0 < index)
        {
            follower.acknowledged = Some((index, at));
        }
    }

    /// The highest index that the leader may commit after this event.
    fn committable(&mut self, trace: &Trace, at: At) -> i64 {
        let mut indexes =
            Vec::from_iter(self.followers.values().filter_map(|it| Some(it.acknowledged?.0)));
        indexes.sort_unstable();
        let Some(&index) = indexes.iter().nth_back(trace.majority() - 2) else { return 0 };
        if self.replicated.is_none_or(|it| it.0 < index) {
            self.replicated = Some((index, at));
        }

        if index > self.last_old {
            index
        } else if self.followers.len() + 1 == trace.servers {
            // An entry of an earlier term is committed if every server stores it (§5.4.2).
            self.followers.values().map(|it| it.stored).fold(index, i64::min)
        } else {
            0
        }
    }

    pub fn acknowledgments(&self) -> impl Iterator<Item = At> {
        self.followers.values().filter_map(|it| Some(it.acknowledged?.1))
    }

    /// Says why the leader had no right to announce this index.
    fn finding(
        &self,
        trace: &Trace,
        (term, me): (i64, usize),
        index: i64,
        at: At,
    ) -> (Rule, Claim) {
        let (rule, says) = if self.replicated.is_some_and(|it| it.0 >= index) {
            (
                Rule::CommitOwnTerm,
                format!(
                    "S{me} committed entry {index} in term {term}, but that entry is from an earlier term, and no majority had acknowledged an entry of term {term}."
                ),
            )
        } else {
            let holders = self
                .followers
                .iter()
                .filter(|(_, it)| it.acknowledged.is_some_and(|it| it.0 >= index));
            let holders = only(holders.map(|it| *it.0));
            (
                Rule::CommitMajority,
                format!(
                    "S{me} committed entry {index} in term {term}, but {holders} had acknowledged it in that term. {}",
                    trace.quorum_sentence()
                ),
            )
        };
        (rule, Claim::new(says, self.acknowledgments().chain([at])).about(index))
    }
}

/// Each leadership, by its term and its server.
pub(super) type Leaderships = BTreeMap<(i64, usize), Leadership>;

pub(super) fn check(trace: &Trace, findings: &mut Findings) -> Leaderships {
    // The first request shows how the solution counts: its log may begin with a placeholder, and leaderCommit may be a length.
    let (start, first_commit) =
        trace.calls.iter().find_map(|it| it.prev_index.zip(it.commit)).unwrap_or_default();
    let starts_at_zero = trace
        .calls
        .iter()
        .find(|it| it.is_accepted == Some(true) && it.indexed_entries().next().is_some())
        .is_some_and(|it| it.prev_index == Some(-1));
    let offset = i64::from(starts_at_zero && first_commit == 0);
    let mut committed = start.min(first_commit).max(0);

    // An earlier leader may have had a majority for an old entry, and a later one may then announce that leader's commit.
    let mut counted_old: Option<(i64, (i64, usize))> = None;
    let mut leaderships = Leaderships::new();
    for (at, event, call, term) in trace.exchanges().filter(|it| it.2.is_from_leader()) {
        let key = (term, call.from);
        let leadership = leaderships.entry(key).or_default();
        match event.what {
            What::Reply(_) => leadership.acknowledge(call, None),
            What::Return(_) => {
                leadership.acknowledge(call, Some(at));
                committed = committed.max(leadership.committable(trace, at));
                counted_old = counted_old.max(leadership.replicated.map(|it| (it.0, key)));
            }
            What::Send(_) => {
                leadership.send(call, term);
                let index = call.commit.unwrap_or(0) - offset;
                leadership.announced = leadership.announced.max(index);
                if !event.is_live || index <= committed {
                    continue;
                }

                // Later messages repeat this index, but they are no further fault.
                committed = index;
                findings.push(match (leadership.finding(trace, key, index, at), counted_old) {
                    ((Rule::CommitMajority, _), Some((old, earlier))) if old >= index => {
                        let says = format!("S{} announced entry {index} as committed in term {term}. A majority had acknowledged that index in term {}, but for an entry of an earlier term.", call.from, earlier.0);
                        (Rule::CommitOwnTerm, Claim::new(says, leaderships[&earlier].acknowledgments().chain([at])).about(index))
                    }
                    (finding, _) => finding,
                });
            }
            _ => {}
        }
    }
    leaderships
}
