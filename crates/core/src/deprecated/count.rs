//! The parts of `render::count` that no picture uses.

use crate::render::parts::layout::Rows;
use crate::render::{Form, Point, Shape};

/// Draws a line next to these rows, with a tick to each row.
#[deprecated(note = "`count::shapes` draws a tally, and each row has its own sign")]
pub fn bracket(nodes: &[i32], rows: Rows) -> Option<Shape> {
    let first = Point::new(rows.bracket, *nodes.iter().min()?);
    let last = Point::new(rows.bracket, *nodes.iter().max()?);

    let prong = |y: &i32| format!("M{}H{}", Point::new(rows.mark + 220, *y), first.x);
    let prongs: String = nodes.iter().map(prong).collect();
    let data = format!("M{first}V{}{prongs}", last.y);
    Some(Shape::new("bracket", "bracket", Point::default(), Form::Path { data }))
}
