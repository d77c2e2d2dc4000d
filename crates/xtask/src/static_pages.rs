//! Writes the lessons as plain HTML pages into `learn/`, with the script that downloads the web app behind them.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use anyhow::Result;
use size::{LATER, STATIC_PAGES};

use crate::archive;
use crate::build::{file_name, slim, write_into};
use crate::first_screen;
use crate::keep_deployed::is_hashed;
use crate::project::{Project, run};

/// Writes the pages, and returns their paths. `built` are the files of the web app.
pub fn write(project: &Project, built: &BTreeSet<PathBuf>) -> Result<Vec<PathBuf>> {
    let folder = project.dist().join(STATIC_PAGES);
    // The page of a lesson that was removed would otherwise stay.
    let _ = fs::remove_dir_all(&folder);
    run(project.quorarium().args(["static-pages", "lessons", "content/languages"]).arg(&folder))?;
    write_into(&folder, "prefetch.js", prefetch_script(project, built)?.as_bytes())?;
    Ok(archive::entries(&folder, "")?.iter().map(|file| folder.join(&file.name)).collect())
}

fn prefetch_script(project: &Project, built: &BTreeSet<PathBuf>) -> Result<String> {
    let dist = project.dist();
    let hashed_in = |folder: PathBuf| {
        let paths = built.iter().filter(move |path| path.parent() == Some(&folder));
        paths.map(|path| file_name(path)).filter(|name| is_hashed(name))
    };
    let chunk =
        |name: String| Some((name.rsplit_once('-')?.0.to_owned(), format!("{}{name}", LATER[0])));
    let chunks = hashed_in(dist.join(LATER[0])).filter_map(chunk).collect();
    let mut lessons = first_screen::screens(project, &dist, &chunks)?;
    lessons.retain(|address, _| address.split('/').any(|it| it == "learn"));
    lessons.values_mut().for_each(|row| drop(row.remove(0)));
    let program: Vec<String> = hashed_in(dist.clone()).collect();
    Ok(slim(include_str!("prefetch.js"))
        .replace("[/* program */]", &serde_json::to_string(&program)?)
        .replace("{/* lessons */}", &serde_json::to_string(&lessons)?))
}

/// The start page for a package without the static pages. index.html has each reference to them on a line of its own.
pub fn unlinked(page: &str) -> String {
    let reference = format!("=\"./{STATIC_PAGES}");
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
        let references = page.lines().filter(|line| !unlinked(page).contains(line));
        assert_eq!(names(&references.collect::<String>()), ["meta", "link", "a", "/a"]);
        assert!(!unlinked(page).contains(STATIC_PAGES));
    }
}
