//! A part of an overview. It is played like any other part, but shown one stop at a time.

mod bar;
mod caption;
mod glide;
mod resuming;

use super::figure::Figure;
use super::lesson::LabLesson;
use crate::web::action::{Commands, LessonCommand, UiAction};
use crate::web::browser::{self, location};
use crate::web::keys::Key;
use crate::web::lab::view::status::status;
use crate::web::player::header::{Toolbar, header};
use crate::web::player::page::Destination;
use crate::web::player::{Playable, built_around};
use crate::web::widgets::root::Root;
use glide::Glide;
use quorarium_core::language::tr;
use quorarium_core::lesson::Control;
use quorarium_core::lesson::overview::{Kind, Stop};
use quorarium_core::lesson::player::Pending;
use quorarium_core::link::{Query, View};
use quorarium_core::protocol::time::Micros;
use yew::prelude::*;

/// What a part is handed when the reader goes back into it from the next one.
pub struct AtLastStop;

const CONTINUE: &str = ".lead-on";
const BACK: &str = ".go-back";

pub struct Overview {
    lesson: LabLesson,
    /// There is at least one.
    stops: Vec<Stop>,
    /// The index of the stop that is shown.
    at: usize,
    /// The block of each question that the reader has answered, with their choice.
    answers: Vec<(usize, usize)>,
    /// True if anything moves on the way to this stop.
    has_movement: bool,
    /// The end of that movement, which follows its last step.
    glide: Option<Glide>,
    /// True if the further text of this stop is open.
    shows_more: bool,
    /// The reader's work on the goals, while they look back at an earlier stop.
    attempt: Option<Query>,
    was_presenting: bool,
    /// The button that gets the focus after the next render.
    to_focus: Option<&'static str>,
    /// True if the caption has changed since the last render.
    is_new: bool,
}

impl Overview {
    /// The page of a part, in an overview's layout if its lesson asks for that. It opens at the stop with the index `first`.
    pub fn around(lesson: LabLesson, first: usize, is_going_back: bool) -> Box<dyn Playable> {
        let part = &lesson.part;
        let stops = part.lesson.parts[part.at].stops();
        let is_own = part.lesson.recalled_in(part.at).is_none();
        if part.lesson.overview().is_none() || !is_own || stops.is_empty() {
            return Box::new(lesson);
        }

        // An embed must not take the focus from the page around it.
        let may_focus = part.page.embedding().is_none() || browser::is_document_focused();
        let mut overview = Overview {
            lesson,
            stops,
            at: 0,
            answers: Vec::new(),
            has_movement: false,
            glide: None,
            shows_more: false,
            attempt: None,
            was_presenting: false,
            to_focus: may_focus.then_some(if is_going_back { BACK } else { CONTINUE }),
            is_new: false,
        };
        let last = overview.stops.len() - 1;
        overview.go_to(if is_going_back { last } else { first.min(last) }, !is_going_back);
        overview.is_new = false;
        Box::new(overview)
    }

    fn stop(&self) -> Stop {
        self.stops[self.at]
    }

    fn is_replaying(&self) -> bool {
        self.lesson.lab.state.playback.is_replaying()
    }

    /// True while the run plays toward an answer. The button then ends the movement, so that the feedback is not skipped.
    fn awaits_feedback(&self) -> bool {
        self.stop().kind == Kind::Answer && self.is_replaying()
    }

    fn is_presenting(&self) -> bool {
        self.lesson.lab.state.view_options.is_presenting
    }

    fn has_open_goal(&self) -> bool {
        self.stop().kind == Kind::Goal && self.lesson.part.now.drawn.pending() == Pending::Goals
    }

    /// True at the stop that tells the reader that they have reached a goal.
    fn follows_goal(&self) -> bool {
        self.at > 0
            && self.stops[self.at - 1].kind == Kind::Goal
            && self.stop().kind == Kind::Caption
    }

    /// True if the reader controls the cluster.
    fn is_acting(&self) -> bool {
        self.lesson.has_taken_over || self.has_open_goal()
    }

