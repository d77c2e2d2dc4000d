//! Finds the entries that break an invariant, because the logs disagree about them.

use super::cell_of;
use crate::picture::shown::ShownScene;
use crate::scene::decided::cell_at;
use quorarium_engine::protocol::inspect::LogCell;

/// True if an invariant is violated, and this entry contradicts another one that at least as many
/// logs have. Two entries at an index contradict each other if they are of the same term, or if
/// both have been committed.
pub(super) fn is_in_conflict(scene: &ShownScene, cell: &LogCell) -> bool {
    if scene.broken.is_empty() || !scene.has_log {
        return false;
    }

    let copies = || scene.nodes.iter().filter_map(|node| cell_of(node, cell.index));
    let holders = |entry: &LogCell| copies().filter(|it| scene.is_same_entry(it, entry)).count();
    let contradicts = |other: &&LogCell| {
        let is_same_term = !cell.number.is_empty() && other.number == cell.number;
        !scene.is_same_entry(cell, other)
            && (is_same_term || (scene.is_decided(cell) && scene.is_decided(other)))
    };

    // An entry that was committed first is right, even if every log has lost it.
    let first = cell_at(&scene.extras.decided, cell.index);
    let has_replaced = first.filter(contradicts).is_some_and(|it| holders(it) == 0);
    has_replaced || copies().filter(contradicts).any(|other| holders(other) >= holders(cell))
}
