//! Marks consequences in a picture: a tag says what happened to a node or a client, or says that an entry was overwritten
//! if its row has no room for that word.

use crate::picture::parts::font::Font;
use crate::picture::parts::free_space::{FreeSpace, around};
use crate::picture::parts::layout::{Bounds, Layout, count, tenths};
use crate::picture::parts::rows::struck_word_key;
use crate::picture::parts::table::Tally;
use crate::picture::parts::{client, docks, figures, node};
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Length, Point, Shape};
use crate::scene::consequences::Mark;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::translation::tr;

/// The height of a tag and its padding.
const TAG: i32 = 240;
const PADDING: i32 = 80;

/// The maximum number of letters of a command and of a label.
const COMMAND: usize = 12;
const LABEL: usize = 40;

/// The width of the card about a lost write.
const CARD: i32 = 1_800;

/// The distances between the spots that are tried for a tag.
const ACROSS: usize = 200;
const DOWN: usize = 120;

/// Draws the marks for a picture that consists of these shapes. A mark never covers a node, an entry or a text, and is left
/// out if there is no room for it. Each node or client gets only its latest mark of each kind.
pub fn marks(scene: &ShownScene, layout: &Layout, shapes: &[&Shape]) -> Vec<Shape> {
    let marks = &scene.consequences.marks;
    if marks.is_empty() {
        return Vec::new();
    }
    let bodies = (0..scene.nodes.len()).map(|at| layout.body(at));
    let mut room = FreeSpace::new(Bounds::of(layout.frame));
    room.take(figures::obstacles(scene, layout));
    room.take(bodies);
    room.take(docks::shared(layout).map(|dock| dock.room));
    room.take_shapes(shapes.iter().copied());
    let (mut all, mut marked) = (Vec::new(), Vec::new());
    for (place, mark) in marks.iter().enumerate().rev() {
        let (name, tag) = match mark {
            Mark::Entry { node, .. }
                if shapes.iter().any(|it| has(it, &struck_word_key(*node))) =>
            {
                continue;
            }
            Mark::Entry { node, epoch, command, label, .. } => {
                let tag = Tag { struck: Some((command, *epoch)), label, is_violation: false };
                (&scene.nodes[*node].name, tag)
            }
            Mark::Tag { name, label, is_violation } => {
                (name, Tag { struck: None, label, is_violation: *is_violation })
            }
        };
        if marked.contains(&(name, tag.struck.is_some())) {
            continue;
        }
        marked.push((name, tag.struck.is_some()));
        let Some(owner) = bounds_of(scene, layout, name) else { continue };
        // A tag that cannot stand next to its owner names it.
        let label = format!("{name}: {}", tag.label);
        let named = Tag { label: &label, ..tag };
        let mut places = around(owner, tag.width(), TAG);
        places.retain(|place| !layout.docks.rooms().any(|it| it.meets(place)));
        let beside = room.claim(&places, &|it| obstruction(layout, it)).map(|it| (tag, it));
        let placed = beside
            .or_else(|| Some((named, claim_nearest(&mut room, layout, owner, named.width())?)));
        all.extend(placed.map(|(tag, it)| tag.shape(scene, place, Point::new(it.left, it.top))));
    }
    all.extend(card(scene, layout, &mut room));
    all
}

/// The cost of a place that the messages need. A tag covers a link or a dock only if it has to.
fn obstruction(layout: &Layout, place: Bounds) -> i32 {
    let is_on_link = layout.is_ring() && layout.is_on_a_link(place);
    let is_on_dock = layout.docks.rooms().any(|it| it.meets(&place));
    1_000 * i32::from(is_on_link) + 4_000 * i32::from(is_on_dock)
}

/// Takes the free place for a tag that is nearest to its owner.
fn claim_nearest(
    room: &mut FreeSpace,
    layout: &Layout,
    owner: Bounds,
    width: i32,
) -> Option<Bounds> {
    let mut places = Vec::new();
    for x in (20..tenths(layout.frame.width) - width).step_by(ACROSS) {
        let heights = (0..=tenths(layout.frame.height) - TAG).rev().step_by(DOWN);
        places.extend(heights.map(|y| Bounds::at(Point::new(x, y), width, TAG)));
    }

    room.claim(&places, &|it| {
        let gap = (it.left - owner.right).max(owner.left - it.right).max(0);
        gap + 2 * (it.top - owner.top).abs() + obstruction(layout, it)
    })
}

/// True if a shape, or any of its parts, has this key.
fn has(shape: &Shape, key: &str) -> bool {
    shape.key == key
        || matches!(&shape.form, Form::Group { parts } if parts.iter().any(|it| has(it, key)))
}

/// The space that a node takes, or a client with its text.
fn bounds_of(scene: &ShownScene, layout: &Layout, name: &str) -> Option<Bounds> {
    match scene.nodes.iter().position(|node| node.name == name) {
        Some(node) if layout.is_ring() => Some(node::surroundings(node, layout)),
        Some(node) => Some(layout.body(node)),
        None => {
            let index = scene.clients.iter().position(|it| it.name == name)?;
            Some(client::spot(index, layout)?.bounds())
        }
    }
}

/// A few highlighted words, which may follow a struck-out command.
#[derive(Clone, Copy)]
struct Tag<'a> {
    struck: Option<(&'a String, Epoch)>,
    label: &'a str,
    is_violation: bool,
}

impl Tag<'_> {
    fn command_width(&self) -> i32 {
        let Some((command, _)) = self.struck else { return 0 };
        Font::VALUE.width(&node::shortened(command, COMMAND)) + 3 * PADDING
    }

    fn width(&self) -> i32 {
        self.command_width() + Font::STRONG.width(&node::shortened(self.label, LABEL)) + 2 * PADDING
    }

    fn shape(&self, scene: &ShownScene, place: usize, at: Point) -> Shape {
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
            let class = format!("cell hol {}", scene.hue(epoch));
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
fn card(scene: &ShownScene, layout: &Layout, room: &mut FreeSpace) -> Option<Shape> {
    let lost = scene.consequences.lost_write()?;
    let table = layout.rows.table;
    let left = table.tally_area.left + 90;
    if table.tally != Tally::Column || !scene.tallies().is_empty() {
        return None;
    }
    let lines = Font::inter(140, 400).wrap(&node::shortened(&lost.sentence(), 120), CARD - 300);
    let height = 660 + 200 * count(lines.len());
    let form = Form::Rect { width: Length(CARD), height: Length(height), corner: Length(140) };
    let text = |line: usize, class, y, text: String| {
        Shape::text(format!("line{line}"), class, Point::new(150, y), Anchor::Start, text)
    };
    let mut parts = vec![
        Shape::new("back", "back", Point::default(), form),
        text(0, "sum", 370, tr!("Write lost").to_string()),
    ];
    parts.extend(
        (1..).zip(lines).map(|(line, it)| text(line, "sentence", 460 + 200 * count(line), it)),
    );
    let at = Point::new(left, (tenths(layout.frame.height) - height) / 2);
    room.claim(&[Bounds::at(at, CARD, height)], &|_| 0)?;
    Some(Shape::new("lost-write", "lost-write", at, Form::Group { parts }))
}
