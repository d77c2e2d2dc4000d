//! The adversary keeps Paxos undecided without losing or withholding anything, and chance does not.

use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_core::tools::find_bug::undecided::{Hand, Undecided};
use quorarium_engine::sim::adversary::{by_chance, chosen};

fn ballots(count: u64) -> Undecided {
    let mut run = Undecided::new().unwrap();
    while run.at(usize::MAX).ballots < count {
        assert!(run.advance() && run.hand == Hand::Adversary);
    }
    run
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_hundred_ballots_decide_nothing_and_both_futures_replay_at_every_step() {
    let run = ballots(100);
    for moment in &run.moments[Undecided::FIRST - 1..] {
        assert!(moment.chosen().is_none() && moment.longest_wait <= 12);
        for value in ["tea", "coffee"] {
            let mut world = moment.world.clone();
            moment
                .future(value)
                .unwrap()
                .actions
                .iter()
                .for_each(|action| drop(world.perform(action, false).unwrap()));
            assert_eq!(chosen(&world).unwrap().to_string(), value);
        }
    }
    let (steps, last) = (run.moments.len(), run.at(usize::MAX));
    let scenario = run.scenario(steps);
    assert_eq!(["timeout P1", "timeout P2"].map(|it| scenario.matches(it).count()), [49, 49]);
    assert_eq!(
        run_scenario(
            &(scenario + "expect chosen = none and lost = 0 and safe\n"),
            "adversary",
            false
        )
        .complaint,
        ""
    );

    let mut lengths: Vec<usize> = (1..=1_000)
        .map(|seed| by_chance(&last.world, seed).expect("a value is chosen").actions.len())
        .collect();
    lengths.sort_unstable();
    println!(
        "100 ballots in {steps} steps, longest wait {}; let go: {} to {} steps, median {}",
        last.longest_wait, lengths[0], lengths[999], lengths[500]
    );
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_reader_plays_a_future_holds_on_again_and_picks_any_message() {
    let mut run = ballots(4);
    let step = run.moments.len();
    run.play(step, "coffee");
    while run.advance() {}
    assert_eq!(run.at(usize::MAX).chosen().as_deref(), Some("coffee"));
    run.resume_adversary(usize::MAX);
    assert_eq!((run.moments.len(), run.hand), (step, Hand::Adversary));
    for step in (Undecided::FIRST..step).rev() {
        let last = *run.order(step).last().unwrap();
        run.pick(step, last);
        (0..30).for_each(|_| _ = run.advance());
        assert!(run.at(usize::MAX).world.breaches().is_empty());
        assert_eq!(run.hand == Hand::Adversary, run.at(usize::MAX).is_open());
    }
}
