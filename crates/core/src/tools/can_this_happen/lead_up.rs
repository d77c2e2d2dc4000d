//! Sums up what had to happen in a run before its condition became true: elections, crashes, lost entries and adopted values.

use super::topics::{Entry, declared, led_term, log, snapshot_index};
use crate::scenario::parse::{first_word, parse_statement};
use crate::session::Session;
use crate::session::resolving::divergence;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::invariant::title;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::questions::{Proposals, Questions};
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::linearize::Verdict;
use quorarium_engine::sim::swarm::{BUDGET, LINEARIZABILITY};
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::{and_list, with_period};

/// One thing that happens.
struct Clause {
    /// The node that does it.
    actor: String,
    /// The words after that node's name.
    does: String,
    /// For a follower that catches up, that follower. This is worth saying only if it is elected afterward.
    helps: Option<String>,
    elects: bool,
}

impl Clause {
    fn new(actor: &str, does: impl Into<String>) -> Clause {
        Clause { actor: actor.into(), does: does.into(), helps: None, elects: false }
    }
}

/// Performs the statements of a run, and returns its summary, which is empty if nothing notable happens.
pub fn of(session: &mut Session, lines: &[String]) -> String {
    let protocol = declared(session.world());
    let start = session.position();
    let known = session.world().breaches().len();

    let was_linearizable = stale_read(session).is_none();
    let had_diverged = different_entries(session.world()).is_some();

    let mut clauses = Vec::new();
    let mut has_leases = false;
    for line in lines {
        let Ok(statement) = parse_statement(line) else { continue };
        let before = session.world().clone();
        session.perform_regardless(&statement);
        clauses.extend(of_move(&first_word(line).0, &before, session.world()));
        has_leases |= has_lease(&before);
        for node in before.cluster().nodes() {
            clauses.extend(of_process(&before, session.world(), &protocol, node));
            clauses.extend(of_log(&before, session.world(), &protocol, node));
        }
    }

    let breach =
        session.world().breaches()[known..].last().map(|it| (it.invariant, it.because.clone()));
    let stale_read = stale_read(session).filter(|_| was_linearizable && breach.is_none());

    // Requests and faults alone do not say how the run ends.
    let mut summary = vec![sentences(&clauses)];
    let has_outcome = protocol.election.is_some() || protocol.proposals.is_some();
    if !has_outcome && breach.is_none() && stale_read.is_none() && session.position() > start {
        let last = session.tell(session.position(), session.position());
        summary.extend(last.iter().map(|it| tr!("In the last step: {says}", says = it.brief().0)));
    }
    // The invariant may have been violated in an earlier step, and for another reason.
    if let Some(outcome) = different_entries(session.world()).filter(|_| !had_diverged) {
        summary.push(outcome);
    } else if let Some((invariant, because)) = breach.as_ref().or(stale_read.as_ref()) {
        summary.push(tr!(
            "This violates {invariant}: {because}",
            invariant = title(invariant),
            because = session.with_blame(because)
        ));
    }
    if stale_read.is_some() && has_leases {
        summary.push(
            tr!(
                "Timers can fire at any time here, but a lease assumes that clock drift is bounded."
            )
            .into(),
        );
    }
    summary.join(" ").trim().into()
}

/// Says which two nodes have applied different entries at one index, if any have.
fn different_entries(world: &World) -> Option<String> {
    if !divergence::is_defined(world) {
        return None;
    }

    let [(one, first), (other, second)] = divergence::find(world)?;
    let invariant = declared(world).replication?.applies_same;
    let entry =
        |it: &LogCell| format!("{}:{}", it.number, it.label).trim_end_matches(':').to_string();
    Some(tr!(
        "This violates {invariant}: at index {index}, {one} has applied {first}, and {other} has applied {second}.",
        invariant = title(invariant),
        index = first.index,
        one = world.cluster().name(one),
        first = entry(&first),
        other = world.cluster().name(other),
        second = entry(&second)
    ))
}

/// The violated property and the reason, if the clients' history is not linearizable.
fn stale_read(session: &Session) -> Option<(&'static str, String)> {
    let has_register = session.world().protocol().profile().workload == Workload::Requests;
    match session.linearizable(BUDGET) {
        Verdict::Broken { because, .. } if has_register => {
            Some((LINEARIZABILITY, with_period(&because)))
        }
        _ => None,
    }
}

fn has_lease(world: &World) -> bool {
    let mut timers =
        world.cluster().nodes().flat_map(|it| world.host(it).timers.iter().enumerate());
    timers.any(|(index, timer)| timer.is_some() && world.timer_kind(index) == TimerKind::Lease)
}

/// What a client, a liar or the network did in a statement that begins with this keyword.
fn of_move(keyword: &str, before: &World, after: &World) -> Option<Clause> {
    Some(match keyword {
        "heal" => Clause::new(tr!("the network"), tr!("heals")),
        "duplicate" => Clause::new(tr!("the network"), tr!("duplicates a message")),
        "retry" => Clause::new(tr!("a client"), tr!("retries")),
        "request" => {
            let (_, client) = after.clients().iter().find(|(_, it)| it.sent_in == after.steps())?;
            let does =
                if client.operation.is_read() { tr!("sends a read") } else { tr!("sends a write") };
            Clause::new(tr!("a client"), does)
        }
        "change" => {
            let mut pairs = before.in_flight().iter().zip(after.in_flight());
            let (lie, _) = pairs.find(|(old, new)| old.is_changed != new.is_changed)?;
            let does = tr!("lies to {victim}", victim = after.endpoint_name(lie.to));
            Clause::new(&after.endpoint_name(lie.from), does)
        }
        _ => return None,
    })
}

