//! Finds the names in a class list. A file counts as a table only if it has a header or the user chooses a column, because
//! the lines of a plain list can have commas too.

use super::heading::{Heading, is_preview, is_total, key};
use super::name::{Listed, is_data, normalized};
use super::table::{DELIMITERS, Row, lines, rows, without_borders};
use super::{CHOOSE, SKIP, Warn, plain, strays};
use quorarium_core::scenario::word::unknown;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The number of rows that are examined to find the header and the columns.
const SAMPLE_ROWS: usize = 30;

/// Only Canvas has this heading.
const CANVAS_HEADING: &str = "sisloginid";

/// What to do about two students with one name. The page has no option for it.
const ADD_ID: &str = if cfg!(target_arch = "wasm32") {
    "add it to their names"
} else {
    "give --name-column for the name and for the ID"
};

/// The first rows of a file, as one delimiter splits them.
struct Sample {
    delimiter: u8,
    rows: Vec<Row>,
}

/// Where a table has its names.
struct Layout<'s> {
    sample: &'s Sample,
    header: Option<&'s Row>,
    /// The columns whose cells are joined to a name.
    columns: Vec<usize>,
}

/// The names in the columns that the user has chosen, or else in those that the header suggests, or else on each line.
pub fn names(file: &str, text: &str, chosen: &[String], warn: Warn) -> Result<Vec<Listed>, String> {
    let listed = read(file, &without_borders(text), chosen, warn)?;
    if listed.is_empty() {
        return Err(format!(
            "{file}: no names found: write one name per line, because a header and a line that starts with # are skipped"
        ));
    }
    Ok(listed)
}

fn read(file: &str, text: &str, chosen: &[String], warn: Warn) -> Result<Vec<Listed>, String> {
    let samples = Sample::all(text);
    let has_one_column =
        lines(file, text).next().is_some_and(|line| Heading::of(&line.written).is_some());
    let headers = samples.iter().filter_map(|sample| Some((sample, sample.header()?)));
    let found = headers.min_by_key(|(_, header)| (header.line, Reverse(header.width())));
    // The heading "Last, First" looks like two columns, but it is above a plain list.
    let found =
        found.filter(|(sample, header)| !has_one_column || header.line > sample.rows[0].line);
    let found = found.filter(|(sample, row)| !sample.has_role(row));

    if !chosen.is_empty() {
        let layout = as_chosen(&samples, found, chosen).map_err(|why| format!("{file}: {why}"))?;
        return layout.names(file, text, warn);
    }
    let Some((sample, header)) = found else {
        return plain::students(
            lines(file, text).skip(usize::from(has_one_column)).collect(),
            warn,
        );
    };

    let columns = sample.name_columns(header);
    let columns = columns.map_err(|doubt| format!("{file}:{}: {doubt}: {CHOOSE}", header.line))?;
    let listed = Layout { sample, header: Some(header), columns }.names(file, text, warn)?;
    strays::check(&listed).map(|()| listed)
}

impl Sample {
    /// The sample for each delimiter, beginning with the one that splits the most rows.
    fn all(text: &str) -> [Sample; DELIMITERS.len()] {
        let sample = |delimiter| Sample {
            delimiter,
            rows: rows(text, delimiter).take(SAMPLE_ROWS).collect(),
        };
        let mut samples = DELIMITERS.map(sample);
        samples.sort_by_key(|sample| {
            Reverse(sample.rows.iter().filter(|row| row.width() > 1).count())
        });
        samples
    }

    /// True if most of the rows below a line meet a condition.
    fn mostly(&self, line: usize, condition: impl Fn(&Row) -> bool) -> bool {
        let below = || self.rows.iter().filter(|row| row.line > line && !row.has_open_quote());
        2 * below().filter(|row| condition(row)).count() > below().count()
    }

