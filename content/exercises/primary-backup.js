// A primary and a backup. The primary serves the clients, and the
// backup takes over if it stops hearing from the primary.

const messages = ["Replicate", "Heartbeat"];
const timers = ["heartbeat", "failover"];

/** @type {Start} */
function start(node) {
  node.state = { role: node.id === "A" ? "primary" : "backup" };
  if (node.state.role === "primary") node.setTimer("heartbeat", 100);
  else node.setTimer("failover", 300);
}

/** @type {OnRequest} */
function onRequest(node, command) {
  const [other] = node.peers;
  const { role } = node.state;
  if (role !== "primary") return node.redirect(command, other);
  node.apply(command, { answer: true });
  node.send(other, { type: "Replicate", command });
}

/** @type {OnMessage} */
function onMessage(node, from, message) {
  if (node.state.role !== "backup") return;
  if (message.type === "Replicate") node.apply(message.command);
  node.setTimer("failover", 300);
}

/** @type {OnTimer} */
function onTimer(node, timer) {
  if (timer === "heartbeat") {
    node.send(node.peers[0], { type: "Heartbeat" });
    node.setTimer("heartbeat", 100);
  }
  if (timer === "failover") node.state.role = "primary";
}
