//! `quorarium practice`: prints worksheets and their answer keys.

mod folder;
mod students;

use super::Failure;
use super::input::Limits;
use super::output::{progress, say, warn, write};
use clap::{ValueEnum, value_parser};
use quorarium_core::tools::practice::worksheet::{
    self, Document, LONG_SEEDS, StudentSheet, to_html, to_markdown,
};
use quorarium_core::tools::practice::{Family, families};
use quorarium_engine::wording::plural;
use std::path::PathBuf;

/// All sheets are kept in memory, at a few kilobytes for each problem.
const PROBLEMS_MAX: usize = 20_000;

const NO_SEED: &str =
    "--only keys needs the seed of the sheets, which was printed with them: add --seed NUMBER";

#[derive(clap::Args)]
pub struct Arguments {
    /// The topics, such as raft-commit, or whole groups: foundations, paxos, raft, zab or transactions [default: all but transactions].
    #[arg(value_delimiter = ',')]
    topics: Vec<String>,
    /// List the topics instead of printing a worksheet.
    #[arg(long, conflicts_with_all = ["count", "seed", "class", "format", "only", "out"])]
    list: bool,
    /// The number of problems on each sheet [default: one for each topic, and at least 5].
    #[arg(long, value_parser = value_parser!(u16).range(1..=200))]
    count: Option<u16>,
    /// The seed of an earlier quiz, to print it again or to print its keys. A seed above 4294967295 implies --each-group [default: a new, random seed].
    #[arg(long, value_parser = value_parser!(u64).range(0..=*LONG_SEEDS.end()))]
    seed: Option<u64>,
    /// Give each group of topics a problem before any group gets a second. This changes the sheets of a seed.
    #[arg(long)]
    each_group: bool,
    /// Print this many different sheets, for "Student 1", "Student 2" and so on.
    #[arg(long, group = "class", value_name = "COUNT", value_parser = value_parser!(u16).range(1..=2000))]
    students: Option<u16>,
    /// Print the sheet of the student with this name. Can be repeated.
    #[arg(long, group = "class")]
    name: Vec<String>,
    /// Print a different sheet for each name in this file, which has one name per line or is a CSV export with a header.
    #[arg(long, group = "class", value_name = "FILE")]
    names: Option<PathBuf>,
    /// The column of that file that holds the names, by its heading or number. Repeat it to join several columns.
    #[arg(long, requires = "names", value_name = "COLUMN")]
    name_column: Vec<String>,
    /// The output format.
    #[arg(long, value_enum, ignore_case = true, default_value = "markdown")]
    format: Format,
    /// Print one JSON object for each sheet, with its answers.
    #[arg(long, conflicts_with_all = ["format", "only", "out"])]
    json: bool,
    /// Print only the sheets, or only the answer keys, which need --seed [default: sheets, or both with --out].
    #[arg(long, value_enum, ignore_case = true)]
    only: Option<Only>,
    /// Write one file for each student into FOLDER/sheets and FOLDER/keys instead of printing.
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    #[value(alias = "md", alias = "text")]
    Markdown,
    Html,
}

impl Format {
    fn text(self, documents: &[(&StudentSheet, Document)]) -> String {
        match self {
            Format::Markdown => to_markdown(documents),
            Format::Html => to_html(documents),
        }
    }

    fn extension(self) -> &'static str {
        match self {
            Format::Markdown => "md",
            Format::Html => "html",
        }
    }
}

#[derive(Clone, Copy, ValueEnum)]
enum Only {
    #[value(alias = "sheet")]
    Sheets,
    #[value(alias = "key")]
    Keys,
}

