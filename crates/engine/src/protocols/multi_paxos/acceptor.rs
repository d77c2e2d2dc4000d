//! The acceptor: its promises, acceptances and refusals; PMS §2.2.

use super::message::PaxosMessage;
use super::node::MultiPaxos;
use super::options::NACK;
use super::rules::*;
use super::slots::{Decree, Filled, Slots, Vote};
use crate::protocol::cluster::NodeId;
use crate::protocol::consequence::LostEntry;
use crate::protocol::fact::{Numbered, Quoted, facts};
use crate::protocol::outbox::Outbox;
use crate::protocol::rule::Rule;
use crate::protocols::ballot::Ballot;

impl MultiPaxos {
    /// Phase 1b.
    pub(super) fn on_prepare(
        &mut self,
        proposer: NodeId,
        ballot: Ballot,
        from_slot: u64,
        out: &mut Outbox<Self>,
    ) {
        self.hear_of(ballot, out);
        let had = self.stable.promised;
        if Some(ballot) < had {
            return self.refuse(&REFUSE_PREPARE, proposer, ballot, out);
        }
        if Some(ballot) > had {
            self.stable.promised = Some(ballot);
            self.write(out);
        }
        if proposer != self.me {
            self.reset_election_timer(out);
        }
        let reported = self.stable.log.from(from_slot);
        let accepted: Slots<Vote> = reported.map(|(slot, vote)| (slot, vote.clone())).collect();
        out.cite(&PROMISE, facts![proposer, ballot, had, from_slot, slots = Filled(&accepted)]);
        self.answer(proposer, PaxosMessage::Promise { ballot, accepted }, out);
    }

    /// Phase 2b.
    pub(super) fn on_accept(
        &mut self,
        leader: NodeId,
        ballot: Ballot,
        slot: u64,
        decree: Decree,
        out: &mut Outbox<Self>,
    ) {
        let promised = self.stable.promised;
        if Some(ballot) < promised && out.enforces(&REFUSE_ACCEPT) {
            return self.refuse(&REFUSE_ACCEPT, leader, ballot, out);
        }
        self.follow(leader, ballot, out);
        let (vote, had) = (Vote { ballot, decree }, self.stable.log.get(slot).cloned());
        out.cite(
            &ACCEPT,
            facts![slot, command = Quoted(&vote.decree), ballot, promised, had = Numbered(&had)],
        );
        if let Some(Vote { ballot, decree }) = had.clone().filter(|it| it.decree != vote.decree) {
            let Decree { command, origin } = decree;
            let lost = LostEntry { index: slot, epoch: ballot.epoch(), origin, command };
            out.note_overwrite(leader, &ACCEPT, vec![lost]);
        }
        if had.as_ref() != Some(&vote) || promised < Some(ballot) {
            self.stable.promised = promised.max(Some(ballot));
            self.stable.log.insert(slot, vote);
            self.write(out);
        }
        self.answer(leader, PaxosMessage::Accepted { ballot, slot }, out);
    }

    /// Refuses a ballot below the promised one, with a courteous answer to others.
    pub(super) fn refuse(
        &mut self,
        rule: &'static Rule,
        proposer: NodeId,
        ballot: Ballot,
        out: &mut Outbox<Self>,
    ) {
        let Some(promised) = self.stable.promised else { return };
        out.cite(rule, facts![proposer, ballot, promised]);
        if proposer != self.me && out.is_on(&NACK) {
            self.answer(proposer, PaxosMessage::Nack { ballot, promised }, out);
        }
    }
}
