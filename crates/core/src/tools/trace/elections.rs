//! The rules about terms, votes and leaders.

use super::causes::*;
use super::rules::Rule;
use super::telling::only;
use super::{At, Call, Claim, Findings, Kind, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy)]
struct Held {
    index: Option<i64>,
    shown: At,
}

/// What a server has shown of its state.
#[derive(Default)]
struct Server {
    /// Each term that was the highest so far, with the event that showed it.
    terms: Vec<(i64, At)>,
    /// The highest term that it must have persisted. A candidate may send its requests while it is still writing.
    durable_term: Option<(i64, At)>,
    /// Its vote in each term, with the event that showed it.
    votes: BTreeMap<i64, (usize, At)>,
    /// The terms in which it has asked for votes since its start, but has not led.
    candidacies: BTreeSet<i64>,
    /// The highest term of a leader that has reached it, or its own as a leader.
    leader_term: i64,
    /// Entries of that term that it holds, by ascending index.
    held: Vec<Held>,
    /// Its latest reply that accepted a request which ended before those entries did.
    shorter: Option<At>,
    started: At,
    /// The highest term in which it has led, or has accepted another server's request.
    settled: Option<(i64, At)>,
}

impl Server {
    fn show_term(&mut self, term: i64, at: At, is_durable: bool) {
        if self.terms.last().is_none_or(|it| it.0 < term) {
            self.terms.push((term, at));
        }
        if is_durable && self.durable_term.is_none_or(|it| it.0 < term) {
            self.durable_term = Some((term, at));
        }
    }

    fn settle(&mut self, term: i64, at: At) {
        if self.settled.is_none_or(|(known, _)| known < term) {
            self.settled = Some((term, at));
        }
    }

    fn hold(&mut self, call: &Call, at: At) {
        if self.held.last().is_none_or(|last| last.index < call.last_index()) {
            self.held.push(Held { index: call.last_index(), shown: at });
        }
    }

    /// Checks a request for votes. Every election has a new term, so it must be above all that the server has persisted.
    fn campaign(&mut self, me: usize, term: i64, at: At, findings: &mut Findings) {
        let is_forgotten = |(known, shown): &mut (i64, At)| *shown < self.started && term <= *known;
        if let Some((known, shown)) = self.settled.take_if(is_forgotten) {
            let says = format!(
                "After a restart, S{me} started an election for term {term}, although it had already been in term {known}."
            );
            findings.push((Rule::LostTerm, Claim::new(says, [shown, at])));
        }

        self.show_term(term, at, false);
        self.candidacies.insert(term);
        self.vote(me, me, term, at, findings);
    }

    fn restart(&mut self, me: usize, at: At) {
        self.started = at;
        self.terms = Vec::from_iter(self.durable_term);
        for term in std::mem::take(&mut self.candidacies) {
            if self.votes.get(&term).is_some_and(|it| it.0 == me) {
                self.votes.remove(&term);
            }
        }
    }

    fn vote(&mut self, me: usize, candidate: usize, term: i64, at: At, findings: &mut Findings) {
        let (first, shown) = *self.votes.entry(term).or_insert((candidate, at));
        if first != candidate {
            let [first, second] = [first, candidate]
                .map(|it| if it == me { "itself".to_string() } else { format!("S{it}") });
            let says = format!(
                "S{me} voted for {first} and for {second} in term {term}. A server has one vote in each term."
            );
            let claim = Claim::new(says, [shown, at])
                .suggests(shown < self.started, VOTE_NOT_PERSISTED)
                .suggests(self.leader_term == term, VOTE_CLEARED);
            findings.push((Rule::OneVote, claim));
        }
    }

