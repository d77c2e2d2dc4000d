//! Runs ignored tests from the optimized build: the sweeps, and those of the stages `slow` and `find`.
//!
//! Each test gets a process of its own, so that even an abort is reported as that test's failure.

use std::io::Read;
use std::sync::Mutex;
use std::time::Instant;
use std::{io, thread};

use anyhow::{Result, bail, ensure};

use super::listing;
use crate::compile::TestProgram;
use crate::progress;
use crate::project::{Project, Variable};
use crate::test_build::Build;

/// Which random cases the tests take, and how many. `tests/support/sweep.rs` reads both.
#[derive(Clone, Copy)]
pub struct Work {
    pub seed: u32,
    /// A multiple of the work that CI does.
    pub budget: u32,
}

impl Work {
    pub const IN_CI: Work = Work { seed: 1, budget: 1 };

    pub fn variables(self) -> [Variable; 3] {
        let [seed, budget] = [self.seed, self.budget].map(|number| number.to_string());
        [
            ("TEST_SEED", seed.clone().into()),
            ("PROPTEST_RNG_SEED", seed.into()),
            ("TEST_BUDGET", budget.into()),
        ]
    }
}

/// The tests of a stage to run.
pub struct Batch<'a> {
    pub stage: &'a str,
    /// If there are any, a test's name must match one of them.
    pub filters: &'a [String],
    pub work: Work,
    /// True if the output of a test that passes is shown too.
    pub is_verbose: bool,
}

impl Batch<'_> {
    pub fn of(stage: &str, work: Work) -> Batch<'_> {
        Batch { stage, filters: &[], work, is_verbose: false }
    }

    /// Runs the tests on all cores, and goes on after a failure.
    pub fn run(&self, project: &Project) -> Result<()> {
        let programs = Vec::from_iter(Build::Optimized.compile(project, &[])?.tests());
        let mut tests = Vec::new();
        for program in &programs {
            let names = listing::of_stage(program, self.stage)?;
            tests.extend(names.into_iter().map(|name| (program, name)));
        }
        let tests = self.select(tests)?;

        let Work { seed, budget } = self.work;
        println!("Running {} tests with seed {seed} and budget {budget}.", tests.len());
        let failed = self.run_all(&tests);
        println!("{}: {} passed, {} failed", self.stage, tests.len() - failed.len(), failed.len());

        if !failed.is_empty() {
            let commands = Vec::from_iter(failed.iter().map(|name| self.repeat_command(name)));
            bail!("these commands repeat the tests that failed:\n    {}", commands.join("\n    "));
        }
        Ok(())
    }

    /// A whole name selects only that test, and any other filter selects the names that contain it.
    fn select<T>(&self, mut tests: Vec<(T, String)>) -> Result<Vec<(T, String)>> {
        let mut wanted = Vec::new();
        for filter in self.filters {
            let names = tests.iter().map(|(_, name)| name.clone());
            let matching = Vec::from_iter(names.filter(|name| name.contains(filter)));
            ensure!(!matching.is_empty(), "no sweep has `{filter}` in its name");
            wanted.extend(if matching.contains(filter) { vec![filter.clone()] } else { matching });
        }

        tests.retain(|(_, name)| self.filters.is_empty() || wanted.contains(name));
        ensure!(!tests.is_empty(), "no ignored test names the stage {}", self.stage);
        Ok(tests)
    }

    /// Returns the names of the tests that failed.
    fn run_all<'t>(&self, tests: &'t [(&TestProgram, String)]) -> Vec<&'t str> {
        let waiting = Mutex::new(tests.iter());
        let next = || waiting.lock().expect("no worker panics").next();
        let results = Mutex::new(Vec::new());

        let work = || {
            while let Some((program, name)) = next() {
                let start = Instant::now();
                let outcome = progress::step(name, || self.run_one(program, name));
                let (has_passed, output) = outcome.unwrap_or_else(|it| (false, format!("{it}\n")));
                let seconds = start.elapsed().as_secs_f64();

                // The lock also keeps the reports of two tests apart.
                let mut results = results.lock().expect("no worker panics");
                results.push((name.as_str(), has_passed));
                let verdict = if has_passed { "ok" } else { "FAILED" };
                println!(
                    "[{:>3}/{}] {verdict} {seconds:>5.1} s {name}",
                    results.len(),
                    tests.len()
                );
                if self.is_verbose || !has_passed {
                    print!("{output}");
                }
            }
        };
        let cores = thread::available_parallelism().map_or(1, usize::from);
        thread::scope(|scope| (0..cores).for_each(|_| drop(scope.spawn(work))));

        let results = results.into_inner().expect("no worker panics");
        results.into_iter().filter(|(_, has_passed)| !has_passed).map(|(name, _)| name).collect()
    }

    /// Returns whether a test passed, and what it printed.
    fn run_one(&self, program: &TestProgram, name: &str) -> io::Result<(bool, String)> {
        let (mut reader, writer) = io::pipe()?;
        let mut command = program.command();
        // With one thread, the harness would not name the thread after the test, which some tests need.
        command.args(["--ignored", "--exact", name, "--nocapture", "--quiet", "--test-threads=2"]);
        command.envs(self.work.variables()).stdout(writer.try_clone()?).stderr(writer);
        let mut process = command.spawn()?;

        // The output ends only once our own copies of the pipe are closed.
        drop(command);
        let mut output = Vec::new();
        reader.read_to_end(&mut output)?;
        Ok((process.wait()?.success(), String::from_utf8_lossy_owned(output)))
    }

    fn repeat_command(&self, name: &str) -> String {
        let Work { seed, budget } = self.work;
        match self.stage {
            "sweep" => format!("cargo xtask sweep {name} --seed {seed} --budget {budget}"),
            _ => format!(
                "cargo test --config tests/optimized.toml --lib --test native -p quorarium -- --ignored --exact {name}"
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn selected(filter: &str) -> Result<Vec<String>> {
        let tests = ["a::raft", "a::raft_leases", "b::zab"].map(|name| ((), name.to_owned()));
        let filters = &[filter.to_owned()];
        let batch = Batch { filters, ..Batch::of("sweep", Work::IN_CI) };
        Ok(batch.select(tests.into())?.into_iter().map(|(_, name)| name).collect())
    }

    #[test]
    fn a_whole_name_selects_one_test_and_a_part_selects_all_that_have_it() {
        assert_eq!(selected("a::raft").unwrap(), ["a::raft"]);
        assert_eq!(selected("raft").unwrap(), ["a::raft", "a::raft_leases"]);
        assert!(selected("paxos").unwrap_err().to_string().contains("no sweep has `paxos`"));
    }

    #[test]
    fn a_failed_sweep_is_repeated_with_its_seed_and_budget() {
        let batch = Batch::of("sweep", Work { seed: 77, budget: 5 });
        assert_eq!(batch.repeat_command("b::zab"), "cargo xtask sweep b::zab --seed 77 --budget 5");
    }
}
