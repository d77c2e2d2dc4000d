//! Places and draws the clients of a protocol, each with its last command and the reply.

use super::font::Font;
use super::free_space::FreeSpace;
use super::layout::{Bounds, Layout, count, length, tenths};
use super::node::{self};
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scene::ClientScene;
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::translation::tr;

/// The side of a client's square.
pub(in crate::picture) const SQUARE: i32 = 280;

/// The height of a line of clients.
pub(in crate::picture) const LINE: i32 = 320;

/// The most clients around a ring.
const MOST: usize = 9;

/// The place of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Spot {
    pub at: Point,
    /// The width for its status, which is below its square or else after it.
    room: i32,
    /// The free width after that, which a reply takes before it is cut.
    spare: i32,
    is_below: bool,
}

impl Spot {
    /// The bounds of the square and of the longest status.
    pub(in crate::picture) fn bounds(self) -> Bounds {
        let square = Bounds::around(self.at, SQUARE + 20, SQUARE + 20);
        let half = self.room / 2;
        match self.is_below {
            true => Bounds {
                left: self.at.x.0 - half,
                right: self.at.x.0 + half,
                bottom: square.bottom + 190,
                ..square
            },
            false => Bounds { right: square.right + self.room + 40, ..square },
        }
    }

    /// The same, with the free width that a long reply takes.
    pub(in crate::picture) fn with_spare(self) -> Bounds {
        Bounds { right: self.bounds().right + self.spare, ..self.bounds() }
    }

    /// As much of a status as fits. Of a command and its reply, that may be only the reply.
    pub(in crate::picture) fn fitted(self, status: &str) -> String {
        if Font::LABEL.width(status) <= self.room {
            return status.to_string();
        }
        Font::LABEL
            .fit(status.split_once(": ").map_or(status, |(_, reply)| reply), self.room + self.spare)
    }

    /// Draws a status, relative to the center of the square.
    pub(in crate::picture) fn status(self, text: &str) -> Option<Shape> {
        let excess = (Font::LABEL.width(text) - self.room).max(0);
        let (start, anchor) = match self.is_below {
            true => (Point::new(excess / 2, SQUARE / 2 + 150), Anchor::Middle),
            false => (Point::new(SQUARE / 2 + 50, 42), Anchor::Start),
        };
        (!text.is_empty()).then(|| Shape::text("heard", "lab2 status", start, anchor, text))
    }
}

pub(in crate::picture) fn spot(index: usize, layout: &Layout) -> Option<Spot> {
    *layout.clients.get(index)?
}

/// The position of a client. The messages of a client that has no room start in the network's lower left corner.
pub(in crate::picture) fn client_position(index: usize, layout: &Layout) -> Point {
    let bottom =
        if layout.is_ring() { layout.area_of(0).bottom } else { tenths(layout.frame.height) };
    spot(index, layout).map_or(Point::new(0, bottom), |spot| spot.at)
}

