//! Who wins the election? Each set of running servers holds a real Fast Leader Election.

use super::ensemble::{Disk, QUORUM, SERVERS, for_each, name, names, others, run_epochs, setup};
use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Figure, Problem, Reason, Subquestion};
use quorarium_engine::translation::{in_english, msg, tr};

const PARTS: usize = 3;

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    let (epochs, is_last_idle) = (random.within(2..=3), random.chance(55));
    let (disks, _) = random.until(|it| run_epochs(it, epochs, is_last_idle).transpose())??;
    let mut sets = cases(random, &disks);
    random.shuffle(&mut sets);
    let row = |(server, disk): (usize, &Disk)| {
        disk.row(server, format!("currentEpoch = {}", disk.current_epoch), 1)
    };
    Ok(Problem {
        question: tr!("Which server wins ZooKeeper's leader election?").into(),
        assumptions: tr!("All five servers have crashed with these histories on disk. Each cell shows a zxid as epoch.counter, and S1 to S5 have the server IDs 1 to 5. In each case, the listed servers restart together, and all of their votes arrive in time.").into(),
        figure: Figure::Logs { rows: disks.iter().enumerate().map(row).collect(), indexed: false },
        message: None,
        prompt: tr!("Who is elected?").into(),
        parts: sets.iter().map(|set| part(&disks, set)).collect::<Result<_, _>>()?,
        takeaway: tr!("Fast Leader Election compares currentEpoch first, then the last zxid, and then the server ID. The highest of the running servers wins, provided that a majority of all five servers is running.").into(),
    })
}

/// Picks sets of running servers whose elections differ from each other, preferably with a tempting wrong answer.
fn cases(random: &mut Random, disks: &[Disk]) -> Vec<Vec<usize>> {
    let members = |set: usize| (0..SERVERS).filter(|it| set >> it & 1 == 1).collect();
    let mut sets: Vec<Vec<usize>> = (0..1 << SERVERS).map(members).collect();
    random.shuffle(&mut sets);
    let minority = sets.iter().find(|set| set.len() == QUORUM - 1).filter(|_| random.chance(45));
    let mut cases: Vec<Vec<usize>> = minority.cloned().into_iter().collect();
    sets.retain(|set| set.len() >= QUORUM);
    let mut seen: Vec<Vec<usize>> = Vec::new();
    while cases.len() < PARTS {
        let interest = |set: &&Vec<usize>| {
            let (_, best) = front_runners(disks, set);
            let is_new = seen.iter().all(|other| other.last() != best.last());
            let has_higher_zxid = set.iter().any(|it| disks[*it].last() > disks[best[0]].last());
            (!cases.contains(*set), is_new, has_higher_zxid, set.last() != best.last())
        };
        let set = sets.iter().max_by_key(interest).cloned().unwrap_or_default();
        seen.push(front_runners(disks, &set).1);
        cases.push(set);
    }
    cases
}

/// The servers with the highest epoch, and those of them with the highest zxid.
fn front_runners(disks: &[Disk], running: &[usize]) -> (Vec<usize>, Vec<usize>) {
    let mut by_epoch = running.to_vec();
    let epoch = running.iter().map(|it| disks[*it].current_epoch).max();
    by_epoch.retain(|it| Some(disks[*it].current_epoch) == epoch);
    let mut by_zxid = by_epoch.clone();
    let zxid = by_epoch.iter().map(|it| disks[*it].last()).max();
    by_zxid.retain(|it| Some(disks[*it].last()) == zxid);
    (by_epoch, by_zxid)
}

fn part(disks: &[Disk], running: &[usize]) -> Result<Subquestion, String> {
    let mut play = Play::start(&setup("Who wins the election?", "", disks))?;
    for_each(&mut play, "crash", &others(running))?;
    let servers = names(running);
    play.note(&format!(
        "{servers} are running. Each votes for itself, with its currentEpoch and its last zxid."
    ));
    play.run("run 20ms")?;
    let vote = play.value(&name(running[0]), "vote");
    play.note(&format!(
        "A server adopts any vote that ranks higher than its own, so the running servers now all vote for {vote}."
    ));
    play.about("votes");

    // The run ends before synchronization, which would change the epochs and the histories that decided the election.
    let has_quorum = running.len() >= QUORUM;
    play.run(&if has_quorum {
        format!("run until {vote}.role = leading")
    } else {
        "run 220ms".into()
    })?;
    play.about(if has_quorum { "up" } else { "votes" });
    let leads = |server: &usize| play.value(&name(*server), "role").to_string() == "leading";
    let winner = running.iter().copied().find(leads);
    let explain = || match winner {
        Some(winner) => explain(disks, running, winner),
        None => tr!(
            "{servers} agree on {vote}, but that is only 2 votes. A quorum is 3 of the 5 configured servers, however many of them are running.",
            servers,
            vote
        ),
    };
    let outcome = winner.map_or("No server".to_string(), name);
    play.note(&format!("{outcome} is elected. {}", in_english(explain)));
    let (by_epoch, by_zxid) = front_runners(disks, running);
    let verdict = match winner.map(name) {
        None => tr!("No leader: there is no quorum").into(),
        Some(winner) if by_epoch.len() == 1 => tr!("{winner}, by its epoch", winner),
        Some(winner) if by_zxid.len() == 1 => tr!("{winner}, by its zxid", winner),
        Some(winner) => tr!("{winner}, by its server ID", winner),
    };
    Ok(Subquestion {
        label: tr!("{servers} restart", servers),
        row: None,
        choices: (0..SERVERS).map(name).chain([tr!("No leader").to_string()]).collect(),
        answer: winner.unwrap_or(SERVERS),
        verdict,
        explanation: explain(),
        reason: match winner {
            Some(_) => Reason::rule(msg!("Order of votes"), play.rule("zab.better-vote")?),
            None => Reason::rule(msg!("Majority quorum"), play.rule("zab.majority")?),
        },
        show: play.into_text(),
    })
}

fn explain(disks: &[Disk], running: &[usize], winner: usize) -> String {
    let (by_epoch, by_zxid) = front_runners(disks, running);
    let (me, epoch, zxid) = (name(winner), disks[winner].current_epoch, disks[winner].last());
    let (tied, still_tied) = (names(&by_epoch), names(&by_zxid));
    let reason = if by_epoch.len() == 1 {
        tr!("Of the running servers, {me} has the highest currentEpoch, {epoch}.", me, epoch)
    } else if by_zxid.len() == 1 {
        tr!(
            "{tied} tie with currentEpoch = {epoch}. Of these, {me} has the highest last zxid, {zxid}.",
            tied,
            epoch,
            me,
            zxid
        )
    } else {
        tr!(
            "{still_tied} rank highest, with currentEpoch = {epoch} and last zxid {zxid}. The highest server ID breaks the tie.",
            still_tied,
            epoch,
            zxid
        )
    };
    let higher = running.iter().find(|it| disks[**it].last() > zxid);
    let longer = running.iter().find(|it| disks[**it].history.len() > disks[winner].history.len());
    match (higher, longer) {
        (Some(rival), _) => tr!(
            "{reason} {rival} has a higher zxid, {last}, but its currentEpoch is only {lower}, and epochs are compared first.",
            reason,
            rival = name(*rival),
            last = disks[*rival].last(),
            lower = disks[*rival].current_epoch
        ),
        (None, Some(rival)) => tr!(
            "{reason} {rival} has a longer history, but length does not count.",
            reason,
            rival = name(*rival)
        ),
        (None, None) => reason,
    }
}
