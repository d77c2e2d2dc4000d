//! The line under a node's log. It shows what the node is waiting for: its lease, its fsync, its election timeout, or
//! the messages that synchronize it with a new leader.

use super::attachment::Attachment;
use super::font::Font;
use super::layout::{Layout, tenths};
use super::node::{latest_view, time_left};
use super::rows::is_free_below;
use super::table::has_logs;
use super::values;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Length, Point, Shape};
use crate::scene::{MessageEnd, NodeScene, TimerScene};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::translation::tr;

/// The height of a bar, and the space between a bar and its label.
const BAR: i32 = 60;
const SPACE: i32 = 60;

/// The least width that is worth a label.
const LABEL_LEAST: i32 = 330;

/// The height that a label needs between two rows.
const LINE: i32 = 130;

/// A label, with a bar if it is about time.
struct Gauge {
    class: String,
    label: String,
    /// The bar's length and its filled part, in thousandths of the longest possible bar.
    bar: Option<(u64, u64)>,
}

/// Draws the gauges of all nodes at an instant.
pub(in crate::picture) fn shapes(scene: &ShownScene, layout: &Layout, clock: Micros) -> Vec<Shape> {
    let has_rows = layout.is_ring() && has_logs(layout.beside);
    let is_free =
        |index: usize| has_rows && is_free_below(scene, layout.rows, row_of(scene, index));
    let nodes = scene.nodes.iter().enumerate().filter(|(index, node)| is_free(*index) && node.up);
    let line = |(index, node): (usize, &NodeScene)| {
        let all = [
            lease(scene, node, clock),
            timeout(scene, node, clock),
            fsync(node, clock),
            synchronization(scene, index),
        ];
        line(scene, index, all.into_iter().flatten(), layout)
    };
    nodes.flat_map(line).collect()
}

/// A member's row. The programs of a service have none.
fn row_of(scene: &ShownScene, index: usize) -> usize {
    scene.nodes[..index].iter().filter(|node| node.program.is_none()).count()
}

/// Lays out a node's gauges from left to right, as far as they fit.
fn line(
    scene: &ShownScene,
    index: usize,
    gauges: impl Iterator<Item = Gauge>,
    layout: &Layout,
) -> Vec<Shape> {
    let rows = layout.rows;
    let mut x = rows.log.0 + values::width_below(scene, &scene.nodes[index], layout);
    let right = rows.log.1;
    let room = rows.pitch - rows.cell();
    // Until some node has an entry, the gauges take the place of the logs.
    let has_logs = scene.nodes.iter().filter_map(latest_view).any(|view| !view.log.is_empty());
    let between = if room >= 290 { 155 } else { room / 2 };
    let below = if has_logs || x > rows.log.0 { rows.cell() / 2 + between } else { 0 };
    let y = (rows.middle(row_of(scene, index)) + below).min(tenths(layout.frame.height) - 50);
    let full = match has_logs || layout.frame.is_narrow() {
        true => ((right - x) / 4).min(900),
        false => (right - x - 1_150).clamp(400, 2_400),
    };
    let mut all = Vec::new();
    for (number, Gauge { class, label, bar }) in gauges.enumerate() {
        if let Some((length, filled)) = bar.filter(|_| x + full <= right) {
            let rect = |key: &str, share: u64| {
                let width = Length(full * share as i32 / 1_000);
                let form = Form::Rect { width, height: Length(BAR), corner: Length(BAR / 2) };
                Shape::new(key, key, Point::default(), form)
            };
            let parts = vec![rect("whole", length), rect("filled", filled.min(length))];
            let (key, at) = (
                Attachment::Timer.key(format_args!("{index}-{number}")),
                Point::new(x, y - BAR / 2),
            );
            all.push(Shape::new(key, format!("span {class}"), at, Form::Group { parts }));
            x += full + SPACE;
        }
        if right - x >= LABEL_LEAST && (room >= LINE || !has_logs) {
            // Like the captions, the labels are redrawn less often than the bars.
            let key = Attachment::Caption.key(format_args!("{index}-{number}"));
            let label = Font::LABEL.fit(&label, right - x);
            let at = Point::new(x, y + 42);

            // A countdown's digits differ in width, and must not move the next gauge.
            let widest = label.replace(|it: char| it.is_ascii_digit(), "0");
            x += Font::LABEL.width(&widest) + 2 * SPACE;
            all.push(Shape::text(key, "lab2 gauged", at, Anchor::Start, label));
        }
    }
    all
}

