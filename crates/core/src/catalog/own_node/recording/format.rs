//! The text of a recording: a header, and then one line of JSON for each question, numbered from 1.
//!
//! ```text
//! recording
//! {"version":1,"answers":3}
//! {"n":1,"question":{"input":{"kind":"declare"}},"answer":{"messages":[],"timers":["tick"]}}
//! {"n":2,"question":{"id":"A","peers":[],"state":null,"input":{…}},"answer":{"state":{"count":0},"effects":[…]}}
//! {"n":3,"question":{"id":"A","peers":[],"state":2,"input":{…}},"fault":{"message":"division by zero","line":12}}
//! ```
//!
//! The count and the numbers show whether lines have been lost. `table.rs` explains a `state` that is a number.

use super::table::Table;
use crate::catalog::own_node::json::shortened;
use crate::scenario::section::SectionKind;
use quorarium_engine::protocol::code::Fault;
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Value as Json, json};
use std::fmt::Write;

/// Stored recordings must keep opening, so any change to the lines or to the text of a question needs a new version.
const VERSION: u64 = 1;

#[derive(Deserialize)]
struct Line<'a> {
    n: u64,
    #[serde(borrow)]
    question: &'a RawValue,
    #[serde(borrow)]
    answer: Option<&'a RawValue>,
    fault: Option<StoredFault>,
}

#[derive(Deserialize)]
struct StoredFault {
    message: String,
    line: Option<u32>,
}

/// The whole section.
pub fn write(table: &Table) -> String {
    let header = json!({ "version": VERSION, "answers": table.entries().len() });
    let mut text = format!("{}\n{header}\n", SectionKind::Recording);
    for (number, entry) in (1..).zip(table.entries()) {
        let outcome = match &entry.answer {
            Ok(answer) => format!(r#""answer":{answer}"#),
            Err(it) => format!(r#""fault":{}"#, json!({ "message": it.message, "line": it.line })),
        };
        let _ = writeln!(text, r#"{{"n":{number},"question":{},{outcome}}}"#, entry.question);
    }
    text
}

/// Reads the text after the line `recording`. It may have blank lines and comments.
pub fn read(text: &str) -> Result<Table, Fault> {
    let lines = (1..).zip(text.lines().map(str::trim));
    let mut lines = lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'));
    let on_line = |number| move |message: String| Fault::new(message, Some(number));
    let Some((mut last, header)) = lines.next() else {
        return Err(Fault::new(damaged("it is empty"), None));
    };
    let (count, mut table) = (read_header(header).map_err(on_line(last))?, Table::default());
    for (number, line) in lines {
        read_line(line, &mut table).map_err(on_line(number))?;
        last = number;
    }
    let problem = match table.entries().len() as u64 {
        found if found < count => format!("it is cut off after {found} of its {count} answers"),
        found if found > count => format!("it has {found} answers, but its header says {count}"),
        _ => return Ok(table),
    };
    Err(on_line(last)(damaged(&problem)))
}

/// Returns the number of answers.
fn read_header(line: &str) -> Result<u64, String> {
    let header: Json = parsed(line)?;
    match (&header["version"], header["answers"].as_u64()) {
        (version, Some(count)) if *version == VERSION => Ok(count),
        (version, _) if version.is_null() || *version == VERSION => {
            Err(damaged("its first line must have a `version` and the number of `answers`"))
        }
        (version, _) => Err(format!(
            "this recording has version {}, but this release reads only version {VERSION}: update Quorarium",
            shortened(&version.to_string())
        )),
    }
}

fn read_line(text: &str, table: &mut Table) -> Result<(), String> {
    let Line { n, question, answer, fault } = parsed(text)?;
    let expected = table.entries().len() as u64 + 1;
    if n > expected {
        return Err(damaged(&format!("answer {expected} is missing before this line")));
    } else if n < expected {
        return Err(damaged(&format!("this line has answer {n}, but {expected} comes next")));
    }
    let mut texts = [question].into_iter().chain(answer);
    if let Some(other) = texts.find_map(|it| table.broken_reference(it.get())) {
        let problem = format!("this line uses the state of answer {other}, which has none");
        return Err(damaged(&problem));
    }
    let answer = match (answer, fault) {
        (Some(answer), _) => Ok(answer.get().to_string()),
        (None, Some(StoredFault { message, line })) => Err(Fault::new(message, line)),
        (None, None) => return Err(damaged(&format!("question {n} has no answer"))),
    };
    table.push(question.get(), answer);
    Ok(())
}

fn parsed<'a, T: Deserialize<'a>>(line: &'a str) -> Result<T, String> {
    if !line.starts_with('{') {
        return Err(
            "this line is not part of a recording, which continues to the end of the file: put statements before the line `recording`".into(),
        );
    }
    serde_json::from_str(line).map_err(|error| {
        let (text, column) = (error.to_string(), error.column());
        let reason = text.split(" at line ").next().unwrap_or_default();
        damaged(&match error.is_eof() {
            true => "it is cut off in the middle of this line".to_string(),
            false => format!("the JSON is invalid at column {column} ({})", shortened(reason)),
        })
    })
}

fn damaged(problem: &str) -> String {
    format!("the recording is damaged: {problem}. Run `quorarium test` again to make a new one")
}
