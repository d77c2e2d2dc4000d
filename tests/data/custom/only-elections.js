// A plain solution of the part on elections, and of nothing else. It has no log, never saves, and trusts that no message
// is late or duplicated.

const messages = ["RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntriesReply"];
const timers = ["election", "heartbeat"];

/** @type {Start} */
function start(node) {
  node.state = { role: "follower", currentTerm: 0, votedFor: null, log: [], commitIndex: 0, votes: 0 };
  node.setTimer("election", 150, 300);
}

/** @type {OnTimer} */
function onTimer(node, timer) {
  const s = node.state;
  if (timer === "heartbeat") {
    if (s.role !== "leader") return;
    for (const peer of node.peers) node.send(peer, { type: "AppendEntries", term: s.currentTerm });
    return node.setTimer("heartbeat", 50);
  }
  Object.assign(s, { role: "candidate", currentTerm: s.currentTerm + 1, votedFor: node.id, votes: 1 });
  for (const peer of node.peers) node.send(peer, { type: "RequestVote", term: s.currentTerm });
  node.setTimer("election", 150, 300);
}

/** @type {OnMessage} */
function onMessage(node, from, { type, term, granted }) {
  const s = node.state;
  if (term > s.currentTerm) {
    Object.assign(s, { role: "follower", currentTerm: term, votedFor: null });
    node.setTimer("election", 150, 300);
  }
  if (type === "RequestVote") {
    const granted = term === s.currentTerm && s.votedFor === null;
    if (granted) {
      s.votedFor = from;
      node.setTimer("election", 150, 300);
    }
    node.send(from, { type: "RequestVoteReply", term: s.currentTerm, granted });
  } else if (type === "RequestVoteReply" && granted && s.role === "candidate") {
    s.votes += 1;
    if (2 * s.votes > node.peers.length + 1) {
      s.role = "leader";
      node.cancelTimer("election");
      onTimer(node, "heartbeat");
    }
  } else if (type === "AppendEntries" && term === s.currentTerm) {
    s.role = "follower";
    node.setTimer("election", 150, 300);
  }
}

/** @type {OnRequest} */
function onRequest() {}
