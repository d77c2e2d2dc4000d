//! A scene's key moment, and the tally that goes with its headline.

use super::{MessageScene, Scene, message_scene};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::headline::Count;
use quorarium_engine::protocol::ranking::Ranking;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::sim::world::{News, World};
use quorarium_engine::translation::tr;

/// The key moment that holds a scene's headline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MomentScene {
    /// The step in which it happened.
    pub step: u64,
    /// True if that is the scene's own step.
    pub is_now: bool,
    /// True if playback holds at that step.
    pub holds: bool,
    /// The rule that decided it.
    pub rule: &'static Rule,
    /// The index of the node at which it happened.
    pub node: Option<usize>,
    /// The line below the headline. It may be empty.
    pub caption: String,
    /// The comparison of two votes that decided it.
    pub ranking: Option<Ranking>,
    /// At its own step: the message that decided it, which has just been delivered.
    pub deciding: Option<MessageScene>,
    /// At its own step: the numbers of the messages that the step has sent.
    pub next: Vec<u64>,
}

impl MomentScene {
    pub(crate) fn of(world: &World, news: &News) -> Option<MomentScene> {
        let moment = news.key_moment()?;
        let is_now = moment.step == world.steps();
        let deciding = world.deciding_message().filter(|_| is_now);
        let next = world.in_flight().iter().filter(|it| is_now && it.sent_in == moment.step);

        Some(MomentScene {
            step: moment.step,
            is_now,
            holds: moment.holds,
            rule: moment.rule,
            node: moment.node.map(NodeId::index),
            caption: moment.caption_at(world.steps()),
            ranking: moment.ranking.clone(),
            deciding: deciding.map(|packet| message_scene(world, packet)),
            next: next.map(|packet| packet.number).collect(),
        })
    }
}

/// A key moment's count at a later step. Its number stays, while its rows and its checklist follow
/// the `running` count of the same thing, if there is one.
pub(crate) fn held<'c>(count: Count, mut running: impl Iterator<Item = &'c Count>) -> Count {
    let Some(running) = running.find(|it| it.is_same_as(&count)) else { return count };
    Count {
        late: (running.known | running.late) - count.known,
        unheard: running.unheard - count.known,
        rejected: running.rejected - count.known,
        checklist: running.checklist.clone().or(count.checklist),
        ..count
    }
}

impl Scene {
    /// The title of a tally, which says who counts: "A has counted".
    pub(crate) fn tally_title(&self, count: &Count) -> String {
        let node = count.owner.and_then(|owner| self.nodes.get(owner.index()));
        let counter = count.client.map(|it| it.to_string()).or(node.map(|it| it.name.clone()));
        match counter.filter(|_| !count.is_observed) {
            Some(node) => tr!("{node} has counted", node),
            None => tr!("In the whole cluster").to_string(),
        }
    }
}
