//! Draws a tally into a rectangle: who counts, the number, what is counted, a bar with the
//! threshold, and the phases. Every part has a fixed place, so nothing moves when the count changes.

use super::count::{enough, needed, share, subject};
use super::font::Font;
use super::layout::{Bounds, count};
use super::node::latest_view;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Length, Point, Shape};
use crate::scene::Scene;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::headline::Count;
use quorarium_engine::protocol::inspect::PhaseState;
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::without_period;

/// The usual and the least width of a tally's column.
pub(crate) const COLUMN: i32 = 1_980;
pub(crate) const COLUMN_LEAST: i32 = 1_800;

/// The height of a tally's line.
pub(crate) const LINE: i32 = 330;

/// The least width of a line with a large number.
const LINE_LONG: i32 = 4_100;

/// The least height of a column.
const COLUMN_LOWEST: i32 = 1_700;

/// The space between a column's left edge and its words.
const INDENT: i32 = 180;

/// The greatest and the least distance between two phases.
const PHASE: i32 = 290;
const PHASE_LEAST: i32 = 190;

/// Draws a tally: as a column if the area is high enough, and otherwise as a line of height [`LINE`].
pub(crate) fn shape(scene: &ShownScene, counted: &Count, area: Bounds) -> Shape {
    let width = area.right - area.left;
    let height = area.bottom - area.top;
    let (indent, parts) = match height >= COLUMN_LOWEST {
        true => (INDENT, column(scene, counted, width - INDENT - 60, height)),
        false => (0, line(scene, counted, width)),
    };

    let at = Point::new(area.left + indent, area.top);
    Shape::new("tally", "tally", at, Form::Group { parts })
}

/// Draws the line at the left edge of a tally's column. It stays while nothing is counted.
pub(crate) fn divider(area: Bounds) -> Shape {
    let to = Point::new(area.left, area.bottom - 80);
    Shape::new("divider", "between", Point::new(area.left, area.top + 70), Form::Line { to })
}

/// True if this node is one of those that decided the scene's key moment, or if it has the entry
/// that an author's caption is about.
pub(crate) fn is_decisive(scene: &ShownScene, counted: &Count, node: NodeId) -> bool {
    if scene.is_about_entry {
        return (counted.known | counted.late | counted.unheard).contains(node);
    }
    scene.moment.is_some()
        && scene.count.as_ref() == Some(counted)
        && counted.known.len() >= counted.needed()
        && counted.known.contains(node)
}

/// Draws the yellow band behind something that decided a key moment.
pub(crate) fn highlight(key: String, Bounds { left, top, right, bottom }: Bounds) -> Shape {
    let form = Form::rect(right - left, bottom - top, ((bottom - top) / 4).min(90));
    Shape::new(key, "decisive", Point::new(left, top), form)
}

/// The class for the color of a count: that of the counting node's term, or else of the highest
/// term among the counted nodes.
pub(crate) fn hue(scene: &Scene, counted: &Count) -> String {
    let epoch = |node: NodeId| Some(latest_view(scene.nodes.get(node.index())?)?.epoch);
    let highest = || counted.known.iter().filter_map(epoch).max();
    scene.hue(counted.owner.and_then(epoch).or_else(highest).unwrap_or_default())
}

fn text(key: &str, class: &str, at: Point, words: impl Into<String>) -> Shape {
    Shape::text(key, class, at, Anchor::Start, words)
}

/// Draws words in the usual font if they fit, and otherwise in the small one.
fn fitted(key: &str, class: &str, at: Point, words: &str, width: i32) -> Shape {
    let weight = if matches!(class, "counter" | "phase now") { 650 } else { 400 };
    match Font::inter(140, weight).width(words) <= width {
        true => text(key, class, at, words),
        false => {
            text(key, &format!("{class} small"), at, Font::inter(120, weight).fit(words, width))
        }
    }
}

/// Says how many are enough, as a label and not as a sentence.
fn requirement(scene: &ShownScene, counted: &Count) -> String {
    without_period(&enough(scene, counted)).to_string()
}

