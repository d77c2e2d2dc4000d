//! An mdBook preprocessor that turns a fenced `quorarium` block into a live embed. The embed contains a still of the same
//! step, so that the book also reads well without scripts and on paper.
//!
//! | module | purpose |
//! |---|---|
//! | `config` | reads the table in `book.toml` |
//! | `settings` | the options that both a block and `book.toml` can set |
//! | `block` | parses a block |
//! | `moment` | opens a lab or a lesson, and gives its addresses and its still |
//! | `pages` | does the same for Multi-Raft, comparisons, experiments, counterexamples and the adversary |
//! | `element` | writes the result as HTML or Markdown |
//! | `chapter` | replaces the blocks of a chapter |
//!
//! `README.md` is for authors.
#![forbid(unsafe_code)]
#![warn(missing_docs)]

mod block;
mod chapter;
mod config;
mod element;
mod moment;
mod pages;
mod settings;

use anyhow::{Result, bail};
use chapter::{Problem, Reader};
use config::Config;
use mdbook_preprocessor::book::{Book, Chapter};
use mdbook_preprocessor::{Preprocessor, PreprocessorContext};
use std::fs;
use std::path::Path;

/// The preprocessor. It serves every renderer: HTML gets the element, and others the still.
pub struct Quorarium;

impl Preprocessor for Quorarium {
    fn name(&self) -> &str {
        block::WORD
    }

    fn run(&self, context: &PreprocessorContext, mut book: Book) -> Result<Book> {
        let config = Config::read(context)?;
        let reader = Reader { config: &config, is_html: context.renderer == "html" };
        let mut problems: Vec<String> = Vec::new();
        book.for_each_chapter_mut(|chapter| {
            let path = chapter.path.clone().unwrap_or_default();
            match reader.read(&chapter.content, &path) {
                Ok((text, warnings)) => {
                    for warning in warnings.iter().flat_map(|it| placed(context, chapter, it)) {
                        eprintln!("{warning}");
                    }
                    chapter.content = text;
                }
                Err(wrong) => {
                    problems.extend(wrong.iter().flat_map(|it| placed(context, chapter, it)));
                }
            }
        });
        if !problems.is_empty() {
            bail!("{}", problems.join("\n"));
        }
        Ok(book)
    }
}

/// A problem's messages, with the file and line of its block. The line is looked up in the source file, because includes
/// and other preprocessors may have moved it.
fn placed(context: &PreprocessorContext, chapter: &Chapter, problem: &Problem) -> Vec<String> {
    let source = chapter.source_path.as_deref().or(chapter.path.as_deref());
    let file = context.config.book.src.join(source.unwrap_or(Path::new("")));
    let text = fs::read_to_string(context.root.join(&file)).unwrap_or_default();
    let mut lines = text.lines().enumerate().filter(|(_, line)| *line == problem.opening);
    let place = match lines.nth(problem.alike) {
        Some((line, _)) => format!("{}:{}", file.display(), line + 1),
        None => format!("{}, at `{}`", file.display(), problem.opening.trim()),
    };
    problem.messages.iter().map(|message| format!("{place}: {message}")).collect()
}
