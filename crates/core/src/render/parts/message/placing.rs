//! Places the tokens. Each follows its lane, and gives way to text, to nodes and to older tokens.

use super::lane::Lane;
use super::stack::Stack;
use super::token::{Face, times};
use crate::protocol::sort::sort_by_number;
use crate::render::Point;
use crate::render::parts::font::Font;
use crate::render::parts::layout::{Bounds, Layout, along};
use crate::render::parts::room::Room;
use crate::session::showing::scene::Scene;

/// The space that a token keeps around itself.
const MARGIN: i32 = 45;

/// The greatest distance from its place on the lane at which a token looks for room, and the step of that search.
const REACH: i32 = 900;
const STEP: usize = 150;

/// A token at its place in the picture.
pub(super) struct Placed<'a> {
    pub stack: &'a Stack<'a>,
    pub face: Face,
    pub at: Point,
    pub direction: Point,
}

impl Placed<'_> {
    pub fn bounds(&self) -> Bounds {
        Bounds::around(self.at, self.face.size.0, self.face.size.1)
    }

    /// The bounds of the token together with the number of its messages.
    fn extent(&self) -> Bounds {
        let own = self.bounds();
        let mark = times(self.stack).map_or(0, |it| Font::TITLE.width(&it) + 70);
        Bounds { right: own.right + mark, ..own }
    }

    /// Moves the token to the nearest free place. Returns false if there is none within reach.
    fn give_way(&mut self, room: &Room) -> bool {
        let wanted = self.extent().padded(MARGIN);
        let near = room.near(wanted.padded(2 * REACH));
        let middle = wanted.middle();
        let slide = |start| near.slide(Bounds::around(start, wanted.width(), wanted.height()));

        // A token that is stuck tries its own lane first, because the link says where it is going.
        let (x, y) = (self.direction.x.0, self.direction.y.0);
        let ways = [(-x, -y), (x, y), (-y, x), (y, -x)]
            .map(|(x, y)| Point::new(middle.x.0 + x, middle.y.0 + y));
        let distances = (0..=REACH).step_by(STEP).skip(1);
        let starts = distances.flat_map(|distance| ways.map(|way| along(middle, way, distance)));
        let Some(free) = std::iter::once(middle).chain(starts).find_map(slide) else {
            return false;
        };

        self.at = Point::new(self.at.x.0 + free.x.0 - middle.x.0, free.y.0);
        true
    }
}

/// Places the token of each stack in what is left of the room.
pub(super) fn tokens<'a>(
    scene: &Scene,
    layout: &Layout,
    stacks: &'a [Stack<'a>],
    mut room: Room,
) -> Vec<Placed<'a>> {
    let on_lane = |stack: &'a Stack<'a>| {
        let top = stack.top();
        let face = Face::of(scene, top);
        let lane = Lane::new(scene, layout, top.message)?;
        let (at, direction) = lane.place(top.progress(), face.size, stack.behind);
        Some(Placed { stack, face, at, direction })
    };
    let mut all: Vec<Placed> = stacks.iter().filter_map(on_lane).collect();

    // The order must not depend on the pointer, or a token would dodge the click that is aimed at it.
    let mut order: Vec<usize> = (0..all.len()).collect();
    sort_by_number(&mut order, |index| {
        let top = all[*index].stack.top();
        let oldest = all[*index].stack.all.iter().map(|it| it.message.number).min();
        if top.trip.is_none() { 0 } else { (u64::from(top.is_dot) << 56) | oldest.unwrap_or(0) }
    });

    let empty = Room::new(Bounds::of(layout.frame));
    for index in order {
        let token = &mut all[index];
        // In a crowd, a token still has to stay inside the picture.
        if !token.give_way(&room) {
            token.give_way(&empty);
        }
        room.take([token.extent()]);
    }
    all
}
