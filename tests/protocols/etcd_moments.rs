//! The key moments of etcd, Kubernetes and etcd's lock, and the reasons that their steps give.

use crate::support::scenarios::open_inline;
use quorarium_core::link::ready::KUBERNETES;
use quorarium_core::scenario::presets::PRESETS;
use quorarium_core::session::opening::open::open_scenario;
use std::collections::BTreeSet;

const ETCD: &str = "cluster etcd 3; set latency 1ms; timeout A; run 20ms";

/// The headlines at which playback holds once a cluster is set up, each with its deciding count.
fn holds(set_up: &str, actions: &str) -> Vec<String> {
    let first = open_inline(set_up).last_step() + 1;
    let mut session = open_inline(&format!("{set_up}\n{actions}"));
    let held = |step| {
        session.seek(step);
        let scene = session.scene();
        scene.moment.filter(|it| it.is_now && it.holds)?;
        let count = scene.count.map(|it| format!(" {} of {}", it.known.len(), it.of));
        Some(scene.headline + &count.unwrap_or_default())
    };
    let last = open_inline(&format!("{set_up}\n{actions}")).last_step();
    (first..=last).filter_map(held).collect()
}

fn told(scenario: &str) -> String {
    let session = open_inline(scenario);
    session.tell(1, session.last_step()).iter().map(|line| line.text() + "\n").collect()
}

#[test]
fn a_write_a_read_and_an_expiry_hold_at_their_quorum() {
    let requests = "request put foo bar to B; run 50ms; request get foo to C; run 50ms; \
        request get foo to A; run 50ms; \
        request grant 7 ttl=500ms; run 50ms; request keepalive 7; run 1s";
    let expected = [
        "foo is committed as revision 2. 2 of 3",
        "A is still leader, so the read is current. 2 of 3",
        "A is still leader, so the read is current. 2 of 3",
        "Lease 7 is granted. 2 of 3",
        "The expired lease is revoked. 2 of 3",
    ];
    assert_eq!(holds(ETCD, requests), expected);
}

#[test]
fn a_commit_keeps_its_headline_and_its_count_after_the_client_has_its_reply() {
    let scene = open_inline(&format!("{ETCD}; request put foo bar; run 200ms")).scene();
    assert_eq!(scene.headline, "foo is committed as revision 2.");
    assert_eq!(scene.count.map(|it| (it.known.len(), it.late.len())), Some((2, 1)));
}

#[test]
fn an_apply_holds_four_times_and_the_writes_of_components_never() {
    let expected = [
        "The Deployment is stored. 2 of 3",
        "cm1 creates two pods.",
        "s1 picks n1.",
        "Both pods are running. 2 of 2",
    ];
    assert_eq!(holds(KUBERNETES.scenario, "kubectl apply web replicas=2; run 2s"), expected);
    assert_eq!(holds(KUBERNETES.scenario, "run 2s"), [""; 0]);
}

#[test]
fn a_lock_holds_where_it_changes_hands() {
    let set_up = format!("{ETCD}; recipe c1 lock /l; run 50ms");
    let expected = [
        "c2 joins the lock's queue. 2 of 3",
        "c1 leaves the lock's queue. 2 of 3",
        "c2 holds the lock.",
    ];
    assert_eq!(
        holds(&set_up, "recipe c2 lock /l; run 50ms; recipe c1 release; run 500ms"),
        expected
    );
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_step_that_a_rule_of_the_service_describes_has_a_reason() {
    let mut without = BTreeSet::new();
    for preset in PRESETS.iter().filter(|it| it.protocol == "etcd") {
        let session = open_scenario(preset.text).unwrap().session;
        for line in session.tell(1, session.last_step()) {
            let (says, why, _) = line.brief();
            let main = line.sentences.iter().find(|it| it.what == says).and_then(|it| it.rule);
            without.extend(
                main.map(|it| it.id).filter(|it| why.is_empty() && !it.starts_with("raft.")),
            );
        }
    }
    assert!(without.is_empty(), "{without:?}");
}

#[test]
fn reasons_follow_the_state() {
    let lock =
        "recipe c1 lock /l; run 50ms; recipe c2 lock /l; run 50ms; recipe c1 release; run 50ms";
    let runs = [
        (
            format!("rule off recipe.look-before-taking; {lock}"),
            "it does not check who else is in the queue",
        ),
        (
            "rule off etcd.expire-through-log; request grant 7 ttl=500ms; run 1s".to_string(),
            "it revokes the lease in its own store only",
        ),
        (
            "crash A; crash B; run 1s; request put x 1 to C; run 2s".to_string(),
            "It has known no leader",
        ),
        ("request put x 1; crash A; run 10ms".to_string(), "c1's request fails with"),
        ("promote B".to_string(), "That member is already a voter."),
    ];
    for (actions, expected) in runs {
        let text = told(&format!("{ETCD}; {actions}"));
        assert!(text.contains(expected), "{expected}\n{text}");
    }
}
