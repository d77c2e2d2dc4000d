//! Is a value chosen, or could it still be? The simulator's checker says what is chosen, and a real proposer tries every
//! majority to see what else could be.

use super::run::{
    NEWCOMER, Number, Past, VALUES, chosen, deliver, drop_outside, name, names, prepare,
};
use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Figure, Problem, Reason, Subquestion};
use quorarium_engine::translation::{in_english, msg, tr};
use quorarium_engine::wording::and_list;

const PARTS: usize = 3;

/// The answers, in the order of the choices.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Status {
    Chosen,
    Possible,
    Impossible,
}

/// The number of proposals that have been made, and the value that a part asks about.
type Case = (usize, &'static str);

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    let mut aims = [(); PARTS].map(|()| random.pick(&[Status::Possible, Status::Impossible]));
    aims[0] = if random.chance(80) { Status::Chosen } else { Status::Possible };
    if aims[0] == Status::Possible {
        aims[1] = Status::Impossible;
    }
    random.shuffle(&mut aims);
    let (acceptors, needs_trap) = (random.pick(&[3, 5, 5]), random.chance(60));
    let (past, cases) = random.until(|it| draft(it, acceptors, aims, needs_trap).transpose())??;
    let parts: Result<_, _> = cases.iter().map(|case| part(random, &past, *case)).collect();
    let numbers = past.attempts.iter().map(|it| it.proposal.n.to_string());
    let row = |acceptor: usize| {
        let cells = past.attempts.iter().map(|it| match it.accepted_by.contains(&acceptor) {
            true => it.proposal.value.clone(),
            false => "–".to_string(),
        });
        std::iter::once(name(acceptor)).chain(cells).collect()
    };
    Ok(Problem {
        question: tr!("Has a value been chosen, and which values still could be?").into(),
        assumptions: tr!("Each column is one proposal, and shows all acceptors that accepted it. The proposals ran from left to right, and their other messages were lost. Judge each case at the moment that it names: ignore the later columns, and assume that any new proposal has a higher number.").into(),
        figure: Figure::Table {
            columns: std::iter::once(tr!("Acceptor").to_string()).chain(numbers).collect(),
            rows: (0..acceptors).map(row).collect(),
        },
        message: None,
        prompt: tr!("Is it chosen?").into(),
        parts: parts?,
        takeaway: tr!("A value is chosen once a majority has accepted it under the same proposal number, even if no node knows it. It then stays chosen. Until then, any value that a new proposer could end up with in Phase 1 can still be chosen.").into(),
    })
}

/// Drafts a past, with one case for each aim. With `needs_trap`, a majority must accept a value without choosing it.
fn draft(
    random: &mut Random,
    acceptors: usize,
    aims: [Status; PARTS],
    needs_trap: bool,
) -> Result<Option<(Past, Vec<Case>)>, String> {
    let mut own = VALUES;
    random.shuffle(&mut own[1..]);
    let count = random.within(4..=5);
    let mut reach: Vec<usize> = (0..count).map(|_| random.within(1..=acceptors / 2)).collect();
    if aims.contains(&Status::Chosen) {
        // A proposal after the decisive one can hide the majority.
        let decisive = if random.chance(65) { count - 2 } else { count - 1 };
        reach[decisive] = acceptors / 2 + 1;
    }
    let past = Past::new(random, acceptors, &own[1..], &reach)?;
    let mut candidates = Vec::new();
    for count in 2..=count {
        let then = past.prefix(count);
        let sets = then.majorities(random);
        for value in values(&then) {
            let status = forecast(&then, &sets, value);
            let is_spread = ever_accepted(&then, value).len() >= then.majority();
            candidates.push((status, is_spread && then.decisive.is_none(), (count, value)));
        }
    }
    if needs_trap && candidates.iter().all(|(_, is_trap, _)| !is_trap) {
        return Ok(None);
    }
    let take = |aim: &Status| {
        let fitting = candidates.iter().enumerate().filter(|(_, it)| it.0 == *aim);
        let (at, _) = fitting.max_by_key(|(_, (_, is_trap, (count, _)))| (*is_trap, *count))?;
        Some(candidates.remove(at).2)
    };
    let cases: Option<Vec<Case>> = aims.iter().map(take).collect();
    Ok(cases.map(|cases| (past, cases)))
}

