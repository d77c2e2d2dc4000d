//! How close a state is to making a condition true.

use crate::scenario::condition::{Condition, Expr, Operator};
use crate::scenario::evaluate::{Facts, Quantifier};
use crate::session::Session;
use quorarium_engine::protocol::profile::{Guarantee, Workload};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::swarm::LINEARIZABILITY;
use quorarium_engine::sim::world::World;

pub type Score = u32;

/// The score of a condition that is true. Every other score is lower.
pub const REACHED: Score = 1_000;

pub fn of(condition: &Condition, facts: &dyn Facts) -> Score {
    toward(condition, true, facts)
}

fn toward(condition: &Condition, truth: bool, facts: &dyn Facts) -> Score {
    match condition {
        Condition::And(parts) | Condition::Or(parts) => {
            let scores = parts.iter().map(|part| toward(part, truth, facts));
            match matches!(condition, Condition::And(_)) == truth {
                true => scores.sum::<Score>() / parts.len() as Score,
                false => scores.max().unwrap_or_default(),
            }
        }
        Condition::Not(part) => toward(part, !truth, facts),
        _ if condition.holds(facts) == Ok(truth) => REACHED,
        // A count that has to leave 0 is never partly there, and counting again is slow.
        Condition::Compare {
            left: Expr::Count(_),
            operator: Operator::More,
            right: Expr::Literal(least),
        } if truth && least.text == "0" => 0,
        Condition::Compare { left, right, .. } => closeness(left, right, facts).unwrap_or_default(),
        // An invariant usually fails after those that its proof rests on.
        Condition::Truth(Expr::Holds(_)) if !truth => match facts.global("broken") {
            Some(Value::List(broken)) => broken.len() as Score,
            _ => 0,
        },
        Condition::Cited(_) | Condition::Truth(_) => 0,
    }
}

/// The score of a comparison with a constant that does not hold yet.
fn closeness(left: &Expr, right: &Expr, facts: &dyn Facts) -> Option<Score> {
    let wanted = constant(right, facts)?;
    let score = similarity(&left.value(facts).ok()?, &wanted);

    // A count rises once another node's variable has come close enough.
    if let Expr::Count(counted) = left
        && let Condition::Compare { left: Expr::Path(path), right, .. } = &**counted
        && let Some((name, wanted)) = path.bare_name().zip(constant(right, facts))
    {
        let values = (0..facts.borrowed_names().len()).filter_map(|it| facts.variable(it, name));
        let next = values.filter(|it| *it != wanted).map(|it| similarity(&it, &wanted)).max();
        return Some(score + next.unwrap_or_default() / 10);
    }
    Some(score)
}

fn constant(term: &Expr, facts: &dyn Facts) -> Option<Value> {
    matches!(term, Expr::Literal(_) | Expr::List(_)).then(|| term.value(facts).ok())?
}

/// At most half of the full score, for numbers that are close and for lists that share elements.
fn similarity(actual: &Value, wanted: &Value) -> Score {
    let distance = match (actual, wanted) {
        (Value::Number(actual), Value::Number(wanted)) => actual.abs_diff(*wanted),
        // A list rarely loses an element, so a wrong one counts more than a missing one.
        (Value::List(actual), Value::List(wanted)) => {
            let missing = wanted.iter().filter(|it| !actual.contains(it)).count();
            let wrong = actual.iter().filter(|it| !wanted.contains(it)).count();
            (missing + 4 * wrong) as u64
        }
        _ => return 0,
    };

    (u64::from(REACHED) / distance.saturating_add(2)) as Score
}

/// Roughly the number of variables that a score reads.
pub fn cost(condition: &Condition, session: &Session) -> u64 {
    let world = session.world();
    let nodes = world.cluster().size();
    let reads = condition.terms().into_iter().flatten().map(|term| match term {
        Expr::Count(counted) => 2 * nodes * counted.atoms().len(),
        Expr::Path(path) if Quantifier::of(&path.head.name).is_some() => 2 * nodes,
        _ => 1,
    });

    let calls = if session.reads_history(condition) { world.clients().calls().len() } else { 0 };
    (reads.sum::<usize>() + calls) as u64
}

/// Makes `safe` include linearizability if the protocol guarantees it, because a stale read need
/// not violate any invariant.
pub fn with_guarantee(condition: &Condition, world: &World) -> Condition {
    let profile = world.protocol().profile();
    let applies =
        profile.guarantee == Guarantee::Linearizable && profile.workload == Workload::Requests;
    let each = |parts: &[Condition]| parts.iter().map(|it| with_guarantee(it, world)).collect();

    match condition {
        Condition::And(parts) => Condition::And(each(parts)),
        Condition::Or(parts) => Condition::Or(each(parts)),
        Condition::Not(part) => Condition::Not(Box::new(with_guarantee(part, world))),
        Condition::Truth(Expr::Path(path)) if applies && path.bare_name() == Some("safe") => {
            let guarantee = Condition::Truth(Expr::Holds(LINEARIZABILITY.into()));
            Condition::And(vec![condition.clone(), guarantee])
        }
        _ => condition.clone(),
    }
}
