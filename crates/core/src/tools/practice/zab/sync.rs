//! DIFF, TRUNC or SNAP? Each follower connects to a real leader, and the message that it gets is the answer.

use super::ensemble::{
    Disk, QUORUM, SERVERS, draw, elect, for_each, name, names, others, run_epochs, setup,
};
use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Figure, Problem, Reason, Subquestion};
use quorarium_engine::translation::{in_english, msg, tr};
use quorarium_engine::wording::and_list;

/// The three methods, each with the rule that selects it.
const METHODS: [(&str, &str); 3] =
    [("DIFF", "zab.send-diff"), ("TRUNC", "zab.send-trunc"), ("SNAP", "zab.send-snap")];

/// The leader is always the server with the highest ID, so that it wins any tie.
const LEADER: usize = SERVERS - 1;

struct Ensemble {
    disks: Vec<Disk>,
    /// The servers that elect the leader. The others connect afterward.
    voters: Vec<usize>,
    /// The number of transactions in the leader's committedLog.
    window: usize,
}

impl Ensemble {
    /// Runs the election, and returns the winner.
    fn start(&self, title: &str) -> Result<(Play, usize), String> {
        let options = format!(
            "set committed-log {}\nset disk-log off\ntimers manual\nnetwork manual\n",
            self.window
        );
        let mut play = Play::start(&setup(title, &options, &self.disks))?;
        for_each(&mut play, "crash", &others(&self.voters))?;
        let leader = elect(&mut play, &self.voters)?;
        Ok((play, leader))
    }
}

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    let (epochs, needs_tail) = (random.pick(&[1, 2, 2, 2, 3, 3]), random.chance(75));
    let ensemble = random.until(|it| draft(it, epochs, needs_tail).transpose())??;
    let Ensemble { disks, voters, window } = &ensemble;
    let parts = (0..LEADER).map(|follower| part(&ensemble, follower));
    let mut rows = vec![disks[LEADER].row(LEADER, tr!("leader").into(), *window)];
    rows.extend((0..LEADER).map(|follower| disks[follower].row(follower, String::new(), 1)));
    let history = &disks[LEADER].history;
    Ok(Problem {
        question: tr!("How does the new leader synchronize each follower?").into(),
        assumptions: tr!(
            "{voters} have just elected {leader}, and the other two servers connect afterward. Each cell shows a zxid as epoch.counter. The leader's in-memory committedLog holds only {cached}, and it does not read older transactions from disk. As in ZooKeeper 3.9, it never follows a TRUNC with transactions from a later epoch.",
            voters = names(voters),
            leader = name(LEADER),
            cached = and_list(&history[history.len() - window..])
        ),
        figure: Figure::Logs { rows, indexed: false },
        message: None,
        prompt: tr!("What does the leader send?").into(),
        parts: parts.collect::<Result<_, _>>()?,
        takeaway: tr!("The leader looks only at the follower's last zxid. If that zxid is in the committedLog, it sends DIFF. If it is beyond the leader's last zxid, it sends TRUNC. Otherwise, it falls back to SNAP.").into(),
    })
}

/// Drafts an ensemble. With `needs_tail`, some follower is ahead of the leader.
fn draft(random: &mut Random, epochs: usize, needs_tail: bool) -> Result<Option<Ensemble>, String> {
    let Some((disks, old_leader)) = run_epochs(random, epochs, false)? else { return Ok(None) };
    let mut voters = draw(random, QUORUM, old_leader);
    if needs_tail {
        voters = others(&[]);
        voters.sort_by_key(|it| disks[*it].last());
        voters = others(&voters[QUORUM..]);
    }
    let ensemble = Ensemble { disks, voters, window: 1 };
    let (_, leader) = ensemble.start("Draft")?;
    let (disks, length) = (&ensemble.disks, ensemble.disks[leader].history.len());
    let is_ahead = |server: &usize| disks[*server].last() > disks[leader].last();
    // The figure does not show currentEpoch, so the election must be plausible from the zxids alone.
    let is_plausible = !ensemble.voters.iter().any(is_ahead);
    if length < 3 || !is_plausible || (needs_tail && !others(&[]).iter().any(is_ahead)) {
        return Ok(None);
    }
    let window = random.pick(&[2, 2, 3, 3, 4]).min(length - 1);
    let cached = &disks[leader].history[length - window..];
    let is_out_of_reach = |it: &usize| !is_ahead(it) && !cached.contains(&disks[*it].last());
    // Without this, DIFF would be a good guess.
    let fits = others(&[]).iter().any(is_out_of_reach) || random.chance(40);
    // Earlier leaders tend to have high IDs, so the servers are renamed to keep TRUNC out of the last row.
    let mut order = others(&[leader]);
    random.shuffle(&mut order);
    order.push(leader);
    Ok(fits.then(|| Ensemble {
        disks: order.iter().map(|it| disks[*it].clone()).collect(),
        voters: (0..SERVERS).filter(|it| ensemble.voters.contains(&order[*it])).collect(),
        window,
    }))
}

