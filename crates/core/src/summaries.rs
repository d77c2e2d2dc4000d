//! The reference pages: a one-page summary of each protocol, a table that compares three of them, and the glossary.
//!
//! Each page is one piece of HTML whose links are addresses of the web app. The web app inserts it as it is, and the static
//! page only adjusts its links, so the two cannot differ. The summaries and the comparison are built from
//! `content/summaries/` by running scenarios, so the web app downloads them as files.

#[cfg(not(target_arch = "wasm32"))]
mod built;
#[cfg(not(target_arch = "wasm32"))]
mod comparison;
pub mod glossary;
#[cfg(not(target_arch = "wasm32"))]
mod steps;
#[cfg(not(target_arch = "wasm32"))]
mod summary;

#[cfg(not(target_arch = "wasm32"))]
pub use built::{Built, build};
#[cfg(not(target_arch = "wasm32"))]
pub use steps::Evidence;

use crate::language::{lookup, msg};
use crate::text::escaped;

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

const COMPARISON: &str = "comparison";
pub const GLOSSARY: &str = "glossary";

const ON_ONE_PAGE: &str = msg!("State, messages, rules and guarantees on one page.");

/// All reference pages.
pub static REFERENCE_PAGES: [ReferencePage; 10] = [
    ReferencePage {
        name: "paxos",
        label: "Basic Paxos",
        title: msg!("Basic Paxos summary"),
        description: ON_ONE_PAGE,
        keywords: "Paxos cheat sheet, Paxos algorithm, exam, print",
        lessons: &["paxos-"],
    },
    ReferencePage {
        name: "multi-paxos",
        label: "Multi-Paxos",
        title: msg!("Multi-Paxos summary"),
        description: ON_ONE_PAGE,
        keywords: "Multi-Paxos cheat sheet, Multi-Paxos algorithm, exam, print",
        lessons: &["mp-", "flexible-quorums"],
    },
    ReferencePage {
        name: "raft",
        label: "Raft",
        title: msg!("Raft summary"),
        description: ON_ONE_PAGE,
        keywords: "Raft cheat sheet, Raft algorithm, Figure 2, exam, print",
        lessons: &["raft-", "members-", "partial-partitions"],
    },
    ReferencePage {
        name: "zab",
        label: "ZAB",
        title: msg!("ZAB summary"),
        description: ON_ONE_PAGE,
        keywords: "ZAB cheat sheet, ZAB algorithm, exam, print",
        lessons: &["zab-"],
    },
    ReferencePage {
        name: "quorum-register",
        label: msg!("Quorum register"),
        title: msg!("Quorum register summary"),
        description: ON_ONE_PAGE,
        keywords: "ABD cheat sheet, ABD algorithm, exam, print",
        lessons: &["quorum-register"],
    },
    ReferencePage {
        name: "two-phase-commit",
        label: msg!("Two-phase commit"),
        title: msg!("Two-phase commit summary"),
        description: ON_ONE_PAGE,
        keywords: "2PC cheat sheet, 2PC algorithm, exam, print",
        lessons: &["two-phase-commit"],
    },
    ReferencePage {
        name: "two-phase-commit-raft",
        label: msg!("2PC over Raft"),
        title: msg!("Two-phase commit over Raft summary"),
        description: ON_ONE_PAGE,
        keywords: "2PC over consensus cheat sheet, exam, print",
        lessons: &["two-phase-commit-raft"],
    },
    ReferencePage {
        name: "pbft",
        label: "PBFT",
        title: msg!("PBFT summary"),
        description: ON_ONE_PAGE,
        keywords: "PBFT cheat sheet, PBFT algorithm, Byzantine fault tolerance, exam, print",
        lessons: &["pbft-"],
    },
    ReferencePage {
        name: COMPARISON,
        label: msg!("Comparison table"),
        title: msg!("Comparison table"),
        description: msg!("How Multi-Paxos, Raft and ZAB differ, point by point."),
        keywords: "term ballot epoch, differences between the protocols, exam, print",
        lessons: &["three-answers"],
    },
    ReferencePage {
        name: GLOSSARY,
        label: msg!("Glossary"),
        title: msg!("Glossary"),
        description: msg!("Look up the terms that the lessons define."),
        keywords: "definitions, vocabulary, terminology",
        lessons: &[],
    },
];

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

/// The start of every page's HTML.
pub const OPENING: &str = "<article class=\"reference ";

/// A page's HTML. `introduction` and `body` are HTML too.
fn article(class: &str, title: &str, introduction: &str, body: &str) -> String {
    format!(
        "{OPENING}{class}\"><div class=\"reference-title\"><h1>{}</h1>\n<p>{introduction}</p></div>\n{body}</article>\n",
        escaped(title)
    )
}

/// The sentences of a paragraph.
fn sentences(text: &str) -> impl Iterator<Item = &str> {
    text.split_inclusive(". ").map(str::trim_end)
}
