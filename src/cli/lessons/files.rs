//! Finds and reads the lessons that a command is given. A file that might be a lesson is never skipped silently.

use crate::cli::input::{Input, Limits, is_stdin, quote};
use crate::cli::watch::Watcher;
use crate::cli::{Failure, figures, folder};
use quorarium_core::lesson::collection::{
    Collection, File, assemble_with, is_course_file, lesson_stem,
};
use quorarium_core::lesson::compile::has_front_matter;
use quorarium_core::scenario::diagnostic::Diagnostic;
use std::cell::RefCell;
use std::path::{Path, PathBuf};

/// Markdown files that describe a folder, unless they begin as a lesson does.
const DOCUMENTS: [&str; 6] =
    ["readme", "license", "licence", "changelog", "contributing", "authors"];

/// Lessons, with the files that they were read from.
pub struct Lessons {
    pub collection: Collection,
    /// The files that could be taken for lessons, but are not read.
    pub skipped: Vec<String>,
    files: Vec<File>,
    /// The scripts that exercises name, whether or not they exist.
    scripts: Vec<PathBuf>,
}

impl Lessons {
    /// Reads lessons. Those of a course are read as a whole, so that their links and terms are known, but only those that
    /// were asked for are kept.
    pub fn read(paths: &[PathBuf], limits: Limits) -> Result<Lessons, Failure> {
        let (mut files, mut wanted, mut skipped) = (Vec::<File>::new(), Vec::new(), Vec::new());
        // One file may have two names: seen from here, and seen from its course.
        let place = |path: &Path| path.canonicalize().unwrap_or_else(|_| path.to_path_buf());
        for path in paths {
            if !is_stdin(path) {
                path.metadata().map_err(|error| Failure::of_path(path, error))?;
            }
            let root = course_of(path).unwrap_or_else(|| path.clone());
            let asked: Vec<PathBuf> = below(path)?.iter().map(|file| place(file)).collect();
            for found in below(&root)? {
                let is_asked = asked.contains(&place(&found));
                match read_file(&found, limits)? {
                    Found::File(file) => {
                        wanted.extend(is_asked.then(|| file.path.clone()));
                        files.extend(files.iter().all(|it| it.path != file.path).then_some(file));
                    }
                    Found::Misnamed if is_asked => {
                        return Err(Failure::of_path(
                            &found,
                            "this looks like a lesson, but a lesson's file name must end in .md",
                        ));
                    }
                    Found::Document if is_asked => skipped.push(slashes(&found)),
                    _ => {}
                }
            }
        }
        let is_course = |path: &str| is_course_file(&folder::file_name(Path::new(path)));
        if wanted.iter().all(|path| is_course(path)) {
            return Err(Failure::invalid("no lessons found: a lesson's file name must end in .md"));
        }
        let scripts = RefCell::new(Vec::new());
        let mut collection = assemble_with(&files, &|lesson, path| {
            let folder = Path::new(".").join(&lesson.path).with_file_name("");
            scripts.borrow_mut().push(folder.join(path));
            read_script(&folder, path, limits)
        });
        if !wanted.iter().any(|path| is_course(path)) {
            collection.paths.clear();
        }
        collection.lessons.retain(|(path, _)| wanted.contains(path));
        collection.unnumbered.retain(|(path, _)| wanted.contains(path));
        collection.translations.retain(|(path, _)| wanted.contains(path));
        collection.recall.take_if(|(path, _)| !wanted.contains(path));
        collection.wrong.retain(|(path, _)| wanted.contains(path) || is_course(path));
        Ok(Lessons { collection, skipped, files, scripts: scripts.into_inner() })
    }

    /// The same, but an error in any of them is a failure with exit code 1.
    pub fn read_valid(paths: &[PathBuf], limits: Limits) -> Result<Lessons, Failure> {
        let lessons = Lessons::read(paths, limits)?;
        match lessons.errors() {
            errors if errors.is_empty() => Ok(lessons),
            errors => Err(Failure { code: 1, message: errors.join("\n") }),
        }
    }

