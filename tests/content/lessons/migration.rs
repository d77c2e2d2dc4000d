//! Work that a reader left unfinished in a released lesson continues in today's lesson.

use super::{COURSE, gather, source};
use crate::support::program::folder;
use flate2::read::GzDecoder;
use quorarium::lesson::collection::assemble;
use quorarium::lesson::player::{Pending, Player, ShownBlock};
use quorarium::lesson::reading::Run;
use quorarium::lesson::{Block, Lesson};
use quorarium::session::Session;
use quorarium::session::fleet::FleetSession;
use std::fs::File;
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
        let (mut player, mut run) = Player::enter_on::<S>(self.old.clone(), part).unwrap();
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

    fn loss<S: Run>(&self, player: &Player, run: &S) -> Option<String> {
        let mut record = player.record(run);
        record.take(&|it| it.raw() == "none" && !self.lists_skipped);
        let place = format!("{}/{} at {record}", self.old.id, player.part() + 1);
        record.push("run", &run.to_text());

        let (mut resumed, mut script) =
            Player::enter_on::<S>(self.new.clone(), player.part()).unwrap();
        let record = resumed.migrate(&record, S::from_text).unwrap_or(record);
        let text: String = record.parsed("run").unwrap();
        if !resumed.resume(&record, &mut script, &mut S::from_text(&text).unwrap()) {
            return Some(format!("{place}: the run is lost"));
        }

        let (before, after) = (work(player), work(&resumed));
        (before != after).then(|| format!("{place}: {before:?} became {after:?}"))
    }
}

/// The state of each question and goal that the reader has come to.
fn work(player: &Player) -> Vec<String> {
    let state = |block: &ShownBlock| match block {
        ShownBlock::Question(it) => Some(format!("{:?}", (it.chosen, &it.outcome))),
        ShownBlock::Goal(it) => Some(format!("{:?}", (it.is_reached, it.hints, it.was_shown))),
        _ => None,
    };
    player.seen().iter().filter_map(state).collect()
}

/// The position of each of a part's questions, or a single `None` if it has no question.
fn questions(blocks: &[Block]) -> Vec<Option<usize>> {
    let positions = (0..blocks.len()).filter(|it| matches!(blocks[*it], Block::Predict(_)));
    let positions = Vec::from_iter(positions.map(Some));
    if positions.is_empty() { vec![None] } else { positions }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_stop_of_the_released_course_continues() {
    let root = folder("released-lessons");
    let archive = File::open("tests/data/frozen/lessons-a0462045.tar.gz").unwrap();
    tar::Archive::new(GzDecoder::new(archive)).unpack(&root).unwrap();
    let mut files = Vec::new();
    gather(&root, &mut files);
    let released = assemble(&files).lessons;
    assert!(released.len() >= 59, "only {} lessons open", released.len());

    let mut losses = Vec::new();
    for (_, old) in released {
        let (_, new) = COURSE.lessons.iter().find(|(_, it)| it.lesson.id == old.lesson.id).unwrap();
        let rewrite = Rewrite {
            old: Rc::new(old.lesson),
            new: Rc::new(new.lesson.clone()),
            lists_skipped: false,
        };
        if rewrite.old.parts == rewrite.new.parts {
            continue;
        }

        for (index, part) in rewrite.old.parts.iter().enumerate() {
            for question in questions(&part.blocks) {
                losses.extend(match rewrite.old.has_fleet(index) {
                    true => rewrite.losses::<FleetSession>(index, question),
                    false => rewrite.losses::<Session>(index, question),
                });
            }
        }
    }
    assert!(losses.is_empty(), "{}", losses.join("\n"));
}

#[test]
fn a_choice_is_kept_if_another_question_was_skipped() {
    let text = include_str!("../../../lessons/3-raft/01-raft-roles.md");
    let longer = text.replace("```predict", "\nA new paragraph.\n\n```predict");
    let [old, new] = [text, &longer].map(|it| Rc::new(source(it).lesson));
    let part = old.parts.iter().position(|it| questions(&it.blocks).len() == 2).unwrap();

    let rewrite = Rewrite { old, new, lists_skipped: true };
    for question in questions(&rewrite.old.parts[part].blocks) {
        assert_eq!(rewrite.losses::<Session>(part, question), [""; 0]);
    }
}
