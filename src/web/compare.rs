//! The comparisons: one script run by several protocols, on one clock. All of it is fetched when it is first opened.
//!
//! The address names the script, and in the parameters of every link ([`super::link`]) the text of a changed one, the
//! view, and as its step the instant in microseconds.

mod clock;
mod columns;
mod dock;
mod list;
mod numbers;
mod opening;
mod script_editor;

use super::action::UiAction;
use super::browser::{self, files, listen, location};
use super::lab::tasks::REST_MS;
use super::pace::{Pace, Tween};
use super::player::page::Page;
use super::{dom_events, keys};
use crate::compare::{Comparison, find_comparison, with_seed};
use crate::link::{Link, Source, View, quotable};
use crate::protocol::time::Micros;
use crate::render::Frame;
use crate::web::browser::lazy::lazy;
use crate::web::language::translated;
use columns::{Column, Room};
use gloo_events::EventListener;
use gloo_render::AnimationFrame;
use gloo_timers::future::TimeoutFuture;
use opening::{Came, Packed};
use script_editor::Draft;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// The name and the query of an address.
#[derive(Clone, PartialEq, Properties)]
pub struct CompareProps {
    script: AttrValue,
    query: AttrValue,
}

/// The styles.
pub const STYLE: &str = concat!(
    include_str!("../../static/compare-pictures.css"),
    include_str!("../../static/compare.css"),
    include_str!("../../static/cards.css")
);

lazy!(CODE: fn(&Page, &str, &str) -> Html, compare, STYLE, page);

/// The place of an address.
pub fn page(_page: &Page, script: &str, query: &str) -> Html {
    html! { <Compare script={script.to_string()} query={query.to_string()} /> }
}

/// News from outside.
pub enum Message {
    /// A control asked for an action.
    Do(UiAction),
    /// News that opening it waited for.
    Came(Came),
    /// The texts of the columns and of the whole were packed for links.
    Packed(Packed),
    /// A tick: the browser draws, at this time in milliseconds.
    Frame(f64),
    /// The window, or what stands in it, has another size.
    Resized,
    /// The reader chose another seed.
    Seed(String),
    /// An edit of the script.
    Edit(script_editor::Edit),
    /// The address of this moment is to be copied.
    Share,
    /// The outcome of an action.
    Done(&'static str),
    /// The reader tries again to fetch what did not come.
    Again,
    /// The reader has rested since the change with this number.
    Rested(u32),
}

/// The component.
pub struct Compare {
    link: Link,
    /// The text of the comparison that is shown, or is being opened.
    text: String,
    comparison: Option<Comparison>,
    columns: Vec<Column>,
    packed: Packed,
    at: Micros,
    view: View,
    pace: Pace,
    next_frame: Option<AnimationFrame>,
    is_playing: bool,
    /// The step that is crossing the stages.
    tween: Option<Tween>,
    /// The room for a column's stage, and for the script.
    room: (Frame, u32),
    stage: NodeRef,
    script: NodeRef,
    /// The room was measured for so many columns and this view.
    measured: (usize, View),
    draft: Option<Draft>,
    /// The sheet was open when the page was drawn last.
    was_open: bool,
    is_waiting: bool,
    /// The sentence about a wrong address, or about an action that could not be done.
    problem: String,
    /// The problems of an address whose comparison is yet to be opened.
    unread: Vec<String>,
    done: &'static str,
    changes: u32,
    _listeners: [EventListener; 2],
}

impl Component for Compare {
    type Message = Message;
    type Properties = CompareProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut compare = Compare {
            link: Link::default(),
            text: String::new(),
            comparison: None,
            columns: Vec::new(),
            packed: Packed::default(),
            at: Micros::ZERO,
            view: View::SpaceTime,
            pace: Pace::new(),
            next_frame: None,
            is_playing: false,
            tween: None,
            room: (Frame { width: 460, height: 230 }, 1_000),
            stage: NodeRef::default(),
            script: NodeRef::default(),
            measured: (0, View::SpaceTime),
            draft: None,
            was_open: false,
            is_waiting: false,
            problem: String::new(),
            unread: Vec::new(),
            done: "",
            changes: 0,
            _listeners: [
                listen(ctx, "keydown", key),
                listen(ctx, "resize", |_| Some(Message::Resized)),
            ],
        };
        compare.arrive(ctx);
        compare
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &CompareProps) -> bool {
        self.arrive(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Do(action) => self.apply(ctx, action),
            Message::Came(came) => self.came(ctx, came),
            Message::Packed(packed) => self.packed = packed,
            Message::Frame(at) => self.frame(ctx, at),
            Message::Resized => {
                let room = self.measure();
                if room == self.room {
                    return false;
                }
                self.room = room;
            }
            Message::Seed(seed) => self.reseed(ctx, &seed),
            Message::Edit(edit) => self.edit(ctx, edit),
            Message::Share => self.share(ctx),
            Message::Done(says) => self.done = says,
            Message::Again => self.arrive(ctx),
            Message::Rested(changes) => {
                if changes == self.changes && self.next_frame.is_none() {
                    self.follow(ctx);
                }
                return false;
            }
        }
        self.draw();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        translated(self.in_english(ctx))
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        let room = (self.columns.len(), self.view);
        if is_first || std::mem::replace(&mut self.measured, room) != room {
            ctx.link().send_message(Message::Resized);
        }
        self.lead_focus();
    }
}

