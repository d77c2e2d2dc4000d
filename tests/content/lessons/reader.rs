//! Reads a part of a lesson as the page does, but without a browser.

use quorarium_core::lesson::passage::Kind;
use quorarium_core::lesson::player::{LessonPlayer, Question, ShownBlock};
use quorarium_core::lesson::reading::Reading;
use quorarium_core::lesson::{Lesson, Predict};
use quorarium_core::link::Query;
use quorarium_core::playthrough::Run;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Identifies a question by the conditions of its choices, which a rewording keeps, although it changes their order.
pub fn meaning(question: &Predict) -> String {
    let conditions = BTreeSet::from_iter(question.choices.iter().map(|choice| &*choice.holds));
    Vec::from_iter(conditions).join(" | ")
}

/// The condition of each choice that the reader has made, by the meaning of its question.
pub fn choices(player: &LessonPlayer) -> BTreeMap<String, String> {
    let choice = |block: &ShownBlock| match block {
        ShownBlock::Question(Question { predict, chosen: Some(choice), .. }) => {
            Some((meaning(predict), predict.choices[*choice].holds.clone()))
        }
        _ => None,
    };
    player.seen().iter().filter_map(choice).collect()
}

/// A reading together with its run, as a page holds them.
pub struct Reader<R> {
    pub reading: Reading,
    pub run: R,
    pub is_in_what_if: bool,
}

impl<R: Run> Reader<R> {
    pub fn open(lesson: &Rc<Lesson>, part: usize) -> Reader<R> {
        let (player, run) = LessonPlayer::enter_on(lesson.clone(), part).unwrap();
        let mut reader = Reader { reading: Reading::new(player), run, is_in_what_if: false };
        reader.go_to(0);
        reader
    }

    pub fn go_to(&mut self, index: usize) {
        if let Some(run) = self.reading.go_to(index, &mut self.run) {
            self.run = run;
        }
        assert_eq!(self.reading.problem, "");
    }

    /// Presses the main button, which is Show me at a goal. Returns false at the end of the part.
    pub fn go_on(&mut self) -> bool {
        let open = self.reading.shown().goals().filter(|(_, goal)| !goal.is_reached).last();
        if let Some(block) = open.map(|(block, _)| block) {
            self.reading.player.show_solution(block, &mut self.run).unwrap();
            self.reading.catch_up(&self.run);
            assert!(self.reading.follows_goal());
            return true;
        }
        self.reading.next().map(|next| self.go_to(next)).is_some()
    }

    pub fn go_until(&mut self, is_wanted: impl Fn(Kind) -> bool) {
        while !is_wanted(self.reading.passage().kind) {
            assert!(self.go_on());
        }
    }

    /// The passage, the state and the words on the screen.
    pub fn screen(&self) -> (usize, u64, Vec<ShownBlock>) {
        let mut seen = self.reading.shown().seen().to_vec();
        seen.retain(|block| !matches!(block, ShownBlock::Goal(_)));
        (self.reading.at(), self.run.fingerprint(), seen)
    }

    pub fn reopened_in(&self, lesson: &Rc<Lesson>) -> Reader<R> {
        let record = self.reading.record(&self.run, self.is_in_what_if).to_string();
        Reader::resumed(lesson, self.reading.player.part(), &record)
    }

    pub fn resumed(lesson: &Rc<Lesson>, part: usize, record: &str) -> Reader<R> {
        let mut reader = Reader::open(lesson, part);
        (reader.run, reader.is_in_what_if) =
            reader.reading.resume(&Query::parse(record)).expect("a place");
        reader
    }
}
