//! `quorarium check`: plays through lessons and stories, and lists what language files leave untranslated.

use super::files::Lessons;
use crate::cli::input::Limits;
use crate::cli::output::{is_closed, progress, say, warn};
use crate::cli::strict::{Strict, labeled};
use crate::cli::{Failure, exit_code, figures, folder, languages, run as scenarios};
use quorarium_core::lesson::check::exercises::Tested;
use quorarium_core::lesson::check::{
    Answer, CheckReport, Guesses, LoneVerdicts, Overlaps, check_with, warnings,
};
use quorarium_core::lesson::collection::{Collection, is_course_file, lesson_stem};
use quorarium_core::lesson::compile::Source;
use quorarium_core::scenario::diagnostic::{Diagnostic, ErrorKind};
use quorarium_core::wording::plural;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// The arguments of `check`.
#[derive(clap::Args)]
pub struct Arguments {
    /// Lesson files, language files, pages with figures, or folders that contain them, and scenario files. A folder with a `course.toml` is checked as a course.
    #[arg(required = true)]
    paths: Vec<PathBuf>,
    /// Print each question with the answer that the simulation produces, so that you can confirm it is the one you intended.
    #[arg(long)]
    answers: bool,
    /// Check again whenever a file changes.
    #[arg(long)]
    watch: bool,
    #[command(flatten)]
    strict: Strict,
}

/// The number of questions from which the report says how often a blind guess would be right.
const MANY: usize = 30;

/// Checks the files, and returns the exit code.
pub fn run(arguments: &Arguments, limits: Limits) -> u8 {
    let (watch, tested) = (|| Lessons::watcher(&arguments.paths, limits), &mut Tested::default());
    let watcher = arguments.watch.then(watch);
    let mut code = check_all(arguments, tested, limits);
    let Some(mut watcher) = watcher else { return code };
    say("watching for changes; press Ctrl+C to stop");
    while !is_closed() {
        watcher.wait();
        watcher = watch();
        say("");
        code = check_all(arguments, tested, limits);
        say(if code == 0 {
            "watching for changes"
        } else {
            "watching for changes; the last check failed"
        });
    }
    code
}

/// A folder may hold both language files and lessons.
fn check_all(arguments: &Arguments, tested: &mut Tested, limits: Limits) -> u8 {
    let (mut code, mut lessons) = (0, Vec::new());
    let is_scenario = |path: &PathBuf| path.extension().is_some_and(|it| it == "scenario");
    let has_only_scenarios = arguments.paths.iter().all(is_scenario);
    for path in &arguments.paths {
        if is_scenario(path) {
            let checked = scenarios::check(path, has_only_scenarios, limits, arguments.strict);
            code = code.max(exit_code(checked));
            continue;
        }

        let tables = language_files(path);
        for table in &tables {
            code = code.max(exit_code(languages::check(table, limits)));
        }
        let is_lesson =
            |file: &PathBuf| lesson_stem(&folder::file_name(file)).is_some_and(|it| it != "readme");
        if tables.is_empty() || folder::files(path).is_ok_and(|files| files.iter().any(is_lesson)) {
            lessons.push(path.clone());
        }
    }
    if lessons.is_empty() {
        code
    } else if let Some(checked) = figures::check(&lessons, limits, arguments.strict) {
        code.max(checked)
    } else {
        code.max(exit_code(check_lessons(&lessons, arguments, tested, limits)))
    }
}

/// The language files in a folder, or the path itself if it is any TOML file other than a course's.
fn language_files(path: &Path) -> Vec<PathBuf> {
    match folder::entries(path) {
        Ok(entries) => {
            entries.into_iter().filter(|it| languages::is_named_after_language(it)).collect()
        }
        Err(_)
            if languages::toml_stem(path).is_some()
                && !is_course_file(&folder::file_name(path)) =>
        {
            vec![path.to_path_buf()]
        }
        Err(_) => Vec::new(),
    }
}

