// Viewstamped Replication, with the names from Liskov and Cowling,
// "Viewstamped Replication Revisited" (2012). It has no recovery
// protocol, so a replica must not restart.
//
// Operation n is log[n - 1], so the op-number is log.length. There is
// no client table, because node.apply recognizes a retried command.

const messages = ["Prepare", "PrepareOK", "Commit",
                  "StartViewChange", "DoViewChange", "StartView",
                  "GetState", "NewState"];
const timers = ["timeout", "heartbeat"];

/** @type {Start} */
function start(node) {
  node.state = { role: "backup", status: "normal", viewNumber: 0,
                 lastNormalView: 0, log: [], commitNumber: 0 };
  enterView(node, 0, []);
}

/** @type {OnTimer} */
function onTimer(node, timer) {
  const s = node.state;
  if (timer === "timeout") startViewChange(node, s.viewNumber + 1);
  if (timer === "heartbeat") sendHeartbeat(node);
}

/** @type {OnMessage} */
function onMessage(node, from, message) {
  const { type, viewNumber } = message;
  if (viewNumber < node.state.viewNumber) return;
  if (type === "Prepare") onPrepare(node, from, message);
  if (type === "PrepareOK") onPrepareOK(node, from, message);
  if (type === "Commit") onCommit(node, from, message);
  if (type === "StartViewChange") {
    onStartViewChange(node, from, message);
  }
  if (type === "DoViewChange") onDoViewChange(node, from, message);
  if (type === "StartView") onStartView(node, from, message);
  if (type === "GetState") onGetState(node, from, message);
  if (type === "NewState") onNewState(node, from, message);
}

// Normal operation (section 4.1)

/** @type {OnRequest} */
function onRequest(node, command) {
  const s = node.state;
  if (s.role !== "primary") {
    const primary = s.status === "normal" ? primaryOf(node) : null;
    return node.redirect(command, primary);
  }
  s.log.push(command);
  sendPrepare(node);
  advanceCommitNumber(node);
}

function sendPrepare(node) {
  const { log, commitNumber } = node.state;
  broadcast(node, { type: "Prepare", command: log[log.length - 1],
                    opNumber: log.length, commitNumber });
}

// Repeating the last Prepare makes up for lost messages.
function sendHeartbeat(node) {
  const { log, commitNumber } = node.state;
  if (commitNumber < log.length) sendPrepare(node);
  else broadcast(node, { type: "Commit", commitNumber });
  node.setTimer("heartbeat", 50);
}

function onPrepare(node, from, message) {
  const s = node.state;
  const { viewNumber, command, opNumber, commitNumber } = message;
  if (!isNormalIn(s, viewNumber) || opNumber > s.log.length + 1) {
    return getState(node, from, viewNumber);
  }
  if (opNumber === s.log.length + 1) s.log.push(command);
  acknowledge(node, commitNumber);
}

// A PrepareOK covers the backup's whole log, which has no gaps.
function acknowledge(node, commitNumber) {
  const s = node.state;
  resetTimeout(node);
  commit(node, commitNumber);
  send(node, primaryOf(node), { type: "PrepareOK",
                                opNumber: s.log.length });
}

function onPrepareOK(node, from, { opNumber }) {
  const s = node.state;
  s.prepared[from] = Math.max(s.prepared[from] ?? 0, opNumber);
  advanceCommitNumber(node);
}

function advanceCommitNumber(node) {
  const s = node.state;
  for (let n = s.log.length; n > s.commitNumber; n--) {
    const backups = node.peers.filter((peer) => s.prepared[peer] >= n);
    if (isQuorumWith(node, backups)) return commit(node, n);
  }
}

function onCommit(node, from, { viewNumber, commitNumber }) {
  const s = node.state;
  if (!isNormalIn(s, viewNumber) || commitNumber > s.log.length) {
    return getState(node, from, viewNumber);
  }
  resetTimeout(node);
  commit(node, commitNumber);
}

// View changes (section 4.2)

function startViewChange(node, viewNumber) {
  const s = node.state;
  s.role = "backup";
  s.status = "view-change";
  s.viewNumber = viewNumber;
  s.startViewChanges = [];
  s.doViewChanges = {};
  node.cancelTimer("heartbeat");
  resetTimeout(node);
  broadcast(node, { type: "StartViewChange" });
}

