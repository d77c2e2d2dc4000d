//! Plays through lessons for `quorarium check` and `quorarium compile`, and reports what that shows.

use super::files::Lessons;
use crate::cli::output::{progress, say, warn};
use crate::cli::strict::{Strict, labeled};
use quorarium_core::lesson::check::exercises::Tested;
use quorarium_core::lesson::check::{
    Answer, CheckReport, Guesses, LoneVerdicts, Overlaps, check_with, warnings,
};
use quorarium_core::lesson::collection::Collection;
use quorarium_core::lesson::compile::Source;
use quorarium_core::scenario::diagnostic::{Diagnostic, ErrorKind};
use quorarium_engine::wording::plural;
use std::collections::BTreeSet;
use std::time::Duration;

#[derive(clap::Args, Clone, Copy, Default)]
pub struct Options {
    /// Print each question with the answer that the simulation produces, so that you can confirm it is the one you intended.
    #[arg(long)]
    answers: bool,
    #[command(flatten)]
    pub strict: Strict,
}

/// The number of questions from which the report says how often a blind guess would be right.
const MANY: usize = 30;

/// What lessons that have passed contain.
pub struct Summary {
    total: CheckReport,
    overlaps: Overlaps,
}

/// Plays the lessons, and prints their errors and warnings. The result is `None` if any of them fails.
pub fn check_lessons(lessons: &Lessons, options: Options, tested: &mut Tested) -> Option<Summary> {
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
        if let Err(why) = options.strict.verdict(warnings.len()) {
            failed = true;
            warn(format!("{path}: {why}"));
        }
        match checked {
            Ok(proof) => {
                if options.answers {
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
    (!failed).then_some(Summary { total, overlaps })
}

impl Summary {
    pub fn print(self, assembled: &Collection) {
        let Summary { total, overlaps } = self;
        let exercises =
            match assembled.originals().map(|(_, source)| exercises(source)).sum::<usize>() {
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
            say(format!(
                "it shares the most words with the other choices in {}%",
                overlaps.percent()
            ));
        }
        if total.lone_verdicts.beats_chance() {
            warn(lone_verdict_warning(&total.lone_verdicts));
        }
        if overlaps.beats_chance() {
            warn(overlap_warning(&overlaps));
        }
    }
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
