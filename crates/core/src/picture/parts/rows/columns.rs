//! Chooses the indexes that the logs show. The others are folded, each run of them into one narrow column.

use super::{cell_of, end, log, pointers};
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Layout, count};
use crate::picture::parts::node::shortened;
use crate::picture::parts::target::Target;
use crate::picture::parts::values;
use crate::picture::shown::ShownScene;
use crate::scene::NodeScene;
use crate::scene::consequences::Mark;
use crate::scene::decided::cell_at;
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::sort::sort_by_number;

/// The gap between two entries, and the total padding around and between an entry's number and its command.
pub(super) const GAP: i32 = 30;
const PADDING: i32 = 140;

/// The space after the last entry, which a leader's pointer to the next index needs.
pub(super) const SPARE: i32 = 260;

/// The most entries that are shown side by side.
pub(super) const SHOWN: u64 = 40;

/// The least number of letters that a column has room for. All short commands get the same width, unless they follow a number.
const LETTERS_LEAST: i32 = 5;

/// The most letters of a command while there is room for all, and before other entries are folded for it.
const LETTERS_WHOLE: i32 = 60;
const LETTERS_CUT: i32 = 13;

/// The same for the latest entry, which the reader has usually just written.
const LETTERS_LATEST: i32 = 20;

/// The classes of the entries on a slide, each with its font size. All texts of such an entry have the same size.
const HALL: [(&str, i32); 3] = [(" hall hall-3", 240), (" hall hall-2", 200), (" hall", 160)];

/// The classes of other entries, each with its font size and the least height of a cell. The
/// last makes an entry 42 pixels wide.
const FONTS: [(&str, i32, i32); 3] =
    [(" grand", 200, 400), (" ample", 160, 260), (" slim", 120, 0)];

/// The most letters of a term or a ballot.
pub(super) const NUMBER: usize = 5;

/// The letters in the entries.
#[derive(Clone, Copy)]
pub(super) struct CellStyle {
    pub class: &'static str,
    /// The fonts of a command, and of an entry's number.
    pub command: Font,
    pub number: Font,
    /// True if a term is labeled above the entry at which it begins.
    pub has_labels: bool,
    /// True if that entry has the term's number inside it instead.
    has_numbers: bool,
    /// False if the entries show only their numbers, so that more of them fit.
    pub has_commands: bool,
}

/// One index, or a run of indexes that are folded.
#[derive(Clone, Copy)]
pub(super) struct Column {
    pub first: u64,
    pub last: u64,
    pub is_folded: bool,
    pub is_after_fold: bool,
    pub x: i32,
    pub width: i32,
}

impl CellStyle {
    /// The fonts that the rows have room for, from the largest to the smallest.
    fn all(scene: &ShownScene, layout: &Layout) -> Vec<CellStyle> {
        let rows = layout.rows;
        let is_on_slide = scene.spec.is_on_slide;
        let has_labels = scene.has_log
            && rows.has_term_labels()
            && !is_on_slide
            && !values::hides_term_labels(scene, layout);
        let has_numbers = !has_labels && rows.mark - rows.log.0 >= 2_400;
        let font = |class, command, number| CellStyle {
            class,
            command: Font::mono(command),
            number: Font::mono(number),
            has_labels,
            has_numbers,
            has_commands: true,
        };

        let hall = HALL.into_iter().filter(|(_, size)| is_on_slide && size * 6 / 5 <= rows.cell());
        let hall = hall.map(|(class, it)| CellStyle { has_numbers: true, ..font(class, it, it) });
        let hall: Vec<CellStyle> = hall.collect();
        if !hall.is_empty() {
            return hall;
        }

        let fits =
            |height: i32| height == 0 || (rows.cell() >= height && layout.frame.width >= 1_000);
        let fonts = FONTS.into_iter().filter(|(_, _, height)| fits(*height));
        fonts.map(|(class, size, _)| font(class, size, (size - 40).max(120))).collect()
    }

