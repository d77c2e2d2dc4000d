//! The parts of a picture that a lesson can choose: which count it shows, and what else it draws.

use super::scene::NodeScene;
use crate::protocol::headline::{Count, CountKind};
use crate::protocol::inspect::LogCell;
use crate::sim::world::World;

/// What a scene's picture can show besides its nodes and logs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Extras {
    /// The counts that can replace the scene's own.
    pub counts: Vec<Count>,
    /// The kind of count that an author chose, for stages that count by themselves.
    pub kind: Option<CountKind>,
    /// True if an author chose to count nothing.
    pub hides_count: bool,
    /// Whether the state machines are drawn. By default, they are drawn if there is room.
    pub values: Option<bool>,
    /// True if the election timeouts are drawn.
    pub timeouts: bool,
    /// An index of the logs that must stay in view.
    pub index: Option<u64>,
}

impl Extras {
    pub(super) fn of(world: &World) -> Extras {
        Extras { counts: world.counts(), ..Extras::default() }
    }

    /// The count that says most about what is going on. A pending read comes before the headline's count, and a new
    /// leader keeps its votes or promises until it has a command to replicate.
    pub(super) fn default_count(&self, own: Option<Count>, nodes: &[NodeScene]) -> Option<Count> {
        let is_unused_leader = |count: &&Count| {
            let view = count.owner.and_then(|owner| nodes[owner.index()].view.as_ref());
            matches!(count.kind, CountKind::Votes | CountKind::Promises)
                && 2 * count.known.len() > count.of
                && view.is_some_and(|it| {
                    it.leads && it.covered == 0 && it.log.iter().all(LogCell::is_noop)
                })
        };
        let pending = self.counts.iter().find(|count| count.is_pending).cloned();
        pending.or(own).or_else(|| self.counts.iter().rfind(is_unused_leader).cloned())
    }
}
