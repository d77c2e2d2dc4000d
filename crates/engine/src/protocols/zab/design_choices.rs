//! Design choices where the paper is ambiguous or ZooKeeper differs from it.

use crate::protocol::design_choice::DesignChoice;

/// The design choices, in the order in which they are shown.
pub const DESIGN_CHOICES: &[DesignChoice] = &[
    DesignChoice {
        asks: "Does the simulator follow the ZAB paper or ZooKeeper's implementation?",
        says: "It can follow either one. In paper mode, the simulator runs the three phases described in the 2011 paper. In zookeeper mode, it uses the messages of ZooKeeper 3.9, from FOLLOWERINFO to UPTODATE. The leader is picked either by ZooKeeper's election algorithm or, as in the paper, by an oracle.",
        section: "Zab §IV; ZooKeeper 3.9",
    },
    DesignChoice {
        asks: "What does a new leader do if a follower has a more recent history?",
        says: "In paper mode, the leader adopts the most recent history in its quorum. In zookeeper mode, the leader keeps its own history and rejects that follower. This case is rare, because the election favors the server with the most recent history.",
        section: "Zab, Phase 1, step l.1.2; Leader.waitForEpochAck",
    },
    DesignChoice {
        asks: "Can a follower promise the same epoch twice?",
        says: "No. As in the paper, a follower promises an epoch only if that epoch is higher than its acceptedEpoch. If the two epochs are equal, a ZooKeeper follower replies with -1, which requests synchronization but does not count as a promise. The public TLA+ specification does allow a follower to promise the same epoch again.",
        section: "Zab, Phase 1, step f.1.2",
    },
    DesignChoice {
        asks: "Which servers belong to the quorum that the paper calls Q?",
        says: "The paper uses one set Q for three purposes. We keep three sets: the servers that sent CEPOCH, those that sent ACKEPOCH, and those that acknowledged NEWLEADER. Model checking has shown that using a single set for all three purposes causes bugs.",
        section: "Zab §IV; zookeeper-tla-spec, issues",
    },
    DesignChoice {
        asks: "Which followers receive a proposal, and which receive its COMMIT?",
        says: "Once the leader has sent NEWLEADER to a follower, it sends that follower every proposal, so that the follower's history has no gaps. In paper mode, a COMMIT goes only to the followers that have acknowledged NEWLEADER. In zookeeper mode, a COMMIT goes to all the followers that receive proposals. If a follower joins late, its COMMITLD message carries the leader's latest committed zxid.",
        section: "Zab.tla; Leader.startForwarding",
    },
    DesignChoice {
        asks: "Does the ACK for NEWLEADER cover proposals that are in flight?",
        says: "In paper mode, the ACK covers those proposals, because the history in NEWLEADER includes them. In zookeeper mode, the follower logs those proposals only after UPTODATE, so it acknowledges each one separately.",
        section: "Zab, Phase 3, step l.3.4; Learner.syncWithLeader",
    },
    DesignChoice {
        asks: "In what order does a follower persist the history and the epoch?",
        says: "In paper mode, the follower writes the history and the epoch in one atomic step. In zookeeper mode, the follower first writes the transactions, then writes currentEpoch, and then sends the ACK. Any other order can lose transactions (ZOOKEEPER-3911, 4643, 4646).",
        section: "Zab, Phase 2, step f.2.1; Learner.syncWithLeader",
    },
    DesignChoice {
        asks: "What if a server has promised a later epoch than the current leader's?",
        says: "The server cannot follow the current leader without breaking its promise, so it keeps looking for a leader until the next epoch begins. The other servers continue without it. ZooKeeper behaves the same way.",
        section: "Learner.registerWithLeader",
    },
    DesignChoice {
        asks: "How is Local Primary Order defined here?",
        says: "For all transactions a and b, if a primary broadcasts a before b, then any server that delivers b has already delivered a. The public TLA+ specification says \"there exist a and b\" instead of \"for all a and b\", so a single transaction is enough to satisfy its definition.",
        section: "Zab §III-A",
    },
    DesignChoice {
        asks: "Are reads linearizable?",
        says: "No. A server serves reads from its local state, which may be stale. However, a client's reads never go back in time, because a server rejects any client that has seen a newer state than the server's own. If the reads option is set to sync, the server contacts the leader before each read. Even then, a deposed leader can cause a stale read, because it does not ask a quorum to confirm its leadership.",
        section: "ZooKeeper, Internals; ZOOKEEPER-1675",
    },
    DesignChoice {
        asks: "Does a follower forward writes?",
        says: "No. As in the other protocols in this simulator, a follower rejects the write and tells the client who the leader is. Real ZooKeeper followers forward writes, so clients do not need to know the leader.",
        section: "ZooKeeper, Overview",
    },
    DesignChoice {
        asks: "How does ZAB differ from Raft?",
        says: "A ZAB leader may be elected with an incomplete history and catch up during discovery. The leader does not propose any transactions until a quorum has adopted its epoch and history. Before the leader broadcasts, it delivers every transaction from earlier epochs that any server will ever deliver (Primary Integrity). By contrast, in Figure 8 (e) of the Raft paper, a leader appends a new entry before an entry from an earlier term is committed. Doing so violates none of Raft's safety properties.",
        section: "Zab §III-A, §IV; Raft §5.4.2",
    },
    DesignChoice {
        asks: "Does ZAB always make progress?",
        says: "No. ZAB is always safe, but if message delays are unbounded and even one node may crash, no deterministic protocol can guarantee both safety and termination. An election completes when message delays are short compared with the finalize-wait and init-limit timeouts.",
        section: "Fischer, Lynch and Paterson 1985",
    },
];