/// What happened to a node in one step, apart from its log.
fn of_process(before: &World, after: &World, protocol: &Questions, node: NodeId) -> Option<Clause> {
    let does = match (before.host(node).process.is_some(), after.host(node).process.is_some()) {
        (true, false) => tr!("goes down"),
        (false, true) => tr!("restarts"),
        _ if before.host(node).paused && !after.host(node).paused => tr!("resumes"),
        _ => {
            return match protocol.proposals {
                Some(proposals) => of_proposal(before, after, proposals, node),
                None => of_election(before, after, protocol, node),
            };
        }
    };

    Some(Clause::new(after.cluster().name(node), does))
}

/// The value that a node proposed or adopted in one step. The first node also reports a choice.
fn of_proposal(before: &World, after: &World, names: Proposals, node: NodeId) -> Option<Clause> {
    let name = after.cluster().name(node);
    let changed = |variable| {
        let value = after.variable(node, variable);
        value
            .filter(|it| *it != Value::None && Some(it) != before.variable(node, variable).as_ref())
    };

    match (changed(names.own), changed(names.proposed)) {
        (Some(value), _) => Some(Clause::new(name, tr!("starts a proposal for {value}", value))),
        (_, Some(value)) if Some(&value) != after.variable(node, names.own).as_ref() => {
            Some(Clause::new(name, tr!("adopts {value} from a Promise", value)))
        }
        _ if node.index() == 0 && before.global(names.chosen) != after.global(names.chosen) => {
            let value = after.global(names.chosen)?;
            Some(Clause::new(tr!("a quorum"), tr!("accepts {value}", value)))
        }
        _ => None,
    }
}

/// The election that a node won in one step.
fn of_election(
    before: &World,
    after: &World,
    protocol: &Questions,
    node: NodeId,
) -> Option<Clause> {
    let won =
        |world: &World| world.status(node).filter(|it| protocol.elected_roles.contains(&it.role));
    let term = won(after).filter(|_| won(before).is_none())?.epoch.number;

    let does = match protocol.vote() {
        Some(_) => tr!("is elected in term {term}", term),
        None => tr!("is elected").into(),
    };
    Some(Clause { elects: true, ..Clause::new(after.cluster().name(node), does) })
}

/// The entries that a node lost or received in one step.
fn of_log(before: &World, after: &World, protocol: &Questions, node: NodeId) -> Option<Clause> {
    let cluster = after.cluster();
    let name = cluster.name(node);
    let old = log(before, protocol, node);
    let new = log(after, protocol, node);

    // Only the end of a long log is read, and a snapshot covers its beginning.
    let start = new.first().map_or(0, |it| it.index).max(snapshot_index(after, protocol, node) + 1);
    let lost: Vec<&Entry> =
        old.iter().filter(|it| it.index >= start && !it.is_in(&new, protocol)).collect();

    // A follower that is being synchronized may not have the epoch of its leader yet.
    let epoch = after.status(node).map(|it| it.epoch);
    let mut leaders = cluster.nodes().filter(|it| *it != node && led_term(after, *it).is_some());
    let leader = leaders.clone().find(|it| after.status(*it).map(|it| it.epoch) == epoch);
    let leader = leader.or_else(|| {
        leaders.next().filter(|_| protocol.synchronization().is_some() && epoch.is_some())
    });
    let leader = leader.map(|it| cluster.name(it));

    let (Some(first), Some(last)) = (lost.first(), lost.last()) else {
        let has_grown = new.iter().any(|it| !it.is_in(&old, protocol));
        let clause =
            Clause::new(leader.filter(|_| has_grown)?, tr!("replicates its log to {name}", name));
        return Some(Clause { helps: Some(name.into()), ..clause });
    };
    let entries = entries(first.index, last.index);
    Some(match leader {
        Some(leader) => Clause::new(leader, tr!("overwrites {name}'s {entries}", name, entries)),
        None => Clause::new(name, tr!("loses {entries}", entries)),
    })
}

/// Names consecutive entries.
pub fn entries(first: u64, last: u64) -> String {
    match last - first {
        0 => tr!("entry {index}", index = first),
        1 => tr!("entries {first} and {last}", first, last),
        _ => tr!("entries {first} to {last}", first, last),
    }
}

fn sentences(clauses: &[Clause]) -> String {
    let matters = |(at, clause): &(usize, &Clause)| {
        let is_elected =
            |name: &String| clauses[*at..].iter().any(|it| it.elects && it.actor == *name);
        clause.helps.as_ref().is_none_or(is_elected)
    };
    let mut clauses: Vec<&Clause> =
        clauses.iter().enumerate().filter(matters).map(|it| it.1).collect();
    clauses.dedup_by_key(|it| (it.actor.clone(), it.does.clone()));
    let turns: Vec<_> = clauses.chunk_by(|a, b| a.actor == b.actor).collect();
    let sentence = |(index, turn): (usize, &&[&Clause])| {
        let (actor, does) = (&turn[0].actor, and_list(turn.iter().map(|it| &it.does)));
        match (index, turns.len()) {
            // A node's name keeps its case.
            (_, 1) if actor.contains(' ') => capitalised(&tr!("{actor} {does}.", actor, does)),
            (_, 1) => tr!("{actor} {does}.", actor, does),
            (0, _) => tr!("First, {actor} {does}.", actor, does),
            _ => tr!("Then {actor} {does}.", actor, does),
        }
    };
    turns.iter().enumerate().map(sentence).collect::<Vec<_>>().join(" ")
}
