// quorarium solution 1: exercises-format5/1
const messages = ["Copy"];
const timers = [];
function start(node) { node.state = {}; }
function onTimer() {}
function onMessage(node, from, message) { node.apply(message.command); }
function onRequest(node, command) {
  if (node.id !== "A") return;
  for (const peer of node.peers) node.send(peer, { type: "Copy", command });
  node.apply(command, { answer: true });
}
