//! Generates the labeled picture of `docs/lab.md`. Each label finds its shape, so it follows a change of layout.

use super::reading::read;
use crate::support::generated;
use quorarium_core::picture::layouts::stage;
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
use quorarium_core::picture::markup::svg;
use quorarium_core::picture::parts::layout::Beside;
use quorarium_core::picture::parts::viewpoint::{Seen, StageParams};
use quorarium_core::picture::{Anchor, Form, Frame, Point, Shape, px};
use quorarium_core::session::reporting::runner::end_of_scenario;

const STAGE: Frame = Frame { width: 1_040, height: 540 };

/// The height of the row of labels above the stage, in pixels.
const MARGIN: i32 = 50;

const STYLE: &str = ":root{--font-ui:Inter,Helvetica,Arial,sans-serif;--font-display:var(--font-ui);\
    --font-mono:'JetBrains Mono',Menlo,Consolas,monospace}.paper{fill:var(--stage)}\
    .callout{font-size:19px;font-weight:600;fill:#a3216e!important}.callout-line{stroke:#a3216e;stroke-width:1.5}";

type Line = [(i32, i32); 2];

/// Each label, the key or the text of its shape, and the pixels from that shape to both ends of its line.
const LABELS: [(&str, &str, Line); 7] = [
    ("Client", "c1", [(0, -22), (0, -44)]),
    ("Follower", "node-0", [(0, -48), (0, -86)]),
    ("Message", "message-23", [(3, -16), (18, -84)]),
    ("Leader", "node-1", [(8, -53), (16, -90)]),
    ("Tally", "3 of 5", [(36, -28), (36, -50)]),
    ("A's log", "cell-0-2", [(64, 18), (110, 18)]),
    ("In the quorum", "cell-1-2", [(80, 18), (110, 18)]),
];

/// The position of the first shape with this key or this text, in tenths of a pixel.
fn find(shapes: &[Shape], name: &str) -> Option<(i32, i32)> {
    shapes.iter().find_map(|shape| {
        let (x, y) = match &shape.form {
            _ if shape.key == name => (0, 0),
            Form::Text { text, .. } if text == name => (0, 0),
            Form::Group { parts } => find(parts, name)?,
            _ => return None,
        };
        Some((shape.at.x.0 + x, shape.at.y.0 + y))
    })
}

#[test]
fn the_picture_of_the_lab_is_up_to_date() {
    let file = "tests/data/manual-picture.scenario";
    let scene = end_of_scenario(&read(file), file).unwrap().shown_scene();
    let params =
        StageParams { frame: STAGE, clock: scene.now, selected: None, beside: Beside::All };
    let mut parts = stage::of(&scene).picture(&scene, Seen::default(), params);

    // The sender of the deciding reply keeps its card, although a link passes close by.
    let (sender, card) = (find(&parts, "node-4").unwrap(), find(&parts, "Success").unwrap());
    assert!(card.0.abs_diff(sender.0) < 1_000 && card.1 < sender.1, "the card is at {card:?}");

    for (label, name, ends) in LABELS {
        let (x, y) = find(&parts, name).unwrap_or_else(|| panic!("the picture has no {name}"));
        let [from, to] = ends.map(|(right, down)| Point::new(x + 10 * right, y + 10 * down));
        let (at, anchor) = match from.y == to.y {
            true => (Point::new(to.x.0 + 60, to.y.0 + 60), Anchor::Start),
            false => (Point::new(to.x.0, to.y.0 - 70), Anchor::Middle),
        };
        parts.push(Shape::new(format!("{label} line"), "callout-line", from, Form::Line { to }));
        parts.push(Shape::text(label, "callout", at, anchor, label));
    }

    let frame = Frame { height: STAGE.height + MARGIN as u32, ..STAGE };
    let [width, height] = [frame.width, frame.height].map(|it| px(it as i32));
    let paper = Form::Rect { width, height, corner: px(0) };
    let shapes = [
        Shape::new("paper", "paper", Point::default(), paper),
        Shape::new("stage", "", Point::new(0, 10 * MARGIN), Form::Group { parts }),
    ];
    let style = stylesheet(Theme::Light) + STYLE;
    generated::check("docs/lab.svg", &svg::styled(&shapes, frame, &scene.headline, &style));
}
