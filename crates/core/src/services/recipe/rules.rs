//! The rules of the lock on every service, and of the resource that it protects.

use quorarium_engine::protocol::rule::{Switch, rules, safety};

rules! {
    "recipe";

    LIST = "list", "ZooKeeper, Recipes: Locks", Switch::Fixed,
        "After a client joins the queue for a lock, it lists the entries in the queue without setting a watch.",
        ["create my own node", "list all nodes of the lock"], line 1,
        what "{me} has joined the lock's queue as {node}, and must list who else is in it.",
        why "{me} needs to find out whether any client is still ahead of it.";

    HOLD = "hold", "Our own rule, after ZooKeeper, Recipes: Locks", Switch::Fixed,
        "A client gets the lock once no client ahead of it in the queue is blocking it. Its fencing token is higher than that of every earlier holder of the write lock.",
        ["if there is no client to wait for: I hold the lock"],
        what "{me} believes it holds the lock, and its fencing token is {token}.",
        why "{reason}.",
        claims [is believes_lock(me)];

    WATCH_NEXT_LOWER = "watch-next-lower", "ZooKeeper, Recipes: Locks", Switch::Efficiency { costs: "each release wakes every waiting client (the herd effect)" },
        "A client that is waiting for a lock watches only the client directly ahead of it in the queue. Releasing the lock therefore wakes just one client, so there is no herd effect.",
        ["watch the next lower node"],
        what "{me} requests a watch on {node}.",
        why "Of the entries that block {me}, this one is the closest in the queue.";

    LOOK_BEFORE_TAKING = "look-before-taking", "ZooKeeper, Recipes: Locks", safety(&[], "One Holder"),
        "When a waiting client receives a watch event, it cannot assume that it now holds the lock. The client that it was watching may have left the queue without ever getting the lock.",
        ["on an event: list again"],
        what "{me} reads the lock's queue again, because its watch has fired.",
        why "The event for {node} does not say which client holds the lock now.",
        decides Recheck;

    STOP_WHEN_DISCONNECTED = "stop-when-disconnected", "Our own rule, after Curator, ConnectionState.java; etcd, session.go", safety(&[], "One Holder"),
        "The application must stop using its lock when the client library reports that the connection is lost (ZooKeeper) or that the session has ended (etcd). Neither client library forces the application to stop.",
        ["ZooKeeper, on disconnected: held → suspended", "etcd, a full TTL after the last renewal: held → lost"],
        what "{me} stops assuming it holds the lock {path}.",
        why "The service could give the lock to another client without {me} finding out.",
        claims [not believes_lock(me)],
        decides Doubt;

    GO_ON = "go-on", "ZooKeeper, Sessions", Switch::Fixed,
        "A client keeps its lock as long as its session or lease has not expired.",
        ["on connected: suspended → held"],
        what "{me} goes back to assuming that it holds the lock {path}.",
        why "The service has accepted its session again, so that session had not expired.",
        claims [is believes_lock(me)];

    LOSE = "lose", "ZooKeeper, Sessions", Switch::Fixed,
        "A client loses its position in a lock's queue when its session or lease expires. The client then starts over at the back of the queue.",
        ["on expired: lost", "after a delay: start over"], line 0,
        also "{me} gives up its claim to {path}.",
        why "It can no longer rely on its entry, so it will start over after a delay.",
        claims [not believes_lock(me)],
        decides Doubt;

    RELEASE = "release", "ZooKeeper, Recipes: Locks", Switch::Fixed,
        "To release a lock, a client first stops treating the lock as held, and only then deletes its own entry from the lock's queue.",
        ["lock ← none", "delete my own node"],
        what "{me} gives up its claim to {path}.",
        why "{reason}.",
        claims [not believes_lock(me)],
        decides Release;

    REFUSE = "refuse", "Our own rule", Switch::Fixed,
        "A client runs one recipe (such as a lock) at a time, and starts work only when it believes that it holds the lock.",
        ["if the command is not possible now: ignore it"],
        what "{me} ignores the command.",
        why "{me} {reason}.";

    BEGIN_WORK = "work", "Our own rule, after Chubby §2.4", Switch::Fixed,
        "A client checks that it holds the lock, does some work, and then writes to the shared resource. Any amount of time may pass between the check and the write.",
        ["if lock = held:", "  work", "  write with my fencing token"], line 1,
        what "{me} will work for {length} and then write to the resource.",
        why "{me} believes that it holds the lock.",
        claims [is believes_lock(me)];

    WRITE = "write", "Chubby §2.4", Switch::Fixed,
        "When a client writes to the shared resource, it sends the fencing token that it had when it started its work.",
        ["if lock = held:", "  work", "  write with my fencing token"], line 2,
        what "{me} finishes its work, and issues a write with fencing token {token}.",
        why "{me} checked that it held the lock before it started the work.";

    TAKE_WRITE = "take-write", "Chubby §2.4", Switch::Fixed,
        "The resource that the lock protects knows nothing about the lock service. If fencing is off, the resource accepts every write.",
        ["accept the write"],
        what "The resource accepts {client}'s write with fencing token {token}.",
        why "{reason}.",
        decides LockedWrite;

    FENCE = "fence", "Chubby §2.4", safety(&[], "Tokens Rise"),
        "If fencing is on, the resource rejects a write whose fencing token is lower than the highest token that it has accepted so far. The resource compares tokens across all clients, not separately for each client.",
        ["if token < highest token accepted from any client: reject"],
        what "The resource rejects {client}'s write.",
        why "The resource has already accepted fencing token {highest}, so token {token} is stale.",
        decides LockedWrite;
}
