//! Chooses the indexes that the logs show. The others are folded, each run of them into one narrow column.

use super::{cell_of, end, log};
use crate::protocol::command::written;
use crate::protocol::inspect::LogCell;
use crate::protocol::sort::sort_by_number;
use crate::render::layout::{Layout, letters};
use crate::render::target::Target;
use crate::session::consequences::Mark;
use crate::session::decided::cell_at;
use crate::session::scene::Scene;

/// The gap between two entries, and the total padding around and between an entry's number and its command.
pub(super) const GAP: i32 = 30;
const PADDING: i32 = 140;

/// The least and the greatest number of letters that a column has room for. All short commands get the same width,
/// except on a slide.
const LETTERS: (i32, i32) = (5, 9);

/// The classes of the entries on a slide, each with the width of a letter. All texts of such an entry have the same size.
const HALL: [(&str, i32); 3] = [(" hall hall-3", 144), (" hall hall-2", 120), (" hall", 96)];

/// The most letters of a term or a ballot.
pub(super) const NUMBER: i32 = 5;

/// The letters in the entries.
#[derive(Clone, Copy)]
pub(super) struct Font {
    pub class: &'static str,
    /// The width of a letter of a command, and of an entry's number.
    pub letter: i32,
    pub digit: i32,
    /// False if the entries are so narrow that only their color shows their term.
    pub has_numbers: bool,
    /// False if the entries show only their numbers, so that more of them fit.
    pub has_commands: bool,
}

/// One index, or a run of indexes that are folded.
#[derive(Clone, Copy)]
pub(super) struct Column {
    pub first: u64,
    pub last: u64,
    pub is_folded: bool,
    pub x: i32,
    pub width: i32,
}

impl Font {
    fn of(layout: &Layout) -> Font {
        let rows = layout.rows;
        let room = rows.mark - rows.log.0;
        let (class, letter, digit) = match rows.cell() {
            560.. if room >= 5_000 => (" grand", 120, 96),
            300.. if layout.frame.width >= 1_000 => (" ample", 96, 72),
            _ => ("", 78, 72),
        };
        Font { class, letter, digit, has_numbers: room >= 2_400, has_commands: true }
    }

    /// The command that an entry shows.
    pub fn command_of(self, scene: &Scene, cell: &LogCell) -> String {
        written(if self.has_commands && !scene.extras.omits.commands { &cell.label } else { "" })
    }

    pub fn is_on_slide(self) -> bool {
        self.class.starts_with(" hall")
    }

    /// The font of an overwritten entry, which is lower than the others.
    pub fn struck(self) -> Font {
        let (class, letter) = if self.is_on_slide() { HALL[2] } else { ("", 78) };
        Font { class, letter, ..self }
    }

    /// The width of a letter in a cell that holds no entry.
    pub fn small_letter(self) -> i32 {
        if self.is_on_slide() { self.letter } else { 72 }
    }

    /// The width of an entry without its command.
    pub fn around_command(self, number: i32) -> i32 {
        if self.has_numbers && number > 0 { PADDING + self.digit * number } else { 70 }
    }
}

/// The font and the columns of all logs, between the left edge of the logs and `right`. A slide gets the largest font in
/// which no entry has to be folded.
pub(super) fn of(
    scene: &Scene,
    layout: &Layout,
    right: i32,
    selected: Option<Target>,
) -> (Font, Vec<Column>) {
    let laid_out = |font| (font, in_font(font, scene, (layout.rows.log.0, right), selected));
    let (usual, mut best) = (Font::of(layout), None);
    for (class, letter) in
        HALL.into_iter().filter(|it| scene.extras.is_on_slide && 2 * it.1 <= layout.rows.cell())
    {
        let (_, columns) = best.insert(laid_out(Font {
            class,
            letter,
            digit: letter,
            has_numbers: true,
            ..usual
        }));
        if !columns.iter().any(|it| it.is_folded) {
            break;
        }
    }
    if let Some(best) = best {
        return best;
    }

    // Logs that end in different terms are compared by their last entries, so those matter more
    // than the commands. In a small picture, the commands would come and go too often.
    let full = laid_out(usual);
    if layout.frame.width < 860 || shows_ends(scene, &full.1) || !end_in_different_terms(scene) {
        return full;
    }
    let brief = laid_out(Font { has_commands: false, ..usual });
    if shows_ends(scene, &brief.1) { brief } else { full }
}

