//! The search breadth first: golden counts, its two models against each other, and the shortest ways.

use super::finish;
use quorarium_core::session::exporting::swarm_export;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_engine::model_checker::{Bounds, End, Limits, Question, Search, Threads};
use quorarium_engine::protocols::theory;
use quorarium_engine::sim::swarm::Failure;
use quorarium_engine::sim::world::World;

/// Timeouts, requests, heartbeats and crashes.
type Most = [u8; 4];

fn text(set_up: &str) -> String {
    format!("cluster {set_up}\ntimers manual\nnetwork manual\n")
}

fn world(set_up: &str) -> World {
    open_scenario(&text(set_up)).unwrap().session.world().clone()
}

fn search(
    set_up: &str,
    [timeouts, requests, heartbeats, crashes]: Most,
    question: Question,
) -> Search {
    let world = world(set_up);
    let theory = theory(world.protocol().profile().name).unwrap();
    let harms = if question.harms.is_empty() {
        theory.theorems.iter().map(|it| Failure::Invariant(it)).collect()
    } else {
        question.harms
    };
    let bounds = Bounds {
        timeouts: Some(timeouts),
        requests: Some(requests),
        heartbeats: Some(heartbeats),
        crashes: Some(crashes),
        ..question.bounds
    };
    Search::new(&world, theory, &Question { harms, bounds, ..question })
}

fn threads(count: usize) -> Threads {
    Threads {
        count,
        run: |jobs| std::thread::scope(|all| jobs.into_iter().for_each(|it| drop(all.spawn(it)))),
    }
}

fn count(set_up: &str, most: Most, question: Question) -> usize {
    let mut search = search(set_up, most, question);
    search.use_threads(threads(2));
    std::assert_matches!(finish(&mut search), End::Exhausted, "{set_up} {most:?}");
    search.states()
}

fn one_by_one() -> Question {
    Question { ignores_symmetry: true, ..Question::default() }
}

/// With symmetry and without. `docs/find.md` lists some of these counts.
pub const RAFT: [(Most, [usize; 2]); 3] = [
    ([1, 1, 0, 0], [182, 1_069]),
    ([1, 1, 1, 0], [3_480, 20_785]),
    ([2, 1, 0, 0], [99_232, 595_309]),
];

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn raft_has_these_states() {
    for (most, counts) in RAFT {
        assert_eq!([Question::default(), one_by_one()].map(|it| count("raft 3", most, it)), counts);
    }
}

#[test]
#[ignore = "takes a minute unless it is optimized: cargo xtask test --only find"]
fn raft_has_these_states_within_wider_bounds() {
    for (most, counts) in
        [([2, 1, 0, 1], [919_673, 5_517_338]), ([2, 2, 0, 0], [634_880, 3_809_101])]
    {
        assert_eq!([Question::default(), one_by_one()].map(|it| count("raft 3", most, it)), counts);
    }
    assert_eq!(count("raft 3", [2, 1, 1, 0], Question::default()), 3_870_286);
    assert_eq!(
        count("raft 3", [2, 2, 1, 0], Question { is_coarse: true, ..Question::default() }),
        470_251
    );
}

/// The fast model takes steps by itself. A world has to agree with it on every state.
#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn looking_steps_up_sees_what_copying_worlds_sees() {
    let paxos = "paxos proposers=2 acceptors=3 learners=1";
    let sizes = [
        ("raft 3", [1, 1, 0, 0], 1),
        ("raft 3", [1, 0, 0, 1], 0),
        (paxos, [0, 1, 0, 1], 0),
        ("multi-paxos 3", [1, 1, 0, 0], 0),
        ("register 3", [0, 2, 0, 1], 0),
        ("raft 3\nset order fifo", [1, 1, 0, 0], 1),
        ("zab 2", [2, 1, 0, 1], 0),
        ("zab 2\nrule off zab.fifo", [1, 0, 0, 1], 0),
    ];
    for (set_up, most, duplicates) in sizes {
        let question =
            Question { bounds: Bounds { duplicates, ..Bounds::default() }, ..one_by_one() };
        let slow = count(set_up, most, Question { copies_worlds: true, ..question.clone() });
        assert!(slow > 100, "{set_up}: {slow}");
        assert_eq!(count(set_up, most, question), slow, "{set_up} {most:?}");
    }
}

/// Each is found in so many steps, and is a scenario that breaks the same invariant.
#[test]
fn the_shortest_way_replays() {
    let syncs = Question { has_syncs: true, ..Question::default() };
    for (set_up, most, theorem, steps, question) in [
        (
            "raft 3\nrule off raft.votes-of-this-term",
            [3, 0, 0, 0],
            "Election Safety",
            7,
            Question::default(),
        ),
        (
            "raft 3\nrule off raft.persist-vote",
            [2, 0, 0, 1],
            "Election Safety",
            8,
            Question::default(),
        ),
        (
            "raft 3\nrule off raft.commit-never-falls",
            [1, 1, 2, 0],
            "Commit Never Falls",
            8,
            Question::default(),
        ),
        (
            "multi-paxos 3\nrule off multi-paxos.phase-1-quorum",
            [2, 2, 0, 0],
            "Agreement",
            6,
            Question::default(),
        ),
        (
            "zab 3\nset election oracle\nrule off zab.majority",
            [2, 0, 0, 0],
            "One Leader an Epoch",
            2,
            Question::default(),
        ),
        (
            "raft 3\nset disk 1ms\nrule off raft.sync-before-reply",
            [2, 0, 0, 1],
            "Election Safety",
            8,
            syncs,
        ),
    ] {
        let mut search =
            search(set_up, most, Question { harms: vec![Failure::Invariant(theorem)], ..question });
        let End::Found(failure, actions) = finish(&mut search) else { panic!("{set_up}: nothing") };
        assert_eq!((actions.len(), search.depth() + 1), (steps, steps), "{set_up}");
        let scenario = text(set_up) + swarm_export::way(&world(set_up), &actions, failure).as_str();
        assert_eq!(run_scenario(&scenario, "found", false).complaint, "", "{scenario}");
    }
}

#[test]
fn a_search_stops_before_its_memory_runs_out() {
    let mut search = search("raft 3", [9, 9, 9, 9], Question::default());
    let end = search
        .advance(usize::MAX, &Limits { depth: usize::MAX, situations: usize::MAX, bytes: 4 << 20 });
    assert!(matches!(end, Some(End::Memory)) && search.bytes() < 8 << 20 && search.depth() > 4);
}

#[test]
fn more_threads_visit_the_same_states_and_find_the_same_counterexample() {
    let outcome = |count| {
        let mut search = search("raft 3\nrule off raft.persist-vote", [3, 1, 1, 1], one_by_one());
        search.use_threads(threads(count));
        let End::Found(_, actions) = finish(&mut search) else { panic!("no violation") };
        (actions, search.states(), search.checksum())
    };
    let alone = outcome(1);
    assert!(alone.1 > 30_000, "too few states to fill the threads: {}", alone.1);
    assert_eq!(outcome(3), alone);
}
