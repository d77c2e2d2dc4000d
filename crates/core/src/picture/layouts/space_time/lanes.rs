//! The lanes: their order and their heights, and the figure at the start of each.

use super::Diagram;
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::count;
use crate::picture::parts::node;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scene::MessageEnd;
use crate::scene::space_time::rounds::Column;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::inspect::Glyph;
use quorarium_engine::translation::{displayed, lookup, tr};

/// With more clients than this, they all share one lane.
const CLIENTS_MAX: usize = 3;

/// The greatest distance between two lanes.
const PITCH_MAX: i32 = 1_500;

/// The lanes from top to bottom: the clients, the other programs, and then the cluster.
pub(super) struct Lanes {
    pub ends: Vec<MessageEnd>,
    top: i32,
    pub pitch: i32,
}

impl Lanes {
    /// Spreads the lanes between `top` and the bottom of the diagram.
    pub fn new(diagram: &Diagram, columns: &[Column], top: i32) -> Lanes {
        let weave = diagram.weave;
        let messages = columns.iter().flat_map(Column::messages);
        let active: Vec<&MessageEnd> = messages.flat_map(|it| [&it.from, &it.to]).collect();

        let mut ends = clients(&active);
        if ends.is_empty() && weave.has_clients {
            ends.push(MessageEnd::Client(String::new()));
        }
        let nodes = (0..weave.names.len()).map(MessageEnd::Node);
        let (programs, members): (Vec<_>, Vec<_>) = nodes.partition(|it| weave.is_client(it));
        ends.extend(programs.into_iter().filter(|it| active.contains(&it)));
        ends.extend(members);

        // Half a gap is kept above the first lane and below the last, up to the size of a figure.
        let room = (diagram.area.bottom - top).max(0);
        let margin = (room / count(ends.len()).max(1) / 2).min(260);
        let pitch = ((room - 2 * margin) / (count(ends.len()) - 1).max(1)).min(PITCH_MAX);
        Lanes { ends, top: top + margin, pitch }
    }

    /// The x coordinate at which the lines begin.
    pub fn left(diagram: &Diagram) -> i32 {
        let clients = (1..=9).map(|number| format!("c{number}"));
        let names =
            diagram.weave.names.iter().cloned().chain(clients).filter_map(|it| display_name(&it));
        let usual = if diagram.is_wide() { 1_160 } else { 360 };
        diagram.area.left
            + names.map(|it| 560 + Font::inter(140, 600).width(&it)).fold(usual, i32::max)
    }

    /// The height of a lane. A client without a lane of its own is on the first.
    pub fn y(&self, end: &MessageEnd) -> i32 {
        self.top + self.pitch * count(self.ends.iter().position(|it| it == end).unwrap_or(0))
    }

    /// The height of a label, and the diameter of a mark.
    pub fn size(&self) -> i32 {
        (self.pitch - 20).clamp(140, 220)
    }

    /// Draws the figures at the start of the lanes, in their state at the present step.
    pub fn figures(&self, diagram: &Diagram) -> Vec<Shape> {
        let radius = (self.pitch * 42 / 100).clamp(80, if diagram.is_wide() { 190 } else { 145 });
        let x = diagram.area.left + if diagram.is_wide() { 220 } else { 160 };
        let figure = |(place, end): (usize, &MessageEnd)| {
            let (class, mut parts, role, mut words) = match end {
                MessageEnd::Client(name) => client(name, radius),
                MessageEnd::Node(index) => member(diagram, *index, radius),
            };
            let own = match end {
                MessageEnd::Client(name) => name,
                MessageEnd::Node(index) => &diagram.weave.names[*index],
            };
            if let Some(name) = display_name(own) {
                parts.retain(|it| it.key != "name");
                words = words.replacen(own, &name, 1);
                parts.push(Shape::text("name", "lab1", Point::new(280, 50), Anchor::Start, name));
            } else if diagram.is_wide() {
                let role = node::shortened(role, 11);
                parts.push(Shape::text("role", "duty", Point::new(280, 45), Anchor::Start, role));
            }
            let at = Point::new(x, self.y(end));
            Shape::new(format!("figure{place}"), class, at, Form::Group { parts })
                .labelled("img", words)
        };
        self.ends.iter().enumerate().map(figure).collect()
    }
}

/// The author's name for a node or a client, which stands beside its figure.
fn display_name(own: &str) -> Option<String> {
    Some(displayed(own)).filter(|it| it != own)
}

/// The lanes of the clients among these ends, by name.
fn clients(active: &[&MessageEnd]) -> Vec<MessageEnd> {
    let mut names: Vec<&String> = Vec::new();
    for end in active {
        if let MessageEnd::Client(name) = end
            && let Err(place) = names.binary_search(&name)
        {
            names.insert(place, name);
        }
    }

    if names.len() > CLIENTS_MAX {
        return vec![MessageEnd::Client(String::new())];
    }
    names.into_iter().map(|name| MessageEnd::Client(name.clone())).collect()
}

/// A figure's class, its parts, its role and its description.
type Figure = (String, Vec<Shape>, &'static str, String);

/// The figure of a client. The lane without a name stands for any client.
fn client(name: &str, radius: i32) -> Figure {
    let half = radius.min(145);
    let shown = if name.is_empty() { "c" } else { name };
    let parts = vec![
        Shape::new("body", "body", Point::new(-half, -half), Form::rect(2 * half, 2 * half, 60)),
        Shape::text("name", "nm", Point::new(0, 42), Anchor::Middle, shown),
    ];
    let role = if name.is_empty() { tr!("clients") } else { tr!("client") };
    ("client".to_string(), parts, role, format!("{name} {role}").trim().to_string())
}

fn member(diagram: &Diagram, index: usize, radius: i32) -> Figure {
    let weave = diagram.weave;
    let name = &weave.names[index];
    let appearance = weave.appearance_at(index, diagram.step);
    let outline = node::outline(appearance.figure.unwrap_or(Glyph::Circle), radius);
    let is_tiny = name.chars().count() > 2 || radius < 145;
    let (size, base) = if is_tiny { ("nm tiny", 42) } else { ("nm small", 54) };
    let parts = vec![
        Shape::new("body", "body", Point::default(), outline),
        Shape::text("name", size, Point::new(0, base), Anchor::Middle, node::shortened(name, 7)),
    ];

    let kind = appearance.figure.map_or("down", node::kind_of);
    let epoch = if appearance.figure.is_some() { appearance.epoch } else { Epoch::default() };
    let role = lookup(appearance.role);
    let words = format!("{name}, {role}, {} {}", lookup(weave.epoch), appearance.epoch);
    (format!("node {kind} {}", weave.palette.hue(epoch)), parts, role, words)
}
