//! What the simulator and the lab know about Basic Paxos without running it.

use super::design_choices::DESIGN_CHOICES;
use super::node::*;
use super::options::OPTIONS;
use super::rules::*;
use crate::protocol::domain::{Domain, Numbering};
use crate::protocol::inspect::{Glyph, Vocabulary};
use crate::protocol::profile::{Profile, Transport, Workload};
use crate::protocol::quorum_sizes::QUORUM_OPTIONS;

pub(super) const PROFILE: Profile = Profile {
    name: "paxos",
    title: "Basic Paxos",
    description: "Proposers compete to get a single value chosen. Once a value is chosen, every later proposer adopts that value.",
    vocabulary: Vocabulary {
        epoch: "round",
        letter: "",
        sample: "3.P1",
        place: "instance",
        decided: "chosen",
    },
    roles: &[(Glyph::Pentagon, "proposer"), (Glyph::Square, "acceptor"), (Glyph::Eye, "learner")],
    member_roles: &[PROPOSERS, ACCEPTORS, LEARNERS],
    combined_role: Some(&SERVERS),
    workload: Workload::Proposals(&PROPOSERS),
    transport: Transport::Datagram,
    rules: RULES,
    options: OPTIONS,
    extensions: QUORUM_OPTIONS,
    domains: &[
        ("role", Domain::Word(&["proposer", "acceptor", "learner", "server"])),
        ("n", Domain::Number(Numbering::Ballot)),
        ("promised", Domain::Number(Numbering::Ballot)),
        ("accepted", Domain::Entry(Numbering::Ballot)),
        ("phase", Domain::Word(&["idle", "prepare", "accept", "done"])),
        ("promises", Domain::Nodes),
        ("accepts", Domain::Nodes),
    ],
    stances: DESIGN_CHOICES,
    ..Profile::PLAIN
};
