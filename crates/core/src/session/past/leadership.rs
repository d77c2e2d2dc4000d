//! Who led when. Unlike the timeline's one leader, these periods overlap while a stale leader has not stepped down.

use crate::session::Session;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::trace::TraceLine;

/// A period in which a node acted as the leader.
#[derive(Clone, Debug)]
pub struct Leadership {
    pub node: NodeId,
    pub name: String,
    pub epoch: Epoch,
    /// True if it led from the start without an election, as PBFT's first primary does.
    pub is_initial: bool,
    /// The step in which it became the leader, or the first step if it led from the start.
    pub elected: TraceLine,
    /// The step in which it stepped down or crashed, unless it leads until the end.
    pub ended: Option<TraceLine>,
}

impl Leadership {
    pub fn from(&self) -> Micros {
        if self.is_initial { Micros::ZERO } else { self.elected.event.time }
    }

    /// Its end, or `at` if it still lasts then.
    pub fn until(&self, at: Micros) -> Micros {
        self.ended.as_ref().map_or(at, |line| line.event.time.min(at))
    }
}

/// The leaderships of a session's branch, in the order in which they began. This replays the branch.
pub(crate) fn leaderships(session: &Session) -> Vec<Leadership> {
    let mut all: Vec<Leadership> = Vec::new();
    let mut initial: Vec<(NodeId, Epoch)> = Vec::new();
    session.context.history.visit(1, session.last_step(), &mut |world, event| {
        let leads = |node| world.status(node).filter(|it| it.leads).map(|it| it.epoch);
        let Some(event) = event else {
            initial.extend(world.cluster().nodes().filter_map(|it| Some((it, leads(it)?))));
            return;
        };
        let line = || TraceLine::new(event.clone(), world.cluster());
        let begin = |node, epoch, is_initial| {
            let name = world.cluster().name(node).to_string();
            Leadership { node, name, epoch, is_initial, elected: line(), ended: None }
        };
        all.extend(initial.drain(..).map(|(node, epoch)| begin(node, epoch, true)));
        for node in world.cluster().nodes() {
            let leads = leads(node);
            let open = all.iter_mut().rfind(|it| it.node == node && it.ended.is_none());
            if open.as_ref().map(|it| it.epoch) == leads {
                continue;
            }
            if let Some(open) = open {
                open.ended = Some(line());
            }
            all.extend(leads.map(|epoch| begin(node, epoch, false)));
        }
    });
    all
}
