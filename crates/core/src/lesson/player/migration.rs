//! Carries a reader's record over to a part whose text has been rewritten around the same run, or around the same question.
//!
//! A record names questions and goals by the positions of their blocks, which change with every new paragraph.

use super::resuming::parse_point;
use super::{LessonPlayer, Pending, ShownBlock};
use crate::lesson::{Block, course};
use crate::link::Query;
use crate::playthrough::Run;
use crate::session::running::simulation::Simulation;

/// Records from a0462045 leave out the questions that the reader skipped, which matters where a rewritten part has several.
/// These are the digests of those parts' scripts in that release, with the positions of their questions.
const RELEASED_QUESTIONS: [(u64, [usize; 2]); 4] = [
    (6_913_608_279_395_947_498, [4, 10]), // why-agree/5
    (4_591_264_286_816_285_777, [4, 12]), // raft-roles/5
    (13_074_091_155_999_596_590, [4, 7]), // two-phase-commit-blocking/1
    (8_573_585_344_834_764_389, [2, 5]),  // multi-raft-cockroach/4
];

/// The parts of the built-in lessons whose questions e58df450 replaced, so that the choices of an earlier release mean nothing there.
/// In all other parts, its new questions only followed the old ones. `reading/released.rs` covers every change since then.
const OTHER_QUESTIONS: &[(&str, &[usize])] = &[
    ("quorums", &[3]),
    ("safety-liveness", &[3]),
    ("paxos-two-phases", &[2]),
    ("paxos-keep-the-value", &[1]),
    ("mp-stable-leader", &[5]),
    ("raft-roles", &[1, 2, 3, 6]),
    ("raft-split-vote", &[5]),
    ("raft-replication", &[1, 3]),
    ("raft-log-repair", &[2, 4]),
    ("raft-who-may-lead", &[3, 5]),
    ("raft-figure-8", &[2]),
    ("raft-partitions", &[2, 4]),
    ("zab-epochs", &[1, 2, 5]),
    ("zab-discovery", &[1, 4]),
    ("zab-sync", &[4, 5]),
    // These two have gained a part, and review questions are numbered after the last one.
    ("paxos-on-disk", &[7, 8]),
    ("raft-retries", &[6, 7]),
];

impl LessonPlayer {
    /// The record with the positions that its blocks have now. Returns `None` if it fits already, or if the script no longer
    /// reaches the state at which the reader stopped, unless the lesson is a built-in one. `open` opens the text of the reader's run.
    pub fn migrate<S: Run>(&self, record: &Query, open: fn(&str) -> Option<S>) -> Option<Query> {
        if record.parsed("script") == Some(self.script_digest()) {
            return None;
        }

        let record = &mut record.clone();
        let listed = OTHER_QUESTIONS.iter().find(|(lesson, _)| *lesson == self.lesson.id);
        let is_replaced = listed.is_some_and(|(_, numbers)| numbers.contains(&(self.part + 1)));
        // Records have had the index of their passage since that release.
        if is_replaced && record.get("index").is_none() {
            record.take(&|field| field.name().starts_with("choice") || field.name() == "verdict");
        }

        let mut run = open(&record.parsed::<String>("run")?)?;
        run.add_names(&self.lesson.settings.names);
        let has_acted = run.point().is_beyond(&parse_point(&record.parsed::<String>("stop")?)?);

        let (player, mut script) =
            LessonPlayer::enter_on::<S>(self.lesson.clone(), self.part).ok()?;
        let at_stop = player.at_stop_of(record, &mut script, &mut run);
        let adopted = at_stop.map(|player| player.adopt(record));

        // The reader's question may have moved away from that state. Only an attempt at a goal matters more than their choice.
        let keeps_work = |adopted: &Query| {
            record.get("from").is_some()
                || positions(adopted, "choice").len() == positions(record, "choice").len()
        };
        match adopted.as_ref().is_some_and(keeps_work) {
            true => adopted,
            false => self.restage::<S>(record, has_acted).or(adopted),
        }
    }

