//! Parses Markdown into the blocks of a lesson. Headings begin parts, fences hold everything that is not prose, and other
//! constructs are rejected.

use super::compile::exercise::without_language;
use super::prose::{Inline, LinkTarget, Prose, Text};
use crate::scenario::diagnostic::Diagnostic;
use crate::text::is_invisible;
use pulldown_cmark::{
    CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd, TextMergeWithOffset,
};
use std::collections::BTreeSet;
use std::iter::Peekable;
use std::vec::IntoIter;

/// A part as it is written.
pub(super) struct RawPart {
    /// Its heading.
    pub title: String,
    /// The line of its heading.
    pub line: u32,
    /// True if it has an `exercise` block.
    pub has_exercise: bool,
    /// Its contents, each with the line where it begins.
    pub blocks: Vec<(u32, RawBlock)>,
}

/// A block as it is written.
pub(super) enum RawBlock {
    /// Prose.
    Prose(Prose),
    /// A fenced block: its info word and its text.
    Fence(String, String),
}

/// What braces in prose mean.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Braces {
    /// They enclose a value of the cluster.
    Values,
    /// They are ordinary characters. An exercise has no cluster to ask, and its prose often quotes JavaScript.
    Literal,
}

impl Braces {
    pub(super) fn in_part(has_exercise: bool) -> Braces {
        if has_exercise { Braces::Literal } else { Braces::Values }
    }
}

/// The text before the first part, and the parts. Lines are counted from `first`, and `braces` applies before the first part.
pub(super) fn read(
    text: &str,
    first: u32,
    braces: Braces,
    wrong: &mut Vec<Diagnostic>,
) -> (Vec<(u32, Prose)>, Vec<RawPart>) {
    let text = &with_one_word_addresses(text);
    let events = Parser::new_ext(text, Options::empty()).into_offset_iter();
    // A soft line break is merged with the text around it, and becomes a space once its position is known.
    let events = events.map(|(event, span)| match event {
        Event::SoftBreak => (Event::Text("\n".into()), span),
        other => (other, span),
    });
    let breaks: Vec<usize> = text.match_indices('\n').map(|(at, _)| at).collect();
    let line = |at: usize| first + breaks.partition_point(|end| *end < at) as u32;
    let events: Vec<_> =
        TextMergeWithOffset::new(events).map(|(event, span)| (event, line(span.start))).collect();
    let exercises = headings_of_exercises(&events);
    let mut reader = MarkdownParser { events: events.into_iter().peekable(), braces, wrong };
    let (mut about, mut parts) = (Vec::new(), Vec::<RawPart>::new());
    while let Some((event, line)) = reader.events.next() {
        match event {
            Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }) => {
                let (title, has_exercise) = (reader.plain(line), exercises.contains(&line));
                reader.braces = Braces::in_part(has_exercise);
                parts.push(RawPart { title, line, has_exercise, blocks: Vec::new() });
            }
            event => {
                let Some(block) = reader.block(event, line) else { continue };
                match (parts.last_mut(), block) {
                    (Some(part), block) => part.blocks.push((line, block)),
                    (None, RawBlock::Prose(prose)) => about.push((line, prose)),
                    (None, RawBlock::Fence(..)) => reader.complain(
                        line,
                        "a fenced block must be inside a part: add a `##` heading above it",
                    ),
                }
            }
        }
    }
    (about, parts)
}

/// The lines of the headings whose parts have an `exercise` block.
fn headings_of_exercises(events: &[(Event, u32)]) -> BTreeSet<u32> {
    let (mut found, mut heading) = (BTreeSet::new(), 0);
    for (event, line) in events {
        match event {
            Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }) => heading = *line,
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info)))
                if without_language(&info_string(info)) == "exercise" =>
            {
                found.insert(heading);
            }
            _ => {}
        }
    }
    found
}

fn info_string(typed: &str) -> String {
    typed.replace(is_invisible, "").trim().to_ascii_lowercase()
}

/// Puts a space after each `##` that begins a line outside a fence. Without it, Markdown reads the heading as prose, and two
/// parts would silently become one.
pub(super) fn with_spaced_headings(text: &str) -> String {
    let (mut spaced, mut is_fenced) = (String::with_capacity(text.len()), false);
    for line in text.split_inclusive('\n') {
        is_fenced ^= ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence));
        match line.trim_start_matches(is_invisible).strip_prefix("##") {
            Some(title) if !is_fenced && !title.starts_with('#') => {
                spaced += "## ";
                spaced += title.trim_start_matches(|c: char| {
                    c != '\n' && (c.is_whitespace() || is_invisible(c))
                });
            }
            _ => spaced += line,
        }
    }
    spaced
}

