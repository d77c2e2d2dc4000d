//! The parts of a picture that a lesson can choose: which count it shows, and what else it draws.

use super::partition::QuorumSize;
use super::scene::NodeScene;
use crate::protocol::cluster::NodeSet;
use crate::protocol::headline::{Count, CountKind};
use crate::protocol::inspect::LogCell;
use crate::sim::network::Body;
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
    /// The English template of the headline, so that a picture can avoid repeating it.
    #[doc(hidden)]
    pub headline_template: &'static str,
    /// The entries that the cluster has ever committed or chosen, in order.
    #[doc(hidden)]
    pub decided: Vec<LogCell>,
}

/// The replies that elect a leader.
const ELECTING: [&str; 2] = ["RequestVoteReply", "Promise"];

/// Removes the votes or promises that are still in flight from a leader's count. A leader does not keep its votes, so its
/// protocol counts them on the voters' disks.
fn received(mut count: Count, world: &World, nodes: &[NodeScene], needed: QuorumSize) -> Count {
    let is_election = matches!(count.kind, CountKind::Votes | CountKind::Promises);
    let view = count.owner.and_then(|owner| nodes[owner.index()].view.as_ref());
    let Some(leader) = view.filter(|view| view.leads && is_election) else { return count };
    for packet in world.in_flight().iter().filter(|packet| packet.to.node() == count.owner) {
        // A reply in flight may be a duplicate, but the leader must have received a quorum.
        if let (Body::Protocol(reply), Some(voter)) = (&packet.body, packet.from.node())
            && ELECTING.contains(&reply.kind())
            && reply.epoch() == leader.epoch
            && count.known.contains(voter)
            && count.known.len() > count.quorum.unwrap_or(needed(count.of))
        {
            count.known = count.known - NodeSet::from(voter);
            count.unheard.insert(voter);
        }
    }
    count
}

impl Extras {
    pub(super) fn of(world: &World, nodes: &[NodeScene], needed: QuorumSize) -> Extras {
        let counts = world.counts().into_iter().map(|count| received(count, world, nodes, needed));
        Extras { counts: counts.collect(), decided: world.decided(), ..Extras::default() }
    }

    /// The count that says most about what is going on. A pending read comes before the headline's count, and a new
    /// leader keeps its votes or promises until it has a command to replicate.
    pub(super) fn default_count(&self, own: Option<Count>, nodes: &[NodeScene]) -> Option<Count> {
        let is_unused_leader = |count: &&Count| {
            let view = count.owner.and_then(|owner| nodes[owner.index()].view.as_ref());
            matches!(count.kind, CountKind::Votes | CountKind::Promises)
                && count.known.len() >= count.needed()
                && view.is_some_and(|it| {
                    it.leads && it.covered == 0 && it.log.iter().all(LogCell::is_noop)
                })
        };
        let pending = self.counts.iter().find(|count| count.is_pending).cloned();
        pending.or(own).or_else(|| self.counts.iter().rfind(is_unused_leader).cloned())
    }
}
