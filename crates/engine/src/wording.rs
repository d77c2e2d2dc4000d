//! Lists and plurals in sentences.

use crate::translation::tr;
use std::fmt::Display;

/// Joins items as a sentence does, in the current language: "A", "A and B", "A, B and C".
pub fn and_list(items: impl IntoIterator<Item = impl ToString>) -> String {
    join(items.into_iter().map(|item| item.to_string()).collect())
}

/// This part is not generic, so that the download has it once.
fn join(mut items: Vec<String>) -> String {
    match items.pop() {
        Some(last) if !items.is_empty() => {
            tr!("{others} and {last}", others = items.join(", "), last)
        }
        last => last.unwrap_or_default(),
    }
}

/// Joins alternatives in the same way: "A, B or C".
#[doc(hidden)]
pub fn or_list(items: &[String]) -> String {
    match items {
        [others @ .., last] if !others.is_empty() => {
            tr!("{others} or {last}", others = others.join(", "), last)
        }
        _ => items.concat(),
    }
}

/// A count followed by a regular English noun: "1 lesson", "2 lessons".
pub fn plural(count: impl Display, noun: &str) -> String {
    let count = count.to_string();
    format!("{count} {noun}{}", if count == "1" { "" } else { "s" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_has_and_before_its_last_item() {
        let lists = [0, 1, 2, 3].map(|length| and_list(&["A", "B", "C"][..length]));
        assert_eq!(lists, ["", "A", "A and B", "A, B and C"]);
    }

    #[test]
    fn only_a_count_of_one_takes_the_singular() {
        assert_eq!([0, 1, 11].map(|count| plural(count, "run")), ["0 runs", "1 run", "11 runs"]);
    }
}
