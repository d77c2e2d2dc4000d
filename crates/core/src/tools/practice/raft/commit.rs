//! Which entries are committed? The followers acknowledge what they have, and the leader advances its commitIndex.

use super::history::History;
use super::logs::{Log, drop_all, holders, name, names, number, row, setup, shared, terms};
use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Figure, Problem, Reason, Subquestion, yes_if, yes_or_no};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::translation::{in_english, msg, tr};

const SERVERS: usize = 5;
const MAJORITY: usize = 3;
const CHOICES: usize = 4;

/// A cluster whose leader is S1.
struct Cluster {
    logs: Vec<Log>,
    term: u64,
    /// The leader's commitIndex when it was elected.
    known: usize,
    /// The second part's follower, and the index up to which it receives the leader's log.
    next: (usize, usize),
}

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    let Cluster { logs, term, known, next: (follower, index) } = draft(random)?;
    let mut play = Play::start(&format!(
        "{}given S1 role=leader commitIndex={known}\nset heartbeat-entries off",
        setup("Which entries are committed?", &logs, term)
    ))?;
    play.note(&format!("S1 is the leader of term {term}, with commitIndex = {known}. It now collects the followers' acknowledgments."));
    let matches = (1..SERVERS).map(|follower| (follower, shared(&logs[follower], &logs[0])));
    replicate(&mut play, &matches.filter(|(_, index)| *index > known).collect::<Vec<_>>())?;
    let now = Outcome::of(&play, term, known);
    let first = Subquestion {
        label: tr!("What is S1's commitIndex now?").into(),
        choices: (known..known + CHOICES).map(|index| index.to_string()).collect(),
        answer: now.after - known,
        verdict: match now.after == known {
            true => tr!("commitIndex stays at {known}", known),
            false => tr!("commitIndex = {index}", index = now.after),
        },
        ..now.part(&mut play)?
    };

    replicate(&mut play, &[(follower, index)])?;
    let then = Outcome::of(&play, term, now.after);
    let second = Subquestion {
        label: tr!(
            "Next, S1 replicates its log up to index {index} to {follower}, which acknowledges it. Does commitIndex advance?",
            index,
            follower = name(follower)
        ),
        choices: yes_or_no(),
        answer: yes_if(then.after > now.after),
        verdict: match then.after > now.after {
            true => tr!("Yes: commitIndex = {index}", index = then.after),
            false => tr!("No: commitIndex stays at {index}", index = then.after),
        },
        ..then.part(&mut play)?
    };

    let counted = majority_index(&logs);
    let rows = logs.iter().enumerate().map(|(server, log)| {
        let note = if server == 0 { tr!("leader") } else { "" };
        row(name(server), log, note, |index| index == counted && shared(log, &logs[0]) >= index)
    });
    Ok(Problem {
        question: tr!("Which entries can the leader mark as committed?").into(),
        assumptions: tr!("S1 is the leader of term {term}, and its commitIndex was {known} when it was elected. Since then, every follower has acknowledged the entries that its log shares with S1's. Each cell shows the term of a log entry.", term, known),
        figure: Figure::Logs { rows: rows.collect(), indexed: true },
        message: None,
        prompt: String::new(),
        parts: vec![first, second],
        takeaway: tr!("A leader commits an entry by counting replicas only if the entry is from its current term. Older entries are committed indirectly, along with such an entry.").into(),
    })
}

/// The highest index up to which a majority has the leader's log.
fn majority_index(logs: &[Log]) -> usize {
    let is_on_majority =
        |index: &usize| holders(logs, *index, logs[0][index - 1]).len() >= MAJORITY;
    (1..=logs[0].len()).rev().find(is_on_majority).unwrap_or(0)
}

/// Picks the answers first, and then looks for a history that should produce them, so that all are equally likely.
fn draft(random: &mut Random) -> Result<Cluster, String> {
    let (advance, advances_again) = (random.below(CHOICES), random.chance(50));
    let known = random.within(1..=3);
    random.until(|random| {
        let mut history = History::settled(random, SERVERS, known);
        for _ in 0..random.within(1..=2) {
            history.elect(random);
            history.append(random.within(1..=2));
            history.replicate(random, 30);
        }
        history.elect(random);
        history.append(random.within(1..=3));
        history.replicate(random, 75);
        let History { mut logs, term, leader } = history;
        logs.swap(0, leader);
        let expected = |logs: &[Log]| {
            Some(majority_index(logs)).filter(|it| logs[0][it - 1] == term).unwrap_or(known)
        };
        let fits = logs[0].len() >= known + CHOICES - 1 && logs.iter().all(|log| log.len() <= 8);
        if !fits || majority_index(&logs) == known || expected(&logs) != known + advance {
            return None;
        }
        let (mut options, mut traps) = (Vec::new(), Vec::new());
        for follower in 1..SERVERS {
            let first = shared(&logs[follower], &logs[0]).max(known + advance) + 1;
            for index in first..=logs[0].len() {
                let mut then = logs.clone();
                then[follower] = logs[0][..index].to_vec();
                if (expected(&then) > known + advance) == advances_again {
                    let is_trap = !advances_again && majority_index(&then) >= index;
                    (if is_trap { &mut traps } else { &mut options }).push((follower, index));
                }
            }
        }
        let options = if traps.is_empty() { options } else { traps };
        (!options.is_empty()).then(|| Cluster { next: random.pick(&options), logs, term, known })
    })
}

