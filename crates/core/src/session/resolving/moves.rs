//! What a reader can do on the picture, and the move to which a stop invites them.

use super::resolve;
use crate::language::{lookup, tr};
use crate::protocol::cluster::{ClientId, NodeId, NodeSet};
use crate::scenario::invitation::Invitation;
use crate::scenario::phrase::{MessageVerb, NodeVerb};
use crate::scenario::statement::{AnnotationKind, Statement};
use crate::session::Session;
use crate::sim::world::World;

/// The client of a request that names none.
const USUAL_CLIENT: &str = "c1";

/// An action, reduced to its effect, so that a stroke around C, Cut off and `partition C | A B` are all equal.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Move {
    Crash(NodeId),
    Restart(NodeId),
    Timeout(NodeId),
    /// The directed links that it cuts, and that were whole.
    Cut(Vec<(NodeId, NodeId)>),
    /// The directed links that it heals, and that were cut.
    Heal(Vec<(NodeId, NodeId)>),
    Request {
        client: ClientId,
        to: NodeId,
        command: String,
    },
    Propose {
        proposer: NodeId,
        value: String,
    },
    Deliver(u64),
    Drop(u64),
}

impl Move {
    /// The move that a statement would be now, if it is one.
    pub fn of(statement: &Statement, world: &World) -> Option<Move> {
        let cluster = world.cluster();
        let node = |word| resolve::node(cluster, word).ok();
        let node_or_leader = |word| node(word).or(world.leader());
        let changed = |links: Vec<(NodeId, NodeId)>, is_cut: bool| {
            let pairs =
                cluster.nodes().flat_map(|from| cluster.others(from).map(move |to| (from, to)));
            let changes = |link: &(NodeId, NodeId)| {
                links.contains(link) && world.links().is_cut(link.0, link.1) == is_cut
            };
            pairs.filter(changes).collect()
        };

        Some(match statement {
            Statement::Node(NodeVerb::Crash, word) => Move::Crash(node_or_leader(word)?),
            Statement::Node(NodeVerb::Restart, word) => Move::Restart(node(word)?),
            Statement::Node(NodeVerb::Isolate, word) => {
                Move::Cut(changed(resolve::around(world, node_or_leader(word)?), false))
            }
            Statement::Timeout { node: word, .. } => Move::Timeout(node_or_leader(word)?),
            Statement::Partition(groups) => {
                Move::Cut(changed(resolve::between(cluster, groups).ok()?, false))
            }
            Statement::Cut(links) => {
                Move::Cut(changed(resolve::directions(cluster, links).ok()?, false))
            }
            Statement::Heal(links) if links.is_empty() => {
                Move::Heal(changed(world.links().cuts().collect(), true))
            }
            Statement::Heal(links) => {
                Move::Heal(changed(resolve::directions(cluster, links).ok()?, true))
            }
            Statement::Request { command, client, to } => Move::Request {
                client: match client {
                    Some(word) => resolve::client(cluster, word).ok()?,
                    None => resolve::client_of(USUAL_CLIENT)?,
                },
                to: to.as_ref().and_then(node).or(world.leader()).unwrap_or_default(),
                command: command.to_string(),
            },
            Statement::Propose { proposer, value, .. } => {
                Move::Propose { proposer: node(proposer)?, value: value.text.clone() }
            }
            Statement::Message(verb @ (MessageVerb::Deliver | MessageVerb::Drop), selector) => {
                let number = *resolve::messages(world, selector).ok()?.first()?;
                if *verb == MessageVerb::Drop { Move::Drop(number) } else { Move::Deliver(number) }
            }
            _ => return None,
        })
    }

    /// The two sides of the links that it cuts or heals. The smaller one comes first.
    pub fn sides(&self) -> Option<[NodeSet; 2]> {
        let (Move::Cut(links) | Move::Heal(links)) = self else { return None };
        let across = |node: NodeId| -> NodeSet {
            let ends = links.iter().flat_map(|(from, to)| [(*from, *to), (*to, *from)]);
            ends.filter(|(end, _)| *end == node).map(|(_, other)| other).collect()
        };

        let far = across(links.first()?.0);
        let mut sides = [across(far.iter().next()?), far];
        sides.sort_by_key(|side| side.len());
        Some(sides)
    }

