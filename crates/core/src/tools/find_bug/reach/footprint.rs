//! Works out what conditions read, so that the search can skip what cannot matter to them. Every estimate errs on the side
//! of reading more.

use crate::scenario::condition::{Condition, Expr, Operator, Path};
use crate::scenario::evaluate::Quantifier;
use crate::scenario::vocabulary::NEXT_LEADER;
use crate::session::Session;
use crate::session::resolving::divergence::DIVERGED;
use quorarium_engine::model_checker::Footprint;
use quorarium_engine::sim::swarm::Failure;
use quorarium_engine::sim::world::World;

/// The globals that depend on every invariant.
pub const OF_INVARIANTS: [&str; 3] = ["safe", "violated", "broken"];

/// The footprint of some conditions, or `None` if they need whole worlds.
pub fn of(session: &Session, conditions: &[Condition]) -> Option<Footprint> {
    let world = session.world();
    // A log's indexes depend on its snapshot.
    let mut names = vec!["snapshotIndex".to_string()];
    for term in conditions.iter().flat_map(Condition::terms) {
        if let Expr::Path(path) = term? {
            names.extend(path.tail.iter().chain([&path.head]).map(|it| it.name.clone()));
        }
    }
    if names.iter().any(|name| name == DIVERGED) {
        names.extend(session.facts().variable_names());
    }
    // What these need of single nodes is a new acceptance.
    let is_about_choice = names.iter().any(|name| name == "chosen")
        || invariants(world, conditions).contains(&Failure::Invariant("Stability"));
    names.extend(is_about_choice.then(|| "accepted".to_string()));
    // A snapshot records how many commands its node has applied, and only a whole world counts them.
    let mut options = world.settings().iter();
    let takes_snapshots =
        options.any(|(it, value)| it.name == "snapshot-after" && value.to_string() != it.default);
    if takes_snapshots || names.iter().any(|name| name == "committed") {
        return None;
    }
    let reader = FootprintFinder::new(session);
    let each = conditions.iter().map(|condition| reader.witnesses(condition, true));
    let witnesses = each.collect::<Option<Vec<_>>>().and_then(|all| all.into_iter().max());
    Some(Footprint { names, witnesses })
}

/// For a comparison of a count with a number, how many nodes have to be counted for it to be true. It is `None` unless
/// each node is counted by its own state alone.
pub fn least_count(session: &Session, condition: &Condition) -> Option<usize> {
    FootprintFinder::new(session).least_count(condition)
}

/// The invariants that the conditions depend on, and that still hold.
pub fn invariants(world: &World, conditions: &[Condition]) -> Vec<Failure> {
    let is_read = |name: &&str| {
        conditions.iter().flat_map(Condition::terms).flatten().any(|term| match term {
            Expr::Holds(property) => property == name,
            Expr::Path(path) => OF_INVARIANTS.contains(&&*path.head.name),
            _ => false,
        })
    };
    let names = world.protocol().invariants().into_iter().map(|it| it.name);
    names.filter(is_read).map(Failure::Invariant).filter(|it| !it.is_in(world)).collect()
}

/// Counts the nodes whose states are enough to decide a condition.
struct FootprintFinder<'a> {
    world: &'a World,
    variables: Vec<String>,
    /// True inside `count`, where a bare variable belongs to the node that is being counted.
    is_counting: bool,
}

impl FootprintFinder<'_> {
    fn new(session: &Session) -> FootprintFinder<'_> {
        let variables = session.facts().variable_names();
        FootprintFinder { world: session.world(), variables, is_counting: false }
    }

    fn least_count(&self, condition: &Condition) -> Option<usize> {
        let Condition::Compare {
            left: Expr::Count(counted),
            operator,
            right: Expr::Literal(number),
        } = condition
        else {
            return None;
        };
        let number: usize = number.text.parse::<u8>().ok()?.into();
        let least = match operator {
            Operator::More => number + 1,
            Operator::AtLeast | Operator::Equal => number,
            _ => return None,
        };
        let inside =
            FootprintFinder { variables: self.variables.clone(), is_counting: true, ..*self };
        (!self.is_counting && inside.witnesses(counted, true) == Some(0)).then_some(least)
    }

    /// How many nodes are enough to give a condition this truth value, or `None` if it can depend on all of them.
    fn witnesses(&self, condition: &Condition, truth: bool) -> Option<usize> {
        match condition {
            Condition::And(parts) | Condition::Or(parts) => {
                let each = parts.iter().map(|part| self.witnesses(part, truth));
                let each = each.collect::<Option<Vec<_>>>()?.into_iter();
                let needs_all = matches!(condition, Condition::And(_)) == truth;
                if needs_all { Some(each.sum()) } else { each.max() }
            }
            Condition::Not(part) => self.witnesses(part, !truth),
            Condition::Cited(_) => None,
            Condition::Truth(term) => self.of_term(term, truth),
            // An exact count also depends on the nodes that are not counted.
            Condition::Compare { left: Expr::Count(_), operator, .. } => {
                self.least_count(condition).filter(|_| truth && *operator != Operator::Equal)
            }
            Condition::Compare { left, right, .. } => {
                let is_role = matches!((left, right), (Expr::Path(left), Expr::Path(right))
                    if left.tail.last().unwrap_or(&left.head).name == "role" && right.bare_name().is_some());
                Some(
                    self.of_term(left, truth)?
                        + if is_role { 0 } else { self.of_term(right, truth)? },
                )
            }
        }
    }

    fn of_term(&self, term: &Expr, truth: bool) -> Option<usize> {
        match term {
            Expr::Literal(_) | Expr::List(_) => Some(0),
            Expr::Count(_) | Expr::Holds(_) => None,
            Expr::Path(path) => self.of_path(path, truth),
        }
    }

    fn of_path(&self, path: &Path, truth: bool) -> Option<usize> {
        let (head, has_tail) = (&path.head.name, !path.tail.is_empty());
        match Quantifier::of(head).filter(|_| has_tail) {
            Some(Quantifier::Any) => truth.then_some(1),
            Some(Quantifier::All) => (!truth).then_some(1),
            Some(Quantifier::Majority) => None,
            // Leaving out steps of other nodes cannot change who is elected first.
            None if head == NEXT_LEADER => Some(1),
            None if head == DIVERGED || self.world.global(head).is_some() => None,
            None if has_tail && self.world.cluster().names().contains(head) => Some(1),
            None if self.is_counting && self.variables.contains(head) => Some(0),
            None => path.bare_name().map(|_| 0),
        }
    }
}
