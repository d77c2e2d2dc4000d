//! Messages, durable states and ghosts without their types: the world holds them and cannot open them.

use crate::protocol::card::Card;
use crate::protocol::cluster::Cluster;
use crate::protocol::digest::Digest;
use crate::protocol::epoch::Epoch;
use crate::protocol::inspect::Inspect;
use crate::protocol::{Given, Message, Stable};
use std::any::Any;
use std::fmt;
use std::rc::Rc;

/// The value with its own type. It cannot have another: nothing of one protocol ever gets into another one's world.
pub(super) fn own<T>(opened: Option<T>) -> T {
    match opened {
        Some(own) => own,
        None => unreachable!("this world contains a value from another protocol"),
    }
}

/// A message of any protocol. Copies share it.
#[derive(Clone)]
pub struct AnyMessage(Rc<dyn Content>);

/// The parts of [`Message`] that an observer asks for.
trait Content: Any {
    fn kind(&self) -> &'static str;
    fn is_reply(&self) -> bool;
    fn epoch(&self) -> Epoch;
    fn inspect(&self, see: &mut dyn Inspect);
    fn summary(&self) -> String;
    fn word(&self) -> String;
    fn card(&self, cluster: &Cluster) -> Card;
    fn feed(&self, digest: &mut Digest);
}

impl<M: Message> Content for M {
    fn kind(&self) -> &'static str {
        Message::kind(self)
    }
    fn is_reply(&self) -> bool {
        Message::is_reply(self)
    }
    fn epoch(&self) -> Epoch {
        Message::epoch(self)
    }
    fn inspect(&self, see: &mut dyn Inspect) {
        Message::inspect(self, see);
    }
    fn summary(&self) -> String {
        Message::summary(self)
    }
    fn word(&self) -> String {
        Message::word(self)
    }
    fn card(&self, cluster: &Cluster) -> Card {
        Message::card(self, cluster)
    }
    fn feed(&self, digest: &mut Digest) {
        if digest.is_original() { self.hash_original(digest) } else { self.hash(digest) }
    }
}

impl AnyMessage {
    /// Wraps a message.
    pub fn new<M: Message>(message: M) -> Self {
        AnyMessage(Rc::new(message))
    }

    /// The message, for those who know its type.
    pub fn read<M: Message>(&self) -> &M {
        let content: &dyn Any = &*self.0;
        own(content.downcast_ref())
    }

    /// True if it has this type.
    pub fn is<M: Message>(&self) -> bool {
        let content: &dyn Any = &*self.0;
        content.is::<M>()
    }

    /// Unwraps the message; it is copied only if it is shared.
    pub fn open<M: Message>(self) -> M {
        let content: Rc<dyn Any> = self.0;
        Rc::unwrap_or_clone(own(content.downcast().ok()))
    }

    /// The message's name in the paper.
    pub fn kind(&self) -> &'static str {
        self.0.kind()
    }

    /// True if it answers another message.
    pub fn is_reply(&self) -> bool {
        self.0.is_reply()
    }

    /// The term, ballot or epoch that it carries.
    pub fn epoch(&self) -> Epoch {
        self.0.epoch()
    }

    /// Its fields, by the paper's names.
    pub fn inspect(&self, see: &mut dyn Inspect) {
        self.0.inspect(see);
    }

    /// The field or two that matter most.
    pub fn summary(&self) -> String {
        self.0.summary()
    }

    /// What it says, in a word that needs no paper.
    pub fn word(&self) -> String {
        self.0.word()
    }

    /// What its card in the picture shows.
    pub fn card(&self, cluster: &Cluster) -> Card {
        self.0.card(cluster)
    }

    /// Adds all of it to a digest.
    pub fn feed(&self, digest: &mut Digest) {
        self.0.feed(digest);
    }
}

/// A derived `Debug` would bring every protocol's own wording into the page, where nobody reads it.
impl fmt::Debug for AnyMessage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind(), self.summary())
    }
}

