//! Finds the listed questions that are about the same variables as a typed condition.
//!
//! A theorem is found only by its name, so a condition that restates one gets no verdict. Its listed
//! question has the answer.

use super::plan::Plan;
use super::proof;
use super::question::{Question, QuestionSubject};
use super::topics::Topics;
use crate::scenario::condition::{Condition, Expr};
use crate::session::Session;
use crate::tools::find_bug::random_runs::first_run;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::translation::tr;

const SHOWN_MAX: usize = 3;

/// A listed question, and its answer as far as that is known without a long search.
#[derive(Clone, Debug, PartialEq)]
pub struct Related {
    /// The question's name in an address.
    pub id: String,
    pub sentence: String,
    /// The answer in a few words, if a proof or a short run has it.
    pub answer: Option<&'static str>,
    /// The reason, if it is impossible.
    pub reason: String,
}

/// The questions whose variables are most like those of a condition, best first.
pub(super) fn of(text: &str, session: &Session) -> Vec<Related> {
    let Ok(typed) = session.read_goal(text) else { return Vec::new() };
    let topics = Topics::of(session.world());
    let wanted = variables(&typed, session, &topics);

    let mut ranked: Vec<(usize, Question, Condition)> = Vec::new();
    for question in Question::all(&topics) {
        // A question about one node or entry would crowd out the general ones.
        if question.is_list()
            || matches!(question.subject, QuestionSubject::Node(_) | QuestionSubject::Entry(_))
        {
            continue;
        }
        let goal = Plan::of(&question, &topics, session.world()).goals.pop();
        let Some(Ok(condition)) = goal.map(|(_, it)| it.parse::<Condition>()) else { continue };

        let own = variables(&condition, session, &topics);
        let shared = own.iter().filter(|it| wanted.contains(it)).count();
        let is_new = condition != typed && ranked.iter().all(|(.., known)| *known != condition);
        if shared > 0 && is_new {
            ranked.push((100 * shared / (own.len() + wanted.len() - shared), question, condition));
        }
    }

    // A proof says more about a condition that no run has reached than another Yes does.
    let conditions: Vec<Condition> = ranked.iter().map(|(.., it)| it.clone()).collect();
    let proofs = proof::of(session, &conditions, NodeSet::EMPTY);
    let mut ranked: Vec<_> = ranked.into_iter().zip(proofs).collect();
    ranked.sort_by_key(|((likeness, ..), proof)| (proof.is_none(), usize::MAX - likeness));

    let answered = ranked.into_iter().take(SHOWN_MAX).map(|((_, question, condition), proof)| {
        let answer = match proof {
            Some(_) => Some(tr!("No, that is impossible")),
            None => first_run(session, &condition.to_string()).map(|_| tr!("Yes")),
        };
        let reason = proof.map(|it| it.reason).unwrap_or_default();
        Related { id: question.id(&topics), sentence: question.sentence(&topics), answer, reason }
    });
    answered.collect()
}

/// The variables and the globals that a condition reads, also by way of an invariant.
fn variables(condition: &Condition, session: &Session, topics: &Topics) -> Vec<String> {
    let mut read: Vec<&str> = Vec::new();
    for term in condition.terms().into_iter().flatten() {
        match term {
            Expr::Path(path) => {
                read.extend(path.tail.iter().chain([&path.head]).map(|it| &*it.name))
            }
            Expr::Holds(name) => {
                let row = topics.protocol.invariant_variables.iter().find(|(it, _)| it == name);
                read.extend(row.into_iter().flat_map(|(_, variables)| *variables));
            }
            _ => {}
        }
    }

    // In `role = leader`, the word is a value.
    let has_role = read.contains(&"role");
    let mut known = [session.facts().variable_names(), session.facts().global_names()].concat();
    known.retain(|name| read.contains(&name.as_str()) && !(has_role && name == "leader"));
    known
}
