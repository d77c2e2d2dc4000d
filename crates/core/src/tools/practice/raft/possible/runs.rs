//! The runs behind "Are these logs possible?", each with the rule that it shows. L is the leader in the question, F is the
//! follower, and V is the third server.

use super::{Flaw, Leader, flaw, setup};
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::Reason;
use crate::tools::practice::raft::logs::{drop_all, number, opening, shared, written};
use quorarium_engine::translation::msg;

/// Produces both logs, term by term, starting from the last term that they share.
pub(super) fn produce(
    title: &str,
    leader: &Leader,
    log: &[u64],
) -> Result<(Reason, String), String> {
    let logs = [("L", &leader.log[..]), ("F", log)];
    let first = log[shared(log, &leader.log) - 1];
    let mut text = opening(title, "L F V");
    for (server, log) in logs {
        let so_far = &log[..log.partition_point(|term| *term <= first)];
        text += &format!("given {server} currentTerm={first} log={}\n", written(so_far));
    }
    let mut play = Play::start(&format!("{text}given V currentTerm={first} log=[]"))?;
    play.note(&format!("These are the logs at the end of term {first}. V has received no entries, so it can vote for any candidate."));
    let mut commands = 1..;
    for term in first + 1..leader.term {
        let Some((server, log)) = logs.iter().find(|(_, log)| log.contains(&term)) else {
            continue;
        };
        elect(&mut play, server, term)?;
        for command in commands.by_ref().take(log.iter().filter(|it| **it == term).count()) {
            play.run(&format!("request x={command} to {server}"))?;
        }
        drop_all(&mut play)?;
        play.run(&format!("crash {server}"))?;
        play.run(&format!("restart {server}"))?;
        play.note(&format!("{server} wins term {term} with V's vote and appends to its log. It crashes before it replicates anything, and then restarts."));
    }
    elect(&mut play, "L", leader.term)?;
    play.note(&format!(
        "L wins term {} with V's vote. L and F now have the logs in the question.",
        leader.term
    ));
    Ok((play.property("Log Matching")?, play.into_text()))
}

/// Lets a server time out until it reaches a term, and then win that term with V's vote.
fn elect(play: &mut Play, server: &str, term: u64) -> Result<(), String> {
    for _ in number(&play.value(server, "currentTerm"))..term {
        drop_all(play)?;
        play.run(&format!("timeout {server}"))?;
    }
    play.run(&format!("deliver {server}->V"))?;
    play.run(&format!("deliver V->{server}"))
}

/// Starts from the longest possible prefix of an impossible log, and shows what happens instead of the next entry.
pub(super) fn prevent(
    title: &str,
    leader: &Leader,
    log: &[u64],
    (kind, index): (Flaw, usize),
) -> Result<(Reason, String), String> {
    let possible = (1..log.len()).take_while(|last| flaw(leader, &log[..*last]).is_none());
    let prefix = &log[..possible.count()];
    match kind {
        Flaw::Decrease => stale_leader(title, prefix, log[index - 1]),
        Flaw::LeadersTerm => second_leader(title, leader, prefix),
        Flaw::Hole => {
            let play = repair(
                title,
                leader,
                prefix,
                &format!(
                    "L backs up and sends the missing entries in order, so F gets index {index} before any later entry."
                ),
            )?;
            let rule = play.rule("raft.consistency-check")?;
            Ok((Reason::rule(msg!("Consistency check"), rule), play.into_text()))
        }
        Flaw::Mismatch | Flaw::Restart => {
            let term = log[index - 1];
            let play = repair(
                title,
                leader,
                prefix,
                &format!(
                    "L backs up until the logs match. F gets entries from term {term} only together with the entries that precede them in L's log."
                ),
            )?;
            Ok((play.property("Log Matching")?, play.into_text()))
        }
    }
}

fn starting_note(prefix: &[u64]) -> String {
    format!(
        "No run produces the whole log, so F starts with the part that is possible: {}.",
        written(prefix)
    )
}

fn repair(title: &str, leader: &Leader, prefix: &[u64], outcome: &str) -> Result<Play, String> {
    let mut play = Play::start(&setup(title, leader, prefix))?;
    play.note(&starting_note(prefix));
    play.run("request x=1 to L")?;
    play.run("deliver L->F")?;
    play.note("F rejects L's new entry, because it does not have the entry that comes before it in L's log.");
    play.about("message F->L");
    play.run("settle")?;
    play.note(outcome);
    Ok(play)
}

/// L plays the leader of the earlier term, which would have had to create the entry.
fn stale_leader(title: &str, prefix: &[u64], term: u64) -> Result<(Reason, String), String> {
    let log = prefix[..prefix.partition_point(|it| *it <= term)].to_vec();
    let mut play = Play::start(&setup(title, &Leader { log, term }, prefix))?;
    play.note(&format!("{} Suppose that L still leads term {term}.", starting_note(prefix)));
    play.run("request x=1 to L")?;
    play.run("deliver L->F")?;
    let current = play.value("F", "currentTerm");
    play.note(&format!("F is in term {current}, so it rejects the entry from term {term}."));
    play.about("message F->L");
    Ok((Reason::rule(msg!("Stale terms"), play.rule("raft.refuse-old-term")?), play.into_text()))
}

fn second_leader(title: &str, leader: &Leader, prefix: &[u64]) -> Result<(Reason, String), String> {
    let term = leader.term;
    let mut play =
        Play::start(&format!("{}given F currentTerm={}", setup(title, leader, prefix), term - 1))?;
    play.note(&starting_note(prefix));
    play.run("timeout F")?;
    play.note(&format!(
        "To create an entry from term {term} itself, F would have to win that term too."
    ));
    play.run("settle")?;
    play.note(&format!("L and V have already voted for L in term {term}, so F cannot win it."));
    play.about("votes for F");
    Ok((play.property("Election Safety")?, play.into_text()))
}
