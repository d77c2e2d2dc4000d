//! Checks a history with appends, compare-and-set or `Rx?`, by trying every order of each key's calls.
//!
//! The simulator's checker is far faster, because it relies on a write replacing the whole value, whatever that was.

use super::operation::{Access, Verb};
use super::row::Call;
use crate::session::past::client_history::ClientHistory;
use quorarium_engine::protocol::sort::sort_by_number;
use std::collections::BTreeMap;

/// The states that one verdict may visit. The page checks after every key.
const BUDGET: u64 = 100_000;

/// A set of calls, with one bit for each position. A history has fewer calls than this has bits.
type Calls = u128;

/// A key's value, which is empty if it has none.
type Value = String;

pub(super) enum Outcome {
    /// One valid order, and the values that each `Rx?` can return.
    Valid {
        order: Vec<usize>,
        possible: Vec<(usize, Vec<Value>)>,
    },
    /// Calls that have no valid order. The culprit has the last result among them, and it can only have seen the values.
    Conflict {
        calls: Vec<usize>,
        culprit: usize,
        values: Vec<Value>,
    },
    Undecided,
}

pub(super) fn judge(calls: &[Call], history: &ClientHistory) -> Outcome {
    let (mut order, mut possible, mut is_decided) = (Vec::new(), Vec::new(), true);
    let mut keys: Vec<&str> = Vec::new();
    for key in calls.iter().map(|it| it.access.key()) {
        if !keys.contains(&key) {
            keys.push(key);
        }
    }

    for key in &keys {
        let is_relevant = |at: &usize| {
            let Call { access, end, .. } = &calls[*at];
            access.key() == *key && (end.is_some() || access.verb != Verb::Read)
        };
        let among: Vec<usize> = (0..calls.len()).filter(is_relevant).collect();
        let mut search = Search::new(calls, history, BUDGET / keys.len() as u64);

        match search.run(&among, |at| calls[at].access.is_asked()) {
            Some(true) => {
                order.extend(search.timed_order());
                possible.append(&mut search.seen);
            }
            Some(false) => return search.conflict(among),
            None => is_decided = false,
        }
    }

    // Each call takes effect as early as its key's order allows, so the merged order respects real time.
    sort_by_number(&mut order, |(time, _)| *time);
    sort_by_number(&mut possible, |(call, _)| *call as u64);
    let order = order.into_iter().map(|(_, call)| call).collect();
    if is_decided { Outcome::Valid { order, possible } } else { Outcome::Undecided }
}

struct Search<'h> {
    calls: &'h [Call],
    history: &'h ClientHistory,
    budget: u64,
    /// The calls to put in order, each with those that ended before it began.
    among: Vec<(usize, Calls)>,
    /// The calls that must take effect, because they have a reply.
    required: Calls,
    /// The calls that count as `Rx?`, each with the values that it sees in some valid order.
    seen: Vec<(usize, Vec<Value>)>,
    /// Whether a valid order can go on from a state.
    known: BTreeMap<(Calls, Value), bool>,
    path: Vec<usize>,
    order: Option<Vec<usize>>,
}

impl<'h> Search<'h> {
    fn new(calls: &'h [Call], history: &'h ClientHistory, budget: u64) -> Self {
        let (among, seen, path) = (Vec::new(), Vec::new(), Vec::new());
        Search {
            calls,
            history,
            budget,
            among,
            required: 0,
            seen,
            known: BTreeMap::new(),
            path,
            order: None,
        }
    }

    /// Whether these calls have a valid order, or `None` if the budget runs out.
    fn run(&mut self, among: &[usize], is_asked: impl Fn(usize) -> bool) -> Option<bool> {
        let history = self.history;
        let set = |test: &dyn Fn(usize) -> bool| {
            among.iter().filter(|it| test(**it)).map(|it| 1 << it).sum()
        };

        self.among =
            among.iter().map(|call| (*call, set(&|it| history.precedes(it, *call)))).collect();
        self.required = set(&|it| history.end(it).is_some());
        self.seen = among.iter().filter(|it| is_asked(**it)).map(|it| (*it, Vec::new())).collect();
        self.known.clear();
        self.path.clear();
        self.goes_on(0, "")
    }

