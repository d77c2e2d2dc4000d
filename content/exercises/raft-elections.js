// Raft, with the names from Figure 2 of the paper.

const messages = ["RequestVote", "RequestVoteReply",
                  "AppendEntries", "AppendEntriesReply"];
const timers = ["election", "heartbeat"];

/** @type {Start} */
function start(node) {
  node.state = { role: "follower", currentTerm: 0, votedFor: null,
                 log: [], commitIndex: 0, leaderId: null };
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
}

/** @type {OnRequest} */
function onRequest(node, command) {
  node.redirect(command, null);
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

// Heartbeats

function sendHeartbeats(node) {
  for (const peer of node.peers) {
    node.send(peer, { type: "AppendEntries", leaderId: node.id,
                      term: node.state.currentTerm });
  }
  node.setTimer("heartbeat", 50);
}

function onAppendEntries(node, from, request) {
  const s = node.state;
  const reply = { type: "AppendEntriesReply", term: s.currentTerm,
                  success: false };
  if (request.term < s.currentTerm) return node.send(from, reply);
  s.role = "follower";
  s.leaderId = from;
  resetElectionTimer(node);
  node.send(from, { ...reply, success: true });
}

// Helpers

function resetElectionTimer(node) {
  node.setTimer("election", 150, 300);
}

function isMajority(node, count) {
  return 2 * count > node.peers.length + 1;
}
