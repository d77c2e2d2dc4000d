//! What a goal needs of single nodes. The graph of their steps can then rule the goal out, or bound the distance to it.

use super::graph::Graph;
use super::parts::Parts;
use super::table::Table;
use super::tables::Tables;
use crate::protocol::cluster::NodeSet;
use crate::sim::world::World;
use crate::state_machine::key_value::KeyValue;
use std::rc::Rc;

/// Something that is true wherever a goal first becomes true.
pub enum Need {
    /// Every part is true. With no parts, this says nothing.
    All(Vec<Need>),
    /// Some part is true.
    Any(Vec<Need>),
    /// At least this many nodes pass a test.
    Nodes(usize, NodeTest),
    /// The first node to be elected is one of these. Outside of [`Need::All`], this must also make the goal true,
    /// because the graph then ends at the first election.
    Elected(NodeSet),
    /// No node has been elected yet.
    NoElection,
}

/// A test of one node's state.
pub struct NodeTest {
    among: NodeSet,
    test: Rc<dyn Fn(&World) -> bool>,
    /// The results so far, by the node's view.
    results: Table<bool>,
    /// The graph's local states that pass, cheapest first.
    pub(super) passed: Vec<u32>,
}

impl NodeTest {
    /// A test that only some nodes can pass. It is given a world in which all other nodes are down, and may read only the
    /// search's footprint.
    pub fn new(among: NodeSet, test: Rc<dyn Fn(&World) -> bool>) -> NodeTest {
        NodeTest { among, test, results: Table::default(), passed: Vec::new() }
    }

    fn update(&mut self, graph: &Graph, parts: &Parts) {
        self.passed.clear();
        for &number in &graph.reached {
            let local = parts.tables.local(number);
            if self.among.contains(local.node) {
                let passes = self
                    .results
                    .get(local.view)
                    .unwrap_or_else(|| (self.test)(&alone(parts, number)));
                self.results.put(local.view, passes);
                self.passed.extend(passes.then_some(number));
            }
        }
    }
}

/// A world in which one node has a local state, and all others are down.
fn alone(parts: &Parts, local: u32) -> World {
    let (mut world, node) = (parts.world.clone(), parts.nodes[local as usize][0].clone());
    for other in parts.world.cluster().others(node.me) {
        let disk = world.host(other).disk.durable.clone();
        world.put_node(other, None, disk, KeyValue::default());
    }
    world.put_node(node.me, node.process, node.disk, node.machine);
    world
}

impl Need {
    /// The need that says nothing.
    pub const UNKNOWN: Need = Need::All(Vec::new());

    /// True if it can tell how far a state is from the goal.
    pub(super) fn has_distance(&self) -> bool {
        match self {
            Need::All(parts) => parts.iter().any(Need::has_distance),
            Need::Any(parts) => parts.iter().all(Need::has_distance),
            Need::Nodes(..) | Need::Elected(_) => true,
            Need::NoElection => false,
        }
    }

    /// True if the goal is either true right after the first election, or never true again.
    pub(super) fn ends_at_election(&self) -> bool {
        match self {
            Need::All(parts) => parts.iter().any(|it| matches!(it, Need::NoElection)),
            Need::Any(parts) => parts.iter().all(Need::ends_at_election),
            Need::Nodes(..) => false,
            Need::Elected(_) | Need::NoElection => true,
        }
    }

    /// False if it asks something of a node that is not in this set.
    pub(super) fn concerns(&self, nodes: NodeSet) -> bool {
        match self {
            Need::All(parts) => parts.iter().all(|it| it.concerns(nodes)),
            Need::Any(parts) => parts.iter().any(|it| it.concerns(nodes)),
            Need::Nodes(_, NodeTest { among, .. }) | Need::Elected(among) => {
                !(*among & nodes).is_empty()
            }
            Need::NoElection => true,
        }
    }

    /// Tests the graph's local states.
    pub(super) fn update(&mut self, graph: &Graph, parts: &Parts) {
        match self {
            Need::All(all) | Need::Any(all) => {
                all.iter_mut().for_each(|it| it.update(graph, parts))
            }
            Need::Nodes(_, test) => test.update(graph, parts),
            Need::Elected(_) | Need::NoElection => {}
        }
    }

    /// The last transitions of one way to meet it within some steps, or `None` if the graph rules that out.
    pub(super) fn support(&self, graph: &Graph, tables: &Tables, steps: usize) -> Option<Vec<u32>> {
        let of = |part: &Need| part.support(graph, tables, steps);
        match self {
            Need::All(parts) => Some(parts.iter().map(of).collect::<Option<Vec<_>>>()?.concat()),
            Need::Any(parts) => parts.iter().find_map(of),
            Need::Nodes(least, test) => {
                let mut nodes = NodeSet::EMPTY;
                let first = test.passed.iter().filter(|it| nodes.insert(tables.local(**it).node));
                let last = first.take(*least).filter_map(|local| graph.way_to(*local)).collect();
                (nodes.len() >= *least).then_some(last)
            }
            Need::Elected(nodes) => {
                let elected = |edge: &u32| tables.elected_by(tables.step(*edge));
                let elects = |edge: &u32| elected(edge).is_some_and(|node| nodes.contains(node));
                graph.edges(steps).filter(elects).last().map(|edge| vec![edge])
            }
            Need::NoElection => Some(Vec::new()),
        }
    }
}
