//! The adversary: ballot after ballot, every message delivered, and still both values can be reached.

use super::road::figure;
use super::{dock, open_in_lab, top, transport_key, window_width};
use crate::find::counterexample::Figure;
use crate::find::undecided::{Hand, PROTOCOL, Undecided};
use crate::protocol::value::grouped;
use crate::render::undecided::picture;
use crate::render::{Frame, hue};
use crate::session::scene::{MessageEnd, MessageScene};
use crate::sim::adversary::{self, by_chance};
use crate::sim::explore::VALUES;
use crate::web::action::UiAction;
use crate::web::browser::{is_low, listen, prefers_reduced_motion};
use crate::web::dom_events;
use crate::web::language::translated;
use crate::web::widgets::icon::{self, icon};
use crate::web::widgets::memo::memo;
use crate::web::widgets::svg::Picture;
use gloo_events::EventListener;
use gloo_timers::callback::{Interval, Timeout};
use std::rc::Rc;
use yew::prelude::*;

/// The paces: a name, the milliseconds of a tick, and its steps.
const PACES: [(&str, u32, usize); 3] = [("Slow", 700, 1), ("Medium", 60, 1), ("Fast", 30, 4)];

/// The seeds with which chance is tried, and how many of them between two frames.
const SEEDS: usize = 1_000;
const SEEDS_AT_ONCE: usize = 20;

/// The bars of the histogram, and the steps of each; the last takes all longer runs.
const BARS: usize = 16;
const BAR: usize = 4;

/// What came of letting go at a step, for each seed so far: the steps until a value was chosen.
struct Tries {
    from: usize,
    steps: Vec<Option<usize>>,
    _next: Option<Timeout>,
}

pub struct Adversary {
    run: Undecided,
    step: usize,
    /// The messages under way, in the order in which they arrive.
    order: Vec<u64>,
    pace: usize,
    playing: Option<Interval>,
    tries: Option<Tries>,
    _listeners: [EventListener; 2],
}

pub enum Message {
    Do(UiAction),
    Tick,
    Pace(usize),
    Play(&'static str),
    Pick(u64),
    LetGo,
    HoldOn,
    Try,
    Lab,
    Resized,
}

impl Component for Adversary {
    type Message = Message;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let Some(mut run) = Undecided::new() else {
            unreachable!("the page has fetched the protocol")
        };
        let _listeners = [
            listen(ctx, "keydown", |event| transport_key(event).map(Message::Do)),
            listen(ctx, "resize", |_| Some(Message::Resized)),
        ];
        let order = run.order(Undecided::FIRST);
        let mut page = Adversary {
            run,
            step: Undecided::FIRST,
            order,
            pace: 1,
            playing: None,
            tries: None,
            _listeners,
        };
        if !prefers_reduced_motion() {
            page.play(ctx);
        }
        page
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Do(UiAction::TogglePlay) if self.playing.is_none() => self.play(ctx),
            Message::Do(action) => {
                self.playing = None;
                self.go_to(match action {
                    UiAction::StepBy(by) => self.step.saturating_add_signed(by as isize),
                    UiAction::Seek(step) => step as usize,
                    UiAction::End => self.run.moments.len(),
                    _ => self.step,
                });
            }
            Message::Tick => {
                let before = self.step;
                self.go_to(
                    before + if self.run.hand == Hand::Adversary { PACES[self.pace].2 } else { 1 },
                );
                self.playing.take_if(|_| self.step == before);
            }
            Message::Pace(pace) => {
                self.pace = pace;
                self.play(ctx);
            }
            Message::Play(value) => {
                self.run.play(self.step, value);
                self.tries = None;
                self.play(ctx);
            }
            Message::Pick(message) => {
                self.run.pick(self.step, message);
                (self.playing, self.tries) = (None, None);
                self.go_to(self.step + 1);
            }
            Message::LetGo => {
                self.run.continue_randomly(self.step);
                self.tries = Some(Tries { from: self.step, steps: Vec::new(), _next: None });
                self.try_more(ctx);
                self.play(ctx);
            }
            Message::HoldOn => {
                self.run.resume_adversary(self.step);
                (self.step, self.tries) = (self.run.moments.len(), None);
                self.play(ctx);
            }
            Message::Try => self.try_more(ctx),
            Message::Lab => open_in_lab(PROTOCOL, self.run.scenario(self.step), self.step as u64),
            Message::Resized => {}
        }
        self.order = self.run.order(self.step);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (link, now) = (ctx.link(), self.run.at(self.step));
        let press = link
            .batch_callback(|event: MouseEvent| dom_events::click_action(&event).map(Message::Do));
        let change = link
            .batch_callback(|event: InputEvent| dom_events::change_action(&event).map(Message::Do));
        let pace = |(place, (name, ..)): (usize, &(&str, u32, usize))| {
            html! {
                <button type="button" class={classes!((place == self.pace).then_some("on"))} aria-pressed={(place == self.pace).to_string()} onclick={link.callback(move |_| Message::Pace(place))}>{ *name }</button>
            }
        };
        translated(html! {
            <main class="find adversary" onclick={press} oninput={change}>
                { top(Some((PROTOCOL, "The adversary"))) }
                <section class="ballots-so-far">
                    <h1>{ self.run.headline(self.step) }</h1>
                    <p class="about" aria-live={if self.playing.is_some() { "off" } else { "polite" }}>{ now.line.as_ref().map_or("", |it| it.brief().0) }</p>
                    { self.chart(ctx) }
                </section>
                <section class="order">{ self.messages(ctx) }</section>
                <section class="chance">{ self.chance(ctx) }</section>
                { dock(self.playing.is_some(), self.step as u64, Undecided::FIRST as u64..=self.run.moments.len() as u64, html! {
                    <>
                        <div class="seg" role="group" aria-label="Playback speed">{ for PACES.iter().enumerate().map(pace) }</div>
                        <button type="button" class="btn lab" onclick={link.callback(|_| Message::Lab)}>{ "Open in lab" }</button>
                    </>
                }) }
            </main>
        })
    }
}

