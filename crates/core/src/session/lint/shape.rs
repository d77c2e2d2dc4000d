//! What a variable can hold, and what is left of it after an index or a field.

use super::Linter;
use crate::catalog::own_node;
use crate::scenario::condition::{Path, PathSegment};
use crate::scenario::evaluate::{Quantifier, has_variable};
use crate::scenario::section::SectionKind;
use crate::scenario::statement::{KUBECTL, LEADER};
use crate::scenario::vocabulary::{NEXT_LEADER, meant_variable};
use crate::scenario::word::did_you_mean;
use crate::session::resolving::divergence::DIVERGED;
use crate::session::resolving::resolve::client_of;
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::protocol::domain::{Domain, Numbering};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocol::variables::Contents;

/// The values of a variable, other than `none`.
#[derive(Clone, PartialEq)]
pub(super) enum Shape {
    /// Nothing is known about it.
    Any,
    Truth,
    Number,
    Duration,
    /// A node that runs the protocol, and not a client or a component.
    Member,
    Node,
    Client,
    Word(Vec<&'static str>),
    /// A term, a ballot or a zxid.
    Numbered(Numbering),
    Entry(Numbering),
    /// A command. The flag is true if it can be a no-op or a configuration.
    Command(bool),
    /// A value that a client has written.
    Value,
    /// What a client of the key-value store has received.
    Reply,
    /// What a client of etcd or ZooKeeper has received.
    ServiceReply,
    /// An event of a watch.
    Event,
    /// A variable of a learner's code.
    Own,
    List(Box<Shape>),
    Map(Key, Box<Shape>),
}

/// The keys of a map.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Key {
    Any,
    /// A key that a client has written.
    Written,
    /// The name of a Kubernetes object.
    Named,
    Node,
    /// A member other than the map's owner.
    Peer,
}

/// Whose variable a path reads.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Owner<'p> {
    Global,
    Node(&'p str),
    Leader,
    Several(Quantifier),
    /// The node whose turn it is inside `count(…)`.
    Counted,
    /// A client or a range, which is not a node.
    Field(&'p str),
    /// The replica of a range on a store.
    Replica,
}

/// A path, split into its owner, its variable and what follows.
#[derive(Clone, Copy)]
pub(super) struct Reading<'p> {
    pub owner: Owner<'p>,
    pub variable: &'p PathSegment,
    pub rest: &'p [PathSegment],
}

fn list(item: Shape) -> Shape {
    Shape::List(Box::new(item))
}

fn map(key: Key, value: Shape) -> Shape {
    Shape::Map(key, Box::new(value))
}

impl Shape {
    /// The kind of its values, in words, or `None` if they can be of several kinds.
    pub fn kind(&self) -> Option<&'static str> {
        Some(match self {
            Shape::Any | Shape::Value | Shape::Reply | Shape::ServiceReply | Shape::Own => {
                return None;
            }
            Shape::Truth => "true or false",
            Shape::Number | Shape::Numbered(Numbering::Term) => "a number",
            Shape::Duration => "a duration",
            Shape::Member | Shape::Node | Shape::Client => "a name",
            Shape::Word(_) => "a word",
            Shape::Numbered(Numbering::Ballot) => "a ballot",
            Shape::Numbered(Numbering::Zxid) => "a zxid",
            Shape::Entry(_) => "a log entry",
            Shape::Command(_) => "a command",
            Shape::Event => "an event",
            Shape::List(_) => "a list",
            Shape::Map(..) => "a map",
        })
    }
}

