//! One rule off: the guess, the search with its falling number, and then the road.

use super::job::{Report, Search, Searching};
use super::{dock, open_in_lab, road, top, transport_key, window_width};
use crate::find::Case;
use crate::find::counterexample::Counterexample;
use crate::find::search::{Progress, milestones};
use crate::protocol::value::grouped;
use crate::scenario::statement::MACHINE;
use crate::sim::swarm::Failure;
use crate::web::action::UiAction;
use crate::web::browser::{listen, location, prefers_reduced_motion};
use crate::web::dom_events;
use crate::web::language::translated;
use crate::web::widgets::icon::{self, icon};
use gloo_events::EventListener;
use gloo_timers::callback::Interval;
use yew::prelude::*;

/// The milliseconds for which a falling number is shown, and a step of the road.
const FALLS_EVERY: u32 = 160;
const PLAYS_EVERY: u32 = 1_600;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub case: Case,
    /// The place of a guess that was made already.
    pub guess: Option<usize>,
}

pub struct OneRule {
    guess: Option<&'static str>,
    searching: Option<Searching>,
    /// The number of lengths that were shown, and what shows the next.
    shown: usize,
    falling: Option<Interval>,
    road: Option<Counterexample>,
    step: u64,
    playing: Option<Interval>,
    is_side_by_side: bool,
    _listeners: [EventListener; 2],
}

pub enum Message {
    Guess(&'static str),
    Report(Option<Report>),
    Fall,
    Stop,
    Do(UiAction),
    Next,
    /// Side by side at a step, or the road.
    Show(Option<u64>),
    /// Opens the lab, with the rule on or off.
    Lab(bool),
    Resized,
}

impl Component for OneRule {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        if let Some(guess) =
            ctx.props().guess.and_then(|place| ctx.props().case.guesses().get(place).copied())
        {
            ctx.link().send_message(Message::Guess(guess));
        }
        let _listeners = [
            listen(ctx, "keydown", |event| transport_key(event).map(Message::Do)),
            listen(ctx, "resize", |_| Some(Message::Resized)),
        ];
        OneRule {
            guess: None,
            searching: None,
            shown: 0,
            falling: None,
            road: None,
            step: 0,
            playing: None,
            is_side_by_side: false,
            _listeners,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let (case, link) = (&ctx.props().case, ctx.link().clone());
        let name = case.protocol.profile().name;
        match message {
            Message::Guess(guess) => {
                self.guess = Some(guess);
                // The way back from the lab, and a link, lead to the result.
                let place = case.guesses().iter().position(|it| *it == guess).unwrap_or_default();
                location::set_address(
                    &format!("#/find/{name}?rule={}&guess={place}", case.rule.id),
                    false,
                );
                if self
                    .searching
                    .as_ref()
                    .is_none_or(|it| !it.is_running() && !it.progress().is_done)
                {
                    let hear = link.callback(|report: Option<_>| Message::Report(report.flatten()));
                    self.searching = Some(Searching::start(
                        Search::Without(name.to_string(), case.rule.id.to_string()),
                        hear,
                    ));
                    (self.shown, self.road, self.playing) = (0, None, None);
                    self.falling =
                        Some(Interval::new(FALLS_EVERY, move || link.send_message(Message::Fall)));
                }
            }
            Message::Report(report) => {
                self.searching.iter_mut().for_each(|it| it.hear(report.clone()));
                self.shown = self.shown.max(self.found().min(1));
            }
            Message::Fall if prefers_reduced_motion() => self.shown = self.found(),
            Message::Fall => self.shown += (self.found() - self.shown).div_ceil(3),
            Message::Stop => {
                self.searching.iter_mut().for_each(Searching::stop);
                self.shown = self.found();
            }
            Message::Do(UiAction::TogglePlay) if self.playing.is_none() && self.road.is_some() => {
                self.step = if self.step < self.last() { self.step + 1 } else { 1 };
                self.playing =
                    Some(Interval::new(PLAYS_EVERY, move || link.send_message(Message::Next)));
            }
            Message::Do(action) => {
                let step = match action {
                    UiAction::StepBy(by) => self.step.saturating_add_signed(by),
                    UiAction::Seek(step) => step,
                    UiAction::End => self.last(),
                    _ => self.step,
                };
                (self.step, self.playing) = (step.clamp(1, self.last()), None);
            }
            Message::Next if self.step < self.last() => self.step += 1,
            Message::Next => self.playing = None,
            Message::Show(step) => {
                (self.is_side_by_side, self.step) = (step.is_some(), step.unwrap_or(self.step))
            }
            Message::Lab(is_on) => {
                let off = self.searching.as_ref().and_then(|it| it.progress().scenario.clone());
                if let Some((road, off)) = self.road.as_ref().zip(off) {
                    let (text, last) = if is_on {
                        (road.with_rule.clone(), road.on.len() as u64)
                    } else {
                        (off, self.step)
                    };
                    open_in_lab(name, text, self.step.min(last));
                }
            }
            Message::Resized => {}
        }
        self.lay_road(case);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (case, link) = (&ctx.props().case, ctx.link());
        let profile = case.protocol.profile();
        let press = link
            .batch_callback(|event: MouseEvent| dom_events::click_action(&event).map(Message::Do));
        let change = link
            .batch_callback(|event: InputEvent| dom_events::change_action(&event).map(Message::Do));
        translated(html! {
            <main class={classes!("find", "two", self.searching.is_some().then_some("guessed"))} onclick={press} oninput={change}>
                { top(Some((profile.name, profile.title))) }
                { self.aside(ctx) }
                if let Some(searching) = &self.searching {
                    <section class="result" aria-busy={self.falling.is_some().to_string()}>{ self.result(ctx, searching) }</section>
                }
                if self.road.is_some() {
                    { dock(self.playing.is_some(), self.step, 1..=self.last(), html! {
                        <>
                            <button type="button" class="btn" aria-pressed={self.is_side_by_side.to_string()} onclick={link.callback({
                                let step = (!self.is_side_by_side).then_some(self.step);
                                move |_| Message::Show(step)
                            })}>{ icon(icon::TABLES) }{ "Side by side" }</button>
                            <button type="button" class="btn lab" onclick={link.callback(|_| Message::Lab(false))}>{ "Open in lab" }</button>
                            <p class="inv"><span class="i bad">{ icon(icon::CROSS) }{ case.failure.theorem() }</span></p>
                        </>
                    }) }
                }
            </main>
        })
    }
}

impl OneRule {
    /// The number of lengths that the search has reached.
    fn found(&self) -> usize {
        self.searching.as_ref().map_or(0, |it| it.progress().lengths.len())
    }

