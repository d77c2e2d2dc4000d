//! The lines of a service's data. Where they do not all fit, the most important ones are shown.

use crate::picture::parts::layout::Bounds;
use crate::picture::parts::pen::Pen;
use quorarium_engine::protocol::sort::sort_by_number;

/// The height of a title, including the space above it.
pub const TITLE: i32 = 260;

/// The most lines of one list that could fit, so that a long list costs no more than a short one.
pub const LIST_MAX: usize = 32;

/// The lines in the order in which they are drawn, each with its height and its rank.
pub struct Lines<T>(Vec<(T, i32, usize)>);

impl<T> Lines<T> {
    pub fn new() -> Lines<T> {
        Lines(Vec::new())
    }

    /// Adds a line. It is shown only if all lines with a lower rank are.
    pub fn add(&mut self, rank: usize, height: i32, line: T) {
        self.0.push((line, height, rank));
    }

    /// The lines that fit into an area, each with its own area.
    pub fn fit(self, area: Bounds) -> Vec<(T, Bounds)> {
        let mut by_rank: Vec<usize> = (0..self.0.len()).collect();
        sort_by_number(&mut by_rank, |index| (self.0[*index].2 * self.0.len() + index) as u64);

        let mut room = area.height();
        let fits = |index: &usize| {
            room -= self.0[*index].1;
            room >= 0
        };
        let shown: Vec<usize> = by_rank.into_iter().take_while(fits).collect();

        let mut bottom = area.top;
        let mut placed = Vec::new();
        for (index, (line, height, _)) in self.0.into_iter().enumerate() {
            if shown.contains(&index) {
                placed.push((line, Bounds { top: bottom, bottom: bottom + height, ..area }));
                bottom += height;
            }
        }
        placed
    }
}

/// Draws the title of a list, with a note at the other end of its line.
pub fn title(words: &str, note: &str, area: Bounds, pen: &mut Pen) {
    pen.text("data-title", area.left, area.bottom - 70, words);
    if !note.is_empty() {
        pen.before("lab2", area.right, area.bottom - 70, note);
    }
}

/// Draws a bar that shows how much of a lease or a session is left.
pub fn bar(corner: (i32, i32), (width, height): (i32, i32), percent: i32, pen: &mut Pen) {
    pen.rect("drain", corner, (width, height), height / 2);
    pen.rect("drain rest", corner, (width * percent / 100, height), height / 2);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lines_with_the_lowest_ranks_are_shown_in_their_own_order() {
        let mut lines = Lines::new();
        lines.add(2, 10, "title");
        lines.add(1, 20, "first");
        lines.add(0, 20, "second");
        lines.add(3, 5, "note");

        let placed = lines.fit(Bounds { left: 0, top: 100, right: 50, bottom: 145 });
        let tops: Vec<_> = placed.iter().map(|(line, area)| (*line, area.top)).collect();
        assert_eq!(tops, [("first", 100), ("second", 120)]);
    }
}
