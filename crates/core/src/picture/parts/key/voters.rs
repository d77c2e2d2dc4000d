//! Names the outlines around a ring's voters. They appear if nodes use different configurations, or if a server does not vote.

use super::{Key, Sample};
use crate::picture::shown::ShownScene;
use crate::picture::shown::configurations::Outline;
use crate::picture::{Form, Point, Shape};

/// The size of an outline's sample in the key.
const SAMPLE: (i32, i32) = (160, 120);

pub(in crate::picture) fn outlines(scene: &ShownScene) -> Vec<Outline> {
    let servers = scene.nodes_where(|node| node.program.is_none());
    let mut all = scene.outlines();
    if matches!(&all[..], [only] if only.voters == servers) {
        all.clear();
    }
    all
}

/// Two outlines can have the same color, so each has a stroke of its own.
pub(in crate::picture) fn class(index: usize, outlines: &[Outline]) -> &'static str {
    ["voters", "voters earlier", "voters earliest"][outlines.len() - 1 - index]
}

pub(in crate::picture) fn words(outline: &Outline) -> String {
    match outline.share() {
        Some(share) => format!("{}: {share}", outline.title),
        None => outline.title.clone(),
    }
}

/// Names each outline in the key, with its count.
pub(super) fn add_to_key(scene: &ShownScene, key: &mut Key) {
    let (outlines, (width, height)) = (outlines(scene), SAMPLE);
    for (index, outline) in outlines.iter().enumerate() {
        let (corner, form) = (Point::new(0, -height / 2), Form::rect(width, height, height / 3));
        let sample = Shape::new("sample", class(index, &outlines), corner, form);
        key.add(Sample::Own(vec![sample], width), words(outline));
    }
}
