//! Prose as data: paragraphs, the targets that their words point at, and the values that are filled in.

use crate::picture::parts::target::Target;
use crate::scenario::condition::Expr;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::evaluate::Facts;
use crate::scene::{MessageEnd, MessageScene, Scene};
use quorarium_engine::protocol::value::{Value, grouped};
use quorarium_engine::translation::displayed;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};
use std::cell::Cell;

/// A sequence of inline elements.
pub type Text = Vec<Inline>;

/// A piece of prose.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Prose {
    /// A paragraph.
    Paragraph(Text),
    /// A list: true if its items are numbered, and the items.
    List(bool, #[serde(deserialize_with = "nested")] Vec<Vec<Prose>>),
    /// Preformatted lines.
    Verbatim(String),
}

/// A part of a sentence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Inline {
    /// Words.
    Words(String),
    /// A value. It holds the expression in a lesson, and the evaluated result once it is shown.
    Value(String),
    /// Bold words.
    Strong(#[serde(deserialize_with = "nested")] Text),
    /// Words in italics.
    Emphasis(#[serde(deserialize_with = "nested")] Text),
    /// Inline code, such as a name from the paper or something to type.
    Code(#[serde(deserialize_with = "nested")] Text),
    /// A link.
    Link(#[serde(deserialize_with = "nested")] Text, LinkTarget),
}

/// The maximum nesting depth of prose, such as lists in lists or bold words in links.
const DEPTH_MAX: u8 = 16;

/// Deserializes nested prose with a depth limit, because untrusted input could otherwise overflow the stack.
fn nested<'de, D: Deserializer<'de>, T: Deserialize<'de>>(data: D) -> Result<T, D::Error> {
    thread_local! {
        static DEPTH: Cell<u8> = const { Cell::new(0) };
    }
    let depth = DEPTH.get();
    if depth == DEPTH_MAX {
        return Err(D::Error::custom("too deep"));
    }
    DEPTH.set(depth + 1);
    let read = T::deserialize(data);
    DEPTH.set(depth);
    read
}

/// The target of a link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LinkTarget {
    /// A target to highlight on the stage: `A`, `leader`, `A->B RequestVote`, `A-B`, `A.log[3]`, `A.votedFor`.
    /// In an argument, `A as the voter` also labels a node.
    Look(String),
    /// A rule.
    Rule(String),
    /// The meaning of a glossary term.
    Term(String),
    /// A lesson.
    Lesson(String),
    /// An address on the web.
    Web(String),
    /// The counterexample search for the rule with this id, or the adversary's page.
    Find(String),
    /// An exercise: the id of its lesson, and optionally a `/` and the number of its part.
    Write(String),
}

impl LinkTarget {
    /// Parses the destination of a Markdown link. The word before the first colon gives its kind.
    pub fn parse(address: &str) -> Option<LinkTarget> {
        let (kind, rest) = address.split_once(':')?;
        let name = rest.trim().to_string();
        Some(match kind {
            "look" => LinkTarget::Look(name),
            "rule" => LinkTarget::Rule(name),
            "term" => LinkTarget::Term(name),
            "lesson" => LinkTarget::Lesson(name),
            "find" => LinkTarget::Find(name),
            "write" => LinkTarget::Write(name),
            // No other scheme is allowed, so that a link cannot run a script.
            "https" => LinkTarget::Web(address.to_string()),
            _ => return None,
        })
    }
}

/// Fills in every value of a text from the state. An expression that has no value is left as written and reported in
/// `wrong`.
pub fn filled(text: &Text, facts: &dyn Facts, wrong: &mut Vec<String>) -> Text {
    let mut done = Vec::with_capacity(text.len());
    for part in text {
        done.push(match part {
            Inline::Words(words) => Inline::Words(words.clone()),
            Inline::Strong(text) => Inline::Strong(filled(text, facts, wrong)),
            Inline::Emphasis(text) => Inline::Emphasis(filled(text, facts, wrong)),
            Inline::Code(text) => Inline::Code(filled(text, facts, wrong)),
            Inline::Link(text, target) => Inline::Link(filled(text, facts, wrong), target.clone()),
            Inline::Value(asked) => Inline::Value(
                value(asked, facts).map(|value| displayed(&value)).unwrap_or_else(|message| {
                    wrong.push(format!("cannot evaluate {{{asked}}}: {message}"));
                    format!("{{{asked}}}")
                }),
            ),
        });
    }
    done
}

impl Prose {
    /// A copy with its values filled in.
    pub fn filled(&self, facts: &dyn Facts, wrong: &mut Vec<String>) -> Prose {
        match self {
            Prose::Paragraph(text) => Prose::Paragraph(filled(text, facts, wrong)),
            Prose::Verbatim(lines) => Prose::Verbatim(lines.clone()),
            Prose::List(is_numbered, items) => {
                let mut item = |item: &Vec<Prose>| -> Vec<Prose> {
                    item.iter().map(|prose| prose.filled(facts, wrong)).collect()
                };
                Prose::List(*is_numbered, items.iter().map(&mut item).collect())
            }
        }
    }

    /// All texts in this prose, including nested ones.
    pub fn texts(&self) -> Vec<&Text> {
        match self {
            Prose::Paragraph(text) => vec![text],
            Prose::Verbatim(_) => Vec::new(),
            Prose::List(_, items) => items.iter().flatten().flat_map(Prose::texts).collect(),
        }
    }
}

/// Every target in a text.
pub fn targets<'t>(text: &'t Text, found: &mut Vec<&'t LinkTarget>) {
    for part in text {
        match part {
            Inline::Words(_) | Inline::Value(_) => {}
            Inline::Strong(text) | Inline::Emphasis(text) | Inline::Code(text) => {
                targets(text, found);
            }
            Inline::Link(text, target) => {
                found.push(target);
                targets(text, found);
            }
        }
    }
}

