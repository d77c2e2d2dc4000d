//! The player's component: it passes actions, keys and frames to a page, and keeps the address up to date.

use super::address::read_file;
use super::address_bar::{AddressBar, Made, Then};
use super::embedded::Reported;
use super::page::{Mode, Page};
use super::slides::{self, Slides};
use super::{Playable, Remote, Snapshot, sheets};
use crate::language::{in_english, tr};
use crate::link::Query;
use crate::web::action::{Commands, CommonTask, Sheet, UiAction};
use crate::web::browser::lazy::{Arrival, Chunks};
use crate::web::browser::{self, files, listen, location};
use crate::web::embed::options::Theme;
use crate::web::widgets::sheet::follow_sheet;
use crate::web::{dom_events, keys};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use std::any::Any;
use std::rc::Rc;
use web_sys::File;
use yew::prelude::*;

/// Creates a page from the parameters of its address, without those that the player reads itself.
type Open = dyn Fn(&Remote, Query) -> Box<dyn Playable>;

/// Draws the page that `open` creates. Each visit creates the page again.
pub fn player(
    page: &Page,
    query: &str,
    open: impl Fn(&Remote, Query) -> Box<dyn Playable> + 'static,
) -> Html {
    let props = Props { page: page.clone(), query: Query::parse(query), open: Rc::new(open) };
    html! { <Player key={page.visit} ..props /> }
}

#[derive(Clone, Properties)]
pub(super) struct Props {
    pub page: Page,
    query: Query,
    open: Rc<Open>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.page == other.page
    }
}

/// A change to the page, which has to downcast its argument.
type Change = Box<dyn FnOnce(&mut dyn Any)>;

