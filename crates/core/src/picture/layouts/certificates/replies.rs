//! The column of the replies that a client has received: a tick for each while they match, and
//! their results while they differ.

use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Bounds, Rows};
use crate::picture::parts::node::shortened;
use crate::picture::parts::viewpoint::Seen;
use crate::picture::parts::{count, tally};
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Point, Shape};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::headline::Count;
use quorarium_engine::translation::tr;

/// The most letters of a result.
const LETTERS: usize = 6;

/// The least width of the results, which their heading needs.
const WIDTH_LEAST: i32 = 340;

fn right(rows: Rows) -> i32 {
    rows.mark + rows.table.sign
}

/// The width of the results, if the replies differ.
fn width(scene: &ShownScene) -> Option<i32> {
    let results = scene.extras.differing_replies.iter();
    let longest =
        results.map(|(_, result)| Font::VALUE.width(&shortened(result, LETTERS))).max()?;
    Some((longest + 120).max(WIDTH_LEAST))
}

/// Where the logs and the certificates end, so that they leave room for the results.
pub fn right_of_logs(scene: &ShownScene, rows: Rows) -> i32 {
    width(scene).map_or(rows.log.1, |width| rows.log.1.min(right(rows) - width - 60))
}

/// Draws the column, if the replies differ or the tally counts them.
pub fn shape(scene: &ShownScene, counted: Option<&Count>, rows: Rows, seen: Seen) -> Option<Shape> {
    let mut parts = match width(scene) {
        Some(width) => results(scene, rows, width),
        None => signs(scene, counted.filter(|it| it.client.is_some())?, rows, seen),
    };

    let at = Point::new(right(rows) + 30, rows.indexes());
    parts.push(Shape::text("heading", "axis subject spoiler", at, Anchor::End, "Reply"));
    Some(Shape::new("replies", "", Point::default(), Form::Group { parts }))
}

fn results(scene: &ShownScene, rows: Rows, width: i32) -> Vec<Shape> {
    let height = rows.cell().min(300);
    let result = |(node, result): &(NodeId, String)| {
        let base = Point::new(width / 2, height / 2 + 44);
        let parts = vec![
            Shape::new("back", "c", Point::default(), Form::rect(width, height, height / 2)),
            Shape::text("result", "v", base, Anchor::Middle, shortened(result, LETTERS)),
        ];

        let at = Point::new(right(rows) - width, rows.middle(node.index()) - height / 2);
        let name = &scene.nodes[node.index()].name;
        Shape::new(format!("result{}", node.0), "cell plain t0", at, Form::Group { parts })
            .labelled("img", tr!("The client has received {result} from {name}.", result, name))
    };
    scene.extras.differing_replies.iter().map(result).collect()
}

fn signs(scene: &ShownScene, counted: &Count, rows: Rows, seen: Seen) -> Vec<Shape> {
    let side = 2 * (rows.sign() + 50).min(rows.pitch / 2 - 10);
    let highlight = |node: NodeId| {
        let center = Point::new(rows.mark, rows.middle(node.index()));
        tally::highlight(format!("decisive{}", node.0), Bounds::around(center, side, side))
    };

    let decisive = counted.known.iter().filter(|node| tally::is_decisive(scene, counted, *node));
    let mut parts: Vec<Shape> = decisive.map(highlight).collect();
    parts.extend(count::signs(scene, counted, seen.before, rows, rows.mark));
    parts
}
