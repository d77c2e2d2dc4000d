//! Decides when the caption line says why the cluster is stalled, and how Play responds if nothing can run.

use super::LabState;
use super::inquiry::Help;
use crate::web::action::UiAction;
use quorarium_core::explain::stall::{Failures, Stall, StallWatch};

/// When a page reports a stall.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Stalls {
    Never,
    /// During playback, and at the step where playback has stopped.
    AfterPlay,
    #[default]
    Always,
}

#[derive(Default)]
pub(crate) struct StallLine {
    watch: StallWatch,
    shown: Option<Stall>,
    /// True if attempts that keep failing have the headline, in place of each single one.
    holds_headline: bool,
    /// The step at which playback has left the line to a stall.
    kept_at: Option<u64>,
    /// True if the reader has gone to the current step by hand.
    is_stepping: bool,
    /// True from a press of Play with nothing to run until playback stops again.
    owes_response: bool,
    /// True while the lab's refusal is that response, which a stall replaces.
    has_notice: bool,
    /// The number of such presses at this step. Each one highlights the line again.
    pub presses: u32,
    /// The stall that screen readers have been told about.
    announced: Option<Stall>,
}

impl StallLine {
    pub fn shown(&self) -> Option<&Stall> {
        self.shown.as_ref()
    }

    /// The failed attempts that have the headline.
    pub fn failures(&self) -> Option<&Failures> {
        self.watch.failures().filter(|_| self.holds_headline)
    }

    /// Starts over, because the run has taken another course.
    pub fn forget(&mut self) {
        let StallLine { announced, is_stepping, .. } = std::mem::take(self);
        *self = StallLine { announced, is_stepping, ..StallLine::default() };
    }

    /// Takes note of an action that is about to be applied.
    pub fn note(&mut self, action: &UiAction) {
        self.has_notice = false;
        match action {
            UiAction::StepBy(_) | UiAction::Seek(_) | UiAction::Headline(_) => {
                self.is_stepping = true
            }
            UiAction::TogglePlay | UiAction::End | UiAction::Skip | UiAction::Statement(_) => {
                self.is_stepping = false
            }
            _ => {}
        }
    }
}

impl LabState {
    pub(super) fn toggle_play(&mut self) {
        self.playback.toggle(&mut self.run);
        self.run.stall_line.owes_response =
            self.playback.is_playing && self.run.session().next_due().is_none();
    }

    /// Responds at once if Play has been pressed with nothing to run. With reduced motion, playback would first wait for a second.
    pub(crate) fn respond_to_play(&mut self) {
        let is_at_end = self.run.session().position() == self.run.session().last_step();
        if self.run.stall_line.owes_response && is_at_end {
            self.playback.stop_idle(&mut self.run);
            self.respond_to_idleness();
        }
    }

    /// Follows a stop for lack of events. The notice needs no download, so Play responds even before a stall can be found.
    pub(super) fn respond_to_idleness(&mut self) {
        self.run.stall_line.kept_at = Some(self.run.step());

        if std::mem::take(&mut self.run.stall_line.owes_response) && !self.run.session().is_full() {
            self.run.stall_line.presses += 1;
            self.run.stall_line.has_notice = true;
            self.refusal = self.run.needs_request();
        }
    }

    fn reports_stalls(&self) -> bool {
        self.inquiry.stalls != Stalls::Never && self.help() != Help::Nothing
    }

    /// True if the code that finds a stall is worth downloading now.
    pub(crate) fn may_stall(&self) -> bool {
        // The statements that start a service's lab are not the reader's.
        let has_acted = self.run.session().world().actions() > 0 && !self.is_fresh();
        let is_disturbed = self.playback.is_playing && has_acted;
        self.reports_stalls() && (is_disturbed || self.run.stall_line.kept_at.is_some())
    }

    /// True if a paused lab describes its step even though the cluster may be stalled.
    fn describes_step(&self) -> bool {
        let scene = &self.run.shown.scene;
        let is_by_hand =
            self.run.stall_line.is_stepping || scene.network_manual || scene.timers_manual;
        let news = self.run.session().world().news();
        let is_news = news.is_harm() || news.deciding_step() == Some(scene.step);
        self.inquiry.stalls != Stalls::Always || scene.step == 0 || is_by_hand || is_news
    }

    /// False in a lesson, which has its own headlines, in the past, and while some harm has the headline.
    fn may_hold_headline(&self) -> bool {
        let session = self.run.session();
        self.inquiry.stalls == Stalls::Always
            && !session.history().is_in_the_past()
            && !session.world().news().is_harm()
    }

    /// Brings the line up to date. This is cheap enough for every frame.
    pub(super) fn follow_stall(&mut self) {
        let step = self.run.step();
        let is_running = self.playback.is_running();
        let line = &mut self.run.stall_line;
        if line.kept_at.take_if(|it| *it != step).is_some() {
            line.presses = 0;
        }
        if is_running {
            line.kept_at = self.playback.is_caption_read(step).then_some(step);
        }

        let was_holding = line.failures().is_some() && !line.is_stepping;
        (line.shown, line.holds_headline) = (None, false);
        let is_free = line.kept_at.is_some() || (!is_running && !self.describes_step());
        if !self.reports_stalls() || !(is_free || is_running || was_holding) {
            return;
        }

        let mut watch = std::mem::take(&mut self.run.stall_line.watch);
        let stall = watch.follow(self.run.session()).cloned();
        let holds_headline = watch.failures().is_some() && self.may_hold_headline();
        self.run.stall_line.holds_headline = holds_headline;
        match stall {
            Some(stall) if is_free || holds_headline => self.show_stall(&stall),
            Some(_) => {}
            None => self.run.stall_line.announced = None,
        }
        self.run.stall_line.watch = watch;
    }

    fn show_stall(&mut self, found: &Stall) {
        let mut stall = found.clone();
        stall.remedy.take_if(|_| self.help() < Help::Remedies);

        // A cause can count messages, so other words alone do not make it another stall.
        let line = &mut self.run.stall_line;
        let is_same = |it: &Stall| it.subject == found.subject && it.remedy == found.remedy;
        let is_response = std::mem::take(&mut line.has_notice);
        if is_response || !line.announced.as_ref().is_some_and(is_same) {
            line.announced = Some(found.clone());
            self.playback.narration = match self.playback.is_running() {
                true => stall.cause.clone(),
                false => format!("{} {}", self.run.sentence(), stall.cause),
            };
        }

        if is_response {
            self.refusal.clear();
        }
        self.run.stall_line.shown = Some(stall);
    }
}
