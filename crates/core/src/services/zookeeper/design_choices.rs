//! Where this implementation omits or departs from ZooKeeper and its recipes.

use quorarium_engine::protocol::design_choice::DesignChoice;

pub const DESIGN_CHOICES: &[DesignChoice] = &[
    DesignChoice {
        asks: "Are the timings realistic?",
        says: "Long intervals are scaled down by a factor of 10: a tick is 200 ms here and 2 s in ZooKeeper's sample configuration. The timeouts of the ZAB protocol itself are the same as in the ZAB lab.",
        section: "ZooKeeper 3.9",
    },
    DesignChoice {
        asks: "Is each command applied exactly once?",
        says: "No, a command is applied every time it is sent. ZooKeeper does not detect duplicate requests, so the ZAB lab's rule for duplicates does not apply here. ConnectionLoss means that a request's outcome is unknown, not that the request was rejected.",
        section: "ZooKeeper, Consistency Guarantees",
    },
    DesignChoice {
        asks: "When does a client learn that its session has ended?",
        says: "A client learns that its session has ended only when it reconnects to a server. Since version 3.9.3, the Java client also treats its session as expired if it has not heard from a server for four thirds of the session timeout. We do not model that behavior.",
        section: "ZooKeeper, ClientCnxn.java",
    },
    DesignChoice {
        asks: "Can two clients believe that they hold the same lock?",
        says: "Yes. A paused client does not notice that its session has timed out, and a follower can keep replying to a client's pings without the leader ever learning of them. Only the protected resource can detect a stale lock holder, by checking the fencing token. In this simulator, the resource has no disk, so it forgets the tokens that it has seen when it crashes.",
        section: "Our own rule, after Chubby §2.4",
    },
    DesignChoice {
        asks: "What stops a client from using its lock after it loses its connection?",
        says: "The application itself has to stop using the lock. ZooKeeper's client library and Curator only report the lost connection. In this simulator, a client stops using its lock when it loses its connection, unless the rule stop-when-disconnected is off.",
        section: "Curator, ConnectionState.java",
    },
    DesignChoice {
        asks: "Are these ZooKeeper's real messages?",
        says: "Almost. In real ZooKeeper, the Touch message is part of the reply to PING, and a client sends its watches in a separate request after Connect. In this simulator, the leader replies to a sync immediately and tells the follower which zxid to wait for. A real leader delays its reply until that zxid is committed.",
        section: "ZooKeeper, Learner.java",
    },
    DesignChoice {
        asks: "Which ZooKeeper features are left out?",
        says: "We do not model ACLs, quotas, container and TTL znodes, persistent watches, local sessions, observers, read-only mode, reconfiguration or the /zookeeper znode.",
        section: "ZooKeeper 3.9",
    },
    DesignChoice {
        asks: "Does Kafka still use ZooKeeper to elect its controller?",
        says: "No. Since version 4.0, Kafka supports only KRaft, its own variant of Raft.",
        section: "Kafka 4.0, Upgrading",
    },
];
