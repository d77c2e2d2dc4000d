//! Records the reader's place, and returns there later, even if the lesson has been rewritten since.
//!
//! A record names its passage by a digest of the words. Its index counts only while the script is the same, as after a change
//! of language. If both fail, the state of the run decides.

use super::{Answer, Reading};
use crate::lesson::Block;
use crate::lesson::passage::{Kind, Passage};
use crate::lesson::player::{LessonPlayer, Pending};
use crate::lesson::prose::{Prose, Text, plain};
use crate::link::Query;
use crate::playthrough::Run;
use crate::session::running::simulation::Simulation;
use quorarium_engine::protocol::digest::Digest;

impl Reading {
    /// What [`Reading::resume`] needs. It is empty as long as the reader has done nothing.
    pub fn record(&self, run: &impl Run, is_in_what_if: bool) -> Query {
        let has_begun =
            self.player.has_begun() || self.player.has_strayed(run) || !self.answers.is_empty();
        let mut record = match &self.attempt {
            Some(attempt) => attempt.clone(),
            None if has_begun => self.record_run(run),
            None if self.at == 0 => return Query::default(),
            None => Query::default(),
        };

        record.push("passage", &self.digest(&self.passage()).to_string());
        record.push("index", &self.at.to_string());
        self.record_questions(&mut record);
        record.push("taken-over", &(is_in_what_if && self.attempt.is_none()).to_string());
        record
    }

    /// True if the reader has answered, moved or taken a hint, and not only read.
    pub fn has_work(&self, run: &dyn Simulation) -> bool {
        !self.answers.is_empty()
            || self.player.has_strayed(run)
            || self.player.goals().any(|(_, goal)| goal.hints > 0)
    }

    /// Returns to the place in a record of any release, and gives its run and whether that is a what-if. Returns `None`, and
    /// changes nothing, if the record has no place.
    #[must_use]
    pub fn resume<R: Run>(&mut self, record: &Query) -> Option<(R, bool)> {
        let has_passage = ["passage", "caption"].iter().any(|name| record.get(name).is_some());
        if !has_passage && record.get("run").is_none() {
            return None;
        }

        let is_same_script = record.parsed("script") == Some(self.player.script_digest());
        let asked = self.asked_in(record, is_same_script);
        let mut record = self.player.migrate(record, R::from_text).unwrap_or(record.clone());
        let asked = asked.unwrap_or_else(|| self.asked_by_position(&record, is_same_script));

        // The player's own list has the choices by their positions, which may mean something else now.
        record.take(&|parameter| parameter.name().starts_with("choice"));
        for Answer { block, choice } in &asked.answers {
            record.push(&format!("choice{block}"), &choice.to_string());
        }

        let record = &record;
        let saved_run = self.take_up::<R>(record);
        let has_saved_run = saved_run.is_some();
        let mut run = saved_run.or_else(|| self.enter())?;
        self.answers = asked.answers;

        let has_come_to = |passage: &Passage| self.player.has_come_to(passage);
        self.at = self.passages.iter().rposition(has_come_to).unwrap_or_default();
        let has_strayed = self.player.has_strayed(&run);
        // A rewrite may have moved the words above a question to an earlier stop, where the reader would not see their choice.
        let chosen = self.open_choice().filter(|_| !is_same_script);
        let named = chosen.or_else(|| self.named_in(record, is_same_script));
        let index = named.unwrap_or_else(|| self.guess(record, has_passage, has_strayed));

        // The oldest records lack this key, and others have it although the reader had not acted yet.
        let is_in_what_if =
            has_strayed && record.parsed("taken-over").unwrap_or(!self.is_own_run(index));
        // A rewrite may have moved the reader's words beyond the state at which they acted.
        let index = if is_in_what_if { index.min(self.at) } else { index };

        // A reader gets to a new question before its answer. If their words are gone, they may have been at the old answer.
        let is_guess = named.is_none() && !has_strayed;
        let answered =
            self.answered_at(index).or(if is_guess { self.answered_last() } else { None });
        let unasked = answered.filter(|block| !asked.blocks.contains(block));
        let index = unasked.and_then(|block| self.asking(block)).unwrap_or(index);
        if is_in_what_if {
            self.at = index;
            self.show();
            return Some((run, true));
        }

        // Where that is quick, the script is played again, so that the stop has its movement.
        if has_saved_run && R::REPLAYS_QUICKLY && !self.is_own_run(index) {
            self.put_aside_attempt(&run);
            (run, self.at) = (self.enter()?, 0);
        }
        Some((self.go_to(index, &mut run).unwrap_or(run), false))
    }

