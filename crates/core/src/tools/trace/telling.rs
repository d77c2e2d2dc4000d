//! Puts the events of a trace into words.

use super::{At, Call, Claim, Kind, Trace, What};
use crate::text::is_invisible;
use quorarium_engine::translation::in_english;
use quorarium_engine::wording::{and_list, plural};
use serde_json::{Map, Value};
use std::collections::BTreeSet;

/// The most events that a claim shows.
const SHOWN_MAX: usize = 20;

/// A text from the trace as one short line, which can neither control a terminal nor add a line to a scenario.
pub(super) fn plain(text: &str, most: usize) -> String {
    let visible =
        |it: char| if it.is_control() || it.is_whitespace() || is_invisible(it) { ' ' } else { it };
    let mut letters = text.chars().map(visible);
    let start: String = letters.by_ref().take(most).collect();
    if letters.next().is_some() { start + "…" } else { start }
}

pub(super) fn command(json: &str) -> String {
    plain(json, 40)
}

pub(super) fn seconds(us: u64) -> String {
    let tenths = us.saturating_add(50_000) / 100_000;
    format!("{}.{} s", tenths / 10, tenths % 10)
}

/// "S0 and S2".
pub(super) fn names(servers: impl IntoIterator<Item = usize>) -> String {
    let names = Vec::from_iter(servers.into_iter().map(|server| format!("S{server}")));
    in_english(|| and_list(&names))
}

/// "only S0 and S2", or "no other server".
pub(super) fn only(servers: impl Iterator<Item = usize>) -> String {
    let servers = Vec::from_iter(servers);
    if servers.is_empty() {
        "no other server".to_string()
    } else {
        format!("only {}", names(servers))
    }
}

/// A value without the quotes around a string.
pub(super) fn unquoted(value: &Value) -> String {
    plain(&value.as_str().map_or_else(|| value.to_string(), str::to_string), 250)
}

fn request(call: &Call) -> String {
    let mut words = format!("sends {} to S{}", call.method, call.to);
    if let Some(term) = call.term {
        words += &format!(" in term {term}");
    }

    let mut details = Vec::new();
    if let (Some(index), Some(entries)) = (call.prev_index, &call.entries) {
        details.push(format!("{} after index {index}", plural(entries.len(), "command")));
    }
    if let Some((term, index)) = call.last_entry() {
        details.push(format!("a log that ends at index {index} of term {term}"));
    }
    details.extend(call.commit.map(|it| format!("leaderCommit {it}")));
    if details.is_empty() { words } else { format!("{words}, with {}", details.join(" and ")) }
}

/// What the reply to a call says.
fn outcome(call: &Call) -> String {
    let in_term = |term: Option<i64>| term.map(|it| format!(" in term {it}")).unwrap_or_default();
    match (call.is_accepted, call.kind, call.last_index().max(call.match_index)) {
        (Some(true), Kind::Vote, _) => format!("vote{}", in_term(call.term)),
        (Some(true), Kind::Append, Some(index)) => format!("acknowledgment up to index {index}"),
        (Some(false), ..) => format!("rejection{}", in_term(call.reply_term)),
        _ => format!("reply{}", in_term(call.reply_term)),
    }
}

impl Trace {
    pub(super) fn quorum_sentence(&self) -> String {
        format!("A leader needs {} of {}, including itself.", self.majority(), self.servers)
    }

    pub(super) fn sentence(&self, at: At) -> String {
        let event = &self.events[at];
        let calls = &self.calls;
        let words = match event.what {
            What::Start => "starts from its disk".to_string(),
            What::Crash => "crashes".to_string(),
            What::Send(it) => request(&calls[it]),
            What::Arrive(it) => format!("receives S{}'s {}", calls[it].from, calls[it].method),
            What::Reply(it) => format!("sends S{} its {}", calls[it].from, outcome(&calls[it])),
            What::Return(it) => format!("receives S{}'s {}", calls[it].to, outcome(&calls[it])),
            What::Lose(it) => {
                format!("gets no reply to its {} from S{}", calls[it].method, calls[it].to)
            }
            What::Apply(index, ref json) => format!("applies {} at index {index}", command(json)),
            What::Snapshot(index) => format!("applies a snapshot up to index {index}"),
        };
        format!(
            "S{}{} {words}.",
            event.server,
            if event.is_live { "" } else { ", which has crashed," }
        )
    }

    /// The fields of the message that an event sends.
    pub(super) fn fields(&self, at: At) -> Map<String, Value> {
        let json = match self.events[at].what {
            What::Send(call) => &*self.calls[call].args,
            What::Reply(call) => &*self.calls[call].reply,
            _ => "",
        };
        serde_json::from_str(json).unwrap_or_default()
    }

    /// The evidence in order, each event with the earlier ones of its call, and with a restart that lies in between.
    pub(super) fn shown_events(&self, claim: &Claim) -> Vec<At> {
        let mut shown = BTreeSet::new();
        for &at in BTreeSet::from_iter(&claim.evidence).into_iter().rev() {
            let call = self.call_of(&self.events[at]);
            let earlier = call.into_iter().flat_map(|it| [Some(it.sent), it.replied]).flatten();
            let events = Vec::from_iter(earlier.filter(|it| *it < at).chain([at]));
            if shown.len() + events.len() < SHOWN_MAX {
                shown.extend(events);
            }
        }

        if let Some(&first) = shown.first() {
            shown.extend(self.restart_between(self.events[claim.at()].server, first, claim.at()));
        }
        Vec::from_iter(shown)
    }
}
