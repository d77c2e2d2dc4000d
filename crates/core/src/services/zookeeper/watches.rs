//! Watches, each of which fires once and is then removed. A client and its server both keep a list of them.

use super::command::{Error, Outcome, Path, Read, Request, brief};
use super::tree::{Change, Tree, Zxid, parent_of};
use quorarium_engine::translation::tr;
use std::fmt;

/// What has happened to a znode. An event carries no further detail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum EventType {
    Created,
    Changed,
    Deleted,
    Children,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Event(pub EventType, pub Path);

impl Event {
    /// The watch events that a change triggers.
    pub fn of(change: &Change) -> Vec<Event> {
        let (what, path) = match change {
            Change::Create(node, _) => (EventType::Created, &node.path),
            Change::Delete(path) => (EventType::Deleted, path),
            Change::Set { path, .. } => return vec![Event(EventType::Changed, path.clone())],
            Change::CreateSession(..) | Change::CloseSession(_) => return Vec::new(),
        };
        vec![Event(what, path.clone()), Event(EventType::Children, parent_of(path).into())]
    }

    pub fn word(&self) -> &'static str {
        ["created", "changed", "deleted", "children"][self.0 as usize]
    }
}

/// Formats the event as a clause of a sentence.
impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let path = brief(&self.1);
        f.write_str(&match self.0 {
            EventType::Created => tr!("{path} was created", path),
            EventType::Changed => tr!("{path} was changed", path),
            EventType::Deleted => tr!("{path} was deleted", path),
            EventType::Children => tr!("the children of {path} have changed", path),
        })
    }
}

/// What a watch observes about a znode: its creation, its data, or its children.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum WatchType {
    Exists,
    Data,
    Children,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Watch(pub WatchType, pub Path);

impl Watch {
    pub(crate) fn is_fired_by(&self, Event(what, path): &Event) -> bool {
        *path == self.1
            && (*what == EventType::Deleted
                || (*what == EventType::Children) == (self.0 == WatchType::Children))
    }

    /// The event that a client has missed since the zxid `seen`. A znode that was created and then deleted leaves no trace.
    pub fn missed(&self, tree: &Tree, seen: Zxid) -> Option<Event> {
        let what = match (self.0, tree.get(&self.1)) {
            (WatchType::Exists, node) => node.map(|_| EventType::Created),
            (_, None) => Some(EventType::Deleted),
            (WatchType::Data, Some(node)) => (node.mzxid > seen).then_some(EventType::Changed),
            (WatchType::Children, Some(node)) => (node.pzxid > seen).then_some(EventType::Children),
        };
        Some(Event(what?, self.1.clone()))
    }
}

impl fmt::Display for Watch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", ["exists", "data", "children"][self.0 as usize], self.1)
    }
}

/// The watches of one client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Watches(pub Vec<Watch>);

impl Watches {
    /// Sets the watch that a read with this outcome leaves behind, and returns true if the watch is new.
    pub fn set(&mut self, request: &Request, outcome: &Outcome) -> bool {
        let Request::Read { read, path, watch: true } = request else { return false };
        let what = match (read, outcome) {
            (Read::Exists, Outcome::Error(Error::NoNode)) => WatchType::Exists,
            (_, Outcome::Error(_)) => return false,
            (Read::Children, _) => WatchType::Children,
            _ => WatchType::Data,
        };
        let watch = Watch(what, path.clone());
        let is_new = !self.0.contains(&watch);
        self.0.extend(is_new.then_some(watch));
        is_new
    }

    /// Removes the watches that an event fires, and returns true if there were any.
    pub fn fire(&mut self, event: &Event) -> bool {
        let before = self.0.len();
        self.0.retain(|watch| !watch.is_fired_by(event));
        self.0.len() < before
    }
}
