//! Turns one Markdown file into HTML, and lists its sections.

use super::links::{self, Destinations, Target};
use super::{anchors, figures};
use crate::text::escaped;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd, html};

/// These limits keep Search's file small, even for a section that is a long table.
const KEYWORDS_MAX: usize = 24;
const KEYWORD_BYTES_MAX: usize = 40;

pub struct Article {
    /// The page's title, as an `h1`.
    pub heading: String,
    /// Everything below the title.
    pub body: String,
    /// The first section is the page itself.
    pub sections: Vec<Section>,
}

/// A heading, and what Search knows about the text below it.
pub struct Section {
    pub level: usize,
    pub id: String,
    pub title: String,
    /// The first sentence of a paragraph that ends in a period.
    pub sentence: Option<String>,
    /// The bold words, the code spans and the first cells of table rows.
    pub keywords: Vec<String>,
}

impl Article {
    pub fn read(markdown: &str, destinations: Destinations) -> Result<Article, String> {
        let events: Vec<Event> = Parser::new_ext(markdown, Options::ENABLE_TABLES).collect();
        let sections = sections(&events);
        let mut whole = String::new();
        html::push_html(&mut whole, published(&events, &sections, destinations)?.into_iter());
        let (heading, body) =
            whole.split_once("</h1>").ok_or("it needs a title, such as `# Title`")?;
        Ok(Article { heading: format!("{heading}</h1>"), body: body.to_string(), sections })
    }
}

fn sections(events: &[Event]) -> Vec<Section> {
    let mut sections: Vec<Section> = Vec::new();
    for (at, event) in events.iter().enumerate() {
        let until = |end: TagEnd| plain_text(&events[at..], end);
        match (event, sections.last_mut()) {
            (Event::Start(Tag::Heading { level, .. }), _) => {
                let title = until(TagEnd::Heading(*level));
                let id = anchor(&title, &sections);
                let level = *level as usize;
                sections.push(Section { level, id, title, sentence: None, keywords: Vec::new() });
            }
            (Event::Start(Tag::Paragraph), Some(section)) if section.sentence.is_none() => {
                let text = until(TagEnd::Paragraph) + " ";
                section.sentence = text.find(". ").map(|end| text[..=end].to_string());
            }
            (Event::Start(Tag::Strong), Some(section)) => section.add(until(TagEnd::Strong)),
            (Event::Start(Tag::TableRow), Some(section)) => section.add(until(TagEnd::TableCell)),
            (Event::Code(code), Some(section)) => section.add(code.to_string()),
            _ => {}
        }
    }
    sections
}

impl Section {
    fn add(&mut self, keyword: String) {
        let is_known = self.keywords.iter().any(|it| it.split(", ").any(|part| part == keyword));
        let fits = keyword.len() <= KEYWORD_BYTES_MAX && self.keywords.len() < KEYWORDS_MAX;
        if fits && !is_known && keyword.contains(char::is_alphabetic) {
            self.keywords.push(keyword);
        }
    }
}

/// The text of the events up to the first end tag of this kind, on one line.
pub(super) fn plain_text(events: &[Event], end: TagEnd) -> String {
    let inside = events.iter().take_while(|event| **event != Event::End(end));
    let pieces = inside.map(|event| match event {
        Event::Text(text) | Event::Code(text) | Event::InlineHtml(text) => &**text,
        Event::SoftBreak | Event::HardBreak => " ",
        _ => "",
    });
    pieces.collect::<String>().replace('\t', " ")
}

/// The anchor that GitHub gives a heading, so that one link works in both places.
fn anchor(title: &str, earlier: &[Section]) -> String {
    let stem = anchors::of_title(title);
    let (mut id, mut repeats) = (stem.clone(), 0);
    while earlier.iter().any(|section| section.id == id) {
        repeats += 1;
        id = format!("{stem}-{repeats}");
    }
    id
}

