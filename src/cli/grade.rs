//! `quorarium grade`: replays the solutions that students hand in, and tests their code.

pub mod code;
mod submissions;

use super::Failure;
use super::input::Limits;
use super::lessons::files::Lessons;
use super::output::write;
use code::Job;
use quorarium_core::lesson::collection::{File, assemble};
use quorarium_core::lesson::course::FILES;
use quorarium_core::lesson::exercise::CodeSolution;
use quorarium_core::lesson::solution::Solution;
use quorarium_core::lesson::{Lesson, Part};
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::scenario::word::did_you_mean;
use quorarium_core::text::{self, inert};
use quorarium_core::tools::exercise::catalog;
use std::path::PathBuf;
use std::rc::Rc;
use submissions::Unreadable;

#[derive(clap::Args)]
pub struct Arguments {
    /// Files saved with "Save solution", or folders and zip archives that contain them.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Your own lesson file, or a folder of lessons. The built-in lessons are always available.
    #[arg(long, value_name = "PATH")]
    lessons: Vec<PathBuf>,
    /// Print CSV instead of a table.
    #[arg(long)]
    csv: bool,
    /// The most time for testing one student's code. Code that takes longer does not pass.
    #[arg(long, value_name = "SECONDS", default_value_t = 300, value_parser = clap::value_parser!(u64).range(1..))]
    time_limit: u64,
}

const HEAD: [&str; 6] = ["file", "lesson", "part", "reached", "goals", "remark"];

/// All code stays in memory until it is tested, so a file that cannot possibly be accepted is rejected at once.
const CODE_BYTES_MAX: usize = 256 * 1024;

type Row = [String; HEAD.len()];

pub fn run(arguments: &Arguments, limits: Limits) -> Result<u8, Failure> {
    let known = known_lessons(&arguments.lessons, limits)?;
    let (mut rows, mut code) = (vec![HEAD.map(str::to_string)], 0);
    // Many students hand in the same fix, so each distinct job runs once. `waiting` pairs a row with its job.
    let (mut jobs, mut waiting) = (Vec::<Job>::new(), Vec::new());
    let mut add_row = |name: String, text: Result<String, Unreadable>| {
        let mut row = Row::default();
        (row[0], row[3]) = (name, "0".to_string());
        let graded = match text {
            Ok(text) => {
                grade(&text, &known, arguments.time_limit, &mut row).map_err(|error| (1, error))
            }
            Err(Unreadable::Unusable(why)) => Err((1, Diagnostic::invalid(why))),
            Err(Unreadable::Missing(why)) => Err((2, Diagnostic::invalid(why))),
        };
        match graded {
            Ok(None) => {}
            Ok(Some(job)) => {
                let at = jobs.iter().position(|known| *known == job).unwrap_or(jobs.len());
                jobs.extend((at == jobs.len()).then_some(job));
                waiting.push((rows.len(), at));
            }
            Err((worse, error)) => {
                let mark = if error.line == 0 { ":" } else { "." };
                (code, row[5]) =
                    (code.max(worse), format!("not counted{mark} {}", error.sentence()));
            }
        }
        rows.push(row);
    };
    arguments.files.iter().for_each(|path| submissions::visit(path, limits, &mut add_row));
    if rows.len() == 1 {
        return Err(Failure::invalid("no solutions found: the folder has no files"));
    }
    let verdicts = code::run_all(&jobs);
    for (row, job) in waiting {
        match &verdicts[job] {
            Ok(()) => rows[row][3] = "1".to_string(),
            Err(remark) => rows[row][5].clone_from(remark),
        }
    }
    // A remark quotes a student's file, which must not write on the lecturer's terminal.
    rows.iter_mut().flatten().for_each(|cell| *cell = cell.replace(char::is_control, " "));
    let code = code.max(u8::from(rows[1..].iter().any(|row| row[3] != row[4])));
    write(if arguments.csv { csv(&rows) } else { table(&rows) });
    Ok(code)
}

/// The user's own lessons, followed by the built-in ones.
fn known_lessons(own: &[PathBuf], limits: Limits) -> Result<Vec<Rc<Lesson>>, Failure> {
    let mut known = match own {
        [] => Vec::new(),
        _ => {
            Lessons::read_valid(own, limits)
                .map_err(|it| Failure::invalid(it.message))?
                .collection
                .lessons
        }
    };
    for files in [FILES, catalog::FILES] {
        let ours = files
            .iter()
            .map(|(path, text)| File { path: path.to_string(), text: text.to_string() });
        known.extend(assemble(&ours.collect::<Vec<_>>()).lessons);
    }
    Ok(known.into_iter().map(|(_, source)| Rc::new(source.lesson)).collect())
}

/// Fills a row as far as the solution can be followed. For code, it returns the job whose verdict completes the row.
fn grade(
    text: &str,
    known: &[Rc<Lesson>],
    seconds: u64,
    row: &mut Row,
) -> Result<Option<Job>, Diagnostic> {
    if let Some(solution) = CodeSolution::read(text) {
        let CodeSolution { lesson: id, part, source } = solution?;
        let exercise = lesson(&id, part, known, row)?.parts.get(part).and_then(Part::exercise);
        let exercise = exercise.ok_or_else(|| {
            Diagnostic::invalid(format!("{id} has no exercise in part {}", part + 1))
        })?;
        if source.len() > CODE_BYTES_MAX {
            return Err(Diagnostic::invalid("the code is far longer than the limit of 64 KB"));
        }
        return Ok(Some(Job::new(source, exercise, seconds)));
    }
    if row[0].to_ascii_lowercase().ends_with(".js") {
        return Err(Diagnostic::invalid(
            "the file has no comment that names its exercise: save it with the \"Save solution\" button, and keep its first line",
        ));
    }
    let solution = Solution::read(text)?;
    let lesson = lesson(&solution.lesson, solution.part, known, row)?;
    if lesson.parts.get(solution.part).and_then(Part::exercise).is_some() {
        return Err(Diagnostic::invalid("this part is an exercise, so its solution must be code"));
    }
    let reached = solution.grade_any(lesson.clone())?;
    row[3] = reached.iter().filter(|it| **it).count().to_string();
    Ok(None)
}

/// Finds the lesson that a solution names, and fills the cells about it. An exercise counts as one goal.
fn lesson<'k>(
    id: &str,
    part: usize,
    known: &'k [Rc<Lesson>],
    row: &mut Row,
) -> Result<&'k Rc<Lesson>, Diagnostic> {
    (row[1], row[2]) = (id.to_string(), (part + 1).to_string());
    let lesson = known.iter().find(|it| it.id == id).ok_or_else(|| {
        let meant = did_you_mean(id, known.iter().map(|it| &it.id));
        Diagnostic::invalid(format!(
            "unknown lesson{}",
            if meant.is_empty() { ": use --lessons to load your own lessons" } else { &meant }
        ))
    })?;
    let goals = |part: &Part| part.goals() + usize::from(part.exercise().is_some());
    row[4] = lesson.parts.get(part).map_or(0, goals).to_string();
    Ok(lesson)
}

fn table(rows: &[Row]) -> String {
    let width =
        |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let widths: [usize; HEAD.len()] = std::array::from_fn(width);
    let line = |row: &Row| {
        let cells: String =
            row.iter().zip(widths).map(|(cell, width)| format!("{cell:width$}  ")).collect();
        format!("{}\n", cells.trim_end())
    };
    rows.iter().map(line).collect()
}

fn csv(rows: &[Row]) -> String {
    text::csv(rows.iter().map(|row| row.iter().map(|cell| inert(cell))), csv::QuoteStyle::Always)
}
