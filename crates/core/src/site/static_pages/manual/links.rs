//! Where the links of a file in `docs/` lead once it is published.

use super::contents::Entry;

/// The link from the manual's folder to the root of the site.
pub const SITE: &str = "../../";

/// The files of the repository that the site has too, each with its address there.
const SERVED: [(&str, &str); 2] =
    [("static/embed.d.ts", "embed.d.ts"), ("static/embed.js", "embed.js")];

/// On GitHub, this leads from a file in `docs/` to the repository's own pages, such as its releases, in every fork.
const ABOVE_THE_FILES: &str = "../../../";

/// What the manual can link to.
#[derive(Clone, Copy)]
pub struct Destinations<'a> {
    pub pages: &'a [&'a Entry<'a>],
    /// The URL of the repository, if the build knows it.
    pub repository: Option<&'a str>,
}

pub enum Target {
    Address(String),
    /// The path of a file that only the repository has.
    Unpublished(String),
}

/// The target of a Markdown link.
pub fn target(
    link: &str,
    Destinations { pages, repository }: Destinations,
) -> Result<Target, String> {
    if link.starts_with('#') || link.starts_with("https://") {
        return Ok(Target::Address(link.to_string()));
    }
    let (path, anchor) = link.split_at(link.find('#').unwrap_or(link.len()));
    let in_repository = |folder: &str, path: &str| match repository {
        Some(repository) => Target::Address(format!("{repository}/{folder}{path}{anchor}")),
        None => Target::Unpublished(path.to_string()),
    };

    if let Some(page) = path.strip_prefix(ABOVE_THE_FILES) {
        return Ok(in_repository("", page));
    }
    if let Some(path) = path.strip_prefix("../") {
        return Ok(match SERVED.iter().find(|(source, _)| *source == path) {
            Some((_, address)) => Target::Address(format!("{SITE}{address}")),
            None => in_repository("blob/HEAD/", path),
        });
    }
    match pages.iter().find(|page| page.file == path) {
        Some(page) => Ok(Target::Address(page.address() + anchor)),
        None => Err(format!(
            "the link to {link} names no page of the manual: use one of its files, a path that starts with ../, or https://"
        )),
    }
}

/// The link for a code span that is a route of the web app, unless it has a placeholder or needs the reader's own files.
///
/// Routes are written as code because a link to one would be dead in the repository.
pub fn of_route(code: &str) -> Option<String> {
    let is_pattern = code.ends_with('/')
        || code.contains(|letter: char| letter.is_uppercase() || " …<".contains(letter));
    let needs_files = code.contains("file=") || code.contains("course=");
    (code.starts_with("#/") && !is_pattern && !needs_files).then(|| format!("{SITE}{code}"))
}
