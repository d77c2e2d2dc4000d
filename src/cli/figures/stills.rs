//! `quorarium stills`: a still of each figure in an author's pages, which `embed.js` shows until the reader clicks.
//!
//! A still's file is named after a digest of its figure, which the page computes too. An edited figure therefore has no still.

use super::find::{self, Figure};
use super::{check_figure, encoded_text, pages};
use crate::cli::embed_folder::LIST;
use crate::cli::input::{Input, Limits, built_in};
use crate::cli::output::{save_with_folder, say, warn};
use crate::cli::strict::Strict;
use crate::cli::{Failure, exit_code, folder};
use quorarium_core::link::figure::{self, RestingStop};
use quorarium_core::link::{Kind, Query, View};
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
use quorarium_core::scenario::parse::parse;
use quorarium_core::session::opening::open::open_with_capacity;
use quorarium_core::session::running::capacity::LAB_STEPS_MAX;
use quorarium_core::site::figure_stills::pages as other_pages;
use quorarium_core::site::figure_stills::pages::Wanted;
use quorarium_core::site::figure_stills::{Still, WIDTHS};
use quorarium_core::text::language::ENGLISH;
use quorarium_engine::wording::plural;
use std::fs;
use std::path::{Path, PathBuf};

/// The folder of the stills, next to `embed.js`.
pub const FOLDER: &str = "stills";

const EXTENSION: &str = "still";

/// The options that change a still. `embed.js` has the same list.
const DRAWN_OPTIONS: [&str; 6] = ["step", "stop", "view", "controls", "panels", "lang"];

/// The constants of FNV-1a, a hash that takes the page two lines of code.
const FNV_OFFSET: u64 = 0xcbf2_9ce4_8422_2325;
const FNV_PRIME: u64 = 0x100_0000_01b3;

#[derive(clap::Args)]
pub struct Arguments {
    /// Your pages, or folders of them, such as docs. If you give only folders, the stills of all other figures are deleted.
    #[arg(required = true)]
    pages: Vec<PathBuf>,
    /// The folder to write [default: `stills` in the folder that `embed-folder` has written].
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
}

/// Writes the stills. A figure with an error gets none, and makes the exit code 1.
pub fn write(arguments: &Arguments, limits: Limits) -> Result<u8, Failure> {
    let pages = pages(&arguments.pages, limits)?.into_iter().collect::<Result<Vec<_>, _>>()?;
    let out = arguments.out.clone().or_else(|| usual_folder(&arguments.pages));
    let out = out.ok_or_else(|| {
        Failure::invalid("these pages have no folder from `quorarium embed-folder`: run that first, or choose a folder with --out")
    })?;

    let (mut written, mut code) = (Vec::new(), 0);
    for (page, figure) in figures_of(pages.iter()) {
        let path = out.join(file_name(&figure));
        if let Err(failure) = check_figure(page, &figure, limits, Strict::default()) {
            code = exit_code(Err(failure)).min(1);
        } else if !written.contains(&path) {
            let Some(still) = Content::of(&figure).and_then(|content| content.draw(&figure)) else {
                warn(format!(
                    "{}:{}: note: this figure cannot have a still, so it will load by itself",
                    page.name, figure.line
                ));
                continue;
            };
            save_with_folder(&path, still.packed())?;
            written.push(path);
        }
    }

    // A single page says nothing about the figures of the others.
    if arguments.pages.iter().all(|path| path.is_dir()) {
        remove_except(&out, &written)?;
    }
    say(format!("wrote {} to {}", plural(written.len(), "still"), out.display()));
    Ok(code)
}

/// Deletes the stills in a folder but these, and returns how many they were.
pub fn remove_except(stills: &Path, kept: &[PathBuf]) -> Result<usize, Failure> {
    let mut files = folder::entries(stills).unwrap_or_default();
    files.retain(|file| {
        file.extension().is_some_and(|ending| ending == EXTENSION) && !kept.contains(file)
    });
    for file in &files {
        fs::remove_file(file).map_err(|error| Failure::of_path(file, error))?;
    }
    Ok(files.len())
}

/// Notes the figures that have no still. A site that has never had any gets one note for all.
pub fn note_missing<'p>(paths: &[PathBuf], pages: impl Iterator<Item = &'p Input>) {
    let Some(stills) = usual_folder(paths) else { return };
    let mut missing = figures_of(pages).filter(|(_, figure)| {
        Content::of(figure).is_some() && !stills.join(file_name(figure)).exists()
    });

    if stills.is_dir() {
        for (page, Figure { line, .. }) in missing {
            warn(format!(
                "{}:{line}: note: this figure has no still: run `quorarium stills` again",
                page.name
            ));
        }
    } else if missing.next().is_some() {
        warn(format!(
            "{}: note: the figures have no stills: to show them at once, run `quorarium stills`",
            stills.display()
        ));
    }
}

/// The figures that may wait for a click.
fn figures_of<'p>(
    pages: impl Iterator<Item = &'p Input>,
) -> impl Iterator<Item = (&'p Input, Figure)> {
    let all = pages
        .flat_map(|page| find::figures(&page.text).into_iter().map(move |figure| (page, figure)));
    all.filter(|(_, figure)| {
        let has = |name, value| figure.option(name).as_deref() == Some(value);
        !has("loading", "eager") && !has("layout", "slide")
    })
}

