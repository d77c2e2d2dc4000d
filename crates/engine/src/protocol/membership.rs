//! Members that change: the configuration of a cluster, and what an operator can ask of its leader.
//!
//! Headlines, tallies, labels and Why? all get a node's configuration from `Protocol::membership`, and `Count::among` counts in it.
//! An observer's count, such as `about up`, uses the leader's configuration, or else that of the candidate that is closest to a quorum.

use super::cluster::{Cluster, NodeId, NodeSet};
use super::quorum_sizes::{QuorumKind, QuorumSizes};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The members of a cluster, as a log records them.
#[derive(Clone, Debug)]
pub struct Configuration {
    /// The members that vote, and whose copies count.
    pub voters: NodeSet,
    /// The voters before, as long as a majority of them is needed too (joint consensus); otherwise none.
    pub old_voters: NodeSet,
    /// The members that receive the log and count nowhere.
    pub learners: NodeSet,
    /// The names of all nodes: a log is read by people.
    names: Rc<[String]>,
}

impl Configuration {
    /// A configuration of these voters and learners.
    pub fn new(cluster: &Cluster, voters: NodeSet, learners: NodeSet) -> Self {
        let names = cluster.names().into();
        Configuration { voters, old_voters: NodeSet::EMPTY, learners, names }
    }

    /// The members with which a cluster begins.
    pub fn first(cluster: &Cluster) -> Self {
        Configuration::new(cluster, cluster.voters(), NodeSet::EMPTY)
    }

    /// True if it is the configuration with which the cluster began.
    pub(crate) fn is_first(&self, cluster: &Cluster) -> bool {
        self.voters == cluster.voters() && (self.old_voters | self.learners).is_empty()
    }

    /// True while a majority of the old voters and one of the new are needed.
    pub fn is_joint(&self) -> bool {
        !self.old_voters.is_empty()
    }

    /// All nodes that vote.
    pub fn all_voters(&self) -> NodeSet {
        self.voters | self.old_voters
    }

    /// All nodes that receive the log.
    pub fn members(&self) -> NodeSet {
        self.all_voters() | self.learners
    }

    /// The groups of which a majority is needed: one, or two in joint consensus, the old voters first.
    pub fn groups(&self) -> impl Iterator<Item = NodeSet> + use<> {
        let old = self.is_joint().then_some(self.old_voters);
        old.into_iter().chain([self.voters])
    }

    /// True if these nodes can decide: they are a majority of each group.
    pub fn is_quorum(&self, nodes: NodeSet) -> bool {
        self.has_quorum(QuorumKind::Commit, nodes, QuorumSizes::default())
    }

    /// True if these nodes include a quorum of this kind in each group.
    pub(crate) fn has_quorum(&self, kind: QuorumKind, nodes: NodeSet, sizes: QuorumSizes) -> bool {
        self.groups().all(|group| (group & nodes).len() >= sizes.size(kind, group.len()))
    }

    /// True if an election quorum of either configuration can miss a quorum of the other. Two commit quorums need not
    /// intersect.
    pub(crate) fn can_part(&self, other: &Configuration, sizes: QuorumSizes) -> bool {
        use QuorumKind::{Commit, Election};
        let all = self.all_voters() | other.all_voters();
        [(Election, Election), (Election, Commit), (Commit, Election)].iter().any(
            |&(own, theirs)| {
                all.subsets().any(|some| {
                    self.has_quorum(own, some, sizes) && other.has_quorum(theirs, all - some, sizes)
                })
            },
        )
    }

    /// Reads the text in the brackets of `config(…)`.
    pub fn parse(text: &str, cluster: &Cluster) -> Result<Self, String> {
        let nodes = |names: &str| {
            let node = |name| cluster.given_node(name);
            names.split(',').filter(|name| !name.is_empty()).map(node).collect::<Result<_, _>>()
        };
        let (voters, learners) = text.split_once(';').unwrap_or((text, ""));
        let (old, new) = voters.split_once('&').unwrap_or(("", voters));
        let config = Configuration::new(cluster, nodes(new)?, nodes(learners)?);
        match config.voters.is_empty() {
            true => Err("a configuration needs at least one voter".to_string()),
            false => Ok(Configuration { old_voters: nodes(old)?, ..config }),
        }
    }

    /// The names of some of its nodes, in order.
    pub fn names(&self, nodes: NodeSet) -> Vec<&str> {
        nodes.iter().map(|node| self.names[node.index()].as_str()).collect()
    }
}

/// `A,B,C`; `A,B,C&A,B,D` while both majorities are needed; learners after a semicolon, `A,B,C;D`.
impl fmt::Display for Configuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_joint() {
            write!(f, "{}&", self.names(self.old_voters).join(","))?;
        }
        f.write_str(&self.names(self.voters).join(","))?;
        if !self.learners.is_empty() {
            write!(f, ";{}", self.names(self.learners).join(","))?;
        }
        Ok(())
    }
}

/// The names follow from the nodes.
impl PartialEq for Configuration {
    fn eq(&self, other: &Self) -> bool {
        (self.voters, self.old_voters, self.learners)
            == (other.voters, other.old_voters, other.learners)
    }
}

impl Eq for Configuration {}

impl Hash for Configuration {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.voters, self.old_voters, self.learners).hash(state);
    }
}

