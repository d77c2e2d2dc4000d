//! The figure of a problem as shapes, and in words for readers who cannot see it.

use super::problem::{Figure, LogRow, Node, Operation, Side};
use crate::picture::parts::font::Font;
use crate::picture::parts::pen::PixelPen;
use crate::picture::stills::flow::{Flow, MUTED};
use crate::picture::{Form, hue};
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::translation::tr;

/// The fonts of a name, and of other words.
const NAME: Font = Font::inter(160, 650);
const WORDS: Font = Font::inter(140, 400);

/// The height of a row, and the space that a node takes in a network.
const ROW: i32 = 44;
const NODE: (i32, i32) = (78, 82);

/// The space between two sides of a network.
const CUT: i32 = 36;

/// The CSS class with the color that a term has in the lab.
pub fn term_class(term: u64) -> String {
    hue(Epoch { number: term, proposer: None })
}

/// Adds the figure to a flow.
pub fn draw(flow: &mut Flow, figure: &Figure) {
    match figure {
        Figure::Logs { rows, indexed } => logs(flow, rows, *indexed),
        Figure::Table { columns, rows } => table(flow, columns, rows),
        Figure::Network { sides } => network(flow, sides),
        Figure::History { operations } => history(flow, operations),
    }
}

fn logs(flow: &mut Flow, rows: &[LogRow], is_indexed: bool) {
    let name_width = |row: &LogRow| NAME.pixels(&row.label).max(WORDS.pixels(&row.note));
    let left = rows.iter().map(name_width).max().unwrap_or_default().max(36) + 12;
    let length = rows.iter().map(|row| row.cells.len()).max().unwrap_or_default().max(1) as i32;
    let texts = rows
        .iter()
        .flat_map(|row| &row.cells)
        .flatten()
        .map(|cell| Font::mono(140).pixels(&cell.text));
    let pitch = (texts.max().unwrap_or_default() + 18).max(ROW).min((flow.width - left) / length);
    if is_indexed {
        flow.height += 24;
        flow.pen.text("aside", 0, flow.height - 8, tr!("Index"));
        for index in 0..length {
            let x = left + index * pitch + pitch / 2 - 2;
            flow.pen.centred("aside", x, flow.height - 8, &(index + 1).to_string());
        }
    }
    for row in rows {
        let (top, has_note) = (flow.height, !row.note.is_empty());
        flow.pen.text("nametag", 0, top + if has_note { 18 } else { 26 }, &row.label);
        if has_note {
            flow.pen.text("aside", 0, top + 34, &row.note);
        }
        for (index, cell) in (0..).zip(&row.cells) {
            let mut pen = PixelPen::default();
            pen.rect(if cell.is_some() { "box" } else { "gap" }, (0, 0), (pitch - 4, ROW - 4), 5);
            cell.iter().for_each(|cell| pen.centred("figures", pitch / 2 - 2, 25, &cell.text));
            let class = term_class(cell.as_ref().map_or(0, |cell| cell.term));
            flow.pen.add(&class, left + index * pitch, top, Form::Group { parts: pen.0 });
        }
        flow.height += ROW + 4;
    }
}

fn table(flow: &mut Flow, columns: &[String], rows: &[Vec<String>]) {
    let lines = || [columns].into_iter().chain(rows.iter().map(Vec::as_slice));
    let width = |column: usize| {
        let font = if column == 0 { NAME } else { WORDS };
        font.widest(lines().filter_map(|line| line.get(column))) / 10 + 24
    };
    let total: i32 = (0..columns.len()).map(width).sum();
    if total > flow.width {
        return rows.iter().for_each(|row| flow.text(MUTED, &describe_row(columns, row)));
    }
    for (index, line) in lines().enumerate() {
        let mut x = 0;
        flow.height += 32;
        for (column, text) in line.iter().enumerate() {
            let class = match (index, column) {
                (0, _) => "aside",
                (_, 0) => "nametag",
                _ => "wording",
            };
            flow.pen.text(class, x, flow.height - 10, text);
            x += width(column);
        }
        flow.pen.line("ruled", (0, flow.height), (total, flow.height));
    }
}