fn column(scene: &ShownScene, counted: &Count, width: i32, height: i32) -> Vec<Shape> {
    let at = |y| Point::new(0, y);
    let number = share(counted);
    let size = if Font::inter(480, 650).width(&number) <= width { "of" } else { "of small" };
    let mut parts = vec![
        fitted("title", "counter", at(240), &scene.tally_title(counted), width),
        text("number", size, at(740), number),
        fitted("label", "tally-label", at(950), &subject(scene, counted), width),
        bar(scene, counted, Bounds { left: 0, top: 1_100, right: width.min(1_480), bottom: 1_220 }),
    ];

    let (checklist_top, most_lines) = if height >= 3_400 { (2_200, 3) } else { (1_920, 2) };
    let words = requirement(scene, counted);
    let mut class = "enough";
    let mut lines = Font::inter(140, 400).wrap(&words, width);
    if lines.len() > most_lines {
        class = "enough small";
        lines = Font::LABEL.wrap(&words, width);
    }
    for (row, words) in (0..).zip(lines.into_iter().take(most_lines)) {
        parts.push(text(&format!("enough{row}"), class, at(1_470 + 180 * row), words));
    }

    parts.extend(checklist(scene, counted, checklist_top, width, height - checklist_top - 80));
    parts
}

/// Draws the number, then the title above the label. The bar follows the title, or stands below the
/// number in a short line. The current phase and the quorum's size stand at the right end, as far as
/// they fit.
fn line(scene: &ShownScene, counted: &Count, width: i32) -> Vec<Shape> {
    const UPPER: i32 = 140;
    const LOWER: i32 = 295;
    const SPACE: i32 = 100;
    let small = |words: &str| Font::LABEL.width(words);

    let number = share(counted);
    let is_long = width >= LINE_LONG;
    let (size, height, base) = if is_long { ("of small", 290, 280) } else { ("of tiny", 180, 170) };
    let number_width = Font::inter(height, 650).width(&tr!("{have} of {all}", have = 0, all = 0));
    let left = number_width + SPACE;
    let room = width - left;
    let bar_area = match is_long {
        true => Bounds { left: left + 1_250, top: 55, right: left + 2_000, bottom: 135 },
        false => Bounds { left: 0, top: 230, right: number_width, bottom: 295 },
    };

    // Without a threshold, the reason matters more than the label.
    let title = Font::STRONG
        .fit(&scene.tally_title(counted), if is_long { bar_area.left - left } else { room });
    let mut label = subject(scene, counted);
    let mut requirement = Some(requirement(scene, counted));
    let too_long = requirement.take_if(|it| small(&label) + SPACE + small(it) > room);
    if let Some(reason) = too_long.filter(|it| counted.has_no_threshold && small(it) <= room) {
        label = reason;
    }

    let mut parts = vec![
        text("number", size, Point::new(0, base), number),
        bar(scene, counted, bar_area),
        text("title", "counter small", Point::new(left, UPPER), &*title),
        text("label", "tally-label small", Point::new(left, LOWER), Font::LABEL.fit(&label, room)),
    ];
    let at_end = Point::new(width, LOWER);
    parts.extend(
        requirement.map(|words| Shape::text("enough", "enough small", at_end, Anchor::End, words)),
    );

    let (_, phases) = phases(scene, counted);
    if let Some((name, state)) = current(&phases) {
        let start = width - Font::STRONG.width(name) - 160;
        if start >= bar_area.right.max(left + Font::STRONG.width(&title)) + SPACE {
            let at = Point::new(160, 0);
            let words = text("name", &format!("{} small", class_of(state)), at, name);
            let form = Form::Group { parts: vec![phase_mark(state), words] };
            parts.push(Shape::new("checklist", "checklist", Point::new(start, UPPER), form));
        }
    }
    parts
}