/// Who is a member and what a quorum is, as a protocol [declares](super::Protocol::membership) it for one node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Membership {
    /// The voters, or in a joint configuration the new voters.
    pub voters: NodeSet,
    /// The old voters of a joint configuration.
    pub old_voters: NodeSet,
    pub learners: NodeSet,
    /// The servers that a committed configuration has removed, whether or not the node knows that.
    pub removed: NodeSet,
    /// The nodes that can be elected under it. A node whose configuration is out of date is not among them.
    pub electable: NodeSet,
    sizes: QuorumSizes,
}

impl Membership {
    /// The membership of a cluster with only these voters.
    pub(crate) fn fixed(voters: NodeSet, cluster: &Cluster) -> Membership {
        Membership { voters, electable: voters, sizes: cluster.quorums(), ..Membership::default() }
    }

    pub fn is_joint(&self) -> bool {
        !self.old_voters.is_empty()
    }

    pub fn all_voters(&self) -> NodeSet {
        self.voters | self.old_voters
    }

    /// The number of voters that a quorum needs from one group.
    pub fn needed(&self, kind: QuorumKind, group: NodeSet) -> usize {
        self.sizes.size(kind, group.len())
    }

    /// The number of voters that these nodes lack for a quorum in one group.
    fn missing_in(&self, kind: QuorumKind, group: NodeSet, nodes: NodeSet) -> usize {
        self.needed(kind, group).saturating_sub((group & nodes).len())
    }

    /// The group in which these nodes are furthest from a quorum.
    pub fn weakest_group(&self, kind: QuorumKind, nodes: NodeSet) -> NodeSet {
        let missing = |group| self.missing_in(kind, group, nodes);
        let is_old = self.is_joint() && missing(self.old_voters) > missing(self.voters);
        if is_old { self.old_voters } else { self.voters }
    }

    /// The number of voters that these nodes lack in their weakest group.
    pub(crate) fn missing(&self, kind: QuorumKind, nodes: NodeSet) -> usize {
        self.missing_in(kind, self.weakest_group(kind, nodes), nodes)
    }

    /// True if these nodes include a quorum of the voters, and in a joint configuration also one of the old voters.
    pub fn has_quorum(&self, kind: QuorumKind, nodes: NodeSet) -> bool {
        self.missing(kind, nodes) == 0
    }

    /// True if these nodes can both elect a leader and commit.
    pub fn has_both_quorums(&self, nodes: NodeSet) -> bool {
        self.has_quorum(QuorumKind::Election, nodes) && self.has_quorum(QuorumKind::Commit, nodes)
    }

    pub(crate) fn standing(&self, node: NodeId) -> Standing {
        match () {
            () if self.removed.contains(node) => Standing::Removed,
            () if self.all_voters().contains(node) => Standing::Voter,
            () if self.learners.contains(node) => Standing::Learner,
            () => Standing::Outside,
        }
    }
}

/// What a server is in a [`Membership`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    Voter,
    Learner,
    Removed,
    /// It has not been added yet, or its removal is not committed.
    Outside,
}

/// What an operator can ask of the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AdminRequest {
    /// A server becomes a member.
    Add(NodeId, JoinAs),
    /// A learner becomes a voter.
    Promote(NodeId),
    /// A member leaves.
    Remove(NodeId),
    /// These are the voters from now on.
    Reconfigure(NodeSet),
    /// This server leads from now on.
    Transfer(NodeId),
}

impl AdminRequest {
    /// The servers that it names.
    pub fn servers(&self) -> NodeSet {
        match self {
            AdminRequest::Add(server, _)
            | AdminRequest::Promote(server)
            | AdminRequest::Remove(server)
            | AdminRequest::Transfer(server) => (*server).into(),
            AdminRequest::Reconfigure(voters) => *voters,
        }
    }
}

/// The way in which a server becomes a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JoinAs {
    /// A learner, which votes as soon as it has caught up.
    Member,
    /// A learner, which stays one.
    Learner,
    /// A voter at once.
    Voter,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn config(text: &str) -> Configuration {
        Configuration::parse(text, &Cluster::of_size(7)).unwrap()
    }

    #[test]
    fn a_configuration_reads_and_prints() {
        for text in ["A", "A,B,C", "A,B,C;D", "A,B,C&A,B,C,D,E", "A,B&C,D;E,F"] {
            assert_eq!(config(text).to_string(), text);
        }
        for text in ["", "X", ";A", "A&"] {
            assert!(Configuration::parse(text, &Cluster::of_size(3)).is_err(), "{text}");
        }
    }

    #[test]
    fn both_majorities_are_needed_while_a_change_is_under_way() {
        let joint = config("A,B,C&A,B,C,D,E");
        let nodes = |names: &str| config(names).voters;
        assert!(!joint.is_quorum(nodes("A,B")));
        assert!(!joint.is_quorum(nodes("A,D,E")));
        assert!(joint.is_quorum(nodes("A,B,D")));
    }

    #[test]
    fn one_server_more_or_less_leaves_no_two_majorities_apart() {
        assert!(!config("A,B,C").can_part(&config("A,B,C,D"), QuorumSizes::default()));
        assert!(!config("A,B,C,D").can_part(&config("A,B,C"), QuorumSizes::default()));
        assert!(config("A,B,C").can_part(&config("A,B,C,D,E"), QuorumSizes::default()));
        assert!(!config("A,B,C,D,E").can_part(&config("A,B,C,D"), QuorumSizes::default()));
        assert!(config("A,B,C,D,E").can_part(&config("A,B,D"), QuorumSizes::default()));
        assert!(!config("A,B,C").can_part(&config("A,B,C&A,B,C,D,E"), QuorumSizes::default()));
        assert!(!config("A,B,C&A,B,C,D,E").can_part(&config("A,B,C,D,E"), QuorumSizes::default()));
    }
}
