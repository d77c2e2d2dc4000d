//! What a run assumes about its given state: the values that were not stated, and elections that can have led to the logs.

mod elections;

use super::topics::declared;
use crate::language::tr;
use crate::protocol::value::Value;
use crate::session::Session;
use crate::wording::and_list;
use serde::Serialize;
use std::fmt;

/// The facts about a starting state that its `given` lines leave open. `quorarium run --assumed --json` prints the fields.
#[derive(Serialize)]
#[non_exhaustive]
pub struct Start {
    /// The values that were not stated and are not empty.
    pub assumed: Vec<AssumedValues>,
    /// The elections of one run that leads to the logs. There are none if no such run was found.
    pub elections: Vec<Election>,
}

/// Nodes with the same assumed values.
#[derive(Serialize)]
#[non_exhaustive]
pub struct AssumedValues {
    pub nodes: Vec<String>,
    /// Each value as `NAME=VALUE`.
    pub values: Vec<String>,
}

#[derive(Serialize)]
#[non_exhaustive]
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
        let stated = &session.history().setup().given.as_ref()?.stated;
        let world = session.history().branches()[0].first_world();
        let grid = declared(world).grid?;
        let cluster = world.cluster();

        let mut assumed: Vec<AssumedValues> = Vec::new();
        for node in cluster.founders().iter() {
            let unstated =
                grid.list.iter().chain(grid.values).filter(|name| !stated.has(node, name));
            let pair = |name: &&str| match world.variable(node, name)? {
                Value::None => None,
                Value::List(items) if items.is_empty() => None,
                value => Some(format!("{name}={value}")),
            };
            let (name, values) =
                (cluster.name(node).to_string(), unstated.filter_map(pair).collect::<Vec<_>>());

            match assumed.iter_mut().find(|it| it.values == values) {
                Some(alike) => alike.nodes.push(name),
                None if values.is_empty() => {}
                None => assumed.push(AssumedValues { nodes: vec![name], values }),
            }
        }
        Some(Start { assumed, elections: elections::find(world, stated).unwrap_or_default() })
    }

    /// Each heading with its lines.
    pub fn sections(&self) -> Vec<(&'static str, Vec<String>)> {
        let values =
            |it: &AssumedValues| format!("{}: {}", it.nodes.join(", "), it.values.join(" "));
        let mut assumed: Vec<String> = self.assumed.iter().map(values).collect();
        assumed.push(tr!("Every other value that was not stated is empty.").to_string());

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
