// Raft, with the names from Figure 2 of the paper.
// Log indexes start at 1, so entry i is log[i - 1].

const messages = ["RequestVote", "RequestVoteReply",
                  "AppendEntries", "AppendEntriesReply"];
const timers = ["election", "heartbeat"];

/** @type {Start} */
function start(node) {
  node.state = { role: "follower", currentTerm: 0, votedFor: null,
                 log: [], commitIndex: 0, lastApplied: 0,
                 leaderId: null };
  resetElectionTimer(node);
}

/** @type {OnTimer} */
function onTimer(node, timer) {
  if (timer === "election") startElection(node);
  if (timer === "heartbeat") sendHeartbeats(node);
}

/** @type {OnMessage} */
function onMessage(node, from, message) {
  const { type, term } = message;
  if (term > node.state.currentTerm) stepDown(node, term);
  if (type === "RequestVote") onRequestVote(node, from, message);
  if (type === "RequestVoteReply") onVoteReply(node, from, message);
  if (type === "AppendEntries") onAppendEntries(node, from, message);
  if (type === "AppendEntriesReply") onAppendReply(node, from, message);
}

/** @type {OnRequest} */
function onRequest(node, command) {
  const s = node.state;
  if (s.role !== "leader") return node.redirect(command, s.leaderId);
  s.log.push({ term: s.currentTerm, command });
  for (const peer of node.peers) replicate(node, peer);
  advanceCommitIndex(node);
}

// Leader election

function startElection(node) {
  const s = node.state;
  s.role = "candidate";
  s.currentTerm += 1;
  s.votedFor = node.id;
  s.votes = [node.id];
  s.leaderId = null;
  resetElectionTimer(node);
  for (const peer of node.peers) {
    node.send(peer, { type: "RequestVote", term: s.currentTerm,
                      candidateId: node.id });
  }
  if (isMajority(node, s.votes.length)) becomeLeader(node);
}

function onRequestVote(node, from, request) {
  const s = node.state;
  const voteGranted = request.term === s.currentTerm
    && (s.votedFor === null || s.votedFor === from);
  if (voteGranted) {
    s.votedFor = from;
    resetElectionTimer(node);
  }
  node.send(from, { type: "RequestVoteReply", term: s.currentTerm,
                    voteGranted });
}

function onVoteReply(node, from, reply) {
  const s = node.state;
  if (s.role !== "candidate") return;
  if (reply.voteGranted) s.votes.push(from);
  if (isMajority(node, s.votes.length)) becomeLeader(node);
}

function becomeLeader(node) {
  const s = node.state;
  node.note(`${node.id} has the votes of ${s.votes.join(", ")}.`);
  s.role = "leader";
  s.leaderId = node.id;
  s.nextIndex = {};
  s.matchIndex = {};
  for (const peer of node.peers) {
    s.nextIndex[peer] = s.log.length + 1;
    s.matchIndex[peer] = 0;
  }
  node.cancelTimer("election");
  sendHeartbeats(node);
}

function stepDown(node, term) {
  const s = node.state;
  if (s.role === "leader") {
    node.cancelTimer("heartbeat");
    resetElectionTimer(node);
  }
  s.role = "follower";
  s.currentTerm = term;
  s.votedFor = null;
  s.leaderId = null;
}

// Log replication: the leader

function sendHeartbeats(node) {
  for (const peer of node.peers) sendAppendEntries(node, peer, []);
  node.setTimer("heartbeat", 50);
}

function replicate(node, peer) {
  const s = node.state;
  const missing = s.log.slice(s.nextIndex[peer] - 1);
  if (missing.length > 0) sendAppendEntries(node, peer, missing);
}

function sendAppendEntries(node, peer, entries) {
  const s = node.state;
  const prevLogIndex = s.nextIndex[peer] - 1;
  node.send(peer, { type: "AppendEntries", term: s.currentTerm,
                    leaderId: node.id, prevLogIndex,
                    entries, leaderCommit: s.commitIndex });
}

function onAppendReply(node, from, reply) {
  const s = node.state;
  if (s.role !== "leader") return;
  if (reply.success) {
    s.matchIndex[from] = Math.max(s.matchIndex[from], reply.lastIndex);
    s.nextIndex[from] = s.matchIndex[from] + 1;
    advanceCommitIndex(node);
  }
}

function advanceCommitIndex(node) {
  const s = node.state;
  for (let n = s.log.length; n > s.commitIndex; n--) {
    const peers = node.peers.filter((peer) => s.matchIndex[peer] >= n);
    if (isMajority(node, peers.length + 1)) return commit(node, n);
  }
}

// Log replication: the follower

function onAppendEntries(node, from, request) {
  const s = node.state;
  const { prevLogIndex, entries, leaderCommit } = request;
  const reply = { type: "AppendEntriesReply", term: s.currentTerm,
                  success: false };
  if (request.term < s.currentTerm) return node.send(from, reply);
  s.role = "follower";
  s.leaderId = from;
  resetElectionTimer(node);
  let lastIndex = prevLogIndex;
  for (const entry of entries) {
    lastIndex += 1;
    if (lastIndex > s.log.length) s.log.push(entry);
  }
  commit(node, Math.min(leaderCommit, lastIndex));
  node.send(from, { ...reply, success: true, lastIndex });
}

// Helpers

function commit(node, index) {
  const s = node.state;
  s.commitIndex = Math.max(s.commitIndex, index);
  while (s.lastApplied < s.commitIndex) {
    s.lastApplied += 1;
    const { command } = s.log[s.lastApplied - 1];
    node.apply(command, { answer: s.role === "leader" });
  }
}

function resetElectionTimer(node) {
  node.setTimer("election", 150, 300);
}

function isMajority(node, count) {
  return 2 * count > node.peers.length + 1;
}
