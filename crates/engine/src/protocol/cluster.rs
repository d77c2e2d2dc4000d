//! The members of a cluster, by number and by name.

use super::profile::Profile;
use super::quorum_sizes::QuorumSizes;
use super::service::Program;
use crate::translation::in_english;
use crate::wording::and_list;
use std::fmt;
use std::ops::{BitAnd, BitOr, Sub};

/// A node, by its position in the `cluster` line, from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u8);

impl NodeId {
    /// The node's index into lists that have an item for each node.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

/// A client, by number: `c1` is number 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClientId(pub u16);

impl ClientId {
    /// The client of Kubernetes, which has a name and no number.
    pub const KUBECTL: ClientId = ClientId(0);
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            ClientId::KUBECTL => f.write_str("kubectl"),
            ClientId(number) => write!(f, "c{number}"),
        }
    }
}

/// A member role: fixed by the `cluster` line, in a protocol whose nodes are not all alike.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct MemberRole {
    /// The name of one such node, which is its role too: `acceptor`.
    pub name: &'static str,
    /// Their name in a `cluster` line: `acceptors`.
    pub plural: &'static str,
    /// The first letter of their names: `A1`, `A2`.
    pub letter: char,
    /// Their number by default.
    pub usual: u8,
    /// Their minimum number.
    pub least: u8,
    /// True if a `cluster` line with only a size sets the number of these nodes. The other roles keep their defaults.
    pub sized: bool,
    /// True if these nodes play every other role too.
    pub is_combined: bool,
}

impl MemberRole {
    /// True if nodes of this role do the work of the other role.
    pub fn plays(&self, other: &MemberRole) -> bool {
        self.is_combined || self == other
    }

    /// The default names of this many nodes.
    pub fn names(&self, count: u8) -> Vec<String> {
        (1..=count).map(|number| format!("{}{number}", self.letter)).collect()
    }
}

/// The name of the node that an exercise calls by a number: `S2` for `2`. A longer number is more likely a time or an index.
pub fn numbered_name(text: &str) -> Option<String> {
    let is_number = matches!(text.as_bytes(), [b'0'..=b'9'] | [b'1'..=b'9', b'0'..=b'9']);
    is_number.then(|| format!("S{text}"))
}

/// The names of all nodes, in order, and their member roles.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Cluster {
    names: Vec<String>,
    /// The member roles with their numbers of nodes, in the order of the nodes. The list is empty if all nodes are alike.
    parts: Vec<(&'static MemberRole, u8)>,
    /// The number of initial members.
    founders: u8,
    /// The programs of a service, which come after the initial members.
    programs: Vec<&'static Program>,
    /// The quorum sizes, on which the nodes, the invariants and the picture must agree.
    quorums: QuorumSizes,
    /// The member ID on each node's disk. Nodes beyond the end of the list have the ID 0.
    member_ids: Vec<u64>,
    /// The highest proposal number that was given without its proposer.
    given_round: u64,
    /// The nodes that may lie. Only observers read this, because a node cannot tell which others are honest.
    byzantine: NodeSet,
}

impl Cluster {
    /// A cluster of the nodes with these names.
    pub fn new(names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Cluster::with_parts(names.into_iter().map(Into::into).collect(), Vec::new())
    }

