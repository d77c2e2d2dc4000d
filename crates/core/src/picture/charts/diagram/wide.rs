//! The layout of a chart for the band below the stage: its boxes stand in a row.

use super::board::{Board, Fixed, PITCH, Spot};
use super::{Chart, Look, Route, Station};
use crate::picture::parts::layout::count;
use crate::picture::parts::node;
use crate::picture::{Anchor, Frame, Shape};
use quorarium_engine::translation::tr;

const FRAME: Frame = Frame { width: 720, height: 136 };
const MARGIN: i32 = 2;

/// The top and the bottom of the boxes.
const TOP: i32 = 31;
const BOTTOM: i32 = 111;

/// The top of a box that has the acceptors above it.
const BELOW_ACCEPTORS: i32 = 55;

/// The height at which arrows lead back to the first box.
const HOMEWARD: i32 = 126;

/// The middle of the strip above the boxes.
const ABOVE: i32 = 14;

pub fn draw(chart: &Chart) -> (Vec<Shape>, Frame) {
    let (mut board, stations) = (Board::default(), &chart.stations);
    let free = FRAME.width as i32 - 2 * MARGIN - stations.iter().map(|it| it.width).sum::<i32>();
    let gap = free / (count(stations.len()) - 1);
    let left =
        |index: usize| MARGIN + stations[..index].iter().map(|it| it.width + gap).sum::<i32>();
    let middle = |index: usize| left(index) + stations[index].width / 2;
    for (index, it) in stations.iter().enumerate() {
        station(&mut board, it, left(index));
    }
    let acceptors = chart.acceptors();
    if let Some((first, last)) = acceptors {
        let width = left(last + 1) - gap - left(first);
        board.pen.rect("station", (left(first), 1), (width, 24), 8);
        board.pen.centred("nameplate", left(first) + width / 2, 18, tr!("Acceptors"));
    }
    let has_back = chart.arrows.iter().any(|it| it.route == Route::Back);
    let level = if has_back { 64 } else { 76 };
    for arrow in &chart.arrows {
        let (x, from) = (middle(arrow.from), arrow.from);
        let in_gap = |end: i32, y, fixed| Spot((end - gap / 2, y), Anchor::Middle, fixed, gap - 8);
        let (points, spot): (&[_], _) = match arrow.route {
            Route::Next => {
                let end = left(from + 1);
                // The names of the messages take the space above the arrow.
                let spot = match acceptors {
                    Some(_) => in_gap(end, level + 19, Fixed::FirstLine),
                    None => in_gap(end, level - 11, Fixed::LastLine),
                };
                (&[(end - gap, level), (end, level)], spot)
            }
            Route::Back => {
                let (start, y) = (left(from), level + 14);
                (&[(start, y), (start - gap, y)], in_gap(start, y + 19, Fixed::FirstLine))
            }
            Route::Loop => (
                &[(x + 14, TOP), (x + 14, ABOVE - 2), (x - 14, ABOVE - 2), (x - 14, TOP)],
                Spot((x + 25, ABOVE + 7), Anchor::Start, Fixed::Middle, 200),
            ),
            Route::Home => {
                let home = middle(0);
                board.arrow(
                    &[(x, BOTTOM), (x, HOMEWARD), (home, HOMEWARD), (home, BOTTOM)],
                    arrow.look,
                );
                continue;
            }
        };
        board.arrow(points, arrow.look);
        board.label(&arrow.label, arrow.look, spot);
    }
    if let Some((first, shown)) =
        chart.homeward().next().zip(chart.homeward().max_by_key(|it| it.look))
    {
        let place = ((middle(0) + middle(first.from)) / 2, HOMEWARD + 4);
        board.label(&shown.label, shown.look, Spot(place, Anchor::Middle, Fixed::Middle, 300));
    }
    let end = acceptors.map_or(280, |(first, _)| left(first));
    board.named_row(tr!("Crashed"), &chart.crashed, (MARGIN + 2, ABOVE), end);
    (board.shapes(), FRAME)
}

fn station(board: &mut Board, station: &Station, left: i32) {
    let top = if station.exchange.is_some() { BELOW_ACCEPTORS } else { TOP };
    let x = left + station.width / 2;
    board.pen.rect("station", (left, top), (station.width, BOTTOM - top), 10);
    board.title(station, (x, top + 18), Anchor::Middle);
    for ((kind, is_in_flight), side) in station.exchange.into_iter().flatten().zip([-1, 1]) {
        let look = if is_in_flight { Look::Strong } else { Look::Plain };
        let (x, y) = (x + 7 * side, (25 + top) / 2);
        board.arrow(&[(x, y - 15 * side), (x, y + 15 * side)], look);
        let anchor = if side < 0 { Anchor::End } else { Anchor::Start };
        board.label(kind, look, Spot((x + 9 * side, y + 5), anchor, Fixed::Middle, 100));
    }
    let (columns, rows) = (station.width / PITCH, (BOTTOM - top - 22) / PITCH);
    let all = count(station.chips.len()).min(columns * rows);
    let has_two_rows = all > columns || !station.note.is_empty();
    let in_first_row = if has_two_rows { (all + 1) / 2 } else { all };
    let center = (top + 20 + BOTTOM) / 2;
    board.chips(&station.chips, columns * rows, &|slot| {
        let (column, length, side) = match slot < in_first_row {
            true => (slot, in_first_row, -i32::from(has_two_rows)),
            false => (slot - in_first_row, all - in_first_row, 1),
        };
        (x + (2 * column + 1 - length) * PITCH / 2, center + side * PITCH / 2)
    });
    board.pen.centred("cause strong m", x, center + 19, &node::shortened(&station.note, 10));
}
