//! What stands around the views of the Multi-Raft page: its toolbar, its headline and its part of the dock.

use super::clock::times;
use super::command::Command;
use super::page::MultiRaftPage;
use super::views::View;
use crate::web::icons;
use crate::web::player::Playable;
use crate::web::player::header::{
    Toolbar, branch_button, labeled, rules_off_chip, view_tab, views,
};
use crate::web::widgets::buttons::button;
use crate::web::widgets::field::unsent;
use crate::web::widgets::icon::icon;
use crate::web::widgets::memo::{Memo, memo};
use crate::web::widgets::svg::image;
use quorarium_core::picture::Frame;
use quorarium_core::picture::charts::multi_raft::{Moment, counted, seconds, timeline};
use quorarium_engine::protocol::invariant;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::sim::history::AnnotationKind;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// The icons of the three views.
const STORES: &str = "M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z";
const BALANCE: &str = "M4 6h16M4 12h9M4 18h13";

impl MultiRaftPage {
    pub(super) fn whole(&self) -> Html {
        let Some(moment) = self.moment() else { return self.placeholder() };
        if let Some(stage) = self.is_in_lesson.then(|| self.plain_stage(&moment)).flatten() {
            return html! { <>{ stage }{ self.progress() }</> };
        }

        let (headline, why) = moment.claim();
        html! {
            <>
                <div class="floor" ref={&self.floor.node}>
                    <div>
                        if !self.is_in_lesson { <h1 class="says">{ headline }</h1> }
                        <p class="because">{ why }</p>
                        if let Some((name, at)) = self.departure.as_ref().filter(|_| moment.has_left_scenario()) {
                            <p class="departure">
                                { tr!("You left the scenario at {time}.", time = seconds(*at)) }
                                { button("btn", tr!("Return to the scenario"), Command::Preset(name.clone())) }
                            </p>
                        }
                    </div>
                    { self.stage(&moment) }
                </div>
                { self.panel(&moment) }
                { self.progress() }
            </>
        }
    }

    /// The picture for a slide or an embed, with a lesson's `text` beside it.
    pub fn picture(&self, text: Html) -> Html {
        let Some(moment) = self.moment() else {
            return html! { <div class="fleet">{ self.placeholder() }</div> };
        };
        if let Some(stage) = self.plain_stage(&moment) {
            return html! { <div class="fleet">{ text }{ stage }{ self.progress() }</div> };
        }

        html! {
            <div class="fleet">
                { text }
                <div class="floor" ref={&self.floor.node}>{ self.stage(&moment) }</div>
                { self.curve(&moment) }
                if self.selected.is_some() { <aside class="panel">{ self.range(&moment) }</aside> }
                { self.progress() }
            </div>
        }
    }

    fn placeholder(&self) -> Html {
        let headline = if self.is_busy() {
            tr!("The ranges are electing leaders.")
        } else {
            tr!("No cluster is running.")
        };
        html! { <><div class="floor"><h1 class="says">{ headline }</h1></div>{ self.progress() }</> }
    }

    /// How far a run that is loading has come.
    fn progress(&self) -> Html {
        html! {
            <div class="toast" role="status">
                if let Some(multi_raft) = self.loading.as_ref().map(|(session, _)| session.multi_raft()) {
                    <p>
                        <span aria-hidden="true">{ tr!("Fast-forwarding: simulated {time} so far ({steps} steps).", time = seconds(multi_raft.now()), steps = grouped(multi_raft.counts().steps)) }</span>
                        { button("btn", tr!("Stop"), Command::Stop) }
                    </p>
                }
            </div>
        }
    }

    /// The switch between the views.
    fn tabs(&self) -> Html {
        let tab = |view: View, data, name| {
            view_tab(Command::View(view.word().to_string()).into(), data, name, view == self.view)
        };
        views(html! {
            <>
                { tab(View::Stores, STORES, tr!("Stores")) }
                { tab(View::Ranges, icons::TABLES, tr!("Ranges")) }
                { tab(View::Balance, BALANCE, tr!("Balance")) }
            </>
        })
    }

