//! What we say is true. Every sentence, headline and caption that uses a verb such as "committed"
//! carries that claim as data, and an oracle checks it against the world.
//!
//! `cargo xtask sweep claims::raft --budget 100` plays more random runs of one protocol.
//!
//! The verbs are sent, stored, voted, prepared, chosen, committed, final, elected and lost, and a claim looks like
//! `claims [is committed(me, index)]`. A text that uses one of them without its claim fails. What is called committed, chosen or
//! final is checked again at later steps. No text may promise safety once a rule was off, the quorums were unsafe, too many nodes
//! lied or a disk lost data.
//!
//! The simulator's own sentences have no facts, and are checked against the event. While a message waits for an fsync, the
//! simulator leaves out a sentence that claims its send, and names the message in the step in which it leaves.

mod checker;
mod etcd;
mod multi_paxos;
mod oracle;
mod paxos;
mod pbft;
mod quorum_register;
mod raft;
mod register;
mod runs;
mod simulator;
mod texts;
mod two_phase_commit;
mod what_ifs;
mod zab;
mod zookeeper;

use oracle::Oracle;
use quorarium_core::session::opening::open::open_scenario;

/// An oracle is asked before those that follow it, so a service comes before its protocol.
const ORACLES: &[&Oracle] = &[
    &pbft::ORACLE,
    &two_phase_commit::ORACLE,
    &etcd::ORACLE,
    &etcd::RECIPES,
    &raft::ORACLE,
    &register::ORACLE,
    &paxos::ORACLE,
    &multi_paxos::ORACLE,
    &quorum_register::ORACLE,
    &zookeeper::ORACLE,
    &zab::ORACLE,
    &simulator::ORACLE,
];

macro_rules! protocols {
    ($($module:ident: $name:literal,)*) => {
        const PROTOCOLS: &[&str] = &[$($name),*];

        $(mod $module {
            #[test]
            #[ignore = "a sweep: cargo xtask sweep"]
            fn built_in_runs() {
                super::runs::built_in($name).assert_all_true();
            }

            #[test]
            #[ignore = "a sweep: cargo xtask sweep"]
            fn random_runs() {
                super::runs::random($name);
            }

            #[test]
            #[ignore = "a sweep: cargo xtask sweep"]
            fn lessons() {
                super::runs::lessons($name).assert_none_false();
            }
        })*
    };
}

protocols! {
    raft_claims: "raft",
    register_claims: "register",
    paxos_claims: "paxos",
    multi_paxos_claims: "multi-paxos",
    quorum_register_claims: "quorum-register",
    zab_claims: "zab",
    zookeeper_claims: "zookeeper",
    etcd_claims: "etcd",
    pbft_claims: "pbft",
    two_phase_commit_claims: "two-phase-commit",
    two_phase_commit_raft_claims: "two-phase-commit-raft",
}

#[test]
fn every_protocol_is_checked() {
    let all = quorarium_core::catalog::loaded().filter(|it| !it.profile().rules.is_empty());
    let unchecked = all.map(|it| it.profile().name).filter(|name| !PROTOCOLS.contains(name));
    assert_eq!(Vec::from_iter(unchecked), [""; 0]);
}

#[test]
fn a_stale_leader_steps_down_without_announcing_an_earlier_write() {
    for protocol in ["raft", "multi-paxos"] {
        let scenario = format!(
            "cluster {protocol} 5\ntimeout A\nrun 20ms\npartition A B | C D E\nrun 1s\n\
            request x=3 to leader\nrun 20ms\nheal\nrun until A.role = follower"
        );
        assert_eq!(open_scenario(&scenario).unwrap().session.scene().headline, "A steps down.");
    }
}
