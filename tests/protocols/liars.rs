//! Random Byzantine nodes against the protocols that tolerate only crashes.

use quorarium_core::catalog::find_protocol;
use quorarium_core::session::exporting::swarm_export::scenario;
use quorarium_core::session::reporting::runner::{end_of_scenario, run_scenario};
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::swarm::{self, Failure, SwarmOptions, shrink};
use std::collections::BTreeSet;

fn protocol(name: &str) -> &'static dyn AnyProtocol {
    find_protocol(name).and_then(|entry| entry.protocol()).unwrap()
}

#[test]
fn one_liar_breaks_raft_and_paxos_and_the_counterexample_replays() {
    for (name, invariant) in [("raft", "State Machine Safety"), ("paxos", "Agreement")] {
        let (protocol, failure) = (protocol(name), Failure::Invariant(invariant));
        let options = SwarmOptions {
            events: 300,
            liars: Some(1),
            awaits: Some(failure),
            ..Default::default()
        };
        let seed = (1..500).find(|seed| swarm::run(protocol, *seed, &options).found.is_some());
        let shortest = shrink::shortest(protocol, seed.expect(name), &options, failure).unwrap();
        let text = scenario(&shortest, failure);
        assert!(text.contains("\nbyzantine "), "{text}");
        assert_eq!(run_scenario(&text, "test", false).complaint, "", "{text}");
    }
}

/// A lie can put an honest node into a state that its own rules never reach.
#[test]
fn no_lie_makes_an_honest_node_panic() {
    let never = Some(Failure::Invariant(""));
    for name in ["raft", "paxos"] {
        let options =
            SwarmOptions { events: 600, liars: Some(2), awaits: never, ..Default::default() };
        let events: u64 =
            (1..=150).map(|seed| swarm::run(protocol(name), seed, &options).events).sum();
        assert!(events > 150 * 300, "{name} ran only {events} events");
    }
}

/// The reference of the scenario language prints the declared fields.
#[test]
fn the_declared_fields_are_those_that_the_menus_offer() {
    for text in [
        "cluster raft 3\nset pre-vote on\nbyzantine A B C\ntimeout A\nsettle\ncrash C\nrequest x=1\n\
         settle\nsnapshot A\nrestart C\nheartbeat A\nsettle\ntransfer to B\nsettle",
        "cluster paxos proposers=2 acceptors=3 learners=1\nbyzantine P1 P2 A1 A2 A3\n\
         propose P2 tea n=5\nsettle\npropose P1 milk\nsettle",
        "cluster pbft 4\nset checkpoint-interval 2\nbyzantine A B C D\nrequest x=1\nsettle\ncrash A\n\
         request y=2 to C\nrun 2s\nrestart A\nrequest z=3 to B\nrun 2s",
    ] {
        let mut session =
            end_of_scenario(text, "test").unwrap_or_else(|it| panic!("{}", it.complaint));
        let mut offered = BTreeSet::new();
        session.seek(0);
        while session.position() < session.last_step() && session.step() {
            let world = session.world();
            for message in world.labels().filter(|it| it.to.node().is_some()) {
                for offer in world.lies(message.number) {
                    let Action::Change(_, lie) = offer.action else { panic!("{offer:?}") };
                    offered.insert(format!("{}.{}", message.kind, lie.field));
                }
            }
        }

        let fields = session.world().protocol().changeable_fields().iter();
        let declared =
            fields.flat_map(|it| it.messages.iter().map(|kind| format!("{kind}.{}", it.name)));
        assert_eq!(offered, declared.collect());
    }
}
