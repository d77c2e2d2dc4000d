//! The common clock: steps from event to event of any column, and playing.

use super::{Compare, Message};
use crate::compare::Comparison;
use crate::link::View;
use crate::protocol::time::Micros;
use crate::web::action::UiAction;
use crate::web::browser;
use crate::web::pace::{Advance, Tween};
use yew::prelude::*;

impl Compare {
    pub(super) fn move_by(&mut self, action: &UiAction) {
        let Some(comparison) = &self.comparison else { return };
        // A step that is still crossing the stages arrives at once.
        let from = self.tween.take().map_or(self.at, |tween| tween.to);
        let mut to = from;
        match action {
            UiAction::StepBy(steps) => {
                for _ in 0..steps.unsigned_abs() {
                    let next = if *steps > 0 { Comparison::next } else { Comparison::previous };
                    to = next(comparison, to).unwrap_or(to);
                }
            }
            UiAction::Seek(at) => to = Micros(*at).min(comparison.end),
            UiAction::End => to = comparison.end,
            _ => return,
        }
        self.is_playing = false;
        let is_one_step = matches!(action, UiAction::StepBy(1 | -1)) && to != from;
        let is_shown =
            is_one_step && self.view == View::Stage && !browser::prefers_reduced_motion();
        self.at = if is_shown { from } else { to };
        let tween = if to < from { Tween::back } else { Tween::forward };
        self.tween = is_shown.then(|| tween(from, to));
    }

    pub(super) fn toggle_play(&mut self) {
        let Some(comparison) = &self.comparison else { return };
        self.at = self.tween.take().map_or(self.at, |tween| tween.to);
        self.is_playing = !self.is_playing;
        if self.is_playing && self.at == comparison.end {
            self.at = Micros::ZERO;
        }
        self.pace.start();
    }

    /// A tick of a transition, or of playing. Where the reader wants less motion, playing goes by events.
    pub(super) fn frame(&mut self, ctx: &Context<Self>, at: f64) {
        self.next_frame = None;
        let Some(comparison) = &self.comparison else { return };
        if let Some(tween) = &mut self.tween {
            let (now, has_arrived) = tween.tick(at);
            self.at = if has_arrived { tween.to } else { now };
            self.tween = self.tween.filter(|_| !has_arrived);
        } else if self.is_playing {
            self.at = match self.pace.tick(at, browser::prefers_reduced_motion()) {
                Advance::Time(passed) => (self.at + self.pace.evenly(passed)).min(comparison.end),
                Advance::Step => comparison.next(self.at).unwrap_or(comparison.end),
                Advance::Nothing => self.at,
            };
            self.is_playing = self.at < comparison.end;
        }
        self.run_frames(ctx);
        if self.next_frame.is_none() {
            self.rest(ctx);
        }
    }

    /// Asks for ticks as long as something moves by itself.
    pub(super) fn run_frames(&mut self, ctx: &Context<Self>) {
        let is_moving = self.is_playing || self.tween.is_some();
        if is_moving != self.next_frame.is_some() {
            self.next_frame = is_moving.then(|| browser::next_frame(ctx, Message::Frame));
        }
    }
}
