//! Chooses the parts of long logs that a moving picture can show.

use super::consequences::{Mark, marks};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocol::window::Window;
use quorarium_engine::sim::world::World;

/// The number of entries at the end of each log. No picture or table shows more.
const LATEST: u64 = 64;

/// The number of entries on either side of an index at which something is happening.
const NEAR: u64 = 8;

/// The end of each log, and the entries near a commit index, a leader's pointer or an overwritten
/// entry. The window is whole if the logs are short, or if the protocol does not abridge its views.
pub(crate) fn of(world: &World) -> Window {
    let only_last = Window::of(Vec::new());
    let mut ends = Vec::new();
    let mut places = Vec::new();

    for node in world.cluster().nodes() {
        let running = world.node_view_in(node, &only_last);
        let Some(view) = running.or_else(|| world.disk_view_in(node, &only_last)) else { continue };
        let Some(committed) = view.committed_prefix else { return Window::WHOLE };
        ends.push(view.log.last().map_or(view.covered, |cell| cell.index));
        ends.extend(view.buffered.last().map(|cell| cell.index));
        places.push(committed);
    }
    if ends.iter().all(|end| *end <= LATEST) {
        return Window::WHOLE;
    }

    places.extend(next_indexes(world));
    places.extend(marks(world).filter_map(|mark| match mark {
        Mark::Entry { index, .. } => Some(index),
        Mark::Tag { .. } => None,
    }));

    let latest = ends.iter().map(|end| (end.saturating_sub(LATEST - 1), end + NEAR));
    let near = places.iter().map(|index| (index.saturating_sub(NEAR), index + NEAR));
    Window::of(latest.chain(near).collect())
}

/// The indexes that any leader will send next.
fn next_indexes(world: &World) -> Vec<u64> {
    let Some(pointers) = world.protocol().profile().leadership.pointers else {
        return Vec::new();
    };

    let mut indexes = Vec::new();
    for node in world.cluster().nodes().filter(|it| world.status(*it).is_some_and(|it| it.leads)) {
        let Some(Value::Map(by_follower)) = world.variable(node, pointers.next) else { continue };
        indexes.extend(by_follower.values().filter_map(|value| match value {
            Value::Number(index) => u64::try_from(*index).ok(),
            _ => None,
        }));
    }
    indexes
}
