//! Writes a quiz into a folder. A folder holds one quiz, because its keys may be the only record of their seed.

use super::{Format, students};
use crate::cli::output::{self, say};
use crate::cli::{Failure, folder};
use quorarium_core::tools::practice::worksheet::{Document, StudentSheet};
use quorarium_engine::wording::plural;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// The sheets, by the names of their files without an extension.
type Quiz<'s> = BTreeMap<String, &'s StudentSheet>;

pub(super) fn save(
    sheets: &[StudentSheet],
    kinds: &[Document],
    format: Format,
    out: &Path,
) -> Result<(), Failure> {
    let names = sheets.iter().map(|sheet| sheet.student.as_deref().unwrap_or("worksheet"));
    let quiz: Quiz = students::file_stems(names).into_iter().zip(sheets).collect();
    if let Some(other) = file_of_another_quiz(&quiz, out) {
        let why = format!(
            "this folder holds another quiz, such as {}: choose a new folder, or give that quiz's --seed and options",
            other.strip_prefix(out).unwrap_or(&other).display()
        );
        return Err(Failure::of_path(out, why));
    }

    for kind in kinds {
        let folder = folder_of(*kind, out);
        for (stem, sheet) in &quiz {
            let path = folder.join(format!("{stem}.{}", format.extension()));
            output::save_with_folder(&path, format.text(&[(sheet, *kind)]))?;
        }

        let noun = if *kind == Document::Key { "answer key" } else { "sheet" };
        say(format!("wrote {} to {}", plural(sheets.len(), noun), folder.display()));
    }
    Ok(())
}

fn folder_of(kind: Document, out: &Path) -> PathBuf {
    out.join(if kind == Document::Key { "keys" } else { "sheets" })
}

/// A sheet or a key in the folder that is not known to belong to this quiz. A sheet does not show its seed, so that of another
/// student counts as ours only if some other file does.
fn file_of_another_quiz(quiz: &Quiz, out: &Path) -> Option<PathBuf> {
    let seed_line = quiz.values().next()?.seed_line();
    let (mut unknown, mut is_ours) = (None, false);

    for kind in [Document::Questions, Document::Key] {
        for path in folder::entries(&folder_of(kind, out)).unwrap_or_default() {
            let has_format =
                |format: &Format| path.extension() == Some(format.extension().as_ref());
            let Some(format) = [Format::Markdown, Format::Html].into_iter().find(has_format) else {
                continue;
            };

            let text = fs::read_to_string(&path).unwrap_or_default();
            let matches = match quiz.get(&*path.file_stem()?.to_string_lossy()) {
                Some(sheet) => text == format.text(&[(sheet, kind)]),
                None if kind == Document::Key => text.contains(&seed_line),
                None => {
                    unknown = Some(path);
                    continue;
                }
            };
            if !matches {
                return Some(path);
            }
            is_ours = true;
        }
    }
    unknown.filter(|_| !is_ours)
}
