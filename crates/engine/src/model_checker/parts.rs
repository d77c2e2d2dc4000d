//! The parts of states, each stored once and numbered: nodes, messages and connections. A node's reaction to an input is
//! computed only once.
//!
//! Symmetry reduction needs the digest of every part under every renaming of the nodes. Protocols cannot rename their
//! state, so each part is stored with its **twins**, which the renamed nodes computed from the renamed inputs.

use super::cascade::Cascade;
use super::footprint::Footprint;
use super::moves::Move;
use super::node::{Act, Node, Reaction};
use super::table::Table;
use super::tables::{
    Connections, Digests, Joint, Letter, Local, Lookup, Tables, Transition, Verdict, transition_key,
};
use super::verdicts::Ghosts;
use crate::protocol::LinkState;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::Operation;
use crate::protocol::digest::Digest;
use crate::protocol::erased::{AnyMessage, AnyNode, AnyStable, Input};
use crate::protocol::theory::Theory;
use crate::sim::network::{Body, Endpoint, Links};
use crate::sim::swarm::Failure;
use crate::sim::world::World;
use crate::sim::world::state::content;
use std::hash::{Hash, Hasher};

/// The memory of a twin, roughly.
const TWIN_BYTES: usize = 700;

/// A message with its sender and its receiver.
type Addressed = (NodeId, NodeId, AnyMessage);

pub struct Parts {
    pub tables: Tables,
    pub world: World,
    pub theory: Theory,
    pub ghosts: Ghosts,
    /// The digest of a process, which leaves out the details if nothing reads them.
    process: fn(&dyn AnyNode) -> u64,
    footprint: Footprint,
    /// The variables behind what the search asks of the ghost, or `None` if any step may affect it.
    behind_ghost: Option<Footprint>,
    /// For each renaming, the new name of each node. The first renaming is the identity.
    pub renamings: Vec<Vec<NodeId>>,
    /// The twins of each local state and of each letter.
    pub nodes: Vec<Vec<Node>>,
    pub messages: Vec<Vec<Addressed>>,
    links: Vec<Links>,
    /// The numbers of the parts by their digests.
    pub numbers: Table<u32>,
}

pub fn digests<T>(twins: &[T], digest: impl Fn(&T) -> u64) -> Digests {
    let mut all = Digests::default();
    for at in 0..all.len() {
        all[at] = twins.get(at).map_or_else(|| all[at % twins.len()], &digest);
    }
    all
}

/// The renamings for symmetry reduction. Only nodes in their initial state are known to be interchangeable, and at most the
/// first three are renamed.
fn renamings(world: &World, theory: &Theory) -> Vec<Vec<NodeId>> {
    let is_new = |node: NodeId| {
        let digest = |disk: &AnyStable| {
            let mut digest = Digest::new();
            disk.feed(&mut digest);
            digest.finish()
        };
        digest(&world.host(node).disk.durable)
            == digest(&world.protocol().empty_disk(node, world.cluster()))
    };
    let is_fresh = world.steps() == 0 && world.cluster().nodes().all(is_new);
    let alike: Vec<NodeId> =
        (theory.interchangeable)(world.cluster()).iter().filter(|_| is_fresh).take(3).collect();
    let orders: &[[usize; 3]] = &[[0, 1, 2], [1, 0, 2], [0, 2, 1], [2, 0, 1], [1, 2, 0], [2, 1, 0]];
    let renamed = |order: &[usize; 3], node| {
        alike.iter().position(|it| *it == node).map_or(node, |at| alike[order[at]])
    };
    let orders = &orders[..[1, 1, 2, 6][alike.len()]];
    orders
        .iter()
        .map(|order| world.cluster().nodes().map(|node| renamed(order, node)).collect())
        .collect()
}

impl Parts {
    /// The parts of a world's ghost and connections, each with the number 0.
    pub fn new(
        world: &World,
        theory: Theory,
        failures: &[Failure],
        is_symmetric: bool,
        footprint: Option<&Footprint>,
    ) -> Parts {
        let mut renamings = renamings(world, &theory);
        renamings.truncate(if is_symmetric { usize::MAX } else { 1 });
        let ghosts = Ghosts::new(world, failures, footprint);
        let behind_ghost = footprint.and_then(|_| ghosts.footprint(&theory));
        let needs_details = behind_ghost.is_none()
            || !world.rules_off().is_empty()
            || footprint.is_some_and(|it| theory.details.iter().any(|name| it.reads(name)));
        let mut parts = Parts {
            process: if needs_details { theory.process } else { theory.essence },
            tables: Tables::default(),
            world: world.clone(),
            theory,
            behind_ghost,
            ghosts,
            footprint: footprint.cloned().unwrap_or_default(),
            renamings,
            nodes: Vec::new(),
            messages: Vec::new(),
            links: Vec::new(),
            numbers: Table::default(),
        };
        parts.add_first_memory();
        parts.connections(world.links().clone());
        parts
    }

