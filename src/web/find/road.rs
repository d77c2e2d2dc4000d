//! The steps to a harm: as one road that parts where the rule acts, or one of them on two stages.

use super::window_width;
use crate::find::counterexample::{Counterexample, Figure, TraceStep};
use crate::find::{Case, describe_violation};
use crate::protocol::inspect::Glyph;
use crate::render::layout::Beside;
use crate::render::node::{kind_of, outline};
use crate::render::pen::Pen;
use crate::render::stage::{self, Seen, StageParams};
use crate::render::{Frame, hue};
use crate::sim::event::EventKind;
use crate::web::browser::is_low;
use crate::web::widgets::icon::{self, icon};
use crate::web::widgets::memo::memo;
use crate::web::widgets::svg::Picture;
use std::rc::Rc;
use yew::prelude::*;

/// The most stops of a stretch of the road; of a longer one the middle is folded.
const STRETCH_MAX: usize = 18;

/// A road with at most so many stops before it parts stands in one row.
const SHORT: usize = 4;

/// A node in its role.
pub fn figure(figure: Option<&Figure>) -> Html {
    let (mut pen, mut parts) = (Pen::default(), Pen::default());
    match figure {
        Some(Figure { name, glyph, epoch, .. }) => {
            parts.add("body", 26, 26, outline(glyph.unwrap_or(Glyph::Circle), 210));
            parts.centred("nm", 26, 32, &name.chars().take(2).collect::<String>());
            pen.group(
                &format!("node {} {}", glyph.map_or("down", kind_of), hue(*epoch)),
                parts,
                None,
                "",
            );
        }
        None => pen.circle("nobody", 26, 26, 7),
    }
    let label = figure.map(|it| it.name.clone()).unwrap_or_default();
    html! {
        <span class="figure" aria-hidden="true">
            { memo(Picture { shapes: Rc::new(pen.0), frame: Frame { width: 52, height: 52 }, label, role: "img" }) }
            if let Some((badge, epoch)) = figure.and_then(|it| Some((it.badge.as_ref()?, it.epoch))) {
                <i class={hue(epoch)}>{ badge }</i>
            }
        </span>
    }
}

struct Drawing<'a> {
    case: &'a Case,
    road: &'a Counterexample,
    no_return: Option<u64>,
    step: u64,
    open: &'a Callback<u64>,
}

impl Drawing<'_> {
    fn stop(&self, stop: &TraceStep, is_on: bool) -> Html {
        let (step, road) = (stop.line.event.step, self.road);
        let says = match stop.line.sentences.first() {
            // What its role is then, the figure shows.
            Some(first) if stop.line.event.kind == EventKind::Restart => &first.what,
            _ if step == road.parts => road.at_divergence(is_on).map_or("", |it| &it.what),
            _ => stop.line.brief().0,
        };
        let is_bound = !is_on && self.no_return.is_some_and(|from| step >= from);
        let class = classes!(
            (step == self.step).then_some("now"),
            (step == road.parts).then_some("parts"),
            is_bound.then_some("bound")
        );
        let earlier = stop.line.event.broke.iter().filter(|_| step < road.off.len() as u64);
        html! {
            <li {class}>
                <button type="button" onclick={self.open.reform(move |_| step)}>
                    <span class="number">{ step }</span>
                    { figure(stop.figure.as_ref()) }
                    <span class="what">
                        { says }
                        { for earlier.map(|theorem| html! {
                            <em title={describe_violation(self.case.protocol.profile().name, theorem)}>{ format!("The invariant {theorem} is violated.") }</em>
                        }) }
                    </span>
                </button>
            </li>
        }
    }

    fn stretch(&self, stops: &[TraceStep], is_on: bool) -> Html {
        let each =
            |stops: &[TraceStep]| stops.iter().map(|it| self.stop(it, is_on)).collect::<Html>();
        if stops.len() <= STRETCH_MAX {
            return each(stops);
        }
        let (first, rest) = stops.split_at(3);
        let (folded, last) = rest.split_at(rest.len() - (STRETCH_MAX - 6));
        let (from, to) = (folded[0].line.event.step, last[0].line.event.step - 1);
        html! {
            <>
                { each(first) }
                <li class={classes!("folded", (from..=to).contains(&self.step).then_some("now"))}>
                    <button type="button" onclick={self.open.reform(move |_| from)}>
                        <span class="number" /><span class="figure" /><span class="what">{ format!("Steps {from} to {to}") }</span>
                    </button>
                </li>
                { each(last) }
            </>
        }
    }

    /// What the rule changes in the step where the road parts.
    fn difference(&self) -> Html {
        let road = self.road;
        let why = road
            .at_divergence(true)
            .filter(|on| Some(&on.what) != road.at_divergence(false).map(|it| &it.what));
        html! {
            <div class="acts-here">
                <b>{ format!("The rule first makes a difference at step {}.", road.parts) }</b>
                if let Some(why) = why.filter(|it| !it.why.is_empty()) {
                    <span>{ format!("With the rule on: {} {}", why.what, why.why) }</span>
                } else {
                    { for road.differences().into_iter().map(|(what, off, on)| html! { <span>{ format!("{what} is {on} with the rule on, and {off} with the rule off.") }</span> }) }
                }
            </div>
        }
    }
}