/// A text without its formatting.
pub fn plain(text: &Text) -> String {
    let words = |part: &Inline| match part {
        Inline::Words(words) | Inline::Value(words) => words.clone(),
        Inline::Strong(text)
        | Inline::Emphasis(text)
        | Inline::Code(text)
        | Inline::Link(text, _) => plain(text),
    };
    text.iter().map(words).collect()
}

/// Evaluates an expression in the current state, and formats it for prose.
fn value(asked: &str, facts: &dyn Facts) -> Result<String, String> {
    let term: Expr = asked.parse().map_err(|fault: Diagnostic| fault.message)?;
    term.value(facts).map(|value| worded(&value))
}

/// Formats a value for prose: a time gets a space before its unit, and a command gets an arrow.
fn worded(value: &Value) -> String {
    match value {
        Value::Duration(length) => {
            let text = length.to_string();
            let unit = text.find(char::is_alphabetic).unwrap_or(text.len());
            format!("{}\u{a0}{}", &text[..unit], &text[unit..])
        }
        Value::Number(large @ 1_000..) => grouped(large.unsigned_abs()),
        Value::List(items) => {
            let items: Vec<String> = items.iter().map(worded).collect();
            format!("[{}]", items.join(" "))
        }
        other => other.to_string().replace('=', "←"),
    }
}

/// The target in a scene that a link refers to, or `None` if the scene does not have it.
pub fn resolve_target(target: &str, scene: &Scene) -> Option<Target> {
    let node = |name: &str| match name {
        "leader" => scene.leader(),
        _ => scene.nodes.iter().position(|node| node.name == name),
    };
    let (first, kind) = target.split_once(' ').unwrap_or((target, ""));
    if let Some((from, to)) = first.split_once("->") {
        let (from, to) = (node(from)?, node(to)?);
        let is_meant = |message: &&MessageScene| {
            message.from == MessageEnd::Node(from)
                && message.to == MessageEnd::Node(to)
                && (kind.is_empty() || message.kind == kind)
        };
        return scene.messages.iter().find(is_meant).map(|message| Target::Message(message.number));
    }
    if let Some((one, other)) = first.split_once('-') {
        let (one, other) = (node(one)?, node(other)?);
        return Some(Target::Link(one.min(other), one.max(other)));
    }
    let Some((name, variable)) = first.split_once('.') else {
        return node(first).map(Target::Node);
    };
    let at = node(name)?;
    if let Some(index) = variable.split_once('[').and_then(|(_, rest)| rest.strip_suffix(']')) {
        return index.parse().ok().map(|index| Target::Cell(at, index));
    }
    let variables = scene.nodes.get(at)?.variables.iter();
    let found = variables.enumerate().find(|(_, shown)| shown.name == variable)?;
    Some(Target::Variable(at, found.0))
}
