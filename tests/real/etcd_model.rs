//! Our cluster of three members, driven like the real one.

use crate::etcd_cluster::{Name, SERVERS};
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::Session;
use quorarium_core::session::reporting::runner::end_of_scenario;

pub struct Model(Session);

impl Model {
    pub fn start(set_up: &str) -> Model {
        let text = format!("cluster etcd 3\n{set_up}\ntimeout A\nrun 100ms");
        Model(end_of_scenario(&text, "ours").ok().unwrap())
    }

    /// The error of the first line that fails, or `ok`.
    pub fn run(&mut self, lines: &[&str]) -> String {
        let failed =
            lines.iter().find_map(|line| self.0.perform(&parse_statement(line).unwrap()).err());
        failed.map_or("ok".to_string(), |error| error.message)
    }

    /// A node's variable, or `none` if there is no such node.
    pub fn variable(&self, node: &str, name: &str) -> String {
        let facts = self.0.facts();
        let place = facts.names().iter().position(|it| it == node);
        place.map_or("none".to_string(), |place| facts.variable(place, name).unwrap().to_string())
    }

    /// The members as one of them knows them, each with whether it is a learner.
    pub fn list(&self, name: Name) -> Vec<(Name, bool)> {
        let [voters, learners] = ["config", "learners"].map(|it| self.variable(name, it));
        let members = SERVERS.into_iter().filter(|it| voters.contains(it) || learners.contains(it));
        members.map(|it| (it, learners.contains(it))).collect()
    }

    /// Asks for a membership change, and returns the error that the step's sentence quotes, or `ok`.
    pub fn change(&mut self, line: &str) -> String {
        let possible = self.run(&[line]);
        let step = self.0.last_step();
        let sentence = self.0.tell(step, step).remove(0).says;
        sentence.split('"').nth(1).map_or(possible, str::to_string)
    }

    /// The result of a request, or `none` if there is none after 100 ms.
    pub fn request(&mut self, command: &str, member: Name) -> String {
        self.run(&[&format!("request {command} to {member}"), "run 100ms"]);
        self.variable("c1", "heard")
    }
}
