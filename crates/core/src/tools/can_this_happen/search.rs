//! One search for a question: what it asks of the model checker, and the verdict on each condition.

mod sentences;
mod start;

pub use sentences::Row;

use super::attempt::Attempt;
use super::draft::Draft;
use super::plan::Plan;
use super::proof::{self, Proof};
use super::question::{Predicate, Question, QuestionSubject};
use super::related::{self, Related};
use super::topics::Topics;
use crate::link;
use crate::session::Session;
use crate::session::lint::dormant_rules::DormantRule;
use crate::session::past::bookmark::{Bookmark, BranchPoint};
use crate::tools::find_bug::Case;
use crate::tools::find_bug::inquiry::{EFFORT_MAX, Task};
use crate::tools::find_bug::reach::bounds::Stated;
use crate::tools::find_bug::reach::{Answer, Bounds, Ending, Query, Report, Schedule};
use quorarium_engine::translation::tr;
use start::Start;

pub struct Search {
    /// The question, unless a condition was typed.
    pub question: Option<Question>,
    /// The question as a sentence, or else the condition.
    pub title: String,
    /// The question's name in an address, or else the condition.
    pub id: String,
    /// Each condition, after the node, entry or value that it is about.
    pub goals: Vec<(QuestionSubject, String)>,
    /// For entries from several logs, the node that has each of them.
    owners: Vec<String>,
    /// The nodes that lead at the start.
    leaders: Vec<String>,
    /// For each condition that is impossible, the reason.
    pub proofs: Vec<Option<Proof>>,
    /// The search for the other conditions.
    pub task: Task,
    /// What the question means in this state, if the sentence alone could mislead.
    pub meaning: String,
    /// Where it starts.
    pub from: BranchPoint,
    start: Start,
    pub report: Report,
    /// For each condition that has a schedule, what happens in it.
    pub lead_ups: Vec<Option<String>>,
    /// For each other condition, the nearest failed attempt. A row of a list has only one.
    pub attempts: Vec<Option<Attempt>>,
    /// For a typed condition without a verdict, the listed questions about the same variables.
    pub related: Vec<Related>,
    pub is_running: bool,
}

/// The answer for one condition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    AlreadyTrue,
    Yes,
    /// A rule or a theorem rules it out. No search earns this verdict.
    Impossible,
    /// No run within the bounds makes it true.
    NotFound,
    /// The search hit a limit, or it was stopped.
    Unfinished,
    Failed,
    /// The search is still running.
    Open,
}

impl Verdict {
    pub fn is_yes(self) -> bool {
        matches!(self, Verdict::Yes | Verdict::AlreadyTrue)
    }

    /// True if the search has ended with neither a run nor a proof.
    pub(crate) fn is_inconclusive(self) -> bool {
        matches!(self, Verdict::NotFound | Verdict::Unfinished)
    }
}

