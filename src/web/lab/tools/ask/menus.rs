//! Draws a question as a sentence with menus. Each option names the whole question that choosing it leads to.

use quorarium_core::ask::question::{Question, Subject};
use quorarium_core::ask::topics::Topics;
use quorarium_core::language::tr;
use yew::prelude::*;

pub fn view(question: Option<&Question>, topics: &Topics) -> Html {
    let chosen = question.map(|it| it.id(topics)).unwrap_or_default();
    let menu = |name: &'static str, label: &'static str, options: Vec<(Question, String)>| {
        let option = |(question, words): (Question, String)| {
            let id = question.id(topics);
            // A menu that the reader has used ignores the attribute `selected`, but not a new option that has it.
            html! { <option key={format!("{id} {}", id == chosen)} selected={id == chosen} value={id.clone()}>{ words }</option> }
        };
        let prompt = question.is_none().then(|| html! {
            <option key="none" selected=true disabled=true value="">{ tr!("Choose a question…") }</option>
        });
        html! {
            <select class="field" {name} aria-label={label} data-do="explore choose {}">
                { for prompt.into_iter().chain(options.into_iter().map(option)) }
            </select>
        }
    };
    html! {
        <div class="sentence" role="group" aria-label={tr!("Question")}>
            { menu("subject", tr!("Subject"), subjects(question, topics)) }
            if let Some(question) = question {
                <span>
                    { menu("predicate", tr!("What happens"), predicates(question, topics)) }
                    if question.down.is_empty() { { "?" } }
                </span>
                if let Some(premise) = question.premise() {
                    <span>
                        { menu("premise", tr!("Assumption"), vec![
                            (question.clone(), premise),
                            (Question { down: Vec::new(), ..question.clone() }, tr!("with all nodes").into()),
                        ]) }
                        { "?" }
                    </span>
                }
            }
        </div>
    }
}

/// Another subject keeps the predicate if it has that one too.
fn subjects(question: Option<&Question>, topics: &Topics) -> Vec<(Question, String)> {
    let is_chosen = |subject: &Subject| question.is_some_and(|it| it.subject == *subject);
    let option = |subject: Subject| {
        let (predicates, words) = (subject.predicates(topics), subject.words(topics));
        let kept = question.filter(|it| predicates.contains(&it.predicate));
        let predicate = kept.map_or(&predicates[0], |it| &it.predicate).clone();
        (
            Question {
                subject,
                predicate,
                down: kept.map(|it| it.down.clone()).unwrap_or_default(),
            },
            words,
        )
    };
    let listed =
        Subject::all(topics).into_iter().filter(|it| it.is_listed(topics) || is_chosen(it));
    listed.map(option).collect()
}

fn predicates(question: &Question, topics: &Topics) -> Vec<(Question, String)> {
    let option = |predicate| {
        let question = Question { predicate, ..question.clone() };
        let words = question.predicate_words(topics);
        (question, words)
    };
    question.subject.predicates(topics).into_iter().map(option).collect()
}