/// Lets links name things with spaces, as in `look:A->B RequestVote` and `term:Election Safety`. Markdown does not allow
/// spaces in addresses.
fn with_one_word_addresses(text: &str) -> String {
    ["](look:", "](term:"].iter().fold(text.to_string(), |text, opening| {
        let mut made = String::with_capacity(text.len());
        let mut rest = &*text;
        while let Some((before, behind)) = rest.split_once(opening) {
            let (name, _) = behind.split_once(')').unwrap_or((behind, ""));
            made += before;
            made += opening;
            made += &name.replace(' ', SPACE);
            rest = &behind[name.len()..];
        }
        made + rest
    })
}

/// A space in an address.
const SPACE: &str = "%20";

/// Parses prose without parts or fences, as in a question, a choice or a note. Each piece comes with its line.
pub(super) fn prose(
    text: &str,
    line: u32,
    braces: Braces,
    wrong: &mut Vec<Diagnostic>,
) -> Vec<(u32, Prose)> {
    let (prose, parts) = read(text, line, braces, wrong);
    if !parts.is_empty() {
        wrong.push(Diagnostic::of_line(
            line,
            "a heading starts a part, so it cannot appear inside a block",
        ));
    }
    prose
}

/// Parses a single paragraph.
pub(super) fn text(text: &str, line: u32, braces: Braces, wrong: &mut Vec<Diagnostic>) -> Text {
    let mut prose = prose(text, line, braces, wrong);
    match (prose.pop(), prose.is_empty()) {
        (Some((_, Prose::Paragraph(text))), true) => text,
        _ => {
            wrong.push(Diagnostic::of_line(line, "this text must be a single paragraph"));
            Vec::new()
        }
    }
}

struct MarkdownParser<'a, 'w> {
    events: Peekable<IntoIter<(Event<'a>, u32)>>,
    braces: Braces,
    wrong: &'w mut Vec<Diagnostic>,
}

impl MarkdownParser<'_, '_> {
    fn complain(&mut self, line: u32, message: impl Into<String>) {
        self.wrong.push(Diagnostic::of_line(line, message));
    }

