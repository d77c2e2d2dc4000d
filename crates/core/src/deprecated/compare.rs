//! The old names in `compare::report`.

/// Joins names as in a sentence: `A, B and C`.
#[deprecated(note = "this helper is internal to the report")]
pub fn listed(names: &[String]) -> String {
    crate::wording::and_list(names)
}
