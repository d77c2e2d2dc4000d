//! The guesses that Find a bug offers, and which of them a counterexample bears out.

use super::Case;
use crate::catalog::about;
use crate::scenario::parse::parse_statement;
use crate::session::opening::open::open_scenario;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::sim::swarm::Failure;
use quorarium_engine::sim::world::World;

/// What a counterexample says about a guess.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Credit {
    /// It is the failure that the search looked for.
    Intended,
    /// It has happened too by the end of the run.
    Happens,
    /// It happens if the run goes on without any further fault.
    Follows,
    /// The run does not show it.
    NotSeen,
}

impl Case {
    /// The answers that the reader can guess from: the real failure, and violations of two other invariants. Their order
    /// depends only on the rule.
    pub fn guesses(&self) -> Vec<&'static str> {
        let others = Case::all(self.protocol)
            .into_iter()
            .filter(|it| it.failure.theorem() != self.failure.theorem());
        let others: Vec<&str> = others.map(|it| it.description()).collect();
        // The two ends of the list are the least alike.
        let mut all: Vec<&str> = others
            .first()
            .into_iter()
            .chain(others.iter().rfind(|it| **it != others[0]))
            .copied()
            .collect();
        if all.is_empty() {
            all.push("Nothing: the rule is only an optimization");
        }
        let position = about::rule(self.rule.id).map_or(0, |row| row.position);
        all.insert(position % (all.len() + 1), self.description());
        all
    }

    /// Judges each of the guesses by the scenario of a counterexample.
    pub fn credits(&self, scenario: &str) -> Vec<Credit> {
        let worlds = self.continued(scenario);
        let cases = Case::all(self.protocol);

        let credit = |guess: &str| {
            let failures: Vec<Failure> =
                cases.iter().filter(|it| it.description() == guess).map(|it| it.failure).collect();
            let has_happened = |world: &World| failures.iter().any(|it| it.has_happened(world));
            match worlds.iter().position(has_happened) {
                _ if guess == self.description() => Credit::Intended,
                Some(0) => Credit::Happens,
                Some(_) => Credit::Follows,
                None => Credit::NotSeen,
            }
        };
        self.guesses().into_iter().map(credit).collect()
    }

    /// The world at the end of a counterexample, and after each stage of its plainest continuation.
    ///
    /// A minimal run stops at the first sign of trouble, often a step before what the reader has guessed.
    fn continued(&self, scenario: &str) -> Vec<World> {
        let Ok(opened) = open_scenario(scenario) else { return Vec::new() };
        let mut session = opened.session;
        let has_writes = self.protocol.profile().workload == Workload::Requests;
        let lines = ["settle", "request next=1 as c5", "settle"];

        let mut worlds = vec![session.world().clone()];
        for line in &lines[..if has_writes { lines.len() } else { 1 }] {
            let Ok(statement) = parse_statement(line) else { continue };
            session.perform_regardless(&statement);
            worlds.push(session.world().clone());
        }
        worlds
    }
}
