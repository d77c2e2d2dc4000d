//! What must a proposer propose? A real proposer runs Phase 1 with each set of acceptors, and its Accept is the answer.

use super::run::{
    NEWCOMER, Number, Past, Proposal, VALUES, collect_promises, deliver, drop_outside, name, names,
    prepare,
};
use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Figure, Problem, Reason, Subquestion};
use quorarium_engine::translation::{in_english, msg, tr};
use quorarium_engine::wording::and_list;

const PARTS: usize = 3;

/// The situation that a problem is built around.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Theme {
    /// There are only three acceptors.
    Small,
    /// In some majority, the most frequent value is not that of the highest-numbered proposal.
    Outnumbered,
    /// Some majority has accepted nothing.
    Untouched,
}

/// The acceptors' state, and the proposal that is about to start.
struct State {
    past: Past,
    /// The run that led to the state.
    before: Play,
    n: Number,
    own: &'static str,
    /// A higher number that never got past Phase 1, and the one acceptor that promised it.
    rival: Option<(Number, usize)>,
}

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    use Theme::{Outnumbered, Small, Untouched};
    let theme = random.pick(&[Small, Outnumbered, Outnumbered, Outnumbered, Untouched, Untouched]);
    let state = random.until(|random| draft(random, theme).transpose())??;
    let State { past, before, n, own, rival } = &state;
    let mut sets = past.majorities(random);
    let is_blocked = |set: &[usize]| rival.is_some_and(|(_, acceptor)| set.contains(&acceptor));
    sets.sort_by_key(|set| {
        (is_blocked(set), !outnumbers_highest(past, set), !past.reports(set).is_empty())
    });
    // The first case is the most instructive one. The others are random, with as many different answers as possible.
    random.shuffle(&mut sets[1..]);
    let (mut parts, mut repeats) = (Vec::<Subquestion>::new(), Vec::new());
    let mut has_blocked = false;
    for set in &sets {
        if is_blocked(set) && std::mem::replace(&mut has_blocked, true) {
            continue;
        }
        let part = part(&state, set)?;
        let is_new = parts.iter().all(|other| other.answer != part.answer);
        (if is_new { &mut parts } else { &mut repeats }).push(part);
        if parts.len() == PARTS {
            break;
        }
    }
    parts.extend(repeats.into_iter().take(PARTS - parts.len()));
    random.shuffle(&mut parts);
    let row = |acceptor: usize| {
        let promised = before.value(&name(acceptor), "promised").to_string();
        let accepted = past.accepted(acceptor);
        let [number, value] = accepted
            .map_or(["none", "none"].map(String::from), |it| [it.n.to_string(), it.value.clone()]);
        vec![name(acceptor), promised, number, value]
    };
    let columns = [tr!("Acceptor"), tr!("Promised"), tr!("Accepted number"), tr!("Accepted value")];
    Ok(Problem {
        question: tr!("Which value must {proposer} propose in Phase 2?", proposer = n.owner()),
        assumptions: tr!(
            "{proposer} wants to propose {own}, and sends Prepare({n}). Each case starts from the state in the table, and every reply arrives. Proposal numbers are compared by round, then by proposer: 2.P1 < 2.P3 < 3.P1.",
            proposer = n.owner(),
            own,
            n
        ),
        figure: Figure::Table {
            columns: columns.map(String::from).into(),
            rows: (0..past.acceptors).map(row).collect(),
        },
        message: None,
        prompt: tr!("Which value does it send in Accept?").into(),
        parts,
        takeaway: tr!("A proposer needs promises from a majority. It must then propose the value of the highest-numbered proposal that those promises report, however often other values appear. It may use its own value only if no promise reports a proposal.").into(),
    })
}

fn draft(random: &mut Random, theme: Theme) -> Result<Option<State>, String> {
    let mut values = VALUES;
    random.shuffle(&mut values);
    let (acceptors, attempts, most) = match theme {
        Theme::Small => (3, random.within(2..=4), 1),
        Theme::Outnumbered => (5, random.within(3..=4), 2),
        Theme::Untouched => (5, 2, 1),
    };
    let reach: Vec<usize> = (0..attempts).map(|_| random.within(1..=most)).collect();
    let past = Past::new(random, acceptors, &values, &reach)?;
    let all: Vec<usize> = (0..acceptors).collect();
    let is_varied = past.reports(&all).array_windows().any(|[one, next]| one.value != next.value);
    let has_trap = past.majorities(random).iter().any(|set| outnumbers_highest(&past, set));
    if !is_varied || (theme == Theme::Outnumbered && !has_trap) {
        return Ok(None);
    }
    let n = Number { round: past.last_round() + random.within(1..=2), proposer: NEWCOMER };
    let mut before = past.replay("Past")?;
    let rival = (theme != Theme::Small && random.chance(60)).then(|| {
        (Number { round: n.round + 1, proposer: random.below(NEWCOMER) }, random.below(acceptors))
    });
    if let Some((higher, acceptor)) = rival {
        prepare(&mut before, higher, values[higher.proposer], &[acceptor])?;
    }
    Ok(Some(State { past, before, n, own: values[NEWCOMER], rival }))
}

