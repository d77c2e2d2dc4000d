//! The same scenario and seed give the same `--json`, byte for byte, here and in Chromium (`tests/wasm.rs`).
//!
//! A digest does not show what changed. The transcript of the same scenario does.

use crate::support::{generated, json_digests};

#[test]
fn json_is_golden() {
    generated::check("tests/data/json-digests.txt", &json_digests::digests());
}
