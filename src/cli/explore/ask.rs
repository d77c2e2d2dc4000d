//! `quorarium explore --ask`: "Can this happen?" on the command line.

mod json;

use super::{Arguments, Most};
use crate::cli::Failure;
use crate::cli::output::{is_closed, progress, say};
use quorarium_core::explain::sources::source_name;
use quorarium_core::scenario::condition::Condition;
use quorarium_core::session::Session;
use quorarium_core::tools::can_this_happen::draft::{Draft, is_prose};
use quorarium_core::tools::can_this_happen::question::Question;
use quorarium_core::tools::can_this_happen::related::Related;
use quorarium_core::tools::can_this_happen::search::{Row, Search, Verdict};
use quorarium_core::tools::can_this_happen::topics::Topics;
use quorarium_core::tools::find_bug::inquiry::{Inquiry, Task};
use quorarium_core::tools::find_bug::reach::bounds::{MOST, Stated};
use quorarium_core::tools::find_bug::reach::{Ending, Report, Schedule};

/// Answers each question, and returns the exit code: 1 if something can happen, otherwise 3 if a
/// search did not finish, and otherwise 0.
pub fn run(session: &Session, arguments: &Arguments) -> Result<u8, Failure> {
    let topics = Topics::of(session.world());
    let stated = stated_bounds(arguments)?;
    let searches = arguments.ask.iter().map(|text| prepare(text, session, &topics, stated));
    let mut searches = searches.collect::<Result<Vec<_>, _>>()?;

    for search in &mut searches {
        if search.is_running {
            search.hear(finish(&search.task, arguments)?);
        }
        match arguments.json {
            true => say(json::of(search, session)),
            false => print_answer(search),
        }
    }

    if let Some(schedule) = searches.iter().flat_map(|it| &it.report.schedules).flatten().next() {
        if !arguments.json && (schedule.steps > 0 || arguments.out.is_some()) {
            arguments.deliver(&scenario_with(session, schedule))?;
        }
        return Ok(1);
    }

    let is_unfinished = |it| !matches!(it, Verdict::Impossible | Verdict::NotFound);
    Ok(if searches.iter().any(|it| it.has_verdict(is_unfinished)) { 3 } else { 0 })
}

/// Prepares the search for a question's name or a condition, as the lab does.
fn prepare(
    text: &str,
    session: &Session,
    topics: &Topics,
    stated: Stated,
) -> Result<Search, Failure> {
    let mut draft = Draft::default();
    match Question::named(text, topics) {
        Some(question) => draft.choose(Some(question)),
        None => {
            read_condition(text, session, topics)?;
            draft.type_condition(text);
        }
    }
    draft.stated = stated;

    let plan = draft.plan(topics, session.world());
    let search = plan.check(session).and_then(|()| Search::new(session, topics, &draft, plan));
    search.map_err(|why| Failure::invalid(format!("cannot ask `{text}`: {why}")))
}

/// Reads a condition. If the text looks like the name of a question, the error lists those names.
fn read_condition(text: &str, session: &Session, topics: &Topics) -> Result<Condition, Failure> {
    session.read_goal(text).map_err(|error| {
        // A name is one word, which a subject or the nodes that stay down may follow.
        let word = text.split([':', '~']).next().unwrap_or_default();
        let is_name = word.chars().all(|it| it.is_ascii_alphabetic() || "-_".contains(it));
        let is_sentence = is_prose(text) && text.trim().contains(' ');
        if !is_name && !is_sentence {
            return Failure::invalid(format!("cannot ask `{text}`: {}", error.message));
        }

        // Without a hyphen, the word may also be a misspelled global, such as `safe`.
        let why = match () {
            () if is_sentence => "--ask takes no sentences",
            () if word.contains('-') => "this state has no such question",
            () => &error.message,
        };
        let line = |it: &Question| format!("\n  {:<28}  {}", it.id(topics), it.sentence(topics));
        let list: String = Question::all(topics).iter().map(line).collect();
        Failure::invalid(format!(
            "cannot ask `{text}`: {why}\nGive a condition, or one of these names. After a name, ~NODE keeps that node down.{list}"
        ))
    })
}

