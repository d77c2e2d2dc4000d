//! The license texts that go into what we distribute.

use std::path::Path;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::archive::Entry;
use crate::build;
use crate::project::Project;

const FILES: [&str; 2] = ["LICENSE-APACHE", "LICENSE-MIT"];

const FONT_FILES: [&str; 2] = ["inter-LICENSE.txt", "jetbrains-mono-LICENSE.txt"];

/// Our license files, each with a prefix before its name.
pub fn entries(project: &Project, prefix: &str) -> Result<Vec<Entry>> {
    read(&project.root, &FILES, prefix)
}

/// The licenses of the fonts that the command line embeds to draw PNG stills.
pub fn of_fonts(project: &Project, prefix: &str) -> Result<Vec<Entry>> {
    read(&project.root.join("static/fonts"), &FONT_FILES, prefix)
}

/// The licenses of the npm packages that a folder's lock file lists, except for its build tools, as one text.
pub fn of_npm_packages(folder: &Path) -> Result<String> {
    let lock: Value = serde_json::from_slice(&build::read(&folder.join("package-lock.json"))?)?;
    let packages = lock["packages"].as_object().context("the lock file lists no packages")?;
    let mut text = String::new();
    for (path, package) in packages.iter().filter(|(_, package)| package["dev"] != true) {
        // The entry without a path is the folder's own package.
        let Some((_, name)) = path.rsplit_once("node_modules/") else { continue };
        let license = String::from_utf8(build::read(&folder.join(path).join("LICENSE"))?)?;
        let version = package["version"].as_str().unwrap_or_default();
        text += &format!("{name} {version}\n\n{}\n\n", license.trim().replace('\r', ""));
    }
    Ok(text)
}

fn read(folder: &Path, names: &[&str], prefix: &str) -> Result<Vec<Entry>> {
    let entry =
        |name: &&str| Ok(Entry::new(format!("{prefix}{name}"), build::read(&folder.join(name))?));
    names.iter().map(entry).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_bundled_npm_package_needs_its_license() {
        let folder = std::env::temp_dir().join(format!("quorarium-npm-{}", std::process::id()));
        let lock = r#"{"packages": {"": {}, "node_modules/@a/b": {"version": "1.2.3"}, "node_modules/tool": {"dev": true}}}"#;
        build::write_into(&folder, "package-lock.json", lock.as_bytes()).unwrap();
        let without = of_npm_packages(&folder);
        build::write_into(&folder, "node_modules/@a/b/LICENSE", b"MIT\r\n").unwrap();
        let with = of_npm_packages(&folder);
        std::fs::remove_dir_all(&folder).unwrap();
        assert!(without.is_err());
        assert_eq!(with.unwrap(), "@a/b 1.2.3\n\nMIT\n\n");
    }

    /// Cargo packs only the files in a crate's own folder. These are copies, because Git on Windows checks out a
    /// symbolic link as a text file that holds the path.
    #[test]
    fn every_published_crate_has_a_copy() {
        let project = Project::find().unwrap();
        for license in entries(&project, "").unwrap() {
            for folder in ["crates/engine", "crates/mdbook-quorarium"] {
                let copy = build::read(&project.root.join(folder).join(&license.name)).unwrap();
                assert!(copy == license.bytes, "copy {} into {folder}/", license.name);
            }
        }
    }
}
