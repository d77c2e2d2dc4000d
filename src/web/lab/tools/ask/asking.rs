//! The commands of the panel: changing the question, starting and stopping its search, and keeping it in the address.

use super::draft::{Draft, sentence};
use super::plan::Plan;
use super::question::{Predicate, Question, Subject};
use super::search::{Search, Start};
use super::showing::Shown;
use super::topics::{Family, Topics};
use crate::web::action::Commands;
use crate::web::action::commands::commands;
use crate::web::lab::state::LabState;
use quorarium_core::assist::values::Values;
use quorarium_core::find::reach::bounds::assumptions;
use quorarium_core::find::reach::{Bounds, Ending, Query, Report};
use quorarium_core::language::tr;
use quorarium_core::link;
use quorarium_core::session::bookmark::{Bookmark, BranchPoint};
use std::rc::Rc;

commands! {
    pub(super) enum Command: "explore" {
        Open = "open",
        Close = "close",
        /// The text of the field for words has changed.
        Words(text: String) = "words",
        /// The text of the condition has changed.
        Type(text: String) = "type",
        /// Puts the question with this name into the menus.
        Choose(id: String) = "choose",
        /// Asks the question with this name.
        Ask(id: String) = "ask",
        Search = "search",
        Stop = "stop",
        /// Shows or hides the fields of the bounds.
        EditBounds = "bounds",
        SetBound(index: usize, value: u8) = "bound",
        /// Repeats the search with wider bounds.
        Deeper = "deeper",
        /// Repeats a search that has failed or stalled.
        Retry = "retry",
        /// Opens the schedule for one condition of the search.
        Show(condition: usize) = "show",
        /// Plays that schedule from its beginning.
        Replay(condition: usize) = "replay",
        /// Goes to a step of the schedule that is shown.
        Visit(step: u64) = "visit",
        /// Starts the next search at the current step, even if that is part of an answer.
        StartHere = "here",
        /// Opens the grid for the starting state.
        Given = "given",
        /// Asks the question in the parameters of an address.
        Link(parameters: String) = "link",
        /// Puts a saved question into the fields.
        Resume(record: String) = "resume",
    }
}

#[derive(Default)]
pub(super) struct Asking {
    pub draft: Draft,
    /// True from a change of the draft until it has been saved.
    pub is_unsaved: bool,
    /// The bounds that suit the draft.
    suited: Bounds,
    pub edits_bounds: bool,
    /// What questions can be about.
    pub topics: Topics,
    /// The questions that are suggested.
    pub examples: Vec<Question>,
    /// The values that completion shows.
    pub values: Rc<Values>,
    /// The fingerprint of the state that those three are about.
    fingerprint: Option<u64>,
    /// The search for the draft. It goes away as soon as the draft changes.
    pub search: Option<Search>,
    /// The number of searches so far.
    pub count: u32,
    /// The query that waits to be given to a worker.
    pub query: Option<Query>,
    pub shown: Option<Shown>,
    pub starts_here: bool,
    /// The step of an answer that a link has opened, at which the lab stays during the search.
    linked: Option<Bookmark>,
}

impl Asking {
    pub fn bounds(&self) -> Bounds {
        self.draft.bounds.unwrap_or(self.suited)
    }

    pub fn is_running(&self) -> bool {
        self.search.as_ref().is_some_and(|it| it.is_running)
    }

    /// The schedule that is shown, if it belongs to the search.
    pub fn shown_answer(&self) -> Option<&Shown> {
        let number = self.search.as_ref()?.number;
        self.shown.as_ref().filter(|it| it.search == number)
    }

    fn stop(&mut self) {
        self.search.iter_mut().for_each(|it| it.is_running = false);
    }
}

/// Runs the queued commands, and brings the menus and the address up to date.
pub(super) fn update(state: &mut LabState) {
    if std::mem::take(&mut state.explorer.is_stale) {
        let asking = &mut state.explorer.asking;
        (asking.search, asking.shown, asking.query, asking.fingerprint) = Default::default();
        let draft = &mut asking.draft;
        (draft.error, draft.doubt) = (None, None);
        draft.bounds.take_if(|_| !draft.has_own_bounds);
    }
    // A question in a link waits for the link's run.
    if state.sharing.is_opening {
        return;
    }
    for words in std::mem::take(&mut state.explorer.queue) {
        if let Some(command) = Command::read(&words) {
            state.read_topics();
            state.run_explorer_command(command);
        }
    }
    if !state.view_options.is_exploring {
        state.explorer.asking.stop();
        return state.explorer.address.clear();
    }
    // The topics read whole logs, so during playback they wait for a pause.
    if !state.playback.is_playing || state.explorer.asking.fingerprint.is_none() {
        state.read_topics();
    }
    state.explorer.address = format!("&{}", state.question_parameters());
}

