//! Quorum sizes as courses write them: `cluster quorum-register N=5 R=3 W=3` and `set R=2 W=4`.

use super::{keyword, lists, word_at};
use crate::scenario::token::Token;

/// The statements that a line with such sizes stands for, or `None` for any other line.
pub(super) fn statements(words: &[Token]) -> Option<Vec<Vec<Token>>> {
    let verb = keyword(words.first()?);
    let is_statement = matches!(&*verb, "cluster" | "set");
    if !is_statement && !verb.starts_with(['n', 'r', 'w']) {
        return None;
    }

    let words = lists::names(lists::pairs(lists::without_trailing_commas(words.to_vec())));
    let (mut own, mut settings, mut has_size) = (Vec::new(), Vec::new(), false);
    for word in &words {
        let lowercase = keyword(word);
        match lowercase.split_once('=').filter(|(_, size)| size.parse::<u8>().is_ok()) {
            Some(("n", size)) if verb == "cluster" => {
                has_size = true;
                own.push(word_at(size, word));
            }
            Some((name @ ("n" | "r" | "w"), size)) => {
                settings.push(["set", name, size].map(|it| word_at(it, word)).to_vec());
            }
            _ => own.push(word.clone()),
        }
    }

    match &*verb {
        "cluster" if has_size || !settings.is_empty() => Some([vec![own], settings].concat()),
        _ if settings.len() > 1 && own.len() == usize::from(is_statement) => Some(settings),
        _ => None,
    }
}
