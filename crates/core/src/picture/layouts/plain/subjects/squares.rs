//! Writes as small squares, in blocks that stand in a line on a track.

use super::chips;
use crate::picture::parts::layout::Bounds;
use crate::picture::{Form, Point, Shape};

/// The most squares in a picture. Above that, a square stands for ten times as many writes.
const SQUARES_MAX: u64 = 200;

/// The position of a block that has come to the end of its track.
pub(super) const END: i32 = 1_000;

/// Writes that move together, and how far they have come, up to [`END`].
#[derive(Clone, Copy)]
pub(super) struct Block {
    pub writes: u64,
    pub progress: i32,
}

#[derive(Clone, Copy)]
pub(super) struct Track {
    pub area: Bounds,
    pub is_upright: bool,
    /// True if it leads to the left, or upward.
    pub leads_back: bool,
    /// The number of squares that stand side by side, unless the picture is crowded.
    pub abreast: i32,
}

/// The size of the squares, which is the same on all tracks.
#[derive(Clone, Copy)]
pub(super) struct Scale {
    /// The number of writes that a square stands for.
    pub unit: u64,
    pub pitch: i32,
    /// 2 in a crowded picture, whose tracks have twice as many squares side by side, and otherwise 1.
    density: i32,
}

impl Scale {
    /// The scale at which each track holds all the writes, with a quarter of its length to spare for gaps.
    pub fn of(writes: u64, tracks: &[Track], largest: i32) -> Scale {
        let unit = (0..).map(|power| 10_u64.pow(power)).find(|unit| writes <= unit * SQUARES_MAX);
        let unit = unit.unwrap_or(1);
        let squares = writes.div_ceil(unit).max(1);
        let density = if squares > SQUARES_MAX / 2 { 2 } else { 1 };

        let fitting = tracks.iter().map(|track| {
            let (abreast, [length, width]) = (track.abreast * density, track.size());
            (width / abreast).min(length * 4 / (lines(squares as i32, abreast) * 5))
        });
        Scale { unit, pitch: fitting.fold(largest, i32::min), density }
    }

    fn gap(self) -> i32 {
        self.pitch * 3 / 4
    }
}

fn lines(squares: i32, abreast: i32) -> i32 {
    (squares + abreast - 1) / abreast
}

impl Track {
    /// Its length and its width.
    fn size(self) -> [i32; 2] {
        let (width, height) = (self.area.width(), self.area.height());
        if self.is_upright { [height, width] } else { [width, height] }
    }

    /// The offset that leads this far along the track, and this far to its side.
    pub fn offset(self, along: i32, aside: i32) -> Point {
        let along = if self.leads_back { -along } else { along };
        if self.is_upright { Point::new(aside, along) } else { Point::new(along, aside) }
    }

    /// The point of its middle line at this distance from its start.
    fn point(self, distance: i32) -> Point {
        let (middle, offset) = (self.area.middle(), self.offset(distance - self.size()[0] / 2, 0));
        Point::new(middle.x.0 + offset.x.0, middle.y.0 + offset.y.0)
    }

    /// The point after this many thousandths of its length.
    pub fn at(self, progress: i32) -> Point {
        self.point(self.size()[0] * progress / END)
    }

    /// The squares, the length and the progress of each block, once so many neighbors have been joined into one.
    fn joined(self, blocks: &[Block], neighbors: usize, scale: Scale) -> Vec<[i32; 3]> {
        // Rounding the running total keeps many small blocks from each getting a square that stands for ten.
        let mut total: u64 = 0;
        let all = blocks.chunks(neighbors).map(|chunk| {
            let before = total.div_ceil(scale.unit);
            total += chunk.iter().map(|block| block.writes).sum::<u64>();
            let squares = (total.div_ceil(scale.unit) - before) as i32;
            let length = lines(squares, self.abreast * scale.density) * scale.pitch;
            [squares, length + scale.gap(), chunk[0].progress]
        });
        all.filter(|[squares, ..]| *squares > 0).collect()
    }

    /// The length that these blocks leave free.
    fn slack(self, joined: &[[i32; 3]], scale: Scale) -> i32 {
        self.size()[0] + scale.gap() - joined.iter().map(|[_, length, _]| length).sum::<i32>()
    }

    pub fn holds(self, blocks: &[Block], scale: Scale) -> bool {
        self.slack(&self.joined(blocks, 1, scale), scale) >= 0
    }

    /// Draws blocks, the foremost first. Those that left at the same instant stand in a line instead of covering each other, and
    /// neighbors are joined if the track is too short for that.
    pub fn draw(self, class: &str, blocks: &[Block], scale: Scale) -> Vec<Shape> {
        let mut neighbors = 1;
        while neighbors < blocks.len()
            && self.slack(&self.joined(blocks, neighbors, scale), scale) < 0
        {
            neighbors *= 2;
        }
        let joined = self.joined(blocks, neighbors, scale);
        let slack = self.slack(&joined, scale).max(0);

        // The blocks share the free length, and none overtakes the one ahead of it.
        let (mut behind, mut limit) = (self.size()[0] - slack, END);
        let shapes = joined.into_iter().map(|[squares, length, progress]| {
            limit = limit.min(progress);
            let front = self.point(behind + slack * limit / END);
            behind -= length;
            let parts = self.squares(squares, scale);
            Shape::new("", format!("writes {class} t1"), front, Form::Group { parts })
        });
        shapes.collect()
    }

    /// The squares of a block whose front is at the origin.
    fn squares(self, squares: i32, Scale { pitch, density, .. }: Scale) -> Vec<Shape> {
        let (abreast, side) = (squares.min(self.abreast * density), pitch * 4 / 5);
        let square = |index: i32| {
            let (line, place) = (index / abreast, index % abreast);
            let middle =
                self.offset(-(2 * line + 1) * pitch / 2, (2 * place + 1 - abreast) * pitch / 2);
            let shape = chips::panel("square", Bounds::around(middle, side, side), side / 5);
            Shape { key: format!("square{index}"), ..shape }
        };
        (0..squares).map(square).collect()
    }
}
