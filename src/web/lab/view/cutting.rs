//! Adds to a picture what cutting and healing by hand need: the preview of a stroke, and the places where a click heals.

use super::drag;
use super::stroke::Cut;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::picture::{Anchor, Form, Frame, Length, Point, Shape, px};
use quorarium_core::scene::Scene;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::translation::{displayed, tr};
use quorarium_engine::wording::{list_comma, width_in_letters};

/// The height of the tag, the width of an average letter on it, and its distance from the stroke.
const TAG_HEIGHT: Length = px(32);
const LETTER: Length = px(8);
const TAG_DISTANCE: Length = px(16);

/// The distance from the top of the tag to the baseline of its words.
const BASELINE: Length = px(21);

/// Draws a stroke, marks the links that it will cut, and says so in a tag.
pub fn preview(
    shapes: &mut Vec<Shape>,
    stroke: &[Point],
    cut: Option<Cut>,
    scene: &Scene,
    frame: Frame,
) {
    for class in ["stroke stroke-glow", "stroke"] {
        let form = Form::Path { data: drag::path(stroke) };
        shapes.push(Shape::new(class, class, Point::default(), form));
    }
    let Some(cut) = cut else { return };

    let is_in = |nodes: NodeSet, place: usize| nodes.iter().any(|node| node.index() == place);
    let joins = |one, other| is_in(cut.side, one) && is_in(cut.rest, other);
    for shape in shapes.iter_mut() {
        if let Ok(Target::Link(from, to)) = shape.key.parse()
            && (joins(from, to) || joins(to, from))
        {
            shape.class.push_str(" severed");
        }
    }

    let names = |nodes: NodeSet| {
        Vec::from_iter(nodes.iter().map(|node| displayed(&scene.nodes[node.index()].name)))
            .join(list_comma())
    };
    let (side, rest) = (names(cut.side), names(cut.rest));
    let words = match cut.is_partition {
        true => tr!("Release to cut off {side}", side),
        false if cut.rest.len() > 1 => {
            tr!("Release to cut the links between {side} and {rest}", side, rest)
        }
        false => tr!("Release to cut the link between {side} and {rest}", side, rest),
    };
    shapes.push(tag(words, stroke, frame));
}

/// Draws words above a stroke, or else below it, so that they cover neither the stroke nor the nodes inside it.
fn tag(words: String, stroke: &[Point], frame: Frame) -> Shape {
    let [right, bottom] = [frame.width, frame.height].map(|pixels| px(pixels as i32).0);
    let width = LETTER.0 * width_in_letters(&words) as i32 + TAG_HEIGHT.0;
    let pointer = stroke.last().map_or(0, |point| point.x.0);
    let left = (pointer - width / 2).min(right - width).max(0);

    let heights = || stroke.iter().map(|point| point.y.0);
    let above = heights().min().unwrap_or_default() - TAG_DISTANCE.0 - TAG_HEIGHT.0;
    let below = heights().max().unwrap_or_default() + TAG_DISTANCE.0;
    let top = if above < 0 { below } else { above }.min(bottom - TAG_HEIGHT.0).max(0);

    let corner = Length(TAG_HEIGHT.0 / 2);
    let pill = Form::Rect { width: Length(width), height: TAG_HEIGHT, corner };
    let parts = vec![
        Shape::new("pill", "", Point::default(), pill),
        Shape::text("words", "", Point::new(width / 2, BASELINE.0), Anchor::Middle, words),
    ];
    Shape::new("outcome", "stroke-tag", Point::new(left, top), Form::Group { parts })
}

/// Makes a click on a cut link or on a wall heal it. A wall may be among the shapes `beside` the nodes.
pub fn offer_healing(shapes: &mut Vec<Shape>, beside: &[Shape], scene: &Scene) {
    if scene.cuts.is_empty() {
        return;
    }
    let button = |statement: &str, class: &str, parts: Vec<Shape>| {
        Shape::new(format!("do {statement}"), class, Point::default(), Form::Group { parts })
    };

    // The link keeps its own key, so that the keyboard and a right click still open its inspector.
    for shape in shapes.iter_mut() {
        if let (Ok(Target::Link(from, to)), Form::Group { parts }) =
            (shape.key.parse(), &mut shape.form)
            && (scene.cuts.contains(&(from, to)) || scene.cuts.contains(&(to, from)))
        {
            let statement = format!("heal {}-{}", scene.nodes[from].name, scene.nodes[to].name);
            *parts = vec![button(&statement, "heals", std::mem::take(parts))];
        }
    }

    let mut walls = Vec::new();
    copy_walls(shapes, &mut walls);
    copy_walls(beside, &mut walls);

    // A node or a message that lies on a wall still gets its own clicks.
    let is_object = |shape: &Shape| {
        matches!(shape.key.parse(), Ok(Target::Node(_) | Target::Message(_) | Target::Client(_)))
    };
    let below_objects = shapes.iter().position(is_object).unwrap_or(shapes.len());
    shapes.insert(below_objects, button("heal", "heals walls", walls));
}

/// Copies each wall, for the style sheet to make it wide enough to hit. The thin walls between logs would cover entries.
fn copy_walls(shapes: &[Shape], walls: &mut Vec<Shape>) {
    for Shape { class, at, form, .. } in shapes {
        if let Form::Group { parts } = form {
            copy_walls(parts, walls);
        } else if matches!(class.as_str(), "barrier" | "barrier bent") {
            walls.push(Shape::new(walls.len().to_string(), "", *at, form.clone()));
        }
    }
}
