//! The state of the Multi-Raft page, and how it responds to the player.

use super::address::{self, Wanted};
use super::clock::Clock;
use super::command::Command;
use super::guide::{Enter, Guide};
use super::runs::{Branch, Purpose, refusal};
use super::views::{Drawn, View};
use crate::fleet::descriptor::RangeId;
use crate::fleet::history::{Overview, RangeStatus};
use crate::language::lookup;
use crate::link::Query;
use crate::protocol::time::Micros;
use crate::render::fleet::{Moment, seconds, still};
use crate::render::still::WIDTH;
use crate::render::stylesheet::{Theme, stylesheet};
use crate::scenario::phrase::MULTI_RAFT;
use crate::scenario::statement::AnnotationKind;
use crate::session::fleet::FleetSession;
use crate::web::action::{Commands, LessonCommand, Sheet, UiAction};
use crate::web::browser::{self, location};
use crate::web::keys::Key;
use crate::web::player::header::Toolbar;
use crate::web::player::page::Mode;
use crate::web::player::{Caption, Handle, Layout, Playable, Playhead, Remote, Snapshot};
use crate::web::present::visit_presenting;
use crate::web::widgets::editor::Rejected;
use crate::web::widgets::measured::Measured;
use crate::web::widgets::still_buttons::Stills;
use std::borrow::Cow;
use yew::prelude::*;

pub struct FleetPage {
    pub(super) handle: Handle<FleetPage>,
    /// Performs actions. It is created once, so that the components that get it are not drawn again.
    pub(super) act: Callback<UiAction>,
    pub(super) session: Option<FleetSession>,
    /// The text that the reader typed or opened, as long as the current run began with it.
    pub(super) wording: Option<String>,
    /// A run that is being simulated without being drawn. The current one stays on the screen until that is done.
    pub(super) loading: Option<(FleetSession, Purpose)>,
    pub(super) guide: Option<(Box<dyn Guide>, Enter)>,
    /// The built-in scenario that is shown, as long as the reader has not acted on it.
    pub(super) preset: Option<String>,
    /// The built-in scenario that the reader has left by acting on it, and the time of that action.
    pub(super) departure: Option<(String, Micros)>,
    pub(super) branches: Vec<Branch>,
    /// The index of the current branch.
    pub(super) branch: usize,
    pub(super) clock: Clock,
    /// The state of the ranges and stores at the current time, if that is in the past.
    pub(super) past: Option<(Micros, Overview)>,
    pub(super) drawn: Drawn,
    pub(super) view: View,
    pub(super) selected: Option<RangeId>,
    pub(super) rejected: Option<Rejected>,
    /// True if this page was opened only to rebuild a range for the lab.
    pub(super) is_reopening: bool,
    pub(super) curve: Measured,
    pub(super) floor: Measured,
    /// Counts the changes of size and theme, after which the canvases are painted again.
    pub(super) looks: u32,
    is_dark: bool,
    is_reading_address: bool,
}

impl FleetPage {
    fn new(remote: &Remote) -> FleetPage {
        FleetPage {
            handle: remote.handle(),
            act: remote.dispatch(),
            session: None,
            wording: None,
            loading: None,
            guide: None,
            preset: None,
            departure: None,
            branches: Vec::new(),
            branch: 0,
            clock: Clock::default(),
            past: None,
            drawn: Drawn::default(),
            view: View::default(),
            selected: None,
            rejected: None,
            is_reopening: false,
            curve: Measured::new(0, 0),
            floor: Measured::new(0, 0),
            looks: 0,
            is_dark: browser::is_dark(),
            is_reading_address: false,
        }
    }

    pub fn open(remote: &Remote, query: Query) -> FleetPage {
        let page = FleetPage { is_reading_address: true, ..FleetPage::new(remote) };
        page.handle.spawn(address::read(query), |page, (wanted, problems)| {
            page.is_reading_address = false;
            page.handle.notify(problems.join(" "));
            page.load(&wanted.text.clone(), Purpose::Show(wanted));
        });
        page
    }

    pub fn guided(remote: &Remote, enter: Enter) -> FleetPage {
        let mut page = FleetPage::new(remote);
        match enter() {
            Ok((guide, session)) => {
                page.guide = Some((guide, enter));
                page.show(session);
            }
            Err(problem) => remote.notify(problem),
        }
        page
    }

    pub(super) fn guide(&self) -> Option<&dyn Guide> {
        self.guide.as_ref().map(|(guide, _)| &**guide)
    }

