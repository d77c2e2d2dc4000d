//! Writes the lessons as plain HTML pages into `learn/`, with the script that downloads the web app behind them.

use std::fs;
use std::path::PathBuf;

use anyhow::Result;
use size::{LATER, STATIC_PAGES};
use xtask::generator::Generator;
use xtask::output::{Output, file_name, slim, write_into};
use xtask::project::run;

use crate::archive;
use crate::first_screen;
use crate::keep_deployed::is_hashed;

/// Writes the pages, and returns their paths. `built` has the files of the web app.
pub fn write(generator: &Generator, built: &Output) -> Result<Vec<PathBuf>> {
    let folder = built.folder.join(STATIC_PAGES);
    // The page of a lesson that was removed would otherwise stay.
    let _ = fs::remove_dir_all(&folder);
    run(generator.command().args(["static-pages", "lessons", "content/languages"]).arg(&folder))?;
    write_into(&folder, "prefetch.js", prefetch_script(generator, built)?.as_bytes())?;
    Ok(archive::entries(&folder, "")?.iter().map(|file| folder.join(&file.name)).collect())
}

fn prefetch_script(generator: &Generator, built: &Output) -> Result<String> {
    let dist = &built.folder;
    let hashed_in = |folder: PathBuf| {
        let paths = built.written.iter().filter(move |path| path.parent() == Some(&folder));
        paths.map(|path| file_name(path)).filter(|name| is_hashed(name))
    };
    let chunk =
        |name: String| Some((name.rsplit_once('-')?.0.to_owned(), format!("{}{name}", LATER[0])));
    let chunks = hashed_in(dist.join(LATER[0])).filter_map(chunk).collect();
    let mut lessons = first_screen::screens(generator, dist, &chunks)?;
    lessons.retain(|address, _| address.split('/').any(|it| it == "learn"));
    lessons.values_mut().for_each(|row| drop(row.remove(0)));
    let program: Vec<String> = hashed_in(dist.clone()).collect();
    Ok(slim(include_str!("prefetch.js"))
        .replace("[/* program */]", &serde_json::to_string(&program)?)
        .replace("{/* lessons */}", &serde_json::to_string(&lessons)?))
}