/// The durable state of a node of any protocol. Copies share it.
#[derive(Clone)]
pub struct AnyStable(Rc<dyn Durable>);

/// The parts of [`Stable`] that the world asks for.
trait Durable: Any {
    fn inspect(&self, see: &mut dyn Inspect);
    fn give(&self, cluster: &Cluster, variable: &str, value: Given) -> Result<AnyStable, String>;
    fn check_line(&self) -> Result<(), String>;
    fn without_end(&self, last: u64, cluster: &Cluster) -> Option<AnyStable>;
    fn feed(&self, digest: &mut Digest);
}

impl<S: Stable> Durable for S {
    fn inspect(&self, see: &mut dyn Inspect) {
        Stable::inspect(self, see);
    }
    fn give(&self, cluster: &Cluster, variable: &str, value: Given) -> Result<AnyStable, String> {
        let mut given = self.clone();
        Stable::set_variable(&mut given, cluster, variable, value)?;
        Ok(AnyStable::new(given))
    }
    fn check_line(&self) -> Result<(), String> {
        self.check_given_line()
    }
    fn without_end(&self, last: u64, cluster: &Cluster) -> Option<AnyStable> {
        self.truncated(last, cluster).map(AnyStable::new)
    }
    fn feed(&self, digest: &mut Digest) {
        self.hash(digest);
    }
}

impl AnyStable {
    /// Wraps a durable state.
    pub fn new<S: Stable>(stable: S) -> Self {
        AnyStable(Rc::new(stable))
    }

    /// The durable state, for those who know its type.
    pub fn read<S: Stable>(&self) -> &S {
        let stable: &dyn Any = &*self.0;
        own(stable.downcast_ref())
    }

    /// Shows the durable variables.
    pub fn inspect(&self, see: &mut dyn Inspect) {
        self.0.inspect(see);
    }

    /// Sets a variable from the text of a `given` line, or returns the error as a sentence.
    pub fn set_variable(
        &mut self,
        cluster: &Cluster,
        variable: &str,
        value: Given,
    ) -> Result<(), String> {
        *self = self.0.give(cluster, variable, value)?;
        Ok(())
    }

    /// Checks, at the end of a `given` line, that no value lacks another that belongs to it.
    pub fn check_given_line(&self) -> Result<(), String> {
        self.0.check_line()
    }

    /// The same state without the log entries after an index, or `None` if the protocol has no log.
    pub(crate) fn truncated(&self, last: u64, cluster: &Cluster) -> Option<AnyStable> {
        self.0.without_end(last, cluster)
    }

    /// Adds all of it to a digest.
    pub fn feed(&self, digest: &mut Digest) {
        self.0.feed(digest);
    }
}

impl fmt::Debug for AnyStable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut digest = Digest::new();
        self.feed(&mut digest);
        write!(f, "durable state {:016x}", std::hash::Hasher::finish(&digest))
    }
}

/// The ghost of any protocol.
pub struct AnyGhost(Box<dyn Remembered>);

trait Remembered: Any {
    fn copy(&self) -> Box<dyn Remembered>;
}

impl<G: Clone + 'static> Remembered for G {
    fn copy(&self) -> Box<dyn Remembered> {
        Box::new(self.clone())
    }
}

impl AnyGhost {
    /// Wraps a ghost.
    pub fn new<G: Clone + 'static>(ghost: G) -> Self {
        AnyGhost(Box::new(ghost))
    }

    /// The ghost, for those who know its type.
    pub fn read<G: 'static>(&self) -> &G {
        let ghost: &dyn Any = &*self.0;
        own(ghost.downcast_ref())
    }

    /// The same, to be changed.
    pub fn write<G: 'static>(&mut self) -> &mut G {
        let ghost: &mut dyn Any = &mut *self.0;
        own(ghost.downcast_mut())
    }
}

impl Clone for AnyGhost {
    fn clone(&self) -> Self {
        AnyGhost((*self.0).copy())
    }
}

impl fmt::Debug for AnyGhost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ghost")
    }
}
