//! The state of the Multi-Raft page, and how it responds to the player.

use super::address::{self, Wanted};
use super::clock::Clock;
use super::command::Command;
use super::plain::HandsOn;
use super::runs::{Branch, Purpose, refusal};
use super::views::{Drawn, View};
use crate::web::action::{Commands, Sheet, UiAction};
use crate::web::browser::{self, location};
use crate::web::keys::Key;
use crate::web::player::address::Snapshot;
use crate::web::player::header::Toolbar;
use crate::web::player::page::Mode;
use crate::web::player::{Caption, Handle, Layout, Playable, Playhead, Remote};
use crate::web::widgets::editor::Rejected;
use crate::web::widgets::measured::Measured;
use crate::web::widgets::still_buttons::Stills;
use quorarium_core::link::Query;
use quorarium_core::picture::charts::multi_raft::{Moment, seconds, still};
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
use quorarium_core::picture::stills::still::WIDTH;
use quorarium_core::scenario::phrase::MULTI_RAFT;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::history::{Overview, RangeStatus};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::history::AnnotationKind;
use quorarium_engine::translation::lookup;
use std::borrow::Cow;
use yew::prelude::*;

pub struct MultiRaftPage {
    pub handle: Handle<MultiRaftPage>,
    /// Performs actions. It is created once, so that the components that get it are not drawn again.
    pub act: Callback<UiAction>,
    pub session: Option<MultiRaftSession>,
    /// The text that the reader typed or opened, as long as the current run began with it.
    pub(super) wording: Option<String>,
    /// A run that is being simulated without being drawn. The current one stays on the screen until that is done.
    pub(super) loading: Option<(MultiRaftSession, Purpose)>,
    /// True if a lesson is played on this page.
    pub(super) is_in_lesson: bool,
    /// The range that its text is about, whose replicas are marked.
    pub story_range: Option<RangeId>,
    pub hands_on: HandsOn,
    /// The built-in scenario that is shown, as long as the reader has not acted on it.
    pub(super) preset: Option<String>,
    /// The built-in scenario that the reader has left by acting on it, and the time of that action.
    pub(super) departure: Option<(String, Micros)>,
    pub(super) branches: Vec<Branch>,
    /// The index of the current branch.
    pub(super) branch: usize,
    pub clock: Clock,
    /// The state of the ranges and stores at the current time, if that is in the past.
    pub(super) past: Option<(Micros, Overview)>,
    pub(super) drawn: Drawn,
    pub(super) view: View,
    pub(super) selected: Option<RangeId>,
    /// True if the reader has asked for the panel that compares heartbeat strategies.
    pub(super) shows_heartbeats: bool,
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

impl MultiRaftPage {
    fn new(remote: &Remote) -> MultiRaftPage {
        MultiRaftPage {
            handle: remote.handle(),
            act: remote.dispatch(),
            session: None,
            wording: None,
            loading: None,
            is_in_lesson: false,
            story_range: None,
            hands_on: HandsOn::default(),
            preset: None,
            departure: None,
            branches: Vec::new(),
            branch: 0,
            clock: Clock::default(),
            past: None,
            drawn: Drawn::default(),
            view: View::default(),
            selected: None,
            shows_heartbeats: false,
            rejected: None,
            is_reopening: false,
            curve: Measured::new(0, 0),
            floor: Measured::new(0, 0),
            looks: 0,
            is_dark: browser::is_dark(),
            is_reading_address: false,
        }
    }

    pub fn open(remote: &Remote, query: Query) -> MultiRaftPage {
        let page = MultiRaftPage { is_reading_address: true, ..MultiRaftPage::new(remote) };
        page.handle.spawn(address::read(query), |page, (wanted, problems)| {
            page.is_reading_address = false;
            page.handle.notify(problems.join(" "));
            page.load(&wanted.text.clone(), Purpose::Show(wanted));
        });
        page
    }

    /// The page of a lesson's run.
    pub(crate) fn for_lesson(remote: &Remote, session: MultiRaftSession) -> MultiRaftPage {
        let mut page = MultiRaftPage { is_in_lesson: true, ..MultiRaftPage::new(remote) };
        page.show(session);
        page
    }