    fn last(&self) -> u64 {
        self.road.as_ref().map_or(1, |road| road.off.len() as u64)
    }

    /// The road comes when the number has stopped falling.
    fn lay_road(&mut self, case: &Case) {
        let Some(searching) =
            self.searching.as_ref().filter(|it| !it.is_running() && self.shown == self.found())
        else {
            return;
        };
        if self.falling.take().is_some() {
            self.road = searching
                .progress()
                .scenario
                .as_ref()
                .and_then(|text| Counterexample::new(case, text).ok());
            self.step = self.road.as_ref().map_or(0, |road| road.parts);
        }
    }

    fn aside(&self, ctx: &Context<Self>) -> Html {
        let case = &ctx.props().case;
        let broken = self
            .road
            .as_ref()
            .and_then(|road| road.off.last())
            .map_or(&[][..], |it| &it.scene.broken);
        let choice = |harm: &'static str| {
            let (is_guessed, happens) =
                (self.guess == Some(harm), self.shown > 0 && harm == case.description());
            html! {
                <button type="button" class={classes!("choice", happens.then_some("happens"))} aria-pressed={is_guessed.to_string()} onclick={ctx.link().callback(move |_| Message::Guess(harm))}>
                    <span>{ harm }</span>
                    if happens {
                        <small>{ icon(icon::TICK) }{ "this happens" }</small>
                    } else if broken.iter().any(|it| crate::find::describe_violation(case.protocol.profile().name, it) == Some(harm)) {
                        <small>{ icon(icon::TICK) }{ "this happens too" }</small>
                    } else if is_guessed {
                        <small>{ if self.road.is_some() { "your guess, not seen in this run" } else { "your guess" } }</small>
                    }
                </button>
            }
        };
        html! {
            <aside>
                <p class="switch"><b>{ case.title }</b><small>{ format!("off · {}", case.rule.section) }</small></p>
                // It would give the answer away.
                if self.searching.is_some() {
                    <p class="says">{ case.rule.says }</p>
                }
                <h2>{ "What can go wrong without this rule?" }</h2>
                <div class="choices">{ for case.guesses().into_iter().map(choice) }</div>
                if self.road.is_some() {
                    <p class="says">{ "The search looks for only one kind of violation. That violation may lead to others, and different runs may fail in different ways." }</p>
                }
                <a class="btn" href={format!("#/find/{}", case.protocol.profile().name)}>{ "Try another rule" }</a>
            </aside>
        }
    }

