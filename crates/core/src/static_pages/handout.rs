//! A reference page. It has the same HTML as in the web app, but links to other static pages where they exist.

use super::frame::{Address, HANDOUT_STYLE, Page};
use super::{File, preview};
use crate::handout::Handout;
use crate::language::ENGLISH;
use crate::link::route::Route;

/// The folder of a reference page, in place of a lesson's id.
pub(super) fn id(handout: &Handout) -> String {
    handout.address().replace("#/", "")
}

/// The page for the HTML of a reference page.
pub fn handout(handout: &Handout, html: &str) -> File {
    let address = &Address { id: &id(handout), lang: ENGLISH };
    let main = format!("<div class=\"handout-bar\">{}</div>\n{html}", handout.tabs());
    let mut pieces = main.split("href=\"");
    let mut main = pieces.next().unwrap_or_default().to_string();
    for (link, rest) in pieces.filter_map(|piece| piece.split_once('"')) {
        main += &format!("href=\"{}\"{rest}", relinked(address, link));
    }
    let page = Page {
        address,
        title: handout.title,
        description: &format!("{}. {}", handout.title, handout.description),
        preview: preview::OF_SITE,
        style: HANDOUT_STYLE,
        languages: &[],
        main: &main,
    };
    page.file()
}

fn relinked(from: &Address, link: &str) -> String {
    match Route::parse(link) {
        Route::Reference { term, .. } if !term.is_empty() => format!("#term-{term}"),
        Route::Reference { .. } => from.of_lesson(&link.replace("#/", "")),
        Route::Learn { lesson, .. } => from.of_lesson(&lesson),
        _ => from.in_app(link),
    }
}
