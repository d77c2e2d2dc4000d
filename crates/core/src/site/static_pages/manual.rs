//! The manual: the files of `docs/` as pages of the folder `learn/manual/`, and the list of their sections for Search.
//!
//! The index, `docs/README.md`, decides which pages there are, in which groups and in which order.

pub(super) mod anchors;
mod article;
mod contents;
mod figures;
mod links;
mod navigation;

use super::frame::{Address, Page};
use super::{File, preview};
use crate::assets::live::style_sheets;
use crate::picture::markup::stylesheet;
use crate::text::language::ENGLISH;
use article::Article;
use contents::{Entry, Group};
use links::Destinations;

/// The manual's folder in `learn/`.
const FOLDER: &str = "manual";

const INDEX: &str = "README.md";

const ABOUT: &str = "How to use Quorarium's labs and exercises, teach with them, put them on your own pages, and change them.";

/// Builds the files of the manual's folder from the names and texts of the files in `docs/`. With the URL of the repository,
/// the pages also link to its source files and its releases.
pub fn manual(docs: &[File], repository: Option<&str>) -> Result<Vec<File>, String> {
    let text_of = |file: &str| {
        let found = docs.iter().find(|(name, _)| name == file);
        found.map(|(_, text)| text).ok_or_else(|| format!("docs/{file} does not exist"))
    };
    let groups = contents::read(text_of(INDEX)?);
    let entries: Vec<&Entry> = groups.iter().flat_map(|group| &group.entries).collect();
    let is_listed = |name: &str| name == INDEX || entries.iter().any(|entry| entry.file == name);
    if let Some((name, _)) = docs.iter().find(|(name, _)| !is_listed(name)) {
        return Err(format!("docs/{name} is not in the index: add a row for it to docs/{INDEX}"));
    }

    let destinations = Destinations { pages: &entries, repository };
    let mut files = vec![style(), index(&groups)];
    let mut search = String::new();
    for entry in &entries {
        let article = Article::read(text_of(entry.file)?, destinations)
            .map_err(|problem| format!("docs/{}: {problem}", entry.file))?;
        search += &search_lines(entry, &article);
        if !entry.is_reference() {
            let main = navigation::around(&article, entry, &groups);
            files.push((entry.address(), framed(entry.title, entry.about, &main)));
        }
    }
    files.push(("search.txt".to_string(), search));
    Ok(files)
}

fn style() -> File {
    let sheet = stylesheet::of_document(style_sheets!("static-header.css", "manual.css"));
    ("style.css".to_string(), sheet.replace("\"./fonts/", "\"../../fonts/"))
}

fn index(groups: &[Group]) -> File {
    ("index.html".to_string(), framed("Manual", ABOUT, &navigation::index(ABOUT, groups)))
}

fn framed(title: &str, description: &str, main: &str) -> String {
    let page = Page {
        address: &Address { id: FOLDER, lang: ENGLISH },
        title,
        description,
        preview: preview::OF_SITE,
        style: &format!("{FOLDER}/style.css"),
        languages: &[],
        main,
    };
    page.file().1
}

