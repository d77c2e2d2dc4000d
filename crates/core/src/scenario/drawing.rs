//! The statements `picture`, `name` and `group`, which change how a run is drawn and never the run itself.

use super::diagnostic::Diagnostic;
use super::picture_parts::{Parts, PicturePart};
use super::spelling::lowercase;
use super::statement::{Scenario, Statement};
use super::token::{self, TokenReader, opens_quote};
use super::word::{Word, node_name};
use quorarium_engine::sim::history::AnnotationKind;
use std::collections::BTreeMap;
use std::fmt;

pub(super) const PICTURE_USAGE: &str =
    "picture plain with PART without PART, picture space-time, picture history or picture full";
pub(super) const NAME_USAGE: &str = "name NODE=NAME";
pub(super) const GROUP_USAGE: &str = "group \"LABEL\" A B";

const NAME_MAX: usize = 20;
const LABEL_MAX: usize = 20;
const GROUPS_MAX: usize = 3;

/// The kinds of picture that an author can choose.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PictureKind {
    #[default]
    Full,
    Plain,
    SpaceTime,
    /// The clients' history in place of the cluster, at one stop.
    History,
}

impl PictureKind {
    /// Every kind with its word, in the order of the variants.
    pub const ALL: [(PictureKind, &str); 4] = [
        (PictureKind::Full, "full"),
        (PictureKind::Plain, "plain"),
        (PictureKind::SpaceTime, "space-time"),
        (PictureKind::History, "history"),
    ];

    pub fn word(self) -> &'static str {
        let (_, word) = PictureKind::ALL[self as usize];
        word
    }

    /// The kind that a viewer asks for with this word in an address.
    pub fn of_viewer(word: &str) -> Option<PictureKind> {
        [PictureKind::Full, PictureKind::Plain].into_iter().find(|kind| kind.word() == word)
    }
}

/// What a `picture` line says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PictureChoice {
    pub kind: PictureKind,
    pub parts: Parts,
}

impl PictureChoice {
    const PLAIN: PictureChoice = PictureChoice { kind: PictureKind::Plain, parts: Parts::PLAIN };

    /// A viewer's choice, which adds no part to those that the picture has anyway.
    pub fn of_kind(kind: PictureKind) -> PictureChoice {
        PictureChoice { kind, parts: Parts::default() }
    }

    /// Reads a viewer's choice in an address: `full`, or `plain` and the parts that it adds, as in `plain,indexes,people`.
    pub fn of_viewer(text: &str) -> Option<PictureChoice> {
        let mut words = text.split(',');
        let mut choice = PictureChoice::of_kind(PictureKind::of_viewer(words.next()?)?);
        for word in words {
            choice.parts.set(PicturePart::named(word)?, true);
        }
        Some(choice)
    }

    /// The text that [`PictureChoice::of_viewer`] reads.
    pub fn in_address(self) -> String {
        let added = PicturePart::NAMED.iter().filter(|(part, _)| self.parts.has(*part));
        added.fold(self.kind.word().to_string(), |text, (_, word)| format!("{text},{word}"))
    }

    /// Parses the words after `picture`.
    pub(crate) fn parse(text: &str) -> Result<PictureChoice, String> {
        let text = lowercase(text.split('#').next().unwrap_or_default()).replace(',', " ");
        let mut words = text.split_whitespace().filter(|it| *it != "and").peekable();
        let first = words.next().unwrap_or_default();
        let Some((kind, _)) = PictureKind::ALL.into_iter().find(|it| it.1 == first) else {
            return Err(format!(
                "unknown picture \"{first}\": use plain, space-time, history or full"
            ));
        };

        let mut choice = PictureChoice { kind, ..PictureChoice::PLAIN };
        let is_part = |word: &&str| !matches!(*word, "with" | "without");
        while let Some(switch) = words.next() {
            if kind != PictureKind::Plain || is_part(&switch) || !words.peek().is_some_and(is_part)
            {
                return Err(format!("unexpected \"{switch}\". Usage: {PICTURE_USAGE}"));
            }
            while let Some(word) = words.next_if(is_part) {
                let Some(part) = PicturePart::named(word) else {
                    let all = Vec::from_iter(PicturePart::words()).join(", ");
                    return Err(format!("unknown part \"{word}\": use one of {all}"));
                };
                match switch {
                    "with" => part.add_to(&mut choice.parts)?,
                    _ => choice.parts.set(part, false),
                }
            }
        }
        Ok(choice)
    }

