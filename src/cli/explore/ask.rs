//! `quorarium explore --ask`: "Can this happen?" on the command line.

mod json;

use super::{Arguments, Most};
use crate::cli::Failure;
use crate::cli::output::{is_closed, progress, say};
use quorarium_core::ask::draft::Draft;
use quorarium_core::ask::plan::bounds_of_conditions;
use quorarium_core::ask::question::Question;
use quorarium_core::ask::search::{Row, Search};
use quorarium_core::ask::topics::Topics;
use quorarium_core::find::reach::bounds::{MOST, assumptions};
use quorarium_core::find::reach::{Answer, Bounds, Ending, Query, Reach, Report, Schedule};
use quorarium_core::protocol::value::grouped;
use quorarium_core::scenario::condition::Condition;
use quorarium_core::session::Session;
use quorarium_core::wording::plural;

/// Answers each question, and returns the exit code: 1 if something can happen, 0 if nothing can,
/// and otherwise 3.
pub fn run(session: &Session, arguments: &Arguments) -> Result<u8, Failure> {
    let topics = Topics::of(session.world());

    let mut questions = Vec::new();
    let mut texts = Vec::new();
    let mut conditions = Vec::new();
    for text in &arguments.ask {
        if let Some(question) = Question::named(text, &topics) {
            questions.push(question);
        } else {
            conditions.push(read_condition(text, session, &topics)?);
            texts.push(text.clone());
        }
    }

    // All conditions share one search, but each question has its own bounds.
    let mut reports = Vec::new();
    if !conditions.is_empty() {
        reports.push(ask_conditions(texts, &conditions, session, arguments)?);
    }
    for question in questions {
        let search = search_for(question, session, &topics, arguments)?;
        match arguments.json {
            true => say(json::of_question(&search, session)),
            false => print_answer(&search),
        }
        reports.push(search.report);
    }

    if let Some(schedule) = reports.iter().flat_map(|it| &it.schedules).flatten().next() {
        if !arguments.json && (schedule.steps > 0 || arguments.out.is_some()) {
            arguments.deliver(&scenario_with(session, schedule))?;
        }
        return Ok(1);
    }

    // No condition has a schedule, so all of a search's conditions have the same answer.
    Ok(if reports.iter().all(|it| it.answer(0) == Answer::No) { 0 } else { 3 })
}

/// Reads a condition. If the text looks like the name of a question, the error lists those names.
fn read_condition(text: &str, session: &Session, topics: &Topics) -> Result<Condition, Failure> {
    session.read_goal(text).map_err(|error| {
        // A name is one word, which a subject or the nodes that stay down may follow.
        let word = text.split([':', '~']).next().unwrap_or_default();
        if !word.chars().all(|it| it.is_ascii_alphabetic() || "-_".contains(it)) {
            return Failure::invalid(format!("cannot ask `{text}`: {}", error.message));
        }

        // Without a hyphen, the word may also be a misspelled global, such as `safe`.
        let why = if word.contains('-') { "this state has no such question" } else { &error.message };
        let line = |it: &Question| format!("\n  {:<28}  {}", it.id(topics), it.sentence(topics));
        let list: String = Question::all(topics).iter().map(line).collect();
        Failure::invalid(format!(
            "cannot ask `{text}`: {why}\nGive a condition, or one of these names. After a name, ~NODE keeps that node down.{list}"
        ))
    })
}

/// Searches for all conditions at once, and prints their answers.
fn ask_conditions(
    texts: Vec<String>,
    conditions: &[Condition],
    session: &Session,
    arguments: &Arguments,
) -> Result<Report, Failure> {
    let world = session.world();
    // As in `explore` itself, no node crashes unless a flag allows it.
    let usual = Bounds { crashes: 0, ..bounds_of_conditions(conditions, world) };
    let bounds = stated_bounds(arguments, usual)?.unwrap_or(usual);

    let query = Query {
        scenario: session.to_scenario(),
        fingerprint: session.fingerprint(),
        conditions: texts,
        bounds,
        repairs: false,
    };
    let report = finish(&query, arguments)?;

    if arguments.json {
        (0..conditions.len()).for_each(|at| say(json::of_condition(&query, &report, at, session)));
        return Ok(report);
    }

    say(bounds.sentences(world.protocol().profile().workload));
    say(assumptions(world, bounds, false));
    say(format!("visited {}", plural(grouped(report.states), "state")));
    for (at, condition) in query.conditions.iter().enumerate() {
        say(format!("{condition}: {}", in_words(report.answer(at), &report)));
    }
    Ok(report)
}

