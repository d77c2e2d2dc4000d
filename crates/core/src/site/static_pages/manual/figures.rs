//! Makes the manual's example figures live. The image that follows a quoted block becomes the fallback of that block's embed.

use super::article::plain_text;
use super::links::SITE;
use crate::link::Link;
use crate::scenario::parse::parse;
use pulldown_cmark::{Event, Tag, TagEnd};

/// The script and the start tag of the embed for the image at this position, if a figure's block directly precedes its paragraph.
pub fn start_tag(events: &[Event], image: usize) -> Option<String> {
    let [before @ .., Event::End(TagEnd::CodeBlock), _] = &events[..image] else { return None };
    let start = before.iter().rposition(|it| matches!(it, Event::Start(Tag::CodeBlock(_))))?;
    let block = plain_text(&before[start..], TagEnd::CodeBlock);
    let text = block.strip_circumfix("```quorarium\n", "```\n")?;

    let scenario = parse(text).ok()?;
    let address = Link::packed(text).query().address(scenario.protocols().first()?);
    Some(format!(
        "<script src=\"{SITE}embed.js\" defer></script><quorarium-stage scenario=\"{address}\">"
    ))
}
