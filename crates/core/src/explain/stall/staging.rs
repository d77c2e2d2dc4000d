//! Undoes an author's staging: the messages, timers and elections that a story moves by hand.

use crate::session::Session;
use crate::session::typed_line::READER;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::options::OptionSpec;
use quorarium_engine::sim::world::World;

impl Session {
    /// The statements after which the cluster runs by itself, as it does in a new lab.
    pub fn unstaging(&self) -> Vec<String> {
        let world = self.world();
        let mut statements = Vec::new();
        statements.extend(world.network_manual().then(|| "network auto".to_string()));
        statements.extend(world.timers_manual().then(|| "timers auto".to_string()));
        statements.extend(world.held_messages().map(|held| format!("release #{}", held.number)));

        if let Some(option) = oracle_option(world) {
            statements.extend(last_choice(world));
            statements.push(format!("set {} {}", option.name, option.default));
        }
        statements
    }

    /// Performs those statements.
    pub fn unstage(&mut self) {
        // The page downloads the parser later, so it is reached through its reader.
        let read = |line: &String| (READER.get()?.read_line)(self, line, false).ok();
        for statement in Vec::from_iter(self.unstaging().iter().filter_map(read).flatten()) {
            let _ = self.perform(&statement);
        }
    }

    /// The statement with which the oracle names a running node as the leader of all that it reaches, if there is an oracle.
    pub fn oracles_choice(&self, leader: NodeId) -> Option<String> {
        let world = self.world();
        let is_possible =
            world.protocol().has_oracle(world.settings()) && world.host(leader).is_awake();
        is_possible.then(|| election(world, leader))
    }
}

/// The option that has put an oracle in place of the protocol's own election.
fn oracle_option(world: &World) -> Option<&'static OptionSpec> {
    let protocol = world.protocol();
    if !protocol.has_oracle(world.settings()) {
        return None;
    }

    world.settings().iter().map(|(option, _)| option).find(|option| {
        let mut settings = world.settings().clone();
        settings.set(option.name, option.default).is_ok() && !protocol.has_oracle(&settings)
    })
}

/// Nodes that are waiting for the oracle have no timer, so they would never start an election. The oracle therefore names one
/// more leader for them.
fn last_choice(world: &World) -> Option<String> {
    let leader = world.best_candidate()?;
    let group = world.reachable_voters(leader);
    let are_waiting = group.iter().all(|it| world.host(it).timers.iter().all(Option::is_none));
    are_waiting.then(|| election(world, leader))
}

fn election(world: &World, leader: NodeId) -> String {
    let cluster = world.cluster();
    let names =
        Vec::from_iter(world.reachable_voters(leader).iter().map(|voter| cluster.name(voter)));
    format!("elect {} with {}", cluster.name(leader), names.join(" "))
}