pub(super) enum Message {
    Do(UiAction),
    Key(Event),
    Frame(f64),
    /// The page has been drawn, or the window has been resized.
    Measure,
    Dropped(File),
    Loaded(Arrival),
    Update(Change),
    Notice(String),
    /// The result of an action in the open sheet.
    Outcome(&'static str),
    Show(Option<Sheet>),
    Changed,
    /// Enough time has passed since a change to update the address.
    Rested,
    Keep(Snapshot),
    WithAddress(Then),
    Addressed(Made),
}

pub(super) struct Player {
    pub page: Box<dyn Playable>,
    pub chunks: Chunks,
    pub sheet: Option<Sheet>,
    pub search: String,
    pub has_keys: bool,
    pub notice: String,
    pub outcome: &'static str,
    pub address: AddressBar,
    pub slides: Option<Box<dyn Slides>>,
    pub reported: Reported,
    is_presenting: bool,
    sheet_opener: Option<String>,
    needs_measuring: bool,
    /// The request for the next frame, which is canceled when it is dropped.
    next_frame: Option<Box<dyn Any>>,
    _listeners: Vec<EventListener>,
}

/// Runs a page's code. A page that is opened only for the studio's stills stays in English, whatever the studio's language is.
fn in_language_of<T>(mode: &Mode, run: impl FnOnce() -> T) -> T {
    if matches!(mode, Mode::Still(_)) { in_english(run) } else { run() }
}

impl Component for Player {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Props { page, query, open } = ctx.props();
        let mut query = query.clone();
        if let Some(is_dark) = query.take_value("theme", |name| Theme::parse(name)?.is_dark()) {
            browser::set_theme(Some(is_dark));
        }
        let is_presenting = query.take_value("present", |it| (it == "1").then_some(())).is_some()
            && page.mode == Mode::Alone;
        let remote = Remote {
            send: ctx.link().callback(|it| it),
            page: page.clone(),
            opens_presenting: is_presenting,
        };
        let mut player = Player {
            page: in_language_of(&page.mode, || open(&remote, query)),
            chunks: Chunks::default(),
            sheet: None,
            search: String::new(),
            has_keys: true,
            notice: page.embedding().map(|it| it.problems.join(" ")).unwrap_or_default(),
            outcome: "",
            address: AddressBar::new(),
            slides: None,
            reported: Reported::default(),
            is_presenting,
            sheet_opener: None,
            needs_measuring: true,
            next_frame: None,
            _listeners: if matches!(page.mode, Mode::Still(_)) {
                Vec::new()
            } else {
                listeners(ctx)
            },
        };
        player.settle(ctx);
        player
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        self.needs_measuring |= !matches!(message, Message::Frame(_) | Message::Measure);
        match message {
            Message::Do(action) => self.apply(ctx, action),
            Message::Key(event) => {
                let Some(action) = self.key_action(ctx, &event) else { return false };
                event.prevent_default();
                self.apply(ctx, action);
            }
            Message::Frame(at) => {
                self.next_frame = None;
                let was_busy = self.page.is_busy();
                in_language_of(&ctx.props().page.mode, || self.page.tick(at));
                self.needs_measuring |= was_busy;
                if was_busy && !self.page.is_busy() {
                    self.hold_still(ctx);
                }
                if !self.page.is_moving() && !was_busy {
                    self.address.changed(ctx);
                }
            }
            Message::Measure => {
                self.slides.iter().for_each(|slides| slides.fit());
                if !self.page.measure() {
                    return false;
                }
                self.needs_measuring = true;
            }
            Message::Dropped(file) => self.open_file(ctx, file),
            Message::Loaded(arrival) => self.chunks.insert(arrival),
            Message::Update(change) => {
                in_language_of(&ctx.props().page.mode, || change(&mut *self.page))
            }
            Message::Notice(notice) if notice.is_empty() => return false,
            Message::Notice(notice) => {
                self.notice = format!("{} {notice}", self.notice).trim().to_string()
            }
            Message::Outcome(outcome) => self.outcome = outcome,
            Message::Show(sheet) => self.show(ctx, sheet),
            Message::Changed => self.address.changed(ctx),
            Message::Rested => self.update_address(ctx, None),
            Message::Keep(replaced) => {
                self.address.update(ctx, self.page.snapshot(), Some(replaced), None)
            }
            Message::WithAddress(then) => self.update_address(ctx, Some(then)),
            Message::Addressed(made) => {
                if self.address.show(ctx, made, self.is_presenting) {
                    let notice =
                        tr!("Use the browser's Back button to return to the previous run.");
                    ctx.link().send_message(Message::Notice(notice.to_string()));
                }
            }
        }
        self.settle(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.lay_out(ctx)
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if std::mem::take(&mut self.needs_measuring) {
            ctx.link().send_message(Message::Measure);
        }
        self.sheet_opener = follow_sheet(self.sheet, self.sheet_opener.take());
        self.page.after_render();
        if is_first {
            self.attend(ctx);
        }
        // By now the player has received any notice that the last command caused.
        self.report(ctx);
    }
}

fn listeners(ctx: &Context<Player>) -> Vec<EventListener> {
    vec![
        listen(ctx, "keydown", |event| Some(Message::Key(event.clone()))),
        listen(ctx, "resize", |_| Some(Message::Measure)),
        listen(ctx, "dragover", |event| dom_events::dropped(event).and(None)),
        listen(ctx, "drop", |event| dom_events::dropped(event).map(Message::Dropped)),
    ]
}

impl Player {
    pub fn apply(&mut self, ctx: &Context<Self>, action: UiAction) {
        self.outcome = "";
        match action {
            UiAction::Theme => browser::toggle_theme(),
            UiAction::Fetch => self.chunks.try_again(),
            UiAction::Keys(are_on) => self.has_keys = are_on,
            UiAction::Sheet(sheet) => {
                self.show(ctx, Some(sheet).filter(|it| self.sheet != Some(*it)))
            }
            UiAction::Close if self.sheet.is_some() => self.sheet = None,
            _ if let Some(task) = CommonTask::of(&action) => self.run(ctx, task),
            _ if let Some(command) = Commands::of(&action) => self.run_for_frame(ctx, command),
            UiAction::Present(ref words) if words.is_empty() => {
                (self.is_presenting, self.sheet) = (!self.is_presenting, None);
                self.address.changed(ctx);
            }
            // Selecting follows the focus, and is not something that the reader asked for.
            UiAction::Select(_) => {}
            action => {
                self.notice = self.perform(ctx, action).err().unwrap_or_default();
                self.address.changed(ctx);
            }
        }
    }

    /// Passes an action to the page.
    pub fn perform(&mut self, ctx: &Context<Self>, action: UiAction) -> Result<(), String> {
        match (action, &mut self.slides) {
            (UiAction::Present(words), Some(slides)) => slides.run(&words, &mut *self.page),
            (UiAction::Faster(by), _) => {
                let speed = self.page.playhead().map(|it| it.speeds.further(by));
                speed.map_or(Ok(()), |speed| self.page.apply(UiAction::Speed(speed)))
            }
            (action, _) => {
                self.check_allowed(ctx, &action)?;
                self.page.apply(action)
            }
        }
    }

    fn run(&mut self, ctx: &Context<Self>, task: CommonTask) {
        match task {
            CommonTask::Dismiss => self.notice.clear(),
            CommonTask::Search(words) => self.search = words,
            CommonTask::OpenFile => {
                files::chosen().into_iter().for_each(|file| self.open_file(ctx, file))
            }
            CommonTask::Save => {
                self.page
                    .script()
                    .iter()
                    .for_each(|text| files::save(&format!("{}.scenario", self.stem()), text));
            }
            CommonTask::CopyLink => {
                let Some(address) = self.address.text() else { return };
                let copied = files::copy(&(location::page() + address));
                ctx.link().send_future(async {
                    Message::Outcome(match copied.await {
                        true => tr!("Copied."),
                        false => tr!("The browser blocked access to the clipboard. Select the link and copy it yourself."),
                    })
                });
            }
        }
    }

