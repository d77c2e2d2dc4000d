//! Who directs a protocol's work, and how a node gets to do so.

use super::options::Settings;

/// How a protocol's nodes divide their work. Start from the constant that is closest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leadership {
    /// Whether some nodes direct the others.
    pub direction: Direction,
    /// True if `leader` in a condition can name a node.
    pub has_leader: bool,
    /// The role of a node that has won an election, if such a node does not lead at once.
    pub elected_role: Option<&'static str>,
    /// The roles that the leader never has. A condition that expects one of them gets a warning.
    pub other_roles: &'static [&'static str],
    /// True if several candidates can compete for the same epoch, so that two election quorums must
    /// intersect.
    pub shares_epochs: bool,
    /// Where the picture finds the votes of an election, unless the node's view names them.
    pub votes: Option<Votes>,
    /// Where the picture finds the leader's positions in its followers' logs.
    pub pointers: Option<Pointers>,
    /// The latest entries that the leader keeps in memory for its followers, if it keeps only some.
    pub recent_log: Option<RecentLog>,
    /// The ID of a rule without which half of the nodes count as a quorum.
    pub majority_rule: Option<&'static str>,
}

impl Leadership {
    /// All nodes are alike, and each serves its own clients.
    pub const LEADERLESS: Leadership = Leadership {
        direction: Direction::Leaderless,
        has_leader: false,
        elected_role: None,
        other_roles: &[],
        shares_epochs: false,
        votes: None,
        pointers: None,
        recent_log: None,
        majority_rule: None,
    };

    /// Nodes with a fixed role, such as proposers or a coordinator, direct the others.
    pub(crate) const FIXED_ROLES: Leadership =
        Leadership { direction: Direction::Led, ..Leadership::LEADERLESS };

    /// One node leads, and another takes over if it fails.
    pub const LEADER: Leadership = Leadership { has_leader: true, ..Leadership::FIXED_ROLES };
}

/// Whether some nodes direct the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// Every node applies the commands of its own clients, in its own order.
    Leaderless,
    /// A leader, a proposer or a coordinator orders the work.
    Led,
    /// Nothing is known, so clients ask every node, and tests of recovery wait for a leader.
    Unknown,
}

/// How nodes record their votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Votes {
    /// The variable that names the node that got this node's vote.
    pub variable: &'static str,
    /// The role of a node that is collecting votes.
    pub candidate: &'static str,
}

/// The variables in which a leader keeps its position in each follower's log. Each maps the names of
/// nodes to indexes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pointers {
    /// The last entry that is known to match the leader's.
    pub matched: &'static str,
    /// The next entry to send.
    pub next: &'static str,
}

impl Pointers {
    /// The pointers in the variables with these names.
    pub const fn new(matched: &'static str, next: &'static str) -> Pointers {
        Pointers { matched, next }
    }
}

/// The end of its log from which a leader repairs the logs of its followers.
#[derive(Clone, Copy, Debug)]
pub struct RecentLog {
    /// Its name in the real system.
    pub name: &'static str,
    /// The number of its entries, or `None` if the leader has none under these settings.
    pub length: fn(&Settings) -> Option<u64>,
}

impl PartialEq for RecentLog {
    fn eq(&self, other: &RecentLog) -> bool {
        self.name == other.name
    }
}

impl Eq for RecentLog {}