/// Prints the sentences of the lab's answer.
fn print_answer(search: &Search) {
    let mut lines = Vec::new();
    for Row { names, verdict, condition } in search.rows() {
        let reasons = reasons(search, condition);
        match search.is_list() {
            true => lines.push(format!("{names}: {verdict}. {}", reasons.join(" "))),
            false => lines.extend(reasons),
        }
    }
    for proof in search.proofs.iter().flatten() {
        if !lines.contains(&proof.assumes) {
            lines.push(proof.assumes.clone());
        }
    }
    lines.extend(leads(search));
    lines.extend([search.meaning.clone(), search.explanation(), search.left_out(), search.scope()]);

    say(match search.question {
        Some(_) => format!("{} {}", search.title, search.headline()),
        None => format!("{}: {}", search.title, search.headline().to_lowercase()),
    });
    for line in lines.iter().filter(|it| !it.is_empty()) {
        say(format!("  {}", line.trim_end()));
    }
}

/// Where to look next after a search without a verdict.
fn leads(search: &Search) -> Vec<String> {
    let mut lines = Vec::new();
    for dormant in search.dormant_rules() {
        let advice = dormant.advice().map(|it| format!("{it}, and ask again."));
        lines.push(format!("{} {}", dormant.sentence(), advice.unwrap_or_default()));
    }

    for case in search.known_bugs() {
        lines.push(format!(
            "Find a bug has a counterexample without {}, at {}: {}.",
            case.rule.id,
            case.address(),
            case.description()
        ));
    }

    for Related { id, sentence, answer, reason, .. } in &search.related {
        let answer = answer.map(|it| format!("{it}. {reason}")).unwrap_or_default();
        lines.push(format!("About the same variables (--ask '{id}'): {sentence} {answer}"));
    }
    lines
}

/// What happens in the run for a condition, or else why there is no such run.
fn reasons(search: &Search, goal: usize) -> Vec<String> {
    let mut reasons = Vec::from_iter(search.lead_ups[goal].clone());
    if let Some(proof) = &search.proofs[goal] {
        reasons.push(format!(
            "{} ({}).",
            proof.reason.trim_end_matches('.'),
            source_name(&proof.source)
        ));
        reasons.extend(proof.votes.iter().map(|it| it.says.clone()));
    }

    reasons.extend(search.attempts[goal].iter().map(|it| it.says.clone()));
    reasons
}

fn stated_bounds(arguments: &Arguments) -> Result<Stated, Failure> {
    let Most { timeouts, heartbeats, requests, crashes, duplicates } = arguments.most;
    let steps = arguments.depth.map(|it| u8::try_from(it).unwrap_or(u8::MAX));
    let stated = [steps, timeouts, heartbeats, requests, crashes, duplicates];

    if steps == Some(0) || stated.iter().zip(MOST).any(|(bound, most)| *bound > Some(most)) {
        let [steps, others, ..] = MOST;
        return Err(Failure::invalid(format!(
            "with --ask, --depth must be from 1 to {steps}, and the other bounds can be at most {others}"
        )));
    }
    Ok(stated)
}

/// Runs a search to its end, or until nobody reads the output any more.
fn finish(task: &Task, arguments: &Arguments) -> Result<Report, Failure> {
    let mut inquiry = Inquiry::new(task).map_err(Failure::invalid)?;
    inquiry.limits = arguments.limits();
    inquiry.threads = Some(arguments.threads());

    let bar = progress(None, "states");
    while inquiry.step().ending.is_none() && !is_closed() {
        bar.set_position(inquiry.report.states);
    }

    match inquiry.report.ending {
        Some(Ending::Failed(why)) => Err(Failure::invalid(why)),
        _ => Ok(inquiry.report),
    }
}

/// The session's scenario, continued with a schedule.
fn scenario_with(session: &Session, schedule: &Schedule) -> String {
    format!("{}{}\n", session.to_scenario(), schedule.lines.join("\n"))
}
