//! Work that a reader left unfinished in a released lesson continues in today's lesson.

use super::reader::{Reader, choices};
use super::{COURSE, released_files, source};
use quorarium_core::lesson::collection::assemble;
use quorarium_core::lesson::player::{Goal, LessonPlayer, Pending, Question, ShownBlock};
use quorarium_core::lesson::prose::plain;
use quorarium_core::lesson::{Block, Lesson, Part};
use quorarium_core::playthrough::Run;
use quorarium_core::session::Session;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use std::rc::Rc;

/// Two versions of a lesson.
struct Rewrite {
    old: Rc<Lesson>,
    new: Rc<Lesson>,
    /// False for a release whose records leave out the skipped questions.
    lists_skipped: bool,
}

impl Rewrite {
    /// Plays an old part, with a choice at one of its questions, and returns what a migration loses at each stop.
    fn losses<S: Run>(&self, part: usize, question: Option<usize>) -> Vec<String> {
        let (mut player, mut run) = LessonPlayer::enter_on::<S>(self.old.clone(), part).unwrap();
        let mut losses = Vec::new();
        loop {
            if question.map(Pending::Question) == Some(player.pending()) {
                player.choose(1);
            }
            losses.extend(self.loss(&player, &run));

            let goal = player.goals().find(|(_, it)| !it.is_reached).map(|(block, _)| block);
            if let Some(block) = goal {
                player.hint(block);
                player.show_solution(block, &mut run).unwrap();
            } else if player.pending() == Pending::Nothing {
                return losses;
            } else {
                player.go_on(&mut run).unwrap();
            }
        }
    }

    fn loss<S: Run>(&self, player: &LessonPlayer, run: &S) -> Option<String> {
        let mut record = player.record(run);
        record.take(&|it| it.raw() == "none" && !self.lists_skipped);
        let place = format!("{}/{} at {record}", self.old.id, player.part() + 1);
        record.push("run", &run.to_text());
        let saved = record.to_string();

        let (mut resumed, mut script) =
            LessonPlayer::enter_on::<S>(self.new.clone(), player.part()).unwrap();
        let record = resumed.migrate(&record, S::from_text).unwrap_or(record);
        let text: String = record.parsed("run").unwrap();
        if !resumed.resume(&record, &mut script, &mut S::from_text(&text).unwrap()) {
            return Some(format!("{place}: the run is lost"));
        }

        // A choice may be dropped along with its question, but must never turn up at another one.
        let (before, after) = (Work::of(player), Work::of(&resumed));
        let is_kept = match self.keeps_questions(player.part()) {
            true => before == after,
            false => {
                let reader = Reader::<S>::resumed(&self.new, player.part(), &saved);
                let (made, kept) = (choices(player), choices(&reader.reading.player));
                before.goals == after.goals
                    && kept.iter().all(|(question, choice)| made.get(question) == Some(choice))
            }
        };
        (!is_kept).then(|| format!("{place}: {before:?} became {after:?}"))
    }

    /// The wording of a question decides the order of its choices, so it identifies the question.
    fn keeps_questions(&self, part: usize) -> bool {
        let [old, new] = [&self.old, &self.new].map(|lesson| {
            Vec::from_iter(lesson.parts[part].blocks.iter().filter_map(|block| match block {
                Block::Predict(question) => Some(&question.ask),
                _ => None,
            }))
        });
        new.starts_with(&old)
    }
}

/// What the reader has done at the questions and goals of a part.
#[derive(Debug, Default, PartialEq)]
struct Work {
    choices: Vec<String>,
    goals: Vec<String>,
}

impl Work {
    fn of(player: &LessonPlayer) -> Work {
        let mut work = Work::default();
        for block in player.seen() {
            match block {
                ShownBlock::Question(Question {
                    predict, chosen: Some(choice), outcome, ..
                }) => {
                    work.choices.push(format!("{} {choice} {outcome:?}", plain(&predict.ask)));
                }
                ShownBlock::Goal(Goal { is_reached, hints, was_shown, .. })
                    if *is_reached || *hints > 0 =>
                {
                    work.goals.push(format!("{is_reached} {hints} {was_shown}"));
                }
                _ => {}
            }
        }
        work
    }
}

/// The position of each of a part's questions, or a single `None` if it has no question.
fn questions(blocks: &[Block]) -> Vec<Option<usize>> {
    let positions = (0..blocks.len()).filter(|it| matches!(blocks[*it], Block::Predict(_)));
    let positions = Vec::from_iter(positions.map(Some));
    if positions.is_empty() { vec![None] } else { positions }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_stop_of_the_course_with_columns_continues() {
    continue_every_stop("a0462045", false);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_stop_of_the_course_with_captions_continues() {
    continue_every_stop("3de75edd", true);
}

fn continue_every_stop(release: &str, lists_skipped: bool) {
    let released = assemble(&released_files(release, &format!("lessons-{release}"))).lessons;
    assert!(released.len() >= 59, "only {} lessons open", released.len());

    let mut losses = Vec::new();
    for (_, old) in released {
        let (_, new) = COURSE.lessons.iter().find(|(_, it)| it.lesson.id == old.lesson.id).unwrap();
        let rewrite =
            Rewrite { old: Rc::new(old.lesson), new: Rc::new(new.lesson.clone()), lists_skipped };

        // A part may go on with the run of an earlier one, so any change to those counts too.
        let parts = rewrite.old.parts.iter().enumerate();
        let is_same =
            |(index, part): &(usize, &Part)| part.blocks == rewrite.new.parts[*index].blocks;
        for (index, part) in parts.skip_while(is_same) {
            for question in questions(&part.blocks) {
                losses.extend(match rewrite.old.has_multi_raft(index) {
                    true => rewrite.losses::<MultiRaftSession>(index, question),
                    false => rewrite.losses::<Session>(index, question),
                });
            }
        }
    }
    assert!(losses.is_empty(), "{}", losses.join("\n"));
}

#[test]
fn a_choice_is_kept_if_another_question_was_skipped() {
    let text = include_str!("../../../lessons/9-transactions/02-two-phase-commit-blocking.md");
    let longer = text.replace("```predict", "\nA new paragraph.\n\n```predict");
    let [old, new] = [text, &longer].map(|it| Rc::new(source(it).lesson));
    let part = old.parts.iter().position(|it| questions(&it.blocks).len() == 2).unwrap();

    let rewrite = Rewrite { old, new, lists_skipped: true };
    for question in questions(&rewrite.old.parts[part].blocks) {
        assert_eq!(rewrite.losses::<Session>(part, question), [""; 0]);
    }
}
