//! `quorarium static-pages`: writes the built-in course as HTML pages, for the folder `learn/` of the site.

use super::files::Lessons;
use crate::cli::input::Limits;
use crate::cli::output::save_with_folder;
use crate::cli::{Failure, languages, png, summaries};
use quorarium_core::lesson::compile::Source;
use quorarium_core::lesson::player::PlayError;
use quorarium_core::site::static_pages;
use quorarium_core::text::language::{ENGLISH, LANGUAGES, install, translate_if_covered};
use std::path::PathBuf;
use std::{panic, thread};

/// The arguments of `static-pages`.
#[derive(clap::Args)]
pub struct Arguments {
    /// The folder of the built-in lessons.
    lessons: PathBuf,
    /// The folder of the language files.
    languages: PathBuf,
    /// The output folder.
    out: PathBuf,
    /// The folder from which the reference pages are built.
    #[arg(long, default_value = "content/summaries")]
    summaries: PathBuf,
    /// Write only what the page in this folder of the output needs, such as `quorums` or `reference`.
    #[arg(long, value_name = "NAME")]
    only: Option<String>,
}

/// Writes all pages and their pictures.
pub fn write(arguments: &Arguments, limits: Limits) -> Result<u8, Failure> {
    let course = Lessons::read_valid(std::slice::from_ref(&arguments.lessons), limits)?.collection;
    let is_wanted = |folder: &str| arguments.only.as_ref().is_none_or(|only| only == folder);
    let has_summaries = is_wanted("reference") || is_wanted("glossary");
    let summaries = if has_summaries { summaries::all(&arguments.summaries)? } else { Vec::new() };
    let summaries = summaries.iter().map(|(page, html)| static_pages::reference(page, html));
    let lectures = is_wanted(static_pages::LECTURE_FOLDER).then(static_pages::lectures);
    let lectures = lectures.transpose().map_err(Failure::invalid)?.unwrap_or_default();
    let shared = [static_pages::style(), static_pages::reference_style(), static_pages::index()];
    for (name, text) in shared.into_iter().chain(summaries).chain(lectures) {
        save_with_folder(&arguments.out.join(name), text)?;
    }
    // A thread keeps the language that was installed in it, so every lesson gets a thread of its own.
    thread::scope(|scope| {
        let mut threads = Vec::new();
        for (_, original) in course.lessons.iter().filter(|(_, it)| is_wanted(&it.lesson.id)) {
            let translations = &original.lesson.translations;
            for file in course.all().filter(|(_, it)| it.lesson.id == original.lesson.id) {
                threads.push(scope.spawn(move || lesson(arguments, file, translations, limits)));
            }
        }
        threads
            .into_iter()
            .try_for_each(|it| it.join().unwrap_or_else(|it| panic::resume_unwind(it)))
    })?;
    Ok(0)
}

fn lesson(
    arguments: &Arguments,
    (path, source): &(String, Source),
    translations: &[String],
    limits: Limits,
) -> Result<(), Failure> {
    let failure = |wrong: PlayError| Failure {
        code: 1,
        message: format!("{path}: part {}: {}", wrong.part + 1, wrong.error.message),
    };
    let lang = &source.lesson.lang;
    if lang == ENGLISH && cfg!(feature = "png") {
        for (name, svg) in static_pages::previews(&source.lesson).map_err(failure)? {
            save_with_folder(
                &arguments.out.join(name),
                png::encode(&svg, 1).map_err(Failure::invalid)?,
            )?;
        }
    } else if lang != ENGLISH && LANGUAGES.iter().any(|(tag, _)| tag == lang) {
        let file = arguments.languages.join(format!("{lang}.toml"));
        install(&languages::read(&file, limits)?.compiled());
        translate_if_covered(&[]);
    }
    let files = static_pages::lesson(source, translations).map_err(failure)?;
    files.iter().try_for_each(|(name, text)| save_with_folder(&arguments.out.join(name), text))
}
