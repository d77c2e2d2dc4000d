//! `quorarium handout`: a story as an HTML document for printing.

use super::input::{Input, Limits};
use super::multi_raft::is_multi_raft;
use super::strict::Strict;
use super::{Failure, fonts, run};
use quorarium_core::story::handout::{Handout, Options};
use std::path::PathBuf;

#[derive(clap::Args)]
pub struct Arguments {
    /// A scenario with stops, or a built-in name such as zab/lecture. `-` reads standard input.
    file: PathBuf,
    /// Give each stop a landscape page of its own.
    #[arg(long)]
    slides: bool,
    /// Include the speaker notes. Those on a question also need --answers.
    #[arg(long)]
    notes: bool,
    /// Include the answers to the questions.
    #[arg(long)]
    answers: bool,
    #[command(flatten)]
    strict: Strict,
}

/// The document, which needs no other file.
pub fn document(arguments: &Arguments, limits: Limits) -> Result<String, Failure> {
    let input = Input::scenario(&arguments.file, limits)?;
    let invalid = |why: &str| Failure::invalid(format!("{}: {why}", input.name));
    if is_multi_raft(&input.text) {
        return Err(invalid("Multi-Raft has no stories: use `quorarium render` for a picture"));
    }

    let session = run::end_to_draw(&input, limits, arguments.strict)?;
    let handout = Handout::of(session).ok_or_else(|| {
        invalid(
            "there is nothing to print, because the run has no stops: add a `note` line for each",
        )
    })?;

    let options = Options {
        is_slides: arguments.slides,
        has_notes: arguments.notes,
        has_answers: arguments.answers,
    };
    Ok(handout.document(options, &fonts::style_sheet()))
}
