//! What a protocol's variables mean to conditions, to the linter and to searches.

/// The variables that have a meaning outside the protocol, by their names in scenarios.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Variables {
    /// The variables that can hold a node's log. `corrupt` shortens the first that the node has.
    pub logs: &'static [&'static str],
    /// A log whose beginning a snapshot can replace, and the variable with the last index that the
    /// snapshot covers.
    pub compacted: Option<(&'static str, &'static str)>,
    /// The variables that are never `none`, even while their node is down.
    pub always_set: &'static [&'static str],
    /// The variables that hold ballots or log entries. A condition may leave out their proposers
    /// and commands.
    pub numbered: &'static [&'static str],
    /// The volatile variables that `given` can state, which
    /// [`Protocol::on_given`](super::Protocol::on_given) takes up.
    pub given_volatile: &'static [&'static str],
    /// The durable variables that describe a crash. If `given` states one on any node, every node
    /// recovers through [`Protocol::on_given`](super::Protocol::on_given).
    pub given_at_crash: &'static [&'static str],
    /// The variables that Paxos's roles have.
    pub proposals: Option<ProposalVariables>,
    /// What variables hold, if neither a domain nor their present value shows it.
    pub contents: &'static [(&'static str, Contents)],
    /// The same for variables that belong to no node. It takes priority for those.
    pub global_contents: &'static [(&'static str, Contents)],
}

impl Variables {
    /// No variable has a special meaning.
    pub const NONE: Variables = Variables {
        logs: &[],
        compacted: None,
        always_set: &[],
        numbered: &[],
        given_volatile: &[],
        given_at_crash: &[],
        proposals: None,
        contents: &[],
        global_contents: &[],
    };

    /// What a variable is declared to hold.
    pub fn contents_of(&self, name: &str, is_global: bool) -> Option<Contents> {
        let globals = if is_global { self.global_contents } else { &[] };
        let row = globals.iter().chain(self.contents).find(|(known, _)| *known == name);
        row.map(|(_, contents)| *contents)
    }
}

/// The variables of a protocol that chooses a single value. Each exists only on nodes of one role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProposalVariables {
    /// A proposer's current proposal number, unless a ballot may name any node.
    pub number: Option<&'static str>,
    /// The highest number that an acceptor has promised.
    pub promised: &'static str,
    /// The last proposal that an acceptor has accepted.
    pub accepted: &'static str,
    /// The value that a learner has learned.
    pub learned: &'static str,
}

/// The kind of a variable's values, other than `none`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contents {
    /// Any text, or another kind of value on each role.
    Anything,
    /// A whole number.
    Number,
    /// A length of time.
    Duration,
    /// The name of a node, which need not be a member.
    Node,
    /// The name of a client.
    Client,
    /// A list of client names.
    Clients,
    /// A command or a proposed value.
    Command,
    /// A value after its ballot.
    Proposal,
    /// A list of the events that watches have reported.
    Events,
    /// A map from the keys that clients write to their values.
    ValuesByKey,
    /// A map from those keys to the commands that wrote them.
    CommandsByKey,
    /// A map from those keys to anything else.
    RecordsByKey,
    /// A map from the names of objects to numbers.
    CountsByName,
    /// A map from node names to values of the variable's domain.
    DomainByNode,
}
