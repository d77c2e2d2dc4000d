//! `quorarium test`: runs an exercise's tests on a learner's node, which is a JavaScript file or a process.

mod answers;
mod newer_syntax;
mod pipe;
mod process;
mod watchdog;

use super::Failure;
use super::input::{Input, Limits};
use super::output::{is_closed, progress, protect, save, say, warn};
use process::Process;
use quorarium_core::catalog::own_node::{NodeCode, quickjs};
use quorarium_core::session::opening::recording::record;
use quorarium_core::tools::exercise::failed::Failed;
use quorarium_core::tools::exercise::plan::Plan;
use quorarium_core::tools::exercise::report::{Layer, Report, Verdict};
use quorarium_core::tools::exercise::suites::Suites;
use quorarium_core::tools::exercise::tester::Tester;
use quorarium_engine::protocol::code::Fault;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use watchdog::Watched;

const PYTHON_ADAPTER: &str = include_str!("../../content/python/quorarium.py");
const PYTHON_EXAMPLE: &str = include_str!("../../content/python/raft.py");

#[derive(clap::Args)]
pub struct Arguments {
    /// Your node, as a JavaScript file.
    #[arg(conflicts_with_all = ["command", "python_adapter", "python_example"])]
    file: Option<PathBuf>,
    /// Your node in any other language, as a command that speaks the line protocol, such as `python3 node.py`.
    #[arg(last = true)]
    command: Vec<OsString>,
    /// The tests to run: primary-backup for a primary and a backup; elections, replication, repair, figure-8 or crashes for a Raft, each of which includes those before it; any-log or any-log-crashes for any other replicated log.
    #[arg(long, value_name = "NAME", default_value = "crashes")]
    exercise: String,
    /// Run only this layer of the tests.
    #[arg(long, value_parser = ["rules", "stories", "search"])]
    layer: Option<String>,
    /// The number of events to search, instead of the exercise's own number.
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..))]
    events: Option<u64>,
    /// The seed of the search's first run.
    #[arg(long, default_value_t = 1)]
    seed: u32,
    /// Report every rule and story that fails, instead of stopping at the first.
    #[arg(long)]
    keep_going: bool,
    /// Read the test suites from this folder, instead of using the built-in ones.
    #[arg(long, value_name = "FOLDER")]
    tests: Option<PathBuf>,
    /// Where to write the failing run, as a scenario.
    #[arg(long, value_name = "FILE", default_value = "failure.scenario")]
    out: PathBuf,
    /// Print the module for writing a node in Python, which you save as quorarium.py.
    #[arg(long, conflicts_with_all = ["command", "python_example"])]
    python_adapter: bool,
    /// Print a Raft in Python that uses that module.
    #[arg(long, conflicts_with = "command")]
    python_example: bool,
}

/// Runs the tests and returns the exit code.
pub fn run(arguments: &Arguments, limits: Limits) -> Result<u8, Failure> {
    for input in arguments.command.iter().map(Path::new).chain(arguments.file.as_deref()) {
        protect(input, &arguments.out)?;
    }

    match (&arguments.file, arguments.command.split_first()) {
        _ if arguments.python_adapter => super::print(PYTHON_ADAPTER),
        _ if arguments.python_example => super::print(PYTHON_EXAMPLE),
        (Some(file), _) => test_file(arguments, &arguments.plan(limits)?, file, limits),
        (None, Some((program, rest))) => {
            let process = Rc::new(Process::new(program, rest));
            let outcome = test_process(arguments, &arguments.plan(limits)?, &process);
            process.end();
            process.breakdown().map_or(outcome, |why| Err(Failure::invalid(why)))
        }
        (None, None) => Err(Failure::invalid(
            "there is no node to test: name a JavaScript file, or put a command after --, as in `quorarium test -- python3 node.py`",
        )),
    }
}

fn test_file(
    arguments: &Arguments,
    plan: &Plan,
    file: &Path,
    limits: Limits,
) -> Result<u8, Failure> {
    let input = Input::read(file, limits)?;
    let in_file = |fault: Fault| {
        let line = fault.line.map(|line| format!(":{line}")).unwrap_or_default();
        Failure::invalid(format!("{}{line}: {}", input.name, printable(&fault.message)))
    };
    let watched = Watched::new(quickjs::compile(&input.text).map_err(in_file)?);
    let code = NodeCode::new(Rc::new(watched)).map_err(in_file)?;
    for (line, what) in newer_syntax::find(&input.text) {
        warn(format!(
            "{}:{line}: warning: the web page's interpreter does not support {what}, so this code may fail there. Write it in another way.",
            input.name
        ));
    }
    let reports = test(arguments, plan, &code, &print).map_err(in_file)?;
    conclude(&reports, &arguments.out, |failed| Ok(format!("{}code\n{}", failed.run(), input.text)))
}

