//! A counterexample as a diagram that forks where the rule first matters, or one of its steps as two clusters side by side.

use super::one_rule::Command;
use crate::web::icons;
use crate::web::widgets::icon::icon;
use crate::web::widgets::measured::Measured;
use crate::web::widgets::svg::image;
use quorarium_core::picture::Frame;
use quorarium_core::tools::find_bug::counterexample::{Counterexample, Figure, TraceStep, folded};
use quorarium_core::tools::find_bug::{Case, describe_violation};
use quorarium_engine::protocol::invariant;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// If at most this many steps come before the fork, they stand in the same row as the fork.
const SHORT: usize = 4;

/// A small picture of a node in its role.
pub fn figure(figure: Option<&Figure>) -> Html {
    let pen = Figure::draw(figure, "nobody");
    let label = figure.map(|it| it.name.clone()).unwrap_or_default();
    html! {
        <span class="figure" aria-hidden="true">
            { image(pen.0, Frame { width: 52, height: 52 }, label) }
            if let Some((badge, hue)) = figure.and_then(|it| Some((it.badge.as_ref()?, &it.hue))) {
                <i class={hue.clone()}>{ badge }</i>
            }
        </span>
    }
}

struct Drawing<'a> {
    case: &'a Case,
    found: &'a Counterexample,
    no_return: Option<u64>,
    step: u64,
}

impl Drawing<'_> {
    fn stop(&self, stop: &TraceStep, is_on: bool) -> Html {
        let (step, found) = (stop.line.event.step, self.found);
        let says = found.summary(stop, is_on);
        let is_bound = !is_on && self.no_return.is_some_and(|from| step >= from);
        let class = classes!(
            (step == self.step).then_some("now"),
            (step == found.parts).then_some("parts"),
            is_bound.then_some("bound")
        );
        let earlier = stop.line.event.broke.iter().filter(|_| step < found.off.len() as u64);
        html! {
            <li {class}>
                <button type="button" data-do={Command::Inspect(step)}>
                    <span class="number">{ step }</span>
                    { figure(stop.figure.as_ref()) }
                    <span class="what">
                        { says }
                        { for earlier.map(|theorem| html! {
                            <em title={describe_violation(self.case.protocol.profile().name, theorem).map(lookup)}>{ tr!("The invariant {theorem} is violated.", theorem = invariant::title(theorem)) }</em>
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
                    <button type="button" data-do={Command::Inspect(from)}>
                        <span class="number" /><span class="figure" /><span class="what">{ tr!("Steps {from} to {to}", from, to) }</span>
                    </button>
                </li>
                { each(last) }
            </>
        }
    }

    /// What the rule changes at the fork.
    fn difference(&self) -> Html {
        let found = self.found;
        html! {
            <div class="acts-here">
                <b>{ tr!("The rule first makes a difference at step {step}.", step = found.parts) }</b>
                { for found.explanation().into_iter().map(|it| html! { <span>{ it }</span> }) }
            </div>
        }
    }
}

/// The diagram. Clicking a step shows it side by side.
pub fn both_endings(
    case: &Case,
    found: &Counterexample,
    no_return: Option<u64>,
    step: u64,
) -> Html {
    let drawing = Drawing { case, found, no_return, step };
    let (common, off) = found.off.split_at(found.parts as usize - 1);
    let (far, near) = common.split_at(if common.len() <= SHORT { 0 } else { common.len() - 1 });
    let end = |class: &'static str, sign, title: &str, says: &str| {
        html! {
            <li class={classes!("end", class)}><span class="sign">{ icon(sign) }</span><p><small>{ title }</small><b>{ says }</b></p></li>
        }
    };
    let (class, sign) =
        if found.is_safe_with_rule { ("safe", icons::TICK) } else { ("harm", icons::CROSS) };
    html! {
        <div class="road">
            <ol class="stops" aria-label={tr!("The first steps")}>{ drawing.stretch(far, false) }</ol>
            <div class="fork">
                if let Some(from) = no_return {
                    <p class="fate"><b>{ tr!("From step {from} on, the violation is inevitable.", from) }</b><span>{ tr!("Unless a message is lost, every delivery order leads to the violation.") }</span></p>
                }
                <ol class="stops near" aria-label={tr!("The last steps before the runs diverge")}>{ drawing.stretch(near, false) }</ol>
                <span class="up" /><span class="down" />
                <ol class="stops off" aria-label={tr!("With the rule off")}>{ drawing.stretch(off, false) }{ end("harm", icons::CROSS, tr!("Rule off"), &found.because) }</ol>
                { drawing.difference() }
                <ol class="stops on" aria-label={tr!("With the rule on")}>
                    { drawing.stretch(&found.on[common.len()..], true) }{ end(class, sign, tr!("Rule on"), &found.ending()) }
                </ol>
            </div>
        </div>
    }
}

/// A step with the rule off and on. `stage` is the box of the first cluster.
pub fn side_by_side(found: &Counterexample, step: u64, stage: &Measured) -> Html {
    let column = |is_on: bool| {
        let (frame, node) =
            (stage.size, if is_on { NodeRef::default() } else { stage.node.clone() });
        html! {
            <section class={if is_on { "on" } else { "off" }}>
                <header>
                    <h2>{ if is_on { tr!("Rule on") } else { tr!("Rule off") } }</h2>
                    <button type="button" class="btn quiet" data-do={Command::OpenInLab(is_on)}>{ tr!("Open in lab") }</button>
                </header>
                if let Some((shown, shapes)) = found.stage(step, is_on, frame) {
                    <p aria-live="polite"><b>{ &shown.line.says }</b>{ " " }{ &shown.line.why }</p>
                    <div class="cluster" inert=true ref={node}>
                        { image(shapes, frame, shown.scene.headline.clone()) }
                    </div>
                    if step == found.off.len() as u64 {
                        <h3>{ if is_on { found.ending() } else { found.because.clone() } }</h3>
                    }
                } else {
                    <p><b>{ found.ending() }</b></p>
                }
            </section>
        }
    };
    html! { <div class="stages">{ column(false) }{ column(true) }</div> }
}
