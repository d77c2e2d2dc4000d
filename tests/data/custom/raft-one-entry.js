// A correct Raft that is as slow and as quiet as Figure 2 allows. It appends a no-op, sends one entry per message and
// only on the heartbeat, ignores stale requests, never cancels a timer, and saves at the end of a step. It has long
// timeouts, and no variable named matchIndex or lastApplied.

const messages = ["AppendEntries", "AppendEntriesReply", "RequestVote", "RequestVoteReply"];
const timers = ["heartbeat", "election"];

/** @type {Start} */
function start(node, saved) {
  const { currentTerm, votedFor, log } = saved ?? { currentTerm: 0, votedFor: null, log: [] };
  node.state = { role: "follower", currentTerm, votedFor, log, commitIndex: 0, ballots: {}, progress: {} };
  node.setTimer("election", 500, 1000);
  node.setTimer("heartbeat", 100);
}

/** @type {OnTimer} */
function onTimer(node, timer) {
  step(node, (me, outbox) => {
    if (timer === "heartbeat") {
      node.setTimer("heartbeat", 100);
      if (me.role === "leader") outbox.push(...node.peers.map((peer) => [peer, nextAppend(node, peer)]));
      return;
    }
    node.setTimer("election", 500, 1000);
    if (me.role === "leader") return;
    Object.assign(me, { role: "candidate", currentTerm: me.currentTerm + 1, votedFor: node.id, ballots: {} });
    const [lastLogTerm, lastLogIndex] = lastOf(me.log);
    for (const peer of node.peers) {
      outbox.push([peer, { type: "RequestVote", candidateId: node.id, lastLogIndex, lastLogTerm }]);
    }
  });
}

/** @type {OnMessage} */
function onMessage(node, from, message) {
  if (message.term < node.state.currentTerm) return;
  step(node, (me, outbox) => {
    if (message.term > me.currentTerm) {
      Object.assign(me, { role: "follower", currentTerm: message.term, votedFor: null });
    }
    switch (message.type) {
      case "RequestVote":
        outbox.push([message.candidateId, { type: "RequestVoteReply", yes: vote(node, message) }]);
        break;
      case "RequestVoteReply":
        if (me.role === "candidate" && message.yes) me.ballots[from] = true;
        break;
      case "AppendEntries":
        outbox.push([message.leaderId, { type: "AppendEntriesReply", ...append(node, message) }]);
        break;
      default:
        if (me.role === "leader") track(me.progress[from], message);
    }
  });
}

/** @type {OnRequest} */
function onRequest(node, command) {
  step(node, (me) => {
    if (me.role === "leader") me.log.push({ term: me.currentTerm, command });
    else node.redirect(command, null);
  });
}

// Runs a handler, then saves, applies and sends, in that order.
function step(node, handler) {
  const me = node.state;
  const durable = () => ({ log: me.log, votedFor: me.votedFor, currentTerm: me.currentTerm });
  const [before, applied] = [JSON.stringify(durable()), me.commitIndex];
  /** @type {[string, Message][]} */
  const outbox = [];
  handler(me, outbox);
  const quorum = Math.floor((node.peers.length + 1) / 2) + 1;
  if (me.role === "candidate" && Object.keys(me.ballots).length + 1 >= quorum) {
    me.role = "leader";
    me.progress = Object.fromEntries(node.peers.map((peer) => [peer, { next: me.log.length + 1, has: 0 }]));
    me.log.push({ term: me.currentTerm, command: null });
  }
  if (me.role === "leader") {
    const lengths = [me.log.length, ...node.peers.map((peer) => me.progress[peer].has)];
    const index = lengths.sort((a, b) => b - a)[quorum - 1];
    if (index > me.commitIndex && me.log[index - 1].term === me.currentTerm) me.commitIndex = index;
  }
  if (JSON.stringify(durable()) !== before) node.save(durable());
  for (const { command } of me.log.slice(applied, me.commitIndex)) {
    if (command !== null) node.apply(command, { answer: me.role === "leader" });
  }
  for (const [to, message] of outbox) node.send(to, { ...message, term: me.currentTerm });
}

function lastOf(log) {
  return [log.length === 0 ? 0 : log[log.length - 1].term, log.length];
}

function vote(node, { candidateId, lastLogTerm, lastLogIndex }) {
  const me = node.state;
  const [term, index] = lastOf(me.log);
  if ((me.votedFor ?? candidateId) !== candidateId) return false;
  if (lastLogTerm < term || (lastLogTerm === term && lastLogIndex < index)) return false;
  me.votedFor = candidateId;
  node.setTimer("election", 500, 1000);
  return true;
}

function nextAppend(node, peer) {
  const { log, progress, commitIndex } = node.state;
  const [prevLogTerm, prevLogIndex] = lastOf(log.slice(0, progress[peer].next - 1));
  const entries = log.slice(prevLogIndex, prevLogIndex + 1);
  return { type: "AppendEntries", leaderId: node.id, prevLogIndex, prevLogTerm, entries, leaderCommit: commitIndex };
}

function append(node, { prevLogIndex, prevLogTerm, entries, leaderCommit }) {
  const me = node.state;
  me.role = "follower";
  node.setTimer("election", 500, 1000);
  if (prevLogIndex > me.log.length || (prevLogIndex > 0 && me.log[prevLogIndex - 1].term !== prevLogTerm)) {
    return { after: prevLogIndex, stored: null };
  }
  const fresh = entries.findIndex((entry, i) => me.log[prevLogIndex + i]?.term !== entry.term);
  if (fresh >= 0) me.log.splice(prevLogIndex + fresh, me.log.length, ...entries.slice(fresh));
  me.commitIndex = Math.max(me.commitIndex, Math.min(leaderCommit, prevLogIndex + entries.length));
  return { after: prevLogIndex, stored: entries.length };
}

function track(progress, { after, stored }) {
  if (after !== progress.next - 1) return;
  if (stored === null) {
    progress.next = after;
  } else {
    progress.has = Math.max(progress.has, after + stored);
    progress.next = after + stored + 1;
  }
}
