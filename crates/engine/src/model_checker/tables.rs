//! The cached steps of a search as plain numbers, which several threads can read.

use super::moves::Move;
use super::table::{Table, key};
use crate::protocol::LinkState;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::digest::Digest;
use crate::protocol::epoch::Epoch;

/// The maximum number of renamings, which is that of three nodes.
pub const RENAMINGS: usize = 6;

/// The digest of a part under each renaming. Where there are fewer, they are repeated.
pub type Digests = [u64; RENAMINGS];

/// A step is numbered like its transition. Numbers from this one on duplicate a message.
pub const DUPLICATES: u32 = 1 << 30;

/// Step numbers from this one on deliver a message and its reply.
const PAIRS: u32 = 2 * DUPLICATES;

/// A state of one node.
pub struct Local {
    pub digests: Digests,
    pub node: NodeId,
    pub is_up: bool,
    pub leads: bool,
    pub is_elected: bool,
    pub epoch: Epoch,
    pub timers: u16,
    /// The digest of what the watch reads of this node.
    pub view: u64,
    /// The same with the variables behind the invariants that the search checks, or `None` if any step may affect those.
    pub observed: Option<u64>,
}

/// A message, or the notice that a connection has broken or opened.
pub struct Letter {
    pub digests: Digests,
    pub from: NodeId,
    pub to: NodeId,
    /// Its kind and its epoch.
    pub label: (&'static str, Epoch),
    pub is_reply: bool,
    pub notice: Option<LinkState>,
}

/// A value of the ghost variables.
pub struct Memory {
    pub digests: Digests,
    /// The digest of the chosen value, if the watch reads it.
    pub view: u64,
}

/// A state of the connections.
pub struct Connections {
    /// This is 0 for a protocol without connections.
    pub digest: u64,
    /// For each node, the peers to which its connection is broken.
    pub broken: Vec<NodeSet>,
}

/// A node's reaction to an input.
pub struct Transition {
    pub step: Move,
    pub before: u32,
    pub after: u32,
    pub heard: Option<u32>,
    pub sent: Vec<u32>,
    /// The peers whose connections it closes.
    pub closed: NodeSet,
}

impl Transition {
    pub fn is_idle(&self) -> bool {
        self.after == self.before && self.sent.is_empty() && self.closed.is_empty()
    }
}

/// The outcome of a step that breaks or opens connections.
pub struct Joint {
    /// A transition without messages for each node that took part.
    pub changes: Vec<u32>,
    pub connections: u32,
    /// The connections whose earlier messages are lost.
    pub cleared: Vec<(NodeId, NodeId)>,
    pub sent: Vec<u32>,
}

/// The effect of a transition on the ghost variables: their next value, and the index from 1 of the failure that it
/// causes.
#[derive(Clone, Copy, Default)]
pub struct Verdict {
    pub memory: u32,
    pub failure: u8,
    /// True if the verdict depends on other nodes too, and is cached under a key that includes all of them.
    pub is_shared: bool,
}

#[derive(Default)]
pub struct Tables {
    pub locals: Vec<Local>,
    pub letters: Vec<Letter>,
    pub memories: Vec<Memory>,
    pub connections: Vec<Connections>,
    pub transitions: Vec<Transition>,
    pub joints: Vec<Joint>,
    /// The coarse steps: each is two transitions.
    pairs: Vec<[u32; 2]>,
    /// The numbers of the transitions and of the joint steps, by their keys.
    pub known: Table<u32>,
    pair_numbers: Table<u32>,
    pub verdicts: Table<Verdict>,
}

/// The key of a transition. It is computed for every successor, so it is cheaper than a digest.
pub fn transition_key(before: u32, step: Move, heard: Option<u32>) -> u64 {
    let input = match step {
        Move::Fire(_, timer) => u32::from(timer),
        Move::Ask(_, number) => 256 + u32::from(number),
        Move::Crash(_) => 512,
        _ => heard.map_or(513, |letter| 514 + letter),
    };
    key(before, input)
}

/// A key that also depends on the states of some nodes.
pub fn shared_key(key: u64, nodes: &[u32]) -> u64 {
    Digest::of(&(key, nodes))
}

impl Tables {
    pub fn local(&self, number: u32) -> &Local {
        &self.locals[number as usize]
    }

