//! A part of a lesson that is played on Multi-Raft. It is a chunk of its own, which includes that page.

use super::experiment::experiment;
use super::narrative::Medium;
use super::part::{CONTINUE, LessonPart, RunState, button};
use super::score::Grader;
use crate::web::action::{Commands, LessonCommand, UiAction};
use crate::web::browser::{self, lazy::lazy};
use crate::web::keys::Key;
use crate::web::lab::state::excursion::what_if::WhatIfWords;
use crate::web::multi_raft::{self, MultiRaftPage, icon_of, refusal};
use crate::web::player::header::Toolbar;
use crate::web::player::page::Page;
use crate::web::player::{Caption, Playable, built_around, player};
use crate::web::widgets::still_buttons::Stills;
use quorarium_core::lesson::Lesson;
use quorarium_core::lesson::player::{LessonPlayer, perform};
use quorarium_core::lesson::reading::Reading;
use quorarium_core::lesson::solution::Solution;
use quorarium_core::link::Query;
use quorarium_core::link::lesson_source::LessonSource;
use quorarium_core::picture::charts::multi_raft::actions::{self, Action};
use quorarium_core::picture::charts::multi_raft::{Moment, still};
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
use quorarium_core::picture::stills::still::COLUMN;
use quorarium_core::scenario::parse::parse_line;
use quorarium_core::scene::consequences::rules_off_label;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use quorarium_core::session::running::simulation::Simulation;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use std::rc::Rc;
use yew::prelude::*;

/// A lesson, where it comes from, and the index of one of its parts.
pub type PartOf = (Rc<Lesson>, LessonSource, usize);

/// The functions of the chunk.
#[derive(Clone, Copy)]
pub struct MultiRaftLessons {
    /// Draws a part, given the query of its address.
    pub draw: fn(&Page, &str, PartOf) -> Result<Html, String>,
    pub grade: Grader,
    /// Makes the picture of a part as it begins.
    pub stills: fn(Rc<Lesson>, usize) -> Option<Stills>,
}

lazy!(CODE: MultiRaftLessons, fleet_lesson_after_scenarios, multi_raft::STYLE, MultiRaftLessons { draw, grade: GRADE, stills });

const GRADE: Grader = Solution::grade::<MultiRaftSession>;

fn draw(page: &Page, query: &str, (lesson, source, at): PartOf) -> Result<Html, String> {
    let (reader, mut session) = LessonPlayer::enter_on::<MultiRaftSession>(lesson, at)
        .map_err(|wrong| tr!("Couldn't open this part: {why}.", why = wrong.error.message))?;
    let mut reading = Reading::new(reader);
    let linked = Query::parse(query).parsed("stop").map(|number| reading.linked(number));
    let session = linked.and_then(|index| reading.go_to(index, &mut session)).unwrap_or(session);
    Ok(player(page, query, |remote, _| {
        let part = LessonPart::new(remote, source, reading, GRADE);
        Box::new(MultiRaftLesson { part, page: MultiRaftPage::for_lesson(remote, session) })
    }))
}

fn stills(lesson: Rc<Lesson>, part: usize) -> Option<Stills> {
    let (player, session) = LessonPlayer::enter_on::<MultiRaftSession>(lesson, part).ok()?;
    let moment =
        Moment { marked: player.range(), ..Moment::new(&session, session.multi_raft().now()) };
    let picture = still::picture(&moment, COLUMN, &stylesheet(Theme::Auto));
    Some(Stills { picture, diagram: None, caption: moment.claim().0 })
}

struct MultiRaftLesson {
    part: LessonPart,
    page: MultiRaftPage,
}

impl MultiRaftLesson {
    fn run(&mut self, command: LessonCommand) -> Result<(), String> {
        let (part, Some(session)) = (&mut self.part, &mut self.page.session) else { return Ok(()) };
        let from = match command {
            LessonCommand::Continue
                if part.scrolls_first(self.page.clock.is_replaying()) && part.sight.turn_page() =>
            {
                None
            }
            LessonCommand::Continue => return self.step(true, false),
            LessonCommand::Back => return self.step(false, false),
            LessonCommand::Replay => self.movement().map(|from| from.0),
            LessonCommand::Restart => {
                let run = part.reading.restart();
                self.arrive(run);
                None
            }
            LessonCommand::OpenInLab => {
                self.page.open_alone();
                None
            }
            LessonCommand::Press(block, index) => {
                let from = session.multi_raft().now().0;
                perform(session, button(&part.reading.player, block, index))
                    .map_err(|error| refusal(&error.message))?;
                Some(from)
            }
            command => part.command(command, session),
        };
        if let Some(from) = from {
            self.page.close_details();
            self.page.replay_from(Micros(from));
        }
        Ok(())
    }