    /// True from a goal or a slider on, where the run is the reader's own.
    fn is_own_run(&self, index: usize) -> bool {
        self.stops[..=index].iter().any(|it| matches!(it.kind, Kind::Goal | Kind::Slider))
    }

    /// Shows a stop, or the open goal before it. The script is played again from the part's start unless the stop lies ahead,
    /// so a stop has the same picture however the reader comes to it.
    fn go_to(&mut self, index: usize, is_animated: bool) {
        let keeps_run = self.is_own_run(self.at) && self.is_own_run(index);
        let state = &mut self.lesson.lab.state;
        state.playback.end_replay(&mut state.run);
        let is_past = state.run.session().position() < state.run.session().last_step();
        let is_ahead = index >= self.at && !self.lesson.has_taken_over && !is_past;
        if !(keeps_run || is_ahead) {
            self.restart();
        }
        if self.is_own_run(index)
            && let Some(attempt) = self.attempt.take()
        {
            self.restart();
            self.lesson.resume(&attempt);
        }

        let (part, state) = (&mut self.lesson.part, &mut self.lesson.lab.state);
        let session = state.run.session_mut();
        let mut before = (session.position(), Micros::ZERO);
        for (number, stop) in self.stops.iter().enumerate().take(index + 1) {
            let done = part.now.player.advance_to(stop, &self.answers, session);
            part.now.report(done);
            if number < index {
                before = (session.position(), session.now());
            }
        }
        let (from, since) = before;
        let to = session.position();
        let glide = Glide::after(since, &session.scene()).filter(|_| !keeps_run);

        let has_reached = |stop: &Stop| part.now.player.has_reached(stop);
        self.at = self.stops[..=index].iter().rposition(has_reached).unwrap_or_default();
        self.has_movement = from < to || glide.is_some();
        state.playback.reduced_motion = browser::prefers_reduced_motion();
        self.glide = glide.filter(|_| is_animated && !state.playback.reduced_motion);
        self.lesson.has_taken_over = false;
        self.is_new = true;

        self.shows_more = false;
        part.now.opened = None;
        part.now.limit = Some(self.stops[self.at].end);
        part.catch_up(state.run.session());
        state.view_options.panel = None;
        state.view_options.selected = None;
        state.replay_from(if is_animated { from } else { to });
        if state.playback.is_replaying() {
            // The previous stop may lie some time after its last step, and the messages must not jump back.
            state.playback.clock = state.playback.clock.max(since);
        }
    }

    /// Returns to the start of the part, and keeps the reader's answers and their attempt.
    fn restart(&mut self) {
        if self.is_own_run(self.at) {
            self.attempt = self.lesson.unfinished().filter(|it| it.get("run").is_some());
        }
        self.lesson.run(LessonCommand::Restart);
        self.at = 0;
        self.lesson.has_taken_over = false;
    }

    /// Undoes what the reader has done since they took over.
    fn return_to_story(&mut self) {
        if self.is_own_run(self.at) {
            let now = &mut self.lesson.part.now;
            let done = now.player.return_to_stop(self.lesson.lab.state.run.session_mut());
            now.report(done);
            if let Some((index, _)) = now.player.slid() {
                self.lesson.run(LessonCommand::Slide(index + 1));
            }
        }
        self.go_to(self.at, false);
    }

    fn go_on(&mut self) {
        if self.lesson.has_taken_over {
            return self.return_to_story();
        }
        if self.awaits_feedback() {
            return self.lesson.run(LessonCommand::Continue);
        }
        if self.lesson.part.now.shows_question_first() {
            return;
        }
        match self.at + 1 < self.stops.len() && !self.has_open_goal() {
            true => self.go_to(self.at + 1, true),
            false => self.lesson.run(LessonCommand::NextPart),
        }
    }

