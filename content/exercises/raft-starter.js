// Raft, with the names from Figure 2 of the paper.

const messages = ["RequestVote", "RequestVoteReply",
                  "AppendEntries", "AppendEntriesReply"];
const timers = ["election", "heartbeat"];

/** @type {Start} */
function start(node) {
  // The tests read all these variables except leaderId.
  // The role is "follower", "candidate" or "leader".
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
  // Become a candidate in the next term, and vote for yourself.
  // Start an array of the voters in node.state, with yourself in it.
  // Reset the election timer.
  // Send { type: "RequestVote", term, candidateId } to every peer.
}

function onRequestVote(node, from, request) {
  // Grant the vote if the request is from the current term, and you
  // have not voted for another node in this term. Only then, set
  // votedFor and reset the election timer.
  // Reply with { type: "RequestVoteReply", term, voteGranted }.
}

function onVoteReply(node, from, reply) {
  // If you are still a candidate, count the vote if it was granted.
  // With a majority, including your own vote, become the leader:
  // cancel the election timer, and send heartbeats.
}

function stepDown(node, term) {
  // Adopt the higher term, clear votedFor, and become a follower.
  // A leader also cancels its heartbeat timer, and starts its
  // election timer again.
}

// Heartbeats

function sendHeartbeats(node) {
  // Send { type: "AppendEntries", term, leaderId } to every peer.
  // Set the heartbeat timer to 50 ms.
}

function onAppendEntries(node, from, request) {
  // Reject a request from an earlier term. Otherwise, become a
  // follower, remember the leader, and reset the election timer.
  // Reply with { type: "AppendEntriesReply", term, success }.
}

// Helpers

function resetElectionTimer(node) {
  node.setTimer("election", 150, 300);
}