    pub(super) fn moment(&self) -> Option<Moment<'_>> {
        let session = self.session.as_ref()?;
        let marked = self.selected.or_else(|| self.guide()?.range());
        Some(match &self.past {
            Some((at, seen)) => Moment { session, at: *at, seen: Cow::Borrowed(seen), marked },
            None => Moment { marked, ..Moment::new(session, session.fleet().now()) },
        })
    }

    fn command(&mut self, command: Command) {
        match command {
            Command::View(name) => self.view = View::of(&name).unwrap_or_default(),
            Command::Select(name) => {
                let has_key =
                    |it: &RangeStatus| it.descriptor.as_ref().is_some_and(|it| it.contains(&name));
                let by_key =
                    || self.moment()?.seen.ranges.iter().position(has_key).map(RangeId::at);
                self.selected = RangeId::parse(&name).or_else(by_key);
            }
            Command::OpenRange if self.loading.is_none() => self.open_selected(),
            Command::OpenRange => {}
            Command::WholeRun => self.clock.shows_whole ^= true,
            Command::Switch(branch) => self.switch(branch),
            Command::Preset(name) => {
                let wanted =
                    Wanted { preset: Some(name.clone()), plays: true, ..Wanted::default() };
                address::preset(&name)
                    .into_iter()
                    .for_each(|text| self.load(text, Purpose::Show(wanted.clone())));
            }
            Command::Stop => match &mut self.loading {
                Some((session, Purpose::Show(wanted))) => {
                    session.stop();
                    wanted.preset = None;
                    wanted.at.take_if(|at| *at > session.fleet().now());
                }
                Some((session, Purpose::Try(_))) => session.stop(),
                _ => self.loading = None,
            },
        }
    }

    fn lesson_command(&mut self, command: LessonCommand) -> Result<(), String> {
        let (Some((guide, enter)), Some(session)) = (&mut self.guide, &mut self.session) else {
            return Ok(());
        };
        match command {
            LessonCommand::Restart => *self = FleetPage::guided(&self.handle, enter.clone()),
            LessonCommand::OpenInLab => {
                let (snapshot, handle) =
                    (self.wanted().unwrap_or_default().snapshot(), self.handle.clone());
                yew::platform::spawn_local(async move {
                    snapshot
                        .address()
                        .await
                        .map_or_else(|why| handle.notify(lookup(why)), |it| location::visit(&it))
                });
            }
            command => {
                if let Some(from) = guide.command(session, command).map_err(|why| refusal(&why))? {
                    self.clock.replay(session, from);
                    (self.past, self.drawn) = (None, Drawn::default());
                }
            }
        }
        Ok(())
    }

    /// True if the next step is the lesson's own.
    fn waits(&self) -> bool {
        self.guide().is_some_and(Guide::waits)
            && self.clock.past.is_none()
            && !self.clock.is_running()
    }

    fn is_simulating(&self) -> bool {
        self.loading.is_some() || self.session.as_ref().is_some_and(FleetSession::is_busy)
    }
}

impl Playable for FleetPage {
    fn class(&self) -> String {
        format!("app lab fleet{}", if self.guide.is_some() { " led" } else { "" })
    }

    fn view(&self) -> Html {
        self.whole()
    }

    fn figure(&self) -> Html {
        self.picture()
    }

    fn toolbar(&self) -> Option<Toolbar> {
        Some(self.own_toolbar())
    }

    fn caption(&self) -> Option<Caption> {
        let moment = self.moment()?;
        let (headline, why) = moment.claim();
        let own =
            Some(lookup(moment.caption(AnnotationKind::Title))).filter(|title| !title.is_empty());
        let title = self.guide().map_or(own.unwrap_or("Multi-Raft").to_string(), Guide::title);
        Some(Caption { protocol: MULTI_RAFT, title, headline, why, cite: String::new() })
    }

    fn playhead(&self) -> Option<Playhead> {
        let session = self.session.as_ref()?;
        let (at, fleet) = (self.clock.at(session), session.fleet());
        Some(Playhead {
            at: at.0,
            start: fleet.history().begins.0.min(at.0),
            end: fleet.now().0,
            time: Some(at),
            clock: seconds(at),
            is_playing: self.clock.is_running() || session.is_busy(),
            speeds: self.clock.speeds(),
        })
    }

    fn controls(&self) -> Html {
        self.moment().map(|moment| self.own_controls(&moment)).unwrap_or_default()
    }

    fn timeline(&self) -> Option<Html> {
        Some(self.curve(&self.moment()?))
    }

    fn sheet(&self, sheet: Sheet) -> Option<(&'static str, Html)> {
        self.own_sheet(sheet)
    }

