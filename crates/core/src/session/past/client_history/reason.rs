//! Says why no order explains a reply, in a simulated history and in a typed one alike.

use super::ClientHistory;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::state_machine::key_value::written_key;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;

/// A larger conflict is counted, because its names would not fit above a picture.
const NAMED_MAX: usize = 4;

/// Why no order explains a reply.
#[derive(Default)]
pub(crate) struct Reason {
    /// A clause that can follow "because".
    pub words: String,
    /// The other calls of the conflict, the most important first.
    pub calls: Vec<usize>,
    /// The argument, sentence by sentence.
    pub steps: Vec<String>,
}

impl ClientHistory {
    /// The plainest reason why no order explains this call's reply.
    pub(crate) fn reason(&self, culprit: usize) -> Option<Reason> {
        if self.is_write(culprit) || self.value(culprit).is_none() {
            let words = tr!("the reply is of the wrong kind").to_string();
            return Some(Reason { words, ..Reason::default() });
        }

        let (key, _) = self.value(culprit)?;
        if self.given.iter().any(|write| written_key(&write.operation) == Some(key)) {
            return Some(self.reason_with_given_writes(culprit));
        }
        if let Some(reason) = self.unwritten(culprit).or_else(|| self.stale(culprit)) {
            return Some(reason);
        }

        let mut calls = self.conflict(culprit)?;
        let (words, steps) =
            self.cycle(culprit, &calls).unwrap_or_else(|| self.constraints(culprit, &calls));
        calls.retain(|call| *call != culprit);
        calls.reverse();
        Some(Reason { words, calls, steps })
    }

    /// The reason for a key with given values. Their writes have no bars, so it points only to other calls.
    fn reason_with_given_writes(&self, read: usize) -> Reason {
        let whole = ClientHistory::new([&self.checked[..], &self.given].concat());
        let (words, mut calls) = match whole.stale(read) {
            Some(Reason { words, calls, .. }) => (words, calls),
            None => (
                tr!("it conflicts with the given values and the earlier calls").to_string(),
                whole.conflict(read).unwrap_or_default(),
            ),
        };

        calls.retain(|call| *call != read && *call < self.calls.len());
        Reason { words, calls, steps: Vec::new() }
    }

    /// The read returned a value that no call had begun to write.
    fn unwritten(&self, read: usize) -> Option<Reason> {
        let value = self.value(read)?.1?;
        let write = self.writes_like(read).min_by_key(|it| self.calls[*it].invoked);

        write.is_none_or(|it| self.precedes(read, it)).then(|| Reason {
            words: tr!("no client had written {value}", value),
            calls: Vec::from_iter(write),
            steps: Vec::from_iter(write.map(|it| self.precedence(read, it))),
        })
    }

    /// A call with another value, after every write of the read's value and before the read, shows that the value was gone.
    fn stale(&self, read: usize) -> Option<Reason> {
        let (key, value) = self.value(read)?;
        let sources = self.with_sources(read).split_off(1);
        let source = sources.iter().copied().max_by_key(|it| self.deadline(*it));
        let is_between = |call: &usize| {
            self.value(*call).is_some_and(|other| other.0 == key && other.1 != value)
                && self.precedes(*call, read)
                && source.is_none_or(|source| self.precedes(source, *call))
        };
        let witnesses = (0..self.calls.len()).filter(is_between);
        let witness = witnesses.max_by_key(|it| (self.is_write(*it), self.deadline(*it)))?;

        let new = self.shown_value(witness);
        let words = match self.is_write(witness) {
            true => tr!("{write} had already completed", write = self.words(witness).0),
            false => {
                tr!("{client} had already read {value}", client = self.client(witness), value = new)
            }
        };

        let earlier = source.filter(|it| !self.is_initial(*it));
        let mut steps = Vec::from_iter(earlier.map(|it| self.precedence(it, witness)));
        steps.push(self.precedence(witness, read));
        steps.push(tr!(
            "So {key} had already changed from {old} to {new}, and no write can have changed it back in time.",
            key,
            old = self.shown_value(read),
            new
        ));
        Some(Reason { words, calls: [self.with_sources(witness), sources].concat(), steps })
    }

    /// Each of two writes must come before the other. Unless a value is written twice, every remaining conflict has such a pair.
    fn cycle(&self, read: usize, conflict: &[usize]) -> Option<(String, Vec<String>)> {
        let only_source = |call: usize| match self.with_sources(call)[..] {
            [write] | [_, write] if self.is_write(write) => Some(write),
            _ => None,
        };
        let sources: Vec<_> =
            conflict.iter().filter_map(|it| Some((*it, only_source(*it)?))).collect();
        let calls_of = |write: usize| sources.iter().filter(move |it| it.1 == write).map(|it| it.0);
        let proof = |earlier: usize, later: usize| {
            let (first, second) = calls_of(earlier).find_map(|first| {
                Some((first, calls_of(later).find(|it| self.precedes(first, *it))?))
            })?;
            Some(tr!(
                "{first} ended before {second} began, so {old} was written before {new}.",
                first = self.name(first),
                second = self.name(second),
                old = self.shown_value(first),
                new = self.shown_value(second)
            ))
        };

        let own = only_source(read)?;
        let mut others =
            sources.iter().map(|it| it.1).filter(|it| self.value(*it) != self.value(own));
        others.find_map(|other| {
            let steps = vec![proof(own, other)?, proof(other, own)?];
            let words = tr!(
                "{write} would have to take effect both before and after {other}",
                write = self.name(own),
                other = self.name(other)
            );
            Some((words, steps))
        })
    }

    /// What real time and the reads demand of an order, if a read has several writes to choose from.
    fn constraints(&self, read: usize, conflict: &[usize]) -> (String, Vec<String>) {
        let names = |calls: &[usize]| and_list(calls.iter().map(|it| self.name(*it)));
        let others: Vec<usize> = conflict.iter().copied().filter(|it| *it != read).collect();
        let words = match others.len() {
            ..=NAMED_MAX => tr!("it conflicts with {calls}", calls = names(&others)),
            count => tr!("it conflicts with {count} other calls", count),
        };

        let mut steps = Vec::new();
        for &first in conflict.iter().filter(|it| !self.is_initial(**it)) {
            let mut later: Vec<usize> =
                conflict.iter().copied().filter(|it| self.precedes(first, *it)).collect();
            sort_by_number(&mut later, |call| self.deadline(*call));
            let Some(&soonest) = later.first() else { continue };

            // The calls after the soonest one follow from its own sentence.
            later.retain(|call| !self.precedes(soonest, *call));
            steps.push(ended_before(&self.name(first), &names(&later)));
        }
        steps.push(tr!("In every order that respects this, one of these reads does not return the latest write.").to_string());
        (words, steps)
    }

    fn precedence(&self, first: usize, second: usize) -> String {
        ended_before(&self.name(first), &self.name(second))
    }

    fn shown_value(&self, call: usize) -> &str {
        self.value(call).and_then(|(_, value)| value).unwrap_or("none")
    }
}

fn ended_before(first: &str, second: &str) -> String {
    tr!("{first} ended before {second} began.", first, second)
}
