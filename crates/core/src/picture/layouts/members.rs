//! Draws the outlines around a ring's voters.

use crate::picture::marks::quorum;
use crate::picture::parts::key::voters::{class, outlines, words};
use crate::picture::parts::layout::{Layout, count};
use crate::picture::shown::ShownScene;
use crate::picture::{Form, Point, Shape};

/// The distance from a node's timer to the first outline, and from one outline to the next.
const FIRST_GAP: i32 = 10;
const GAP: i32 = 55;

pub(super) fn shapes(scene: &ShownScene, layout: &Layout) -> Vec<Shape> {
    let outlines = outlines(scene);
    let mut all = Vec::new();
    for (index, outline) in outlines.iter().enumerate() {
        let voters = Vec::from_iter(outline.voters.iter().map(|voter| voter.index()));
        let distance = layout.outer() + FIRST_GAP + GAP * count(index);
        let form = Form::Path { data: quorum::around(&voters, &layout.places, distance) };
        let shape =
            Shape::new(format!("voters{index}"), class(index, &outlines), Point::default(), form);
        let label = format!("{} ({})", words(outline), scene.spelled(outline.voters));
        all.push(shape.labelled("img", label));
    }
    all
}
