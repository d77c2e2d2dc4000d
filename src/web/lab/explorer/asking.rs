//! The commands of the panel: starting and stopping searches, and opening their schedules as branches.

use super::common::{self, Common, SAFE_TO_APPLY};
use super::search::Search;
use crate::find::reach::bounds::assumptions;
use crate::find::reach::{Answer, Bounds, Ending, Query, Report, Schedule};
use crate::language::tr;
use crate::link;
use crate::protocol::headline::capitalised;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::parse::parse_statement;
use crate::session::Session;
use crate::session::bookmark::{Bookmark, BranchPoint};
use crate::sim::event::EventKind;
use crate::sim::world::World;
use crate::web::action::Commands;
use crate::web::action::commands::commands;
use crate::web::lab::sharing::Origin;
use crate::web::lab::state::{LabState, open_session};
use crate::web::lab::story::StoryTab;

commands! {
    /// Searches are given by their number.
    pub(super) enum Command: "explore" {
        Open = "open",
        Close = "close",
        /// The text of the field has changed.
        Type(text: String) = "type",
        Search = "search",
        Stop = "stop",
        /// Asks a common question.
        Pick(question: usize, choice: usize) = "pick",
        /// Shows or hides the fields of the bounds.
        EditBounds = "bounds",
        SetBound(index: usize, value: u8) = "bound",
        /// Repeats a search with wider bounds.
        Deeper(search: u32) = "deeper",
        /// Opens the schedule for one condition of a search.
        Show(search: u32, condition: usize) = "show",
        /// Plays that schedule from its beginning.
        Replay(search: u32, condition: usize) = "replay",
        /// Goes to a step of the schedule that is shown.
        Visit(step: u64) = "visit",
        /// Starts the next search at the current step, even if that is part of an answer.
        StartHere = "here",
        /// Opens the editor with `given` lines.
        Given = "given",
        /// Asks the question in the parameters of an address.
        Link(parameters: String) = "link",
    }
}

/// The maximum number of characters of a condition in the name of a branch.
const NAME_LETTERS: usize = 24;

#[derive(Default)]
pub(super) struct Asking {
    /// The text of the field.
    pub text: String,
    /// What is wrong with that text.
    pub error: Option<String>,
    /// The bounds, unless they are the usual ones.
    bounds: Option<Bounds>,
    /// True if the reader has set the bounds, so that a common question does not replace them.
    has_own_bounds: bool,
    pub edits_bounds: bool,
    /// The common questions, and the fingerprint of the state that they are about.
    pub common: (Vec<Common>, u64),
    /// The latest search, and the one before it.
    pub searches: Vec<Search>,
    /// The number of searches so far.
    pub count: u32,
    /// The query that waits to be given to a worker.
    pub query: Option<Query>,
    pub shown: Option<Shown>,
    starts_here: bool,
}

/// A schedule that has been opened as a branch.
pub(super) struct Shown {
    pub search: u32,
    pub condition: usize,
    /// The branch and its last step.
    pub end: Bookmark,
    /// Each step with its sentence and its reason.
    pub steps: Vec<(u64, String, String)>,
}

/// Runs the queued commands, and brings the common questions and the address up to date.
pub(super) fn update(state: &mut LabState) {
    if std::mem::take(&mut state.explorer.is_stale) {
        let asking = &mut state.explorer.asking;
        (asking.searches, asking.shown, asking.query, asking.error) = Default::default();
        asking.bounds.take_if(|_| !asking.has_own_bounds);
    }
    // A question in a link waits for the link's run.
    if state.sharing.is_opening {
        return;
    }
    for words in std::mem::take(&mut state.explorer.queue) {
        if let Some(command) = Command::read(&words) {
            state.run_explorer_command(command);
        }
    }
    if !state.view_options.is_exploring {
        state.explorer.asking.searches.iter_mut().for_each(|it| it.is_running = false);
        return state.explorer.address.clear();
    }
    // The questions read whole logs, so during playback they wait for a pause.
    if !state.playback.is_playing || state.explorer.asking.common.0.is_empty() {
        let (world, known) = (state.search_world(), &state.explorer.asking.common);
        if known.0.is_empty() || known.1 != world.fingerprint() {
            state.explorer.asking.common = (common::questions(world), world.fingerprint());
        }
    }
    state.explorer.address = format!("&{}", state.question_parameters());
}

