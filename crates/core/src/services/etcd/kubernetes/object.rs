//! The objects of Kubernetes, and how they are stored in etcd.

use crate::services::contract::table;
use crate::services::etcd::store::KeyValue;
use quorarium_engine::protocol::command::CommandKind;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use std::fmt;
use std::rc::Rc;

/// The maximum number of replicas of a Deployment.
pub const REPLICAS_MAX: u64 = 20;

/// The kinds of objects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Kind {
    #[default]
    Deployment,
    ReplicaSet,
    Pod,
    Node,
    Lease,
}

impl Kind {
    /// All kinds.
    pub const ALL: [Kind; 5] =
        [Kind::Deployment, Kind::ReplicaSet, Kind::Pod, Kind::Node, Kind::Lease];

    /// The kind's name in the Kubernetes API.
    pub fn name(self) -> &'static str {
        ["Deployment", "ReplicaSet", "Pod", "Node", "Lease"][self as usize]
    }

    /// The prefix of the kind's keys. Nodes were once called minions.
    pub fn prefix(self) -> &'static str {
        [
            "/registry/deployments/default/",
            "/registry/replicasets/default/",
            "/registry/pods/default/",
            "/registry/minions/",
            "/registry/leases/default/",
        ][self as usize]
    }

    /// The object of this kind with a name.
    pub fn named(self, name: &str) -> Id {
        Id { kind: self, name: name.into() }
    }
}

/// True for lowercase letters and digits, with single hyphens between them.
pub fn is_name(name: &str) -> bool {
    let is_letter = |it: u8| it.is_ascii_lowercase() || it.is_ascii_digit();
    name.split('-').all(|part| !part.is_empty() && part.bytes().all(is_letter))
}

/// The identity of an object.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Id {
    pub kind: Kind,
    pub name: Rc<str>,
}

impl Id {
    /// The object under a key, if the key is one of Kubernetes.
    pub fn of_key(key: &str) -> Option<Id> {
        Kind::ALL.iter().find_map(|kind| {
            Some(kind.named(key.strip_prefix(kind.prefix()).filter(|name| is_name(name))?))
        })
    }

    /// The object's key in etcd.
    pub fn key(&self) -> String {
        format!("{}{}", self.kind.prefix(), self.name)
    }
}

impl fmt::Display for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind.name(), self.name)
    }
}

/// A write by the API server, such as `bind Pod web-x7k2p`. Its text is the label of the write's entry in etcd's log.
pub(crate) struct ObjectWrite<'a> {
    pub verb: &'a str,
    pub kind: Kind,
    pub name: &'a str,
}

impl ObjectWrite<'_> {
    /// The write that a log entry stands for, or `None` if the entry is not from the API server.
    pub fn of(entry: &LogCell) -> Option<ObjectWrite<'_>> {
        let CommandKind::ConditionalWrite(key) = &entry.kind else { return None };
        let kind = Id::of_key(key)?.kind;
        Some(ObjectWrite {
            verb: entry.label.split(' ').next()?,
            kind,
            name: &key[kind.prefix().len()..],
        })
    }
}

impl fmt::Display for ObjectWrite<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {}", self.verb, self.kind.name(), self.name)
    }
}

/// An object. Fields that its kind does not have are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Object {
    /// Its kind and name.
    pub id: Id,
    /// Its resourceVersion: the `mod` revision of its key.
    pub version: u64,
    /// Its UID, which distinguishes it from an earlier object of the same name. Here it is the `create` revision of its
    /// key.
    pub uid: u64,
    /// For a Deployment or a ReplicaSet, the desired number of pods.
    pub replicas: u64,
    /// The deployment of a replica set, the replica set of a pod, the holder of a Lease.
    pub owner: Rc<str>,
    /// The UID of its owner. It is 0 if a client of etcd wrote the object without one, and then the name alone counts.
    pub owner_uid: u64,
    /// Pods: the node, once it is bound.
    pub node: Rc<str>,
    /// Pods and nodes: its `Ready` condition is true.
    pub is_ready: bool,
    /// Pods: its phase is `Running`. A pod on a lost node keeps that phase, but is not ready.
    pub is_running: bool,
    /// For a pod, true if it will be removed once its kubelet has stopped it.
    pub is_deleting: bool,
    /// Nodes: its pods are to be evicted.
    pub is_tainted: bool,
    /// Leases: the last renewal, on the holder's clock.
    pub renewed: Micros,
    /// In an event, true if the object was deleted. The other fields then hold its last state.
    pub is_gone: bool,
}

impl Object {
    /// An object with nothing but its name.
    pub fn new(id: Id) -> Object {
        Object { id, ..Object::default() }
    }

    /// A new object that belongs to `owner`.
    pub(super) fn owned_by(id: Id, owner: &Object) -> Object {
        Object { owner: owner.id.name.clone(), owner_uid: owner.uid, ..Object::new(id) }
    }

    pub(super) fn is_owned_by(&self, owner: &Object) -> bool {
        self.owner == owner.id.name && [0, owner.uid].contains(&self.owner_uid)
    }

