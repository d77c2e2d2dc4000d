//! Where this implementation omits or departs from etcd and Kubernetes.

use quorarium_engine::protocol::design_choice::DesignChoice;

pub const DESIGN_CHOICES: &[DesignChoice] = &[
    DesignChoice {
        asks: "Are the timeouts realistic?",
        says: "Most long timeouts are a tenth of their real values. A node is marked as Unknown after 5 s instead of 50 s, its pods are evicted after another 30 s instead of 300 s, and a controller's Lease lasts 1.5 s instead of 15 s. Raft's timeouts come from the Raft paper; etcd's default election timeout is 1 s. A request times out after 1 s instead of 7 s. Real etcd measures a lease's TTL in whole seconds, and by default grants at least 2 s. A container here starts in 5 ms.",
        section: "etcd 3.6; Kubernetes of mid-2026",
    },
    DesignChoice {
        asks: "Is a command applied exactly once?",
        says: "No. If a client sends a command several times, etcd can apply the command several times. etcd does not track client sessions, so Raft's session rules do not apply here. A timeout means that the outcome is unknown, not that the command was rejected.",
        section: "etcd, retry.go",
    },
    DesignChoice {
        asks: "Do membership changes work as in etcd?",
        says: "Yes, and the timing is the same as in real etcd: a member counts as healthy only after it has been connected for 5 s. In this simulation, a membership request always goes to the leader, a new member starts immediately, and a member counts as disconnected as soon as its link is cut. If a change is invalid, or another change is still in progress, the simulated leader rejects the change before it appends anything. Real etcd either detects such a problem when it applies the entry, or lets the request time out.",
        section: "etcd, server.go",
    },
    DesignChoice {
        asks: "Does recovery work as in etcd?",
        says: "Mostly. A member's commit index reaches its disk with the next entry or within 100 ms, so force-new-cluster can lose the last writes of a member that crashed. A restore keeps the backup's members, index and term, whereas real etcd takes a new list of members. A restarted member here accepts watches and backups immediately, whereas a real one serves no client until it has rejoined a quorum.",
        section: "etcd, bootstrap.go",
    },
    DesignChoice {
        asks: "Is the holder of an etcd lock warned before it loses the lock?",
        says: "No. The client library reports that the session has ended one full TTL after the reply to the last renewal arrives, but the leader expires the lease earlier than that. Two clients can therefore both believe that they hold the lock even if neither is paused. In that case, only fencing protects the resource. When the simulated application learns that its session has ended, it stops and starts over with a new lease. The application also stops renewing its lease after it releases the lock.",
        section: "etcd, client/v3/lease.go and concurrency/mutex.go",
    },
    DesignChoice {
        asks: "Which parts of etcd are left out?",
        says: "The simulation omits authentication, quotas and alarms, nested transactions, sorting and pagination, lease checkpoints and the cleanup of compacted revisions. After a leader change, a simulated member retries a read itself, whereas real etcd leaves the retry to the client library. The real client library also retries a read, a lease grant or a lease revocation that has timed out, but the simulated clients do not retry those requests.",
        section: "etcd 3.6",
    },
    DesignChoice {
        asks: "Which parts of Kubernetes are left out?",
        says: "The simulation omits namespaces, Services, images, resources and real scheduling, rolling updates, server-side apply, admission, authorization, finalizers, status fields, Events, StatefulSets, eviction rate limits and a load balancer. A simulated component has one watch for all kinds of objects, so its cache is a snapshot of etcd. A real component has one watch per kind, so its cached pods and ReplicaSets can be from different points in time. A simulated client uses one server until that server fails, whereas etcd's client library sends each request to the next member in turn. A simulated component stops reconciling while its watch is down, whereas a real component keeps working from its stale informer cache. A simulated component that loses its Lease goes on standby immediately, whereas a real component keeps acting until its renew deadline and then exits.",
        section: "Kubernetes of mid-2026",
    },
    DesignChoice {
        asks: "Is a Kubernetes Lease the same as an etcd lease?",
        says: "No. A Lease object is an ordinary key that its holder rewrites periodically. A Lease does not guarantee that only one controller acts, and nothing guarantees that the number of running containers matches the desired state.",
        section: "client-go, leaderelection.go",
    },
    DesignChoice {
        asks: "What happens when a node such as n1 crashes?",
        says: "The whole machine stops, including its containers. If n1 is only paused or isolated, its containers keep running.",
        section: "Our own rule",
    },
];
