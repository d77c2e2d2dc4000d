//! What all static pages share: their addresses, their head and header, and their style sheet.

use super::File;
use crate::assets::live::style_sheets;
use crate::picture::markup::stylesheet;
use crate::text::escaped;
use crate::text::language::ENGLISH;
use quorarium_engine::translation::tr;

pub const STYLE: &str = "style.css";
pub const REFERENCE_STYLE: &str = "reference.css";

/// The style sheet of the lessons. It is not inline, because a host's content security policy may forbid inline styles.
pub fn style() -> File {
    sheet(STYLE, style_sheets!("static-header.css", "static-pages.css"))
}

/// The style sheet of the reference pages: that of the header, and the one that they have in the web app.
pub fn reference_style() -> File {
    sheet(REFERENCE_STYLE, style_sheets!("static-header.css", "summaries.css"))
}

pub(super) fn sheet(name: &str, own: &str) -> File {
    (name.to_string(), stylesheet::of_document(own).replace("\"./fonts/", "\"../fonts/"))
}

/// The place of a page: a lesson in a language, a reference page, or the list of lessons if the id is empty.
pub struct Address<'a> {
    pub id: &'a str,
    pub lang: &'a str,
}

impl Address<'_> {
    /// The page's folder, with a slash at its end unless it is `learn/` itself.
    pub fn folder(&self) -> String {
        match (self.id, self.lang) {
            ("", _) => String::new(),
            (id, ENGLISH) => format!("{id}/"),
            (id, lang) => format!("{id}/{lang}/"),
        }
    }

    /// The link from this page to `learn/`.
    pub(crate) fn of_index(&self) -> String {
        match self.folder().matches('/').count() {
            0 => "./".to_string(),
            depth => "../".repeat(depth),
        }
    }

    /// The link from this page to another.
    pub fn of(&self, other: &Address) -> String {
        self.of_index() + &other.folder()
    }

    /// The link from this page to the original of a lesson.
    pub fn of_lesson(&self, id: &str) -> String {
        self.of(&Address { id, lang: ENGLISH })
    }

    fn of_site(&self) -> String {
        "../".repeat(self.folder().matches('/').count() + 1)
    }

    /// The link from this page to a route of the web app, in this page's language.
    pub fn in_app(&self, route: &str) -> String {
        match self.lang {
            ENGLISH => self.of_site() + route,
            lang => format!("{}?lang={lang}{route}", self.of_site()),
        }
    }
}

/// A page's own contents.
pub struct Page<'a> {
    pub address: &'a Address<'a>,
    pub title: &'a str,
    pub description: &'a str,
    /// The picture for link previews.
    pub preview: &'a str,
    /// The name of its style sheet.
    pub style: &'a str,
    /// The languages in which the page exists, with their names. The list is empty if there is only one.
    pub languages: &'a [(&'a str, &'a str)],
    pub main: &'a str,
}

impl Page<'_> {
    pub fn file(&self) -> File {
        let address = self.address;
        let (mut alternates, mut languages) = (String::new(), String::new());
        for (lang, name) in self.languages {
            let href = address.of(&Address { id: address.id, lang });
            let link = format!("hreflang=\"{lang}\" href=\"{href}\"");
            alternates += &format!("<link rel=\"alternate\" {link}>\n");
            if *lang != address.lang {
                languages += &format!("<a lang=\"{lang}\" {link}>{}</a>", escaped(name));
            }
        }
        let sections = [
            (tr!("Labs"), "#/lab/raft"),
            (tr!("Practice"), "#/practice"),
            (tr!("Teach"), "#/teach"),
        ];
        let link = |(name, route)| format!("<a href=\"{}\">{name}</a>", address.in_app(route));
        let values = [
            ("lang", address.lang),
            ("site", &address.of_site()),
            ("index", &address.of_index()),
            ("home", &address.in_app("")),
            ("style", self.style),
            ("preview", self.preview),
            ("alternates", &alternates),
            ("languages", &languages),
            ("id", address.id),
            ("current", if address.id == "manual" { "" } else { " aria-current=\"true\"" }),
            ("learn", tr!("Learn")),
            ("sections", &sections.map(link).concat()),
            ("title", &escaped(self.title)),
            ("description", &escaped(self.description)),
            ("main", self.main),
        ];
        let fill = |page: String, (name, value): &(&str, &str)| {
            page.replace(&format!("{{{{{name}}}}}"), value)
        };
        let html = values.iter().fold(include_str!("page.html").to_string(), fill);
        (address.folder() + "index.html", html)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_style_sheet_has_each_part_that_it_takes_from_the_web_app() {
        let (_, sheet) = style();
        for rule in [
            "\"../fonts/inter.woff2",
            "--ink-1:",
            ":focus-visible{",
            ".btn.pri{",
            ".logo{",
            ".no-waits",
            ".asking",
        ] {
            assert!(sheet.contains(rule), "{rule}");
        }
    }
}
