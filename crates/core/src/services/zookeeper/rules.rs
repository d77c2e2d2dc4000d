//! The rules of ZooKeeper, each with the file of its source or the chapter of its guide.

use quorarium_engine::protocol::rule::{Switch, rules, safety};

rules! {
    "zookeeper";

    OPEN_SESSION = "open-session", "ZooKeeper, ClientCnxn.java", Switch::Fixed,
        "A client's first request opens a session. Creating a session is a transaction like any other write.",
        ["send Connect with my requested timeout"],
        also "{me} asks {server} to open a session.",
        claims [is sent(me, server, Connect)];

    ACCEPT = "accept", "ZooKeeper, ZooKeeperServer.java", Switch::Fixed,
        "A session's timeout is between 2 and 20 ticks (ZooKeeper's unit of time). Until it times out, a session survives broken connections and server failures.",
        ["reply to Connect with the timeout"],
        what "{me} accepts {client}'s connection.",
        why "The session timeout is {timeout}.",
        claims [is told(me, client)];

    CONNECTED = "connected", "ZooKeeper, ClientCnxn.java", Switch::Fixed,
        "A client keeps using the same server until the connection breaks.",
        ["state ← connected", "send the queued requests"],
        what "{me} is now connected to {server}.";

    SEND = "send", "ZooKeeper, ClientCnxn.java", Switch::Fixed,
        "A client sends its requests in order, and can send the next request without waiting for a reply.",
        ["send the request"],
        also "{me} sends the request \"{request}\" to {server}.",
        claims [is sent(me, server)];

    FORWARD = "forward", "ZooKeeper, FollowerRequestProcessor.java", Switch::Fixed,
        "A follower forwards its clients' write and sync requests to the leader.",
        ["forward to the leader", "wait"],
        what "{me} forwards {client}'s request \"{request}\" to {leader}.",
        claims [is told(me, leader)];

    PREPARE_ON_PROPOSED = "prepare-on-proposed", "ZooKeeper, PrepRequestProcessor.java", safety(&[], "Versions"),
        "Only the leader computes the result of a write. To do so, the leader runs the write on a copy of the znode tree that includes all the changes it has already proposed. The log stores the result, even if it is an error.",
        ["result ← run the request on the tree with all proposals applied", "propose the result"],
        what "{me} proposes the transaction \"{result}\" with zxid {zxid}.",
        why "The leader computes the outcome of {client}'s write before proposing it, from all transactions up to zxid {last}.",
        claims [is in_history(me, zxid)];

    PROPOSE_RESULT = "propose-result", "ZooKeeper, ProposalRequestProcessor.java", Switch::Fixed,
        "Every change to the znode tree or to the sessions is a transaction with a zxid.",
        ["propose the result"],
        what "{me} proposes the transaction \"{result}\" with zxid {zxid}.",
        why "Every server must apply the same transactions in the same order.",
        claims [is in_history(me, zxid)];

    REFUSE_MOVED = "refuse-moved", "ZooKeeper, SessionTrackerImpl.java", Switch::Fixed,
        "If a client has moved to a new server, the leader rejects any write from that client that arrives through the old server. Otherwise, that write could be applied after the client's later writes.",
        ["if another server owns the session: SessionMoved"],
        what "{me} proposes the transaction \"{result}\" with zxid {zxid}.",
        why "As far as {me} knows, {client} has moved to server {owner}.",
        claims [is in_history(me, zxid)];

    ANSWER = "answer", "ZooKeeper, FinalRequestProcessor.java", Switch::Fixed,
        "When a client sends a write to a server, that server replies only after it has applied the write to its own tree.",
        ["apply the result", "reply"],
        what "{me} replies to {client} with \"{answer}\".",
        claims [is told(me, client)];

    READ_LOCALLY = "read-locally", "ZooKeeper, Consistency Guarantees", Switch::Fixed,
        "A server serves reads from its local replica of the tree, which may be stale.",
        ["reply from my local tree"],
        what "{me} replies to {client} with \"{answer}\".",
        why "{me} used its own copy of the tree, which is at zxid {zxid}.",
        claims [is told(me, client)],
        decides Reply;

    READ_BEHIND_OWN_WRITES = "read-behind-own-writes", "ZooKeeper, CommitProcessor.java", safety(&[], "Single System Image"),
        "A server does not serve a client's read until that client's earlier write and sync requests have completed.",
        ["if this client has a pending request: queue behind it"],
        what "{me} queues {client}'s request \"{request}\".",
        why "{client}'s earlier request \"{earlier}\" is still pending.";

    SYNC = "sync", "ZooKeeper, Leader.java and CommitProcessor.java", Switch::Fixed,
        "On a follower, a sync completes once that follower has applied every transaction that the leader had proposed before receiving the sync. On the leader, a sync is handled like a read, so it does not wait for the pending writes of other clients. The leader handles a sync without asking a quorum to confirm that it is still the leader.",
        ["if the client is mine: treat the sync as a read", "else: complete it after the COMMIT of my last proposal"],
        what "{me} makes {client}'s sync wait until zxid {zxid} is applied.",
        why "{me} does not ask a quorum to confirm that it is still the leader.";

    HEAR = "hear", "ZooKeeper, ClientCnxn.java", Switch::Fixed,
        "Every reply to a client carries the server's last zxid, and the client remembers that zxid.",
        ["seen ← zxid"],
        also "{me} receives the reply \"{answer}\" from {server}.";

    WATCH = "watch", "ZooKeeper, Watches", Switch::Fixed,
        "When a client reads a znode, it can also set a watch on that znode. The watch is stored only on the server that the client is connected to.",
        ["add the client to the znode's watchers"],
        also "{me} sets a watch on {node} for {client}.";

    EVENT_BEFORE_DATA = "event-before-data", "ZooKeeper, Watches", safety(&[], "Event Before Data"),
        "A watch fires only once, when the client's server applies a change to the watched znode. The server therefore sends the watch event before any reply that reflects the change.",
        ["on apply: send the event", "remove the watch"],
        what "{me} notifies {client} that {event}.",
        why "{client} had a watch on that znode, and a watch fires only once.",
        claims [is told(me, client)],
        decides Watch;

    HEAR_EVENT = "hear-event", "ZooKeeper, Watches", Switch::Fixed,
        "A watch event says what kind of change happened to a znode, but does not include the znode's data.",
        ["remove the watch"],
        also "{me} is notified that {event}.",
        claims [is notified(me)];

    REWATCH_FROM_LAST = "rewatch-from-last", "ZooKeeper, DataTree.java", safety(&[], "Event Before Data"),
        "When a client reconnects, it sends its watches and the last zxid that it has seen to the new server. If a watched znode has changed since that zxid, the server fires the watch immediately.",
        ["for each watch: fire if changed after seen, otherwise set"],
        also "{me} restores {client}'s watches as of zxid {seen}.";

    PING = "ping", "ZooKeeper, ClientCnxn.java", Switch::Fixed,
        "A client sends a ping when it has sent nothing for a third of its session timeout.",
        ["after timeout / 3: send Ping"],
        what "{me} pings {server}.",
        claims [is sent(me, server)];

    ANSWER_PING = "answer-ping", "ZooKeeper, Sessions", Switch::Fixed,
        "Every request or ping from a client keeps that client's session alive. The client's own server replies to pings, without forwarding them to the leader.",
        ["mark the session as active", "reply"],
        what "{me} replies to {client}'s ping.",
        claims [is told(me, client)];

    HEAR_PING = "hear-ping", "ZooKeeper, ClientCnxn.java", Switch::Fixed,
        "A client resets its connection timeout whenever it receives a message from its server.",
        ["heard ← now"],
        what "{me} receives a ping reply from {server}.";

    TOUCH = "touch", "ZooKeeper, Learner.java", Switch::Fixed,
        "When a follower replies to the leader's PING, it lists the client sessions that have been active since the previous PING.",
        ["on PING: send the active sessions"],
        what "{me} tells {leader} that it has heard from {clients}.",
        claims [is told(me, leader)];

    HEAR_TOUCH = "hear-touch", "ZooKeeper, LearnerHandler.java", Switch::Fixed,
        "Whenever the leader learns of activity in a session, it restarts that session's timeout.",
        ["expires ← the first tick after now + timeout"],
        what "{me} learns that {follower} has heard from {clients}.";

    CLOSE_THROUGH_LOG = "close-through-log", "ZooKeeper, SessionTrackerImpl.java", safety(&[], "Same Tree"),
        "Only the leader can expire a session, and it does so at the first tick after the session times out. A single transaction deletes all of the session's ephemeral znodes.",
        ["on the leader, if expires ≤ now: propose closeSession"],
        what "{me} proposes transaction {zxid} to close {client}'s session.",
        why "The session has timed out, because {me} has seen no activity from it for more than {timeout}.",
        claims [is in_history(me, zxid)],
        decides Expiry;

    EXTEND_SESSIONS = "extend-sessions", "ZooKeeper, LeaderZooKeeperServer.java", safety(&[], "Session Kept"),
        "A new leader resets every session's timer to the full timeout.",
        ["for each session: expires ← now + timeout"],
        also "{leader} resets every session's timer to the full timeout.",
        decides Extension;

    HANG_UP = "hang-up", "ZooKeeper, FinalRequestProcessor.java", Switch::Fixed,
        "If a server finds that a client's session has ended or moved to another server, it closes the connection without telling the client why.",
        ["close the connection"],
        what "{me} closes {client}'s connection.",
        why "The client's session has {fate}.";

    SERVE_WITH_LEADER = "serve-with-leader", "ZooKeeper, Learner.java", Switch::Fixed,
        "If a server is not synchronized with a leader, it serves no client requests, not even reads.",
        ["if not in broadcast: close all connections"],
        also "{me} disconnects {clients}.",
        why "{me} serves clients only while it has an established leader.";

    GIVE_UP = "give-up", "ZooKeeper, ClientCnxn.java", Switch::Fixed,
        "A client disconnects if it does not hear from its server for two thirds of the session timeout, or if the server does not reply to its Connect request in time.",
        ["close the connection", "state ← disconnected"],
        what "{me} gives up on {server}.",
        why "The server did not respond in time.";

    LOSE_CONNECTION = "lose-connection", "ZooKeeper, ClientCnxn.java", Switch::Fixed,
        "When its connection breaks, a client cannot tell whether its session is still open.",
        ["state ← disconnected"],
        what "{me} loses its connection to {server}.";

    CONNECTION_LOSS = "connection-loss", "ZooKeeper, Sessions", Switch::Fixed,
        "If a client's connection breaks, each of its pending requests fails with ConnectionLoss. The servers may have applied such a request anyway.",
        ["for each pending request: ConnectionLoss"],
        why "{me} cannot tell whether its request \"{request}\" succeeded.",
        decides Reply;

    FAIL_UNSENT = "fail-unsent", "ZooKeeper, ClientCnxn.java", Switch::Fixed,
        "If a client cannot connect to any server, each request that it has not sent fails with ConnectionLoss.",
        ["for each queued request: ConnectionLoss"],
        why "No server has accepted a connection from {me}, so its request \"{request}\" fails before it has left the client.",
        decides Reply;

    RECONNECT = "reconnect", "ZooKeeper, ClientCnxn.java", Switch::Fixed,
        "When a client is disconnected, it tries to resume its session on the next server in its list.",
        ["send Connect with my session, last zxid and watches"],
        also "{me} tries to resume its session on {server}.",
        claims [is sent(me, server, Connect)];

    REFUSE_BEHIND = "refuse-behind", "ZooKeeper, ZooKeeperServer.java", safety(&[], "Single System Image"),
        "If a client has seen a zxid that the server has not applied yet, the server rejects the client's connection.",
        ["if seen > my last zxid: close the connection"],
        what "{me} rejects {client}'s connection.",
        why "{client} has seen zxid {seen}, but {me} is only at zxid {zxid}.",
        claims [is higher(seen, zxid)];

    ASK_LEADER = "ask-leader", "ZooKeeper, Learner.java", Switch::Fixed,
        "When a client reconnects to a follower, the follower asks the leader whether the client's session is still open.",
        ["send Revalidate"],
        what "{me} asks {leader} whether {client}'s session is still open.",
        claims [is told(me, leader)];

    REVALIDATE = "revalidate", "ZooKeeper, Leader.java", Switch::Fixed,
        "When a client reconnects, the leader reports whether the client's session is still open. If the session is open, the leader records which server the client is now connected to.",
        ["if open: owner ← that server"],
        also "{me} considers {client}'s session {state}.";

    TELL_EXPIRED = "tell-expired", "ZooKeeper, ZooKeeperServer.java", Switch::Fixed,
        "If a client tries to resume a session that has already expired, the server replies that the session no longer exists.",
        ["reply to Connect without a timeout"],
        what "{me} tells {client} that its session has expired.",
        claims [is told(me, client)];

    REPLACE_SESSION = "replace-session", "Curator, Error Handling", Switch::Fixed,
        "An expired session cannot be resumed. A client that goes on needs a new session, which does not own the old session's ephemeral znodes or its locks. With renew-session off, only recipes open a new session by themselves.",
        ["if my session has expired: open a new one"],
        what "{me}'s old session has expired, and its ephemeral znodes are gone.",
        why "{me} goes on in a new session, which holds none of the old session's locks.",
        decides NewSession;

    STAY_EXPIRED = "stay-expired", "ZooKeeper, Sessions", Switch::Fixed,
        "With renew-session off, a client whose session has expired fails every request with SessionExpired. The application must close that client before it can open a new session.",
        ["if my session has expired: fail with SessionExpired"],
        what "{me}'s request fails with SessionExpired.",
        why "{me}'s session has expired, so {me} sends no request until it is closed.",
        decides Reply;

    LEAVE_EXPIRED = "leave-expired", "ZooKeeper, Sessions", Switch::Fixed,
        "Closing a client whose session has expired takes no message, because the servers have already ended that session.",
        ["state ← closed"],
        what "{me} closes its expired session.",
        why "Its next request will open a new session.";

    LEARN_EXPIRED = "learn-expired", "ZooKeeper, Sessions", Switch::Fixed,
        "A client does not learn that its session has expired until it reconnects to a server.",
        ["state ← expired", "drop all watches and requests"],
        what "{me} is told by {server} that its session has expired.";
}
