//! Which entries could still be overwritten? Each server that lacks the entry runs for election, and if it wins, it
//! replicates its own log.

use super::history::History;
use super::logs::{Log, end, has, holders, name, names, row, setup, terms};
use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Figure, Problem, Reason, Subquestion, yes_if, yes_or_no};
use quorarium_engine::translation::{msg, tr};

const SERVERS: usize = 5;
const MAJORITY: usize = 3;
const PARTS: usize = 3;

/// The index and the term of an entry.
type Entry = (usize, u64);

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    let (History { logs, term, .. }, entries) = draft(random)?;
    let rows = logs.iter().enumerate().map(|(server, log)| {
        row(name(server), log, "", |index| entries.contains(&(index, log[index - 1])))
    });
    Ok(Problem {
        question: tr!("Which of these entries could still be overwritten?").into(),
        assumptions: tr!("All five servers are in term {term}. From now on, any server may crash, restart or start an election, and any message may be lost. Each cell shows the term of a log entry.", term),
        figure: Figure::Logs { rows: rows.collect(), indexed: true },
        message: None,
        prompt: tr!("Could it be overwritten in every log?").into(),
        parts: entries.iter().map(|entry| part(&logs, term, *entry)).collect::<Result<_, _>>()?,
        takeaway: tr!("An entry can be overwritten as long as a server that lacks it can be elected. Being on a majority is not enough, because a server whose log ends in a later term can get that majority's votes.").into(),
    })
}

/// Picks the answers first, and then looks for a history with entries that should produce them.
fn draft(random: &mut Random) -> Result<(History, Vec<Entry>), String> {
    let wanted: Vec<bool> = (0..PARTS).map(|_| random.chance(50)).collect();
    let wants_figure_8 = wanted.contains(&true) && random.chance(65);
    random.until(|random| {
        let history = contested(random);
        if history.longest() > 8 {
            return None;
        }
        let logs = &history.logs;
        let copies = |&(index, term): &Entry| holders(logs, index, term).len();
        let mut all: Vec<Entry> = Vec::new();
        for entry in logs.iter().flat_map(|log| (1..).zip(log.iter().copied())) {
            if !all.contains(&entry) && copies(&entry) < SERVERS {
                all.push(entry);
            }
        }
        random.shuffle(&mut all);
        let is_at_risk = |&(index, term): &Entry| {
            (0..SERVERS).any(|it| !has(&logs[it], index, term) && history.can_win(it))
        };
        let (mut at_risk, mut kept): (Vec<Entry>, Vec<Entry>) =
            all.into_iter().partition(is_at_risk);
        kept.retain(|entry| anchor(logs, *entry).is_some());
        // Entries with more copies are harder to judge, so they are taken first.
        at_risk.sort_by_key(copies);
        if wants_figure_8 && at_risk.last().is_none_or(|entry| copies(entry) < MAJORITY) {
            return None;
        }
        let entries = wanted.iter().map(|is_yes| if *is_yes { at_risk.pop() } else { kept.pop() });
        let mut entries = entries.collect::<Option<Vec<Entry>>>()?;
        random.shuffle(&mut entries);
        Some((history, entries))
    })
}

/// A history like that of Figure 8: two leaders fail early, and a third replicates older entries. One server has been
/// cut off all along, so that even the committed entries are not everywhere.
fn contested(random: &mut Random) -> History {
    let mut history = History::settled(random, SERVERS - 1, 1);
    let cut_off = history.logs[0].clone();
    if random.chance(50) {
        history.elect(random);
    }
    history.append(random.within(2..=3));
    history.logs = vec![history.logs[history.leader].clone(); SERVERS - 1];
    history.logs.push(cut_off.clone());
    for (entries, reach) in [(1..=2, 25), (1..=2, 10), (0..=1, 75)] {
        history.elect_rival(random);
        history.append(random.within(entries));
        history.replicate(random, reach);
        history.logs[SERVERS - 1].clone_from(&cut_off);
    }
    history.logs.swap(random.below(SERVERS), SERVERS - 1);
    history
}

/// The first entry, at or after this one, that a majority has and that is more up to date than every log without it.
///
/// No sequence of elections can remove such an entry. A problem asks about a safe entry only if it has an anchor, because
/// otherwise one leader could shorten a log and so clear the way for the next, which a single election would not reveal.
fn anchor(logs: &[Log], (index, term): Entry) -> Option<Entry> {
    let later = logs.iter().filter(|log| has(log, index, term));
    let later = later.flat_map(|log| (1..).zip(log.iter().copied()).skip(index - 1));
    let is_anchor = |&(index, term): &Entry| {
        holders(logs, index, term).len() >= MAJORITY
            && logs.iter().all(|log| has(log, index, term) || end(log) < (term, index))
    };
    later.filter(is_anchor).min()
}

