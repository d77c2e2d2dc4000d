//! The number of ranges without a leader over time, with the phases of each failover.

use super::{Moment, state};
use crate::picture::Shape;
use crate::picture::parts::font::Font;
use crate::picture::parts::pen::PixelPen;
use quorarium_engine::multi_raft::history::{GRAIN, Health};
use quorarium_engine::multi_raft::{SECOND, store_name};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::translation::tr;
use std::fmt::Write;

/// The height of the plot, and the margins around the curve.
pub const HEIGHT: i32 = 104;
const LEFT: i32 = 64;
const RIGHT: i32 = 20;
const TOP: i32 = 20;
const BOTTOM: i32 = 84;

/// The interval that is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    pub start: Micros,
    pub length: Micros,
}

impl Window {
    /// The default length, which is enough for a store's failure and the recovery from it.
    pub(crate) const USUAL: Micros = Micros(16 * SECOND.0);

    /// A window of the default length that starts about `before` seconds before an instant.
    pub fn around(instant: Micros, before: u64) -> Window {
        Window {
            start: Micros((instant.0 / SECOND.0).saturating_sub(before) * SECOND.0),
            length: Window::USUAL,
        }
    }

    /// A window from time 0 that includes `end`.
    pub fn whole(end: Micros) -> Window {
        Window {
            start: Micros::ZERO,
            length: Micros(end.0.max(1).next_multiple_of(Window::USUAL.0)),
        }
    }

    pub fn end(self) -> Micros {
        self.start + self.length
    }
}

pub fn shapes(moment: &Moment, window: Window, width: i32) -> Vec<Shape> {
    let multi_raft = moment.session.multi_raft();
    let (curve, room) = (&multi_raft.history().leaderless, (width - LEFT - RIGHT).max(1) as u64);
    let x = |at: Micros| {
        LEFT + (at.min(window.end()).saturating_sub(window.start).0 * room / window.length.0) as i32
    };
    let first = curve.partition_point(|(at, _)| *at <= window.start).saturating_sub(1);
    let points = curve.range(first..).take_while(|(at, _)| *at <= window.end());
    let most = points.clone().map(|(_, count)| *count).max().unwrap_or_default();
    let y = |count: u32| BOTTOM - (BOTTOM - TOP) * count as i32 / most.max(10) as i32;
    let (mut line, mut last) = (format!("M{LEFT} {BOTTOM}"), BOTTOM);
    for (at, count) in points {
        if std::mem::replace(&mut last, y(*count)) != last {
            let _ = write!(line, "H{}V{last}", x(*at));
        }
    }
    let mut pen = PixelPen::default();
    pen.line("axis", (LEFT, BOTTOM), (width - RIGHT, BOTTOM));
    pen.path("hill", 0, 0, &format!("{line}H{}V{BOTTOM}z", x(multi_raft.now())));
    pen.path("ridge", 0, 0, &format!("{line}H{}", x(multi_raft.now())));
    pen.before("peak m", LEFT - 10, TOP + 4, &grouped(most.max(10).into()));
    pen.before("lab2", LEFT - 10, BOTTOM - 24, tr!("without"));
    pen.before("lab2", LEFT - 10, BOTTOM - 9, tr!("a leader"));
    let steps =
        (0..9).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power) * SECOND.0));
    let step =
        steps.into_iter().find(|it| it * room / window.length.0 >= 64).unwrap_or(window.length.0);
    for tick in (window.start.0.div_ceil(step)..=window.end().0 / step).map(|it| it * step) {
        pen.centred("lab2 m", x(Micros(tick)), HEIGHT - 4, &format!("{} s", tick / SECOND.0));
    }
    annotate(&mut pen, moment, window, most, &x);
    pen.path("needle", x(moment.at), 0, &format!("M-4 {TOP}h8l-4 6zM0 {TOP}V{BOTTOM}"));
    pen.0
}

/// A phase of a failover, which explains why ranges have no leader.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Undetected,
    AwaitingTimeout,
    Electing,
}

impl Phase {
    fn caption(self) -> &'static str {
        match self {
            Phase::Undetected => tr!("not yet detected"),
            Phase::AwaitingTimeout => tr!("no timeout yet"),
            Phase::Electing => tr!("independent elections"),
        }
    }
}

/// Marks the changes in the stores' health, and labels the phases that follow the loss of a store.
fn annotate(
    pen: &mut PixelPen,
    moment: &Moment,
    window: Window,
    most: u32,
    x: &dyn Fn(Micros) -> i32,
) {
    let multi_raft = moment.session.multi_raft();
    let (history, timeout) = (multi_raft.history(), multi_raft.options().election_timeout());
    let mut free = 0;
    let mut phases = vec![(Micros::ZERO, *timeout.start(), Phase::AwaitingTimeout)];
    for pair in history.stores.windows(2) {
        let [(_, before), (at, after)] = pair else { continue };
        for ((store, old), new) in
            (0..).map(NodeId).zip(before).zip(after).filter(|((_, old), new)| old != new)
        {
            if old.health == new.health {
                let (first, last) = (*at + *timeout.start(), *at + *timeout.end());
                phases.extend([
                    (new.since, *at, Phase::Undetected),
                    (*at, first, Phase::AwaitingTimeout),
                    (
                        first + Micros((last - first).0 / 2),
                        last + *timeout.start(),
                        Phase::Electing,
                    ),
                ]);
            } else if (window.start..=window.end()).contains(at) {
                let says = format!(
                    "{} {}",
                    store_name(store),
                    if new.health == Health::Up { tr!("back") } else { state(new.health) }
                );
                pen.line("ridge", (x(*at), TOP - 4), (x(*at), BOTTOM));
                free = free.max(x(*at) + 8);
                pen.text("peak", free, TOP - 6, &says);
                free += Font::STRONG.pixels(&says) + 8;
            }
        }
    }
    let mut free = Micros::ZERO;
    for (from, to, phase) in phases {
        let says = phase.caption();
        // A label is accurate only if no other store changed during its phase.
        let is_disturbed = history.stores.iter().any(|(at, _)| from < *at && *at < to);
        let count = |at: Micros| {
            history
                .leaderless
                .get(history.leaderless.partition_point(|it| it.0 <= at).saturating_sub(1))
                .map(|it| it.1)
        };
        // Ranges that were not quiesced do not wait to be woken, and those without a majority never elect a leader.
        let is_wait = phase != Phase::Electing;
        let is_true = if is_wait {
            count(from) == count(to.saturating_sub(Micros(GRAIN)))
        } else {
            count(from) < Some(most / 3)
        };
        if is_true
            && from >= free
            && from < multi_raft.now()
            && !is_disturbed
            && x(to) - x(from) > Font::TITLE.pixels(says)
        {
            pen.centred("reason", x(from).midpoint(x(to)), BOTTOM - 26, says);
            if is_wait && to <= multi_raft.now() {
                pen.line("border", (x(to), TOP), (x(to), BOTTOM));
            }
            free = to;
        }
    }
}
