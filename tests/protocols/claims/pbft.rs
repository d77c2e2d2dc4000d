//! PBFT's claims, which are decided from the replicas' variables, the messages in flight and the ghost.

use super::oracle::{Oracle, Question, Verdict, number};
use super::runs::faults_of;
use super::texts::Text;
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::in_sentence;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::network::{Body, CLIENT_NETWORK, Endpoint};
use quorarium_engine::sim::world::World;
use quorarium_engine::sim::world::queries::fields;

pub const ORACLE: Oracle = Oracle {
    protocols: &["pbft"],
    wording: &[
        ("multicasts", "sent"),
        ("relays", "sent"),
        ("becomes the primary", "primary"),
        ("must keep it", "permanent"),
        ("No other request can", "unique"),
        ("is correct", "vouched"),
    ],
    decide,
};

/// A claim that names no replica is about some honest one.
fn decide(question: &Question) -> Option<Verdict> {
    let world = question.world;
    let last = question.arguments.len().checked_sub(1)?;

    Some(match (question.verb, question.arguments.len()) {
        ("sent", _) => has_sent_kinds(question, question.node(0)?).into(),
        ("primary", 2) => {
            let status = world.status(question.node(0)?)?;
            (status.leads && status.epoch.number == question.number(1)?).into()
        }
        ("began", 2) => {
            // The headline can stay while the primary is already asking for a later view.
            let status = world.status(question.node(0)?)?;
            let view = question.number(1)?;
            let is_later = world.latest_key_moment()?.step < world.steps();
            let is_primary = status.leads && status.epoch.number == view;
            (is_primary || (is_later && status.epoch.number > view)).into()
        }
        ("prepared", 1) => {
            let sequence = question.number(0)?;
            honest(world).any(|it| request_at(world, it, "prepared", sequence).is_some()).into()
        }
        ("prepared", 3) if question.word(1) == "in_view" => {
            let sequence = question.number(0)?;
            let view = question.number(2)?;
            honest(world).any(|node| prepared_in(world, node, sequence, view).is_some()).into()
        }
        ("prepared", 3) if question.word(2) == "earlier" => {
            let Value::List(reported) = &question.arguments[1] else { return None };
            let Value::Map(own) = question.before.variable(question.node(0)?, "prepared")? else {
                return Some(Verdict::False);
            };
            let is_own = |it: &Value| own.values().any(|own| named(own) == it.to_string());
            reported.iter().all(is_own).into()
        }
        ("prepared", 2 | 3) => has_reached(question, "prepared", question.number(last)?)?.into(),
        ("committed", 2 | 3) => {
            match has_reached(question, "committedLocal", question.number(last)?)? {
                true => keeps_number(question, question.number(last)?),
                false => Verdict::False,
            }
        }
        ("committed" | "permanent", 1) => {
            let sequence = question.number(0)?;
            let has_committed = |node| {
                request_at(world, node, "committedLocal", sequence).is_some()
                    || executed(world, node) >= sequence
            };
            if honest(world).any(has_committed) {
                keeps_number(question, sequence)
            } else {
                Verdict::False
            }
        }
        ("executed", 1) => (world.decided().len() as u64 >= question.number(0)?).into(),
        ("executed", 2) => (executed(world, question.node(0)?) >= question.number(1)?).into(),
        ("unique", 2) => is_unique(question, question.number(0)?, question.number(1)?),
        ("reached", 2) => had_reached_stage(question)?.into(),
        ("answered", 1) => {
            // The headline stays after its step, and a client never gives a result back.
            let step = world.latest_key_moment()?.step;
            let heard = world.clients().heard_in(step);
            (step < world.steps() || heard.iter().any(|it| it.0.to_string() == question.word(0)))
                .into()
        }
        ("vouched", 1) => {
            let has_honest = question.nodes(0).iter().any(|it| world.cluster().is_honest(it));
            (has_honest && question.has_guarantees).into()
        }
        _ => return None,
    })
}

fn honest(world: &World) -> impl Iterator<Item = NodeId> {
    world.cluster().nodes().filter(|node| world.cluster().is_honest(*node))
}

/// A request as a sentence names it.
fn named(request: &Value) -> String {
    in_sentence(&request.to_string())
}

/// The request that one of a replica's maps has for a sequence number.
fn request_at(world: &World, node: NodeId, variable: &str, sequence: u64) -> Option<String> {
    let Value::Map(requests) = world.variable(node, variable)? else { return None };
    requests.get(&sequence.to_string()).map(named)
}

fn counter(world: &World, node: NodeId, variable: &str) -> u64 {
    world.variable(node, variable).as_ref().and_then(number).unwrap_or_default()
}

fn executed(world: &World, node: NodeId) -> u64 {
    counter(world, node, "executed")
}

