//! The rules of the recipes that only ZooKeeper has. Each that can be switched off is a classic mistake.

use quorarium_engine::protocol::rule::{Switch, rules, safety};

rules! {
    "recipe";

    WAIT = "wait", "ZooKeeper, Recipes", Switch::Fixed,
        "While a client waits for a znode to change, it does not poll the server. The client sends no further requests until its watch fires.",
        ["wait for the event"],
        what "{me} waits for its watch on {node} to fire.";

    FIND_OWN_NODE = "find-own-node", "Our own rule, after ZooKeeper, Recipes: Recoverable Errors and the GUID", safety(&[], "No Forgotten Waiter"),
        "A client includes a unique ID (GUID) in the name of the znode that it creates. If the create request gets no reply, the client looks for a znode with that GUID before it retries. Otherwise, the client could create a second znode and end up waiting behind its first one.",
        ["sync, then list the children", "if none has my GUID: create"],
        what "{me} will check whether its znode already exists under {path}.";

    ASK_AGAIN = "ask-again", "ZooKeeper, Recipes: Locks", safety(&[], "No Forgotten Waiter"),
        "If the znode that a client wants to watch is already gone, the client does not wait, because it will never receive a watch event for that deletion.",
        ["if exists returns NoNode: retry"],
        what "{me} retries instead of waiting.",
        why "{node} is already gone, so no watch event will report its deletion.";

    EARLIER_WRITERS = "earlier-writers", "ZooKeeper, Recipes: Shared Locks", safety(&[], "No Forgotten Waiter"),
        "A client that wants a read lock waits only for writers with a lower sequence number. A writer with a higher sequence number waits for that reader to release its lock.",
        ["a reader waits for the next lower write- znode", "a writer waits for the next lower znode"];

    ANNOUNCE = "announce", "Our own rule, after ZooKeeper, Recipes: Leader Election", Switch::Fixed,
        "The client whose znode has the lowest sequence number may not know yet that it has won the election. Once the client learns that it has won, it writes its name to the parent znode to announce that it is the leader.",
        ["set the parent's data to my name"],
        also "{me} writes its name to {path}.";

    TRY_AGAIN = "try-again", "ZooKeeper paper §2.4", Switch::Fixed,
        "When the lock is a single znode, every waiting client watches that znode. After the znode is deleted, all the waiting clients try to create it, but only one of them succeeds.",
        ["on an event: create again"],
        what "{me} wakes up and tries to create {path} again.",
        why "Whichever client creates the znode first will own it.";

    RESIGN = "resign", "Kafka, KafkaController.scala", Switch::Fixed,
        "The Kafka controller watches the znode that it created to win the election. If the znode is deleted or belongs to another broker, the controller resigns and joins the next election.",
        ["on an event: read the znode, with a watch", "if it is not mine: resign, and run for election"], line 1,
        what "{me} resigns as controller.",
        why "The znode {path} was deleted or now belongs to another broker.",
        decides Doubt;

    CHECK_EPOCH = "check-epoch", "Kafka, KafkaZkClient.scala", Switch::Efficiency { costs: "a deposed controller can overwrite its successor's writes" },
        "The Kafka controller sends each write in an atomic multi request, which also checks that the version of the controller epoch znode has not changed.",
        ["multi check epoch version=mine ; set"],
        why "The write succeeds only if {path} is still at version {epoch}.",
        decides ConditionalWrite;

    STAY_IN_SESSION = "stay-in-session", "Kafka, KafkaZkClient.scala", Switch::Fixed,
        "The Kafka controller retries a write that failed with ConnectionLoss, but it abandons the write if its session has expired.",
        ["on ConnectionLoss: retry", "on SessionExpired: drop the write"], line 1,
        what "{me} abandons its write, which failed with {error}.",
        why "The session in which {me} was the controller has ended.",
        decides LockedWrite;

    REGISTER_AGAIN = "register-again", "ZooKeeper, Sessions", Switch::Efficiency { costs: "a running instance stays unregistered" },
        "Reconnecting does not restore an expired session's ephemeral znodes, so a service instance must register again if its session expires.",
        ["on expired: create again, in a new session"],
        what "{me} will create {path} again.";

    WATCH_AGAIN = "watch-again", "ZooKeeper, Watches", Switch::Efficiency { costs: "a client keeps a stale value forever" },
        "A watch fires only once, so the client sets a new watch when it rereads the znode after an event.",
        ["on an event: read, with a watch"],
        what "{me} reads {path} again, with a new watch.",
        why "The watch event does not include the new data, and the old watch will not fire again.",
        decides Watch;

    PASS_WHEN_GONE = "pass-when-gone", "ZooKeeper, Recipes: Barriers", Switch::Efficiency { costs: "a client can pass a barrier that is still in place" },
        "A client passes a barrier only when an exists request shows that the barrier znode is gone. The client does not pass just because its watch has fired, since the znode may only have been modified or may have been created again.",
        ["on an event: call exists again", "if NoNode: pass"],
        what "{me} passes the barrier.",
        why "The server's reply says that {path} does not exist.";

    TAKE_BY_DELETING = "take-by-deleting", "ZooKeeper, DistributedQueue.java", Switch::Efficiency { costs: "two clients can take the same item" },
        "A client takes an item from a queue by deleting the item's znode, and only one client's delete request can succeed. If the reply to that request is lost, no client processes the item.",
        ["if delete returns NoNode: try the next item"],
        what "{me} moves on to the next item in the queue.",
        why "{node} is gone, and another client may have taken it.";
}