function onStartViewChange(node, from, { viewNumber }) {
  const s = node.state;
  if (viewNumber > s.viewNumber) startViewChange(node, viewNumber);
  if (s.status === "normal") return;
  if (!s.startViewChanges.includes(from)) s.startViewChanges.push(from);
  const primary = primaryOf(node);
  if (primary !== node.id && isQuorumWith(node, s.startViewChanges)) {
    const { log, lastNormalView, commitNumber } = s;
    send(node, primary, { type: "DoViewChange", log, lastNormalView,
                          commitNumber });
  }
}

function onDoViewChange(node, from, message) {
  const s = node.state;
  const { viewNumber } = message;
  if (viewNumber > s.viewNumber) startViewChange(node, viewNumber);
  if (s.status === "normal") return;
  s.doViewChanges[from] = message;
  if (!isQuorumWith(node, Object.keys(s.doViewChanges))) return;
  // The new primary's own state counts as its DoViewChange.
  const all = [s, ...Object.values(s.doViewChanges)];
  const { log } = all.reduce((a, b) => (isMoreRecent(b, a) ? b : a));
  const commitNumber = Math.max(...all.map((it) => it.commitNumber));
  enterView(node, viewNumber, log);
  commit(node, commitNumber);
  broadcast(node, { type: "StartView", log, commitNumber });
}

// The most recent log in a quorum has every committed operation.
function isMoreRecent(a, b) {
  if (a.lastNormalView === b.lastNormalView) {
    return a.log.length > b.log.length;
  }
  return a.lastNormalView > b.lastNormalView;
}

function onStartView(node, from, { viewNumber, log, commitNumber }) {
  // A late StartView would erase the operations prepared since then.
  if (isNormalIn(node.state, viewNumber)) return;
  enterView(node, viewNumber, log);
  acknowledge(node, commitNumber);
}

function enterView(node, viewNumber, log) {
  const s = node.state;
  s.status = "normal";
  s.viewNumber = viewNumber;
  s.lastNormalView = viewNumber;
  s.log = log;
  delete s.startViewChanges;
  delete s.doViewChanges;
  if (primaryOf(node) === node.id) {
    s.role = "primary";
    s.prepared = {};
    node.cancelTimer("timeout");
    node.setTimer("heartbeat", 50);
  } else {
    s.role = "backup";
    node.cancelTimer("heartbeat");
    resetTimeout(node);
  }
}

// State transfer (section 5.2)

// A view change may have replaced the operations after commitNumber,
// so the replica asks for all of them. The paper also truncates the
// log here, but a view change before NewState arrives could then lose
// committed operations. This replica changes nothing until it arrives.
function getState(node, primary, viewNumber) {
  const after = node.state.commitNumber;
  node.send(primary, { type: "GetState", viewNumber, after });
}

function onGetState(node, from, { viewNumber, after }) {
  const s = node.state;
  if (!isNormalIn(s, viewNumber)) return;
  send(node, from, { type: "NewState", after, log: s.log.slice(after),
                     commitNumber: s.commitNumber });
}

function onNewState(node, from, message) {
  const s = node.state;
  const { viewNumber, after, commitNumber } = message;
  const log = [...s.log.slice(0, after), ...message.log];
  if (!isNormalIn(s, viewNumber)) enterView(node, viewNumber, log);
  else if (log.length > s.log.length) s.log = log;
  acknowledge(node, commitNumber);
}

// Helpers

function commit(node, commitNumber) {
  const s = node.state;
  while (s.commitNumber < commitNumber) {
    node.apply(s.log[s.commitNumber], { answer: s.role === "primary" });
    s.commitNumber += 1;
  }
}

// The replicas take turns as the primary, in the order of their names.
function primaryOf(node) {
  const replicas = [node.id, ...node.peers].sort();
  return replicas[node.state.viewNumber % replicas.length];
}

function isNormalIn(state, viewNumber) {
  return state.status === "normal" && state.viewNumber === viewNumber;
}

// Returns true if this replica and the others are f + 1 of 2f + 1.
function isQuorumWith(node, others) {
  return 2 * (others.length + 1) > node.peers.length + 1;
}

function resetTimeout(node) {
  node.setTimer("timeout", 150, 300);
}

function send(node, to, message) {
  node.send(to, { ...message, viewNumber: node.state.viewNumber });
}

function broadcast(node, message) {
  for (const peer of node.peers) send(node, peer, message);
}
