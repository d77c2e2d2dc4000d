//! The choices of an AppendEntries problem, each with the index of the right one. The wrong ones are the results of common
//! mistakes.

use super::Step;
use crate::session::random::Random;
use crate::tools::practice::raft::logs::{HOLE, Log, written};
use quorarium_engine::translation::tr;

const CHOICES: usize = 3;

pub(super) fn reply(step: &Step) -> (Vec<String>, usize) {
    let choices = [
        tr!("Rejects it"),
        tr!("Accepts it and deletes nothing"),
        tr!("Accepts it and deletes entries"),
    ];
    let answer = usize::from(step.success) + usize::from(step.conflict().is_some());
    (choices.map(String::from).into(), answer)
}

pub(super) fn log(random: &mut Random, step: &Step) -> (Vec<String>, usize) {
    let (own, prev, entries) = (&step.before.log, step.request.prev_index, &step.request.entries);
    let up_to = |index: usize| -> Log {
        own.iter().copied().chain(std::iter::repeat(HOLE)).take(index).collect()
    };
    let rest = own.get(step.request.last_new()..).unwrap_or_default();
    let mistakes = [
        // The follower always truncates after prevLogIndex, or overwrites in place, or does nothing.
        [&up_to(prev)[..], entries].concat(),
        [&up_to(prev)[..], entries, rest].concat(),
        own.clone(),
        // The follower appends at the end of its log, or starts at prevLogIndex itself.
        [&own[..], entries].concat(),
        [&up_to(prev - 1)[..], entries].concat(),
    ];
    let mut logs = vec![step.after.log.clone()];
    for log in mistakes {
        if logs.len() < CHOICES && !logs.contains(&log) {
            logs.push(log);
        }
    }
    random.shuffle(&mut logs);
    let answer = logs.iter().position(|log| *log == step.after.log).unwrap_or(0);
    (logs.iter().map(|log| written(log)).collect(), answer)
}

/// The choices are in ascending order, and the right one is equally likely to be in each position.
pub(super) fn commit(random: &mut Random, step: &Step) -> (Vec<String>, usize) {
    let (right, request) = (step.after.commit, &step.request);
    let mistakes = [
        request.leader_commit,
        step.before.commit,
        request.leader_commit.min(step.after.log.len()),
        request.last_new(),
    ];
    let answer = random.below(CHOICES.min(right + 1));
    let lower = mistakes.into_iter().chain((0..right).rev()).filter(|it| *it < right);
    let higher = mistakes.into_iter().chain(right..right + CHOICES).filter(|it| *it > right);
    let mut indexes = vec![right];
    for (candidates, total) in
        [(lower.collect::<Vec<_>>(), answer + 1), (higher.collect(), CHOICES)]
    {
        for index in candidates {
            if let Err(at) = indexes.binary_search(&index)
                && indexes.len() < total
            {
                indexes.insert(at, index);
            }
        }
    }
    (indexes.iter().map(usize::to_string).collect(), answer)
}