/// Draws the sides next to each other if they fit, and otherwise one below the other, with the cut between them.
fn network(flow: &mut Flow, sides: &[Side]) {
    let wanted =
        |side: &Side| (side.nodes.len() as i32 * NODE.0).max(NAME.pixels(&side.label) + 4) + 24;
    let is_stacked = sides.iter().map(|side| wanted(side) + CUT).sum::<i32>() - CUT > flow.width;
    let (mut x, mut y) = (0, flow.height);
    for (index, side) in sides.iter().enumerate() {
        let width = if is_stacked { flow.width } else { wanted(side) };
        let across = ((width - 24) / NODE.0).max(1);
        let lines = side.nodes.len().div_ceil(across as usize).max(1) as i32;
        let height = 36 + lines * NODE.1;
        match (index, is_stacked) {
            (0, _) => {}
            (_, true) => flow.pen.path("severed", 0, y - CUT / 3 + 3, &zigzag("l6-6 6 6", width)),
            (_, false) => flow.pen.path("severed", x - CUT / 2 - 3, y, &zigzag("l6 6-6 6", height)),
        }
        flow.pen.rect("region", (x + 1, y + 1), (width - 2, height - 2), 14);
        flow.pen.text("nametag", x + 14, y + 25, &side.label);
        for (place, it) in (0..).zip(&side.nodes) {
            let left = x + 12 + place % across * NODE.0;
            node(&mut flow.pen, left + NODE.0 / 2, y + 62 + place / across * NODE.1, it);
        }
        flow.height = y + height;
        (x, y) = if is_stacked { (0, y + height + CUT * 2 / 3) } else { (x + width + CUT, y) };
    }
}

/// The path of a partition, which repeats a tooth that is 12 pixels long.
fn zigzag(tooth: &str, length: i32) -> String {
    format!("M0 0{}", tooth.repeat((length / 12).max(0) as usize))
}

fn node(pen: &mut PixelPen, x: i32, y: i32, node: &Node) {
    pen.circle(if node.crashed { "host stopped" } else { "host" }, x, y, 23);
    pen.centred(if node.crashed { "nametag stopped" } else { "nametag" }, x, y + 6, &node.name);
    let note = if node.crashed && node.note.is_empty() { tr!("crashed") } else { &node.note };
    if !note.is_empty() {
        pen.centred("aside", x, y + 41, note);
    }
}

/// Draws each operation as a bar from its request to its reply. Each client has one lane if every label fits into its bar,
/// and otherwise each operation has one.
fn history(flow: &mut Flow, operations: &[Operation]) {
    // Only the order of the times matters, so they are spaced evenly.
    let mut times: Vec<u32> =
        operations.iter().flat_map(|it| [Some(it.start), it.end]).flatten().collect();
    times.sort_unstable();
    times.dedup();
    let has_pending = operations.iter().any(|it| it.end.is_none());
    let left = operations.iter().map(|it| NAME.pixels(&it.client)).max().unwrap_or(0) + 14;
    let (right, gaps) = (flow.width - 2, (times.len() as i32 - i32::from(!has_pending)).max(1));
    let x =
        |time: u32| left + times.partition_point(|it| *it < time) as i32 * (right - left) / gaps;
    let span = |it: &Operation| (x(it.start), it.end.map_or(right, x));
    let label = |it: &Operation| match it.end {
        Some(_) => it.label.clone(),
        None => tr!("{operation} (no reply)", operation = it.label),
    };
    let fits = |it: &Operation| WORDS.pixels(&label(it)) + 10 <= span(it).1 - span(it).0;
    let shares_lanes = operations.iter().all(fits);
    let mut lanes: Vec<Vec<&Operation>> = Vec::new();
    for operation in operations {
        let is_free = |lane: &&mut Vec<&Operation>| {
            lane.iter().all(|it| it.client == operation.client && span(it).1 <= span(operation).0)
        };
        match lanes.iter_mut().find(is_free).filter(|_| shares_lanes) {
            Some(lane) => lane.push(operation),
            None => lanes.push(vec![operation]),
        }
    }
    if shares_lanes {
        lanes.sort_by_key(|lane| &lane[0].client);
    }
    let (top, bottom) = (flow.height, flow.height + lanes.len() as i32 * ROW);
    times.iter().for_each(|time| flow.pen.line("ruled", (x(*time), top), (x(*time), bottom)));
    for (y, lane) in (top..).step_by(ROW as usize).zip(&lanes) {
        flow.pen.text("nametag", 0, y + 27, &lane[0].client);
        for operation in lane {
            let ((from, to), text) = (span(operation), label(operation));
            let class = if operation.end.is_some() { "span" } else { "span open" };
            flow.pen.rect(class, (from, y + 7), (to - from, 30), 6);
            match right - to > from - left {
                _ if fits(operation) => flow.pen.centred("wording", (from + to) / 2, y + 27, &text),
                true => flow.pen.text("wording", to + 6, y + 27, &text),
                false => flow.pen.before("wording", from - 6, y + 27, &text),
            }
        }
    }
    flow.pen.path("clock-line", left, bottom + 6, &format!("M0 0h{}m-7-4 7 4-7 4", right - left));
    flow.pen.before("aside", right, bottom + 26, tr!("time"));
    flow.height = bottom + 30;
}

