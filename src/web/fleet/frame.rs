//! What stands around the views: the bar, the headline, the dock with the timeline, and the small parts that all of them use.

use super::clock::{SPEEDS, times};
use super::*;
use crate::protocol::headline::capitalised;
use crate::protocol::value::grouped;
use crate::render::Frame;
use crate::render::fleet::{counted, seconds, timeline};
use crate::scenario::statement::AnnotationKind;
use crate::web::widgets::icon::{self, brand, icon};
use crate::web::widgets::memo::memo;
use crate::web::widgets::svg::Picture;
use crate::web::widgets::transport::playback_buttons;

pub fn button(class: &'static str, says: &str, action: String) -> Html {
    html! { <button type="button" {class} data-do={action}>{ says }</button> }
}

pub fn tool(data: &'static str, name: &str, action: String) -> Html {
    html! { <button type="button" class="btn icon quiet" aria-label={name.to_string()} title={name.to_string()} data-do={action}>{ icon(data) }</button> }
}

/// A bar and a mark on it, both in percent.
pub fn bar(filled: u32, mark: u32) -> Html {
    html! {
        <svg class="gauge" width="100%" height="14" aria-hidden="true">
            <rect y="4" width="100%" height="6" rx="3" />
            <rect y="4" width={format!("{filled}%")} height="6" rx="3" />
            if mark > 0 { <rect x={format!("{mark}%")} width="2" height="14" /> }
        </svg>
    }
}

impl FleetPage {
    pub(super) fn whole(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let onclick = link
            .batch_callback(|event: MouseEvent| dom_events::click_action(&event).map(Message::Do));
        let oninput = link
            .batch_callback(|event: InputEvent| dom_events::change_action(&event).map(Message::Do));
        let onchange =
            link.batch_callback(|event: Event| dom_events::change_action(&event).map(Message::Do));
        let onsubmit = link.batch_callback(|event: SubmitEvent| {
            dom_events::submit_action(&event).map(Message::Do)
        });
        let onmousedown = |event: MouseEvent| dom_events::keep_focus(&event);
        let (moment, is_busy) = (
            self.moment(),
            self.is_busy()
                || self.clock.is_replaying()
                || self.session.is_none() && self.notice.is_empty(),
        );
        let class = classes!(
            "app",
            "lab",
            "fleet",
            self.lesson.is_some().then_some("led"),
            self.is_presented.then_some("presented")
        );
        // It takes a pass over all ranges, and is of no use while they change.
        let fingerprint = self
            .session
            .as_ref()
            .filter(|_| !is_busy && !self.clock.is_running())
            .map(|it| format!("{:016x}", it.fingerprint()));
        html! {
            <main {class} {onclick} {oninput} {onchange} {onsubmit} {onmousedown} aria-busy={is_busy.to_string()} data-fingerprint={fingerprint.unwrap_or_default()}>
                { self.lesson.as_ref().map_or_else(|| self.top(moment.as_ref()), |lesson| lesson.bar(self.tabs())) }
                { self.drawer() }
                if let Some(moment) = &moment {
                    { self.lesson.as_ref().map(|it| it.story(moment.session, self.past.is_some(), self.clock.is_replaying(), &link.callback(Message::Do))) }
                    <div class="floor">{ self.claim(moment) }{ self.stage(moment) }</div>
                    { self.panel(moment) }
                    { self.dock(moment) }
                } else {
                    <div class="floor"><h1 class="says">{ if is_busy { "The ranges are electing leaders." } else { "No cluster is running." } }</h1></div>
                }
                <div class="toast" role="status">
                    if let Some((session, _)) = &self.coming {
                        <p>
                            <span aria-hidden="true">{ format!("Fast-forwarding: simulated {} so far ({} steps).", seconds(session.fleet().now()), grouped(session.fleet().counts().steps)) }</span>
                            { button("btn", "Stop", "task stop".to_string()) }
                        </p>
                    } else if !self.notice.is_empty() {
                        <p>{ &self.notice }{ tool(icon::CROSS, "Dismiss", "task dismiss".to_string()) }</p>
                    }
                </div>
            </main>
        }
    }

