//! Draws a strip to scale.

use super::{Piece, Strip};
use crate::picture::parts::node;
use crate::picture::parts::pen::PixelPen;
use crate::picture::{Frame, Shape};
use crate::tools::experiment::figure;
use crate::tools::experiment::plot::handle;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::inspect::Glyph;
use quorarium_engine::translation::tr;

/// The room that the word "committed" needs after the end of the write, in pixels.
const OUTCOME: i32 = 90;

/// The positions of a strip's parts, in pixels.
#[derive(Clone, Copy)]
struct Layout {
    /// The ends of the lanes.
    left: i32,
    right: i32,
    /// The lanes of the leader and of the follower.
    upper: i32,
    lower: i32,
    /// Half the height of an fsync.
    half: i32,
    /// The baselines of the sum and of the names below its terms.
    sum: i32,
    names: i32,
    /// Whether the sum is in large type, and the lanes are labeled.
    is_large: bool,
    /// Whether there is room for the total to the right of the lanes.
    has_total: bool,
}

impl Layout {
    /// The layout of a strip that is the subject of its page.
    fn full(frame: Frame) -> Layout {
        let (width, lower, is_large) =
            (frame.width as i32, frame.height as i32 - 36, frame.width >= 900);
        let (left, right, upper, sum) =
            if is_large { (168, width - 170, 122, 52) } else { (52, width - 20, 98, 32) };
        Layout {
            left,
            right,
            upper,
            lower,
            half: 26,
            sum,
            names: sum + 26,
            is_large,
            has_total: is_large,
        }
    }

    /// The layout of a strip that accompanies a picture of the cluster.
    fn low(frame: Frame) -> Layout {
        let (width, lower, has_total) =
            (frame.width as i32, frame.height as i32 - 22, frame.width >= 600);
        let (left, right) = if has_total { (72, width - 130) } else { (52, width - 20) };
        Layout {
            left,
            right,
            upper: 74,
            lower,
            half: 16,
            sum: 26,
            names: 45,
            is_large: false,
            has_total,
        }
    }
}

impl Strip {
    /// The wide and the narrow size of [`Strip::draw_low`].
    pub const LOW: [Frame; 2] =
        [Frame { width: 780, height: 152 }, Frame { width: 350, height: 160 }];

    /// Draws the strip, with a handle at the end of the leader's fsync. Everything after `now` is dimmed.
    pub fn draw(&self, frame: Frame, now: Option<f64>) -> Vec<Shape> {
        let (width, height, at) = (frame.width as i32, frame.height as i32, Layout::full(frame));
        let mut pen = self.diagram(at);
        if let Some(now) = now.map(|now| self.x(at, now)) {
            pen.rect("veil", (now, 0), (width - now, height), 0);
            pen.line("now", (now, at.upper - 34), (now, height));
        }
        let own = self
            .beside
            .iter()
            .chain(&self.pieces)
            .find(|it| it.from == self.leader && it.to == self.leader);
        handle(&mut pen, (self.x(at, own.map_or(0.0, |it| it.ends)), at.upper), (22, 66));
        pen.0
    }

    /// Draws the strip low enough to go below a picture of the cluster.
    pub fn draw_low(&self, frame: Frame) -> Vec<Shape> {
        self.diagram(Layout::low(frame)).0
    }

    fn x(&self, at: Layout, time: f64) -> i32 {
        let share = time.min(self.total()) / self.total().max(self.scale);
        at.left + (f64::from(at.right - at.left) * share).round() as i32
    }