impl Adversary {
    fn play(&mut self, ctx: &Context<Self>) {
        let link = ctx.link().clone();
        // A future is short, and is to be followed with the eye.
        let every = if self.run.hand == Hand::Adversary {
            PACES[self.pace].1
        } else {
            PACES[self.pace].1.max(250)
        };
        self.playing = Some(Interval::new(every, move || link.send_message(Message::Tick)));
    }

    fn go_to(&mut self, step: usize) {
        while self.run.moments.len() < step && self.run.advance() {}
        self.step = step.clamp(Undecided::FIRST, self.run.moments.len());
    }

    fn try_more(&mut self, ctx: &Context<Self>) {
        let (Some(tries), link) = (&mut self.tries, ctx.link().clone()) else { return };
        let (world, done) = (&self.run.at(tries.from).world, tries.steps.len());
        tries.steps.extend(
            (done..done + SEEDS_AT_ONCE)
                .map(|seed| by_chance(world, seed as u32 + 1).map(|it| it.actions.len())),
        );
        tries._next = (tries.steps.len() < SEEDS)
            .then(|| Timeout::new(0, move || link.send_message(Message::Try)));
    }

    fn chart(&self, ctx: &Context<Self>) -> Html {
        let (values, width) = ([VALUES[0], VALUES[1]], window_width());
        let frame = Frame {
            width: (width - if width > 900 { 56 } else { 32 }).unsigned_abs(),
            height: if is_low() || width <= 900 { 220 } else { 320 },
        };
        let marks = self.run.marks(self.step);
        let future = |value: &'static str| {
            let steps = self.run.at(self.step).steps_to(value).filter(|it| *it > 0);
            html! {
                <button type="button" class="btn" disabled={steps.is_none()} onclick={ctx.link().callback(move |_| Message::Play(value))}>
                    { icon(icon::PLAY) }
                    { match steps { Some(1) => format!("{value} in 1 step"), Some(steps) => format!("{value} in {steps} steps"), None => value.to_string() } }
                </button>
            }
        };
        let label =
            "Chart of the run: how many more steps Paxos would need to choose one of the two values, tea or coffee"
                .to_string();
        html! {
            <div class="chart">
                { memo(Picture { shapes: Rc::new(picture(&marks, values, frame)), frame, label, role: "img" }) }
                <div class="futures" role="group" aria-label="Play a possible outcome">{ for values.map(future) }</div>
            </div>
        }
    }

    /// Each node with the messages that are on their way to it, the next one nearest.
    fn messages(&self, ctx: &Context<Self>) -> Html {
        let (now, scene) = (self.run.at(self.step), self.run.at(self.step).scene());
        let waiting: Vec<&MessageScene> = self
            .order
            .iter()
            .filter_map(|number| scene.messages.iter().find(|it| it.number == *number))
            .collect();
        let row = |(place, node): (usize, &crate::session::scene::NodeScene)| {
            let Some(view) = &node.view else { return Html::default() };
            let (mut highest, is_acceptor) = (view.epoch, !scene.proposers().contains(&place));
            let message = |it: &&MessageScene| {
                let (number, is_late) = (it.number, is_acceptor && it.epoch < highest);
                highest = highest.max(it.epoch);
                html! {
                    <button type="button" class={classes!("message", hue(it.epoch), it.is_reply.then_some("reply"))} disabled={now.chosen().is_some()} onclick={ctx.link().callback(move |_| Message::Pick(number))}>
                        <b>{ it.kind }</b><span>{ it.epoch.to_string() }</span>
                        if is_late { <small>{ "too late" }</small> }
                    </button>
                }
            };
            let own: Html =
                waiting.iter().filter(|it| it.to == MessageEnd::Node(place)).map(message).collect();
            let drawn = Figure {
                name: node.name.clone(),
                glyph: Some(view.glyph),
                epoch: view.epoch,
                badge: None,
            };
            // Keys have to reach a row that scrolls, also when its buttons are disabled.
            let tabindex = now.chosen().map(|_| "0");
            html! { <li class={classes!((!is_acceptor).then_some("proposer"))}>{ figure(Some(&drawn)) }<p><span class="sr">{ &node.name }</span>{ for view.card.iter().map(|it| html! { <span>{ it }</span> }) }</p><div {tabindex}>{ own }</div></li> }
        };
        html! {
            <>
                <h2>{ now.hand.description() }</h2>
                <p class="dim">{ "In each row, the message closest to the node arrives first. Click a message to deliver it now." }</p>
                <ul>{ for scene.nodes.iter().enumerate().map(row) }</ul>
            </>
        }
    }

    fn chance(&self, ctx: &Context<Self>) -> Html {
        let now = self.run.at(self.step);
        let steps =
            |steps: u64| if steps == 1 { "1 step".to_string() } else { format!("{steps} steps") };
        html! {
            <>
                <dl>
                    <div><dt>{ "age of oldest message" }</dt><dd>{ steps(adversary::longest_wait(&now.world)) }</dd></div>
                    <div><dt>{ "longest delay so far" }</dt><dd>{ steps(now.longest_wait) }</dd></div>
                </dl>
                if self.run.hand == Hand::Adversary {
                    <button type="button" class="btn pri" onclick={ctx.link().callback(|_| Message::LetGo)}>{ "Randomize order" }</button>
                } else {
                    <button type="button" class="btn pri" onclick={ctx.link().callback(|_| Message::HoldOn)}>{ "Rewind to the adversary" }</button>
                }
                { self.tries.as_ref().map_or_else(|| html! { <p class="about">{ "Basic Paxos is always safe, but it cannot guarantee termination, because messages might keep arriving in the order shown here. If you randomize the order, the simulator picks each step at random." }</p> }, histogram) }
            </>
        }
    }
}

