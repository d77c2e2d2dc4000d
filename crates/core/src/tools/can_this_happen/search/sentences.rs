//! The answer of a search in words. Only a proof earns "cannot", "impossible" or "safe".

use super::{Search, Verdict};
use crate::tools::can_this_happen::lead_up;
use crate::tools::can_this_happen::question::{Predicate, Question, QuestionSubject};
use crate::tools::can_this_happen::topics::Topics;
use crate::tools::find_bug::reach::Ending;
use crate::tools::find_bug::reach::bounds::{Stated, assumptions, kinds};
use crate::tools::find_bug::reach::left_out::LeftOut;
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::and_list;

/// Nodes, entries or values that have the same answer.
pub struct Row {
    pub names: String,
    pub verdict: &'static str,
    /// The index of the condition that stands for them.
    pub condition: usize,
}

impl Search {
    /// Names the nodes, entries or values of some conditions.
    pub fn names(&self, conditions: &[usize]) -> String {
        let index = |at: &usize| self.goals[*at].0.entry().map(|it| it.index);
        let is_next = |a: &usize, b: &usize| {
            index(a).zip(index(b)).is_some_and(|(a, b)| a + 1 == b)
                && self.owners.get(*a) == self.owners.get(*b)
        };
        let name = |run: &[usize]| match &self.goals[run[0]].0 {
            QuestionSubject::Entry(first) => {
                let entries = lead_up::entries(first.index, first.index + run.len() as u64 - 1);
                let owned =
                    self.owners.get(run[0]).map(|name| tr!("{name}'s {entries}", name, entries));
                owned.unwrap_or(entries)
            }
            QuestionSubject::Node(name) | QuestionSubject::Value(name) => name.clone(),
            _ => String::new(),
        };
        let names = and_list(conditions.chunk_by(is_next).map(name));
        // A name keeps its case.
        let starts_with_name =
            !self.owners.is_empty() || conditions.first().and_then(index).is_none();
        if starts_with_name { names } else { capitalised(&names) }
    }

    /// The answers for each node, entry or value.
    pub fn rows(&self) -> Vec<Row> {
        let (yes, no) = match self.question.as_ref().map(|it| &it.predicate) {
            Some(Predicate::WinNext) => (tr!("can win"), tr!("cannot win")),
            Some(Predicate::EverLead) => (tr!("can become leader"), tr!("cannot become leader")),
            Some(Predicate::VoteFor(_)) => {
                (tr!("can grant the vote"), tr!("cannot grant the vote"))
            }
            Some(Predicate::Overwritten) => {
                (tr!("can be overwritten"), tr!("cannot be overwritten"))
            }
            Some(Predicate::Chosen) => (tr!("can be chosen"), tr!("cannot be chosen")),
            _ => (tr!("can be lost"), tr!("cannot be lost")),
        };

        let goals = match self.question.as_ref().map(|it| &it.subject) {
            Some(QuestionSubject::WhichEntries) => self.with_verdict(|_| true),
            _ => {
                [self.with_verdict(Verdict::is_yes), self.with_verdict(|it| !it.is_yes())].concat()
            }
        };
        let answer = |goal: &usize| {
            let proof = self.proofs[*goal].as_ref();
            (self.report.answer(*goal), proof.map(|it| (&it.reason, &it.votes)))
        };

        // A leader that lacks one entry lacks all later ones, so the first entry stands for those
        // that can be lost, and the last one for those that cannot.
        let row = |group: &[usize]| {
            let last = group[group.len() - 1];
            let (verdict, condition) = match self.verdict(last) {
                Verdict::Yes | Verdict::AlreadyTrue => (yes, group[0]),
                Verdict::Impossible => (no, last),
                Verdict::NotFound => (tr!("no run found within the bounds"), last),
                Verdict::Unfinished | Verdict::Failed | Verdict::Open => {
                    (tr!("no answer yet"), last)
                }
            };
            Row { names: self.names(group), verdict, condition }
        };
        goals.chunk_by(|a, b| answer(a) == answer(b)).map(row).collect()
    }

