//! The steps to a harm: as one road that parts where the rule acts, or one of them on two stages.

use super::window_width;
use crate::find::counterexample::{Counterexample, Figure, TraceStep, folded};
use crate::find::{Case, describe_violation};
use crate::render::{Frame, hue};
use crate::web::browser::is_low;
use crate::web::widgets::icon::{self, icon};
use crate::web::widgets::memo::memo;
use crate::web::widgets::svg::Picture;
use std::rc::Rc;
use yew::prelude::*;

/// A road with at most so many stops before it parts stands in one row.
const SHORT: usize = 4;

/// A node in its role.
pub fn figure(figure: Option<&Figure>) -> Html {
    let pen = Figure::draw(figure, "nobody");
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
        let says = road.summary(stop, is_on);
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
        let [first, hidden, last] = folded(stops);
        let Some((from, to)) = hidden.first().zip(hidden.last()) else { return each(stops) };
        let (from, to) = (from.line.event.step, to.line.event.step);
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
        html! {
            <div class="acts-here">
                <b>{ format!("The rule first makes a difference at step {}.", road.parts) }</b>
                { for road.explanation().into_iter().map(|it| html! { <span>{ it }</span> }) }
            </div>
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
                    { drawing.stretch(&road.on[common.len()..], true) }{ end(class, sign, "Rule on", &road.ending()) }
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
        let title = if is_on { "Rule on" } else { "Rule off" };
        let frame = Frame { width: width.unsigned_abs(), height };
        html! {
            <section class={if is_on { "on" } else { "off" }}>
                <header><h2>{ title }</h2><button type="button" class="btn quiet" onclick={open.reform(move |_| is_on)}>{ "Open in lab" }</button></header>
                if let Some((stop, shapes)) = road.stage(step, is_on, frame) {
                    <p aria-live="polite"><b>{ &stop.line.says }</b>{ " " }{ &stop.line.why }</p>
                    <div inert=true>{ memo(Picture { shapes: Rc::new(shapes), frame, label: stop.scene.headline.clone(), role: "img" }) }</div>
                    if step == road.off.len() as u64 {
                        <h3>{ if is_on { road.ending() } else { road.because.clone() } }</h3>
                    }
                } else {
                    <p><b>{ road.ending() }</b></p>
                }
            </section>
        }
    };
    html! { <div class="stages">{ column(false) }{ column(true) }</div> }
}