/// Estimates an answer cheaply, only so that the cases are evenly mixed.
fn forecast(past: &Past, majorities: &[Vec<usize>], value: &str) -> Status {
    let allows =
        |set: &Vec<usize>| past.reports(set).iter().max().is_none_or(|it| it.value == value);
    match (majorities.iter().any(allows), past.decisive) {
        (true, Some(_)) => Status::Chosen,
        (true, None) => Status::Possible,
        (false, _) => Status::Impossible,
    }
}

/// The values that the table shows.
fn values(past: &Past) -> impl Iterator<Item = &'static str> {
    VALUES.into_iter().filter(|value| past.attempts.iter().any(|it| it.proposal.value == *value))
}

/// The acceptors that have accepted a value, under any number.
fn ever_accepted(past: &Past, value: &str) -> Vec<usize> {
    let attempts = past.attempts.iter().filter(|it| it.proposal.value == value);
    let has = |acceptor: &usize| attempts.clone().any(|it| it.accepted_by.contains(acceptor));
    (0..past.acceptors).filter(has).collect()
}

/// Lets a new proposer try the majorities until one allows the value. If none does, it returns one that at least reports
/// the value, if possible.
fn best_majority(
    random: &mut Random,
    past: &Past,
    play: &Play,
    (n, value): (Number, &str),
) -> Result<Vec<usize>, String> {
    let mut sets = past.majorities(random);
    sets.sort_by_key(|set| past.reports(set).iter().all(|it| it.value != value));
    for set in &sets {
        if prepare(&mut past.resume("Trial", play)?, n, value, set)?.as_deref() == Some(value) {
            return Ok(set.clone());
        }
    }
    Ok(sets.swap_remove(0))
}

fn part(random: &mut Random, whole: &Past, (count, value): Case) -> Result<Subquestion, String> {
    let past = &whole.prefix(count);
    let mut play = past.replay(&format!("Is {value} chosen?"))?;
    let n = Number { round: past.last_round() + 1, proposer: NEWCOMER };
    let set = &best_majority(random, past, &play, (n, value))?;
    let mut status = Status::Chosen;
    if chosen(&play).as_deref() != Some(value) {
        let proposed = prepare(&mut play, n, value, set)?.unwrap_or_default();
        let (proposer, acceptors) = (n.owner(), names(set));
        play.note(&match past.reports(set).into_iter().max() {
            Some(highest) => format!(
                "Now {proposer} tries to get {value} chosen, with promises from {acceptors}. The highest-numbered proposal that they report is {highest}, so {proposer} proposes {proposed}."
            ),
            None => format!(
                "Now {proposer} gets promises from {acceptors}. They report no proposal, so {proposer} is free to propose {proposed}."
            ),
        });
        drop_outside(&mut play, set)?;
        deliver(&mut play, n, "Accept", set)?;
        let succeeds = chosen(&play).as_deref() == Some(value);
        status = if succeeds { Status::Possible } else { Status::Impossible };
    }
    let explain = || match status {
        Status::Chosen => why_chosen(past),
        Status::Possible => why_possible(past, value, set),
        Status::Impossible => why_impossible(past, value),
    };
    play.note(&match status {
        Status::Chosen => in_english(explain),
        Status::Possible => {
            format!("{} accept proposal {n}, so {value} is now chosen.", names(set))
        }
        Status::Impossible => {
            format!("No other majority would help {value} either. {}", in_english(explain))
        }
    });
    let (verdict, reason, rule) = match status {
        Status::Chosen => (
            tr!("Yes: a majority accepted one proposal"),
            msg!("Definition of chosen"),
            "paxos.majority-of-accepts",
        ),
        Status::Possible => (
            tr!("Not yet, but it could still be chosen"),
            msg!("Definition of chosen"),
            "paxos.count-one-number",
        ),
        Status::Impossible => (
            tr!("No, and no proposer can propose it again"),
            msg!("Adopt the highest-numbered proposal"),
            "paxos.adopt-reported",
        ),
    };
    let choices = [tr!("Yes"), tr!("No, but it still could be"), tr!("No, and it never can be")];
    Ok(Subquestion {
        label: tr!(
            "Value {value}, just after proposal {n}",
            value,
            n = past.attempts[count - 1].proposal.n
        ),
        row: None,
        choices: choices.map(String::from).into(),
        answer: status as usize,
        verdict: verdict.into(),
        explanation: explain(),
        reason: Reason::rule(reason, play.rule(rule)?),
        show: play.into_text(),
    })
}

