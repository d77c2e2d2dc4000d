//! Compares a file in the repository with the text that the code generates for it.

use similar::TextDiff;
use std::path::Path;
use std::{env, fs};

/// A longer diff is cut off, so that it does not bury the other failures.
const DIFF_LINES_MAX: usize = 60;

/// Checks that a file has this text. If `UPDATE_GOLDEN` is set, it writes the text to the file instead.
#[track_caller]
pub fn check(file: &str, text: &str) {
    let stored = fs::read_to_string(file).unwrap_or_default();
    if stored == text {
        return;
    }
    assert!(
        env::var_os("UPDATE_GOLDEN").is_some(),
        "{file} is out of date.\n{}If the change is intended, run this test with UPDATE_GOLDEN=1.",
        diff(Path::new(file), &stored, text)
    );
    fs::write(file, text).unwrap();
}

/// The start of a unified diff from the stored text of a file to the generated text.
pub fn diff(file: &Path, stored: &str, generated: &str) -> String {
    let whole = TextDiff::from_lines(stored, generated)
        .unified_diff()
        .header(&file.display().to_string(), "generated")
        .to_string();
    let mut lines = whole.split_inclusive('\n');
    let shown: String = lines.by_ref().take(DIFF_LINES_MAX).collect();
    match lines.count() {
        0 => shown,
        more => format!("{shown}[{more} more lines]\n"),
    }
}
