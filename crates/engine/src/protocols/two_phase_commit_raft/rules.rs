//! The rules that join the two protocols, with the sentences of the steps that apply them.

use crate::protocol::rule::{Switch, rules, safety};

rules! {
    "two-phase-commit-raft";

    REPLICATE_RECORD = "replicate-record", "Spanner §4.2.1", Switch::Fixed,
        "The leader acts as the coordinator, and logs each of the coordinator's records by appending it to the Raft log.",
        ["to log a record:", "  append it to the Raft log"], line 1;
    COMMIT_BEFORE_ANNOUNCING = "commit-before-announcing", "Spanner §4.2.1", safety(&["announce_on_append"], "Atomicity"),
        "The leader sends its decision only once Raft has committed the entry. Until then, a new leader might not have the entry, and would abort.",
        ["after deciding:", "  append the decision to the Raft log", "  wait until the entry is committed", "  send the decision"], line 2,
        what "{me} can now announce the decision to {decision}.",
        why "Raft has committed that record.",
        claims [is committed(decision)];
    RECOVER_FROM_LOG = "recover-from-log", "Raft §8", safety(&["abort_without_logging"], "Atomicity"),
        "A new leader commits an entry of its own term before it acts as the coordinator, and it logs an abort like any other decision. It must not tell the participants to abort just because it has applied no decision yet, since an earlier leader may have committed one.",
        ["on becoming the leader:", "  wait until an entry of this term is committed", "  recover from the committed records"], line 1,
        also "{me} takes over as the coordinator.",
        why "It has committed an entry of its own term, so it has applied every earlier entry. The last record that it finds is the {last|} record.",
        claims [is committed(me, own_term), is stored(me, last)],
        decides Announcement;
    PRESUME_ABORT = "presume-abort", "Our own rule", Switch::Fixed,
        "With the previous rule off, a new leader that has applied a start record but no decision tells the participants to abort, without logging anything.",
        ["on becoming the leader, if the rule is off:", "  send Abort to every participant"], line 1,
        what "{me} sends Abort to {participants} without logging it.",
        why "It has applied no decision, and the rule that makes it check the log is off.",
        claims [is sent(me, participants, Abort)],
        decides Transaction;
    NOT_COORDINATOR = "not-coordinator", "Our own rule", Switch::Fixed,
        "A server that is not acting as the coordinator ignores votes and acknowledgments. It does reply to a DecisionRequest if it has applied the decision.",
        ["on Vote or Ack, if not the coordinator:", "  ignore it"], line 1,
        what "{me} ignores {sender}'s {kind}.",
        why "It is not acting as the coordinator.";
    HOLD_REQUEST = "hold-request", "Our own rule", Switch::Fixed,
        "A new leader holds the client's request until it has recovered from the log.",
        ["on the client's request, while recovering:", "  hold it"], line 1,
        what "{me} holds the request to {wanted}.",
        why "It has not committed an entry of its own term yet, so it does not know the state of the transaction.",
        claims [not committed(me, own_term)];
}
