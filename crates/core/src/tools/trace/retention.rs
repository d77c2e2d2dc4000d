//! The rule that a follower keeps the entries that it has acknowledged, unless a later leader overwrites them.

use super::causes::{LOG_NOT_PERSISTED, TRUNCATED};
use super::rules::Rule;
use super::{At, Call, Claim, Findings, Kind, Trace, What};
use std::collections::BTreeMap;

#[derive(Clone, Copy)]
struct Acknowledged {
    term: i64,
    at: At,
}

/// What is certain about a server's log.
#[derive(Clone, Default)]
struct Follower {
    entries: BTreeMap<i64, Acknowledged>,
    /// The term of the latest leader that has reached it. That leader has all of `entries`.
    leader_term: i64,
    /// The highest term that it may have learned.
    highest_term: i64,
    /// The highest index that it may have compacted, because it knows of its commit.
    committed: i64,
    started: At,
    /// Its latest reply that accepted a request which ended before its log did.
    shorter: Option<At>,
}

/// What the whole trace shows about the program.
struct Habits {
    has_snapshots: bool,
    accepts_heartbeats: bool,
}

impl Follower {
    /// The acknowledged entry that a request names as its previous one.
    fn previous(&self, call: &Call) -> Option<(i64, Acknowledged)> {
        let index = call.prev_index?;
        let entry = self.entries.get(&index).filter(|entry| Some(entry.term) == call.prev_term)?;
        Some((index, *entry))
    }

    /// Forgets whatever a leader's request could have the right to remove.
    fn receive(&mut self, call: &Call, term: i64) {
        self.committed = self.committed.max(call.commit.unwrap_or(0));
        if call.kind == Kind::Snapshot {
            self.committed = self.committed.max(call.prev_index.unwrap_or(i64::MAX));
            self.entries.clear();
        } else if term > self.leader_term {
            let first_doubtful = self.previous(call).map_or(i64::MIN, |(index, _)| index + 1);
            drop(self.entries.split_off(&first_doubtful));
        }
        self.leader_term = self.leader_term.max(term);
    }

    fn acknowledge(&mut self, call: &Call, at: At) {
        let known = self.entries.last_key_value().map(|(index, _)| *index);
        if call.last_index() < known {
            self.shorter = Some(at);
        }

        // A request that begins inside a snapshot may be accepted without being read.
        let is_read = call.prev_index >= Some(self.committed) || self.previous(call).is_some();
        let stored = call.indexed_entries().filter(|(index, _)| {
            is_read && Some(*index) > known && call.match_index.is_none_or(|last| *index <= last)
        });
        self.entries
            .extend(stored.filter_map(|(index, entry)| {
                Some((index, Acknowledged { term: entry.term?, at }))
            }));
    }

    fn rejection(&self, call: &Call, at: At, habits: &Habits) -> Option<Claim> {
        let (index, entry) = self.previous(call)?;
        let (last, _) = self.entries.last_key_value()?;
        let has_restarted = self.started > entry.at;

        // A follower may also reject a request that is stale, that brings nothing new, or that begins inside its snapshot.
        let is_current = call.term == Some(self.highest_term) && call.reply_term == call.term;
        let is_new =
            call.last_index() > Some(*last) || (index == *last && habits.accepts_heartbeats);
        let is_in_log = index >= self.committed + i64::from(habits.has_snapshots);
        if !(is_current && is_new && is_in_log && entry.at < call.arrived?) {
            return None;
        }

        let mut says = format!(
            "S{} rejected prevLogIndex {index} of term {}, although it had acknowledged that entry.",
            call.to, entry.term
        );
        let shorter = self.shorter.filter(|shorter| *shorter > entry.at);
        says += match (has_restarted, shorter) {
            (true, _) => " It restarted in between.",
            (false, Some(_)) => {
                " In between, it accepted a request that ended at an earlier index."
            }
            (false, None) => "",
        };
        let claim = Claim::new(says, [entry.at, at].into_iter().chain(shorter)).about(index);
        Some(
            claim.suggests(has_restarted, LOG_NOT_PERSISTED).suggests(shorter.is_some(), TRUNCATED),
        )
    }

    /// A request may have been built long before it is sent, but not before the server's start.
    fn candidacy(&self, call: &Call, at: At) -> Option<Claim> {
        let ((index, entry), last_term) = (self.entries.last_key_value()?, call.last_log_term?);
        (entry.at < self.started && last_term < entry.term).then(|| {
            let says = format!(
                "After a restart, S{} asked for votes with a log that ends in term {last_term}, although it had acknowledged entry {index} of term {}.",
                call.from, entry.term
            );
            Claim::new(says, [entry.at, at]).about(*index).suggests(true, LOG_NOT_PERSISTED)
        })
    }
}

pub(super) fn check(trace: &Trace, findings: &mut Findings) {
    let habits = Habits {
        has_snapshots: trace.has_snapshots(),
        accepts_heartbeats: trace.accepts_heartbeats(),
    };

    let mut servers = vec![Follower::default(); trace.servers];
    for (at, event) in trace.events.iter().enumerate() {
        let server = &mut servers[event.server];
        match event.what {
            What::Start => server.started = at,
            What::Apply(index, _) | What::Snapshot(index) => {
                server.committed = server.committed.max(index)
            }
            _ => {}
        }
        let call = trace.call_of(event).filter(|call| call.from != call.to);
        let Some(call @ &Call { term: Some(term), kind, .. }) = call else { continue };
        server.highest_term = server.highest_term.max(trace.term_shown(event).unwrap_or(term));
        if event.server == call.to && call.is_from_leader() {
            server.receive(call, term);
        }

        let is_current_append = kind == Kind::Append && term == server.leader_term;
        let claim = match (&event.what, call.is_accepted) {
            _ if !event.is_live => None,
            (What::Send(_), _) if kind == Kind::Vote => server.candidacy(call, at),
            (What::Reply(_), Some(false)) if is_current_append => {
                server.rejection(call, at, &habits)
            }
            (What::Reply(_), Some(true)) if is_current_append => {
                server.acknowledge(call, at);
                None
            }
            _ => None,
        };
        if let Some(claim) = claim {
            // Later messages reveal the same loss again.
            server.entries.clear();
            findings.push((Rule::LostEntries, claim));
        }
    }
}
