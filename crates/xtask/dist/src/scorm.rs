//! `cargo xtask scorm`: a lesson as a package of SCORM 1.2. It holds the whole page, and a frame around it that passes the
//! score on to the course system.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use html_escape::encode_double_quoted_attribute as escaped;
use xtask::generator::Generator;
use xtask::output;
use xtask::project::{Project, run};

use crate::archive::{self, Entry};
use crate::{package, versioned};

/// Packs one of our lessons, by its id, or the lesson of a Markdown file.
pub fn scorm(project: &Project, lesson: &str, out: Option<PathBuf>) -> Result<()> {
    let is_own = lesson.ends_with(".md");
    let text = match is_own {
        true => output::read(Path::new(lesson))?,
        false => ours(project, lesson)?,
    };
    let text = String::from_utf8_lossy(&text);
    let mut files = Vec::new();
    if is_own {
        let (source, folder) = (fs::canonicalize(lesson)?, project.root.join("target/scorm"));
        let _ = fs::remove_dir_all(&folder);
        let generator = Generator::build_for_release(project)?;
        run(generator.command().arg("check").arg(&source))?;
        run(generator.command().arg("compile").arg(&source).arg("--out").arg(&folder))?;
        files = archive::entries(&folder, "own/")?;
    }
    let front = FrontMatter::read(&text)?;
    // The offline copy stays in: "Open" leads from the lesson to the full page, where Share links to it.
    files.extend(package::entries(project, "")?);
    // A score needs scripts, and an embed has no early picture. A course system never sends precompressed files.
    // It also replaces a package whole, so a second copy of the content would not help an open tab.
    for prefix in [size::STATIC_PAGES, size::EARLY, versioned::CONTENT] {
        package::leave_out(&mut files, prefix);
    }
    files.retain(|file| !file.name.starts_with('.') && !file.name.ends_with(package::BROTLI));
    add_scorm_files(&mut files, &front, is_own);
    let out = out.unwrap_or_else(|| format!("{}-scorm.zip", front.id).into());
    fs::write(&out, archive::zip(&files)?)
        .with_context(|| format!("could not write {}", out.display()))?;
    println!("{}: {} files; upload it as a SCORM package", out.display(), files.len());
    Ok(())
}

/// Adds the page that the course system launches, its script, and the manifest that lists every file.
fn add_scorm_files(files: &mut Vec<Entry>, front: &FrontMatter, is_own: bool) {
    let (id, title) = (escaped(&front.id), escaped(&front.title));
    let address = if is_own {
        format!("learn?file=own/{id}.lesson&amp;part=")
    } else {
        format!("learn/{id}/")
    };
    let filled = |template: &str| {
        template
            .replace("{{id}}", &id)
            .replace("{{address}}", &address)
            .replace("{{title}}", &title)
    };
    files.push(Entry::new("scorm.html", filled(include_str!("scorm/scorm.html"))));
    files.push(Entry::new("scorm.js", include_str!("scorm/scorm.js")));
    let listed: Vec<String> =
        files.iter().map(|it| format!("      <file href=\"{}\"/>", escaped(&it.name))).collect();
    let manifest = include_str!("scorm/imsmanifest.xml").replace("{{files}}", &listed.join("\n"));
    files.push(Entry::new("imsmanifest.xml", filled(&manifest)));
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

/// The fields of a lesson's front matter that go into the package.
#[derive(Debug)]
struct FrontMatter {
    id: String,
    title: String,
}

impl FrontMatter {
    fn read(lesson: &str) -> Result<FrontMatter> {
        let mut lines = lesson.trim_start_matches('\u{feff}').lines();
        ensure!(
            lines.next() == Some("+++"),
            "the lesson has no front matter: begin it with a line `+++`"
        );
        let front: Vec<&str> = lines.take_while(|line| *line != "+++").collect();
        let table: toml::Table = toml::from_str(&front.join("\n"))
            .context("the lesson's front matter is not valid TOML")?;
        let field = |key: &str| {
            let value = table.get(key).and_then(toml::Value::as_str).map(str::to_owned);
            value.with_context(|| format!("the lesson's front matter has no `{key}`"))
        };
        Ok(FrontMatter { id: field("id")?, title: field("title")? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn front_matter_is_read_as_toml() {
        let lesson =
            "+++\nid = 'votes' # a comment\ntitle = \"A \\\"split\\\" vote\"\n+++\ntitle = prose\n";
        for text in [lesson.to_owned(), format!("\u{feff}{}", lesson.replace('\n', "\r\n"))] {
            let front = FrontMatter::read(&text).unwrap();
            assert_eq!((&*front.id, &*front.title), ("votes", "A \"split\" vote"));
        }
    }

    #[test]
    fn faulty_front_matter_is_rejected() {
        let error = |text| FrontMatter::read(text).unwrap_err().to_string();
        assert!(error("id = 'a'\n").contains("no front matter"));
        assert!(error("+++\nid = a\n+++\n").contains("not valid TOML"));
        assert!(error("+++\nid = 'a'\n[terms]\ntitle = 'b'\n+++\n").contains("no `title`"));
    }

    #[test]
    fn the_launch_page_and_the_manifest_name_the_lesson() {
        let front = FrontMatter { id: "votes".into(), title: "\"Q&A\" <1".into() };
        let mut files = vec![Entry::new("index.html", "")];
        add_scorm_files(&mut files, &front, false);
        let text = |name: &str| {
            let file = files.iter().find(|file| file.name == name).unwrap();
            String::from_utf8(file.bytes.clone()).unwrap()
        };
        let (page, manifest) = (text("scorm.html"), text("imsmanifest.xml"));
        assert!(page.contains("data-lesson=\"votes\"") && page.contains("#/embed/learn/votes/\""));
        assert!(manifest.contains("<title>&quot;Q&amp;A&quot; &lt;1</title>"));
        for name in ["index.html", "scorm.html", "scorm.js"] {
            assert!(manifest.contains(&format!("<file href=\"{name}\"/>")), "{name}");
        }
        assert!(!page.contains("{{") && !manifest.contains("{{"));
    }
}