pub fn run(arguments: &Arguments, limits: Limits) -> Result<u8, Failure> {
    let topics = worksheet::topics(&arguments.topics).map_err(Failure::invalid)?;
    if arguments.list {
        let listed = if arguments.topics.is_empty() { families().collect() } else { topics };
        list(&listed, arguments.json);
        return Ok(0);
    }
    let kinds: &[Document] = match arguments.only {
        Some(Only::Keys) => &[Document::Key],
        None if arguments.out.is_some() => &[Document::Questions, Document::Key],
        Some(Only::Sheets) | None => &[Document::Questions],
    };
    let seed = match (arguments.seed, arguments.only) {
        (Some(seed), _) => seed,
        (None, Some(Only::Keys)) => return Err(Failure::invalid(NO_SEED)),
        (None, _) => new_seed()?,
    };

    let names = match (arguments.students, &arguments.names) {
        (Some(count), _) => (1..=count.into()).map(worksheet::numbered_student).collect(),
        (_, Some(file)) => students::from_file(file, &arguments.name_column, limits)?,
        _ => students::from_arguments(&arguments.name)?,
    };
    // Only the teacher can tell a stray line from a student. JSON has each name in a field of its own.
    if arguments.names.is_some() && !arguments.json {
        warn(format!("read {}: {}", plural(names.len(), "name"), names.join("; ")));
    }

    let count = arguments.count.map_or(worksheet::usual_count(&topics), usize::from);
    let chosen = worksheet::choose(&topics, count, seed, arguments.each_group);
    if let Some(missing) = worksheet::missing_groups(&topics, &chosen) {
        let advice = if arguments.each_group || LONG_SEEDS.contains(&seed) {
            "raise --count"
        } else {
            "add --each-group, or raise --count"
        };
        warn(format!("warning: the sheets have no problem on {missing}: {advice}"));
    }
    let mut sheets = sheets(&chosen, seed, &names)?;
    sheets.iter_mut().for_each(|it| it.each_group = arguments.each_group);

    if arguments.json {
        sheets.iter().flat_map(serde_json::to_string).for_each(say);
    } else if let Some(out) = &arguments.out {
        folder::save(&sheets, kinds, arguments.format, out)?;
    } else {
        let documents = kinds.iter().flat_map(|kind| sheets.iter().map(|sheet| (sheet, *kind)));
        write(arguments.format.text(&documents.collect::<Vec<_>>()));
    }

    // Standard output goes to the students.
    if arguments.seed.is_none() {
        warn(format!(
            "the seed is {seed}: note it, and keep it secret. To print the answer keys, repeat this command with --seed {seed} --only keys"
        ));
    }
    Ok(0)
}

/// A seed that no student can know. It is a long one, so it gives each group a problem.
fn new_seed() -> Result<u64, Failure> {
    let random = getrandom::u64()
        .map_err(|error| Failure::invalid(format!("cannot draw a seed ({error}): give --seed")))?;
    Ok(worksheet::new_seed(random))
}

fn list(topics: &[&Family], as_json: bool) {
    let width = topics.iter().map(|family| family.id.len()).max().unwrap_or(0);
    for Family { id, group, title, lesson, .. } in topics {
        say(match as_json {
            true => serde_json::json!({ "id": id, "group": group.id(), "title": title, "lesson": lesson }).to_string(),
            false => format!("{id:width$}  {}: {title}", group.title()),
        });
    }
}

/// A sheet for each name, or a single sheet if there are no names.
fn sheets(chosen: &[&Family], seed: u64, names: &[String]) -> Result<Vec<StudentSheet>, Failure> {
    let count = chosen.len();
    if names.len() * count > PROBLEMS_MAX {
        return Err(Failure::invalid(format!(
            "{} sheets of {count} problems exceed the limit of {PROBLEMS_MAX} problems: lower --count, or print the class in parts",
            names.len()
        )));
    }
    let students: Vec<Option<&str>> = match names {
        [] => vec![None],
        _ => names.iter().map(|name| Some(name.as_str())).collect(),
    };
    let bar = progress(Some(students.len() as u64), "sheets");
    let sheets = bar.wrap_iter(students.into_iter()).map(|it| StudentSheet::of(chosen, seed, it));
    sheets.collect::<Result<_, _>>().map_err(Failure::invalid)
}