    pub(super) fn own_toolbar(&self) -> Toolbar {
        let branch = self.branches.get(self.branch).map_or("", |branch| &branch.name);
        let rules_off = self.session.iter().flat_map(|it| &it.multi_raft().options().rules_off);
        let rules_off: Vec<&str> = rules_off.map(|rule| rule.id).collect();
        let title = html! {
            <>
                <p class="crumb">
                    <b>{ "Multi-Raft" }</b>
                    if let Some(it) = self.moment() {
                        <span class="heading">
                            <b>{ format!("{}, {}", counted(it.seen.tally.ranges, "range"), counted(it.seen.stores.len() as u32, "store")) }</b>
                            { " " }{ lookup(it.caption(AnnotationKind::Title)) }
                        </span>
                    }
                </p>
                { branch_button(branch, self.branch, self.branches.len()) }
                { labeled("btn", icons::BOLT, tr!("Scenarios"), "sheet presets") }
                { labeled("btn", icons::PEN, tr!("Edit script"), "sheet editor") }
                { rules_off_chip(&rules_off, "sheet editor") }
            </>
        };
        Toolbar { title, center: self.tabs(), tools: Html::default() }
    }

    pub(super) fn own_controls(&self, moment: &Moment) -> Html {
        let multi_raft = moment.session.multi_raft();
        let violated = multi_raft
            .breaches()
            .first()
            .filter(|_| multi_raft.history().broken_at <= Some(moment.at));
        let verdict = match violated {
            Some(breach) => {
                tr!("{invariant} violated", invariant = invariant::title(breach.invariant))
            }
            None => tr!("{count} invariants hold", count = multi_raft.invariants().len()),
        };
        html! {
            <>
                <span class="mid behind">
                    if self.past.is_some() { { tr!("of {end}", end = seconds(multi_raft.now())) } }
                    else if let Some(reached) = self.clock.reached { { tr!("only {speed} (no steps skipped)", speed = times(reached)) } }
                </span>
                <span class="grow" />
                if self.view == View::Stores {
                    <button type="button" class="btn quiet" aria-pressed={self.shows_heartbeats.to_string()} data-do={Command::Heartbeats}>{ tr!("Heartbeats") }</button>
                }
                { button("btn quiet wide", if self.clock.shows_whole { tr!("Show 16 s") } else { tr!("Show whole run") }, Command::WholeRun) }
                <form class="wide" data-do="do {line}">
                    { memo(StatementField) }
                </form>
                <div class="inv">
                    <button type="button" class={classes!("i", violated.map(|_| "bad"))} data-do="sheet invariants">
                        { icon(if violated.is_some() { icons::CROSS } else { icons::TICK }) }{ verdict }
                    </button>
                </div>
            </>
        }
    }

    /// The timeline, which shows how many ranges have no leader.
    pub(super) fn curve(&self, moment: &Moment) -> Html {
        let (window, width) = (self.clock.window(moment.session), self.curve.size.width);
        let shapes = timeline::shapes(moment, window, width as i32);
        let frame = Frame { width, height: timeline::HEIGHT as u32 };
        html! {
            <div class="curve" ref={&self.curve.node}>
                { image(shapes, frame, tr!("Number of leaderless ranges over time").to_string()) }
                <input type="range" aria-label={tr!("Time")} aria-valuetext={seconds(moment.at)} data-do="seek {}" step="20000"
                    min={window.start.0.to_string()} max={window.end().0.to_string()} ~value={moment.at.0.to_string()} />
            </div>
        }
    }
}

/// The field for a statement. It is drawn only once, so that the reader's text stays in it.
#[derive(PartialEq)]
struct StatementField;

impl Memo for StatementField {
    fn draw(&self) -> Html {
        html! {
            <input class="field mono" name="line" aria-label={tr!("Statement to run")} placeholder="request pear=1"
                data-draft="line" value={unsent("line")} spellcheck="false" autocomplete="off" />
        }
    }
}
