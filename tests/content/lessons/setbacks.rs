//! Goals give honest feedback: a lost attempt is lost, Rewind leads to a state from which the goals can be reached, and moves
//! that come too late earn nothing.

mod attempt;

use super::source;
use crate::support::noise::Noise;
use crate::support::sweep;
use attempt::Attempt;
use quorarium_core::lesson::compile::read;
use quorarium_core::lesson::player::{
    LessonPlayer, Rewind, Setback, actions_since, perform, statements,
};
use quorarium_core::lesson::prose::plain;
use quorarium_core::session::past::bookmark::BranchPoint;
use quorarium_core::session::running::simulation::Simulation;
use std::rc::Rc;

const OWN: &str = include_str!("../../data/frozen/own-format5.md");

/// Few goals can be lost at all, so every sample has these parts.
const EASILY_LOST: [&str; 3] =
    ["mp-gaps/6", "paxos-keep-the-value/7", "two-phase-commit-blocking/7"];

/// An attempt after these moves, and what the page says about it.
fn after(address: &str, moves: &str) -> (Attempt, Setback) {
    let mut attempt = Attempt::at(address);
    attempt.play(moves);
    let setback = attempt.review().unwrap_or_else(|| panic!("{address} accepts {moves}"));
    (attempt, setback)
}

/// True if the moves in a rewind's proof reach every open goal from the attempt's current state.
fn is_proved(attempt: &Attempt, rewind: &Rewind) -> bool {
    let mut attempt = attempt.clone();
    let lines = match &rewind.proof {
        Some(proof) => proof.iter().map(ToString::to_string).collect(),
        None => attempt.solutions(),
    };

    // Reaching these goals may bring up further ones.
    let open = attempt.open();
    lines.iter().for_each(|line| attempt.try_within(line, 200_000));
    attempt.open().iter().all(|goal| !open.contains(goal))
}

fn rewound(attempt: &Attempt) -> Attempt {
    let mut attempt = attempt.clone();
    attempt.review();
    attempt.player.rewind(&mut attempt.session).unwrap();
    attempt
}

/// Makes random moves until the page reports a setback, and sometimes a few more.
fn blunder(start: &Attempt, noise: &mut Noise) -> Option<(Attempt, Setback)> {
    let mut attempt = start.clone();
    attempt.moves.clear();

    for _ in 0..12 {
        attempt.move_at_random(noise);
        if noise.below(2) == 0
            && let Some(setback) = attempt.review()
        {
            return Some((attempt, setback));
        }
    }
    None
}

/// A later point than the rewind's from which the solution still works, with or without repairs first.
fn later_point(attempt: &Attempt, setback: &Setback, rewind: &Rewind) -> Option<BranchPoint> {
    let branch = attempt.session.point().branch;
    let undone = actions_since(&attempt.session, rewind.point.at);
    assert_eq!(undone.len(), rewind.undone, "{:?}", attempt.moves);

    let works = |point: &BranchPoint, repairs: bool| {
        let mut later = attempt.clone();
        later.session.branch_from(point, "later").unwrap();
        later.player.update_goals(&mut later.session);
        // The rewind of a stalled attempt has to end the stall.
        if !setback.is_lost && later.review().is_some() {
            return false;
        }

        if repairs && later.task().allows.is_empty() {
            later.try_all(&later.repairs().join("\n"));
        }
        later.try_all(&later.solutions().join("\n"));
        later.open().is_empty()
    };
    let mut points = undone.iter().map(|it| BranchPoint { branch: branch.clone(), at: it.after });
    points.find(|point| works(point, false) || works(point, true))
}