    /// The same picture with at least the default parts, because the author has not chosen parts for this step.
    pub(crate) fn with_default_parts(self) -> PictureChoice {
        PictureChoice { parts: self.parts.and(Parts::PLAIN), ..self }
    }
}

impl Default for PictureChoice {
    fn default() -> PictureChoice {
        PictureChoice { kind: PictureKind::Full, ..PictureChoice::PLAIN }
    }
}

impl fmt::Display for PictureChoice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.kind.word())?;
        for (switch, is_on) in [("with", true), ("without", false)] {
            let is_switched =
                |part| self.parts.has(part) == is_on && Parts::PLAIN.has(part) != is_on;
            let switched = PicturePart::NAMED.iter().filter(|(part, _)| is_switched(*part));
            let parts = Vec::from_iter(switched.map(|(_, word)| *word));
            if self.kind == PictureKind::Plain && !parts.is_empty() {
                write!(f, " {switch} {}", parts.join(" "))?;
            }
        }
        Ok(())
    }
}

impl Scenario {
    /// True if one of its `picture` lines draws a lock, a tree or pods.
    pub fn draws_subject(&self) -> bool {
        let lines =
            self.statements().filter_map(|(_, line)| line.annotation(AnnotationKind::Picture));
        lines.flat_map(PictureChoice::parse).any(|choice| choice.parts.subject().is_some())
    }
}

/// What the `name` and `group` lines say.
#[derive(Clone, Debug, Default)]
pub(crate) struct Naming {
    /// Nodes and clients, each with its display name.
    pub names: BTreeMap<String, String>,
    /// The same the other way around.
    owners: BTreeMap<String, String>,
    /// Labels, each with its nodes.
    pub groups: Vec<(String, Vec<String>)>,
    /// A lesson's words, each with its display name. Only the run can tell which of them are nodes or clients.
    pub of_lesson: BTreeMap<String, String>,
    /// The picture that the viewer wants, whatever the scenario says.
    pub viewers_choice: Option<PictureChoice>,
}

impl Naming {
    pub fn is_empty(&self) -> bool {
        self.names.is_empty() && self.groups.is_empty()
    }

    /// The picture of a scenario that has no `picture` line.
    pub fn implied_picture(&self) -> PictureChoice {
        if self.is_empty() { PictureChoice::default() } else { PictureChoice::PLAIN }
    }

    pub fn is_name_or_label(&self, word: &str) -> bool {
        self.owners.contains_key(word) || self.groups.iter().any(|(label, _)| label == word)
    }

    pub fn name_of(&self, own: &str) -> Option<&str> {
        self.names.get(own).map(String::as_str)
    }

    /// Checks one of the three statements against the earlier ones, and records it. Other statements are ignored.
    pub fn read(&mut self, statement: &Statement) -> Result<(), Diagnostic> {
        let read = match statement {
            Statement::Annotation(AnnotationKind::Picture, text) => {
                PictureChoice::parse(text).map(drop).map_err(Diagnostic::invalid)
            }
            Statement::Annotation(AnnotationKind::Name, text) => self.read_names(text),
            Statement::Annotation(AnnotationKind::Group, text) => self.read_group(text),
            _ => Ok(()),
        };

        // The columns count from the start of the text, and not from that of its line.
        read.map_err(|error| Diagnostic::invalid(error.message))
    }

