//! A GIF frame that holds only the pixels that have changed.

use gif::{DisposalMethod, Frame};
use std::cmp::Reverse;
use std::collections::BTreeMap;

type Pixel = [u8; 4];

/// The color index of a pixel that keeps its color.
const UNCHANGED: u8 = 0;

/// The frame that turns one RGBA image into another of the same size.
pub fn changed_frame(before: &[u8], after: &[u8], width: u16) -> Frame<'static> {
    frame(&changes(before.as_chunks().0, after.as_chunks().0, width.into()))
}

/// The column, the row and the new color of each pixel that differs.
fn changes(before: &[Pixel], after: &[Pixel], width: usize) -> Vec<(u16, u16, Pixel)> {
    let mut all = Vec::new();
    for (y, (old, new)) in before.chunks(width).zip(after.chunks(width)).enumerate() {
        if old != new {
            all.extend(
                (0..width).filter(|x| old[*x] != new[*x]).map(|x| (x as u16, y as u16, new[x])),
            );
        }
    }
    all
}

/// The smallest frame that has these pixels. Its palette has their most frequent colors, so flat areas keep their exact color. The
/// library's own quantizer is made for photographs, and would leave a tinted trail behind every message.
fn frame(changes: &[(u16, u16, Pixel)]) -> Frame<'static> {
    let mut counts = BTreeMap::<Pixel, usize>::new();
    for run in changes.chunk_by(|one, other| one.2 == other.2) {
        *counts.entry(run[0].2).or_default() += run.len();
    }
    let mut palette = Vec::from_iter(counts.keys().copied());
    palette.sort_by_key(|it| Reverse(counts[it]));
    palette.truncate(255);

    let nearest = |color: &Pixel| {
        let distance = |other: &Pixel| {
            (0..3).map(|it| u32::from(color[it].abs_diff(other[it])).pow(2)).sum::<u32>()
        };
        (1..=255).zip(&palette).min_by_key(|it| distance(it.1)).map_or(UNCHANGED, |it| it.0)
    };
    let indexes = BTreeMap::from_iter(counts.keys().map(|it| (it, nearest(it))));

    let left = changes.iter().map(|it| it.0).min().unwrap_or(0);
    let width = changes.iter().map(|it| it.0).max().unwrap_or(0) - left + 1;
    let top = changes.first().map_or(0, |it| it.1);
    let height = changes.last().map_or(0, |it| it.1) - top + 1;
    let mut buffer = vec![UNCHANGED; usize::from(width) * usize::from(height)];
    for (x, y, color) in changes {
        buffer[usize::from(y - top) * usize::from(width) + usize::from(x - left)] = indexes[color];
    }

    let colors = [[0; 4]].iter().chain(&palette).flat_map(|it| &it[..3]);
    Frame {
        left,
        top,
        width,
        height,
        dispose: DisposalMethod::Keep,
        transparent: Some(UNCHANGED),
        palette: Some(colors.copied().collect()),
        buffer: buffer.into(),
        ..Frame::default()
    }
}