/// The request that a replica has prepared with this sequence number in this view.
fn prepared_in(world: &World, node: NodeId, sequence: u64, view: u64) -> Option<String> {
    let mut certificates =
        world.node_view(node).or(world.disk_view(node))?.certificates?.into_iter();
    let certificate = certificates.find(|it| (it.title, it.number) == ("Prepare", sequence))?;
    request_at(world, node, "prepared", sequence)
        .filter(|_| certificate.is_complete && certificate.epoch.number == view)
}

/// True if every kind of message that the second argument names left a replica in this step.
fn has_sent_kinds(question: &Question, from: NodeId) -> bool {
    let world = question.world;
    let has_left = |kind: &Value| {
        let labels = world.labels().chain(question.event.stopped.iter().cloned());
        let mut left = labels.filter(|it| it.sent_in == question.event.step);

        // Without a network for clients, a reply arrives as soon as it may leave.
        let is_direct = !world.settings().is_on(&CLIENT_NETWORK);
        left.any(|it| it.from == Endpoint::Node(from) && it.kind == kind.to_string())
            || (is_direct && kind.to_string() == "Reply" && world.host(from).disk.is_synced())
    };
    match &question.arguments[1] {
        Value::List(kinds) => kinds.iter().all(has_left),
        kind => has_left(kind),
    }
}

/// True if a replica's map has a sequence number, with the request that the claim names if it names
/// one. A stable checkpoint may have removed it since.
fn has_reached(question: &Question, variable: &str, sequence: u64) -> Option<bool> {
    let node = question.node(0)?;
    let is_named = |request: String| question.arguments.len() == 2 || request == question.word(1);
    let is_covered = counter(question.world, node, "checkpoint") >= sequence;
    Some(is_covered || request_at(question.world, node, variable, sequence).is_some_and(is_named))
}

/// The request of the delivered vote had reached the stage that the second argument names.
fn had_reached_stage(question: &Question) -> Option<bool> {
    let before = question.before;
    let node = question.node(0)?;
    let delivered = question.event.message.as_ref()?.number;
    let packet = before.in_flight().iter().find(|it| it.number == delivered)?;
    let Body::Protocol(vote) = &packet.body else { return None };
    let vote = fields(vote, before.cluster());
    let field = |name: &str| vote.iter().find(|it| it.0 == name).map(|it| &it.1);

    let sequence = number(field("sequence")?)?;
    let has =
        |variable| request_at(before, node, variable, sequence) == field("request").map(named);
    Some(match question.word(1).as_str() {
        "prepared" => has("prepared"),
        "committed" => has("committedLocal"),
        _ => executed(before, node) >= sequence,
    })
}

/// No honest replica ever commits another request with this sequence number.
fn keeps_number(question: &Question, sequence: u64) -> Verdict {
    let committed = move |world: &World| -> Vec<String> {
        honest(world)
            .filter_map(|node| request_at(world, node, "committedLocal", sequence))
            .collect()
    };
    stays_alone(question, committed)
}

/// No honest replica ever prepares another request with this sequence number in this view.
fn is_unique(question: &Question, sequence: u64, view: u64) -> Verdict {
    let prepared = move |world: &World| -> Vec<String> {
        honest(world).filter_map(|node| prepared_in(world, node, sequence, view)).collect()
    };
    if question.has_guarantees { stays_alone(question, prepared) } else { Verdict::False }
}

/// All the requests that a function finds are the same, now and later.
fn stays_alone(question: &Question, requests: impl Fn(&World) -> Vec<String> + 'static) -> Verdict {
    if !question.has_guarantees {
        return Verdict::True;
    }

    let first = requests(question.world).pop();
    let holds = move |world: &World| {
        first.as_ref().is_none_or(|first| requests(world).iter().all(|it| it == first))
    };
    if holds(question.world) { Verdict::Permanent(Box::new(holds)) } else { Verdict::False }
}

#[test]
fn a_request_is_not_prepared_until_a_replica_has_its_certificate() {
    let facts = [("sequence", Value::Number(1))];
    let text = Text::of("x←1 is not prepared yet.", claims![not prepared(sequence)], &facts);
    let until = |condition| format!("cluster pbft 4; request x=1; run until {condition}");

    assert_eq!(faults_of(&text, &until("sent.Prepare = 9")), "");
    assert!(faults_of(&text, &until("sent.Commit = 3")).contains("is false"));
}

#[test]
fn a_prepare_is_not_multicast_before_its_fsync() {
    let facts = [("me", Value::from_text("B"))];
    let text = Text::of("B multicasts a Prepare.", claims![is sent(me, Prepare)], &facts);
    let accepted = "network manual; request x=1; deliver c1->A";

    assert_eq!(faults_of(&text, &format!("cluster pbft 4; {accepted}; deliver A->B")), "");
    let slow = format!("cluster pbft 4; set disk 5ms; {accepted}; sync A; deliver A->B");
    assert!(faults_of(&text, &slow).contains("is false"));
}
