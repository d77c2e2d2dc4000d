//! The tables of languages on the command line: what `check` says of them, and their files for the page.

use quorarium::language::file::File;
use quorarium::language::is_tag;
use std::fs;
use std::path::{Path, PathBuf};

/// The tables that a path names: itself, or those in its folder. One is called like its language, `de.toml`.
pub fn tables(path: &Path) -> Vec<PathBuf> {
    let inside = fs::read_dir(path).into_iter().flatten().flatten().map(|entry| entry.path());
    let is_table = |path: &PathBuf| {
        let tag = path.file_name().and_then(|it| it.to_str()?.strip_suffix(".toml"));
        tag.is_some_and(|tag| is_tag(tag) && tag.split('-').next().is_some_and(|it| it.len() <= 3))
    };
    let mut all: Vec<PathBuf> = inside.chain([path.to_path_buf()]).filter(is_table).collect();
    all.sort();
    all
}

fn read(path: &Path) -> Result<File, String> {
    let name = path.display();
    let text = fs::read_to_string(path).map_err(|error| format!("{name}: {error}"))?;
    File::read(&text).map_err(|wrong| {
        wrong
            .iter()
            .map(|it| format!("{name}:{}: {}", it.line, it.message))
            .collect::<Vec<_>>()
            .join("\n")
    })
}

/// What a table leaves in English, section by section. Of a section that it does not have only its size is told.
pub fn check(path: &Path) -> Result<String, String> {
    let mut report = String::new();
    let file = read(path)?;
    for (section, all, english) in file.untranslated() {
        report += &format!(
            "{} [{section}]: {} of {all} translated\n",
            path.display(),
            all - english.len()
        );
        if file.has(&section) {
            report.extend(english.iter().map(|sentence| format!("  {sentence:?}\n")));
        }
    }
    Ok(report)
}

/// Writes each table of a folder as the page fetches it.
pub fn compile(folder: &Path, out: &Path) -> Result<(), String> {
    for path in tables(folder) {
        let bytes =
            postcard::to_allocvec(&read(&path)?.rows()).map_err(|error| error.to_string())?;
        let file = out.join(path.with_extension("bin").file_name().unwrap_or_default());
        fs::create_dir_all(out)
            .and_then(|()| fs::write(&file, bytes))
            .map_err(|error| format!("{}: {error}", file.display()))?;
    }
    Ok(())
}