impl LabState {
    fn run_explorer_command(&mut self, command: Command) {
        let asking = &mut self.explorer.asking;
        match command {
            Command::Open => {
                let options = &mut self.view_options;
                (options.is_exploring, options.story) = (true, None);
                (options.panel, options.sheet) = (None, None);
            }
            Command::Close => self.view_options.is_exploring = false,
            Command::Words(text) => self.redraft(|draft, topics| draft.type_words(&text, topics)),
            Command::Type(text) => self.redraft(|draft, _| draft.type_condition(&text)),
            Command::Choose(id) => self.choose(&id),
            Command::Ask(id) => {
                self.choose(&id);
                self.ask();
            }
            Command::Search => self.ask(),
            Command::Stop => asking.stop(),
            Command::EditBounds => asking.edits_bounds ^= true,
            Command::SetBound(index, value) => {
                let mut values = asking.bounds().values();
                values.get_mut(index).into_iter().for_each(|it| *it = value);
                (asking.draft.bounds, asking.draft.has_own_bounds) =
                    (Some(Bounds::of(values)), true);
                asking.is_unsaved = true;
            }
            Command::Deeper => {
                let Some(search) = &asking.search else { return };
                let bounds = search.bounds.deeper(search.report.ending == Some(Ending::Exhausted));
                self.search_again(bounds);
            }
            Command::Retry => {
                let Some(bounds) = asking.search.as_ref().map(|it| it.bounds) else { return };
                self.search_again(bounds);
            }
            Command::Show(condition) => _ = self.show(condition),
            Command::Replay(condition) => {
                if let Some(start) = self.show(condition) {
                    self.playback.seek(&mut self.run, start);
                    self.playback.toggle(&mut self.run);
                }
            }
            Command::Visit(step) => {
                let Some(condition) = asking.shown_answer().map(|it| it.condition) else { return };
                if self.show(condition).is_some() {
                    self.playback.seek(&mut self.run, step);
                }
            }
            Command::StartHere => (asking.starts_here, asking.search) = (true, None),
            Command::Given => self.open_grid(),
            Command::Link(parameters) => self.follow_question(link::Query::parse(&parameters)),
            Command::Resume(record) => {
                asking.draft.resume(&link::Query::parse(&record), &asking.topics);
                self.plan();
            }
        }
    }

    fn choose(&mut self, id: &str) {
        self.redraft(|draft, topics| draft.choose(Question::named(id, topics)));
    }

    /// Changes the question, which ends its search and takes its answer away.
    fn redraft(&mut self, change: impl FnOnce(&mut Draft, &Topics)) {
        let asking = &mut self.explorer.asking;
        change(&mut asking.draft, &asking.topics);
        asking.is_unsaved = true;
        (asking.search, asking.query) = (None, None);
        self.plan();
    }

    /// Reads what questions can be about, if the next search would start from another state than before.
    fn read_topics(&mut self) {
        let world = self.search_world();
        let fingerprint = Some(world.fingerprint());
        if self.explorer.asking.fingerprint == fingerprint {
            return;
        }
        let (topics, values) = (Topics::of(world), Values::of(self.run.session().facts()));
        let asking = &mut self.explorer.asking;
        let draft = &mut asking.draft;
        let is_valid = |it: &Question| Question::named(&it.id(topics.family), &topics).is_some();
        let is_blank = draft.words.is_empty() && draft.condition.is_empty();
        if asking.search.is_none() && draft.question.as_ref().map_or(is_blank, |it| !is_valid(it)) {
            draft.choose(Question::first(&topics));
        }
        (asking.examples, asking.values) = (Question::examples(&topics), Rc::new(values));
        (asking.topics, asking.fingerprint) = (topics, fingerprint);
        self.plan();
    }

    /// Works out the conditions and the bounds of the draft, and shows them.
    fn plan(&mut self) -> Plan {
        let (Asking { draft, topics, .. }, world) = (&self.explorer.asking, self.search_world());
        let plan = match &draft.question {
            Some(question) => Plan::of(question, topics, world),
            None => Plan::of_condition(&draft.condition, topics, world),
        };
        let asking = &mut self.explorer.asking;
        if asking.draft.question.as_ref().is_some_and(|it| !it.is_list()) {
            asking.draft.condition = plan.goals[0].1.clone();
        }
        asking.suited = plan.bounds;
        plan
    }

    /// Starts a search for the draft, or shows why there can be none.
    fn ask(&mut self) {
        self.pause();
        self.read_topics();
        let asking = &mut self.explorer.asking;
        (asking.search, asking.query) = (None, None);
        asking.linked = None;
        if asking.draft.settle(&asking.topics) {
            let plan = self.plan();
            self.explorer.asking.draft.error = self.start_search(plan).err();
        }
    }

