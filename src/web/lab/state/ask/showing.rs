//! Opens the run of a Yes or of a failed attempt as a branch, and points the picture at what decides an answer.

use crate::web::lab::state::LabState;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::picture::spec::PictureSpec;
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::scenario::subject::{CountChoice, Counted};
use quorarium_core::session::Session;
use quorarium_core::session::past::bookmark::{Bookmark, BranchPoint};
use quorarium_core::tools::can_this_happen::question::{Predicate, QuestionSubject};
use quorarium_core::tools::can_this_happen::roll_call;
use quorarium_core::tools::can_this_happen::search::{Search, Verdict};
use quorarium_core::tools::can_this_happen::topics::Topics;
use quorarium_core::tools::find_bug::reach::Schedule;
use quorarium_engine::protocol::headline::CountKind;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use std::rc::Rc;

/// The maximum number of characters of a condition in the name of a branch.
const NAME_LETTERS: usize = 24;

/// Beside the panel, a picture has room for the commands of this many entries.
const COMMANDS_MAX: usize = 2;

/// A schedule that has been opened as a branch.
pub struct Shown {
    /// The number of its search.
    pub search: u32,
    pub condition: usize,
    /// The branch and its last step.
    pub end: Bookmark,
    /// Each step with its sentence and its reason.
    pub steps: Vec<(u64, String, String)>,
    emphasis: PictureSpec,
}

impl LabState {
    /// True if the lab is on the branch of an answer, and the reader has added nothing to it.
    pub(super) fn is_on_answer(&self) -> bool {
        let is_here = |it: &Shown| {
            (&*it.end.branch, it.end.step) == (self.run.shown.branch(), self.run.shown.last_step)
        };
        self.ask.shown.as_ref().is_some_and(is_here)
    }

    /// Where the next search starts, if that is not the current step. While an answer is shown, the next question is about
    /// the same state as the last one.
    pub(super) fn earlier_start(&self) -> Option<(Bookmark, &World)> {
        let goes_back = self.is_on_answer() && !self.ask.starts_here;
        self.run.session().fork().filter(|_| goes_back)
    }

    /// The state from which the next search starts.
    pub(crate) fn search_world(&self) -> &World {
        self.earlier_start().map_or(self.run.session().world(), |(_, world)| world)
    }

    /// What the picture emphasizes while it shows an answer.
    pub(crate) fn answer_emphasis(&self) -> PictureSpec {
        let shown = self.ask.shown.as_ref();
        let shown = shown.filter(|_| self.view_options.is_exploring && self.is_on_answer());
        let at_start = || self.answer_here().map(|it| emphasis(it, None, &self.ask.topics));
        shown.map(|it| it.emphasis.clone()).or_else(at_start).unwrap_or_default()
    }

    /// The finished search on the screen, if it is about the state that the picture shows.
    fn answer_here(&self) -> Option<&Search> {
        let search = self.ask.search.as_ref().filter(|_| self.view_options.shows_ask())?;
        (!search.is_running && search.place() == self.run.place()).then_some(search)
    }

    /// Gives the picture the answer's roll call. An equal one is kept, because a new one is redrawn.
    pub(super) fn mark_votes(&mut self) {
        let call = self.answer_here().and_then(|it| roll_call::of(it, self.run.session().world()));
        if self.ask.roll_call.as_deref() != call.as_ref() {
            self.ask.roll_call = call.map(Rc::new);
        }
    }

    /// Goes to a position. Returns false if it no longer exists.
    pub(super) fn go(&mut self, place: &Bookmark) -> bool {
        let outcome = self.run.session_mut().perform(&place.statement());
        self.show_session();
        outcome.map_err(|error| self.refusal = error.message).is_ok()
    }

    fn show_session(&mut self) {
        self.run.forget_after(0);
        self.playback.stop_at(&mut self.run);
    }

    /// Lists the steps of the schedule that the current branch holds, and stays at the current step.
    pub(super) fn show_current_branch(&mut self) {
        let here = self.run.place();
        let last = self.run.shown.last_step;
        let end = self.run.session_mut().at_step(last, Session::fingerprint);

        let condition = self.ask.search.as_ref().and_then(|search| {
            let ends_here =
                |goal: &usize| search.run(*goal).is_some_and(|it| it.fingerprint == end);
            (0..search.goals.len()).find(ends_here)
        });
        if condition.and_then(|it| self.show(it)).is_some() {
            self.go(&here);
        }
    }