impl Search {
    /// Prepares the search for a draft, from the current step of a session. If every condition is
    /// impossible, the search has already ended.
    pub fn new(
        session: &Session,
        topics: &Topics,
        draft: &Draft,
        plan: Plan,
    ) -> Result<Search, String> {
        let Plan { goals, bounds, repairs } = plan;
        let question = draft.question.as_ref();
        let down = question.iter().flat_map(|it| &it.down);
        let down = down.filter_map(|name| session.world().cluster().node(name)).collect();
        let (start, prepared) = Start::new(session, down, repairs)?;
        let prepared = prepared.as_ref().unwrap_or(session);

        let read = |(_, text): &(QuestionSubject, String)| {
            prepared.read_goal(text).map_err(|error| error.message)
        };
        let conditions = goals.iter().map(read).collect::<Result<Vec<_>, _>>()?;
        let proofs = proof::of(
            prepared,
            &conditions,
            start::down_in_proofs(question, down, session.world()),
        );

        let open = goals.iter().zip(&proofs).filter(|(_, proof)| proof.is_none());
        let bounds = draft.bounds(bounds);
        let task = Task {
            query: Query {
                scenario: prepared.to_scenario(),
                fingerprint: prepared.fingerprint(),
                conditions: open
                    .map(|((_, text), _)| start::with_premise(text, question))
                    .collect(),
                bounds,
            },
            stated: draft.stated,
            down: question.map(|it| it.down.clone()).unwrap_or_default(),
            effort: draft.deeper.map_or(0, |(_, effort)| effort),
            sends_named: question.is_none(),
        };

        let mut search = Search {
            question: question.cloned(),
            title: question.map_or(draft.condition.clone(), |it| it.sentence(topics)),
            id: draft.id(topics),
            owners: topics.owners(goals.iter().filter_map(|(subject, _)| subject.entry())),
            leaders: topics.leaders.clone(),
            lead_ups: vec![None; goals.len()],
            attempts: vec![None; goals.len()],
            goals,
            proofs,
            task,
            meaning: question
                .map(|it| sentences::meaning(it, topics, draft.stated))
                .unwrap_or_default(),
            from: BranchPoint::of(session),
            start,
            report: Report::default(),
            related: Vec::new(),
            is_running: true,
        };
        let ending = search.task.query.conditions.is_empty().then_some(Ending::Found);
        search.hear(Report { bounds, ending, ..Report::default() });
        Ok(search)
    }

    pub fn place(&self) -> Bookmark {
        Bookmark { branch: self.from.branch.clone(), step: self.from.at.step }
    }

    pub fn is_list(&self) -> bool {
        self.question.as_ref().is_some_and(Question::is_list)
    }

    /// Takes a report on the task, and sums up its new schedules.
    pub fn hear(&mut self, mut report: Report) {
        let schedules = self.for_each_goal(report.schedules).into_iter();
        report.schedules = schedules.map(|it| Some(self.start.before(it?))).collect();
        report.nearest = self.for_each_goal(report.nearest);

        let mut copy = None;
        for (goal, schedule) in report.schedules.iter().enumerate() {
            if let Some(new) =
                schedule.as_ref().filter(|_| self.report.schedules.get(goal) != Some(schedule))
            {
                self.lead_ups[goal] = self.start.lead_up(&mut copy, new);
            }
        }

        self.is_running = report.ending.is_none();
        self.report = report;
        if !self.is_running {
            self.find_attempts();
        }
    }

    /// Spreads the results for the task's conditions over all goals, including the impossible ones.
    fn for_each_goal<T>(&self, results: Vec<Option<T>>) -> Vec<Option<T>> {
        let mut results = results.into_iter();
        let result = |proof: &Option<Proof>| if proof.is_some() { None } else { results.next()? };
        self.proofs.iter().map(result).collect()
    }

    fn find_attempts(&mut self) {
        let mut failed = self.rows();
        failed.retain(|row| !self.verdict(row.condition).is_yes());
        let opened = failed.first().and_then(|_| self.task.query.open().ok());
        let Some((session, _)) = opened else { return };

        for Row { condition, .. } in failed {
            let attempt = self.attempt(&session, condition);
            self.attempts[condition] =
                attempt.map(|it| Attempt { schedule: self.start.before(it.schedule), ..it });
        }
        if self.question.is_none() && self.has_verdict(Verdict::is_inconclusive) {
            self.related = related::of(&self.id, &session);
        }
    }

    fn attempt(&self, session: &Session, goal: usize) -> Option<Attempt> {
        if let Some(proof) = &self.proofs[goal] {
            return proof.attempt(session);
        }

        let predicate = self.question.as_ref().map(|it| &it.predicate);
        if let (QuestionSubject::Node(name), Some(Predicate::WinNext | Predicate::EverLead)) =
            (&self.goals[goal].0, predicate)
        {
            return Attempt::of_candidate(session, session.world().cluster().node(name)?);
        }

        let (schedule, values) = self.report.nearest[goal].clone()?;
        let says = tr!("The nearest attempt gets this far: {values}.", values);
        Some(Attempt { label: tr!("Watch the nearest attempt").into(), says, schedule })
    }