    pub fn letter(&self, number: u32) -> &Letter {
        &self.letters[number as usize]
    }

    pub fn step(&self, number: u32) -> &Transition {
        &self.transitions[number as usize]
    }

    /// The node that a transition elects, if any.
    pub(crate) fn elected_by(&self, transition: &Transition) -> Option<NodeId> {
        let after = self.local(transition.after);
        (after.is_elected && !self.local(transition.before).is_elected).then_some(after.node)
    }

    /// The key of a joint step. No peer reacts to a crash, so its key leaves them out.
    pub(crate) fn joint_key(&self, transition: u32, connections: u32, nodes: &[u32]) -> u64 {
        let is_crash = matches!(self.step(transition).step, Move::Crash(_));
        shared_key(key(transition, connections), if is_crash { &[] } else { nodes })
    }

    /// The step number of a coarse step, which is added if it is new.
    pub(crate) fn add_pair(&mut self, pair: [u32; 2]) -> u32 {
        let number = PAIRS + self.pairs.len() as u32;
        if self.pair_numbers.put(key(pair[0], pair[1]), number) {
            self.pairs.push(pair);
        }
        self.pair_numbers.get(key(pair[0], pair[1])).unwrap_or(number)
    }

    /// The moves of a step.
    pub fn moves(&self, step: u32) -> Vec<Move> {
        match step {
            ..DUPLICATES => vec![self.step(step).step],
            DUPLICATES..PAIRS => vec![Move::Duplicate(self.letter(step - DUPLICATES).digests[0])],
            _ => self.pairs[(step - PAIRS) as usize].map(|it| self.step(it).step).into(),
        }
    }

    pub fn bytes(&self) -> usize {
        self.transitions.len() * size_of::<Transition>()
            + self.joints.len() * 2 * size_of::<Joint>()
            + self.known.bytes()
            + self.pair_numbers.bytes()
            + self.verdicts.bytes()
    }
}

/// A source of steps. The tables alone return `None` for a step that is not cached yet, whereas the parts compute it.
pub trait Lookup {
    fn tables(&self) -> &Tables;
    /// The number of a node's transition for a move. `heard` is the letter that arrives, if any.
    fn transition(&mut self, before: u32, step: Move, heard: Option<u32>) -> Option<u32>;
    /// The number of the joint step that a transition begins. `nodes` are all nodes before it.
    fn joint(&mut self, transition: u32, connections: u32, nodes: &[u32]) -> Option<u32>;
    /// The effect of a transition on the ghost variables. `nodes` are all nodes after it.
    fn verdict(&mut self, memory: u32, transition: u32, nodes: &[u32]) -> Option<Verdict>;
    /// The step number of a coarse step.
    fn pair(&mut self, pair: [u32; 2]) -> Option<u32>;
}

impl Lookup for &Tables {
    fn tables(&self) -> &Tables {
        self
    }

    fn transition(&mut self, before: u32, step: Move, heard: Option<u32>) -> Option<u32> {
        self.known.get(transition_key(before, step, heard))
    }

    fn joint(&mut self, transition: u32, connections: u32, nodes: &[u32]) -> Option<u32> {
        self.known.get(self.joint_key(transition, connections, nodes))
    }

    fn verdict(&mut self, memory: u32, transition: u32, nodes: &[u32]) -> Option<Verdict> {
        let key = key(memory, transition);
        match self.verdicts.get(key)? {
            Verdict { is_shared: true, .. } => self.verdicts.get(shared_key(key, nodes)),
            verdict => Some(verdict),
        }
    }

    fn pair(&mut self, pair: [u32; 2]) -> Option<u32> {
        self.pair_numbers.get(key(pair[0], pair[1]))
    }
}
