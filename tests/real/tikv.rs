//! Majorities and changes of the members, held against raft-rs, TiKV's port of etcd's program: the same members, match
//! indexes, votes and changes drawn at random, and both must come to the same.
//!
//! Its servers are numbered from 1: A is 1.

use super::configurations::{asks, candidate, everybody_answers, held, leader, members};
use super::harness::*;
use proptest::collection::vec;
use proptest::option::of;
use proptest::prelude::*;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::membership::{AdminRequest, JoinAs};
use quorarium_engine::protocols::raft::rules::*;
use raft::eraftpb::{ConfChangeSingle, ConfChangeType};
use raft::{Changer, ProgressTracker};

const SIZE: u8 = 7;

fn change(node: NodeId, kind: ConfChangeType) -> ConfChangeSingle {
    let mut change = ConfChangeSingle { node_id: u64::from(node.0) + 1, ..Default::default() };
    change.set_change_type(kind);
    change
}

/// The changes that lead from some voters to others.
fn changes(old: NodeSet, new: NodeSet) -> Vec<ConfChangeSingle> {
    let joins = (new - old).iter().map(|node| change(node, ConfChangeType::AddNode));
    let leaves = (old - new).iter().map(|node| change(node, ConfChangeType::RemoveNode));
    joins.chain(leaves).collect()
}

/// Their record of the members.
struct Theirs(ProgressTracker);

impl Theirs {
    fn new(voters: NodeSet) -> Self {
        let mut theirs = Theirs(ProgressTracker::new(1));
        for voter in voters.iter() {
            assert!(theirs.takes(&[change(voter, ConfChangeType::AddNode)]));
        }
        theirs
    }

    /// Makes a change in one step, if they allow that.
    fn takes(&mut self, changes: &[ConfChangeSingle]) -> bool {
        let taken = Changer::new(&self.0).simple(changes);
        taken.map(|(conf, changes)| self.0.apply_conf(conf, changes, 1)).is_ok()
    }

    fn enters_joint(&mut self, changes: &[ConfChangeSingle]) {
        let (conf, changes) = Changer::new(&self.0).enter_joint(false, changes).unwrap();
        self.0.apply_conf(conf, changes, 1);
    }

    fn leaves_joint(&mut self) {
        let (conf, changes) = Changer::new(&self.0).leave_joint().unwrap();
        self.0.apply_conf(conf, changes, 1);
    }

    /// The members as this project's logs write them.
    fn members(&self) -> String {
        let conf = self.0.conf().to_conf_state();
        let list = |ids: &[u64]| {
            let mut ids = ids.to_vec();
            ids.sort_unstable();
            let name = |id: &u64| char::from(b'A' - 1 + *id as u8).to_string();
            ids.iter().map(name).collect::<Vec<_>>().join(",")
        };
        let (old, new) = (list(&conf.voters_outgoing), list(&conf.voters));
        let voters = if old.is_empty() { new } else { format!("{old}&{new}") };
        let learners = list(&conf.learners);
        if learners.is_empty() { voters } else { format!("{voters};{learners}") }
    }
}

/// Members among B to G, so that A can count them without being one.
fn some() -> impl Strategy<Value = NodeSet> {
    (1_u8..64)
        .prop_map(|bits| (1..SIZE).filter(|node| bits >> (node - 1) & 1 == 1).map(NodeId).collect())
}

/// What an operator can ask for, but to remove A, which leads.
fn request() -> impl Strategy<Value = AdminRequest> {
    let other = || (1..SIZE).prop_map(NodeId);
    prop_oneof![
        other().prop_map(|node| AdminRequest::Add(node, JoinAs::Voter)),
        other().prop_map(|node| AdminRequest::Add(node, JoinAs::Learner)),
        other().prop_map(AdminRequest::Promote),
        other().prop_map(AdminRequest::Remove),
        some().prop_map(|voters| AdminRequest::Reconfigure(voters | A.into())),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_commit_index_is_theirs(old in some(), new in some(), indexes in vec(0_u64..12, 6)) {
        let mut theirs = Theirs::new(old);
        theirs.enters_joint(&changes(old, new));
        for (id, index) in (2..).zip(&indexes) {
            if let Some(progress) = theirs.0.get_mut(id) {
                progress.matched = *index;
            }
        }
        let members = theirs.members();
        prop_assert_eq!(held(&members, &indexes), theirs.0.maximal_committed_index().0, "{}", members);
    }

    #[test]
    fn an_election_ends_as_theirs(old in some(), new in some(), votes in vec(of(any::<bool>()), 6)) {
        let mut theirs = Theirs::new(old);
        theirs.enters_joint(&changes(old, new));
        let mut server = candidate(&theirs.members(), 1, SIZE);
        for (place, granted) in (1..).zip(&votes) {
            let is_asked = (old | new).contains(NodeId(place));
            if let Some(granted) = granted && is_asked {
                server.hears(NodeId(place), vote(2, *granted));
                theirs.0.record_vote(u64::from(place) + 1, *granted);
            }
        }
        let role = match theirs.0.tally_votes().2.to_string().as_str() {
            "VoteWon" => "leader",
            "VoteLost" => "follower",
            _ => "candidate",
        };
        prop_assert_eq!(server.role(), role, "{}", theirs.members());
    }

    #[test]
    fn changes_are_taken_as_theirs(requests in vec(request(), 1..12)) {
        let founders: NodeSet = [A, B, C].into_iter().collect();
        let mut theirs = Theirs::new(founders);
        let mut server = leader("A,B,C", 1, SIZE);
        everybody_answers(&mut server, SIZE);
        for request in requests {
            let before = server.disk().config.unwrap();
            let wanted = match request {
                // A voter that is to learn again: there is no such request here.
                AdminRequest::Add(node, JoinAs::Learner) if before.voters.contains(node) => continue,
                AdminRequest::Add(node, JoinAs::Learner) => vec![change(node, ConfChangeType::AddLearnerNode)],
                // They make a voter of everybody; here a server that learns is promoted, and nobody else.
                AdminRequest::Add(node, _) if before.learners.contains(node) => continue,
                AdminRequest::Promote(node) if !before.members().contains(node) => continue,
                AdminRequest::Add(node, _) | AdminRequest::Promote(node) => vec![change(node, ConfChangeType::AddNode)],
                AdminRequest::Remove(node) => vec![change(node, ConfChangeType::RemoveNode)],
                AdminRequest::Reconfigure(voters) => changes(before.voters, voters),
                AdminRequest::Transfer(_) => unreachable!(),
            };
            let step = asks(&mut server, request);
            let is_one_step = theirs.takes(&wanted);
            if !is_one_step {
                theirs.enters_joint(&wanted);
            }
            prop_assert_eq!(members(&server), theirs.members(), "{:?} after {}", request, before);
            prop_assert_eq!(step.cites(&JOINT_FOR_SEVERAL), !is_one_step);
            // What changes nothing is refused here, and taken there.
            prop_assert_eq!(step.cites(&VALID_CHANGE), members(&server) == before.to_string());
            if !is_one_step {
                theirs.leaves_joint();
            }
            everybody_answers(&mut server, SIZE);
            everybody_answers(&mut server, SIZE);
            prop_assert_eq!(members(&server), theirs.members());
        }
    }
}
