//! A part of a lesson that is played on Multi-Raft. It is a chunk of its own, which includes that page.

use super::article::RunState;
use super::part::{LessonPart, button};
use super::score::Grader;
use crate::fleet::descriptor::RangeId;
use crate::language::tr;
use crate::lesson::Lesson;
use crate::lesson::player::{Player, perform};
use crate::lesson::solution::Solution;
use crate::link::lesson_source::LessonSource;
use crate::protocol::time::Micros;
use crate::render::fleet::{Moment, still};
use crate::render::still::COLUMN;
use crate::render::stylesheet::{Theme, stylesheet};
use crate::session::fleet::FleetSession;
use crate::web::action::{LessonCommand, UiAction};
use crate::web::browser::lazy::lazy;
use crate::web::fleet::{self, Guide};
use crate::web::keys::Key;
use crate::web::player::header::Toolbar;
use crate::web::player::page::Page;
use crate::web::widgets::still_buttons::Stills;
use std::rc::Rc;
use yew::prelude::*;

/// A lesson, where it comes from, and the index of one of its parts.
pub type PartOf = (Rc<Lesson>, LessonSource, usize);

/// The functions of the chunk.
#[derive(Clone, Copy)]
pub struct FleetLessons {
    /// Draws a part, given the query of its address.
    pub draw: fn(&Page, &str, PartOf) -> Html,
    pub grade: Grader,
    /// Makes the picture of a part as it begins.
    pub stills: fn(Rc<Lesson>, usize) -> Option<Stills>,
}

lazy!(CODE: FleetLessons, fleet_lesson_after_scenarios, fleet::STYLE, FleetLessons { draw, grade: GRADE, stills });

const GRADE: Grader = Solution::grade::<FleetSession>;

fn draw(page: &Page, query: &str, (lesson, source, at): PartOf) -> Html {
    let context = page.clone();
    let enter = move || {
        let entered = Player::enter_on(lesson.clone(), at);
        let (player, session) = entered
            .map_err(|wrong| tr!("Couldn't open this part: {why}.", why = wrong.error.message))?;
        let guide: Box<dyn Guide> =
            Box::new(LessonPart::new(&context, source.clone(), player, GRADE));
        Ok((guide, session))
    };
    fleet::guided(page, query, Rc::new(enter))
}

fn stills(lesson: Rc<Lesson>, part: usize) -> Option<Stills> {
    let (player, session) = Player::enter_on::<FleetSession>(lesson, part).ok()?;
    let moment = Moment { marked: player.range(), ..Moment::new(&session, session.fleet().now()) };
    let picture = still::picture(&moment, COLUMN, &stylesheet(Theme::Auto));
    Some(Stills { picture, diagram: None, caption: moment.claim().0 })
}

impl Guide for LessonPart {
    fn title(&self) -> String {
        self.lesson.title.clone()
    }

    fn toolbar(&self, views: Html) -> Toolbar {
        LessonPart::toolbar(self, views, tr!("Open full page"))
    }

    fn story(
        &self,
        session: &FleetSession,
        is_past: bool,
        is_replaying: bool,
        act: &Callback<UiAction>,
    ) -> Html {
        // The buttons of these goals perform actions rather than set options, so none of them stays selected.
        let options = Vec::new();
        LessonPart::story(
            self,
            &RunState {
                facts: session.fleet(),
                options,
                is_past,
                is_replaying,
                figure: Html::default(),
            },
            act,
        )
    }

    fn range(&self) -> Option<RangeId> {
        self.now.drawn.range()
    }

    fn waits(&self) -> bool {
        LessonPart::waits(self)
    }

    fn command(
        &mut self,
        session: &mut FleetSession,
        command: LessonCommand,
    ) -> Result<Option<Micros>, String> {
        let now = &mut self.now;
        let mut from = session.fleet().now();
        let outcome = match command {
            LessonCommand::Continue => now.player.go_on(session),
            LessonCommand::ShowSolution(block) => {
                from = now.player.goals_from().map_or(from, Micros);
                now.player.show_solution(block, session)
            }
            LessonCommand::Press(block, index) => {
                let performed = perform(session, button(&now.player, block, index));
                return performed.map(|()| Some(from)).map_err(|error| error.message);
            }
            command => {
                LessonPart::command(self, command);
                return Ok(None);
            }
        };
        now.problem = outcome.err().map(|wrong| wrong.error.message).unwrap_or_default();
        Ok(Some(from))
    }

    fn neighbor(&self, is_forward: bool) -> Option<String> {
        LessonPart::neighbor(self, is_forward)
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        LessonPart::key_action(self, key)
    }

    fn update(&mut self, session: &mut FleetSession) {
        self.now.player.update_goals(session);
        self.catch_up(session);
    }

    fn after_render(&mut self) {
        LessonPart::after_render(self);
    }
}