impl LabState {
    fn run_explorer_command(&mut self, command: Command) {
        let bounds = self.search_bounds();
        let asking = &mut self.explorer.asking;
        match command {
            Command::Open => {
                let options = &mut self.view_options;
                (options.is_exploring, options.story) = (true, None);
                (options.panel, options.sheet) = (None, None);
            }
            Command::Close => self.view_options.is_exploring = false,
            Command::Type(text) => (asking.text, asking.error) = (text, None),
            Command::Search => {
                let text = asking.text.clone();
                self.ask(&text, bounds);
            }
            Command::Stop => asking.searches.iter_mut().for_each(|it| it.is_running = false),
            Command::Pick(question, choice) => {
                let Some(question) = asking.common.0.get(question) else { return };
                let Some((_, text)) = question.choices.get(choice).cloned() else { return };
                let bounds = if asking.has_own_bounds { bounds } else { question.bounds };
                self.ask(&text, bounds);
            }
            Command::EditBounds => asking.edits_bounds ^= true,
            Command::SetBound(index, value) => {
                let mut values = bounds.values();
                values.get_mut(index).into_iter().for_each(|it| *it = value);
                (asking.bounds, asking.has_own_bounds) = (Some(Bounds::of(values)), true);
            }
            Command::Deeper(number) => {
                let Some(search) = asking.search(number) else { return };
                let bounds = search.bounds.deeper(search.report.ending == Some(Ending::Exhausted));
                let (text, start) = (search.text.clone(), search.start());
                asking.starts_here = true;
                if self.go(&start) {
                    self.ask(&text, bounds);
                }
            }
            Command::Show(search, condition) => _ = self.show(search, condition),
            Command::Replay(search, condition) => {
                if let Some(start) = self.show(search, condition) {
                    self.playback.seek(&mut self.run, start);
                    self.playback.toggle(&mut self.run);
                }
            }
            Command::Visit(step) => {
                let Some(Shown { search, condition, .. }) = asking.shown else { return };
                if self.show(search, condition).is_some() {
                    self.playback.seek(&mut self.run, step);
                }
            }
            Command::StartHere => asking.starts_here = true,
            Command::Given => self.edit_given(),
            Command::Link(parameters) => self.follow_question(link::Query::parse(&parameters)),
        }
    }

    /// True if the lab is on the branch of an answer, and the reader has added nothing to it.
    fn is_on_answer(&self) -> bool {
        let is_here = |it: &Shown| {
            (&*it.end.branch, it.end.step) == (self.run.shown.branch(), self.run.shown.last_step)
        };
        self.explorer.asking.shown.as_ref().is_some_and(is_here)
    }

    /// Where the next search starts, if that is not the current step. While an answer is shown, the next question is about
    /// the same state as the last one.
    pub(super) fn earlier_start(&self) -> Option<(Bookmark, &World)> {
        let goes_back = self.is_on_answer() && !self.explorer.asking.starts_here;
        self.run.session().fork().filter(|_| goes_back)
    }

    /// The state from which the next search starts.
    pub(super) fn search_world(&self) -> &World {
        self.earlier_start().map_or(self.run.session().world(), |(_, world)| world)
    }

    pub(super) fn search_bounds(&self) -> Bounds {
        self.explorer.asking.bounds.unwrap_or_else(|| Bounds::usual(self.search_world()))
    }

    /// Goes to a position. Returns false if it no longer exists.
    fn go(&mut self, place: &Bookmark) -> bool {
        let outcome = self.run.session_mut().perform(&place.statement());
        self.show_session();
        outcome.map_err(|error| self.refusal = error.message).is_ok()
    }

