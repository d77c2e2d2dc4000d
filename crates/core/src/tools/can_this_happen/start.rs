//! What a run assumes about its given state: the values that were not stated, and elections that can have led to the logs.

mod elections;
mod possible;

use self::possible::Assumption;
use super::topics::declared;
use crate::session::Session;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;
use serde::Serialize;
use std::fmt;

/// The facts about a starting state that its `given` lines leave open. `quorarium run --assumed --json` prints the fields.
#[derive(Serialize)]
pub struct Start {
    /// The values that were not stated and are not empty.
    pub assumed: Vec<AssumedValues>,
    /// Those of the assumed values that the run starts without, because safety does not depend on them. Each is `NODE.NAME`.
    pub left_out: Vec<String>,
    /// The elections of one run that leads to the logs. There are none if no such run was found.
    pub elections: Vec<Election>,
}

/// Nodes with the same assumed values.
#[derive(Serialize)]
pub struct AssumedValues {
    pub nodes: Vec<String>,
    /// Each value as `NAME=VALUE`.
    pub values: Vec<String>,
}

#[derive(Serialize)]
pub struct Election {
    pub term: u64,
    pub leader: String,
    /// A quorum, which includes the leader.
    pub voters: Vec<String>,
    /// False if no log has an entry of this term.
    pub has_entries: bool,
}

impl Start {
    /// The facts about a session's given state, or `None` if it has none.
    pub fn of(session: &Session) -> Option<Start> {
        let given = session.history().setup().given.as_ref()?;
        let world = session.history().branches()[0].first_world();
        let grid = declared(world).grid?;
        let cluster = world.cluster();

        let mut all = Vec::new();
        for &variable in grid.list.iter().chain(grid.values) {
            for node in cluster.founders().iter().filter(|node| !given.stated.has(*node, variable))
            {
                let value = world.variable(node, variable);
                all.extend(value.map(|value| Assumption {
                    node,
                    variable,
                    value,
                    is_left_out: false,
                }));
            }
        }
        possible::complete(&mut all, given, world);

        let mut assumed: Vec<AssumedValues> = Vec::new();
        let mut left_out = Vec::new();
        for node in cluster.founders().iter() {
            let name = cluster.name(node).to_string();
            let mut values = Vec::new();
            for own in all.iter().filter(|own| own.node == node && !own.is_empty()) {
                values.push(format!("{}={}", own.variable, own.value));
                left_out.extend(own.is_left_out.then(|| format!("{name}.{}", own.variable)));
            }

            match assumed.iter_mut().find(|alike| alike.values == values) {
                Some(alike) => alike.nodes.push(name),
                None if values.is_empty() => {}
                None => assumed.push(AssumedValues { nodes: vec![name], values }),
            }
        }

        let elections = elections::find(world, &given.stated).unwrap_or_default();
        Some(Start { assumed, left_out, elections })
    }

    /// Each heading with its lines.
    pub fn sections(&self) -> Vec<(&'static str, Vec<String>)> {
        let values =
            |it: &AssumedValues| format!("{}: {}", it.nodes.join(", "), it.values.join(" "));
        let mut assumed: Vec<String> = self.assumed.iter().map(values).collect();
        assumed.push(tr!("Every other value that was not stated is empty.").to_string());
        if !self.left_out.is_empty() {
            let values = and_list(&self.left_out);
            assumed
                .push(tr!("The run leaves out {values}, which safety does not depend on.", values));
        }

        let mut sections = vec![(tr!("Assumed values"), assumed)];
        if !self.elections.is_empty() {
            sections.push((
                tr!("One way to reach these logs"),
                self.elections.iter().map(Election::sentence).collect(),
            ));
        }
        sections
    }
}

impl Election {
    fn sentence(&self) -> String {
        let Election { term, leader, .. } = self;
        let voters = and_list(&self.voters);
        match self.has_entries {
            true => tr!("Term {term}: {leader} is elected by {voters}.", term, leader, voters),
            false => tr!(
                "Term {term}: {leader} is elected by {voters}, but no log has an entry of this term.",
                term,
                leader,
                voters
            ),
        }
    }
}

impl fmt::Display for Start {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (heading, lines) in self.sections() {
            writeln!(f, "{heading}:")?;
            lines.iter().try_for_each(|line| writeln!(f, "  {line}"))?;
        }
        Ok(())
    }
}
