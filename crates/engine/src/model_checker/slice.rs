//! The part of the graph that can affect some goals, which lets a search skip states but never a shortest schedule.
//!
//! **Useless steps.** A step is useful if it changes what a goal reads, if its node can take a useful step afterward, or
//! if it sends a message that a useful step receives. Any other step can be left out of a schedule. Where messages keep
//! their order, even a step that does nothing lets the next message through, so all steps count as useful.
//!
//! **Dead messages.** A message is dead once its receiver can never take a useful step on it. Dropping it merges the states
//! that differ only in such messages.
//!
//! **Distance.** A node needs at least as many steps to reach one of its states as the shortest path in the graph has.

use super::bounds::{Bounded, Spent};
use super::moves::Move;
use super::need::Need;
use super::successors::Generator;
use super::tables::{Tables, Transition};
use crate::protocol::cluster::{NodeId, NodeSet};

/// The distance to a goal that cannot be reached.
pub const NEVER: u8 = u8::MAX;

/// Once the bound of one of these kinds is used up, much less can happen, so those states get a slice of their own.
const KINDS: [Bounded; 2] = [Bounded::Timeout, Bounded::Request];

pub struct Slices {
    /// The bound of each kind, unless it is 0.
    most: [Option<u8>; 2],
    /// A slice for each set of kinds that can be used up, by its bits.
    slices: [Slice; 4],
}

#[derive(Default)]
pub struct Slice {
    /// For each transition, whether it is useless.
    useless: Vec<bool>,
    /// For each local state, `width` words with a bit for each letter that is not dead there.
    live: Vec<u64>,
    width: usize,
    /// For each letter, its bit.
    bits: Vec<usize>,
    /// The distance to each goal.
    goals: Vec<Distance>,
}

/// A need, with the steps that each local state is from meeting it.
enum Distance {
    All(Vec<Distance>),
    Any(Vec<Distance>),
    Nodes(usize, Vec<u8>),
    Elected(NodeSet, Vec<u8>),
    NoElection,
}

impl Slices {
    /// The slices for schedules that take only these transitions.
    pub fn new(generator: &Generator, tables: &Tables, edges: &[u32], needs: &[&Need]) -> Slices {
        let most = KINDS.map(|kind| generator.bounds.most(kind).filter(|it| *it > 0));
        let kind = |edge: u32| match tables.step(edge).step {
            Move::Fire(_, timer) => Some(generator.timers[usize::from(timer)]),
            Move::Ask(..) => Some(Bounded::Request),
            _ => None,
        };
        let slices = std::array::from_fn(|used_up: usize| {
            let used_up = || (0..KINDS.len()).filter(move |at| used_up >> at & 1 == 1);
            if used_up().any(|at| most[at].is_none()) {
                return Slice::default();
            }
            let is_left = |edge: &u32| used_up().all(|at| kind(*edge) != Some(KINDS[at]));
            let edges: Vec<u32> = edges.iter().copied().filter(is_left).collect();
            let goals = needs.iter().map(|need| Distance::new(need, tables, &edges)).collect();
            let slice =
                if generator.keeps_order { Slice::default() } else { Slice::new(tables, &edges) };
            Slice { goals, ..slice }
        });
        Slices { most, slices }
    }

    /// The most memory that they take for a local state whose node can receive this many letters.
    pub(crate) fn bytes_per_local(letters: usize) -> usize {
        (letters / 64 + 1) * size_of::<u64>() * (1 << KINDS.len())
    }

    /// The slice for the states that have used this much of the bounds.
    pub fn after(&self, spent: Spent) -> &Slice {
        let is_used_up = |at: usize| usize::from(self.most[at] == Some(spent.of(KINDS[at])));
        &self.slices[is_used_up(0) | is_used_up(1) << 1]
    }
}

/// True if a transition matters whatever follows it. Leaving out a request would change the values of later ones.
fn is_visible(tables: &Tables, transition: &Transition) -> bool {
    let [before, after] = [transition.before, transition.after].map(|it| tables.local(it).observed);
    before.is_none() || before != after || matches!(transition.step, Move::Ask(..))
}

