//! The dock: transport on the common clock, the invariants of all columns, the seed, and the script as a line of time.

use super::{Compare, Message, script_editor, value_of};
use crate::compare::report::milliseconds;
use crate::compare::{Comparison, picture};
use crate::link::View;
use crate::render::Frame;
use crate::web::player::header::view_tab;
use crate::web::widgets::icon::{self, brand, icon};
use crate::web::widgets::memo::memo;
use crate::web::widgets::svg::Picture;
use crate::web::widgets::transport::playback_buttons;
use std::rc::Rc;
use yew::prelude::*;

impl Compare {
    pub(super) fn top(&self, ctx: &Context<Self>) -> Html {
        let share = ctx.link().callback(|_: MouseEvent| Message::Share);
        html! {
            <header class="top">
                <div class="here">
                    <a class="brand" href="#/" aria-label="Quorarium, home">{ brand() }<span>{ "Quorarium" }</span></a>
                    <nav class="crumb" aria-label="Breadcrumb"><a href="#/compare">{ "Compare" }</a></nav>
                </div>
                if self.comparison.is_some() {
                    <div class="seg" role="group" aria-label="View">
                        { self.tab(View::SpaceTime, icon::CLOCK, "Timeline") }
                        { self.tab(View::Stage, icon::STAGE, "Clusters") }
                        { self.tab(View::Tables, icon::TABLES, "Numbers") }
                    </div>
                }
                <div class="ends">
                    <button type="button" class="btn icon quiet" aria-label="Toggle dark mode" title="Toggle dark mode" data-do="theme">
                        { icon(icon::THEME) }
                    </button>
                    if self.comparison.is_some() {
                        <button type="button" class="btn pri" aria-label="Share" onclick={share}>
                            { icon(icon::SHARE) }<span>{ "Share" }</span>
                        </button>
                    }
                </div>
            </header>
        }
    }

    fn tab(&self, view: View, data: &'static str, name: &'static str) -> Html {
        view_tab(format!("view {}", view.name()), data, name, view == self.view)
    }

    /// The problems of the address, and the outcome of an action.
    pub(super) fn notices(&self) -> Html {
        html! {
            <>
                if self.is_waiting {
                    <p class="note" role="status">{ "Loading the comparison…" }</p>
                }
                if self.comparison.is_some() && !self.problem.is_empty() {
                    <p class="note wrong" role="alert">{ &self.problem }</p>
                }
                if !self.done.is_empty() {
                    <p class="note" role="status">{ self.done }</p>
                }
            </>
        }
    }

    pub(super) fn dock(&self, ctx: &Context<Self>, comparison: &Comparison) -> Html {
        let edit = ctx.link().callback(|_: MouseEvent| Message::Edit(script_editor::Edit::Open));
        html! {
            <div class="dock">
                <div class="transport">
                    { playback_buttons(self.is_playing) }
                    <p class="clock">
                        <b>{ milliseconds(self.at) }</b>
                        <span class="mid">{ comparison.caption(self.at).unwrap_or_default().to_string() }</span>
                    </p>
                    <div class="holds">
                        { holds(comparison) }
                        { seed(ctx, comparison) }
                        <button type="button" class="btn edits" onclick={edit}>{ icon(icon::PEN) }<span class="long">{ "Edit script" }</span></button>
                    </div>
                </div>
                { self.line(comparison) }
                <p class="sr" role="status">{ self.spoken(comparison) }</p>
            </div>
        }
    }

    /// The events at this instant, for screen readers; while it plays, nothing is read out.
    fn spoken(&self, comparison: &Comparison) -> String {
        if self.next_frame.is_some() {
            return String::new();
        }
        let columns = comparison.runs.iter().zip(&self.columns);
        let said = columns.filter_map(|(run, column)| {
            Some(format!("{}: {}", run.title, column.happens_at(self.at)?))
        });
        format!("{}. {}", milliseconds(self.at), said.collect::<Vec<_>>().join(" "))
    }

    /// The script with its slider.
    fn line(&self, comparison: &Comparison) -> Html {
        let width = self.room.1;
        let moves = picture::group_moves(&comparison.moves);
        let last = moves.iter().rev().find(|group| group.at <= self.at);
        let last = last.map_or(String::new(), |group| format!(", after {}", group.says));
        let text =
            |group: &picture::MoveGroup| format!("{}: {}", milliseconds(group.at), group.says);
        html! {
            <div class="script" ref={self.script.clone()}>
                { memo(Picture {
                    shapes: Rc::new(picture::script(comparison, self.at, width)),
                    frame: Frame { width, height: picture::SCRIPT_HEIGHT },
                    label: format!("Script. {}", moves.iter().map(text).collect::<Vec<_>>().join("; ")),
                    role: "img",
                }) }
                <input
                    class="scrub"
                    type="range"
                    min="0"
                    max={comparison.end.0.to_string()}
                    step={STEP.to_string()}
                    value={self.at.0.to_string()}
                    aria-label="Simulated time"
                    aria-valuetext={format!("{}{last}", milliseconds(self.at))}
                    data-do="seek {}"
                />
            </div>
        }
    }
}

/// The distance that an arrow key moves the slider, in microseconds; a pointer moves it as finely as it can.
const STEP: u64 = 500;

/// The number of columns in which every invariant holds.
fn holds(comparison: &Comparison) -> Html {
    let runs = &comparison.runs;
    let broken: Vec<&str> =
        runs.iter().filter(|run| !run.is_safe()).map(|run| &*run.title).collect();
    let (class, sign, says, of) = match broken.is_empty() {
        true => ("i", icon::TICK, "All invariants hold:", format!("{0} of {0}", runs.len())),
        false => ("i bad", icon::CROSS, "Invariant violated:", broken.join("; ")),
    };
    html! { <p class="inv"><span {class}>{ icon(sign) }<span class="long">{ says }</span>{ of }</span></p> }
}

fn seed(ctx: &Context<Compare>, comparison: &Comparison) -> Html {
    let change = ctx.link().callback(|event: Event| Message::Seed(value_of(&event)));
    html! {
        <label class="seed">
            <span class="long">{ "Shared seed" }</span>
            <input
                class="field mono"
                type="number"
                min="0"
                max={u32::MAX.to_string()}
                value={comparison.seed.to_string()}
                onchange={change}
            />
        </label>
    }
}
