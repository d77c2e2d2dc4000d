//! A part of a lesson that is played on a fleet. Only the fleet's page calls this, so it comes with that one's code.

use super::article::RunState;
use super::lesson::{LessonPart, button};
use super::score::Grader;
use crate::lesson::Lesson;
use crate::lesson::player::{Pending, Player, perform};
use crate::lesson::solution::Solution;
use crate::link::lesson_source::LessonSource;
use crate::protocol::time::Micros;
use crate::render::fleet::{Moment, still};
use crate::render::still::COLUMN;
use crate::render::stylesheet::{Theme, stylesheet};
use crate::scenario::phrase::MULTI_RAFT;
use crate::session::fleet::FleetSession;
use crate::web::action::UiAction;
use crate::web::browser::location;
use crate::web::embed::parent::{Event, post};
use crate::web::lab::host::LessonCommand;
use crate::web::player::page::Page;
use crate::web::widgets::still_buttons::Stills;
use std::rc::Rc;
use yew::prelude::*;

/// A lesson, where it comes from, and a part of it.
pub type Place = (Rc<Lesson>, LessonSource, usize);

/// Grades a solution on a fleet.
pub const GRADE: Grader = Solution::grade::<FleetSession>;

/// The still of a part as it begins.
pub fn stills(lesson: Rc<Lesson>, part: usize) -> Option<Stills> {
    let (_, session) = Player::enter_on::<FleetSession>(lesson, part).ok()?;
    let moment = Moment::new(&session, session.fleet().now());
    let picture = still::picture(&moment, COLUMN, &stylesheet(Theme::Auto));
    Some(Stills { picture, diagram: None, caption: moment.claim().0 })
}

pub struct FleetLesson {
    pub part: LessonPart,
}

impl FleetLesson {
    pub fn enter(
        page: &Page,
        (lesson, source, at): Place,
    ) -> Result<(FleetLesson, FleetSession), String> {
        let (player, session) = Player::enter_on(lesson, at)
            .map_err(|wrong| format!("Couldn't open this part: {}.", wrong.error.message))?;
        post(&Event::Ready {
            protocol: MULTI_RAFT,
            title: &player.lesson().title,
            step: 0,
            last: 0,
        });
        Ok((FleetLesson { part: LessonPart::new(page, source, player, GRADE) }, session))
    }

    /// True if the reader's next step is the lesson's own.
    pub fn waits(&self) -> bool {
        matches!(self.part.now.borrow().player.pending(), Pending::Moves(_) | Pending::Question(_))
    }

    /// Does what a button of the text says. If the fleet went on, returns the instant from which to show that.
    pub fn command(
        &self,
        session: &mut FleetSession,
        words: &str,
    ) -> Result<Option<Micros>, String> {
        let now = &mut *self.part.now.borrow_mut();
        let mut from = session.fleet().now();
        let outcome = match words.parse().map_err(|()| String::new())? {
            LessonCommand::Continue => now.player.go_on(session),
            LessonCommand::ShowSolution(block) => {
                from = now.player.goals_from().map_or(from, Micros);
                now.player.show_solution(block, session)
            }
            LessonCommand::Press(block, index) => {
                return perform(session, button(&now.player, block, index))
                    .map(|()| Some(from))
                    .map_err(|error| error.message);
            }
            LessonCommand::Back if let Some(part) = self.part.before() => {
                location::visit(&self.part.address_of(part));
                return Ok(None);
            }
            command => {
                self.part.command(now, command);
                return Ok(None);
            }
        };
        now.problem = outcome.err().map(|wrong| wrong.error.message).unwrap_or_default();
        Ok(Some(from))
    }

    /// Lets the text follow the fleet.
    pub fn update(&self, session: &mut FleetSession) {
        let now = &mut *self.part.now.borrow_mut();
        now.player.update_goals(session);
        self.part.catch_up(now, session);
    }

    pub fn bar(&self, tabs: Html) -> Html {
        crate::web::player::header::header(Some(self.part.toolbar(tabs, "Open full page")), None)
    }

    pub fn story(
        &self,
        session: &FleetSession,
        is_past: bool,
        is_replaying: bool,
        act: &Callback<UiAction>,
    ) -> Html {
        // The buttons of these goals are deeds, of which none stays chosen.
        let options = Vec::new();
        self.part.story(&RunState { facts: session.fleet(), options, is_past, is_replaying }, act)
    }
}