    /// The block that an event begins.
    fn block(&mut self, event: Event, line: u32) -> Option<RawBlock> {
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(word))) => {
                let mut inside = String::new();
                for (event, _) in self.events.by_ref() {
                    match event {
                        Event::Text(text) => inside.push_str(&text),
                        _ => break,
                    }
                }
                Some(RawBlock::Fence(info_string(&word), inside))
            }
            event => self.prose(event, line).map(RawBlock::Prose),
        }
    }

    fn prose(&mut self, event: Event, line: u32) -> Option<Prose> {
        match event {
            Event::Start(Tag::Paragraph) => Some(Prose::Paragraph(self.inlines())),
            Event::Start(Tag::List(number)) => Some(Prose::List(number.is_some(), self.items())),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(word))) if &*word == "text" => {
                match self.block(Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(word))), line) {
                    Some(RawBlock::Fence(_, lines)) => Some(Prose::Verbatim(lines)),
                    _ => None,
                }
            }
            Event::Start(tag) => {
                self.complain(line, format!("{} is not supported in lessons", name(&tag)));
                self.skip();
                None
            }
            Event::Html(_) | Event::InlineHtml(_) => {
                self.complain(line, "HTML is not supported in lessons: use Markdown");
                None
            }
            Event::Rule => {
                self.complain(line, "a horizontal rule is not supported in lessons");
                None
            }
            _ => None,
        }
    }

    fn items(&mut self) -> Vec<Vec<Prose>> {
        let mut items = Vec::new();
        while self.events.next_if(|(event, _)| matches!(event, Event::Start(Tag::Item))).is_some() {
            items.push(self.item());
        }
        self.events.next();
        items
    }

    /// Parses a list item, which holds either inline text or blocks.
    fn item(&mut self) -> Vec<Prose> {
        let mut item = Vec::new();
        loop {
            match self.events.peek() {
                None => break,
                Some((Event::End(TagEnd::Item), _)) => {
                    self.events.next();
                    break;
                }
                Some((Event::Start(Tag::Paragraph | Tag::List(_)), _)) => {
                    let Some((event, line)) = self.events.next() else { break };
                    item.extend(self.prose(event, line));
                }
                Some(_) => item.push(Prose::Paragraph(self.words())),
            }
        }
        item
    }

    /// Parses the inlines up to the end of the current element.
    fn inlines(&mut self) -> Text {
        let words = self.words();
        self.events.next();
        words
    }

    /// Parses inlines up to the first event that is not an inline.
    fn words(&mut self) -> Text {
        let mut text = Text::new();
        while let Some((event, line)) = self.events.next_if(|(event, _)| !ends_words(event)) {
            match event {
                Event::Text(words) => self.split(&words, line, &mut text),
                Event::Code(words) => {
                    let mut inside = Text::new();
                    self.split(&words, line, &mut inside);
                    text.push(Inline::Code(inside));
                }
                Event::Start(Tag::Strong) => text.push(Inline::Strong(self.inlines())),
                Event::Start(Tag::Emphasis) => text.push(Inline::Emphasis(self.inlines())),
                Event::Start(Tag::Link { dest_url, .. }) => {
                    let words = self.inlines();
                    match LinkTarget::parse(&dest_url.replace(SPACE, " ")) {
                        Some(target) => text.push(Inline::Link(words, target)),
                        None => self.complain(
                            line,
                            format!(
                                "\"{dest_url}\" is not a valid link: links start with look:, rule:, term:, lesson:, find:, write: or https:"
                            ),
                        ),
                    }
                }
                Event::Start(tag) => {
                    self.complain(line, format!("{} is not supported in lessons", name(&tag)));
                    self.skip();
                }
                Event::Html(_) | Event::InlineHtml(_) => {
                    self.complain(line, "HTML is not supported in lessons: use Markdown");
                }
                _ => text.push(Inline::Words(" ".to_string())),
            }
        }
        text
    }

    /// Splits a text into words and the values between braces.
    fn split(&mut self, words: &str, line: u32, text: &mut Text) {
        let mut rest = words;
        while self.braces == Braces::Values
            && let Some((before, behind)) = rest.split_once('{')
        {
            let Some((asked, behind)) = behind.split_once('}') else {
                let read = words.len() - behind.len();
                let line = line + words[..read].matches('\n').count() as u32;
                return self.complain(
                    line,
                    "this { has no closing }: braces enclose a value, such as {leader}",
                );
            };
            if !before.is_empty() {
                text.push(Inline::Words(before.replace('\n', " ")));
            }
            text.push(Inline::Value(asked.trim().replace('\n', " ")));
            rest = behind;
        }
        if !rest.is_empty() {
            text.push(Inline::Words(rest.replace('\n', " ")));
        }
    }

    /// Reads a heading as plain text.
    fn plain(&mut self, line: u32) -> String {
        let mut title = String::new();
        let mut is_words = true;
        for (event, _) in self.events.by_ref() {
            match event {
                Event::Text(words) | Event::Code(words) => title.push_str(&words),
                Event::End(TagEnd::Heading(_)) => break,
                Event::Start(Tag::Strong | Tag::Emphasis) | Event::End(_) => {}
                _ => is_words = false,
            }
        }
        if !is_words || title.contains(['{', '\n']) {
            self.complain(line, "a heading must be plain text, without links or values");
        }
        title
    }

    /// Skips the current element.
    fn skip(&mut self) {
        let mut depth = 1;
        while depth > 0 {
            match self.events.next() {
                Some((Event::Start(_), _)) => depth += 1,
                Some((Event::End(_), _)) => depth -= 1,
                Some(_) => {}
                None => break,
            }
        }
    }
}

fn ends_words(event: &Event) -> bool {
    matches!(event, Event::End(_) | Event::Start(Tag::Paragraph | Tag::List(_) | Tag::Item))
}

fn name(tag: &Tag) -> &'static str {
    match tag {
        Tag::Heading { .. } => "a heading other than ##",
        Tag::BlockQuote(_) => "a block quote",
        Tag::CodeBlock(_) => "an indented block",
        Tag::HtmlBlock => "HTML",
        Tag::Image { .. } => "an image",
        Tag::Table(_) => "a table",
        _ => "this",
    }
}
