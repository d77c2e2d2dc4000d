//! `quorarium grade`: replays the solutions that students hand in.

mod submissions;

use super::Failure;
use super::input::Limits;
use super::lessons::files::Lessons;
use super::output::write;
use quorarium::lesson::Lesson;
use quorarium::lesson::collection::{File, assemble};
use quorarium::lesson::course::FILES;
use quorarium::lesson::solution::Solution;
use quorarium::scenario::diagnostic::Diagnostic;
use quorarium::scenario::word::did_you_mean;
use quorarium::text::csv_cell;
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
}

const HEAD: [&str; 6] = ["file", "lesson", "part", "reached", "goals", "remark"];

type Row = [String; HEAD.len()];

pub fn run(arguments: &Arguments, limits: Limits) -> Result<u8, Failure> {
    let known = known_lessons(&arguments.lessons, limits)?;
    let (mut rows, mut code) = (vec![HEAD.map(str::to_string)], 0);
    let mut add_row = |name: String, text: Result<String, Unreadable>| {
        let mut row = Row::default();
        (row[0], row[3]) = (name, "0".to_string());
        let graded = match text {
            Ok(text) => grade(&text, &known, &mut row).map_err(|error| (1, error)),
            Err(Unreadable::Unusable(why)) => Err((1, Diagnostic::invalid(why))),
            Err(Unreadable::Missing(why)) => Err((2, Diagnostic::invalid(why))),
        };
        if let Err((worse, error)) = graded {
            let mark = if error.line == 0 { ":" } else { "." };
            (code, row[5]) = (code.max(worse), format!("not counted{mark} {}", error.sentence()));
        }
        code = code.max(u8::from(row[3] != row[4]));
        // A remark quotes a student's file, which must not write on the lecturer's terminal.
        rows.push(row.map(|cell| cell.replace(char::is_control, " ")));
    };
    arguments.files.iter().for_each(|path| submissions::visit(path, limits, &mut add_row));
    if rows.len() == 1 {
        return Err(Failure::invalid("no solutions found: the folder has no files"));
    }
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
    let ours =
        FILES.iter().map(|(path, text)| File { path: path.to_string(), text: text.to_string() });
    known.extend(assemble(&ours.collect::<Vec<_>>()).lessons);
    Ok(known.into_iter().map(|(_, source)| Rc::new(source.lesson)).collect())
}

/// Fills a row as far as the solution can be followed.
fn grade(text: &str, known: &[Rc<Lesson>], row: &mut Row) -> Result<(), Diagnostic> {
    let solution = Solution::read(text)?;
    (row[1], row[2]) = (solution.lesson.clone(), (solution.part + 1).to_string());
    let lesson = known.iter().find(|it| it.id == solution.lesson).ok_or_else(|| {
        let meant = did_you_mean(&solution.lesson, known.iter().map(|it| &it.id));
        Diagnostic::invalid(format!(
            "unknown lesson{}",
            if meant.is_empty() { ": use --lessons to load your own lessons" } else { &meant }
        ))
    })?;
    row[4] = lesson.parts.get(solution.part).map_or(0, |part| part.goals()).to_string();
    let reached = solution.grade_any(lesson.clone())?;
    row[3] = reached.iter().filter(|it| **it).count().to_string();
    Ok(())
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
    rows.iter().map(|row| row.each_ref().map(|cell| csv_cell(cell)).join(",") + "\n").collect()
}
