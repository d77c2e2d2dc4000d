//! Marks consequences in a picture: an overwritten entry is struck out, and a tag says what happened to a node or a client.

use super::count::wrapped;
use super::layout::{Beside, Bounds, Layout, count, tenths};
use super::target::Target;
use super::{Anchor, Form, Length, Point, Shape, hue, node};
use crate::language::tr;
use crate::protocol::epoch::Epoch;
use crate::session::consequences::Mark;
use crate::session::scene::Scene;

/// The height of a tag, the width of a letter in it, and its padding.
const TAG: i32 = 240;
const LETTER: i32 = 74;
const PADDING: i32 = 80;

/// The maximum number of letters of a command and of a label.
const COMMAND: usize = 12;
const LABEL: usize = 40;

/// The width of the card about a lost write.
const CARD: i32 = 2_900;

/// Adds the struck-out entries to the shapes beside the nodes, and the card about a lost write if there is room for it.
pub(crate) fn mark_logs(scene: &Scene, layout: &Layout, shapes: &mut Vec<Shape>) {
    if !has_rows(scene, layout) {
        return;
    }
    let mut taken = Vec::new();
    for (place, mark) in scene.consequences.marks.iter().enumerate().rev() {
        if let Mark::Entry { node, index, epoch, command, label } = mark
            && !taken.contains(node)
        {
            taken.push(*node);
            let tag = Tag { struck: Some((command, *epoch)), label, is_violation: false };
            let corner = entry_position(shapes, layout, *node, *index);
            let x = corner.x.0.min(tenths(layout.frame.width) - tag.width() - 20);
            shapes.push(tag.shape(place, Point::new(x, corner.y.0)));
        }
    }
    shapes.extend(card(scene, layout));
}

/// Adds the tags to the shapes of the nodes and the clients. Where there are no logs, a lost entry gets a tag too.
pub(crate) fn mark_nodes(scene: &Scene, layout: &Layout, shapes: &mut Vec<Shape>) {
    let marks = &scene.consequences.marks;
    if marks.is_empty() {
        return;
    }
    let mut taken: Vec<Bounds> = (0..scene.nodes.len()).map(|at| layout.body(at)).collect();
    let mut tagged = Vec::new();
    for (place, mark) in marks.iter().enumerate().rev() {
        let (name, tag) = match mark {
            Mark::Entry { .. } if has_rows(scene, layout) => continue,
            Mark::Entry { node, epoch, command, label, .. } => {
                let tag = Tag { struck: Some((command, *epoch)), label, is_violation: false };
                (&scene.nodes[*node].name, tag)
            }
            Mark::Tag { name, label, is_violation } => {
                (name, Tag { struck: None, label, is_violation: *is_violation })
            }
        };
        if let Some(owner) =
            bounds_of(scene, layout, shapes, name).filter(|_| !tagged.contains(&name))
        {
            tagged.push(name);
            let named = format!("{name} {}", tag.label);
            let near = free_spot(scene, owner, tag.width(), layout, &taken);
            // A tag that is far from its owner goes into the corner, and names the owner.
            let tag = if near.is_some() { tag } else { Tag { label: &named, ..tag } };
            let (right, bottom) =
                (tenths(layout.frame.width) - 40, tenths(layout.frame.height) - 20);
            let corner = Bounds { left: right - tag.width(), top: bottom - TAG, right, bottom };
            let spot = near.unwrap_or(corner);
            taken.push(spot);
            shapes.push(tag.shape(place, Point::new(spot.left, spot.top)));
        }
    }
}

fn has_rows(scene: &Scene, layout: &Layout) -> bool {
    scene.service.is_none() && matches!(layout.beside, Beside::All | Beside::Logs)
}

/// Finds a shape by its key, with its position in the picture.
fn find<'s>(shapes: &'s [Shape], key: &str) -> Option<(Point, &'s Shape)> {
    shapes.iter().find_map(|shape| {
        let (at, found) = match &shape.form {
            _ if shape.key == key => (Point::default(), shape),
            Form::Group { parts } => find(parts, key)?,
            _ => return None,
        };
        Some((Point::new(shape.at.x.0 + at.x.0, shape.at.y.0 + at.y.0), found))
    })
}

/// The corner of a lost entry's tag: below the entry that replaced it, or in its place if the log now ends before it.
fn entry_position(shapes: &[Shape], layout: &Layout, node: usize, index: u64) -> Point {
    let cell = |index: u64| {
        let (at, cell) = find(shapes, &Target::Cell(node, index).to_string())?;
        let Form::Group { parts } = &cell.form else { return None };
        let Form::Rect { width, .. } = parts.first()?.form else { return None };
        Some((at.x.0, width.0))
    };
    let (rows, middle) = (layout.rows, layout.rows.middle(node));
    let below = (middle + rows.cell() / 2 + 30).min(tenths(layout.frame.height) - TAG);
    match (cell(index), cell(index - 1)) {
        (Some((x, _)), _) => Point::new(x - 30, below),
        (None, Some((x, width))) => Point::new(x + width + 40, middle - TAG / 2),
        (None, None) => Point::new(rows.log.0, below),
    }
}