fn histogram(tries: &Tries) -> Html {
    let mut steps: Vec<usize> = tries.steps.iter().flatten().copied().collect();
    steps.sort_unstable();
    let counts: Vec<usize> = (0..BARS)
        .map(|bar| steps.iter().filter(|it| (*it / BAR).min(BARS - 1) == bar).count())
        .collect();
    let most = counts.iter().copied().max().unwrap_or(0).max(1);
    let (chosen, all, median) = (
        grouped(steps.len() as u64),
        grouped(tries.steps.len() as u64),
        steps.get(steps.len() / 2).unwrap_or(&0),
    );
    let bar = |(bar, count): (usize, &usize)| {
        let (x, height) = ((bar * 25).to_string(), (count * 70).div_ceil(most));
        html! {
            <>
                <rect x={x.clone()} y={(70 - height).to_string()} width="23" height={height.to_string()} />
                if bar % 5 == 0 {
                    <text {x} y="86">{ if bar == 0 { "0 steps".to_string() } else { (bar * BAR).to_string() } }</text>
                }
            </>
        }
    };
    html! {
        <figure>
            <svg class="bars" viewBox="0 0 400 90" aria-hidden="true">
                { for counts.iter().enumerate().map(bar) }
            </svg>
            <figcaption class="about">{ format!("A value was chosen in {chosen} of {all} random runs. In half of those runs, it was chosen within {median} steps.") }</figcaption>
        </figure>
    }
}
