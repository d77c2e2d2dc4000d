//! Compares the simulator's speed in Chromium with that of an earlier commit.

use std::fs;
use std::process::Command;

use anyhow::{Context, Result};

use super::{build_for_chromium, figures, in_chromium};
use crate::project::{Project, output_of, run};

/// The benchmarks in `tests/bench/chromium.rs`, one for each protocol.
const PROTOCOLS: [&str; 5] = ["raft", "multi_paxos", "zab", "paxos", "register"];

/// The two versions take turns this many times, so that a change in the machine's speed affects both.
const ROUNDS: usize = 3;

/// Prints the median events per second of both versions, with history and invariants on.
pub fn compare(project: &Project, commit: &str) -> Result<()> {
    let Some(earlier) = check_out(project, commit)? else {
        println!(
            "Skipped the comparison with {commit}, because this clone does not have that commit."
        );
        return Ok(());
    };
    let programs = [build_for_chromium(&earlier)?, build_for_chromium(project)?];
    let mut table =
        format!("\n{:<24} {commit:>10} {:>10} {:>6}\n", "events/s in Chromium", "now", "ratio");
    for protocol in PROTOCOLS {
        let mut rates = [Vec::new(), Vec::new()];
        for _ in 0..ROUNDS {
            for (program, rates) in programs.iter().zip(&mut rates) {
                let all = figures(in_chromium(project, program)?.args(["--exact", protocol]))?;
                let rate = all.iter().find(|(name, _)| name.ends_with("events/s, with history"));
                rates.push(rate.with_context(|| format!("{protocol} printed no rate"))?.1);
            }
        }
        let [before, now] = rates.map(|mut rates| {
            rates.sort_by(f64::total_cmp);
            rates[ROUNDS / 2]
        });
        table += &format!("{protocol:<24} {before:>10.0} {now:>10.0} {:>6.2}\n", now / before);
    }
    print!("{table}");
    Ok(())
}

/// Writes the files of a commit under `target/`, or returns `None` if git does not know the commit.
fn check_out(project: &Project, commit: &str) -> Result<Option<Project>> {
    let (root, revision) = (project.root.to_string_lossy(), format!("{commit}^{{commit}}"));
    let Some(id) = output_of("git", &["-C", &root, "rev-parse", "--short=7", &revision]) else {
        return Ok(None);
    };
    let folder = project.root.join("target/bench").join(id.trim());
    if !folder.exists() {
        // The folder gets its name last, so an interrupted checkout is not mistaken for a finished one.
        let unfinished = folder.with_extension("unfinished");
        let _ = fs::remove_dir_all(&unfinished);
        let git = || Command::new("git");
        run(git().args(["clone", "--quiet", "--shared", "--no-checkout", &root]).arg(&unfinished))?;
        run(git().current_dir(&unfinished).args(["checkout", "--quiet", "--detach", id.trim()]))?;
        fs::rename(&unfinished, &folder).context("could not move the checkout into place")?;
    }
    Ok(Some(Project { root: folder }))
}
