//! The lab's Yew component. It passes actions to the reducer and caches the pictures drawn from the state.

use super::drawing::Drawing;
use super::explorer::panel as explorer;
use super::focus::Focus;
use super::host::{Handled, HostProp, LabHost};
use super::navigation::visited;
use super::pointer::{Pointed, Pointer};
use super::rule_source::{self, Sources};
use super::scrolling::Scrolling;
use super::sharing::ScenarioText;
use super::state::{LabState, SEED};
use super::story::panel as story;
use super::tasks::Task;
use super::turns::Part;
use super::{address_bar, console, sheets, views};
use crate::catalog::find_protocol;
use crate::language::tr;
use crate::link::View;
use crate::protocols::ProtocolEntry;
use crate::web::action::UiAction;
use crate::web::browser::lazy::{Arrival, Chunks, Loading};
use crate::web::browser::{self, SizeWatch, listen};
use crate::web::player::page::{Destination, Page};
use crate::web::widgets::shell::lost;
use crate::web::{crash, dom_events, keys};
use gloo_events::EventListener;
use gloo_render::AnimationFrame;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct LabProps {
    pub protocol: AttrValue,
    pub page: Page,
    /// The host that opens the lab and lays it out. A lab without a host fills its own page.
    #[prop_or_default]
    pub host: Option<HostProp>,
}

/// An event that the component handles.
pub enum Message {
    Opened,
    /// A control asked for an action.
    Do(UiAction),
    /// A key was pressed, or the text in a field changed.
    Key(web_sys::Event),
    Loaded(Arrival),
    Task(Task),
    Visited(String),
    Pointer(web_sys::Event),
    /// An animation frame, with its timestamp in milliseconds.
    Frame(f64),
    Resized,
    /// The search of "Can this happen?" has a new report.
    Searched,
    /// The download of the rules' source code succeeded or failed.
    Sources(rule_source::File),
    /// The pointer's x position over the timeline, or `None` if the pointer has left it.
    Hover(Option<i32>),
}

pub struct Lab {
    /// The state, or an error message. The message is empty after the state has been handed to another page.
    pub state: Result<LabState, String>,
    pub chunks: Chunks,
    /// The host while the lab is shown to an audience.
    pub presenter: Option<Rc<dyn LabHost>>,
    pub drawing: Drawing,
    pub sources: Sources,
    pub scrolling: Scrolling,
    stage_watch: Option<SizeWatch>,
    focus: Focus,
    pointer: Pointer,
    next_frame: Option<AnimationFrame>,
    _listeners: [EventListener; 9],
}

