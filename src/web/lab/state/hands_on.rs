//! What a reader does on the picture outside a lab: the move that a stop invites, and the bubble of an object.

use super::{LabState, input};
use crate::web::action::UiAction;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::session::resolving::moves::{Actor, Move};
use quorarium_core::session::typed_line::READER;

#[derive(Default)]
pub(crate) struct HandsOn {
    /// True if a touch opens a bubble instead of the inspector.
    pub has_bubbles: bool,
    /// True while an action comes from the page around an embed, which also decides what is played after it.
    pub is_from_host: bool,
    /// In the studio's preview, the author's actions wait here for the studio, which writes them into the figure.
    pub for_studio: Option<Vec<String>>,
    pub(super) bubble: Option<Target>,
}

impl LabState {
    /// The object whose bubble is open. Whatever ends its selection or covers it also closes it.
    pub(crate) fn bubble(&self) -> Option<Target> {
        let options = &self.view_options;
        let is_uncovered = options.panel.is_none() && options.sheet.is_none();
        self.hands_on.bubble.filter(|target| is_uncovered && options.selected == Some(*target))
    }

    pub(crate) fn close_bubble(&mut self) {
        self.view_options.selected = None;
    }

    /// Marks the next action as one from the page around an embed.
    pub(crate) fn expect_hosts_action(&mut self) {
        self.hands_on.is_from_host = true;
    }

    /// Ends what holds only for one action, or only during a presentation. It is called before each frame.
    pub(crate) fn follow_hands(&mut self) {
        self.hands_on.is_from_host = false;

        // After a presentation, a lab without a script has nothing to return to.
        let has_script = self.reader.is_on() || self.playthrough.reading().is_some();
        if !has_script && !self.view_options.is_presenting {
            self.playthrough.stay();
        }
    }

    /// Opens or closes the bubble of an object, or else opens its inspector.
    pub(super) fn open_target(&mut self, target: Target) {
        let is_object = matches!(
            target,
            Target::Node(_) | Target::Message(_) | Target::Link(..) | Target::Client(_)
        );
        // A goal about lying needs the ways to change a message, which are too many for a bubble.
        let can_change = |number| !self.run.session().world().lies(number).is_empty();
        let is_lie = self.offer.solution.is_some() && target.message().is_some_and(can_change);

        if self.hands_on.has_bubbles && is_object && !is_lie && self.view_options.panel.is_none() {
            self.hands_on.bubble = (self.bubble() != Some(target)).then_some(target);
            (self.view_options.selected, self.view_options.sheet) = (self.hands_on.bubble, None);
        } else {
            self.inspect(target);
        }

        // Playback pauses, or the message would be delivered before the reader could inspect it.
        self.playback.is_playing &= !matches!(target, Target::Message(_));
    }

    /// The object in the picture that stands for an actor.
    pub(crate) fn target_of(&self, actor: Actor) -> Option<Target> {
        match actor {
            Actor::Node(node) | Actor::Resource(node) => Some(Target::Node(node.index())),
            Actor::Client(client) => {
                let mut clients = self.run.shown.scene.clients.iter();
                clients.position(|known| known.name == client.to_string()).map(Target::Client)
            }
            Actor::Message(number) => Some(Target::Message(number)),
        }
    }

    /// The line that a click, a key or a stroke of the reader stands for, if it is one.
    pub(crate) fn readers_line(&self, action: &UiAction) -> Option<String> {
        match input::resolve(self, action.clone()) {
            Some(UiAction::Statement(line)) if !self.hands_on.is_from_host => Some(line),
            _ => None,
        }
    }

    /// True if an action is the move that the stop invites, however the reader has made it.
    pub(crate) fn is_invited(&self, action: &UiAction) -> bool {
        let session = self.run.session();
        let read = |line: String| (READER.get()?.read_line)(session, &line, false).ok();
        self.offer.invited.as_ref().is_some_and(|invited| {
            match self.readers_line(action).and_then(read).as_deref() {
                Some([only]) => Move::of(only, session.world()).as_ref() == Some(&invited.action),
                _ => false,
            }
        })
    }
}