    /// The numbers of the world's nodes, followed by those of its messages.
    pub(crate) fn of_world(&mut self) -> Vec<u32> {
        let (world, renamings) = (self.world.clone(), self.renamings.clone());
        let mut numbers = Vec::new();
        for me in world.cluster().nodes() {
            let twins = renamings.iter().map(|names| Node::of(&world, names[me.index()]));
            numbers.push(self.local(twins.collect()));
        }
        for packet in world.in_flight() {
            if let (Some(from), Some(to), Body::Protocol(message)) =
                (packet.from.node(), packet.to.node(), &packet.body)
            {
                numbers.push(self.letter(vec![(from, to, message.clone()); renamings.len()]));
            }
        }
        numbers
    }

    pub fn bytes(&self) -> usize {
        let each = self.nodes.len() + self.tables.memories.len() + self.messages.len() / 4;
        each * self.renamings.len() * TWIN_BYTES + self.numbers.bytes() + self.tables.bytes()
    }

    fn node_digest(&self, node: &Node) -> u64 {
        let mut digest = Digest::new();
        (node.me, node.process.as_deref().map(self.process), node.timers, &node.machine)
            .hash(&mut digest);
        node.disk.feed(&mut digest);
        digest.finish()
    }

    /// The number of a local state, which is added if it is new.
    fn local(&mut self, twins: Vec<Node>) -> u32 {
        if let Some(number) = self.numbers.get(self.node_digest(&twins[0])) {
            return number;
        }
        let (node, digests) = (&twins[0], digests(&twins, |it| self.node_digest(it)));
        let (status, view) =
            (node.process.as_ref().map(|it| it.status()), self.footprint.view(node, &self.world));
        self.tables.locals.push(Local {
            digests,
            node: node.me,
            is_up: status.is_some(),
            leads: status.is_some_and(|it| it.leads),
            is_elected: status.is_some_and(|it| self.world.protocol().profile().is_elected(it)),
            epoch: status.map(|it| it.epoch).unwrap_or_default(),
            timers: node.timers,
            view,
            observed: self
                .behind_ghost
                .as_ref()
                .map(|it| Digest::of(&(view, it.view(node, &self.world)))),
        });
        let number = self.nodes.len() as u32;
        self.numbers.put(digests[0], number);
        self.nodes.push(twins);
        number
    }

    fn letter(&mut self, twins: Vec<Addressed>) -> u32 {
        let digests = digests(&twins, |(from, to, it)| {
            content(Endpoint::Node(*from), Endpoint::Node(*to), &Body::Protocol(it.clone()))
        });
        let (from, to, ref message) = twins[0];
        let (label, is_reply) = ((message.kind(), message.epoch()), message.is_reply());
        self.add_letter(Letter { digests, from, to, label, is_reply, notice: None }, twins)
    }

    /// The letter that tells a node about its connection to a peer.
    pub fn notice(&mut self, peer: NodeId, node: NodeId, state: LinkState) -> u32 {
        let digests = digests(&[("notice", peer, node, state == LinkState::Up)], Digest::of);
        let letter = Letter {
            digests,
            from: peer,
            to: node,
            label: Default::default(),
            is_reply: false,
            notice: Some(state),
        };
        self.add_letter(letter, Vec::new())
    }

    fn add_letter(&mut self, letter: Letter, twins: Vec<Addressed>) -> u32 {
        self.numbers.get(letter.digests[0]).unwrap_or_else(|| {
            let number = self.messages.len() as u32;
            self.numbers.put(letter.digests[0], number);
            self.tables.letters.push(letter);
            self.messages.push(twins);
            number
        })
    }

    fn connections(&mut self, links: Links) -> u32 {
        let digest = Digest::of(&("links", &links));
        self.numbers.get(digest).unwrap_or_else(|| {
            let (nodes, number) = (self.world.cluster().nodes(), self.links.len() as u32);
            let broken = |me| nodes.clone().filter(|peer| links.is_broken(me, *peer)).collect();
            self.tables.connections.push(Connections {
                digest: if self.world.has_connections() { digest } else { 0 },
                broken: nodes.clone().map(broken).collect(),
            });
            self.numbers.put(digest, number);
            self.links.push(links);
            number
        })
    }

    /// The input that a letter is for one twin.
    fn input(&self, number: u32, twin: usize) -> Input {
        match self.tables.letter(number) {
            Letter { notice: Some(state), from, .. } => Input::Link(*from, *state),
            _ => {
                let (from, _, letter) = self.messages[number as usize][twin].clone();
                Input::Message { from, letter }
            }
        }
    }

