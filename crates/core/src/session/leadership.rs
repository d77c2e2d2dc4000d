//! Who led when. Unlike the timeline's one leader, these periods overlap while a stale leader has not stepped down.

use super::Session;
use crate::protocol::cluster::NodeId;
use crate::protocol::epoch::Epoch;
use crate::protocol::time::Micros;
use crate::sim::trace::TraceLine;

/// A period in which a node acted as the leader.
#[derive(Clone, Debug)]
pub struct Leadership {
    pub node: NodeId,
    pub name: String,
    pub epoch: Epoch,
    /// The step in which it became the leader.
    pub elected: TraceLine,
    /// The step in which it stepped down or crashed, unless it leads until the end.
    pub ended: Option<TraceLine>,
}

impl Leadership {
    pub fn from(&self) -> Micros {
        self.elected.event.time
    }

    /// Its end, or `at` if it still lasts then.
    pub fn until(&self, at: Micros) -> Micros {
        self.ended.as_ref().map_or(at, |line| line.event.time.min(at))
    }
}

/// The leaderships of a session's branch, in the order in which they began. This replays the branch.
pub(crate) fn leaderships(session: &Session) -> Vec<Leadership> {
    let mut all: Vec<Leadership> = Vec::new();
    session.context.history.visit(1, session.last_step(), &mut |world, event| {
        let Some(event) = event else { return };
        let line = || TraceLine::new(event.clone(), world.cluster());
        for node in world.cluster().nodes() {
            let leads = world.status(node).filter(|it| it.leads).map(|it| it.epoch);
            let open = all.iter_mut().rfind(|it| it.node == node && it.ended.is_none());
            if open.as_ref().map(|it| it.epoch) == leads {
                continue;
            }
            if let Some(open) = open {
                open.ended = Some(line());
            }
            if let Some(epoch) = leads {
                let name = world.cluster().name(node).to_string();
                all.push(Leadership { node, name, epoch, elected: line(), ended: None });
            }
        }
    });
    all
}
