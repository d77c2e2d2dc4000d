//! The colors of a run's terms, epochs or ballots.
//!
//! Each term gets its color in the step in which it first appears, and keeps it. The color depends only on the steps before
//! that one, so it is the same after a seek, in a replay, and on every branch that shares those steps.

use crate::protocol::cluster::NodeId;
use crate::protocol::epoch::{Epoch, HUES};
use crate::protocol::inspect::NodeView;
use crate::protocol::profile::Workload;
use crate::sim::network::{Body, Packet};
use crate::sim::world::World;
use std::sync::Arc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Assignment {
    epoch: Epoch,
    /// The step in which the epoch first appeared.
    step: u64,
    /// Its color, from 0.
    hue: u8,
}

/// The colors of the epochs on one branch, including those that appear after the current step.
#[derive(Clone, Debug, Default)]
pub struct Palette {
    /// The assignments, sorted by epoch.
    assigned: Arc<Vec<Assignment>>,
    /// True if all ballots of a proposer share a color.
    is_by_proposer: bool,
    /// The epoch of the most recent leader, which the timeline still shows while there is no leader.
    last_leader: Epoch,
    /// The step that the palette is used for.
    step: u64,
}

/// Palettes are equal if they agree up to their step, so a scene is the same whether or not its future has been run.
impl PartialEq for Palette {
    fn eq(&self, other: &Palette) -> bool {
        self.until(self.step).eq(other.until(other.step))
    }
}

impl Eq for Palette {}

impl Palette {
    /// The colors of a run that starts with this world.
    pub fn new(world: &World) -> Palette {
        let mut palette = Palette { step: world.steps(), ..Palette::default() };
        if let Workload::Proposals(role) = world.protocol().profile().workload {
            palette.is_by_proposer = true;
            for node in world.cluster().with_role(role).take(HUES as usize) {
                palette.assign(Epoch { number: 1, proposer: Some(node.0) }, world);
            }
        }
        let mut epochs = Vec::new();
        in_view(world, &mut |epoch, _| {
            if let Err(position) = epochs.binary_search(&epoch) {
                epochs.insert(position, epoch);
            }
        });
        for epoch in epochs {
            palette.assign(epoch, world);
        }
        palette.note(world);
        palette
    }

    /// The CSS class of an epoch's color: `t1` to `t8`, or `t0` if there is no epoch yet.
    pub fn hue(&self, epoch: Epoch) -> String {
        let assigned = self.find(epoch).map(|at| u64::from(self.assigned[at].hue) + 1);
        format!("t{}", assigned.unwrap_or(epoch.hue()))
    }

    /// The same colors, for use at a step.
    pub(super) fn at(&self, step: u64) -> Palette {
        Palette { step, ..self.clone() }
    }

    /// The colors with which a branch begins that forks at a step.
    pub(super) fn fork(&self, step: u64, last_leader: Epoch) -> Palette {
        let assigned = Arc::new(self.until(step).copied().collect());
        Palette { assigned, is_by_proposer: self.is_by_proposer, last_leader, step }
    }

    /// Assigns colors to the epochs that the last step introduced.
    pub(super) fn note(&mut self, world: &World) {
        let mut previous = Epoch::default();
        let sent = world.in_flight().iter().rev().take_while(|it| it.sent_in == world.steps());
        let statuses = world.cluster().nodes().filter_map(|node| world.status(node));
        for epoch in statuses.map(|it| it.epoch).chain(sent.map(epoch_of)) {
            if epoch != previous {
                self.assign(epoch, world);
                previous = epoch;
            }
        }
        if let Some(status) = world.leader().and_then(|leader| world.status(leader)) {
            self.last_leader = status.epoch;
        }
    }

    fn until(&self, step: u64) -> impl Iterator<Item = &Assignment> {
        self.assigned.iter().filter(move |it| it.step <= step)
    }

    /// The epoch under which the color of an epoch is stored.
    fn key(&self, epoch: Epoch) -> Epoch {
        match epoch.proposer {
            Some(_) if self.is_by_proposer => Epoch { number: epoch.number.min(1), ..epoch },
            _ => epoch,
        }
    }

    fn find(&self, epoch: Epoch) -> Result<usize, usize> {
        let key = self.key(epoch);
        self.assigned.binary_search_by(|it| it.epoch.cmp(&key))
    }

    fn assign(&mut self, epoch: Epoch, world: &World) {
        let (Err(position), true) = (self.find(epoch), epoch.number > 0) else { return };

        // An epoch prefers the color of its number, so that it has the same color on every branch and in every part of a
        // lesson. A rival with the same number takes the color that the later epochs need last.
        let own = match self.is_by_proposer {
            true => self.assigned.len() as u64,
            false => epoch.number - 1,
        };
        let is_free = |hue: &u8| self.assigned.iter().all(|taken| taken.hue != *hue);
        let mut choices = std::iter::once((own % HUES) as u8).chain((0..HUES as u8).rev());
        let hue = choices.find(is_free).unwrap_or_else(|| self.least_visible_hue(world));

        let assignment = Assignment { epoch: self.key(epoch), step: world.steps(), hue };
        Arc::make_mut(&mut self.assigned).insert(position, assignment);
    }

    /// The next color in the cycle that is not in view. If all are in view, this is the one that lies deepest in the logs.
    fn least_visible_hue(&self, world: &World) -> u8 {
        let mut depths = [usize::MAX; HUES as usize];
        let mut see = |epoch: Epoch, depth: usize| {
            if let Ok(at) = self.find(epoch) {
                let least = &mut depths[usize::from(self.assigned[at].hue)];
                *least = depth.min(*least);
            }
        };
        in_view(world, &mut see);
        see(self.last_leader, 0);
        let last = self.assigned.last().map_or(0, |it| it.hue);
        // The cycle is reversed because `max_by_key` prefers the last of equal items.
        let cycle = (1..=HUES as u8).rev().map(|ahead| (last + ahead) % HUES as u8);
        cycle.max_by_key(|hue| depths[usize::from(*hue)]).unwrap_or_default()
    }
}

fn epoch_of(packet: &Packet) -> Epoch {
    match &packet.body {
        Body::Protocol(message) => message.epoch(),
        Body::Request { .. } | Body::Reply { .. } => Epoch::default(),
    }
}

/// Visits each epoch that a picture of the world can show, with its depth. The depth is 0 for the epoch of a node, 1 for that
/// of a message, and grows from the end of a log to its start.
fn in_view(world: &World, see: &mut dyn FnMut(Epoch, usize)) {
    let mut see_node = |view: NodeView| {
        see(view.epoch, 0);
        for (depth, cell) in (2..).zip(view.log.iter().chain(&view.buffered).rev()) {
            see(cell.epoch, depth);
        }
    };
    // Reading a disk starts a node from it. For a learner's code, that would be a step that its recording does not have.
    let on_disk = |node: NodeId| if world.has_code() { None } else { world.disk_view(node) };
    for node in world.cluster().nodes() {
        if let Some(view) = world.node_view(node).or_else(|| on_disk(node)) {
            see_node(view);
        }
    }
    for packet in world.in_flight() {
        see(epoch_of(packet), 1);
    }
}