/// Answers a question as the lab does, which may widen the default bounds after a No.
fn search_for(
    question: Question,
    session: &Session,
    topics: &Topics,
    arguments: &Arguments,
) -> Result<Search, Failure> {
    let mut draft = Draft::default();
    draft.choose(Some(question));
    draft.bounds = stated_bounds(arguments, draft.plan(topics, session.world()).bounds)?;
    draft.has_own_bounds = draft.bounds.is_some();

    let invalid = |id: String, why: String| Failure::invalid(format!("cannot ask `{id}`: {why}"));
    loop {
        let plan = draft.plan(topics, session.world());
        let search = plan.check(session).and_then(|()| Search::new(session, topics, &draft, plan));
        let mut search = search.map_err(|why| invalid(draft.id(topics), why))?;
        search.hear(finish(&search.query, arguments)?);

        match search.wider_bounds().filter(|it| *it != search.query.bounds) {
            Some(wider) => draft.bounds = Some(wider),
            None => return Ok(search),
        }
    }
}

/// Prints the sentences of the lab's answer, and always the bounds.
fn print_answer(search: &Search) {
    let lead_up = |condition: usize| search.lead_ups[condition].as_deref().unwrap_or_default();

    let mut lines = Vec::new();
    if search.is_list() {
        for Row { names, verdict, condition } in search.rows() {
            lines.push(format!("{names}: {verdict}. {}", lead_up(condition)));
        }
    } else {
        lines.push(lead_up(0).to_string());
    }
    lines.extend([search.meaning.clone(), search.explanation(), search.scope.clone()]);

    say(format!("{} {}", search.title, search.headline()));
    for line in lines.iter().filter(|it| !it.is_empty()) {
        say(format!("  {}", line.trim_end()));
    }
}

/// The default bounds with those that the flags state, or `None` if they state none.
fn stated_bounds(arguments: &Arguments, usual: Bounds) -> Result<Option<Bounds>, Failure> {
    let Most { timeouts, heartbeats, requests, crashes, duplicates } = arguments.most;
    let steps = arguments.depth.map(|it| u8::try_from(it).unwrap_or(u8::MAX));
    let stated = [steps, timeouts, heartbeats, requests, crashes, duplicates];

    let values = std::array::from_fn(|at| stated[at].unwrap_or(usual.values()[at]));
    let bounds = Bounds::of(values);
    if bounds.values() != values {
        let [steps, others, ..] = MOST;
        return Err(Failure::invalid(format!(
            "with --ask, --depth must be from 1 to {steps}, and the other bounds can be at most {others}"
        )));
    }

    Ok(stated.iter().any(Option::is_some).then_some(bounds))
}

/// Runs a search to its end, or until nobody reads the output any more.
fn finish(query: &Query, arguments: &Arguments) -> Result<Report, Failure> {
    let mut reach = Reach::new(query).map_err(Failure::invalid)?;
    reach.limits.situations = arguments.states;
    reach.limits.bytes = arguments.limits().bytes;
    reach.use_threads(arguments.threads());

    let bar = progress(None, "states");
    while reach.step().ending.is_none() && !is_closed() {
        bar.set_position(reach.report.states);
    }

    match reach.report.ending {
        Some(Ending::Failed(why)) => Err(Failure::invalid(why)),
        _ => Ok(reach.report),
    }
}

/// The session's scenario, continued with a schedule.
fn scenario_with(session: &Session, schedule: &Schedule) -> String {
    format!("{}{}\n", session.to_scenario(), schedule.lines.join("\n"))
}

fn in_words(answer: Answer, report: &Report) -> String {
    match answer {
        Answer::AlreadyTrue => "already true".to_string(),
        Answer::Yes(schedule) => format!("yes, in {}", plural(schedule.steps, "step")),
        Answer::No => "no, within these bounds".to_string(),
        Answer::NotFound | Answer::Open | Answer::Failed(_) => {
            let is_memory = matches!(report.ending, Some(Ending::Memory(_)));
            let limit = if is_memory { "--memory" } else { "--states" };
            let steps = plural(report.depth, "step");
            format!("not found: reached the {limit} limit. Checked every schedule of up to {steps}")
        }
    }
}
