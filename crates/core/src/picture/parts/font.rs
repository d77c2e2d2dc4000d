//! Measures, fits and wraps text, from the metrics of the fonts that the page ships.
//!
//! Nothing asks the browser, so a picture is the same on every machine. Kerning and Inter's narrower
//! display sizes are ignored, so a large text is up to a tenth narrower than it is measured.

mod advances;
#[cfg(test)]
mod tests;

use advances::{EM, INTER, MONO};
use quorarium_engine::wording::is_wide;

/// A typeface at one size and weight, which must agree with the style sheets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Font {
    /// The font size, in tenths of a pixel.
    pub size: i32,
    /// The weight of Inter, or `None` for JetBrains Mono, whose widths do not depend on it.
    weight: Option<i32>,
}

impl Font {
    /// The smallest text in a picture, regular and bold.
    pub(crate) const LABEL: Font = Font::inter(120, 400);
    pub(crate) const STRONG: Font = Font::inter(120, 650);
    /// The title of a card, a list or a side of a partition.
    pub const TITLE: Font = Font::inter(130, 650);
    /// The text on a token or a badge.
    pub const CODE: Font = Font::mono(120);
    /// A value in a cell.
    pub(crate) const VALUE: Font = Font::mono(125);

    pub const fn inter(size: i32, weight: i32) -> Font {
        Font { size, weight: Some(weight) }
    }

    pub const fn mono(size: i32) -> Font {
        Font { size, weight: None }
    }

    /// The width of a text, in tenths of a pixel.
    pub fn width(self, text: &str) -> i32 {
        self.scaled(text.chars().map(|letter| self.advance(letter)).sum())
    }

    /// The width of a text in whole pixels, for a chart.
    pub fn pixels(self, text: &str) -> i32 {
        (self.width(text) + 9) / 10
    }

    /// The width of the widest of these texts.
    pub fn widest(self, texts: impl IntoIterator<Item = impl AsRef<str>>) -> i32 {
        texts.into_iter().map(|text| self.width(text.as_ref())).max().unwrap_or_default()
    }

    /// The width of this many digits, for a place that must not change with its text.
    pub fn digits(self, count: i32) -> i32 {
        self.scaled(self.advance('4') * i64::from(count))
    }

    /// The text, or as much of it as fits before an ellipsis.
    pub fn fit(self, text: &str, room: i32) -> String {
        if self.prefix(text, room) == text {
            return text.to_string();
        }
        match room - self.width("…") {
            ..0 => String::new(),
            rest => format!("{}…", self.prefix(text, rest).trim_end()),
        }
    }

    /// Shortens a name by removing its middle if necessary, because the names in a series differ at their ends.
    pub(in crate::picture) fn squeeze(self, name: &str, room: i32) -> String {
        if self.width(name) <= room {
            return name.to_string();
        }
        let end = name.char_indices().nth_back(1).map_or(name, |(index, _)| &name[index..]);
        self.fit(name, room - self.width(end)) + end
    }

    /// Wraps a text between words. A word that is longer than a line sticks out.
    pub(crate) fn wrap_words(self, text: &str, room: i32) -> Vec<String> {
        wrap_where(text, &|line| self.width(line) <= room)
    }

    /// Wraps a text, and breaks a word that is longer than a line.
    pub fn wrap(self, text: &str, room: i32) -> Vec<String> {
        let mut lines = Vec::new();
        for line in self.wrap_words(text, room) {
            let mut rest = line.as_str();
            while let Some(first) = rest.chars().next() {
                let end = self.prefix(rest, room).len().max(first.len_utf8());
                lines.push(rest[..end].to_string());
                rest = &rest[end..];
            }
        }
        lines
    }

    /// The longest start of a text that fits.
    fn prefix(self, text: &str, room: i32) -> &str {
        let mut advances = 0;
        for (index, letter) in text.char_indices() {
            advances += self.advance(letter);
            if self.scaled(advances) > room {
                return &text[..index];
            }
        }
        text
    }

    fn scaled(self, advances: i64) -> i32 {
        // The limit keeps a sum of several widths from overflowing.
        ((advances * i64::from(self.size) + EM - 1) / EM).min(1 << 24) as i32
    }

    /// The width of a letter, in parts of [`EM`].
    fn advance(self, letter: char) -> i64 {
        let letter = letter.max(' ');
        let run = INTER.iter().rfind(|(first, _)| *first <= letter);
        let shipped = run.and_then(|(first, all)| all.get(letter as usize - *first as usize));
        if let Some((pair, weight)) = shipped.zip(self.weight) {
            let [regular, bold] = pair.map(i64::from);
            return regular + ((bold - regular) * i64::from(weight - 400) + 150) / 300;
        }

        // Other letters come from the reader's system, so their widths are generous.
        match letter {
            '\u{300}'..='\u{36f}'
            | '\u{200b}'..='\u{200f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{fe00}'..='\u{fe0f}' => 0,
            ..'\u{900}' | '\u{1e00}'..'\u{2300}' if self.weight.is_none() => MONO,
            // Small letters of alphabets such as Greek, Cyrillic, Hebrew and Arabic.
            ..'\u{900}' | '\u{1e00}'..'\u{2000}' if !letter.is_uppercase() => EM * 3 / 4,
            // Symbols and emoji.
            '\u{2300}'..'\u{2c00}' | '\u{1f000}'..'\u{20000}' => EM * 7 / 5,
            _ => EM,
        }
    }
}

/// Wraps a text between words into the longest lines that pass a test.
pub(super) fn wrap_where(text: &str, fits: &dyn Fn(&str) -> bool) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        let (mut rest, mut gap) = (word, " ");
        while !rest.is_empty() {
            let (piece, after) = rest.split_at(first_break(rest));
            match lines.last_mut().map(|line| (format!("{line}{gap}{piece}"), line)) {
                Some((longer, line)) if fits(&longer) => *line = longer,
                _ => lines.push(piece.to_string()),
            }
            (rest, gap) = (after, "");
        }
    }
    lines
}

/// The first place at which a line may end in a text without spaces. Chinese breaks between any two characters, except that
/// punctuation stays with the words that it opens or closes.
fn first_break(text: &str) -> usize {
    let mut neighbors = text.chars().zip(text.char_indices().skip(1));
    let place = neighbors.find(|&(before, (_, after))| {
        (is_wide(before) || is_wide(after))
            && !"（《「『【“(".contains(before)
            && !"，。、：；？！）》」』】”…,.:;?!)".contains(after)
    });
    place.map_or(text.len(), |(_, (index, _))| index)
}
