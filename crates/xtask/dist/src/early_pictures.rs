//! Writes the pictures that labs and lessons show while the program is downloading, and the script that fetches them.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use serde_json::Value;
use size::EARLY;
use xtask::generator::Generator;
use xtask::output::Output;
use xtask::project::printed;

use crate::esbuild::Esbuild;

/// Returns the line with the script's tag, which must come before the style sheet so that it need not wait for it. `dist` must already have the lessons.
pub fn write(generator: &Generator, esbuild: &Esbuild, dist: &mut Output) -> Result<String> {
    let list = printed(generator.command().arg("early-pictures").arg(&dist.folder))?;
    let pictures: BTreeMap<String, BTreeMap<String, Value>> =
        serde_json::from_str(&list).context("could not read the early pictures")?;
    for (address, layouts) in &pictures {
        for (layout, picture) in layouts {
            dist.write(
                &format!("{EARLY}/{address}.{layout}.json"),
                picture.to_string().as_bytes(),
            )?;
        }
    }
    let addresses = serde_json::to_string(&pictures.keys().collect::<Vec<_>>())?;
    let script = include_str!("early_fetch.js").replace("[/* addresses */]", &addresses);
    let name = dist.write_hashed(EARLY, "js", esbuild.minify(&script)?.as_bytes())?;
    Ok(format!(
        "<script id=\"early-fetch\" async fetchpriority=\"high\" src=\"./{name}\"></script>\n"
    ))
}