/// True if another value is reported more often than the value of the highest-numbered proposal.
fn outnumbers_highest(past: &Past, set: &[usize]) -> bool {
    let reports = past.reports(set);
    let count =
        |proposal: &Proposal| reports.iter().filter(|it| it.value == proposal.value).count();
    reports.iter().max().is_some_and(|highest| reports.iter().any(|it| count(it) > count(highest)))
}

fn part(state: &State, set: &[usize]) -> Result<Subquestion, String> {
    let State { past, before, n, own, .. } = state;
    let proposer = n.owner();
    let mut play = past.resume(&format!("What must {proposer} propose?"), before)?;
    play.run(&format!("propose {proposer} {own} n={}", n.round))?;
    drop_outside(&mut play, set)?;
    play.note(&format!(
        "{proposer} wants to propose {own}. Its Prepare({n}) will reach only {}.",
        names(set)
    ));
    for acceptor in set {
        deliver(&mut play, *n, "Prepare", &[*acceptor])?;
        let me = name(*acceptor);
        play.note(&match (play.cited("paxos.promise")?, past.accepted(*acceptor)) {
            (true, Some(proposal)) => format!("{me} promises {n}, and reports {proposal}."),
            (true, None) => format!("{me} promises {n}. It has no accepted proposal to report."),
            (false, _) => {
                let promised = play.value(&me, "promised");
                format!("{me} ignores the Prepare, because it has already promised {promised}.")
            }
        });
    }
    let value = collect_promises(&mut play, *n)?;
    let explain = || explain(state, set, value.as_deref());
    play.note(&in_english(explain));
    play.about(&match value {
        Some(_) => "message Accept".to_string(),
        None => format!("promises for {proposer}"),
    });
    let (reason, rule, verdict) = match value.as_deref() {
        None => (
            msg!("Phase 2 needs a majority of promises"),
            "paxos.majority-of-promises",
            tr!("No Accept: too few promises").to_string(),
        ),
        Some(value) if value == *own => {
            (msg!("Free choice of value"), "paxos.own-value", tr!("{value}, its own value", value))
        }
        Some(value) => (
            msg!("Adopt the highest-numbered proposal"),
            "paxos.adopt-reported",
            tr!("{value}, from the highest-numbered proposal", value),
        ),
    };
    let all: Vec<usize> = (0..past.acceptors).collect();
    let is_shown =
        |value: &&str| value == own || past.reports(&all).iter().any(|it| it.value == *value);
    let values: Vec<&str> = VALUES.into_iter().filter(is_shown).collect();
    Ok(Subquestion {
        label: tr!("The Prepare reaches only {acceptors}", acceptors = names(set)),
        row: None,
        answer: values.iter().position(|it| Some(*it) == value.as_deref()).unwrap_or(values.len()),
        choices: values.into_iter().chain([tr!("No Accept yet")]).map(String::from).collect(),
        verdict,
        explanation: explain(),
        reason: Reason::rule(reason, play.rule(rule)?),
        show: play.into_text(),
    })
}

fn explain(state: &State, set: &[usize], value: Option<&str>) -> String {
    let State { past, n, rival, .. } = state;
    let proposer = n.owner();
    if let (None, Some((higher, acceptor))) = (value, rival) {
        return tr!(
            "{acceptor} has already promised {higher}, so it rejects Prepare({n}). {proposer} gets only {count} of the {needed} promises that it needs, and cannot start Phase 2.",
            acceptor = name(*acceptor),
            higher,
            n,
            proposer,
            count = set.len() - 1,
            needed = past.majority()
        );
    }
    let (reports, value) = (past.reports(set), value.unwrap_or_default());
    let Some(highest) = reports.iter().max() else {
        return tr!(
            "{acceptors} are a majority, and none of them has accepted a proposal. {proposer} is therefore free to propose {value}, whatever the other acceptors have accepted.",
            acceptors = names(set),
            proposer,
            value
        );
    };
    let report = |acceptor: &usize| {
        let proposal = past.accepted(*acceptor)?;
        Some(tr!("{acceptor} reports {proposal}", acceptor = name(*acceptor), proposal))
    };
    let (said, highest) = (and_list(set.iter().filter_map(report)), highest.n);
    let reason = if reports.len() == 1 {
        tr!(
            "Only {said}, but one report is enough. {proposer} must propose {value} instead of its own value.",
            said,
            proposer,
            value
        )
    } else if outnumbers_highest(past, set) {
        tr!(
            "{said}. The highest number is {highest}, so {proposer} must propose {value}, even though another value is reported more often.",
            said,
            highest,
            proposer,
            value
        )
    } else {
        tr!(
            "{said}. The highest number is {highest}, so {proposer} must propose {value}.",
            said,
            highest,
            proposer,
            value
        )
    };
    match past.attempts.last().map(|it| &it.proposal).filter(|it| it.value != value) {
        Some(unseen) => tr!("{reason} None of these promises reports {unseen}.", reason, unseen),
        None => reason,
    }
}