    /// The name of the files that the page is saved as, without an extension.
    pub fn stem(&self) -> String {
        let path = self.address.text().unwrap_or_default();
        Query::split(path).0.trim_matches(['#', '/']).replace('/', "-")
    }

    fn open_file(&self, ctx: &Context<Self>, file: File) {
        if self.page.script().is_some() {
            ctx.link().send_future(async move {
                read_file(&file)
                    .await
                    .map_or_else(Message::Notice, |text| Message::Do(UiAction::Text(text)))
            });
        }
    }

    fn show(&mut self, ctx: &Context<Self>, sheet: Option<Sheet>) {
        self.sheet = sheet;
        self.search.clear();
        self.hold_still(ctx);
    }

    /// Pauses if the open sheet refers to one position, so that the run does not move on behind it.
    fn hold_still(&mut self, ctx: &Context<Self>) {
        if self.sheet.is_some_and(|sheet| sheet.needs_address() || sheet == Sheet::Editor) {
            if self.page.playhead().is_some_and(|playhead| playhead.is_playing) {
                self.notice = self.page.apply(UiAction::TogglePlay).err().unwrap_or_default();
            }
            self.address.current = None;
            self.update_address(ctx, None);
        }
    }

    pub fn update_address(&mut self, ctx: &Context<Self>, then: Option<Then>) {
        self.address.update(ctx, self.page.snapshot(), None, then);
    }

    fn key_action(&self, ctx: &Context<Self>, event: &Event) -> Option<UiAction> {
        let pressed = dom_events::key(event)?;
        let key =
            Some(pressed.as_key()).filter(|key| self.has_keys || !keys::is_single(key.name))?;
        let key = keys::Key { on: None, ..key };
        let presenting =
            self.slides.as_ref().and_then(|it| it.key_action(&key, self.sheet.is_some()));
        let own =
            presenting.or_else(|| self.page.key_action(&key)).or_else(|| self.hand_back(ctx, &key));
        own.or_else(|| keys::action(key).filter(|action| self.accepts(ctx, action)))
    }

    /// True if a key's usual action means something here. Other keys are left to the browser, which scrolls with them.
    fn accepts(&self, ctx: &Context<Self>, action: &UiAction) -> bool {
        let is_alone = ctx.props().page.mode == Mode::Alone;
        match action {
            UiAction::Close => true,
            UiAction::Sheet(Sheet::Share) => is_alone && self.page.toolbar().is_some(),
            UiAction::Sheet(_) => is_alone,
            UiAction::Present(_) => is_alone && self.page.caption().is_some(),
            UiAction::StepBy(_)
            | UiAction::Seek(_)
            | UiAction::End
            | UiAction::Headline(_)
            | UiAction::TogglePlay
            | UiAction::Faster(_)
            | UiAction::NextView => self.page.playhead().is_some(),
            _ => false,
        }
    }

    fn request_frame(&self, ctx: &Context<Self>) -> Box<dyn Any> {
        if ctx.props().page.embedding().is_none() || self.reported.is_ready() {
            return Box::new(browser::next_frame(ctx, Message::Frame));
        }
        // Browsers give no animation frames to an embed that is off screen, but its parent is waiting for it to be ready.
        let link = ctx.link().clone();
        Box::new(Timeout::new(0, move || link.send_message(Message::Frame(browser::now()))))
    }

    /// Starts what follows from a change: frames, downloads and presenter mode.
    fn settle(&mut self, ctx: &Context<Self>) {
        in_language_of(&ctx.props().page.mode, || self.page.refresh());
        if !self.page.is_moving() {
            self.next_frame = None;
        } else if self.next_frame.is_none() {
            self.next_frame = Some(self.request_frame(ctx));
        }
        let is_presenting =
            self.is_presenting && (self.page.is_busy() || self.page.caption().is_some());
        let requests = [
            self.sheet.and_then(|_| self.chunks.request(sheets::CODE)),
            is_presenting.then(|| self.chunks.request(slides::CODE)).flatten(),
        ];
        for loading in requests.into_iter().flatten() {
            ctx.link().send_future(async { Message::Loaded(loading.await) });
        }
        if !is_presenting {
            self.slides = None;
        } else if let (None, Some(start)) = (&self.slides, self.chunks.code(slides::CODE)) {
            self.slides = Some(start(ctx.link().callback(Message::Do)));
            self.update_address(ctx, None);
        }
        if let Some(slides) = &mut self.slides {
            slides.update(&*self.page, self.address.text());
        }
    }
}
