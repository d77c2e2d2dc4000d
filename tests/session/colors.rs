//! The colors of terms, epochs and ballots: rivals differ, and a color never changes.

use crate::support::scenarios::open;
use quorarium_core::scene::Scene;
use quorarium_core::session::Session;
use quorarium_engine::protocol::epoch::Epoch;
use std::collections::{BTreeMap, BTreeSet};

/// The epochs of the nodes, of their logs and of the messages in flight.
fn epochs(scene: &Scene) -> BTreeSet<Epoch> {
    let views = scene.nodes.iter().filter_map(|it| it.view.as_ref().or(it.disk_view.as_ref()));
    let held = views.flat_map(|view| view.log.iter().map(|it| it.epoch).chain([view.epoch]));
    held.chain(scene.messages.iter().map(|it| it.epoch)).filter(|it| it.number > 0).collect()
}

fn hues(scene: &Scene) -> Vec<String> {
    epochs(scene).into_iter().map(|epoch| scene.hue(epoch)).collect()
}

/// Walks a run, checks that no epoch ever changes its color, and shows each scene to `check`.
fn walk(session: &mut Session, check: impl Fn(&Scene)) -> BTreeMap<Epoch, String> {
    let mut colors = BTreeMap::new();
    for step in 0..=session.last_step() {
        session.seek(step);
        let scene = session.scene();
        for epoch in epochs(&scene) {
            assert_eq!(*colors.entry(epoch).or_insert(scene.hue(epoch)), scene.hue(epoch));
        }
        check(&scene);
    }
    colors
}

fn all_differ(scene: &Scene) {
    let hues = hues(scene);
    let distinct: BTreeSet<_> = hues.iter().collect();
    assert_eq!(distinct.len(), hues.len(), "step {}: {:?} {hues:?}", scene.step, epochs(scene));
}

#[test]
fn ballots_take_colors_in_order_of_appearance() {
    // In the fixed cycle, 1.B and 2.E have the same color.
    let text =
        "cluster multi-paxos 5\ntimers manual\ntimeout B\nrun 30ms\nisolate B\ntimeout E\nrun 30ms";
    assert_eq!(hues(&open(text).scene()), ["t1", "t2"]);
}

#[test]
fn a_proposer_keeps_one_color_for_all_its_ballots() {
    let mut session = open(&format!(
        "cluster paxos 3\ntimers manual\nnetwork manual\npropose P2 tea\npropose P1 coffee\n{}",
        "timeout P1\ntimeout P2\n".repeat(5)
    ));
    let colors = walk(&mut session, |_| {});
    assert!(colors.len() > 8);
    for (ballot, hue) in colors {
        assert_eq!(hue, format!("t{}", ballot.proposer.unwrap() + 1));
    }
}

#[test]
fn a_color_is_reused_only_when_it_is_out_of_view() {
    // C holds term 1 on its disk while A goes through two cycles of colors, and then wins.
    let text = format!(
        "cluster raft 3\ntimers manual\ntimeout B\nrun 30ms\nrequest x=1\nrun 30ms\ncrash C\nisolate A\n{}\
         heal\ntimeout A\nrun 30ms",
        "timeout A\nrun 30ms\n".repeat(15)
    );
    let mut session = open(&text);
    let colors = walk(&mut session, all_differ);
    assert_eq!(colors.len(), 17);

    // A branch keeps the colors of the past that it shares, and goes on as its parent did.
    let again = format!("{text}\nbranch other at 30\n{}", "timeout A\nrun 30ms\n".repeat(12));
    let on_branch = walk(&mut open(&again), all_differ);
    assert!(on_branch.len() > 9);
    assert!(on_branch.iter().all(|(term, hue)| colors.get(term).is_none_or(|it| it == hue)));
}

#[test]
fn with_more_than_eight_terms_in_the_logs_the_oldest_shares_its_color() {
    let terms =
        "timeout A\nrun 30ms\nrequest x=1\nrun 30ms\ntimeout B\nrun 30ms\nrequest x=2\nrun 30ms\n";
    let scene = open(&format!("cluster raft 3\ntimers manual\n{}", terms.repeat(5))).scene();
    assert_eq!(hues(&scene), ["t1", "t2", "t3", "t4", "t5", "t6", "t7", "t8", "t1", "t2"]);
}
