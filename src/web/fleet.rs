//! The page of a fleet, alone or beside a lesson. All of it is fetched when it is first opened.
//!
//! Its buttons say what those of a lab say ([`super::action`]), with instants in the place of steps, and their own words
//! behind `task`. The address has the parameters of every link, and `range`.

mod address;
mod clock;
mod drawer;
mod frame;
mod panel;
mod squares;
mod views;

use super::learn::score::Grader;
use super::widgets::still_buttons::Stills;
use crate::lesson::Lesson;
use crate::link::route::Route;
use crate::web::browser::lazy::lazy;
use crate::web::language::translated;

use super::action::{Sheet, UiAction};
use super::browser::{self, files, listen, location};
use super::lab::state::LabState;
use super::learn::fleet::{FleetLesson, Place};
use super::player::page::{Destination, Page};
use super::{dom_events, keys};
use crate::fleet::descriptor::RangeId;
use crate::fleet::history::{Overview, RangeStatus};
use crate::fleet::record::Unrecorded;
use crate::protocol::time::Micros;
use crate::render::fleet::Moment;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::parse::parse_line;
use crate::scenario::statement::Statement;
use crate::session::fleet::presets::PRESETS;
use crate::session::fleet::{FleetSession, open_range};
use address::{After, Wanted};
use clock::Clock;
use gloo_events::EventListener;
use gloo_render::AnimationFrame;
use std::borrow::Cow;
use std::rc::Rc;
use views::{Drawn, View};
use yew::prelude::*;

/// The styles.
pub const STYLE: &str = concat!(
    include_str!("../../static/fleet.css"),
    include_str!("../../static/fleet-pictures.css")
);

/// What the chunk brings.
#[derive(Clone, Copy)]
pub struct Pages {
    /// Draws the page, from the query of its address.
    pub alone: fn(&Page, &str) -> Html,
    /// Draws a part of a lesson.
    pub in_lesson: fn(&Page, Place) -> Html,
    /// Grades a solution of such a part.
    pub grade: Grader,
    /// Makes its still.
    pub stills: fn(Rc<Lesson>, usize) -> Option<Stills>,
}

lazy!(CODE: Pages, fleet, STYLE, PAGES);

const PAGES: Pages = Pages {
    alone: |page, query| html! { <FleetPage page={page.clone()} query={query.to_string()} /> },
    in_lesson: |page, place| html! { <FleetPage page={page.clone()} lesson={place} /> },
    grade: super::learn::fleet::GRADE,
    stills: super::learn::fleet::stills,
};

#[derive(PartialEq, Properties)]
struct Props {
    page: Page,
    #[prop_or_default]
    query: AttrValue,
    #[prop_or_default]
    lesson: Option<Place>,
}

enum Message {
    Do(UiAction),
    Key(web_sys::Event),
    /// The browser draws, at this time in milliseconds.
    Frame(f64),
    /// The address was read.
    Came(Wanted),
    Notice(String),
    /// The run before this one is in the browser's history.
    Kept,
    Resized,
    /// The reader went to another address.
    Moved,
}

/// What a fleet that runs undrawn is for.
enum Purpose {
    /// It is shown.
    Show(Wanted),
    /// It goes on from the past in another way, with these statements.
    Branch(Vec<Statement>),
    /// It records a range that has outgrown its share.
    Open(RangeId),
}

#[derive(Default)]
struct FleetPage {
    session: Option<FleetSession>,
    /// A fleet that runs undrawn. The one that is shown stays until it has come to its end.
    coming: Option<(FleetSession, Purpose)>,
    lesson: Option<FleetLesson>,
    clock: Clock,
    /// The standings at the instant that is shown, if that is in the past.
    past: Option<(Micros, Overview)>,
    drawn: Drawn,
    view: View,
    selected: Option<RangeId>,
    sheet: Option<Sheet>,
    /// The text in the editor.
    draft: AttrValue,
    notice: String,
    is_presented: bool,
    /// The width of the timeline.
    width: u32,
    /// Counts the changes of size and theme, after which canvases look at both.
    looks: u32,
    next_frame: Option<AnimationFrame>,
    listeners: Vec<EventListener>,
}

