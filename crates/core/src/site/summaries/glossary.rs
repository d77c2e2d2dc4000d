//! The glossary: every term that a lesson defines, with its senses and the lessons that teach it.

use super::{article, sentences};
use crate::lesson::course::{TAUGHT, TERMS, headword, lessons};
use crate::site::reference_pages::GLOSSARY;
use crate::text::escaped;
use quorarium_engine::translation::{lookup, tr};

/// A sentence that begins with "In" and one of these names starts a new sense of a term.
const CONTEXTS: [&str; 7] =
    ["Paxos", "Multi-Paxos", "Raft", "ZAB", "etcd", "ZooKeeper", "databases"];

/// The number of lessons that are listed for a term with a single sense. Some terms occur in nearly every lesson.
const LESSONS_MAX: usize = 3;

/// A term's name in addresses.
fn slug(name: &str) -> String {
    let name = name.to_lowercase().replace('+', "-plus-");
    name.replace(|letter: char| !letter.is_ascii_alphanumeric(), "-")
}

/// The address of a term.
pub fn address(name: &str) -> String {
    format!("#/{GLOSSARY}/{}", slug(name))
}

/// Splits a definition into what all its senses share, and the senses. A definition with a single sense is not split.
fn senses(definition: &str) -> (String, Vec<String>) {
    let (mut shared, mut senses) = (Vec::new(), Vec::<(&str, Vec<&str>)>::new());
    for sentence in sentences(definition) {
        let word = sentence.strip_prefix("In ").and_then(|rest| rest.split([' ', ',']).next());
        let is_new = |word: &&str| CONTEXTS.contains(word) && senses.iter().all(|it| it.0 != *word);
        match (word.filter(is_new), senses.last_mut()) {
            (Some(context), _) => senses.push((context, vec![sentence])),
            (None, Some((_, sense))) => sense.push(sentence),
            (None, None) => shared.push(sentence),
        }
    }
    match senses.len() {
        0 | 1 => (definition.to_string(), Vec::new()),
        _ => (shared.join(" "), senses.iter().map(|(_, sense)| sense.join(" ")).collect()),
    }
}

fn entry(name: &'static str, definition: &'static str, taught: &[u8]) -> String {
    let (shared, senses) = senses(lookup(definition));
    let mut html = escaped(&shared);
    if !senses.is_empty() {
        html += "<ol>";
        html.extend(senses.iter().map(|sense| format!("<li>{}</li>", escaped(sense))));
        html += "</ol>";
    }
    let most = if senses.is_empty() { LESSONS_MAX } else { taught.len() };
    let link = |place: &u8| {
        let lesson = lessons().nth(usize::from(*place))?;
        Some(format!("<a href=\"#/learn/{}\">{}</a>", lesson.id, escaped(lookup(lesson.title))))
    };
    let links: Vec<String> = taught.iter().take(most).filter_map(link).collect();
    format!(
        "<div id=\"term-{}\"><dt><a href=\"{}\">{}</a></dt><dd>{html}<p>{}: {}</p></dd></div>\n",
        slug(name),
        address(name),
        escaped(&headword(lookup(name))),
        tr!("Lessons"),
        links.join(" · ")
    )
}

/// The page, in the current language.
pub fn html() -> String {
    let mut terms: Vec<_> = TERMS.iter().zip(TAUGHT).collect();
    terms.sort_by_key(|((name, _), _)| headword(lookup(name)).to_lowercase());
    let (mut letters, mut entries, mut last) = (String::new(), String::new(), None);
    for ((name, definition), taught) in terms {
        let letter = lookup(name).to_uppercase().chars().next().filter(|it| it.is_alphabetic());
        if letter != last {
            letters.extend(letter.map(|it| format!("<a href=\"{}\">{it}</a>", address(name))));
            last = letter;
        }
        entries += &entry(name, definition, taught);
    }
    let body = format!(
        "<nav class=\"letters\" aria-label=\"{}\">{letters}</nav>\n<dl>\n{entries}</dl>\n",
        tr!("Terms by first letter")
    );
    let introduction = tr!(
        "The {count} terms that the course defines. The first lesson listed under a term introduces it.",
        count = TERMS.len()
    );
    article("defined", tr!("Glossary"), &escaped(&introduction), &body)
}
