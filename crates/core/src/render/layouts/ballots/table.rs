//! The table of ballots: a row for each acceptor, a column for each ballot with the latest on the right, and a last column
//! for the replies that the tally counts. The counted ballot is wider, and spells out what each promise reports.

use super::labels::badge;
use super::outcome::{self, Outcome, outcome, shown};
use super::plan::{HEAD, Plan};
use super::{abbreviated, counted};
use crate::language::tr;
use crate::protocol::inspect::{BallotCell, BallotRow, LogCell};
use crate::protocol::sort::sort_by_number;
use crate::render::parts::area::Area;
use crate::render::parts::layout::{Layout, count};
use crate::render::parts::node::shortened;
use crate::render::parts::pen::{Pen, at, fitted_words};
use crate::render::parts::rows::memory_tag;
use crate::render::parts::target::Target;
use crate::render::parts::{sign, tally};
use crate::render::{Form, Point, Shape, px};
use crate::session::showing::scene::Scene;

/// The least and the greatest width of a ballot's column, unless it spells out the reports.
const NARROWEST: i32 = 62;
const WIDEST: i32 = 128;

/// The widths that a column needs for short and for full reports.
const WITH_REPORTS: i32 = 130;
const WITH_FULL_REPORTS: i32 = 232;

/// The most ballots that are shown.
const MOST: i32 = 5;

struct Table<'a> {
    plan: &'a Plan<'a>,
    before: Option<&'a Scene>,
    /// The acceptors from the top down, which a partition reorders.
    order: Vec<usize>,
    /// The acceptors whose rows are highlighted.
    lit: Vec<usize>,
}

pub fn draw(plan: &Plan, layout: &Layout, before: Option<&Scene>, pen: &mut Pen) {
    let scene = plan.scene;
    let rows = plan.rows;
    let table = Table { before, lit: counted::deciding(scene), ..Table::new(plan, layout) };
    table.rows(pen);

    let signs = table.sign_column();
    table.signs(signs, pen);

    let columns = columns(scene, Area { right: signs.left, ..rows });
    for (ballot, area) in &columns {
        let form = Form::Group { parts: table.column(ballot, *area).0 };
        pen.0.push(Shape::new(
            format!("ballot-{}", ballot.number),
            "ballot",
            Point::default(),
            form,
        ));
    }

    match scene.ballots.len() + scene.lower_ballots - columns.len() {
        0 if columns.is_empty() => {
            pen.text("lab2", rows.left + 4, rows.top - 10, tr!("No proposals yet"));
        }
        0 => {}
        hidden => {
            let mark = if hidden < 100 { format!("+{hidden}") } else { "…".to_string() };
            pen.before("lab2 heading", rows.left + 2, rows.top - 10, &mark);
        }
    }
}

/// The ballots that fit into an area, with their columns. The counted ballot, or else the highest, takes the spare width.
fn columns(scene: &Scene, area: Area) -> Vec<(&BallotRow, Area)> {
    let ballots =
        shown(scene, (1 + (area.width() - WITH_REPORTS) / NARROWEST).clamp(2, MOST) as usize);
    let wide =
        outcome::counted(scene).filter(|it| ballots.contains(it)).or(ballots.last().copied());

    let others = count(ballots.len()) - 1;
    let narrow = ((area.width() - WITH_FULL_REPORTS) / others.max(1)).clamp(NARROWEST, WIDEST);

    // Values in large type matter more than the reports' longer words.
    let values = ballots.iter().filter_map(|it| it.value.as_deref());
    let wanted = values.map(|value| large_width(value) + 6).max().unwrap_or_default();
    let has_room = wanted <= WIDEST && area.width() - others * wanted >= WITH_REPORTS;
    let narrow = if has_room { narrow.max(wanted) } else { narrow };

    let mut left = area.left;
    let column = |ballot| {
        let width = if Some(ballot) == wide { area.width() - others * narrow } else { narrow };
        left += width;
        (ballot, Area { left: left - width, right: left, ..area })
    };
    ballots.into_iter().map(column).collect()
}

/// The width of a cell that has this text in large type.
fn large_width(text: &str) -> i32 {
    10 * count(text.chars().count()) + 8
}

/// The center and the radius of the sign in a node's row, if that node is an acceptor.
pub fn sign_place(scene: &Scene, layout: &Layout, node: usize) -> Option<(Point, i32)> {
    let plan = Plan::new(scene, layout.frame);
    plan.acceptors.contains(&node).then(|| Table::new(&plan, layout).sign_place(node))
}

