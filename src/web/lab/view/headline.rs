//! Sizes the headline, whose band has a fixed height.

use quorarium_engine::wording::width_in_letters;

/// The value of the headline's `data-length`: its width in letters, rounded up to a length that `static/claim.css` knows.
/// The style sheet picks the largest type size at which that many letters fit.
pub fn length(headline: &str) -> usize {
    width_in_letters(headline).next_multiple_of(8).clamp(24, 80)
}