impl Compare {
    fn in_english(&self, ctx: &Context<Self>) -> Html {
        let press = ctx
            .link()
            .batch_callback(|event: MouseEvent| dom_events::click_action(&event).map(Message::Do));
        let change = ctx
            .link()
            .batch_callback(|event: InputEvent| dom_events::change_action(&event).map(Message::Do));
        html! {
            <main class="compare" onclick={press} oninput={change} aria-busy={self.is_waiting.to_string()}>
                { self.top(ctx) }
                { self.notices() }
                if let Some(comparison) = &self.comparison {
                    <div class="question">
                        <h1>{ &comparison.question }</h1>
                        <p>{ &comparison.about }</p>
                    </div>
                    { match self.view {
                        View::Tables => numbers::numbers(comparison),
                        View::Stage => html! {
                            <div class="cols">
                                { for self.columns.iter().enumerate().map(|(place, column)| {
                                    self.column(comparison, place, column)
                                }) }
                            </div>
                        },
                        View::SpaceTime => html! {
                            <div class="runs">
                                { for self.columns.iter().enumerate().map(|(place, column)| {
                                    self.row(comparison, place, column)
                                }) }
                            </div>
                        },
                    } }
                    { self.dock(ctx, comparison) }
                } else if !self.is_waiting && self.draft.is_none() {
                    { list::list(&self.problem, ctx.link().callback(|_| Message::Again)) }
                }
                { self.sheet(ctx) }
            </main>
        }
    }

    /// Draws this instant.
    fn draw(&mut self) {
        let Some(comparison) = &mut self.comparison else { return };
        for run in &mut comparison.runs {
            let step = run.step_at(self.at);
            run.session.seek(step);
        }
        let now = (self.at, self.is_playing);
        let room = match self.view {
            View::SpaceTime => Room::Clock(self.room.1),
            _ => Room::Stages(self.room.0),
        };
        let draw = |run| Column::new(comparison, run, now, room);
        self.columns = comparison.runs.iter().map(draw).collect();
    }

    fn apply(&mut self, ctx: &Context<Self>, action: UiAction) {
        self.done = "";
        match action {
            UiAction::Theme => browser::toggle_theme(),
            UiAction::Close => self.edit(ctx, script_editor::Edit::Close),
            UiAction::View(view) => self.view = view,
            UiAction::NextView => self.view = self.view.next(),
            UiAction::Faster(by) => self.pace.speed = self.pace.speed.further(by),
            UiAction::TogglePlay => self.toggle_play(),
            moved => self.move_by(&moved),
        }
        self.run_frames(ctx);
        self.rest(ctx);
    }

    fn reseed(&mut self, ctx: &Context<Self>, seed: &str) {
        let Ok(number) = seed.trim().parse() else {
            self.problem = format!(
                "\"{}\" is not a valid seed. Enter a whole number from 0 to {}.",
                quotable(seed),
                u32::MAX
            );
            return;
        };
        match with_seed(&self.text, number) {
            Ok(text) => self.run(ctx, text),
            Err(errors) => self.problem = opening::sentences(&errors).join(" "),
        }
    }

    /// The room for a column's stage and for the script, as the style sheet gives it.
    fn measure(&self) -> (Frame, u32) {
        let pixels = |length: f64| length.clamp(1.0, 8_000.0) as u32;
        let bounds = |node: &NodeRef| Some(node.cast::<Element>()?.get_bounding_client_rect());
        let frame = bounds(&self.stage).map_or(self.room.0, |it| Frame {
            width: pixels(it.width()),
            height: pixels(it.height()),
        });
        (frame, bounds(&self.script).map_or(self.room.1, |it| pixels(it.width())))
    }
}

impl Compare {
    /// The link to this moment, from the `#` on.
    fn fragment(&self, ctx: &Context<Self>) -> String {
        let script = &ctx.props().script;
        let is_named = find_comparison(script).is_some_and(|known| known.text == self.text);
        let own = self.packed.whole.clone().filter(|_| !is_named);
        let link = Link {
            source: own.map(Source::Packed),
            step: Some(self.at.0),
            view: Some(self.view),
            ..Link::default()
        };
        format!("#/compare/{script}?{}", link.print())
    }

    /// Lets the address follow when the reader rests.
    fn rest(&mut self, ctx: &Context<Self>) {
        self.changes += 1;
        let changes = self.changes;
        ctx.link().send_future(async move {
            TimeoutFuture::new(REST_MS).await;
            Message::Rested(changes)
        });
    }

    fn share(&mut self, ctx: &Context<Self>) {
        let fragment = self.fragment(ctx);
        let address = format!("{}{fragment}", location::page());
        location::set_address(&fragment, false);
        let copied = files::copy(&address);
        ctx.link().send_future(async {
            Message::Done(if copied.await {
                "Copied a link to this point in the run."
            } else {
                "Couldn't copy the link. Copy it from the address bar instead."
            })
        });
    }
}

fn key(event: &web_sys::Event) -> Option<Message> {
    let action = match keys::action(dom_events::key(event)?.as_key())? {
        // A comparison has no headlines.
        UiAction::Headline(is_forward) => UiAction::StepBy(if is_forward { 1 } else { -1 }),
        action => action,
    };
    let is_ours = matches!(
        action,
        UiAction::StepBy(_)
            | UiAction::Seek(_)
            | UiAction::End
            | UiAction::TogglePlay
            | UiAction::NextView
            | UiAction::Faster(_)
            | UiAction::Close
    );
    is_ours.then(|| {
        event.prevent_default();
        Message::Do(action)
    })
}

/// The present value of a field.
fn value_of(event: &Event) -> String {
    let field = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
    field.map(|field| field.value()).unwrap_or_default()
}
