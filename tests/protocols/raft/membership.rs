//! Members that change (Ongaro's dissertation, §4), by the tables of etcd's quorum/testdata and confchange/testdata.
//!
//! The commit index of a configuration is what a leader says that a majority has: all entries but its own are of an earlier
//! term, so it names the index and commits nothing. It is no member itself, and so does not count.

use super::harness::*;
use quorarium::protocol::cluster::{Cluster, NodeId, NodeSet};
use quorarium::protocol::membership::{AdminRequest, JoinAs};
use quorarium::protocol::{Given, Protocol, Stable};
use quorarium::protocols::raft::Raft;
use quorarium::protocols::raft::node::{Persistent, RaftTimer};
use quorarium::protocols::raft::rules::*;

const F: NodeId = NodeId(5);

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

/// RF23, what two majorities have: the members, what each of B, C, … has, and the commit index.
#[test]
fn rf23_commit_index_of_joint_members() {
    let rows: [(&str, &[u64], u64); 12] = [
        ("B,C,D", &[12, 5, 0], 5),
        ("B&C", &[13, 100], 13),
        ("B&C", &[100, 0], 0),
        ("B,D&C", &[100, 0, 50], 0),
        ("B,D&C", &[100, 45, 50], 45),
        ("B,C&D,E", &[50, 48, 49, 0], 0),
        ("B,C&D,E", &[50, 48, 49, 47], 47),
        ("B,C&C,D", &[101, 100, 99], 99),
        ("B,C,D&E,F,G", &[0, 99, 90, 97, 95, 0], 90),
        ("B,C,D&B,E,F", &[1, 100, 99, 99, 98], 98),
        ("B,C,D&C,D,E", &[100, 0, 0, 101], 0),
        ("B,C,D&C,D,E", &[100, 99, 0, 101], 99),
    ];
    for (members, indexes, commit) in rows {
        assert_eq!(held(members, indexes), commit, "{members} with {indexes:?}");
    }
}

/// RF24, which changes are one step and which need two majorities: the members, the voters to be, and what is appended.
#[test]
fn rf24_one_step_or_two() {
    let rows: [(&str, &[NodeId], &str); 7] = [
        ("A,B;C", &[A, B, C], "A,B,C"),
        ("A,B,C;D", &[A, B], "A,B;D"),
        // r1 v5 and v3 v4, which etcd refuses as simple changes.
        ("A,B;C", &[B, E], "A,B&B,E;C"),
        ("A,B;C", &[A, B, C, D], "A,B&A,B,C,D"),
        // r1 v2 v3, with 4 as a learner.
        ("A;D", &[B, C], "A&B,C;D"),
        ("A,B,C", &[A, D, E], "A,B,C&A,D,E"),
        ("A,B,C", &[D, E, F], "A,B,C&D,E,F"),
    ];
    for (before, voters, after) in rows {
        let mut server = leader(before, 1, 6);
        everybody_answers(&mut server, 6);
        let voters: NodeSet = voters.iter().copied().collect();
        let step = asks(&mut server, AdminRequest::Reconfigure(voters));
        assert_eq!(members(&server), after, "from {before}");
        assert_eq!(step.cites(&JOINT_FOR_SEVERAL), after.contains('&'), "from {before}");
        // Until that is committed there is no second change.
        let again = asks(&mut server, AdminRequest::Add(F, JoinAs::Learner));
        let rule = if voters.contains(F) { &VALID_CHANGE } else { &ONE_CHANGE_AT_A_TIME };
        assert!(again.cites(rule), "from {before}");
        assert_eq!(members(&server), after);
    }
}

/// What a leader refuses whatever else goes on, and that nothing changes.
#[test]
fn rf24_changes_that_make_no_sense() {
    let none = NodeSet::EMPTY;
    let rows = [
        ("A", AdminRequest::Remove(A), "no voters would remain"),
        ("A,B", AdminRequest::Reconfigure(none), "no voters would remain"),
        (
            "A,B",
            AdminRequest::Reconfigure([B, A].into_iter().collect()),
            "these servers are already the voters",
        ),
        ("A,B", AdminRequest::Remove(C), "the server is not a member"),
        ("A,B", AdminRequest::Promote(B), "only a learner can be promoted"),
        ("A,B", AdminRequest::Promote(C), "only a learner can be promoted"),
        ("A,B;C", AdminRequest::Add(C, JoinAs::Voter), "the server is already a member"),
    ];
    for (before, request, why) in rows {
        let mut server = leader(before, 1, 3);
        everybody_answers(&mut server, 3);
        let step = asks(&mut server, request);
        let said =
            format!("A rejects the membership change. The request cannot proceed because {why}.");
        assert_eq!(step.because(&VALID_CHANGE), said, "{request:?}");
        assert!(step.sends_nothing() && step.writes().is_none(), "{request:?}");
        assert_eq!(members(&server), before);
    }
}

/// The condition of 2015: an entry of the leader's own term first.
#[test]
fn members_change_after_an_entry_of_the_own_term() {
    for (off, is_taken) in [(None, false), (Some(&CONFIG_NEEDS_TERM_COMMIT), true)] {
        let off: Vec<_> = off.into_iter().collect();
        let (mut server, _) = start().of(4).without(&off).leader();
        let step = asks(&mut server, AdminRequest::Remove(D));
        assert_eq!(step.cites(&APPEND_CONFIG), is_taken);
        assert_eq!(step.cites(&CONFIG_NEEDS_TERM_COMMIT), !is_taken);
    }
}
