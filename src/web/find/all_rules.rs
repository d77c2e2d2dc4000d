//! All rules on: every reachable state of a small cluster is checked, and the page says what that does not cover.

use super::job::{Search, Searching};
use super::{NO_RULE, read_link, toolbar};
use crate::web::action::commands::commands;
use crate::web::action::{Commands, UiAction};
use crate::web::icons;
use crate::web::player::address::Snapshot;
use crate::web::player::header::Toolbar;
use crate::web::player::{Caption, Handle, Playable, Remote, unhandled};
use crate::web::widgets::buttons::button;
use crate::web::widgets::icon::icon;
use crate::web::widgets::still_buttons::Stills;
use quorarium_core::link::Query;
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
use quorarium_core::picture::stills::still::WIDTH;
use quorarium_core::tools::find_bug::search::sizes;
use quorarium_core::tools::find_bug::still;
use quorarium_engine::model_checker::Bounds;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::protocols::theory;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The index of the bounds that are searched first.
const USUAL_BOUNDS: usize = 1;

commands! {
    enum Command: "rules" {
        Bounds(index: usize) = "bounds",
        Stop = "stop",
    }
}

pub struct AllRules {
    handle: Handle<AllRules>,
    protocol: &'static dyn AnyProtocol,
    bounds: usize,
    searching: Searching,
}

impl AllRules {
    pub fn open(remote: &Remote, protocol: &'static dyn AnyProtocol, mut query: Query) -> AllRules {
        let bounds = query.take_value("bounds", |it| {
            it.parse().ok().filter(|index| *index < sizes(protocol).len())
        });
        read_link(remote, &query);
        AllRules::start(remote.handle(), protocol, bounds.unwrap_or(USUAL_BOUNDS))
    }

    fn start(
        handle: Handle<AllRules>,
        protocol: &'static dyn AnyProtocol,
        bounds: usize,
    ) -> AllRules {
        let hear = handle.callback(|page, news| page.searching.hear(news));
        let searching =
            Searching::start(Search::All(protocol.profile().name.to_string(), bounds), hear);
        AllRules { handle, protocol, bounds, searching }
    }

    /// The headline, and the sentences below it.
    fn verdict(&self) -> (String, String) {
        let (searching, progress) = (&self.searching, self.searching.progress());
        let searched = progress.searched.clone().unwrap_or_default();
        let (count, depth) = (grouped(searched.situations), searched.depth);
        match progress.lengths.last() {
            Some(steps) => (
                tr!("An invariant was violated.").to_string(),
                tr!(
                    "The counterexample has {steps} steps. All rules are on, so this violation is a bug in Quorarium. Run `quorarium explore` to print the steps of the counterexample.",
                    steps
                ),
            ),
            None if searched.is_exhausted => (
                tr!("No violation in any of {count} states.", count),
                tr!(
                    "Each of them can be reached from the initial state in at most {depth} steps.",
                    depth
                ),
            ),
            None if searching.is_running() => (
                tr!("{count} states explored so far.", count),
                tr!("The search has covered every schedule of up to {depth} steps.", depth),
            ),
            None => {
                let why = match () {
                    _ if searching.has_crashed() => tr!("The search crashed."),
                    _ if searched.is_out_of_memory => {
                        tr!("The search stopped because it reached its memory limit.")
                    }
                    _ if progress.is_done => {
                        tr!(
                            "The search stopped because it reached the maximum number of states allowed in the browser."
                        )
                    }
                    _ => tr!("You stopped the search."),
                };
                (
                    tr!("No violation found so far.").to_string(),
                    tr!(
                        "The search explored {count} states. It covered every schedule of up to {depth} steps, but not all of the longer ones. {why}",
                        count,
                        depth,
                        why
                    ),
                )
            }
        }
    }

