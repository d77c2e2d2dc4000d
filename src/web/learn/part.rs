//! Tracks the reader's progress through a part of a lesson, whichever page it is played on.

use super::score::{self, Grader};
use super::sight;
use super::{order, storage};
use crate::web::action::{LessonCommand, UiAction};
use crate::web::browser::{self, files, location};
use crate::web::embed::parent::{Event, post};
use crate::web::keys::Key;
use crate::web::player::page::Page;
use quorarium_core::language::{lookup, tr};
use quorarium_core::lesson::player::{Pending, PlayError, Player, ShownBlock, Simulation};
use quorarium_core::lesson::progress::Progress;
use quorarium_core::lesson::prose::LinkTarget;
use quorarium_core::lesson::solution::Solution;
use quorarium_core::lesson::{Detail, Lesson, Place};
use quorarium_core::link::Query;
use quorarium_core::link::lesson_source::{ENDING, LessonSource, along};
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
    /// The block of the question that has just been answered. The text after it waits for the next click.
    pub verdict: Option<usize>,
    /// The number of blocks that are displayed at most, in an overview.
    pub limit: Option<usize>,
    /// The block of the last question whose choices the button has looked for.
    scrolled_to: Option<usize>,
    /// The first block of the text that appeared last.
    pub fresh: usize,
    /// The number of times that text has appeared.
    pub revision: usize,
    /// The CSS selector of something that has just opened, to scroll to after the next render.
    new: Option<&'static str>,
    /// The number of goals reached, and the solution file with the actions that reached them.
    pub solution: (usize, Option<String>),
    /// The progress in all lessons.
    pub progress: Progress,
}

impl ReaderState {
    pub fn new(player: Player) -> ReaderState {
        ReaderState {
            drawn: player.clone(),
            player,
            opened: None,
            problem: String::new(),
            verdict: None,
            limit: None,
            scrolled_to: None,
            fresh: 0,
            revision: 0,
            new: None,
            solution: (0, None),
            progress: storage::load_progress(),
        }
    }

    /// The position and the text of the run, for [`ReaderState::resume`].
    pub fn record(&self, run: &dyn Simulation, text: &str) -> Query {
        let mut record = self.player.record(run);
        record.push("run", text);
        self.verdict.iter().for_each(|block| record.push("verdict", &block.to_string()));
        self.solution.1.iter().for_each(|text| record.push("solution", text));

        record
    }

    /// Returns to a recorded position, and gives the run that `open` makes from its text, which
    /// has to replace the part's new `session`. Returns `None` if the record does not fit the part.
    pub fn resume<S: Simulation>(
        &mut self,
        record: &Query,
        session: &mut S,
        open: fn(&str) -> Option<S>,
    ) -> Option<S> {
        let migrated = self.player.migrate(record, open);
        let record = migrated.as_ref().unwrap_or(record);
        let mut run = open(&record.parsed::<String>("run")?)?;
        run.add_names(self.player.lesson().names());
        self.player.resume(record, session, &mut run).then_some(())?;

        let reached = self.player.goals().filter(|(_, goal)| goal.is_reached).count();
        self.solution = (reached, record.parsed("solution"));
        self.verdict = record.parsed("verdict");
        Some(run)
    }

    /// True if something to read or to do is waiting behind the answer that is shown.
    fn has_more_after_verdict(&self) -> bool {
        let is_content = |block: &ShownBlock| match block {
            ShownBlock::Plain(block) => !block.is_setting(),
            block => !matches!(block, ShownBlock::Moves(_)),
        };
        self.verdict.is_some_and(|at| self.player.seen().iter().skip(at + 1).any(is_content))
    }

    /// Scrolls to a question that the reader may not have seen, and returns true if its answer has to wait for the next press.
    pub fn shows_question_first(&mut self) -> bool {
        let Pending::Question(block) = self.drawn.pending() else { return false };
        let is_chosen =
            matches!(&self.drawn.seen()[block], ShownBlock::Question(it) if it.chosen.is_some());
        !is_chosen && self.scrolled_to.replace(block) != Some(block) && sight::show_choices()
    }

    /// Ends the wait at an answer, or else performs the next step of the script. Returns false if there is neither.
    fn go_on(&mut self, session: &mut dyn Simulation) -> bool {
        let (has_more, pending) = (self.has_more_after_verdict(), self.player.pending());
        if !has_more && matches!(pending, Pending::Goals | Pending::Nothing) {
            return false;
        }
        self.verdict = None;
        // The text describes the author's run, whatever the reader has tried in the meantime.
        let mut done = self.player.return_to_stop(session);
        if !has_more {
            done = done.and_then(|()| self.player.go_on(session));
            if let Pending::Question(block) = pending {
                self.verdict = Some(block);
            }
        }
        self.report(done);
        true
    }