impl Component for FleetPage {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let listeners = vec![
            listen(ctx, "keydown", |event| Some(Message::Key(event.clone()))),
            listen(ctx, "resize", |_| Some(Message::Resized)),
            listen(ctx, "hashchange", |_| Some(Message::Moved)),
        ];
        let mut page = FleetPage { listeners, ..FleetPage::default() };
        page.arrive(ctx);
        page
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.arrive(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Do(action) => self.apply(ctx, action),
            Message::Key(event) => {
                let Some(pressed) = dom_events::key(&event) else { return false };
                let of_lesson =
                    self.lesson.as_ref().and_then(|it| it.part.key_action(&pressed.as_key()));
                let Some(action) = of_lesson.or_else(|| keys::action(pressed.as_key())) else {
                    return false;
                };
                event.prevent_default();
                self.apply(ctx, action);
            }
            Message::Frame(at) => self.frame(ctx, at),
            Message::Came(wanted) => {
                self.notice = wanted.problems.join(" ");
                self.load(&wanted.text.clone(), Purpose::Show(wanted));
            }
            Message::Notice(notice) => self.notice = notice,
            Message::Kept => {
                self.notice += " Use the browser's Back button to return to the previous run."
            }
            // The root knows only the address by which the page was opened, and takes a return to it for no change.
            Message::Moved => {
                if Route::parse(&location::fragment())
                    == (Route::Fleet { query: ctx.props().query.to_string() })
                    && self.session.is_some()
                {
                    self.arrive(ctx);
                }
            }
            Message::Resized => {
                self.width = browser::find(".fleet .curve")
                    .map_or(0, |it| it.get_bounding_client_rect().width() as u32)
                    .max(1);
                self.looks += 1;
            }
        }
        self.follow(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        translated(self.whole(ctx))
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if self.width == 0 && self.session.is_some() {
            ctx.link().send_message(Message::Resized);
        }
        if let Some(lesson) = &self.lesson {
            lesson.part.after_render();
        }
    }
}

impl FleetPage {
    fn arrive(&mut self, ctx: &Context<Self>) {
        *self = FleetPage {
            listeners: std::mem::take(&mut self.listeners),
            is_presented: self.is_presented,
            ..FleetPage::default()
        };
        let Props { page, query, lesson } = ctx.props();
        match lesson.clone().map(|place| FleetLesson::enter(page, place)) {
            Some(Ok((lesson, session))) => {
                self.lesson = Some(lesson);
                self.show(session);
                self.follow(ctx);
            }
            Some(Err(problem)) => self.notice = problem,
            None => {
                let query = query.clone();
                ctx.link().send_future(async move { Message::Came(address::read(&query).await) });
            }
        }
    }

