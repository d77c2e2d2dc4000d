//! Writes the lessons as plain HTML pages into `learn/`, with the script that downloads the web app behind them.

use std::path::PathBuf;

use anyhow::Result;
use size::STATIC_PAGES;
use xtask::generator::Generator;
use xtask::output::{Output, file_name, write_into};

use crate::archive;
use crate::esbuild::Esbuild;
use crate::first_screen::Screens;
use crate::versioned::is_hashed;

/// Writes the pages, and returns the paths of all files in their folder. `built` has the files of the web app.
pub fn write(
    generator: &Generator,
    esbuild: &Esbuild,
    built: &Output,
    screens: Screens,
) -> Result<Vec<PathBuf>> {
    let folder = built.folder.join(STATIC_PAGES);
    generator.write_static_pages(&folder, None)?;
    write_into(
        &folder,
        "prefetch.js",
        esbuild.minify(&prefetch_script(built, screens)?)?.as_bytes(),
    )?;
    Ok(archive::entries(&folder, "")?.iter().map(|file| folder.join(&file.name)).collect())
}

fn prefetch_script(built: &Output, mut lessons: Screens) -> Result<String> {
    lessons.retain(|address, _| address.split('/').any(|it| it == "learn"));
    lessons.values_mut().for_each(|row| drop(row.remove(0)));
    let files = built.written.iter().filter(|path| path.parent() == Some(&built.folder));
    let program: Vec<String> =
        files.map(|path| file_name(path)).filter(|name| is_hashed(name)).collect();
    Ok(include_str!("prefetch.js")
        .replace("[/* program */]", &serde_json::to_string(&program)?)
        .replace("{/* lessons */}", &serde_json::to_string(&lessons)?))
}