    fn with_parts(names: Vec<String>, parts: Vec<(&'static MemberRole, u8)>) -> Self {
        Cluster {
            founders: names.len() as u8,
            names,
            parts,
            programs: Vec::new(),
            quorums: QuorumSizes::default(),
            member_ids: Vec::new(),
            given_round: 0,
            byzantine: NodeSet::EMPTY,
        }
    }

    /// The Byzantine nodes.
    pub fn byzantine(&self) -> NodeSet {
        self.byzantine
    }

    /// True unless the node is Byzantine.
    pub fn is_honest(&self, node: NodeId) -> bool {
        !self.byzantine.contains(node)
    }

    pub(crate) fn make_byzantine(&mut self, node: NodeId) {
        self.byzantine.insert(node);
    }

    /// The highest proposal number that was given without its proposer, or 0. Any node may have used it, so every node picks
    /// a higher round.
    pub(crate) fn given_round(&self) -> u64 {
        self.given_round
    }

    /// Records a proposal number that was given without its proposer.
    pub fn give_round(&mut self, round: u64) {
        self.given_round = self.given_round.max(round);
    }

    /// The member ID that a service's node presents to its peers. It is 0 until the node's name is used a second time.
    pub fn member_id(&self, node: NodeId) -> u64 {
        self.member_ids.get(node.index()).copied().unwrap_or_default()
    }

    pub(crate) fn set_member_id(&mut self, node: NodeId, id: u64) {
        self.member_ids.resize(self.names.len(), 0);
        self.member_ids[node.index()] = id;
    }

    /// `A B C …`: a cluster of `size` nodes with the default names.
    pub fn of_size(size: u8) -> Self {
        Cluster::new((0..size).map(|i| char::from(b'A' + i % 26).to_string()))
    }

    /// A cluster with these numbers of nodes for each member role, called `P1 P2 A1 A2 A3 …` by the roles' letters.
    pub fn of_roles(parts: Vec<(&'static MemberRole, u8)>) -> Self {
        Cluster::of_named_roles(
            parts.iter().map(|(role, count)| (*role, role.names(*count))).collect(),
        )
    }

    /// A cluster with these nodes for each member role.
    pub fn of_named_roles(roles: Vec<(&'static MemberRole, Vec<String>)>) -> Self {
        let parts = roles.iter().map(|(role, names)| (*role, names.len() as u8)).collect();
        Cluster::with_parts(roles.into_iter().flat_map(|(_, names)| names).collect(), parts)
    }

    /// The members as a `cluster` line names them: `5`, `X Y Z`, or `proposers=A,B acceptors=5 learners=1`.
    pub fn members(&self) -> String {
        if !self.parts.is_empty() {
            let part = |(role, count): &(&'static MemberRole, u8)| {
                let names: Vec<&str> = self.with_role(role).map(|node| self.name(node)).collect();
                if role.is_combined {
                    names.join(" ")
                } else if role.names(*count) == names {
                    format!("{}={count}", role.plural)
                } else {
                    format!("{}={}", role.plural, names.join(","))
                }
            };
            return self.parts.iter().map(part).collect::<Vec<_>>().join(" ");
        }
        let names = &self.names[..usize::from(self.founders)];
        match Cluster::of_size(self.founders).names == names {
            true => names.len().to_string(),
            false => names.join(" "),
        }
    }

    /// A node's member role, or `None` if all nodes are alike.
    pub fn role(&self, node: NodeId) -> Option<&'static MemberRole> {
        let mut end = 0;
        let is_in = |(_, count): &&(&MemberRole, u8)| {
            end += count;
            node.0 < end
        };
        self.parts.iter().find(is_in).map(|(role, _)| *role)
    }

    /// The nodes that play a member role, in order.
    pub fn with_role(
        &self,
        role: &'static MemberRole,
    ) -> impl DoubleEndedIterator<Item = NodeId> + use<> {
        let before = self.parts.iter().take_while(|(other, _)| !other.plays(role));
        let first: u8 = before.map(|(_, count)| count).sum();
        let count = self.parts.iter().find(|(other, _)| other.plays(role)).map_or(0, |(_, n)| *n);
        (first..first + count).map(NodeId)
    }

    /// Adds a node to a running cluster.
    pub fn join(&mut self, name: String) {
        self.names.push(name);
    }

    /// Starts `count` programs of one kind. It must be called before any member joins.
    pub fn start(&mut self, program: &'static Program, count: u8) {
        for number in 1..=count {
            let name = program.name;
            self.names.push(if program.most > 1 {
                format!("{name}{number}")
            } else {
                name.to_string()
            });
            self.programs.push(program);
        }
    }

    /// True if a service runs on it.
    pub fn has_programs(&self) -> bool {
        !self.programs.is_empty()
    }

    /// The program that a node runs, or `None` for a member.
    #[inline]
    pub fn program(&self, node: NodeId) -> Option<&'static Program> {
        self.programs.get(usize::from(node.0.checked_sub(self.founders)?)).copied()
    }

    /// The nodes that run a program, or the members if `program` is `None`.
    pub fn running(&self, program: Option<&Program>) -> NodeSet {
        self.nodes().filter(|node| self.program(*node) == program).collect()
    }

    /// The nodes that a program can connect to.
    pub fn servers(&self, node: NodeId) -> NodeSet {
        self.running(self.program(node).and_then(|program| program.server))
    }

    /// True if these two send each other messages: two members, or a program and one of its servers.
    pub fn are_linked(&self, one: NodeId, other: NodeId) -> bool {
        let asks = |from, to| self.program(from).and_then(|it| it.server) == self.program(to);
        one != other && (asks(one, other) || asks(other, one))
    }

    /// The node of a client, where clients are programs.
    pub fn client(&self, client: ClientId) -> Option<NodeId> {
        self.has_programs().then(|| self.node(&client.to_string()))?
    }

    /// The initial members.
    pub fn founders(&self) -> NodeSet {
        NodeSet((1 << self.founders) - 1)
    }

    /// The sizes of its quorums.
    pub fn quorums(&self) -> QuorumSizes {
        self.quorums
    }

    /// True unless the quorum sizes allow two quorums that must intersect to have no node in common.
    pub fn quorums_intersect(&self) -> bool {
        self.quorums.intersect(self.acceptors()) && !self.quorums.can_elect_two(self.acceptors())
    }

    /// Adapts the quorum sizes to the protocol that runs on this cluster, which may fix them.
    pub(crate) fn adapt_quorums(&mut self, profile: &Profile, fixed: Option<usize>) {
        self.quorums = self.quorums.adapted(profile, self.acceptors(), fixed);
    }

    /// Applies an option if it sets a quorum size, or says why this cluster cannot have that size.
    pub fn configure(&mut self, option: &str, text: &str) -> Result<(), String> {
        self.quorums = self.quorums.with(option, text, self.acceptors())?;
        Ok(())
    }

    /// The number of initial members that count toward a quorum.
    pub fn acceptors(&self) -> usize {
        self.voters().len()
    }

    /// The initial members that count toward a quorum.
    pub fn voters(&self) -> NodeSet {
        if self.parts.is_empty() {
            return self.founders();
        }
        self.founders()
            .iter()
            .filter(|node| self.role(*node).is_none_or(|role| role.sized))
            .collect()
    }

    /// The number of nodes.
    pub fn size(&self) -> usize {
        self.names.len()
    }

    /// All nodes, in order.
    pub fn nodes(&self) -> impl DoubleEndedIterator<Item = NodeId> + Clone + use<> {
        (0..self.names.len() as u8).map(NodeId)
    }

    /// All nodes but one, in order.
    pub fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.nodes().filter(move |node| *node != me)
    }

