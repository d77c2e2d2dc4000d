//! `quorarium run`: runs scenarios and checks their expectations.

use super::input::{Input, Limits};
use super::output::{is_closed, say, warn, with_field, write};
use super::strict::Strict;
use super::{Failure, exit_code, history, multi_raft, notes, waiting};
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::scenario::evaluate::Facts;
use quorarium_core::scenario::parse::{first_word, is_history, parse, skipped_lines};
use quorarium_core::session::Session;
use quorarium_core::session::opening::setup::after_setup;
use quorarium_core::session::reporting::json::{self, Step};
use quorarium_core::session::reporting::runner::{self, Played};
use quorarium_core::tools::can_this_happen::start::Start;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::history::AnnotationKind;
use std::path::{Path, PathBuf};

/// The arguments of `run`.
#[derive(clap::Args)]
pub struct Arguments {
    /// Scenario files, or the names of built-in scenarios such as raft/figure-8. `-` reads standard input.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Print one JSON object per step, followed by one with the complete final state.
    #[arg(long)]
    json: bool,
    /// Also print the values that are assumed for a given state, and elections that can have led to its logs. A scenario with nothing but a state always prints them.
    #[arg(long)]
    assumed: bool,
    #[command(flatten)]
    strict: Strict,
}

/// The exit code is the highest of all files.
pub fn run(arguments: &Arguments, limits: Limits) -> u8 {
    let codes = arguments.files.iter().map(|file| exit_code(run_one(file, arguments, limits)));
    codes.max().unwrap_or(0)
}

fn run_one(file: &Path, arguments: &Arguments, limits: Limits) -> Result<u8, Failure> {
    let (input, wants_json, strict) =
        (Input::scenario(file, limits)?, arguments.json, arguments.strict);
    if is_history(&input.text) {
        return history::judge(&input, wants_json, strict);
    }
    for line in skipped_lines(&input.text) {
        warn(format!(
            "{}:{line}: note: this line is skipped, because it is a heading or a border",
            input.name
        ));
    }

    if multi_raft::is_multi_raft(&input.text) {
        let (session, warnings) = multi_raft::end_of(&input, None, limits, strict)?;
        if wants_json {
            write(multi_raft::json(&session, &warnings));
        } else {
            say(passed(&input, session.multi_raft()));
        }
    } else if wants_json {
        stream(&input, limits, arguments)?;
    } else {
        let played = runner::play(&input.text, limits.max_events, None);
        if let Some(start) = start(&input, &played, arguments) {
            write(start.to_string());
        }
        say(passed(&input, concluded(&input, played, strict)?.facts()));
    }
    Ok(0)
}

/// The result line. A violation does not fail a run that has left the protocol's assumptions, but it must not go unsaid.
fn passed(input: &Input, facts: &dyn Facts) -> String {
    match facts.global("violated") {
        Some(Value::Word(name)) => format!(
            "{}: ok, but {name} is violated, because the run has left the protocol's assumptions",
            input.name
        ),
        _ => format!("{}: ok", input.name),
    }
}

/// What is assumed about the given state, if the user asks for that, or has typed nothing but that state.
fn start(input: &Input, played: &Played, arguments: &Arguments) -> Option<Start> {
    let is_only_state = || parse(&input.text).is_ok_and(|it| after_setup(&it).next().is_none());
    let session = played.session.as_ref()?;
    if arguments.assumed || session.position() == 0 && is_only_state() {
        Start::of(session)
    } else {
        None
    }
}

fn is_subject(line: &str) -> bool {
    first_word(line).0 == AnnotationKind::About.word()
}

/// Runs a scenario, and checks that each of its subjects is in the picture.
pub fn check_story(input: &Input, limits: Limits, strict: Strict) -> Result<(), Failure> {
    if multi_raft::is_multi_raft(&input.text) {
        return multi_raft::end_of(input, None, limits, strict).map(drop);
    }

    let mut played = runner::play(&input.text, limits.max_events, None);
    let line_of = |it: &Diagnostic| input.text.lines().nth((it.line as usize).saturating_sub(1));
    let missing: Vec<Diagnostic> =
        played.warnings.extract_if(.., |it| line_of(it).is_some_and(is_subject)).collect();
    let mut session = concluded(input, played, strict)?;

    // A figure in a page begins after one blank line for each line above it.
    let place = match input.text.len() - input.text.trim_start_matches('\n').len() {
        0 => input.name.clone(),
        above => format!("{}:{}", input.name, above + 1),
    };
    notes::on_layout(&place, &mut session, notes::FIGURE_WIDTH);
    notes::on_invitations(&place, &mut session);
    if missing.is_empty() { Ok(()) } else { Err(input.failure(1, &missing)) }
}

/// Prints each step as soon as it has run, so that a long run needs no more memory than without `--json`.
fn stream(input: &Input, limits: Limits, arguments: &Arguments) -> Result<(), Failure> {
    let mut print = |step: Step| {
        if !is_closed() {
            say(serde_json::to_string(&step).unwrap_or_default());
        }
    };
    let mut played = runner::play(&input.text, limits.max_events, Some(&mut print));

    let reason = waiting::of_scenario(&played);
    if let Some(session) = &played.session {
        let end = runner::final_json(&json::state(session), &played.warnings);
        let end = with_field(end, "start", start(input, &played, arguments));
        say(with_field(end, "reason", reason.as_deref()));
    }

    let warnings = std::mem::take(&mut played.warnings);
    arguments.strict.conclude(input, &warnings, outcome(input, played, reason.as_deref())).map(drop)
}

/// The session at the end of a scenario that runs without an error. Its warnings are left to the caller.
pub fn end_of(input: &Input, limits: Limits) -> Result<Session, Failure> {
    succeeded(input, runner::play(&input.text, limits.max_events, None))
}

/// The session to draw. A run of your own code is usually saved because it fails, so that failure is only a warning.
pub fn end_to_draw(input: &Input, limits: Limits, strict: Strict) -> Result<Session, Failure> {
    let mut played = runner::play(&input.text, limits.max_events, None);
    if played.code() == 1 && played.session.as_ref().is_some_and(|it| it.world().has_code()) {
        warn(input.failure(1, &std::mem::take(&mut played.errors)).message);
    }
    concluded(input, played, strict)
}

fn concluded(input: &Input, mut played: Played, strict: Strict) -> Result<Session, Failure> {
    let warnings = std::mem::take(&mut played.warnings);
    strict.conclude(input, &warnings, succeeded(input, played))
}

fn succeeded(input: &Input, played: Played) -> Result<Session, Failure> {
    let reason = waiting::of_scenario(&played);
    outcome(input, played, reason.as_deref())
}

fn outcome(input: &Input, played: Played, reason: Option<&str>) -> Result<Session, Failure> {
    match (played.code(), played.session) {
        (0, Some(session)) => Ok(session),
        (code, _) => Err(waiting::failure(input, code, &played.errors, reason)),
    }
}