    /// The same, if one line can stand for it: all of its links are connected, and each runs from one side to the other.
    #[doc(hidden)]
    pub fn two_sides(&self) -> Option<[NodeSet; 2]> {
        let (Move::Cut(links) | Move::Heal(links)) = self else { return None };
        let ends = || links.iter().flat_map(|(from, to)| [(*from, *to), (*to, *from)]);
        let across = |side: NodeSet| -> NodeSet {
            ends().filter(|(end, _)| side.contains(*end)).map(|(_, other)| other).collect()
        };

        // Some links between the sides may be cut already, so a side can take several rounds to find.
        let mut near = NodeSet::from(links.first()?.0);
        while across(across(near)) != near {
            near = across(across(near));
        }

        let far = across(near);
        let is_covered = ends().all(|(end, _)| (near | far).contains(end));
        if !is_covered || !(near & far).is_empty() {
            return None;
        }
        Some(if near.len() <= far.len() { [near, far] } else { [far, near] })
    }

    /// The node that it cuts off from several others.
    fn isolated(&self) -> Option<NodeId> {
        let [few, many] = self.two_sides()?;
        few.iter().next().filter(|_| few.len() == 1 && many.len() > 1)
    }

    fn is_one_link(&self) -> bool {
        self.two_sides().is_some_and(|[_, many]| many.len() == 1)
    }

    /// Its name on a button.
    fn label(&self, world: &World) -> String {
        let name = |node: &NodeId| world.cluster().name(*node);
        match self {
            Move::Crash(node) => tr!("Crash {name}", name = name(node)),
            Move::Restart(node) => tr!("Restart {name}", name = name(node)),
            Move::Timeout(node) => tr!("Time out {name}", name = name(node)),
            Move::Cut(_) if let Some(node) = self.isolated() => {
                tr!("Cut off {name}", name = name(&node))
            }
            Move::Cut(_) if self.is_one_link() => tr!("Cut the link").into(),
            Move::Cut(_) => tr!("Split the network").into(),
            Move::Heal(_) => tr!("Heal the network").into(),
            Move::Request { .. } => tr!("Send the request").into(),
            Move::Propose { value, .. } => tr!("Propose {value}", value),
            Move::Deliver(_) => tr!("Deliver the message").into(),
            Move::Drop(_) => tr!("Drop the message").into(),
        }
    }

    /// Tells the reader that they have made it, in a clause without a period.
    #[doc(hidden)]
    pub fn told(&self, world: &World) -> String {
        let name = |node: &NodeId| world.cluster().name(*node);
        match self {
            Move::Crash(node) => tr!("You crashed {name}", name = name(node)),
            Move::Restart(node) => tr!("You restarted {name}", name = name(node)),
            Move::Timeout(node) => tr!("You triggered {name}'s timer", name = name(node)),
            Move::Cut(_) if let Some(node) = self.isolated() => {
                tr!("You cut off {name}", name = name(&node))
            }
            Move::Cut(_) if self.is_one_link() => tr!("You cut a link").into(),
            Move::Cut(_) => tr!("You split the network").into(),
            Move::Heal(_) if self.is_one_link() => tr!("You healed a link").into(),
            Move::Heal(_) => tr!("You healed the network").into(),
            Move::Request { .. } => tr!("You sent a request").into(),
            Move::Propose { value, .. } => tr!("You proposed {value}", value),
            Move::Deliver(_) => tr!("You delivered a message").into(),
            Move::Drop(_) => tr!("You dropped a message").into(),
        }
    }
}

/// The move that a stop hands to the reader.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct InvitedMove {
    pub action: Move,
    /// The author's statement for it.
    pub statement: String,
    /// The label of the main button.
    pub label: String,
    /// True if the other nodes are offered too.
    pub is_any: bool,
}

impl InvitedMove {
    pub(crate) fn new(
        invitation: Invitation,
        statement: &Statement,
        session: &Session,
    ) -> Option<InvitedMove> {
        let _names = session.use_display_names();
        let action = Move::of(statement, session.world())?;
        Some(InvitedMove {
            label: invitation.label.unwrap_or_else(|| action.label(session.world())),
            statement: statement.to_string(),
            is_any: invitation.is_any,
            action,
        })
    }
}

impl Session {
    /// The move to which a story invites its reader at the present step.
    #[doc(hidden)]
    pub fn invited_move(&self) -> Option<InvitedMove> {
        let history = self.history();
        history.ancestry().into_iter().find_map(|(index, shared)| {
            let branch = &history.branches()[index];
            let line = branch.remarks().iter().find(|line| {
                line.kind == AnnotationKind::Invite
                    && line.at.step == self.position()
                    && line.at < shared
            })?;
            let (_, action) =
                branch.actions().get((line.at.actions - branch.begins().actions) as usize)?;

            let mut invitation = Invitation::parse(&line.text).ok()?;
            invitation.label = invitation.label.map(|label| lookup(&label).to_string());
            InvitedMove::new(invitation, &self.statement_of(action)?, self)
        })
    }
}
