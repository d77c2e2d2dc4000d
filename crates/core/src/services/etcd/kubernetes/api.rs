//! What can be asked of an API server, and what it answers.

use super::object::{Id, Kind, Object, Objects};
use crate::services::etcd::command::Error;
use quorarium_engine::protocol::time::Micros;
use std::fmt;
use std::rc::Rc;

/// A request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Verb {
    /// One object, from etcd.
    Get(Id),
    /// Objects from the cache, once that has all that etcd had.
    List(Selector),
    /// The same however old the cache is: `rv=0`.
    ListCached(Selector),
    /// The changes after a revision; without one, from now on.
    Watch(Selector, Option<u64>),
    /// A new object. A name that ends in `-` is completed by the server.
    Create(Object),
    /// A change of an object; with a resourceVersion, of that version only.
    Update(Id, Change, Option<u64>),
}

/// The objects that somebody is interested in.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Selector {
    /// All of a kind.
    Kind(Kind),
    /// For controllers: all but the Leases by which components elect.
    Controlled,
    /// For schedulers: pods and nodes.
    Scheduled,
    /// For a kubelet: its node, and the pods that are bound to it.
    OnNode(Rc<str>),
}

impl Selector {
    /// True if an object is among them.
    pub fn matches(&self, object: &Object) -> bool {
        let Id { kind, name } = &object.id;
        match self {
            Selector::Kind(wanted) => kind == wanted,
            Selector::Controlled => *kind != Kind::Lease || !name.starts_with("kube-"),
            Selector::Scheduled => matches!(kind, Kind::Pod | Kind::Node),
            Selector::OnNode(node) => object.node == *node || (*kind == Kind::Node && name == node),
        }
    }

    /// Those among these objects.
    pub(crate) fn among(&self, objects: &Objects) -> Objects {
        objects.select(&|object| self.matches(object))
    }
}

/// A change of an object.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    /// So many pods are wanted.
    Scale(u64),
    /// A pod gets its node.
    Bind(Rc<str>),
    /// A pod or a node is ready, or is no longer known to be.
    Ready(bool),
    /// A node gets its taint, or loses it.
    Taint(bool),
    /// A Lease has this holder, at this time.
    Renew(Rc<str>, Micros),
    /// It goes. A pod that has a node is only marked, for its kubelet.
    Delete,
    /// A pod that its kubelet has stopped goes.
    Remove,
}

impl Change {
    /// The object after it.
    pub fn of(&self, object: &Object) -> Object {
        let mut new = object.clone();
        match self.clone() {
            Change::Scale(replicas) => new.replicas = replicas,
            Change::Bind(node) => new.node = node,
            Change::Ready(is_ready) => {
                new.is_ready = is_ready;
                new.is_running |= is_ready && new.id.kind == Kind::Pod;
            }
            Change::Taint(is_tainted) => new.is_tainted = is_tainted,
            Change::Renew(holder, time) => (new.owner, new.renewed) = (holder, time),
            Change::Delete if !object.node.is_empty() => new.is_deleting = true,
            Change::Delete | Change::Remove => new.is_gone = true,
        }
        new
    }
}

impl Verb {
    /// Its word, and its object if it is about one.
    pub fn words(&self) -> (&'static str, Option<&Id>) {
        match self {
            Verb::List(_) | Verb::ListCached(_) => ("list", None),
            Verb::Watch(..) => ("watch", None),
            Verb::Get(id) => ("get", Some(id)),
            Verb::Create(object) => ("create", Some(&object.id)),
            Verb::Update(id, Change::Bind(_), _) => ("bind", Some(id)),
            Verb::Update(id, Change::Renew(..), _) => ("renew", Some(id)),
            Verb::Update(id, Change::Delete | Change::Remove, _) => ("delete", Some(id)),
            Verb::Update(id, ..) => ("update", Some(id)),
        }
    }

    /// True if a component asks it only to stay informed, or to keep its Lease.
    pub(crate) fn is_upkeep(&self) -> bool {
        self.words().1.is_none_or(|id| id.kind == Kind::Lease)
    }
}

impl fmt::Display for Verb {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.words() {
            (verb, Some(id)) => write!(f, "{verb} {id}"),
            (verb, None) => f.write_str(verb),
        }
    }
}

/// The objects that were read or written, or an error.
pub type Response = Result<Objects, Status>;

/// The errors.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    NotFound,
    AlreadyExists,
    Conflict,
    AlreadyBound,
    Gone,
    NotReady,
    /// The API server has had this error from etcd.
    Etcd(Error),
    /// The API server itself has not answered.
    Unanswered(Error),
}

impl Status {
    fn words(self) -> (&'static str, &'static str) {
        match self {
            Status::NotFound => ("404 NotFound", "not found"),
            Status::AlreadyExists => ("409 AlreadyExists", "already exists"),
            Status::Conflict => (
                "409 Conflict",
                "the object has been modified; please apply your changes to the latest version and try again",
            ),
            Status::AlreadyBound => ("409 Conflict", "the pod is already assigned to a node"),
            Status::Gone => ("410 Gone", "too old resource version"),
            Status::NotReady => ("429 TooManyRequests", "storage is (re)initializing"),
            Status::Etcd(error) => ("500 InternalError", error.text()),
            Status::Unanswered(error) => ("no answer", error.text()),
        }
    }

    /// Its code and reason.
    pub fn reason(self) -> &'static str {
        self.words().0
    }
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (reason, message) = self.words();
        write!(f, "{reason}: {message}")
    }
}