/// The place for the stills in the folder for embeds. That is among the pages, or for Docusaurus and Hugo in `static` next to them.
fn usual_folder(paths: &[PathBuf]) -> Option<PathBuf> {
    let beside = paths.iter().map(|path| path.with_file_name("static"));
    let files = paths.iter().cloned().chain(beside).flat_map(|path| folder::files(&path)).flatten();

    // A site that was built among its sources has a copy of the folder, which is deeper down.
    let lists = files.filter(|file| file.ends_with(LIST));
    Some(lists.min_by_key(|list| list.components().count())?.with_file_name(FOLDER))
}

/// The name of a figure's still. It ignores indentation and blank lines, which site generators change.
fn file_name(figure: &Figure) -> String {
    let words = |line: &str| {
        Vec::from_iter(line.split([' ', '\t', '\r']).filter(|word| !word.is_empty())).join(" ")
    };
    let mut lines =
        Vec::from_iter(figure.text.split('\n').map(words).filter(|line| !line.is_empty()));
    lines.extend(DRAWN_OPTIONS.map(|name| figure.option(name).unwrap_or_default()));

    let mix = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(FNV_PRIME);
    format!("{:016x}.{EXTENSION}", lines.join("\n").bytes().fold(FNV_OFFSET, mix))
}

/// What a figure shows.
enum Content {
    Lab {
        text: String,
        is_built_in: bool,
    },
    Written(Kind, String),
    /// Other built-in content, with its path.
    Named(String, Query),
}

impl Content {
    /// It is `None` if a still could differ from what the reader gets, for example because a file or a language is involved.
    fn of(figure: &Figure) -> Option<Content> {
        let is_english = figure.option("lang").is_none_or(|tag| tag == ENGLISH);
        if !is_english || figure.option("view").as_deref() == Some("tables") {
            return None;
        }
        let Some(name) = figure::name(&figure.text).or(figure.is_name.then_some(&*figure.text))
        else {
            return Content::written(figure.text.clone());
        };

        let (path, query) = Query::split(name);
        let has_only = |names: &[&str]| {
            query.parameters().iter().all(|parameter| names.contains(&parameter.name()))
        };
        match Kind::of(path) {
            _ if query.get("s").is_some() && has_only(&["s", "f"]) => {
                Content::written(encoded_text(&query)?)
            }
            Kind::Lab if has_only(&[]) => {
                let (_, text) = built_in().find(|(known, _)| known == path)?;
                Some(Content::Lab { text: text.to_string(), is_built_in: true })
            }
            // Without a guess, the page asks for one before it shows the answer.
            Kind::Counterexample if query.get("guess").is_none() => None,
            kind if kind != Kind::Lab
                && Still::suits(kind)
                && has_only(&["rule", "guess", "moves", "range"]) =>
            {
                Some(Content::Named(path.to_string(), query))
            }
            _ => None,
        }
    }

    fn written(text: String) -> Option<Content> {
        let scenario = parse(&text).ok().filter(|scenario| scenario.section.is_none())?;
        Some(match figure::page_of(&scenario) {
            Some(path) => Content::Written(Kind::of(path), text),
            None => Content::Lab { text, is_built_in: false },
        })
    }

    fn draw(self, figure: &Figure) -> Option<Still> {
        let step = figure.option("step").map(|step| step.parse()).transpose().ok()?;
        let (view, style) = (figure.option("view"), stylesheet(Theme::Auto));
        let wanted =
            Wanted { step, time: None, view: view.as_deref(), widths: WIDTHS.to_vec(), style };

        let drawn = match self {
            Content::Lab { text, is_built_in } => return of_lab(&text, is_built_in, figure, step),
            Content::Written(kind, text) => {
                other_pages::written(kind, &text, &Query::default(), &wanted)
            }
            Content::Named(path, mut query) => other_pages::named(&path, &mut query, &wanted),
        };
        Some(Still::of_page(&drawn.ok()?))
    }
}

/// Draws a lab where the page opens it.
fn of_lab(text: &str, is_built_in: bool, figure: &Figure, step: Option<u64>) -> Option<Still> {
    let mut session = open_with_capacity(text, LAB_STEPS_MAX).ok()?.session;
    let is_story =
        is_built_in || figure.option("controls").is_none_or(|controls| controls == "full");
    let chosen = figure.option("stop").and_then(|stop| RestingStop::parse(&stop));
    let stop = match step {
        Some(step) => {
            session.seek(step.min(session.last_step()));
            None
        }
        None => chosen.or(is_story.then_some(RestingStop::Numbered(1))),
    };

    let view = figure.option("view").map_or(Some(View::Stage), |view| View::parse(&view))?;
    let has_caption = figure.option("panels").is_none_or(|panels| panels.contains("caption"));
    Still::of_lab(session, stop, view, has_caption)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_script_digests_the_same_options() {
        let script = std::fs::read_to_string("static/embed.js").unwrap();
        assert!(script.contains(&format!("DRAWN = ['{}'];", super::DRAWN_OPTIONS.join("', '"))));
    }
}