    pub fn verdict(&self, goal: usize) -> Verdict {
        match self.report.answer(goal) {
            _ if self.proofs[goal].is_some() => Verdict::Impossible,
            Answer::AlreadyTrue => Verdict::AlreadyTrue,
            Answer::Yes(_) => Verdict::Yes,
            Answer::No => Verdict::NotFound,
            Answer::Open if self.is_running => Verdict::Open,
            Answer::NotFound | Answer::Open => Verdict::Unfinished,
            Answer::Failed(_) => Verdict::Failed,
        }
    }

    /// The indexes of the conditions that have some kind of verdict.
    fn with_verdict(&self, is_wanted: impl Fn(Verdict) -> bool) -> Vec<usize> {
        (0..self.goals.len()).filter(|it| is_wanted(self.verdict(*it))).collect()
    }

    /// True if any condition has some kind of verdict.
    pub fn has_verdict(&self, is_wanted: impl Fn(Verdict) -> bool) -> bool {
        !self.with_verdict(is_wanted).is_empty()
    }

    /// If there is no verdict, the rules that are off but that this search could not use.
    pub fn dormant_rules(&self) -> Vec<DormantRule> {
        match self.has_verdict(Verdict::is_inconclusive) {
            true => DormantRule::all(&self.start.asked_in),
            false => Vec::new(),
        }
    }

    /// If there is no verdict, the rules that are off and for which Find a bug has a counterexample.
    pub fn known_bugs(&self) -> Vec<Case> {
        let world = &self.start.asked_in;
        if world.rules_off().is_empty() || !self.has_verdict(Verdict::is_inconclusive) {
            return Vec::new();
        }

        let mut cases = Case::all(world.protocol());
        cases.retain(|case| world.rules_off().contains(&case.rule));
        cases
    }

    /// The run of a Yes, or else of the nearest failed attempt.
    pub fn run(&self, goal: usize) -> Option<&Schedule> {
        match self.report.answer(goal) {
            Answer::Yes(schedule) => Some(schedule),
            _ => Some(&self.attempts.get(goal)?.as_ref()?.schedule),
        }
    }

    /// The widest bounds that the search has covered, or else those that it began with.
    pub fn bounds(&self) -> Bounds {
        self.report.bounds
    }

    /// Adds the bounds to the parameters of an address, unless they were left to the search.
    pub fn write_bounds(&self, parameters: &mut link::Query) {
        let Task { query, stated, effort, .. } = &self.task;
        if *effort > 0 || *stated != Stated::default() {
            parameters.push("bounds", &query.bounds.print());
        }
        if *effort > 0 {
            parameters.push("deeper", &effort.to_string());
        }
    }

    /// True if wider bounds or more random runs could change the answer.
    pub fn can_go_deeper(&self) -> bool {
        let has_more_runs = self.report.ending.is_some() && self.task.effort < EFFORT_MAX;
        self.has_verdict(|it| {
            it == Verdict::NotFound || (it == Verdict::Unfinished && has_more_runs)
        })
    }

    /// The question to try after one about the next election.
    pub fn follow_up(&self) -> Option<Question> {
        let question = self.question.clone()?;
        if self.is_running
            || question.predicate != Predicate::WinNext
            || question.subject == QuestionSubject::AnyNode
        {
            return None;
        }
        if self.has_verdict(|it| !it.is_yes()) {
            return Some(Question { predicate: Predicate::EverLead, ..question });
        }

        // A running leader can repair any log first, which an exam usually rules out.
        let is_about_leader =
            matches!(&question.subject, QuestionSubject::Node(it) if self.leaders.contains(it));
        let has_other_leader =
            !self.leaders.is_empty() && !is_about_leader && question.down.is_empty();
        has_other_leader.then(|| Question { down: self.leaders.clone(), ..question })
    }
}
