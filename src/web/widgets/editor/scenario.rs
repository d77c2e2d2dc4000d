//! Connects CodeMirror to the scenario language. The editor asks its questions here, and `assist` answers them.

use super::annotations::Problem;
use super::code_mirror::{self, Setup, to_js};
use crate::web::browser::lazy::{Loading, lazy};
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::scenario::parse::first_word;
use quorarium_core::scenario::section;
use quorarium_core::tools::editor_help::check::is_error;
use quorarium_core::tools::editor_help::values::Values;
use quorarium_core::tools::editor_help::{Completion, SCENARIOS};
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::translation::tr;
use serde::Serialize;
use yew::Callback;

/// What a text needs from its page to be completed.
#[derive(Clone)]
pub(super) struct Surroundings {
    pub values: Callback<(), Values>,
    /// For a text that is only a condition, the lines that define its cluster.
    pub set_up: Option<Callback<(), String>>,
}

lazy!(DEFINE_LANGUAGE: fn(&mut Setup, Surroundings), assist_after_scenarios, "", define_language);

/// Downloads the bundle and the code that answers its questions, both at once.
pub(super) fn download(surroundings: Surroundings, numbers_stops: bool) -> Loading<Option<Setup>> {
    yew::platform::spawn_local(async { _ = (DEFINE_LANGUAGE.load)().await });
    Box::pin(async move {
        let bundle = code_mirror::load("codemirror", "quorariumCodeMirror").await?;
        let hint = tr!(
            "Write one statement per line. Start typing, or press `Ctrl+Space`, to see suggestions."
        );
        let mut setup = Setup::new(bundle, hint, &[]);
        ((DEFINE_LANGUAGE.load)().await.ok()?.code)(&mut setup, surroundings);
        if numbers_stops {
            setup.define("stops", Box::new(|text, _| to_js(&note_lines(&text))));
        }
        Some(setup)
    })
}

#[derive(Serialize)]
struct Span {
    from: usize,
    to: usize,
    style: &'static str,
}

#[derive(Serialize)]
struct Completions {
    from: usize,
    options: Vec<Completion>,
}

/// Converts an offset in bytes to the UTF-16 units that JavaScript counts.
fn units(line: &str, offset: usize) -> usize {
    line[..offset].encode_utf16().count()
}

fn define_language(setup: &mut Setup, Surroundings { values, set_up }: Surroundings) {
    // A condition is highlighted and completed as the rest of a statement.
    let verb = if set_up.is_some() { "expect " } else { "" };
    let highlight = move |line: String, _| {
        let spans = (SCENARIOS.highlight)(&[verb, &line].concat()).into_iter().filter_map(|it| {
            let offset = |at: usize| Some(units(&line, at.checked_sub(verb.len())?));
            Some(Span { from: offset(it.range.start)?, to: offset(it.range.end)?, style: it.style })
        });
        to_js(&spans.collect::<Vec<_>>())
    };
    let complete = move |text: String, before: String| {
        let text = set_up.as_ref().map_or(text, |it| it.emit(()));
        let found = (SCENARIOS.complete)(&text, &[verb, &before].concat(), &values.emit(()));
        let from = units(&before, found.from.saturating_sub(verb.len()));
        to_js(&Completions { from, options: found.options })
    };
    setup.define("highlight", Box::new(highlight));
    setup.define("complete", Box::new(complete));
    setup.define("lastLine", Box::new(|text, _| to_js(&((SCENARIOS.last_line)(&text) as u32))));
    setup.define("help", Box::new(|line, _| to_js(&(SCENARIOS.help)(&line))));
}

fn note_lines(text: &str) -> Vec<u32> {
    let (text, _) = section::split(text);
    let notes = (1..)
        .zip(text.lines())
        .filter(|(_, line)| matches!(first_word(line).0.as_str(), "note" | "question"));
    notes.map(|(number, _)| number).collect()
}

pub(super) fn problem(diagnostic: &Diagnostic) -> Problem {
    // The message is shown below its line, so it needs no position.
    let message = capitalised(&diagnostic.clone().on_line(0).sentence());
    let Diagnostic { line, column, .. } = *diagnostic;
    Problem { line, column, message, is_error: is_error(diagnostic) || diagnostic.is_misleading() }
}
