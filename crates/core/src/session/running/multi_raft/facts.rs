//! The facts of a Multi-Raft cluster that conditions can read. Its stores take the role of nodes.

use super::perform::stores;
use crate::catalog::find_protocol;
use crate::scenario::evaluate::Facts;
use crate::scenario::word::unknown;
use crate::session::resolving::facts::{
    LINEARIZE_BUDGET, domain, is_linearizable, roles, unknown_among,
};
use crate::session::resolving::resolve::client_of;
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::invariants::OUTCOMES;
use quorarium_engine::multi_raft::variables::{GLOBALS, Named, OF_CLIENTS, OF_RANGES, OF_STORES};
use quorarium_engine::multi_raft::{MultiRaft, store_name};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::domain::Domain;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocol::variables::{Contents, Variables};
use quorarium_engine::sim::linearize;

fn names<T>(table: &[Named<T>]) -> Vec<String> {
    table.iter().map(|(name, _)| name.to_string()).collect()
}

fn read<T>(multi_raft: &MultiRaft, table: &[Named<T>], name: &str, owner: T) -> Option<Value> {
    table.iter().find(|(known, _)| *known == name).map(|(_, value)| value(multi_raft, owner))
}

/// The variables of the replica on a store. Its log is indexed from 1, with `-` for each entry that a snapshot covers.
fn replica(multi_raft: &MultiRaft, range: RangeId, node: NodeId) -> Value {
    let lost = ["role", "state", "commitIndex", "lastApplied"].map(|name| (name, Value::None));
    let mut all = [&lost[..], &multi_raft.variables(range, node)].concat();
    if let Some((_, Value::Number(covered))) =
        all.iter().find(|it| it.0 == "snapshotIndex").cloned()
        && let Some((_, Value::List(log))) = all.iter_mut().find(|it| it.0 == "log")
    {
        *log = (0..covered).map(|_| Value::from_text("-")).chain(log.drain(..)).collect();
    }
    all.into_iter().map(|(name, value)| (name.to_string(), value)).collect()
}

/// The variables of stores and of their replicas.
static VARIABLES: Variables = Variables {
    numbered: &["log"],
    contents: &[("replicas", Contents::Number), ("electionTimeout", Contents::Duration)],
    ..Variables::NONE
};

impl Facts for MultiRaft {
    fn variables(&self) -> &Variables {
        &VARIABLES
    }

    fn names(&self) -> Vec<String> {
        self.all_stores().iter().map(store_name).collect()
    }

    fn is_up(&self, node: usize) -> bool {
        self.variable(node, "up") == Some(Value::Bool(true))
    }

    fn leader(&self) -> Option<usize> {
        None
    }

    fn variable(&self, node: usize, name: &str) -> Option<Value> {
        read(self, OF_STORES, name, NodeId(node as u8))
    }

    fn variable_names(&self) -> Vec<String> {
        names(OF_STORES)
    }

    fn global(&self, name: &str) -> Option<Value> {
        read(self, GLOBALS, name, ())
    }

    fn global_names(&self) -> Vec<String> {
        names(GLOBALS)
    }

    /// All values of a range that does not exist yet are `none`, so that a scenario can wait for them.
    fn field(&self, owner: &str, name: &str) -> Option<Result<Value, String>> {
        if let Some(client) = client_of(&owner.to_ascii_lowercase()) {
            return Some(
                read(self, OF_CLIENTS, name, client)
                    .ok_or_else(|| unknown("client variable", name, &names(OF_CLIENTS))),
            );
        }
        let range = RangeId::parse(owner)?;
        let known = || [names(OF_RANGES), self.names()].concat();
        if range.index() >= self.history().present.ranges.len() {
            let value = known().iter().any(|it| it == name).then_some(Value::None);
            return Some(value.ok_or_else(|| unknown("range variable", name, &known())));
        }
        let on_store = || {
            stores(self).node(name).map(|store| {
                self.node_on(range, store).map_or(Value::None, |node| replica(self, range, node))
            })
        };
        Some(
            read(self, OF_RANGES, name, range)
                .or_else(on_store)
                .ok_or_else(|| unknown("range variable", name, &known())),
        )
    }

    fn holds(&self, property: &str) -> Result<bool, String> {
        const LINEARIZABILITY: &str = "Linearizability";
        let mut known: Vec<&str> = self.invariants().iter().map(|it| it.name).collect();
        if known.contains(&property) {
            return Ok(self.breaches().iter().all(|it| it.invariant != property));
        }
        if property == LINEARIZABILITY {
            return is_linearizable(linearize::check(self.calls(), LINEARIZE_BUDGET));
        }
        known.extend(OUTCOMES.iter().map(|(name, _)| *name).chain([LINEARIZABILITY]));
        let outcome = OUTCOMES.iter().find(|(name, _)| *name == property);
        outcome.map(|(_, holds)| holds(self)).ok_or_else(|| unknown("property", property, &known))
    }

    fn domain(&self, name: &str) -> Option<Domain<Vec<&'static str>>> {
        let invariants = || self.invariants().iter().map(|it| it.name).collect();
        let raft = || Some(find_protocol("raft")?.protocol()?.profile());
        match name {
            "violated" => Some(Domain::Word(invariants())),
            "broken" => Some(Domain::Words(invariants())),
            "leader" => Some(Domain::Node),
            "members" | "learners" | "replicas" | "lagging" => Some(Domain::Nodes),
            "role" => Some(Domain::Word(roles(raft()?))),
            "disk" | "log" => domain(raft()?, name),
            _ => None,
        }
    }

    fn cited(&self, name: &str) -> Result<bool, String> {
        let rules = self.options().rules();
        let rule =
            rules.iter().find(|it| it.is_named(name)).ok_or_else(|| unknown_among(&rules, name))?;
        Ok(MultiRaft::cited(self).contains(rule))
    }
}