/// Draws one segment for each node that could be counted, and a stroke after those that are enough.
fn bar(scene: &ShownScene, counted: &Count, area: Bounds) -> Shape {
    let all = count(counted.of.max(1));
    let height = area.bottom - area.top;
    let gap = ((area.right - area.left) / all / 6).min(50);
    let pitch = (area.right - area.left + gap) / all;

    let segment = |place: i32| {
        let class = if place < count(counted.known.len()) { "segment taken" } else { "segment" };
        let form = Form::rect(pitch - gap, height, height / 4);
        Shape::new(format!("segment{place}"), class, Point::new(pitch * place, 0), form)
    };
    let mut parts: Vec<Shape> = (0..all).map(segment).collect();

    if !counted.has_no_threshold && !counted.enough.is_empty() {
        let x = pitch * count(needed(scene, counted)).min(all) - gap / 2;
        let form = Form::Line { to: Point::new(x, height * 3 / 2) };
        parts.push(Shape::new("threshold", "threshold", Point::new(x, -height / 2), form));
    }
    Shape::new("bar", hue(scene, counted), Point::new(area.left, area.top), Form::Group { parts })
}

type Phase = (&'static str, PhaseState);

/// The title and the phases of a count's checklist. Without one, they are those of the leader's view.
fn phases<'c>(scene: &ShownScene, counted: &'c Count) -> (&'c str, Vec<Phase>) {
    let Some(list) = &counted.checklist else {
        return ("", scene.phases().iter().map(|it| (lookup(it.name), it.state)).collect());
    };

    let state = |place: usize| match place.cmp(&list.current) {
        std::cmp::Ordering::Less => PhaseState::Done,
        std::cmp::Ordering::Equal => PhaseState::Now,
        std::cmp::Ordering::Greater => PhaseState::Ahead,
    };
    let phases = list.phases.iter().enumerate().map(|(place, name)| (lookup(name), state(place)));
    (&list.title, phases.collect())
}

/// The phase in progress, or the last one once all are done.
fn current(phases: &[Phase]) -> Option<Phase> {
    phases.iter().rfind(|(_, state)| *state != PhaseState::Ahead).copied()
}

/// Draws the phases below their title. A low column has only the current one.
fn checklist(
    scene: &ShownScene,
    counted: &Count,
    top: i32,
    width: i32,
    room: i32,
) -> Option<Shape> {
    let (title, mut phases) = phases(scene, counted);
    if room < PHASE_LEAST * count(phases.len()) {
        phases = current(&phases).into_iter().collect();
    }
    if phases.is_empty() || room < PHASE_LEAST {
        return None;
    }

    let pitch = (room / count(phases.len())).min(PHASE);
    let item = |(row, (name, state)): (i32, Phase)| {
        let mut parts = Vec::new();
        if state == PhaseState::Now {
            let form = Form::rect(width.min(1_550) + 70, pitch - 30, 60);
            parts.push(Shape::new("back", "phase-back", Point::new(-70, -35 - pitch / 2), form));
        }
        parts.push(phase_mark(state));
        parts.push(fitted("name", class_of(state), Point::new(220, 0), name, width - 220));

        let at = Point::new(0, pitch * row - 20);
        Shape::new(format!("phase{row}"), "", at, Form::Group { parts })
    };

    let mut parts = vec![text("title", "axis", Point::default(), Font::LABEL.fit(title, width))];
    parts.retain(|_| !title.is_empty());
    parts.extend((1..).zip(phases).map(item));
    Some(Shape::new("checklist", "checklist", Point::new(0, top), Form::Group { parts }))
}

fn class_of(state: PhaseState) -> &'static str {
    match state {
        PhaseState::Done => "phase done",
        PhaseState::Now => "phase now",
        PhaseState::Ahead => "phase",
    }
}

/// A tick, a triangle or a ring, for a name whose baseline starts at the origin.
fn phase_mark(state: PhaseState) -> Shape {
    let at = Point::new(60, -48);
    match state {
        PhaseState::Done => Shape::path("phase-done", at, "M-5 0l3.500 4 7-8"),
        PhaseState::Now => Shape::path("phase-now", at, "M-4-5l9 5-9 5z"),
        PhaseState::Ahead => {
            Shape::new("ahead", "phase-ahead", at, Form::Circle { radius: Length(40) })
        }
    }
}
