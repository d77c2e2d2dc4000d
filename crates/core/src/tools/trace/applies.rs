//! The rules about the commands that servers apply.

use super::causes::{COMMITS_EARLY, COMMITS_UNCHECKED, KEEPS_CONFLICT, NO_CONSISTENCY_CHECK};
use super::rules::Rule;
use super::telling::command;
use super::{At, Claim, Findings, Kind, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

/// What a server has done since its start.
#[derive(Clone, Default)]
struct Server {
    /// The highest index that it has applied, and when.
    last: Option<(i64, At)>,
    /// True once it may have installed a snapshot. The service decides when that happens, so any later jump is legal.
    has_snapshot: bool,
    /// Its latest reply that accepted a higher leaderCommit, with that index.
    told: Option<(i64, At)>,
}

pub(super) fn check(trace: &Trace, findings: &mut Findings) {
    let earlier_findings = findings.len();
    let mut servers = vec![Server::default(); trace.servers];
    let mut applied = BTreeMap::<i64, (&str, At)>::new();
    let mut agreeing = BTreeSet::<(i64, usize)>::new();
    let mut commands = BTreeMap::<i64, At>::new();
    for (at, event) in trace.events.iter().enumerate().filter(|it| it.1.is_live) {
        let (me, server) = (event.server, &mut servers[event.server]);
        match (&event.what, trace.call_of(event)) {
            (What::Start, _) => *server = Server::default(),
            (What::Snapshot(_), _) => server.has_snapshot = true,
            (What::Arrive(_), Some(call)) => {
                server.has_snapshot |= matches!(call.kind, Kind::Snapshot | Kind::Unknown)
            }
            (What::Reply(_), Some(call))
                if call.is_accepted == Some(true) && call.commit > server.told.map(|it| it.0) =>
            {
                server.told = call.commit.map(|it| (it, at));
            }
            (&What::Apply(index, ref own), _) => {
                let (other, shown) = *applied.entry(index).or_insert((own, at));
                if other != &**own {
                    let says = format!(
                        "S{me} applied {} at index {index}, where S{} had applied {}.",
                        command(own),
                        trace.events[shown].server,
                        command(other)
                    );
                    let cause = server.told.filter(|it| it.0 >= index).map(|it| it.1);
                    let request = cause.and_then(|told| trace.call_of(&trace.events[told]));

                    // The follower is at fault only if its leader has applied the other command.
                    let request = request.filter(|call| agreeing.contains(&(index, call.from)));
                    // The search is long, and only the first finding is explained.
                    let is_first = findings.len() == earlier_findings;
                    let ignored = is_first.then(|| replacement(trace, at, own, other)).flatten();
                    let ignored_call =
                        ignored.and_then(|arrival| trace.call_of(&trace.events[arrival]));
                    let is_unstored = ignored_call
                        .is_some_and(|call| call.replied.is_none_or(|reply| reply > at));
                    // The service may record an apply only after the handler that sent it has returned.
                    let commits_it = ignored_call.is_some_and(|call| call.commit >= Some(index));
                    let claim = Claim::new(says, ignored.or(cause).into_iter().chain([shown, at]))
                        .suggests(is_unstored, COMMITS_EARLY)
                        .suggests(ignored.is_some(), KEEPS_CONFLICT)
                        .suggests(commits_it && !is_unstored, COMMITS_EARLY)
                        .suggests(
                            request.is_some_and(|call| call.last_index() < Some(index)),
                            COMMITS_UNCHECKED,
                        )
                        .suggests(
                            request.is_some_and(|call| !call.has_entries()),
                            NO_CONSISTENCY_CHECK,
                        );
                    findings.push((Rule::StateMachineSafety, claim.about(index)));
                } else {
                    agreeing.insert((index, me));
                }

                // An index that no server applies may hold a no-op.
                if let Some((last, before)) = server.last
                    && last < index
                    && !server.has_snapshot
                    && let Some((missed, shown)) = commands.range(last + 1..index).next()
                {
                    let says = format!(
                        "S{me} applied index {index} before index {missed}, which holds a command."
                    );
                    findings.push((
                        Rule::ApplyOrder,
                        Claim::new(says, [before, *shown, at]).about(*missed),
                    ));
                }
                if other != "null" {
                    commands.insert(index, shown);
                }
                server.last = server.last.max(Some((index, at)));
            }
            _ => {}
        }
    }
}

/// The arrival of a request that should have replaced the command which a server applies. The commands are compared instead of
/// their indexes, because a program may number its log and its applies differently.
fn replacement(trace: &Trace, apply: At, own: &str, other: &str) -> Option<At> {
    let last_given = |command: &str| {
        let taken = trace.calls.iter().filter(|call| {
            call.to == trace.events[apply].server
                && call.is_accepted != Some(false)
                && call
                    .indexed_entries()
                    .any(|(_, entry)| entry.command.as_deref() == Some(command))
        });
        taken.filter_map(|call| call.arrived).filter(|arrival| *arrival < apply).max()
    };
    last_given(other).filter(|arrival| Some(*arrival) > last_given(own))
}