    fn tabs(&self) -> Html {
        let tab = |view: &View| {
            html! {
                <button type="button" class={classes!((*view == self.view).then_some("on"))} aria-pressed={(*view == self.view).to_string()} data-do={format!("task view {view}")}>
                    { capitalised(view.word()) }
                </button>
            }
        };
        View::ALL.iter().map(tab).collect()
    }

    fn top(&self, moment: Option<&Moment>) -> Html {
        html! {
            <header class="top">
                <div class="here">
                    <a class="brand" href="#/" aria-label="Quorarium, home">{ brand() }<span>{ "Quorarium" }</span></a>
                    <p class="crumb">
                        <span class="place">{ "Multi-Raft" }</span>
                        if let Some(it) = moment {
                            <b>{ format!("{}, {}", counted(it.seen.tally.ranges, "range"), counted(it.seen.stores.len() as u32, "store")) }</b>
                            { it.caption(AnnotationKind::Title) }
                        }
                    </p>
                </div>
                <div class="seg views" role="group" aria-label="View">{ self.tabs() }</div>
                <div class="ends">
                    { tool(icon::SCREEN, "Present (P)", "present".to_string()) }
                    { tool(icon::THEME, "Toggle dark mode", "theme".to_string()) }
                    { tool(icon::HELP, "Glossary, shortcuts and simplifications (press ?)", "sheet keys".to_string()) }
                    <button type="button" class="btn" data-do="sheet presets">{ icon(icon::BOLT) }<span>{ "Scenarios" }</span></button>
                    <button type="button" class="btn pri" data-do="sheet share">{ icon(icon::SHARE) }<span>{ "Copy link" }</span></button>
                </div>
            </header>
        }
    }

    fn claim(&self, moment: &Moment) -> Html {
        let (headline, why) = moment.claim();
        html! { <div><@{if self.lesson.is_some() { "h2" } else { "h1" }} class="says">{ headline }</@><p class="because">{ why }</p></div> }
    }

    fn dock(&self, moment: &Moment) -> Html {
        let (fleet, window) = (moment.session.fleet(), self.clock.window(moment.session));
        let broken =
            fleet.breaches().first().filter(|_| fleet.history().broken_at <= Some(moment.at));
        let picture = Picture {
            shapes: Rc::new(timeline::shapes(moment, window, self.width as i32)),
            frame: Frame { width: self.width, height: timeline::HEIGHT as u32 },
            label: "Number of leaderless ranges over time".to_string(),
            role: "img",
        };
        let speed = |it: u64| html! { <option value={it.to_string()} selected={it == self.clock.speed}>{ times(it as f64 / 1_000.0) }</option> };
        html! {
            <footer class="dock">
                <div class="transport">
                    { playback_buttons(self.clock.is_running() || moment.session.is_busy()) }
                    <b class="clock">{ seconds(moment.at) }</b>
                    <select class="field" aria-label="Speed" data-do="task speed {}" key={self.clock.speed}>{ for SPEEDS.map(speed) }</select>
                    <span class="mid behind">
                        if self.past.is_some() { { format!("of {}", seconds(fleet.now())) } }
                        else if let Some(reached) = self.clock.reached { { format!("only {} (no steps skipped)", times(reached)) } }
                    </span>
                    <span class="grow" />
                    { button("btn quiet wide", if self.clock.shows_whole { "Show 16 s" } else { "Show whole run" }, "task whole".to_string()) }
                    <form class="wide" data-do="do {line}">
                        <input class="field mono" name="line" aria-label="Statement to run" placeholder="request pear=1" spellcheck="false" autocomplete="off" />
                    </form>
                    <div class="inv">
                        <button type="button" class={classes!("i", broken.map(|_| "bad"))} data-do="sheet invariants">
                            { icon(if broken.is_some() { icon::CROSS } else { icon::TICK }) }
                            { broken.map_or_else(|| format!("{} invariants hold", fleet.invariants().len()), |it| format!("{} violated", it.invariant)) }
                        </button>
                    </div>
                </div>
                <div class="curve">
                    { memo(picture) }
                    <input type="range" aria-label="Time" aria-valuetext={seconds(moment.at)} data-do="seek {}" step="20000"
                        min={window.start.0.to_string()} max={window.end().0.to_string()} ~value={moment.at.0.to_string()} />
                </div>
            </footer>
        }
    }
}
