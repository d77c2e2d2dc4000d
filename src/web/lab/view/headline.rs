//! Sizes the headline, whose band has a fixed height.

/// The value of the headline's `data-length`: its number of characters, rounded up to a length that `static/claim.css` knows.
/// The style sheet picks the largest type size at which that many characters fit.
pub fn length(headline: &str) -> usize {
    headline.chars().count().next_multiple_of(8).clamp(24, 80)
}
