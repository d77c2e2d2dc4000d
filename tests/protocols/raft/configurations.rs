//! Starts a server with any configuration in its log. The comparison with TiKV uses this file too.
//!
//! The commit index of a configuration is what a leader says that a majority has: all entries but its own are of an earlier
//! term, so it names the index and commits nothing. It is no member itself, and so does not count.

use super::harness::*;
use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::membership::AdminRequest;
use quorarium_engine::protocol::{Given, Protocol, Stable};
use quorarium_engine::protocols::raft::Raft;
use quorarium_engine::protocols::raft::node::{Persistent, RaftTimer};
use quorarium_engine::protocols::raft::rules::*;

/// A disk whose log begins with these members, and has so many entries, all of term 1.
fn disk_of(members: &str, length: u64, cluster: &Cluster) -> Persistent {
    let first = format!("1:config({members})");
    let entries: Vec<String> =
        [first].into_iter().chain((2..=length).map(|index| format!("1:x={index}"))).collect();
    let entries: Vec<&str> = entries.iter().map(String::as_str).collect();
    let mut disk = Persistent::default();
    disk.set_variable(cluster, "currentTerm", Given::Word("1")).unwrap();
    disk.set_variable(cluster, "log", Given::List(&entries)).unwrap();
    disk
}

/// A stands for election in term 2, with these members in its log.
pub fn candidate(members: &str, length: u64, size: u8) -> Server {
    let cluster = Cluster::of_size(size);
    let disk = disk_of(members, length, &cluster);
    let mut server = start().of(size).from(disk).without(&[&CATCH_UP_FIRST]).go();
    server.fires(RaftTimer::Election);
    server
}

/// A leads term 2.
pub fn leader(members: &str, length: u64, size: u8) -> Server {
    let mut server = candidate(members, length, size);
    for voter in 1..size {
        server.hears(NodeId(voter), vote(2, true));
    }
    assert_eq!(server.role(), "leader");
    server
}

/// The index that a majority has, or both, as a leader finds it that is no member. B has the first of these indexes.
pub fn held(members: &str, indexes: &[u64]) -> u64 {
    let size = indexes.len() as u8 + 1;
    let mut server = leader(members, 1 + indexes.iter().max().unwrap(), size);
    let hears =
        (1..).zip(indexes).map(|(node, index)| server.hears(NodeId(node), matches(2, *index)));
    let step = hears.last().unwrap();
    assert_eq!(server.see("commitIndex"), "0");
    if !step.cites(&COMMIT_CURRENT_TERM) {
        return 0;
    }
    let said = step.because(&COMMIT_CURRENT_TERM);
    let index = said.strip_prefix("A does not commit index ").unwrap().split('.').next().unwrap();
    index.parse().unwrap()
}

/// All members have the whole log.
pub fn everybody_answers(server: &mut Server, size: u8) {
    let last = server.disk().log.last_index();
    for node in 1..size {
        server.hears(NodeId(node), matches(2, last));
    }
}

pub fn asks(server: &mut Server, request: AdminRequest) -> Step<Raft> {
    server.step(|node, out| node.on_admin_request(&request, out))
}

/// The last entry that says who the members are, as the log has it.
pub fn members(server: &Server) -> String {
    server.disk().config.unwrap().to_string()
}
