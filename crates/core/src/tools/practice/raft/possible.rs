//! Are these logs possible? The checks on `given` decide. A possible log is then produced by a real run, and for an
//! impossible one, a run shows the rule that prevents it.

mod runs;

use super::logs::{HOLE, Log, end, opening, row, shared, written};
use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Figure, Problem, Subquestion, yes_if, yes_or_no};
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;
use std::iter::repeat_n;

const LABELS: [&str; 4] = ["(a)", "(b)", "(c)", "(d)"];

/// A leader that has just been elected.
struct Leader {
    log: Log,
    term: u64,
}

/// Why a log cannot occur next to the leader's.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Flaw {
    Hole,
    /// An entry has a lower term than the one before it.
    Decrease,
    /// An entry is from the leader's own term.
    LeadersTerm,
    /// Both logs have the same entry, after different prefixes.
    Mismatch,
    /// A term starts at different indexes in the two logs.
    Restart,
}

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    let leader = draft_leader(random)?;
    let mut rows = vec![row(tr!("Leader").into(), &leader.log, "", |_| false)];
    let (mut logs, mut parts) = (vec![leader.log.clone()], Vec::new());
    for label in LABELS {
        use Flaw::*;
        let flaws = [Hole, Decrease, Decrease, LeadersTerm, Mismatch, Mismatch, Mismatch, Restart];
        let wanted = random.chance(50).then(|| random.pick(&flaws));
        let log =
            random.until(|it| draft(it, &leader, wanted).filter(|log| !logs.contains(log)))?;
        let marked = flaw(&leader, &log).map(|(_, index)| index);
        parts.push(part(&leader, &log, label, rows.len())?);
        rows.push(row(label.into(), &log, "", |index| Some(index) == marked));
        logs.push(log);
    }
    Ok(Problem {
        question: tr!("Which of these logs could a follower have?").into(),
        assumptions: tr!("In a cluster of three servers, the leader of term {term} has just been elected and has not appended anything yet. No server is in a later term. Judge each log on its own, next to the leader's. Each cell shows the term of a log entry.", term = leader.term),
        figure: Figure::Logs { rows, indexed: true },
        message: None,
        prompt: tr!("Is this log possible?").into(),
        parts,
        takeaway: tr!("A follower's log can be shorter or longer than the leader's, and can even end in a later term. But it has no holes, its terms never decrease, and all entries of a term come from one leader's log, so the same entries precede them everywhere.").into(),
    })
}

/// The leader's log skips some terms, which leaves room for other leaders.
fn draft_leader(random: &mut Random) -> Result<Leader, String> {
    random.until(|random| {
        let (mut log, mut term) = (Log::new(), 1);
        for _ in 0..3 {
            log.extend(repeat_n(term, random.within(1..=3)));
            term += random.pick(&[1, 2, 2]);
        }
        ((5..=7).contains(&log.len()) && term > 4).then_some(Leader { log, term })
    })
}

/// Draws a log that branches off the leader's, and keeps it if it has the wanted flaw, or none.
fn draft(random: &mut Random, leader: &Leader, wanted: Option<Flaw>) -> Option<Log> {
    let mut log = leader.log[..random.within(1..=leader.log.len())].to_vec();
    if wanted == Some(Flaw::Hole) {
        let index = random.within(2..=6);
        return (index < log.len()).then(|| {
            log[index - 1] = HOLE;
            log
        });
    }
    for _ in 0..random.pick(&[0, 1, 1, 1, 1, 2, 2, 2, 2]) {
        let term = random.within(end(&log).0 as usize..=leader.term as usize - 1);
        log.extend(repeat_n(term as u64, random.within(1..=3)));
    }
    if let Some(added @ (Flaw::Decrease | Flaw::LeadersTerm)) = wanted {
        let last = end(&log).0;
        if last == 1 || flaw(leader, &log).is_some() {
            return None;
        }
        let term = if added == Flaw::Decrease { last - 1 } else { leader.term };
        log.extend(repeat_n(term, random.within(1..=2)));
    }
    let fits = (3..=8).contains(&log.len()) && flaw(leader, &log).map(|it| it.0) == wanted;
    fits.then_some(log)
}

/// The index at which a term starts in a log.
fn start(log: &[u64], term: u64) -> Option<usize> {
    log.iter().position(|it| *it == term).map(|at| at + 1)
}

