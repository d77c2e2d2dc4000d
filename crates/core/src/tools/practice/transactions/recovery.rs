//! What may a node do after a crash, and who is blocked? Each part has a run of its own, so that its answer can be picked
//! first, and gives away nothing about the other parts.

use super::run::{COORDINATOR, PARTICIPANTS, disks, interrupted, is, those_with};
use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Figure, Problem, Reason, Subquestion};
use quorarium_engine::translation::{in_english, msg, tr};
use quorarium_engine::wording::and_list;

/// A participant that has not voted gives up on its own, but only after a prepared one has asked for the decision.
const IDLE_TIMEOUT: &str = "set idle-timeout 600ms\n";

/// The records of a run, and the part that is about them.
type Case = (Vec<Vec<String>>, Subquestion);

/// Draws a run, and returns its case if the part has the wanted answer.
type Draft = fn(&mut Random, usize) -> Result<Option<Case>, String>;

/// Each kind of part, with the number of its choices.
const KINDS: [(Draft, usize); 4] =
    [(coordinator, 4), (participant, 3), (blocking, 4), (cooperative, 3)];

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    let (mut rows, mut parts) = (Vec::new(), Vec::new());
    for (number, (draft, choices)) in (1..).zip(KINDS) {
        let wanted = random.below(choices);
        let (disks, part) = random.until(|it| draft(it, wanted).transpose())??;
        let cell = |records: &Vec<String>| match records.is_empty() {
            true => tr!("none").to_string(),
            false => records.join(", "),
        };
        let run = tr!("Run {number}", number);
        parts.push(Subquestion { label: format!("{run}: {}", part.label), ..part });
        rows.push([run].into_iter().chain(disks.iter().map(cell)).collect());
    }
    let columns = ["", COORDINATOR].into_iter().chain(PARTICIPANTS).map(String::from).collect();
    Ok(Problem {
        question: tr!("Given these records, what may each node do after a crash?").into(),
        assumptions: tr!("Each row shows the records on disk in a separate run of two-phase commit. The coordinator C1 logs start before it sends Prepare, and end once every participant has the decision. A participant logs prepare before it votes yes. All messages in flight are lost, but later ones arrive. A node can read only its own disk.").into(),
        figure: Figure::Table { columns, rows },
        message: None,
        prompt: String::new(),
        parts,
        takeaway: tr!("The coordinator may abort until it has logged a decision, and a participant may abort until it has voted yes. A prepared participant must learn the decision from another node, and is blocked while no node that it can reach knows the decision or is still free to abort.").into(),
    })
}

/// A question before it has been explained.
struct Question {
    label: String,
    choices: Vec<String>,
    answer: usize,
    /// The name of the rule that decides the answer, and its id within the protocol.
    rule: (&'static str, &'static str),
}

impl Question {
    fn explained(self, play: &Play, explain: impl Fn() -> String) -> Result<Subquestion, String> {
        let rule = play.rule(&format!("two-phase-commit.{}", self.rule.1))?;
        Ok(Subquestion {
            label: self.label,
            row: None,
            verdict: self.choices[self.answer].clone(),
            choices: self.choices,
            answer: self.answer,
            explanation: explain(),
            reason: Reason::rule(self.rule.0, rule),
            show: play.ending_with(&in_english(&explain)),
        })
    }
}

fn texts(choices: &[&str]) -> Vec<String> {
    choices.iter().map(ToString::to_string).collect()
}

fn restart(play: &mut Play, node: &str) -> Result<(), String> {
    play.run(&format!("crash {node}"))?;
    play.note(&format!("{node} crashes, and keeps only the records on its disk."));
    play.run(&format!("restart {node}"))
}