    /// The invariants that have held so far.
    fn theorems(&self) -> &'static [&'static str] {
        let theory = theory(self.protocol.profile().name)
            .filter(|_| self.searching.progress().lengths.is_empty());
        theory.map_or(&[], |it| it.theorems)
    }

    fn details(&self) -> Html {
        let (searched, theorems) = (
            self.searching.progress().searched.clone().unwrap_or_default(),
            self.theorems().iter(),
        );
        let rate =
            (searched.situations as f64 * 1_000.0 / self.searching.milliseconds().max(1.0)) as u64;
        html! {
            <>
                if self.searching.can_retry() {
                    <p class="status" role="alert">
                        <span>{ self.searching.warning().unwrap_or_default() }</span>
                        { button("btn", tr!("Retry"), Command::Bounds(self.bounds)) }
                    </p>
                }
                <ul class="inv">{ for theorems.map(|it| html! { <li class="i">{ icon(icons::TICK) }{ *it }</li> }) }</ul>
                <dl class="scope">
                    <dt>{ tr!("Covered") }</dt><dd>{ format!("{}.", searched.scope) }</dd>
                    <dt>{ tr!("Not covered") }</dt>
                    <dd>{ tr!("The search does not cover larger clusters, schedules that exceed the search bounds, read requests, snapshots, membership changes or crashes in the middle of a write. The result therefore does not prove that the protocol is safe.") }</dd>
                    <dt>{ tr!("Method") }</dt>
                    <dd>{ tr!("Two states count as one if they are identical up to a renaming that does not affect behavior (symmetry reduction). States are compared by a 64-bit hash, so a search of two million states has a 1 in 10 million chance of missing a state.") }</dd>
                    <dt>{ tr!("Speed") }</dt><dd class="pace">{ tr!("{count} states per second", count = grouped(rate)) }</dd>
                    <dt>{ tr!("Checksum") }</dt><dd class="mono checksum">{ format!("{:016x}", searched.checksum) }</dd>
                </dl>
            </>
        }
    }
}

impl Playable for AllRules {
    fn class(&self) -> String {
        "find two".to_string()
    }

    fn view(&self) -> Html {
        let ((headline, sentences), is_running) = (self.verdict(), self.searching.is_running());
        let choice = |(index, bounds): (usize, &Bounds)| {
            html! {
                <button type="button" class="choice" aria-pressed={(index == self.bounds).to_string()} data-do={Command::Bounds(index)}>
                    <span>{ bounds.briefly() }</span>
                </button>
            }
        };
        html! {
            <>
                <aside>
                    <p class="switch on"><b>{ tr!("All rules on") }</b></p>
                    <h2>{ tr!("Search bounds") }</h2>
                    <div class="choices">{ for sizes(self.protocol).iter().enumerate().map(choice) }</div>
                    <a class="btn" href={format!("#/find/{}", self.protocol.profile().name)}>{ tr!("Turn off a rule") }</a>
                </aside>
                <section class="result" aria-busy={(is_running && !self.searching.can_retry()).to_string()}>
                    <h1>{ headline }</h1>
                    <p class="status" role="status">
                        <span>{ sentences }</span>
                        if is_running { <button type="button" class="btn" data-do={Command::Stop}>{ tr!("Stop") }</button> }
                    </p>
                    { self.details() }
                </section>
            </>
        }
    }

    fn figure(&self) -> Html {
        html! { <div class="find"><section class="result">{ self.details() }</section></div> }
    }

    fn toolbar(&self) -> Option<Toolbar> {
        let profile = self.protocol.profile();
        Some(toolbar(profile.name, profile.title))
    }

    fn caption(&self) -> Option<Caption> {
        let ((headline, why), profile) = (self.verdict(), self.protocol.profile());
        let title = tr!("{protocol} with all rules on", protocol = profile.title);
        Some(Caption { protocol: profile.name, title, headline, why, cite: String::new() })
    }

    fn snapshot(&self) -> Option<Snapshot> {
        let mut own = Query::default();
        own.push("rule", NO_RULE);
        own.push("bounds", &self.bounds.to_string());
        Some(Snapshot {
            path: format!("#/find/{}", self.protocol.profile().name),
            own,
            ..Snapshot::default()
        })
    }

    fn stills(&self) -> Option<Stills> {
        let (Caption { title, headline, why, .. }, searched) =
            (self.caption()?, self.searching.progress().searched.as_ref()?);
        let lines = [why, format!("{}.", searched.scope), self.theorems().join(", ")];
        let picture = still::verdict(&title, &headline, &lines, WIDTH, &stylesheet(Theme::Auto));
        Some(Stills { picture, diagram: None, caption: headline })
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        match &action {
            _ if let Some(command) = Command::of(&action) => match command {
                Command::Bounds(bounds) => {
                    *self = AllRules::start(self.handle.clone(), self.protocol, bounds)
                }
                Command::Stop => self.searching.stop(),
            },
            _ => return unhandled(&action),
        }
        Ok(())
    }

    /// A reader watches the search, which can take minutes, but a picture for the studio has to wait for its result.
    fn is_busy(&self) -> bool {
        self.handle.is_for_still() && self.searching.is_running()
    }
}
