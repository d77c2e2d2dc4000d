//! What a server waits for: votes, the replicas of an entry, or the confirmation of a read.

use super::counts;
use super::message::{Outcome, RaftMessage};
use super::node::{Raft, Role};
use super::rules::{COMMIT_CURRENT_TERM, READ_AFTER_OWN_ENTRY};
use crate::protocol::cluster::NodeSet;
use crate::protocol::headline::Present;
use crate::protocol::quorum_sizes::QuorumKind::{Commit, Election};
use crate::protocol::waiting::{Focus, Purpose, Round, RoundPart};
use crate::translation::tr;

pub fn all(now: &Present<Raft>, focus: Focus) -> Vec<Round> {
    let of = |it| [election(now, it), entry(now, it, focus), read(now, it, focus)];
    now.running().flat_map(|(_, server)| of(server)).flatten().collect()
}

fn election(now: &Present<Raft>, server: &Raft) -> Option<Round> {
    let (granted, is_pre_vote) = match server.role {
        Role::PreCandidate { votes_granted, .. } => (votes_granted, true),
        Role::Candidate { votes_granted, .. } => (votes_granted, false),
        Role::Follower | Role::Leader(_) => return None,
    };
    let own = server.stable.current_term + u64::from(is_pre_vote);
    let part = move |message: &RaftMessage| match (message, is_pre_vote) {
        (RaftMessage::RequestVote { term, .. }, false)
        | (RaftMessage::PreVote { term, .. }, true) => (*term == own).then_some(RoundPart::Request),
        (RaftMessage::RequestVoteReply { request_term, granted, .. }, false)
        | (RaftMessage::PreVoteReply { request_term, granted, .. }, true) => {
            (*request_term == own).then_some(RoundPart::reply(*granted))
        }
        _ => None,
    };

    let (voters, _) = server.weakest_group(Election, granted, now.cluster());
    Some(Round::new(Purpose::Candidacy, own, counts::votes(now, server)?, voters, part))
}

fn entry(now: &Present<Raft>, leader: &Raft, focus: Focus) -> Option<Round> {
    let log = &leader.stable.log;
    let committed = match focus {
        Focus::Oldest => leader.commit_index.max(now.ghost.committed()),
        _ => leader.commit_index,
    };
    let index = focus.index(committed + 1..=log.last_index(), &|at| Some(&log.get(at)?.command))?;
    if log.term(index)? >= leader.stable.current_term {
        return replication(now, leader, index);
    }

    let says = tr!(
        "A leader commits an entry from an earlier term only together with one from its own term."
    );
    Some(replication(now, leader, index)?.with_obstacle(&COMMIT_CURRENT_TERM, says))
}

fn replication(now: &Present<Raft>, leader: &Raft, index: u64) -> Option<Round> {
    let Role::Leader(progress) = &leader.role else { return None };
    let own = leader.stable.current_term;

    // A follower that lacks earlier entries gets those first, so their messages count too.
    let part = move |message: &RaftMessage| match message {
        RaftMessage::AppendEntries { term, prev, entries, .. } if *term == own => {
            (prev.index >= index || !entries.is_empty()).then_some(RoundPart::Request)
        }
        RaftMessage::InstallSnapshot(_) => Some(RoundPart::Request),
        RaftMessage::AppendEntriesReply { request_term, outcome, .. } if *request_term == own => {
            match outcome {
                Outcome::Matches { match_index } => {
                    (*match_index >= index).then_some(RoundPart::Reply)
                }
                Outcome::Conflicts { .. } => Some(RoundPart::Rejection),
            }
        }
        _ => None,
    };

    let all = leader.config().all_voters().iter();
    let known = all.filter(|node| progress.match_index[node.index()] >= index).collect();
    let (voters, _) = leader.weakest_group(Commit, known, now.cluster());
    Some(Round::new(Purpose::Entry(index), own, counts::replicas(now, leader, index), voters, part))
}

fn read(now: &Present<Raft>, leader: &Raft, focus: Focus) -> Option<Round> {
    let Role::Leader(progress) = &leader.role else { return None };
    let (call, awaited) = progress.reads.waiting().find(|(call, _)| focus.admits(*call))?;
    let own = leader.stable.current_term;
    let part = move |message: &RaftMessage| match message {
        RaftMessage::AppendEntries { term, round, .. } => {
            (*term == own && round.0 >= awaited?).then_some(RoundPart::Request)
        }
        RaftMessage::AppendEntriesReply { term, request_term, round, .. } => {
            (*request_term == own && round.0 >= awaited?).then_some(RoundPart::reply(*term == own))
        }
        _ => None,
    };

    let confirmed = awaited.map_or(NodeSet::EMPTY, |round| leader.confirmed_by(round));
    let (voters, _) = leader.weakest_group(Commit, confirmed, now.cluster());
    let count = counts::read_of(now, leader, confirmed);
    let round = Round::new(Purpose::Call(call), own, count, voters, part);
    if awaited.is_some() {
        return Some(round);
    }

    let says = tr!("A leader serves no read until it has committed an entry from its own term.");
    Some(round.with_obstacle(&READ_AFTER_OWN_ENTRY, says))
}
