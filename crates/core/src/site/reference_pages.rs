//! The list of the reference pages, for menus and routes. `summaries` builds their contents.

use crate::text::escaped;
use quorarium_engine::translation::{lookup, msg};

/// A reference page.
#[derive(Debug)]
pub struct ReferencePage {
    /// Its name in addresses. A summary has the name of its protocol.
    pub name: &'static str,
    /// Its label among the other reference pages.
    pub label: &'static str,
    pub title: &'static str,
    pub description: &'static str,
    /// Further phrases that the search finds it by, separated by commas.
    pub keywords: &'static str,
    /// The beginnings of the ids of the lessons that end with a link to it.
    pub lessons: &'static [&'static str],
}

pub(crate) const COMPARISON: &str = "comparison";
pub const GLOSSARY: &str = "glossary";

const ON_ONE_PAGE: &str = msg!("State, messages, rules and guarantees on one page.");

/// All reference pages: the summaries, which `build.rs` lists, and then the two below.
pub static REFERENCE_PAGES: &[ReferencePage] =
    include!(concat!(env!("OUT_DIR"), "/lists/reference_pages.rs"));

const COMPARISON_PAGE: ReferencePage = ReferencePage {
    name: COMPARISON,
    label: msg!("Comparison table"),
    title: msg!("Comparison table"),
    description: msg!("How Multi-Paxos, Raft and ZAB differ, point by point."),
    keywords: "term ballot epoch, differences between the protocols, Raft vs Paxos vs ZAB, exam, print",
    lessons: &["three-answers"],
};

const GLOSSARY_PAGE: ReferencePage = ReferencePage {
    name: GLOSSARY,
    label: msg!("Glossary"),
    title: msg!("Glossary"),
    description: msg!("Look up the terms that the lessons define."),
    keywords: "definitions, vocabulary, terminology",
    lessons: &[],
};

impl ReferencePage {
    /// The page with this name.
    pub fn named(name: &str) -> Option<&'static ReferencePage> {
        REFERENCE_PAGES.iter().find(|it| it.name == name)
    }

    /// The page that a built-in lesson links to at its end. A page with the lesson's own name takes precedence.
    pub fn after_lesson(id: &str) -> Option<&'static ReferencePage> {
        let follows = |it: &&ReferencePage| it.lessons.iter().any(|start| id.starts_with(start));
        ReferencePage::named(id).filter(follows).or_else(|| REFERENCE_PAGES.iter().find(follows))
    }

    /// Its address in the web app.
    pub fn address(&self) -> String {
        match self.name {
            GLOSSARY => format!("#/{GLOSSARY}"),
            name => format!("#/reference/{name}"),
        }
    }

    /// The file that holds its HTML, relative to the web app. The glossary has none, because the web app translates it.
    pub fn file(&self) -> Option<String> {
        (self.name != GLOSSARY).then(|| format!("summaries/{}.txt", self.name))
    }

    /// The links to all reference pages, as HTML.
    pub fn tabs(&self) -> String {
        let tab = |other: &ReferencePage| {
            let current = if other.name == self.name { " aria-current=\"page\"" } else { "" };
            format!("<a href=\"{}\"{current}>{}</a>", other.address(), escaped(lookup(other.label)))
        };
        let tabs: String = REFERENCE_PAGES.iter().map(tab).collect();
        format!("<nav class=\"reference-tabs\" aria-label=\"{}\">{tabs}</nav>", lookup(REFERENCE))
    }
}

/// The heading under which the reference pages are listed.
pub const REFERENCE: &str = msg!("Reference");
