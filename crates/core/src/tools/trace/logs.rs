//! The rules about the entries that leaders send.

use super::rules::Rule;
use super::telling::command;
use super::{At, Claim, Entry, Findings, Trace, What};
use std::collections::BTreeMap;

pub(super) fn check(trace: &Trace, findings: &mut Findings) {
    // The first entries that any follower accepts go into an empty log, and so show where logs start.
    let mut start: Option<(i64, At)> = None;
    let mut lowest = 0;
    let mut sent = BTreeMap::<(i64, i64), (&str, At)>::new();

    for (at, event, call, _) in trace.exchanges() {
        // A heartbeat may have any placeholder as its prevLogIndex.
        let Some((first, _)) = call.indexed_entries().next() else { continue };
        let (me, previous) = (call.from, first - 1);
        lowest = previous.min(lowest);
        if matches!(event.what, What::Reply(_)) && call.is_accepted == Some(true) {
            start.get_or_insert((lowest, call.sent));
        }
        if !matches!(event.what, What::Send(_)) || !event.is_live {
            continue;
        }

        if let Some((start, shown)) = start
            && previous < start
        {
            let says = format!(
                "S{me} sent entries with prevLogIndex {previous}, which is before the start of the log. The first entry has index {}.",
                start + 1
            );
            findings.push((Rule::PreviousEntry, Claim::new(says, [shown, at])));
            continue;
        }

        for (index, entry) in call.indexed_entries() {
            // The placeholder that a snapshot leaves in a log has no command.
            let Entry { term: Some(term), command: Some(own) } = entry else { continue };
            if &**own == "null" {
                continue;
            }

            let (other, shown) = *sent.entry((index, *term)).or_insert((own, at));
            if other != &**own {
                let says = format!(
                    "S{me} sent entry {index} of term {term} with the command {}, but S{} had sent it with {}.",
                    command(own),
                    trace.events[shown].server,
                    command(other)
                );
                findings.push((Rule::LogMatching, Claim::new(says, [shown, at]).about(index)));
                break;
            }
        }
    }
}