    /// Plays an action of the reader's: the move of the story, an attempt at a goal, or else a what-if.
    fn act(&mut self, line: &str) -> Result<(), String> {
        if self.page.hands_on.invited.first().is_some_and(|action| action.is(line)) {
            self.page.apply(UiAction::End)?;
            return self.step(true, false);
        }

        let Some(session) = &mut self.page.session else { return Ok(()) };
        let (before, from) = (session.point(), session.multi_raft().now());
        let done = parse_line(line)
            .and_then(|all| all.iter().try_for_each(|statement| session.try_out(statement)));

        if session.point() != before {
            let part = &mut self.part;
            if !part.reading.is_acting() {
                part.reading.follow_action();
            }
            part.turned(true);
            part.to_focus = browser::is_document_focused().then_some(CONTINUE);
            self.page.close_details();
            self.page.replay_from(from);
        }
        done.map_err(|error| refusal(&error.message))
    }

    /// The last action of the what-if, with its time.
    fn tried(&self) -> Option<(Micros, String)> {
        let (reading, (at, statement)) =
            (&self.part.reading, self.page.session.as_ref()?.last_move()?);
        let is_readers = reading.is_in_what_if() && at.0 >= reading.player.stop();
        is_readers.then(|| (at, statement.to_string()))
    }

    /// The time from which Replay plays.
    fn movement(&self) -> Option<Micros> {
        let (session, reading) = (self.page.session.as_ref()?, &self.part.reading);
        let origin = reading.origin().filter(|_| !reading.player.has_strayed(session));
        let from = self.tried().map(|(at, _)| at).or(origin.map(|origin| Micros(origin.position)));
        from.filter(|from| *from < session.multi_raft().now())
    }

    /// Takes back the last action of a what-if, or else all of them.
    fn leave_what_if(&mut self, is_whole: bool) -> Result<(), String> {
        let stop = self.part.reading.player.stop();
        let has_earlier = !is_whole && self.tried().is_some_and(|(at, _)| at.0 > stop);
        let Some(session) = &mut self.page.session else { return Ok(()) };
        let run = match has_earlier {
            true => session.undo().map(|()| None).map_err(|error| refusal(&error.message))?,
            false => self.part.reading.return_to_story(session),
        };

        let end = run.as_ref().unwrap_or(session).multi_raft().now();
        self.arrive(run);
        self.page.replay_from(end);
        Ok(())
    }

    fn what_if(&self) -> Option<WhatIfWords> {
        let (session, (at, statement)) = (self.page.session.as_ref()?, self.tried()?);
        let moment = Moment::new(session, session.multi_raft().now());
        let told = format!("{}.", Action::of(&moment, &statement).told);

        let is_final = !self.page.clock.is_replaying();
        let (headline, line) = match is_final {
            true => {
                let (headline, why) = moment.outcome(at);
                (headline, format!("{told} {why}"))
            }
            false => (told, String::new()),
        };
        Some(WhatIfWords { headline, line, elapsed: String::new(), is_final })
    }

    /// Goes to the next or the previous passage.
    fn step(&mut self, is_forward: bool, is_presenting: bool) -> Result<(), String> {
        let part = &mut self.part;
        if part.reading.is_in_what_if() {
            return self.leave_what_if(is_forward);
        }
        if is_forward && part.awaits_result(self.page.clock.is_replaying()) {
            return self.page.apply(UiAction::End);
        }
        if is_forward && part.reading.has_open_goal() {
            return Ok(());
        }

        let reading = &mut part.reading;
        let index = match &self.page.session {
            _ if is_forward => reading.next(),
            // The script of a plain picture is short enough to play again for every stop.
            Some(session) if session.is_plain() => reading.at().checked_sub(1),
            _ => reading.previous::<MultiRaftSession>(),
        };
        let (Some(index), Some(session)) = (index, &mut self.page.session) else {
            part.leave(is_forward, is_presenting);
            return Ok(());
        };
        let run = reading.go_to(index, session);
        let origin = reading.origin().filter(|_| is_forward && reading.passage().opens_stop);

        self.arrive(run);
        match origin {
            Some(origin) => self.page.replay_from(Micros(origin.position)),
            None => self.page.apply(UiAction::End)?,
        }
        Ok(())
    }

    /// Shows the passage that the reading has come to, on a new run if there is one.
    fn arrive(&mut self, run: Option<MultiRaftSession>) {
        if let Some(run) = run {
            self.page.show(run);
        }
        self.page.close_details();
        self.part.turned(self.part.reading.passage().opens_stop);
    }

    fn run_state(&self) -> Option<RunState<'_>> {
        let (session, clock) = (self.page.session.as_ref()?, &self.page.clock);
        let invited = self.page.hands_on.invited.first();
        Some(RunState {
            protocol: None,
            facts: session.multi_raft(),
            // The buttons of these goals perform actions rather than set options, so none of them stays selected.
            options: Vec::new(),
            headline: self.page.caption()?.headline,
            marks: &[],
            is_replaying: clock.is_replaying(),
            is_running: clock.is_running(),
            invited: invited.map(|action| (&*action.label, icon_of(action))),
            what_if: self.what_if(),
            has_moves: self.tried().is_some(),
            turn: None,
            has_movement: self.movement().is_some(),
        })
    }

    fn rules_off(&self) -> Option<String> {
        let rules = &self.page.session.as_ref()?.multi_raft().options().rules_off;
        rules_off_label(&Vec::from_iter(rules.iter().map(|rule| rule.id)))
    }
}

