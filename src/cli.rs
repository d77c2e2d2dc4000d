//! The native command line.

mod compare;
mod explore;
mod fleet;
mod grade;
mod languages;
mod lessons;
mod measure;
mod png;
mod render;
mod swarm;

use clap::{Parser, Subcommand};
use quorarium::session::runner::run_scenario;
use quorarium::web::reference;
use std::fs;
use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitCode;

/// Real consensus protocols over a simulated message bus.
#[derive(Parser)]
#[command(version)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Runs scenarios. Exit code 0: every expectation held; 1: one did not; 2: a file is wrong or cannot be read.
    Run {
        /// Scenario files.
        #[arg(required = true)]
        files: Vec<PathBuf>,
        /// Prints one object a step, and a last one with the whole final state.
        #[arg(long)]
        json: bool,
    },
    /// Runs a comparison and prints what differs. Exit code 0: printed; 2: it is wrong or cannot be carried out.
    Compare {
        /// The comparison: a scenario with `compare` lines instead of a cluster.
        file: PathBuf,
    },
    /// Runs a fleet, and prints one of its ranges as the scenario of a Raft lab.
    Range {
        /// A scenario with `cluster multi-raft`.
        file: PathBuf,
        /// The range, such as r7.
        range: String,
    },
    /// Runs an experiment and prints a line for each run. Exit code 0: measured; 1: some run gave nothing; 2: bad input.
    Measure(measure::Arguments),
    /// Writes the experiments of a folder as the list that the page fetches.
    #[command(hide = true)]
    ListExperiments { folder: PathBuf, out: PathBuf },
    /// Proves lessons by playing them, and lists what a language leaves in English. Exit code 0: all of it holds; 1: something does not; 2: a file cannot be read.
    Check(lessons::Check),
    /// Compiles lessons for the page, which opens them from the same host: `#/learn?file=<address>`.
    Compile(lessons::Compile),
    /// Replays solutions that students hand in, and prints a table. Exit code 0: all reach their goals; 1: some do not; 2: bad input.
    Grade(grade::Arguments),
    /// Prints every statement and condition of the scenario language, with an example each.
    Reference {
        /// Markdown, a page to stand beside Quorarium's, or llms.txt.
        #[arg(long, default_value = "markdown", value_parser = ["markdown", "html", "llms"])]
        format: String,
    },
    /// Writes the tables of a folder of languages as the page fetches them.
    #[command(hide = true)]
    CompileLanguages { folder: PathBuf, out: PathBuf },
    /// Writes the file of a lesson to begin with.
    NewLesson(lessons::New),
    /// Prints a step of a scenario as a picture or as text. Exit code 0: printed; 1: the scenario fails; 2: bad input.
    Render(render::Arguments),
    /// Prints the cluster of the start page for index.html, which shows it until the program is there.
    #[command(hide = true)]
    FirstPicture,
    /// Searches random clusters, faults and requests for a breach. Exit code 0: nothing was found; 1: something was.
    Swarm(swarm::Arguments),
    /// Tries every schedule from the end of a scenario, breadth first. Exit code 0: nothing breaks within the bounds; 1: something does; 2: bad input; 3: a limit was reached first.
    Explore(explore::Arguments),
}

/// Carries out the command line; the exit code is the highest of all files.
pub fn main() -> ExitCode {
    let code = match Arguments::parse().command {
        Command::Run { files, json } => files.iter().map(|file| run(file, json)).max(),
        Command::Compare { file } => Some(compare::run(&file)),
        Command::Measure(arguments) => Some(measure::run(&arguments).unwrap_or_else(bad_input)),
        Command::ListExperiments { folder, out } => {
            measure::list(&folder, &out).err().map(bad_input)
        }
        Command::Range { file, range } => Some(print(fleet::range(&file, &range))),
        Command::Check(arguments) => Some(lessons::run_check(&arguments)),
        Command::Compile(arguments) => Some(lessons::run_compile(&arguments)),
        Command::Grade(arguments) => Some(grade::run(&arguments)),
        Command::Reference { format } => Some(print(Ok(match &*format {
            "html" => reference::page(),
            "llms" => reference::llms(),
            _ => reference::markdown(),
        }))),
        Command::CompileLanguages { folder, out } => {
            languages::compile(&folder, &out).err().map(bad_input)
        }
        Command::NewLesson(arguments) => Some(lessons::run_new(&arguments)),
        Command::Render(arguments) => Some(render::run(&arguments)),
        Command::Explore(arguments) => Some(explore::run(&arguments).unwrap_or_else(bad_input)),
        Command::FirstPicture => Some(first_picture()),
        Command::Swarm(arguments) => Some(swarm::run(&arguments)),
    };
    ExitCode::from(code.unwrap_or_default())
}

fn first_picture() -> u8 {
    match quorarium::web::hero::first_picture() {
        Ok(picture) => {
            println!("{picture}");
            0
        }
        Err(complaint) => bad_input(complaint),
    }
}

/// Prints what was made, or the complaint; returns the exit code.
fn print(made: Result<impl AsRef<[u8]>, (u8, String)>) -> u8 {
    match made {
        Ok(output) => {
            // A reader that has seen enough closes the pipe: that is no failure.
            let _ = io::stdout().write_all(output.as_ref());
            0
        }
        Err((code, complaint)) => {
            eprintln!("{complaint}");
            code
        }
    }
}

fn bad_input(complaint: String) -> u8 {
    eprintln!("{complaint}");
    2
}

fn run(file: &PathBuf, json: bool) -> u8 {
    let name = file.display().to_string();
    let text = match fs::read_to_string(file) {
        Ok(text) => text,
        Err(error) => {
            eprintln!("{name}: {error}");
            return 2;
        }
    };
    if fleet::is_fleet(&text) {
        return print(fleet::run(&text, &name, json));
    }
    let outcome = run_scenario(&text, &name, json);
    // A reader that has seen enough, such as `head`, closes the pipe: that is no failure of the run.
    let _ = io::stdout().write_all(outcome.json().as_bytes());
    if outcome.code == 0 && !json {
        let _ = writeln!(io::stdout(), "{name}: ok");
    }
    if !outcome.complaint.is_empty() {
        eprintln!("{}", outcome.complaint);
    }
    outcome.code
}
