//! How does an acceptor reply? Real proposers finish Phase 1 without A1, and their delayed requests then reach A1 out of
//! order.

use super::run::{Number, Proposal, VALUES, numbers, prepare, setup};
use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Figure, Problem, Reason, Subquestion};
use quorarium_engine::sim::network::Body;
use quorarium_engine::sim::world::queries::fields;
use quorarium_engine::translation::{in_english, msg, tr};
use std::fmt;

const PARTS: usize = 5;

/// A Prepare or an Accept.
#[derive(Clone)]
struct Request {
    proposal: Proposal,
    is_accept: bool,
}

impl Request {
    fn kind(&self) -> &'static str {
        if self.is_accept { "Accept" } else { "Prepare" }
    }

    /// Delivers the request, so that A1's reply to it is the only one in flight.
    fn deliver(&self, play: &mut Play) -> Result<(), String> {
        play.drop_where(|from, _, _| from == "A1")?;
        play.run(&format!("deliver {}->A1 {}", self.proposal.n.owner(), self.kind()))
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.is_accept {
            true => write!(f, "Accept{}", self.proposal),
            false => write!(f, "Prepare({})", self.proposal.n),
        }
    }
}

struct Schedule {
    /// One proposal for each proposer, in increasing order.
    proposals: Vec<Proposal>,
    /// The requests that put A1 into its initial state.
    earlier: Vec<Request>,
    /// The requests that the parts ask about.
    asked: Vec<Request>,
}

impl Schedule {
    /// Runs the scenario up to the first request that is asked about. Of those requests, only the first `count` stay in flight.
    fn start(&self, count: usize) -> Result<Play, String> {
        let mut play = Play::start(&setup("How does A1 reply?", 3))?;
        play.note("Four proposers get their promises from A2 and A3, while their messages to A1 are delayed.");
        for Proposal { n, value } in &self.proposals {
            prepare(&mut play, *n, value, &[1, 2])?;
        }

        let needed = || self.earlier.iter().chain(&self.asked[..count]);
        play.drop_where(|from, to, kind| {
            to != "A1" || !needed().any(|it| it.proposal.n.owner() == from && it.kind() == kind)
        })?;
        self.earlier.iter().try_for_each(|request| request.deliver(&mut play))?;
        play.note(&in_english(|| self.state(&play)));
        Ok(play)
    }

    fn promised(&self, play: &Play) -> Option<Number> {
        let promised = play.value("A1", "promised").to_string();
        self.proposals.iter().map(|it| it.n).find(|n| n.to_string() == promised)
    }

    /// The proposal that a variable or a field holds.
    fn proposal(&self, value: &impl ToString) -> Option<&Proposal> {
        self.proposals.iter().find(|it| format!("{}:{}", it.n, it.value) == value.to_string())
    }

    fn state(&self, play: &Play) -> String {
        let promised = play.value("A1", "promised");
        match self.proposal(&play.value("A1", "accepted")) {
            Some(accepted) => {
                tr!("A1 has promised {promised} and has accepted {accepted}.", promised, accepted)
            }
            None => tr!("A1 has promised {promised} and has accepted nothing.", promised),
        }
    }
}

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    let late = random.pick(&[1, 2, 2, 2, 3]);
    let schedule = random.until(|random| draft(random, late))?;
    let rows =
        (1..).zip(&schedule.asked).map(|(at, it): (usize, _)| vec![at.to_string(), it.to_string()]);
    Ok(Problem {
        question: tr!("How does the acceptor reply to each message?").into(),
        assumptions: tr!(
            "{state} It then receives these messages in order. Accepting a proposal also counts as promising its number, and A1 rejects a request with a Nack. Proposal numbers are compared by round, then by proposer: 2.P1 < 2.P3 < 3.P1.",
            state = schedule.state(&schedule.start(0)?)
        ),
        figure: Figure::Table {
            columns: vec![tr!("Order").into(), tr!("Message").into()],
            rows: rows.collect(),
        },
        message: None,
        prompt: tr!("What does A1 reply?").into(),
        parts: (0..PARTS).map(|row| part(&schedule, row)).collect::<Result<_, _>>()?,
        takeaway: tr!("An acceptor rejects a request only if it has promised a higher number. It can accept a proposal without having seen its Prepare, and it can accept one value after another. A Promise reports the last proposal that it accepted.").into(),
    })
}

