//! Tracks the reader's progress through a part of a lesson, whichever page it is played on.

use super::score::{self, Grader};
use super::{order, storage};
use crate::language::{lookup, tr};
use crate::lesson::player::{Pending, PlayError, Player, ShownBlock, Simulation};
use crate::lesson::progress::Progress;
use crate::lesson::prose::LinkTarget;
use crate::lesson::solution::Solution;
use crate::lesson::{Detail, Lesson, Place};
use crate::link::lesson_source::{LessonSource, along};
use crate::web::action::{LessonCommand, UiAction};
use crate::web::browser::{self, files, location};
use crate::web::embed::parent::{Event, post};
use crate::web::keys::Key;
use crate::web::player::page::Page;
use std::rc::Rc;

/// A part of a lesson, being played.
pub struct LessonPart {
    pub(super) page: Page,
    pub(super) lesson: Rc<Lesson>,
    pub(super) source: LessonSource,
    /// The grader for this part's kind of simulation.
    grade: Grader,
    pub(super) at: usize,
    /// The indexes of the parts, in the order that this reader sees them.
    order: Vec<usize>,
    pub(super) now: ReaderState,
}

/// The reader's position in the part.
pub(super) struct ReaderState {
    /// The player, which may be ahead of [`ReaderState::drawn`].
    pub player: Player,
    /// The player's state as currently displayed.
    pub drawn: Player,
    /// The index of the block with an open explanation, and the link target that it explains.
    pub opened: Option<(usize, LinkTarget)>,
    /// The reason why the last action failed.
    pub problem: String,
    /// CSS selectors for newly added content, to scroll to after the next render.
    new: &'static [&'static str],
    /// The number of goals reached, and the solution file with the actions that reached them.
    pub solution: (usize, Option<String>),
    /// The progress in all lessons.
    pub progress: Progress,
}

impl LessonPart {
    pub(super) fn new(
        page: &Page,
        source: LessonSource,
        player: Player,
        grade: Grader,
    ) -> LessonPart {
        let (lesson, at) = (player.lesson().clone(), player.part());
        let now = ReaderState {
            drawn: player.clone(),
            player,
            opened: None,
            problem: String::new(),
            new: &[],
            solution: (0, None),
            progress: storage::load_progress(),
        };

        let order = order(&lesson);
        LessonPart { page: page.clone(), lesson, source, grade, at, order, now }
    }

    /// The address of this part.
    pub fn address(&self) -> String {
        self.address_of(self.at)
    }

    /// The address of a part of the same lesson.
    pub(super) fn address_of(&self, part: usize) -> String {
        self.page.lesson_address(&self.source, part)
    }

    /// The address of this part outside of the embed, if there is one.
    pub(super) fn address_outside(&self) -> Option<String> {
        self.page.embedding().map(|_| self.page.along(self.source.address(self.at)))
    }

    /// The address of the next or the previous part.
    pub(super) fn neighbor(&self, is_forward: bool) -> Option<String> {
        if is_forward {
            return Some(self.next().0);
        }
        self.before().map(|part| self.address_of(part))
    }

    /// The part before this one.
    pub(super) fn before(&self) -> Option<usize> {
        let here = self.order.iter().position(|part| *part == self.at)?;
        self.order.get(here.checked_sub(1)?).copied()
    }

    /// True if the next step is the lesson's own.
    pub(super) fn waits(&self) -> bool {
        matches!(self.now.player.pending(), Pending::Moves(_) | Pending::Question(_))
    }