    /// The first row of several cells that has a heading for names.
    fn header(&self) -> Option<&Row> {
        let is_header = |row: &&Row| {
            let has = |kind| row.cells.iter().any(|cell| Heading::of(cell) == Some(kind));
            let has_name = has(Heading::Full) || has(Heading::Name);
            let has_part = has(Heading::First) || has(Heading::Last);
            let mut above = self.rows.iter().take_while(|other| other.line < row.line);
            let is_first = above.clone().next().is_none();
            let follows_titles = above.all(|other| other.width() == 1);
            let has_data = self.mostly(row.line, |row| row.cells.iter().any(is_data));
            // "Student, Test" and "Last, James" are names in a plain list, so a single heading needs more evidence.
            let is_export = !row.text.contains(", ") && (follows_titles || row.width() > 2);
            let has_both = has(Heading::First) && has(Heading::Last) || has_name && has_part;
            has_both || (has_name || has_part && is_first) && (is_export || has_data)
        };
        self.rows.iter().filter(|row| row.width() > 1).find(is_header)
    }

    /// True if a supposed header has a role such as "Student", which makes it a student's row. A heading is not
    /// repeated by the other rows, and does not stand beside an email address.
    fn has_role(&self, row: &Row) -> bool {
        let is_address =
            |cell: &str| cell.contains('@') && cell.contains('.') && !cell.trim().contains(' ');
        let others = || self.rows.iter().filter(|other| other.cells != row.cells);
        let is_repeated = |column: usize| {
            let repeats = others().filter(|other| other.cell(column) == row.cell(column)).count();
            // Teachers and assistants have other roles, so a third of the rows is enough.
            repeats > 0 && 3 * repeats >= others().count()
        };

        (0..row.width()).any(|column| {
            Heading::of(row.cell(column)) == Some(Heading::Full)
                && (row.cells.iter().any(is_address) || is_repeated(column))
        })
    }

    /// The column of the whole name, or those of the first and the last name. The error is the doubt about them.
    fn name_columns(&self, header: &Row) -> Result<Vec<usize>, &'static str> {
        let headed = |kinds: &[Heading]| {
            let is_headed =
                |at: &usize| Heading::of(header.cell(*at)).is_some_and(|it| kinds.contains(&it));
            // A column headed "Student" may hold IDs.
            let has_data = |at: &usize| self.mostly(header.line, |row| is_data(row.cell(*at)));
            Vec::from_iter((0..header.width()).filter(|at| is_headed(at) && !has_data(at)))
        };
        let first_of = |kind| headed(&[kind]).first().copied();
        let lacks = |name: usize, part: usize| {
            !self.mostly(header.line, |row| row.cell(name).contains(row.cell(part)))
        };

        match (first_of(Heading::First), first_of(Heading::Name), first_of(Heading::Last)) {
            (Some(first), _, Some(last)) => Ok(vec![first, last]),
            (Some(first), Some(name), _) if lacks(name, first) => Ok(vec![first, name]),
            (_, Some(name), Some(last)) if lacks(name, last) => Ok(vec![name, last]),
            _ => match headed(&[Heading::Full, Heading::Name])[..] {
                [only] => Ok(vec![only]),
                [] => Err("no column seems to hold whole names"),
                _ => Err("several columns may hold the names"),
            },
        }
    }
}

/// The layout for the values of `--name-column`. `found` is the header that was recognized, if any.
fn as_chosen<'s>(
    samples: &'s [Sample; DELIMITERS.len()],
    found: Option<(&'s Sample, &'s Row)>,
    chosen: &[String],
) -> Result<Layout<'s>, String> {
    let column = |row: &Row, wanted: &str| {
        let is_number = wanted.parse::<usize>().is_ok();
        let is_headed = |cell| normalized(cell).to_lowercase() == normalized(wanted).to_lowercase();
        row.cells.iter().position(is_headed).filter(|_| !is_number)
    };
    let is_named = |row: &&Row| chosen.iter().any(|wanted| column(row, wanted).is_some());
    let named = samples.iter().filter_map(|it| Some((it, it.rows.iter().find(is_named)?)));
    // A header of one cell matches with every delimiter, but a comma would then split "Lovelace, Ada".
    let named = named.min_by_key(|(sample, header)| {
        sample.rows.iter().filter(|row| row.width() > header.cells.len()).count()
    });
    let sample = named.or(found).map_or(&samples[0], |(sample, _)| sample);
    let first = sample.rows.first().ok_or("no names found: the file has no rows")?;
    // A header in an unknown language still differs from the rows below it, if those have IDs or addresses.
    let has_data = |row: &Row| row.cells.iter().any(is_data);
    let is_header = !has_data(first) && sample.mostly(first.line, has_data)
        || Heading::of(&first.text).is_some();
    let header = named.or(found).map(|(_, row)| row).or(is_header.then_some(first));
    let width = sample.rows.iter().map(Row::width).max().unwrap_or(0);
    let resolve = |wanted: &String| match wanted.parse::<usize>() {
        Ok(number) if (1..=width).contains(&number) => Ok(number - 1),
        Ok(number) => Err(format!("there is no column {number}: the columns are 1 to {width}")),
        Err(_) => header.and_then(|row| column(row, wanted)).ok_or_else(|| {
            let headings: Vec<String> =
                header.unwrap_or(first).cells.iter().map(normalized).collect();
            unknown("column", wanted, &headings)
        }),
    };
    Ok(Layout { sample, header, columns: chosen.iter().map(resolve).collect::<Result<_, _>>()? })
}

