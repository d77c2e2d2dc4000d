//! Language files on the command line: what `check` says about them, and their compiled form for the page.

use super::input::{Input, Limits};
use super::lessons::files::Lessons;
use super::output::{save_with_folder, say};
use super::{Failure, folder};
use quorarium_core::lesson::GlossaryTerm;
use quorarium_core::lesson::collection::Collection;
use quorarium_core::text::language::file::File;
use quorarium_core::text::language::is_tag;
use std::path::{Path, PathBuf};

/// The name of a TOML file without its extension.
pub fn toml_stem(path: &Path) -> Option<String> {
    let is_toml = path.extension()?.eq_ignore_ascii_case("toml");
    is_toml.then(|| path.file_stem().unwrap_or_default().to_string_lossy().into_owned())
}

/// True if a file is named after a language, such as `de.toml`, even if its tag has an underscore.
pub fn is_named_after_language(path: &Path) -> bool {
    toml_stem(path).is_some_and(|stem| is_language(&stem.replace('_', "-")))
}

fn is_language(tag: &str) -> bool {
    is_tag(tag) && tag.split('-').next().is_some_and(|language| language.len() <= 3)
}

/// Reads a language file, which must be named after its language.
pub fn read(path: &Path, limits: Limits) -> Result<File, Failure> {
    let input = Input::read(path, limits)?;
    let file = File::read(&input.text).map_err(|errors| input.failure(1, &errors))?;
    if !toml_stem(path).is_some_and(|stem| is_language(&stem)) {
        let advice =
            "a language file must be named after its language tag, such as fr.toml or pt-BR.toml";
        return Err(Failure { code: 1, ..Failure::of_path(path, advice) });
    }
    Ok(file)
}

/// Prints the missing rows of each section, and what the file covers. For a section that it lacks, only the size is printed.
pub fn check(path: &Path, limits: Limits) -> Result<u8, Failure> {
    let file = read(path, limits)?;
    for (section, all, english) in file.untranslated() {
        say(format!("{} [{section}]: {} of {all} translated", path.display(), all - english.len()));
        if file.has(&section) {
            english.iter().for_each(|sentence| say(format!("  {sentence:?}")));
        }
    }
    say(match file.covered().join(", ").as_str() {
        "" => format!("{} covers no page yet, so every page stays in English", path.display()),
        covered => format!("{} covers: {covered}", path.display()),
    });
    Ok(0)
}

/// Writes each language file of a folder as the page fetches it. Search shows the definitions of the glossary, so each gets those
/// that the translations among `lessons` have.
pub fn compile(
    folder: &Path,
    lessons: &[PathBuf],
    out: &Path,
    limits: Limits,
) -> Result<(), Failure> {
    let course = if lessons.is_empty() { None } else { Some(Lessons::read(lessons, limits)?) };
    let paths = folder::files(folder).map_err(|error| Failure::of_path(folder, error))?;
    for path in paths.iter().filter(|path| is_named_after_language(path)) {
        let file = out.join(folder::file_name(&path.with_extension("bin")));
        let glossary = course.iter().flat_map(|course| glossary(&course.collection, path));
        save_with_folder(&file, read(path, limits)?.compiled_with(glossary.collect()))?;
    }
    Ok(())
}

/// The English definitions that a course translates into the language of a file, each with its translation.
fn glossary(course: &Collection, file: &Path) -> Vec<(String, String)> {
    let lessons = course.translations.iter().map(|(_, source)| &source.lesson);
    let lessons = lessons.filter(|lesson| toml_stem(file).is_some_and(|tag| lesson.lang == tag));
    let row = |term: &GlossaryTerm| {
        let english = course.terms.iter().find(|english| english.name == term.name)?;
        Some((english.says.clone(), term.says.clone()))
    };
    lessons.flat_map(|lesson| &lesson.terms).filter_map(row).collect()
}
