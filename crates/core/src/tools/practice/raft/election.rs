//! Which servers could be elected? Each server in turn runs for election, and the others vote.

use super::history::History;
use super::logs::{Log, end, name, names, row, setup};
use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Figure, Problem, Reason, Subquestion, yes_if, yes_or_no};
use quorarium_engine::translation::{msg, tr};
use quorarium_engine::wording::and_list;

const SERVERS: usize = 5;

struct Cluster {
    logs: Vec<Log>,
    term: u64,
    crashed: Vec<usize>,
}

impl Cluster {
    fn running(&self) -> impl Iterator<Item = usize> {
        (0..SERVERS).filter(|server| !self.crashed.contains(server))
    }
}

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    let cluster = draft(random)?;
    let parts = cluster.running().map(|server| part(&cluster, server)).collect::<Result<_, _>>()?;
    let rows = cluster.logs.iter().enumerate().map(|(server, log)| {
        let is_down = cluster.crashed.contains(&server);
        let note = if is_down { tr!("crashed") } else { "" };
        row(name(server), log, note, |index| index == log.len() && !is_down)
    });
    let (term, crashed) = (cluster.term, names(&cluster.crashed));
    let state = match cluster.crashed.len() {
        0 => tr!("All five servers are in term {term}.", term),
        1 => tr!("All five servers are in term {term}, and {crashed} is down.", term, crashed),
        _ => tr!("All five servers are in term {term}, and {crashed} are down.", term, crashed),
    };
    Ok(Problem {
        question: tr!("Given these five logs, which servers could be elected leader?").into(),
        assumptions: tr!(
            "{state} Consider only the next election, with the logs as they are now. Each cell shows the term of a log entry.",
            state
        ),
        figure: Figure::Logs { rows: rows.collect(), indexed: true },
        message: None,
        prompt: tr!("Could it be elected?").into(),
        parts,
        takeaway: tr!("A voter compares the terms of the last entries first. Log length matters only when those terms are equal. A candidate needs 3 of 5 votes, including its own, even when some servers are down.").into(),
    })
}

/// With five servers up, at least three can always win. Crashes and identical logs keep that number from being guessed.
fn draft(random: &mut Random) -> Result<Cluster, String> {
    let (crashes, has_twins) = (random.pick(&[0, 0, 0, 1, 1, 1, 2, 2]), random.chance(30));
    random.until(|random| {
        let leaders = random.within(2..=4);
        let history = History::new(random, SERVERS, leaders);
        let mut crashed: Vec<usize> = (0..SERVERS).collect();
        random.shuffle(&mut crashed);
        crashed.truncate(crashes);
        crashed.sort_unstable();
        let fits = (4..=7).contains(&history.longest());
        let cluster = Cluster { logs: history.logs, term: history.term, crashed };
        let mut ends: Vec<_> = cluster.running().map(|it| end(&cluster.logs[it])).collect();
        ends.sort_unstable();
        ends.dedup();
        let has_longer_older_log = ends.array_windows().any(|[one, next]| one.1 > next.1);
        let is_varied = ends.len() + usize::from(has_twins) == SERVERS - crashes;
        (fits && is_varied && has_longer_older_log).then_some(cluster)
    })
}

