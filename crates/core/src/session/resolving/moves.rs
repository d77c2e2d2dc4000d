//! What a reader can do on the picture, and the move to which a stop invites them.

mod others;

use super::resolve;
use super::typed_words::Dictionary;
use crate::scenario::invitation::Invitation;
use crate::scenario::phrase::{MessageVerb, NodeVerb, Selector};
use crate::scenario::recovery::DiskStatement;
use crate::scenario::statement::{RECIPE, Statement};
use crate::services::recipe::resource;
use crate::session::Session;
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::sim::history::AnnotationKind;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{fill as fill_in, lookup, msg, tr};

/// An action, reduced to its effect, so that a stroke around C, Cut off and `partition C | A B` are all equal.
#[derive(Clone, Debug, PartialEq, Eq)]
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
    /// Any other action. Its statement has the names and the numbers that the author's words stand for.
    Other {
        statement: Box<Statement>,
        actor: Actor,
    },
}

/// Whoever makes a move, or whatever it is done to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Actor {
    Node(NodeId),
    /// A client that is not a node.
    Client(ClientId),
    Message(u64),
    /// The resource that a lock protects.
    Resource(NodeId),
}

impl Actor {
    fn of_client(client: ClientId, world: &World) -> Actor {
        world.cluster().client(client).map_or(Actor::Client(client), Actor::Node)
    }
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
            Statement::Timeout { node: word, timer: Some(timer) }
                if timer.text == NodeVerb::Heartbeat.word() =>
            {
                Move::other(&Statement::Node(NodeVerb::Heartbeat, word.clone()), world)?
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
            Statement::Request { command, client, to } => {
                let client = match client {
                    Some(word) => resolve::client(cluster, word).ok()?,
                    None => resolve::USUAL_CLIENT,
                };
                let to = to.as_ref().and_then(node).or(world.usual_server(client));
                Move::Request { client, to: to.unwrap_or_default(), command: command.to_string() }
            }
            Statement::Propose { proposer, value, .. } => {
                Move::Propose { proposer: node(proposer)?, value: value.text.clone() }
            }
            Statement::Message(verb @ (MessageVerb::Deliver | MessageVerb::Drop), selector) => {
                let number = *resolve::messages(world, selector).ok()?.first()?;
                if *verb == MessageVerb::Drop { Move::Drop(number) } else { Move::Deliver(number) }
            }
            _ if statement.is_action() => Move::other(statement, world)?,
            _ => return None,
        })
    }

    fn other(statement: &Statement, world: &World) -> Option<Move> {
        let (cluster, leader) = (world.cluster(), world.leader());
        let mut statement = Dictionary::of(world).standard(statement, leader).ok()?;

        let actor = match &mut statement {
            Statement::Message(_, messages)
            | Statement::Delay { messages, .. }
            | Statement::Change { messages, .. } => {
                let number = *resolve::messages(world, messages).ok()?.first()?;
                *messages = Selector::Number(number);
                Actor::Message(number)
            }
            Statement::Retry(client) => {
                Actor::of_client(resolve::client(cluster, client).ok()?, world)
            }
            Statement::Set { option, .. }
                if let Some(node) = resource::set_by(&option.text, cluster) =>
            {
                Actor::Resource(node)
            }
            // The leader stands in for the whole cluster, and for a server that it has yet to add.
            Statement::Reconfigure(_) => Actor::Node(leader.unwrap_or_default()),
            other => {
                let named = other.nodes_mut().iter().find_map(|word| cluster.node(&word.text));
                Actor::Node(named.or(leader).unwrap_or_default())
            }
        };
        Some(Move::Other { statement: Box::new(statement), actor })
    }

    /// Its actor. That of a cut is a node on the smaller side.
    pub fn actor(&self, world: &World) -> Option<Actor> {
        Some(match self {
            Move::Crash(node)
            | Move::Restart(node)
            | Move::Timeout(node)
            | Move::Propose { proposer: node, .. } => Actor::Node(*node),
            Move::Cut(_) | Move::Heal(_) => {
                // Of the two ends of one link, the later node is the client or the component.
                let [few, many] = self.two_sides().or(self.sides())?;
                let nodes = if many.len() == 1 { few | many } else { few };
                Actor::Node(nodes.iter().max()?)
            }
            Move::Request { client, .. } => Actor::of_client(*client, world),
            Move::Deliver(number) | Move::Drop(number) => Actor::Message(*number),
            Move::Other { actor, .. } => *actor,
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
    pub(crate) fn isolated(&self) -> Option<NodeId> {
        let [few, many] = self.two_sides()?;
        few.iter().next().filter(|_| few.len() == 1 && many.len() > 1)
    }

    fn is_one_link(&self) -> bool {
        self.two_sides().is_some_and(|[_, many]| many.len() == 1)
    }

    /// Its name on a tag, which stands on the actor and so need not name it. Other moves have their label there too.
    pub fn verb(&self) -> Option<&'static str> {
        Some(lookup(match self {
            Move::Crash(_) => msg!("Crash"),
            Move::Restart(_) => msg!("Restart"),
            Move::Timeout(_) => msg!("Time out"),
            Move::Cut(_) if self.isolated().is_some() => msg!("Cut off"),
            Move::Heal(_) => msg!("Heal"),
            Move::Request { command, .. } => lock_labels(command)?[0],
            Move::Deliver(_) => msg!("Deliver"),
            Move::Drop(_) => msg!("Drop"),
            _ => match self.node_verb()?.0 {
                NodeVerb::Pause => msg!("Pause"),
                NodeVerb::Resume => msg!("Resume"),
                _ => return None,
            },
        }))
    }

    /// The verb and the node's name, for a move such as `pause A`.
    pub fn node_verb(&self) -> Option<(NodeVerb, &str)> {
        match self {
            Move::Other { statement, .. } if let Statement::Node(verb, node) = &**statement => {
                Some((*verb, &node.text))
            }
            _ => None,
        }
    }

    /// Its name on a button.
    pub(crate) fn label(&self, world: &World) -> String {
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
            Move::Request { client: ClientId::KUBECTL, .. } => tr!("Run kubectl").into(),
            Move::Request { client, command, .. }
                if let Some([_, label]) = lock_labels(command) =>
            {
                fill_in(label, &[client])
            }
            Move::Request { .. } => tr!("Send the request").into(),
            Move::Propose { value, .. } => tr!("Propose {value}", value),
            Move::Deliver(_) => tr!("Deliver the message").into(),
            Move::Drop(_) => tr!("Drop the message").into(),
            Move::Other { statement, .. } => label_of(statement),
        }
    }

    /// Tells the reader that they have made it, in a clause without a period.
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
            Move::Heal(links) if world.links().cuts().any(|cut| !links.contains(&cut)) => {
                tr!("You healed some of the links").into()
            }
            Move::Heal(_) => tr!("You healed the network").into(),
            Move::Request { client, command, .. }
                if let Some([action, _]) = lock_labels(command) =>
            {
                tr!("You chose \"{action}\" for {client}", action = lookup(action), client)
            }
            Move::Request { .. } => tr!("You sent a request").into(),
            Move::Propose { value, .. } => tr!("You proposed {value}", value),
            Move::Deliver(_) => tr!("You delivered a message").into(),
            Move::Drop(_) => tr!("You dropped a message").into(),
            Move::Other { statement, .. } if let Statement::Elect { leader, .. } = &**statement => {
                tr!("You chose {name} as the prospective leader", name = &leader.text)
            }
            Move::Other { .. } => match self.node_verb() {
                Some((NodeVerb::Pause, name)) => tr!("You paused {name}", name),
                Some((NodeVerb::Resume, name)) => tr!("You resumed {name}", name),
                _ => tr!("You changed the run").into(),
            },
        }
    }
}