    fn goes_on(&mut self, done: Calls, value: &str) -> Option<bool> {
        if done & self.required == self.required {
            self.order.get_or_insert_with(|| self.path.clone());
            return Some(true);
        }
        let state = (done, value.to_string());
        if let Some(known) = self.known.get(&state) {
            return Some(*known);
        }
        self.budget = self.budget.checked_sub(1)?;

        let mut is_valid = false;
        for at in 0..self.among.len() {
            let (call, earlier) = self.among[at];
            if done & 1 << call != 0 || earlier & !done != 0 {
                continue;
            }
            let asked = self.seen.iter().position(|it| it.0 == call);
            let next = if asked.is_some() {
                Some(value.into())
            } else {
                after(&self.calls[call].access, value)
            };
            let Some(next) = next else { continue };

            self.path.push(call);
            let leads_on = self.goes_on(done | 1 << call, &next)?;
            self.path.pop();

            is_valid |= leads_on;
            if let Some(values) = asked.map(|at| &mut self.seen[at].1)
                && leads_on
                && let Err(place) = values.binary_search(&next)
            {
                values.insert(place, next);
            }
            // Without a question, one order is enough.
            if is_valid && self.seen.is_empty() {
                break;
            }
        }
        self.known.insert(state, is_valid);
        Some(is_valid)
    }

    /// The order that was found, with the earliest time at which each call can take effect.
    fn timed_order(&self) -> Vec<(u64, usize)> {
        let mut time = 0;
        let timed = |call: &usize| {
            time = time.max(self.history.calls[*call].invoked);
            (time, *call)
        };
        self.order.iter().flatten().map(timed).collect()
    }

    /// Narrows down calls that have no valid order. Leaving out a call cannot create a conflict if it changes
    /// nothing, or if it begins after every other result.
    fn conflict(mut self, mut among: Vec<usize>) -> Outcome {
        let (calls, history) = (self.calls, self.history);
        among.retain(|it| !calls[*it].access.is_asked());
        self.budget = BUDGET;

        for call in among.clone().into_iter().rev() {
            let others: Vec<usize> = among.iter().copied().filter(|it| *it != call).collect();
            let changes_nothing = matches!(
                calls[call].access.verb,
                Verb::Read | Verb::Swap { succeeded: Some(false), .. }
            );
            let is_last =
                others.iter().all(|it| !has_result(&calls[*it]) || history.precedes(*it, call));
            if (changes_nothing || is_last) && self.run(&others, |_| false) == Some(false) {
                among = others;
            }
        }

        let with_results = among.iter().copied().filter(|it| has_result(&calls[*it]));
        let Some(culprit) = with_results.max_by_key(|it| history.end(*it)) else {
            return Outcome::Undecided;
        };
        among.retain(|it| !history.precedes(culprit, *it));

        // The values explain the conflict only if the culprit's result fits none of them.
        let is_complete = self.run(&among, |it| it == culprit).is_some();
        let mut values = self.seen.pop().map(|it| it.1).unwrap_or_default();
        if !is_complete || values.iter().any(|it| after(&calls[culprit].access, it).is_some()) {
            values.clear();
        }
        Outcome::Conflict { calls: among, culprit, values }
    }
}

fn has_result(call: &Call) -> bool {
    call.end.is_some() && matches!(call.access.verb, Verb::Read | Verb::Swap { .. })
}

/// The value that a call leaves behind, or `None` if its result rules out this value.
fn after(access: &Access, value: &str) -> Option<Value> {
    let own = access.content().unwrap_or_default();
    let is_expected = access.compared().unwrap_or_default() == value;

    match access.verb {
        Verb::Read => is_expected.then(|| value.to_string()),
        Verb::Write => Some(own.to_string()),
        Verb::Append => Some(format!("{value}{own}")),
        Verb::Swap { succeeded: Some(false), .. } => (!is_expected).then(|| value.to_string()),
        // A call without a reply that would fail is the same as one that never takes effect.
        Verb::Swap { .. } => is_expected.then(|| own.to_string()),
    }
}