    /// The address and title of what comes next: the next part, the next lesson, or the list of lessons.
    pub(super) fn next(&self) -> (String, String) {
        let here = self.order.iter().position(|part| *part == self.at);
        let next = self.order.get(here.map_or(0, |here| here + 1)).copied();
        if let Some((part, page)) = next.and_then(|at| Some((at, self.lesson.parts.get(at)?))) {
            // A review question's title is hidden, because it names the earlier lesson and would give away the topic.
            let title = match self.lesson.recalled_in(part) {
                Some(_) => tr!("a review question"),
                None => &page.title,
            };
            return (self.address_of(part), title.to_string());
        }
        let next = self.place_in_course().and_then(|place| place.next);
        match next.as_ref().and_then(|(id, title)| Some((id, title, self.source.sibling(id)?))) {
            // An embed does not know the reader's earlier progress, so it skips the review questions.
            Some((_, title, source)) if self.address_outside().is_some() => {
                (self.page.lesson_address(&source, 0), lookup(title).to_string())
            }
            Some((id, title, _)) => (self.address_of_lesson(id), lookup(title).to_string()),
            None => {
                let title =
                    self.page.path.as_ref().map_or(tr!("all lessons"), |it| lookup(&it.title));
                (self.address_of_list(), title.to_string())
            }
        }
    }

    /// The address of the reader's path, or else of the course's list of lessons.
    pub(super) fn address_of_list(&self) -> String {
        self.page.along(self.source.in_course(None))
    }

    /// The address of another lesson. It keeps the reader on their path if the path includes that lesson.
    pub(super) fn address_of_lesson(&self, id: &str) -> String {
        let path = self.page.path.as_ref().filter(|it| it.lessons.iter().any(|it| it.id == id));
        along(self.source.in_course(Some(id)), path.map(|it| &*it.id))
    }

    /// The lesson's position on the reader's path, or else in its course.
    pub(super) fn place_in_course(&self) -> Option<Place> {
        let Some(path) = &self.page.path else { return self.lesson.place.clone() };
        let number = path.lessons.iter().position(|it| it.id == self.lesson.id)? + 1;
        let next = path.lessons.get(number).map(|it| (it.id.clone(), it.title.clone()));
        Some(Place { number, of: path.lessons.len(), next })
    }

    /// The position in the lesson, such as "Part 2 of 5".
    pub(super) fn place(&self) -> String {
        match self.lesson.recalled_in(self.at) {
            Some(_) => tr!("Review").to_string(),
            None => tr!("Part {part} of {all}", part = self.at + 1, all = self.lesson.own_parts()),
        }
    }

    /// True if this part hides a detail because a later part introduces it.
    pub(super) fn hides(&self, detail: Detail) -> bool {
        self.lesson.parts.get(self.at).is_some_and(|part| part.hides.contains(&detail))
    }

    /// Runs a command that means the same on every page. `position` is the run's step, or its time in Multi-Raft. If the run has
    /// advanced, this returns the position from which to replay it.
    pub(super) fn command(
        &mut self,
        command: LessonCommand,
        position: u64,
        session: &mut dyn Simulation,
    ) -> Option<u64> {
        let now = &mut self.now;
        let problem =
            |wrong: Option<PlayError>| wrong.map(|it| it.error.message).unwrap_or_default();
        match command {
            LessonCommand::Continue => {
                now.problem = problem(now.player.go_on(session).err());
                return Some(position);
            }
            LessonCommand::ShowSolution(block) => {
                now.problem = problem(now.player.show_solution(block, session).err());
                return Some(now.player.goals_from().unwrap_or(position));
            }
            LessonCommand::Choose(answer) => now.player.choose(answer),
            LessonCommand::Hint(block) => {
                now.player.hint(block);
                now.new = &[".goals li:not(.done) .hint:last-of-type"];
            }
            LessonCommand::Explain(block, target) => {
                let wanted = LinkTarget::parse(&target).map(|target| (block, target));
                now.opened = if now.opened == wanted { None } else { wanted };
                now.new = &[".story .opened"];
            }
            LessonCommand::SaveSolution => self.save_solution(),
            LessonCommand::NextPart => location::visit(&self.next().0),
            LessonCommand::Back => self.neighbor(false).iter().for_each(|it| location::visit(it)),
            _ => {}
        }
        None
    }