    fn add_transition(
        &mut self,
        key: u64,
        transition: Transition,
        answered: Vec<Operation>,
    ) -> u32 {
        let number = self.tables.transitions.len() as u32;
        self.tables.known.put(key, number);
        self.tables.transitions.push(transition);
        self.ghosts.note_answered(number, answered);
        number
    }

    #[inline(never)]
    fn compute(&mut self, before: u32, step: Move, heard: Option<u32>) -> u32 {
        let mut twins = self.nodes[before as usize].clone();
        let take = |(twin, node): (usize, &mut Node)| {
            node.take(&self.world, step, heard.map(|letter| self.input(letter, twin)))
        };
        let mut reactions: Vec<Reaction> = twins.iter_mut().enumerate().map(take).collect();
        let (mut sent, mut closed) = (Vec::new(), NodeSet::EMPTY);
        // The twin of a message is the next one that the twin sent to the renamed receiver.
        while let Some(&(peer, _)) = reactions[0].acts.first() {
            let mut each = Vec::new();
            for ((reaction, names), node) in reactions.iter_mut().zip(&self.renamings).zip(&twins) {
                let to = names[peer.index()];
                let Some(at) = reaction.acts.iter().position(|(it, _)| *it == to) else {
                    unreachable!("nodes declared interchangeable behave differently")
                };
                match reaction.acts.remove(at).1 {
                    Act::Send(message) => each.push((node.me, to, message)),
                    Act::Close => _ = closed.insert(peer),
                }
            }
            sent.extend((!each.is_empty()).then(|| self.letter(each)));
        }
        let transition = Transition { step, before, after: self.local(twins), heard, sent, closed };
        let answered = reactions.swap_remove(0).answered;
        self.add_transition(transition_key(before, step, heard), transition, answered)
    }

    #[inline(never)]
    fn compute_joint(&mut self, transition: u32, connections: u32, nodes: &[u32]) -> u32 {
        let Transition { step, before, mut heard, .. } = *self.tables.step(transition);
        let all = nodes.iter().map(|local| self.nodes[*local as usize][0].clone()).collect();
        let state = (all, self.links[connections as usize].clone());
        let (me, input) = (self.tables.local(before).node, heard.map(|it| self.input(it, 0)));
        let mut cascade = Cascade::run(&self.world, state, (me, step), input);
        let mut changes = Vec::new();
        for node in cascade.changed {
            let (before, heard) = (nodes[node.index()], heard.take());
            let after = self.local(vec![cascade.nodes[node.index()].clone()]);
            let answered = std::mem::take(&mut cascade.reaction.answered);
            let key = Digest::of(&("change", before, after, heard, &answered));
            changes.push(self.tables.known.get(key).unwrap_or_else(|| {
                let (sent, closed) = Default::default();
                self.add_transition(
                    key,
                    Transition { step, before, after, heard, sent, closed },
                    answered,
                )
            }));
        }
        let sent = cascade.sent.into_iter().map(|it| self.letter(vec![it])).collect();
        let (key, number) = (
            self.tables.joint_key(transition, connections, nodes),
            self.tables.joints.len() as u32,
        );
        let connections = self.connections(cascade.links);
        self.tables.joints.push(Joint { changes, connections, cleared: cascade.cleared, sent });
        self.tables.known.put(key, number);
        number
    }

    /// The number of a node's transition for a move, which is computed if it is new.
    pub fn step(&mut self, before: u32, step: Move, heard: Option<u32>) -> u32 {
        let known = (&self.tables).transition(before, step, heard);
        known.unwrap_or_else(|| self.compute(before, step, heard))
    }
}

impl Lookup for Parts {
    fn tables(&self) -> &Tables {
        &self.tables
    }

    fn transition(&mut self, before: u32, step: Move, heard: Option<u32>) -> Option<u32> {
        Some(self.step(before, step, heard))
    }

    fn joint(&mut self, transition: u32, connections: u32, nodes: &[u32]) -> Option<u32> {
        let known = (&self.tables).joint(transition, connections, nodes);
        known.or_else(|| Some(self.compute_joint(transition, connections, nodes)))
    }

    fn verdict(&mut self, memory: u32, transition: u32, nodes: &[u32]) -> Option<Verdict> {
        let known = (&self.tables).verdict(memory, transition, nodes);
        known.or_else(|| Some(self.judge(memory, transition, nodes)))
    }

    fn pair(&mut self, pair: [u32; 2]) -> Option<u32> {
        Some(self.tables.add_pair(pair))
    }
}
