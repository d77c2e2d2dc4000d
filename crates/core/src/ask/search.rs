//! One search for a question, and the words for its answer.

use super::draft::Draft;
use super::lead_up;
use super::plan::Plan;
use super::question::{Predicate, Question, Subject};
use super::topics::Topics;
use crate::find::reach::bounds::assumptions;
use crate::find::reach::{Answer, Bounds, Ending, Query, Report};
use crate::language::tr;
use crate::protocol::headline::capitalised;
use crate::protocol::value::grouped;
use crate::scenario::parse::parse_statement;
use crate::session::Session;
use crate::session::bookmark::{Bookmark, BranchPoint};
use crate::session::open::open_scenario;
use crate::wording::and_list;

pub struct Search {
    /// The question, unless a condition was typed.
    pub question: Option<Question>,
    /// The question as a sentence, or else the condition.
    pub title: String,
    /// The question's name in an address, or else the condition.
    pub id: String,
    /// Each condition, after the node, entry or value that it is about.
    pub goals: Vec<(Subject, String)>,
    /// For entries from several logs, the node that has each of them.
    owners: Vec<String>,
    /// What the model checker is asked, and within which bounds.
    pub query: Query,
    /// The bounds with which the search goes on after a No.
    wider: Option<Bounds>,
    /// The bounds and the other assumptions, in words.
    pub scope: String,
    /// What the question means in this state, if the sentence alone could mislead.
    pub meaning: String,
    /// Where it starts.
    pub from: BranchPoint,
    start: Start,
    pub report: Report,
    /// For each condition that has a schedule, what happens in it.
    pub lead_ups: Vec<Option<String>>,
    pub is_running: bool,
}

/// The run up to the start of a search, and the statements that bring about the question's premise.
struct Start {
    scenario: String,
    premise: Vec<String>,
    /// The number of steps that those statements take.
    steps: u64,
}

impl Start {
    /// Also returns the scenario from whose end the search starts, and its fingerprint.
    fn new(session: &Session, down: &[String]) -> Result<(Start, String, u64), String> {
        let mut start = Start { scenario: session.to_scenario(), premise: Vec::new(), steps: 0 };
        if down.is_empty() {
            let scenario = start.scenario.clone();
            return Ok((start, scenario, session.fingerprint()));
        }
        let (world, mut copy) = (session.world(), start.open()?);
        for node in down.iter().filter_map(|name| world.cluster().node(name)) {
            // The search may restart any node, which changes nothing if that node is cut off.
            let (name, is_up) = (world.cluster().name(node), world.host(node).process.is_some());
            start.premise.extend(is_up.then(|| format!("crash {name}")));
            start.premise.push(format!("isolate {name}"));
        }
        for line in &start.premise {
            copy.perform_regardless(&parse_statement(line).map_err(|error| error.message)?);
        }
        start.steps = copy.world().steps() - world.steps();
        Ok((start, copy.to_scenario(), copy.fingerprint()))
    }

    fn open(&self) -> Result<Session, String> {
        Ok(open_scenario(&self.scenario).map_err(|error| error.sentence())?.session)
    }
}

/// Nodes, entries or values that have the same answer.
pub struct Row {
    pub names: String,
    pub verdict: &'static str,
    /// The index of the condition that stands for them.
    pub condition: usize,
}

impl Search {
    /// Prepares the search for a draft, from the current step of a session.
    pub fn new(
        session: &Session,
        topics: &Topics,
        draft: &Draft,
        plan: Plan,
    ) -> Result<Search, String> {
        let Plan { goals, bounds: suited, wider, repairs } = plan;
        let bounds = draft.bounds.unwrap_or(suited);
        let question = draft.question.as_ref();

        let down = question.map_or(&[][..], |it| &it.down);
        let (start, scenario, fingerprint) = Start::new(session, down)?;
        let conditions = goals.iter().map(|(_, condition)| condition.clone()).collect();

        let world = session.world();
        let limits = bounds.sentences(world.protocol().profile().workload);

        Ok(Search {
            question: question.cloned(),
            title: question.map_or(draft.condition.clone(), |it| it.sentence(topics)),
            id: draft.id(topics),
            owners: topics.owners(goals.iter().filter_map(|(subject, _)| subject.entry())),
            goals,
            query: Query { scenario, fingerprint, conditions, bounds, repairs },
            wider: wider.filter(|_| bounds == suited && !draft.has_own_bounds),
            scope: format!("{limits} {}", assumptions(world, bounds, repairs)),
            meaning: question.map(|it| meaning(it, topics, bounds)).unwrap_or_default(),
            from: BranchPoint::of(session),
            start,
            report: Report::default(),
            lead_ups: Vec::new(),
            is_running: true,
        })
    }

    pub fn place(&self) -> Bookmark {
        Bookmark { branch: self.from.branch.clone(), step: self.from.at.step }
    }