    fn go_back(&mut self) {
        let part = &self.lesson.part;
        if let Some(index) = self.at.checked_sub(1) {
            self.go_to(index, false);
        } else if let Some(address) = part.neighbor(false) {
            part.page.hand_over(Destination::Lesson(address.clone()), AtLastStop);
            location::visit(&address);
        }
    }

    fn replay(&mut self) {
        let index = self.at;
        if self.has_movement {
            self.restart();
            self.go_to(index, true);
        }
    }

    fn take_over(&mut self) {
        let state = &mut self.lesson.lab.state;
        state.playback.leave_replay(&mut state.run);
        state.playback.clock = state.run.session().now();
        self.glide = None;
        self.shows_more = false;
        self.lesson.has_taken_over = true;
        self.is_new = true;
    }

    /// A reader who acts while a goal lies just ahead has begun that goal. Anywhere else, they have taken over.
    fn follow_action(&mut self) {
        let player = &self.lesson.part.now.player;
        let is_next =
            |it: &usize| self.stops[*it].kind == Kind::Goal && player.has_reached(&self.stops[*it]);
        match (self.at + 1..self.stops.len()).find(is_next) {
            Some(goal) if self.attempt.is_none() => self.go_to(goal, false),
            _ => self.take_over(),
        }
    }

    fn choose(&mut self, choice: usize) {
        let Stop { kind, block, .. } = self.stop();
        if kind == Kind::Question && !self.lesson.has_taken_over {
            self.answers.retain(|(asked, _)| *asked != block);
            self.answers.push((block, choice));
            self.lesson.part.now.player.choose(choice);
            self.lesson.part.catch_up(self.lesson.lab.state.run.session());
        }
    }

    fn run(&mut self, command: LessonCommand) {
        match command {
            LessonCommand::Continue => self.go_on(),
            LessonCommand::Back => self.go_back(),
            LessonCommand::More => self.shows_more = !self.shows_more,
            LessonCommand::Replay => self.replay(),
            LessonCommand::Choose(choice) => self.choose(choice),
            LessonCommand::TakeOver => {
                self.take_over();
                self.to_focus = Some(".overview-bar .play");
            }
            LessonCommand::Restart => {
                self.answers.clear();
                self.restart();
                self.attempt = None;
                self.go_to(0, false);
            }
            command => self.lesson.run(command),
        }
    }
}

impl Playable for Overview {
    built_around!(lesson);

    fn class(&self) -> String {
        let mode = match self.stop().kind {
            _ if self.lesson.has_taken_over => " acting taken-over",
            _ if self.is_acting() => " acting",
            Kind::Question => " asking",
            Kind::Summary => " summing-up",
            _ => "",
        };

        // Take over offers every button, and a goal only those that its author chose.
        let part = &self.lesson.part;
        let mut class = format!("app lab overview{mode}");
        if let Some(offered) = part.lesson.parts[part.at].controls()
            && part.lesson.layout().is_some()
            && !self.lesson.has_taken_over
        {
            class.extend(
                Control::ALL
                    .iter()
                    .filter(|it| !offered.contains(it))
                    .map(|it| format!(" no-{}", it.name())),
            );
        }
        class
    }

    fn view(&self) -> Html {
        let (part, lab) = (&self.lesson.part, &self.lesson.lab);
        let parts = lab.parts();
        let toolbar = Toolbar {
            title: part.crumb(),
            center: html! {
                if let Some(address) = part.address_outside() { <a class="btn" href={address}>{ tr!("Open") }</a> }
            },
            ..Toolbar::default()
        };
        html! {
            <>
                { header(Some(toolbar), lab.state.view_options.sheet) }
                { parts.notices() }
                { self.caption(&parts.dispatch()) }
                { self.bar() }
                <div class="scene">
                    if lab.state.view_options.view == View::Stage {
                        <section class="stagebox" aria-label={tr!("Cluster")}>
                            { parts.picture() }
                            <p class="refusal" aria-hidden="true">{ &lab.state.refusal }</p>
                            if !self.lesson.has_taken_over { { self.lesson.figure(Figure::in_text) } }
                        </section>
                    } else {
                        { parts.chosen_view() }
                    }
                    { self.more(&parts.dispatch()) }
                    { parts.panel() }
                </div>
                if self.lesson.has_taken_over { <footer class="dock lab-bar">{ parts.timeline() }{ status(&lab.state) }</footer> }
            </>
        }
    }

