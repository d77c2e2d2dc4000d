const messages = ["RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntriesReply"];
const timers = ["election", "heartbeat"];

// This also runs after a crash. `saved` is null the first time.
function start(node, saved) {
  node.state = { role: "follower", currentTerm: 0, votedFor: null, log: [], commitIndex: 0, ...saved };
  node.setTimer("election", 150, 300);
}

function onTimer(node, timer) {}

function onMessage(node, from, message) {}

function onRequest(node, command) {}
