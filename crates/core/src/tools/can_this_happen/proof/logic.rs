//! Refutes a condition through its `and`, `or`, `not`, `count` and quantifiers. Any part that is not
//! understood is taken to be possible.

use super::assumptions::starts_empty;
use super::comparison::{ComparisonReader, Test};
use crate::scenario::condition::{Condition, Expr, Path};
use crate::scenario::evaluate::{Quantifier, has_variable};
use crate::session::Session;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::theorems::{AnyState, Argument, Goal, Theorem, Theorems};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::swarm::LINEARIZABILITY;
use quorarium_engine::translation::tr;

/// The arguments that together rule something out, or `None` if it may be possible.
type Refutation = Option<Vec<Argument>>;

/// A condition, and the truth value that it is meant to have.
type Literal<'c> = (&'c Condition, bool);

pub struct Prover<'a> {
    session: &'a Session,
    theorems: Theorems,
    state: AnyState<'a>,
    reader: ComparisonReader<'a>,
}

impl<'a> Prover<'a> {
    pub fn new(session: &'a Session, theorems: Theorems, state: AnyState<'a>) -> Self {
        Prover { session, theorems, state, reader: ComparisonReader::new(session) }
    }

    pub(crate) fn refute(&self, condition: &Condition) -> Refutation {
        self.refute_all((condition, true), None, &Goal::default())
    }

    /// Refutes a part together with the comparisons around it. Inside `count`, bare variables
    /// belong to the node `counted`.
    fn refute_all(&self, part: Literal, counted: Option<NodeId>, around: &Goal<'a>) -> Refutation {
        let parts = conjuncts(part);
        let mut goal = around.clone();
        for test in parts.iter().filter_map(|&(it, truth)| self.reader.test(it, truth, counted)) {
            // A node without one of the variables is never counted.
            if counted.is_some_and(|node| self.reader.lacks_variable(&test, node)) {
                return Some(Vec::new());
            }
            goal.0.extend(self.reader.comparison(&test, counted));
        }

        let by_rule = (self.theorems.rule_out)(&self.state, &goal).map(|it| vec![it]);
        by_rule.or_else(|| parts.iter().find_map(|it| self.refute_one(*it, counted, &goal)))
    }

    /// Refutes one of the parts that [`conjuncts`] returns.
    fn refute_one(
        &self,
        (condition, truth): Literal,
        counted: Option<NodeId>,
        goal: &Goal<'a>,
    ) -> Refutation {
        if let Condition::And(choices) | Condition::Or(choices) = condition {
            let each = choices.iter().map(|it| self.refute_all((it, truth), counted, goal));
            return Some(each.collect::<Option<Vec<_>>>()?.concat());
        }

        let test = self.reader.test(condition, truth, counted)?;
        let needs_violation = || !test.allows(&Value::Bool(true));
        match &test.left {
            Expr::Holds(name) if needs_violation() => Some(vec![self.theorem(name)?.argument()]),
            Expr::Count(each) => self.refute_count(&test, each, goal),
            Expr::Path(path) => match path.bare_name() {
                Some("safe") if needs_violation() => self.safety(),
                Some("violated") if !test.allows(&Value::None) => self.safety(),
                _ => self.refute_quantified(&test, path, goal),
            },
            _ => None,
        }
    }

    fn refute_count(&self, test: &Test, each: &Condition, goal: &Goal<'a>) -> Refutation {
        let mut arguments = Vec::new();
        let mut most = 0;
        for node in self.session.world().cluster().nodes() {
            if test.allows(&Value::Number(most)) {
                return None;
            }
            match self.refute_all((each, true), Some(node), goal) {
                Some(own) => arguments.extend(own),
                None => most += 1,
            }
        }

        (!test.allows(&Value::Number(most))).then_some(arguments)
    }

    /// Refutes a comparison that at least one node has to pass. `all` is not such a comparison,
    /// because it is true once every node has crashed.
    fn refute_quantified(&self, test: &Test<'a>, path: &Path, goal: &Goal<'a>) -> Refutation {
        let variable = path.tail.first()?;
        if (Quantifier::of(&path.head.name)? == Quantifier::All) == test.truth {
            return None;
        }

        let nodes = self.session.world().cluster().nodes();
        let owners =
            nodes.filter(|it| has_variable(self.session.facts(), it.index(), &variable.name));
        let refute = |node| {
            let mut goal = goal.clone();
            goal.0.push(test.about(Some(node), &path.tail)?);
            (self.theorems.rule_out)(&self.state, &goal)
        };
        owners.map(refute).collect()
    }

    fn theorem(&self, property: &str) -> Option<&'static Theorem> {
        if property != LINEARIZABILITY {
            return self.theorems.invariants.iter().find(|it| it.proves.contains(&property));
        }

        // A read could return a given value, so the history must include the write of that value.
        let has_every_write =
            starts_empty(self.session) || !self.session.world().given_writes().is_empty();
        (self.theorems.linearizability)(&self.state.premises).filter(|_| has_every_write)
    }

    fn safety(&self) -> Refutation {
        if self.session.world().invariants().iter().any(|it| self.theorem(it.name).is_none()) {
            return None;
        }

        let mut main = self.theorems.invariants.first()?.argument();
        main.reason = format!(
            "{} {}",
            tr!("Every step of the protocol preserves its invariants."),
            main.reason
        );

        let has_reads = self.session.world().protocol().profile().workload == Workload::Requests;
        if has_reads && (self.theorems.linearizability)(&self.state.premises).is_none() {
            main.reason =
                format!("{} {}", main.reason, tr!("The invariants do not rule out a stale read."));
        }
        Some(vec![main])
    }
}

/// The parts that must all have their truth values. An `and` or an `or` among them is a choice.
fn conjuncts(part: Literal) -> Vec<Literal> {
    match part {
        (Condition::Not(inner), truth) => conjuncts((inner, !truth)),
        (Condition::And(all), truth @ true) | (Condition::Or(all), truth @ false) => {
            all.iter().flat_map(|it| conjuncts((it, truth))).collect()
        }
        _ => vec![part],
    }
}