    fn show_session(&mut self) {
        self.run.forget_after(0);
        self.playback.stop_at(&mut self.run);
    }

    /// Starts a search, or shows why the text cannot be searched for.
    fn ask(&mut self, text: &str, bounds: Bounds) {
        self.pause();
        let safety =
            (text == SAFE_TO_APPLY).then(|| common::safety_conditions(self.search_world()));
        let (entries, conditions): (Vec<u64>, Vec<String>) =
            match safety.filter(|it| !it.is_empty()) {
                Some(safety) => safety.into_iter().unzip(),
                None => (Vec::new(), vec![text.to_string()]),
            };
        let asking = &mut self.explorer.asking;
        if entries.is_empty() {
            asking.text = text.to_string();
        }
        asking.error = match text.trim() {
            "" => Some(tr!("Type a condition, or pick a common question.").to_string()),
            _ => conditions
                .iter()
                .find_map(|it| Some(sentence(self.run.session().read_goal(it).err()?, it))),
        };
        let start = self.earlier_start().map(|(start, _)| start);
        if self.explorer.asking.error.is_some() || start.is_some_and(|start| !self.go(&start)) {
            return;
        }
        let (session, asking) = (self.run.session(), &mut self.explorer.asking);
        let (world, from) = (session.world(), BranchPoint::of(session));
        let (scenario, fingerprint) = (session.to_scenario(), session.fingerprint());
        // An entry that only a partition or a pause protects is not safe, because both can end.
        let repairs = !entries.is_empty();
        asking.query =
            Some(Query { scenario, fingerprint, conditions: conditions.clone(), bounds, repairs });
        (asking.bounds, asking.shown, asking.count) = (Some(bounds), None, asking.count + 1);
        let scope = format!(
            "{} {}",
            bounds.sentences(world.protocol().profile().workload),
            assumptions(world, bounds, repairs)
        );
        // Only a finished search for something else is worth keeping as the previous one.
        asking
            .searches
            .retain(|it| (&*it.text, it.bounds) != (text, bounds) && it.report.ending.is_some());
        asking.searches.truncate(1);
        let (number, text, report) = (asking.count, text.to_string(), Report::default());
        let search = Search {
            number,
            text,
            conditions,
            entries,
            bounds,
            scope,
            from,
            report,
            is_running: true,
        };
        asking.searches.insert(0, search);
    }

    /// Takes a report of the running search. A schedule is opened at once, unless the reader has moved on.
    pub(super) fn hear_report(&mut self, report: Report) {
        let searches = &mut self.explorer.asking.searches;
        let Some(search) = searches.first_mut().filter(|it| it.is_running) else { return };
        (search.is_running, search.report) = (report.ending.is_none(), report);
        let (number, is_done) = (search.number, !search.is_running && search.entries.is_empty());
        if is_done && search.start() == self.run.place() && !self.playback.is_playing {
            // With a new entry in the browser's history, Back would ask the question again and return here.
            self.sharing.address.stay_in_entry();
            self.show(number, 0);
        }
    }

    /// Goes to the end of a schedule, and returns the step at which it starts.
    fn show(&mut self, number: u32, condition: usize) -> Option<u64> {
        let search = self.explorer.asking.search(number)?;
        let Answer::Yes(schedule) = search.report.answer(condition) else { return None };
        let name = match search.entries.get(condition) {
            Some(index) => format!("entry {index} is lost"),
            None => search
                .text
                .trim()
                .chars()
                .filter(|it| !it.is_control())
                .take(NAME_LETTERS)
                .collect(),
        };
        let text = search.conditions[condition].clone();
        let (start, session) = (search.from.at.step, self.run.session_mut());
        let opened = open_schedule(session, &search.from, schedule, name.trim_end());
        self.show_session();
        opened.map_err(|error| self.refusal = error.message).ok()?;
        // The picture shows only a few entries of each log, and it keeps the selected one among them.
        let entry = self.run.session().fork().and_then(|(_, world)| common::entry_of(world, &text));
        self.view_options.selected = entry;
        let end = self.run.place();
        let steps = self.run.session().tell(start + 1, end.step).into_iter().map(|line| {
            let (says, why, _) = line.brief();
            // The reason for a timeout would be that the reader triggered it.
            let why = if line.event.kind == EventKind::Timer { "" } else { why };
            (line.event.step, says.to_string(), why.to_string())
        });
        let asking = &mut self.explorer.asking;
        asking.shown = Some(Shown { search: number, condition, end, steps: steps.collect() });
        asking.starts_here = false;
        asking.searches.sort_by_key(|it| it.number != number && !it.is_running);
        Some(start)
    }

