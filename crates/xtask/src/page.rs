//! Turns `index.html` into the start file of a build. The release build and the development build share this.

use std::path::PathBuf;

use anyhow::{Context, Result, bail};

use crate::generator::Generator;
use crate::links::{self, Kind, Link};
use crate::npm_bundles::Addresses;
use crate::output::{Output, file_name, read_text};
use crate::project::{Project, printed};

/// The place of the lessons as plain pages.
pub const STATIC_PAGES: &str = "learn/";

/// The place of the manual.
pub const MANUAL: &str = "learn/manual";

/// The start of every page's Content Security Policy, which forbids everything that is not explicitly allowed later.
pub const NOTHING_ELSE: &str = "default-src 'none'; base-uri 'none'; form-action 'none'";

/// The page may load and frame only its own files, and may not use inline scripts or styles.
const OWN_FILES: &str =
    "script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'; frame-src 'self'";

/// The policy for styles, fonts and images. `data:` is needed because a still is converted to PNG through a `data:` image.
pub const STYLED: &str = "style-src 'self'; font-src 'self'; img-src 'self' data:";

/// The placeholder in index.html for the picture that is shown while the app loads.
const FIRST_PICTURE: &str = "<!-- the first picture -->";

/// The list of first screens for a program in one file, which has no chunks to preload.
pub const NO_SCREENS: &str = "{}";

/// `index.html` as it is in the repository.
pub struct Template<'a> {
    project: &'a Project,
    html: String,
    links: Vec<Link>,
}

/// The parts that a build puts into the template.
pub struct Parts<'a> {
    /// The tags that load all linked style sheets.
    pub styles: &'a str,
    /// The tags that load the program.
    pub program: &'a str,
    pub first_picture: &'a str,
}

impl<'a> Template<'a> {
    pub fn read(project: &'a Project) -> Result<Self> {
        let html = read_text(&project.root.join("index.html"))?;
        Ok(Template { project, links: links::read(&html)?, html })
    }

    /// The name of the binary that the page runs.
    pub fn bin(&self) -> Result<&str> {
        let bin = self.links.iter().find_map(|link| match &link.kind {
            Kind::Rust { bin } => Some(bin.as_str()),
            _ => None,
        });
        bin.context("index.html has no link with rel=\"rust\"")
    }

    /// The paths of the linked style sheets, in order.
    pub fn style_sheets(&self) -> Result<Vec<PathBuf>> {
        let sheets = self.links.iter().filter_map(|link| match &link.kind {
            Kind::Css { href } => Some(self.source(href)),
            _ => None,
        });
        sheets.collect()
    }

    /// Copies the files that the template links to, and returns the finished page.
    pub fn fill(&self, mut parts: Parts, output: &mut Output) -> Result<String> {
        let (mut page, mut at) = (String::new(), 0);
        for link in &self.links {
            page += &self.html[at..link.span.start];
            match &link.kind {
                Kind::Rust { .. } => page += parts.program,
                // All style sheets take the place of the first one.
                Kind::Css { .. } => page += std::mem::take(&mut parts.styles),
                Kind::CopyDir { href } | Kind::CopyFile { href } => {
                    let source = self.source(href)?;
                    output.copy(&source, &file_name(&source))?;
                }
            }
            at = link.span.end;
        }
        page += &self.html[at..];

        let page = with_first_picture(&page, parts.first_picture)?;
        with_policy(&page, &format!("{NOTHING_ELSE}; {STYLED}; {OWN_FILES}"))
    }

    fn source(&self, href: &str) -> Result<PathBuf> {
        let path = self.project.root.join(href);
        if !path.exists() {
            bail!("index.html links to {href}, which does not exist");
        }
        Ok(path)
    }
}

/// The picture of the start page's cluster, which is shown while the program loads.
pub fn first_picture(generator: &Generator) -> Result<String> {
    printed(generator.command().arg("first-picture"))
}

/// Puts the first picture into its place in the start page.
pub(crate) fn with_first_picture(page: &str, picture: &str) -> Result<String> {
    if !page.contains(FIRST_PICTURE) {
        bail!("could not insert the first picture: index.html must contain `{FIRST_PICTURE}`");
    }
    Ok(page.replacen(FIRST_PICTURE, picture.trim_end(), 1))
}

/// The files of the compiled program.
pub struct Program<'a> {
    pub js: &'a str,
    pub wasm: &'a str,
}

impl Program<'_> {
    /// Writes the scripts that start the program in the page and in a worker, and returns the tags
    /// for them and for the bundles. The boot script runs after the preceding styles have loaded,
    /// and before the first paint.
    ///
    /// `screens` is a JSON object with the title and the files of each address. `write` gets the
    /// stem and the text of a script, and returns the name of its file.
    pub fn write_scripts(
        &self,
        screens: &str,
        bundles: &Addresses,
        mut write: impl FnMut(&str, String) -> Result<String>,
    ) -> Result<String> {
        let first_screen = include_str!("first_screen.js").replace("{/* screens */}", screens);
        let boot = self.linked(include_str!("boot.js")) + include_str!("early_picture.js");
        let boot = write("boot", boot + &first_screen)?;
        let worker = self.linked(include_str!("worker.js")) + &bundles.imports;
        let worker = write("worker", worker + include_str!("worker_downloads.js"))?;

        Ok(format!(
            "{}<meta name=\"worker\" content=\"./{worker}\">\n<script src=\"./{boot}\"></script>",
            bundles.tags
        ))
    }

    fn linked(&self, script: &str) -> String {
        script.replace("{{js}}", self.js).replace("{{wasm}}", self.wasm)
    }
}

/// Adds a Content Security Policy, which must come before everything that it governs.
pub fn with_policy(page: &str, policy: &str) -> Result<String> {
    let meta =
        format!("<head>\n<meta http-equiv=\"Content-Security-Policy\" content=\"{policy}\">");
    if !page.contains("<head>") {
        bail!("index.html has no <head> tag to put the content security policy into");
    }
    Ok(page.replacen("<head>", &meta, 1))
}

/// The start page for a package without the files whose paths start with `prefix`. Each reference to the static pages and to the
/// early pictures is on a line of its own.
pub fn unlinked(page: &str, prefix: &str) -> String {
    let reference = format!("=\"./{prefix}");
    page.split_inclusive('\n').filter(|line| !line.contains(&reference)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tags::tags;

    #[test]
    fn unlinking_removes_only_the_references_to_the_static_pages() {
        let names =
            |page: &str| tags(page).unwrap().into_iter().map(|tag| tag.name).collect::<Vec<_>>();
        let page = include_str!("../../../index.html");
        let references = page.lines().filter(|line| !unlinked(page, STATIC_PAGES).contains(line));
        assert_eq!(names(&references.collect::<String>()), ["meta", "link", "a", "/a"]);

        // A link to a live lesson is a route of the web app, which needs no static page.
        let without_routes = unlinked(page, STATIC_PAGES).replace("\"#/learn/", "");
        assert!(!without_routes.contains(STATIC_PAGES));
    }
}
