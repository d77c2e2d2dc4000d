//! `cargo xtask scorm`: a lesson as a package of SCORM 1.2. It holds the whole page, and a frame around it that passes the
//! score on to the course system.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::archive::{self, Entry};
use crate::project::{Project, run};
use crate::{build, package};

/// Packs one of our lessons, by its id, or the lesson of a Markdown file.
pub fn scorm(project: &Project, lesson: &str, out: Option<PathBuf>) -> Result<()> {
    let is_own = lesson.ends_with(".md");
    let text = match is_own {
        true => build::read(Path::new(lesson))?,
        false => ours(project, lesson)?,
    };
    let text = String::from_utf8_lossy(&text);
    let mut files = Vec::new();
    if is_own {
        let (source, folder) = (fs::canonicalize(lesson)?, project.root.join("target/scorm"));
        let _ = fs::remove_dir_all(&folder);
        run(project.quorarium().arg("check").arg(&source))?;
        run(project.quorarium().arg("compile").arg(&source).arg("--out").arg(&folder))?;
        files = archive::entries(&folder, "own/")?;
    }
    let (id, title) = (front_matter(&text, "id")?, escaped(front_matter(&text, "title")?));
    files.extend(package::entries(project, "")?);
    files.retain(|file| file.name != size::OFFLINE && !file.name.starts_with('.'));
    let address = if is_own {
        format!("learn?file=own/{id}.lesson&amp;part=")
    } else {
        format!("learn/{id}/")
    };
    let filled = |template: &str| {
        template.replace("{{id}}", id).replace("{{address}}", &address).replace("{{title}}", &title)
    };
    files.push(Entry::new("scorm.html", filled(include_str!("scorm/scorm.html"))));
    files.push(Entry::new("scorm.js", include_str!("scorm/scorm.js")));
    let listed: String =
        files.iter().map(|it| format!("      <file href=\"{}\"/>\n", escaped(&it.name))).collect();
    files.push(Entry::new(
        "imsmanifest.xml",
        filled(include_str!("scorm/imsmanifest.xml")).replace("{{files}}\n", &listed),
    ));
    let out = out.unwrap_or_else(|| format!("{id}-scorm.zip").into());
    fs::write(&out, archive::zip(&files)?)
        .with_context(|| format!("could not write {}", out.display()))?;
    println!("{}: {} files; upload it as a SCORM package", out.display(), files.len());
    Ok(())
}

/// The text of one of our lessons.
fn ours(project: &Project, id: &str) -> Result<Vec<u8>> {
    let mut all = archive::entries(&project.root.join("lessons"), "")?;
    let id_of = |file: &Entry| {
        Some(file.name.split_once('/')?.1.strip_suffix(".md")?.split_once('-')?.1.to_string())
    };
    all.retain(|file| id_of(file).is_some_and(|id| !id.contains('.')));
    let ids: Vec<String> = all.iter().filter_map(id_of).collect();
    let place = ids.iter().position(|known| known == id);
    let place = place.with_context(|| {
        format!(
            "there is no lesson `{id}`: name a file that ends in .md, or one of {}",
            ids.join(", ")
        )
    })?;
    Ok(all.swap_remove(place).bytes)
}

fn front_matter<'t>(text: &'t str, key: &str) -> Result<&'t str> {
    let value =
        text.lines().find_map(|line| line.strip_prefix(key)?.trim_start().strip_prefix('='));
    Ok(value.with_context(|| format!("the lesson has no {key}"))?.trim().trim_matches(['"', '\'']))
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}
