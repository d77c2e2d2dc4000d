//! The tallies of candidates that compete: one column for each, after the logs.

use super::count::{share, signs};
use super::font::Font;
use super::layout::{Beside, Layout, count};
use super::table::Tally;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Point, Shape};
use quorarium_engine::protocol::headline::Count;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::translation::tr;

/// The least and the greatest width of a column, including the gap before it.
const COLUMN: (i32, i32) = (480, 840);
const GAP: i32 = 40;

/// The width that the logs keep.
const LOGS: i32 = 850;

/// True if there are several tallies, and the sides of a partition do not show them.
pub(in crate::picture) fn have_columns(scene: &ShownScene, layout: &Layout) -> bool {
    scene.tallies().len() > 1
        && layout.is_ring()
        && layout.beside == Beside::All
        && !layout.partition.replaces_count()
}

/// The number of columns, and the width of each. They replace the tally's column if it has one, and
/// otherwise take their room from the logs.
fn columns(scene: &ShownScene, layout: &Layout) -> (i32, i32) {
    let table = layout.rows.table;
    let room = match table.tally {
        Tally::Column => table.tally_area.right - table.tally_area.left - 3 * GAP,
        Tally::Above => table.right - layout.rows.log.0 - LOGS,
    };
    let columns = count(scene.tallies().len()).min(room / COLUMN.0).max(2);

    let share = if table.tally == Tally::Column { room } else { room / 2 };
    (columns, (share / columns).clamp(COLUMN.0, COLUMN.1))
}

/// Shortens the logs by the room that the columns need.
pub(in crate::picture) fn make_room(scene: &ShownScene, layout: &mut Layout) {
    if have_columns(scene, layout) && layout.rows.table.tally == Tally::Above {
        let (columns, width) = columns(scene, layout);
        let rows = &mut layout.rows;
        rows.log.1 = rows.log.1.min(rows.table.right - columns * width - GAP);
    }
}

/// The number of candidates that have no column.
pub(in crate::picture) fn left_out(scene: &ShownScene, layout: &Layout) -> i32 {
    match have_columns(scene, layout) {
        true => count(scene.tallies().len()) - columns(scene, layout).0,
        false => 0,
    }
}

/// Draws the columns. If there is no room for all, the candidates with the most votes get them.
pub(in crate::picture) fn shapes(
    scene: &ShownScene,
    layout: &Layout,
    before: Option<&ShownScene>,
) -> Vec<Shape> {
    let (rows, (columns, width)) = (layout.rows, columns(scene, layout));
    let mut tallies: Vec<&Count> = scene.tallies().iter().collect();
    if left_out(scene, layout) > 0 {
        sort_by_number(&mut tallies, |it| (it.of - it.known.len()) as u64);
    }

    let top = rows.head() - 420;
    let lowest = (0..scene.nodes.len()).map(|row| rows.middle(row)).max().unwrap_or_default();
    let height = lowest + rows.cell().max(2 * rows.sign()) / 2 + 40 - top;
    let start = match rows.table.tally {
        Tally::Column => rows.table.tally_area.left + GAP,
        Tally::Above => rows.log.1,
    };

    let mut all = Vec::new();
    for (place, counted) in (0..columns).zip(tallies) {
        let left = start + 2 * GAP + width * place;
        let (middle, whole) = ((width - GAP) / 2, tr!("for {node}", node = counted.what));
        let fits = Font::STRONG.width(&whole) <= width - GAP;
        let subject = if fits { whole } else { Font::STRONG.fit(&counted.what, width - GAP) };
        let class = if width >= 720 { "sum" } else { "sum small" };
        let parts = vec![
            Shape::new("plate", "plate", Point::default(), Form::rect(width - GAP, height, 90)),
            Shape::text("share", class, Point::new(middle, 210), Anchor::Middle, share(counted)),
            Shape::text("for", "subject small", Point::new(middle, 360), Anchor::Middle, subject),
        ];
        all.push(Shape::new(
            format!("rival{place}"),
            "rival",
            Point::new(left, top),
            Form::Group { parts },
        ));
        all.extend(signs(scene, counted, before, rows, left + middle));
    }
    all
}