/// Everything that is dishonest about a setback.
fn faults(attempt: &Attempt, setback: &Setback, noise: &mut Noise) -> Vec<String> {
    let mut faults = Vec::new();
    let mut unreviewed = attempt.clone();
    unreviewed.moves.clear();

    let lost = unreviewed.player.goals().filter(|(_, goal)| goal.is_lost);
    for block in lost.map(|(block, _)| block) {
        if block == setback.block && !setback.is_lost {
            faults.push("`lost` holds, but a trial reaches the goal".to_string());
        }
        let mut continuations = (0..2).map(|_| unreviewed.clone());
        faults.extend(continuations.find_map(|mut it| {
            it.continue_at_random(&[block], noise).then(|| format!("lost, but {:?} wins", it.moves))
        }));
    }

    let rewind = setback.rewind.as_ref().unwrap();
    let mut back = rewound(attempt);
    if back.review().is_some_and(|it| it.is_lost || !setback.is_lost) || !is_proved(&back, rewind) {
        faults.push(format!("\"{}\" does not help", rewind.label));
    }
    if let Some(point) = later_point(attempt, setback, rewind) {
        faults.push(format!("\"{}\" goes back further than {:?}", rewind.label, point.at));
    }
    faults
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn after_random_wrong_moves_every_verdict_and_every_rewind_is_true() {
    let (mut wrong, mut verdicts) = (Vec::new(), [0, 0]);

    // Each goal takes long, so a small sweep has only a sample, unless the goals are named.
    let is_named = std::env::var_os("TEST_GOALS").is_some();
    let all = Attempt::all();
    let sample = Vec::from_iter(sweep::sample(if is_named { 1 } else { 12 }, 0..all.len()));
    for (index, (name, start)) in all.into_iter().enumerate() {
        if !sample.contains(&index) && !EASILY_LOST.iter().any(|it| name.starts_with(it)) {
            continue;
        }

        for seed in (u64::from(sweep::seed()) - 1..).take(3) {
            let mut noise =
                Noise::new(name.bytes().fold(seed, |sum, it| sum * 3 % 99_991 + u64::from(it)));
            let Some((attempt, setback)) = blunder(&start, &mut noise) else { continue };
            verdicts[usize::from(setback.is_lost)] += 1;

            let faults = faults(&attempt, &setback, &mut noise).into_iter();
            wrong.extend(faults.map(|it| format!("{name}, after {:?}: {it}", attempt.moves)));
        }
    }

    println!("{} stalled and {} lost attempts", verdicts[0], verdicts[1]);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(!verdicts.contains(&0) || is_named);
}

#[test]
fn an_attempt_that_time_has_lost_rewinds_without_undoing_an_action() {
    let attempts = [
        ("mp-gaps/6", "timeout B", "the timeout at B"),
        ("paxos-keep-the-value/7", "propose P2 ben", "P2's proposal “ben”"),
        ("two-phase-commit-blocking/7", "propose C1 commit", "C1's proposal “commit”"),
    ];
    for (address, action, name) in attempts {
        let (attempt, setback) = after(address, &format!("{action}\nrun 100ms"));
        let rewind = setback.rewind.unwrap();

        assert!(setback.is_lost, "{address}");
        assert_eq!((rewind.undone, &rewind.label), (0, &format!("Rewind to just after {name}")));
        assert!(is_proved(&rewound(&attempt), &rewind), "{address}");
    }
}

#[test]
fn the_step_before_the_warning_is_too_late() {
    let mut attempt = Attempt::at("mp-gaps/6");
    attempt.play("timeout B\nrun until any.decided contains noop");
    let rewind = attempt.review().unwrap().rewind.unwrap();

    attempt.play(&format!("branch late at {}", attempt.session.position() - 1));

    assert_eq!(attempt.review(), None);
    assert!(!is_proved(&attempt, &rewind));
}

#[test]
fn a_rewind_keeps_harmless_actions_and_names_the_first_that_it_undoes() {
    let (_, setback) = after("raft-disruptive/2", "heal\ncrash A\ncrash B\nrestart B");

    assert_eq!(setback.rewind.unwrap().label, "Rewind 3 actions, to before the crash of A");
}

#[test]
fn a_rewind_keeps_an_action_even_if_the_next_goal_needs_the_first_to_look_lost() {
    let mut attempt = Attempt::at("mp-slots/5");
    attempt.try_all("pause A\nstep 73");

    let rewind = attempt.review().unwrap().rewind.unwrap();

    assert_eq!(rewind.label, "Rewind to just after “pause A”");
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_rewind_keeps_a_fault_of_a_node_that_the_reader_has_added() {
    let mut attempt = Attempt::at("members-one-by-one/3");
    attempt.play(&attempt.task().solution);
    attempt.try_all("pause E\ncrash B\ndeliver #53\nrequest y=2\ncrash A\ncrash C\nisolate B");

    let rewind = attempt.review().unwrap().rewind.unwrap();

    assert!(rewind.undone < 7, "{}", rewind.label);
    assert!(is_proved(&rewound(&attempt), &rewind));
}

#[test]
fn a_cluster_without_a_majority_is_stalled_until_one_node_restarts() {
    let (mut attempt, setback) = after("raft-overview/5", "crash A\ncrash B\ncrash C\nrun 1s");
    let repair = setback.repair.unwrap();
    assert!(!setback.is_lost && !attempt.player.is_stuck());
    assert!(repair.label.starts_with("Restart ") && repair.statements.len() == 1);

    attempt.play(&format!("{}\nrun 3s", repair.statements[0]));

    assert_eq!(attempt.open(), [0; 0]);
}

#[test]
fn a_stall_of_the_cluster_is_reported_only_if_the_goal_needs_a_repair() {
    let review = |address: &str, moves: &str| {
        let mut attempt = Attempt::at(address);
        attempt.play(moves);
        attempt.player.review(&attempt.session, Some("No side has a majority."), false);
        attempt.player.setback().cloned()
    };

    let split = review("raft-overview/5", "crash A\npartition B C | D E\nrun 1s").unwrap();
    assert_eq!(plain(&split.reason), "No side has a majority.");
    assert!(!split.is_lost && split.repair.is_some());
    assert_eq!(review("raft-reads/2", "isolate A"), None);
}

#[test]
fn a_trial_overrules_a_lost_condition_that_a_restart_ends() {
    let text = OWN.replace("\"A.up = false\"", "\"count(up = true) < 2\"");
    let mut attempt = Attempt::new(Rc::new(source(&text).lesson), 0);
    attempt.play("crash B\ncrash C");

    let setback = attempt.review().unwrap();

    assert_eq!((setback.is_lost, setback.repair.unwrap().label), (false, "Restart B".to_string()));
    assert!(attempt.player.goals().all(|(_, goal)| !goal.is_lost));
}

#[test]
fn multi_raft_reports_the_authors_conditions_and_starts_the_attempt_again() {
    let text = std::fs::read_to_string("tests/data/lessons/multi-raft-goal.md").unwrap();
    let lesson = Rc::new(source(&text).lesson);

    for (moves, verdict) in [
        ("crash s1", None),
        ("crash s1\ncrash s2\nrun 1s", Some((false, "a range has no quorum."))),
        ("split r1 at g\nrun 1s", Some((true, "a range was split."))),
    ] {
        let (mut player, mut run) = LessonPlayer::enter_any(lesson.clone(), 0).unwrap();
        perform(&mut *run, moves).unwrap();
        player.update_goals(&mut *run);
        player.review_without_trials(&*run);

        let setback = player.setback().map(|it| (it.is_lost, plain(&it.reason)));
        assert_eq!(setback, verdict.map(|(is_lost, reason)| (is_lost, reason.to_string())));
        assert_eq!(player.is_stuck(), verdict.is_some());

        player.try_again(&mut *run).unwrap();
        player.review_without_trials(&*run);
        assert_eq!(player.setback(), None);
    }
}

#[test]
fn a_goal_can_have_a_bare_lost_condition_and_reasons_for_a_stall() {
    let (before, rest) = OWN.split_once("lost = [").unwrap();
    let (_, rest) = rest.split_once("\n]\n").unwrap();
    let with =
        |stalled: &str| format!("{before}lost = \"A.up = false\"\nstalled = [{stalled}]\n{rest}");
    let verdict = |moves: &str| {
        let lesson = source(&with("[\"B.up = false\", \"B is down.\"]")).lesson;
        let mut attempt = Attempt::new(Rc::new(lesson), 0);
        attempt.play(moves);
        attempt.review().map(|it| (it.is_lost, plain(&it.reason)))
    };

    assert_eq!(verdict("crash A"), Some((true, String::new())));
    assert_eq!(verdict("crash B"), Some((false, "B is down.".to_string())));
    assert_eq!(verdict("crash C"), None);
    assert!(read(&with("[\"B.up = false\", \" \"]")).unwrap_err()[0].message.contains("stalled"));
}

#[test]
fn no_solution_passes_through_a_setback() {
    for (name, mut attempt) in Attempt::all() {
        for (_, line) in statements(&attempt.task().solution) {
            assert_eq!(attempt.review().map(|it| plain(&it.reason)), None, "{name}, before {line}");
            attempt.play(line);
        }
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_fault_that_comes_after_the_rest_of_the_solution_earns_nothing() {
    let is_fault = |line: &&str| {
        ["crash ", "pause ", "cut ", "isolate ", "partition ", "drop "]
            .iter()
            .any(|it| line.starts_with(it))
    };
    let mut earned = Vec::new();

    for (name, start) in Attempt::all() {
        let (goal, solution) = (start.open()[0], start.task().solution);
        let (faults, others): (Vec<&str>, Vec<&str>) =
            statements(&solution).map(|it| it.1).partition(is_fault);
        let mut attempt = start.clone();
        attempt.try_all(&others.join("\n"));
        attempt.try_all("step 100");

        let was_open = attempt.open().contains(&goal);
        attempt.try_all(&faults.join("\n"));
        earned.extend((was_open && !attempt.open().contains(&goal)).then_some(name));
    }

    // This goal asks for a state in which every node that knows the outcome has crashed.
    earned.retain(|name| name != "paxos-learning/5, goal 1");
    assert_eq!(earned, [""; 0]);
}

#[test]
fn tidying_up_after_a_forbidden_run_earns_nothing() {
    let mut earned = Vec::new();

    let text = std::fs::read_to_string("tests/data/lessons/too-late.txt").unwrap();
    for case in text.split("\n\n").filter(|it| !it.starts_with('#')) {
        let (address, moves) = case.split_once('\n').unwrap();
        let mut attempt = Attempt::at(address);
        moves.lines().for_each(|line| attempt.play(line));
        earned.extend(attempt.open().is_empty().then_some(address));
    }

    assert_eq!(earned, [""; 0]);
}
