//! Sorting by a number.
//!
//! The standard library's sort is compiled again for every type and key, at a few kilobytes each.
//! This module sorts indexes instead, so all of its callers share one copy.

/// Sorts items by a number. The sort is stable.
pub fn sort_by_number<T>(items: &mut Vec<T>, number: impl Fn(&T) -> u64) {
    let mut indexes: Vec<(u64, usize)> = items.iter().map(number).zip(0..).collect();
    if indexes.is_sorted() {
        return;
    }
    indexes.sort_unstable();

    let mut slots: Vec<Option<T>> = items.drain(..).map(Some).collect();
    items.extend(indexes.iter().filter_map(|(_, index)| slots[*index].take()));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_numbers_keep_their_order() {
        let mut words = vec!["bb", "a", "cc", "d", ""];
        sort_by_number(&mut words, |word| word.len() as u64);
        assert_eq!(words, ["", "a", "d", "bb", "cc"]);
    }
}