    fn read_names(&mut self, mut rest: &str) -> Result<(), Diagnostic> {
        while !rest.is_empty() && !rest.starts_with('#') {
            let pair = rest.split_once('=').map(|(own, after)| (own.trim(), after.trim_start()));
            let Some((own, after)) = pair.filter(|(own, _)| !own.contains(' ')) else {
                return Err(Diagnostic::invalid(format!(
                    "expected NODE=NAME but found \"{rest}\": write A=etcd-0, or c1=\"API server\" for a name with spaces"
                )));
            };
            let own = node_name(Word::new(own))?.text;
            let (name, after) = first_name(after)?;
            check_length(&name, NAME_MAX)?;

            // A period before an ordinary space, as in "St. Louis", would end a generated sentence.
            let name = name.replace(". ", ".\u{a0}");

            let by_name = self.owners.get(&name).map(|owner| (owner, &name));
            if let Some((owner, taken)) = self.names.get_key_value(&own).or(by_name) {
                return Err(Diagnostic::invalid(format!(
                    "{owner} is already called {taken}: give each node one name of its own"
                )));
            }
            self.owners.insert(name.clone(), own.clone());
            self.names.insert(own, name);
            rest = after.trim_start_matches(',').trim_start();
        }
        Ok(())
    }

    fn read_group(&mut self, text: &str) -> Result<(), Diagnostic> {
        let (label, rest) = first_name(text)?;
        check_length(&label, LABEL_MAX)?;

        let (tokens, _) = token::split(&rest.replace(',', " "))?;
        if tokens.is_empty() || self.groups.len() == GROUPS_MAX {
            let cause = if tokens.is_empty() {
                "this group has no nodes"
            } else {
                "this is a fourth group"
            };
            return Err(Diagnostic::invalid(format!(
                "{cause}: use up to three groups, each with a node, as in `group \"Dublin\" A B`"
            )));
        }
        let mut words = TokenReader::new(&tokens, GROUP_USAGE);
        let nodes = Vec::from_iter(words.nodes()?.into_iter().map(|it| it.text));
        words.finish()?;

        for (other, members) in &self.groups {
            if let Some(node) = nodes.iter().find(|it| members.contains(it)) {
                let message = format!("{node} is already in \"{other}\": put it in only one group");
                return Err(Diagnostic::invalid(message));
            }
        }
        self.groups.push((label, nodes));
        Ok(())
    }

    /// The advice for a line that has a display name or a group's label in the place of a node, and the corrected line.
    pub fn correct(&self, line: &str) -> Option<(String, String)> {
        let (verb, rest) = line.trim().split_once(' ')?;

        let names =
            self.names.iter().map(|(own, it)| (it, own.clone(), format!("{it} is a display name")));
        let groups = self.groups.iter().filter(|_| verb != "group");
        let groups =
            groups.map(|(it, nodes)| (it, nodes.join(" "), format!("\"{it}\" is a group")));
        let mut corrected = rest.to_string();
        let mut cause = None;
        for (alias, meant, what) in names.chain(groups) {
            if let Some((before, after)) = around_word(&corrected, alias) {
                corrected = format!("{before}{meant}{after}");
                cause = cause.or(Some(what));
            }
        }
        let corrected = format!("{verb} {corrected}");
        Some((format!("{}: write `{corrected}`", cause?), corrected))
    }
}

/// The text before and after a whole word, without that word's quotation marks.
fn around_word<'t>(text: &'t str, word: &str) -> Option<(&'t str, &'t str)> {
    let mut splits =
        text.match_indices(word).map(|(at, _)| (&text[..at], &text[at + word.len()..]));
    let (before, after) = splits.find(|(before, after)| {
        !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric)
    })?;
    Some((before.trim_end_matches(opens_quote), after.trim_start_matches(['"', '”'])))
}

/// Splits off a word or a text in quotation marks.
fn first_name(text: &str) -> Result<(String, &str), Diagnostic> {
    if !text.starts_with(opens_quote) {
        let (word, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
        return Ok((word.trim_end_matches(',').to_string(), rest));
    }

    let letters = Vec::from_iter(text.chars());
    let (name, end) = token::quoted(&letters, 0)?;
    let length: usize = letters[..end].iter().map(|it| it.len_utf8()).sum();
    Ok((name.replace(char::is_whitespace, " ").trim().to_string(), &text[length..]))
}

fn check_length(name: &str, most: usize) -> Result<(), Diagnostic> {
    let message = if name.is_empty() || name.contains(char::is_control) {
        format!("expected a name of 1 to {most} visible characters")
    } else if name.chars().count() > most {
        format!("\"{name}\" is too long: use at most {most} characters")
    } else {
        return Ok(());
    };
    Err(Diagnostic::invalid(message))
}