fn part(ensemble: &Ensemble, follower: usize) -> Result<Subquestion, String> {
    let me = name(follower);
    let (mut play, leader) = ensemble.start(&format!("How is {me} synchronized?"))?;
    let (theirs, own) = (&ensemble.disks[follower], &ensemble.disks[leader]);
    let leader = name(leader);
    play.note(&format!("{leader} wins the election. Its last zxid is {}.", own.last()));
    if !ensemble.voters.contains(&follower) {
        play.run("settle")?;
        play.run(&format!("restart {me}"))?;
        play.note(&format!("{me} missed the election. It restarts and looks for the leader."));
        play.run(&format!("deliver {me}->* Notification all"))?;
        play.run(&format!("deliver *->{me} Notification all"))?;
    }
    play.run(&format!("deliver *->{leader} FOLLOWERINFO all"))?;
    play.run(&format!("deliver {leader}->* LEADERINFO all"))?;
    play.note(&format!("{me} reports its last zxid, {}, in ACKEPOCH.", theirs.last()));
    play.about(&format!("message {me}->{leader} ACKEPOCH"));
    play.run(&format!("deliver *->{leader} ACKEPOCH all"))?;
    let world = play.session().world();
    let mut sent = world.in_flight().iter().filter(|it| world.endpoint_name(it.to) == me);
    let answer = sent.find_map(|it| METHODS.iter().position(|(kind, _)| *kind == it.body.kind()));
    let answer = answer.ok_or("the leader did not synchronize the follower")?;
    let (method, rule) = METHODS[answer];
    let explain = || explain(method, &me, theirs, own, ensemble.window);

    // The two voters are synchronized together, and the other's method may be a wrong answer here.
    if ensemble.voters.contains(&follower) {
        for other in ensemble.voters.iter().filter(|it| ![follower, LEADER].contains(it)) {
            play.run(&format!("deliver {leader}->{} all", name(*other)))?;
        }
    }
    play.note(&format!("{leader} sends {method} to {me}. {}", in_english(explain).1));
    play.about(&format!("message {leader}->{me} {method}"));

    let (verdict, explanation) = explain();
    Ok(Subquestion {
        row: Some(follower + 1),
        choices: METHODS.map(|(kind, _)| kind.to_string()).into(),
        answer,
        verdict,
        explanation,
        reason: Reason::rule(msg!("Follower synchronization"), play.rule(rule)?),
        show: play.into_text(),
        label: me,
    })
}

/// The verdict and the explanation for a follower.
fn explain(method: &str, me: &str, theirs: &Disk, own: &Disk, window: usize) -> (String, String) {
    let (last, newest) = (theirs.last(), own.last());
    let oldest = own.history[own.history.len() - window];
    let extra = and_list(theirs.history.iter().filter(|it| !own.history.contains(it)));
    match method {
        "DIFF" if last == newest => (
            tr!("An empty DIFF").into(),
            tr!(
                "{me}'s last zxid, {last}, is also the leader's, so there is nothing to send.",
                me,
                last
            ),
        ),
        "DIFF" => {
            let missing = and_list(own.history.iter().filter(|it| **it > last));
            (
                tr!("DIFF with {missing}", missing),
                tr!(
                    "{me}'s last zxid, {last}, is in the committedLog, so the leader sends only the transactions after it.",
                    me,
                    last
                ),
            )
        }
        "TRUNC" => (
            tr!("TRUNC to {newest}", newest),
            tr!(
                "{me}'s last zxid, {last}, is beyond the leader's, {newest}. {me} must discard {extra}, which no quorum ever logged.",
                me,
                last,
                newest,
                extra
            ),
        ),
        _ if last < oldest => (
            tr!("SNAP: too far behind").into(),
            tr!(
                "{me}'s last zxid, {last}, is older than the oldest one in the committedLog, {oldest}. The leader cannot find where their histories match, so it sends a snapshot.",
                me,
                last,
                oldest
            ),
        ),
        _ => (
            tr!("SNAP: the histories have diverged").into(),
            tr!(
                "{me}'s last zxid, {last}, is within the committedLog's range, but the leader does not have it. {me} would have to discard {extra} and then receive transactions from a later epoch, so the leader sends a snapshot instead.",
                me,
                last,
                extra
            ),
        ),
    }
}
