//! Phrases that the explanations of several families use.

use crate::language::tr;

/// Joins names as prose does: "S1", "S1 and S2", "S1, S2 and S3".
pub(super) fn list(names: impl IntoIterator<Item = impl ToString>) -> String {
    let mut names: Vec<String> = names.into_iter().map(|name| name.to_string()).collect();
    match names.pop() {
        Some(last) if !names.is_empty() => {
            tr!("{others} and {last}", others = names.join(", "), last)
        }
        last => last.unwrap_or_default(),
    }
}
