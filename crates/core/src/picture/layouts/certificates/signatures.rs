//! Draws one certificate: a place for each signature that it needs, and how far it has come.

use super::columns::Column;
use crate::picture::parts::sign::initial;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Length, Point, Shape};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::inspect::Signatures;
use quorarium_engine::translation::tr;

/// Draws a node's certificate in the color of its view. Without one, all places are empty.
pub fn shape(
    scene: &ShownScene,
    owner: usize,
    column: &Column,
    certificate: Option<&Signatures>,
) -> Shape {
    let subject = column.subject;
    let signers = certificate.map_or(NodeSet::EMPTY, |it| it.signers);
    let primary = certificate.and_then(|it| it.primary);

    // The PrePrepare comes first, and then the node's own signature.
    let others = signers - primary.into_iter().collect();
    let own = others & NodeId(owner as u8).into();
    let counted = primary.into_iter().chain(own.iter()).chain((others - own).iter());
    let look = if subject.title == "Commit" { "solid" } else { "" };
    let dissenters = certificate.into_iter().flat_map(|it| it.dissenters.iter());
    let mut signatures =
        counted.map(|node| (node, look)).chain(dissenters.map(|node| (node, "dissent")));

    let mut parts: Vec<Shape> = (0..subject.needed)
        .map(|position| place(scene, column, position, signatures.next()))
        .collect();
    if column.plus() > 0 {
        let x = (column.place(0) + 2 * column.radius + column.place(1)) / 2;
        parts.push(Shape::text("plus", "axis", Point::new(x, 40), Anchor::Middle, "+"));
    }
    parts.extend(certificate.filter(|_| column.has_words).and_then(|it| status(column, it)));

    let hue = scene.hue(certificate.map(|it| it.epoch).unwrap_or_default());
    Shape::new(subject.title, hue, Point::default(), Form::Group { parts })
}

/// Draws one place with the initial of its signer. A vote that does not count is struck out.
fn place(
    scene: &ShownScene,
    column: &Column,
    position: usize,
    signature: Option<(NodeId, &str)>,
) -> Shape {
    let radius = column.radius;
    let mut parts = vec![if position == 0 && column.subject.has_pre_prepare() {
        let half = radius - 10;
        Shape::new("disc", "disc", Point::new(-half, -half), Form::rect(2 * half, 2 * half, 40))
    } else {
        Shape::new("disc", "disc", Point::default(), Form::Circle { radius: Length(radius) })
    }];

    if let Some((node, look)) = signature {
        let letter = initial(&scene.nodes[node.index()].name);
        parts.push(Shape::text("initial", "", Point::new(0, 44), Anchor::Middle, letter));
        if look == "dissent" {
            let reach = radius * 7 / 10;
            let form = Form::Line { to: Point::new(reach, -reach) };
            parts.push(Shape::new("strike", "strike", Point::new(-reach, reach), form));
        }
    }

    let class = format!("signed {}", signature.map_or("empty", |(_, look)| look));
    let at = Point::new(column.place(position) + radius, 0);
    Shape::new(format!("place{position}"), class.trim_end(), at, Form::Group { parts })
}

/// Says that a certificate is complete, or how many signatures it lacks.
fn status(column: &Column, certificate: &Signatures) -> Option<Shape> {
    let missing = certificate.needed.saturating_sub(certificate.signers.len());
    let (class, words) = match (certificate.is_complete, missing) {
        (true, _) if column.subject.has_pre_prepare() => ("certified", tr!("prepared").to_string()),
        (true, _) if column.subject.title == "Commit" => {
            ("certified", tr!("committed").to_string())
        }
        (true, _) => ("certified", tr!("complete").to_string()),
        (false, 0) => return None,
        (false, missing) => ("lacking", tr!("needs {missing} more", missing)),
    };

    let at = Point::new(column.end_of_signatures() + 120, 46);
    Some(Shape::text("status", class, at, Anchor::Start, words))
}