    fn moment(&self) -> Option<Moment<'_>> {
        let session = self.session.as_ref()?;
        Some(match &self.past {
            Some((at, seen)) => Moment { session, at: *at, seen: Cow::Borrowed(seen) },
            None => Moment::new(session, session.fleet().now()),
        })
    }

    /// After every change: what is drawn follows the clock, the lesson follows the fleet, and frames come while they are needed.
    fn follow(&mut self, ctx: &Context<Self>) {
        if let Some(session) = &mut self.session {
            if self.past.as_ref().map(|(at, _)| *at) != self.clock.past {
                self.past = self.clock.past.map(|at| (at, session.fleet().history().at(at)));
            }
            self.clock.keep_in_sight(session);
            if let Some(lesson) = self.lesson.as_ref().filter(|_| !self.clock.is_replaying()) {
                lesson.update(session);
            }
        }
        let mut drawn = std::mem::take(&mut self.drawn);
        if let Some(moment) = self.moment() {
            drawn.follow(&moment, self.view, self.selected, self.width);
        }
        self.drawn = drawn;
        if self.next_frame.is_none() && (self.is_busy() || self.clock.is_running()) {
            self.next_frame = Some(browser::next_frame(ctx, Message::Frame));
        }
    }

    fn is_busy(&self) -> bool {
        self.coming.is_some() || self.session.as_ref().is_some_and(FleetSession::is_busy)
    }

    fn frame(&mut self, ctx: &Context<Self>, at: f64) {
        self.next_frame = None;
        if let Some((mut session, purpose)) = self.coming.take() {
            if let Err(error) = self.clock.work(&mut session, clock::UNDRAWN_MS) {
                self.notice = format!("{} The simulation stopped at that point.", error.sentence());
            }
            match session.is_busy() {
                true => self.coming = Some((session, purpose)),
                false => {
                    self.came(ctx, session, purpose);
                    // The reader may have opened a drawer while the run was loading.
                    if self.sheet.is_some() {
                        self.fill_sheet();
                    }
                }
            }
        } else if let Some(session) = &mut self.session
            && let Err(error) = self.clock.frame(session, at)
        {
            self.clock.pause();
            self.refuse(&error.message);
        }
    }

    /// Begins to run a text undrawn. One that cannot be read is put into the editor.
    fn load(&mut self, text: &str, purpose: Purpose) {
        let watched = match &purpose {
            Purpose::Open(range) => Some(*range),
            Purpose::Show(wanted) => wanted.range,
            Purpose::Branch(_) => self.selected,
        };
        self.clock.pause();
        match FleetSession::load(text, watched) {
            Ok(session) => (self.coming, self.sheet) = (Some((session, purpose)), None),
            Err(error) => {
                (self.notice, self.draft, self.sheet) =
                    (error.sentence(), text.to_string().into(), Some(Sheet::Presets))
            }
        }
    }

    fn came(&mut self, ctx: &Context<Self>, mut session: FleetSession, purpose: Purpose) {
        match purpose {
            Purpose::Open(range) => self.open(ctx, &session, range),
            Purpose::Branch(statements) => match begin(&mut session, statements) {
                Ok(()) => {
                    let old = self.address();
                    self.show(session);
                    self.clock.play_unasked();
                    self.publish(ctx, After::Keep(old));
                }
                Err(error) => self.refuse(&error.message),
            },
            Purpose::Show(Wanted { at, range, view, fingerprint, plays, .. }) => {
                if fingerprint.is_some_and(|it| it != session.fingerprint()) {
                    if self.notice.is_empty() {
                        self.notice = "This state differs from the one that was shared. Either the run was stopped early, or this version of Quorarium simulates the run differently.".to_string();
                    }
                    self.notice.push(' ');
                    self.notice += "Older links may replay differently because PreVote, CheckQuorum, failover and leadership transfers now work as they do in CockroachDB and TiKV.";
                }
                let old = self.address();
                self.show(session);
                (self.selected, self.view) = (range, view);
                if let Some((at, session)) = at.zip(self.session.as_ref()) {
                    self.clock.seek(session, at);
                }
                if plays {
                    self.clock.play_unasked();
                }
                if old.is_some() {
                    self.publish(ctx, After::Keep(old));
                }
            }
        }
    }

    /// Gives the open drawer the text of the run. The Scenarios drawer shows a still, so the clock stops for it.
    fn fill_sheet(&mut self) {
        if self.sheet == Some(Sheet::Presets) {
            self.clock.pause();
        }
        if let Some(text) = self.moment().map(|it| it.session.to_scenario(it.at)) {
            self.draft = text.into();
        }
    }

    fn show(&mut self, session: FleetSession) {
        self.clock.begin(&session);
        (self.session, self.past, self.drawn, self.width) =
            (Some(session), None, Drawn::default(), 0);
    }

    fn refuse(&mut self, why: &str) {
        self.notice =
            format!("Couldn't do that: {why}{}", if why.ends_with('?') { "" } else { "." });
    }

    /// Hands a range of this fleet to the lab of Raft, as it is at the instant that is shown.
    fn open(&mut self, ctx: &Context<Self>, session: &FleetSession, range: RangeId) {
        let at = self.clock.at(session);
        match open_range(session.fleet(), range, at) {
            // A lesson stays where it is.
            Ok(lab) if self.lesson.is_some() => {
                ctx.link().send_future(address::open_beside(lab.to_whole_scenario()))
            }
            Ok(lab) => {
                self.clock.pause();
                ctx.props().page.hand_over(Destination::Lab, LabState::new(lab));
                ctx.link().send_message(Message::Do(UiAction::Task("leave".to_string())));
            }
            Err(Unrecorded::Unwatched) => self.load(&session.to_scenario(at), Purpose::Open(range)),
            Err(Unrecorded::Unfit(why)) => self.notice = format!("Couldn't open {range}: {why}."),
        }
    }

    fn apply(&mut self, ctx: &Context<Self>, action: UiAction) {
        self.notice.clear();
        let waits = self.lesson.as_ref().is_some_and(FleetLesson::waits)
            && self.clock.past.is_none()
            && !self.clock.is_running();
        match action {
            UiAction::Theme => {
                browser::toggle_theme();
                self.looks += 1;
            }
            UiAction::Present(_) => (self.is_presented, self.width) = (!self.is_presented, 0),
            UiAction::Close if self.sheet.is_some() => self.sheet = None,
            UiAction::Close
                if self.selected.is_none() && !self.is_presented && location::is_embed() =>
            {
                super::embed::parent::hand_back("Escape")
            }
            UiAction::Close => (self.selected, self.is_presented, self.width) = (None, false, 0),
            UiAction::NextView => self.view = View::ALL[(self.view as usize + 1) % View::ALL.len()],
            UiAction::Sheet(Sheet::Share) => self.publish(ctx, After::Copy),
            UiAction::Sheet(sheet) => {
                self.sheet = Some(sheet).filter(|it| self.sheet != Some(*it));
                self.fill_sheet();
            }
            UiAction::Task(words) => self.task(ctx, &words),
            _ if self.coming.is_some() => {}
            UiAction::Statement(lines) => self.act(ctx, &lines),
            UiAction::OpenSelected => {
                if let Some(range) = self
                    .selected
                    .filter(|it| self.moment().is_some_and(|moment| moment.range(*it).is_some()))
                    && let Some(session) = self.session.take()
                {
                    self.open(ctx, &session, range);
                    self.session = Some(session);
                }
            }
            UiAction::HostCommand(words) => self.guide(ctx, &words),
            UiAction::StepBy(1) | UiAction::TogglePlay if waits => self.guide(ctx, "on"),
            action => {
                if let Some(session) = &mut self.session {
                    self.clock.apply(session, &action);
                }
                if action == UiAction::TogglePlay {
                    self.publish(ctx, After::Nothing);
                }
            }
        }
    }

    /// Carries out statements, and plays on so that their effect is seen.
    fn act(&mut self, ctx: &Context<Self>, lines: &str) {
        let Some(session) = &mut self.session else { return };
        let statements = match lines.lines().map(parse_line).collect::<Result<Vec<_>, _>>() {
            Ok(statements) => statements.concat(),
            Err(error) => return self.refuse(&error.message),
        };
        if let Some(at) = self.clock.past {
            let text = session.to_scenario(at);
            return self.load(&text, Purpose::Branch(statements));
        }
        if let Err(error) = begin(session, statements) {
            return self.refuse(&error.message);
        }
        if !session.is_busy() {
            self.clock.play_unasked();
        }
        self.clock.make_room(session);
        self.publish(ctx, After::Nothing);
    }

    fn guide(&mut self, ctx: &Context<Self>, words: &str) {
        let (Some(lesson), Some(session)) = (&self.lesson, &mut self.session) else { return };
        match words {
            "restart" => self.arrive(ctx),
            "lab" => self.publish(ctx, After::Visit),
            _ => match lesson.command(session, words) {
                Ok(Some(from)) => {
                    self.clock.replay(session, from);
                    (self.past, self.drawn) = (None, Drawn::default());
                }
                Ok(None) => {}
                Err(why) => self.refuse(&why),
            },
        }
    }

    fn task(&mut self, ctx: &Context<Self>, words: &str) {
        match words.split_once(' ').unwrap_or((words, "")) {
            ("view", name) => self.view = View::of(name).unwrap_or_default(),
            ("range", name) => {
                let has_key =
                    |it: &RangeStatus| it.descriptor.as_ref().is_some_and(|it| it.contains(name));
                self.selected = RangeId::parse(name).or_else(|| {
                    self.moment()?.seen.ranges.iter().position(has_key).map(RangeId::at)
                });
                self.looks += 1;
                self.publish(ctx, After::Nothing);
            }
            ("open", _) => self.apply(ctx, UiAction::OpenSelected),
            ("leave", _) => self.publish(ctx, After::Lab),
            ("speed", thousandths) => {
                self.clock.speed = thousandths.parse().unwrap_or(self.clock.speed)
            }
            ("whole", _) => self.clock.shows_whole ^= true,
            ("preset", name) if let Some(preset) = PRESETS.iter().find(|it| it.name == name) => {
                self.load(preset.text, Purpose::Show(Wanted { plays: true, ..Wanted::default() }))
            }
            ("run", text) => self.load(text, Purpose::Show(Wanted::default())),
            ("stop", _) => match &mut self.coming {
                Some((session, Purpose::Show(_))) => session.stop(),
                _ => self.coming = None,
            },
            ("file", _) if let Some(file) = files::chosen() => {
                ctx.link().send_future(address::read_file(file))
            }
            ("save", _) if let Some(it) = self.moment() => {
                files::save("multi-raft.scenario", &it.session.to_scenario(it.at))
            }
            _ => {}
        }
    }
}

/// Carries out statements that take no time, and begins one that does.
fn begin(session: &mut FleetSession, statements: Vec<Statement>) -> Result<(), Diagnostic> {
    session.stop();
    statements.into_iter().try_for_each(|statement| {
        session.enqueue(statement);
        session.proceed(0)
    })
}