/// The coordinator restarts.
fn coordinator(random: &mut Random, wanted: usize) -> Result<Option<Case>, String> {
    let mut play = interrupted(random, "")?;
    let disks = disks(&play);
    restart(&mut play, COORDINATOR)?;
    let decision = play.value(COORDINATOR, "decision").to_string();
    let (answer, rule) = match () {
        () if play.cited("two-phase-commit.recover-undecided")? => (0, "recover-undecided"),
        () if play.cited("two-phase-commit.recover-decided")? => {
            (if decision == "commit" { 1 } else { 2 }, "recover-decided")
        }
        () => (3, if disks[0].is_empty() { "request-votes" } else { "end" }),
    };
    if answer != wanted {
        return Ok(None);
    }
    let are_all_prepared = those_with(&play, "status", "prepared").len() == PARTICIPANTS.len();
    let explain = || {
        match answer {
        0 if are_all_prepared => tr!("C1 has a start record but no decision. Every participant voted yes, but C1 kept the votes only in memory. It logs a decision before sending it, so no participant can have committed, and it is safe to abort.").into(),
        0 => tr!("C1 has a start record but no decision. It logs a decision before sending it, so no participant can have committed, and it is safe to abort.").into(),
        1 | 2 => tr!("C1's {decision} record is final. There is no end record, so C1 cannot tell which participants have the decision, and sends it to all of them again.", decision),
        _ if disks[0].is_empty() => tr!("C1 has no start record, so it never sent Prepare. No participant can be waiting for its decision.").into(),
        _ => tr!("C1's end record shows that every participant knows of the {decision}, so no participant is waiting for it.", decision),
    }
    };
    let question = Question {
        label: tr!("C1 crashes and restarts. What must it do?").into(),
        choices: texts(&[
            tr!("Decide to abort"),
            tr!("Resend Commit"),
            tr!("Resend Abort"),
            tr!("Do nothing"),
        ]),
        answer,
        rule: (msg!("Coordinator recovery"), rule),
    };
    let part = question.explained(&play, explain)?;
    Ok(Some((disks, part)))
}

/// A participant restarts.
fn participant(random: &mut Random, wanted: usize) -> Result<Option<Case>, String> {
    let mut play = interrupted(random, "")?;
    let (disks, place) = (disks(&play), random.below(PARTICIPANTS.len()));
    let (me, records) = (PARTICIPANTS[place], &disks[place + 1]);
    restart(&mut play, me)?;
    if !is(&play, me, "status", ["committed", "aborted", "prepared"][wanted]) {
        return Ok(None);
    }
    let decision = play.value(COORDINATOR, "decision").to_string();
    let explain = || match (wanted, records.len()) {
        (0, _) => tr!(
            "{me} has a commit record, so it learned the decision before the crash. A decision is final, and {me} does not need to ask for it again.",
            me
        ),
        (1, 0) => tr!(
            "{me} has no prepare record, so it never voted yes. C1 cannot commit without that vote, so {me} may abort on its own.",
            me
        ),
        (1, 1) => tr!(
            "{me} has an abort record, and no prepare record. It aborted without voting yes, so the transaction cannot commit.",
            me
        ),
        (1, _) => tr!(
            "{me} voted yes, but its abort record shows that it learned the decision before the crash. A decision is final.",
            me
        ),
        _ if decision == "none" => tr!(
            "{me} has a prepare record but no decision, so it may have voted yes. It cannot tell what C1 decides, so it keeps its lock and asks.",
            me
        ),
        _ => tr!(
            "C1 has decided to {decision}, but {me} cannot read C1's disk. Its own prepare record fits either outcome, so it keeps its lock and asks.",
            decision,
            me
        ),
    };
    let rule = match records.len() {
        _ if wanted == 2 => "recover-prepared",
        0 | 1 => "abort-alone",
        _ => "follow-decision",
    };
    let question = Question {
        label: tr!(
            "{me} crashes and restarts. What may it do before it hears from another node?",
            me
        ),
        choices: texts(&[tr!("Commit its part"), tr!("Abort its part"), tr!("Only ask and wait")]),
        answer: wanted,
        rule: (msg!("Participant recovery"), rule),
    };
    let part = question.explained(&play, explain)?;
    Ok(Some((disks, part)))
}

/// Lets the participants time out twice, which is how long it takes until one counts as blocked.
fn wait(play: &mut Play, down: &[&str]) -> Result<(), String> {
    down.iter().try_for_each(|node| play.run(&format!("crash {node}")))?;
    play.note("C1 stays down. A prepared participant times out, and asks for the decision.");
    ["timers auto", "network auto", "run 900ms"].into_iter().try_for_each(|line| play.run(line))
}

