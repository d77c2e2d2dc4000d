//! `quorarium check`: sorts the files that it is given into language files, scenarios, pages and lessons, and checks them all.

use super::input::{Input, Limits};
use super::lessons::check::{Options, check_lessons};
use super::lessons::files::Lessons;
use super::output::{is_closed, say};
use super::{Failure, exit_code, figures, folder, history, languages};
use quorarium_core::catalog::custom::is_custom;
use quorarium_core::lesson::check::exercises::Tested;
use quorarium_core::lesson::collection::{is_course_file, lesson_stem};
use quorarium_core::scenario::parse::{is_history, parse};
use std::path::{Path, PathBuf};

/// The arguments of `check`.
#[derive(clap::Args)]
pub struct Arguments {
    /// Lessons, language files, pages with figures, scenarios, or folders that contain them. A folder with a `course.toml` is checked as a course.
    #[arg(required = true)]
    paths: Vec<PathBuf>,
    /// Check again whenever a file changes.
    #[arg(long)]
    watch: bool,
    #[command(flatten)]
    options: Options,
}

/// Checks the files, and returns the exit code.
pub fn run(arguments: &Arguments, limits: Limits) -> u8 {
    let (watch, tested) = (|| Lessons::watcher(&arguments.paths, limits), &mut Tested::default());
    let watcher = match arguments.watch.then(watch).transpose() {
        Ok(watcher) => watcher,
        Err(failure) => return super::exit_code(Err(failure)),
    };
    let mut code = check_all(arguments, tested, limits);
    let Some(mut watcher) = watcher else { return code };
    say("watching for changes; press Ctrl+C to stop");
    while !is_closed() {
        watcher.wait();
        watcher = watch().unwrap_or(watcher);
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

fn check_all(arguments: &Arguments, tested: &mut Tested, limits: Limits) -> u8 {
    let Arguments { paths, options, .. } = arguments;
    let (mut code, mut pages) = (0, Vec::new());
    // Markdown that is neither a lesson nor has figures may be a lesson that lacks its front matter.
    let (mut with_lessons, mut doubtful) = (Vec::new(), Vec::new());

    for path in paths {
        let (files, tables) = (folder::files(path).unwrap_or_default(), language_files(path));
        for table in &tables {
            code = code.max(exit_code(languages::check(table, limits)));
        }
        for file in files.iter().filter(|file| is_scenario(file)) {
            code = code.max(exit_code(check_scenario(file, *options, limits)));
        }

        let (mut has_lessons, mut is_readable) = (false, true);
        for text in figures::pages(std::slice::from_ref(path), limits).unwrap_or_default() {
            match text {
                Ok(page) if figures::is_page(&page.text) => pages.push(page),
                Ok(other) => has_lessons |= figures::is_lesson(&other.text),
                Err(failure) => (code, is_readable) = (exit_code(Err(failure)), false),
            }
        }

        let is_markdown =
            |file: &PathBuf| lesson_stem(&folder::file_name(file)).is_some_and(|it| it != "readme");
        let has_others = !tables.is_empty() || files.iter().any(|file| is_scenario(file));
        if is_readable && has_lessons {
            with_lessons.push(path.clone());
        } else if is_readable && (!has_others || files.iter().any(is_markdown)) {
            doubtful.push(path.clone());
        }
    }

    if pages.is_empty() || !with_lessons.is_empty() {
        with_lessons.append(&mut doubtful);
    }
    code = code.max(figures::check(paths, &pages, limits, options.strict));
    if with_lessons.is_empty() {
        return code;
    }

    let lessons = match Lessons::read(&with_lessons, limits) {
        Ok(lessons) => lessons,
        Err(failure) => return code.max(exit_code(Err(failure))),
    };
    let Some(summary) = check_lessons(&lessons, *options, tested) else { return code.max(1) };
    if code == 0 {
        summary.print(&lessons.collection);
    }
    code
}

fn is_scenario(file: &Path) -> bool {
    file.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("scenario"))
}

fn check_scenario(file: &Path, options: Options, limits: Limits) -> Result<u8, Failure> {
    let input = Input::read(file, limits)?;
    if is_history(&input.text) {
        return history::judge(&input, false, options.strict);
    }

    let lacks_code = parse(&input.text).is_ok_and(|scenario| {
        let cluster = scenario.cluster().map(|(_, cluster)| &cluster.protocol.text);
        scenario.section.is_none() && cluster.is_some_and(|protocol| is_custom(protocol))
    });
    if lacks_code {
        say(format!("{}: skipped, because it tests a node's code", input.name));
        return Ok(0);
    }

    figures::check_scenario(&input, limits, options.strict)?;
    say(format!("{}: all checks passed", input.name));
    Ok(0)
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
