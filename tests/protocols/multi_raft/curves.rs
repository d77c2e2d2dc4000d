//! The closed forms of a Multi-Raft cluster, each against real runs.

use super::{does, run};
use quorarium_core::picture::charts::multi_raft::Moment;

/// Checks that a count is within three standard deviations of what so many trials with this chance give.
fn assert_binomial(what: &str, count: u32, trials: u32, chance: f64) {
    let mean = f64::from(trials) * chance;
    let deviation = (mean * (1.0 - chance)).sqrt();
    println!("{what}: {count}, expected {mean:.0} ± {deviation:.0}");
    assert!((f64::from(count) - mean).abs() <= 3.0 * deviation, "{what}");
}

/// P9: nothing for 3 s, then N₀ (1 − u)ˢ with s live replicas.
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn leaders_return_on_a_parabola() {
    for (replicas, ranges) in [(3, 10_000), (5, 3_000)] {
        let mut session = run(&format!(
            "cluster multi-raft ranges={ranges} replicas={replicas}\nset latency 0.5ms\nrun 16.01s\nexpect asleep = ranges\ncrash s4"
        ));
        let lost = session.multi_raft().tally().leaderless;
        does(&mut session, "run 2.99s");
        for tenth in 0..8 {
            let chance = (1..replicas).map(|_| 1.0 - f64::from(tenth) / 10.0).product();
            assert_binomial(
                &format!("P9, {replicas} replicas, u = 0.{tenth}"),
                session.multi_raft().tally().leaderless,
                lost,
                chance,
            );
            does(&mut session, "run 200ms");
        }
    }
}

/// P10: N₀ e^(−ρt), later by one election, which takes 2 s and a third of 2 s on average.
#[test]
fn sleeping_ranges_elect_when_they_are_asked() {
    let mut session = run(
        "cluster multi-raft ranges=3000\nset keepalive sleep\nset latency 0.5ms\nrun 16s\ncrash s4\nset rate 300/s",
    );
    let (lost, mut chance) = (session.multi_raft().tally().leaderless, 1.0);
    does(&mut session, "run 2667ms");
    for seconds in [5, 10, 15, 20] {
        does(&mut session, "run 5s");
        chance /= std::f64::consts::E.sqrt();
        assert_binomial(
            &format!("P10, {seconds} s"),
            session.multi_raft().tally().leaderless,
            lost,
            chance,
        );
    }
}

/// P11: two lines that rise and two that do not; and the speedometer says the same.
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn packing_saves_packets_and_sleeping_saves_work() {
    for ranges in [10, 100, 1_000, 10_000] {
        let mut session = run(&format!(
            "cluster multi-raft ranges={ranges}\nset latency 0.5ms\nset keepalive range\nrun until leaderless = 0 within 30s"
        ));
        // Only stores that have a leader and its follower have something to pack.
        let statuses = &session.multi_raft().history().present.ranges;
        let pairs: std::collections::BTreeSet<_> = statuses
            .iter()
            .flat_map(|it| it.replicas.iter().map(|store| (it.leader, Some(store))))
            .filter(|(from, to)| from != to)
            .collect();
        for (way, wait, packets, steps) in [
            ("range", 2, 4 * ranges, 5 * ranges),
            ("packed", 3, 2 * pairs.len() as u64, 5 * ranges),
            ("sleep", 3, 0, 0),
            ("store", 2, 60, 60),
        ] {
            does(&mut session, &format!("set keepalive {way}"));
            does(&mut session, &format!("run {wait}s"));
            let multi_raft = session.multi_raft();
            let counted =
                (multi_raft.last_second(|it| it.packets), multi_raft.last_second(|it| it.steps));
            assert_eq!(counted, (packets, steps), "{ranges} ranges, {way}");
            let way = multi_raft.options().keepalive();
            assert_eq!(
                Moment::new(&session, multi_raft.now())
                    .upkeep(way, multi_raft.options().heartbeat()),
                counted
            );
        }
    }
}

/// P12: 6 / (S (S − 1)) of all ranges.
#[test]
fn two_dead_stores_stop_the_ranges_that_they_share() {
    for stores in [4, 6, 9] {
        let session = run(&format!(
            "cluster multi-raft stores={stores} ranges=2400\nrun 8s\ncrash s1\ncrash s2\nrun 20s\nexpect leaderless = unavailable"
        ));
        assert_binomial(
            &format!("P12, {stores} stores"),
            session.multi_raft().tally().unavailable,
            2_400,
            6.0 / f64::from(stores * (stores - 1)),
        );
    }
}

/// P13: S / e, where one group stays at 1 / e.
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn throughput_grows_with_the_stores() {
    for (stores, ranges, expected) in
        (3..=9).map(|stores| (stores, 300, 1_000 * stores)).chain([(9, 1, 1_000)])
    {
        let session = run(&format!(
            "cluster multi-raft stores={stores} ranges={ranges}\nset latency 0.5ms\nset entry-cost 1ms\nplacer on\nrun 20s\nplacer off\nset clients 200\nrun 2s"
        ));
        let writes = session.multi_raft().last_second(|it| it.answered);
        println!("P13, {stores} stores, {ranges} ranges: {writes} a second");
        assert!(50 * writes.abs_diff(expected) <= expected);
    }
}
