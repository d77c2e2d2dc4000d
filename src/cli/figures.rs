//! Finds and checks the figures in an author's own pages, for `quorarium check` and `quorarium stills`.

mod find;
mod options;
pub mod stills;

use super::input::{Input, Limits, built_in};
use super::output::say;
use super::strict::Strict;
use super::{Failure, compare, exit_code, folder, run};
use find::Figure;
use quorarium_core::catalog::{entries, find_protocol, words};
use quorarium_core::lesson::compile::has_front_matter;
use quorarium_core::lesson::course::parts_of;
use quorarium_core::link::route::Route;
use quorarium_core::link::{Kind, Link, Query, figure};
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::scenario::parse::parse;
use quorarium_core::scenario::word::did_you_mean;
use quorarium_core::session::opening::open::open_with_capacity;
use quorarium_core::session::past::bookmark::Bookmark;
use quorarium_core::session::running::capacity::LAB_STEPS_MAX;
use quorarium_core::tools::exercise::catalog::find_exercise_lesson;
use quorarium_core::tools::experiment::Experiment;
use quorarium_core::tools::find_bug::{Case, NO_RULE};
use quorarium_core::tools::practice::find_family;
use quorarium_engine::wording::plural;
use std::path::PathBuf;

const EXTENSIONS: [&str; 7] = ["md", "mdx", "qmd", "markdown", "rst", "html", "htm"];

/// Checks the figures in these pages, and returns the exit code.
pub fn check(paths: &[PathBuf], pages: &[Input], limits: Limits, strict: Strict) -> u8 {
    stills::note_missing(paths, pages.iter());
    pages.iter().map(|page| check_page(page, limits, strict)).max().unwrap_or(0)
}

/// True for a text that has figures, and is no lesson.
pub fn is_page(text: &str) -> bool {
    !is_lesson(text) && !find::figures(text).is_empty()
}

/// Reads the pages among these paths and below them.
pub fn pages(paths: &[PathBuf], limits: Limits) -> Result<Vec<Result<Input, Failure>>, Failure> {
    let mut files = Vec::new();
    for path in paths {
        let listed = path.metadata().and_then(|_| folder::files(path));
        files.extend(listed.map_err(|error| Failure::of_path(path, error))?);
    }

    files.retain(|file| {
        file.extension().is_some_and(|extension| {
            EXTENSIONS.iter().any(|known| extension.eq_ignore_ascii_case(known))
        })
    });
    Ok(files.iter().map(|file| Input::read(file, limits)).collect())
}

/// A page for Hugo or Zola may have the same kind of front matter, but not with a lesson's keys.
pub fn is_lesson(text: &str) -> bool {
    let has_key = |key| text.lines().any(|line| line.split('=').next().map(str::trim) == Some(key));
    has_front_matter(text) && (has_key("format") || has_key("id"))
}

fn check_page(page: &Input, limits: Limits, strict: Strict) -> u8 {
    let figures = find::figures(&page.text);
    let check = |figure: &Figure| check_figure(page, figure, limits, strict).map(|()| 0);
    let code = figures.iter().map(check).map(exit_code).max();

    if code == Some(0) {
        say(format!("{}: {}: all checks passed", page.name, plural(figures.len(), "figure")));
    }
    code.unwrap_or(0).min(1)
}

fn check_figure(
    page: &Input,
    Figure { line, text, is_name, .. }: &Figure,
    limits: Limits,
    strict: Strict,
) -> Result<(), Failure> {
    let at_start = |error| Diagnostic { line: *line as u32, ..error };
    let wrong = |message: &str| page.failure(1, &[at_start(Diagnostic::impossible(message))]);
    let mut wrong_options = options::errors(text, *line as u32);
    wrong_options.extend(missing_stop(text, *line));
    if !wrong_options.is_empty() {
        return Err(page.failure(1, &wrong_options));
    }

    strict.report(page, script_warning(page, *line).as_slice())?;
    if let Some(name) = figure::name(text).or(is_name.then_some(text)) {
        let (path, query) = Query::split(name);
        if query.get("s").is_some() {
            return check_encoded(page, *line, &query, limits, strict);
        }
        let is_built_in = query.get("course").or(query.get("file")).is_none();
        let problem = name_problem(path).or_else(|| rule_problem(path, &query));
        return problem.filter(|_| is_built_in).map_or(Ok(()), |it| Err(wrong(&it)));
    }
    if Link::packed(text).print().len() > figure::PACKED_MAX {
        return Err(wrong(figure::TOO_LONG));
    }

    // With these blank lines, an error has the number of its line in the page.
    let input = Input { name: page.name.clone(), text: "\n".repeat(line - 1) + text };
    if parse(text).is_ok_and(|scenario| {
        figure::page_of(&scenario).is_none() && scenario.protocols().is_empty()
    }) {
        return Err(wrong(
            "this figure has no cluster: start it with a line such as `cluster raft 3`",
        ));
    }
    check_for_page(&input, limits, strict)
}

