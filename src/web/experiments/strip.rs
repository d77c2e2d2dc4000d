//! The strip above the plots, which shows the run selected in the first plot and can play its write in slow motion.

use super::figure::{Figure, Message};
use crate::web::widgets::icon::icon;
use crate::web::widgets::svg::image;
use crate::web::{browser, icons};
use gloo_render::AnimationFrame;
use quorarium_core::picture::Frame;
use quorarium_core::session::Session;
use quorarium_core::tools::experiment::strip::Strip;
use quorarium_core::tools::experiment::{Experiment, figure};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// The slow-motion factor for playing a write.
const SLOWER: f64 = 1_000.0;

/// The drag distance between adjacent values, in pixels. The strip has a fixed width, so the handle cannot follow the
/// pointer.
const PITCH: i32 = 24;

/// A write that is being played.
pub struct Playing {
    /// The time of its first frame.
    began: Option<f64>,
    /// The simulated milliseconds since the first frame.
    now: f64,
    _frame: AnimationFrame,
}

impl Playing {
    pub fn begin(ctx: &Context<Figure>) -> Playing {
        Playing {
            began: None,
            now: 0.0,
            _frame: browser::next_frame(ctx.link().callback(Message::Frame)),
        }
    }

    /// Advances to the frame at `time`. Returns `None` once the write has finished.
    pub fn at(self, ctx: &Context<Figure>, time: f64, strip: &Strip) -> Option<Playing> {
        let began = self.began.unwrap_or(time);
        let now = (time - began) / SLOWER;
        (now < strip.total()).then(|| Playing { began: Some(began), now, ..Playing::begin(ctx) })
    }
}

/// Draws the strip of a session's last write for a lesson, in a wide and a narrow size, at the scale of its `longest` write.
pub fn breakdown(session: &Session, longest: Micros) -> Option<[Html; 2]> {
    let strip = Strip::of_last_write(session)?.at_scale(longest);
    Some(Strip::LOW.map(|frame| {
        html! { <div class="plot t1">{ image(strip.draw_low(frame), frame, strip.words()) }</div> }
    }))
}

impl Figure {
    pub(super) fn strip_view(&self, ctx: &Context<Self>, experiment: &Experiment) -> Html {
        let (Some(strip), Some(chosen)) = (&self.strip, self.chosen) else {
            return html! { <h1 class="sr">{ tr!("Experiments") }</h1> };
        };
        let (link, (series, value)) = (ctx.link(), experiment.point_of(chosen));
        let width = self.strip_box.size.width;
        let frame = Frame {
            width,
            height: match width {
                ..900 => 228,
                _ if browser::is_low() => 244,
                _ => 280,
            },
        };
        let shapes = strip.draw(frame, self.playing.as_ref().map(|it| it.now));
        let choice = |place: usize| {
            let (run, is_on) = (experiment.run_at((place, value)), place == series);
            html! {
                <button type="button" class={is_on.then_some("on")} aria-pressed={is_on.to_string()} onclick={link.callback(move |_| Message::Choose(run))}>
                    { lookup(&experiment.series[place].name) }
                </button>
            }
        };
        let keys = link.batch_callback(move |event: KeyboardEvent| {
            let by = match &*event.key() {
                "ArrowLeft" | "ArrowDown" => -1,
                "ArrowRight" | "ArrowUp" => 1,
                _ => return None,
            };
            event.prevent_default();
            Some(Message::Turn(value.saturating_add_signed(by)))
        });
        let (sign, plays) = if self.playing.is_some() {
            (icons::CROSS, tr!("Stop playing"))
        } else {
            (icons::PLAY, tr!("Play slowly"))
        };
        let (parameter, label) = (experiment.parameter().to_string(), experiment.label(value));
        // These buttons serve a reader who cannot drag.
        let nudge = |symbol: &'static str, by: isize| {
            let next = value.saturating_add_signed(by).min(experiment.values.len() - 1);
            let name = format!("{}: {}", experiment.parameter(), experiment.label(next));
            html! {
                <button type="button" class="btn nudge" aria-label={name} onclick={link.callback(move |_| Message::Turn(next))}>{ symbol }</button>
            }
        };
        let go = if strip.total() == 1.0 { tr!("goes") } else { tr!("go") };
        html! {
            <section class="write">
                <div class="head">
                    <h1>{ tr!("Where the {time} ms {go}", time = figure(strip.total()), go) }</h1>
                    if experiment.series.len() > 1 {
                        <div class="seg" role="group" aria-label={tr!("Series")}>{ for (0..experiment.series.len()).map(choice) }</div>
                    }
                    <button type="button" class="btn lg" onclick={link.callback(|_| Message::Play)}>{ icon(sign) }{ plays }</button>
                </div>
                <div class="plot t1" ref={self.strip_box.node.clone()} tabindex="0" role="slider" aria-label={parameter.clone()}
                    aria-valuemin="0" aria-valuemax={(experiment.values.len() - 1).to_string()} aria-valuenow={value.to_string()}
                    aria-valuetext={format!("{label}: {}", strip.words())} onkeydown={keys} onpointerdown={Figure::grab(ctx, PITCH)}>
                    if width > 0 {
                        { image(shapes, frame, strip.words()) }
                    }
                </div>
                <p class="about">{ tr!("Drag the handle to change {parameter}, which is now ", parameter) }<b>{ label }</b>{ nudge("−", -1) }{ nudge("+", 1) }</p>
            </section>
        }
    }
}
