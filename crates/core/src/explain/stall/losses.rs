//! Finds the settings that make the network lose messages, if those losses are what the run shows.

use super::fix::{self, Fix};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::event::{Event, EventKind};
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::local::Local;
use quorarium_engine::sim::network::LOSS;
use quorarium_engine::sim::world::World;

/// Losses matter if they hit at least one in this many messages.
const ONE_IN: usize = 4;

/// The most steps since the last action that are read if nothing is sent anymore, as with manual timers.
const PAST_STEPS: u64 = 32;

/// A count of the messages between running nodes whose links are whole.
#[derive(Default)]
pub(super) struct Losses {
    delivered: usize,
    /// The sender and the receiver of each message that was lost.
    lost: Vec<(NodeId, NodeId)>,
}

impl Losses {
    pub fn note(&mut self, world: &World, event: &Event) {
        let Some(message) = &event.message else { return };
        let Some((from, to)) = message.from.node().zip(message.to.node()) else { return };
        if event.by_hand || !world.host(to).is_awake() || world.links().is_cut(from, to) {
            return;
        }

        match event.kind {
            EventKind::Deliver => self.delivered += 1,
            EventKind::Lose => self.lost.push((from, to)),
            _ => {}
        }
    }

    /// The actions that end the losses. There are none if so few messages are lost that something else must be in the way.
    pub fn repairs(mut self, history: &History) -> Vec<Action> {
        let world = history.world();
        let is_about_loss = |fix: Fix| match fix {
            Fix::Do(action @ Action::SetLocal(Local::Loss(..))) => Some(action),
            Fix::Do(Action::Set { option, value }) if option == LOSS.name => {
                Some(Action::Set { option, value })
            }
            _ => None,
        };
        let mut repairs = Vec::from_iter(fix::resets(world).into_iter().filter_map(is_about_loss));

        if !repairs.is_empty() && self.delivered + self.lost.len() == 0 {
            let past = history.trace(world.steps().saturating_sub(PAST_STEPS) + 1, world.steps());
            let since_action = past.iter().rev().take_while(|line| !line.event.by_hand);
            since_action.for_each(|line| self.note(world, &line.event));
        }

        let matters = self.lost.len() * ONE_IN >= self.delivered + self.lost.len();
        repairs.retain(|action| match action {
            Action::SetLocal(Local::Loss(from, to, _)) => {
                matters && self.lost.contains(&(*from, *to))
            }
            _ => matters && !self.lost.is_empty(),
        });
        repairs
    }
}
