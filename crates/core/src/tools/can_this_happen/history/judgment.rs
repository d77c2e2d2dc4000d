//! Chooses the checker for a history, and puts its finding into words.

use super::answer::PossibleValues;
use super::row::Call;
use super::search::{self, Outcome};
use crate::picture::charts::client_history::Account;
use crate::session::past::client_history::ClientHistory;
use quorarium_engine::sim::linearize::Finding;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::or_list;

/// A sentence names at most this many values.
const NAMED_MAX: usize = 24;

pub(super) struct Judgment {
    pub linearizable: Option<bool>,
    pub verdict: String,
    pub account: Account,
    pub possible: Vec<PossibleValues>,
}

impl Judgment {
    pub fn new(calls: &[Call], history: &ClientHistory) -> Judgment {
        if calls.iter().all(|it| it.access.is_plain()) {
            return Judgment::of_finding(history, &history.judge());
        }

        let mut judgment = Judgment::of_finding(history, &Finding::Undecided);
        match search::judge(calls, history) {
            Outcome::Undecided => {}
            Outcome::Valid { order, possible } => judgment.accept(history, order, possible),
            Outcome::Conflict { calls: conflict, culprit, values } => {
                let (call, key) = (history.name(culprit), calls[culprit].access.key());
                judgment.verdict = match &values[..] {
                    [] => tr!("Not linearizable: no order explains {call}.", call),
                    _ => tr!(
                        "Not linearizable: no order explains {call}, because {key} can only have been {values} at that time.",
                        call,
                        key,
                        values = listed(&values)
                    ),
                };
                judgment.linearizable = Some(false);
                judgment.account.culprit = Some(culprit);
                judgment.account.evidence =
                    conflict.into_iter().rev().filter(|it| *it != culprit).collect();
            }
        }
        judgment.account.verdict.clone_from(&judgment.verdict);
        judgment
    }

    fn of_finding(history: &ClientHistory, finding: &Finding) -> Judgment {
        let account = Account::new(history, Some(finding));
        let (linearizable, verdict) = match finding {
            Finding::Order(_) => {
                let verdict = tr!(
                    "Linearizable: the order below respects real time, and every read returns the latest write."
                );
                (Some(true), verdict.to_string())
            }
            Finding::Unexplained(_) => (Some(false), account.verdict.clone()),
            Finding::Undecided => (None, account.verdict.clone()),
        };
        Judgment { linearizable, verdict, account, possible: Vec::new() }
    }

    fn accept(
        &mut self,
        history: &ClientHistory,
        order: Vec<usize>,
        possible: Vec<(usize, Vec<String>)>,
    ) {
        let answer = |(call, values): &(usize, Vec<String>)| {
            let read = history.name(*call).replace(" → ?", "");
            match &values[..] {
                [_] => tr!("{read} must return {value}.", read, value = listed(values)),
                _ => tr!("{read} can return {values}.", read, values = listed(values)),
            }
        };
        self.verdict = match &possible[..] {
            [] => {
                tr!("Linearizable: the order below respects real time, and explains every result.")
                    .to_string()
            }
            _ => possible.iter().map(answer).collect::<Vec<_>>().join(" "),
        };
        if possible.iter().filter(|(_, values)| values.len() > 1).count() > 1 {
            self.account.steps.push(tr!("Each of these values is possible by itself, but one read's result can rule out a value for another read.").to_string());
        }

        self.linearizable = Some(true);
        self.account.order = order;
        for (call, values) in possible {
            let values = values.into_iter().map(|it| (!it.is_empty()).then_some(it)).collect();
            self.possible.push(PossibleValues { call, values });
        }
    }
}

fn listed(values: &[String]) -> String {
    let word = |value: &String| if value.is_empty() { "none".to_string() } else { value.clone() };
    let mut words: Vec<String> = values.iter().take(NAMED_MAX).map(word).collect();
    if let Some(count @ 2..) = (values.len() + 1).checked_sub(NAMED_MAX) {
        words[NAMED_MAX - 1] = tr!("{count} other values", count);
    }
    or_list(&words)
}