impl<'a> Table<'a> {
    fn new(plan: &'a Plan<'a>, layout: &Layout) -> Table<'a> {
        let mut order = plan.acceptors.clone();
        sort_by_number(&mut order, |node| layout.places[*node].y.0 as u64);
        Table { plan, before: None, order, lit: Vec::new() }
    }

    fn sign_column(&self) -> Area {
        let rows = self.plan.rows;
        Area { left: rows.right - if rows.width() >= 300 { 50 } else { 30 }, ..rows }
    }

    fn sign_place(&self, acceptor: usize) -> (Point, i32) {
        let row = self.row_of(acceptor, self.sign_column());
        let radius = (row.height() / 2 - 3).clamp(7, 14).min(row.width() / 2 - 3);
        (at(row.across(50), row.row(0, 1)), px(radius).0)
    }

    /// An acceptor's row within a column.
    fn row_of(&self, acceptor: usize, column: Area) -> Area {
        let row = self.order.iter().position(|it| *it == acceptor).unwrap_or_default();
        let y = column.row(row, self.order.len());
        let half = column.pitch(self.order.len()) / 2;
        Area { top: y - half, bottom: y + half, ..column }
    }

    /// Draws the lines between the rows, the highlights, the trays of crashed acceptors, and the names that no node provides.
    fn rows(&self, pen: &mut Pen) {
        let plan = self.plan;
        for (place, acceptor) in self.order.iter().enumerate() {
            let node = &plan.scene.nodes[*acceptor];
            let row = self.row_of(*acceptor, plan.rows);
            let y = row.row(0, 1);
            if place > 0 {
                pen.line("between", (row.left, row.top), (row.right, row.top));
            }

            let height = (row.height() - 2).min(54);
            let band = Area { top: y - height / 2, bottom: y + height / 2, ..row };
            if !node.up {
                pen.rect("tray", (band.left, band.top), (band.width(), band.height()), 8);
            }
            if self.lit.contains(acceptor) {
                pen.0.push(tally::highlight(format!("decisive{acceptor}"), band.bounds()));
            }

            if !plan.is_aligned {
                let name = shortened(&node.name, (plan.gutter / 9) as usize);
                pen.row_name(row.left - plan.gutter + 2, y + 5, &name);
            }
        }
    }

    /// Draws the column of the counted replies.
    fn signs(&self, area: Area, pen: &mut Pen) {
        let scene = self.plan.scene;
        let Some(tally) = &scene.count else { return };
        if area.width() >= 50 {
            let title = if tally.is_observed { tr!("on disk") } else { tr!("counted") };
            pen.before(
                "axis spoiler",
                area.right,
                area.top - 10,
                &fitted_words(title, area.width() + 4),
            );
        }

        let hue = scene.hue(outcome::counted(scene).map(|it| it.epoch).unwrap_or_default());
        for acceptor in &self.order {
            let Some(sign) = counted::sign(scene, *acceptor) else { continue };
            let (middle, radius) = self.sign_place(*acceptor);
            pen.0.push(sign::shape(&format!("mark-{acceptor}"), sign, &hue, middle, radius));
        }
    }

    fn column(&self, ballot: &BallotRow, area: Area) -> Pen {
        let scene = self.plan.scene;
        let cells = Area { right: area.right.min(area.left + WIDEST), ..area };
        let x = cells.across(50);

        let mut pen = Pen::default();
        badge(
            scene,
            (ballot.epoch, &ballot.number),
            (x, area.top - HEAD + 5),
            cells.width() - 6,
            &mut pen,
        );

        for cell in &ballot.cells {
            let is_lit = self.lit.contains(&cell.acceptor);
            match outcome(scene, ballot, cell) {
                None => {}
                Some(Outcome::Accepted) => {
                    self.accepted(ballot, cell, self.row_of(cell.acceptor, cells), &mut pen);
                }
                Some(other) => {
                    reply(scene, other, is_lit, self.row_of(cell.acceptor, area), &mut pen)
                }
            }
        }

        if ballot.chosen && !scene.extras.hides_count {
            let value = abbreviated(ballot.value.as_deref().unwrap_or_default(), 60);
            let words = tr!("{value} is chosen", value);
            let words = if 7 * count(words.chars().count()) <= cells.width() {
                &words
            } else {
                tr!("chosen")
            };
            pen.centred(
                &format!("sum small {}", scene.ballot_look(ballot)),
                x,
                area.bottom + 14,
                words,
            );
        }
        pen
    }

    /// Draws an accepted value, with a halo if the last step has added it.
    fn accepted(&self, ballot: &BallotRow, cell: &BallotCell, area: Area, pen: &mut Pen) {
        let scene = self.plan.scene;
        let x = area.across(50);
        let y = area.row(0, 1);
        let width = (area.width() - 6).min(96);
        let height = (area.height() - 6).min(38);

        let was_accepted = |before: &Scene| {
            let mut same =
                outcome::all(before).filter(|it| it.epoch == ballot.epoch).flat_map(|it| &it.cells);
            same.any(|it| (it.acceptor, it.accept) == (cell.acceptor, cell.accept))
        };
        if self.lit.is_empty() && self.before.is_some_and(|before| !was_accepted(before)) {
            pen.rect("glow", (x - width / 2 - 3, y - height / 2 - 3), (width + 6, height + 6), 7);
        }

        let value = ballot.value.as_deref().unwrap_or_default();
        let is_large = height >= 30 && large_width(value) <= width;
        let mut parts = Pen::default();
        parts.rect("c", (-width / 2, -height / 2), (width, height), 4);
        parts.centred(if is_large { "v large" } else { "v" }, 0, 5, &abbreviated(value, width));

        // A click on a value asks why it is not chosen. It is in no log, so its index is 0.
        let key = match ballot.chosen {
            true => format!("outcome{}", cell.acceptor),
            false => Target::Cell(cell.acceptor, 0).to_string(),
        };
        let class = format!("cell {} {}", scene.ballot_look(ballot), scene.hue(ballot.epoch));
        let form = Form::Group { parts: parts.0 };
        pen.0.push(Shape::new(key, class, at(x, y), form));
    }
}

