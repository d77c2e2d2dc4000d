//! Writes the lessons as plain HTML pages into `learn/`, with the script that downloads the web app behind them.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Result;
use size::STATIC_PAGES;

use crate::archive;
use crate::build::{file_name, slim, write_into};
use crate::keep_deployed::is_hashed;
use crate::project::{Project, run};

/// Writes the pages, and returns their paths. `built` are the files of the web app.
pub fn write(project: &Project, built: &BTreeSet<PathBuf>) -> Result<Vec<PathBuf>> {
    let (dist, folder) = (project.dist(), project.dist().join(STATIC_PAGES));
    // The page of a lesson that was removed would otherwise stay.
    let _ = fs::remove_dir_all(&folder);
    run(project.quorarium().args(["static-pages", "lessons", "content/languages"]).arg(&folder))?;
    let program = serde_json::to_string(&program_files(&dist, built))?;
    let script = slim(include_str!("prefetch.js")).replace("[/* program */]", &program);
    write_into(&folder, "prefetch.js", script.as_bytes())?;
    Ok(archive::entries(&folder, "")?.iter().map(|file| folder.join(&file.name)).collect())
}

/// The program with its scripts and its style sheet, which are the hashed files at the top of the folder.
fn program_files(dist: &Path, built: &BTreeSet<PathBuf>) -> Vec<String> {
    let names = built.iter().filter(|path| path.parent() == Some(dist)).map(|path| file_name(path));
    names.filter(|name| is_hashed(name)).collect()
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
