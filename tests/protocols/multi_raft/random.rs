//! Random runs: nothing breaks, a range is the same in a lab, and the past is what it was.

use super::{does, run};
use crate::support::sweep;
use quorarium_core::picture::charts::multi_raft::Moment;
use quorarium_core::scenario::evaluate::Facts;
use quorarium_core::session::running::multi_raft::open_range;
use quorarium_core::session::running::multi_raft::swarm::Run;
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::record::Unrecorded;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::random::{Source, Streams};

/// A random run that has recovered from its faults.
fn recovered(seed: u32) -> Run {
    let mut run = Run::new(seed, None, "").unwrap();
    assert_eq!(run.disturb(200).and_then(|()| run.recover()), Ok(()), "seed {seed}");
    run
}

/// In this run, a last heartbeat reaches a replica that was removed while its store was paused.
#[test]
fn a_late_heartbeat_to_a_removed_replica_does_no_harm() {
    recovered(1841);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_swarm_finds_nothing_while_ranges_split_move_and_merge() {
    let (mut splits, mut merges, mut moves) = (0, 0, 0);
    sweep::each(200, |seed| {
        let run = recovered(seed);
        let (multi_raft, all) = (
            run.session.multi_raft(),
            run.session.multi_raft().history().present.ranges.len() as u32,
        );
        splits += all - multi_raft.setup().ranges;
        merges += all - multi_raft.tally().ranges;
        moves += multi_raft.global("moves").unwrap().to_string().parse::<u32>().unwrap();
    });
    println!("{splits} splits, {merges} merges, {moves} moves");
    assert!(splits.min(merges).min(moves) > 200);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_swarm_finds_rules_that_are_off() {
    for rule in [
        "fleet.check-route",
        "fleet.sleep-only-when-equal",
        "fleet.wake-on-return",
        "raft.refuse-log",
    ] {
        let finds = |seed| {
            let mut run = Run::new(seed, None, &format!("rule off {rule}\n")).unwrap();
            run.disturb(200).and_then(|()| run.recover()).is_err()
        };
        assert!((1..=100).any(finds), "{rule}");
    }
}

/// Opens ranges as labs, compares every variable that a lab has of every node, and returns their scenarios.
fn compare(run: &Run, ranges: impl Iterator<Item = usize>) -> Vec<String> {
    let multi_raft = run.session.multi_raft();
    let opened = ranges.map(RangeId::at).filter_map(|range| {
        let what = format!("seed {}, {range}", multi_raft.setup().seed);
        let lab = match open_range(multi_raft, range, multi_raft.now()) {
            // A range that has moved often has had more replicas than a lab has nodes.
            Err(Unrecorded::Unfit(why)) if why.ends_with("the limit is 9 nodes") => return None,
            lab => lab.expect(&what),
        };
        for node in 0..lab.facts().names().len() {
            let ours = multi_raft.variables(range, NodeId(node as u8));
            for name in lab.facts().variable_names() {
                let value =
                    ours.iter().find(|it| it.0 == name).map_or(Value::None, |it| it.1.clone());
                assert_eq!(
                    lab.facts().variable(node, &name),
                    Some(value),
                    "{what}, node {node}, {name}"
                );
            }
        }
        assert_eq!(lab.facts().global("violated"), Some(Value::None), "{what}");
        Some(multi_raft.scenario_of(range, multi_raft.now()).unwrap())
    });
    opened.collect()
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn random_ranges_opened_as_labs_equal_the_multi_raft_in_every_variable() {
    let count = sweep::scaled(40).min(200) as usize;
    let mut run = Run::new(7, Some(400), "set keepalive store\nset rate 20/s\n").unwrap();
    run.disturb(120).unwrap();
    let (mut left, mut dice): (Vec<usize>, _) = (
        (0..run.session.multi_raft().history().present.ranges.len()).collect(),
        Streams::new(sweep::seed()),
    );
    let scenarios = compare(
        &run,
        (0..count)
            .map(|_| left.swap_remove(dice.below(Source::Choice, left.len() as u32) as usize)),
    );
    assert!(scenarios.iter().filter(|it| it.contains("crash")).count() > count / 4);
}

#[test]
fn a_range_with_too_many_replicas_for_a_lab_is_not_opened() {
    let mut run = Run::new(424_278, None, "").unwrap();
    run.disturb(80).unwrap();

    let ranges = run.session.multi_raft().history().present.ranges.len();
    assert!(compare(&run, 0..ranges).len() < ranges);
}

/// In a small cluster much more happens to each range.
#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn so_do_ranges_that_have_split_moved_and_merged() {
    let mut all = Vec::new();
    sweep::each(40, |seed| {
        let mut run = Run::new(seed, None, "").unwrap();
        run.disturb(80).unwrap();
        all.extend(compare(&run, 0..run.session.multi_raft().history().present.ranges.len()));
    });
    println!("{} ranges", all.len());
    for input in [
        "state=[",
        "range:merge",
        "reconfigure",
        "transfer to",
        "\nsync",
        "restart",
        "resume",
        "heal",
        "drop",
        "check-quorum",
    ] {
        assert!(all.iter().any(|it| it.contains(input)), "no range had {input}");
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_past_is_drawn_as_it_was_and_can_be_run_again() {
    sweep::each(20, |seed| {
        let (mut random, mut seen) = (Run::new(seed, None, "").unwrap(), Vec::new());
        for _ in 0..8 {
            random.disturb(12).unwrap();
            let session = &mut random.session;
            assert_eq!(
                run(&session.to_scenario(session.multi_raft().now())).fingerprint(),
                session.fingerprint()
            );
            does(session, "run 1ms");
            seen.push((
                session.multi_raft().now(),
                session.multi_raft().history().present.clone(),
                session.fingerprint(),
            ));
            does(session, "run 1ms");
        }
        for (at, then, fingerprint) in seen {
            let moment = Moment::new(&random.session, at);
            assert_eq!(
                (&moment.seen.ranges[..then.ranges.len()], &moment.seen.stores, moment.seen.tally),
                (&then.ranges[..], &then.stores, then.tally)
            );
            assert_eq!(run(&random.session.to_scenario(at)).fingerprint(), fingerprint);
            assert!(moment.claim().0.split(' ').count() <= 8, "{:?}", moment.claim());
        }
    });
}