    pub(super) fn moment(&self) -> Option<Moment<'_>> {
        let session = self.session.as_ref()?;
        let marked = self.selected.or(self.story_range);
        Some(match &self.past {
            Some((at, seen)) => Moment { session, at: *at, seen: Cow::Borrowed(seen), marked },
            None => Moment { marked, ..Moment::new(session, session.multi_raft().now()) },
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
            Command::Inspect(name) => {
                self.selected = RangeId::parse(&name);
                self.command(Command::OpenRange);
                self.selected = None;
            }
            Command::Heartbeats => self.shows_heartbeats ^= true,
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
                    wanted.at.take_if(|at| *at > session.multi_raft().now());
                }
                Some((session, Purpose::Try(_))) => session.stop(),
                _ => self.loading = None,
            },
        }
    }

    /// Opens a lesson's run without the lesson.
    pub(crate) fn open_alone(&self) {
        let (snapshot, handle) =
            (self.wanted().unwrap_or_default().snapshot(), self.handle.clone());
        yew::platform::spawn_local(async move {
            let address = snapshot.address().await;
            address.map_or_else(|why| handle.notify(lookup(why)), |it| location::visit(&it));
        });
    }

    /// Replays what a lesson has done to the run since a time.
    pub(crate) fn replay_from(&mut self, from: Micros) {
        self.session.iter().for_each(|session| self.clock.replay(session, from));
        (self.past, self.drawn) = (None, Drawn::default());
    }

    /// Closes the bubble, and the panel of a range.
    pub(crate) fn close_details(&mut self) {
        (self.hands_on.touched, self.selected) = (None, None);
    }

    /// True while another run is being simulated to replace this one.
    pub(crate) fn is_loading(&self) -> bool {
        self.loading.is_some()
    }

    /// The width of the page in pixels, or 0 until it has been measured. A lesson has no timeline to take it from.
    pub(super) fn width(&self) -> u32 {
        if self.is_in_lesson { self.floor.size.width } else { self.curve.size.width }
    }

    fn is_simulating(&self) -> bool {
        self.loading.is_some() || self.session.as_ref().is_some_and(MultiRaftSession::is_busy)
    }
}

impl Playable for MultiRaftPage {
    fn class(&self) -> String {
        "app lab fleet".to_string()
    }

    fn view(&self) -> Html {
        self.whole()
    }

    fn figure(&self) -> Html {
        self.picture(Html::default())
    }

    fn toolbar(&self) -> Option<Toolbar> {
        Some(self.own_toolbar())
    }

    fn caption(&self) -> Option<Caption> {
        let moment = self.moment()?;
        let (headline, why) = moment.claim();
        let own =
            Some(lookup(moment.caption(AnnotationKind::Title))).filter(|title| !title.is_empty());
        let title = own.unwrap_or("Multi-Raft").to_string();
        Some(Caption { protocol: MULTI_RAFT, title, headline, why, cite: String::new() })
    }

    fn playhead(&self) -> Option<Playhead> {
        let session = self.session.as_ref()?;
        let (at, multi_raft) = (self.clock.at(session), session.multi_raft());
        Some(Playhead {
            at: at.0,
            start: multi_raft.history().begins.0.min(at.0),
            end: multi_raft.now().0,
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
        (!self.is_in_lesson).then(|| self.wanted()).flatten().map(Wanted::snapshot)
    }

    fn unfinished(&self) -> Option<Query> {
        Some(self.record_branches())
    }

    fn resume(&mut self, work: &Query) {
        self.resume_branches(work);
    }

    fn script(&self) -> Option<String> {
        let moment = self.moment().filter(|_| !self.is_in_lesson)?;
        Some(self.with_branches(&self.text_until(moment.session, moment.at)))
    }

    fn stills(&self) -> Option<Stills> {
        let moment = self.moment()?;
        let picture = still::picture(&moment, WIDTH, &stylesheet(Theme::Auto));
        Some(Stills { picture, diagram: None, caption: moment.claim().0 })
    }

    /// Computing it takes a pass over all ranges, so there is none while they change.
    fn fingerprint(&self) -> Option<u64> {
        self.session.as_ref().filter(|_| !self.is_moving()).map(MultiRaftSession::fingerprint)
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        match action {
            _ if self.point(&action) => {}
            UiAction::Close => self.selected = None,
            UiAction::NextView => self.view = View::ALL[(self.view as usize + 1) % View::ALL.len()],
            _ if let Some(command) = Command::of(&action) => self.command(command),
            UiAction::Text(text) if self.handle.page.mode == Mode::Alone => {
                self.load(&text, Purpose::Try(text.clone()));
            }
            UiAction::Text(text) => self.load(&text, Purpose::Show(Wanted::default())),
            _ if self.loading.is_some() => {}
            UiAction::Statement(lines) => {
                self.hands_on.touched = None;
                return self.act(&lines);
            }
            action => {
                self.session.iter_mut().for_each(|session| self.clock.apply(session, &action))
            }
        }
        Ok(())
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        let opens = key.name == "Enter" && !key.on_button && self.selected.is_some();
        let closes = key.name == "Escape" && self.selected.is_some();
        opens.then(|| Command::OpenRange.into()).or(closes.then_some(UiAction::Close))
    }

    fn layout(&self) -> Layout {
        if self.is_in_lesson { Layout::Whole } else { Layout::Figure }
    }

    fn has_dock(&self) -> bool {
        !self.is_in_lesson
    }

    fn has_targets(&self) -> bool {
        true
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
                self.past = self.clock.past.map(|at| (at, session.multi_raft().history().at(at)));
            }
            self.clock.keep_in_sight(session);
        }
        let mut drawn = std::mem::take(&mut self.drawn);
        if let Some(moment) = self.moment() {
            drawn.follow(&moment, self.view, self.selected, self.width());
        }
        self.drawn = drawn;
    }

    fn after_render(&mut self) {
        self.pin();
    }

    fn measure(&mut self) -> bool {
        let is_dark = browser::is_dark();
        let has_changed = self.curve.measure()
            | self.floor.measure()
            | self.hands_on.stage.measure()
            | (std::mem::replace(&mut self.is_dark, is_dark) != is_dark);
        self.looks += u32::from(has_changed);
        has_changed
    }
}