    /// Watches lessons, and the scripts that their exercises name now.
    pub fn watcher(paths: &[PathBuf], limits: Limits) -> Result<Watcher, Failure> {
        let scripts = Lessons::read(paths, limits).map(|it| it.scripts).unwrap_or_default();
        Watcher::new(&[paths, &scripts].concat())
    }

    /// The errors that were found without playing the lessons.
    pub fn errors(&self) -> Vec<String> {
        self.collection.wrong.iter().map(|(path, error)| self.quote(path, error)).collect()
    }

    /// An error with its line. Columns count from the start of a block or a string, so they are left out.
    pub fn quote(&self, path: &str, error: &Diagnostic) -> String {
        let text = self.files.iter().find(|file| file.path == path).map_or("", |file| &file.text);
        quote(path, text, &Diagnostic { column: 0, ..error.clone() })
    }
}

/// What a file turns out to be.
enum Found {
    /// A lesson, or a course's `course.toml`.
    File(File),
    /// A README, or a file such as `mine.md.bak` that may be a copy of a lesson.
    Document,
    /// A lesson without the `.md` extension.
    Misnamed,
    Other,
}

fn read_file(path: &Path, limits: Limits) -> Result<Found, Failure> {
    let (name, read) =
        (folder::file_name(path), || Input::read_within(path, limits.lesson_size(), limits));
    let stem = lesson_stem(&name);
    if stem.is_none() && !is_course_file(&name) && !is_stdin(path) {
        let is_plain = path.extension().is_none_or(|ending| ending.eq_ignore_ascii_case("txt"));
        return Ok(match read().is_ok_and(|input| has_front_matter(&input.text)) {
            true if is_plain => Found::Misnamed,
            true => Found::Document,
            false => Found::Other,
        });
    }
    let Input { name, text } = read()?;
    if figures::is_page(&text) {
        return Ok(Found::Other);
    }
    let is_document = stem.is_some_and(|stem| DOCUMENTS.iter().any(|it| stem.starts_with(it)));
    Ok(match is_document && !has_front_matter(&text) {
        true => Found::Document,
        false => Found::File(File { path: slashes(Path::new(&name)), text }),
    })
}

/// Reads a script. Compiling publishes it, so a symbolic link must not lead out of the lesson's folder either.
fn read_script(folder: &Path, path: &str, limits: Limits) -> Result<String, String> {
    let real = |path: &Path| path.canonicalize().map_err(|error| error.to_string());
    let file = real(&folder.join(path))?;
    if !file.starts_with(real(folder)?) {
        return Err("it is a link to a file outside the lesson's folder".to_string());
    }
    limits.text_of(&file, limits.lesson_size())
}

fn below(path: &Path) -> Result<Vec<PathBuf>, Failure> {
    folder::files(path).map_err(|error| Failure::of_path(path, error))
}

/// The folder of the course that a path belongs to: the nearest one above it with a `course.toml`.
fn course_of(path: &Path) -> Option<PathBuf> {
    let whole = path.canonicalize().ok()?;
    let has_course =
        |entries: Vec<PathBuf>| entries.iter().any(|it| is_course_file(&folder::file_name(it)));
    let course = whole.ancestors().find(|it| folder::entries(it).is_ok_and(has_course))?;
    // It is named as the path is, so that errors name the files likewise.
    let below = whole.strip_prefix(course).ok()?.components().count();
    let mut named = path.to_path_buf();
    for _ in 0..below {
        named = match named.parent() {
            _ if named.file_name().is_none() => named.join(".."),
            Some(parent) if !parent.as_os_str().is_empty() => parent.to_path_buf(),
            _ => PathBuf::from("."),
        };
    }
    Some(named)
}

fn slashes(path: &Path) -> String {
    path.to_string_lossy().replace('\\', "/")
}
