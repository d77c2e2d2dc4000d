//! Experiments: their dots lie on their curves, and what is wrong with one is said at its place.

use crate::support::sweep;
use proptest::prelude::*;
use quorarium_core::picture::Frame;
use quorarium_core::scenario::parse::parse;
use quorarium_core::session::opening::open::{STEPS_MAX, open_within};
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_core::tools::experiment::Experiment;
use quorarium_core::tools::experiment::measurement::{Measurement, Point};
use quorarium_core::tools::experiment::strip::Strip;
use quorarium_engine::sim::random::{Source, Streams};

/// The seed's cluster: a round trip and a sync of 1 ms each.
const SEED: &str = "cluster raft 3\nset latency 0.5ms\nset disk 1ms\n";

fn file(name: &str) -> String {
    std::fs::read_to_string(format!("content/experiments/{name}.scenario")).unwrap()
}

fn points(text: &str) -> Vec<Point> {
    let points = Measurement::whole(&Experiment::open(text).unwrap()).unwrap().results().points;
    points.iter().for_each(|point| assert_eq!(point.problem, None));
    points
}

/// What was measured, which is no further than this share from the curve wherever there is one.
fn within(share: f64, text: &str) -> Vec<f64> {
    let points = points(text);
    assert!(
        points.iter().filter(|it| it.formula.is_some()).count() * 2 > points.len(),
        "few have a curve"
    );
    for Point { mean, formula, .. } in &points {
        assert!(
            formula.is_none_or(|it| (mean - it).abs() <= it * share),
            "{mean} beside {formula:?}"
        );
    }
    points.iter().map(|it| it.mean).collect()
}

fn exactly(text: &str) -> Vec<f64> {
    within(0.0, text)
}

#[test]
fn p1_a_disk_counts_twice_or_once() {
    let (twice, once) = ((0..=10).map(|d| 2 * d + 1), (0..=10).map(|d| d + 1));
    assert_eq!(exactly(&file("1-disk")), twice.chain(once).map(f64::from).collect::<Vec<_>>());
}

#[test]
fn p2_one_slow_follower_costs_nothing() {
    let text = file("more/01-slow-follower");
    assert_eq!(exactly(&text), [3.0; 11]);
    assert_eq!(points(&format!("{text}crash C"))[10].mean, 102.0, "unless it is needed");
}

#[test]
fn p3_a_commit_may_precede_the_leaders_disk() {
    let measured = exactly(&file("more/02-slow-leader"));
    assert_eq!((measured[10], &measured[11..]), (102.0, &[2.0; 11][..]));
}

/// The standard deviation is that of the mean of all seeds, as their scatter gives it.
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn p4_an_open_loop_is_within_three_standard_deviations() {
    for point in points(&(file("more/03-pipeline") + "vary seed 1..8")) {
        let squares: f64 =
            point.dots.iter().map(|(_, it)| (it - point.mean) * (it - point.mean)).sum();
        let (deviation, formula) = ((squares / 7.0 / 8.0).sqrt(), point.formula.unwrap());
        println!("{} ± {deviation:.4} ms, and the curve has {formula}", point.mean);
        assert!(deviation < 0.02 && (point.mean - formula).abs() <= 3.0 * deviation);
    }
}

#[test]
fn p5_a_round_carries_a_batch_or_a_window_of_them() {
    let measured = exactly(&file("2-batch"));
    assert_eq!((measured[3], measured[13], measured[19]), (85_333.333, 32_000.0, 85_333.333));
    exactly(&file("more/04-window"));
    let overloaded =
        format!("{SEED}set rate 15000/s\nvary batch 10 20\nmeasure throughput\ncurve B / (r + d)");
    within(0.02, &overloaded);
}

#[test]
fn p6_beyond_the_limit_only_the_wait_grows() {
    assert_eq!(exactly(&file("more/05-clients"))[8], 32_000.0);
    assert_eq!(exactly(&file("more/06-queue"))[6], 8.0);
}

#[test]
fn p8_a_commit_waits_for_the_slowest_of_the_fastest_majority() {
    let text = file("3-regions");
    let (experiment, measured) = (Experiment::open(&text).unwrap(), exactly(&text));
    for (servers, leader, commits) in [
        (3, 0, [34, 46]),
        (3, 2, [46, 80]),
        (5, 0, [46, 118]),
        (5, 4, [138, 173]),
        (7, 0, [46, 118]),
        (7, 5, [65, 91]),
    ] {
        let at = |down: usize| measured[experiment.run_at((servers - 3 + down, leader)).unwrap()];
        assert_eq!(
            [0, 1].map(at),
            commits.map(f64::from),
            "{servers}, {}",
            experiment.label(leader)
        );
    }
    assert_eq!(points(&text)[6].answers, [1.0, 34.0, 46.0, 118.0, 138.0]);
}

