//! The questions that each protocol offers, and their conditions.

use super::draft::sentence;
use super::grid::Grid;
use super::plan::Plan;
use super::question::{Predicate, Question};
use super::topics::Topics;
use crate::scenario::diagnostic::Diagnostic;
use crate::session::Session;
use crate::session::opening::open::open_scenario;
use crate::tools::find_bug::reach::Bounds;
use quorarium_engine::protocols::PROTOCOLS;

/// The example of a protocol's grid, or else a new cluster.
fn example(protocol: &str) -> Session {
    let session = open_scenario(&format!("cluster {protocol} 4")).unwrap().session;
    let Some(mut grid) = Grid::of(&session) else { return session };

    grid.fill_in_example();
    grid.open().unwrap()
}

/// This fails if a protocol declares a variable or an invariant that it does not have.
#[test]
fn every_question_about_every_example_is_valid_and_not_yet_true() {
    for entry in &PROTOCOLS {
        let session = example(entry.name);
        let topics = Topics::of(session.world());
        let all = Question::all(&topics);
        let common = Question::common(&topics);
        let has_grid = topics.protocol.grid.is_some();
        assert!(!has_grid || all.len() >= 4 + topics.invariants.len(), "{}", entry.name);

        // A protocol may have invariants that no search can check.
        for question in all.iter().filter(|it| has_grid || common.contains(it)) {
            for (_, text) in Plan::of(question, &topics, session.world()).goals {
                let condition =
                    session.read_goal(&text).unwrap_or_else(|it| panic!("{text}: {it:?}"));
                // An example may already show one of its protocol's own outcomes.
                let is_declared = matches!(question.predicate, Predicate::Declared(_));
                assert!(!condition.holds(session.facts()).unwrap() || is_declared, "{text}");
            }
        }
    }
}

#[test]
fn a_condition_gets_the_bounds_of_an_election_only_if_it_reads_the_winner() {
    let session = example("raft");
    let world = session.world();
    let bounds = |text| Plan::of_condition(text, &Topics::of(world), world).bounds;

    assert_eq!(bounds("S1.up and not nextLeader = S2"), Bounds::of_election(world, 0));
    assert_eq!(bounds("S1.log contains \"nextLeader\""), Bounds::usual(world));
}

#[test]
fn an_error_is_capitalized_unless_it_starts_with_a_word_of_the_condition() {
    for (message, expected) in [
        ("unknown node \"Z\"", "Unknown node \"Z\"."),
        ("unexpected \"=\"", "Unexpected \"=\"."),
        ("role can never hold that", "role can never hold that."),
        ("count() cannot be nested", "count() cannot be nested."),
    ] {
        assert_eq!(sentence(Diagnostic::invalid(message), "count(role = Z) = = 1"), expected);
    }
}

#[test]
fn a_condition_with_a_constant_result_is_rejected_with_the_reason() {
    let session = open_scenario("cluster raft S1 S2 S3").unwrap().session;
    for (condition, says) in
        [("S1.log[0] = 1", "indexes start at 1"), ("S1.log[0] != 1", "indexes start at 1")]
    {
        assert!(session.read_goal(condition).unwrap_err().message.contains(says), "{condition}");
    }
    assert!(session.read_goal("committed contains y=2 or S1.state[x] = 1").is_ok());
}