    /// A record on today's script, with the reader's choices. If they have acted on the old run, that stays as a what-if.
    /// Only a built-in lesson is known to have kept its questions.
    fn restage<S: Run>(&self, record: &Query, has_acted: bool) -> Option<Query> {
        course::lessons().find(|entry| entry.id == self.lesson.id)?;
        let (mut player, mut script) =
            LessonPlayer::enter_on::<S>(self.lesson.clone(), self.part).ok()?;

        for question in seen_questions(record) {
            while matches!(player.pending(), Pending::Moves(_)) {
                player.go_on(&mut script).ok()?;
            }
            if let Some(choice) = record.parsed(&format!("choice{question}")) {
                player.choose(choice);
            }
            if record.parsed("waits") != Some(question) {
                player.go_on(&mut script).ok()?;
            }
        }

        if has_acted {
            // The story's stop is on no branch of that run, so the way back to it plays the script again.
            player.stop.branch.clear();
        }

        let run = if has_acted { record.parsed("run")? } else { script.to_text() };
        let mut migrated = player.record(&script);
        migrated.push("run", &run);
        record.parsed::<String>("passage").iter().for_each(|words| migrated.push("passage", words));
        Some(migrated)
    }

    /// Plays the script up to the state from which the reader's own run went on.
    fn at_stop_of(
        mut self,
        record: &Query,
        script: &mut dyn Simulation,
        run: &mut dyn Simulation,
    ) -> Option<LessonPlayer> {
        let point = parse_point(&record.parsed::<String>("from").or(record.parsed("stop"))?)?;
        run.return_to(&point).ok()?;

        // Several stops can share a state. A reader who had come to the end of the script returns to the last of them.
        let mut found = None;
        loop {
            if script.fingerprint() == run.fingerprint() {
                found = Some(self.clone());
            }
            let is_found = found.is_some() && record.get("waits").is_some();
            if is_found || matches!(self.pending(), Pending::Goals | Pending::Nothing) {
                return found;
            }
            self.go_on(script).ok()?;
        }
    }

    /// Rewrites a record for this player, which is at the record's stop. Questions and goals are matched in their order.
    fn adopt(&self, record: &Query) -> Query {
        let blocks = 0..self.blocks().len();
        let goals = blocks.filter(|it| matches!(self.blocks()[*it], Block::Do(_)));
        let mut moved = Vec::from_iter(positions(record, "hints").into_iter().zip(goals));

        let is_answered = |it: &usize| matches!(&self.seen[*it], ShownBlock::Question(it) if it.outcome.is_some());
        let answered = Vec::from_iter((0..self.seen.len()).filter(is_answered));
        moved.extend(record.parsed("verdict").zip(answered.last().copied()));

        // If the author has added or removed a question, a choice could end up at the wrong one.
        let mut answered_before = seen_questions(record);
        answered_before.retain(|question| record.parsed("waits") != Some(*question));
        if answered_before.len() == answered.len() {
            moved.extend(answered_before.into_iter().zip(answered));
        }

        let mut migrated = Query::default();
        migrated.push("script", &self.script_digest().to_string());
        if let Pending::Moves(block) | Pending::Question(block) = self.pending() {
            migrated.push("waits", &block.to_string());
        }
        if let Pending::Question(block) = self.pending() {
            moved.extend(record.parsed("waits").map(|old| (old, block)));
        }
        migrated.and(renumbered(record, &moved))
    }
}

/// The numbers in the names of parameters such as `choice4`.
fn positions(record: &Query, prefix: &str) -> Vec<usize> {
    let names = record.parameters().iter().map(|it| it.name());
    names.filter_map(|it| it.strip_prefix(prefix)?.parse().ok()).collect()
}

/// The old positions of the questions that the reader has come to, with or without making a choice.
fn seen_questions(record: &Query) -> Vec<usize> {
    let released = RELEASED_QUESTIONS.iter().find(|it| record.parsed("script") == Some(it.0));
    let mut questions = released.map_or_else(|| positions(record, "choice"), |it| it.1.to_vec());

    let last = record.parsed("waits").unwrap_or(usize::MAX);
    questions.retain(|question| *question <= last);
    questions
}

/// The record without its digest and its pending block, and with each old position replaced by the new one.
fn renumbered(record: &Query, moved: &[(usize, usize)]) -> Query {
    let position = |old: &str| moved.iter().find(|it| old.parse() == Ok(it.0)).map(|it| it.1);
    let mut migrated = Query::default();
    for parameter in record.parameters() {
        let name = parameter.name();
        let value = parameter.value().unwrap_or_default();
        let stem = name.trim_end_matches(|it: char| it.is_ascii_digit());
        match stem {
            "script" | "waits" => {}
            "choice" | "hints" | "shown" => {
                if let Some(block) = position(&name[stem.len()..]) {
                    migrated.push(&format!("{stem}{block}"), &value);
                }
            }
            "verdict" | "reached" => {
                let (old, rest) = value.split_at(value.find(' ').unwrap_or(value.len()));
                if let Some(block) = position(old) {
                    migrated.push(name, &format!("{block}{rest}"));
                }
            }
            _ => migrated.push(name, &value),
        }
    }
    migrated
}
