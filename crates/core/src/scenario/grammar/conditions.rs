//! The table of conditions, from which the reference is printed and the editor takes its help.

/// Each kind of condition: its form, its meaning, and an example that is true once A leads and has committed x=1.
#[rustfmt::skip]
pub const CONDITIONS: &[(&str, &str, &str)] = &[
    ("NODE.VARIABLE", "Reads a node's variable, using its name in the paper. The node can also be `leader`. A crashed node has only the variables that are on its disk.", "B.votedFor = A and leader.currentTerm = 1"),
    ("VARIABLE[INDEX], log.length, log.terms", "Reads one element of a variable, the length of a log, or the terms of its entries. Log indexes start at 1. An entry is equal to its term, ballot or zxid alone, as in `A.log[2] = 1`, and a ballot is equal to its round, as in `A.promised = 12`.", "A.log[2] = 1:x=1 and A.nextIndex[B] = 3 and A.state[x] = 1 and A.log.terms = [1 1]"),
    ("any.VARIABLE, all.VARIABLE, majority.VARIABLE", "Tests a variable on several nodes. `any` needs at least one node that is up, `all` needs every node that is up, and `majority` needs more than half of all nodes. `all` is true if no node is up, and then gets a warning.", "any.role = leader and all.currentTerm = 1 and majority.log.length = 2"),
    ("NODE.timer[TIMER]", "The time until one of a node's timers fires, or `none` if that timer is not running.", "B.timer[election] > 100ms and B.timer[heartbeat] = none"),
    ("CLIENT.heard", "The reply to a client's last request: the value that a read returned, or `done` for a write. It is `none` while the client waits, and if the key has no value. On etcd and ZooKeeper, it is the service's own reply.", "c1.heard = done"),
    ("= != < <= > >=", "Compares numbers, durations, words or lists. `none` means that there is no value. It is an error to compare a variable with a word that it can never hold: each protocol below lists the values of such variables. The other variables hold numbers, durations, `true` or `false`, or your own commands and values. A comparison that has the same result in every state, such as `A.log[0] = 1`, gets a warning.", "leader != none and A.commitIndex > 1 and A.commitIndex >= 2 and B.commitIndex < 3 and time <= 1ms"),
    ("LIST contains ELEMENT", "True if a list contains the element, or if a string contains the substring.", "A.log contains 1:x=1"),
    ("count(CONDITION)", "Counts the nodes that are up and satisfy the condition.", "count(role = follower) = 2"),
    ("not, and, or, ( )", "Combines conditions. `not` binds tightest, then `and`, then `or`.", "not (leader = B or leader = C)"),
    ("cited RULE-ID", "True if the last action applied this rule. Inside `run until`, `always` and `never`, it is true if the last event applied the rule.", "cited raft.commit-majority"),
    ("holds(\"PROPERTY\")", "True if the named invariant has held so far. You can also name one of the properties listed below.", "holds(\"Election Safety\") and holds(\"Linearizability\")"),
    ("leader, committed, chosen", "`leader` is the current leader (the one with the highest term, if there are several). `committed` lists every command committed so far, without terms, no-ops or configurations. `chosen` is the chosen value in Basic Paxos.", "leader = A and committed = [x=1]"),
    ("nextLeader", "The first node to be elected from where the question is asked, or `none` until then. An `always`, `never` or `run until` line asks from its own step. `expect` counts from the last such line, or from the start.", "nextLeader = A"),
    ("diverged", "In Raft and ZAB, the first index at which two running nodes have applied different entries, or `none`.", "diverged = none"),
    ("safe, violated, broken", "`safe` is true if no invariant has been violated. `violated` is the name of the first invariant that was violated, and `broken` lists all of them.", "safe and violated = none and broken = []"),
    ("time, inFlight, lost, sent.KIND, delivered.KIND", "`time` is the simulated time. The others count the messages that are in flight, were lost, were sent and were delivered.", "inFlight = 0 and lost = 0 and sent.RequestVote = 2 and delivered.RequestVote = 2"),
    ("waiting, answered, latency, throughput", "`waiting` lists the clients that are waiting for a reply. `answered` counts the completed requests, both writes and reads. `latency` is how long the last write took, and `throughput` is the number of writes completed per second during that time.", "waiting = []"),
];