    fn snapshot(&self) -> Option<Snapshot> {
        self.guide.is_none().then(|| self.wanted()).flatten().map(Wanted::snapshot)
    }

    fn script(&self) -> Option<String> {
        self.moment().filter(|_| self.guide.is_none()).map(|it| self.text_until(it.session, it.at))
    }

    fn stills(&self) -> Option<Stills> {
        let moment = self.moment()?;
        let picture = still::picture(&moment, WIDTH, &stylesheet(Theme::Auto));
        Some(Stills { picture, diagram: None, caption: moment.claim().0 })
    }

    /// Computing it takes a pass over all ranges, so there is none while they change.
    fn fingerprint(&self) -> Option<u64> {
        self.session.as_ref().filter(|_| !self.is_moving()).map(FleetSession::fingerprint)
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        match action {
            UiAction::Close => self.selected = None,
            UiAction::NextView => self.view = View::ALL[(self.view as usize + 1) % View::ALL.len()],
            _ if let Some(command) = Command::of(&action) => self.command(command),
            UiAction::Text(text) if self.handle.page.mode == Mode::Alone => {
                self.load(&text, Purpose::Try(text.clone()));
            }
            UiAction::Text(text) => self.load(&text, Purpose::Show(Wanted::default())),
            _ if self.loading.is_some() => {}
            UiAction::Statement(lines) => return self.act(&lines),
            _ if let Some(command) = LessonCommand::of(&action) => {
                return self.lesson_command(command);
            }
            UiAction::StepBy(1) | UiAction::TogglePlay if self.waits() => {
                return self.lesson_command(LessonCommand::Continue);
            }
            action => {
                self.session.iter_mut().for_each(|session| self.clock.apply(session, &action))
            }
        }
        Ok(())
    }

    fn turn(&mut self, is_forward: bool, is_page: bool) -> Result<(), String> {
        match self.guide() {
            Some(guide) if is_forward && guide.waits() => {
                self.lesson_command(LessonCommand::Continue)
            }
            Some(guide) => {
                guide.neighbor(is_forward).iter().for_each(|address| visit_presenting(address));
                Ok(())
            }
            None if is_page => self.apply(UiAction::Headline(is_forward)),
            None => self.apply(UiAction::StepBy(if is_forward { 1 } else { -1 })),
        }
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        let opens = key.name == "Enter" && !key.on_button && self.selected.is_some();
        let closes = key.name == "Escape" && self.selected.is_some();
        let own = opens.then(|| Command::OpenRange.into()).or(closes.then_some(UiAction::Close));
        self.guide().and_then(|guide| guide.key_action(key)).or(own)
    }

    fn layout(&self) -> Layout {
        if self.guide.is_some() { Layout::Whole } else { Layout::Figure }
    }

    fn is_busy(&self) -> bool {
        self.is_reading_address || self.is_simulating() || self.clock.is_replaying()
    }

    fn is_moving(&self) -> bool {
        self.is_simulating() || self.clock.is_running()
    }

    fn tick(&mut self, at: f64) {
        if let Some((session, purpose)) = self.loading.take() {
            return self.continue_loading(session, purpose);
        }
        let Some(session) = &mut self.session else { return };
        let was_busy = session.is_busy();
        if let Err(error) = self.clock.frame(session, at) {
            self.clock.pause();
            self.handle.notify(refusal(&error.message));
        } else if was_busy && !session.is_busy() {
            self.handle.changed();
        }
    }

    fn refresh(&mut self) {
        if let Some(session) = &mut self.session {
            if self.past.as_ref().map(|(at, _)| *at) != self.clock.past {
                self.past = self.clock.past.map(|at| (at, session.fleet().history().at(at)));
            }
            self.clock.keep_in_sight(session);
            if let Some((guide, _)) = self.guide.as_mut().filter(|_| !self.clock.is_replaying()) {
                guide.update(session);
            }
        }
        let mut drawn = std::mem::take(&mut self.drawn);
        if let Some(moment) = self.moment() {
            drawn.follow(&moment, self.view, self.selected, self.curve.size.width);
        }
        self.drawn = drawn;
    }

    fn after_render(&mut self) {
        self.guide.iter_mut().for_each(|(guide, _)| guide.after_render());
    }

    fn measure(&mut self) -> bool {
        let is_dark = browser::is_dark();
        let has_changed = self.curve.measure()
            | self.floor.measure()
            | (std::mem::replace(&mut self.is_dark, is_dark) != is_dark);
        self.looks += u32::from(has_changed);
        has_changed
    }
}
