//! Tests the code that students hand in. It runs only in QuickJS, and each submission gets a process of its own, because a
//! slow built-in function can keep QuickJS from noticing an interrupt for minutes.

use crate::cli::Failure;
use crate::cli::output::{progress, say};
use quorarium_core::catalog::own_node::NodeCode;
use quorarium_core::lesson::check::exercises::outcome;
use quorarium_core::lesson::exercise::Exercise;
use quorarium_core::tools::exercise::plan::Plan;
use quorarium_core::tools::exercise::tester::Tester;
use serde::{Deserialize, Serialize};
use std::error::Error;
use std::io::{self, Write};
use std::process::{self, Command, Stdio};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use std::{env, thread};

/// A remark quotes the student's code, which decides how long it is.
const REMARK_MAX: usize = 500;

/// One submission with its tests.
#[derive(PartialEq, Serialize, Deserialize)]
pub struct Job {
    source: String,
    plan: Plan,
    /// The exercise's failing run, if it has one.
    failing: Vec<String>,
    seconds: u64,
}

/// A pass, or else the remark.
pub type Verdict = Result<(), String>;

impl Job {
    pub fn new(source: String, exercise: &Exercise, seconds: u64) -> Job {
        let failing = Some(exercise.failing.clone()).filter(|it| !it.is_empty());
        Job { source, plan: exercise.plan.clone(), failing: failing.into_iter().collect(), seconds }
    }

    fn run_in_child(&self) -> Result<Verdict, Box<dyn Error>> {
        let mut command = Command::new(env::current_exe()?);
        command
            .arg("grade-code")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null());
        let mut child = command.spawn()?;
        let job = serde_json::to_vec(self)?;
        let sent = child.stdin.take().map_or(Ok(()), |mut pipe| pipe.write_all(&job));
        let output = child.wait_with_output()?;
        sent?;
        let line = output.stdout.split(|byte| *byte == b'\n').next().unwrap_or_default();
        serde_json::from_slice(line).map_err(|_| output.status.to_string().into())
    }

    fn run_here(&self) -> Verdict {
        let tester = NodeCode::compile(&self.source)
            .and_then(|code| Tester::new(&self.plan, &code, &self.failing, 1))
            .map_err(|fault| format!("cannot run: {fault}"))?;
        let report = tester.finish();
        if report.has_passed() { Ok(()) } else { Err(outcome(&report)) }
    }
}

/// The verdict of each job. One job runs on each processor.
pub fn run_all(jobs: &[Job]) -> Vec<Verdict> {
    let verdicts: Vec<OnceLock<Verdict>> = jobs.iter().map(|_| OnceLock::new()).collect();
    let (next, bar) = (AtomicUsize::new(0), progress(Some(jobs.len() as u64), "programs"));
    let work = || {
        loop {
            let at = next.fetch_add(1, Ordering::Relaxed);
            let Some(job) = jobs.get(at) else { return };
            let broken = |why| Err(format!("did not finish: the tests ended early ({why})"));
            verdicts[at].get_or_init(|| job.run_in_child().unwrap_or_else(broken));
            bar.inc(1);
        }
    };
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from).min(jobs.len()) {
            scope.spawn(work);
        }
    });
    bar.finish_and_clear();
    verdicts.into_iter().filter_map(OnceLock::into_inner).collect()
}

/// `quorarium grade-code`: reads a job from standard input, and prints its verdict. The process ends itself when the time is
/// up, so it cannot outlive an interrupted `grade` for long.
pub fn run_as_child() -> Result<u8, Failure> {
    let job: Job = serde_json::from_reader(io::stdin().lock())
        .map_err(|it| Failure::invalid(it.to_string()))?;
    let print = |verdict: Verdict| {
        let short = verdict.map_err(|remark| remark.chars().take(REMARK_MAX).collect::<String>());
        say(serde_json::to_string(&short).unwrap_or_default());
    };
    let seconds = job.seconds;
    thread::spawn(move || {
        thread::sleep(Duration::from_secs(seconds));
        print(Err(format!("did not finish within {seconds} s: --time-limit raises the limit")));
        process::exit(0);
    });
    print(job.run_here());
    Ok(0)
}
