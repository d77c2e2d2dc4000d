//! The claims of Basic Paxos, which are decided from the nodes' variables and the ghost's ballots.

use super::oracle::{Oracle, Question, Verdict};
use super::runs::faults_of;
use super::texts::Text;
use quorarium_core::scenario::presets::{LECTURES, PRESETS};
use quorarium_core::session::opening::open::open_scenario;
use quorarium_engine::protocol::assertion::{Mood, claims};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::in_sentence;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::inspect::{BallotRow, RequestStatus};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocols::ballot::Ballot;
use quorarium_engine::sim::world::World;

pub const ORACLE: Oracle = Oracle {
    protocols: &["paxos"],
    wording: &[
        ("will have", "permanent"),
        ("will no longer", "permanent"),
        ("will reject", "permanent"),
        ("no node knows", "known"),
        ("learns", "learned"),
    ],
    decide,
};

/// - `chosen()`, `chosen(value)` and `chosen(by, number, value)` are what the ghost sees.
/// - `chosen(at, node, value)` is a node's conclusion, which must be right while there are guarantees.
/// - `permanent(number)`: no lower proposal is ever chosen.
/// - `permanent(number, value)`: every higher proposal has that value.
fn decide(question: &Question) -> Option<Verdict> {
    let world = question.world;
    Some(match (question.verb, question.arguments.len()) {
        ("chosen", 0) => ballots(world).iter().any(|it| it.chosen).into(),
        ("chosen", 1) => is_chosen(question, None, question.word(0)),
        ("chosen", 3) if question.word(0) == "by" => {
            is_chosen(question, Some(epoch(question, 1)?), question.word(2))
        }
        ("chosen", 3) => match knows(world, question.node(1)?, &question.word(2)) {
            true if question.has_guarantees => is_chosen(question, None, question.word(2)),
            knows => knows.into(),
        },
        ("known", 0) => world.cluster().nodes().any(|node| !known(world, node).is_empty()).into(),
        ("learned", 2) => at_its_step(question, knows(world, question.node(0)?, &question.word(1))),
        ("permanent", 1) => {
            let n = epoch(question, 0)?;
            always(question, move |world| {
                ballots(world).iter().all(|it| it.epoch >= n || !it.chosen)
            })
        }
        ("permanent", 2) => {
            let n = epoch(question, 0)?;
            let value = question.word(1);
            always(question, move |world| {
                let higher = ballots(world).into_iter().filter(|it| it.epoch > n);
                higher.filter_map(|it| it.value).all(|it| names(&value, &it))
            })
        }
        _ => is_in_state(question)?,
    })
}

/// The claims about what a single node has done.
fn is_in_state(question: &Question) -> Option<Verdict> {
    let world = question.world;
    let variable = |name| Some(question.variable(question.node(0)?, name));
    Some(match question.verb {
        "promised" => (variable("promised")? == question.word(1)).into(),
        "accepted" => is_proposal(&variable("accepted")?, &question.word(1)).into(),
        "had_promised" => {
            let promised =
                world.node_view(question.node(0)?).or(world.disk_view(question.node(0)?))?;
            (promised.epoch >= epoch(question, 1)? || !question.has_guarantees).into()
        }
        "counted" => {
            let promises = world.variable(question.node(0)?, "promises")?;
            let counted = Question { arguments: vec![promises], ..*question }.nodes(0);
            (question.nodes(1) - counted).is_empty().into()
        }
        "reported" => {
            let view = world.node_view(question.node(0)?)?;
            let mut reports = view.proposal.iter().flat_map(|it| &it.reports);
            let reporter = question.node(1)?.index();
            let report = reports.find(|(from, _)| *from == reporter);
            let report = report.map(|(_, cell)| format!("{}:{}", cell.number, cell.label));
            at_its_step(question, report == Some(question.word(2)))
        }
        "proposed" => {
            let is_proposer = |node: NodeId| {
                question.variable(node, "n") == question.word(0)
                    && question.variable(node, "phase") == "accept"
                    && question.variable(node, "value") == question.word(1)
            };
            at_its_step(question, world.cluster().nodes().any(is_proposer))
        }
        _ => return None,
    })
}

/// Decides a claim that reports an event. If a key moment makes it, it is checked at that moment's step.
pub fn at_its_step(question: &Question, is_true: bool) -> Verdict {
    let is_past = question.world.key_moment().is_some_and(|it| it.step < question.event.step);
    (is_true || is_past).into()
}

/// The verdict on something that must be true now and forever.
pub fn always(question: &Question, holds: impl Fn(&World) -> bool + 'static) -> Verdict {
    if holds(question.world) { Verdict::Permanent(Box::new(holds)) } else { Verdict::False }
}