    /// True if an entry shows its number before its command. On a slide, every entry does, and so
    /// does every value of a register.
    pub fn shows_number(self, node: &NodeScene, cell: &LogCell, is_after_fold: bool) -> bool {
        let before = || cell_of(node, cell.index.saturating_sub(1));
        let begins_term = || is_after_fold || before().is_none_or(|it| it.number != cell.number);
        self.has_numbers && (self.is_on_slide() || !node.has_log || begins_term())
    }

    /// The command that an entry shows.
    pub fn command_of(self, scene: &ShownScene, cell: &LogCell) -> String {
        written(if self.has_commands && !scene.spec.hides_commands { &cell.label } else { "" })
    }

    pub fn is_on_slide(self) -> bool {
        self.class.starts_with(" hall")
    }

    /// The font of an overwritten entry, which is lower than the others.
    pub fn struck(self) -> CellStyle {
        let (class, size) = if self.is_on_slide() { HALL[2] } else { (" slim", 120) };
        CellStyle { class, command: Font::mono(size), ..self }
    }

    /// The font in a cell that holds no entry.
    pub fn remark(self) -> Font {
        Font::inter(if self.is_on_slide() { self.command.size } else { 120 }, 600)
    }

    /// The width of an entry without its command, given the number that stands before that.
    pub fn around_command(self, number: &str) -> i32 {
        if number.is_empty() { self.command.size / 2 } else { PADDING + self.number.width(number) }
    }
}

/// A column for every index, in the largest font in which they all fit, if there is one.
pub(super) fn unfolded(
    scene: &ShownScene,
    layout: &Layout,
    right: i32,
) -> Option<(CellStyle, Vec<Column>)> {
    let fonts = CellStyle::all(scene, layout);
    let plan = |font: &CellStyle| Plan::new(scene, layout, right, *font);

    // Whole commands in small type say more than cut ones in large type.
    let whole = fonts.iter().map(|font| plan(font).uncut());
    let mut plans = whole.chain(fonts.last().map(plan));
    plans.find_map(|plan| Some((plan.font, plan.unfolded()?)))
}

/// The font and the columns of all logs, between the left edge of the logs and `right`. The font is
/// the largest in which no entry has to be folded.
pub(super) fn of(
    scene: &ShownScene,
    layout: &Layout,
    right: i32,
    selected: Option<Target>,
) -> (CellStyle, Vec<Column>) {
    if let Some(unfolded) = unfolded(scene, layout, right) {
        return unfolded;
    }
    let plan = |font| Plan::new(scene, layout, right, font);
    let fonts = CellStyle::all(scene, layout);

    // Logs that end in different terms are compared by their last entries, so those matter more
    // than the commands. In a small picture, the commands would come and go too often.
    let smallest = fonts[fonts.len() - 1];
    let full = plan(smallest).folded(selected);
    let keeps_commands = layout.frame.width < 860 || smallest.is_on_slide();
    if keeps_commands || shows_ends(scene, &full) || !end_in_different_terms(scene) {
        return (smallest, full);
    }

    let font = CellStyle { has_commands: false, ..smallest };
    let brief = plan(font).unfolded().unwrap_or_else(|| plan(font).folded(selected));
    if shows_ends(scene, &brief) { (font, brief) } else { (smallest, full) }
}

/// The last entry of each log.
fn last_entries(scene: &ShownScene) -> impl Iterator<Item = &LogCell> {
    scene.nodes.iter().filter_map(|node| log(node).last())
}

fn shows_ends(scene: &ShownScene, columns: &[Column]) -> bool {
    last_entries(scene).all(|cell| columns.iter().any(|it| !it.is_folded && it.first == cell.index))
}

fn end_in_different_terms(scene: &ShownScene) -> bool {
    let mut pairs = last_entries(scene).zip(last_entries(scene).skip(1));
    scene.has_log && pairs.any(|(one, next)| one.epoch != next.epoch)
}