impl Layout<'_> {
    /// The name in a row. It is `None` for a row that is not a student, such as a repeated header, a total or a name that is commented out.
    fn name(&self, row: &Row) -> Option<String> {
        let cells = self.columns.iter().map(|column| row.cell(*column));
        let name = cells.filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" ");
        let is_canvas = |header: &Row| header.cells.iter().any(|it| key(it) == CANVAS_HEADING);
        // Canvas says how its grades are posted in a row without a name or an ID.
        let is_posting_policy = name.is_empty() && !row.cells.iter().any(is_data);
        let is_skipped = is_total(&name)
            || row.cell(0).starts_with('#') && name.starts_with('#') && !row.text.ends_with('#')
            || self.header.is_some_and(|header| header.cells == row.cells)
            || (is_preview(&name) || is_posting_policy) && self.header.is_some_and(is_canvas);
        (!is_skipped).then_some(name)
    }

    fn names(&self, file: &str, text: &str, warn: Warn) -> Result<Vec<Listed>, String> {
        let (mut listed, mut namesakes) = (Vec::new(), BTreeMap::<String, BTreeSet<String>>::new());
        for row in rows(text, self.sample.delimiter) {
            let at = format!("{file}:{}", row.line);
            let advise = |what: &str| warn(format!("{at}: warning: {what}"));
            if row.has_open_quote() {
                return Err(format!(
                    "{at}: a quote is never closed, so the rows below it cannot be read: add the closing quote"
                ));
            }
            if let Some(header) = self.header.filter(|header| row.line <= header.line) {
                // Excel reads the delimiter from a first line such as `sep=;`.
                if row.line < header.line && !row.text.starts_with("sep=") {
                    advise("this line is skipped, because it is above the header");
                }
                continue;
            }
            let Some(mut written) = self.name(&row) else { continue };
            let (name, cells) = (normalized(&written), row.cells.len());
            let unclear = |what: &str| Err(format!("{at}: {what}, or {SKIP}"));
            if is_total(row.cell(0)) {
                // A student's user name could be such a word too.
                if name.contains(char::is_alphabetic) {
                    return unclear(&format!(
                        "this row begins like a total, but has the name \"{name}\": change its first cell"
                    ));
                }
                continue;
            }
            if !name.contains(char::is_alphanumeric) {
                if row.text.contains(char::is_alphanumeric) {
                    return unclear("this row has no name, so it would get no sheet: add the name");
                }
                continue;
            }
            let expected = self.header.map_or(cells, |header| header.cells.len());
            if row.width() > expected || cells == 1 && expected > 1 {
                return unclear(&format!(
                    "this row does not have the columns of the header, so \"{name}\" may not be a student's whole name: put a name that has a comma in quotes"
                ));
            }

            // A row that is repeated exactly keeps its name, and is reported like a repeated line of a plain list.
            let earlier = namesakes.entry(name.to_lowercase()).or_default();
            if !earlier.is_empty() && !earlier.contains(&row.text) {
                written = format!("{name} ({})", earlier.len() + 1);
                advise(&format!(
                    "another student has the same name, so this sheet is for \"{written}\": to tell them apart by ID instead, {ADD_ID}"
                ));
            }
            earlier.insert(row.text);
            listed.push(Listed { written, at });
        }
        Ok(listed)
    }
}