/// Checks the scenario in an address. Its lines are not the page's, so an error gives both places.
fn check_encoded(
    page: &Input,
    line: usize,
    query: &Query,
    limits: Limits,
    strict: Strict,
) -> Result<(), Failure> {
    let Some(text) = encoded_text(query) else {
        let message = "this figure's address is damaged: copy its code from the studio again";
        return Err(page.failure(1, &[Diagnostic::of_line(line as u32, message)]));
    };
    check_for_page(
        &Input { name: format!("{}:{line}: encoded scenario", page.name), text },
        limits,
        strict,
    )
}

/// The scenario in the parameter `s`.
fn encoded_text(query: &Query) -> Option<String> {
    Link::parse(query.get("s")?.text()).0.unpacked()
}

fn check_for_page(input: &Input, limits: Limits, strict: Strict) -> Result<(), Failure> {
    figure::check_steps(&input.text).map_err(|it| input.failure(1, &[it]))?;
    check_scenario(input, limits, strict)
}

/// Checks a scenario of any kind.
pub fn check_scenario(input: &Input, limits: Limits, strict: Strict) -> Result<(), Failure> {
    match parse(&input.text) {
        Ok(it) if it.is_comparison() => compare::open(input, strict).map(drop),
        Ok(it) if it.is_experiment() => {
            let experiment = Experiment::open(&input.text).map_err(|it| input.failure(1, &[it]))?;
            strict.report(input, &experiment.warnings(&input.text))
        }
        _ => run::check_story(input, limits, strict),
    }
}

/// The error for a `stop` option with a number that the figure's story does not have.
fn missing_stop(text: &str, first: usize) -> Option<Diagnostic> {
    let (line, number) = options::resting_stop(text)?;
    let named = figure::name(text).map(|name| Query::split(name).0);
    let built_in = built_in().find(|(name, ..)| Some(&**name) == named);

    // The other checks report a text that does not open.
    let story = built_in.as_ref().map_or(text, |found| found.1);
    let session = open_with_capacity(story, LAB_STEPS_MAX).ok()?.session;
    let stops = session.story(&Bookmark::of(&session).branch).len();
    if number <= stops {
        return None;
    }

    let has = plural(stops, "stop");
    let message = format!(
        "there is no stop {number}, because this figure has {has}: write `stop: last`, or a lower number"
    );
    Some(Diagnostic::of_line((first + line) as u32, message))
}

/// Warns about the tag above a figure's first line, if MkDocs would move it out of its element. Other tools leave it there.
fn script_warning(page: &Input, line: usize) -> Option<Diagnostic> {
    let tag = page.text.lines().nth(line.checked_sub(2)?)?;
    let message = "MkDocs moves this <script> out of its element, because it is not indented: indent it, or use a fenced block";
    (page.name.ends_with(".md") && tag.starts_with("<script"))
        .then(|| Diagnostic::of_line(line as u32 - 1, message))
}

/// What is wrong with the name of a protocol or of built-in content.
fn name_problem(name: &str) -> Option<String> {
    let is_known = match (Kind::of(name), name.split_once('/')) {
        (Kind::Lab, None) => find_protocol(words::protocol(name)).is_some(),
        (Kind::Lab | Kind::MultiRaft | Kind::Comparison | Kind::Experiment, Some(_)) => {
            built_in().any(|it| it.0 == name)
        }
        (Kind::Lesson, Some((_, rest))) => is_part(rest, parts_of),
        (Kind::Exercise, Some((_, rest))) => {
            is_part(rest, |id| Some(find_exercise_lesson(id)?.parts.len()))
        }
        (Kind::Counterexample, Some((_, protocol))) => {
            find_protocol(words::protocol(protocol)).is_some()
        }
        (Kind::Practice, Some((_, topic))) => find_family(topic).is_some(),
        _ => return Route::parse(name).problem(),
    };

    let known = built_in().map(|it| it.0).chain(entries().map(|it| it.name.to_string()));
    (!is_known).then(|| {
        format!("there is no built-in content named \"{name}\"{}", did_you_mean(name, known))
    })
}

/// True if `ID` or `ID/PART` exists. `parts_of` returns the number of a lesson's parts.
fn is_part(name: &str, parts_of: impl Fn(&str) -> Option<usize>) -> bool {
    let (id, part) = name.split_once('/').unwrap_or((name, "1"));
    parts_of(id).zip(part.parse().ok()).is_some_and(|(parts, part)| (1..=parts).contains(&part))
}

/// What is wrong with the rule that a counterexample turns off.
fn rule_problem(name: &str, query: &Query) -> Option<String> {
    let protocol = find_protocol(words::protocol(name.strip_prefix("find/")?))?.protocol()?;
    let rule = query.get("rule")?.value().filter(|it| it != NO_RULE)?;

    let known = Case::all(protocol).into_iter().map(|it| it.rule.id.to_string());
    Case::named(protocol, &rule)
        .is_none()
        .then(|| format!("there is no safety rule named \"{rule}\"{}", did_you_mean(&rule, known)))
}
