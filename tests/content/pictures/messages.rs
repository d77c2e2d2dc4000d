//! Checks that every message has a labeled card, and that no card covers a node, a text or another card.

use super::fonts::Fonts;
use super::walk::Picture;
use quorarium::protocol::cluster::NodeId;
use quorarium::protocol::time::Micros;
use quorarium::render::layout::{Bounds, Layout};
use quorarium::render::{Form, Shape};
use quorarium::session::scene::Scene;

/// Checks a paused picture at its step, and halfway to the next one.
pub fn check(picture: &Picture) -> Vec<String> {
    let (scene, layout) = (picture.scene, picture.layout());
    let look = Look { scene, layout: &layout, fonts: picture.fonts, class: picture.class };
    let mut wrong = look.check(&picture.shapes, scene.messages.len());
    let next =
        picture.session.next_due().filter(|due| *due > scene.now && !scene.messages.is_empty());
    if let Some(next) = next {
        let halfway = picture.shapes_at(Micros(scene.now.0.midpoint(next.0)));
        wrong.extend(look.check(&halfway, scene.messages.len()));
    }
    wrong
}

/// The cards among these shapes, each with its bounds.
pub fn cards(shapes: &[Shape]) -> Vec<(&Shape, Bounds)> {
    let bounds = |card: &Shape| {
        let Form::Group { parts } = &card.form else { return None };
        match parts.iter().find(|part| part.class == "bx")?.form {
            Form::Rect { width, height, .. } => Some(Bounds::around(card.at, width.0, height.0)),
            _ => None,
        }
    };
    let cards = shapes.iter().filter(|shape| shape.key.starts_with("message-"));
    cards.map(|card| (card, bounds(card).expect("a card has a box"))).collect()
}

/// What is needed to judge the cards of a picture.
pub struct Look<'a> {
    pub scene: &'a Scene,
    pub layout: &'a Layout,
    pub fonts: &'a Fonts,
    pub class: &'a str,
}

impl Look<'_> {
    /// Checks shapes that should show this many messages.
    pub fn check(&self, shapes: &[Shape], messages: usize) -> Vec<String> {
        let (cards, mut wrong, mut shown) = (cards(shapes), Vec::new(), 0);
        let texts =
            if cards.is_empty() { Vec::new() } else { self.fonts.texts(shapes, self.class) };
        for (number, (card, bounds)) in cards.iter().enumerate() {
            let own = || texts.iter().filter(|text| text.owner == card.key);
            let label = own().map(|text| &*text.text).collect::<Vec<_>>().join(" ");
            let mut complain = |what: &str| wrong.push(format!("the card \"{label}\" {what}"));
            shown += own().find_map(|text| stack_size(&text.text)).unwrap_or(1);
            if label.is_empty() {
                complain("has no label");
            }
            if !bounds.is_in(self.layout.frame) {
                complain("leaves the picture");
            }
            if own().any(|it| it.bounds.left < bounds.left || it.bounds.right > bounds.right) {
                complain("is too narrow for its text");
            }
            if cards[..number].iter().any(|(_, other)| other.meets(bounds)) {
                complain("covers another card");
            }
            for text in texts.iter().filter(|it| it.owner != card.key && it.bounds.meets(bounds)) {
                complain(&format!("covers \"{}\"", text.text));
            }
            for (index, node) in self.scene.nodes.iter().enumerate() {
                let has_figure = !self.layout.without_figure.contains(NodeId(index as u8));
                if has_figure && self.layout.body(index).meets(bounds) {
                    complain(&format!("covers node {}", node.name));
                }
            }
        }
        if shown != messages {
            wrong.push(format!("the cards show {shown} of {messages} messages"));
        }
        wrong
    }
}

/// The number of messages in a stack that is marked "×3" or "+2 more".
fn stack_size(mark: &str) -> Option<usize> {
    let others = || mark.strip_prefix('+')?.strip_suffix(" more")?.parse::<usize>().ok();
    mark.strip_prefix('×').and_then(|all| all.parse().ok()).or_else(|| Some(others()? + 1))
}