    pub fn report(&mut self, outcome: Result<(), PlayError>) {
        self.problem = outcome.err().map(|it| it.error.message).unwrap_or_default();
    }
}

impl LessonPart {
    pub(super) fn new(
        page: &Page,
        source: LessonSource,
        player: Player,
        grade: Grader,
    ) -> LessonPart {
        let (lesson, at) = (player.lesson().clone(), player.part());
        let (order, now) = (order(&lesson), ReaderState::new(player));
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
            || self.now.has_more_after_verdict()
    }

    /// The address and title of what comes next: the next part, the next lesson, the path's ending, or the list of lessons.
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
            None if self.page.path.is_some() => (
                format!("{}&{ENDING}=1", self.address_of_list()),
                tr!("the end of the path").to_string(),
            ),
            None => (self.address_of_list(), tr!("all lessons").to_string()),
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

    /// Runs a command that means the same on every page. If the run has changed, this returns the position from which to replay
    /// it: a step, or a time in Multi-Raft.
    pub(super) fn command(
        &mut self,
        command: LessonCommand,
        session: &mut dyn Simulation,
    ) -> Option<u64> {
        let now = &mut self.now;
        match command {
            LessonCommand::Continue if now.shows_question_first() => {}
            LessonCommand::Continue => {
                let from = now.player.stop();
                return now.go_on(session).then_some(from);
            }
            LessonCommand::Retry => {
                let done = now.player.try_again(session);
                now.report(done);
                return Some(now.player.stop());
            }
            LessonCommand::Rewind => {
                let done = now.player.rewind(session);
                now.report(done);
                return Some(session.point().at.step);
            }
            LessonCommand::ShowSolution(block) => {
                let done = now.player.show_solution(block, session);
                now.report(done);
                return now.player.goals_from();
            }
            // The next question has not been shown yet.
            LessonCommand::Choose(_) | LessonCommand::Hint(_) if now.verdict.is_some() => {}
            LessonCommand::Choose(answer) => now.player.choose(answer),
            LessonCommand::Hint(block) => {
                now.player.hint(block);
                now.new = Some(".goals .hint");
            }
            LessonCommand::Explain(block, target) => {
                let wanted = LinkTarget::parse(&target).map(|target| (block, target));
                now.opened = if now.opened == wanted { None } else { wanted };
                now.new = Some(".story .opened");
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
            "PageDown" if self.waits() => LessonCommand::Continue,
            "PageDown" => LessonCommand::NextPart,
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
        // A reader who reaches a goal has found out what to do without its text.
        now.verdict.take_if(|_| reached > 0);
        let drawn = match now.verdict {
            Some(block) => now.player.up_to_answer(block),
            None => now.player.up_to(now.limit.unwrap_or(usize::MAX)),
        };
        if drawn.setback().is_some() && now.drawn.setback().is_none() {
            now.new = Some(".goals .astray");
        }
        let shown = now.drawn.seen().len();
        let fresh = match now.drawn.goals().next() {
            // The goals move from the card into the text.
            Some((first, _)) => (drawn.pending() != now.drawn.pending()).then_some(first),
            None => (now.verdict.is_none() && drawn.seen().len() > shown).then_some(shown),
        };
        if let Some(fresh) = fresh {
            (now.fresh, now.revision) = (fresh, now.revision + 1);
        }
        now.drawn = drawn;
        let is_own = self.lesson.recalled_in(self.at).is_none();
        if is_own && now.drawn.is_done() && now.progress.add(&self.lesson.id, self.at) {
            storage::save_progress(&now.progress);
            post(&Event::Checkpoint { lesson: &self.lesson.id, part: self.at + 1 });
            score::report(&self.lesson.id);
        }
    }

    pub fn after_render(&mut self) {
        self.now.new.take().into_iter().for_each(browser::scroll_to);
    }
}

/// The statements of one of a goal's buttons.
pub(super) fn button(player: &Player, block: usize, button: usize) -> &str {
    let goal = player.goals().find(|(at, _)| *at == block);
    goal.and_then(|(_, goal)| goal.task.buttons.get(button))
        .map_or("", |(_, statements)| statements)
}
