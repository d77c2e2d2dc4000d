//! `quorarium compare`: a comparison as text.

use quorarium::compare::{Comparison, report};
use std::fs;
use std::io::{self, Write};
use std::path::Path;

/// Prints the comparison; if it is wrong, or its script cannot be carried out, its errors.
pub fn run(file: &Path) -> u8 {
    let name = file.display().to_string();
    let comparison = fs::read_to_string(file).map_err(|error| format!("{name}: {error}"));
    let comparison = comparison.and_then(|text| {
        Comparison::open(&text).map_err(|errors| {
            errors.iter().map(|error| error.in_file(&name)).collect::<Vec<_>>().join("\n")
        })
    });
    match comparison {
        Ok(comparison) => {
            // A reader that has seen enough closes the pipe: that is no failure.
            let _ = io::stdout().write_all(report::text(&comparison).as_bytes());
            0
        }
        Err(complaint) => {
            eprintln!("{complaint}");
            2
        }
    }
}
