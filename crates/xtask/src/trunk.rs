//! Trunk's hook. Trunk compiles the program and copies the files that `index.html` links to, and
//! this adds the rest: the content, the editors, the interpreter and the scripts that start it all.

use std::path::Path;

use anyhow::{Context, Result};

use crate::generator::Generator;
use crate::output::{Output, read_text};
use crate::page::{self, NO_SCREENS, Program, STATIC_PAGES};
use crate::project::Project;
use crate::tags::{Tag, tags};
use crate::{data, npm_bundles, sources};

/// Writes the content into a folder, and completes the page there if Trunk has just built it.
pub fn complete(project: &Project, folder: &Path) -> Result<()> {
    let generator = Generator::build(project)?;
    data::write(project, &generator, folder)?;

    let mut index = read_text(&folder.join("index.html")).unwrap_or_default();
    let Some(placeholder) = placeholder(&index)? else { return Ok(()) };

    let mut output = Output::new(folder.to_owned());
    let bundles = npm_bundles::write(project, &mut output)?;
    let start = program(&placeholder)?.write_scripts(NO_SCREENS, &bundles, |stem, script| {
        output.write_hashed(stem, "js", script.as_bytes())
    })?;
    index.replace_range(placeholder.span, &start);

    generator.write_static_pages(&folder.join(STATIC_PAGES), None)?;
    // The program is one large file, which a static page should not download unasked.
    output.write(&format!("{STATIC_PAGES}prefetch.js"), b"")?;

    // Trunk writes to `dist/` too, and the mark keeps xtask from taking that for its release build.
    let index = page::with_first_picture(&index, &page::first_picture(&generator)?)?;
    output.write("index.html", (index + sources::DEBUG_MARK).as_bytes())
}

/// The tag that `pattern_script` in `Trunk.toml` leaves in place of Trunk's own script.
fn placeholder(index: &str) -> Result<Option<Tag>> {
    // `trunk serve` puts an inline script into the body, which `tags` cannot read.
    let head = index.split("<body").next().unwrap_or_default();
    Ok(tags(head)?.into_iter().find(|tag| tag.get("name") == Some("trunk-program")))
}

fn program(placeholder: &Tag) -> Result<Program<'_>> {
    let file = |attribute| {
        let name = placeholder.get(attribute);
        name.with_context(|| {
            format!("`pattern_script` in Trunk.toml needs the attribute {attribute}")
        })
    };
    Ok(Program { js: file("data-js")?, wasm: file("data-wasm")? })
}

#[cfg(test)]
mod tests {
    use super::*;

    const SETTINGS: &str = include_str!("../../../Trunk.toml");

    #[test]
    fn the_hook_finds_the_program_in_the_tag_that_trunk_writes() {
        let pattern = SETTINGS.lines().find(|line| line.starts_with("pattern_script")).unwrap();
        let tag = placeholder(&format!("{pattern}<body><script>1 < 2")).unwrap().unwrap();

        let Program { js, wasm } = program(&tag).unwrap();
        assert_eq!([js, wasm], ["{js}", "{wasm}"]);
    }

    #[test]
    fn trunk_watches_the_same_sources_as_xtask() {
        let (_, list) = SETTINGS.split_once("\nwatch = ").unwrap();
        assert_eq!(Vec::from_iter(list.split('"').skip(1).step_by(2)), sources::SOURCES);
    }
}