/// An argument that is a proposal number.
pub fn epoch(question: &Question, position: usize) -> Option<Epoch> {
    Ballot::parse(question.world.cluster(), &question.word(position)).ok().map(Ballot::epoch)
}

/// True if a fact names this command, with or without quotes.
pub fn names(fact: &str, command: &str) -> bool {
    let command = Value::from_text(command).to_string();
    fact == command || fact == in_sentence(&command)
}

/// True if a fact such as `1.P1 ("tea")` names a variable's proposal, such as `1.P1:tea`.
fn is_proposal(variable: &str, fact: &str) -> bool {
    variable
        .split_once(':')
        .is_some_and(|(n, value)| fact == format!("{n} ({})", in_sentence(value)))
}

fn ballots(world: &World) -> Vec<BallotRow> {
    world.ballots(usize::MAX).0
}

/// The values that a running node takes to be chosen, as a learner and as a proposer.
fn known(world: &World, node: NodeId) -> Vec<String> {
    let variable = |name| world.variable(node, name).filter(|it| *it != Value::None);
    let is_done = variable("phase").is_some_and(|it| it.to_string() == "done");
    let values = [variable("learned"), variable("value").filter(|_| is_done)];
    values.iter().flatten().filter(|_| world.status(node).is_some()).map(Value::to_string).collect()
}

fn knows(world: &World, node: NodeId, value: &str) -> bool {
    known(world, node).iter().any(|known| names(value, known))
}

/// With guarantees, a quorum has accepted the value under one number, and no other value is ever chosen.
fn is_chosen(question: &Question, n: Option<Epoch>, value: String) -> Verdict {
    let world = question.world;
    let first = world.global("chosen").map(|it| it.to_string()).unwrap_or_default();
    let chosen =
        ballots(world).into_iter().filter(|it| it.chosen && n.is_none_or(|n| n == it.epoch));

    // A liar can get a value chosen that the proposer never had, so the rows do not show it.
    let has_value = |row: &BallotRow| {
        names(&value, &first) || row.value.as_ref().is_some_and(|it| names(&value, it))
    };
    let rows = Vec::from_iter(chosen.filter(has_value));
    if !question.has_guarantees {
        return (!rows.is_empty()).into();
    }

    let has_quorum = |row: &BallotRow| {
        let accepted = row.cells.iter().filter(|it| it.accept == Some(RequestStatus::Done));
        accepted.count() >= world.cluster().quorums().commit(row.cells.len())
    };
    if !rows.iter().any(has_quorum) {
        return Verdict::False;
    }
    always(question, move |world| {
        let chosen = ballots(world).into_iter().filter(|it| it.chosen);
        chosen.filter_map(|it| it.value).all(|it| names(&value, &it))
    })
}

#[test]
fn a_value_is_not_chosen_before_a_quorum_has_it_on_disk() {
    let text = Text::of("X is chosen.", claims![is chosen(X)], &[]);
    let accepted = "cluster paxos 3; set disk 5ms; propose P1 X; run until A1.accepted != none and A2.accepted != none";

    assert!(faults_of(&text, accepted).contains("is false"));
    assert_eq!(faults_of(&text, &format!("{accepted}; run 7ms")), "");
}

#[test]
fn a_headline_claims_a_quorum_exactly_when_its_tally_has_one() {
    let protocols = ["paxos", "multi-paxos", "quorum-register"];
    for preset in PRESETS.iter().chain(LECTURES).filter(|it| protocols.contains(&it.protocol)) {
        let mut session = open_scenario(preset.text).unwrap().session;
        for step in 0..=session.last_step().min(200) {
            session.seek(step);
            let asserts = session.world().headline().1.asserts;
            let claim = asserts.iter().find(|it| ["chosen", "on_quorum"].contains(&it.verb));
            let scene = session.scene();
            let Some((claim, count)) = claim.zip(scene.count) else { continue };

            if claim.mood != Mood::Mentions {
                let has_quorum = count.known.len() >= count.needed();
                assert_eq!(
                    has_quorum,
                    claim.mood == Mood::Is,
                    "{} {step}: {}",
                    preset.name,
                    scene.headline
                );
            }
        }
    }
}

#[test]
fn an_acceptance_under_an_older_number_is_not_counted() {
    let scenario = "cluster paxos 3\ntimers manual\nnetwork manual\ngiven A1 accepted=1.P1:X\npropose P2 Y\n\
        deliver P2->A1\ndeliver P2->A2\ndeliver A1->P2\ndeliver A2->P2\ndeliver P2->A2 Accept";
    let scene = open_scenario(scenario).unwrap().session.scene();

    assert_eq!(scene.headline, "\"X\" needs a new quorum.");
    assert_eq!(scene.count.map(|it| it.known.len()), Some(1));
}
