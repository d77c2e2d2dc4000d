//! The objects that `explore --ask --json` prints. `docs/find.md` describes their fields.

use super::{in_words, scenario_with};
use quorarium_core::ask::search::Search;
use quorarium_core::find::reach::{Answer, Query, Report};
use quorarium_core::session::Session;
use serde_json::{Value, json};

pub fn of_question(search: &Search, session: &Session) -> Value {
    let Search { query, report, .. } = search;
    let answer = |at: usize| {
        let about = search.is_list().then(|| search.names(&[at]));
        of_answer(query, report, at, about, session)
    };

    json!({
        "ask": search.id,
        "question": search.title,
        "says": search.headline(),
        "bounds": query.bounds,
        "states": report.states,
        "answers": Vec::from_iter((0..query.conditions.len()).map(answer)),
    })
}

/// The object for the condition at an index of a query.
pub fn of_condition(query: &Query, report: &Report, at: usize, session: &Session) -> Value {
    json!({
        "ask": query.conditions[at],
        "question": null,
        "says": in_words(report.answer(at), report),
        "bounds": query.bounds,
        "states": report.states,
        "answers": [of_answer(query, report, at, None, session)],
    })
}

fn of_answer(
    query: &Query,
    report: &Report,
    at: usize,
    about: Option<String>,
    session: &Session,
) -> Value {
    let schedule = report.schedules[at].as_ref();
    let answer = match report.answer(at) {
        Answer::AlreadyTrue | Answer::Yes(_) => "yes",
        Answer::No => "no",
        Answer::NotFound | Answer::Open | Answer::Failed(_) => "not-found",
    };

    json!({
        "about": about,
        "condition": query.conditions[at],
        "answer": answer,
        "steps": schedule.map(|it| it.steps),
        "scenario": schedule.map(|it| scenario_with(session, it)),
    })
}
