//! Asks a compiled test program which tests it has, and which stage runs each ignored one.
//!
//! The reason of an ignored test ends in the command that runs it, such as `cargo xtask sweep`.

use anyhow::{Result, ensure};

use crate::compile::TestProgram;
use crate::project::printed;

/// Windows limits the length of a command.
const NAMES_PER_COMMAND: usize = 100;

#[derive(Debug, PartialEq)]
pub struct Ignored {
    pub name: String,
    /// The stage that its reason names, or `full` for the tests that `--full` adds to a stage.
    pub stage: Option<String>,
}

/// The names of all tests, including the ignored ones.
pub fn names(program: &TestProgram) -> Result<Vec<String>> {
    list(program, &[])
}

pub fn ignored(program: &TestProgram) -> Result<Vec<Ignored>> {
    let names = list(program, &["--ignored"])?;

    // The harness's list has no reasons, but it prints them when it is asked to run these tests.
    let mut tests = Vec::new();
    for names in names.chunks(NAMES_PER_COMMAND) {
        let report = printed(program.command().args(["--color=never", "--exact"]).args(names))?;
        tests.extend(report.lines().filter_map(read_line));
    }

    ensure!(tests.len() == names.len(), "{} did not report every ignored test", program.target);
    Ok(tests)
}

/// The names of the ignored tests that name this stage.
pub fn of_stage(program: &TestProgram, stage: &str) -> Result<Vec<String>> {
    let own = ignored(program)?.into_iter().filter(|test| test.stage.as_deref() == Some(stage));
    Ok(own.map(|test| test.name).collect())
}

fn list(program: &TestProgram, options: &[&str]) -> Result<Vec<String>> {
    let list = printed(program.command().args(["--list", "--format=terse"]).args(options))?;
    Ok(list.lines().filter_map(|line| Some(line.strip_suffix(": test")?.to_owned())).collect())
}

fn read_line(line: &str) -> Option<Ignored> {
    let (name, reason) = line.strip_prefix("test ")?.split_once(" ... ignored")?;
    let stage = reason.split_once("cargo xtask ").and_then(|(_, command)| match command {
        "sweep" => Some("sweep"),
        "test --full" => Some("full"),
        _ => command.strip_prefix("test --only "),
    });
    Some(Ignored { name: name.to_owned(), stage: stage.map(str::to_owned) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_stage_is_read_from_the_reason() {
        let report = "running 4 tests\n\
            test m::a ... ignored, slow: cargo xtask test --only find\n\
            test b ... ok\n\
            test c ... ignored\n\
            test d ... ignored, a sweep: cargo xtask sweep\n";
        let expected = [("m::a", Some("find")), ("c", None), ("d", Some("sweep"))]
            .map(|(name, stage)| Ignored { name: name.into(), stage: stage.map(Into::into) });
        assert_eq!(Vec::from_iter(report.lines().filter_map(read_line)), expected);
    }
}
