//! A part of a lesson that is played on Multi-Raft. It is a chunk of its own, which includes that page.

use super::experiment::experiment;
use super::narrative::Medium;
use super::part::{LessonPart, RunState, button};
use super::score::Grader;
use crate::web::action::{Commands, LessonCommand, UiAction};
use crate::web::browser::lazy::lazy;
use crate::web::fleet::{self, FleetPage, refusal};
use crate::web::keys::Key;
use crate::web::player::header::Toolbar;
use crate::web::player::page::Page;
use crate::web::player::{Caption, Playable, built_around, player};
use crate::web::widgets::still_buttons::Stills;
use quorarium_core::language::tr;
use quorarium_core::lesson::Lesson;
use quorarium_core::lesson::player::{Player, perform};
use quorarium_core::lesson::reading::Reading;
use quorarium_core::lesson::solution::Solution;
use quorarium_core::link::Query;
use quorarium_core::link::lesson_source::LessonSource;
use quorarium_core::protocol::time::Micros;
use quorarium_core::render::fleet::{Moment, still};
use quorarium_core::render::still::COLUMN;
use quorarium_core::render::stylesheet::{Theme, stylesheet};
use quorarium_core::session::consequences::rules_off_label;
use quorarium_core::session::fleet::FleetSession;
use std::rc::Rc;
use yew::prelude::*;

/// A lesson, where it comes from, and the index of one of its parts.
pub type PartOf = (Rc<Lesson>, LessonSource, usize);

/// The functions of the chunk.
#[derive(Clone, Copy)]
pub struct FleetLessons {
    /// Draws a part, given the query of its address.
    pub draw: fn(&Page, &str, PartOf) -> Result<Html, String>,
    pub grade: Grader,
    /// Makes the picture of a part as it begins.
    pub stills: fn(Rc<Lesson>, usize) -> Option<Stills>,
}

lazy!(CODE: FleetLessons, fleet_lesson_after_scenarios, fleet::STYLE, FleetLessons { draw, grade: GRADE, stills });

const GRADE: Grader = Solution::grade::<FleetSession>;

fn draw(page: &Page, query: &str, (lesson, source, at): PartOf) -> Result<Html, String> {
    let (reader, mut session) = Player::enter_on::<FleetSession>(lesson, at)
        .map_err(|wrong| tr!("Couldn't open this part: {why}.", why = wrong.error.message))?;
    let mut reading = Reading::new(reader);
    let linked = Query::parse(query).parsed("stop").map(|number| reading.linked(number));
    let session = linked.and_then(|index| reading.go_to(index, &mut session)).unwrap_or(session);
    Ok(player(page, query, |remote, _| {
        let part = LessonPart::new(remote, source, reading, GRADE);
        Box::new(FleetLesson { part, page: FleetPage::for_lesson(remote, session) })
    }))
}

fn stills(lesson: Rc<Lesson>, part: usize) -> Option<Stills> {
    let (player, session) = Player::enter_on::<FleetSession>(lesson, part).ok()?;
    let moment = Moment { marked: player.range(), ..Moment::new(&session, session.fleet().now()) };
    let picture = still::picture(&moment, COLUMN, &stylesheet(Theme::Auto));
    Some(Stills { picture, diagram: None, caption: moment.claim().0 })
}

struct FleetLesson {
    part: LessonPart,
    page: FleetPage,
}

impl FleetLesson {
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
            LessonCommand::Replay => part.reading.origin().map(|origin| origin.position),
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
                let from = session.fleet().now().0;
                perform(session, button(&part.reading.player, block, index))
                    .map_err(|error| refusal(&error.message))?;
                Some(from)
            }
            command => part.command(command, session),
        };
        from.into_iter().for_each(|from| self.page.replay_from(Micros(from)));
        Ok(())
    }

    /// Goes to the next or the previous passage.
    fn step(&mut self, is_forward: bool, is_presenting: bool) -> Result<(), String> {
        let part = &mut self.part;
        if is_forward && part.awaits_result(self.page.clock.is_replaying()) {
            return self.page.apply(UiAction::End);
        }

        let reading = &mut part.reading;
        let index = if is_forward { reading.next() } else { reading.previous::<FleetSession>() };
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
    fn arrive(&mut self, run: Option<FleetSession>) {
        if let Some(run) = run {
            self.page = FleetPage::for_lesson(&self.page.handle, run);
        }
        self.part.turned(self.part.reading.passage().opens_stop);
    }

    fn run_state(&self) -> Option<RunState<'_>> {
        let (session, clock, reading) =
            (self.page.session.as_ref()?, &self.page.clock, &self.part.reading);
        let has_strayed = reading.player.has_strayed(session);
        let origin = reading.origin().filter(|_| !has_strayed);
        Some(RunState {
            protocol: None,
            facts: session.fleet(),
            // The buttons of these goals perform actions rather than set options, so none of them stays selected.
            options: Vec::new(),
            headline: self.page.caption()?.headline,
            marks: &[],
            is_replaying: clock.is_replaying(),
            is_running: clock.is_running(),
            invited: None,
            what_if: None,
            has_moves: false,
            has_movement: origin.is_some_and(|origin| origin.position < session.fleet().now().0),
        })
    }

    fn rules_off(&self) -> Option<String> {
        let rules = &self.page.session.as_ref()?.fleet().options().rules_off;
        rules_off_label(&Vec::from_iter(rules.iter().map(|rule| rule.id)))
    }
}

impl Playable for FleetLesson {
    built_around!(page);

    fn class(&self) -> String {
        format!("{} fleet{}", self.part.class(), if self.part.is_asking() { " asking" } else { "" })
    }

    fn view(&self) -> Html {
        let Some(run) = self.run_state() else { return self.page.view() };
        html! {
            <>
                { self.part.narrative(&run, Medium::Page, Html::default()) }
                { self.part.bar(&run, None, false) }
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
        Some(self.part.toolbar(self.page.tabs(), tr!("Open full page")))
    }

    fn caption(&self) -> Option<Caption> {
        let caption = self.page.caption()?;
        Some(Caption {
            title: self.part.lesson.title.clone(),
            headline: self.part.stop_title(&self.run_state()?).words,
            // The generated words could give away the answer.
            why: if self.part.is_asking() { String::new() } else { caption.why },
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
        let (clock, reading) = (&self.page.clock, &self.part.reading);
        let has_strayed = self.page.session.iter().any(|run| reading.player.has_strayed(run));
        let waits =
            reading.next().is_some() && clock.past.is_none() && !clock.is_running() && !has_strayed;
        match action {
            _ if self.page.is_loading() => self.page.apply(action),
            _ if let Some(command) = LessonCommand::of(&action) => self.run(command),
            UiAction::StepBy(1) | UiAction::TogglePlay if waits => self.step(true, false),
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
        let FleetLesson { part, page } = self;
        if let Some(session) = page.session.as_mut().filter(|_| !page.clock.is_replaying()) {
            part.reading.player.update_goals(session);
            part.reading.player.review_without_trials(session);
            part.catch_up(session);
        }
        part.follow_replay(page.clock.is_replaying());
        page.story_range = part.reading.shown().range();
        page.refresh();
    }

    fn after_render(&mut self) {
        self.part.after_render();
    }

    fn measure(&mut self) -> bool {
        self.page.measure() | self.part.sight.measure()
    }
}