/// Drafts a schedule in which `late` of the requests arrive after one with a higher number.
fn draft(random: &mut Random, late: usize) -> Option<Schedule> {
    let (mut proposers, mut values) = ([0, 1, 2, 3], VALUES);
    random.shuffle(&mut proposers);
    random.shuffle(&mut values);
    let proposals = numbers(random, &proposers).into_iter().zip(values);
    let proposals: Vec<_> = proposals.map(|(n, it)| Proposal { n, value: it.into() }).collect();
    let mut arrivals = Vec::new();
    for (rank, proposal) in proposals.iter().enumerate() {
        let request = |is_accept| Request { proposal: proposal.clone(), is_accept };
        let sent = 2 * rank + random.below(6);
        // A Prepare never follows its own Accept, because the papers differ on how to reply to it.
        arrivals.extend(random.chance(85).then(|| (sent, request(false))));
        arrivals.push((sent + random.below(5), request(true)));
    }
    arrivals.sort_by_key(|(time, _)| *time);
    let all: Vec<Request> = arrivals.into_iter().map(|(_, request)| request).collect();
    let first = random.within(1..=2);
    let asked = all.get(first..first + PARTS)?;
    let is_late = |at: &usize| all[..*at].iter().any(|it| it.proposal.n > all[*at].proposal.n);
    let prepares = asked.iter().filter(|it| !it.is_accept).count();
    let fits = (first..first + PARTS).filter(is_late).count() == late && prepares >= 2;
    fits.then(|| Schedule { proposals, earlier: all[..first].to_vec(), asked: asked.to_vec() })
}

fn part(schedule: &Schedule, row: usize) -> Result<Subquestion, String> {
    let mut play = schedule.start(row + 1)?;
    // A Promise can be mistaken to report any proposal that the student has seen so far.
    let initial = schedule.proposal(&play.value("A1", "accepted"));
    let accepts = schedule.asked[..row].iter().filter(|it| it.is_accept).map(|it| &it.proposal);
    let reports = std::iter::once(None).chain(initial.into_iter().chain(accepts).map(Some));
    for request in &schedule.asked[..row] {
        request.deliver(&mut play)?;
        let state = in_english(|| schedule.state(&play));
        play.note(&format!("After {request}, {state}"));
    }
    let request = &schedule.asked[row];
    let promised = schedule.promised(&play).ok_or("A1 has promised nothing")?;
    let before = schedule.proposal(&play.value("A1", "accepted"));
    request.deliver(&mut play)?;
    let (kind, reported) = reply(schedule, &play).ok_or("A1 did not reply")?;
    let promise = |reported: Option<&Proposal>| match reported {
        Some(proposal) => tr!("Promise, reporting {proposal}", proposal),
        None => tr!("Promise, reporting nothing").into(),
    };
    let mut choices = vec!["Nack".to_string()];
    match request.is_accept {
        true => choices.push("Accepted".into()),
        false => choices.extend(reports.map(promise)),
    }
    let verdict = if kind == "Promise" { promise(reported) } else { kind.to_string() };
    let explain = || explain(request, kind, promised, before);
    play.note(&format!("A1 receives {request} and replies with {kind}. {}", in_english(explain)));
    play.about(&format!("message A1->{} {kind}", request.proposal.n.owner()));
    let (reason, rule) = match (request.is_accept, kind) {
        (false, "Nack") => (msg!("Phase 1b"), "paxos.refuse-prepare"),
        (false, _) => (msg!("Phase 1b"), "paxos.promise"),
        (true, "Nack") => (msg!("Phase 2b"), "paxos.refuse-accept"),
        (true, _) if request.proposal.n == promised => (msg!("Phase 2b"), "paxos.accept-promised"),
        (true, _) => (msg!("Phase 2b"), "paxos.accept"),
    };
    Ok(Subquestion {
        label: request.to_string(),
        row: Some(row),
        answer: choices.iter().position(|it| *it == verdict).ok_or("the reply is not a choice")?,
        choices,
        verdict,
        explanation: explain(),
        reason: Reason::rule(reason, play.rule(rule)?),
        show: play.into_text(),
    })
}

/// The type of the message that was sent last, and the proposal that it reports.
fn reply<'s>(schedule: &'s Schedule, play: &Play) -> Option<(&'static str, Option<&'s Proposal>)> {
    let world = play.session().world();
    let Body::Protocol(message) = &world.in_flight().last()?.body else { return None };
    let field = fields(message, world.cluster()).into_iter().find(|(name, _)| *name == "accepted");
    Some((message.kind(), field.and_then(|(_, value)| schedule.proposal(&value))))
}

fn explain(request: &Request, reply: &str, promised: Number, before: Option<&Proposal>) -> String {
    let Proposal { n, value } = &request.proposal;
    let mut sentences = vec![match reply {
        "Nack" => tr!("A1 had promised {promised}, and {n} is lower.", promised, n),
        _ if *n == promised => {
            tr!("A1 had promised exactly {n}, and a promise rules out only lower numbers.", n)
        }
        _ => tr!("A1 had promised {promised}, and {n} is higher.", promised, n),
    }];
    if n.round == promised.round && *n != promised {
        sentences.push(tr!("The rounds are equal, so the proposer's ID decides.").into());
    }
    if reply == "Accepted" && *n != promised {
        sentences.push(tr!("A1 does not need to have seen Prepare({n}).", n));
    }
    sentences.extend(match (reply, before) {
        ("Promise", Some(before)) => {
            Some(tr!("The last proposal that A1 accepted is {before}.", before))
        }
        ("Promise", None) => Some(tr!("A1 has not accepted any proposal yet.").into()),
        ("Accepted", Some(before)) => Some(tr!(
            "Having accepted {old} does not stop A1 from accepting {value}.",
            old = before.value,
            value
        )),
        _ => None,
    });
    sentences.join(" ")
}
