//! The oracle catches a false reason, even if the claim beside it is true.

use super::{Played, Stop, truth};
use quorarium_core::explain::what_if::claim::{Because, Claim, OfClients, OfEntry, OfService};
use quorarium_engine::protocol::outcome::Tenure;

/// Replaces the reason of the headline, which the oracle accepts, with one that it has to reject.
#[track_caller]
fn plant(played: &Played, falsify: impl Fn(&Because) -> Option<Because>) {
    let mut finding = played.told.findings[0].clone();
    assert_eq!(truth::of_finding(played, &finding), [""; 0]);

    finding.reasons =
        vec![falsify(&finding.reasons[0]).expect("the headline has another kind of reason")];
    let faults = truth::of_finding(played, &finding);
    assert!(matches!(&faults[..], [only] if only.starts_with("this is no reason")), "{faults:?}");
}

#[test]
fn a_write_does_not_survive_because_of_a_leader_that_lacked_it() {
    let played = Stop::of_scenario(super::routes::ONLY_ON_A_AND_C).what_if("crash C").unwrap();
    plant(&played, |reason| match *reason {
        Because::Entry(OfEntry::Reported { leader, .. }) => {
            Some(OfEntry::LeaderHad { leader, is_forced: false }.into())
        }
        _ => None,
    });
}

#[test]
fn a_release_is_no_expiry() {
    let played = Stop::of_scenario(super::routes::ETCD_QUEUE).what_if("recipe c1 release").unwrap();
    plant(&played, |reason| match *reason {
        Because::Clients(OfClients::Released(client)) => {
            Some(OfClients::Expired { client: Some(client), tenure: Tenure::Lease }.into())
        }
        _ => None,
    });
}

#[test]
fn a_lost_write_is_not_blamed_on_nodes_that_took_no_part_in_the_election() {
    let played = Stop::at("mp-gaps/1?stop=2").what_if("crash C").unwrap();
    plant(&played, |reason| match *reason {
        Because::Entry(OfEntry::ElectedWithout { leader, electors, holder, is_outranked }) => Some(
            OfEntry::ElectedWithout {
                leader,
                electors: electors | played.world().cluster().node("C")?.into(),
                holder,
                is_outranked,
            }
            .into(),
        ),
        _ => None,
    });
}

#[test]
fn a_client_with_a_new_session_has_not_kept_its_old_one() {
    let stop = Stop::at("zookeeper-fencing/1?stop=2");
    let played =
        stop.after("pause c1", &stop.what_if("pause c1").unwrap()).what_if("resume c1").unwrap();
    let mut finding = played.told.findings[0].clone();
    let Claim::Service(OfService::NewSession { client, .. }) = finding.claim else {
        panic!("{finding:?}")
    };

    (finding.claim, finding.reasons) = (OfService::Reconnected(client.into()).into(), Vec::new());
    assert_eq!(truth::of_finding(&played, &finding).len(), 1);
}
