//! Everything that each node could do within the bounds, found without combining the states of different nodes.
//!
//! It assumes that a message, once some node could have sent it, can arrive at any time and any number of times. This is
//! local model checking (Guerraoui and Yabandeh, NSDI 2011). The graph grows with the sum of the nodes' states instead of
//! their product. It has every transition of every real schedule, and some that no schedule has, so it can rule a goal out
//! but never confirm one.
//!
//! It grows in the order of cost, so after `n` layers it covers all schedules of up to `n` steps.

use super::bounds::Bounded;
use super::cost::{Cost, Scale};
use super::moves::Move;
use super::need::Need;
use super::rows::Rows;
use super::slice::Slices;
use super::tables::{Tables, transition_key};
use crate::protocol::LinkState;
use crate::protocol::cluster::{NodeId, NodeSet};

/// The work of computing a transition, in comparisons of costs.
const TRANSITION_WORK: usize = 400;

/// Looking a transition up takes about as long as comparing this many costs.
const FEW_COSTS: usize = 8;

#[derive(Clone, Copy)]
enum Part {
    Local(u32),
    Letter(u32),
}

/// How a local state or a letter can be reached.
#[derive(Clone, Default)]
struct Ways {
    /// Costs of which none is below another, each with whether its consequences have been added.
    costs: Vec<(Cost, bool)>,
    /// A lower bound on the costs whose consequences have been added, if there are any.
    floor: Option<Cost>,
    /// The lowest total cost, and the transition that has it. What the first state has needs no transition.
    cheapest: Option<(u8, Option<u32>)>,
}

pub struct Graph {
    scale: Scale,
    /// The maximum length of a schedule.
    pub depth: u8,
    /// The nodes that take steps.
    active: NodeSet,
    /// True if nothing matters after the first election.
    ends_at_election: bool,
    locals: Vec<Ways>,
    letters: Vec<Ways>,
    /// For each node, its local states and the letters to it, as far as their consequences have been added.
    by_node: Vec<(Vec<u32>, Vec<u32>)>,
    /// The same local states, cheapest first.
    pub reached: Vec<u32>,
    /// For each total cost, the parts whose consequences are still to be added.
    layers: Vec<Vec<(Part, Cost)>>,
    /// The transitions that change or send something, and the lowest total cost of each transition.
    edges: Vec<u32>,
    totals: Vec<u8>,
    /// True if some part can be reached beyond the depth in a way that is not known within it.
    is_cut_off: bool,
    /// The number of costs that have been recorded.
    offers: usize,
    /// The work so far, in comparisons of costs.
    pub work: usize,
    /// The costs of the transition that is being added.
    costs: Vec<Cost>,
}

impl Graph {
    /// The graph for some goals, before it has grown.
    pub fn new(rows: &mut Rows, depth: u8, active: NodeSet, needs: &[&Need]) -> Graph {
        let size = rows.generator.size;
        let mut graph = Graph {
            scale: Scale::new(
                size,
                &rows.generator.bounds,
                needs.iter().all(|it| it.has_distance()),
            ),
            depth,
            active,
            ends_at_election: needs.iter().all(|it| it.ends_at_election()),
            locals: Vec::new(),
            letters: Vec::new(),
            by_node: vec![Default::default(); size],
            reached: Vec::new(),
            layers: vec![Vec::new(); usize::from(depth) + 1],
            edges: Vec::new(),
            totals: Vec::new(),
            is_cut_off: false,
            offers: 0,
            work: 0,
            costs: Vec::new(),
        };
        let (nodes, letters) = rows.first.parts.split_at(size);
        let letters = letters.iter().map(|it| Part::Letter(*it));
        let mut parts: Vec<Part> = nodes.iter().map(|it| Part::Local(*it)).chain(letters).collect();
        let tables = &rows.parts.tables;
        let up: NodeSet = nodes
            .iter()
            .map(|it| tables.local(*it))
            .filter(|it| it.is_up)
            .map(|it| it.node)
            .collect();
        for node in up.iter() {
            let broken = rows.parts.tables.connections[0].broken[node.index()];
            parts.extend(notices(rows, node, broken & up));
        }
        parts.into_iter().for_each(|part| graph.offer(part, Cost::default(), None));
        graph
    }

    /// Does about this much work. Returns true once it covers all schedules of up to this many steps.
    pub fn grow(&mut self, rows: &mut Rows, steps: usize, work: usize) -> bool {
        let end = self.work.saturating_add(work);
        while self.work < end {
            let Some((part, cost)) = self.layers[..=steps].iter_mut().find_map(Vec::pop) else {
                return true;
            };
            self.settle(rows, part, cost);
        }
        false
    }