/// How the run with the rule on ends.
fn ending(road: &Counterexample) -> String {
    match road.on.len() {
        _ if !road.is_safe_with_rule => {
            "An invariant is violated even with the rule on. This violation is a bug in Quorarium."
                .to_string()
        }
        steps if steps == road.off.len() => {
            "With the rule on, the same steps cause no violation.".to_string()
        }
        steps => {
            format!(
                "With the rule on, step {} cannot be reproduced, and no invariant is violated.",
                steps + 1
            )
        }
    }
}

/// The road; a stop opens its step.
pub fn road(
    case: &Case,
    road: &Counterexample,
    no_return: Option<u64>,
    step: u64,
    open: &Callback<u64>,
) -> Html {
    let drawing = Drawing { case, road, no_return, step, open };
    let (common, off) = road.off.split_at(road.parts as usize - 1);
    let (far, near) = common.split_at(if common.len() <= SHORT { 0 } else { common.len() - 1 });
    let end = |class: &'static str, sign, title: &str, says: &str| {
        html! {
            <li class={classes!("end", class)}><span class="sign">{ icon(sign) }</span><p><small>{ title }</small><b>{ says }</b></p></li>
        }
    };
    let (class, sign) =
        if road.is_safe_with_rule { ("safe", icon::TICK) } else { ("harm", icon::CROSS) };
    html! {
        <div class="road">
            <ol class="stops" aria-label="The first steps">{ drawing.stretch(far, false) }</ol>
            <div class="fork">
                if let Some(from) = no_return {
                    <p class="fate"><b>{ format!("From step {from} on, the violation is inevitable.") }</b><span>{ "Unless a message is lost, every delivery order leads to the violation." }</span></p>
                }
                <ol class="stops near" aria-label="The last steps before the runs diverge">{ drawing.stretch(near, false) }</ol>
                <span class="up" /><span class="down" />
                <ol class="stops off" aria-label="With the rule off">{ drawing.stretch(off, false) }{ end("harm", icon::CROSS, "Rule off", &road.because) }</ol>
                { drawing.difference() }
                <ol class="stops on" aria-label="With the rule on">
                    { drawing.stretch(&road.on[common.len()..], true) }{ end(class, sign, "Rule on", &ending(road)) }
                </ol>
            </div>
        </div>
    }
}

/// A step on two stages, each with a way to the lab.
pub fn stages(road: &Counterexample, step: u64, open: &Callback<bool>) -> Html {
    let width = match window_width() {
        narrow @ ..=900 => narrow - 32,
        wide => (wide - 420) / 2,
    };
    let height = if is_low() { 240 } else { 380 };
    let column = |is_on: bool| {
        let (stops, title) = if is_on { (&road.on, "Rule on") } else { (&road.off, "Rule off") };
        let at = |step: u64| stops.get((step as usize).checked_sub(1)?);
        let picture = |stop: &TraceStep| {
            let (scene, frame) = (&stop.scene, Frame { width: width.unsigned_abs(), height });
            let params =
                StageParams { frame, clock: scene.now, selected: None, beside: Beside::Logs };
            let shapes = stage::of(scene).picture(
                scene,
                Seen { selected: None, before: at(step - 1).map(|it| &it.scene) },
                params,
            );
            memo(Picture {
                shapes: Rc::new(shapes),
                frame,
                label: scene.headline.clone(),
                role: "img",
            })
        };
        html! {
            <section class={if is_on { "on" } else { "off" }}>
                <header><h2>{ title }</h2><button type="button" class="btn quiet" onclick={open.reform(move |_| is_on)}>{ "Open in lab" }</button></header>
                if let Some(stop) = at(step) {
                    <p aria-live="polite"><b>{ &stop.line.says }</b>{ " " }{ &stop.line.why }</p>
                    <div inert=true>{ picture(stop) }</div>
                    if step == road.off.len() as u64 {
                        <h3>{ if is_on { ending(road) } else { road.because.clone() } }</h3>
                    }
                } else {
                    <p><b>{ ending(road) }</b></p>
                }
            </section>
        }
    };
    html! { <div class="stages">{ column(false) }{ column(true) }</div> }
}
