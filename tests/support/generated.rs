//! Files of the repository that are written from the code.

use std::{env, fs};

/// Checks that a file has this text; with `UPDATE_GOLDEN` set it gets it.
pub fn check(file: &str, text: &str) {
    if env::var_os("UPDATE_GOLDEN").is_some() {
        fs::write(file, text).unwrap();
    }
    let written = fs::read_to_string(file).unwrap_or_default();
    assert!(written == text, "{file} is out of date: run this test with UPDATE_GOLDEN=1");
}
