//! Members that change (Ongaro's dissertation, §4), by the tables of etcd's quorum/testdata and confchange/testdata.

use super::configurations::{asks, everybody_answers, held, leader, members};
use super::harness::*;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::membership::{AdminRequest, JoinAs};
use quorarium_engine::protocols::raft::rules::*;

const F: NodeId = NodeId(5);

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
