//! The objects that `explore --ask --json` prints. `docs/find.md` describes their fields.

use super::scenario_with;
use quorarium_core::session::Session;
use quorarium_core::tools::can_this_happen::search::{Search, Verdict};
use quorarium_core::tools::find_bug::Case;
use serde_json::{Value, json};

pub fn of(search: &Search, session: &Session) -> Value {
    let answers = (0..search.goals.len()).map(|goal| of_answer(search, goal, session));

    json!({
        "ask": search.id,
        "question": search.question.as_ref().map(|_| &search.title),
        "says": search.headline(),
        "bounds": search.bounds(),
        "states": search.report.states,
        "runs": search.report.runs,
        "omits": Some(search.left_out()).filter(|it| !it.is_empty()),
        "needs": Vec::from_iter(search.dormant_rules().iter().map(|it| {
            json!({ "rule": it.rule.id, "says": it.sentence(), "statements": it.statements() })
        })),
        "counterexamples": Vec::from_iter(search.known_bugs().iter().map(Case::address)),
        "related": Vec::from_iter(search.related.iter().map(|it| {
            json!({ "ask": it.id, "question": it.sentence, "says": it.answer })
        })),
        "answers": Vec::from_iter(answers),
    })
}

fn of_answer(search: &Search, goal: usize, session: &Session) -> Value {
    let answer = match search.verdict(goal) {
        Verdict::AlreadyTrue | Verdict::Yes => "yes",
        Verdict::Impossible => "impossible",
        Verdict::NotFound => "not-found",
        Verdict::Unfinished | Verdict::Open | Verdict::Failed => "unfinished",
    };
    let schedule = search.report.schedules[goal].as_ref();
    let proof = search.proofs[goal].as_ref();
    let attempt = search.attempts[goal].as_ref();

    json!({
        "about": search.is_list().then(|| search.names(&[goal])),
        "condition": search.goals[goal].1,
        "answer": answer,
        "steps": schedule.map(|it| it.steps),
        "scenario": schedule.map(|it| scenario_with(session, it)),
        "proof": proof.map(|it| json!({ "reason": it.reason, "source": it.source, "assumes": it.assumes })),
        "attempt": attempt.map(|it| json!({ "says": it.says, "scenario": scenario_with(session, &it.schedule) })),
    })
}