/// Everything that the figure shows, with one line for each row.
pub fn describe(figure: &Figure) -> String {
    let named = |name: &str, note: &str| match note {
        "" => name.to_string(),
        _ => format!("{name} ({note})"),
    };
    let lines: Vec<String> = match figure {
        Figure::Logs { rows, indexed } => rows
            .iter()
            .map(|it| format!("{}: {}", named(&it.label, &it.note), describe_log(it, *indexed)))
            .collect(),
        Figure::Table { columns, rows } => {
            rows.iter().map(|it| describe_row(columns, it)).collect()
        }
        Figure::Network { sides } => {
            let node = |it: &Node| match (it.crashed, &*it.note) {
                (true, "") => named(&it.name, tr!("crashed")),
                (true, note) if note != tr!("crashed") => {
                    named(&it.name, &format!("{note}, {}", tr!("crashed")))
                }
                (_, note) => named(&it.name, note),
            };
            let nodes = |side: &Side| side.nodes.iter().map(node).collect::<Vec<_>>().join(", ");
            sides.iter().map(|side| format!("{}: {}.", side.label, nodes(side))).collect()
        }
        Figure::History { operations } => operations.iter().map(describe_operation).collect(),
    };
    lines.join("\n")
}

/// The entries of a log in words.
pub fn describe_log(row: &LogRow, is_indexed: bool) -> String {
    let entries = (1..).zip(&row.cells).map(|(index, cell): (usize, _)| {
        let entry = match cell {
            None => tr!("no entry").to_string(),
            Some(cell) if cell.text == cell.term.to_string() => {
                tr!("term {term}", term = cell.term)
            }
            Some(cell) => cell.text.clone(),
        };
        if is_indexed { tr!("{entry} at index {index}", entry, index) } else { entry }
    });
    match row.cells.is_empty() {
        true => tr!("The log is empty.").to_string(),
        false => format!("{}.", entries.collect::<Vec<_>>().join(", ")),
    }
}

fn describe_row(columns: &[String], row: &[String]) -> String {
    let values = columns.iter().zip(row).skip(1).map(|(name, value)| format!("{name}: {value}"));
    format!("{}. {}.", row.first().map_or("", |it| it), values.collect::<Vec<_>>().join("; "))
}

fn describe_operation(Operation { client, start, end, label }: &Operation) -> String {
    match end {
        Some(end) => {
            tr!("{client}: {label}, from time {start} to time {end}.", client, label, start, end)
        }
        None => tr!("{client}: {label}, from time {start}, with no reply.", client, label, start),
    }
}