fn part(cluster: &Cluster, server: usize) -> Result<Subquestion, String> {
    let me = name(server);
    let mut play =
        Play::start(&setup(&format!("Could {me} be elected?"), &cluster.logs, cluster.term))?;
    for crashed in &cluster.crashed {
        play.run(&format!("crash {}", name(*crashed)))?;
    }
    play.run(&format!("timeout {me}"))?;
    let (last_term, last_index) = end(&cluster.logs[server]);
    play.note(&format!(
        "{me} requests votes for term {}, with lastLogTerm = {last_term} and lastLogIndex = {last_index}.",
        cluster.term + 1
    ));
    let (mut granted, mut rejected) = (Vec::new(), Vec::new());
    for voter in cluster.running().filter(|voter| *voter != server) {
        play.run(&format!("deliver {me}->{} RequestVote", name(voter)))?;
        let grants = play.cited("raft.grant-vote")?;
        (if grants { &mut granted } else { &mut rejected }).push(voter);
        play.note(&vote(&cluster.logs, server, voter, grants));
        play.about(&format!("message {}->{me}", name(voter)));
    }
    play.run(&format!("deliver *->{me} RequestVoteReply all"))?;
    let wins = play.value(&me, "role").to_string() == "leader";
    let votes = granted.len() + 1;
    play.note(&match wins {
        true => {
            format!("{votes} of 5 servers vote for {me}, including {me} itself. It becomes the leader as soon as it has counted 3 votes.")
        }
        false => format!(
            "{me} has only {votes} of 5 votes, including its own. It needs 3, so it is not elected."
        ),
    });
    play.about(&format!("votes for {me}"));

    let rule = play.rule(if wins { "raft.grant-vote" } else { "raft.refuse-log" })?;
    Ok(Subquestion {
        row: Some(server),
        choices: yes_or_no(),
        answer: yes_if(wins),
        verdict: match (wins, votes) {
            (true, _) => tr!("Yes: up to {votes} of 5 votes", votes),
            (false, 1) => tr!("No: only its own vote").into(),
            (false, _) => tr!("No: at most {votes} of 5 votes", votes),
        },
        explanation: explain(&cluster.logs, server, if wins { &granted } else { &rejected }, wins),
        reason: Reason::rule(msg!("Election restriction"), rule),
        show: play.into_text(),
        label: me,
    })
}

/// Says why one voter granted or rejected a request.
fn vote(logs: &[Log], candidate: usize, voter: usize, grants: bool) -> String {
    let (me, (term, index)) = (name(candidate), end(&logs[candidate]));
    let (voter, (own_term, own_index)) = (name(voter), end(&logs[voter]));
    let decision = if grants { "votes for" } else { "rejects" };
    let reason = match (own_term == term, own_index == index) {
        (false, _) => format!("Its own last log term is {own_term}, and {me}'s is {term}."),
        (true, false) => format!(
            "Both logs end in term {term}. {voter}'s last index is {own_index}, and {me}'s is {index}."
        ),
        (true, true) => "The two logs are equally up to date, which is enough.".to_string(),
    };
    format!("{voter} {decision} {me}. {reason}")
}

/// Explains the votes for a winner, or the rejections of a loser.
fn explain(logs: &[Log], candidate: usize, voters: &[usize], wins: bool) -> String {
    let (me, (term, index)) = (name(candidate), end(&logs[candidate]));
    let group = |is_in: &dyn Fn((u64, usize)) -> bool| -> Vec<String> {
        voters.iter().filter(|voter| is_in(end(&logs[**voter]))).map(|it| name(*it)).collect()
    };
    let groups = [
        (group(&|end| end.0 < term), tr!("whose last log term is lower")),
        (group(&|end| end.0 > term), tr!("whose last log term is higher")),
        (
            group(&|end| end.0 == term && end.1 < index),
            tr!("whose last entry has the same term and a lower index"),
        ),
        (
            group(&|end| end.0 == term && end.1 > index),
            tr!("whose last entry has the same term and a higher index"),
        ),
        (group(&|end| end == (term, index)), tr!("whose last entry is the same")),
    ];
    let groups = groups.iter().filter(|(names, _)| !names.is_empty());
    let groups = groups.map(|(names, why)| format!("{}, {why}", and_list(names)));
    let join = |first: String, second: String| match wins {
        true => tr!("{first}, and from {second}", first, second),
        false => tr!("{first}, and by {second}", first, second),
    };
    let voters = groups.reduce(join).unwrap_or_default();
    let is_longest = logs.iter().filter(|log| log.len() >= index).count() == 1;
    match (wins, is_longest) {
        (true, _) => tr!(
            "{me}'s log ends in term {term}, at index {index}. It gets votes from {voters}.",
            me,
            term,
            index,
            voters
        ),
        (false, true) => tr!(
            "{me} has the longest log, but its last log term is {term}. It is rejected by {voters}.",
            me,
            term,
            voters
        ),
        (false, false) => tr!(
            "{me}'s log ends in term {term}, at index {index}. It is rejected by {voters}.",
            me,
            term,
            index,
            voters
        ),
    }
}