impl Linter<'_> {
    /// What a path reads, in the same order of meanings as its evaluation. Returns `None` if it is just a word.
    pub(super) fn reading<'p>(
        &self,
        path: &'p Path,
        in_count: bool,
        is_left: bool,
    ) -> Option<Reading<'p>> {
        let head = &*path.head.name;
        if let ([variable, rest @ ..], None) = (&path.tail[..], &path.head.index) {
            let of = |owner| Some(Reading { owner, variable, rest });
            if let Some(quantifier) = Quantifier::of(head) {
                return of(Owner::Several(quantifier));
            }
            if self.facts.field(head, &variable.name).is_some() {
                return match rest {
                    [variable, rest @ ..] if self.names.contains(&path.tail[0].name) => {
                        Some(Reading { owner: Owner::Replica, variable, rest })
                    }
                    _ => of(Owner::Field(head)),
                };
            }
            if head == LEADER {
                return of(Owner::Leader);
            }
            if self.is_node(head) {
                return of(Owner::Node(head));
            }
        }
        let has = |names: &[String]| names.iter().any(|name| name == head);
        let is_word = path.bare_name().is_some() && (!is_left || self.is_node(head));
        let owner = match in_count {
            true if has(&self.variables) => Owner::Counted,
            _ if head == LEADER || has(&self.globals) => Owner::Global,
            true if !is_word => Owner::Counted,
            _ => return None,
        };
        Some(Reading { owner, variable: &path.head, rest: &path.tail })
    }

    pub(super) fn is_node(&self, name: &str) -> bool {
        self.names.iter().any(|known| known == name)
    }

    /// True unless this node is known to lack the variable.
    pub(super) fn may_have(&self, node: &str, variable: &str) -> bool {
        let node = self.facts.borrowed_names().iter().position(|name| name == node);
        node.is_none_or(|node| has_variable(self.facts, node, variable))
    }

    /// True for a client or a component of a service, which has no disk.
    pub(super) fn is_program(&self, node: &str) -> bool {
        self.has_service() && !self.may_have(node, "disk")
    }

    /// The shape of what a path reads, or the reason why it is always `none`. A key that is never written is no such reason
    /// if `tests_absence` is true.
    pub(super) fn shape(&self, reading: Reading, tests_absence: bool) -> Result<Shape, String> {
        self.check_owner(reading)?;
        let index = |shape: Shape, segment: &PathSegment| match &segment.index {
            Some(index) => self.element(reading, shape, index, tests_absence),
            None => Ok(shape),
        };
        let mut shape = index(self.variable(reading), reading.variable)?;
        for part in reading.rest {
            shape = match (&*part.name, shape) {
                ("length", Shape::List(_)) => Shape::Number,
                ("terms", Shape::List(item)) => list(match *item {
                    Shape::Entry(numbering) => Shape::Numbered(numbering),
                    Shape::Any => Shape::Any,
                    _ => return Err("only the entries of a log have terms".to_string()),
                }),
                (key, shape @ Shape::Map(..)) => {
                    self.element(reading, shape, key, tests_absence)?
                }
                (name, shape) => match shape.kind() {
                    Some(kind) => return Err(format!("{kind} has no field \"{name}\"")),
                    None => Shape::Any,
                },
            };
            shape = index(shape, part)?;
        }
        Ok(shape)
    }

    /// Checks that the owner of a variable takes part in the run, and has that variable.
    fn check_owner(&self, Reading { owner, variable, .. }: Reading) -> Result<(), String> {
        let name = &*variable.name;
        match owner {
            _ if owner == Owner::Leader
                || matches!((owner, name), (Owner::Global, LEADER | NEXT_LEADER)) =>
            {
                if self.is_multi_raft() {
                    return Err("each range has its own leader: write r1.leader".to_string());
                }
                if self.facts.domain(LEADER) == Some(Domain::Word(Vec::new())) {
                    return Err("this protocol has no leader".to_string());
                }
            }
            Owner::Field(range) if RangeId::parse(range).is_some() => {
                let is_missing = self.facts.field(range, "version") == Some(Ok(Value::None));
                if is_missing && !self.inputs.splits {
                    return Err(format!(
                        "there is no range {range}, and this scenario splits none"
                    ));
                }
            }
            Owner::Field(client) => self.check_client(client)?,
            Owner::Node(_) if matches!(name, "up" | "role" | "timer") => {}
            Owner::Node(client) if client_of(client).is_some() && self.is_program(client) => {
                self.check_client(client)?;
            }
            Owner::Replica
                if let Some(Value::Map(replica)) = self.replica()
                    && !replica.contains_key(name) =>
            {
                let meant = meant_variable(name, &Vec::from_iter(replica.keys().cloned()));
                return Err(format!("a replica has no variable \"{name}\"{meant}"));
            }
            _ => {}
        }
        match (self.seen, owner) {
            (None, _) | (_, Owner::Global | Owner::Field(_)) => Ok(()),
            (Some(seen), _) if name == "timer" || seen.contains(name) || self.may_set(name) => {
                Ok(())
            }
            (Some(seen), _) => {
                let meant = meant_variable(name, &Vec::from_iter(seen.iter().cloned()));
                Err(format!("no node has a variable \"{name}\" in this run{meant}"))
            }
        }
    }

    pub(super) fn check_client(&self, client: &str) -> Result<(), String> {
        let clients = &self.inputs.clients;
        // The load of Multi-Raft has clients of its own.
        if clients.contains(&client.to_ascii_lowercase())
            || self.inputs.has_other_clients
            || (self.is_multi_raft() && self.inputs.has_other_commands)
        {
            return Ok(());
        }
        Err(match clients.first() {
            Some(other) => {
                format!("{client} never sends a request: name a client that does, such as {other}")
            }
            None => "no client sends a request in this scenario".to_string(),
        })
    }

    /// True if a learner's code may set a variable in another run than this one.
    fn may_set(&self, name: &str) -> bool {
        let Some(section) = &self.inputs.section else { return true };
        if section.kind == SectionKind::Recording {
            return section.text.contains(&format!("\"{name}\""));
        }
        section.text.split(&format!(".{name}")).skip(1).map(str::trim_start).any(|after| {
            let sign = after.trim_start_matches(['+', '-', '?', '|']);
            after.starts_with("++") || (sign.starts_with('=') && !sign.starts_with("=="))
        })
    }

    /// The variables of some running replica of Multi-Raft.
    fn replica(&self) -> Option<Value> {
        let is_up =
            |it: &Value| matches!(it, Value::Map(it) if it.get("up") == Some(&Value::Bool(true)));
        self.names.iter().filter_map(|store| self.facts.field("r1", store)?.ok()).find(is_up)
    }

    /// A value that a variable has now, preferably not `none`.
    fn sample(&self, owner: Owner, name: &str) -> Option<Value> {
        match owner {
            Owner::Global => self.facts.global(name),
            Owner::Field(owner) => self.facts.field(owner, name)?.ok(),
            Owner::Replica => match self.replica()? {
                Value::Map(mut variables) => variables.remove(name),
                _ => None,
            },
            _ => {
                let nodes = 0..self.facts.borrowed_names().len();
                nodes
                    .filter_map(|node| self.facts.variable(node, name))
                    .find(|it| *it != Value::None)
            }
        }
    }

    /// The shape of a whole variable. One that neither the simulator nor the protocol describes has the
    /// kind of its present value.
    fn variable(&self, Reading { owner, variable, .. }: Reading) -> Shape {
        let (name, is_global) = (&*variable.name, owner == Owner::Global);
        let is_built_in = is_global
            || matches!(owner, Owner::Field(_))
            || matches!(name, "up" | "disk" | "state" | "timer")
            || (self.system == own_node::RAFT && matches!(name, "role" | "votedFor" | "log"));
        match name {
            _ if self.has_code() && !is_built_in => Shape::Own,
            "state" => map(Key::Written, Shape::Value),
            "timer" => map(Key::Any, Shape::Duration),
            "sent" | "delivered" => map(Key::Any, Shape::Number),
            "committed" => list(Shape::Command(false)),
            "decided" => list(Shape::Command(true)),
            "chosen" => Shape::Command(true),
            "heard" | "reply" if matches!(owner, Owner::Field(_)) => Shape::Reply,
            "heard" if matches!(owner, Owner::Node(client) if client != KUBECTL) => {
                Shape::ServiceReply
            }
            "heard" => Shape::Any,
            "throughput" | DIVERGED => Shape::Number,
            "latency" => Shape::Duration,
            _ => self.declared(owner, name).or_else(|| self.of_domain(name)).unwrap_or_else(|| {
                match self.sample(owner, name) {
                    Some(Value::Bool(_)) => Shape::Truth,
                    Some(Value::Number(_)) => Shape::Number,
                    Some(Value::Duration(_)) => Shape::Duration,
                    Some(Value::List(_)) => list(Shape::Any),
                    _ => Shape::Any,
                }
            }),
        }
    }

    /// The shape that the protocol declares for a variable. It declares none for a client's or a
    /// range's field.
    fn declared(&self, owner: Owner, name: &str) -> Option<Shape> {
        if matches!(owner, Owner::Field(_)) {
            return None;
        }

        Some(match self.facts.variables().contents_of(name, owner == Owner::Global)? {
            Contents::Number => Shape::Number,
            Contents::Duration => Shape::Duration,
            Contents::Node => Shape::Node,
            Contents::Client => Shape::Client,
            Contents::Clients => list(Shape::Client),
            Contents::Command => Shape::Command(true),
            Contents::Proposal => Shape::Entry(Numbering::Ballot),
            Contents::Events => list(Shape::Event),
            Contents::ValuesByKey => map(Key::Written, Shape::Value),
            Contents::CommandsByKey => map(Key::Written, Shape::Command(false)),
            Contents::RecordsByKey => map(Key::Written, Shape::Any),
            Contents::CountsByName => map(Key::Named, Shape::Number),
            Contents::DomainByNode => map(Key::Node, self.of_domain(name).unwrap_or(Shape::Any)),
            _ => Shape::Any,
        })
    }

    fn of_domain(&self, name: &str) -> Option<Shape> {
        Some(match self.facts.domain(name)? {
            Domain::Word(words) => Shape::Word(words),
            Domain::Words(words) => list(Shape::Word(words)),
            Domain::Node => Shape::Member,
            Domain::Nodes => list(Shape::Member),
            Domain::ByNode => map(Key::Peer, Shape::Number),
            Domain::Clients => list(Shape::Client),
            Domain::Number(numbering) => Shape::Numbered(numbering),
            Domain::Entry(numbering) => Shape::Entry(numbering),
            Domain::Entries(numbering) => list(Shape::Entry(numbering)),
        })
    }

    /// The shape of an element, or the reason why there is never one at this index.
    fn element(
        &self,
        reading: Reading,
        shape: Shape,
        index: &str,
        tests_absence: bool,
    ) -> Result<Shape, String> {
        match shape {
            Shape::List(item) => match index.parse::<u64>() {
                Ok(0) => Err("indexes start at 1: write [1] for the first element".to_string()),
                Ok(_) => Ok(*item),
                Err(_) => {
                    Err("a list takes a number as its index: use `contains` to look for an element"
                        .to_string())
                }
            },
            Shape::Map(key, value) => {
                self.check_key(reading.owner, key, index, tests_absence).map(|()| *value)
            }
            Shape::Own => match self.sample(reading.owner, &reading.variable.name) {
                Some(Value::List(_)) => {
                    self.element(reading, list(Shape::Any), index, tests_absence)
                }
                Some(Value::Map(_)) if !self.is_node(index) => {
                    match in_other_case(index, &self.names) {
                        Some(node) => {
                            Err(format!("no node is called {index}, did you mean \"{node}\"?"))
                        }
                        None => Ok(Shape::Any),
                    }
                }
                _ => Ok(Shape::Any),
            },
            Shape::ServiceReply => self.element(reading, list(Shape::Any), index, tests_absence),
            shape => {
                shape.kind().map_or(Ok(Shape::Any), |kind| Err(format!("{kind} has no elements")))
            }
        }
    }

    fn check_key(
        &self,
        owner: Owner,
        key: Key,
        index: &str,
        tests_absence: bool,
    ) -> Result<(), String> {
        let inputs = self.inputs;
        let has_paths = self.dialect.is_some_and(|it| it.has_paths);
        match key {
            Key::Peer if owner == Owner::Node(index) => {
                Err("a leader keeps this only for the other members".to_string())
            }
            Key::Peer if self.is_program(index) => Err(format!("{index} is not a member")),
            Key::Node if !self.is_node(index) => {
                Err(format!("no node is called {index}{}", did_you_mean(index, &self.names)))
            }
            Key::Written if has_paths && !index.starts_with('/') => {
                Err(format!("a path starts with a slash: write [/{index}]"))
            }
            Key::Written | Key::Named if !inputs.has_other_commands && !self.has_code() => {
                let known = if self.has_service() { &inputs.words } else { &inputs.keys };
                // If keys are paths, `x=1` sets /x.
                let short = index.strip_prefix('/').filter(|_| has_paths);
                if known.contains(index)
                    || short.is_some_and(|it| it.is_empty() || known.contains(it))
                {
                    return Ok(());
                }
                let with_slash =
                    known.get(&format!("/{index}")).or_else(|| known.get(index.strip_prefix('/')?));
                match in_other_case(index, known).or(with_slash) {
                    Some(meant) => {
                        Err(format!("nothing writes the key {index}, did you mean \"{meant}\"?"))
                    }
                    None if tests_absence || (key == Key::Written && inputs.makes_up_keys) => {
                        Ok(())
                    }
                    None => {
                        Err(format!("nothing writes the key {index}{}", did_you_mean(index, known)))
                    }
                }
            }
            _ => Ok(()),
        }
    }
}

/// The known word that differs from this one only in its case.
pub(super) fn in_other_case<'k>(
    word: &str,
    known: impl IntoIterator<Item = &'k String>,
) -> Option<&'k String> {
    known.into_iter().find(|known| known.eq_ignore_ascii_case(word))
}