    /// The answer in a few words.
    pub fn headline(&self) -> String {
        let has = |verdict| self.has_verdict(|it| it == verdict);

        match self.run(0).map_or(0, |it| it.steps) {
            _ if self.is_running => tr!("Searching…").into(),
            _ if has(Verdict::Failed) => tr!("The search failed").into(),
            _ if has(Verdict::Unfinished) => tr!("The search did not finish").into(),
            _ if self.is_list() => self.list_headline(has(Verdict::NotFound)),
            _ if has(Verdict::Impossible) => tr!("No, that is impossible").into(),
            _ if has(Verdict::NotFound) => {
                tr!("Not found within {bounds}", bounds = self.main_bounds())
            }
            0 => tr!("Yes, it is already true").into(),
            1 => tr!("Yes, in 1 step").into(),
            count => tr!("Yes, in {count} steps", count),
        }
    }

    fn list_headline(&self, is_bounded: bool) -> String {
        if self.question.as_ref().is_some_and(|it| it.predicate == Predicate::SafeToApply) {
            let safe = self.goals.iter().zip(&self.proofs).take_while(|(_, proof)| proof.is_some());
            let last = safe.last().and_then(|((subject, _), _)| subject.entry());
            return match (last.map(|it| it.index), is_bounded) {
                (Some(index), false) => tr!("Up to entry {index}", index),
                (Some(index), true) => tr!("At least up to entry {index}", index),
                (None, false) => tr!("None of these entries").into(),
                (None, true) => tr!("No entry is proved safe").into(),
            };
        }

        match (&self.with_verdict(Verdict::is_yes)[..], is_bounded) {
            ([], false) => tr!("None").into(),
            ([], true) => tr!("None found within {bounds}", bounds = self.main_bounds()),
            (yes, false) => self.names(yes),
            (yes, true) => tr!("{names}, and perhaps others", names = self.names(yes)),
        }
    }

    fn workload(&self) -> Workload {
        self.start.asked_in.protocol().profile().workload
    }

    fn main_bounds(&self) -> String {
        let [steps, timeouts, ..] = kinds(self.workload());
        and_list([steps.counted(self.bounds().steps), timeouts.counted(self.bounds().timeouts)])
    }

    /// What the search has shown, and what it has not. A proof speaks for itself.
    pub fn explanation(&self) -> String {
        let report = &self.report;
        let states = grouped(report.states);
        let runs = grouped(report.runs);

        let progress = match &report.ending {
            Some(Ending::Found) => return self.about_run(),
            Some(Ending::Failed(reason)) => return reason.clone(),
            Some(Ending::Steps | Ending::Exhausted) => {
                return tr!(
                    "That is not a proof. The search covered {states} states within these bounds, and played {runs} random runs.",
                    states,
                    runs
                );
            }
            Some(Ending::OnlyRandom) => {
                return tr!(
                    "None of {runs} random runs made it true. The model checker cannot cover all other runs, because it does not keep their history.",
                    runs
                );
            }
            Some(Ending::States(limit)) => {
                tr!("The search gave up at its limit of {limit} states.", limit = grouped(*limit))
            }
            Some(Ending::Memory(limit)) => {
                tr!("The search gave up at its memory limit of {limit} MB.", limit)
            }
            None if self.is_running && report.states == 0 => {
                tr!("The search is playing random runs.").into()
            }
            None if self.is_running => tr!("The search has visited {states} states.", states),
            None => tr!("The search was stopped after {states} states.", states),
        };

        let mut sentences = vec![progress];
        if report.depth > 1 {
            sentences.push(tr!(
                "It has ruled out every run of up to {depth} steps.",
                depth = report.depth
            ));
        }
        if report.ending.is_some() {
            sentences
                .push(tr!("Try narrower bounds, a later starting step, or fewer nodes.").into());
        }
        sentences.join(" ")
    }