impl Component for Lab {
    type Message = Message;
    type Properties = LabProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut lab = Lab {
            state: open(ctx.props()),
            chunks: Chunks::default(),
            presenter: None,
            drawing: Drawing::default(),
            sources: Sources::default(),
            scrolling: Scrolling::default(),
            stage_watch: None,
            focus: Focus::default(),
            pointer: Pointer::default(),
            next_frame: None,
            _listeners: [
                listen(ctx, "keydown", |event| Some(Message::Key(event.clone()))),
                listen(ctx, "input", |event| Some(Message::Key(event.clone()))),
                listen(ctx, "resize", |_| Some(Message::Resized)),
                listen(ctx, "pointerdown", |event| Some(Message::Pointer(event.clone()))),
                listen(ctx, "pointermove", |event| Some(Message::Pointer(event.clone()))),
                listen(ctx, "pointerup", |event| Some(Message::Pointer(event.clone()))),
                listen(ctx, "hashchange", |event| Some(Message::Visited(visited(event)))),
                listen(ctx, "dragover", |event| dom_events::dropped(event).and(None)),
                listen(ctx, "drop", |event| {
                    Some(Message::Task(Task::Dropped(dom_events::dropped(event)?)))
                }),
            ],
        };
        lab.arrive(ctx);
        lab.follow_console(ctx);
        lab.draw(ctx);
        ctx.link().send_message(Message::Opened);
        lab
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let zoom = self.zoom();
        let Ok(state) = &mut self.state else { return false };
        let is_frame = matches!(message, Message::Frame(_));
        match message {
            Message::Opened | Message::Searched => {}
            Message::Resized => {
                if !self.drawing.measure(zoom) {
                    return false;
                }
            }
            Message::Frame(at) => {
                self.next_frame = None;
                let host = ctx.props().host.as_ref();
                state.playback.pauses_at_consequences =
                    host.is_none_or(|host| host.0.pauses_at_consequences());
                state.tick(at);
            }
            Message::Sources(file) => self.sources.came(file),
            Message::Loaded(arrival) => self.chunks.insert(arrival),
            Message::Task(task) => self.run(ctx, task),
            Message::Visited(fragment) => self.visit(ctx, fragment),
            Message::Do(UiAction::Press(_)) if self.pointer.takes_click() => return false,
            Message::Do(action) => {
                self.apply(ctx, action);
                self.focus.ask_anew();
                self.address_now(ctx);
            }
            Message::Pointer(event) => {
                let scene = &state.run.shown.scene;
                match self.pointer.point(&event, &self.drawing, zoom, scene) {
                    Pointed::Nothing => return false,
                    Pointed::Moved => {}
                    Pointed::Action(action) => self.apply(ctx, action),
                }
            }
            Message::Key(event)
                if console::code(&self.chunks).is_some_and(|it| (it.input)(state, &event)) => {}
            Message::Key(event) => {
                let Some(action) = self.key_action(ctx, &event) else { return false };
                event.prevent_default();
                self.focus.follow_key(&action);
                self.apply(ctx, action);
            }
            Message::Hover(x) if self.drawing.views.hover(state, x) => {
                self.drawing.turns.redraw_all();
                return true;
            }
            Message::Hover(_) => return false,
        }
        self.settle(ctx);
        match is_frame && self.state.as_ref().is_ok_and(|state| state.playback.is_fast()) {
            true => self.drawing.turns.redraw_next(),
            false => self.drawing.turns.redraw_all(),
        }
        self.draw(ctx);
        true
    }

    fn changed(&mut self, _: &Context<Self>, _: &LabProps) -> bool {
        self.drawing.turns.redraw_all();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        match &self.state {
            Ok(state) => self.lay_out(ctx, state),
            Err(message) if message.is_empty() => Html::default(),
            Err(message) => lost(message),
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        self.watch_stage(ctx);
        if let Ok(state) = &self.state {
            let (has_views, is_presented) =
                (self.chunks.code(views::CODE).is_some(), self.presenter.is_some());
            if self.drawing.has_other_room(state, has_views, is_presented) || is_first {
                ctx.link().send_message(Message::Resized);
            }
            if self.drawing.turns.is_due(Part::Timeline) {
                self.drawing.views.place();
            }
            if self.drawing.turns.is_due(Part::Panel) {
                self.scrolling.follow(state, &self.drawing.views.reasons);
                if self.chunks.code(story::CODE).and(state.view_options.shown_story()).is_some() {
                    state.story.after_render();
                }
            }
            self.focus.lead(state);
        }
        if let (Ok(state), Some(console)) = (&mut self.state, console::code(&self.chunks)) {
            (console.after_render)(state);
        }
        if let Some(host) = self.host(ctx) {
            host.after_render();
        }
    }
}

impl Lab {
    pub fn apply(&mut self, ctx: &Context<Self>, action: UiAction) {
        let host = self.host(ctx);
        let Ok(state) = &mut self.state else { return };
        state.playback.reduced_motion = browser::prefers_reduced_motion();
        let handled = match host {
            Some(host) => host.apply(state, action),
            None => Handled::Pass(action),
        };
        let action = match handled {
            Handled::Done => return,
            Handled::Leave(destination) => return self.leave(ctx, destination),
            Handled::Pass(action) => action,
        };
        match action {
            UiAction::Story(_) | UiAction::Explore(_) if ctx.props().host.is_some() => return,
            UiAction::Theme => browser::toggle_theme(),
            UiAction::Fetch => self.chunks.try_again(),
            UiAction::Source(_) => self.sources.is_wanted = true,
            UiAction::Task(words) | UiAction::Command("lab", words) => {
                return self.run(ctx, Task::Words(words));
            }
            UiAction::Console(words) => {
                return console::code(&self.chunks).map_or((), |it| (it.apply)(state, &words));
            }
            UiAction::Text(text) => {
                state.sharing.is_opening = true;
                return self.run(ctx, Task::Read(Ok(ScenarioText::Given(text))));
            }
            UiAction::ToLesson => {
                if let Some(lesson) = &state.sharing.from_lesson {
                    let destination = Destination::Lesson(lesson.address.clone());
                    return self.leave(ctx, destination);
                }
            }
            _ => {}
        }
        state.apply(action);
    }

