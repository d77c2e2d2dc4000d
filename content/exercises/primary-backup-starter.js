// A primary and a backup. Both nodes run this code. A node's name
// is node.id, and the other node's name is node.peers[0].

const messages = ["Replicate", "Heartbeat"];
const timers = ["heartbeat", "failover"];

/** @type {Start} */
function start(node) {
  // Only node.state survives from one call to the next.
  node.state = { role: node.id === "A" ? "primary" : "backup" };
  // A timer fires once, after this many milliseconds.
  if (node.state.role === "primary") node.setTimer("heartbeat", 100);
  else node.setTimer("failover", 300);
}

/** @type {OnRequest} */
function onRequest(node, command) {
  // The primary applies the command, replies, and tells the backup:
  //   node.apply(command, { answer: true });
  //   node.send(node.peers[0], { type: "Replicate", command });
  // The backup sends the client to the primary:
  //   node.redirect(command, node.peers[0]);
}

/** @type {OnMessage} */
function onMessage(node, from, message) {
  // If message.type is "Replicate", the backup applies
  // message.command without replying to the client.
  // Every message shows that the primary is alive, so the backup
  // restarts its failover timer by setting it again.
}

/** @type {OnTimer} */
function onTimer(node, timer) {
  // "heartbeat": Send a Heartbeat, and set the timer again.
  // "failover": The primary has gone silent, so become the primary.
}