impl Slice {
    fn new(tables: &Tables, edges: &[u32]) -> Slice {
        let mut counts = [0; u32::BITS as usize];
        let mut bits = Vec::new();
        for letter in &tables.letters {
            bits.push(counts[letter.to.index()]);
            counts[letter.to.index()] += 1;
        }
        let width = counts.into_iter().max().unwrap_or(0) / 64 + 1;
        let mut useless = vec![true; tables.transitions.len()];
        let mut live = vec![0_u64; tables.locals.len() * width];
        let mut has_future = vec![false; tables.locals.len()];
        let mut is_wanted = vec![false; tables.letters.len()];
        let mut has_changed = true;
        while std::mem::take(&mut has_changed) {
            for &edge in edges {
                let transition @ Transition { before, after, heard, sent, .. } = tables.step(edge);
                let (before, after) = (*before as usize, *after as usize);
                if useless[edge as usize] {
                    let leads_on =
                        has_future[after] || sent.iter().any(|it| is_wanted[*it as usize]);
                    if !leads_on && !is_visible(tables, transition) {
                        continue;
                    }
                    (useless[edge as usize], has_future[before], has_changed) = (false, true, true);
                    if let Some(letter) = heard.map(|it| it as usize) {
                        is_wanted[letter] = true;
                        live[before * width + bits[letter] / 64] |= 1 << (bits[letter] % 64);
                    }
                }
                for word in 0..width {
                    let new = live[after * width + word] & !live[before * width + word];
                    live[before * width + word] |= new;
                    has_changed |= new != 0;
                }
            }
        }
        Slice { useless, live, width, bits, goals: Vec::new() }
    }

    pub(crate) fn is_useless(&self, transition: u32) -> bool {
        self.useless.get(transition as usize) == Some(&true)
    }

    /// True if a letter is dead while its receiver is in a local state.
    pub(crate) fn is_dead(&self, local: u32, letter: u32) -> bool {
        let Some(bit) = self.bits.get(letter as usize) else { return false };
        let word = self.live.get(local as usize * self.width + bit / 64);
        word.is_some_and(|word| word >> (bit % 64) & 1 == 0)
    }

    /// A lower bound on the steps from a state to the nearest goal.
    pub fn distance(&self, nodes: &[u32], elected: Option<NodeId>) -> u8 {
        self.goals.iter().map(|it| it.from(nodes, elected)).min().unwrap_or(NEVER)
    }
}

impl Distance {
    fn new(need: &Need, tables: &Tables, edges: &[u32]) -> Distance {
        let each =
            |parts: &[Need]| parts.iter().map(|it| Distance::new(it, tables, edges)).collect();
        match need {
            Need::All(parts) => Distance::All(each(parts)),
            Need::Any(parts) => Distance::Any(each(parts)),
            Need::Nodes(least, test) => {
                Distance::Nodes(*least, shortest_paths(tables, edges, &test.passed, NodeSet::EMPTY))
            }
            Need::Elected(nodes) => {
                Distance::Elected(*nodes, shortest_paths(tables, edges, &[], *nodes))
            }
            Need::NoElection => Distance::NoElection,
        }
    }

    fn from(&self, nodes: &[u32], elected: Option<NodeId>) -> u8 {
        let of_part = |part: &Distance| part.from(nodes, elected);
        match (self, elected) {
            (Distance::All(parts), _) => parts.iter().map(of_part).max().unwrap_or(0),
            (Distance::Any(parts), _) => parts.iter().map(of_part).min().unwrap_or(NEVER),
            (Distance::Nodes(least, steps), _) => nearest(*least, steps, nodes),
            (Distance::Elected(_, steps), None) => nearest(1, steps, nodes),
            (Distance::Elected(among, _), Some(node)) if among.contains(node) => 0,
            (Distance::NoElection, None) => 0,
            (Distance::Elected(..) | Distance::NoElection, Some(_)) => NEVER,
        }
    }
}

/// The sum of the steps of the nodes that need the fewest.
fn nearest(count: usize, steps: &[u8], nodes: &[u32]) -> u8 {
    let (mut sum, mut taken) = (0_u8, 0_u32);
    for _ in 0..count {
        let others = nodes.iter().enumerate().filter(|(at, _)| taken >> at & 1 == 0);
        let each = others.map(|(at, local)| (steps.get(*local as usize).copied().unwrap_or(0), at));
        let Some((least, at)) = each.min() else { return NEVER };
        (sum, taken) = (sum.saturating_add(least), taken | 1 << at);
    }
    sum
}

/// For each local state, the fewest steps that its node needs to reach one of the targets, or to be elected if it is one
/// of the winners.
fn shortest_paths(tables: &Tables, edges: &[u32], targets: &[u32], winners: NodeSet) -> Vec<u8> {
    let mut steps = vec![NEVER; tables.locals.len()];
    targets.iter().for_each(|target| steps[*target as usize] = 0);
    let mut has_changed = true;
    while std::mem::take(&mut has_changed) {
        for transition in edges.iter().map(|edge| tables.step(*edge)) {
            let wins = !winners.is_empty()
                && tables.elected_by(transition).is_some_and(|node| winners.contains(node));
            let rest = if wins { 0 } else { steps[transition.after as usize] };
            let before = &mut steps[transition.before as usize];
            if rest < *before {
                // A node learns about a connection within another node's step.
                let is_notice =
                    transition.heard.is_some_and(|it| tables.letter(it).notice.is_some());
                let all = rest + u8::from(!is_notice);
                has_changed |= all < *before;
                *before = all;
            }
        }
    }
    steps
}