/// The last entry of each log.
fn last_entries(scene: &Scene) -> impl Iterator<Item = &LogCell> {
    scene.nodes.iter().filter_map(|node| log(node).last())
}

fn shows_ends(scene: &Scene, columns: &[Column]) -> bool {
    last_entries(scene).all(|cell| columns.iter().any(|it| !it.is_folded && it.first == cell.index))
}

fn end_in_different_terms(scene: &Scene) -> bool {
    let mut pairs = last_entries(scene).zip(last_entries(scene).skip(1));
    scene.has_log && pairs.any(|(one, next)| one.epoch != next.epoch)
}

fn in_font(
    font: Font,
    scene: &Scene,
    (left, right): (i32, i32),
    selected: Option<Target>,
) -> Vec<Column> {
    let (room, last) = (right - left, scene.nodes.iter().map(end).max().unwrap_or_default());
    let least = if font.is_on_slide() { 3 } else { LETTERS.0 };
    let fold = 84 + font.small_letter() * (letters(&last.to_string()).max(2) + 1);
    let width = |index: u64| {
        let cells = scene.nodes.iter().filter_map(|node| cell_of(node, index));
        let widths = cells.map(|cell| {
            match (letters(&cell.number).min(NUMBER), letters(&font.command_of(scene, cell))) {
                // Entries that show only their terms are packed tightly, so that an exercise's whole log fits.
                (number, 0) => ((room + GAP) / last.min(40) as i32 - GAP)
                    .min(440)
                    .max(font.letter * number + 80)
                    .max(72 * letters(&index.to_string())),
                (number, label) => {
                    font.around_command(number) + font.letter * label.clamp(least, LETTERS.1)
                }
            }
        });
        let usual = font.around_command(1) + font.letter * LETTERS.0;
        widths.max().unwrap_or(usual).min(room - fold - GAP).max(160)
    };
    let columns = |shown: &[u64]| {
        let (mut all, mut x, mut next) = (Vec::new(), left, 1);
        let mut add = |first, last, is_folded, width| {
            all.push(Column { first, last, is_folded, x, width });
            x += width + GAP;
        };
        for index in shown.iter().copied().chain([last + 1]) {
            if next < index {
                add(next, index - 1, true, fold);
            }
            if index <= last {
                add(index, index, false, width(index));
            }
            next = index + 1;
        }
        all
    };
    let fits = |shown: &[u64]| columns(shown).last().is_none_or(|it| it.x + it.width <= right);
    let mut shown: Vec<u64> = (1..=last.min(40)).collect();
    if last <= 40 && fits(&shown) {
        return columns(&shown);
    }
    shown.clear();
    let mut show = |index: u64| {
        let Err(place) = shown.binary_search(&index) else { return true };
        shown.insert(place, index);
        let has_room = fits(&shown);
        if !has_room {
            shown.remove(place);
        }
        has_room
    };
    for index in that_matter(scene, selected).filter(|index| (1..=last).contains(index)) {
        show(index);
    }
    (1..=last).rev().all(show);
    columns(&shown)
}

/// The indexes that are shown before all others, the most important first.
fn that_matter(scene: &Scene, selected: Option<Target>) -> impl Iterator<Item = u64> {
    let selected = match selected {
        Some(Target::Cell(_, index)) => Some(index),
        _ => None,
    };
    let counted = scene.count.as_ref().and_then(|counted| counted.entry);
    let overwritten = scene.consequences.marks.iter().rev().filter_map(|mark| match mark {
        Mark::Entry { index, .. } => Some(*index),
        Mark::Tag { .. } => None,
    });
    let named = [selected, scene.extras.index, counted].into_iter().flatten();

    let mut ends: Vec<u64> = last_entries(scene).map(|cell| cell.index).collect();
    sort_by_number(&mut ends, |index| u64::MAX - index);
    named.chain(overwritten).chain(divergence(scene)).chain(ends)
}

/// The first index at which a log has another entry than the longest log.
fn divergence(scene: &Scene) -> Option<u64> {
    let longest = log(scene.nodes.iter().max_by_key(|node| end(node))?);
    let firsts = scene.nodes.iter().filter_map(|node| {
        let mut cells = log(node).iter();
        cells.find(|it| cell_at(longest, it.index).is_some_and(|own| !scene.is_same_entry(own, it)))
    });
    firsts.map(|cell| cell.index).min()
}
