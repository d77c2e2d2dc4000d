//! The ways in which tests get a session from a scenario's text.

use quorarium_core::scenario::parse::parse;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::opening::setup;
use quorarium_core::session::reporting::runner::end_of_scenario;

/// Opens a scenario as a lab does. Every statement must succeed.
#[track_caller]
pub fn open(text: &str) -> Session {
    let opened = open_scenario(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    assert_eq!(opened.problems, [], "{text}");
    opened.session
}

/// Like [`open`], for statements that semicolons separate.
#[track_caller]
pub fn open_inline(statements: &str) -> Session {
    open(&statements.replace("; ", "\n"))
}

/// Like [`open`], for a generated scenario that may have a problem.
pub fn try_open(text: &str) -> Option<Session> {
    let opened = open_scenario(text).ok()?;
    opened.problems.is_empty().then_some(opened.session)
}

/// Runs a scenario as the command line does. All of its checks must pass.
#[track_caller]
pub fn run(text: &str) -> Session {
    end_of_scenario(text, "test").unwrap_or_else(|outcome| panic!("{}\n{text}", outcome.complaint))
}

/// Like [`run`], for statements that semicolons separate.
#[track_caller]
pub fn run_inline(statements: &str) -> Session {
    run(&statements.replace("; ", "\n"))
}

/// Sets up a scenario's cluster, and performs none of its other statements.
#[track_caller]
pub fn start(text: &str) -> Session {
    let scenario = parse(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
    Session::open(&scenario).unwrap_or_else(|error| panic!("{error:?}\n{text}"))
}

/// Performs a scenario's statements one by one, as a reader would. Each must succeed.
#[track_caller]
pub fn replay(text: &str) -> Session {
    let mut session = start(text);
    for (line, statement) in setup::after_setup(&parse(text).unwrap()) {
        session.perform(statement).unwrap_or_else(|error| panic!("line {line}: {error:?}\n{text}"));
    }
    session
}

/// The blocks with which the manual's page on embedding begins.
pub fn manual_figures() -> Vec<String> {
    let page = include_str!("../../docs/embedding.md").replace("\n    ", "\n");
    let blocks = page.split("```quorarium\n").skip(1);
    blocks.map(|it| it.split("```").next().unwrap().to_string()).collect()
}
