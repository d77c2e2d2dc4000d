//! Draws one write to scale, as a strip of the fsyncs and messages that its reply waited for.

use super::plot::handle;
use super::run::Run;
use super::{figure, millis};
use crate::language::tr;
use crate::protocol::cluster::NodeId;
use crate::protocol::inspect::Glyph;
use crate::render::pen::Pen;
use crate::render::{Frame, Shape, node};
use crate::sim::event::{Cause, EventKind};
use crate::sim::world::World;

/// A message from one node to another, or an fsync if both nodes are the same. Times are in milliseconds since the request.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Piece {
    pub from: NodeId,
    pub to: NodeId,
    pub begins: f64,
    pub ends: f64,
}

/// The critical path of a write.
#[derive(Clone, Debug, PartialEq)]
pub struct Strip {
    /// The messages and fsyncs that the reply waited for, in sequence.
    pub pieces: Vec<Piece>,
    /// The leader's fsync, if it is not on the critical path.
    beside: Option<Piece>,
    leader: NodeId,
    names: Vec<String>,
}

/// The world right after the request.
fn at_request(run: &Run) -> World {
    run.session.context.history.world_at(run.from)
}

/// The times at which the leader's own disk and each follower first acknowledged the write.
pub(super) fn answers(run: &Run) -> Vec<f64> {
    let mut world = at_request(run);
    let (asked, leader) = (world.now(), world.leader());
    let mut heard = vec![None; world.cluster().size()];
    // Slow followers reply after the run has ended.
    for event in
        std::iter::from_fn(|| world.advance(false)).take(400).filter(|it| it.node == leader)
    {
        let from = match event.kind {
            EventKind::Sync => leader,
            EventKind::Deliver => event.message.and_then(|it| it.from.node()),
            _ => None,
        };
        if let Some(from) = from {
            heard[from.index()].get_or_insert(millis(event.time - asked));
        }
    }
    heard.into_iter().flatten().collect()
}

impl Strip {
    /// Follows the causes back from the reply to the request. Returns `None` unless the run measured exactly that one
    /// write.
    pub fn of(run: &Run) -> Option<Strip> {
        let world = at_request(run);
        let (asked, leader) = (world.now(), world.leader()?);
        let since = |time| millis(time) - millis(asked);
        let mut pieces = Vec::new();
        let mut step = run.session.calls().first()?.answered.as_ref()?.0;
        while step > run.from {
            let event = run.session.tell(step, step).pop()?.event;
            let (Cause::Step(cause), to) = (event.cause, event.node?) else { return None };
            let (made, ends) = (since(run.session.record(cause)?.time), since(event.time));
            let before = run.session.context.history.world_at(step - 1);
            let packet = event
                .message
                .and_then(|label| before.in_flight().iter().find(|it| it.number == label.number));
            let (from, left) = match packet {
                Some(packet) => (packet.from.node()?, since(packet.sent)),
                None if event.kind == EventKind::Sync => (to, ends),
                None => return None,
            };
            pieces.push(Piece { from, to, begins: left, ends });
            pieces.push(Piece { from, to: from, begins: made, ends: left });
            step = cause;
        }
        pieces.retain(|it| it.ends > it.begins);
        pieces.reverse();
        let own = world.host(leader).disk.syncing.as_ref().map(|sync| Piece {
            from: leader,
            to: leader,
            begins: 0.0,
            ends: since(sync.due),
        });
        let beside = own.filter(|it| !pieces.contains(it));
        let names = world.cluster().names().to_vec();
        (step == run.from && !pieces.is_empty()).then_some(Strip { pieces, beside, leader, names })
    }

    /// The time of the whole write.
    pub fn total(&self) -> f64 {
        self.pieces.last().map_or(0.0, |it| it.ends)
    }

    fn name_of(&self, piece: &Piece) -> String {
        let to = &self.names[piece.to.index()];
        match piece {
            _ if piece.from == piece.to => tr!("{to}'s disk", to),
            _ if piece.to == self.leader => tr!("reply").to_string(),
            _ => tr!("to {to}", to),
        }
    }

    /// Describes the sum as text.
    pub fn words(&self) -> String {
        let piece = |it: &Piece| format!(" + {} {}", figure(it.ends - it.begins), self.name_of(it));
        tr!(
            "0 client{terms} = {total} ms",
            terms = self.pieces.iter().map(piece).collect::<String>(),
            total = figure(self.total())
        )
    }

