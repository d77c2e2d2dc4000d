//! The license texts that go into what we distribute.

use std::path::Path;

use anyhow::Result;
use xtask::output;
use xtask::project::Project;

use crate::archive::Entry;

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

fn read(folder: &Path, names: &[&str], prefix: &str) -> Result<Vec<Entry>> {
    let entry =
        |name: &&str| Ok(Entry::new(format!("{prefix}{name}"), output::read(&folder.join(name))?));
    names.iter().map(entry).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Cargo packs only the files in a crate's own folder. These are copies, because Git on Windows checks out a
    /// symbolic link as a text file that holds the path.
    #[test]
    fn every_published_crate_has_a_copy() {
        let project = Project::find().unwrap();
        for license in entries(&project, "").unwrap() {
            for folder in ["crates/core", "crates/engine", "crates/mdbook-quorarium"] {
                let copy = output::read(&project.root.join(folder).join(&license.name)).unwrap();
                assert!(copy == license.bytes, "copy {} into {folder}/", license.name);
            }
        }
    }
}
