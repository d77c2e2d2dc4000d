//! Starting states of the size that courses use.

/// Figure 7 of the Raft paper. `L` is the server that was about to lead term 8.
pub const FIGURE_7: &str = "cluster raft L a b c d e f
given L currentTerm=8 votedFor=L log=[1 1 1 4 4 5 5 6 6 6]
given a currentTerm=8 votedFor=L log=[1 1 1 4 4 5 5 6 6]
given b currentTerm=8 votedFor=L log=[1 1 1 4]
given c log=[1 1 1 4 4 5 5 6 6 6 6]
given d log=[1 1 1 4 4 5 5 6 6 6 7 7]
given e currentTerm=8 votedFor=L log=[1 1 1 4 4 4 4]
given f log=[1 1 1 2 2 2 3 3 3 3 3]
";

/// The same logs as a student would copy them, without the servers' terms and votes.
pub const FIGURE_7_LOGS: &str = "cluster raft L a b c d e f
given L log=[1 1 1 4 4 5 5 6 6 6]
given a log=[1 1 1 4 4 5 5 6 6]
given b log=[1 1 1 4]
given c log=[1 1 1 4 4 5 5 6 6 6 6]
given d log=[1 1 1 4 4 5 5 6 6 6 7 7]
given e log=[1 1 1 4 4 4 4]
given f log=[1 1 1 2 2 2 3 3 3 3 3]
";

/// The example of Flexible Paxos: an even number of acceptors, of which half are enough in Phase 2.
pub const FOUR_ACCEPTORS: &str = "cluster paxos 4\nset election-quorum 3\nset commit-quorum 2\n";

/// The example of ZooKeeper's tutorials: five new servers, of which the third is the first that can be elected.
pub const FIVE_SERVERS: &str = "cluster zab S1 S2 S3 S4 S5\n";
