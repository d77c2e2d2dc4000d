//! `cargo xtask`: runs a command itself, or passes it on to the package `dist`.

use std::env;
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context, Result};
use xtask::cli::{self, Task};
use xtask::project::Project;
use xtask::{bench, dist, serve, test_stages, trunk};

fn main() -> ExitCode {
    cli::main(run)
}

fn run(task: Task) -> Result<ExitCode> {
    let project = &Project::find()?;
    match task {
        Task::Build { debug: true } => serve::build_for_debugging(project)?,
        Task::Serve { port, release: true, .. } => serve::release(project, port)?,
        Task::Serve { port, .. } => serve::development(project, port)?,
        Task::Data { out } => {
            let out = out
                .or_else(|| env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from))
                .context("use `--out` to give the folder that contains the built web app")?;
            trunk::complete(project, &project.root.join(out))?;
        }
        Task::Check => test_stages::check(project)?,
        Task::Test(options) => test_stages::test(project, &options)?,
        Task::Sweep(options) => test_stages::sweep(project, &options)?,
        Task::Bench(options) => bench::bench(project, &options)?,
        _ => {
            let status = dist::command(project)?.args(env::args_os().skip(1)).status();
            let has_succeeded = status.context("could not start the package `dist`")?.success();
            return Ok(if has_succeeded { ExitCode::SUCCESS } else { ExitCode::FAILURE });
        }
    }
    Ok(ExitCode::SUCCESS)
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;
    use xtask::cli::Cli;

    #[test]
    fn trunk_calls_what_writes_the_lessons() {
        let project = Project::find().unwrap();
        let settings = std::fs::read_to_string(project.root.join("Trunk.toml")).unwrap();
        let words = settings.lines().find_map(|line| line.strip_prefix("command_arguments = "));
        let mut words: Vec<String> = serde_json::from_str(words.unwrap()).unwrap();
        assert_eq!(words[0], "xtask");
        let out = std::env::temp_dir().join(format!("quorarium-data-{}", std::process::id()));
        words.extend(["--out".to_owned(), out.display().to_string()]);
        let outcome = run(Cli::parse_from(words).task);
        let is_there =
            ["lessons/raft-roles.lesson", "sources/raft.json"].map(|it| out.join(it).is_file());
        let _ = std::fs::remove_dir_all(&out);
        assert_eq!(outcome.unwrap(), ExitCode::SUCCESS);
        assert_eq!(is_there, [true; 2]);
    }
}
