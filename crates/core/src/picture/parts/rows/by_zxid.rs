//! Gives each zxid a column of its own while the logs have diverged. Two transactions in one column
//! would look like rivals for an index, as two entries are in Raft.

use super::columns::SHOWN;
use super::{buffered, cell_of, log};
use crate::picture::shown::ShownScene;
use crate::scene::consequences::Mark;
use crate::scene::decided::cell_at;
use crate::scene::extras::Extras;
use crate::scene::{NodeScene, Scene};
use quorarium_engine::protocol::command::Origin;
use quorarium_engine::protocol::inspect::{LogCell, NodeView};
use quorarium_engine::protocol::sort::sort_by_number;
use std::rc::Rc;

/// The entries that a node's row shows, in order.
fn cells(node: &NodeScene) -> impl Iterator<Item = &LogCell> {
    let first_buffered = buffered(node).first().map_or(u64::MAX, |it| it.index);
    let own = log(node).iter().filter(move |it| it.index < first_buffered);
    own.chain(buffered(node))
}

/// The index that an entry of the spread scene has in a node's real log.
pub fn real_index(node: &NodeScene, cell: &LogCell) -> u64 {
    cells(node).find(|it| it.origin == cell.origin).map_or(cell.index, |it| it.index)
}

/// The zxids of all rows, in order.
struct Zxids(Vec<Origin>);

impl Zxids {
    /// The zxids of a scene, if two of them have the same index and every log is in their order.
    fn of(scene: &ShownScene) -> Option<Zxids> {
        let all = || scene.nodes.iter().flat_map(cells);
        let has_rival = |cell: &LogCell| {
            let mut others = scene.nodes.iter().filter_map(|node| cell_of(node, cell.index));
            others.any(|it| it.origin != cell.origin)
        };
        let is_in_order = |node| cells(node).is_sorted_by(|one, next| one.origin < next.origin);
        if !all().any(has_rival) || !scene.nodes.iter().all(is_in_order) {
            return None;
        }

        let mut zxids: Vec<Origin> = all().filter_map(|it| it.origin).collect();
        sort_by_number(&mut zxids, |it| it.counter);
        sort_by_number(&mut zxids, |it| it.epoch);
        zxids.dedup();
        (zxids.len() as u64 <= SHOWN).then_some(Zxids(zxids))
    }

    fn column(&self, cell: &LogCell) -> Option<u64> {
        Some(self.0.iter().position(|it| Some(*it) == cell.origin)? as u64 + 1)
    }

    /// The column of the entry at an index of a node's row, or 0 if it has none there.
    fn column_at(&self, node: &NodeScene, index: u64) -> u64 {
        cell_of(node, index).and_then(|cell| self.column(cell)).unwrap_or(0)
    }

    fn spread<'c>(&self, cells: impl Iterator<Item = &'c LogCell>) -> Vec<LogCell> {
        cells.filter_map(|it| Some(LogCell { index: self.column(it)?, ..it.clone() })).collect()
    }

    fn spread_node(&self, node: &NodeScene) -> NodeScene {
        let running = |view: &Rc<NodeView>| {
            let logged = cells(node).filter(|it| cell_at(&view.buffered, it.index).is_none());
            Rc::new(NodeView {
                log: self.spread(logged),
                buffered: self.spread(view.buffered.iter()),
                committed_prefix: Some(self.column_at(node, view.committed())),
                received_snapshot: self.column_at(node, view.received_snapshot),
                ..NodeView::clone(view)
            })
        };
        let on_disk = |view: &Rc<NodeView>| {
            Rc::new(NodeView { log: self.spread(view.log.iter()), ..NodeView::clone(view) })
        };

        let view = node.view.as_ref().map(running);
        NodeScene { view, disk_view: node.disk_view.as_ref().map(on_disk), ..node.clone() }
    }
}

/// A copy of the scene in which every index is the number of a zxid's column. It is `None` if the
/// real indexes already keep the zxids apart.
pub fn spread(scene: &ShownScene) -> Option<ShownScene> {
    if !scene.extras.has_zxids || !scene.extras.window.is_whole() {
        return None;
    }
    let zxids = Zxids::of(scene)?;

    let nodes = scene.nodes.iter().map(|node| zxids.spread_node(node)).collect();
    let mut decided = zxids.spread(scene.extras.decided.iter());
    sort_by_number(&mut decided, |entry| entry.index);
    let extras = Extras { decided, ..scene.extras.clone() };
    let facts = Rc::new(Scene { nodes, extras, ..Scene::clone(scene) });
    let mut spread = ShownScene { facts, ..scene.clone() };

    // A lost transaction stands after the last one that its node has kept.
    for mark in &mut spread.consequences.marks {
        if let Mark::Entry { node, index, .. } = mark {
            *index = zxids.column_at(&scene.nodes[*node], index.saturating_sub(1)) + 1;
        }
    }

    // The count says which nodes have its entry, and any of their logs says which zxid that is.
    if let Some(count) = &mut spread.count {
        let holder = count.owner.or(count.known.iter().next());
        let holder = holder.and_then(|node| scene.nodes.get(node.index()));
        count.entry = count.entry.zip(holder).map(|(index, node)| zxids.column_at(node, index));
    }
    Some(spread)
}