    /// Goes to the end of the schedule for a condition, and returns the step at which it starts.
    pub(super) fn show(&mut self, condition: usize) -> Option<u64> {
        let ask = &self.ask;
        let search = ask.search.as_ref()?;
        let schedule = search.run(condition)?;
        let number = ask.count;
        let start = search.from.at.step;
        let (subject, name) = (search.goals[condition].0.clone(), branch_name(search, condition));
        let opened = open_schedule(self.run.session_mut(), &search.from, schedule, &name);
        self.show_session();
        opened.map_err(|error| self.refusal = error.message).ok()?;
        let topics = Topics::of(self.run.session().fork()?.1);
        // The picture shows only a few entries of each log, and it keeps the selected one among them.
        self.view_options.selected = cell(&subject, &topics);
        let end = self.run.place();
        let steps = self.run.session().tell(start + 1, end.step).into_iter().map(|line| {
            let (says, why, _) = line.brief();
            // The reason for a timeout would be that the reader triggered it.
            let why = if line.event.kind == EventKind::Timer { "" } else { why };
            (line.event.step, says.to_string(), why.to_string())
        });
        let steps = steps.collect();
        let emphasis = emphasis(self.ask.search.as_ref()?, Some(condition), &topics);

        let ask = &mut self.ask;
        ask.shown = Some(Shown { search: number, condition, end, steps, emphasis });
        ask.starts_here = false;
        Some(start)
    }
}

fn branch_name(search: &Search, condition: usize) -> String {
    match (&search.goals[condition], search.question.as_ref().map(|it| &it.predicate)) {
        _ if search.verdict(condition) != Verdict::Yes => "failed attempt".into(),
        (_, Some(Predicate::Declared(_) | Predicate::AcceptTwo)) => {
            search.id.replace(['-', ':'], " ")
        }
        ((QuestionSubject::Entry(entry), _), Some(Predicate::Lost | Predicate::SafeToApply)) => {
            format!("entry {} is lost", entry.index)
        }
        ((_, text), _) => {
            let letters = text.trim().chars().filter(|it| !it.is_control()).take(NAME_LETTERS);
            letters.collect::<String>().trim_end().to_string()
        }
    }
}

fn cell(subject: &QuestionSubject, topics: &Topics) -> Option<Target> {
    let entry = subject.entry()?;
    Some(Target::Cell(topics.owner(entry)?, entry.index))
}

/// The index that decides a goal: that of its entry, or the last one in its candidate's log.
fn deciding_index(subject: &QuestionSubject, topics: &Topics) -> Option<u64> {
    let node = topics.nodes.iter().position(|it| Some(it.as_str()) == subject.node());
    Some(subject.entry().or_else(|| topics.logs[node?].last())?.index)
}

/// Keeps the deciding entries in view. The last terms and the lengths of the logs decide who gets a
/// vote, so the picture of such an election counts votes, and shows logs without their commands.
/// `shown` is the goal whose run is open, if one is.
fn emphasis(search: &Search, shown: Option<usize>, topics: &Topics) -> PictureSpec {
    use Predicate::{EverLead, Lost, SafeToApply, VoteFor, WinNext};

    let predicate = search.question.as_ref().map(|it| &it.predicate);
    let counts_votes = topics.protocol.vote().is_some()
        && matches!(predicate, Some(WinNext | EverLead | VoteFor(_) | Lost | SafeToApply));
    let goal = search.goals.get(shown.unwrap_or_default());
    let index = goal.and_then(|(subject, _)| deciding_index(subject, topics));
    if !counts_votes && index.is_none() {
        return PictureSpec::default();
    }

    let counted = if counts_votes && shown.is_some() {
        Counted::Kind(CountKind::Votes)
    } else {
        Counted::Auto
    };
    let has_long_log = topics.logs.iter().any(|log| log.len() > COMMANDS_MAX);
    PictureSpec {
        count: CountChoice { counted, node: None },
        index: index.filter(|index| *index > 0),
        hides_commands: has_long_log && !topics.protocol.has_slots(),
        favors_logs: true,
        ..PictureSpec::default()
    }
}

/// Goes to the end of the branch that holds a schedule, and creates that branch unless it exists.
fn open_schedule(
    session: &mut Session,
    from: &BranchPoint,
    schedule: &Schedule,
    name: &str,
) -> Result<(), Diagnostic> {
    let (start, step) = (from.at.step, from.at.step + schedule.steps);
    for branch in session.branches() {
        if branch.last_step == step && branch.parent.is_some_and(|(_, fork)| fork == start) {
            session.perform(&Bookmark { branch: branch.name, step }.statement())?;
            if session.fingerprint() == schedule.fingerprint {
                return Ok(());
            }
        }
    }
    let name = session.branch_from(from, name)?;
    for line in &schedule.lines {
        // The schedule may violate one of the scenario's `always` and `never` lines.
        session.perform_regardless(&parse_statement(line)?);
    }
    if session.fingerprint() == schedule.fingerprint {
        return Ok(());
    }
    session.delete_branch(&name)?;
    Err(Diagnostic::impossible(tr!("The run has changed since the search. Search again.")))
}