    /// The transitions that a schedule of up to this many steps could take, roughly from the last to the first.
    pub fn edges(&self, steps: usize) -> impl Iterator<Item = u32> {
        let is_within = move |edge: &u32| usize::from(self.totals[*edge as usize]) <= steps;
        self.edges.iter().rev().copied().filter(is_within)
    }

    /// True if no longer schedule could add anything.
    pub fn is_complete(&self) -> bool {
        !self.is_cut_off && self.edges(self.depth.into()).count() == self.edges.len()
    }

    /// The approximate memory use, including that of the slices that may be made of it.
    pub fn bytes(&self) -> usize {
        let letters = self.by_node.iter().map(|(_, letters)| letters.len()).max().unwrap_or(0);
        self.offers * size_of::<(Cost, Cost, Part)>()
            + self.locals.len() * Slices::bytes_per_local(letters)
    }

    /// The last transition of the cheapest way to a local state.
    pub(crate) fn way_to(&self, local: u32) -> Option<u32> {
        self.locals[local as usize].cheapest?.1
    }

    /// Some transitions, and those of the cheapest ways to them.
    pub(crate) fn with_causes(&self, tables: &Tables, mut transitions: Vec<u32>) -> Vec<u32> {
        let mut next = 0;
        while let Some(transition) = transitions.get(next).map(|it| tables.step(*it)) {
            let sent = transition.heard.and_then(|it| self.letters[it as usize].cheapest?.1);
            for cause in self.way_to(transition.before).into_iter().chain(sent) {
                transitions.extend((!transitions.contains(&cause)).then_some(cause));
            }
            next += 1;
        }
        transitions
    }

    fn ways(&mut self, part: Part) -> &mut Ways {
        let (list, number) = match part {
            Part::Local(number) => (&mut self.locals, number as usize),
            Part::Letter(number) => (&mut self.letters, number as usize),
        };
        if list.len() <= number {
            list.resize_with(number + 1, Ways::default);
        }
        &mut list[number]
    }

    /// Records a way to reach a part, unless a cheaper one is known.
    fn offer(&mut self, part: Part, cost: Cost, transition: Option<u32>) {
        self.work += self.ways(part).costs.len();
        let (depth, ways) = (self.depth, self.ways(part));
        if ways.costs.iter().any(|(known, _)| known.is_at_most(cost)) {
            return;
        }
        if cost.total > depth {
            self.is_cut_off = true;
            return;
        }
        if ways.cheapest.is_none_or(|(total, _)| cost.total < total) {
            ways.cheapest = Some((cost.total, transition));
        }
        ways.costs.retain(|(known, _)| !cost.is_at_most(*known));
        ways.costs.push((cost, false));
        self.offers += 1;
        self.layers[usize::from(cost.total)].push((part, cost));
    }

    /// Adds the consequences of reaching a part at a cost.
    fn settle(&mut self, rows: &mut Rows, part: Part, cost: Cost) {
        self.work += 1;
        let ways = self.ways(part);
        let Some((_, is_settled)) = ways.costs.iter_mut().find(|it| **it == (cost, false)) else {
            return;
        };
        *is_settled = true;
        let is_new = ways.floor.is_none();
        ways.floor = Some(ways.floor.map_or(cost, |floor| floor.or(cost)));
        let tables = &rows.parts.tables;
        let node = match part {
            Part::Local(local) => tables.local(local).node,
            Part::Letter(letter) => tables.letter(letter).to,
        };
        let (locals, letters) = &mut self.by_node[node.index()];
        match part {
            Part::Local(local) => {
                self.reached.extend(is_new.then_some(local));
                if self.active.contains(node) {
                    locals.extend(is_new.then_some(local));
                    for at in 0..letters.len() {
                        let letter = self.by_node[node.index()].1[at];
                        self.add_arrival(rows, (local, letter), cost, Part::Letter(letter));
                    }
                    self.add_own_moves(rows, local, cost);
                }
            }
            Part::Letter(letter) => {
                letters.extend(is_new.then_some(letter));
                for at in 0..locals.len() {
                    let local = self.by_node[node.index()].0[at];
                    self.add_arrival(rows, (local, letter), cost, Part::Local(local));
                }
            }
        }
    }

    /// Once the graph is known to be cut off, what lies beyond its depth is of no interest.
    fn is_of_interest(&self, total: u8) -> bool {
        total <= self.depth || !self.is_cut_off
    }