    /// Maps a key to an action. The host's bindings take priority.
    fn key_action(&self, ctx: &Context<Self>, event: &web_sys::Event) -> Option<UiAction> {
        let state = self.state.as_ref().ok()?;
        let name = event.dyn_ref::<KeyboardEvent>()?.key();
        if !state.view_options.has_keys && keys::is_single(&name) {
            return None;
        }
        let key = dom_events::key(event)?;
        let own = self.host(ctx).and_then(|host| host.key_action(&key.as_key()));
        own.or_else(|| keys::action(key.as_key()))
    }

    /// Hands the state to another page, which leaves this lab without one.
    fn leave(&mut self, ctx: &Context<Self>, destination: Destination) {
        if let Ok(state) = std::mem::replace(&mut self.state, Err(String::new())) {
            ctx.props().page.hand_over(destination, state);
        }
    }

    /// Starts the work that follows a state change: updating the URL, requesting a frame and fetching the files now needed.
    fn settle(&mut self, ctx: &Context<Self>) {
        let host = self.host(ctx);
        let Ok(state) = &mut self.state else { return };
        if ctx.props().host.is_none()
            && (state.view_options.is_exploring || !state.explorer.queue.is_empty())
        {
            load(ctx, self.chunks.request(explorer::CODE));
        }
        self.chunks
            .code(explorer::CODE)
            .into_iter()
            .for_each(|code| (code.update)(state, ctx.link()));
        if state.view_options.story.is_some() || !state.story.queue.is_empty() {
            load(ctx, self.chunks.request(story::CODE));
            self.chunks.code(story::CODE).into_iter().for_each(|code| (code.update)(state));
            address_bar::save_edit(state);
        }
        if (ctx.props().host.is_none() || state.sharing.is_embedded) && state.update_moment() {
            self.run(ctx, Task::MomentChanged);
        }
        let Ok(state) = &mut self.state else { return };
        if let Some(host) = host {
            host.after_update(state);
        }
        if !state.playback.is_moving() {
            self.next_frame = None;
        } else if self.next_frame.is_none() {
            self.next_frame = Some(browser::next_frame(ctx, Message::Frame));
        }
        if self.sources.need(state.view_options.source_rule.is_some()) {
            let fetch = rule_source::fetch(state.run.session().protocol());
            ctx.link().send_future(async { Message::Sources(fetch.await) });
        }
        let options = &state.view_options;
        let needs_views =
            options.view != View::Stage || options.panel.is_some() || options.shows_quorums;
        if options.sheet.is_some() {
            load(ctx, self.chunks.request(sheets::CODE));
        }
        if needs_views {
            load(ctx, self.chunks.request(views::CODE));
        }
        self.follow_console(ctx);
        self.present(ctx);
    }

    /// The stage gets whatever room its neighbors leave, and that depends on their contents, such as the lines in the panel.
    fn watch_stage(&mut self, ctx: &Context<Self>) {
        let stage = self.drawing.stage.cast::<web_sys::Element>();
        if self.stage_watch.as_ref().map(|watch| &watch.element) != stage.as_ref() {
            let link = ctx.link().clone();
            let resized = move || {
                if !crash::has_panicked() {
                    link.send_message(Message::Resized);
                }
            };
            self.stage_watch = stage.and_then(|stage| SizeWatch::new(stage, resized));
        }
    }

    fn follow_console(&mut self, ctx: &Context<Self>) {
        // The presenter is not asked, because it outlasts the presentation by one update.
        let host = ctx.props().host.as_ref().map(|HostProp(host)| &**host);
        if let Ok(state) = &mut self.state {
            load(ctx, console::follow(state, host, &mut self.chunks));
        }
    }

    fn draw(&mut self, ctx: &Context<Self>) {
        let host = self.host(ctx);
        if let Ok(state) = &mut self.state {
            self.drawing.draw(state, host.as_deref(), &self.pointer, self.chunks.code(views::CODE));
        }
    }
}

/// Hands a chunk to the lab when its download has finished.
pub(crate) fn load(ctx: &Context<Lab>, loading: Option<Loading<Arrival>>) {
    if let Some(loading) = loading {
        ctx.link().send_future(async { Message::Loaded(loading.await) });
    }
}

fn open(props: &LabProps) -> Result<LabState, String> {
    if let Some(HostProp(host)) = &props.host {
        return host.open();
    }
    if let Some(mut state) = props.page.take_over::<LabState>(&Destination::Lab)
        && props.protocol == state.run.session().protocol()
    {
        state.run.retranslate();
        return Ok(state);
    }
    match find_protocol(&props.protocol).and_then(ProtocolEntry::protocol) {
        Some(protocol) => LabState::fresh(protocol, SEED, &[]),
        None => Err(tr!("Unknown protocol \"{name}\".", name = props.protocol)),
    }
}