/// Makes each follower acknowledge the leader's log up to an index. No follower receives an entry beyond its index.
fn replicate(play: &mut Play, targets: &[(usize, usize)]) -> Result<(), String> {
    let progress = |play: &Play, variable: &str, follower: &str| match play.value("S1", variable) {
        Value::Map(all) => all.get(follower).map_or(0, number) as usize,
        _ => 0,
    };
    let mut pending = targets.to_vec();
    // Each rejection lowers the follower's nextIndex, so this ends after a few heartbeats.
    while !pending.is_empty() {
        play.run("heartbeat S1")?;
        for (follower, index) in std::mem::take(&mut pending) {
            let to = name(follower);
            let (request, reply) = (format!("deliver S1->{to}"), format!("deliver {to}->S1"));
            play.run(&request)?;
            if play.cited("raft.consistency-check")? {
                play.run(&reply)?;
                pending.push((follower, index));
                continue;
            }
            let missing = (index + 1).saturating_sub(progress(play, "nextIndex", &to));
            if missing > 0 {
                for line in [&format!("set batch {missing}"), &reply, &request] {
                    play.run(line)?;
                }
            }
            play.run(&reply)?;
            play.note(&format!(
                "{to} has acknowledged S1's log up to index {}. S1's commitIndex is {}.",
                progress(play, "matchIndex", &to),
                play.value("S1", "commitIndex")
            ));
        }
        drop_all(play)?;
    }
    Ok(())
}

/// The state of a run after some acknowledgments.
struct Outcome {
    logs: Vec<Log>,
    term: u64,
    /// The leader's commitIndex before the acknowledgments.
    before: usize,
    after: usize,
}

impl Outcome {
    fn of(play: &Play, term: u64, before: usize) -> Outcome {
        let logs = (0..SERVERS).map(|server| terms(&play.value(&name(server), "log"))).collect();
        Outcome { logs, term, before, after: number(&play.value("S1", "commitIndex")) as usize }
    }

    /// A part with the explanation and the scenario, but without its question.
    fn part(&self, play: &mut Play) -> Result<Subquestion, String> {
        play.about(&format!("entry {} for S1", majority_index(&self.logs)));

        let is_too_old = majority_index(&self.logs) > self.after;
        let rule = if is_too_old { "raft.commit-current-term" } else { "raft.commit-majority" };
        Ok(Subquestion {
            label: String::new(),
            row: None,
            choices: Vec::new(),
            answer: 0,
            verdict: String::new(),
            explanation: self.explain(),
            reason: Reason::rule(msg!("Commit rule"), play.rule(rule)?),
            show: play.ending_with(&in_english(|| self.explain())),
        })
    }

    fn explain(&self) -> String {
        let (log, term, index) = (&self.logs[0], self.term, majority_index(&self.logs));
        let on = |index: usize| names(&holders(&self.logs, index, log[index - 1]));
        let first_own = log.iter().take_while(|it| **it < term).count() + 1;
        let mut sentences = Vec::new();
        if index > self.after {
            return tr!(
                "Index {index} is on a majority ({holders}), but it is from term {old}, and S1 counts replicas only for entries from term {term}. Its first entry from term {term}, at index {first_own}, is only on {few}.",
                index,
                holders = on(index),
                old = log[index - 1],
                term,
                first_own,
                few = on(first_own)
            );
        }
        if self.after > self.before {
            sentences.push(tr!(
                "Index {index} is on a majority ({holders}) and is from the current term, so it is committed.",
                index,
                holders = on(index)
            ));
            if first_own > self.before + 1 {
                sentences.push(
                    tr!("This also commits the entries from earlier terms before it.").into(),
                );
            }
        }
        if let Some(own) = log.get(index) {
            let next = index + 1;
            sentences.push(tr!(
                "S1's entry at index {next} is only on {few}, which is not a majority.",
                next,
                few = on(next)
            ));
            if self.logs.iter().any(|other| other.get(index).is_some_and(|it| it != own)) {
                sentences
                    .push(tr!("An entry from another term at that index does not count.").into());
            }
        }
        sentences.join(" ")
    }
}
