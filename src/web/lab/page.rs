//! The lab on its own page, which adds links, files, the Story panel and "Can this happen?".

use super::live::LiveLab;
use super::live::links::{self, Wanted};
use super::state::inquiry::Help;
use super::state::sharing::ScenarioText;
use super::state::stall_line::Stalls;
use super::state::suggestions::manual_step;
use super::state::{LabState, fresh};
use super::tools::ask::history;
use super::tools::ask::job::Searching;
use super::tools::ask::panel as ask;
use super::tools::story;
use super::view::toolbar::toolbar;
use super::view::turns::Region;
use super::view::{cut_label, dialogs, run_views};
use crate::web::action::UiAction;
use crate::web::browser::lazy::NOT_LOADED;
use crate::web::embed::options::Controls;
use crate::web::keys::Key;
use crate::web::player::address::{Addressed, Snapshot};
use crate::web::player::header::header;
use crate::web::player::page::{Destination, Mode, Page};
use crate::web::player::{Playable, Remote, bare, built_around, lasting_player};
use crate::web::widgets::shell::lost;
use crate::web::{browser, player};
use gloo_timers::future::TimeoutFuture;
use quorarium_core::catalog::find_protocol;
use quorarium_core::link::Query;
use quorarium_core::link::route::no_protocol;
use quorarium_core::session::typed_line::SEED;
use quorarium_engine::protocols::ProtocolEntry;
use quorarium_engine::translation::lookup;
use yew::prelude::*;

/// Draws the lab of a protocol. It keeps its view options and its stashed run when the reader follows a link to another run.
pub fn page(page: &Page, protocol: &str, query: &str) -> Html {
    let name = protocol.to_string();
    let open = move |remote: &Remote, query| match LabPage::open(remote, &name, query) {
        Ok(page) => Box::new(page),
        Err(problem) => bare(lost(&problem)),
    };
    lasting_player(protocol, page, query, Box::new(open))
}

/// Downloads what the reader's first clicks are likely to need, after the first frame. If that fails, the click tries again.
async fn prefetch(remote: Remote) {
    TimeoutFuture::new(0).await;
    let _ = (links::CODE.load)().await;
    let _ = (dialogs::CODE.load)().await;
    let _ = (player::dialogs::CODE.load)().await;

    // That code also notices a stall, so the lab takes it without waiting for a click.
    if (run_views::CODE.load)().await.is_ok() {
        remote.load(run_views::CODE);
    }
}

pub struct LabPage {
    pub lab: LiveLab,
    /// The protocol that the address names.
    protocol: &'static str,
    /// What will be opened once the code for links is here.
    wanted: Vec<Wanted>,
    /// True from a change of position until the player has been told.
    has_moved: bool,
    /// True if the address names no run, until the lab has opened and started.
    starts_fresh: bool,
    /// The worker of "Can this happen?".
    searching: Option<Searching>,
}

impl LabPage {
    pub fn open(remote: &Remote, protocol: &str, query: Query) -> Result<LabPage, String> {
        let code = find_protocol(protocol).and_then(ProtocolEntry::protocol);
        let code = code.ok_or_else(|| no_protocol(protocol).unwrap_or_default())?;
        let handed_over = remote.page.take_over::<LabState>(&Destination::Lab);
        let handed_over = handed_over.filter(|state| state.run.session().protocol() == protocol);
        let is_new = handed_over.is_none();
        let mut state = handed_over.map_or_else(|| LabState::fresh(code, SEED, &[]), Ok)?;
        if is_new {
            state.update_moment();
        } else {
            state.run.retranslate();
            // The run has no address yet, and gets one at once.
            state.sharing.address.forget_moment();
        }
        let is_alone = remote.page.embedding().is_none();
        state.set_embedded(
            !is_alone,
            remote
                .page
                .embedding()
                .is_none_or(|embedding| embedding.options.controls == Controls::Full),
        );
        let mut lab = LiveLab::new(remote, state);
        (lab.pauses_at_consequences, lab.has_story) = (true, is_alone);
        lab.shows_console |= is_alone;
        lab.help = Help::Remedies;
        lab.stalls = if is_alone { Stalls::Always } else { Stalls::Never };
        let protocol = code.profile().name;
        let mut page = LabPage {
            lab,
            protocol,
            wanted: Vec::new(),
            has_moved: false,
            starts_fresh: is_new,
            searching: None,
        };
        if is_alone && !browser::saves_data() {
            yew::platform::spawn_local(prefetch(remote.clone()));
        }
        if is_new && !query.parameters().is_empty() {
            page.visit(query);
        }
        Ok(page)
    }

