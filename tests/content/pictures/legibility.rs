//! Checks that no text is too small, leaves the picture, or overlaps other text or a node.

use super::fonts::Text;
use super::messages::token_keys;
use super::walk::Picture;
use quorarium_core::picture::parts::layout::Bounds;
use quorarium_core::picture::parts::target::Target;
use quorarium_engine::protocol::cluster::NodeId;

/// The smallest font size, in pixels.
const SMALLEST: f32 = 12.0;

pub fn check(picture: &Picture) -> Vec<String> {
    let texts = picture.fonts.texts(&picture.shapes, picture.class);
    let layout = picture.layout();
    // A token passes over whatever is in its way.
    let tokens = token_keys(&picture.shapes);
    let is_on_token = |text: &Text| tokens.contains(&text.owner);
    // This square lies inside every figure, even a diamond.
    let side = layout.radius * 11 / 10;
    let figures: Vec<(usize, Bounds)> = (layout.places.iter().enumerate())
        .filter(|(node, _)| !layout.without_figure.contains(NodeId(*node as u8)))
        .map(|(node, place)| (node, Bounds::around(*place, side, side)))
        .collect();
    let mut wrong = Vec::new();
    for (number, one) in texts.iter().enumerate() {
        let mut complain = |what: &str| {
            let kind = one.owner.trim_end_matches(|it: char| it.is_ascii_digit() || it == '-');
            wrong.push(format!("\"{}\" ({kind}) {what}", one.text));
        };
        if one.size < SMALLEST {
            complain("is too small");
        }
        if !one.bounds.is_in(picture.params.frame) {
            complain("leaves the picture");
        }
        if is_on_token(one) {
            continue;
        }

        let overlaps = |other: &&Text| other.bounds.meets(&one.bounds) && !is_on_token(other);
        for other in texts[..number].iter().filter(overlaps) {
            complain(&format!("overlaps \"{}\"", other.text));
        }
        for (node, _) in figures.iter().filter(|(_, figure)| figure.meets(&one.bounds)) {
            let shape = picture.shapes.iter().find(|shape| shape.key == one.owner);
            if shape.and_then(|it| it.owner()) != Some(Target::Node(*node)) {
                complain(&format!("overlaps node {}", picture.scene.nodes[*node].name));
            }
        }
    }
    wrong
}