#[test]
fn the_figures_of_the_seed() {
    let experiment =
        Experiment::open(&format!("{SEED}timeout A\nvary parallel-disk off on\nmeasure latency"))
            .unwrap();
    let sum = |run| Strip::of(&experiment.run(run).unwrap()).unwrap().words();
    assert_eq!(sum(0), "0 client + 1 A's disk + 0.5 to B + 1 B's disk + 0.5 reply = 3 ms");
    assert_eq!(sum(1), "0 client + 0.5 to B + 1 B's disk + 0.5 reply = 2 ms");
    let many = format!(
        "{SEED}set clients 400\nvary batch 20 200\nmeasure throughput\ncurve batch / (rtt + disk)"
    );
    assert_eq!(exactly(&many), [10_000.0, 100_000.0]);
}

#[test]
fn every_protocol_with_a_leader_is_measured() {
    for protocol in ["raft", "multi-paxos", "zab"] {
        for work in ["", "set clients 16", "run until leader != none\nrun 10ms\nrequest x=1"] {
            let set_up = SEED.replace("raft", protocol);
            within(
                0.02,
                &format!(
                    "{set_up}vary disk 1ms..2ms by 1ms\n{work}\nmeasure latency\ncurve 2*disk + rtt"
                ),
            );
        }
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn elections_take_longer_with_alike_timeouts_loss_and_distance() {
    for (name, quick, slow) in [("08-timeouts", 3, 0), ("09-loss", 0, 3), ("10-distance", 0, 3)] {
        let points = points(&file(&format!("more/{name}")));
        assert!(points[slow].mean > 1.5 * points[quick].mean, "{name}");
        assert!(points.iter().all(|it| it.dots.len() == 100 && it.dots[0].1 > 150.0));
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_run_opens_as_the_same_history() {
    for name in [
        "1-disk",
        "2-batch",
        "3-regions",
        "more/02-slow-leader",
        "more/03-pipeline",
        "more/05-clients",
        "more/07-etcd",
        "more/09-loss",
    ] {
        let experiment = Experiment::open(&file(name)).unwrap();
        for number in [0, experiment.runs() / 2, experiment.runs() - 1] {
            let run = experiment.run(number).unwrap().session;
            let opened = open_within(&run.to_scenario(), Some(STEPS_MAX)).unwrap();
            assert_eq!(
                (opened.problems, opened.session.fingerprint()),
                (vec![], run.fingerprint()),
                "{name}, {number}"
            );
        }
    }
}

/// No swarm has a load, since its clients are not recorded.
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_load_goes_on_after_faults() {
    for protocol in
        ["raft 3", "raft 5\nset pipeline on\nset window 3\nset batch 2", "multi-paxos 3", "zab 3"]
    {
        for (seed, load) in
            (1..=6).zip(["clients 4", "rate 100/s", "clients 3\nset entry-cost 1ms"].iter().cycle())
        {
            let faults = ["A", "B", "C"]
                .map(|it| format!("run 500ms\ncrash {it}\nrun 400ms\nrestart {it}\n"))
                .concat();
            let text = format!(
                "cluster {protocol}\nseed {seed}\nset disk 5ms\nset {load}\nset loss 1%\n{faults}set loss 0%\nrun until answered > 1200 within 30s"
            );
            assert_eq!(run_scenario(&text, "", false).complaint, "", "{text}");
        }
    }
}

#[test]
fn writes_of_an_open_loop_come_at_exponential_distances() {
    let mut streams = Streams::new(1);
    let drawn: Vec<u64> = (0..40_000).map(|_| streams.exponential(Source::Load, 1_000)).collect();
    // 40,000 e^-x
    for (longer, expected) in [(250, 31_152), (1_000, 14_715), (2_500, 3_283)] {
        assert!(drawn.iter().filter(|it| **it >= longer).count().abs_diff(expected) < 300);
    }
}

#[test]
fn bad_input_gets_its_line_its_column_and_what_was_meant() {
    for (lines, said) in [
        ("vary dsk 0ms..9ms by 1ms", "5:6: unknown parameter \"dsk\", did you mean \"disk\"?"),
        (
            "vary disk 0ms.. by 1ms",
            "5:16: the range \"0ms..\" has no end: add one, as in 0ms..10ms",
        ),
        ("vary disk 0ms..10ms", "5:20: this range needs a step size, such as `by 1ms`"),
        ("vary disk 0ms..10 by 1ms", "5:16: \"10\" does not have the same unit"),
        ("vary disk 0ms..9ms by 0ms", "5:23: this range has more than 1000 values"),
        ("vary disk Z 1ms 2ms", "5:11: unknown node"),
        ("vary batch 1 0", "5:14: \"batch\" must be a whole number from 1"),
        ("vary seed 9..1", "5:11: the range \"9..1\" is empty, did you mean \"1..9\"?"),
        ("vary batch 1\nvary disk 1ms", "6:6: line 5 already varies batch"),
        ("vary batch 1\ncurve 2*disk + rt", "6:16: unknown name \"rt\", did you mean \"rtt\"?"),
        ("vary batch 1\ncurve 2d + q", "6:12: unknown name \"q\": expected one of"),
        ("vary batch 1\ncurve 2d + 1", "6:12: cannot combine a plain number with a duration"),
        ("vary batch 1\ncurve B / d", "6:7: this formula gives a rate"),
        ("vary batch 1\ncurve (d + r", "6:13: expected \")\" here"),
        ("vary batch 1\nmeasure latncy", "6:9: unknown measure \"latncy\", did you mean"),
        ("set region A west-eruope", "5:14: unknown region \"west-eruope\", did you mean"),
        ("", "4:1: an experiment needs a line such as `vary"),
    ] {
        let error =
            Experiment::open(&format!("{SEED}measure latency\n{lines}")).unwrap_err().to_string();
        assert!(error.starts_with(said), "{error}");
    }
}

#[test]
fn a_run_that_would_mislead_gives_nothing() {
    for (lines, why) in [
        ("request x=1\nsettle", "take no simulated time"),
        ("timeout C\nsettle", "B is not the leader"),
        ("set rate 40000/s", "keeps growing"),
        ("series alone down=2", "there was no reply"),
    ] {
        let experiment = Experiment::open(&format!(
            "{SEED}timeout A\nsettle\n{lines}\nvary leader B\nmeasure latency"
        ))
        .unwrap();
        assert!(experiment.run(0).unwrap().value.unwrap_err().contains(why), "{lines}");
    }
}

#[test]
fn a_link_cannot_fill_the_memory_with_retries() {
    let text =
        format!("{SEED}timers manual\ntimeout A\nsettle\nisolate A\nset clients 4000\nrun 100s");
    assert!(open_within(&text, Some(STEPS_MAX)).unwrap().is_truncated);
}

#[test]
fn a_pipeline_is_back_at_its_speed_after_a_loss() {
    let text = format!(
        "{SEED}set pipeline on\nset clients 256\ntimeout A\nsettle\ncrash C\nrun 6ms\nalways throughput = 85333 or time > 12ms\nrun 7.2ms\ndrop A->B\nrun 30ms\nexpect throughput > 60000"
    );
    assert_eq!(run_scenario(&text, "", false).complaint, "");
}

#[test]
fn more_than_a_minute_is_announced() {
    let experiment = Experiment::open(&format!("{SEED}vary seed 1..600\nmeasure latency")).unwrap();
    let mut measurement = Measurement::new(&experiment);
    (0..10).for_each(|_| measurement.step().unwrap());
    assert_eq!(measurement.warning(900.0), None);
    assert_eq!(
        measurement.warning(5_000.0).unwrap(),
        "These 600 runs will take about 5 minutes on this computer."
    );
}

#[test]
fn a_stray_comma_in_a_setting_is_printed_as_it_is_read() {
    for line in ["series \"a\" nodes=,3", "series \"a\" nodes,=3", "vary disk 1,ms 2ms"] {
        let scenario = parse(&format!("{SEED}{line}")).unwrap();
        assert_eq!(parse(&scenario.to_string()), Ok(scenario), "{line}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sweep::scaled(2_000)))]
    #[test]
    #[ignore = "a sweep: cargo xtask sweep"]
    fn no_line_makes_it_panic(
        vary in "(disk|disk B|nodes|down|leader|seed|batch|é) ([0-3B](ms)?(\\.\\.| | by )?){0,3}",
        other in "(curve|series)? ?(d|T|0|2|é|1ms|min\\(| for |nodes=|\"a\"|[-+*/(), ]){0,5}",
    ) {
        let text = format!("{SEED}timeout A\ntimers manual\nmeasure latency\nvary {vary}\n{other}");
        if let Ok(scenario) = parse(&text) {
            prop_assert_eq!(parse(&scenario.to_string()), Ok(scenario));
        }
        if let Ok(experiment) = Experiment::open(&text) && let Ok(all) = Measurement::whole(&experiment) {
            experiment.plot(&all.results(), Frame { width: 300, height: 284 }, Some(0), true);
        }
    }
}
