//! What a trace as a whole leaves in doubt, and which rules cannot be decided because of that.

use super::rules::Rule::{self, *};
use super::{Call, Kind, Trace, What};
use std::collections::BTreeMap;

impl Trace {
    /// A server compacts its own log without any event, so the name of the test counts as a sign too.
    pub(super) fn has_snapshots(&self) -> bool {
        self.test.contains("Snap")
            || self.calls_of(Kind::Snapshot).next().is_some()
            || self.events.iter().any(|event| matches!(event.what, What::Snapshot(_)))
    }

    /// False for a program that never fills in its verdict on a heartbeat, which then reads as a rejection.
    pub(super) fn accepts_heartbeats(&self) -> bool {
        let mut heartbeats = self.calls_of(Kind::Append).filter(|call| !call.has_entries());
        heartbeats.any(|call| call.prev_index.is_some() && call.is_accepted == Some(true))
    }

    /// The first request of a kind that its receiver had no reason to reject.
    fn sure_success(&self, kind: Kind) -> Option<&Call> {
        let mut rivals = vec![BTreeMap::<usize, i64>::new(); self.servers];
        for (_, event, call, term) in self.exchanges() {
            let seen = &mut rivals[event.server];
            let highest = seen.entry(call.from).or_insert(term);
            *highest = term.max(*highest);

            let is_unopposed =
                if kind == Kind::Vote { seen.len() == 1 } else { call.prev_index <= Some(0) };
            if matches!(event.what, What::Reply(_))
                && call.kind == kind
                && is_unopposed
                && seen.values().all(|it| *it <= term)
                && call.reply_term <= call.term
            {
                return Some(call);
            }
        }
        None
    }

    /// Reads verdicts that are numbers, if 1 stands for yes. A larger number could be a second kind of yes, and so stays unknown.
    pub(super) fn decode_verdicts(&mut self) {
        for kind in [Kind::Vote, Kind::Append] {
            if self.sure_success(kind).is_some_and(|it| it.code == Some(1)) {
                for call in self
                    .calls
                    .iter_mut()
                    .filter(|it| it.kind == kind && matches!(it.code, Some(..=1)))
                {
                    call.is_accepted = Some(call.code == Some(1));
                }
            }
        }
    }

    /// Why a RequestVote might be only a PreVote, if it might.
    pub(super) fn doubt_about_votes(&self) -> Option<String> {
        if let Some(flag) = &self.dialect.possible_flag {
            return Some(format!("the field {flag} of RequestVote could mark a PreVote"));
        }
        let first = &self.calls_of(Kind::Vote).next()?.method;
        let other = &self.calls_of(Kind::Vote).find(|it| it.method != *first)?.method;
        Some(format!("either {first} or {other} could be a PreVote"))
    }

    fn lacks_verdicts(&self, kind: Kind) -> bool {
        self.calls_of(kind).all(|it| it.is_accepted.is_none())
    }

    /// Calls `skip` with each doubt about the logs: whether it applies, the rules that it affects, and its words.
    fn skip_for_logs(&self, skip: &mut dyn FnMut(bool, &[Rule], &str)) {
        let appends = || self.calls_of(Kind::Append);
        let entries = || appends().flat_map(Call::indexed_entries).map(|it| it.1);
        let of_commits = [CommitMajority, CommitOwnTerm];
        let of_logs = [
            CommitMajority,
            CommitOwnTerm,
            LogMatching,
            PreviousEntry,
            ElectionRestriction,
            LostEntries,
        ];

        let has_no_leader = appends().all(|it| it.term.is_none());
        skip(
            has_no_leader,
            &[&of_logs[..], &[LeaderMajority, OneLeader]].concat(),
            "no AppendEntries with a term was found",
        );
        let is_unplaced = |it: &Call| it.prev_index.is_none() && it.has_entries();
        skip(
            appends().all(|it| it.prev_index.is_none()) || appends().any(is_unplaced),
            &of_logs,
            "prevLogIndex was not found",
        );
        skip(appends().any(|it| it.entries.is_none()), &of_logs, "the entries were not understood");
        skip(appends().all(|it| it.commit.is_none()), &of_commits, "leaderCommit was not found");
        skip(
            self.calls_of(Kind::Vote).all(|it| it.last_log_term.is_none()),
            &[ElectionRestriction],
            "lastLogTerm was not found",
        );
        if entries().next().is_some() {
            skip(
                entries().all(|it| it.term.is_none()),
                &[LogMatching, CommitOwnTerm, ElectionRestriction, LostEntries],
                "the terms or indexes of the entries were not understood",
            );
            skip(
                entries().all(|it| it.command.is_none()),
                &[LogMatching],
                "the commands of the entries were not found",
            );
        }
        let is_unclear =
            appends().any(|it| it.replied.is_some()) && self.lacks_verdicts(Kind::Append);
        skip(
            is_unclear,
            &[
                OldTerm,
                CommitMajority,
                CommitOwnTerm,
                PreviousEntry,
                ElectionRestriction,
                LostEntries,
            ],
            "success was not understood",
        );
    }

    /// The rules that cannot be checked, each with the first reason.
    pub(super) fn skipped_rules(&self) -> BTreeMap<Rule, String> {
        let mut skipped = BTreeMap::new();
        let mut skip = |applies: bool, rules: &[Rule], reason: &str| {
            if applies {
                rules
                    .iter()
                    .for_each(|it| _ = skipped.entry(*it).or_insert_with(|| reason.to_string()));
            }
        };
        let votes = || self.calls_of(Kind::Vote);

        let of_votes = [OneVote, LeaderMajority, ElectionRestriction, LostTerm];

        let of_counts = [LeaderMajority, CommitMajority, CommitOwnTerm];

        skip(
            votes().next().is_none() || votes().any(|it| it.term.is_none()),
            &of_votes,
            "the term of RequestVote was not found",
        );
        skip(
            votes().any(|it| it.replied.is_some()) && self.lacks_verdicts(Kind::Vote),
            &of_votes,
            "voteGranted was not understood",
        );
        if let Some(doubt) = self.doubt_about_votes() {
            skip(true, &[OneVote, ElectionRestriction, LostTerm], &doubt);
        }

        self.skip_for_logs(&mut skip);
        skip(
            self.calls.iter().all(|it| it.term.is_none() || it.is_accepted.is_none()),
            &[OldTerm],
            "no request with a term and a verdict was found",
        );

        if let Some(call) = self
            .calls
            .iter()
            .find(|it| it.kind == Kind::Unknown || (it.is_from_leader() && it.term.is_none()))
        {
            skip(
                true,
                &[&of_counts[..], &[LostEntries]].concat(),
                &format!(
                    "{} was not understood, and could carry votes or acknowledgments",
                    call.method
                ),
            );
        }
        let has = |is_it: fn(&What) -> bool| self.events.iter().any(|it| is_it(&it.what));
        skip(
            !has(|it| matches!(it, What::Return(_) | What::Lose(_))),
            &of_counts,
            "no call returns",
        );
        skip(
            !has(|it| matches!(it, What::Apply(..))),
            &[StateMachineSafety, ApplyOrder],
            "no server applies a command",
        );
        skipped
    }
}