    fn want(&mut self, wanted: Wanted) {
        self.lab.state.begin_opening();
        self.wanted.push(wanted);
    }

    /// The classes of the lab, whether it is alone or embedded.
    pub(super) fn lab_class(&self) -> String {
        self.lab.class() + self.lab.reader().map_or("", |it| (it.class)(&self.lab.state))
    }

    fn links(&self) -> Option<links::Code> {
        self.lab.handle.loaded(links::CODE)
    }

    /// True if the code for links is needed before the reader can go on.
    fn needs_links(&self) -> bool {
        let options = &self.lab.state.view_options;
        !self.wanted.is_empty() || options.story.is_some() || options.sheet.is_some()
    }

    /// What stepping forward does once a run with manual messages or timers has nothing else to do.
    fn manual_step(&self) -> Option<UiAction> {
        let (state, session) = (&self.lab.state, self.lab.state.run.session());
        let is_waiting = session.position() == session.last_step() && session.next_due().is_none();
        let is_free = state.has_lab_bar && !state.playback.is_replaying() && !state.is_recording();
        UiAction::parse(&manual_step(&state.run.shown.scene).filter(|_| is_waiting && is_free)?)
    }

    /// The dialog "Check a history", if it is open.
    fn history_dialog(&self) -> Html {
        let LiveLab { state, handle, .. } = &self.lab;
        let text = state.ask.history.as_ref().filter(|_| state.ask.shows_history);
        text.zip(handle.loaded(history::CODE))
            .map(|(text, view)| view(text, handle))
            .unwrap_or_default()
    }

    /// The panel that is open.
    fn panel(&self) -> Html {
        let (LiveLab { state, handle, .. }, parts) = (&self.lab, self.lab.parts());
        if let Some((tab, code)) = state.view_options.shown_story().zip(handle.loaded(story::CODE))
        {
            return parts.in_turn(Region::Panel, || (code.view)(state, tab, handle));
        }

        let is_shown = state.view_options.shows_ask() && handle.loaded(run_views::CODE).is_some();
        match handle.loaded(ask::CODE).filter(|_| is_shown) {
            Some(code) => {
                parts.in_turn(Region::Panel, || (code.view)(&self.lab, self.searching.as_ref()))
            }
            None => parts.panel(),
        }
    }
}

impl Playable for LabPage {
    built_around!(lab);

    fn class(&self) -> String {
        let scene = &self.lab.state.run.shown.scene;
        let is_ring = scene.service.is_none() && scene.proposers().is_empty();
        self.lab_class() + if is_ring { " lab-page" } else { " lab-page no-ring" }
    }

    fn view(&self) -> Html {
        let (state, parts) = (&self.lab.state, self.lab.parts());
        html! {
            <>
                { parts.in_turn(Region::Header, || header(Some(toolbar(state)), state.view_options.sheet)) }
                { parts.notices() }
                { parts.chosen_view() }
                { self.panel() }
                { self.history_dialog() }
                { parts.dock(true, true) }
            </>
        }
    }

    fn snapshot(&self) -> Option<Snapshot> {
        let is_open = !self.is_busy() && self.lab.state.sharing.withheld.is_none();
        self.links().filter(|_| is_open).map(|code| (code.snapshot)(&self.lab.state))
    }

    fn addressed(&mut self, addressed: Addressed) {
        if let Some(code) = self.links() {
            (code.addressed)(&mut self.lab.state, addressed);
        }
    }

    fn visit(&mut self, query: Query) {
        self.starts_fresh = fresh::is_bare(&query);
        self.want(Wanted::Link(self.protocol, query));
    }

    fn script(&self) -> Option<String> {
        Some((self.links()?.script)(&self.lab.state))
    }

    fn file_name(&self) -> Option<String> {
        Some(self.lab.state.file_name())
    }

