//! Is this history linearizable? Real replicas produce the history for each result of one read, and the simulator's
//! linearizability checker judges it.

use super::history::{Call, Schedule, draft, order};
use crate::session::random::Random;
use crate::session::resolving::facts::{LINEARIZE_BUDGET, is_linearizable};
use crate::tools::practice::problem::{
    Figure, Operation, Problem, Reason, Subquestion, yes_if, yes_or_no,
};
use quorarium_engine::translation::{in_english, msg, tr};

const LINEARIZABILITY: Reason = Reason {
    name: msg!("Linearizability"),
    section: "Herlihy and Wing §2.2",
    says: msg!(
        "Every operation appears to take effect at a single moment between its request and its reply, and every read returns the latest write."
    ),
    rule: None,
};

/// The history for one result of the open read.
struct Case {
    calls: Vec<Call>,
    schedule: Schedule,
}

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    let (writes, reads) = random.pick(&[(2, 2), (2, 3), (2, 3), (3, 2), (3, 3)]);
    let (valid, is_subtle) = (random.within(1..=writes), random.chance(75));
    // A value can be ruled out by another read only if there are enough other values.
    let is_subtle = is_subtle && valid < 3;
    let (open, mut cases) = random.until(|random| {
        let calls = draft(random, writes, reads);
        let open = random.below(calls.len());
        Some((open, cases(&calls, open, valid, is_subtle)?))
    })?;
    // In order of age, the first case would rarely be linearizable and the last one usually.
    random.shuffle(&mut cases);
    let operation = |(at, call): (usize, &Call)| {
        let Call { letter, value, start, .. } = *call;
        let label = match call.is_write {
            true => tr!("{letter}: write x = {value}", letter, value),
            false if at == open => tr!("{letter}: read x = ?", letter),
            false => tr!("{letter}: read x = {value}", letter, value),
        };
        Operation { client: format!("c{}", call.client), start, end: Some(call.end), label }
    };
    let calls = &cases[0].calls;
    Ok(Problem {
        question: tr!(
            "For which results of read {letter} is this history linearizable?",
            letter = calls[open].letter
        ),
        assumptions: tr!("Clients read and write one register, x, which starts at 0. Time runs from left to right, and each bar spans one operation from its request to its reply.").into(),
        figure: Figure::History { operations: calls.iter().enumerate().map(operation).collect() },
        message: None,
        prompt: tr!("Is the history linearizable?").into(),
        parts: cases.iter().map(|case| part(case, open)).collect::<Result<_, _>>()?,
        takeaway: tr!("Overlapping operations may take effect in either order, but an operation that finished before another started must come first. Once a read has returned a value, no read that starts later may return a value that this one overwrote.").into(),
    })
}

/// One case for each value, if exactly `valid` of them have an order. With `is_subtle`, some value must be ruled out only
/// by what another read returned.
fn cases(calls: &[Call], open: usize, valid: usize, is_subtle: bool) -> Option<Vec<Case>> {
    let writes = || calls.iter().filter(|it| it.is_write);
    let has_all_started = writes().all(|write| write.start < calls[open].end);
    if calls[open].is_write || !has_all_started {
        return None;
    }
    let returning = |value: usize| {
        let mut calls = calls.to_vec();
        calls[open].value = value;
        calls
    };
    let histories: Vec<Vec<Call>> = (0..=writes().count()).map(returning).collect();
    let invalid: Vec<_> = histories.iter().filter(|it| order(it).is_none()).collect();
    let is_valid_alone = |calls: &&Vec<Call>| {
        order(&writes().copied().chain([calls[open]]).collect::<Vec<_>>()).is_some()
    };
    if invalid.len() + valid != histories.len()
        || (is_subtle && !invalid.iter().any(is_valid_alone))
    {
        return None;
    }
    histories
        .into_iter()
        .map(|calls| Some(Case { schedule: Schedule::of(&calls)?, calls }))
        .collect()
}

fn part(case: &Case, open: usize) -> Result<Subquestion, String> {
    let mut play = case.schedule.play(&case.calls)?;
    let holds = is_linearizable(play.session().linearizable(LINEARIZE_BUDGET))?;
    let read = case.calls[open];
    let explain = || match holds {
        true => {
            let order: Vec<String> = case.schedule.order.iter().map(|it| it.name()).collect();
            let explanation = tr!(
                "One valid order is {order}. It respects real time, and every read returns the latest write.",
                order = order.join(", ")
            );
            Ok((tr!("Yes: a valid order exists"), explanation))
        }
        false => refute(&case.calls, read.value).ok_or("no conflict explains the verdict"),
    };
    let outcome = if holds { "linearizable" } else { "not linearizable" };
    play.note(&format!("The history is {outcome}. {}", in_english(explain)?.1));
    let (verdict, explanation) = explain()?;
    Ok(Subquestion {
        label: tr!("If {letter} returns {value}", letter = read.letter, value = read.value),
        row: None,
        choices: yes_or_no(),
        answer: yes_if(holds),
        verdict: verdict.into(),
        explanation,
        reason: LINEARIZABILITY,
        show: play.into_text(),
    })
}

/// Two calls that prove that x held `old` before `new`, because the first finished before the second started. Writes
/// make the plainest proof, so they are preferred.
fn proof(calls: &[Call], old: usize, new: usize) -> Option<(Call, Call)> {
    let with = |value: usize| calls.iter().copied().filter(move |it| it.value == value);
    let pairs = with(old).flat_map(|first| with(new).map(move |second| (first, second)));
    pairs.filter(|(a, b)| a.end < b.start).max_by_key(|(a, b)| (b.is_write, a.is_write))
}

/// The verdict and the explanation for a history in which x must hold `value` both before and after another value. Each
/// value is written once, so every history that is not linearizable has such a pair (Gibbons and Korach, 1997).
fn refute(calls: &[Call], value: usize) -> Option<(&'static str, String)> {
    let others = (0..=calls.iter().filter(|it| it.is_write).count()).filter(|it| *it != value);
    let pairs = others.flat_map(|other| [(value, other), (other, value)]);
    // In a conflict, `late` is a read of `old` that started after `early` had finished with `new`.
    let conflicts = pairs.filter_map(|(old, new)| {
        let forward = if old == 0 { None } else { Some(proof(calls, old, new)?) };
        let (early, late) = proof(calls, new, old).filter(|(_, late)| !late.is_write)?;
        Some((forward, early, late))
    });
    let is_plain = |forward: &Option<(Call, Call)>| forward.is_none_or(|(_, it)| it.is_write);
    let (forward, early, late) =
        conflicts.max_by_key(|(forward, early, _)| (is_plain(forward), early.is_write))?;
    let verdict = match (is_plain(&forward), early.is_write) {
        (true, true) => tr!("No: a stale read"),
        (true, false) => tr!("No: a read goes back in time"),
        (false, _) => tr!("No: the reads disagree on the order of the writes"),
    };
    let (old, new, early, late) = (late.value, early.value, early.name(), late.name());
    let explanation = match forward {
        None => tr!(
            "{early} finished before {late} started, so x had already changed to {new}. No operation writes 0 again.",
            early,
            late,
            new
        ),
        Some((first, second)) => tr!(
            "{first} finished before {second} started, so x was {old} before it was {new}. But {early} finished before {late} started, so x would have to be {old} again, and {old} is written only once.",
            first = first.name(),
            second = second.name(),
            old,
            new,
            early,
            late
        ),
    };
    Some((verdict, explanation))
}
