//! The files that students handed in: every file in a folder or a zip archive, as a course system delivers them.

use crate::cli::encoding::{decode, explain};
use crate::cli::folder::{self, is_litter};
use crate::cli::input::{Limits, is_stdin, read_at_most, read_bytes};
use quorarium_core::lesson::collection::File;
use quorarium_core::text::{NotText, natural_order};
use std::fs;
use std::io::{Cursor, Read, Seek};
use std::path::Path;
use zip::ZipArchive;

/// A download from a course system holds the students' own archives, and these may hold one more.
const NESTING_MAX: usize = 3;

/// The most files in one archive, including those of the archives inside it.
const FILES_MAX: usize = 10_000;

/// Why a file has no text.
pub enum Unreadable {
    /// The student handed in something that cannot be a solution.
    Unusable(String),
    /// The file could not be opened.
    Missing(String),
}

/// Receives each file's name and its text.
pub type OnFile<'a> = &'a mut dyn FnMut(String, Result<String, Unreadable>);

/// Passes on every file at or below a path, one at a time.
pub fn visit(path: &Path, limits: Limits, on_file: OnFile) {
    let mut unpacker = Unpacker { limits, files_left: FILES_MAX, on_file };
    let name = path.display().to_string();
    if is_stdin(path) {
        return unpacker.file(File::STDIN.to_string(), read_bytes(path, limits.file_size()), 0);
    }
    if !path.is_dir() {
        return match fs::File::open(path) {
            // A whole class's archive may be larger than the limit to one file, so it is not read into memory.
            Ok(file) if has_zip_name(&name) => unpacker.archive(name, file, 1),
            Ok(file) => unpacker.file(name, read_at_most(file, limits.file_size()), 0),
            Err(error) => on_file(name, Err(Unreadable::Missing(error.to_string()))),
        };
    }
    match folder::entries(path) {
        Ok(entries) => {
            for entry in entries {
                // A link to a folder could lead in a circle, or through all of the teacher's files.
                if entry.is_symlink() && !entry.is_file() {
                    let why = "this is a link to a folder or to nothing".to_string();
                    on_file(entry.display().to_string(), Err(Unreadable::Unusable(why)));
                } else {
                    visit(&entry, limits, on_file);
                }
            }
        }
        Err(error) => on_file(name, Err(Unreadable::Missing(error.to_string()))),
    }
}

fn has_zip_name(name: &str) -> bool {
    name.to_ascii_lowercase().ends_with(".zip")
}

struct Unpacker<'a> {
    limits: Limits,
    files_left: usize,
    on_file: OnFile<'a>,
}

impl Unpacker<'_> {
    fn reject(&mut self, name: String, why: impl ToString) {
        (self.on_file)(name, Err(Unreadable::Unusable(why.to_string())));
    }

    fn file(&mut self, name: String, bytes: Result<Vec<u8>, String>, depth: usize) {
        let bytes = match bytes {
            Ok(bytes) => bytes,
            Err(why) => return self.reject(name, why),
        };
        match decode(&bytes, self.limits.encoding) {
            Ok(text) => (self.on_file)(name, Ok(text)),
            Err(NotText::Zip) if depth < NESTING_MAX => {
                self.archive(name, Cursor::new(bytes), depth + 1)
            }
            Err(NotText::Zip) => {
                self.reject(name, format!("zip archives can be nested at most {NESTING_MAX} deep"))
            }
            Err(why) => self.reject(name, explain(why, self.limits.encoding)),
        }
    }

    /// The name and the index of each entry. The names identify the students, so it is `None` if one cannot be decoded.
    fn entries(&self, archive: &mut ZipArchive<impl Read + Seek>) -> Option<Vec<(String, usize)>> {
        let mut entries = Vec::new();
        for at in 0..archive.len() {
            let Ok(file) = archive.by_index_raw(at) else { continue };
            let name = decode(file.name_raw(), self.limits.encoding).ok()?;
            entries.push((name.replace('\\', "/"), at));
        }
        Some(entries)
    }

    fn archive(&mut self, name: String, source: impl Read + Seek, depth: usize) {
        let mut archive = match ZipArchive::new(source) {
            Ok(archive) => archive,
            Err(error) => {
                return self
                    .reject(name, format!("this zip archive is damaged or incomplete ({error})"));
            }
        };
        let Some(mut entries) = self.entries(&mut archive) else {
            let why = "some file names in this archive are not UTF-8: unpack it and pass the folder, or state their encoding, as in --encoding ibm866";
            return (self.on_file)(name, Err(Unreadable::Missing(why.to_string())));
        };
        if entries.iter().any(|(entry, _)| entry == "[Content_Types].xml" || entry == "mimetype") {
            return self.reject(name, "this is an office document: save it as plain text");
        }
        entries.retain(|(entry, _)| {
            !entry.ends_with('/')
                && !entry.split('/').any(|it| it != "." && it != ".." && is_litter(it))
        });
        entries.sort_by(|(a, _), (b, _)| natural_order(a, b));
        self.files_left = match self.files_left.checked_sub(entries.len()) {
            _ if entries.is_empty() => return self.reject(name, "this zip archive is empty"),
            Some(left) => left,
            None => {
                return self
                    .reject(name, format!("a zip archive can hold at most {FILES_MAX} files"));
            }
        };
        for (entry, at) in entries {
            let file = archive.by_index(at).map_err(|error| error.to_string());
            let bytes = file.and_then(|file| read_at_most(file, self.limits.file_size()));
            self.file(format!("{name}/{entry}"), bytes, depth);
        }
    }
}