    /// Checks a request that the server has accepted. Its handler is certain to have seen only what was shown before it was called.
    fn accept(&mut self, call: &Call, term: i64, at: At, findings: &mut Findings) {
        let Call { from, to, method, .. } = call;
        let called = call.arrived.unwrap_or(call.sent);
        if let Some(&(known, shown)) = self.terms.iter().rfind(|it| it.1 < called)
            && term < known
        {
            let says = format!(
                "S{to} accepted S{from}'s {method} of term {term}, although it had already been in term {known}."
            );
            let claim = Claim::new(says, [shown, at]);
            findings
                .push((Rule::OldTerm, claim.suggests(shown < self.started, TERM_NOT_PERSISTED)));
        }
        self.show_term(term, at, true);
        self.settle(term, at);

        if call.kind == Kind::Append {
            if self.held.last().is_some_and(|last| call.last_index() < last.index) {
                self.shorter = Some(at);
            }
            if term == self.leader_term
                && ends_in_own_term(call)
                && call.match_index.is_none_or(|it| Some(it) >= call.last_index())
            {
                self.hold(call, at);
            }
            return;
        }

        self.vote(*to, *from, term, at, findings);
    }

    /// Checks a granted vote against the voter's log. `reach` is the highest index that the candidate may have been given.
    fn outdated_vote(&self, call: &Call, reach: i64, at: At) -> Option<Claim> {
        let (Call { from, to, .. }, term) = (call, self.leader_term);
        let last_term = call.last_log_term.filter(|_| call.term > Some(term))?;
        let (end, held) = if last_term == term {
            // Programs count lastLogIndex in several ways, so the messages must confirm that the log is shorter.
            let index = call.last_log_index?;
            let beyond = self.held.partition_point(|held| held.index <= Some(index.max(reach)));
            (format!("at index {index} of term {term}"), self.held.get(beyond)?)
        } else {
            (format!("in term {last_term}"), self.held.first().filter(|_| last_term < term)?)
        };
        if held.shown >= call.arrived.unwrap_or(call.sent) {
            return None;
        }

        let entry = held.index.map_or("an entry".to_string(), |index| format!("entry {index}"));
        let says = format!(
            "S{to} voted for S{from}, whose log ends {end}, although S{to} had held {entry} of term {term}."
        );
        let is_intact = last_term < term || self.shorter < Some(held.shown);
        let claim = Claim { index: held.index, ..Claim::new(says, [held.shown, at]) }
            .suggests(held.shown < self.started, LOG_NOT_PERSISTED)
            .suggests(call.last_log_index >= held.index, LENGTH_FIRST)
            .suggests(call.last_log_index.is_some() && is_intact, NOT_COMPARED);
        Some(claim)
    }
}

/// True if a call's last entry is from the call's own term. One without a command could be a placeholder.
fn ends_in_own_term(call: &Call) -> bool {
    call.entries.iter().flatten().next_back().is_some_and(|it| {
        it.term == call.term && it.command.as_deref().is_some_and(|it| it != "null")
    })
}

/// The highest index that a call may have put into the log of one of its ends, or has taken from it.
fn reach(call: &Call, server: usize) -> i64 {
    match call.kind {
        Kind::Vote | Kind::Ignored => 0,
        Kind::Append if server == call.to && call.is_accepted == Some(false) => 0,
        Kind::Append if !call.has_entries() => call.prev_index.unwrap_or(0),
        _ => call.last_index().unwrap_or(i64::MAX),
    }
}

