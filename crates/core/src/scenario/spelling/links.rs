//! Links: other arrows, several nodes at one end, and numbers for nodes.

use super::{joined, lists, quantity, respelled, word_at};
use crate::scenario::token::Token;
use crate::scenario::word::declared::is_message;
use crate::scenario::word::is_like_a_node;
use quorarium_engine::protocol::cluster::numbered_name;

/// Joins the parts of a link that has spaces around its arrow, and writes the arrow as `->` or `-`.
pub(super) fn arrows(words: Vec<Token>) -> Vec<Token> {
    let is_arrow = |word: &str| {
        word == "-" || ["->", "<-", "=>", "-->"].iter().any(|arrow| word.starts_with(arrow))
    };
    let words = joined(words, |left, right| is_arrow(right) || left.ends_with(['-', '>']));
    let standard = |link: &str| {
        let link = link.replace("<->", "-").replace("-->", "->").replace("=>", "->");
        link.split_once("<-").map(|(to, from)| format!("{from}->{to}")).unwrap_or(link)
    };
    words.into_iter().map(|word| respelled(word, standard)).collect()
}

/// Reads `A->B,C` as `A->B A->C`, and `A,B->C` as `A->C B->C`. Any other words stay as they are.
pub(super) fn spread(words: Vec<Token>) -> Vec<Token> {
    let pieces = arrows(words.iter().flat_map(|it| lists::split(it.clone(), &[','])).collect());
    let (mut all, mut has_list) = (Vec::new(), false);
    for (at, piece) in pieces.iter().enumerate().filter(|(_, piece)| !piece.is(",")) {
        let name = &piece.word.text;
        let link = match (
            link_after_names(pieces[..at].iter().rev()),
            link_after_names(pieces[at + 1..].iter()),
        ) {
            _ if !is_like_a_node(name) => None,
            (Some((from, arrow, _)), _) => Some([from, arrow, name].concat()),
            (None, Some((_, arrow, to))) => Some([name, arrow, to].concat()),
            (None, None) => None,
        };
        has_list |= link.is_some();
        all.push(respelled(piece.clone(), |text| link.clone().unwrap_or(text.to_string())));
    }
    // An arrow that points left has been turned around, so the list would be at its wrong end.
    let points_left = words.iter().any(|it| it.word.text.replace("<->", "").contains("<-"));
    if has_list && !points_left { all } else { words }
}

/// The ends and the arrow of the link that commas and names lead to.
fn link_after_names<'t>(
    mut words: impl Iterator<Item = &'t Token>,
) -> Option<(&'t str, &'static str, &'t str)> {
    loop {
        words.next().filter(|word| word.is(","))?;
        let text = &words.next()?.word.text;
        if !is_like_a_node(text) {
            let arrow = if text.contains("->") { "->" } else { "-" };
            return text.split_once(arrow).map(|(from, to)| (from, arrow, to));
        }
    }
}

/// Reads `1-2` as `S1-S2` where it cannot be a range, because a word other than a unit follows it.
pub(super) fn numbered(mut words: Vec<Token>) -> Vec<Token> {
    for at in 1..words.len() {
        let next = &words[at].word.text;
        if quantity::unit(next).is_none() {
            words[at - 1] = respelled(words[at - 1].clone(), |text| {
                let ends = text.split_once('-');
                let names = ends.and_then(|(from, to)| numbered_name(from).zip(numbered_name(to)));
                names.map_or(text.to_string(), |(from, to)| format!("{from}-{to}"))
            });
        }
    }
    words
}

/// Reads `Prepare all` as `*->* Prepare all`.
pub(super) fn add_any_link(words: &mut Vec<Token>) {
    // A node may have the name of a message type, and then an arrow follows it.
    let is_link = |word: &Token| word.word.text.contains(['-', '>', ',', '→', '↔', '–']);
    if let Some(first) = words.first()
        && is_message(&first.word.text)
        && !words.iter().take(2).any(is_link)
    {
        words.insert(0, word_at("*->*", first));
    }
}
