//! Finds the nodes that a headline names, so that each name can look like its node.

use super::figures::look;
use crate::picture::shown::ShownScene;
use crate::picture::shown::contents::NodeMark;
use quorarium_engine::protocol::inspect::Glyph;
use std::ops::Range;

/// Words that can follow a name but not an article. Most verbs are recognized by their ending instead.
const AFTER_NAME: [&str; 22] = [
    "and", "or", "is", "has", "was", "had", "can", "cannot", "could", "did", "may", "must", "will",
    "would", "also", "now", "still", "then", "und", "y", "won", "sent",
];

/// Words that only look like such a verb. In Spanish, "a" is a preposition.
const NO_VERBS: [&str; 4] = ["series", "los", "las", "veces"];

/// A node's name in a text.
#[derive(Debug, PartialEq, Eq)]
pub struct Mention<'m> {
    /// The bytes of the name.
    pub range: Range<usize>,
    pub mark: &'m NodeMark,
}

/// How each member of a scene looks.
pub(super) fn marks(scene: &ShownScene) -> Vec<NodeMark> {
    let members =
        scene.nodes.iter().zip(&scene.contents.names).filter(|(node, _)| node.program.is_none());
    let marks = members.map(|(node, name)| {
        let shape = match node.view.as_ref().map(|view| view.glyph) {
            Some(Glyph::Square) => " square",
            Some(Glyph::Pentagon) => " pointed",
            _ => "",
        };
        NodeMark { name: name.clone(), class: look(scene, node) + shape }
    });
    marks.collect()
}

/// The names in a text, in order. A possessive stays plain, and so does a name within a longer word or a number such as 1.P1.
pub fn mentions<'m>(text: &str, marks: &'m [NodeMark]) -> Vec<Mention<'m>> {
    let joins = |letter: char| {
        (letter.is_alphanumeric() && letter < '\u{2e80}') || "'’-_←=:/".contains(letter)
    };
    let mut all: Vec<Mention> = Vec::new();
    for (start, _) in text.char_indices() {
        let (before, rest) = text.split_at(start);
        if before.ends_with(joins)
            || before.ends_with('.')
            || all.last().is_some_and(|last| start < last.range.end)
        {
            continue;
        }

        let is_here = |mark: &&NodeMark| {
            rest.strip_prefix(&mark.name).is_some_and(|after| {
                let is_joined = after.starts_with(joins) && !after.starts_with(": ");
                let has_field = after
                    .strip_prefix('.')
                    .is_some_and(|field| field.starts_with(char::is_alphanumeric));
                !is_joined && !has_field && !is_article(&mark.name, before, after)
            })
        };
        let longest = marks.iter().filter(is_here).max_by_key(|mark| mark.name.len());
        all.extend(longest.map(|mark| Mention { range: start..start + mark.name.len(), mark }));
    }
    all
}

/// True if a node's name may just as well be the article here. When in doubt, it stays plain.
fn is_article(name: &str, before: &str, after: &str) -> bool {
    let opens_sentence =
        before.trim_end().is_empty() || before.trim_end().ends_with(['.', '?', '!', ':', '¿']);
    let Some(next) =
        after.strip_prefix(' ').filter(|_| name == "a" || (name == "A" && opens_sentence))
    else {
        return false;
    };

    let word = next.split([' ', ',', '.']).next().unwrap_or_default();
    let is_verb = word.chars().all(|letter| letter.is_ascii_lowercase())
        && word.ends_with('s')
        && !["ss", "us", "is"].iter().any(|ending| word.ends_with(ending))
        && !NO_VERBS.contains(&word);
    next.starts_with(|letter: char| letter < '\u{2e80}') && !is_verb && !AFTER_NAME.contains(&word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_name_that_stands_alone_is_marked() {
        let marks = ["A", "B", "P1", "etcd-1", "etcd-10"]
            .map(|name| NodeMark { name: name.to_string(), class: String::new() });
        let marked = |text: &str| {
            let mut text = text.to_string();
            for Mention { range, mark } in mentions(&text.clone(), &marks).into_iter().rev() {
                text.replace_range(range, &format!("[{}]", mark.name));
            }
            text
        };

        for expected in [
            "[A] and [B] elect [B].",
            "[A] wins. A majority has Ann's entry in B's log.",
            "A crashed node is down, and [A] still leads.",
            "A process asks [A]: [P1] proposes 1.P1, and B.log is empty.",
            "[etcd-10] follows [etcd-1], but etcd-1b does not.",
            "[A]和[B]选出[B]。",
        ] {
            assert_eq!(marked(&expected.replace(['[', ']'], "")), expected);
        }
    }
}