pub(super) fn check_servers(trace: &Trace, findings: &mut Findings) {
    let doubts_votes = trace.doubt_about_votes().is_some();
    let mut servers = Vec::from_iter((0..trace.servers).map(|_| Server::default()));
    let mut reaches = vec![0; trace.servers];
    for (at, event) in trace.events.iter().enumerate() {
        if let Some(call) = trace.call_of(event) {
            reaches[event.server] = reaches[event.server].max(reach(call, event.server));
        }

        let server = &mut servers[event.server];
        if let What::Start = event.what {
            server.restart(event.server, at);
            // A leader may send an entry before it has persisted it.
            server.held.retain(|held| !matches!(trace.events[held.shown].what, What::Send(_)));
        }
        let Some(call @ &Call { term: Some(term), kind, .. }) = trace.call_of(event) else {
            continue;
        };
        if call.from == call.to || (kind == Kind::Vote && doubts_votes) {
            continue;
        }

        // A later leader may overwrite what the server has acknowledged.
        if matches!(event.what, What::Send(_) | What::Arrive(_) | What::Reply(_))
            && call.is_from_leader()
            && term > server.leader_term
        {
            server.leader_term = term;
            server.held.clear();
        }

        match event.what {
            What::Send(_) if event.is_live && kind == Kind::Vote => {
                server.campaign(call.from, term, at, findings);
            }
            What::Send(_) if event.is_live => {
                server.show_term(term, at, true);
                server.settle(term, at);
                server.candidacies.remove(&term);
                if term == server.leader_term && ends_in_own_term(call) {
                    server.hold(call, at);
                }
            }
            What::Reply(_) if event.is_live => {
                if call.is_accepted == Some(true) && kind != Kind::Snapshot {
                    server.accept(call, term, at, findings);
                }
                if call.is_accepted == Some(true) && kind == Kind::Vote {
                    let claim = server.outdated_vote(call, reaches[call.from], at);
                    findings.extend(claim.map(|claim| (Rule::ElectionRestriction, claim)));
                }
                if let Some(shown) = call.reply_term {
                    server.show_term(shown, at, true);
                }
            }
            _ => {}
        }
    }
}

pub(super) fn check_leaders(trace: &Trace, findings: &mut Findings) {
    let mut votes = BTreeMap::<(i64, usize), BTreeMap<usize, At>>::new();
    let mut last_votes = vec![None; trace.servers];
    let mut leaders = BTreeMap::<i64, Vec<(usize, At)>>::new();
    // The event in which each server first sent or received each term.
    let mut arrivals = BTreeMap::<(i64, usize), At>::new();
    for (at, event, call, term) in trace.exchanges() {
        let me = call.from;
        let entered =
            *arrivals.entry((trace.term_shown(event).unwrap_or(term), event.server)).or_insert(at);
        match event.what {
            What::Return(_) if call.kind == Kind::Vote && call.is_accepted != Some(false) => {
                votes.entry((term, me)).or_default().entry(call.to).or_insert(at);
                last_votes[me] = Some((term, at));
            }
            // A request that was never filled in has term 0, in which no server can lead.
            What::Send(_) if event.is_live && call.is_from_leader() && term > 0 => {
                let earlier = leaders.entry(term).or_default();
                if earlier.iter().any(|it| it.0 == me) {
                    continue;
                }

                let voters = votes.entry((term, me)).or_default();
                if voters.len() + 1 < trace.majority() {
                    let says = format!(
                        "S{me} acted as the leader of term {term}, but it had received a vote in that term from {}. {}",
                        only(voters.keys().copied()),
                        trace.quorum_sentence()
                    );

                    // A server that has the term from another one never campaigned in it.
                    let is_adopted =
                        !matches!(trace.events[entered].what, What::Send(_)) && voters.is_empty();
                    let stale = last_votes[me]
                        .filter(|(old, vote)| *old < term && *vote > entered)
                        .map(|(_, vote)| vote);
                    let cause = if is_adopted { Some(entered) } else { stale };
                    let claim = Claim::new(says, voters.values().copied().chain(cause).chain([at]))
                        .suggests(is_adopted, FORMER_LEADER)
                        .suggests(stale.is_some(), STALE_VOTE);
                    findings.push((Rule::LeaderMajority, claim));
                }
                if let Some(&(other, shown)) = earlier.first() {
                    let says =
                        format!("S{other} and S{me} both acted as the leader of term {term}.");
                    findings.push((Rule::OneLeader, Claim::new(says, [shown, at])));
                }
                earlier.push((me, at));
            }
            _ => {}
        }
    }
}
