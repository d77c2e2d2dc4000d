//! With all rules on: every situation of a small cluster, counted, and what was not tried.

use super::job::{Report, Search, Searching};
use super::top;
use crate::catalog::find_protocol;
use crate::find::search::sizes;
use crate::protocol::value::grouped;
use crate::protocols::theory;
use crate::web::language::translated;
use crate::web::widgets::icon::{self, icon};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub name: &'static str,
}

pub struct AllRules {
    size: usize,
    searching: Searching,
}

pub enum Message {
    Size(usize),
    Report(Option<Report>),
    Stop,
}

fn start(ctx: &Context<AllRules>, size: usize) -> AllRules {
    let hear = ctx.link().callback(|report: Option<_>| Message::Report(report.flatten()));
    AllRules {
        size,
        searching: Searching::start(Search::All(ctx.props().name.to_string(), size), hear),
    }
}

impl Component for AllRules {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        start(ctx, 1)
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Size(size) => *self = start(ctx, size),
            Message::Report(report) => self.searching.hear(report),
            Message::Stop => self.searching.stop(),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (name, searching) = (ctx.props().name, &self.searching);
        let size = |(place, bounds): (usize, &crate::sim::explore::Bounds)| {
            html! {
                <button type="button" class="choice" aria-pressed={(place == self.size).to_string()} onclick={ctx.link().callback(move |_| Message::Size(place))}>
                    <span>{ bounds.briefly() }</span>
                </button>
            }
        };
        let sizes = find_protocol(name).and_then(|it| it.protocol()).map(sizes);
        translated(html! {
            <main class="find two">
                { top(find_protocol(name).map(|it| (name, it.title))) }
                <aside>
                    <p class="switch on"><b>{ "All rules on" }</b></p>
                    <h2>{ "Search bounds" }</h2>
                    <div class="choices">{ for sizes.iter().flatten().enumerate().map(size) }</div>
                    <a class="btn" href={format!("#/find/{name}")}>{ "Turn off a rule" }</a>
                </aside>
                <section class="result" aria-busy={searching.is_running().to_string()}>{ self.result(ctx) }</section>
            </main>
        })
    }
}

impl AllRules {
    fn result(&self, ctx: &Context<Self>) -> Html {
        let (searching, progress) = (&self.searching, self.searching.progress());
        let searched = progress.searched.clone().unwrap_or_default();
        let (count, depth) = (grouped(searched.situations), searched.depth);
        let (headline, says) = match progress.lengths.last() {
            Some(steps) => (
                "An invariant was violated.".to_string(),
                format!(
                    "The counterexample has {steps} steps. All rules are on, so this violation is a bug in Quorarium. Run `quorarium explore` to print the steps of the counterexample."
                ),
            ),
            None if searched.is_exhausted => (
                format!("No violation in any of {count} states."),
                format!(
                    "Each of them can be reached from the initial state in at most {depth} steps."
                ),
            ),
            None if searching.is_running() => (
                format!("{count} states explored so far."),
                format!("The search has covered every schedule of up to {depth} steps."),
            ),
            None => {
                let why = match () {
                    _ if searching.broke_down => "The search crashed.",
                    _ if searched.is_out_of_memory => {
                        "The search stopped because it reached its memory limit."
                    }
                    _ if progress.is_done => {
                        "The search stopped because it reached the maximum number of states allowed in the browser."
                    }
                    _ => "You stopped the search.",
                };
                (
                    "No violation found so far.".to_string(),
                    format!(
                        "The search explored {count} states. It covered every schedule of up to {depth} steps, but not all of the longer ones. {why}"
                    ),
                )
            }
        };
        let theorems = theory(ctx.props().name)
            .map_or(&[][..], |it| it.theorems)
            .iter()
            .filter(|_| progress.lengths.is_empty());
        let rate =
            (searched.situations as f64 * 1_000.0 / searching.milliseconds().max(1.0)) as u64;
        html! {
            <>
                <h1>{ headline }</h1>
                <p class="status" role="status">
                    <span>{ says }</span>
                    if searching.is_running() {
                        <button type="button" class="btn" onclick={ctx.link().callback(|_| Message::Stop)}>{ "Stop" }</button>
                    }
                </p>
                <ul class="inv">{ for theorems.map(|it| html! { <li class="i">{ icon(icon::TICK) }{ *it }</li> }) }</ul>
                <dl class="scope">
                    <dt>{ "Covered" }</dt><dd>{ format!("{}.", searched.scope) }</dd>
                    <dt>{ "Not covered" }</dt>
                    <dd>{ "The search does not cover larger clusters, schedules that exceed the search bounds, read requests, snapshots, membership changes or crashes in the middle of a write. The result therefore does not prove that the protocol is safe." }</dd>
                    <dt>{ "Method" }</dt>
                    <dd>{ "Two states count as one if they are identical up to a renaming that does not affect behavior (symmetry reduction). States are compared by a 64-bit hash, so a search of two million states has a 1 in 10 million chance of missing a state." }</dd>
                    <dt>{ "Speed" }</dt><dd class="pace">{ format!("{} states per second", grouped(rate)) }</dd>
                    <dt>{ "Checksum" }</dt><dd class="mono checksum">{ format!("{:016x}", searched.checksum) }</dd>
                </dl>
            </>
        }
    }
}
