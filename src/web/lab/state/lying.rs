//! The Lie button: it makes a node Byzantine, plays up to that node's next message, and opens the
//! message's menu of lies.

use super::{LabState, suggestions};
use quorarium_core::picture::parts::target::Target;
use quorarium_core::scenario::phrase::NodeVerb;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::scenario::word::Word;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;

/// A Byzantine node whose next message the reader is waiting for.
#[derive(Clone, Copy)]
pub(super) struct Liar {
    pub node: NodeId,
    /// True once a request has been sent to give the node something to say.
    has_request: bool,
}

impl Liar {
    /// The number of its oldest message in flight that is still true, and that it can change.
    pub fn message(self, world: &World) -> Option<u64> {
        let own = world.in_flight().iter().filter(|it| it.from.node() == Some(self.node));
        let mut unchanged = own.filter(|it| !it.is_changed).map(|it| it.number);
        unchanged.find(|number| world.lies(*number).iter().any(|lie| lie.refusal.is_none()))
    }
}

impl LabState {
    /// Lets the node at this index lie in its next message.
    pub(super) fn lie(&mut self, place: usize) {
        let Some(node) = self.run.node(place) else { return };
        if !node.is_byzantine {
            let statement = Statement::Node(NodeVerb::Byzantine, Word::new(&node.name));
            self.perform(&statement);
        }
        self.go_to_lie(Liar { node: NodeId(place as u8), has_request: false });
    }

    /// Goes on from where playback has stopped while it waited for a liar. A violation ends the wait.
    pub(super) fn follow_liar(&mut self) {
        let Some(liar) = self.playback.liar.take() else { return };
        if self.playback.is_idle() || liar.message(self.run.session().world()).is_some() {
            self.go_to_lie(liar);
        }
    }

    /// Opens the liar's message if there is one, and otherwise plays on. An idle cluster gets a write.
    fn go_to_lie(&mut self, liar: Liar) {
        if !self.refusal.is_empty() {
            return;
        }
        let session = self.run.session();
        let name = session.world().cluster().name(liar.node).to_string();

        if let Some(number) = liar.message(session.world()) {
            self.pause();
            self.view_options.open(Target::Message(number));
            self.playback.narration = tr!("{name} has sent a message. Choose a lie.", name);
        } else if session.next_due().is_some() {
            self.playback.play_until_message_of(liar, &mut self.run);
        } else if !session.world().in_flight().is_empty() {
            self.refusal = self.run.needs_request();
        } else if let Some(write) = self.next_write().filter(|_| !liar.has_request) {
            self.perform_line(&write);
            self.go_to_lie(Liar { has_request: true, ..liar });
        } else {
            self.refusal =
                tr!("{name} has no message to lie in. Heal the cluster, and try again.", name);
        }
    }

    /// The statement of the Write button.
    fn next_write(&self) -> Option<String> {
        let action = suggestions::requests(self).into_iter().next()?.action.ok()?;
        action.strip_prefix("do ").map(str::to_string)
    }
}