    fn open_file(&mut self, file: Result<(String, String), String>) -> Result<(), String> {
        self.want(Wanted::Text(file.map(|(name, text)| ScenarioText::File(name, text))));
        Ok(())
    }

    fn controls(&self) -> Html {
        self.lab.reader().map(|it| (it.controls)(&self.lab.state)).unwrap_or_default()
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        (self.lab.reader()?.key_action)(&self.lab.state, key)
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        // An author's detour has to run by itself, like a reader's.
        let is_editing = self.lab.state.view_options.story.is_some()
            && self.lab.state.run.session().history().current() > 0;
        let reader = if is_editing {
            self.lab.handle.loaded(links::CODE).map(|it| it.reader)
        } else {
            self.lab.reader()
        };
        let action = match reader {
            Some(reader) => (reader.apply)(&mut self.lab.state, action),
            None => Some(action),
        };
        let Some(action) = action else { return Ok(()) };

        // A new run starts like the first one, because some labs take no request until they have elected a leader.
        self.starts_fresh |= action == UiAction::Reset;
        match action {
            UiAction::Text(text) => self.want(Wanted::Text(Ok(ScenarioText::Given(text)))),
            UiAction::ToLesson if let Some(lesson) = &self.lab.state.sharing.from_lesson => {
                let (page, to) =
                    (self.lab.handle.page.clone(), Destination::Lesson(lesson.address.clone()));
                self.lab.handle.handle().leave(move |it: LabPage| page.hand_over(to, it.lab.state));
            }
            UiAction::StepBy(1) if let Some(action) = self.manual_step() => {
                return self.lab.apply(action);
            }
            action => return self.lab.apply(action),
        }
        Ok(())
    }

    fn is_busy(&self) -> bool {
        let is_loading = self.links().is_none() && !self.lab.handle.has_failed(links::CODE);
        self.lab.is_busy() || (self.needs_links() && is_loading)
    }

    fn refresh(&mut self) {
        let handle = self.lab.handle.clone();
        if let Some(code) = self.needs_links().then(|| handle.load(links::CODE)).flatten() {
            self.wanted.drain(..).for_each(|wanted| (code.open)(&mut self.lab, wanted));
        } else if !self.wanted.is_empty() && handle.has_failed(links::CODE) {
            self.wanted.clear();
            self.lab.state.not_opened(lookup(NOT_LOADED).to_string());
        }
        let state = &mut self.lab.state;
        if !state.sharing.is_opening
            && std::mem::take(&mut self.starts_fresh)
            && handle.page.mode == Mode::Alone
        {
            state.start_fresh();
        }
        if state.view_options.is_exploring || !state.ask.queue.is_empty() {
            handle.load(ask::CODE);
            // An answer uses the styles and the marks of the Why panel.
            handle.load(run_views::CODE);
        }
        if state.ask.shows_history {
            handle.load(history::CODE);
        }
        // A panel that has closed still has to end its search.
        if let Some(code) = handle.loaded(ask::CODE) {
            (code.update)(&mut self.lab, &mut self.searching);
        }
        let state = &mut self.lab.state;
        if state.view_options.story.is_some() || !state.story.queue.is_empty() {
            handle.load(story::CODE).iter().for_each(|code| (code.update)(state, &handle));
        }
        handle.loaded(links::CODE).iter().for_each(|code| (code.reader.follow)(state));
        // The run is saved when the reader leaves, which is too late to download the code for that.
        if state.playback.is_playing && !state.sharing.is_embedded && !browser::saves_data() {
            handle.load(links::CODE);
        }
        self.has_moved |= state.update_moment();
        if self.has_moved && handle.load(links::CODE).is_some() {
            self.has_moved = false;
            handle.changed();
        }
        self.lab.refresh();
        self.lab.cut_label = cut_label::of(&self.lab.state, &self.lab.drawing);
    }

    fn after_render(&mut self) {
        self.lab.after_render();
        let LiveLab { state, handle, drawing, .. } = &self.lab;
        let is_shown = handle.loaded(story::CODE).and(state.view_options.shown_story()).is_some();
        if is_shown && drawing.turns.is_due(Region::Panel) {
            state.story.after_render();
        }
    }
}