    fn root(&self) -> Root {
        // The caption announces itself, so the lab speaks only of what the reader does to the cluster.
        let root = self.lesson.lab.root();
        let is_narrated = self.is_acting() || self.is_presenting();
        Root {
            announcements: if is_narrated { root.announcements.clone() } else { Html::default() },
            ..root
        }
    }

    fn unfinished(&self) -> Option<Query> {
        self.record()
    }

    fn resume(&mut self, work: &Query) {
        self.return_to(work);
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        let is_free = !self.is_presenting() && self.lesson.lab.state.view_options.sheet.is_none();
        match key.name {
            "PageDown" if is_free => Some(LessonCommand::Continue.into()),
            _ => self.lesson.key_action(key),
        }
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        if self.is_presenting() {
            return self.lesson.apply(action);
        }
        match action {
            _ if let Some(command) = LessonCommand::of(&action) => self.run(command),
            UiAction::Reset => self.run(LessonCommand::Restart),
            UiAction::TogglePlay if self.is_acting() => {
                self.lesson.lab.apply(action)?;
                self.lesson.lab.state.respond_to_play();
            }
            UiAction::StepBy(_) if self.is_acting() => {
                return self.lesson.lab.apply(action);
            }
            UiAction::TogglePlay if self.is_replaying() => return self.lesson.lab.apply(action),
            UiAction::StepBy(1..) | UiAction::TogglePlay => self.go_on(),
            UiAction::StepBy(_) => self.go_back(),
            // A host may look at an earlier step without leaving the story.
            UiAction::Seek(_) => return self.lesson.apply(action),
            // Only the author chooses an overview's view.
            UiAction::View(_) | UiAction::NextView => {}
            action => {
                let before = self.lesson.lab.state.run.shown.fingerprint;
                self.lesson.apply(action)?;
                let is_changed = self.lesson.lab.state.run.shown.fingerprint != before;
                if is_changed && !self.is_acting() {
                    self.follow_action();
                }
            }
        }
        Ok(())
    }

    fn is_moving(&self) -> bool {
        self.glide.is_some() || self.lesson.is_moving()
    }

    fn tick(&mut self, at: f64) {
        self.lesson.tick(at);
        if !self.is_replaying() {
            self.glide.iter_mut().for_each(|it| it.tick(at));
        }
    }

    fn refresh(&mut self) {
        let is_presenting = self.is_presenting();
        if std::mem::replace(&mut self.was_presenting, is_presenting) && !is_presenting {
            let index = self.at;
            self.restart();
            self.go_to(index, false);
        }

        if let Some(glide) = self.glide.as_ref().filter(|_| !self.is_replaying()) {
            self.lesson.lab.state.playback.clock = glide.clock();
        }
        self.glide.take_if(|it| it.is_over());

        self.lesson.part.now.limit = (!is_presenting).then_some(self.stop().end);
        let had_open_goal = self.has_open_goal();
        self.lesson.refresh();
        if had_open_goal && !self.has_open_goal() && !is_presenting {
            self.go_to((self.at + 1).min(self.stops.len() - 1), false);
            self.to_focus = Some(CONTINUE);
            self.lesson.refresh();
        }
    }

    fn after_render(&mut self) {
        self.lesson.after_render();
        self.to_focus.take().into_iter().for_each(browser::focus);
        if std::mem::take(&mut self.is_new) {
            // The choice or the button that had the focus may be gone.
            if browser::is_document_focused() && browser::has_lost_focus() {
                browser::focus(CONTINUE);
            }
            browser::scroll_page_to(&[".overview-caption", ".overview .scene"]);
        }
    }
}
