"""Raft, with the names from Figure 2 of the paper.

Log indexes start at 1, so entry i is log[i - 1]. To test this file, run:

    quorarium test --python-adapter > quorarium.py
    quorarium test --exercise crashes -- python3 raft.py
"""

from typing import Any

from quorarium import Message, Node, run

Log = list[dict[str, Any]]


def start(node: Node, saved: dict[str, Any] | None) -> None:
    node.state = {
        "role": "follower",
        "currentTerm": 0,
        "votedFor": None,
        "log": [],
        "commitIndex": 0,
        "lastApplied": 0,
        "leaderId": None,
        **(saved or {}),
    }
    reset_election_timer(node)


def on_timer(node: Node, timer: str) -> None:
    if timer == "election":
        start_election(node)
    else:
        send_heartbeats(node)


def on_message(node: Node, sender: str, message: Message) -> None:
    if message["term"] > node.state["currentTerm"]:
        step_down(node, message["term"])
    MESSAGE_HANDLERS[message["type"]](node, sender, message)


def on_request(node: Node, command: str) -> None:
    s = node.state
    if s["role"] != "leader":
        node.redirect(command, s["leaderId"])
        return
    s["log"].append({"term": s["currentTerm"], "command": command})
    persist(node)
    for peer in node.peers:
        replicate(node, peer)
    advance_commit_index(node)


# Leader election


def start_election(node: Node) -> None:
    s = node.state
    s["role"] = "candidate"
    s["currentTerm"] += 1
    s["votedFor"] = node.id
    s["votes"] = [node.id]
    s["leaderId"] = None
    persist(node)
    reset_election_timer(node)
    request = {
        "type": "RequestVote",
        "term": s["currentTerm"],
        "candidateId": node.id,
        "lastLogIndex": len(s["log"]),
        "lastLogTerm": term_at(s["log"], len(s["log"])),
    }
    for peer in node.peers:
        node.send(peer, request)
    if is_majority(node, len(s["votes"])):
        become_leader(node)


def on_request_vote(node: Node, sender: str, request: Message) -> None:
    s = node.state
    own_log = (term_at(s["log"], len(s["log"])), len(s["log"]))
    granted = (
        request["term"] == s["currentTerm"]
        and s["votedFor"] in (None, sender)
        and (request["lastLogTerm"], request["lastLogIndex"]) >= own_log
    )
    if granted:
        s["votedFor"] = sender
        persist(node)
        reset_election_timer(node)
    reply = {"type": "RequestVoteReply", "term": s["currentTerm"], "voteGranted": granted}
    node.send(sender, reply)


def on_vote_reply(node: Node, sender: str, reply: Message) -> None:
    s = node.state
    if s["role"] != "candidate" or reply["term"] != s["currentTerm"]:
        return
    if reply["voteGranted"] and sender not in s["votes"]:
        s["votes"].append(sender)
    if is_majority(node, len(s["votes"])):
        become_leader(node)


def become_leader(node: Node) -> None:
    s = node.state
    node.note(f"{node.id} has the votes of {', '.join(s['votes'])}.")
    s["role"] = "leader"
    s["leaderId"] = node.id
    s["nextIndex"] = dict.fromkeys(node.peers, len(s["log"]) + 1)
    s["matchIndex"] = dict.fromkeys(node.peers, 0)
    node.cancel_timer("election")
    send_heartbeats(node)


def step_down(node: Node, term: int) -> None:
    s = node.state
    if s["role"] == "leader":
        node.cancel_timer("heartbeat")
        reset_election_timer(node)
    s["role"] = "follower"
    s["currentTerm"] = term
    s["votedFor"] = None
    s["leaderId"] = None
    persist(node)


# Log replication: the leader


def send_heartbeats(node: Node) -> None:
    for peer in node.peers:
        replicate(node, peer)
    node.set_timer("heartbeat", 50)


def replicate(node: Node, peer: str) -> None:
    s = node.state
    prev_index = s["nextIndex"][peer] - 1
    request = {
        "type": "AppendEntries",
        "term": s["currentTerm"],
        "leaderId": node.id,
        "prevLogIndex": prev_index,
        "prevLogTerm": term_at(s["log"], prev_index),
        "entries": s["log"][prev_index:],
        "leaderCommit": s["commitIndex"],
    }
    node.send(peer, request)


def on_append_reply(node: Node, sender: str, reply: Message) -> None:
    s = node.state
    if s["role"] != "leader" or reply["term"] != s["currentTerm"]:
        return
    if reply["success"]:
        s["matchIndex"][sender] = max(s["matchIndex"][sender], reply["lastIndex"])
        s["nextIndex"][sender] = s["matchIndex"][sender] + 1
        advance_commit_index(node)
    elif s["nextIndex"][sender] > s["matchIndex"][sender] + 1:
        s["nextIndex"][sender] -= 1
        replicate(node, sender)


def advance_commit_index(node: Node) -> None:
    s = node.state
    for index in range(len(s["log"]), s["commitIndex"], -1):
        replicas = 1 + sum(s["matchIndex"][peer] >= index for peer in node.peers)
        if term_at(s["log"], index) == s["currentTerm"] and is_majority(node, replicas):
            commit(node, index)
            return


# Log replication: the follower


def on_append_entries(node: Node, sender: str, request: Message) -> None:
    s = node.state
    reply = {"type": "AppendEntriesReply", "term": s["currentTerm"], "success": False}
    if request["term"] < s["currentTerm"]:
        node.send(sender, reply)
        return
    s["role"] = "follower"
    s["leaderId"] = sender
    reset_election_timer(node)
    index = request["prevLogIndex"]
    if term_at(s["log"], index) != request["prevLogTerm"]:
        node.send(sender, reply)
        return
    for entry in request["entries"]:
        index += 1
        if term_at(s["log"], index) != entry["term"]:
            s["log"][index - 1 :] = [entry]
    if request["entries"]:
        persist(node)
    commit(node, min(request["leaderCommit"], index))
    node.send(sender, {**reply, "success": True, "lastIndex": index})


# Helpers


def commit(node: Node, index: int) -> None:
    s = node.state
    s["commitIndex"] = max(s["commitIndex"], index)
    while s["lastApplied"] < s["commitIndex"]:
        s["lastApplied"] += 1
        node.apply(s["log"][s["lastApplied"] - 1]["command"], answer=s["role"] == "leader")


def persist(node: Node) -> None:
    node.save({name: node.state[name] for name in ("currentTerm", "votedFor", "log")})


def reset_election_timer(node: Node) -> None:
    node.set_timer("election", 150, 300)


def is_majority(node: Node, count: int) -> bool:
    return 2 * count > len(node.peers) + 1


def term_at(log: Log, index: int) -> int:
    """Return 0 if the log has no entry at this index."""
    return int(log[index - 1]["term"]) if 1 <= index <= len(log) else 0


MESSAGE_HANDLERS = {
    "RequestVote": on_request_vote,
    "RequestVoteReply": on_vote_reply,
    "AppendEntries": on_append_entries,
    "AppendEntriesReply": on_append_reply,
}

if __name__ == "__main__":
    run(
        messages=list(MESSAGE_HANDLERS),
        timers=["election", "heartbeat"],
        start=start,
        on_timer=on_timer,
        on_message=on_message,
        on_request=on_request,
    )
