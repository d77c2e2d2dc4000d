//! The lab next to the code, with its list of steps, and the excerpt of the code that a slide shows.

use super::code_pane::strip;
use super::commands::Command;
use super::desk::{Desk, GuestKind};
use super::lines;
use crate::web::lab::LabParts;
use crate::web::lab::state::LabState;
use crate::web::widgets::buttons::button;
use crate::web::widgets::editor::MarkKind;
use crate::web::widgets::memo::{Memo, memo_keyed};
use quorarium_core::catalog::own_node::Ran;
use quorarium_core::link::quotable;
use quorarium_engine::sim::trace::TraceLine;
use quorarium_engine::translation::tr;
use std::cmp::Ordering;
use std::rc::Rc;
use yew::prelude::*;

/// How many lines of code a slide shows, and how many of them come before the line that matters most.
const EXCERPT: usize = 19;
const EXCERPT_BEFORE: u32 = 8;

impl Desk {
    /// `list` is the list of steps, which the page scrolls to the current one.
    pub(crate) fn lab_pane(&self, state: &LabState, parts: &LabParts, list: &NodeRef) -> Html {
        if self.runs.opened.is_none() {
            return html! { <div class="simulation">{ self.gate() }</div> };
        }
        html! {
            <div class={classes!("simulation", self.runs.has_failed.then_some("fails"))}>
                { parts.view() }
                <div class="history">
                    <div role="status">{ self.about_run() }</div>
                    <div class="step-list" ref={list} tabindex="0" role="group" aria-label={tr!("Steps")}>{ steps(state, self.is_lab_outdated()) }</div>
                </div>
                { parts.dock(true, true) }
            </div>
        }
    }

    /// Stands in for the lab until the learner has agreed to run the code.
    fn gate(&self) -> Html {
        let sandbox =
            tr!("It runs in a sandbox, which cannot reach this page, your files or the network.");
        let (title, about) = match (self.guest().map(|it| it.kind), &self.place.file) {
            (Some(GuestKind::Link), _) => {
                (tr!("The shared code has not run yet"), sandbox.to_string())
            }
            (_, Some(file)) => (
                tr!("This exercise contains code"),
                format!("{} {sandbox}", tr!("The code comes from {file}.", file = quotable(file))),
            ),
            _ => (
                tr!("The code has not run yet"),
                tr!("Run it to watch the cluster here, or press Test.").to_string(),
            ),
        };
        html! {
            <section class="gate" aria-label={tr!("Lab")}>
                <h2>{ title }</h2>
                <p>{ about }</p>
                { button("btn pri", tr!("Run this code"), Command::Start) }
            </section>
        }
    }

    fn about_run(&self) -> Html {
        if self.is_lab_outdated() {
            let (message, label) = match self.guest() {
                Some(_) => (tr!("The lab shows different code."), tr!("Replay on this code")),
                None => (tr!("The lab shows older code."), tr!("Replay on the new code")),
            };
            return strip("older", message, button("btn", label, Command::Replay));
        }
        let class = if self.runs.has_failed { "wrong" } else { "" };
        html! { if !self.runs.outcome.is_empty() { { strip(class, &self.runs.outcome, Html::default()) } } }
    }

    /// The code around the lines of the current step.
    pub fn excerpt(&self) -> Html {
        let marks = &self.runs.marks;
        let skipped = self.runs.reveal.map_or(0, |it| it.line.saturating_sub(EXCERPT_BEFORE + 1));
        let line = |(number, text): (u32, &str)| {
            let over = marks.items.iter().filter(|mark| (mark.first..=mark.last).contains(&number));
            let classes: Classes = over
                .map(|mark| match mark.kind {
                    MarkKind::Handler => "handler",
                    MarkKind::Call => "called",
                    MarkKind::Fault => "faulty",
                })
                .collect();
            html! { <p class={classes}><span class="no">{ number }</span>{ text }</p> }
        };
        let code = self.runs.opened.as_ref().map_or("", |opened| &opened.code);
        html! {
            <section class="excerpt mono" aria-label={tr!("Code")}>
                { for (1..).zip(code.lines()).skip(skipped as usize).take(EXCERPT).map(line) }
            </section>
        }
    }
}

fn steps(state: &LabState, is_outdated: bool) -> Html {
    let (lines, now) = (&state.run.shown.lines, state.run.step());
    let rows = lines.iter().map(|line| {
        let step = line.trace.event.step;
        memo_keyed(step, Row { line: line.trace.clone(), time: step.cmp(&now), is_outdated })
    });
    html! {
        <>
            if lines.is_empty() { <p class="dim">{ tr!("Each step will appear here, with the lines of code that it ran.") }</p> }
            if lines.first().is_some_and(|line| line.trace.event.step > 1) {
                <p><button type="button" class="as-link" data-do="earlier">{ tr!("Show earlier steps") }</button></p>
            }
            <ol>{ for rows }</ol>
        </>
    }
}

#[derive(PartialEq)]
struct Row {
    line: Rc<TraceLine>,
    /// How the step compares with the current one.
    time: Ordering,
    /// True if the editor shows other code, in which the lines may have other numbers.
    is_outdated: bool,
}

impl Memo for Row {
    fn draw(&self) -> Html {
        let (step, is_current) = (self.line.event.step, self.time.is_eq());
        let mut sentences =
            self.line.sentences.iter().map(|it| &*it.what).filter(|it| !it.is_empty());
        let first = sentences.next().unwrap_or_default();
        let rest = sentences.filter(|_| is_current).collect::<Vec<_>>().join(" ");
        let class = classes!(is_current.then_some("now"), self.time.is_gt().then_some("ahead"));
        // The arrow keys move through the steps, so only the current one needs to be a tab stop.
        let tabindex = if is_current { "0" } else { "-1" };
        html! {
            <li {class}>
                <button type="button" {tabindex} aria-current={is_current.then_some("step")} data-do={format!("seek {step}")}>
                    <span class="no">{ step }</span>
                    <span>{ first }if !rest.is_empty() { { " " }<span class="mid">{ rest }</span> }</span>
                </button>
                if let Some(range) = lines::focus(&Ran::of(&self.line.event.citations)) {
                    <button type="button" class="as-link" {tabindex} data-do={Command::Lines(step)}>
                        if self.is_outdated { { tr!("Show lines") } } else { { lines::label(range) } }
                    </button>
                }
            </li>
        }
    }
}