/// The words on the tag and on the button, if a command is for a client's lock.
fn lock_labels(command: &str) -> Option<[&'static str; 2]> {
    Some(match command.strip_prefix(RECIPE)?.split(' ').nth(1)? {
        "use" => [msg!("Use the lock"), msg!("Use {name}'s lock")],
        "release" => [msg!("Release"), msg!("Release {name}'s lock")],
        recipe if recipe.ends_with("lock") => {
            [msg!("Request the lock"), msg!("Request the lock for {name}")]
        }
        _ => return None,
    })
}

/// The label of a [`Move::Other`]. A rare action, such as `hold #4`, is named by its statement.
fn label_of(statement: &Statement) -> String {
    let (label, name) = match statement {
        Statement::Addressed { request, .. } => return label_of(request),
        Statement::Reconfigure(_) => return tr!("Change the configuration").into(),
        Statement::Node(NodeVerb::Pause, node) => (msg!("Pause {name}"), node),
        Statement::Node(NodeVerb::Resume, node) => (msg!("Resume {name}"), node),
        Statement::Node(NodeVerb::Wipe, node) => (msg!("Wipe {name}'s disk"), node),
        Statement::Node(NodeVerb::Promote, node) => (msg!("Promote {name}"), node),
        Statement::Node(NodeVerb::Remove, node) => (msg!("Remove {name}"), node),
        Statement::Node(NodeVerb::Snapshot, node) => (msg!("Take a snapshot on {name}"), node),
        Statement::Node(NodeVerb::Heartbeat, node) => (msg!("Send {name}'s heartbeat"), node),
        Statement::Node(NodeVerb::Byzantine, node) => (msg!("Make {name} Byzantine"), node),
        Statement::Add { server, .. } => (msg!("Add {next}"), server),
        Statement::Transfer(node) => (msg!("Make {name} the leader"), node),
        Statement::Retry(client) => (msg!("Retry {name}'s request"), client),
        Statement::Disk(DiskStatement::ForceNewCluster(node)) => {
            (msg!("Force a new cluster on {name}"), node)
        }
        Statement::Set { option, value } if value.text == "on" => {
            (msg!("Turn {option} on"), option)
        }
        Statement::Set { option, value } if value.text == "off" => {
            (msg!("Turn {option} off"), option)
        }
        Statement::Set { option, value } => return tr!("Set {option} to {value}", option, value),
        other => return capitalised(&other.to_string()),
    };
    fill_in(label, &[name])
}