impl Playable for MultiRaftLesson {
    built_around!(page);

    fn class(&self) -> String {
        let asking = if self.part.is_asking() { " asking" } else { "" };
        format!("{} fleet pins-picture{asking}", self.part.class())
    }

    fn view(&self) -> Html {
        let Some(run) = self.run_state() else { return self.page.view() };
        html! {
            <>
                { self.part.narrative(&run, Medium::Page, Html::default()) }
                { self.part.bar(&run, None, self.part.page.embedding().is_none()) }
                <div class="scene">
                    { self.part.reading.plot().map_or_else(|| self.page.view(), experiment) }
                    <div class="warnings" role="status">
                        if let Some(label) = self.rules_off() { <p class="rule-off">{ label }</p> }
                    </div>
                </div>
            </>
        }
    }

    fn figure(&self) -> Html {
        let text = self
            .run_state()
            .map(|run| self.part.narrative(&run, Medium::SlideWithoutNotes, Html::default()));
        match self.part.reading.plot() {
            Some(plot) => html! { <div class="fleet">{ text }{ experiment(plot) }</div> },
            None => self.page.picture(text.unwrap_or_default()),
        }
    }

    fn toolbar(&self) -> Option<Toolbar> {
        let mut toolbar = self.part.toolbar();
        // Outside an embed, the bar has the same button.
        if self.part.page.embedding().is_none() {
            toolbar.tools = Html::default();
        }
        Some(toolbar)
    }

    fn caption(&self) -> Option<Caption> {
        let caption = self.page.caption()?;
        let hides_why = self.part.is_asking() || self.page.session.as_ref()?.is_plain();
        Some(Caption {
            title: self.part.lesson.title.clone(),
            headline: self.part.stop_title(&self.run_state()?).words,
            // The generated words could give away the answer, or name what the plain picture leaves out.
            why: if hides_why { String::new() } else { caption.why },
            ..caption
        })
    }

    fn unfinished(&self) -> Option<Query> {
        Some(self.part.reading.record(self.page.session.as_ref()?))
    }

    fn resume(&mut self, work: &Query) {
        let run = self.part.reading.resume(work);
        self.arrive(run);
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        let reading = &self.part.reading;
        match action {
            _ if self.page.is_loading() => self.page.apply(action),
            _ if let Some(command) = LessonCommand::of(&action) => self.run(command),
            UiAction::Statement(line) => self.act(&line),
            UiAction::TogglePlay if self.page.clock.is_replaying() => {
                self.page.apply(UiAction::End)
            }
            // Play never leaves the part, and no key skips a goal.
            UiAction::TogglePlay if reading.next().is_none() => Ok(()),
            UiAction::StepBy(_) if reading.has_open_goal() => Ok(()),
            UiAction::StepBy(by) => self.step(by > 0, false),
            UiAction::TogglePlay => self.step(true, false),
            // Only the story and the reader's actions let time pass, and only the author chooses the view.
            UiAction::Headline(_) | UiAction::NextView => Ok(()),
            _ => self.page.apply(action),
        }
    }

    fn turn(&mut self, is_forward: bool, _: bool) -> Result<(), String> {
        match self
            .part
            .reading
            .open_goal()
            .filter(|_| is_forward && !self.page.clock.is_replaying())
        {
            Some(block) => self.run(LessonCommand::ShowSolution(block)),
            None => self.step(is_forward, true),
        }
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        self.part.key_action(key).or_else(|| self.page.key_action(key))
    }

    fn refresh(&mut self) {
        let MultiRaftLesson { part, page } = self;
        if let Some(session) = page.session.as_mut().filter(|_| !page.clock.is_replaying()) {
            part.reading.player.update_goals(session);
            part.reading.player.review_without_trials(session);
            part.catch_up(session);
        }
        part.follow_replay(page.clock.is_replaying());
        page.story_range = part.reading.shown().range();
        let offer = |session: &MultiRaftSession| {
            let (invitation, statement) = part.reading.invitation(session)?;
            let moment = Moment::new(session, session.multi_raft().now());
            let moment = Moment { marked: page.story_range, ..moment };
            Some(actions::invited(&moment, &invitation, &statement))
        };
        page.hands_on.invited = page.session.as_ref().and_then(offer).unwrap_or_default();
        page.refresh();
    }

    fn after_render(&mut self) {
        self.page.after_render();
        self.part.after_render();
    }

    fn measure(&mut self) -> bool {
        self.page.measure() | self.part.sight.measure()
    }
}