/// One line for the page and one for each section. Its fields are separated by tabs: the address from the root of the site, the
/// section's title, the page's title, a sentence, and keywords.
fn search_lines(entry: &Entry, article: &Article) -> String {
    let page = match entry.address().strip_prefix(links::SITE) {
        Some(in_site) => in_site.to_string(),
        None => format!("learn/{FOLDER}/{}", entry.address()),
    };
    // The reference has anchors only for its groups of statements.
    let deepest = if entry.is_reference() { 2 } else { 3 };
    let sections = article.sections.iter().filter(|section| section.level <= deepest);
    let line = |section: &article::Section| {
        let (address, sentence) = match (section.level, &section.sentence) {
            (1, _) => (page.clone(), entry.about),
            (_, own) => (format!("{page}#{}", section.id), own.as_deref().unwrap_or(entry.about)),
        };
        let keywords = section.keywords.join(", ");
        format!("{address}\t{}\t{}\t{sentence}\t{keywords}\n", section.title, entry.title)
    };
    sections.map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGES: &str =
        "## For all\n| [One](one.md) | The first |\n| [Language](scenarios.md) | The reference |\n";

    fn from(docs: &[(&str, &str)], repository: Option<&str>) -> Result<Vec<File>, String> {
        let all = docs.iter().chain(&[(INDEX, PAGES)]);
        let owned = all.map(|(name, text)| (name.to_string(), text.to_string()));
        manual(&Vec::from_iter(owned), repository)
    }

    fn built(text: &str) -> Result<Vec<File>, String> {
        let reference = "# Language\n## Setup\n### `seed 7`\n";
        from(&[("one.md", &format!("# One\n\n{text}")), ("scenarios.md", reference)], None)
    }

    fn file(text: &str, name: &str) -> String {
        built(text).unwrap().into_iter().find(|file| file.0 == name).unwrap().1
    }

    #[test]
    fn headings_get_the_anchors_that_github_gives_them() {
        let page =
            file("## Can this *happen*?\n## C_old, `run --json`\n## Ü 2\n## Ü 2", "one.html");
        for id in ["can-this-happen", "c_old-run---json", "ü-2", "ü-2-1"] {
            assert!(page.contains(&format!("<h2 id=\"{id}\">")), "{id}");
        }
    }

    #[test]
    fn an_id_in_a_table_and_a_question_in_a_list_get_one_anchor_each() {
        let text = "| ID |\n|---|\n| `a.b` |\n| `a.b` |\n\n- **Is it?** No.\n- **Bold** words\n";
        let page = file(text, "one.html");

        assert_eq!(page.matches("<tr id=\"a.b\">").count(), 1);
        assert!(page.contains("<li id=\"one-is-it\"><strong>Is it?"));
        assert!(page.contains("<li><strong>Bold"));
    }

    #[test]
    fn links_lead_to_pages_or_become_text() {
        for (markdown, html) in [
            ("[a](one.md#b)", "<a href=\"one.html#b\">a</a>"),
            ("[a](scenarios.md#setup)", "<a href=\"../../reference.html#setup\">a</a>"),
            ("[a](../static/embed.d.ts)", "<a href=\"../../embed.d.ts\">a</a>"),
            ("[a](../src/lib.rs#L3)", "<p>a (<code>src/lib.rs</code> in the repository)</p>"),
            ("`#/lab/raft?k=1&v=tables`", "<a href=\"../../#/lab/raft?k=1&amp;v=tables\"><code>"),
            ("[`#/find`](#b)", "<p><a href=\"#b\"><code>#/find</code></a></p>"),
            ("![A b](a.svg)", "<img src=\"a.svg\" alt=\"A b\" />"),
            ("`#/learn/ID`", "<p><code>#/learn/ID</code></p>"),
            ("`#/lab/raft?file=a`", "<p><code>#/lab/raft?file=a</code></p>"),
        ] {
            assert!(file(markdown, "one.html").contains(html), "{markdown}");
        }
    }

    #[test]
    fn a_known_repository_gets_the_links_to_its_files_and_releases() {
        let text = "# One\n[a](../src/lib.rs#L3) [b](../../../releases/latest)";
        let docs = [("one.md", text), ("scenarios.md", "# Language")];
        let files = from(&docs, Some("https://example.org/q")).unwrap();
        let (_, page) = files.iter().find(|(name, _)| name == "one.html").unwrap();

        assert!(page.contains("<a href=\"https://example.org/q/blob/HEAD/src/lib.rs#L3\">a</a>"));
        assert!(page.contains("<a href=\"https://example.org/q/releases/latest\">b</a>"));
        assert!(
            file(text, "one.html").contains("b (<code>releases/latest</code> in the repository)")
        );
    }

    #[test]
    fn markup_in_the_text_is_shown_as_text() {
        let page = file("A <b> tag\n\n    <img src=\"a\">\n    b\n", "one.html");
        assert!(page.contains("A &lt;b&gt; tag"));
        assert!(page.contains("&lt;img src=&quot;a&quot;&gt;\nb\n</code>"));
    }

    #[test]
    fn what_cannot_be_published_is_an_error() {
        for (text, says) in [
            ("[a](two.md)", "docs/one.md: the link to two.md"),
            ("![a](https://example.org/a.png)", "docs/one.md: the manual cannot show"),
        ] {
            assert!(built(text).unwrap_err().starts_with(says), "{text}");
        }
        assert!(from(&[], None).unwrap_err().contains("docs/one.md does not exist"));
        assert!(from(&[("two.md", "")], None).unwrap_err().contains("two.md is not in the index"));
    }

    #[test]
    fn search_gets_a_sentence_and_keywords_for_each_section() {
        let text = "## Faults\n\nThese are all:\n\n| To | Do |\n|---|---|\n| Drop it | `drop` |\n\n\
            Click\n**Heal** at 0.5 s. Then wait.\n\n### Empty\n";
        assert_eq!(
            file(text, "search.txt"),
            "learn/manual/one.html\tOne\tOne\tThe first\t\n\
             learn/manual/one.html#faults\tFaults\tOne\tClick Heal at 0.5 s.\tDrop it, drop, Heal\n\
             learn/manual/one.html#empty\tEmpty\tOne\tThe first\t\n\
             reference.html\tLanguage\tLanguage\tThe reference\t\n\
             reference.html#setup\tSetup\tLanguage\tThe reference\t\n"
        );
    }
}