    /// Grades the solution before saving it, so that a student finds out now if it will not count, rather than from the
    /// lecturer's results.
    fn save_solution(&mut self) {
        let now = &mut self.now;
        let text = now.solution.1.clone().unwrap_or_default();
        now.problem = match Solution::read(&text)
            .and_then(|it| (self.grade)(&it, self.lesson.clone()))
        {
            Ok(reached) if reached.contains(&true) => {
                files::save(&format!("{}-{}.scenario", self.lesson.id, self.at + 1), &text);
                match reached.iter().filter(|it| **it).count() {
                    counted if counted >= now.solution.0 => return,
                    counted => tr!("The saved file covers only {counted} of {all} goals, because you reached the others on a different branch. Reach all the goals on one branch, and then save again", counted, all = reached.len()),
                }
            }
            Ok(_) => {
                tr!("This run does not count as a solution, because it diverged from the lesson before the exercise began").to_string()
            }
            Err(error) => tr!("This run does not count as a solution: {why}", why = error.message),
        };
    }

    pub fn key_action(&self, key: &Key) -> Option<UiAction> {
        let now = &self.now;
        let goal = now.player.goals().find(|(_, goal)| !goal.is_reached).map(|(block, _)| block);
        let command = match key.name {
            "1" | "2" | "3" | "4" => match now.player.seen().last() {
                Some(ShownBlock::Question(question)) if question.outcome.is_none() => {
                    LessonCommand::Choose(key.name.parse::<usize>().ok()? - 1)
                }
                _ => return None,
            },
            "n" | "N" => LessonCommand::NextPart,
            "h" | "H" => LessonCommand::Hint(goal?),
            "r" | "R" => LessonCommand::Restart,
            "PageDown" => match now.player.pending() {
                Pending::Moves(_) | Pending::Question(_) => LessonCommand::Continue,
                Pending::Goals | Pending::Nothing => LessonCommand::NextPart,
            },
            "PageUp" => LessonCommand::Back,
            _ => return None,
        };
        Some(command.into())
    }

    /// Updates the displayed text to match the player, and records the part if it is complete.
    pub(super) fn catch_up(&mut self, session: &dyn Simulation) {
        let now = &mut self.now;
        let reached = now.player.goals().filter(|(_, goal)| goal.is_reached).count();
        if reached != now.solution.0 {
            now.solution = (reached, now.player.solution(session).filter(|_| reached > 0));
            now.solution.1.iter().for_each(|text| score::hand_in(text, self.grade));
        }
        if now.drawn.seen() != now.player.seen() {
            let lost = |player: &Player| player.goals().filter(|(_, goal)| goal.is_lost).count();
            if lost(&now.player) > lost(&now.drawn) {
                now.new = &[".goals .astray"];
            }
            if now.drawn.pending() != now.player.pending() {
                // Scrolling to the end and then to the new section shows all of the section if it fits, and otherwise its
                // start.
                now.new = &[".story .end", ".story section:last-of-type"];
            }

            now.drawn = now.player.clone();
        }
        let is_own = self.lesson.recalled_in(self.at).is_none();
        if is_own && now.drawn.is_done() && now.progress.add(&self.lesson.id, self.at) {
            storage::save_progress(&now.progress);
            post(&Event::Checkpoint { lesson: &self.lesson.id, part: self.at + 1 });
            score::report(&self.lesson.id);
        }
    }

    pub fn after_render(&mut self) {
        let new = std::mem::take(&mut self.now.new);
        new.iter().for_each(|selector| browser::scroll_to(selector));
    }
}

/// The statements of one of a goal's buttons.
pub(super) fn button(player: &Player, block: usize, button: usize) -> &str {
    let goal = player.goals().find(|(at, _)| *at == block);
    goal.and_then(|(_, goal)| goal.task.buttons.get(button))
        .map_or("", |(_, statements)| statements)
}