fn test_process(arguments: &Arguments, plan: &Plan, process: &Rc<Process>) -> Result<u8, Failure> {
    let invalid =
        |why: String| Failure::invalid(format!("{}: {}", process.name(), printable(&why)));
    let in_process = |fault: Fault| invalid(fault.to_string());
    let code = NodeCode::new(process.clone()).map_err(in_process)?;
    // If the process has broken down, the error says so, and the layers' results mean nothing.
    let show = |report: &Report| {
        if process.breakdown().is_none() {
            print(report);
        }
    };
    let reports = test(arguments, plan, &code, &show).map_err(in_process)?;
    conclude(&reports, &arguments.out, |failed| {
        process.begin_recording();
        record(failed.run(), process.clone()).map_err(|error| {
            invalid(format!("the failing run cannot be recorded. {}", error.sentence()))
        })
    })
}

/// Runs a plan, and shows each report that is worth reading as soon as it is ready.
fn test(
    arguments: &Arguments,
    plan: &Plan,
    code: &NodeCode,
    show: &dyn Fn(&Report),
) -> Result<Vec<Report>, Fault> {
    let mut reports = Vec::new();
    for part in if arguments.keep_going { one_by_one(plan) } else { vec![plan.clone()] } {
        let report = finish(Tester::new(&part, code, &[], arguments.seed)?);
        if !arguments.keep_going || !report.has_passed() || part.search.events > 0 {
            show(&report);
        }
        reports.push(report);
    }
    if arguments.keep_going {
        let passed = reports.iter().filter(|report| report.has_passed()).count();
        say(format!("Passed {passed} of {} tests.", reports.len()));
    }
    Ok(reports)
}

impl Arguments {
    fn plan(&self, limits: Limits) -> Result<Plan, Failure> {
        let suites = match &self.tests {
            Some(folder) => Suites::read(&|path| {
                let input = Input::read(&folder.join(path), limits);
                input.map(|it| it.text).map_err(|it| it.message)
            }),
            None => Suites::built_in(),
        };
        let mut plan = suites.and_then(|it| it.plan(&self.exercise)).map_err(Failure::invalid)?;
        let runs = |layer| self.layer.as_deref().is_none_or(|only| only == layer);
        plan.rules.retain(|_| runs("rules"));
        plan.stories.retain(|_| runs("stories"));
        plan.search.events =
            if runs("search") { self.events.unwrap_or(plan.search.events) } else { 0 };
        if plan.rules.is_empty() && plan.stories.is_empty() && plan.search.events == 0 {
            return Err(Failure::invalid(format!("{} has no tests in that layer", self.exercise)));
        }
        Ok(plan)
    }
}

/// A plan for each rule and each story, and one for the search.
fn one_by_one(plan: &Plan) -> Vec<Plan> {
    let search = Plan { rules: Vec::new(), stories: Vec::new(), search: plan.search.clone() };
    let mut nothing = search.clone();
    nothing.search.events = 0;
    let rules = plan.rules.iter().map(|it| Plan { rules: vec![it.clone()], ..nothing.clone() });
    let stories =
        plan.stories.iter().map(|it| Plan { stories: vec![it.clone()], ..nothing.clone() });
    rules.chain(stories).chain((search.search.events > 0).then_some(search)).collect()
}

fn finish(mut tester: Tester) -> Report {
    let search = tester.report().layers.iter().find(|it| it.layer == Layer::Search);
    let bar = progress(search.map(|it| it.total), "events");
    while !is_closed() && tester.step() {
        bar.set_position(tester.report().tried.events);
    }
    bar.finish_and_clear();
    tester.report().clone()
}

fn print(report: &Report) {
    for layer in &report.layers {
        say(format!("{:8} {}", layer.layer.name(), printable(&report.summary(layer))));
        if let Verdict::Failed(Failed { property, steps, .. }) = &layer.verdict {
            say(format!("{:8} {} (step {steps})", "", printable(property)));
        }
    }
}

/// A message may quote the code, which must not write on the terminal.
fn printable(text: &str) -> String {
    text.replace(char::is_control, " ")
}

/// Saves the first failure, if there is one, and returns the exit code.
fn conclude(
    reports: &[Report],
    out: &Path,
    scenario_of: impl FnOnce(&Failed) -> Result<String, Failure>,
) -> Result<u8, Failure> {
    let Some(failed) = reports.iter().find_map(Report::failure) else {
        return Ok(if reports.iter().all(Report::has_passed) { 0 } else { 3 });
    };
    save(out, scenario_of(failed)?)?;
    say(format!("Saved the failing run. To step through it: quorarium open {}", out.display()));
    Ok(1)
}