fn check_lessons(
    paths: &[PathBuf],
    arguments: &Arguments,
    tested: &mut Tested,
    limits: Limits,
) -> Result<u8, Failure> {
    let lessons = Lessons::read(paths, limits)?;
    let (assembled, errors) = (&lessons.collection, lessons.errors());
    lessons
        .skipped
        .iter()
        .for_each(|path| say(format!("{path}: skipped, because it is not named like a lesson")));
    errors.iter().for_each(warn);
    let (mut total, mut failed) = (CheckReport::default(), !errors.is_empty());
    let mut overlaps = Overlaps::default();
    for (path, source) in assembled.all() {
        let checked = check(path, source, tested);
        let mut warnings = warnings(source);
        warnings.extend(checked.iter().flat_map(|proof| proof.warnings.clone()));
        for misleading in warnings.extract_if(.., |it| it.is_misleading()) {
            failed = true;
            warn(lessons.quote(path, &misleading));
        }
        warnings.iter().for_each(|it| warn(lessons.quote(path, &labeled(it))));
        if let Err(why) = arguments.strict.verdict(warnings.len()) {
            failed = true;
            warn(format!("{path}: {why}"));
        }
        match checked {
            Ok(proof) => {
                if arguments.answers {
                    say(path);
                    for Answer { ask, right, .. } in &proof.answers {
                        say(format!("  {ask}\n    {right}"));
                    }
                }
                // A translation repeats the questions of its original, so they are not counted twice.
                if assembled.translations.iter().any(|(known, _)| known == path) {
                    continue;
                }
                overlaps.add(&source.lesson, &proof.answers);
                total.parts += proof.parts;
                total.answers.extend(proof.answers);
                total.lone_verdicts.extend(proof.lone_verdicts);
                total.goals += proof.goals;
            }
            Err(wrong) => {
                failed = true;
                let unmet = |it| Diagnostic { kind: ErrorKind::Unmet, ..it };
                wrong.into_iter().for_each(|it| warn(lessons.quote(path, &unmet(it))));
            }
        }
    }
    if failed {
        return Ok(1);
    }
    let exercises = match assembled.originals().map(|(_, source)| exercises(source)).sum::<usize>()
    {
        0 => String::new(),
        count => format!(", {}", plural(count, "exercise")),
    };
    say(format!(
        "{}, {}, {}, {}{exercises}: all checks passed",
        plural(assembled.originals().count(), "lesson"),
        plural(total.parts, "part"),
        plural(total.answers.len(), "question"),
        plural(total.goals, "goal")
    ));
    for (path, _) in &assembled.translations {
        say(format!("{path}: the translation passed and matches the original"));
    }
    for path in &assembled.paths {
        let (lessons, minutes) = (plural(path.lessons.len(), "lesson"), path.minutes());
        say(format!("path \"{}\": {lessons}, {}", path.title, plural(minutes, "minute")));
    }
    untranslated(assembled);
    // These percentages mean nothing for only a few questions.
    if total.answers.len() >= MANY {
        let Guesses { first, shortest, longest, any } = Guesses::over(&total.answers);
        say(format!(
            "the correct answer is the first choice in {first}% of questions, the shortest in {shortest}% \
             and the longest in {longest}%; random guessing scores {any}%"
        ));
        say(format!("it shares the most words with the other choices in {}%", overlaps.percent()));
    }
    if total.lone_verdicts.beats_chance() {
        warn(lone_verdict_warning(&total.lone_verdicts));
    }
    if overlaps.beats_chance() {
        warn(overlap_warning(&overlaps));
    }
    Ok(0)
}

/// This is advice about the questions as a whole, so it fails no file, even with `--strict`.
fn lone_verdict_warning(verdicts: &LoneVerdicts) -> String {
    let (won, all) = (verdicts.won().len(), verdicts.questions());
    format!(
        "warning: the lone Yes or No is the correct answer in {won} of the {all} questions that have one, so readers can \
         guess it. Give the correct verdict a second, wrong reason in some of these:\n  {}",
        verdicts.won().join("\n  ")
    )
}

/// Like [`lone_verdict_warning`], it fails nothing.
fn overlap_warning(overlaps: &Overlaps) -> String {
    format!(
        "warning: the choice that shares the most words with the others is correct in {}% of the questions, so readers can \
         guess it. In some of these, make each wrong choice a mistake of its own, and not a variation of the correct one:\n  {}",
        overlaps.percent(),
        overlaps.won().join("\n  ")
    )
}

fn exercises(source: &Source) -> usize {
    source.lesson.parts.iter().filter(|part| part.exercise().is_some()).count()
}

/// Checks one lesson. The tests of exercises take a while, so a spinner runs meanwhile.
fn check(path: &str, source: &Source, tested: &mut Tested) -> Result<CheckReport, Vec<Diagnostic>> {
    let spinner =
        progress(None, "exercises are being tested").with_position(exercises(source) as u64);
    if exercises(source) > 0 {
        spinner.enable_steady_tick(Duration::from_millis(100));
    }
    let mut notes = Vec::new();
    let outcome = check_with(source, tested, &mut notes);
    spinner.finish_and_clear();

    for Diagnostic { line, message, .. } in notes {
        warn(format!("{path}:{line}: note: {message}"));
    }
    outcome
}

/// For each language, lists the lessons that have not been translated.
fn untranslated(assembled: &Collection) {
    let all = || assembled.lessons.iter().map(|(_, source)| &source.lesson);
    for lang in all().flat_map(|lesson| &lesson.translations).collect::<BTreeSet<_>>() {
        let lacking: Vec<&str> =
            all().filter(|it| !it.translations.contains(lang)).map(|it| &*it.id).collect();
        if !lacking.is_empty() {
            say(format!("not translated into {lang}: {}", lacking.join(", ")));
        }
    }
}
