//! The commands of the panel: changing the question, starting and stopping its search, and keeping it in the address.

use crate::web::action::commands::commands;
use crate::web::action::{Commands, UiAction};
use crate::web::lab::state::LabState;
use quorarium_core::link;
use quorarium_core::session::lint::dormant_rules::DormantRule;
use quorarium_core::session::past::bookmark::Bookmark;
use quorarium_core::tools::can_this_happen::draft::Draft;
use quorarium_core::tools::can_this_happen::plan::Plan;
use quorarium_core::tools::can_this_happen::question::Question;
use quorarium_core::tools::can_this_happen::search::Search;
use quorarium_core::tools::can_this_happen::topics::Topics;
use quorarium_core::tools::editor_help::values::Values;
use quorarium_core::tools::find_bug::reach::{Bounds, Report};
use std::rc::Rc;

commands! {
    pub(crate) enum Command: "explore" {
        Open = "open",
        Close = "close",
        /// The text of the field for words has changed.
        Words(text: String) = "words",
        /// The text of the condition has changed.
        Type(text: String) = "type",
        /// Goes back to the list.
        List = "list",
        /// Shows or hides the rest of the list.
        More = "more",
        /// Asks the question with this name.
        Ask(id: String) = "ask",
        Search = "search",
        /// Changes the settings so that the rules that are off matter, and searches again.
        MeetNeeds = "needs",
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

/// Runs the queued commands, and brings the list and the address up to date.
pub(crate) fn update(state: &mut LabState) {
    if std::mem::take(&mut state.ask.is_stale) {
        let ask = &mut state.ask;
        ask.search = None;
        ask.shown = None;
        ask.fingerprint = None;

        let draft = &mut ask.draft;
        draft.error = None;
        draft.deeper = None;
    }
    // A question in a link waits for the link's run.
    if state.sharing.is_opening {
        return;
    }
    for words in std::mem::take(&mut state.ask.queue) {
        if let Some(command) = Command::read(&words) {
            state.read_topics();
            state.run_ask_command(command);
        }
    }
    state.mark_votes();
    if !state.view_options.is_exploring {
        state.ask.stop();
        return state.ask.address.clear();
    }
    // The topics read whole logs, so during playback they wait for a pause.
    if !state.playback.is_playing || state.ask.fingerprint.is_none() {
        state.read_topics();
    }
    state.ask.address = format!("&{}", state.question_parameters());
}

impl LabState {
    fn run_ask_command(&mut self, command: Command) {
        let ask = &mut self.ask;
        match command {
            Command::Open => {
                let options = &mut self.view_options;
                (options.is_exploring, options.story) = (true, None);
                (options.panel, options.sheet) = (None, None);
            }
            Command::Close => self.view_options.is_exploring = false,
            Command::Words(text) => self.redraft(|draft, topics| draft.type_words(&text, topics)),
            Command::Type(text) => self.redraft(|draft, _| draft.type_condition(&text)),
            Command::List => self.redraft(|draft, _| *draft = Draft::default()),
            Command::More => ask.lists_more ^= true,
            Command::Ask(id) => {
                self.redraft(|draft, topics| draft.choose(Question::named(&id, topics)));
                self.ask_draft();
            }
            Command::Search => self.ask_draft(),
            Command::MeetNeeds => self.meet_needs(),
            Command::Stop => ask.stop(),
            Command::EditBounds => ask.edits_bounds ^= true,
            Command::SetBound(index, value) => {
                let mut values = ask.bounds().values();
                values.get_mut(index).into_iter().for_each(|it| *it = value);
                ask.draft.state_bounds(Some(Bounds::of(values)));
                ask.is_unsaved = true;
            }
            Command::Deeper => {
                let Some(search) = &ask.search else { return };
                ask.draft.deepen(search);
                self.search_again();
            }
            Command::Retry => self.search_again(),
            Command::Show(condition) => _ = self.show(condition),
            Command::Replay(condition) => {
                if let Some(start) = self.show(condition) {
                    self.playback.seek(&mut self.run, start);
                    self.playback.toggle(&mut self.run);
                }
            }
            Command::Visit(step) => {
                let Some(condition) = ask.shown_answer().map(|it| it.condition) else { return };
                if self.show(condition).is_some() {
                    self.playback.seek(&mut self.run, step);
                }
            }
            Command::StartHere => (ask.starts_here, ask.search) = (true, None),
            Command::Given => self.open_grid(),
            Command::Link(parameters) => self.follow_question(link::Query::parse(&parameters)),
            Command::Resume(record) => {
                ask.draft.resume(&link::Query::parse(&record), &ask.topics);
                self.plan();
            }
        }
    }

    /// Changes the question, which ends its search and takes its answer away.
    fn redraft(&mut self, change: impl FnOnce(&mut Draft, &Topics)) {
        let ask = &mut self.ask;
        change(&mut ask.draft, &ask.topics);
        ask.is_unsaved = true;
        ask.search = None;
        self.plan();
    }

    /// Reads what questions can be about, if the next search would start from another state than before.
    fn read_topics(&mut self) {
        let world = self.search_world();
        let fingerprint = Some(world.fingerprint());
        if self.ask.fingerprint == fingerprint {
            return;
        }

        let topics = Topics::of(world);
        let values = Values::of(self.run.session().facts());
        let ask = &mut self.ask;
        let draft = &mut ask.draft;
        let is_valid = |it: &Question| Question::named(&it.id(&topics), &topics).is_some();
        if ask.search.is_none() && draft.question.as_ref().is_some_and(|it| !is_valid(it)) {
            draft.choose(None);
        }
        ask.values = Rc::new(values);
        (ask.topics, ask.fingerprint) = (topics, fingerprint);
        self.plan();
    }

    /// Works out the conditions and the bounds of the draft, and shows them.
    fn plan(&mut self) -> Plan {
        let plan = self.ask.draft.plan(&self.ask.topics, self.search_world());

        let ask = &mut self.ask;
        if ask.draft.question.as_ref().is_some_and(|it| !it.is_list()) {
            ask.draft.condition = plan.goals[0].1.clone();
        }
        ask.suited = plan.bounds;
        ask.list = ask.draft.list(&ask.topics);
        plan
    }

    /// Starts a search for the draft, or shows why there can be none.
    fn ask_draft(&mut self) {
        self.pause();
        self.read_topics();
        let ask = &mut self.ask;
        ask.search = None;
        ask.linked = None;
        let is_settled = ask.draft.settle(&ask.topics);

        let plan = self.plan();
        if is_settled {
            self.ask.draft.error = self.start_search(plan).err();
        }
    }

    fn start_search(&mut self, plan: Plan) -> Result<(), String> {
        plan.check(self.run.session())?;

        if self.earlier_start().map(|(start, _)| start).is_some_and(|start| !self.go(&start)) {
            return Ok(());
        }

        let ask = &mut self.ask;
        ask.search = Some(Search::new(self.run.session(), &ask.topics, &ask.draft, plan)?);
        ask.count += 1;
        ask.shown = None;
        Ok(())
    }

    /// Applies the settings that the rules which are off need, and asks again from there.
    fn meet_needs(&mut self) {
        let Some(search) = &self.ask.search else { return };
        let lines: Vec<String> =
            search.dormant_rules().iter().flat_map(DormantRule::statements).collect();
        if !self.go(&search.place()) {
            return;
        }

        for line in lines {
            self.apply(UiAction::Statement(line));
        }
        self.ask.starts_here = true;
        self.ask.search = None;
        self.ask_draft();
    }

    /// Repeats the search from the same state.
    fn search_again(&mut self) {
        let ask = &mut self.ask;
        let Some(place) = ask.search.as_ref().map(Search::place) else { return };
        ask.starts_here = true;
        if self.go(&place) {
            self.ask_draft();
        }
    }

    /// Takes a report of the running search. The run of a Yes is opened at once, unless the reader has moved on.
    pub(crate) fn hear_report(&mut self, report: Report) {
        let Some(search) = self.ask.search.as_mut().filter(|it| it.is_running) else {
            return;
        };
        search.hear(report);
        if !search.is_running && self.ask.linked == Some(self.run.place()) {
            return self.show_current_branch();
        }
        let is_yes = !search.is_running && !search.is_list() && search.verdict(0).is_yes();
        if is_yes && search.place() == self.run.place() && !self.playback.is_playing {
            // With a new entry in the browser's history, Back would ask the question again and return here.
            self.sharing.address.stay_in_entry();
            self.show(0);
        }
    }

    /// The step that a link has opened, unless the reader has left it.
    fn linked_place(&self) -> Option<Bookmark> {
        self.ask.linked.clone().filter(|it| *it == self.run.place())
    }

    /// Returns to a link's step after its search has been started from an earlier one.
    fn stay_at(&mut self, linked: Option<Bookmark>) {
        self.ask.linked = linked.filter(|place| self.go(place));
    }

    /// The address parameters that ask the question again. They include it only where it would be about the same state.
    fn question_parameters(&self) -> link::Query {
        let ask = &self.ask;
        let is_answered =
            (self.is_on_answer() && ask.shown_answer().is_some()) || self.linked_place().is_some();
        let search = ask.search.as_ref().filter(|it| is_answered || it.place() == self.run.place());

        let mut query = link::Query::default();
        query.push("ask", search.map_or("", |it| &it.id));
        if let Some(search) = search {
            search.write_bounds(&mut query);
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
        self.ask.draft.read_bounds(&query);
        self.ask_draft();
        self.stay_at(linked);

        // A proof needs no search, so no report will list the steps of its attempt.
        if self.ask.linked.is_some() && !self.ask.is_running() {
            self.show_current_branch();
        }
    }
}