    pub fn is_list(&self) -> bool {
        self.question.as_ref().is_some_and(Question::is_list)
    }

    /// Takes a report of the model checker, and sums up its new schedules.
    pub fn hear(&mut self, mut report: Report) {
        self.lead_ups.resize(self.goals.len(), None);
        let mut copy = None;
        for (schedule, lead_up) in report.schedules.iter_mut().zip(&mut self.lead_ups) {
            let Some(schedule) = schedule else { continue };
            schedule.lines.splice(0..0, self.start.premise.iter().cloned());
            schedule.steps += self.start.steps;
            if lead_up.is_none()
                && let Some((session, start)) = copy.get_or_insert_with(|| {
                    let session = self.start.open().ok()?;
                    let start = BranchPoint::of(&session);
                    Some((session, start))
                })
                && session.branch_from(start, "run").is_ok()
            {
                *lead_up = Some(lead_up::of(session, &schedule.lines));
            }
        }
        (self.is_running, self.report) = (report.ending.is_none(), report);
    }

    /// True if it has shown that one of its conditions cannot become true within the bounds.
    pub fn says_no(&self) -> bool {
        !self.answered(|it| it == Answer::No).is_empty()
    }

    /// The bounds with which the question should be asked again, because this No says too little.
    pub fn wider_bounds(&self) -> Option<Bounds> {
        self.wider.filter(|_| self.says_no())
    }

    /// The question to try after a No about the next election.
    pub fn follow_up(&self) -> Option<Question> {
        let question = self.question.clone().filter(|it| it.subject != Subject::AnyNode)?;
        (question.predicate == Predicate::WinNext && self.says_no())
            .then_some(Question { predicate: Predicate::EverLead, ..question })
    }

    /// The indexes of the conditions that have some kind of answer.
    fn answered(&self, is_wanted: fn(Answer) -> bool) -> Vec<usize> {
        (0..self.goals.len()).filter(|it| is_wanted(self.report.answer(*it))).collect()
    }

    /// Names the nodes, entries or values of some conditions.
    pub fn names(&self, conditions: &[usize]) -> String {
        let index = |at: &usize| self.goals[*at].0.entry().map(|it| it.index);
        let is_next = |a: &usize, b: &usize| {
            index(a).zip(index(b)).is_some_and(|(a, b)| a + 1 == b)
                && self.owners.get(*a) == self.owners.get(*b)
        };
        let name = |run: &[usize]| match &self.goals[run[0]].0 {
            Subject::Entry(first) => {
                let entries = lead_up::entries(first.index, first.index + run.len() as u64 - 1);
                let owned =
                    self.owners.get(run[0]).map(|name| tr!("{name}'s {entries}", name, entries));
                owned.unwrap_or(entries)
            }
            Subject::Node(name) | Subject::Value(name) => name.clone(),
            _ => String::new(),
        };
        let names = and_list(conditions.chunk_by(is_next).map(name));
        // A name keeps its case.
        let starts_with_name =
            !self.owners.is_empty() || conditions.first().and_then(index).is_none();
        if starts_with_name { names } else { capitalised(&names) }
    }

    /// The answers to a question about each node, entry or value.
    pub fn rows(&self) -> Vec<Row> {
        let Some(Question { subject, predicate, .. }) = &self.question else { return Vec::new() };
        let (yes, no) = match predicate {
            Predicate::WinNext => (tr!("can win"), tr!("cannot win")),
            Predicate::EverLead => (tr!("can become leader"), tr!("cannot become leader")),
            Predicate::VoteFor(_) => (tr!("can grant the vote"), tr!("cannot grant the vote")),
            Predicate::Overwritten => (tr!("can be overwritten"), tr!("cannot be overwritten")),
            Predicate::Chosen => (tr!("can be chosen"), tr!("cannot be chosen")),
            _ => (tr!("can be lost"), tr!("cannot be lost")),
        };
        let answer = |index: &usize| self.report.answer(*index);
        let mut indexes: Vec<usize> = (0..self.goals.len()).collect();
        if *subject != Subject::WhichEntries {
            indexes = [self.answered(is_yes), self.answered(|it| !is_yes(it))].concat();
        }
        // A leader that lacks one entry lacks all later ones, so the first entry stands for those that can be lost, and the
        // last one for those that cannot.
        let row = |group: &[usize]| {
            let (verdict, condition) = match answer(&group[0]) {
                Answer::No => (no, group[group.len() - 1]),
                Answer::Yes(_) | Answer::AlreadyTrue => (yes, group[0]),
                _ => (tr!("no answer yet"), group[0]),
            };
            Row { names: self.names(group), verdict, condition }
        };
        indexes.chunk_by(|a, b| answer(a) == answer(b)).map(row).collect()
    }