/// The flaw that is easiest to see, with the index of its entry. This picks the explanation, not the answer.
fn flaw(leader: &Leader, log: &[u64]) -> Option<(Flaw, usize)> {
    let find = |flaw: Flaw, is_flawed: &dyn Fn(usize) -> bool| {
        (0..log.len()).find(|at| is_flawed(*at)).map(|at| (flaw, at + 1))
    };
    let matching = shared(log, &leader.log);
    let restarts = |term| start(&leader.log, term).is_some_and(|it| Some(it) != start(log, term));
    find(Flaw::Hole, &|at| log[at] == HOLE)
        .or_else(|| find(Flaw::Decrease, &|at| at > 0 && log[at] < log[at - 1]))
        .or_else(|| find(Flaw::LeadersTerm, &|at| log[at] == leader.term))
        .or_else(|| {
            find(Flaw::Mismatch, &|at| at > matching && leader.log.get(at) == Some(&log[at]))
        })
        .or_else(|| find(Flaw::Restart, &|at| restarts(log[at])))
}

/// The setup with the leader L, the follower F and a third server V.
fn setup(title: &str, leader: &Leader, follower: &[u64]) -> String {
    format!(
        "{}given L role=leader currentTerm={} log={}\ngiven F log={}\n",
        opening(title, "L F V"),
        leader.term,
        written(&leader.log),
        written(follower)
    )
}

fn part(leader: &Leader, log: &[u64], label: &str, row: usize) -> Result<Subquestion, String> {
    let title = format!("Could F have the log {}?", written(log));
    let given = Play::start(&setup(&title, leader, log));
    let (answer, (verdict, explanation), (reason, show)) = match (given, flaw(leader, log)) {
        (Ok(_), None) => (true, explain_history(leader, log), runs::produce(&title, leader, log)?),
        (Err(_), Some(flaw)) => {
            (false, explain_flaw(leader, log, flaw), runs::prevent(&title, leader, log, flaw)?)
        }
        (given, _) => {
            return Err(given.err().unwrap_or_else(|| format!("{title} `given` accepts it")));
        }
    };
    let (label, row, choices) = (label.into(), Some(row), yes_or_no());
    Ok(Subquestion {
        label,
        row,
        choices,
        answer: yes_if(answer),
        verdict,
        explanation,
        reason,
        show,
    })
}

fn explain_history(leader: &Leader, log: &[u64]) -> (String, String) {
    let matching = shared(log, &leader.log);
    let mut led = log[matching..].to_vec();
    led.dedup();
    let terms = and_list(&led);
    let explanation = match led.len() {
        0 => {
            let text = tr!(
                "This log is a prefix of the leader's. The follower has not received the entries after index {matching} yet.",
                matching
            );
            return (tr!("Yes: the follower is only behind").into(), text);
        }
        1 => tr!(
            "The logs match up to index {matching}. The follower could have been the leader of term {terms}, and crashed before it replicated the rest.",
            matching,
            terms
        ),
        _ => tr!(
            "The logs match up to index {matching}. The follower could have been the leader of terms {terms}, and crashed each time before it replicated the rest.",
            matching,
            terms
        ),
    };
    let explanation = match end(log) > end(&leader.log) {
        true => tr!(
            "{explanation} Its log is more up to date than the leader's, but the third server's vote is enough to elect the leader.",
            explanation
        ),
        false => explanation,
    };
    (tr!("Yes: its extra entries were never committed").into(), explanation)
}

fn explain_flaw(leader: &Leader, log: &[u64], (flaw, index): (Flaw, usize)) -> (String, String) {
    let term = log[index - 1];
    match flaw {
        Flaw::Hole => (
            tr!("No: a log cannot have a hole").into(),
            tr!(
                "A follower accepts an entry only if it has the previous one. Without index {index}, it would have rejected index {next}.",
                index,
                next = index + 1
            ),
        ),
        Flaw::Decrease => (
            tr!("No: terms in a log never decrease").into(),
            tr!(
                "A server with an entry from term {higher} is in term {higher} or later. It would have rejected the leader of term {term}, which created the entry at index {index}.",
                higher = log[index - 2],
                term,
                index
            ),
        ),
        Flaw::LeadersTerm => (
            tr!("No: term {term} has no entries yet", term),
            tr!(
                "Only the leader of term {term} can create the entry at index {index}, because a term has at most one leader. That leader has not appended anything yet.",
                term,
                index
            ),
        ),
        Flaw::Mismatch => (
            tr!("No: it violates Log Matching").into(),
            tr!(
                "Both logs have an entry from term {term} at index {index}, so they must be identical up to that index. But they differ at index {differs}.",
                term,
                index,
                differs = shared(log, &leader.log) + 1
            ),
        ),
        Flaw::Restart => (
            tr!("No: term {term} starts at two different indexes", term),
            tr!(
                "Term {term} starts at index {index} here, and at index {other} in the leader's log. But every log gets these entries from the one leader of term {term}, together with the entries before them, so the term starts at the same index everywhere.",
                term,
                index,
                other = start(&leader.log, term).unwrap_or(0)
            ),
        ),
    }
}