/// Says how an acceptor has replied to a ballot that it has not accepted, in as many words as fit.
fn reply(scene: &Scene, outcome: Outcome, is_lit: bool, area: Area, pen: &mut Pen) {
    let y = area.row(0, 1);
    let is_full = area.width() >= WITH_FULL_REPORTS;
    let has_room = area.width() >= WITH_REPORTS;
    let words = match outcome {
        Outcome::Reports(Some(_)) if is_full => tr!("promised, reports"),
        Outcome::Reports(Some(_)) if has_room => tr!("reports"),
        Outcome::Reports(Some(_)) => "",
        Outcome::Reports(None) if is_full => tr!("promised, nothing to report"),
        Outcome::Reports(None) if has_room => tr!("nothing to report"),
        Outcome::Uncounted if is_full => tr!("promised, not counted"),
        Outcome::Writing if has_room => tr!("not on disk yet"),
        Outcome::Writing => tr!("writing"),
        Outcome::Rejected => tr!("rejected"),
        _ => tr!("promised"),
    };

    let class =
        format!("reply{}{}", if is_full { " full" } else { "" }, if is_lit { " lit" } else { "" });
    let left = area.left + if is_full { 16 } else { 6 };
    match outcome {
        // Without its word, a report in a narrow column would look like an acceptance.
        Outcome::Reports(Some(report)) if !has_room && area.height() >= 30 => {
            let x = area.across(50);
            pen.centred(&class, x, y - 3, &fitted_words(tr!("reports"), area.width()));
            pen.centred(
                &format!("{class} strong"),
                x,
                y + 12,
                &abbreviated(&report.label, area.width()),
            );
        }
        Outcome::Reports(Some(report)) => {
            let class = if is_lit { format!("{class} strong") } else { class };
            let start =
                if has_room { left + if is_full { 130 } else { 50 } } else { area.left + 2 };
            if has_room {
                pen.text(&class, left, y + 5, &shortened(words, if is_full { 18 } else { 7 }));
            }
            chip(scene, report, Area { left: start, right: area.right - 2, ..area }, pen);
        }
        Outcome::Writing if has_room => {
            pen.0.push(Shape { key: format!("memory{y}"), ..memory_tag(at(left + 8, y)) });
            pen.text(&class, left + 22, y + 5, &fitted_words(words, area.right - left - 22));
        }
        _ if has_room => pen.text(&class, left, y + 5, &fitted_words(words, area.right - left)),
        _ => pen.centred(&class, area.across(50), y + 5, &fitted_words(words, area.width())),
    }
}

/// Draws a reported proposal at the start of an area, in the color of its own ballot. Its number is left out before its value.
fn chip(scene: &Scene, report: &LogCell, area: Area, pen: &mut Pen) {
    let value = abbreviated(&report.label, area.width() - 8);
    let width_of = |text: &str| count(text.chars().count()) * 75 / 10 + 12;
    let whole = format!("{} {value}", report.number);
    let text = if width_of(&whole) <= area.width() { whole } else { value };

    let height = (area.height() - 6).min(26);
    let is_large = height == 26 && large_width(&text) <= area.width();
    let width = if is_large { large_width(&text) } else { width_of(&text).min(area.width()) };
    let y = area.row(0, 1);
    let mut parts = Pen::default();
    parts.rect("c", (area.left, y - height / 2), (width, height), 4);
    parts.centred(
        if is_large { "v large" } else { "v" },
        area.left + width / 2,
        y + 4 + i32::from(is_large),
        &text,
    );

    let ballot = outcome::all(scene).find(|it| it.epoch == report.epoch);
    let ballot = ballot.filter(|it| it.value.as_ref() == Some(&report.label));
    let look = ballot.map_or("hol", |ballot| scene.ballot_look(ballot));
    pen.group(&format!("cell report {look} {}", scene.hue(report.epoch)), parts, None, "");
}
