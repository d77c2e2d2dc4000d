//! Rewrites the words of a statement that stand for something else in this cluster: roles such as
//! `leader` and `coordinator`, and the protocol's other names for messages and options.

use crate::catalog::words;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::phrase::{Link, LinkEnd, Selector};
use crate::scenario::statement::{LEADER, Statement};
use crate::scenario::word::Word;
use quorarium_engine::protocol::cluster::{Cluster, NodeId, numbered_name};
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::quorum_sizes::SIZE_OPTIONS;
use quorarium_engine::sim::network::CLIENT_KINDS;
use quorarium_engine::sim::world::World;

/// What a word other than a node's name stands for.
enum Role {
    Leader,
    /// The names of the nodes that have a member role.
    Members(Vec<String>),
}

/// Reads words as one protocol and one cluster mean them.
pub(in crate::session) struct Dictionary<'a> {
    pub protocol: &'a dyn AnyProtocol,
    pub cluster: &'a Cluster,
}

impl<'a> Dictionary<'a> {
    pub fn of(world: &'a World) -> Self {
        Dictionary { protocol: world.protocol(), cluster: world.cluster() }
    }

    /// The statement in standard words, with a node's name in the place of each role.
    pub fn standard(
        &self,
        statement: &Statement,
        leader: Option<NodeId>,
    ) -> Result<Statement, Diagnostic> {
        let mut statement = statement.clone();
        for word in statement.nodes_mut() {
            if let Some(role) = self.role(&word.text) {
                word.text = self.name_of(role, word, leader)?;
            }
        }

        if let Some(kind) = kind_mut(&mut statement)
            && let Some(standard) = self.message(&kind.text)
        {
            kind.text = standard.to_string();
        }

        if let Statement::Set { option, value } = &mut statement {
            option.text = words::option(self.protocol.profile().name, &option.text).to_string();
            if value.text == "all" && SIZE_OPTIONS.iter().any(|(it, _)| it.name == option.text) {
                value.text = self.cluster.acceptors().to_string();
            }
        }
        Ok(statement)
    }

    /// Like [`Dictionary::standard`] for a setup line, at which no node leads yet.
    pub fn standard_setup(&self, statement: &Statement) -> Result<Statement, Diagnostic> {
        let mut copy = statement.clone();
        let is_leader = |word: &&mut Word| matches!(self.role(&word.text), Some(Role::Leader));
        match copy.nodes_mut().into_iter().find(is_leader) {
            Some(word) => Err(word.error(format!(
                "there is no {word} during the setup: name a node, or move this line after the first action"
            ))),
            None => self.standard(statement, None),
        }
    }

    /// What a role stands for in a condition. The leader may change while a condition is watched,
    /// so it stays `leader`.
    pub fn node(&self, word: &str) -> Option<String> {
        match self.role(word).filter(|_| word != LEADER)? {
            Role::Leader => Some(LEADER.to_string()),
            Role::Members(mut names) => names.pop().filter(|_| names.is_empty()),
        }
    }

    /// The kind of message that a word is another name for.
    pub fn message(&self, word: &str) -> Option<&'static str> {
        let own = self.protocol.messages();
        let of_clients = CLIENT_KINDS.iter().filter(|kind| !own.contains(kind));
        let kinds: Vec<&str> = own.iter().chain(of_clients).copied().collect();
        words::message(self.protocol.profile().name, &kinds, word)
    }

    /// The two statements that a line stands for if what looks like its message type, such as
    /// `pre-vote`, is a link between two nodes.
    pub fn with_second_link(&self, statement: &Statement) -> Option<[Statement; 2]> {
        let Selector::Link { kind: Some(kind), all, .. } = selector(statement)? else {
            return None;
        };
        let (from, to) = kind.split_once("-")?;
        let from = self.link_end(from)?;
        let to = self.link_end(to)?;

        let mut first = statement.clone();
        if let Selector::Link { kind, .. } = selector_mut(&mut first)? {
            *kind = None;
        }

        let mut second = statement.clone();
        let link = Link { from: LinkEnd::Node(from), to: LinkEnd::Node(to), both_ways: true };
        *selector_mut(&mut second)? = Selector::Link { link, kind: None, all: *all };
        Some([first, second])
    }

    /// A word as the end of a link, if it is a node's name, its number or a role.
    fn link_end(&self, word: Word) -> Option<Word> {
        let is_node = |name: &String| self.cluster.node(name).is_some();
        if is_node(&word.text) || self.role(&word.text).is_some() {
            return Some(word);
        }
        numbered_name(&word.text).filter(is_node).map(|text| Word { text, ..word })
    }

    fn role(&self, word: &str) -> Option<Role> {
        if word == LEADER {
            return Some(Role::Leader);
        }

        // A node's own name wins over a role.
        if self.cluster.node(word).is_some() {
            return None;
        }

        let profile = self.protocol.profile();
        words::accepted_by(profile.name).find_map(|words| {
            if words.leader.contains(&word) {
                return Some(Role::Leader);
            }
            let role = profile.member_roles.iter().find(|role| role.name == word)?;
            let names =
                self.cluster.with_role(role).map(|node| self.cluster.name(node).to_string());
            words.members.contains(&word).then(|| Role::Members(names.collect()))
        })
    }

    /// True if the protocol declares that it has no leader, so that waiting for one would not help.
    fn never_has_leader(&self) -> bool {
        !self.protocol.profile().leadership.has_leader
    }

    fn name_of(
        &self,
        role: Role,
        word: &Word,
        leader: Option<NodeId>,
    ) -> Result<String, Diagnostic> {
        match role {
            Role::Leader => match leader {
                Some(leader) => Ok(self.cluster.name(leader).to_string()),
                None if self.never_has_leader() => Err(Diagnostic::impossible(format!(
                    "there is no leader in this protocol: write one of {}",
                    self.cluster.names().join(", ")
                ))),
                None => {
                    let own = self.protocol.profile().words.leader;
                    let title = if word.text == LEADER { own } else { &word.text };
                    Err(Diagnostic::impossible(format!(
                        "there is no {title}: use `run until leader != none` first"
                    )))
                }
            },
            Role::Members(names) => match &names[..] {
                [only] => Ok(only.clone()),
                [] => Err(word.error(format!("this cluster has no {word}"))),
                several => Err(word.error(format!(
                    "this cluster has more than one {word}: write one of {}",
                    several.join(", ")
                ))),
            },
        }
    }
}

fn selector(statement: &Statement) -> Option<&Selector> {
    match statement {
        Statement::Message(_, messages)
        | Statement::Delay { messages, .. }
        | Statement::Change { messages, .. } => Some(messages),
        _ => None,
    }
}

fn selector_mut(statement: &mut Statement) -> Option<&mut Selector> {
    match statement {
        Statement::Message(_, messages)
        | Statement::Delay { messages, .. }
        | Statement::Change { messages, .. } => Some(messages),
        _ => None,
    }
}

/// The word of a statement that names a message type.
fn kind_mut(statement: &mut Statement) -> Option<&mut Word> {
    if let Statement::Tell { kind, .. } = statement {
        return Some(kind);
    }
    match selector_mut(statement)? {
        Selector::Link { kind, .. } => kind.as_mut(),
        Selector::All | Selector::Number(_) => None,
    }
}
