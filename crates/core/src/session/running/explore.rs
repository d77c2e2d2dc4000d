//! A scenario's `always` and `never` lines as something for the model checker to look for.

mod goals;

pub(crate) use goals::Goals;

use super::checks::actual_values;
use crate::scenario::condition::{Condition, Expr};
use crate::scenario::phrase::CheckVerb;
use crate::scenario::vocabulary::TIMER;
use crate::session::Session;
use crate::session::exporting::swarm_export::moves;
use crate::session::resolving::facts::{Observed, history_has};
use crate::session::resolving::resolve::client_of;
use quorarium_engine::model_checker::Watch;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::World;
use std::rc::Rc;

/// The globals that are not part of a state. The search has no clock, and merges schedules that differ only in their
/// messages and replies so far.
const NOT_IN_A_STATE: [&str; 9] = [
    "time",
    "inFlight",
    "lost",
    "sent",
    "delivered",
    "waiting",
    "answered",
    "latency",
    "throughput",
];

/// A schedule that violates an `always` or `never` line.
pub struct Violation {
    /// The line.
    pub line: String,
    /// A scenario that replays the schedule, and then expects what the line rules out.
    pub scenario: String,
}

/// A world that a search has reached.
struct Reached<'a> {
    world: &'a World,
    /// The world before the first step, if the conditions may read the history.
    first: Option<&'a World>,
    cited: &'a [&'static Rule],
    variables: &'a [String],
    asked_at: u64,
}

impl Observed for Reached<'_> {
    fn world(&self) -> &World {
        self.world
    }

    fn cited_rules(&self) -> &[&'static Rule] {
        self.cited
    }

    fn known_variables(&self) -> &[String] {
        self.variables
    }

    fn asked_at(&self) -> u64 {
        self.asked_at
    }

    fn has_held(&self, property: &str) -> Result<bool, String> {
        let first = self.first.filter(|_| !is_invariant(self.world, property));
        let of_history = first.and_then(|first| history_has(self.world, first, property));
        of_history
            .unwrap_or_else(|| Ok(self.world.breaches().iter().all(|it| it.invariant != property)))
    }
}

impl Session {
    /// The `always` and `never` lines that are in force.
    pub fn watched_lines(&self) -> Vec<String> {
        self.checks
            .watchers()
            .iter()
            .map(|(verb, condition)| format!("{verb} {condition}"))
            .collect()
    }

    /// The conditions of those lines.
    pub(crate) fn watched_conditions(&self) -> Vec<Condition> {
        self.checks.watchers().iter().map(|(_, condition)| condition.clone()).collect()
    }

    /// A watch that is true in any state where one of these lines is violated or cannot be evaluated, or `None` if there
    /// are no such lines. It is an error if a line depends on something that the search does not track.
    pub fn search_watch(&self) -> Result<Option<Watch>, String> {
        for (verb, condition) in self.checks.watchers() {
            let mut terms = condition.terms().into_iter().flatten();
            if let Some(term) =
                terms.find(|it| is_timed(self.world(), it) || is_history(self.world(), it))
            {
                return Err(format!(
                    "cannot check `{verb} {condition}` on every schedule, because {term} depends on timing or on the history, and the search keeps only the state of the nodes"
                ));
            }
        }
        let (watchers, variables) =
            (self.checks.watchers().to_vec(), self.facts().variable_names());
        let steps = self.checks.asked_at.clone();
        let watch: Watch = Rc::new(move |world, cited| {
            watchers.iter().zip(&steps).any(|((verb, condition), &asked_at)| {
                let facts = Reached { world, first: None, cited, variables: &variables, asked_at };
                condition.holds(&facts) != Ok(*verb == CheckVerb::Always)
            })
        });
        Ok((!self.checks.watchers().is_empty()).then_some(watch))
    }

    /// The line that a schedule violates, for a schedule that made [`Session::search_watch`] true. It is an error if a line
    /// cannot be evaluated there.
    pub fn violation(&self, actions: &[Action]) -> Result<Violation, String> {
        let (last, earlier) = actions.split_last().ok_or("the schedule is empty")?;
        let mut world = self.world().clone();
        let mut lines = moves(&mut world, earlier);
        let event = world.clone().perform(last, false)?;
        let cited: Vec<_> = event.iter().flat_map(|it| &it.citations).map(|it| it.rule).collect();
        lines.extend(moves(&mut world, std::slice::from_ref(last)));
        let variables = &self.facts().variable_names();
        for ((verb, condition), &asked_at) in
            self.checks.watchers().iter().zip(&self.checks.asked_at)
        {
            let facts = Reached { world: &world, first: None, cited: &cited, variables, asked_at };
            let line = format!("{verb} {condition}");
            let outcome = match (
                verb,
                condition
                    .holds(&facts)
                    .map_err(|why| format!("cannot evaluate `{line}`: {why}"))?,
            ) {
                (CheckVerb::Always, false) => Condition::Not(Box::new(condition.clone())),
                (CheckVerb::Never, true) => condition.clone(),
                _ => continue,
            };
            lines.push(format!(
                "# This violates `{line}`{}\nexpect {outcome}\n",
                actual_values(condition, &facts)
            ));
            return Ok(Violation { line, scenario: self.to_scenario() + &lines.join("\n") });
        }
        Err("the schedule violates no `always` or `never` line".to_string())
    }
}

fn is_invariant(world: &World, name: &str) -> bool {
    world.protocol().invariants().iter().any(|it| it.name == name)
}

/// True if a term reads a clock or counts messages.
fn is_timed(world: &World, term: &Expr) -> bool {
    let Expr::Path(path) = term else { return false };
    let protocol = world.protocol();
    let is_timer = |name: &str| {
        name == TIMER
            || (0..protocol.timer_count()).any(|at| protocol.timer(at).variable == Some(name))
    };

    path.tail.iter().chain([&path.head]).any(|it| is_timer(&it.name))
        || NOT_IN_A_STATE.contains(&&*path.head.name)
}

/// True if a term reads a client's reply or a property of the whole history.
fn is_history(world: &World, term: &Expr) -> bool {
    match term {
        Expr::Holds(name) => !is_invariant(world, name),
        Expr::Path(path) => {
            let owner = &path.head.name;
            client_of(&owner.to_ascii_lowercase()).is_some()
                && !path.tail.is_empty()
                && !world.cluster().names().contains(owner)
        }
        Expr::Count(_) | Expr::Literal(_) | Expr::List(_) => false,
    }
}