    fn diagram(&self, at: Layout) -> PixelPen {
        let Layout { left, right, upper, lower, half, is_large, .. } = at;
        let x = |time: f64| self.x(at, time);
        let y = |node: NodeId| if node == self.leader { upper } else { lower };
        let mut pen = PixelPen::default();
        self.sum(&mut pen, at);
        let follower = self.pieces.iter().map(|it| it.to).find(|it| *it != self.leader);
        for (node, glyph, role) in [
            (Some(self.leader), Glyph::Hexagon, tr!("Leader")),
            (follower, Glyph::Circle, tr!("Follower")),
        ] {
            let Some(node) = node else { continue };
            let radius = if is_large { 25 } else { 16 };
            let (body, name) =
                if node == self.leader { ("solid", "name on") } else { ("hollow", "name") };
            pen.line("lane", (left, y(node)), (right, y(node)));
            pen.add(body, radius + 3, y(node), node::outline(glyph, radius * 10));
            pen.centred(name, radius + 3, y(node) + 7, &self.names[node.index()]);
            if is_large {
                pen.text("role", 72, y(node) + 5, role);
            }
        }
        for time in self.pieces.iter().map(|it| it.ends).chain([0.0]) {
            pen.line("rule", (x(time), upper - half), (x(time), lower + half + half / 3));
        }
        for piece in self.beside.iter().chain(&self.pieces) {
            let (from, to) = ((x(piece.begins), y(piece.from)), (x(piece.ends), y(piece.to)));
            let (body, words) =
                if Some(*piece) == self.beside { ("hollow", "sync") } else { ("solid", "sync on") };
            if piece.from == piece.to {
                pen.rect(body, (from.0, from.1 - half), (to.0 - from.0, 2 * half), 5);
                if to.0 - from.0 > 60 {
                    pen.centred(words, from.0.midpoint(to.0), from.1 + 6, &self.label(piece));
                }
            } else if piece.to == self.leader {
                arrow(&mut pen, "flight back", (from.0, from.1 - half + 4), (to.0, to.1 + 18));
            } else {
                arrow(&mut pen, "flight", (from.0, from.1 + half - 2), (to.0, to.1 - half + 2));
            }
        }
        let end = x(self.total());
        pen.circle("solid", end, upper, 17);
        pen.path("tick", end, upper, "M-7 0l5 5l9-10");
        if is_large {
            pen.text("outcome", end + 28, upper + 7, tr!("committed"));
            pen.text("role", right + 28, lower - 4, tr!("The fastest majority"));
            pen.text("role", right + 28, lower + 16, tr!("is enough."));
        } else if at.has_total || right - end >= OUTCOME {
            pen.text("series", end + 24, upper + 5, tr!("committed"));
        } else if self.beside.is_none_or(|fsync| x(fsync.ends) <= end - OUTCOME) {
            pen.before("series", end - 22, upper - 8, tr!("committed"));
        }
        pen
    }

    /// The label of an fsync. One that outlasts the write is cut off, so its label says how far it has come.
    fn label(&self, fsync: &Piece) -> String {
        match fsync.ends > self.total() {
            true => {
                let done = figure(self.total() - fsync.begins);
                format!("fsync ({done} of {} ms)", figure(fsync.ends - fsync.begins))
            }
            false => "fsync".to_string(),
        }
    }

    /// Draws the terms of the sum, each above its piece if there is room.
    fn sum(&self, pen: &mut PixelPen, at: Layout) {
        let x = |time: f64| self.x(at, time);
        let (class, room) = if at.is_large { ("term large", 124) } else { ("term", 62) };
        let mut terms = vec![(x(0.0) - room / 2, "0".to_string(), tr!("client").to_string())];
        for piece in &self.pieces {
            let middle =
                x(piece.begins).midpoint(x(piece.ends)).max(terms[terms.len() - 1].0 + room);
            terms.push((middle, figure(piece.ends - piece.begins), self.name_of(piece)));
        }
        let mut limit = at.right - if at.has_total { room / 2 } else { 4 };
        for (middle, ..) in terms.iter_mut().rev() {
            *middle = limit.min(*middle);
            limit = *middle - room;
        }
        for (middle, number, name) in &terms {
            pen.centred(class, *middle, at.sum, number);
            pen.centred("role", *middle, at.names, name);
        }
        for (pair, piece) in terms.windows(2).zip(&self.pieces) {
            let between = x(piece.begins).max(pair[0].0 + room / 2).min(pair[1].0 - room / 2);
            pen.centred(&format!("{class} plus"), between, at.sum - 2, "+");
        }
        if at.has_total {
            let class = if at.is_large { "term large total" } else { class };
            let left = x(self.total()).max(terms[terms.len() - 1].0 + room / 2);
            pen.text(class, left - 6, at.sum, &format!("= {} ms", figure(self.total())));
        }
    }
}

fn arrow(pen: &mut PixelPen, class: &str, from: (i32, i32), to: (i32, i32)) {
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let length = (dx * dx + dy * dy).isqrt().max(1);
    let (dx, dy) = (dx * 14 / length, dy * 14 / length);
    pen.line(class, from, (to.0 - dx, to.1 - dy));
    pen.path("solid", to.0, to.1, &format!("M0 0L{} {}l{dy} {}z", -dx - dy / 2, -dy + dx / 2, -dx));
}