    fn add_own_moves(&mut self, rows: &mut Rows, local: u32, cost: Cost) {
        let (generator, state) = (&rows.generator, rows.parts.tables.local(local));
        let is_request = |(step, _): &(Move, _)| matches!(step, Move::Ask(..));
        let others = generator.moves(state, 0).filter(|it| !is_request(it));
        let (node, mut moves) = (state.node, others.map(|it| (it, 0)).collect::<Vec<_>>());
        // Any of the requests may be the one that reaches this node.
        for earlier in 0..generator.bounds.most(Bounded::Request).unwrap_or(0) {
            moves.extend(generator.moves(state, earlier).find(is_request).map(|it| (it, earlier)));
        }
        for ((step, kind), earlier) in moves {
            let after = self.scale.after(cost, node, kind, earlier);
            self.costs.extend(after.filter(|it| self.is_of_interest(it.total)));
            self.add_transition(rows, local, step, None);
        }
    }

    /// Adds the arrival of a letter, where one of the two parts has this cost, and the other has any of its costs.
    fn add_arrival(
        &mut self,
        rows: &mut Rows,
        (local, letter): (u32, u32),
        cost: Cost,
        other: Part,
    ) {
        let ways = match other {
            Part::Local(number) => &self.locals[number as usize],
            Part::Letter(number) => &self.letters[number as usize],
        };
        let arriving = rows.parts.tables.letter(letter);
        // A node learns about a connection within the step that breaks or opens it.
        let steps = u8::from(arriving.notice.is_none());
        self.work += 1;
        if !self.is_of_interest(ways.floor.unwrap_or_default().and(cost).total + steps) {
            return;
        }
        // Most arrivals do nothing, and finding that out is faster than combining many costs.
        let (tables, step) = (&rows.parts.tables, Move::Deliver(arriving.digests[0]));
        let known = || tables.known.get(transition_key(local, step, Some(letter)));
        if ways.costs.len() > FEW_COSTS && known().is_some_and(|it| tables.step(it).is_idle()) {
            self.work += FEW_COSTS;
            return;
        }
        self.work += ways.costs.len();
        for (known, _) in ways.costs.iter().filter(|(_, is_settled)| *is_settled) {
            let both = known.and(cost);
            if self.is_of_interest(both.total + steps) && self.scale.allows(both) {
                let after = self.scale.after(both, arriving.to, None, 0);
                self.costs.extend(if steps == 0 { Some(both) } else { after });
            }
        }
        self.add_transition(rows, local, step, Some(letter));
    }

    /// Adds a transition at each of the pending costs.
    fn add_transition(&mut self, rows: &mut Rows, before: u32, step: Move, heard: Option<u32>) {
        let Some(least) = self.costs.iter().map(|it| it.total).min() else { return };
        let (known, mut costs) =
            (rows.parts.tables.transitions.len(), std::mem::take(&mut self.costs));
        let number = rows.parts.step(before, step, heard);
        self.work += 4 + TRANSITION_WORK * (rows.parts.tables.transitions.len() - known);
        if !rows.parts.tables.step(number).is_idle() {
            self.totals.resize(self.totals.len().max(number as usize + 1), u8::MAX);
            let total = &mut self.totals[number as usize];
            self.edges.extend((*total == u8::MAX).then_some(number));
            *total = least.min(*total);
            self.add_results(rows, number, &costs);
        }
        costs.clear();
        self.costs = costs;
    }

    fn add_results(&mut self, rows: &mut Rows, number: u32, costs: &[Cost]) {
        let (tables, transition) = (&rows.parts.tables, rows.parts.tables.step(number));
        if self.ends_at_election && tables.elected_by(transition).is_some() {
            return;
        }
        let mut offer = |part| costs.iter().for_each(|cost| self.offer(part, *cost, Some(number)));
        offer(Part::Local(transition.after));
        transition.sent.iter().for_each(|letter| offer(Part::Letter(*letter)));
        let node = tables.local(transition.after).node;
        let peers = match transition.step {
            Move::Restart(_) if rows.generator.has_connections => {
                rows.parts.world.cluster().others(node).collect()
            }
            _ => transition.closed,
        };
        notices(rows, node, peers).into_iter().for_each(offer);
    }
}

/// The notices that can follow if a node's connections to some peers are broken: each peer learns of it, and both ends
/// learn of the next connection.
fn notices(rows: &mut Rows, node: NodeId, peers: NodeSet) -> Vec<Part> {
    let mut all = Vec::new();
    for peer in peers.iter() {
        if rows.parts.world.links().is_whole(node, peer) {
            let each = [
                (node, peer, LinkState::Down),
                (node, peer, LinkState::Up),
                (peer, node, LinkState::Up),
            ];
            all.extend(
                each.map(|(from, to, state)| Part::Letter(rows.parts.notice(from, to, state))),
            );
        }
    }
    all
}