    /// Opens the editor on the run's own `given` lines, or else on an example. The old run can be restored.
    fn edit_given(&mut self) {
        let session = self.run.session();
        let has_given = session.set_up().lines().any(|line| line.starts_with("given "));
        let comment = tr!("Edit the given lines. Then close this editor to ask your question.");
        let text = match common::example(session.protocol()) {
            _ if has_given => (session.branches().len() > 1 || session.last_step() > 0)
                .then(|| session.set_up().to_string()),
            example => example.map(|example| format!("# {comment}\n{example}")),
        };
        if let Some(text) = text
            && let Ok(session) = open_session(&text)
        {
            let (name, written) =
                (format!("{}.scenario", session.protocol()), session.written_as(&text));
            self.stash_and_open(session);
            self.sharing.origin = Some(Origin { name, source: None, written });
        }
        self.pause();
        self.show_story(StoryTab::Text);
    }

    /// The address parameters that ask the latest question again. They include it only where it would be about the same
    /// state.
    fn question_parameters(&self) -> link::Query {
        let (asking, mut query) = (&self.explorer.asking, link::Query::default());
        let is_answered = |it: &Search| {
            self.is_on_answer()
                && asking.shown.as_ref().is_some_and(|shown| shown.search == it.number)
        };
        let search =
            asking.searches.first().filter(|it| is_answered(it) || it.start() == self.run.place());
        query.push("ask", search.map_or("", |it| &it.text));
        if let Some(search) = search {
            query.push("bounds", &search.bounds.print());
            if is_answered(search) {
                query.push("start", &search.from.at.step.to_string());
            }
        }
        query
    }

    fn follow_question(&mut self, mut query: link::Query) {
        self.view_options.is_exploring = true;
        let text = query.take_value("ask", |it| Some(it.to_string())).unwrap_or_default();
        if text.is_empty() {
            return;
        }
        if let Some(step) = query.take_value("start", |it| it.parse::<u64>().ok()) {
            let fork =
                self.run.session().fork().map(|(start, _)| start).filter(|it| it.step == step);
            self.sharing.address.stay_in_entry();
            self.go(&fork.unwrap_or(Bookmark { step, ..self.run.place() }));
        }
        let world = self.run.session().world();
        let bounds = query.take_value("bounds", Bounds::parse).unwrap_or_else(|| {
            let is_it = |it: &Common| it.choices.iter().any(|(_, condition)| *condition == text);
            common::questions(world)
                .into_iter()
                .find(is_it)
                .map_or(Bounds::usual(world), |it| it.bounds)
        });
        self.ask(&text, bounds);
    }
}

impl Asking {
    fn search(&self, number: u32) -> Option<&Search> {
        self.searches.iter().find(|it| it.number == number)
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

/// An error as a sentence, which begins with a capital letter unless it begins by quoting the condition.
pub(super) fn sentence(error: Diagnostic, condition: &str) -> String {
    let sentence = error.on_line(0).sentence();
    let is_gap = |it: char| !it.is_alphanumeric();
    let first = sentence.split(is_gap).next();
    let is_quoted = condition.split(is_gap).any(|word| Some(word) == first);
    if is_quoted { sentence } else { capitalised(&sentence) }
}