    /// The answer in a few words.
    pub fn headline(&self) -> String {
        let open = self.answered(|it| !is_yes(it) && it != Answer::No);
        match self.report.answer(open.first().copied().unwrap_or_default()) {
            Answer::Open if self.is_running => tr!("Searching…").into(),
            Answer::Open => tr!("Not finished").into(),
            Answer::NotFound if self.is_list() => tr!("Not all answered").into(),
            Answer::NotFound => tr!("Not found").into(),
            Answer::Failed(_) => tr!("The search failed").into(),
            _ if self.is_list() => self.list_headline(),
            Answer::AlreadyTrue => tr!("Yes, it is already true").into(),
            Answer::Yes(schedule) if schedule.steps == 1 => tr!("Yes, in 1 step").into(),
            Answer::Yes(schedule) => tr!("Yes, in {count} steps", count = schedule.steps),
            Answer::No => tr!("No, within these bounds").into(),
        }
    }

    fn list_headline(&self) -> String {
        let yes = self.answered(is_yes);
        if self.question.as_ref().is_some_and(|it| it.predicate == Predicate::SafeToApply) {
            let last_safe = yes.first().unwrap_or(&self.goals.len()).checked_sub(1);
            return match last_safe.map(|it| &self.goals[it].0) {
                Some(Subject::Entry(entry)) => {
                    tr!("Up to entry {index}, within these bounds", index = entry.index)
                }
                _ => tr!("None of these entries").into(),
            };
        }
        match yes[..] {
            [] => tr!("None, within these bounds").into(),
            _ => self.names(&yes),
        }
    }

    /// What the search has shown, and what it has not.
    pub fn explanation(&self) -> String {
        let (report, step) = (&self.report, self.from.at.step);
        let states = grouped(report.states);
        let checked = match report.depth {
            0 | 1 => String::new(),
            depth => tr!("It has ruled out every run of up to {depth} steps.", depth),
        };
        let (first, second) = match &report.ending {
            Some(Ending::Found) if self.is_list() => return String::new(),
            Some(Ending::Found) if report.answer(0) == Answer::AlreadyTrue => {
                return tr!("The condition holds at step {step}.", step);
            }
            Some(Ending::Found) if report.schedules.iter().flatten().any(|it| !it.is_shortest) => {
                return tr!("There may be a shorter run, because the search could not rule all of them out.").into();
            }
            Some(Ending::Found) => return tr!("No shorter run within the bounds reaches this state.").into(),
            Some(Ending::Failed(reason)) => return reason.clone(),
            Some(ending @ (Ending::Steps | Ending::Exhausted)) => (
                tr!("The search covered every run from step {step} within these bounds ({states} states).", step, states),
                match ending {
                    Ending::Steps => tr!("A longer run could change the answer.").to_string(),
                    _ => tr!("More steps would not change the answer, but raising the other bounds could.").to_string(),
                },
            ),
            Some(Ending::States(limit)) => {
                (tr!("The search gave up at its limit of {limit} states.", limit = grouped(*limit)), checked)
            }
            Some(Ending::Memory(limit)) => {
                (tr!("The search gave up at its memory limit of {limit} MB.", limit), checked)
            }
            None if self.is_running => (tr!("The search has visited {states} states.", states), checked),
            None => (tr!("The search was stopped after {states} states.", states), checked),
        };
        let advice = match report.ending {
            Some(Ending::States(_) | Ending::Memory(_)) => {
                tr!("Try narrower bounds, a later starting step, or fewer nodes.")
            }
            _ => "",
        };
        let sentences = [&*first, &second, advice];
        sentences.into_iter().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" ")
    }
}

fn is_yes(answer: Answer) -> bool {
    matches!(answer, Answer::Yes(_) | Answer::AlreadyTrue)
}

/// Explains what the search takes a question to mean, where the sentence leaves that open.
fn meaning(question: &Question, topics: &Topics, bounds: Bounds) -> String {
    if let (Subject::WhichValues, Some(name)) = (&question.subject, &topics.new_value) {
        return tr!("The value {name} stands for any value that has not been proposed yet.", name);
    }
    let is_led = topics.leaders.iter().any(|it| !question.down.contains(it));
    let meaning = match (&question.subject, &question.predicate) {
        (_, Predicate::WinNext | Predicate::VoteFor(_))
            if is_led && bounds.heartbeats == 0 && topics.protocol.vote().is_some() =>
        {
            tr!(
                "This assumes that the current leader sends no further entries before that election."
            )
        }
        (_, Predicate::SafeToApply) => tr!(
            "An entry is safe to apply only if every future leader has it, so the search tries to elect a leader without it."
        ),
        (Subject::Entry(_) | Subject::WhichEntries, Predicate::Lost) => {
            tr!("An entry is lost if a leader does not have it, because that leader overwrites it.")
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
