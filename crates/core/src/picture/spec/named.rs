//! Finds the logs, the fields and the indexes that an author's text names, so that the picture can draw them.

/// The server that a word such as `B.log` names.
pub(crate) fn log_owner(word: &str) -> Option<&str> {
    word.strip_suffix(".log")
}

/// The words of a text that could only be the names of fields, such as `prevLogIndex`. A word such as "term" is ordinary English too.
pub(crate) fn field_names(text: &str) -> impl Iterator<Item = String> {
    let is_field =
        |word: &&str| word.starts_with(char::is_lowercase) && word.contains(char::is_uppercase);
    text.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(is_field).map(str::to_string)
}

/// The indexes that a text names, as in "slot 2", "indexes 1 and 3" or "entries 2 to 4".
pub(crate) fn named_indexes(text: &str) -> Vec<u64> {
    const LONGEST_RANGE: usize = 20;
    let text = text.to_lowercase().replace('–', " to ");
    let words =
        text.split_whitespace().map(|word| word.trim_matches(|sign: char| !sign.is_alphanumeric()));
    let words = Vec::from_iter(words);

    let mut indexes = Vec::new();
    for (at, noun) in words.iter().enumerate() {
        let list = match *noun {
            "slot" | "index" | "entry" => words.get(at + 1..at + 2).unwrap_or_default(),
            "slots" | "indexes" | "indices" | "entries" => &words[at + 1..],
            _ => continue,
        };

        let (mut previous, mut is_range) = (None, false);
        for word in list {
            match (word.parse::<u64>(), previous) {
                (Ok(index), Some(from)) if is_range => {
                    indexes.extend((from..=index).take(LONGEST_RANGE));
                }
                (Ok(index), _) => indexes.push(index),
                (Err(_), Some(_)) if ["and", "or", "to", "through"].contains(word) => {}
                _ => break,
            }
            is_range = ["to", "through"].contains(word);
            previous = word.parse().ok().or(previous);
        }
    }
    indexes
}

#[cfg(test)]
mod tests {
    use super::named_indexes;

    #[test]
    fn a_caption_names_single_indexes_lists_and_ranges() {
        assert_eq!(named_indexes("B proposes x←2 in slot 2, and a no-op in slot 3."), [2, 3]);
        assert_eq!(named_indexes("Indexes 1, 3 and 7 are on 2 nodes."), [1, 3, 7]);
        assert_eq!(named_indexes("They execute slots 2 to 4."), [2, 2, 3, 4]);
        assert_eq!(named_indexes("Entry 1.2 is in a slot, and entries to 3 nodes too."), [0; 0]);
    }
}
