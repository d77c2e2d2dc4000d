//! The diagrams of lessons agree with the protocols at every step, and are legible.

use super::fonts::Fonts;
use quorarium_core::lesson::player::perform;
use quorarium_core::picture::Shape;
use quorarium_core::picture::charts::diagram::{Chart, Diagram, Look, Route};
use quorarium_core::picture::parts::layout::Bounds;
use quorarium_core::scenario::parse::parse;
use quorarium_core::scene::NodeScene;
use quorarium_core::session::Session;
use quorarium_engine::protocol::inspect::Glyph;
use quorarium_engine::sim::trace::TraceLine;
use std::collections::BTreeSet;

/// A split vote, a failover and a stale leader, in a cluster with nodes A to G.
const RAFT: &str = "timeout A\ntimeout A\ntimeout B\nrun until leader != none\nrun 20ms\n\
    crash leader\ntimeout C\nsettle\npartition C | A B D E F G\ntimeout D\nsettle\nheal\nrun 150ms";
/// A timeout in each phase, and a rejection in each.
const PAXOS: &str = "propose P1 red\ntimeout P1\nrun until P1.phase = accept\ntimeout P1\n\
    run until P1.phase = accept\ncrash P3\npropose P2 blue\npropose P1 red\nrun 400ms\nrestart P3";
const ZAB: &str = "run until leader != none\nrun 40ms\ncrash leader\nrun until leader != none\n\
    run 40ms\ncrash A\ncrash B\ncrash C\nrun until leader = none\nrestart A\nrun 20ms";
/// The same command twice, and a read that must not replace it.
const WRITES: &str = "run until leader != none\nrun 50ms\nrequest x=1\nrun 150ms\nrequest x=1\n\
    run 150ms\nrequest get x\nrun 50ms";

fn run(setup: &str, moves: &str) -> Session {
    let mut session = Session::open(&parse(&format!("cluster {setup}")).unwrap()).unwrap();
    perform(&mut session, moves).unwrap();
    session
}

fn chart(diagram: &mut Diagram, session: &Session) -> Chart {
    diagram.chart(session, &session.scene())
}

/// Plays a run from its start, and returns the chart of each step.
fn play(name: &str, session: &mut Session, mut see: impl FnMut(&Session, &Chart)) -> Vec<Chart> {
    let (mut diagram, last) = (Diagram::named(name).unwrap(), session.last_step());
    let step = |step| {
        session.seek(step);
        let chart = chart(&mut diagram, session);
        see(session, &chart);
        chart
    };
    (0..=last).map(step).collect()
}

fn marked(chart: &Chart) -> Vec<(usize, Route)> {
    let marked = chart.arrows.iter().filter(|it| it.look == Look::Marked);
    marked.map(|it| (it.from, it.route)).collect()
}

/// The box of the node with this name.
fn place(chart: &Chart, name: &str) -> Option<usize> {
    chart.stations.iter().position(|it| it.chips.iter().any(|chip| chip.name == name))
}

/// Checks that every chip is where `expected` says, and that the highlighted arrows lead the latest node that moved from its
/// old box to its new one. Returns all arrows that were highlighted.
fn check_cycle(
    name: &str,
    session: &mut Session,
    expected: fn(&NodeScene) -> Option<usize>,
) -> BTreeSet<String> {
    let (mut before, mut highlight, mut all) = (Vec::new(), Vec::new(), BTreeSet::new());
    let charts = play(name, session, |session, chart| {
        let (scene, step) = (session.scene(), session.position());
        let places: Vec<_> = scene.nodes.iter().map(expected).collect();
        for (node, expected) in scene.nodes.iter().zip(&places) {
            assert_eq!(place(chart, &node.name), *expected, "{} at step {step}", node.name);
            assert_eq!(chart.crashed.iter().any(|it| it.name == node.name), !node.up);
        }
        let is_retry = |it: &TraceLine| {
            let rules = ["raft.start-election", "paxos.prepare"];
            it.event.citations.iter().any(|it| rules.contains(&it.rule.id))
        };
        let retry = session.tell(step, step).iter().any(is_retry).then_some((&Some(1), &Some(1)));
        match before.iter().zip(&places).rfind(|(from, to)| from != to).or(retry) {
            Some((Some(from), Some(to))) => {
                highlight = marked(chart);
                assert!(!highlight.is_empty(), "step {step}");
                assert_eq!(follow(*from, &highlight), Some(*to), "step {step}: {highlight:?}");
            }
            Some(_) => highlight.clear(),
            None => {}
        }
        assert_eq!(marked(chart), highlight, "step {step}");
        all.extend(
            chart.arrows.iter().filter(|it| it.look == Look::Marked).map(|it| it.label.clone()),
        );
        before = places;
    });
    // Going back, and jumping ahead of what a diagram has seen, give the same charts.
    let mut diagram = Diagram::named(name).unwrap();
    for step in (1..40).map(|turn| turn * 37 % charts.len()) {
        session.seek(step as u64);
        assert_eq!(chart(&mut diagram, session), charts[step], "step {step}");
    }
    assert_legible(&charts);
    all
}

/// The box that these arrows lead to, if they form one path.
fn follow(from: usize, arrows: &[(usize, Route)]) -> Option<usize> {
    let mut arrows = arrows.to_vec();
    arrows.sort_by_key(|(_, route)| *route != Route::Home);
    arrows.into_iter().try_fold(from, |here, (start, route)| {
        (here == start).then(|| match route {
            Route::Next => here + 1,
            Route::Back => here - 1,
            Route::Loop => here,
            Route::Home => 0,
        })
    })
}

