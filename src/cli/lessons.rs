//! `quorarium compile` and `new-lesson`: the commands for people who write lessons.

pub mod check;
pub mod files;
pub mod pages;

use super::Failure;
use super::folder::file_name;
use super::input::Limits;
use super::output::{save, say};
use check::{Options, check_lessons};
use files::Lessons;
use quorarium_core::lesson::Lesson;
use quorarium_core::lesson::check::exercises::Tested;
use quorarium_core::lesson::collection::{Collection, id_of, lesson_stem};
use quorarium_core::lesson::compile::Source;
use quorarium_core::lesson::course::Outline;
use quorarium_engine::wording::plural;
use std::fs;
use std::io::{ErrorKind, Write};
use std::path::PathBuf;

/// The arguments of `compile`.
#[derive(clap::Args)]
pub struct Compile {
    /// Lesson files, or folders that contain them.
    #[arg(required = true)]
    paths: Vec<PathBuf>,
    /// The output folder. Each lesson is written to `<id>.lesson`.
    #[arg(long)]
    out: PathBuf,
    /// Do not play the lessons. The build does this for the built-in ones, which the tests play.
    #[arg(long, hide = true)]
    unplayed: bool,
}

/// The arguments of `new-lesson`.
#[derive(clap::Args)]
pub struct New {
    /// The file to create, such as `lessons/3-raft/10-raft-reads.md`. It must not already exist.
    file: PathBuf,
}

/// Writes the files that the page fetches, unless a lesson fails when it is played.
pub fn compile(Compile { paths, out, unplayed }: &Compile, limits: Limits) -> Result<u8, Failure> {
    let lessons = Lessons::read_valid(paths, limits)?;
    if !unplayed && check_lessons(&lessons, Options::default(), &mut Tested::default()).is_none() {
        return Err(Failure {
            code: 1,
            message: "nothing was compiled: correct the errors above".into(),
        });
    }

    let collection = lessons.collection;
    fs::create_dir_all(out).map_err(|error| Failure::of_path(out, error))?;
    for (name, bytes) in compiled(&collection) {
        save(&out.join(name), bytes)?;
    }
    let lessons = plural(collection.originals().count(), "lesson");
    say(format!("compiled {lessons} into {}", out.display()));
    Ok(0)
}

/// The name and the contents of each file that the page fetches.
pub fn compiled(collection: &Collection) -> Vec<(String, Vec<u8>)> {
    let outline = collection.outline.iter();
    let outline = outline.map(|it| (Outline::FILE.to_string(), it.to_bytes(&collection.paths)));
    let lessons = collection.all().map(|(path, Source { lesson, .. })| {
        let is_translation = collection.translations.iter().any(|(known, _)| known == path);
        (Lesson::file_name(&lesson.id, is_translation.then_some(&lesson.lang)), lesson.to_bytes())
    });
    outline.chain(lessons).collect()
}

/// Writes a lesson to begin with, under a name that `check` accepts.
pub fn create(New { file }: &New) -> Result<u8, Failure> {
    let name = file_name(file);
    let (file, stem) = match lesson_stem(&name) {
        Some(stem) => (file.clone(), stem),
        None => (file.with_file_name(format!("{name}.md")), name),
    };
    let id = id_of(&stem);
    if id.is_empty() || stem.contains('.') {
        let advice = "a lesson's file name needs a letter from a to z, and no period other than the one in .md";
        return Err(Failure::of_path(&file, advice));
    }
    let text = include_str!("template.md").replace("{{id}}", &id);
    let made = file.parent().map_or(Ok(()), fs::create_dir_all);
    match made.and_then(|()| fs::File::create_new(&file)?.write_all(text.as_bytes())) {
        Ok(()) => {
            say(format!(
                "{}: created. Run `quorarium check --watch` on it to check it as you write",
                file.display()
            ));
            Ok(0)
        }
        Err(error) if error.kind() == ErrorKind::AlreadyExists => {
            Err(Failure::of_path(&file, "this file already exists. Choose another name"))
        }
        Err(error) => Err(Failure::of_path(&file, error)),
    }
}
