//! The anchors of a page: those of its headings, of the table rows that define an ID, and of the questions in its lists.

use super::article::plain_text;
use pulldown_cmark::{Event, Tag, TagEnd};
use std::collections::BTreeMap;

/// The anchor that GitHub gives the first heading with this title.
pub(super) fn of_title(title: &str) -> String {
    let mut anchor = title.to_lowercase().replace(' ', "-");
    anchor.retain(|letter| letter.is_alphanumeric() || "-_".contains(letter));
    anchor
}

/// The anchor of a list item that starts with a bold question. Several sections may ask the same question.
pub(in crate::site::static_pages) fn of_question(section: &str, question: &str) -> String {
    of_title(&format!("{section} {question}"))
}

/// The anchors of the rows and the list items that have one, by the position of the event that starts them.
pub(super) fn of_rows_and_items(events: &[Event]) -> BTreeMap<usize, String> {
    let mut positions = BTreeMap::new();
    let mut section = String::new();
    let mut has_ids = false;

    for at in 0..events.len() {
        let until = |end: TagEnd| plain_text(&events[at..], end);
        match &events[at..] {
            [Event::Start(Tag::Heading { level, .. }), ..] => {
                section = until(TagEnd::Heading(*level))
            }
            [Event::Start(Tag::TableHead), ..] => has_ids = until(TagEnd::TableCell) == "ID",
            [Event::Start(Tag::TableRow), _, Event::Code(id), ..] if has_ids => {
                positions.entry(id.to_string()).or_insert(at);
            }
            [Event::Start(Tag::Item), Event::Start(Tag::Strong), ..]
                if until(TagEnd::Strong).ends_with('?') =>
            {
                positions.entry(of_question(&section, &until(TagEnd::Strong))).or_insert(at);
            }
            _ => {}
        }
    }

    positions.into_iter().map(|(anchor, at)| (at, anchor)).collect()
}