    fn result(&self, ctx: &Context<Self>, searching: &Searching) -> Html {
        let (case, progress) = (&ctx.props().case, searching.progress());
        let headline = match self.shown {
            0 if searching.is_running() => "Searching…".to_string(),
            0 => "No violation found so far.".to_string(),
            _ => format!("{}.", case.description()),
        };
        let lengths = milestones(&progress.lengths[..self.shown]);
        let longest_bar = u64::from(window_width().clamp(0, 1_440).unsigned_abs()) / 5;
        let length = |(place, steps): (usize, &u64)| {
            html! {
                <li class={classes!((place + 1 == lengths.len()).then_some("now"))}>
                    <b>{ steps }</b>
                <svg width={(steps * longest_bar / lengths[0]).max(3).to_string()} height="10" aria-hidden="true"><rect width="100%" height="10" rx="3" /></svg>
                </li>
            }
        };
        let is_shortest = self.shown == self.found() && progress.is_shortest();
        html! {
            <>
                <h1>{ headline }</h1>
                <div class="falling">
                    if !lengths.is_empty() {
                        <ol aria-label="Length of the shortest counterexample as the search progressed">{ for lengths.iter().enumerate().map(length) }</ol>
                    }
                    <p class="status" role="status">
                        if !lengths.is_empty() {
                            <b>{ "steps" }</b>
                        }
                        <span>{ if is_shortest { "No shorter counterexample exists.".to_string() } else { state(searching) } }</span>
                    </p>
                    if searching.is_running() {
                        <button type="button" class="btn stop" onclick={ctx.link().callback(|_| Message::Stop)}>{ "Stop" }</button>
                    }
                </div>
                if let Some(road) = &self.road {
                    if self.is_side_by_side {
                        { road::stages(road, self.step, &ctx.link().callback(Message::Lab)) }
                    } else {
                        { road::road(case, road, progress.no_return, self.step, &ctx.link().callback(|step| Message::Show(Some(step)))) }
                    }
                    <p class="small">{ small_print(case, progress) }</p>
                }
            </>
        }
    }
}

/// Where the search stands, while it is not proved that no way is shorter.
fn state(searching: &Searching) -> String {
    let progress = searching.progress();
    let runs = grouped(progress.runs.into());
    let ended = match () {
        _ if searching.broke_down => " The search crashed.",
        _ if progress.searched.as_ref().is_some_and(|it| it.is_out_of_memory) => {
            " The search stopped because it reached its memory limit."
        }
        _ => "",
    };
    match &progress.searched {
        _ if progress.scenario.is_none() && searching.is_running() => {
            format!("No violation yet after {runs} random runs.")
        }
        _ if progress.scenario.is_none() && progress.is_done => {
            format!(
                "The search stopped after {runs} random runs, which is the limit in the browser. This result does not prove that the protocol is safe without the rule."
            )
        }
        _ if progress.scenario.is_none() => format!(
            "The search found no violation in {runs} random runs. This result does not prove that the protocol is safe without the rule. Guess again to restart the search.{ended}"
        ),
        _ if progress.is_stored && progress.lengths.len() == 1 => {
            format!(
                "The search found no violation in {runs} random runs, so the page shows a saved counterexample."
            )
        }
        _ if progress.is_stored => {
            "This is a saved counterexample, which is shorter than any that the search found."
                .to_string()
        }
        Some(searched) => {
            format!(
                "This is the shortest counterexample so far. Any counterexample needs more than {} steps.{ended}",
                searched.depth
            )
        }
        None => format!("This is the shortest counterexample so far.{ended}"),
    }
}

/// What was searched, and on which cluster.
fn small_print(case: &Case, progress: &Progress) -> String {
    let set = progress
        .scenario
        .iter()
        .flat_map(|text| text.lines())
        .filter_map(|line| line.strip_prefix("set "));
    let set: Vec<&str> = set.filter(|it| !it.starts_with(MACHINE)).collect();
    let set = (!set.is_empty())
        .then(|| format!("This run uses the following lab settings: {}.", set.join(", ")));
    let searched = progress.searched.as_ref().map(|it| {
        format!(
            "The search looked for this violation in every schedule of up to {} steps ({} states). Scope: {}.",
            it.depth,
            grouped(it.situations),
            it.scope
        )
    });
    let sooner = (case.failure == Failure::LostWrite).then(|| {
        "Leader Completeness can be violated in fewer steps if no client is waiting for the entry that is lost.".to_string()
    });
    set.into_iter().chain(searched).chain(sooner).collect::<Vec<_>>().join(" ")
}
