//! Writes a block into its chapter: in HTML as the element with its still inside, and for other renderers as the still.
//!
//! The HTML is a single line, so that nothing in it ends Markdown's HTML block, even inside a list or a quotation. A
//! picture is a separate `data:` image, so its ids, classes and styles cannot conflict with those of the book or of
//! another picture. Its colors follow the book's theme, because an image inherits the `color-scheme` that mdBook sets.

use crate::block::Block;
use crate::moment::{Moment, Twin};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use quorarium_core::link::figure::RestingStop;
use quorarium_core::link::{Kind, to_base64url};
use quorarium_core::text::escaped;
use quorarium_core::text::language::ENGLISH;
use std::fmt::Write;

/// The element, which contains the still and a link as a fallback for readers without JavaScript and for print.
pub fn html(moment: &Moment, block: &Block, page: &str) -> String {
    let (name, subject) = &moment.attribute;
    let mut attributes = format!(" {name}=\"{}\"", on_one_line(subject));
    // Several stops can share a step, and a stop can be on another branch, so the element gets the stop itself.
    let step = match block.stop.filter(|_| block.step.is_none() && moment.kind == Kind::Lab) {
        Some(RestingStop::Last) => Some(("stop", "last".to_string())),
        Some(RestingStop::Numbered(number)) => Some(("stop", number.to_string())),
        None => moment.step.map(|step| ("step", step.to_string())),
    };
    let label = ("label", block.label.clone().unwrap_or_else(|| moment.title.clone()));
    let has_view = matches!(block.view(moment.kind), Ok(Some(_)));
    let settings = block
        .settings
        .attributes()
        .filter(|(name, _)| has_view || *name != "view")
        .map(|(name, value)| (name, value.to_string()));
    // A still has English words, so a figure in another language loads by itself.
    let is_english = block.settings.attribute("lang").is_none_or(|tag| tag == ENGLISH);
    let stand_in = moment.stand_in.as_ref().filter(|_| is_english);
    let stand_in = stand_in.map(|still| ("data-still", to_base64url(&still.packed())));
    for (name, value) in step.into_iter().chain([label]).chain(settings).chain(stand_in) {
        let _ = write!(attributes, " {name}=\"{}\"", on_one_line(&value));
    }
    let still = match &moment.twin {
        Twin::Picture(svg, words) => {
            format!("<img src=\"{}\" alt=\"{}\">", data(svg), on_one_line(words))
        }
        Twin::Diagram(text) => format!("<pre class=\"mermaid\">{}</pre>", on_one_line(text)),
        Twin::Text(text) => {
            format!("<pre><code class=\"language-text\">{}</code></pre>", on_one_line(text))
        }
        Twin::Nothing => String::new(),
    };
    format!(
        "<div class=\"quorarium\"><quorarium-stage{attributes}><div>{still}<p>\
         <a href=\"{}\">{}</a></p></div></quorarium-stage></div>",
        on_one_line(&live(moment, page)),
        on_one_line(&invitation(moment))
    )
}

/// The still in Markdown, in lines.
pub fn markdown(moment: &Moment, page: Option<&str>) -> Vec<String> {
    let mut lines: Vec<String> = match &moment.twin {
        Twin::Picture(svg, words) => vec![format!("![{}]({})", plain(words), data(svg))],
        Twin::Diagram(text) => fenced("mermaid", text),
        Twin::Text(text) => fenced("text", text),
        Twin::Nothing => vec![plain(&moment.title)],
    };
    if let Some(page) = page {
        let words = plain(&invitation(moment));
        lines.extend([String::new(), format!("[{words}](<{}>)", live(moment, page))]);
    }
    lines
}

/// The script tag that defines the element.
pub fn script(page: &str) -> String {
    format!("<script src=\"{}embed.js\" defer></script>", on_one_line(page))
}

fn live(moment: &Moment, page: &str) -> String {
    format!("{page}index.html{}", moment.address)
}

fn invitation(moment: &Moment) -> String {
    let title = &moment.title;
    match (moment.kind, moment.step) {
        (Kind::Lab, Some(step)) => format!("Open step {step} in the lab: {title}"),
        (Kind::Practice, _) => format!("Solve this problem: {title}"),
        (Kind::Exercise, _) => format!("Open the exercise: {title}"),
        (Kind::Lesson, _) => format!("Open the lesson: {title}"),
        _ => format!("Open in Quorarium: {title}"),
    }
}

fn fenced(kind: &str, text: &str) -> Vec<String> {
    let runs = text.split(|letter| letter != '`').map(str::len);
    let fence = "`".repeat(runs.max().unwrap_or_default().max(2) + 1);
    let mut lines = vec![format!("{fence}{kind}")];
    lines.extend(text.trim_end().lines().map(str::to_string));
    lines.push(fence);
    lines
}

/// An SVG as a data URL. Percent-encoding is longer than base64, but it compresses better.
fn data(svg: &str) -> String {
    const ENCODED: &AsciiSet = &NON_ALPHANUMERIC
        .remove(b'-')
        .remove(b'_')
        .remove(b'.')
        .remove(b'~')
        .remove(b'!')
        .remove(b'*')
        .remove(b':')
        .remove(b';')
        .remove(b'=')
        .remove(b',')
        .remove(b'/')
        .remove(b'@');
    format!("data:image/svg+xml,{}", utf8_percent_encode(svg.trim_end(), ENCODED))
}

/// Escapes a text for HTML on one line, because a blank line would end the HTML block in Markdown. Tabs are kept.
fn on_one_line(text: &str) -> String {
    let line = |line: &str| line.split('\t').map(escaped).collect::<Vec<_>>().join("\t");
    text.trim_end().lines().map(line).collect::<Vec<_>>().join("&#10;")
}

/// Escapes a text for Markdown.
fn plain(text: &str) -> String {
    let mut all = String::with_capacity(text.len());
    for letter in text.chars() {
        if letter.is_ascii_punctuation() && !",.:;'()-".contains(letter) {
            all.push('\\');
        }
        all.push(letter);
    }
    all
}