/// The move that a stop hands to the reader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvitedMove {
    pub action: Move,
    /// The author's statement for it.
    pub statement: String,
    /// The label of the main button.
    pub label: String,
    /// True if the other nodes or clients are offered too.
    pub is_any: bool,
    /// Their moves, each of which is played as a what-if.
    pub others: Vec<InvitedMove>,
}

impl InvitedMove {
    pub(crate) fn new(
        invitation: Invitation,
        statement: &Statement,
        session: &Session,
    ) -> Option<InvitedMove> {
        let _names = session.use_display_names();
        let action = Move::of(statement, session.world())?;
        let others = if invitation.is_any {
            others::of(&action, statement, session.world())
        } else {
            Vec::new()
        };
        let invite = |other| InvitedMove::new(Invitation::default(), other, session);

        Some(InvitedMove {
            others: others.iter().filter_map(invite).collect(),
            label: invitation.label.unwrap_or_else(|| action.label(session.world())),
            statement: statement.to_string(),
            is_any: invitation.is_any,
            action,
        })
    }
}

impl Session {
    /// The move to which a story invites its reader at the present step.
    pub fn invited_move(&self) -> Option<InvitedMove> {
        let history = self.history();
        history.ancestry().into_iter().find_map(|(index, shared)| {
            let branch = &history.branches()[index];
            let line = branch.remarks().iter().rfind(|line| {
                (line.kind == AnnotationKind::Invite || line.kind.is_caption())
                    && line.at.step == self.position()
                    && line.at <= shared
            });
            // A setting takes no step, so the next stop may be at the same one. The invitation is not that stop's.
            let line = line.filter(|line| !line.kind.is_caption() && line.at < shared)?;
            let (_, action) =
                branch.actions().get((line.at.actions - branch.begins().actions) as usize)?;

            let mut invitation = Invitation::parse(&line.text).ok()?;
            invitation.label = invitation.label.map(|label| lookup(&label).to_string());
            InvitedMove::new(invitation, &self.statement_of(action)?, self)
        })
    }
}
