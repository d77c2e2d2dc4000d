//! A check of exported pictures, which the unit tests of two crates share with the integration tests.

/// Checks that a still needs no CSS that only browsers understand.
pub fn assert_standalone(svg: &str) {
    for css in ["var(--", "color-mix(", "calc(", ":is(", "pathLength", "paint-order"] {
        assert!(svg.starts_with("<svg") && !svg.contains(css), "the still has {css}");
    }
}