fn why_chosen(past: &Past) -> String {
    let attempt = &past.attempts[past.decisive.unwrap_or_default()];
    let (acceptors, proposal) = (names(&attempt.accepted_by), &attempt.proposal);
    let fact = tr!(
        "Proposal {n} was accepted by {acceptors}. They are a majority, so {value} is chosen.",
        n = proposal.n,
        acceptors,
        value = proposal.value
    );
    match past.reports(&attempt.accepted_by).iter().all(|it| *it == proposal) {
        true => fact,
        false => tr!(
            "{fact} Their latest accepted proposals no longer show this, but a later proposal cannot undo the choice.",
            fact
        ),
    }
}

fn why_possible(past: &Past, value: &str, set: &[usize]) -> String {
    let holders = ever_accepted(past, value);
    let now = if holders.len() >= past.majority() {
        let attempts = past.attempts.iter().filter(|it| it.proposal.value == value);
        tr!(
            "{holders} have accepted {value}, but under different numbers ({numbers}), so it is not chosen.",
            holders = names(&holders),
            value,
            numbers = and_list(attempts.map(|it| it.proposal.n))
        )
    } else {
        tr!("No proposal has been accepted by a majority, so no value is chosen.").into()
    };
    let acceptors = names(set);
    match past.reports(set).into_iter().max() {
        Some(highest) => tr!(
            "{now} If the next proposer hears from {acceptors}, the highest-numbered proposal that they report is {highest}, so it proposes {value}.",
            now,
            acceptors,
            highest,
            value
        ),
        None => tr!(
            "{now} If the next proposer hears from {acceptors}, they report no proposal, so it is free to propose {value}.",
            now,
            acceptors,
            value
        ),
    }
}

fn why_impossible(past: &Past, value: &str) -> String {
    if let Some(attempt) = past.decisive.map(|index| &past.attempts[index]) {
        return tr!(
            "{other} was chosen in proposal {n}. Every majority includes at least one of {acceptors}, so every later proposer adopts {other}.",
            other = attempt.proposal.value,
            n = attempt.proposal.n,
            acceptors = names(&attempt.accepted_by)
        );
    }
    let mut acceptors: Vec<usize> = (0..past.acceptors).collect();
    let best = past.reports(&acceptors).into_iter().filter(|it| it.value == value).max();
    acceptors.retain(|it| past.accepted(*it) > best);
    let acceptors = names(&acceptors);
    match best {
        Some(best) => tr!(
            "No value is chosen yet. However, every majority includes at least one of {acceptors}, which would report another value with a higher number than {best}. A new proposer therefore never adopts {value}.",
            acceptors,
            best,
            value
        ),
        None => tr!(
            "No value is chosen yet. However, an acceptor reports only its latest proposal, so none would report {value}. Every majority includes at least one of {acceptors}, so a new proposer must adopt another value.",
            value,
            acceptors
        ),
    }
}
