//! Two-phase commit against the TLA+ specification `TCommit`, whose states are the combinations of participant states.

use super::finish;
use crate::support::sweep;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_engine::model_checker::{Bounds, End, Question, Search, Watch};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocols::theory;
use quorarium_engine::sim::swarm::Failure;
use quorarium_engine::sim::world::World;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The first letter of each participant's state: working, prepared, committed or aborted.
type States = [char; 3];

/// The states that the specification's actions reach.
fn specified() -> BTreeSet<States> {
    let (mut all, mut open) = (BTreeSet::new(), vec![['w'; 3]]);
    while let Some(states) = open.pop() {
        if !all.insert(states) {
            continue;
        }
        let can_commit = states.iter().all(|it| matches!(it, 'p' | 'c'));
        let can_abort = !states.contains(&'c');
        for index in 0..3 {
            let actions = [
                ('w', 'p', true),
                ('p', 'c', can_commit),
                ('w', 'a', can_abort),
                ('p', 'a', can_abort),
            ];
            for (_, to, _) in
                actions.into_iter().filter(|(from, _, can)| *can && states[index] == *from)
            {
                let mut next = states;
                next[index] = to;
                open.push(next);
            }
        }
    }
    all
}

/// The participants' states according to their disks, so that a crashed participant has one too.
fn states(world: &World) -> States {
    ["P1", "P2", "P3"].map(|name| {
        let records = world.variable(world.cluster().node(name).unwrap(), "records");
        let Some(Value::List(records)) = records else { panic!("{name} has no records") };
        records.last().map_or('w', |it| it.to_string().chars().next().unwrap())
    })
}

/// Searches every schedule within the bounds, checks the invariants, and returns the states that occur.
fn reached(setup: &str, timeouts: u8, crashes: u8) -> BTreeSet<States> {
    let text = format!("cluster two-phase-commit 3\n{setup}\ntimers manual\nnetwork manual\n");
    let world = open_scenario(&text).unwrap().session.world().clone();
    let theory = theory("two-phase-commit").unwrap();
    let seen = Rc::new(RefCell::new(BTreeSet::from([states(&world)])));
    let watch: Watch = Rc::new({
        let seen = Rc::clone(&seen);
        move |world, _| {
            seen.borrow_mut().insert(states(world));
            false
        }
    });
    let [timeouts, requests, crashes] = [timeouts, 1, crashes].map(Some);
    let question = Question {
        harms: theory.theorems.iter().map(|it| Failure::Invariant(it)).collect(),
        bounds: Bounds { timeouts, requests, crashes, ..Bounds::default() },
        ..Question::default()
    };
    let mut search = Search::watching(&world, theory, &question, Some(watch));
    std::assert_matches!(finish(&mut search), End::Exhausted);
    println!("{setup:?}: {} states", search.states());
    seen.take()
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_participants_reach_exactly_the_34_states_of_tcommit() {
    assert_eq!(specified().len(), 34);
    assert_eq!(reached("", 1, sweep::is_large().into()), specified());
}

/// Purdue's exercise asks whether one participant can vote to abort while another passes on a commit.
#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_participant_commits_if_one_votes_no() {
    let all = reached("set cooperative on\ngiven P3 vote=no", sweep::is_large().into(), 0);
    assert!(all.contains(&['p', 'p', 'a']) && all.iter().all(|states| !states.contains(&'c')));
}
