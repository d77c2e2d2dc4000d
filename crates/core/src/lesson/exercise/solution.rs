//! The file that a student hands in for an exercise: JavaScript, below a line such as `// quorarium solution 1: fix-raft/3`.

use crate::scenario::diagnostic::Diagnostic;
use crate::text::{is_invisible, normalize};

/// The words that begin the comment. The version of the format follows.
const MARK: &str = "quorarium solution";
const VERSION: &str = "1";

/// A saved solution of an exercise, before it is graded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodeSolution {
    /// The id of the lesson.
    pub lesson: String,
    /// The part, from 0.
    pub part: usize,
    /// The code. The lines up to the comment are empty, so that an error has its line in the file.
    pub source: String,
}

/// What "Save solution" writes for a part, which is counted from 0.
pub fn solution_file(lesson_id: &str, part: usize, source: &str) -> String {
    format!("// {MARK} {VERSION}: {lesson_id}/{}\n{}", part + 1, without_solution_line(source))
}

/// The code of a file that may have been saved as a solution.
pub fn without_solution_line(text: &str) -> String {
    text.split_inclusive('\n').filter(|line| after_mark(line).is_none()).collect()
}

/// The rest of a line that names a part, in lowercase and with single spaces.
fn after_mark(line: &str) -> Option<String> {
    let line = line.replace(is_invisible, "");
    let words: Vec<&str> = line.trim_start().strip_prefix("//")?.split_whitespace().collect();
    let rest = words.join(" ").to_ascii_lowercase().strip_prefix(MARK)?.trim().to_string();
    rest.starts_with(|first: char| first.is_ascii_digit()).then_some(rest)
}

impl CodeSolution {
    /// Reads a file. Returns `None` if no comment in it names a part.
    pub fn read(text: &str) -> Option<Result<CodeSolution, Diagnostic>> {
        let text = normalize(text);
        let marked = (1..).zip(text.lines()).filter_map(|(at, it)| Some((at, after_mark(it)?)));
        let (line, rest) = marked.last()?;
        // Students put their names at the top, so the lines above the comment need not be JavaScript.
        let lines = (1..).zip(text.split_inclusive('\n'));
        let source = lines.map(|(at, it)| if at > line { it } else { "\n" }).collect();
        Some(match named(&rest) {
            Ok((lesson, part)) => Ok(CodeSolution { lesson, part, source }),
            Err(message) => Err(Diagnostic::of_line(line, message)),
        })
    }
}

/// The lesson and the part in a text such as `1: fix-raft/3`.
fn named(text: &str) -> Result<(String, usize), String> {
    let expected = || {
        format!("expected a lesson ID and a part number, as in `// {MARK} {VERSION}: fix-raft/3`")
    };
    let (version, name) = text.split_once(':').ok_or_else(expected)?;
    if version.trim() != VERSION {
        return Err(format!(
            "this solution has format {}, but this release reads only format {VERSION}: update Quorarium",
            version.trim()
        ));
    }
    let (id, number) = name.split_once('/').ok_or_else(expected)?;
    let part = number.trim().parse::<usize>().ok().and_then(|number| number.checked_sub(1));
    Ok((id.trim().to_string(), part.ok_or_else(expected)?))
}
