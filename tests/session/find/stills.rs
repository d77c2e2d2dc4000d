//! The exported pictures of counterexamples.

use crate::support::standalone::assert_standalone;
use quorarium_core::catalog::entries;
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
use quorarium_core::tools::find_bug::Case;
use quorarium_core::tools::find_bug::counterexample::Counterexample;
use quorarium_core::tools::find_bug::still::counterexample;

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_stored_counterexample_is_drawn_with_both_endings() {
    let cases = entries().filter_map(|it| it.protocol()).flat_map(Case::all);
    let stored: Vec<_> = cases.filter_map(|case| Some((case.stored()?, case))).collect();
    assert!(!stored.is_empty());
    for (text, case) in stored {
        let found = Counterexample::new(&case, text).unwrap();
        for (step, side_by_side, width) in [(0, false, 320), (3, false, 1_180), (999, true, 720)] {
            let style = stylesheet(Theme::Dark);
            let svg = counterexample(&case, &found, step, side_by_side, width, &style);
            assert_standalone(&svg);
            assert!(svg.contains(">Rule off<") && svg.contains(">Rule on<"), "{}", case.title);
        }
    }
}