/// The space that a node takes, or a client with its text.
fn bounds_of(scene: &Scene, layout: &Layout, shapes: &[Shape], name: &str) -> Option<Bounds> {
    if let Some(node) = scene.nodes.iter().position(|node| node.name == name) {
        return Some(layout.body(node));
    }
    let client = scene.clients.iter().position(|client| client.name == name)?;
    let (at, shape) = find(shapes, &Target::Client(client).to_string())?;
    let Form::Group { parts } = &shape.form else { return None };
    let letters = match parts.last().filter(|part| part.key == "heard").map(|part| &part.form) {
        Some(Form::Text { text, .. }) => count(text.chars().count()),
        _ => 0,
    };
    Some(Bounds { right: at.x.0 + 200 + LETTER * letters, ..Bounds::around(at, 260, 260) })
}

/// The first spot around the owner that is inside the picture and covers no node.
fn free_spot(
    scene: &Scene,
    owner: Bounds,
    width: i32,
    layout: &Layout,
    taken: &[Bounds],
) -> Option<Bounds> {
    let (x, y) = ((owner.left + owner.right) / 2, (owner.top + owner.bottom) / 2);
    let x = x.min(tenths(layout.frame.width) - width / 2 - 20).max(width / 2 + 20);
    let (above, below) = ((x, owner.top - TAG / 2 - 40), (x, owner.bottom + TAG / 2 + 40));
    let (left, right) = ((owner.left - width / 2 - 40, y), (owner.right + width / 2 + 40, y));
    let spots: &[(i32, i32)] = match owner.bottom - owner.top {
        // In the columns of a recipe, a client has its session above it and its belief below it.
        _ if scene.recipes().is_some() => &[(x, below.1 + 200), right, left],
        // Clients are stacked, so the space above one may belong to the next.
        ..300 => &[right, above],
        _ => &[above, right, below, left],
    };
    let mut spots = spots.iter().map(|(x, y)| Bounds::around(Point::new(*x, *y), width, TAG));
    spots.find(|spot| spot.is_in(layout.frame) && taken.iter().all(|it| !it.meets(spot)))
}

/// A few highlighted words, which may follow a struck-out command.
struct Tag<'a> {
    struck: Option<(&'a String, Epoch)>,
    label: &'a str,
    is_violation: bool,
}

impl Tag<'_> {
    fn command_width(&self) -> i32 {
        let letters = |command: &str| count(command.chars().count().min(COMMAND));
        self.struck.map_or(0, |(command, _)| 76 * letters(command) + 3 * PADDING)
    }

    fn width(&self) -> i32 {
        self.command_width() + LETTER * count(self.label.chars().count().min(LABEL)) + 2 * PADDING
    }

    fn shape(&self, place: usize, at: Point) -> Shape {
        let rect = |width, height, corner| Form::Rect {
            width: Length(width),
            height: Length(height),
            corner: Length(corner),
        };
        let (left, base) = (self.command_width(), TAG / 2 + 44);
        let mut parts =
            vec![Shape::new("back", "back", Point::default(), rect(self.width(), TAG, 60))];
        if let Some((command, epoch)) = self.struck {
            let (middle, command) =
                (Point::new(left / 2 + 15, base), node::shortened(command, COMMAND));
            let line = Form::Line { to: Point::new(left - 20, TAG / 2) };
            let cell = vec![
                Shape::new("back", "c", Point::new(30, 30), rect(left - 30, TAG - 60, 40)),
                Shape::text("label", "v", middle, Anchor::Middle, command),
                Shape::new("strike", "strike", Point::new(50, TAG / 2), line),
            ];
            let class = format!("cell hol {}", hue(epoch));
            parts.push(Shape::new("entry", class, Point::default(), Form::Group { parts: cell }));
        }
        let middle = Point::new((left + self.width()) / 2, base);
        let label = node::shortened(self.label, LABEL);
        parts.push(Shape::text("label", "word", middle, Anchor::Middle, label));
        let class = if self.is_violation { "consequence violation" } else { "consequence" };
        Shape::new(format!("consequence{place}"), class, at, Form::Group { parts })
    }
}

/// Says that a write is lost, in the space of the count.
fn card(scene: &Scene, layout: &Layout) -> Option<Shape> {
    let lost = scene.consequences.lost_write()?;
    let left = tenths(layout.frame.width) - CARD - 280;
    let is_free = scene.count.is_none() && scene.members.is_none() && scene.cuts.is_empty();
    if !is_free || left < layout.rows.bracket {
        return None;
    }
    let lines = wrapped(&node::shortened(&lost.sentence(), 120), 32);
    let height = 760 + 220 * count(lines.len());
    let form = Form::Rect { width: Length(CARD), height: Length(height), corner: Length(140) };
    let text = |line: usize, class, y, text: String| {
        Shape::text(format!("line{line}"), class, Point::new(200, y), Anchor::Start, text)
    };
    let mut parts = vec![
        Shape::new("back", "back", Point::default(), form),
        text(0, "sum", 400, tr!("Write lost").to_string()),
    ];
    parts
        .extend((1..).zip(lines).map(|(line, it)| text(line, "says", 500 + 220 * count(line), it)));
    let at = Point::new(left, (tenths(layout.frame.height) - height) / 2);
    Some(Shape::new("lost-write", "lost-write", at, Form::Group { parts }))
}