    fn about_run(&self) -> String {
        match self.report.schedules.first().filter(|_| !self.is_list()) {
            None | Some(None) => String::new(),
            Some(Some(run)) if run.steps == 0 => {
                tr!("The condition holds at step {step}.", step = self.from.at.step)
            }
            // The condition is false at the start, so no run can be shorter.
            Some(Some(run)) if run.steps == 1 => String::new(),
            Some(Some(run)) if run.is_shortest => tr!(
                "No shorter run within the bounds reaches this state. The bounds exclude {moves}. They allow {counts}.",
                moves = LeftOut::by_search(&self.start.prepared, self.bounds()),
                counts = self.bounds().allowed_moves(self.workload())
            ),
            Some(Some(_)) => tr!(
                "There may be a shorter run, because the search could not rule all of them out."
            )
            .into(),
        }
    }

    /// The bounds and the other assumptions of an inconclusive search.
    pub fn scope(&self) -> String {
        if !self.has_verdict(Verdict::is_inconclusive)
            || self.report.ending == Some(Ending::OnlyRandom)
        {
            return String::new();
        }

        let assumptions = assumptions(&self.start.asked_in, self.bounds(), self.start.repairs);
        format!("{} {assumptions}", self.bounds().sentences(self.workload()))
    }

    /// The moves that an inconclusive search has left out.
    pub fn left_out(&self) -> String {
        if !self.has_verdict(Verdict::is_inconclusive) {
            return String::new();
        }

        let searched = (self.report.ending != Some(Ending::OnlyRandom)).then(|| self.bounds());
        LeftOut::by_answer(&self.start.prepared, searched, self.task.stated)
    }
}

/// Explains what the search takes a question to mean, where the sentence leaves that open.
pub(super) fn meaning(question: &Question, topics: &Topics, stated: Stated) -> String {
    if let (QuestionSubject::WhichValues, Some(name)) = (&question.subject, &topics.new_value) {
        return tr!("The value {name} stands for any value that has not been proposed yet.", name);
    }
    let is_led = topics.leaders.iter().any(|it| !question.down.contains(it));
    let has_discovery = topics.protocol.synchronization().is_some();
    let meaning = match (&question.subject, &question.predicate) {
        (_, Predicate::WinNext | Predicate::VoteFor(_))
            if is_led && topics.protocol.vote().is_some() =>
        {
            match stated {
                [_, _, Some(0), Some(0), ..] => tr!(
                    "This assumes that the current leader sends no further entries before that election."
                ),
                _ => tr!("The current leader may replicate more entries before that election."),
            }
        }
        (_, Predicate::Declared(outcome)) => lookup(outcome.meaning),
        (_, Predicate::SafeToApply) => tr!(
            "An entry is safe to apply only if every future leader has it, so the search tries to elect a leader without it."
        ),
        (QuestionSubject::CommittedEntry, _) if topics.protocol.has_slots() => {
            tr!("A chosen command is lost if another command is chosen for its slot.")
        }
        (_, Predicate::Lost) => {
            tr!("An entry is lost if a leader does not have it, because that leader overwrites it.")
        }
        (_, Predicate::Overwritten) => {
            tr!("It is enough that one node which has the entry replaces it or loses it.")
        }
        (_, Predicate::LeadSameTerm) if has_discovery => tr!(
            "Two prospective leaders can pick the same epoch. Only a leader whose epoch a quorum has promised counts here, as every established leader does."
        ),
        (_, Predicate::LeadAtOnce) if has_discovery => tr!(
            "This includes a prospective leader that is not established yet, and a stale leader that has not yet heard of its successor."
        ),
        (_, Predicate::WinNext | Predicate::EverLead) if has_discovery => {
            tr!("A prospective leader counts, even if it is never established.")
        }
        (_, Predicate::LeadAtOnce) => {
            tr!("This includes a stale leader that has not yet heard of its successor.")
        }
        _ => "",
    };
    match topics.nodes.get(topics.newest).filter(|_| question.predicate == Predicate::SafeToApply) {
        Some(name) => format!("{} {meaning}", tr!("These are the entries in {name}'s log.", name)),
        None => meaning.into(),
    }
}