/// The coordinator stays down, and the participants can ask no other node.
fn blocking(random: &mut Random, wanted: usize) -> Result<Option<Case>, String> {
    let mut play = interrupted(random, IDLE_TIMEOUT)?;
    let disks = disks(&play);
    let working = those_with(&play, "status", "working");
    let decided = those_with(&play, "locked", "false");
    wait(&mut play, &[COORDINATOR])?;
    let blocked = those_with(&play, "blocked", "true");
    if blocked.len() != wanted {
        return Ok(None);
    }
    let explain = || {
        let mut sentences = vec![match blocked.is_empty() {
            true => tr!("No participant has a prepare record without a decision.").to_string(),
            false => tr!(
                "{nodes} voted yes without learning the decision, and can ask only C1, which is down.",
                nodes = and_list(&blocked)
            ),
        }];
        if !working.is_empty() {
            let nodes = and_list(&working);
            sentences.push(tr!("{nodes} never voted, and may abort without asking.", nodes));
        }
        if !decided.is_empty() {
            sentences.push(tr!("{nodes} already logged the outcome.", nodes = and_list(&decided)));
        }
        sentences.join(" ")
    };
    let question = Question {
        label: tr!("C1 crashes and stays down. Without cooperative termination, how many participants are blocked?").into(),
        choices: texts(&["0", "1", "2", "3"]),
        answer: wanted,
        rule: (msg!("Blocking"), "ask-for-decision"),
    };
    let verdict = match blocked.is_empty() {
        true => tr!("No participant is blocked").into(),
        false => format!("{wanted}: {}", and_list(&blocked)),
    };
    Ok(Some((disks, Subquestion { verdict, ..question.explained(&play, explain)? })))
}

/// The coordinator stays down, perhaps with a participant, and a prepared participant asks the others.
fn cooperative(random: &mut Random, wanted: usize) -> Result<Option<Case>, String> {
    let mut play = interrupted(random, "set cooperative on\n")?;
    let (disks, prepared) = (disks(&play), those_with(&play, "status", "prepared"));
    if prepared.is_empty() {
        return Ok(None);
    }
    let me = random.pick(&prepared);
    let mut peers: Vec<&str> = PARTICIPANTS.into_iter().filter(|it| *it != me).collect();
    let lost = random.chance(50).then(|| peers.remove(random.below(2)));
    let peer_that_is = |status| peers.iter().copied().find(|it| is(&play, it, "status", status));
    let (informed, working) =
        (peer_that_is("committed").or(peer_that_is("aborted")), peer_that_is("working"));
    let down: Vec<&str> = [COORDINATOR].into_iter().chain(lost).collect();
    wait(&mut play, &down)?;
    if !is(&play, me, "status", ["committed", "aborted", "prepared"][wanted]) {
        return Ok(None);
    }
    let decision = play.value(me, "decision").to_string();
    let explain = || match (informed, working) {
        (Some(peer), _) => tr!(
            "{me} asks the other participants. {peer} is up and has logged {decision}, so it tells {me} the outcome.",
            me,
            peer,
            decision
        ),
        (None, Some(peer)) => tr!(
            "{me} asks the other participants. {peer} has not voted, so the transaction cannot have committed. {peer} aborts, and tells {me} to abort too.",
            me,
            peer
        ),
        (None, None) => tr!(
            "{me} can reach only {peers}, which also voted yes without learning the decision. It cannot read the records of {down}, so it cannot rule out either outcome, and keeps its lock.",
            me,
            peers = and_list(&peers),
            down = and_list(&down)
        ),
    };
    let label = match lost {
        Some(lost) => tr!(
            "C1 and {lost} crash and stay down. With cooperative termination, what happens to {me}?",
            lost,
            me
        ),
        None => tr!(
            "C1 crashes and stays down. With cooperative termination, what happens to {me}?",
            me
        ),
    };
    let question = Question {
        label,
        choices: texts(&[tr!("It commits"), tr!("It aborts"), tr!("It is blocked")]),
        answer: wanted,
        rule: (
            msg!("Cooperative termination"),
            if wanted == 2 { "ask-for-decision" } else { "tell-decision" },
        ),
    };
    Ok(Some((disks, question.explained(&play, explain)?)))
}
