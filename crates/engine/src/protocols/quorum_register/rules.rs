//! The rules, with the sentences of the steps that apply them.

use crate::protocol::rule::{Switch, rules, safety};

rules! {
    "quorum-register";

    QUERY_FOR_READ = "query-for-read", "Attiya, Bar-Noy and Dolev 1995", Switch::Fixed,
        "A read first asks every replica for its value and timestamp, and waits for a read quorum to reply.",
        ["on request get key:", "  send Query(key) to every replica", "  wait for R replies"], line 1,
        what "{me} starts {client}'s read with a Query for {key}.",
        why "Its own value may be stale, so it needs replies from a read quorum of {needed}. It counts itself, whereas in some courses the client queries the replicas.";
    QUERY_BEFORE_WRITE = "query-before-write", "Lynch and Shvartsman 1997", safety(&["no_query"], "Linearizability"),
        "A write first asks a read quorum for their timestamps, so that it can choose a higher timestamp than that of any completed write.",
        ["on request key=value:", "  send Query(key) to every replica", "  wait for R replies"], line 1,
        what "{me} starts {client}'s write with a Query for {key}.",
        why "Before it can choose a timestamp, it needs the timestamps of a read quorum of {needed}. It counts itself, whereas in some courses the client queries the replicas.";
    REPORT = "report", "Attiya, Bar-Noy and Dolev 1995", Switch::Fixed,
        "A replica replies to a Query with the value and the timestamp that it has for the key.",
        ["on Query(key):", "  reply with stored[key] and timestamp[key]"], line 1,
        what "{me} reports {write|that it has no value} to {asker}.",
        why "Its timestamp for {key} is {timestamp|}.";
    COUNT_REPLY = "count-reply", "Attiya, Bar-Noy and Dolev 1995", Switch::Fixed,
        "A replica counts the replies to its Query, including its own, and remembers the value with the highest timestamp.",
        ["on QueryReply(value, timestamp):", "  replies := replies + sender", "  remember the value with the highest timestamp"], line 1,
        also "{me} counts the reply from {replica}.",
        why "It has {have} of the {needed} replies that it needs.";
    CHOOSE_TIMESTAMP = "choose-timestamp", "Lynch and Shvartsman 1997", Switch::Fixed,
        "A write gets a timestamp above the highest that the read quorum reported. The name of the replica breaks ties, so no two writes have the same timestamp.",
        ["when R replicas have replied to a write's Query:", "  timestamp := (highest counter + 1, me)", "  send Store(key, value, timestamp) to every replica"], line 1,
        what "{me} picks timestamp {timestamp} for {client}'s write of {write}.",
        why "The highest timestamp on {replicas} was {highest|}. {empty|} had no value for {key}.",
        claims [is holds(me, timestamp)];
    WRITE_BACK = "write-back", "Attiya, Bar-Noy and Dolev 1995", safety(&["no_write_back"], "Linearizability"),
        "Before a read returns a value, it stores that value on a write quorum. Otherwise a later read could miss a value that an unfinished write has left on only a few replicas.",
        ["when R replicas have replied to a read's Query:", "  send Store(key, newest value, its timestamp) to every replica", "  wait for W acknowledgments"], line 1,
        what "{me} starts to write {write} back before it replies to {client}.",
        why "{me}'s own value of {stale|} was out of date, so the replicas disagree. In ABD, a read also waits for a write quorum of {needed}, even if all replies agree. Every later read quorum of {overlapping|} overlaps that write quorum.",
        claims [is outdated(me, stale), is overlap(overlapping, needed)];
    KEEP_NEWER = "keep-newer", "Attiya, Bar-Noy and Dolev 1995", safety(&["last_arrival_wins"], "Timestamp Monotonicity"),
        "A replica replaces its value only with one that has a higher timestamp, because messages can arrive in any order.",
        ["on Store(key, value, timestamp):", "  if timestamp > timestamp[key]:", "    stored[key] := value", "    timestamp[key] := timestamp"], line 1,
        what "{me} adopts {write} with timestamp {timestamp}.",
        why "Its previous timestamp for {key} was {kept|}. It had no value for {unwritten|}.",
        claims [is holds(me, timestamp)];
    IGNORE_OLDER = "ignore-older", "Attiya, Bar-Noy and Dolev 1995", Switch::Fixed,
        "A replica that already has the same timestamp or a higher one keeps its value, and still acknowledges the Store.",
        ["on Store(key, value, timestamp):", "  if timestamp <= timestamp[key]:", "    keep the current value", "  reply with StoreReply"], line 2,
        what "{me} keeps its value, and acknowledges the Store.",
        why "Timestamp {timestamp} is no higher than its own timestamp for {key}, which is {kept}.",
        claims [is holds(me, kept)];
    PERSIST_BEFORE_ACK = "persist-before-ack", "Our own rule", safety(&["ack_before_fsync"], "Linearizability"),
        "A replica acknowledges a Store only once the value is on its disk, so that a crash cannot shrink a write quorum. In the original ABD, a crashed replica never restarts.",
        ["on Store(key, value, timestamp):", "  fsync", "  reply with StoreReply"], line 1;
    COUNT_ACK = "count-ack", "Attiya, Bar-Noy and Dolev 1995", Switch::Fixed,
        "A replica counts the acknowledgments of its Store, including its own.",
        ["on StoreReply:", "  acknowledgments := acknowledgments + sender"], line 1,
        also "{me} counts the acknowledgment from {replica}.",
        why "It has {have} of the {needed} acknowledgments that it needs.";
    COMPLETE = "complete", "Attiya, Bar-Noy and Dolev 1995", Switch::Fixed,
        "An operation is complete once a write quorum has acknowledged its Store. Every later read quorum then includes a replica with that timestamp or a higher one, provided that R + W > N.",
        ["when W replicas have acknowledged:", "  reply to the client"], line 1,
        what "{me} completes {client}'s {kind} of {key}. The result is {value|}.",
        why "{me} has counted acknowledgments of {write}, with timestamp {timestamp}, from a write quorum: {replicas}.",
        claims [is write_quorum(replicas)],
        decides Reply;
    RETURN_NEWEST = "return-newest", "Attiya, Bar-Noy and Dolev 1995", Switch::Fixed,
        "A read returns the value with the highest timestamp in its read quorum. If no replica in that quorum has a value, there is nothing to write back.",
        ["when a read has nothing to write back:", "  reply with the newest value, if any"], line 1,
        what "{me} ends {client}'s read with the value {value|}. {me} ends {client}'s read, which has found {empty|} empty.",
        why "With the rule off, {me} does not write {value|} back. No replica in its read quorum ({replicas}) has a value for {empty|}, so there is nothing to write back.",
        decides Reply;
    LATE_REPLY = "late-reply", "Lynch and Shvartsman 1997", Switch::Fixed,
        "A reply counts only for the operation and the phase that it belongs to.",
        ["on a reply to a phase that is over:", "  ignore it"], line 1,
        what "{me} ignores a late reply from {replica}.",
        why "That phase of {client}'s operation is over.";
    RESEND = "resend", "Our own rule", Switch::Fixed,
        "A replica resends a Query or a Store to the replicas that have not replied, because a message may have been lost.",
        ["on resend timeout:", "  resend to every replica that has not replied"], line 1,
        what "{me} resends its {kind} to {missing}.",
        why "{client}'s operation is still waiting for a quorum.",
        claims [is sent(me, missing, kind)];
    ONE_TIMESTAMP = "one-timestamp", "Our own rule", Switch::Fixed,
        "A replica ignores a copy of a write request, and any request that a later write of the same client has overtaken. A write with two timestamps could take effect twice.",
        ["on request key=value:", "  if sequence <= started[client]:", "    ignore it"], line 2,
        what "{me} ignores {client}'s request.",
        why "It has already started that write or a later one, and a write must not get a second timestamp.";
}
