//! What a server waits for: votes, followers, promises, or the ACKs of a history or a proposal.

use super::counts;
use super::history::Zxid;
use super::message::ZabMessage;
use super::node::Zab;
use super::rules::FINALIZE;
use super::state::{Leading, Looking, Phase, Role};
use crate::protocol::digest::Digest;
use crate::protocol::headline::Present;
use crate::protocol::waiting::{Focus, Purpose, Round, RoundPart};
use crate::translation::{msg, tr};

pub fn all(now: &Present<Zab>, focus: Focus) -> Vec<Round> {
    let of = |server: &Zab| match &server.role {
        Role::Looking(looking) => election(now, server, looking),
        Role::Following(_) => None,
        Role::Leading(leading) => match (leading.phase, leading.epoch) {
            (_, None) => followers(now, server),
            (Phase::Discovery, Some(epoch)) => promises(now, server, epoch),
            (Phase::Synchronization, Some(epoch)) => synchronization(now, server, epoch),
            (Phase::Broadcast, _) => proposal(now, server, leading, focus),
        },
    };
    now.running().filter_map(|(_, server)| of(server)).collect()
}

fn election(now: &Present<Zab>, server: &Zab, looking: &Looking) -> Option<Round> {
    let own = server.notification();
    let part = move |message: &ZabMessage| {
        matches!(message, ZabMessage::Notification(it) if it.agrees(&own))
            .then_some(RoundPart::Vote)
    };

    let is_candidate = own.vote.leader == server.me;
    let purpose = if is_candidate { Purpose::Candidacy } else { Purpose::NewLeader };
    let count = counts::votes(now, server)?;
    let round = Round::new(purpose, Digest::of(&own), count, now.voters(), part)
        .with_silence(msg!("{node}'s vote is missing."));
    if !looking.is_finalizing {
        return Some(round);
    }

    let says = tr!("A server with a quorum of votes still waits in case a better vote arrives.");
    Some(round.with_obstacle(&FINALIZE, says))
}

fn followers(now: &Present<Zab>, leader: &Zab) -> Option<Round> {
    let part =
        |it: &ZabMessage| matches!(it, ZabMessage::FollowerInfo { .. }).then_some(RoundPart::Reply);
    let count = counts::followers(now, leader)?;
    let round = Round::new(Purpose::Candidacy, 0, count, now.voters(), part);
    Some(round.with_silence(msg!("{node} is not connected.")))
}

fn promises(now: &Present<Zab>, leader: &Zab, own: u64) -> Option<Round> {
    let part = move |message: &ZabMessage| match message {
        ZabMessage::LeaderInfo { epoch, .. } if *epoch == own => Some(RoundPart::Request),
        ZabMessage::AckEpoch { epoch, current_epoch, .. } if *epoch == own => {
            Some(RoundPart::reply(current_epoch.is_some()))
        }
        _ => None,
    };
    Some(Round::new(Purpose::Candidacy, own, counts::promises(now, leader)?, now.voters(), part))
}

fn synchronization(now: &Present<Zab>, leader: &Zab, own: u64) -> Option<Round> {
    let part = move |message: &ZabMessage| match message {
        ZabMessage::NewLeader { epoch, .. } if *epoch == own => Some(RoundPart::Request),
        ZabMessage::AckLeader { epoch } if *epoch == own => Some(RoundPart::Reply),
        ZabMessage::Ack { zxid } if *zxid == Zxid::of_epoch(own) => Some(RoundPart::Reply),
        _ => None,
    };
    Some(Round::new(Purpose::Candidacy, own, counts::synced(now, leader)?, now.voters(), part))
}

fn proposal(now: &Present<Zab>, leader: &Zab, leading: &Leading, focus: Focus) -> Option<Round> {
    let history = &leader.stable.history;
    let pending = leading.outstanding.first()?.0..=leading.outstanding.last()?.0;
    let index = focus.index(pending, &|at| Some(&history.get(at)?.command))?;

    let own = history.zxid(index);
    let part = move |message: &ZabMessage| match message {
        ZabMessage::Propose { transaction, .. } if transaction.zxid == own => {
            Some(RoundPart::Request)
        }
        ZabMessage::Ack { zxid } if *zxid == own => Some(RoundPart::Reply),
        _ => None,
    };
    let count = counts::acks(now, leader, index)?;
    Some(Round::new(Purpose::Entry(index), own.epoch, count, now.voters(), part))
}