/// Replaces the events whose default HTML does not suit the site. Code and tables scroll sideways, so they take the focus.
fn published<'a>(
    events: &[Event<'a>],
    sections: &[Section],
    destinations: Destinations,
) -> Result<Vec<Event<'a>>, String> {
    let markup = |html: String| Event::InlineHtml(html.into());
    let mut ids = sections.iter().map(|section| &section.id);
    // What ends the link that is open, if there is one.
    let mut link_end: Option<String> = None;
    let mut is_in_figure = false;
    let anchors = anchors::of_rows_and_items(events);
    let mut out = Vec::new();
    for (at, event) in events.iter().cloned().enumerate() {
        match event {
            Event::Start(tag) if anchors.contains_key(&at) => {
                let name = if tag == Tag::Item { "li" } else { "tr" };
                out.push(markup(format!("<{name} id=\"{}\">", escaped(&anchors[&at]))));
            }
            Event::Start(Tag::Heading { level, .. }) => {
                let id = ids.next().expect("each heading has a section");
                out.push(markup(format!("<{level} id=\"{id}\">")));
                link_end = Some(format!(
                    "<a class=\"permalink\" href=\"#{id}\" aria-label=\"Link to this section\"></a>"
                ));
            }
            Event::End(TagEnd::Heading(_)) => {
                out.extend(link_end.take().map(markup).into_iter().chain([event]));
            }
            Event::Start(Tag::Link { dest_url, .. }) => {
                match links::target(&dest_url, destinations)? {
                    Target::Address(address) => {
                        out.push(markup(format!("<a href=\"{}\">", escaped(&address))));
                        link_end = Some("</a>".to_string());
                    }
                    Target::Unpublished(path) => {
                        link_end =
                            Some(format!(" (<code>{}</code> in the repository)", escaped(&path)));
                    }
                }
            }
            Event::End(TagEnd::Link) => out.extend(link_end.take().map(markup)),
            // Only the images beside the pages are published.
            Event::Start(Tag::Image { dest_url, .. })
                if dest_url.contains('/')
                    || ![".svg", ".png"].iter().any(|it| dest_url.ends_with(it)) =>
            {
                return Err(format!(
                    "the manual cannot show the image {dest_url}: use an SVG or PNG file in docs/"
                ));
            }
            Event::Start(Tag::Image { .. }) if let Some(tag) = figures::start_tag(events, at) => {
                is_in_figure = true;
                out.extend([markup(tag), event]);
            }
            Event::End(TagEnd::Image) if std::mem::take(&mut is_in_figure) => {
                out.extend([event, markup("</quorarium-stage>".to_string())])
            }
            Event::Code(code) => {
                let span = format!("<code>{}</code>", escaped(&code));
                out.push(markup(match links::of_route(&code).filter(|_| link_end.is_none()) {
                    Some(address) => format!("<a href=\"{}\">{span}</a>", escaped(&address)),
                    None => span,
                }));
            }
            Event::Start(Tag::CodeBlock(kind)) => out.push(markup(code_block_start(&kind))),
            Event::Start(Tag::Table(_)) => {
                out.extend([markup("<div class=\"table\" tabindex=\"0\">".to_string()), event]);
            }
            Event::End(TagEnd::Table) => out.extend([event, markup("</div>\n".to_string())]),
            // Quotes are escaped too, or the check of a package would take an example's `src="…"` for a link.
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => {
                out.push(markup(text.split('\n').map(escaped).collect::<Vec<_>>().join("\n")));
            }
            other => out.push(other),
        }
    }
    Ok(out)
}

/// The second word after a fence is the name of the file that the block holds.
fn code_block_start(kind: &CodeBlockKind) -> String {
    let name = match kind {
        CodeBlockKind::Fenced(info) => info.split_whitespace().nth(1),
        CodeBlockKind::Indented => None,
    };
    let caption = name.map(|name| format!("<p class=\"file-name\">{}</p>", escaped(name)));
    caption.unwrap_or_default() + "<pre tabindex=\"0\"><code>"
}
