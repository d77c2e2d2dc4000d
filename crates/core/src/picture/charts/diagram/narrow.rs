//! The layout of a chart for a column of text: its boxes are rows, one below the other.
//!
//! In each gap between two rows, the arrow to the next row is on the right, and any other arrow is on the left.

use super::board::{Board, Fixed, PITCH, Spot};
use super::{Chart, Look, Route, Station};
use crate::picture::parts::layout::count;
use crate::picture::parts::node;
use crate::picture::{Anchor, Frame, Shape};
use quorarium_engine::translation::tr;

const WIDTH: i32 = 350;

/// The edges of the rows.
const LEFT: i32 = 24;
const RIGHT: i32 = WIDTH - 1;

/// The height of a row, and that of the gap below it.
const ROW: i32 = 34;
const GAP: i32 = 38;

/// The column in which arrows lead back to the first row.
const HOMEWARD: i32 = 6;

/// The right edge of a row that has the acceptors beside it, and the left edge of the acceptors.
const BESIDE_ACCEPTORS: i32 = 190;
const ACCEPTORS: i32 = 268;

fn top(index: usize) -> i32 {
    1 + count(index) * (ROW + GAP)
}

pub fn draw(chart: &Chart) -> (Vec<Shape>, Frame) {
    let (mut board, stations) = (Board::default(), &chart.stations);
    for (index, it) in stations.iter().enumerate() {
        station(&mut board, it, top(index));
    }
    let acceptors = chart.acceptors();
    if let Some((first, last)) = acceptors {
        let (width, height) = (RIGHT - ACCEPTORS, top(last) + ROW - top(first));
        board.pen.rect("station", (ACCEPTORS, top(first)), (width, height), 10);
        let y = top(first) + height / 2 + 5;
        board.pen.centred("nameplate", ACCEPTORS + width / 2, y, tr!("Acceptors"));
    }
    let (column, end) = if acceptors.is_some() { (136, 224) } else { (204, RIGHT) };
    // A label stands between two x coordinates, in the gap below a row.
    let spot = |left: i32, right: i32, row: usize| {
        Spot(
            (left + 12, top(row) + ROW + GAP / 2 + 4),
            Anchor::Start,
            Fixed::Middle,
            right - left - 18,
        )
    };
    let last_home = chart.homeward().next_back().map_or(0, |it| it.from);
    let (x, home) = (LEFT + 18, top(0) + ROW / 2);
    for arrow in &chart.arrows {
        let (from, y) = (arrow.from, top(arrow.from) + ROW);
        let (points, spot): (&[_], _) = match arrow.route {
            Route::Next => (&[(column, y), (column, y + GAP)], Some(spot(column, end, from))),
            Route::Back => (&[(x, y - ROW), (x, y - ROW - GAP)], Some(spot(x, column, from - 1))),
            Route::Loop => (
                &[(x + 16, y), (x + 16, y + 22), (x - 4, y + 22), (x - 4, y)],
                Some(spot(x + 16, column, from)),
            ),
            Route::Home if from == last_home => {
                let turn = y + GAP / 2;
                (&[(x, y), (x, turn), (HOMEWARD, turn), (HOMEWARD, home), (LEFT, home)], None)
            }
            Route::Home => {
                let y = y - ROW / 2;
                (&[(LEFT, y), (HOMEWARD, y), (HOMEWARD, home), (LEFT, home)], None)
            }
        };
        board.arrow(points, arrow.look);
        if let Some(spot) = spot {
            board.label(&arrow.label, arrow.look, spot);
        }
    }
    if let Some(shown) = chart.homeward().max_by_key(|it| it.look) {
        board.label(&shown.label, shown.look, spot(x, column, last_home));
    }
    let height = top(stations.len()) - 1;
    board.named_row(tr!("Crashed"), &chart.crashed, (column - 6, height - GAP / 2), WIDTH);
    (board.shapes(), Frame { width: WIDTH as u32, height: height as u32 })
}

fn station(board: &mut Board, station: &Station, top: i32) {
    let (right, slots) =
        if station.exchange.is_some() { (BESIDE_ACCEPTORS, 3) } else { (RIGHT, 7) };
    let (first, y) = (right - 2 - slots * PITCH + PITCH / 2, top + ROW / 2);
    board.pen.rect("station", (LEFT, top), (right - LEFT, ROW), 10);
    board.title(station, (LEFT + 10, y + 5), Anchor::Start);
    for ((kind, is_in_flight), side) in station.exchange.into_iter().flatten().zip([-1, 1]) {
        let look = if is_in_flight { Look::Strong } else { Look::Plain };
        let (x, half, y) = ((right + ACCEPTORS) / 2, (ACCEPTORS - right) / 2, y + 5 * side);
        board.arrow(&[(x + half * side, y), (x - half * side, y)], look);
        board.label(kind, look, Spot((x, y + 4 + 10 * side), Anchor::Middle, Fixed::Middle, 100));
    }
    board.chips(&station.chips, slots, &|slot| (first + slot * PITCH, y));
    board.pen.text("cause strong m", first + 20, y + 5, &node::shortened(&station.note, 20));
}
