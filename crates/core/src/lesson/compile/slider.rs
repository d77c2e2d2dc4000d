//! Compiles a `slider` block.

use super::super::{Block, Slider, SliderValue};
use super::blocks::{BlockReader, before_statements};
use super::lines;
use serde::Deserialize;
use std::ops::{Range, RangeInclusive};
use toml::Spanned;

/// The numbers of values whose labels fit side by side on a phone.
const VALUES: RangeInclusive<usize> = 2..=7;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct SliderText {
    label: String,
    /// Each value has a label and statements, and may have a reading of its own.
    values: Spanned<Vec<Spanned<Vec<Spanned<String>>>>>,
    /// The statements that follow those of every value.
    then: Option<Spanned<String>>,
    reading: Option<Spanned<String>>,
}

impl BlockReader<'_> {
    pub(super) fn slider(&mut self, read: SliderText, text: &str, line: u32) -> Block {
        let at = |span: Range<usize>| line + 1 + lines(text, span.start);
        self.reject_on_multi_raft("slider", line);
        if !VALUES.contains(&read.values.get_ref().len()) {
            let message = format!("a slider needs {} to {} values", VALUES.start(), VALUES.end());
            self.complain(at(read.values.span()), message);
        }
        if let Some(then) = &read.then {
            self.moves(then.get_ref(), before_statements(then, text, line));
        }
        let then = read.then.as_ref().map_or("", |it| it.get_ref());
        let mut values = Vec::new();
        for value in read.values.get_ref() {
            let (label, moves, reading) = match (&value.get_ref()[..], &read.reading) {
                ([label], Some(reading)) => (label, None, reading),
                ([label, moves], Some(reading)) | ([label, moves, reading], _) => {
                    (label, Some(moves), reading)
                }
                _ => {
                    let message = "write a value as [\"label\", \"statements\", \"reading\"], or leave out its reading and give the slider a `reading`";
                    self.complain(at(value.span()), message);
                    continue;
                }
            };
            match moves {
                Some(moves) => self.moves(moves.get_ref(), before_statements(moves, text, line)),
                None if values
                    .iter()
                    .any(|earlier: &SliderValue| earlier.statements.is_empty()) =>
                {
                    let message = "a slider rests at only one value: give this one statements";
                    self.complain(at(value.span()), message);
                }
                None => {}
            }

            let statements = moves.map(|moves| format!("{}\n{then}", moves.get_ref()));
            values.push(SliderValue {
                label: label.get_ref().clone(),
                statements: statements.unwrap_or_default(),
                reading: self.text(reading.get_ref(), at(reading.span())),
            });
        }
        Block::Slider(Slider { label: read.label, values })
    }
}
