//! One election and one write on three Raft servers, written down without any of the engine. It must count the same
//! states as the search.

use std::collections::BTreeSet;

/// The messages between the one candidate and another server; all are of term 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Message {
    RequestVote,
    Vote { granted: bool },
    AppendEntries { prev: u8, last: u8, commit: u8 },
    Matches(u8),
}

/// Another server, what the leader knows of it, and what is under way between them.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Peer {
    has_voted: bool,
    last: u8,
    commit: u8,
    matches: u8,
    in_flight: Option<u8>,
    is_active: bool,
    under_way: Vec<Message>,
}

/// The server that timed out. It leads as soon as its log is not empty.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct State {
    last: u8,
    commit: u8,
    heartbeats: u8,
    peers: [Peer; 2],
}

/// A simpler Raft has fewer states, because it keeps no list of who has replied and does not remember where an unacknowledged
/// message ends.
#[derive(Clone, Copy, PartialEq)]
enum Raft {
    Ours,
    Simpler,
}

impl State {
    fn send(&mut self, to: usize, raft: Raft) {
        let peer = &mut self.peers[to];
        let last = peer.in_flight.filter(|end| *end > peer.matches).unwrap_or(self.last);
        peer.in_flight = Some(if raft == Raft::Ours { last } else { 0 });
        peer.under_way.push(Message::AppendEntries {
            prev: peer.matches,
            last,
            commit: self.commit,
        });
    }

    fn send_missing(&mut self, to: usize, raft: Raft) {
        if self.peers[to].matches < self.last && self.peers[to].in_flight.is_none() {
            self.send(to, raft);
        }
    }

    fn append(&mut self, raft: Raft) {
        self.last += 1;
        (0..2).for_each(|to| self.send_missing(to, raft));
    }

    fn receive(&mut self, with: usize, message: Message, raft: Raft) {
        let peer = &mut self.peers[with];
        match message {
            Message::RequestVote => {
                peer.has_voted = peer.last == 0;
                peer.under_way.push(Message::Vote { granted: peer.has_voted });
            }
            Message::Vote { .. } if self.last == 0 => self.append(raft),
            Message::Vote { .. } => peer.is_active = raft == Raft::Ours,
            Message::AppendEntries { last, commit, .. } => {
                (peer.last, peer.commit) = (peer.last.max(last), peer.commit.max(commit.min(last)));
                peer.under_way.push(Message::Matches(last));
            }
            Message::Matches(index) => {
                peer.is_active = raft == Raft::Ours;
                peer.matches = peer.matches.max(index);
                peer.in_flight = peer.in_flight.filter(|end| *end > index);
                self.commit = self.commit.max(peer.matches);
                self.send_missing(with, raft);
            }
        }
    }

    fn successors(&self, heartbeats: u8, raft: Raft) -> Vec<State> {
        let mut all = Vec::new();
        for with in 0..2 {
            for at in 0..self.peers[with].under_way.len() {
                let mut without = self.clone();
                let message = without.peers[with].under_way.remove(at);
                let mut next = without.clone();
                next.receive(with, message, raft);
                // A message that changes nothing and brings nothing is no step.
                all.extend((next != without).then_some(next));
            }
        }
        if self.last == 1 {
            let mut next = self.clone();
            next.append(raft);
            all.push(next);
        }
        if self.last > 0 && self.heartbeats < heartbeats {
            let mut next = State { heartbeats: self.heartbeats + 1, ..self.clone() };
            (0..2).for_each(|to| next.send(to, raft));
            all.push(next);
        }
        all.iter_mut().flat_map(|it| &mut it.peers).for_each(|peer| peer.under_way.sort());
        all
    }
}

/// The state before the timeout, and all that follow it on each of the three servers.
fn count(heartbeats: u8, raft: Raft) -> usize {
    let asked = Peer { under_way: vec![Message::RequestVote], ..Peer::default() };
    let mut open = vec![State { peers: [asked.clone(), asked], ..State::default() }];
    let mut seen = BTreeSet::new();
    while let Some(now) = open.pop() {
        if seen.insert(now.clone()) {
            open.extend(now.successors(heartbeats, raft));
        }
    }
    1 + 3 * seen.len()
}

#[test]
fn it_counts_as_the_search_does() {
    for (most, [_, one_by_one]) in &super::counts::RAFT[..2] {
        assert_eq!(count(most[2], Raft::Ours), *one_by_one);
    }
}

#[test]
fn a_simpler_raft_has_fewer_states() {
    assert_eq!([0, 1].map(|heartbeats| count(heartbeats, Raft::Simpler)), [685, 20_575]);
}
