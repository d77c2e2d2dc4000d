//! Where the uncommitted writes are on their way from the leader to a follower and back, and how fast writes complete.

use super::{MessageEnd, MessageScene, Scene};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::options::OptionValue;
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::world::World;
use std::cmp::Reverse;

/// The option that limits the number of entries in a message.
const BATCH: &str = "batch";

/// What the meter says about the last write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Speed {
    /// In writes per second.
    pub throughput: u64,
    pub latency: Micros,
}

impl Speed {
    /// Returns `None` before the first reply, and while a load gets no replies, because the meter then describes the past.
    pub fn of(world: &World) -> Option<Speed> {
        if world.load().is_on() && world.speed_headline().is_none() {
            return None;
        }
        let meter = world.meter();
        Some(Speed { throughput: meter.throughput()?, latency: meter.latency()? })
    }
}

/// The writes that one message carries or acknowledges.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Batch {
    pub writes: u64,
    pub sent: Micros,
    pub due: Micros,
}

/// The uncommitted writes, each of which is in exactly one place. The batches are in the order of the log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Flow {
    /// The follower whose acknowledgment completes the next quorum.
    pub follower: Option<usize>,
    pub waiting: u64,
    pub outward: Vec<Batch>,
    /// The writes that the follower has received, and has yet to acknowledge.
    pub storing: u64,
    pub returning: Vec<Batch>,
    /// The number of writes that the picture needs room for. It ignores the instant between a reply and the next request.
    pub most: u64,
    pub batch_size: u64,
    pub speed: Option<Speed>,
    /// The writes per second of an open loop, or else 0.
    pub rate: u64,
}

impl Flow {
    pub fn of(scene: &Scene, world: &World) -> Flow {
        let (load, leader) = (world.load(), scene.leader());
        let mut flow =
            leader.and_then(|leader| Flow::from(scene, world, leader)).unwrap_or_else(|| {
                let unanswered = scene.clients.iter().filter(|client| client.heard.is_none());
                Flow { waiting: load.under_way() + unanswered.count() as u64, ..Flow::default() }
            });

        let total = flow.waiting + flow.on_the_way();
        flow.most = total.max(if load.rate == 0 { load.clients } else { 0 });
        (flow.speed, flow.rate) = (Speed::of(world), load.rate);
        flow.batch_size = match world.settings().iter().find(|(option, _)| option.name == BATCH) {
            Some((_, OptionValue::Count(size))) => *size,
            _ => total,
        };
        flow
    }

    fn from(scene: &Scene, world: &World, leader: usize) -> Option<Flow> {
        let id = NodeId(leader as u8);
        let (members, committed) = (world.membership_at(id), world.last_committed(id).unwrap_or(0));
        let last = scene.nodes[leader].view.as_ref()?.log.last().map_or(0, |cell| cell.index);

        // The commit waits for the slowest follower of the fastest quorum.
        let (followers, reachable) = (members.voters.iter(), world.reachable_voters(id));
        let mut all = Vec::from_iter(followers.filter(|node| *node != id).map(|follower| {
            let (flow, reached) = Flow::to(scene, world, [id, follower], committed);
            ((reachable.contains(follower), reached), flow)
        }));
        all.sort_by_key(|(progress, _)| Reverse(*progress));
        let needed = members.needed(QuorumKind::Commit, members.voters);
        let rank = needed.checked_sub(1 + usize::from(members.voters.contains(id)));
        let flow = rank.and_then(|rank| all.into_iter().nth(rank)).unwrap_or_default().1;

        // A command that waits for the leader's CPU is not in its log yet.
        let unprocessed = (world.load_size() - world.load().size()) as u64;
        let waiting = last.saturating_sub(committed + flow.on_the_way()) + unprocessed;
        Some(Flow { waiting, ..flow })
    }

    /// The writes between the leader and one follower, and the last index that is acknowledged, stored and sent.
    fn to(scene: &Scene, world: &World, ends: [NodeId; 2], committed: u64) -> (Flow, [u64; 3]) {
        let [leader, follower] = ends.map(NodeId::index);
        let matched = scene.leadership.pointers.map_or("", |pointers| pointers.matched);
        let epoch = scene.nodes[leader].view.as_ref().map(|view| view.epoch);
        let index = |value: Option<&Value>| match value {
            Some(Value::Number(index)) => u64::try_from(*index).unwrap_or(0),
            _ => 0,
        };

        // Each place takes the entries that no later place has, so a message that is sent again counts only once.
        let batches = |from, to, next: &mut u64, end: &dyn Fn(&MessageScene) -> u64| {
            let is_ours = |message: &&MessageScene| {
                (&message.from, &message.to) == (&MessageEnd::Node(from), &MessageEnd::Node(to))
                    && Some(message.epoch) == epoch
            };
            Vec::from_iter(scene.messages.iter().filter(is_ours).filter_map(|message| {
                let writes = end(message).checked_sub(*next).filter(|writes| *writes > 0)?;
                *next += writes;
                Some(Batch { writes, sent: message.sent, due: message.due })
            }))
        };

        let mut next = match world.variable(ends[0], matched) {
            Some(Value::Map(all)) => index(all.get(&scene.nodes[follower].name)).max(committed),
            _ => committed,
        };
        let returning = batches(follower, leader, &mut next, &|reply| {
            index(reply.fields.iter().find(|(name, _)| *name == matched).map(|(_, value)| value))
        });

        // Only an entry of the leader's own term proves that the follower's log is the leader's.
        let end = scene.nodes[follower].view.as_ref().and_then(|view| view.log.last());
        let end = end.filter(|cell| Some(cell.epoch) == epoch).map_or(0, |cell| cell.index);
        let (acknowledged, stored) = (next, next.max(end));

        next = stored;
        let outward = batches(leader, follower, &mut next, &|MessageScene { card, .. }| {
            card.cells.last().map_or(0, |cell| cell.index + card.more_cells as u64)
        });
        let (follower, storing) = (Some(follower), stored - acknowledged);
        let flow = Flow { follower, outward, storing, returning, ..Flow::default() };
        (flow, [acknowledged, stored, next])
    }

    fn on_the_way(&self) -> u64 {
        writes(&self.outward) + self.storing + writes(&self.returning)
    }
}

pub(crate) fn writes(batches: &[Batch]) -> u64 {
    batches.iter().map(|batch| batch.writes).sum()
}