    /// Keeps the reader's own run, before another one replaces it.
    pub(super) fn put_aside_attempt(&mut self, run: &impl Run) {
        let has_tried = self.player.has_strayed(run)
            || self.player.goals().any(|(_, goal)| goal.is_reached || goal.hints > 0);
        if self.has_own_run() && has_tried {
            self.attempt = Some(self.record_run(run));
        }
    }

    /// Takes the player and the run from a record, if that fits the script.
    pub(super) fn take_up<R: Run>(&mut self, record: &Query) -> Option<R> {
        let lesson = self.player.lesson().clone();
        let mut run = R::from_text(&record.parsed::<String>("run")?)?;
        run.add_names(&lesson.settings.names);
        let (mut player, mut script) =
            LessonPlayer::enter_on::<R>(lesson, self.player.part()).ok()?;
        player.resume(record, &mut script, &mut run).then_some(())?;

        self.solved = player.goals().filter(|(_, goal)| goal.is_reached).count();
        (self.player, self.solution) = (player, record.parsed("solution"));
        Some(run)
    }

    fn record_run(&self, run: &impl Run) -> Query {
        let mut record = self.player.record(run);
        record.push("run", &run.to_text());
        self.solution.iter().for_each(|text| record.push("solution", text));
        record
    }

    /// The passage of the question that is open, if the reader has made a choice there.
    fn open_choice(&self) -> Option<usize> {
        let is_open = |answer: &&Answer| self.player.pending() == Pending::Question(answer.block);
        self.asking(self.answers.iter().find(is_open)?.block)
    }

    /// The passage that a record names, if it can still be found.
    fn named_in(&self, record: &Query, is_same_script: bool) -> Option<usize> {
        let (words, index) = (record.parsed::<u64>("passage"), record.parsed::<usize>("index"));
        let has_words = |at: &usize| words == Some(self.digest(&self.passages[*at]));
        let by_words = (0..self.passages.len()).filter(has_words);
        let by_words = by_words.min_by_key(|at| at.abs_diff(index.unwrap_or(self.at)));

        // A record without a script is from the first state of its part, and must not lead beyond that.
        let caption = record.parsed::<usize>("caption").map(|at| self.linked(at.saturating_add(1)));
        let by_number = index.or(caption).map(|at| at.min(self.passages.len() - 1));
        by_words.or(match record.get("script") {
            Some(_) => by_number.filter(|_| is_same_script),
            None => by_number.map(|at| at.min(self.at)),
        })
    }

    /// The passage that goes with the state of the run. A column showed all of that state's text at once, except for what
    /// followed an answer. A reader with a hint was at its goal. Any other returns to the start of the stop, so that they miss nothing.
    fn guess(&self, record: &Query, has_passage: bool, has_strayed: bool) -> usize {
        let answer = record.parsed("verdict").map(Kind::Answer);
        let has_hint = self.player.goals().any(|(_, goal)| goal.hints > 0);
        match self.passages.iter().position(|passage| Some(passage.kind) == answer) {
            Some(index) => index,
            None if has_strayed || has_hint => self.at,
            None if has_passage || !self.player.has_begun() => self.stop_start(),
            None => self.at,
        }
    }

    /// Identifies a passage by the first words that its author wrote for it.
    fn digest(&self, passage: &Passage) -> u64 {
        let blocks = self.player.blocks();
        let words = match passage.kind {
            Kind::Item { list, item }
                if let Block::Prose(Prose::List(_, items)) = &blocks[list] =>
            {
                items.get(item).and_then(|item| item.first()?.texts().first().copied())
            }
            _ => blocks[passage.blocks()].iter().find_map(first_words),
        };

        // An answer has the words of its question.
        let is_answer = matches!(passage.kind, Kind::Answer(_));
        Digest::of(format!("{is_answer} {}", words.map(plain).unwrap_or_default()).as_str())
    }
}

fn first_words(block: &Block) -> Option<&Text> {
    match block {
        Block::Headline(text) => Some(text),
        Block::Prose(prose) => prose.texts().first().copied(),
        Block::Shows(shown) => shown.first().map(|(_, says)| says),
        Block::Predict(predict) => Some(&predict.ask),
        Block::Do(task) => Some(&task.goal),
        Block::Remember(points) => points.first(),
        _ => None,
    }
}
