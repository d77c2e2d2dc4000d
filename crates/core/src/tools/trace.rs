//! Checks a recording of the RPCs of someone else's Raft. `docs/traces.md` has the format and the rules.
//!
//! A false accusation is far worse than a miss. Every event can therefore excuse a server, but only one that is certain can accuse
//! it, and a rule is skipped if the messages leave room for doubt.

mod applies;
mod causes;
mod commits;
mod deaths;
mod elections;
mod fields;
mod gaps;
mod logs;
mod numbering;
mod observations;
mod races;
mod reading;
mod report;
mod retention;
mod rules;
mod story;
mod telling;

pub use fields::Names;
pub use reading::{is_trace, read};
pub use report::Report;

use rules::Rule;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The index of an event. The order of the events is all that the rules know about time.
type At = usize;

#[derive(Default)]
pub struct Trace {
    servers: usize,
    test: String,
    /// The result of the test, if the trace has it.
    passed: Option<bool>,
    /// The time of its last line.
    end_us: u64,
    events: Vec<Event>,
    calls: Vec<Call>,
    deaths: Vec<deaths::Death>,
    /// The index of the death of each server in each of its lives.
    death_of: BTreeMap<(Option<usize>, u64), usize>,
    races: Vec<races::Race>,
    dialect: fields::Dialect,
    notes: Vec<String>,
}

struct Event {
    line: u64,
    us: u64,
    server: usize,
    /// False if it comes from an instance that has crashed. Such an event is no evidence, although a message of that instance
    /// may still get through and count.
    is_live: bool,
    what: What,
}

/// A call is given by its index.
enum What {
    Start,
    Crash,
    Send(usize),
    Arrive(usize),
    Reply(usize),
    Return(usize),
    Lose(usize),
    Apply(i64, Rc<str>),
    Snapshot(i64),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Vote,
    /// An AppendEntries, or a separate heartbeat.
    Append,
    Snapshot,
    /// A call that shows neither a term, nor a vote, nor a log, such as a PreVote.
    Ignored,
    #[default]
    Unknown,
}

/// An RPC. A field that the message lacks, or that was not understood, is `None`.
#[derive(Default)]
struct Call {
    from: usize,
    to: usize,
    method: Rc<str>,
    kind: Kind,
    sent: At,
    arrived: Option<At>,
    replied: Option<At>,
    /// When the reply reached the caller.
    returned: Option<At>,

    term: Option<i64>,
    last_log_index: Option<i64>,
    last_log_term: Option<i64>,
    /// The entry before the new ones, or the last entry of a snapshot.
    prev_index: Option<i64>,
    prev_term: Option<i64>,
    entries: Option<Vec<Entry>>,
    commit: Option<i64>,

    reply_term: Option<i64>,
    is_accepted: Option<bool>,
    /// A verdict that is a number, whose meaning only the whole trace can show.
    code: Option<i64>,
    match_index: Option<i64>,
    /// The largest other number in the reply, which could be a `matchIndex` by another name.
    hint: Option<i64>,

    /// The messages' own fields as JSON, with long values abridged.
    args: Box<str>,
    reply: Box<str>,
}

#[derive(Clone, Default, PartialEq)]
struct Entry {
    term: Option<i64>,
    /// The command as JSON.
    command: Option<Rc<str>>,
}

impl Entry {
    /// True if its command is one that programs use for a no-op, and that no test sends.
    fn is_empty(&self) -> bool {
        const NO_OPS: [&str; 6] = ["null", "{}", "-1", "\"\"", "\"noop\"", "\"no-op\""];
        let is_no_op = |own: &str| NO_OPS.iter().any(|known| known.eq_ignore_ascii_case(own));
        self.command.as_deref().is_some_and(is_no_op)
    }
}

impl Call {
    fn has_entries(&self) -> bool {
        self.entries.as_ref().is_some_and(|entries| !entries.is_empty())
    }

    /// The term and the index with which a candidate's log ends, in the order in which voters compare them.
    fn last_entry(&self) -> Option<(i64, i64)> {
        self.last_log_term.zip(self.last_log_index)
    }

    fn is_from_leader(&self) -> bool {
        matches!(self.kind, Kind::Append | Kind::Snapshot)
    }

    /// The index up to which a follower acknowledges the log by accepting this call.
    fn last_index(&self) -> Option<i64> {
        Some(self.prev_index? + self.entries.as_ref().map_or(0, Vec::len) as i64)
    }

    fn indexed_entries(&self) -> impl Iterator<Item = (i64, &Entry)> {
        let indexes = self.prev_index.into_iter().flat_map(|it| it + 1..);
        indexes.zip(self.entries.iter().flatten())
    }
}

/// Something that happened, with the events that show it.
struct Claim {
    says: String,
    /// In any order. The latest is the one that the claim is about.
    evidence: Vec<At>,
    /// The index of the log entry that it is about.
    index: Option<i64>,
    /// The causes in code that fit the evidence, the likeliest first.
    causes: Vec<&'static str>,
}

impl Claim {
    fn new(says: String, evidence: impl IntoIterator<Item = At>) -> Claim {
        Claim { says, evidence: Vec::from_iter(evidence), index: None, causes: Vec::new() }
    }

    fn about(self, index: i64) -> Claim {
        Claim { index: Some(index), ..self }
    }

    /// Adds a cause if the evidence supports it.
    fn suggests(mut self, is_supported: bool, cause: &'static str) -> Claim {
        self.causes.extend(is_supported.then_some(cause));
        self
    }

    fn at(&self) -> At {
        self.evidence.iter().copied().max().unwrap_or(0)
    }
}

type Findings = Vec<(Rule, Claim)>;

impl Trace {
    fn majority(&self) -> usize {
        self.servers / 2 + 1
    }

    fn calls_of(&self, kind: Kind) -> impl Iterator<Item = &Call> {
        self.calls.iter().filter(move |call| call.kind == kind)
    }

    /// The highest term in the messages that a server sends or receives in an event.
    fn term_shown(&self, event: &Event) -> Option<i64> {
        let call = self.call_of(event)?;
        let has_reply = matches!(event.what, What::Reply(_) | What::Return(_));
        call.term.max(call.reply_term.filter(|_| has_reply))
    }

    fn call_of(&self, event: &Event) -> Option<&Call> {
        match event.what {
            What::Send(call)
            | What::Arrive(call)
            | What::Reply(call)
            | What::Return(call)
            | What::Lose(call) => Some(&self.calls[call]),
            _ => None,
        }
    }

    /// Each event of a call between two servers, with that call and its term.
    fn exchanges(&self) -> impl Iterator<Item = (At, &Event, &Call, i64)> {
        self.events.iter().enumerate().filter_map(|(at, event)| {
            let call = self.call_of(event).filter(|it| it.from != it.to)?;
            Some((at, event, call, call.term?))
        })
    }

    /// The last start of a server between two events.
    fn restart_between(&self, server: usize, from: At, to: At) -> Option<At> {
        (from..to).rfind(|at| {
            self.events[*at].server == server && matches!(self.events[*at].what, What::Start)
        })
    }
}