fn timer(node: &NodeScene, kind: TimerKind) -> Option<&TimerScene> {
    node.timers.iter().find(|timer| timer.kind == kind)
}

fn thousandths(part: u64, whole: u64) -> u64 {
    (part.saturating_mul(1_000) / whole.max(1)).min(1_000)
}

/// A leader's lease, as a bar that runs out.
fn lease(scene: &ShownScene, node: &NodeScene, clock: Micros) -> Option<Gauge> {
    let view = node.view.as_ref().filter(|view| view.uses_lease)?;
    let (label, filled) = match timer(node, TimerKind::Lease) {
        Some(timer) => {
            let left = time_left(node, timer, clock);
            (tr!("lease: {ms} ms", ms = left.div_ceil(1_000)), thousandths(left, timer.length.0))
        }
        None => (tr!("no lease").to_string(), 0),
    };
    Some(Gauge { class: scene.hue(view.epoch), label, bar: Some((1_000, filled)) })
}

fn timeouts(scene: &ShownScene) -> impl Iterator<Item = u64> {
    scene.nodes.iter().filter_map(|node| Some(timer(node, TimerKind::Election)?.length.0))
}

/// A node's election timeout, in milliseconds.
pub(in crate::picture) fn picked_timeout(scene: &ShownScene, node: &NodeScene) -> Option<String> {
    let own = timer(node, TimerKind::Election)?.length;
    let longest = timeouts(scene).max()?;
    // Whole milliseconds would hide the differences if all timeouts are short or nearly equal.
    Some(match longest < 10_000 || timeouts(scene).all(|it| longest - it < 2_000) {
        true => own.in_millis().trim_end_matches(" ms").to_string(),
        false => own.0.div_ceil(1_000).to_string(),
    })
}

/// The election timeout that a node picked. All bars have the same scale, so the shortest one runs out first.
fn timeout(scene: &ShownScene, node: &NodeScene, clock: Micros) -> Option<Gauge> {
    let own = timer(node, TimerKind::Election).filter(|_| scene.spec.has_timeouts)?;
    let longest = timeouts(scene).max()?;
    let ms = picked_timeout(scene, node)?;
    // A timer that is fired by hand does not run.
    let left = if scene.timers_manual { own.length.0 } else { time_left(node, own, clock) };
    Some(Gauge {
        class: "t0".to_string(),
        label: tr!("timeout: {ms} ms", ms),
        bar: Some((thousandths(own.length.0, longest), thousandths(left, longest))),
    })
}

/// An fsync in progress, as a bar that fills.
fn fsync(node: &NodeScene, clock: Micros) -> Option<Gauge> {
    let (began, due) = node.fsync?;
    let done = thousandths(clock.saturating_sub(began).0, due.saturating_sub(began).0);
    Some(Gauge { class: "t0".to_string(), label: "fsync".to_string(), bar: Some((1_000, done)) })
}

/// Names the messages that synchronize a follower. They travel together, so the link has room only for their number.
fn synchronization(scene: &ShownScene, index: usize) -> Option<Gauge> {
    let me = MessageEnd::Node(index);
    let incoming = scene.messages.iter().filter(|message| message.to == me);
    let mut kinds: Vec<&str> = incoming.map(|message| message.kind).collect();
    kinds.dedup();
    let reported = scene.messages.iter().filter(|message| message.from == me).find_map(|message| {
        let field = scene.message_kinds.progress_field?;
        let (_, progress) = message.fields.iter().find(|(name, _)| *name == field)?;
        Some(format!("{}: {field} {progress}", message.kind))
    });
    let label = if kinds.iter().any(|kind| scene.message_kinds.synchronizing.contains(kind)) {
        tr!("awaits {messages}", messages = kinds.join(", "))
    } else if let Some(reported) = reported {
        reported
    } else {
        scene.nodes[index].view.as_ref()?.buffered.first()?;
        tr!("buffered in memory").to_string()
    };
    Some(Gauge { class: String::new(), label, bar: None })
}