fn part(logs: &[Log], term: u64, entry: Entry) -> Result<Subquestion, String> {
    let mut rivals: Vec<usize> =
        (0..SERVERS).filter(|it| !has(&logs[*it], entry.0, entry.1)).collect();
    let mut attempts = Vec::new();
    // The most up-to-date rival goes first, because its attempt is the one to show if all of them fail.
    while let Some(rival) = rivals.iter().copied().max_by_key(|it| end(&logs[*it])) {
        rivals.retain(|other| *other != rival);
        let attempt = attempt(logs, term, entry, rival)?;
        if attempt.answer == yes_if(true) {
            return Ok(attempt);
        }
        attempts.push(attempt);
    }
    attempts.into_iter().next().ok_or_else(|| "every server has the entry".to_string())
}

/// Lets a server that lacks the entry run for election and, if it wins, replicate a new entry.
fn attempt(
    logs: &[Log],
    current: u64,
    (index, term): Entry,
    rival: usize,
) -> Result<Subquestion, String> {
    let (me, on) = (name(rival), holders(logs, index, term));
    let title = format!("Could the term {term} entry at index {index} be overwritten?");
    let mut play = Play::start(&setup(&title, logs, current))?;
    play.run(&format!("timeout {me}"))?;
    play.note(&format!(
        "The term {term} entry at index {index} is on {} of 5 servers. {me} lacks it, and starts an election.",
        on.len()
    ));
    play.about(&format!("entry {index} for {}", name(on[0])));

    let mut voters = Vec::new();
    for voter in (0..SERVERS).filter(|voter| *voter != rival) {
        play.run(&format!("deliver {me}->{} RequestVote", name(voter)))?;
        voters.extend(play.cited("raft.grant-vote")?.then_some(voter));
    }
    play.run(&format!("deliver *->{me} RequestVoteReply all"))?;
    let (votes, last) = (voters.len() + 1, end(&logs[rival]).0);
    if play.value(&me, "role").to_string() == "leader" {
        play.note(&format!("{me}'s log ends in term {last}, and it wins with {votes} of 5 votes. It will now replicate its own log."));
        play.run(&format!("request x=1 to {me}"))?;
        play.run("settle")?;
    }
    let is_lost = !(0..SERVERS).any(|it| has(&terms(&play.value(&name(it), "log")), index, term));
    play.note(&match is_lost {
        true => format!("The followers have deleted the entries that conflict with {me}'s log. No server has the term {term} entry at index {index} anymore."),
        false => format!("{me} gets only {votes} of 5 votes, and no other server without the entry would do better. Every future leader will have the entry."),
    });
    if !is_lost {
        play.about(&format!("votes for {me}"));
    }

    let (verdict, explanation, reason) = match is_lost {
        true => (
            tr!("Yes: {me} can be elected without it", me),
            explain_loss(&on, &me, last, &voters),
            Reason::rule(msg!("Conflicting entries"), play.rule("raft.truncate-conflict")?),
        ),
        false => (
            tr!("No: every possible leader has it").into(),
            explain_safety(logs, (index, term)),
            Reason::rule(msg!("Election restriction"), play.rule("raft.refuse-log")?),
        ),
    };
    Ok(Subquestion {
        label: tr!("Index {index}, term {term}", index, term),
        row: None,
        choices: yes_or_no(),
        answer: yes_if(is_lost),
        verdict,
        explanation,
        reason,
        show: play.into_text(),
    })
}

fn explain_loss(on: &[usize], rival: &str, last: u64, voters: &[usize]) -> String {
    let (holders, voters) = (names(on), names(voters));
    match on.len() >= MAJORITY {
        true => tr!(
            "The entry is on a majority ({holders}), but {rival}'s log ends in term {last}, which is later. {rival} can get votes from {voters}, and then overwrite the entry, as in Figure 8 of the paper.",
            holders,
            rival,
            last,
            voters
        ),
        false => tr!(
            "The entry is only on {holders}. {rival} can get votes from {voters}, and then overwrite the entry.",
            holders,
            rival,
            voters
        ),
    }
}

fn explain_safety(logs: &[Log], (index, term): Entry) -> String {
    let on = holders(logs, index, term);
    let others: Vec<usize> = (0..SERVERS).filter(|server| !on.contains(server)).collect();
    let others = names(&others);
    match anchor(logs, (index, term)).filter(|anchor| anchor.0 > index) {
        Some((later, of_term)) => tr!(
            "A majority ({holders}) has this entry and also the term {of_term} entry at index {later}. Their logs are more up to date than any log without this entry ({others}), so they reject such a candidate.",
            holders = names(&holders(logs, later, of_term)),
            of_term,
            later,
            others
        ),
        None => tr!(
            "A majority ({holders}) has the entry. Their logs are more up to date than any log without it ({others}), so they reject such a candidate.",
            holders = names(&on),
            others
        ),
    }
}