    /// A node's name.
    pub fn name(&self, node: NodeId) -> &str {
        &self.names[node.index()]
    }

    /// All names, in order.
    pub fn names(&self) -> &[String] {
        &self.names
    }

    /// The node with this name.
    pub fn node(&self, name: &str) -> Option<NodeId> {
        self.names.iter().position(|n| n == name).map(|i| NodeId(i as u8))
    }

    /// The node that a `given` value names, by its name or its number.
    pub(crate) fn given_node(&self, word: &str) -> Result<NodeId, String> {
        let node = self.node(word).or_else(|| self.node(&numbered_name(word)?));
        node.ok_or_else(|| format!("unknown node \"{word}\""))
    }

    /// Joins names as in a sentence: `B`, `B and C`, `B, C and D`.
    pub fn list(&self, nodes: impl IntoIterator<Item = NodeId>) -> String {
        let names = in_english(|| self.translated_list(nodes));
        if names.is_empty() { "no node".to_string() } else { names }
    }

    /// Joins names for a sentence in the current language.
    pub fn translated_list(&self, nodes: impl IntoIterator<Item = NodeId>) -> String {
        and_list(nodes.into_iter().map(|node| self.name(node)))
    }
}

/// A set of nodes, in order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct NodeSet(u32);

impl NodeSet {
    /// The empty set.
    pub const EMPTY: NodeSet = NodeSet(0);

