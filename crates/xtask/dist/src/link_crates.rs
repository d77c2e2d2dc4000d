//! `cargo xtask link-crates`: writes `repository` and `homepage` into the manifests of the crates that are published.
//!
//! Cargo cannot take these fields from the environment. crates.io needs `repository` to show the README's picture.

use std::fs;

use anyhow::{Context, Result, ensure};
use xtask::output;
use xtask::project::Project;

use crate::project_urls::ProjectUrls;

const MANIFESTS: [&str; 4] = [
    "Cargo.toml",
    "crates/core/Cargo.toml",
    "crates/engine/Cargo.toml",
    "crates/mdbook-quorarium/Cargo.toml",
];

/// Edits the manifests in place.
pub fn link_crates(project: &Project) -> Result<()> {
    let urls = ProjectUrls::from_environment()?;
    ensure!(
        urls.repository.is_some(),
        "the repository is unknown: set GITHUB_REPOSITORY to OWNER/NAME"
    );
    for name in MANIFESTS {
        let manifest = fs::read_to_string(project.root.join(name))
            .with_context(|| format!("could not read {name}"))?;
        output::write_into(&project.root, name, with_urls(&manifest, &urls).as_bytes())?;
        println!("{name}: links written");
    }
    Ok(())
}

/// The manifest with the URLs at the top of `[package]`, replacing any that the table already has.
fn with_urls(manifest: &str, urls: &ProjectUrls) -> String {
    let fields = [("repository", &urls.repository), ("homepage", &urls.homepage)];
    let mut edited = String::new();
    let mut table = "";
    for line in manifest.lines() {
        if line.starts_with('[') {
            table = line;
        }
        let key = line.split('=').next().unwrap_or_default().trim();
        if table == "[package]" && fields.iter().any(|(name, _)| *name == key) {
            continue;
        }
        edited += &format!("{line}\n");
        if line == "[package]" {
            for (name, url) in fields {
                // A JSON string is also a valid TOML string.
                edited.extend(
                    url.as_ref().map(|url| format!("{name} = {}\n", serde_json::json!(url))),
                );
            }
        }
    }
    edited
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_manifest_gains_the_urls_and_nothing_else() {
        let urls = ProjectUrls {
            repository: Some("https://example.org/source".into()),
            homepage: Some("https://example.org/page/".into()),
        };
        let root = Project::find().unwrap().root;
        for name in MANIFESTS {
            let manifest = fs::read_to_string(root.join(name)).unwrap();
            let linked = with_urls(&manifest, &urls);
            assert_eq!(with_urls(&linked, &urls), linked, "a second run changes nothing");
            let mut parsed: toml::Table = toml::from_str(&linked).unwrap();
            let package = parsed["package"].as_table_mut().unwrap();
            assert_eq!(package.remove("repository").unwrap().as_str(), urls.repository.as_deref());
            assert_eq!(package.remove("homepage").unwrap().as_str(), urls.homepage.as_deref());
            assert_eq!(parsed, toml::from_str(&manifest).unwrap());
        }
    }

    #[test]
    fn an_unknown_homepage_is_left_out() {
        let urls = ProjectUrls { repository: Some("r".into()), homepage: None };
        let linked = with_urls("[package]\r\nname = \"a\"\r\n", &urls);
        assert_eq!(linked, "[package]\nrepository = \"r\"\nname = \"a\"\n");
    }
}