/// The room for the columns, and what they hold.
struct Plan<'a> {
    scene: &'a ShownScene,
    font: CellStyle,
    left: i32,
    right: i32,
    /// The last index of any log.
    last: u64,
    /// The most letters of a command that a column is measured for.
    letters: i32,
}

/// An index, with the width of its column after another entry and after a fold.
type Shown = (u64, [i32; 2]);

impl<'a> Plan<'a> {
    fn new(scene: &'a ShownScene, layout: &Layout, right: i32, font: CellStyle) -> Plan<'a> {
        let left = layout.rows.log.0;
        let has_spare = scene.leadership.pointers.is_some() && right - left >= 2_400;
        let right = right - if has_spare { SPARE } else { 0 };
        let last = scene.nodes.iter().map(end).max().unwrap_or_default();
        Plan { scene, font, left, right, last, letters: LETTERS_CUT }
    }

    fn uncut(&self) -> Plan<'a> {
        Plan { letters: LETTERS_WHOLE, ..*self }
    }

    fn fold_width(&self) -> i32 {
        60 + self.font.remark().digits(count(self.last.to_string().len()).max(2) + 1)
    }

    fn measure(&self, index: u64) -> Shown {
        let Plan { scene, font, .. } = *self;
        let room = self.right - self.left;

        let letters = self.letters.max(if index == self.last { LETTERS_LATEST } else { 0 });
        let mut widths = [0; 2];
        for node in &scene.nodes {
            let Some(cell) = cell_of(node, index) else { continue };
            let number = shortened(&cell.number, NUMBER);
            let label = font.command.width(&font.command_of(scene, cell));
            for (is_after_fold, width) in [false, true].into_iter().zip(&mut widths) {
                let digits =
                    if font.shows_number(node, cell, is_after_fold) { &number } else { "" };
                let least = font.command.digits(if digits.is_empty() { LETTERS_LEAST } else { 3 });
                *width = (*width).max(match label {
                    // Entries that show only their terms are packed tightly, so that an exercise's
                    // whole log fits.
                    0 => ((room + GAP) / self.last.min(SHOWN) as i32 - GAP)
                        .min(440)
                        .max(font.command.width(&number) + 80),
                    _ => {
                        font.around_command(digits)
                            + label.clamp(least, font.command.digits(letters))
                    }
                });
            }
        }

        // An overwritten entry stands above its replacement, which may be much shorter.
        for mark in &scene.consequences.marks {
            if let Mark::Entry { index: lost, command, .. } = mark
                && *lost == index
                && font.has_commands
            {
                let small = font.struck().command;
                widths = widths
                    .map(|it| it.max(small.width(command).min(small.digits(self.letters)) + 60));
            }
        }

        let usual = font.around_command("") + font.command.digits(LETTERS_LEAST);
        let heading = Font::LABEL.width(&index.to_string());
        let limited = |width: i32| {
            let width = if width > 0 { width } else { usual };
            let most = if self.letters == LETTERS_WHOLE {
                i32::MAX
            } else {
                room - self.fold_width() - GAP
            };
            width.max(heading).min(most).max(160)
        };
        (index, widths.map(limited))
    }

    /// The columns that show these indexes, and fold all others.
    fn columns(&self, shown: &[Shown]) -> Vec<Column> {
        let mut all = Vec::new();
        let mut x = self.left;
        let mut add = |first, last, is_folded, is_after_fold, width| {
            all.push(Column { first, last, is_folded, is_after_fold, x, width });
            x += width + GAP;
        };

        let mut next = 1;
        for (index, widths) in shown.iter().copied().chain([(self.last + 1, [0; 2])]) {
            let is_after_fold = next < index;
            if is_after_fold {
                add(next, index - 1, true, false, self.fold_width());
            }
            if index <= self.last {
                add(index, index, false, is_after_fold, widths[usize::from(is_after_fold)]);
            }
            next = index + 1;
        }
        all
    }

