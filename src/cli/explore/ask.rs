//! `quorarium explore --ask`: "Can this happen?" on the command line.

use super::{Arguments, Most};
use crate::cli::Failure;
use crate::cli::output::{is_closed, progress, say};
use quorarium_core::find::reach::bounds::{MOST, assumptions};
use quorarium_core::find::reach::{Answer, Bounds, Ending, Query, Reach, Report};
use quorarium_core::protocol::value::grouped;
use quorarium_core::session::Session;
use quorarium_core::wording::plural;

/// Answers each question, and returns the exit code: 1 if something can happen, 0 if nothing can, and otherwise 3.
pub fn run(session: &Session, arguments: &Arguments) -> Result<u8, Failure> {
    for condition in &arguments.ask {
        let invalid = |why| Failure::invalid(format!("cannot ask `{condition}`: {why}"));
        session.read_goal(condition).map_err(|error| invalid(error.message))?;
    }
    let (world, bounds) = (session.world(), bounds(session, arguments)?);
    let (scenario, fingerprint) = (session.to_scenario(), session.fingerprint());
    let query =
        Query { scenario, fingerprint, conditions: arguments.ask.clone(), bounds, repairs: false };
    let report = finish(Reach::new(&query).map_err(Failure::invalid)?, arguments);
    say(bounds.sentences(world.protocol().profile().workload));
    say(assumptions(world, bounds, false));
    say(format!("visited {}", plural(grouped(report.states), "state")));
    let answers: Vec<Answer> = (0..arguments.ask.len()).map(|index| report.answer(index)).collect();
    for (condition, answer) in arguments.ask.iter().zip(&answers) {
        say(format!("{condition}: {}", in_words(*answer, &report)?));
    }
    if let Some(schedule) = report.schedules.iter().flatten().next() {
        if schedule.steps > 0 || arguments.out.is_some() {
            arguments.deliver(&format!("{}{}\n", query.scenario, schedule.lines.join("\n")))?;
        }
        return Ok(1);
    }
    Ok(if answers.iter().all(|it| *it == Answer::No) { 0 } else { 3 })
}

/// The bounds that the flags give, and otherwise those of the lab.
fn bounds(session: &Session, arguments: &Arguments) -> Result<Bounds, Failure> {
    let usual = match arguments.ask.iter().all(|it| it.contains("nextLeader")) {
        true => Bounds::of_election(session.world(), 0),
        false => Bounds::usual(session.world()),
    };
    let Most { timeouts, heartbeats, requests, crashes, duplicates } = arguments.most;
    let steps = arguments.depth.map(|it| u8::try_from(it).unwrap_or(u8::MAX));
    let given = [steps, timeouts, heartbeats, requests, Some(crashes), Some(duplicates)];
    let values = std::array::from_fn(|at| given[at].unwrap_or(usual.values()[at]));
    let bounds = Bounds::of(values);
    (bounds.values() == values).then_some(bounds).ok_or_else(|| {
        let [steps, others, ..] = MOST;
        Failure::invalid(format!(
            "with --ask, --depth must be from 1 to {steps}, and the other bounds can be at most {others}"
        ))
    })
}

fn finish(mut reach: Reach, arguments: &Arguments) -> Report {
    (reach.limits.situations, reach.limits.bytes) = (arguments.states, arguments.limits().bytes);
    reach.use_threads(arguments.threads());
    let bar = progress(None, "states");
    while reach.step().ending.is_none() && !is_closed() {
        bar.set_position(reach.report.states);
    }
    reach.report
}

fn in_words(answer: Answer, report: &Report) -> Result<String, Failure> {
    Ok(match answer {
        Answer::AlreadyTrue => "already true".to_string(),
        Answer::Yes(schedule) => format!("yes, in {}", plural(schedule.steps, "step")),
        Answer::No => "no, within these bounds".to_string(),
        Answer::Failed(why) => return Err(Failure::invalid(why)),
        Answer::NotFound | Answer::Open => {
            let is_memory = matches!(report.ending, Some(Ending::Memory(_)));
            let limit = if is_memory { "--memory" } else { "--states" };
            let steps = plural(report.depth, "step");
            format!("not found: reached the {limit} limit. Checked every schedule of up to {steps}")
        }
    })
}