    /// Decodes the object under a Kubernetes key. Any etcd client can write there, so invalid content is ignored.
    pub fn decode(stored: &KeyValue) -> Option<Object> {
        let mut object = Object::new(Id::of_key(&stored.key)?);
        (object.version, object.is_gone) = (stored.modified, stored.version == 0);
        object.uid = stored.create;
        for field in stored.value.split(',') {
            match field.split_once(':').unwrap_or((field, "")) {
                ("replicas", count) => {
                    object.replicas = count.parse().unwrap_or(0).min(REPLICAS_MAX)
                }
                ("owner" | "holder", name) => object.owner = name.into(),
                ("ownerUID", uid) => object.owner_uid = uid.parse().unwrap_or(0),
                ("node", name) => object.node = name.into(),
                ("renewed", time) => object.renewed = time.parse().unwrap_or_default(),
                ("Running", _) => (object.is_running, object.is_ready) = (true, true),
                ("Ready", _) => object.is_ready = true,
                ("NotReady", _) => object.is_ready = false,
                ("deleting", _) => object.is_deleting = true,
                ("tainted", _) => object.is_tainted = true,
                _ => {}
            }
        }
        Some(object)
    }

    /// Its value in etcd.
    pub fn encode(&self) -> String {
        let Object { replicas, owner, owner_uid, node, renewed, .. } = self;
        let owned = format!("owner:{owner},ownerUID:{owner_uid}");
        let deleting = if self.is_deleting { ",deleting" } else { "" };
        let not_ready = if self.is_running && !self.is_ready { ",NotReady" } else { "" };
        let tainted = if self.is_tainted { ",tainted" } else { "" };
        match self.id.kind {
            Kind::Deployment => format!("replicas:{replicas}"),
            Kind::ReplicaSet => format!("{owned},replicas:{replicas}"),
            Kind::Pod => format!("{owned},node:{node},{}{not_ready}{deleting}", self.phase()),
            Kind::Node => format!("{}{tainted}", self.phase()),
            Kind::Lease => format!("holder:{owner},renewed:{renewed}"),
        }
    }

    /// The phase of a pod, or the condition of a node.
    pub fn phase(&self) -> &'static str {
        match (self.id.kind, self.is_ready || self.is_running) {
            (Kind::Node, true) => "Ready",
            (Kind::Node, false) => "Unknown",
            (_, true) => "Running",
            (_, false) => "Pending",
        }
    }
}

/// Objects at a revision: a list, an event, or a cache.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Objects {
    pub revision: u64,
    pub items: Vec<Rc<Object>>,
}

impl Objects {
    /// The objects among these keys.
    pub fn decode(revision: u64, keys: &[Rc<KeyValue>]) -> Objects {
        Objects {
            revision,
            items: keys.iter().filter_map(|key| Object::decode(key).map(Rc::new)).collect(),
        }
    }

    /// One object, at its own revision.
    pub fn one(object: Object) -> Objects {
        Objects { revision: object.version, items: vec![Rc::new(object)] }
    }

    /// The object with this name.
    pub fn get(&self, id: &Id) -> Option<&Rc<Object>> {
        self.items.iter().find(|object| object.id == *id)
    }

    /// The objects that match a predicate.
    pub fn select(&self, is_meant: &dyn Fn(&Object) -> bool) -> Objects {
        Objects {
            revision: self.revision,
            items: self.items.iter().filter(|it| is_meant(it)).cloned().collect(),
        }
    }

    /// The objects of one kind.
    pub fn of(&self, kind: Kind) -> Vec<Rc<Object>> {
        self.select(&|it| it.id.kind == kind).items
    }

    /// The pods that match a predicate and are not being deleted.
    pub fn pods(&self, is_meant: &dyn Fn(&Object) -> bool) -> Vec<Rc<Object>> {
        self.select(&|it| it.id.kind == Kind::Pod && !it.is_deleting && is_meant(it)).items
    }

    /// The owner that an object names, if that owner is gone. A later object with the owner's name does not count.
    pub(super) fn missing_owner(&self, object: &Object) -> Option<Id> {
        let owner = match object.id.kind {
            _ if object.owner.is_empty() => return None,
            Kind::ReplicaSet => Kind::Deployment.named(&object.owner),
            Kind::Pod => Kind::ReplicaSet.named(&object.owner),
            _ => return None,
        };
        self.get(&owner).is_none_or(|it| !object.is_owned_by(it)).then_some(owner)
    }

    /// Applies a watch event to a cache.
    pub fn update(&mut self, event: &Objects) {
        self.revision = event.revision;
        for object in &event.items {
            match self.items.iter().position(|known| known.id == object.id) {
                Some(index) if object.is_gone => drop(self.items.remove(index)),
                Some(index) => self.items[index] = object.clone(),
                None if object.is_gone => {}
                None => self.items.push(object.clone()),
            }
        }
    }

    /// The objects as the inspector shows them.
    pub fn value(&self) -> Value {
        let said =
            |it: &Object| Value::Word(if it.is_gone { "deleted".to_string() } else { it.encode() });
        table(
            &mut self
                .items
                .iter()
                .map(|it| (format!("{}/{}", it.id.kind.name(), it.id.name), said(it))),
        )
    }
}
