//! Places the tokens. Each follows its lane, and moves around text, nodes and older tokens.

use super::Shown;
use super::lane::Lane;
use super::stack::{Stack, has_value};
use super::token::{Face, times};
use crate::picture::parts::font::Font;
use crate::picture::parts::free_space::FreeSpace;
use crate::picture::parts::layout::{Bounds, Layout, along, length};
use crate::picture::parts::target::Target;
use crate::picture::shown::ShownScene;
use crate::picture::{Point, Shape};
use crate::scene::{MessageEnd, MessageScene};
use quorarium_engine::protocol::sort::sort_by_number;

/// The space that a token keeps around itself, and how much further its tip reaches.
const MARGIN: i32 = 45;
const TIP: i32 = 70;

/// How far from its place on the lane a token looks for room, usually and in a crowd.
const REACH: i32 = 700;
const REACH_MAX: i32 = 1_800;

/// The number of distances that it tries in each direction.
const STEPS: i32 = 6;

/// How far a token may move in one frame, however near its goal is.
const STRIDE: i32 = 110;

/// A token that is further than this behind its goal jumps there.
const LAG_MAX: i32 = 1_300;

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

    /// The bounds of the token together with its tip and the number of its messages.
    fn extent(&self) -> Bounds {
        let own = self.bounds();
        let mark = times(self.stack).map_or(0, |it| Font::TITLE.width(&it) + 70);
        let top = self.stack.top();
        let length = if top.is_dot || top.trip.is_none() { 0 } else { TIP };
        let Point { x, y } = along(Point::default(), self.direction, length);
        Bounds {
            left: own.left + x.0.min(0),
            top: own.top + y.0.min(0),
            right: own.right + mark.max(x.0),
            bottom: own.bottom + y.0.max(0),
        }
    }

    /// Finds a place for the token. In a crowd, it gives up its words, unless they report a value.
    fn settle(&mut self, room: &FreeSpace, layout: &Layout) {
        let top = self.stack.top();
        let area = area_of(layout, top.message);
        if self.move_aside(room, area, REACH) {
            return;
        }

        if !has_value(top) {
            self.face = self.face.small();
            if self.move_aside(room, area, REACH) {
                return;
            }
        }

        // A token that has to cover something still stays inside the picture.
        if !self.move_aside(room, area, REACH_MAX) {
            let whole = Bounds::of(layout.frame);
            self.move_aside(&FreeSpace::new(whole), whole, REACH_MAX);
        }
    }

    /// Replaces a jump from the previous frame's place by one stride around whatever lies between.
    fn glide(&mut self, from: Point, room: &FreeSpace, area: Bounds) {
        let distance = |a: Point, b: Point| length(a.x.0 - b.x.0, a.y.0 - b.y.0);
        let lag = distance(from, self.at);
        if lag <= STRIDE || lag > LAG_MAX {
            return;
        }

        let wanted = self.extent().padded(MARGIN);
        let (x, y) = (wanted.middle().x.0 - self.at.x.0, wanted.middle().y.0 - self.at.y.0);
        let next = along(from, self.at, STRIDE.max(lag / 6));
        let next = Point::new(next.x.0 + x, next.y.0 + y);
        let place = Bounds::around(next, wanted.width(), wanted.height());
        if let Some(free) = room.part(place.padded(REACH).cut_to(area)).slide(place) {
            self.at = Point::new(free.x.0 - x, free.y.0 - y);
        }
    }

    /// Moves the token to the nearest free place. Returns false if there is none within reach.
    fn move_aside(&mut self, room: &FreeSpace, area: Bounds, reach: i32) -> bool {
        let wanted = self.extent().padded(MARGIN);
        let near = room.part(wanted.padded(reach).cut_to(area));
        let middle = wanted.middle();
        let slide = |start| near.slide(Bounds::around(start, wanted.width(), wanted.height()));

        // A token that is stuck tries its own lane first, because the link says where it is going.
        let (x, y) = (self.direction.x.0, self.direction.y.0);
        let ways = [(-x, -y), (x, y), (-y, x), (y, -x)]
            .map(|(x, y)| Point::new(middle.x.0 + x, middle.y.0 + y));
        let distances = (1..=STEPS).map(|step| reach * step / STEPS);
        let starts = distances.flat_map(|distance| ways.map(|way| along(middle, way, distance)));
        let Some(free) = std::iter::once(middle).chain(starts).find_map(slide) else {
            return false;
        };

        self.at =
            Point::new(self.at.x.0 + free.x.0 - middle.x.0, self.at.y.0 + free.y.0 - middle.y.0);
        true
    }
}

/// Places the token of each stack in what is left of the room.
pub(super) fn tokens<'a>(
    scene: &ShownScene,
    layout: &Layout,
    stacks: &'a [Stack<'a>],
    mut room: FreeSpace,
    previous: &[Shape],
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
        let messages = all[*index].stack.all.iter();
        let rank = |it: &Shown| match () {
            () if it.trip.is_none() => 0,
            () if has_value(it) => 1,
            () => 2 + u64::from(it.is_dot),
        };
        messages.map(|it| (rank(it) << 56) | it.message.number).min().unwrap_or_default()
    });

    for index in order {
        let token = &mut all[index];
        token.settle(&room, layout);

        let message = token.stack.top().message;
        let key = Target::Message(message.number).to_string();
        if let Some(drawn) = previous.iter().find(|it| it.key == key && it.has_class("msg")) {
            token.glide(drawn.at, &room, area_of(layout, message));
        }
        room.take([token.extent()]);
    }
    all
}

/// The area in which a token must stay, so that it never seems to have crossed a partition.
fn area_of(layout: &Layout, message: &MessageScene) -> Bounds {
    let whole = Bounds::of(layout.frame);
    let band = |end: &MessageEnd| match end {
        MessageEnd::Node(node) => layout.partition.network_of(*node),
        MessageEnd::Client(_) => None,
    };
    match band(&message.from) {
        Some(own) if band(&message.to) == Some(own) => {
            Bounds { top: own.top - 2 * TIP, bottom: own.bottom + TIP, ..whole }
        }
        _ => whole,
    }
}
