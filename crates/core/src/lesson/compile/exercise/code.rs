//! Finds the starter and the solution of an exercise: in a block, in a file, in the previous part, or through edits.

use super::super::blocks::BlockReader;
use super::{ExerciseText, Fence, Pieces};
use crate::scenario::diagnostic::Diagnostic;
use quorarium_engine::protocol::code::Fault;
use serde::Deserialize;
use toml::Spanned;

/// A replacement that turns the solution into the starter.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct EditText {
    old: Spanned<String>,
    new: String,
}

/// Where a lesson gives some code.
#[derive(Clone, Debug)]
pub enum CodeOrigin {
    /// In the block that begins on this line.
    Block(u32),
    /// Elsewhere: the line that refers to the code, and the code's name in messages.
    Named(u32, String),
}

impl CodeOrigin {
    pub fn line(&self) -> u32 {
        match self {
            CodeOrigin::Block(line) | CodeOrigin::Named(line, _) => *line,
        }
    }

    /// A fault in the code as an error in the lesson.
    pub fn error(&self, fault: &Fault) -> Diagnostic {
        match (self, fault.line) {
            (CodeOrigin::Block(line), at) => {
                Diagnostic::of_line(line + at.unwrap_or(0), &fault.message)
            }
            (CodeOrigin::Named(line, name), Some(_)) => {
                Diagnostic::of_line(*line, format!("{name}, {fault}"))
            }
            (CodeOrigin::Named(line, name), None) => {
                Diagnostic::of_line(*line, format!("{name}: {fault}"))
            }
        }
    }
}

type Found = (String, CodeOrigin);

pub(super) struct Code {
    pub file: String,
    pub starter: Found,
    pub solution: Found,
    pub continues: bool,
}

impl BlockReader<'_> {
    pub(super) fn code(
        &mut self,
        read: &ExerciseText,
        block: &Fence,
        pieces: &Pieces,
    ) -> Option<Code> {
        // An error in the previous exercise has been reported there.
        let continues = read.continues.as_ref().filter(|it| *it.get_ref());
        if continues.is_some() && matches!(self.previous_exercise, Some(Err(()))) {
            return None;
        }
        let continues = continues.map(|it| block.line_of(it));
        self.find_code(read, continues, block, pieces).map_err(|error| self.wrong.push(error)).ok()
    }

    /// `continues` is the line of that key, if it is true.
    fn find_code(
        &self,
        read: &ExerciseText,
        continues: Option<u32>,
        block: &Fence,
        pieces: &Pieces,
    ) -> Result<Code, Diagnostic> {
        let missing = |message| Diagnostic::of_line(block.line, message);
        let previous = continues.map(|line| match &self.previous_exercise {
            Some(Ok(previous)) => Ok((line, previous)),
            _ => {
                Err(Diagnostic::of_line(line, "`continues` needs an exercise in the previous part"))
            }
        });
        let previous = previous.transpose()?;
        let solution = self.given("solution", &read.solution, block, pieces)?.ok_or_else(|| {
            missing("the exercise has no solution: add a `js solution` block, or name a file with solution = \"node.js\"")
        })?;
        let starter = self.given("starter", &read.starter, block, pieces)?;
        let starter = match (starter, &read.edit[..], previous) {
            (Some(starter), [], _) => starter,
            (Some(_), [edit, ..], _) => {
                let message = "edits turn the solution into the starter, but this exercise already has a starter: remove one of the two";
                return Err(Diagnostic::of_line(block.line_of(&edit.old), message));
            }
            (None, [first, ..], _) => {
                let origin = CodeOrigin::Named(block.line_of(&first.old), "the starter".into());
                (edited(&solution.0, &read.edit, block)?, origin)
            }
            (None, [], Some((line, previous))) => {
                (previous.solution.clone(), CodeOrigin::Named(line, "the starter".into()))
            }
            (None, [], None) => {
                return Err(missing(
                    "the exercise has no starter: add a `js starter` block, a starter file, an [[edit]] of the solution, or continues = true",
                ));
            }
        };
        let file = match (&read.file, previous, read.starter.as_ref().or(read.solution.as_ref())) {
            (Some(name), ..) => file_name(name, block)?,
            (None, Some((_, previous)), _) => previous.file.clone(),
            (None, None, Some(path)) => {
                path.get_ref().trim().rsplit(['/', '\\']).next().unwrap_or_default().to_string()
            }
            (None, None, None) => "node.js".to_string(),
        };
        Ok(Code { file, starter, solution, continues: continues.is_some() })
    }

    /// The starter or the solution, if a block holds it or a key names its file.
    fn given(
        &self,
        word: &'static str,
        path: &Option<Spanned<String>>,
        block: &Fence,
        pieces: &Pieces,
    ) -> Result<Option<Found>, Diagnostic> {
        match (pieces.one(word), path) {
            (None, None) => Ok(None),
            (Some(fence), None) => Ok(Some((fence.text.clone(), CodeOrigin::Block(fence.line)))),
            (Some(fence), Some(_)) => Err(Diagnostic::of_line(
                fence.line,
                format!(
                    "the exercise already names a file as its {word}: remove the key or this block"
                ),
            )),
            (None, Some(typed)) => {
                let line = block.line_of(typed);
                let path = inside(typed.get_ref()).map_err(|why| Diagnostic::of_line(line, why))?;
                let text = (self.beside)(&path).map_err(|why| {
                    Diagnostic::of_line(line, format!("cannot read \"{path}\": {why}"))
                })?;
                Ok(Some((text, CodeOrigin::Named(line, path))))
            }
        }
    }
}

/// A path with plain slashes, if it names a script in the lesson's folder or below it. Compiling a lesson publishes the
/// script, so a lesson from someone else must not be able to name any other file.
fn inside(typed: &str) -> Result<String, String> {
    let steps: Vec<&str> = typed.trim().split(['/', '\\']).filter(|it| *it != ".").collect();
    if !typed.trim().to_ascii_lowercase().ends_with(".js") {
        return Err("expected the name of a file that ends in .js; code itself goes in a `js starter` or `js solution` block".into());
    }
    if steps.iter().any(|step| step.is_empty() || *step == ".." || step.contains(':')) {
        return Err(format!("\"{typed}\" is outside the lesson's folder: move the file into it"));
    }
    Ok(steps.join("/"))
}

fn file_name(name: &Spanned<String>, block: &Fence) -> Result<String, Diagnostic> {
    inside(name.get_ref()).ok().filter(|it| !it.contains('/')).ok_or_else(|| {
        Diagnostic::of_line(block.line_of(name), "`file` must be a plain name, such as raft.js")
    })
}

fn edited(solution: &str, edits: &[EditText], block: &Fence) -> Result<String, Diagnostic> {
    edits.iter().try_fold(solution.to_string(), |code, EditText { old, new }| {
        let message = match code.matches(old.get_ref()).count() {
            1 => return Ok(code.replace(old.get_ref(), new)),
            0 => "the solution does not contain `old`: copy the text exactly, with its indentation"
                .to_string(),
            count => format!(
                "the solution contains `old` {count} times: include more text, so that it matches once"
            ),
        };
        Err(Diagnostic::of_line(block.line_of(old), message))
    })
}