fn role(node: &NodeScene) -> Option<usize> {
    let glyph = node.view.as_ref().filter(|_| node.program.is_none())?.glyph;
    [Glyph::Circle, Glyph::Diamond, Glyph::Hexagon].iter().position(|it| *it == glyph)
}

fn phase(node: &NodeScene) -> Option<usize> {
    let phase = node.variables.iter().find(|it| it.name == "phase" && node.program.is_none())?;
    let phases = [
        "idle",
        "prepare",
        "accept",
        "done",
        "election",
        "discovery",
        "synchronization",
        "broadcast",
    ];
    phases.iter().position(|it| *it == phase.value.to_string()).map(|it| it % 4)
}

#[test]
fn raft_takes_every_arrow_of_figure_4() {
    let taken = check_cycle("raft-roles", &mut run("raft 7", RAFT), role);
    let expected = [
        "discovers a higher term",
        "discovers a leader or a higher term",
        "times out",
        "times out again",
        "wins a majority",
    ];
    assert_eq!(Vec::from_iter(taken), expected);
}

#[test]
fn an_arrow_that_is_taken_for_another_reason_gives_that_reason() {
    let moves = "timeout A\nsettle\ntransfer to B\nrun 100ms\npartition B | A C\nrun until B.role = follower";
    let taken = check_cycle("raft-roles", &mut run("raft 3\nset check-quorum on", moves), role);
    assert!(taken.contains("steps down") && taken.contains("is asked to take over"), "{taken:?}");
}

#[test]
fn proposers_go_through_both_phases_and_back() {
    let mut session = run("paxos proposers=3 acceptors=3 learners=1", PAXOS);
    let taken = check_cycle("paxos-phases", &mut session, phase);
    for label in ["proposes", "retries", "majority replies", "is rejected or times out"] {
        assert!(taken.contains(label), "{label}: {taken:?}");
    }
}

#[test]
fn zab_servers_go_through_all_phases_and_back() {
    let taken = check_cycle("zab-phases", &mut run("zab 7", ZAB), phase);
    assert_eq!(taken.len(), 5, "{taken:?}");
}

#[test]
fn the_clients_of_a_service_are_left_out() {
    let moves = "run until leader != none\ncrash leader\nrun until leader != none";
    check_cycle("raft-roles", &mut run("etcd 3", moves), role);
    check_cycle("zab-phases", &mut run("zookeeper 3", moves), phase);
}

#[test]
fn a_diagram_notices_another_run_on_a_branch_of_the_same_name() {
    let mut diagram = Diagram::named("raft-roles").unwrap();
    chart(&mut diagram, &run("raft 3", "timeout A"));
    let words = chart(&mut diagram, &run("raft 3", "timeout B\nstep")).words();
    assert!(words.contains("Latest change: B, from Follower"), "{words}");
}

#[test]
fn a_write_goes_through_its_stages_in_order_in_every_protocol() {
    for protocol in ["raft", "multi-paxos", "zab"] {
        let mut session = run(&format!("{protocol} 7\nset client-network on"), WRITES);
        let mut stages = Vec::new();
        let charts = play("state-machines", &mut session, |session, chart| {
            let Some(stage) = chart.arrows.iter().position(|it| it.look == Look::Marked) else {
                return;
            };
            stages.push(stage + 1);
            let writes = session.calls().iter().filter(|it| !it.operation.is_read()).count();
            for node in session.scene().nodes {
                let is_in =
                    |at: usize| chart.stations[at].chips.iter().any(|it| it.name == node.name);
                let log = &node.view.as_ref().unwrap().log;
                let entry = log.iter().filter(|it| it.label == "x=1").nth(writes - 1);
                let expected =
                    (node.leads(), entry.is_some(), entry.is_some_and(|it| it.committed));
                assert_eq!(
                    (is_in(1), is_in(2), is_in(3)),
                    expected,
                    "{protocol}: {}",
                    chart.words()
                );
            }
        });
        // A leader applies an entry in the step in which it commits it.
        stages.retain(|stage| *stage != 4);
        stages.dedup();
        assert_eq!(stages, [1, 2, 3, 5, 6, 1, 2, 3, 5, 6], "{protocol}");
        assert_legible(&charts);
    }
}

/// Checks that the texts and the chips of each chart are inside its frame, and that none covers another.
fn assert_legible(charts: &[Chart]) {
    let fonts = Fonts::new();
    let changed = charts.windows(2).filter(|pair| pair[0] != pair[1]).map(|pair| &pair[1]);
    for (shapes, frame) in changed.flat_map(Chart::draw) {
        let is_chip = |shape: &&Shape| shape.class.starts_with("pawn");
        let chips = shapes
            .iter()
            .filter(is_chip)
            .map(|it| (it.key.clone(), Bounds::around(it.at, 260, 260)));
        let mut all: Vec<_> = chips.collect();
        for text in fonts.texts(&shapes, "diagram") {
            // A diagram may be shown a twelfth smaller than it is drawn.
            assert!(text.size >= 13.0, "{}", text.text);
            all.extend(text.owner.starts_with("layer").then_some((text.text, text.bounds)));
        }
        let (width, height) = (10 * frame.width as i32, 10 * frame.height as i32);
        for (index, (name, a)) in all.iter().enumerate() {
            let is_inside = a.left >= 0 && a.top >= 0 && a.right <= width && a.bottom <= height;
            assert!(is_inside, "{name} is outside {frame:?}");
            for (other, b) in &all[..index] {
                let is_apart = a.right <= b.left
                    || b.right <= a.left
                    || a.bottom <= b.top
                    || b.bottom <= a.top;
                assert!(is_apart, "{name} covers {other} in {frame:?}");
            }
        }
    }
}
