//! The same scenario and seed give the same `--json`, byte for byte, here and in Chromium (`tests/wasm.rs`).

use crate::json_digests;

#[test]
fn json_is_golden() {
    let digests = json_digests::digests();
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::write("tests/data/json-digests.txt", &digests).unwrap();
        return;
    }
    assert_eq!(
        digests,
        json_digests::GOLDEN,
        "`cargo test --test protocols transcripts` shows which words or steps changed; if the change is meant, run both with UPDATE_GOLDEN"
    );
}
