//! The rules as data: the text's rules, and the sentences of the steps that carry them out.

use crate::protocol::rule::{Switch, rules, safety};

rules! {
    "register";

    WRITE_AT_ONCE = "write-at-once", "Our own rule", Switch::Fixed,
        "A node stores a client's write immediately, without consulting any other node. The node gives the write a timestamp that is higher than any timestamp it has seen.",
        ["on request key=value:", "  counter := counter + 1", "  register[key] := (counter, me, value)", "  reply to the client"],
        what "{me} stores {command}.",
        why "{me} gives {command} the timestamp {stamp} without consulting any other node.",
        claims [is stored(me, stamp)],
        decides Reply;
    TELL_THE_OTHERS = "tell-the-others", "Our own rule", Switch::Fixed,
        "When a node accepts a client's write, it sends the write to every other node once. The node does not resend lost messages.",
        ["for each other node:", "  send Write(key, value, timestamp)"],
        what "{me} sends the write to {others|}.",
        claims [is sent(me, others)];
    NEWEST_WINS = "newest-wins", "Thomas 1979, timestamps", safety(&["last_arrival_wins"], "Newest Write Kept"),
        "If a node receives two writes to the same key, it keeps the write with the higher timestamp, regardless of which one arrives first. This rule is called last write wins.",
        ["on Write(key, value, timestamp):", "  if timestamp > register[key].timestamp:", "    register[key] := (timestamp, value)"], line 2,
        what "{me} stores {command} from {writer}.",
        why "{command} has timestamp {stamp}. {me}'s previous timestamp for {key} was {kept|}.",
        claims [is stored(me, stamp)];
    IGNORE_OLDER = "ignore-older", "Thomas 1979, timestamps", Switch::Fixed,
        "A node ignores an incoming write if it already stores the same write, or a newer write to the same key.",
        ["on Write(key, value, timestamp):", "  if timestamp <= register[key].timestamp:", "    ignore it"], line 2,
        what "{me} ignores {command} from {writer}.",
        why "The timestamp of {command} ({stamp}) is no higher than the one that {me} already has for {key} ({kept}).";
    READ_LOCALLY = "read-locally", "Our own rule", Switch::Fixed,
        "A node serves a read from its own replica, so the value may be stale.",
        ["on request get key:", "  reply with register[key]"], line 1,
        what "{me} serves {client}'s read from its own replica.",
        why "{me} does not consult any other node.",
        decides Reply;
}
