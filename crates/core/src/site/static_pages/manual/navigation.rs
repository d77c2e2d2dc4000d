//! The manual's list of contents, and the links around a page: to all pages, to its own sections and to its neighbors.

use super::article::{Article, Section};
use super::contents::{Entry, Group};
use crate::text::escaped;

/// The contents of the manual's first page.
pub fn index(about: &str, groups: &[Group]) -> String {
    let card = |entry: &Entry| {
        let (title, about) = (escaped(entry.title), escaped(entry.about));
        format!("<li><a href=\"{}\"><b>{title}</b> {about}</a></li>\n", entry.address())
    };
    let group = |group: &Group| {
        let cards: String = group.entries.iter().map(card).collect();
        format!("<h2>{}</h2>\n<ul>\n{cards}</ul>\n", escaped(group.title))
    };
    let groups: String = groups.iter().map(group).collect();
    format!(
        "<div class=\"manual-index\"><h1>Manual</h1>\n<p>{}</p>\n{groups}</div>\n",
        escaped(about)
    )
}

/// The contents of a page. The article comes first, so that the keyboard and screen readers reach it first.
///
/// A narrow window has no room for the sidebars. It shows the sections below the title, and links to the list of contents.
pub fn around(article: &Article, current: &Entry, groups: &[Group]) -> String {
    let group = groups.iter().find(|group| group.entries.contains(current));
    let group = escaped(group.map_or("", |group| group.title));
    let Article { heading, body, sections } = article;
    let (sections, pages) = (section_list(sections), page_list(current, groups));
    format!(
        "<div class=\"manual\"><article>\n\
         <p class=\"breadcrumb\"><a href=\"./\">Manual</a> <span aria-hidden=\"true\">/</span> {group}</p>\n{heading}\n\
         <details class=\"sections\"><summary>On this page</summary>{sections}</details>{body}{}</article>\n\
         <nav class=\"sections\" aria-label=\"On this page\"><p>On this page</p>{sections}</nav>\n\
         <nav class=\"pages\" aria-label=\"Manual\">{pages}</nav></div>\n",
        neighbors(current, groups)
    )
}

fn section_list(sections: &[Section]) -> String {
    let item = |Section { level, id, title, .. }: &Section| {
        format!("<li class=\"level-{level}\"><a href=\"#{id}\">{}</a></li>", escaped(title))
    };
    let listed = sections.iter().filter(|section| matches!(section.level, 2 | 3));
    format!("<ul>{}</ul>", listed.map(item).collect::<String>())
}

fn page_list(current: &Entry, groups: &[Group]) -> String {
    let item = |entry: &Entry| {
        let mark = if entry == current { " aria-current=\"page\"" } else { "" };
        format!("<li><a href=\"{}\"{mark}>{}</a></li>", entry.address(), escaped(entry.title))
    };
    let group = |group: &Group| {
        let items: String = group.entries.iter().map(item).collect();
        format!("<p>{}</p><ul>{items}</ul>\n", escaped(group.title))
    };
    groups.iter().map(group).collect()
}

fn neighbors(current: &Entry, groups: &[Group]) -> String {
    let all = || groups.iter().flat_map(|group| &group.entries);
    let previous = all().take_while(|entry| *entry != current).last();
    let next = all().skip_while(|entry| *entry != current).nth(1);
    let link = |(relation, label, entry): (&str, &str, Option<&Entry>)| {
        let (address, title) = (entry?.address(), escaped(entry?.title));
        Some(format!("<a rel=\"{relation}\" href=\"{address}\"><small>{label}</small> {title}</a>"))
    };
    let links =
        [("prev", "Previous", previous), ("next", "Next", next)].into_iter().filter_map(link);
    format!("<p class=\"neighbors\">{}</p>", links.collect::<String>())
}
