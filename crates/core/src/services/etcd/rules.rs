//! The rules of etcd, each with the file of etcd's source code that implements it.

use quorarium_engine::protocol::rule::{Switch, rules, safety};

rules! {
    "etcd";

    REFUSE_DUPLICATE = "refuse-duplicate", "etcd, key.go", Switch::Fixed,
        "If one branch of a transaction puts a key twice, or both puts and deletes the same key, etcd rejects the transaction before it reaches the log.",
        ["if a branch puts a key twice, or puts and deletes it: reject"],
        what "{me} rejects {client}'s transaction.",
        why "One branch of the transaction writes the same key twice.";

    FORWARD = "forward", "etcd-io/raft, raft.go; etcd, v3_server.go", Switch::Fixed,
        "A client can send a request to any member. The member forwards writes, linearizable reads and lease renewals to the leader.",
        ["forward to the leader", "wait"],
        what "{me} forwards {client}'s request to {leader}.",
        why "As far as {me} knows, {leader} is the leader.",
        claims [is told(me, leader)];

    HOLD = "hold", "etcd-io/raft, node.go; etcd, v3_server.go", Switch::Fixed,
        "If a member does not know who the leader is, it holds client requests until it finds out.",
        ["if no leader: wait"],
        what "{me} delays {client}'s request.",
        why "{me} cannot forward the request until it knows who the leader is.";

    DROP_FORWARDED = "drop-forwarded", "Our own rule", Switch::Fixed,
        "A forwarded request is silently dropped if it reaches a member that is not the leader.",
        ["if not leader: drop"],
        what "{me} drops {client}'s request.",
        why "Only the leader can handle this request, and {me} is not the leader.",
        claims [not serving(me)];

    DROP_PROPOSAL = "drop-proposal", "etcd-io/raft, raft.go", Switch::Fixed,
        "A leader accepts no writes while it is transferring leadership, or after it has applied its own removal from the cluster.",
        ["during a transfer, or if I was removed: drop"],
        what "{me} drops {client}'s request.",
        why "{reason}.";

    COMPARE_WHEN_APPLIED = "compare-when-applied", "etcd, txn.go", safety(&[], "Linearizability"),
        "A transaction is stored in the log exactly as the client sent it, and every member evaluates the transaction's comparisons when it applies the log entry. A read-only transaction is not written to the log, because etcd serves it like a read.",
        ["on apply: run \"then\" if all comparisons hold, otherwise \"else\""];

    ONE_REVISION = "one-revision", "etcd, kvstore_txn.go", safety(&[], "Watch Complete"),
        "A command that changes keys creates exactly one new revision, no matter how many keys it changes.",
        ["revision ← revision + 1", "for each changed key: mod ← revision"],
        what "{me} applies the command \"{command}\".",
        why "The command raises the revision to {revision}.",
        claims [is reached(me, revision)];

    NO_REVISION = "no-revision", "etcd, kvstore_txn.go", Switch::Fixed,
        "A command that changes no keys does not create a new revision.",
        ["if no key changed: keep the revision"],
        what "{me} applies the command \"{command}\", with the result \"{outcome}\".",
        why "The command changes no keys, so the revision stays at {revision}.",
        claims [is reached(me, revision)];

    KEEP_CREATE = "keep-create", "etcd, kvstore_txn.go", safety(&[], "Key Fields"),
        "A put increments the key's version. The key's create revision (the revision at which it was created) stays the same until the key is deleted.",
        ["version ← version + 1", "if the key is new: create ← revision"];

    LEAVE_LEASE = "leave-lease", "etcd, kvstore_txn.go", safety(&[], "Leases and Keys Agree"),
        "A put that specifies no lease detaches the key from its previous lease.",
        ["detach the key from its lease"],
        why "The put request specifies no lease, so {key} is detached from lease {lease}.";

    ANSWER = "answer", "etcd, v3_server.go", Switch::Fixed,
        "A client gets its reply from the member that received its request. For a write, that member replies once it has applied the write's log entry.",
        ["reply with the result and the revision"],
        also "{me} replies to {client} with \"{answer}\".",
        why "{reason|}.",
        claims [is told(me, client)];

    TIME_OUT = "time-out", "etcd, v3_server.go", Switch::Fixed,
        "A request that takes too long fails with an error. A write that timed out may still be committed later.",
        ["after request-timeout: reply \"request timed out\""],
        what "{client}'s request times out at {me}.",
        why "{reason}.",
        decides Reply;

    CONFIRM_READS = "confirm-reads", "etcd, v3_server.go", safety(&[], "Fresh Reads"),
        "For a linearizable read, the leader confirms that it is still the leader and returns its commit index as the read index.",
        ["wait until a majority confirms the leader", "readIndex ← commitIndex"],
        what "{me} returns read index {index} for {client}'s read.",
        why "{me} has confirmed that it is still the leader.",
        claims [is serving(me)];

    AWAIT_INDEX = "await-index", "etcd, v3_server.go", Switch::Fixed,
        "A member serves a linearizable read from its own store once it has applied the log up to the leader's read index.",
        ["wait until lastApplied ≥ readIndex", "read"],
        what "{me} delays {client}'s read.",
        why "{me} must first apply its log up to index {index} (the read index), but has only reached index {applied}.";

    READ_SERIALIZABLE = "read-serializable", "etcd, v3_server.go", Switch::Fixed,
        "A member serves a serializable read immediately from its own store, which may be stale.",
        ["read"],
        what "{me} serves {client}'s read locally, at revision {revision}.",
        why "A serializable read does not contact any other member.",
        claims [is reached(me, revision)],
        decides Reply;

    SERVE_WHEN_READY = "serve-when-ready", "etcd, embed/serve.go", Switch::Fixed,
        "After a member starts, it serves no reads until it has caught up with a leader. This includes serializable reads.",
        ["on start: hold reads", "once I have applied all that a leader has committed: serve them"],
        what "{me} delays {client}'s read.",
        why "{me} has not caught up with a leader since it started, so its store may lack committed keys.",
        claims [mentions committed()];

    WATCH = "watch", "etcd, watchable_store.go", Switch::Fixed,
        "A watch is served by the member that received the watch request. Unless the request specifies a start revision, the watch starts with the next change that the member applies.",
        ["next ← from, or revision + 1"],
        what "{me} starts a watch for {client} from revision {from}.",
        why "{reason}.",
        claims [is told(me, client)];

    SEND_EVENT = "send-event", "etcd, watchable_store.go", Switch::Fixed,
        "Once a member has applied a change, it sends that change to the clients that are watching for it. The member sends changes in order and without gaps, one whole revision at a time.",
        ["for each revision ≥ next: send its changes"],
        also "{me} sends {client} the events of revision {revision}.",
        why "It has applied that revision, which changes a key that {client} watches.",
        claims [mentions sent(), is told(me, client, Event), is reached(me, revision)],
        decides Watch;

    REFUSE_COMPACTED = "refuse-compacted", "etcd, watcher_group.go", safety(&[], "Watch Complete"),
        "If a watch needs a revision that has been compacted, the member cancels the watch and reports the oldest revision still available.",
        ["if next < compacted: cancel"],
        what "{me} cancels {client}'s watch.",
        why "The watch needs revision {from}, but all revisions before {compacted} have been compacted.",
        decides WatchEnd;

    REQUIRE_LEADER = "require-leader", "etcd, interceptor.go", Switch::Fixed,
        "If a member has no leader, it rejects new watches that require a leader. After three election timeouts without a leader, the member also cancels existing watches that require a leader.",
        ["if no leader and require-leader: cancel"],
        what "{me} cancels {client}'s watch.",
        why "The watch requires a leader, but {me} has none.",
        decides WatchEnd;

    RENEW = "renew", "etcd, v3_server.go and lessor.go", Switch::Fixed,
        "A lease renewal does not go through the log. The leader extends the lease in memory. It does not ask a quorum to confirm its leadership first, unless its Raft event loop has stalled for three clock ticks. A partitioned leader therefore keeps renewing leases until it steps down.",
        ["if I have not ticked recently: confirm that I am still leader", "expires ← now + ttl"],
        what "{me} renews lease {lease} for {ttl}.",
        why "The renewal is kept only in {me}'s memory, not in the log.",
        claims [is granted(me, lease)];

    REFUSE_RENEWAL = "refuse-renewal", "etcd, lessor.go", Switch::Fixed,
        "An expired lease cannot be renewed.",
        ["if the lease was revoked, or never granted: reject"],
        what "{me} rejects the renewal of lease {lease}.",
        why "{me}'s store does not have that lease.",
        claims [not granted(me, lease)];

    AWAIT_REVOKE = "await-revoke", "etcd, lessor.go", Switch::Fixed,
        "If a client tries to renew an expired lease, the leader holds the request until the revocation is applied. A client that receives \"lease not found\" therefore knows that the lease's keys have been deleted.",
        ["if the lease has expired: wait until it is revoked"],
        what "{me} delays the renewal of lease {lease}.",
        why "The lease has expired, but {me} has not applied its revocation yet.",
        claims [is granted(me, lease)];

    EXPIRE_THROUGH_LOG = "expire-through-log", "etcd, server.go", safety(&[], "Same Machine"),
        "Only the leader's clock determines when a lease expires. Once a lease has expired, the leader revokes it by appending an entry to the log.",
        ["on the leader, if expires ≤ now: propose revoke"],
        what "Lease {lease} has expired according to {me}'s clock.",
        why "{reason}.",
        decides Expiry;

    EXTEND_LEASES = "extend-leases", "etcd, lessor.go", safety(&[], "Lease Kept"),
        "A new leader resets every lease to its full TTL plus one election timeout.",
        ["for each lease: expires ← now + ttl + election timeout"],
        what "{me} resets every lease to its full TTL plus {extra}.",
        why "As a new leader, it does not know when each lease was last renewed.",
        decides Extension;

    PROTECT_QUORUM = "protect-quorum", "etcd, server.go", Switch::Fixed,
        "If strict-reconfig-check is on (the default), etcd rejects a membership change that could cause a loss of quorum. This check treats a member as down if it is new or has been connected for less than 5 s. etcd does allow removing a member that is down, or adding a member to a cluster with one voter.",
        ["healthy ← me, and the voters connected for 5 s", "if healthy is not a quorum after the change: reject"], line 1,
        what "{me} rejects the change: \"{error}\".",
        why "etcd counts only {healthy|} as healthy, because a peer must first be connected for 5 s. {reason}.";

    VALIDATE_CHANGE = "validate-change", "etcd, cluster.go and server.go", Switch::Fixed,
        "etcd adds only new servers, promotes only learners, removes only current members and transfers leadership only to voters.",
        ["if the request is invalid for this configuration: reject"],
        what "{me} rejects the request: \"{error}\".",
        why "{reason}.";

    ONE_MEMBER_AT_A_TIME = "one-member-at-a-time", "etcd, server.go", Switch::Fixed,
        "etcd's API adds, promotes or removes one member per request. The API does not use joint consensus.",
        ["if more than one voter changes: reject"],
        what "{me} rejects the change.",
        why "{reason}.";

    LIMIT_LEARNERS = "limit-learners", "etcd, cluster.go", Switch::Fixed,
        "By default, a cluster can have at most one learner.",
        ["if there is already a learner: reject"],
        what "{me} rejects the change: \"{error}\".",
        why "{reason}.";

    PROMOTE_IN_SYNC = "promote-in-sync", "etcd, server.go", Switch::Fixed,
        "A learner never promotes itself. An operator can promote a learner to a voter once the learner has 90% of the leader's log.",
        ["if matchIndex[learner] < 0.9 × matchIndex[me]: reject"],
        what "{me} rejects the promotion: \"{error}\".",
        why "{reason}.";

    LEARNER_REJECTS = "learner-rejects", "etcd, v3rpc/interceptor.go", Switch::Fixed,
        "A learner serves serializable reads. It rejects writes, linearizable reads, lease requests and watches.",
        ["if I am a learner and this is not a serializable read: reject"],
        what "{me} rejects {client}'s request.",
        why "{me} is a learner, so {client} can use it only for serializable reads.";

    NEVER_REUSE_ID = "never-reuse-id", "etcd, cluster.go", Switch::Fixed,
        "Once a member has been removed, its ID can never be used again. That member's machine can rejoin only as a new member with an empty disk.",
        ["give every added member a new ID"],
        why "{server} was removed earlier, so it gets a new member ID.";

    REJECT_REMOVED = "reject-removed", "etcd, server.go", Switch::Fixed,
        "Once a member has applied the removal of a peer, it rejects every Raft message from that peer.",
        ["if the sender was removed: reply 403 Forbidden"],
        what "{me} rejects {sender}'s message.",
        why "{sender} has been removed from the cluster.";

    STOP_WHEN_REMOVED = "stop-when-removed", "etcd, server.go", Switch::Fixed,
        "A member exits one second after it applies the log entry that removes it from the cluster, or as soon as a peer tells it that it has been removed.",
        ["on learning of my removal: exit"],
        what "{member} exits.",
        why "It has been permanently removed from the cluster.",
        decides Exit;

    HEAR = "hear", "etcd, retry.go", Switch::Fixed,
        "A client does not retry a put, a delete or a transaction that it has already sent, because etcd might apply the request twice.",
        ["record the reply"],
        also "{me} receives \"{answer|}\". {me}'s request fails with \"{error|}\".",
        why "{reason|}.",
        claims [mentions lost()];

    RECONNECT = "reconnect", "etcd, client design", Switch::Fixed,
        "When a connection breaks, the requests in flight on that connection fail, and the client switches to the next server.",
        ["fail all requests to this server", "server ← the next server"],
        what "{me} has lost its connection to {server}.",
        why "No reply can arrive on that connection, so its open requests fail.",
        claims [is lost(me, server)],
        decides Reply;

    RESUME_WATCH = "resume-watch", "etcd, client/v3/watch.go", Switch::Fixed,
        "A watch survives a lost connection. The client library resumes the watch at another member, starting just after the revision of the last event that the client received. The application does not notice the interruption.",
        ["on a lost connection: watch from the next revision, at any member"],
        what "{me} asks {server} to resume its watch from revision {from|\"now\"}.",
        why "The watch was interrupted, and any member can continue it.",
        claims [is sent(me, server)],
        decides Watch;

    GIVE_UP = "give-up", "Our own rule, after etcd, client design", Switch::Fixed,
        "A client closes its connection to a server that does not reply in time.",
        ["at the deadline: close the connection"],
        what "{me} closes its connection to {server}.",
        why "No reply arrived before the deadline.",
        decides Reply;

    CANCEL = "cancel", "etcd, watchable_store.go", Switch::Fixed,
        "An etcd watch stays active after it delivers an event, and runs until the client cancels it.",
        ["remove the watch"],
        what "{me} removes a watch that {client} no longer needs.",
        why "An etcd watch stays active until its client cancels it.";

    GRANT_FOR_LOCK = "grant-for-lock", "etcd, session.go and mutex.go", Switch::Fixed,
        "A client attaches its lock key to a lease, so that the key is deleted if the client crashes or stops renewing the lease.",
        ["grant a lease", "put a key named after the lease"], line 0,
        also "{me} asks {server} to grant lease {lease}.",
        why "It will attach its key to the lease, so that etcd deletes the key if the renewals stop.",
        claims [is sent(me, server)];

    KEEP_ALIVE = "keep-alive", "etcd, client/v3/lease.go", Switch::Fixed,
        "A client renews its lease each time a third of the TTL has passed.",
        ["after ttl / 3: keepalive"],
        what "{me} asks {server} to renew lease {lease}.",
        why "Otherwise, the lease would expire, and etcd would delete its key.",
        claims [is sent(me, server)];

    SESSION_DONE = "session-done", "etcd, client/v3/lease.go", Switch::Fixed,
        "The client library treats a lease as lost if a full TTL has passed since the reply to the last renewal arrived. By then, the leader may already have expired the lease and given the lock to another client.",
        ["if the last reply is older than the ttl: the session is done"],
        what "{me} treats lease {lease} as lost.",
        why "A full TTL has passed without a successful renewal, so the lease may have expired.",
        claims [mentions lost()],
        decides Doubt;
}
