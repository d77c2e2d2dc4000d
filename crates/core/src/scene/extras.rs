//! The facts of a step that only some pictures need, such as the counts besides the headline's.

use super::decided::cell_at;
use super::partition::QuorumSize;
use super::{NodeScene, heard};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::CallId;
use quorarium_engine::protocol::headline::{Count, CountKind};
use quorarium_engine::protocol::inspect::{BallotRow, Glyph, LogCell, NodeView};
use quorarium_engine::protocol::membership::Membership;
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::protocol::window::Window;
use quorarium_engine::protocols::quorum::majority;
use quorarium_engine::sim::history::Palette;
use quorarium_engine::sim::local::Local;
use quorarium_engine::sim::network::Body;
use quorarium_engine::sim::world::World;

/// What a scene has besides its nodes and logs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Extras {
    /// The counts that can replace the scene's own.
    pub counts: Vec<Count>,
    /// The entries that the cluster has ever committed or chosen, in order. After a violation or a recovery, an index can
    /// have several.
    pub decided: Vec<LogCell>,
    /// The indexes at which the logs and the decided entries are complete.
    pub window: Window,
    /// The directed links that have their own rate of message loss, as pairs of node indexes.
    pub lossy: Vec<(usize, usize)>,
    /// The counts of the candidates in an election that is still open.
    pub rivals: Vec<Count>,
    /// The ballots below those of the scene that are chosen, or that an acceptor still holds, from the highest down.
    pub older_ballots: Vec<BallotRow>,
    /// The colors of the run's terms, epochs or ballots.
    pub palette: Palette,
    /// The purposes of the protocol's timers, whether they are set or not.
    pub timer_kinds: Vec<TimerKind>,
    /// True if an entry is identified by its zxid, so that two entries never compete for an index.
    pub has_zxids: bool,
    /// The name and the length of the end of its log that a leader keeps in memory.
    pub recent_log: Option<(&'static str, u64)>,
    /// The step that decided the headline, unless the headline only describes the state.
    pub deciding_step: Option<u64>,
    /// The results that a waiting client has received from each node, if they differ.
    pub differing_replies: Vec<(NodeId, String)>,
    /// The configuration in which an observer counts, and the node that uses it.
    pub membership: Membership,
    pub deciding_node: Option<NodeId>,
}

/// Removes the replies that are still in flight from a leader's count. A leader forgets who has replied once it has a
/// quorum, so from then on its protocol counts the other nodes' disks.
fn received(mut count: Count, world: &World, nodes: &[NodeScene], needed: QuorumSize) -> Count {
    let messages = world.protocol().profile().messages;
    let kinds = match count.kind {
        CountKind::Votes | CountKind::Promises => messages.electing,
        _ if count.entry.is_some() && count.unheard.is_empty() => messages.acknowledging,
        _ => return count,
    };
    let view = count.owner.and_then(|owner| nodes[owner.index()].view.as_ref());
    let Some(leader) = view.filter(|view| view.leads) else { return count };
    for packet in world.in_flight().iter().filter(|packet| packet.to.node() == count.owner) {
        // A reply in flight may be a duplicate, but the leader must have received a quorum.
        if let (Body::Protocol(reply), Some(voter)) = (&packet.body, packet.from.node())
            && kinds.contains(&reply.kind())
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

/// The counts of the candidates whose election is open: those of the latest term, or of any ballot above the leader's.
fn rivals(counts: &[Count], nodes: &[NodeScene]) -> Vec<Count> {
    let is_open = |count: &&Count| {
        let view = count.owner.and_then(|owner| nodes[owner.index()].view.as_deref());
        let Some(own) = view.filter(|view| view.glyph == Glyph::Diamond) else { return false };
        // Where the nodes rank the candidates, each counts for its own favorite, and none is a rival.
        if own.vote.is_some() {
            return false;
        }
        let ends_it = |other: &NodeView| match count.kind {
            CountKind::Votes => (other.epoch, other.leads) > (own.epoch, false),
            CountKind::Promises => other.leads && other.epoch > own.epoch,
            _ => true,
        };
        !nodes.iter().filter_map(|node| node.view.as_deref()).any(ends_it)
    };
    counts.iter().filter(is_open).cloned().collect()
}

/// Each node's reply to the first client that is waiting because its replies differ.
fn differing_replies(world: &World) -> Vec<(NodeId, String)> {
    let calls = world.clients().iter().map(|(client, it)| CallId { client, sequence: it.sequence });
    let groups = calls.map(|call| world.collected_replies(call)).find(|groups| groups.len() > 1);

    let mut all = Vec::new();
    for (reply, nodes) in groups.unwrap_or_default() {
        all.extend(nodes.iter().map(|node| (node, heard(reply))));
    }
    all
}

impl Extras {
    pub(crate) fn of(
        world: &World,
        nodes: &[NodeScene],
        needed: QuorumSize,
        window: Window,
    ) -> Extras {
        let counts = world.counts().into_iter().map(|count| received(count, world, nodes, needed));
        let counts: Vec<Count> = counts.collect();
        let rivals = rivals(&counts, nodes);
        let decided = world.decided_in(&window);
        let lossy = world.locals().iter().filter_map(|local| match local {
            Local::Loss(from, to, 1..) => Some((from.index(), to.index())),
            _ => None,
        });
        let timers = 0..world.protocol().timer_count();
        let timer_kinds = timers.map(|timer| world.timer_kind(timer)).collect();

        let profile = world.protocol().profile();
        let recent_log = profile.leadership.recent_log;
        Extras {
            has_zxids: profile.has_zxids(),
            recent_log: recent_log.and_then(|it| Some((it.name, (it.length)(world.settings())?))),
            differing_replies: differing_replies(world),
            membership: world.membership(),
            deciding_node: world.deciding_node(),
            counts,
            rivals,
            decided,
            window,
            lossy: lossy.collect(),
            timer_kinds,
            ..Extras::default()
        }
    }

    /// Makes the headline's count of an entry a count of the acknowledgments that the leader has received. A new leader may
    /// have too few for an entry that was committed before its time, and then the replicas are counted instead.
    pub(crate) fn acknowledged(&self, count: Count, world: &World, nodes: &[NodeScene]) -> Count {
        let Some(index) = count.entry.filter(|_| !count.is_observed) else { return count };
        let is_learned = cell_at(&self.decided, index).is_some_and(|cell| cell.committed);
        if is_learned && count.known.len() < count.needed() {
            let known = count.known | count.unheard;
            let mut other_group = count.other_group;
            if let Some(other) = &mut other_group {
                other.known = other.known | other.unheard;
            }
            return Count { known, unheard: NodeSet::EMPTY, owner: None, other_group, ..count };
        }
        let owner = count.owner.or(count.hub).or(world.leader());
        received(Count { owner, ..count }, world, nodes, majority)
    }
}