/// Places each client at the edge of the network, as near to its node as there is room.
pub(in crate::picture) fn around_ring(scene: &ShownScene, layout: &Layout) -> Vec<Option<Spot>> {
    let mut free = FreeSpace::new(Bounds::of(layout.frame));
    free.take(layout.docks.rooms().chain(layout.partition.wall_bounds()));
    for (place, node) in scene.nodes.iter().enumerate().filter(|_| !scene.clients.is_empty()) {
        free.take(node::claims(place, node, scene, layout));
    }
    let place = |(index, client): (usize, &ClientScene)| {
        let node = *layout.places.get(client.node).filter(|_| index < MOST)?;
        let area = layout.area_of(client.node);
        // A shorter status is better than a covered link, and a covered link is better than a missing client.
        let forms = [(1_200, true), (1_000, false), (560, true), (500, false), (0, false)];
        // In a narrow network, the first client must leave room for the status of a second one.
        let share = (area.right - area.left) / count(scene.clients.len().min(2));
        let forms =
            forms.into_iter().filter(|(room, _)| *room == 0 || room + SQUARE + 120 <= share);
        // A long name, such as that of a lock's resource, takes the room of the status.
        let name = node::NAME_BELOW.width(&client.name) + 100;
        let for_name = |is_below| if is_below { name + 20 } else { (name - SQUARE).max(0) };
        let forms = forms.map(|(room, is_below)| ((room.max(for_name(is_below)), is_below), true));
        let mut forms = forms.chain([((for_name(false), false), false), ((0, false), false)]);

        // A line that passes through another node would seem to end there, and a card on it would seem to be the client's.
        let others = (0..layout.places.len()).filter(|other| *other != client.node);
        let obstacles = others.map(|other| layout.body(other)).chain(layout.docks.rooms());
        let obstacles = Vec::from_iter(obstacles.chain(layout.partition.wall_bounds()));
        let spot = forms.find_map(|((room, is_below), spares_links)| {
            let is_free = |spot: &Spot| {
                let bounds = spot.bounds();
                let is_blocked =
                    || obstacles.iter().any(|obstacle| obstacle.is_crossed_by(spot.at, node));
                free.is_free(bounds)
                    && !(spares_links && (layout.is_on_a_link(bounds) || is_blocked()))
            };
            // The best distance leaves a link that is long enough to see.
            let distance = |spot: &Spot| length(spot.at.x.0 - node.x.0, spot.at.y.0 - node.y.0);
            let spots = along_edges(area, Spot { at: Point::default(), room, spare: 0, is_below });
            let mut spots: Vec<Spot> = spots.collect();
            sort_by_number(&mut spots, |it| distance(it).abs_diff(4 * layout.outer()).into());
            spots.into_iter().find(is_free)
        })?;
        free.take([spot.bounds()]);
        Some(spot)
    };
    let mut spots: Vec<Option<Spot>> = scene.clients.iter().enumerate().map(place).collect();

    // Once every client has a place, each status may use the free space after it.
    for (spot, client) in spots.iter_mut().zip(&scene.clients) {
        let Some(spot) = spot.as_mut().filter(|it| it.room > 0) else { continue };
        let mut own = spot.bounds();
        if spot.is_below {
            own.top += SQUARE + 40;
        }
        let limit = layout.area_of(client.node).right;
        let strips = [1_500, 1_200, 900, 600, 300].map(|it| Bounds {
            left: own.right,
            right: limit.min(own.right + it),
            ..own
        });
        spot.spare = free.claim(&strips, &|_| 0).map_or(0, Bounds::width);
    }
    spots
}

/// Copies of a spot along the inside of an area's edges.
fn along_edges(area: Bounds, spot: Spot) -> impl Iterator<Item = Spot> {
    const STEPS: i32 = 6;
    let own = spot.bounds();
    // The margin holds a focus ring.
    let (left, top) = (area.left + 50 - own.left, area.top + 50 - own.top);
    let (width, height) = (area.right - 50 - own.right - left, area.bottom - 50 - own.bottom - top);
    let grid = (0..=STEPS).rev().flat_map(|y| (0..=STEPS).map(move |x| (x, y)));
    grid.filter(move |(x, y)| (x % STEPS == 0 || y % STEPS == 0) && width >= 0 && height >= 0).map(
        move |(x, y)| Spot {
            at: Point::new(left + width * x / STEPS, top + height * y / STEPS),
            ..spot
        },
    )
}

/// Draws a client with as much of its status as fits: its command and the reply, or only the reply.
pub(in crate::picture) fn client(
    index: usize,
    client: &ClientScene,
    layout: &Layout,
) -> Option<Shape> {
    let spot @ Spot { at, room, .. } = spot(index, layout)?;
    let corner = Point::new(-SQUARE / 2, -SQUARE / 2);
    let mut parts = vec![
        Shape::new("square", "body", corner, Form::rect(SQUARE, SQUARE, 70)),
        Shape::text("name", "nm", Point::new(0, 42), Anchor::Middle, &*client.name),
    ];
    let (command, reply) = (written(&client.command), client.heard.as_deref());
    let matching = client.matching.map(|(have, all)| {
        let long = tr!("{have} of {all} matching", have, all);
        if Font::LABEL.width(&long) <= room { long } else { tr!("{have} of {all}", have, all) }
    });
    let otherwise = if client.is_rejected { tr!("rejected") } else { tr!("waiting") };
    let reply = reply.or(matching.as_deref()).unwrap_or(otherwise);
    let whole = format!("{command}: {reply}");
    let seen = spot.fitted(&whole);
    // Speech control matches the visible words, so they come first.
    let words = if seen.is_empty() || seen == whole { whole } else { format!("{seen}, {command}") };

    // An open question hides how many replies the client needs.
    let hidden = if matching.is_some() { " needed" } else { "" };
    parts.extend(spot.status(&seen).map(|it| Shape { class: it.class + hidden, ..it }));
    let shape = Shape::new(format!("client-{index}"), "client", at, Form::Group { parts });
    Some(shape.labelled("button", tr!("{name} {words}, client", name = client.name, words)))
}