    /// Shares the free space among the columns whose commands are cut, from the latest to the earliest.
    fn grown(&self, mut columns: Vec<Column>) -> Vec<Column> {
        if self.letters == LETTERS_WHOLE {
            return columns;
        }

        let mut free = columns.last().map_or(0, |it| self.right - it.x - it.width).max(0);
        for place in (0..columns.len()).rev() {
            let column = columns[place];
            if column.is_folded {
                continue;
            }
            let (_, widths) = self.uncut().measure(column.first);
            let growth = (widths[usize::from(column.is_after_fold)] - column.width).clamp(0, free);
            columns[place].width += growth;
            columns[place + 1..].iter_mut().for_each(|it| it.x += growth);
            free -= growth;
        }
        columns
    }

    fn fits(&self, shown: &[Shown]) -> bool {
        self.columns(shown).last().is_none_or(|it| it.x + it.width <= self.right)
    }

    /// A column for every index, if they all fit.
    fn unfolded(&self) -> Option<Vec<Column>> {
        let indexes = (self.last <= SHOWN).then_some(1..=self.last)?;
        let shown: Vec<Shown> = indexes.map(|index| self.measure(index)).collect();
        self.fits(&shown).then(|| self.grown(self.columns(&shown)))
    }

    /// The columns where only one fold fits beside an index. The fold of the earlier entries is left
    /// out, because the index tells their number.
    fn only(&self, index: u64) -> Vec<Column> {
        let mut all = self.columns(&[self.measure(index)]);
        all.retain(|it| it.first >= index);

        let shift = all[0].x - self.left;
        all.iter_mut().for_each(|it| it.x -= shift);
        all.retain(|it| it.x + it.width <= self.right);
        self.grown(all)
    }

    /// Columns for the indexes that matter, and then for as many of the latest as fit.
    fn folded(&self, selected: Option<Target>) -> Vec<Column> {
        let mut shown: Vec<Shown> = Vec::new();
        let mut show = |index: u64| {
            let Err(place) = shown.binary_search_by_key(&index, |it| it.0) else { return true };
            shown.insert(place, self.measure(index));
            let has_room = self.fits(&shown);
            if !has_room {
                shown.remove(place);
            }
            has_room
        };

        let exists =
            |it: &u64| (1..=self.last).contains(it) && self.scene.extras.window.contains(*it);
        for (rank, index) in that_matter(self.scene, selected).filter(exists).enumerate() {
            if !show(index) && rank == 0 {
                return self.only(index);
            }
        }
        (1..=self.last).rev().take(SHOWN as usize).all(show);
        self.grown(self.columns(&shown))
    }
}

/// The indexes that are shown before all others, the most important first.
fn that_matter(scene: &ShownScene, selected: Option<Target>) -> impl Iterator<Item = u64> {
    let selected = match selected {
        Some(Target::Cell(_, index)) => Some(index),
        _ => None,
    };
    let counted = scene.count.as_ref().and_then(|counted| counted.entry);
    let overwritten = scene.consequences.marks.iter().rev().filter_map(|mark| match mark {
        Mark::Entry { index, .. } => Some(*index),
        Mark::Tag { .. } => None,
    });
    let named = [selected, scene.index, counted].into_iter().flatten();

    // The longest log and the shortest say most about a repair.
    let mut ends: Vec<u64> = last_entries(scene).map(|cell| cell.index).collect();
    sort_by_number(&mut ends, |index| *index);
    let longest = ends.pop();

    let pointers = scene.nodes.iter().filter_map(|node| pointers::of(scene, node));
    let next = pointers.map(|[_, (_, next)]| next);
    named.chain(overwritten).chain(divergence(scene)).chain(longest).chain(ends).chain(next)
}

/// The first index at which a log has another entry than the longest log.
fn divergence(scene: &ShownScene) -> Option<u64> {
    let longest = log(scene.nodes.iter().max_by_key(|node| end(node))?);
    let firsts = scene.nodes.iter().filter_map(|node| {
        let mut cells = log(node).iter();
        cells.find(|it| cell_at(longest, it.index).is_some_and(|own| !scene.is_same_entry(own, it)))
    });
    firsts.map(|cell| cell.index).min()
}