    /// Draws the strip. Everything after `now` is dimmed.
    pub fn draw(&self, frame: Frame, now: Option<f64>) -> Vec<Shape> {
        let (width, height, is_wide) =
            (frame.width as i32, frame.height as i32, frame.width >= 900);
        let (left, right) = if is_wide { (168, width - 170) } else { (52, width - 20) };
        let x = |time: f64| {
            left + (f64::from(right - left) * (time / self.total()).min(1.0)).round() as i32
        };
        let (upper, lower) = (if is_wide { 122 } else { 98 }, height - 36);
        let y = |node: NodeId| if node == self.leader { upper } else { lower };
        let mut pen = Pen::default();
        self.sum(&mut pen, &x, is_wide);
        let follower = self.pieces.iter().map(|it| it.to).find(|it| *it != self.leader);
        for (node, glyph, role) in [
            (Some(self.leader), Glyph::Hexagon, tr!("Leader")),
            (follower, Glyph::Circle, tr!("Follower")),
        ] {
            let Some(node) = node else { continue };
            let radius = if is_wide { 25 } else { 16 };
            let (body, name) =
                if node == self.leader { ("solid", "name on") } else { ("hollow", "name") };
            pen.line("lane", (left, y(node)), (right, y(node)));
            pen.add(body, radius + 3, y(node), node::outline(glyph, radius * 10));
            pen.centred(name, radius + 3, y(node) + 7, &self.names[node.index()]);
            if is_wide {
                pen.text("role", 72, y(node) + 5, role);
            }
        }
        for time in self.pieces.iter().map(|it| it.ends).chain([0.0]) {
            pen.line("rule", (x(time), upper - 26), (x(time), lower + 34));
        }
        for piece in self.beside.iter().chain(&self.pieces) {
            let (from, to) = ((x(piece.begins), y(piece.from)), (x(piece.ends), y(piece.to)));
            let (body, words) =
                if Some(*piece) == self.beside { ("hollow", "sync") } else { ("solid", "sync on") };
            if piece.from == piece.to {
                pen.rect(body, (from.0, from.1 - 26), (to.0 - from.0, 52), 5);
                if to.0 - from.0 > 60 {
                    pen.centred(words, from.0.midpoint(to.0), from.1 + 6, "fsync");
                }
            } else if piece.to == self.leader {
                arrow(&mut pen, "flight back", (from.0, from.1 - 22), (to.0, to.1 + 18));
            } else {
                arrow(&mut pen, "flight", (from.0, from.1 + 24), (to.0, to.1 - 24));
            }
        }
        pen.circle("solid", right, upper, 17);
        pen.path("tick", right, upper, "M-7 0l5 5l9-10");
        if is_wide {
            pen.text("outcome", right + 28, upper + 7, tr!("committed"));
            pen.text("role", right + 28, lower - 4, tr!("The fastest majority"));
            pen.text("role", right + 28, lower + 16, tr!("is enough."));
        } else {
            pen.before("series", right - 22, upper - 8, tr!("committed"));
        }
        if let Some(now) = now {
            pen.rect("veil", (x(now), 0), (width - x(now), height), 0);
            pen.line("now", (x(now), upper - 34), (x(now), height));
        }
        let own = self
            .beside
            .iter()
            .chain(&self.pieces)
            .find(|it| it.from == self.leader && it.to == self.leader);
        handle(&mut pen, (x(own.map_or(0.0, |it| it.ends)), upper), (22, 66));
        pen.0
    }

    /// Draws the terms of the sum, each above its piece if there is room.
    fn sum(&self, pen: &mut Pen, x: &dyn Fn(f64) -> i32, is_wide: bool) {
        let (class, room, base) = if is_wide { ("term large", 124, 52) } else { ("term", 62, 32) };
        let mut terms = vec![(x(0.0) - room / 2, "0".to_string(), tr!("client").to_string())];
        for piece in &self.pieces {
            let middle =
                x(piece.begins).midpoint(x(piece.ends)).max(terms[terms.len() - 1].0 + room);
            terms.push((middle, figure(piece.ends - piece.begins), self.name_of(piece)));
        }
        let mut limit = x(self.total()) - if is_wide { room / 2 } else { 4 };
        for (middle, ..) in terms.iter_mut().rev() {
            *middle = limit.min(*middle);
            limit = *middle - room;
        }
        for (middle, number, name) in &terms {
            pen.centred(class, *middle, base, number);
            pen.centred("role", *middle, base + 26, name);
        }
        for (pair, piece) in terms.windows(2).zip(&self.pieces) {
            let between = x(piece.begins).max(pair[0].0 + room / 2).min(pair[1].0 - room / 2);
            pen.centred(&format!("{class} plus"), between, base - 2, "+");
        }
        if is_wide {
            pen.text(
                "term large total",
                x(self.total()) - 6,
                base,
                &format!("= {} ms", figure(self.total())),
            );
        }
    }
}

fn arrow(pen: &mut Pen, class: &str, from: (i32, i32), to: (i32, i32)) {
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let length = (dx * dx + dy * dy).isqrt().max(1);
    let (dx, dy) = (dx * 14 / length, dy * 14 / length);
    pen.line(class, from, (to.0 - dx, to.1 - dy));
    pen.path("solid", to.0, to.1, &format!("M0 0L{} {}l{dy} {}z", -dx - dy / 2, -dy + dx / 2, -dx));
}
