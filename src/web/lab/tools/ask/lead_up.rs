//! Sums up what had to happen in a run before its condition became true: elections, crashes, lost entries and adopted values.

use super::topics::{Entry, Family, led_term, log, number};
use quorarium_core::language::tr;
use quorarium_core::protocol::cluster::NodeId;
use quorarium_core::protocol::headline::capitalised;
use quorarium_core::protocol::invariant::title;
use quorarium_core::protocol::value::Value;
use quorarium_core::scenario::parse::{first_word, parse_statement};
use quorarium_core::session::Session;
use quorarium_core::sim::world::World;
use quorarium_core::wording::and_list;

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
    let (mut clauses, known) = (Vec::new(), session.world().breaches().len());
    for line in lines {
        let (before, Ok(statement)) = (session.world().clone(), parse_statement(line)) else {
            continue;
        };
        session.perform_regardless(&statement);
        match &*first_word(line).0 {
            "heal" => clauses.push(Clause::new(tr!("the network"), tr!("heals"))),
            "request" => clauses.push(Clause::new(tr!("a client"), tr!("sends a write"))),
            _ => {}
        }
        for node in before.cluster().nodes() {
            clauses.extend(of_process(&before, session.world(), node));
            clauses.extend(of_log(&before, session.world(), node));
        }
    }
    let violation = session.world().breaches()[known..].last().map(|it| {
        tr!(
            "This violates {invariant}: {because}",
            invariant = title(it.invariant),
            because = session.with_blame(&it.because)
        )
    });
    format!("{} {}", sentences(&clauses), violation.unwrap_or_default()).trim().into()
}

/// What happened to a node in one step, apart from its log.
fn of_process(before: &World, after: &World, node: NodeId) -> Option<Clause> {
    let (name, family) = (after.cluster().name(node), Family::of(after));
    let changed = |variable| {
        let value = after.variable(node, variable);
        value
            .filter(|it| *it != Value::None && Some(it) != before.variable(node, variable).as_ref())
    };
    let does = match (before.host(node).process.is_some(), after.host(node).process.is_some()) {
        (true, false) => tr!("goes down").into(),
        (false, true) => tr!("restarts").into(),
        _ if before.host(node).paused && !after.host(node).paused => tr!("resumes").into(),
        _ if family == Family::Paxos => match (changed("own"), changed("value")) {
            (Some(value), _) => tr!("starts a proposal for {value}", value),
            (_, Some(value)) if Some(&value) != after.variable(node, "own").as_ref() => {
                tr!("adopts {value} from a Promise", value)
            }
            _ if node.index() == 0 && before.global("chosen") != after.global("chosen") => {
                return Some(Clause::new(
                    tr!("a quorum"),
                    tr!("accepts {value}", value = after.global("chosen")?),
                ));
            }
            _ => return None,
        },
        _ => {
            // A ZAB server that has won its election is leading before it is established.
            let won = |world: &World| world.status(node).filter(|it| it.role.starts_with("lead"));
            let term = won(after).filter(|_| won(before).is_none())?.epoch.number;
            let does = match family {
                Family::Raft => tr!("is elected in term {term}", term),
                _ => tr!("is elected").into(),
            };
            return Some(Clause { elects: true, ..Clause::new(name, does) });
        }
    };
    Some(Clause::new(name, does))
}

/// The entries that a node lost or received in one step.
fn of_log(before: &World, after: &World, node: NodeId) -> Option<Clause> {
    let (cluster, family) = (after.cluster(), Family::of(after));
    let (name, old, new) = (cluster.name(node), log(before, node), log(after, node));
    // Only the end of a long log is read, and a snapshot covers its beginning.
    let start = new.first().map_or(0, |it| it.index).max(number(after, node, "snapshotIndex") + 1);
    let lost: Vec<&Entry> =
        old.iter().filter(|it| it.index >= start && !it.is_in(&new, family)).collect();
    let epoch = after.status(node).map(|it| it.epoch);
    let mut leaders = cluster.nodes().filter(|it| *it != node && led_term(after, *it).is_some());
    let leader = leaders.clone().find(|it| after.status(*it).map(|it| it.epoch) == epoch);
    let leader =
        leader.or_else(|| leaders.next().filter(|_| family == Family::Zab && epoch.is_some()));
    let leader = leader.map(|it| cluster.name(it));
    let (Some(first), Some(last)) = (lost.first(), lost.last()) else {
        let has_grown = new.iter().any(|it| !it.is_in(&old, family));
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
