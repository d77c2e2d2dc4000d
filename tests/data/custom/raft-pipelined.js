// A correct Raft that is as eager as Figure 2 allows. It appends a no-op, pipelines batches of three entries, backs off
// by a whole term, announces every commit at once, and saves after every change. It has short timeouts, restarts its
// election timer whenever it gives up a candidacy, and replies only to the clients that it heard from.

const messages = ["RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntriesReply"];
const timers = ["election", "heartbeat"];
const BATCH = 3;

class Server {
  /** @param {ClusterNode} node */
  constructor(node) {
    this.node = node;
    this.v = node.state;
  }

  store(changes) {
    Object.assign(this.v, changes);
    this.node.save({ version: 1, currentTerm: this.v.currentTerm, votedFor: this.v.votedFor, log: this.v.log });
  }

  post(to, type, fields) {
    this.node.send(to, { type, term: this.v.currentTerm, ...fields });
  }

  term(index) {
    return index === 0 ? 0 : this.v.log[index - 1].term;
  }

  isQuorum(names) {
    return names.length > (this.node.peers.length + 1) / 2;
  }

  wait() {
    this.node.setTimer("election", 100, 200);
  }

  follow(leader) {
    if (this.v.role !== "follower") this.wait();
    this.node.cancelTimer("heartbeat");
    Object.assign(this.v, { role: "follower", leader, nextIndex: {}, matchIndex: {}, pending: [] });
  }

  campaign() {
    const { id, peers } = this.node;
    this.store({ role: "candidate", currentTerm: this.v.currentTerm + 1, votedFor: id, voters: [], leader: null });
    this.wait();
    const lastLogIndex = this.v.log.length;
    const fields = { candidateId: id, lastLogIndex, lastLogTerm: this.term(lastLogIndex) };
    peers.forEach((peer) => this.post(peer, "RequestVote", fields));
    this.RequestVoteReply(id, { term: this.v.currentTerm, votedFor: id });
  }

  RequestVote(from, { term, lastLogIndex, lastLogTerm }) {
    const { currentTerm, votedFor, log } = this.v;
    const lead = lastLogTerm - this.term(log.length) || lastLogIndex - log.length;
    if (term === currentTerm && [null, from].includes(votedFor) && lead >= 0) {
      this.store({ votedFor: from });
      this.wait();
    }
    this.post(from, "RequestVoteReply", { votedFor: this.v.votedFor });
  }

  RequestVoteReply(from, { term, votedFor }) {
    const { v, node } = this;
    if (v.role !== "candidate" || term !== v.currentTerm || votedFor !== node.id) return;
    v.voters = [...new Set([...v.voters, from])];
    if (!this.isQuorum(v.voters)) return;
    Object.assign(v, { role: "leader", leader: node.id });
    for (const peer of node.peers) [v.nextIndex[peer], v.matchIndex[peer]] = [v.log.length + 1, 0];
    node.cancelTimer("election");
    this.propose(null);
  }

  propose(command) {
    this.store({ log: this.v.log.concat({ term: this.v.currentTerm, command }) });
    this.v.matchIndex[this.node.id] = this.v.log.length;
    this.broadcast();
    this.tally();
  }

  broadcast() {
    this.node.peers.forEach((peer) => this.push(peer));
    this.node.setTimer("heartbeat", 20, 30);
  }

  push(peer) {
    const { log, nextIndex, commitIndex } = this.v;
    const prevLogIndex = nextIndex[peer] - 1;
    const entries = log.slice(prevLogIndex, prevLogIndex + BATCH);
    nextIndex[peer] += entries.length;
    const previous = { prevLogIndex, prevLogTerm: this.term(prevLogIndex) };
    this.post(peer, "AppendEntries", { leaderId: this.node.id, ...previous, entries, leaderCommit: commitIndex });
  }

  AppendEntries(from, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
    const { v } = this;
    const reply = (fields) => this.post(from, "AppendEntriesReply", { requestTerm: term, ...fields });
    if (term < v.currentTerm) return reply({});
    this.follow(from);
    this.wait();
    if (prevLogIndex > v.log.length) return reply({ retryFrom: v.log.length + 1 });
    const found = this.term(prevLogIndex);
    if (found !== prevLogTerm) return reply({ retryFrom: v.log.findIndex((entry) => entry.term === found) + 1 });
    entries.forEach((entry, offset) => {
      const at = prevLogIndex + offset;
      if (at < v.log.length && v.log[at].term !== entry.term) this.store({ log: v.log.slice(0, at) });
      if (at === v.log.length) this.store({ log: v.log.concat(entry) });
    });
    const matched = prevLogIndex + entries.length;
    reply({ matched });
    this.commit(Math.min(leaderCommit, matched));
  }

  AppendEntriesReply(from, { requestTerm, matched, retryFrom }) {
    const { role, currentTerm, nextIndex, matchIndex, log } = this.v;
    if (role !== "leader" || requestTerm !== currentTerm) return;
    if (matched === undefined) {
      nextIndex[from] = Math.max(matchIndex[from] + 1, Math.min(nextIndex[from], retryFrom));
    } else if (matched > matchIndex[from]) {
      matchIndex[from] = matched;
      nextIndex[from] = Math.max(nextIndex[from], matched + 1);
      this.tally();
    }
    if (nextIndex[from] <= log.length) this.push(from);
  }

  tally() {
    const { matchIndex, currentTerm, commitIndex } = this.v;
    const holders = (index) => Object.keys(matchIndex).filter((name) => matchIndex[name] >= index);
    const ready = Object.values(matchIndex).filter((n) => this.term(n) === currentTerm && this.isQuorum(holders(n)));
    this.commit(Math.max(0, ...ready));
    if (this.v.commitIndex > commitIndex) this.broadcast();
  }

  commit(index) {
    const { v } = this;
    while (v.commitIndex < index) {
      const { command } = v.log[v.commitIndex++];
      this.node.apply(command, { answer: v.pending.includes(command) });
      v.pending = v.pending.filter((other) => other !== command);
    }
  }
}

/** @type {Start} */
function start(node, saved) {
  node.state = {
    role: "follower",
    currentTerm: saved?.currentTerm ?? 0,
    votedFor: saved?.votedFor ?? null,
    log: saved?.log ?? [],
    commitIndex: 0,
  };
  const server = new Server(node);
  server.follow(null);
  server.wait();
}

/** @type {OnTimer} */
function onTimer(node, timer) {
  new Server(node)[timer === "election" ? "campaign" : "broadcast"]();
}

/** @type {OnMessage} */
function onMessage(node, from, message) {
  const server = new Server(node);
  if (message.term > node.state.currentTerm) {
    server.store({ currentTerm: message.term, votedFor: null });
    server.follow(null);
  }
  server[message.type](from, message);
}

/** @type {OnRequest} */
function onRequest(node, command) {
  if (node.state.role !== "leader") return node.redirect(command, node.state.leader);
  node.state.pending.push(command);
  new Server(node).propose(command);
}
