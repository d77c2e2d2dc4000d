// A plain solution of the parts up to replication. It has no consistency check and no election restriction, never saves,
// and trusts that no message is late or duplicated.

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
    for (const peer of node.peers) replicate(node, peer);
    return node.setTimer("heartbeat", 50);
  }
  Object.assign(s, { role: "candidate", currentTerm: s.currentTerm + 1, votedFor: node.id, votes: 1 });
  for (const peer of node.peers) node.send(peer, { type: "RequestVote", term: s.currentTerm });
  node.setTimer("election", 150, 300);
}

/** @type {OnMessage} */
function onMessage(node, from, message) {
  const s = node.state;
  const { type, term, granted } = message;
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
      s.nextIndex = Object.fromEntries(node.peers.map((peer) => [peer, s.log.length + 1]));
      s.matchIndex = Object.fromEntries(node.peers.map((peer) => [peer, 0]));
      node.cancelTimer("election");
      onTimer(node, "heartbeat");
    }
  } else if (type === "AppendEntries" && term === s.currentTerm) {
    s.role = "follower";
    node.setTimer("election", 150, 300);
    s.log = s.log.slice(0, message.prevLogIndex).concat(message.entries);
    commit(node, Math.min(message.leaderCommit, s.log.length));
    node.send(from, { type: "AppendEntriesReply", term, length: s.log.length });
  } else if (type === "AppendEntriesReply" && s.role === "leader") {
    s.matchIndex[from] = message.length;
    s.nextIndex[from] = message.length + 1;
    const holders = node.peers.filter((peer) => s.matchIndex[peer] >= message.length);
    if (2 * (holders.length + 1) > node.peers.length + 1) commit(node, message.length);
  }
}

/** @type {OnRequest} */
function onRequest(node, command) {
  const s = node.state;
  if (s.role !== "leader") return node.redirect(command, null);
  s.log.push({ term: s.currentTerm, command });
  for (const peer of node.peers) replicate(node, peer);
}

function replicate(node, peer) {
  const { currentTerm: term, log, nextIndex, commitIndex: leaderCommit } = node.state;
  const prevLogIndex = nextIndex[peer] - 1;
  node.send(peer, { type: "AppendEntries", term, prevLogIndex, entries: log.slice(prevLogIndex), leaderCommit });
}

function commit(node, index) {
  const s = node.state;
  while (s.commitIndex < index) node.apply(s.log[s.commitIndex++].command, { answer: s.role === "leader" });
}