    /// Adds a node; false if it was there already.
    pub fn insert(&mut self, node: NodeId) -> bool {
        let before = self.0;
        self.0 |= 1 << node.0;
        self.0 != before
    }

    /// Removes a node; false if it was not there.
    pub fn remove(&mut self, node: NodeId) -> bool {
        let before = self.0;
        self.0 &= !(1 << node.0);
        self.0 != before
    }

    /// True if a node is in it.
    pub fn contains(self, node: NodeId) -> bool {
        self.0 & (1 << node.0) != 0
    }

    /// The number of nodes in it.
    pub fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// True if no node is in it.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Its nodes, in order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> + Clone {
        let mut rest = self;
        let next = move || {
            let first = (rest.0 != 0).then(|| NodeId(rest.0.trailing_zeros() as u8))?;
            rest.remove(first);
            Some(first)
        };
        std::iter::from_fn(next)
    }

    /// The next node in the set, wrapping around, or `node` itself if the set is empty.
    pub fn after(self, node: NodeId) -> NodeId {
        self.iter().find(|next| *next > node).or(self.iter().next()).unwrap_or(node)
    }

    /// All subsets, including the whole set and the empty set.
    pub(crate) fn subsets(self) -> impl Iterator<Item = NodeSet> {
        let next = move |some: &u32| some.checked_sub(1).map(|less| less & self.0);
        std::iter::successors(Some(self.0), next).map(NodeSet)
    }
}

/// The union of two sets.
impl BitOr for NodeSet {
    type Output = NodeSet;
    fn bitor(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 | other.0)
    }
}

/// The intersection of two sets.
impl BitAnd for NodeSet {
    type Output = NodeSet;
    fn bitand(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 & other.0)
    }
}

/// The nodes of one set that are not in the other.
impl Sub for NodeSet {
    type Output = NodeSet;
    fn sub(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 & !other.0)
    }
}

/// The set of one node.
impl From<NodeId> for NodeSet {
    fn from(node: NodeId) -> NodeSet {
        NodeSet(1 << node.0)
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = NodeSet::EMPTY;
        for node in nodes {
            set.insert(node);
        }
        set
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CALLERS: MemberRole = MemberRole {
        name: "caller",
        plural: "callers",
        letter: 'C',
        usual: 2,
        least: 1,
        sized: false,
        is_combined: false,
    };
    const JUDGES: MemberRole = MemberRole {
        name: "judge",
        plural: "judges",
        letter: 'J',
        usual: 3,
        least: 0,
        sized: true,
        is_combined: false,
    };

    #[test]
    fn parts_name_and_number_their_nodes_in_order() {
        let cluster = Cluster::of_roles(vec![(&CALLERS, 1), (&JUDGES, 2)]);
        assert_eq!(cluster.names(), ["C1", "J1", "J2"]);
        assert_eq!(cluster.role(NodeId(0)), Some(&CALLERS));
        assert_eq!(cluster.role(NodeId(2)), Some(&JUDGES));
        assert_eq!(cluster.role(NodeId(3)), None);
        assert_eq!(cluster.with_role(&JUDGES).collect::<Vec<_>>(), [NodeId(1), NodeId(2)]);
        let alone = Cluster::of_roles(vec![(&CALLERS, 1), (&JUDGES, 0)]);
        assert_eq!(alone.with_role(&JUDGES).count(), 0);
        assert_eq!(Cluster::of_size(2).with_role(&CALLERS).count(), 0);
        assert_eq!(Cluster::of_size(2).role(NodeId(0)), None);
    }

    #[test]
    fn a_cluster_line_says_who_is_in_it() {
        assert_eq!(Cluster::of_size(3).members(), "3");
        assert_eq!(Cluster::new(["A", "B"]).members(), "2");
        assert_eq!(Cluster::new(["X", "Y"]).members(), "X Y");
        let cluster = Cluster::of_roles(vec![(&CALLERS, 1), (&JUDGES, 2)]);
        assert_eq!(cluster.members(), "callers=1 judges=2");
    }
}
