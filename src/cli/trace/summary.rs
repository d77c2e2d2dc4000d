//! Orders the reports on several traces, so that a finding is the last thing in the terminal.

use quorarium_core::tools::trace::Report;
use quorarium_engine::wording::plural;
use std::path::{Path, PathBuf};

#[derive(Default)]
pub struct Summary {
    clean: Vec<PathBuf>,
    /// The shortest list of skipped rules among the clean traces. The longer ones belong to tests that exercise less of Raft.
    gaps: Option<String>,
    without_findings: String,
    with_findings: String,
}

impl Summary {
    pub fn add(&mut self, path: &Path, report: &Report, text: String) {
        if report.is_clean() {
            self.clean.push(path.to_path_buf());
            self.gaps = self.gaps.take().into_iter().chain([report.gaps()]).min_by_key(String::len);
            return;
        }

        let reports =
            if report.has_finding() { &mut self.with_findings } else { &mut self.without_findings };
        *reports += &format!("\n== {}\n{text}", path.display());
    }

    /// The traces of the tests that have passed without a finding.
    pub fn clean_traces(&self) -> &[PathBuf] {
        &self.clean
    }

    pub fn text(&self) -> String {
        let tests = plural(self.clean.len(), "test");
        let clean =
            self.gaps.iter().map(|gaps| format!("\n{tests} passed without a finding.\n{gaps}"));
        String::from_iter(clean) + &self.without_findings + &self.with_findings
    }
}