    fn start_search(&mut self, Plan { goals, repairs, wider, .. }: Plan) -> Result<(), String> {
        if goals.iter().all(|(_, condition)| condition.trim().is_empty()) {
            return Err(tr!("Choose a question, or type a condition.").into());
        }
        for (_, condition) in &goals {
            self.run.session().read_goal(condition).map_err(|error| sentence(error, condition))?;
        }
        if self.earlier_start().map(|(start, _)| start).is_some_and(|start| !self.go(&start)) {
            return Ok(());
        }
        let (session, asking) = (self.run.session(), &mut self.explorer.asking);
        let (question, topics, bounds) =
            (asking.draft.question.clone(), &asking.topics, asking.bounds());
        let down = question.as_ref().map_or(&[][..], |it| &it.down);
        let (start, scenario, fingerprint) = Start::new(session, down)?;
        let (world, text) = (session.world(), &asking.draft.condition);
        let limits = bounds.sentences(world.protocol().profile().workload);
        let conditions = goals.iter().map(|(_, condition)| condition.clone()).collect();
        asking.query = Some(Query { scenario, fingerprint, conditions, bounds, repairs });
        (asking.shown, asking.count) = (None, asking.count + 1);
        asking.search = Some(Search {
            number: asking.count,
            title: question.as_ref().map_or(text.clone(), |it| it.sentence(topics)),
            id: asking.draft.id(topics),
            meaning: question.as_ref().map(|it| meaning(it, topics, bounds)).unwrap_or_default(),
            owners: topics.owners(goals.iter().filter_map(|(subject, _)| subject.entry())),
            wider: wider.filter(|_| bounds == asking.suited && !asking.draft.has_own_bounds),
            question,
            goals,
            bounds,
            scope: format!("{limits} {}", assumptions(world, bounds, repairs)),
            from: BranchPoint::of(session),
            start,
            report: Report::default(),
            lead_ups: Vec::new(),
            is_running: true,
        });
        Ok(())
    }

    /// Repeats the search from the same state, with other bounds.
    fn search_again(&mut self, bounds: Bounds) {
        let asking = &mut self.explorer.asking;
        let Some(place) = asking.search.as_ref().map(Search::place) else { return };
        (asking.draft.bounds, asking.starts_here) = (Some(bounds), true);
        if self.go(&place) {
            self.ask();
        }
    }

    /// Takes a report of the running search. A schedule is opened at once, unless the reader has moved on.
    pub(super) fn hear_report(&mut self, report: Report) {
        let Some(search) = self.explorer.asking.search.as_mut().filter(|it| it.is_running) else {
            return;
        };
        search.hear(report);
        if let Some(bounds) = search.wider.filter(|_| search.says_no()) {
            let linked = self.linked_place();
            self.search_again(bounds);
            return self.stay_at(linked);
        }
        if !search.is_running && self.explorer.asking.linked == Some(self.run.place()) {
            return self.show_current_branch();
        }
        let is_done = !search.is_running && !search.is_list();
        if is_done && search.place() == self.run.place() && !self.playback.is_playing {
            // With a new entry in the browser's history, Back would ask the question again and return here.
            self.sharing.address.stay_in_entry();
            self.show(0);
        }
    }

    /// The step that a link has opened, unless the reader has left it.
    fn linked_place(&self) -> Option<Bookmark> {
        self.explorer.asking.linked.clone().filter(|it| *it == self.run.place())
    }

    /// Returns to a link's step after its search has been started from an earlier one.
    fn stay_at(&mut self, linked: Option<Bookmark>) {
        self.explorer.asking.linked = linked.filter(|place| self.go(place));
    }

    /// The address parameters that ask the question again. They include it only where it would be about the same state.
    fn question_parameters(&self) -> link::Query {
        let (asking, mut query) = (&self.explorer.asking, link::Query::default());
        let is_answered = (self.is_on_answer() && asking.shown_answer().is_some())
            || self.linked_place().is_some();
        let search =
            asking.search.as_ref().filter(|it| is_answered || it.place() == self.run.place());
        query.push("ask", search.map_or("", |it| &it.id));
        if let Some(search) = search {
            query.push("bounds", &search.bounds.print());
            if is_answered {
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
        // Without `start`, the link's step is where the search starts, and not a step of its answer.
        let start = query.parsed::<u64>("start");
        let linked = start.and(query.get("k")).map(|_| self.run.place());
        if let Some(step) = start {
            let fork =
                self.run.session().fork().map(|(start, _)| start).filter(|it| it.step == step);
            self.sharing.address.stay_in_entry();
            self.go(&fork.unwrap_or(Bookmark { step, ..self.run.place() }));
        }
        self.read_topics();
        self.redraft(|draft, topics| match Question::named(&text, topics) {
            // After a reload, the reader's own words stay.
            _ if draft.id(topics) == text => {}
            Some(question) => draft.choose(Some(question)),
            None => draft.type_condition(&text),
        });
        let draft = &mut self.explorer.asking.draft;
        (draft.bounds, draft.has_own_bounds) = (query.take_value("bounds", Bounds::parse), false);
        self.ask();
        self.stay_at(linked);
    }
}

/// Explains what the search takes a question to mean, where the sentence leaves that open.
fn meaning(question: &Question, topics: &Topics, bounds: Bounds) -> String {
    if let (Subject::WhichValues, Some(name)) = (&question.subject, &topics.new_value) {
        return tr!("The value {name} stands for any value that has not been proposed yet.", name);
    }
    let is_led = topics.leaders.iter().any(|it| !question.down.contains(it));
    let meaning = match (&question.subject, &question.predicate) {
        (_, Predicate::WinNext | Predicate::VoteFor(_))
            if is_led && bounds.heartbeats == 0 && topics.family == Family::Raft =>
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
