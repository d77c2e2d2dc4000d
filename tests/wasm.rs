//! What must hold in wasm as it does natively: run in Chromium by `cargo xtask test --only wasm`.
#![cfg(target_arch = "wasm32")]

#[path = "support/json_digests.rs"]
mod json_digests;

use quorarium_engine::protocol::time::Micros;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

/// A pointer has 32 bits in wasm; simulated time must keep its 64.
#[wasm_bindgen_test]
fn a_time_beyond_32_bits_survives_printing_and_reading() {
    let time = Micros(5_000_000_123);
    assert_eq!(time.to_string().parse(), Ok(time));
}

/// The same scenario and seed give the same bytes here and natively (`tests/protocols/transcripts/json.rs`).
#[wasm_bindgen_test]
fn json_is_the_same_as_natively() {
    assert_eq!(json_digests::digests(), include_str!("data/json-digests.txt"));
}

/// What a reader can send us tells how to come to the same panic.
#[wasm_bindgen_test]
fn a_panic_becomes_a_banner_with_a_report() {
    use quorarium::web::crash::banner::banner;
    use quorarium::web::crash::{Notes, report};
    let scenario = "cluster raft 5\nseed 7\nstep 12\n".to_string();
    let notes = Notes { scenario, action: "crash A".to_string() };
    let report = report(&notes, 14, "index out of bounds (node.rs:7)");
    let lines: Vec<&str> = report.lines().collect();
    assert!(lines[0].ends_with("internal error at step 14"), "{report}");
    assert!(lines.contains(&"# index out of bounds (node.rs:7)"), "{report}");
    assert!(lines.contains(&"step 12") && lines.contains(&"# then: crash A"), "{report}");
    assert!(
        quorarium_core::scenario::parse::parse(&report).is_ok(),
        "the report is a scenario: {report}"
    );

    let document = web_sys::window().and_then(|window| window.document()).expect("a document");
    let banner = banner(&document, 14, report.clone()).expect("a banner");
    assert_eq!(banner.get_attribute("role").as_deref(), Some("alert"));
    let text = |selector: &str| {
        let part = banner.query_selector(selector).ok().flatten().expect(selector);
        part.text_content().unwrap_or_default()
    };
    assert_eq!(text("h2"), "Internal error at step 14");
    assert_eq!(text("button"), "Copy report");
    assert_eq!(text("textarea"), report);
}
