//! A part of a lesson that is played on Multi-Raft. It is a chunk of its own, which includes that page.

use super::article::RunState;
use super::part::{LessonPart, button};
use super::score::Grader;
use crate::web::action::{Commands, LessonCommand, UiAction};
use crate::web::browser::lazy::lazy;
use crate::web::fleet::{self, FleetPage, refusal};
use crate::web::keys::Key;
use crate::web::player::header::Toolbar;
use crate::web::player::page::Page;
use crate::web::player::{Caption, Playable, built_around, player};
use crate::web::present::visit_presenting;
use crate::web::widgets::still_buttons::Stills;
use quorarium_core::language::tr;
use quorarium_core::lesson::Lesson;
use quorarium_core::lesson::player::{Pending, Player, perform};
use quorarium_core::lesson::solution::Solution;
use quorarium_core::link::Query;
use quorarium_core::link::lesson_source::LessonSource;
use quorarium_core::protocol::time::Micros;
use quorarium_core::render::fleet::{Moment, still};
use quorarium_core::render::still::COLUMN;
use quorarium_core::render::stylesheet::{Theme, stylesheet};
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

fn enter(page: &Page, (lesson, source, at): PartOf) -> Result<(LessonPart, FleetSession), String> {
    let (reader, session) = Player::enter_on(lesson, at)
        .map_err(|wrong| tr!("Couldn't open this part: {why}.", why = wrong.error.message))?;
    Ok((LessonPart::new(page, source, reader, GRADE), session))
}

fn draw(page: &Page, query: &str, part: PartOf) -> Result<Html, String> {
    let (part, session) = enter(page, part)?;
    Ok(player(page, query, |remote, _| {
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
            LessonCommand::Restart => {
                let (part, session) =
                    enter(&part.page, (part.lesson.clone(), part.source.clone(), part.at))?;
                *self =
                    FleetLesson { part, page: FleetPage::for_lesson(&self.page.handle, session) };
                None
            }
            LessonCommand::OpenInLab => {
                self.page.open_alone();
                None
            }
            LessonCommand::Press(block, index) => {
                let from = session.fleet().now().0;
                perform(session, button(&part.now.player, block, index))
                    .map_err(|it| refusal(&it.message))?;
                Some(from)
            }
            // A click during a replay ends it at once.
            LessonCommand::Continue if self.page.clock.is_replaying() => {
                return self.page.apply(UiAction::End);
            }
            command => part.command(command, session),
        };
        from.into_iter().for_each(|from| self.page.replay_from(Micros(from)));
        Ok(())
    }
}

impl Playable for FleetLesson {
    built_around!(page);

    fn class(&self) -> String {
        self.page.class()
    }

    fn view(&self) -> Html {
        self.page.view()
    }

    fn toolbar(&self) -> Option<Toolbar> {
        Some(self.part.toolbar(self.page.tabs(), tr!("Open full page")))
    }

    fn caption(&self) -> Option<Caption> {
        Some(Caption { title: self.part.lesson.title.clone(), ..self.page.caption()? })
    }

    fn unfinished(&self) -> Option<Query> {
        let session = self.page.session.as_ref()?;
        let now = &self.part.now;

        Some(match now.player.has_begun() || now.player.has_strayed(session) {
            true => now.record(session, &session.to_scenario(session.fleet().now())),
            false => Query::default(),
        })
    }

    fn resume(&mut self, work: &Query) {
        let open = |text: &str| FleetSession::run(text, None).ok();
        if let Some(session) = &mut self.page.session
            && let Some(run) = self.part.now.resume(work, session, open)
        {
            self.page = FleetPage::for_lesson(&self.page.handle, run);
        }
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        let clock = &self.page.clock;
        let has_strayed = self.page.session.iter().any(|it| self.part.now.player.has_strayed(it));
        let waits =
            self.part.waits() && clock.past.is_none() && !clock.is_running() && !has_strayed;
        match action {
            _ if self.page.is_loading() => self.page.apply(action),
            _ if let Some(command) = LessonCommand::of(&action) => self.run(command),
            UiAction::StepBy(1) | UiAction::TogglePlay if waits => {
                self.run(LessonCommand::Continue)
            }
            _ => self.page.apply(action),
        }
    }

    fn turn(&mut self, is_forward: bool, _: bool) -> Result<(), String> {
        if is_forward && self.part.waits() {
            return self.run(LessonCommand::Continue);
        }
        self.part.neighbor(is_forward).iter().for_each(|address| visit_presenting(address));
        Ok(())
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        self.part.key_action(key).or_else(|| self.page.key_action(key))
    }

    fn refresh(&mut self) {
        let FleetLesson { part, page } = self;
        let (is_past, is_replaying) = (page.clock.past.is_some(), page.clock.is_replaying());
        if let Some(session) = &mut page.session {
            if !is_replaying {
                part.now.player.update_goals(session);
                part.now.player.review_without_trials(session);
                part.catch_up(session);
            }
            // The buttons of these goals perform actions rather than set options, so none of them stays selected.
            let (options, figure) = (Vec::new(), Html::default());
            let (facts, has_strayed) = (session.fleet(), part.now.player.has_strayed(session));
            let run = RunState { facts, options, is_past, has_strayed, is_replaying, figure };
            let is_told = !is_replaying
                && !page.clock.is_running()
                && !matches!(part.now.drawn.pending(), Pending::Question(_));
            let headline = is_told.then(|| Moment::new(session, page.clock.at(session)).claim().0);
            let story = part.story(&run, headline.as_deref(), &page.act);
            (page.story, page.story_range) = (Some(story), part.now.drawn.range());
        }
        page.refresh();
    }

    fn after_render(&mut self) {
        self.part.after_render();
    }
}
