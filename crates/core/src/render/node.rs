//! Draws a node. The shape shows its role, the color and number show its term, and an arc shows its timer.

use super::attachment::Attachment;
use super::layout::{Bounds, Layout, count};
use super::{Anchor, Form, Length, Point, Shape, hue, px};
use crate::language::{lookup, tr};
use crate::protocol::headline::capitalised;
use crate::protocol::inspect::{Glyph, NodeView, Vocabulary};
use crate::protocol::time::Micros;
use crate::session::scene::{NodeScene, Scene, TimerScene};

/// How a node is highlighted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attention {
    /// True if the inspector shows this node.
    pub is_selected: bool,
    /// True if the current step wrote one of its variables.
    pub is_touched: bool,
    /// True if the Tab key stops at this node.
    pub is_tab_stop: bool,
}

/// The classes of a name, with the height and the width of a letter in tenths of a pixel.
const SIZES: [(&str, i32, i32); 4] =
    [("nm", 240, 165), ("nm medium", 190, 130), ("nm small", 150, 100), ("nm tiny", 120, 80)];

/// The minimum radius of a figure with an icon above its name.
const WITH_ICON: i32 = 270;

/// Draws the clickable figure, with its name and its badge.
pub fn figure(
    place: usize,
    node: &NodeScene,
    vocabulary: &Vocabulary,
    layout: &Layout,
    attention: Attention,
) -> Shape {
    let radius = layout.radius;
    let mut class = format!("node {}", class_of(node));
    if attention.is_selected {
        class.push_str(" sel");
    }
    if attention.is_touched {
        class.push_str(" touched");
    }
    let circle = |key: &str, radius: i32| {
        Shape::new(key, key, Point::default(), Form::Circle { radius: Length(radius) })
    };
    let outline = node.view.as_ref().map_or(Glyph::Circle, |view| view.glyph);
    let mut parts = vec![
        circle("halo", layout.outer() + 10),
        circle("focusring", layout.outer() + 40),
        circle("hit", layout.outer()),
        Shape::new("body", "body", Point::default(), self::outline(outline, radius)),
    ];
    let icon = icon(node).filter(|_| node.up && radius >= WITH_ICON);
    let name = match size(&node.name, radius) {
        Some((class, height, _)) => {
            let base = height * 36 / 100 + if icon.is_some() { radius / 4 } else { 0 };
            Shape::text("name", *class, Point::new(0, base), Anchor::Middle, &*node.name)
        }
        // A long name goes below the figure.
        None => {
            let base = Point::new(0, layout.outer() + BELOW);
            Shape::text("name", "nm tiny below", base, Anchor::Middle, &*node.name)
        }
    };
    parts.extend(icon);
    parts.push(name);
    let form = Form::Group { parts };
    let mut shape = Shape::new(format!("node-{place}"), class, layout.places[place], form)
        .labelled("button", describe(node, vocabulary));
    if let Some(label) = &mut shape.label {
        label.is_tab_stop = attention.is_tab_stop;
    }
    shape
}

/// The distance from a figure's outer edge, including its decorations, to the baseline of a name below it.
const BELOW: i32 = 90;

/// The largest font size at which a name fits in a figure, or `None` if the name is too long.
fn size(name: &str, radius: i32) -> Option<&'static (&'static str, i32, i32)> {
    let letters = count(name.chars().count());
    let smallest = SIZES[SIZES.len() - 1].1;
    SIZES.iter().find(|(_, height, letter)| {
        letters * letter <= 2 * radius - 60 && *height <= (radius * 3 / 4).max(smallest)
    })
}

/// True if a name is too long for its figure and goes below it.
pub fn is_long(name: &str, radius: i32) -> bool {
    size(name, radius).is_none()
}

/// The bounds of a node's badge, and of its name if the name is below the figure.
pub fn labels(place: usize, node: &NodeScene, layout: &Layout) -> impl Iterator<Item = Bounds> {
    let badge = badge(place, node, layout).map(|badge| {
        let letters = latest_view(node).map_or(0, |view| view.badge.chars().count());
        Bounds::around(badge.at, 2 * half_badge(letters), 210)
    });
    let at = layout.places[place];
    let middle = Point::new(at.x.0, at.y.0 + layout.outer() + BELOW - 45);
    let width = 80 * count(node.name.chars().count());
    let name = is_long(&node.name, layout.radius).then(|| Bounds::around(middle, width, 140));
    badge.into_iter().chain(name)
}

/// The view of a node, or the view of its disk while it is down.
pub fn latest_view(node: &NodeScene) -> Option<&NodeView> {
    node.view.as_deref().or(node.disk_view.as_deref())
}

/// The width of the widest badge.
pub fn badge_width(scene: &Scene) -> i32 {
    let badges = scene.nodes.iter().filter_map(latest_view).map(|view| view.badge.chars().count());
    2 * half_badge(badges.max().unwrap_or_default().max(scene.vocabulary.sample.len()))
}

fn half_badge(letters: usize) -> i32 {
    60 + 40 * count(letters)
}

/// The CSS classes for a node's shape and color.
fn class_of(node: &NodeScene) -> String {
    let Some(view) = node.view.as_ref().filter(|_| node.up) else {
        return "down t0".to_string();
    };
    let figure = kind_of(view.glyph);
    let paused = if node.paused { " paused" } else { "" };
    format!("{figure} {}{paused}", hue(view.epoch))
}

/// The CSS class for a role's shape, which shows how close the node is to being the leader.
pub fn kind_of(figure: Glyph) -> &'static str {
    match figure {
        Glyph::Hexagon => "leader",
        Glyph::Diamond => "cand",
        Glyph::Circle | Glyph::Eye | Glyph::Pentagon | Glyph::Square => "follower",
        Glyph::Box => "program",
    }
}

/// The outline of a role's shape, centered on the origin.
pub fn outline(figure: Glyph, radius: i32) -> Form {
    let corners: &[(i32, i32)] = match figure {
        Glyph::Circle | Glyph::Eye => return Form::Circle { radius: Length(radius) },
        Glyph::Box => {
            // The edges, and the ends of their straight parts.
            let (e, s) = (Length(radius), Length(radius * 6 / 10));
            return Form::Path {
                data: format!(
                    "M{s} -{e}Q{e} -{e} {e} -{s}V{s}Q{e} {e} {s} {e}H-{s}Q-{e} {e} -{e} {s}V-{s}Q-{e} -{e} -{s} -{e}z"
                ),
            };
        }
        Glyph::Diamond => &[(0, -1_120), (1_120, 0), (0, 1_120), (-1_120, 0)],
        Glyph::Pentagon => &[(-800, -760), (440, -760), (1_080, 0), (440, 760), (-800, 760)],
        Glyph::Square => &[(-900, -900), (900, -900), (900, 900), (-900, 900)],
        Glyph::Hexagon => {
            &[(0, -1_140), (990, -570), (990, 570), (0, 1_140), (-990, 570), (-990, -570)]
        }
    };
    let point =
        |(x, y): &(i32, i32)| Point::new(radius * x / 1_000, radius * y / 1_000).to_string();
    let points: Vec<String> = corners.iter().map(point).collect();
    Form::Path { data: format!("M{}z", points.join("L")) }
}

fn icon(node: &NodeScene) -> Option<Shape> {
    let data = match node.view.as_ref().map(|view| view.glyph) {
        Some(Glyph::Hexagon) => "M4 17.5h16M4.5 14 3.5 6.8l5 3.6L12 5l3.5 5.4 5-3.6L19.5 14z",
        Some(Glyph::Diamond) => "M6 21V4M6 4.5h11.5l-2.6 4 2.6 4H6",
        Some(Glyph::Eye) => {
            "M2.5 12S6 5.500 12 5.500 21.5 12 21.5 12 18 18.5 12 18.5 2.5 12 2.5 12zM12 9.2a2.800 2.800 0 1 0 .1 0z"
        }
        Some(Glyph::Pentagon | Glyph::Square | Glyph::Box) => return None,
        _ => "M5.2 10.5a9 9 0 0 1 13.6 0M8.4 13.2a5 5 0 0 1 7.2 0M12 16.6v.1",
    };
    let form = Form::Path { data: data.to_string() };
    Some(Shape::new("icon", "ic", Point::new(-85, -230), form))
}

/// Draws the term, ballot or epoch in its color, at the figure's upper outer corner.
pub fn badge(place: usize, node: &NodeScene, layout: &Layout) -> Option<Shape> {
    let view = latest_view(node).filter(|view| view.epoch.number > 0 && !view.badge.is_empty())?;
    if layout.frame.is_narrow() && is_long(&node.name, layout.radius) {
        // The name and the badge do not both fit, and the color already shows the term.
        return None;
    }
    let half = half_badge(view.badge.chars().count());
    let middle = layout.places[place];
    let (x, y) = (layout.radius * 70 / 100 + half - 70, layout.radius * 78 / 100);
    let x = if middle.x.0 < layout.places[0].x.0 { -x } else { x };
    let form = Form::Rect { width: Length(2 * half), height: px(21), corner: Length(105) };
    let parts = vec![
        Shape::new("back", "", Point::new(-half, -105), form),
        Shape::text("number", "", Point::new(0, 42), Anchor::Middle, &*view.badge),
    ];
    let at = Point::new(middle.x.0 + x, middle.y.0 - y);
    let class = format!("bdg {}", hue(view.epoch));
    Some(Shape::new(Attachment::Badge.key(place), class, at, Form::Group { parts }))
}

/// The timer that fires next, as an arc that gets shorter.
pub fn timer_arc(place: usize, node: &NodeScene, layout: &Layout, clock: Micros) -> Option<Shape> {
    let timer = next_timer(node)?;
    let left = timer.due.saturating_sub(clock).0.saturating_mul(1_000);
    let share = u32::try_from(left / timer.length.0.max(1)).unwrap_or(1_000).min(1_000);
    let form = Form::Arc { radius: Length(layout.radius + 60), share };
    Some(Shape::new(Attachment::Timer.key(place), "timer", layout.places[place], form))
}

/// Draws the node's role and what it is waiting for, if they fit.
pub fn caption(
    place: usize,
    node: &NodeScene,
    scene: &Scene,
    layout: &Layout,
    clock: Micros,
) -> Option<Shape> {
    let (at, anchor) = layout.captions[place]?;
    let leads = node.up
        && node
            .view
            .as_ref()
            .is_some_and(|view| matches!(view.glyph, Glyph::Hexagon | Glyph::Diamond));
    let class = if leads { "role now" } else { "role" };
    let role = role_name(node);
    let waits = next_timer(node).filter(|_| node.synced && !scene.timers_manual);
    let more = match waits {
        _ if node.synced
            && !node.paused
            && let Some(local) = &node.local =>
        {
            ("lab2", local.clone())
        }
        Some(timer) => ("lab2 wait", waiting(timer, clock)),
        None => ("lab2", doing(node)),
    };
    let more = Some(more).filter(|(_, more)| !more.is_empty() && layout.rows.pitch >= 500);
    let base = if more.is_some() { -20 } else { 50 };
    let mut parts = vec![Shape::text("role", class, Point::new(0, base), anchor, role)];
    parts.extend(more.map(|(class, more)| {
        Shape::text("more", class, Point::new(0, 150), anchor, shortened(&more, 20))
    }));
    Some(Shape::new(Attachment::Caption.key(place), "", at, Form::Group { parts }))
}

/// Describes a timer, such as "election in 170 ms".
fn waiting(timer: &TimerScene, clock: Micros) -> String {
    let left = timer.due.saturating_sub(clock).0.div_ceil(1_000);
    tr!("{timer} in {left} ms", timer = lookup(timer.name), left)
}

fn next_timer(node: &NodeScene) -> Option<&TimerScene> {
    let timers = node.timers.iter().filter(|timer| !timer.is_extension);
    timers.min_by_key(|timer| timer.due).filter(|_| node.up && !node.paused)
}

/// The role as a title: "Leader", "Crashed".
pub fn role(node: &NodeScene) -> String {
    capitalised(role_name(node))
}

/// The role as it reads inside a line: "leader", "crashed".
#[doc(hidden)]
pub fn role_name(node: &NodeScene) -> &'static str {
    match &node.view {
        Some(view) if node.up => lookup(view.role),
        _ => tr!("crashed"),
    }
}

/// One line about the node's state. Unsynced writes and a paused process take priority.
pub fn doing(node: &NodeScene) -> String {
    match &node.view {
        _ if !node.up && node.program.is_some() => tr!("crashed").to_string(),
        _ if !node.up => tr!("disk is preserved").to_string(),
        _ if node.paused => tr!("paused").to_string(),
        _ if !node.synced => tr!("writing to disk").to_string(),
        Some(view) => view.doing.clone(),
        None => String::new(),
    }
}

/// Describes the figure as text.
pub fn describe(node: &NodeScene, vocabulary: &Vocabulary) -> String {
    let (epoch, place) = (lookup(vocabulary.epoch), lookup(vocabulary.place));
    let Some(view) = node.view.as_ref().filter(|_| node.up) else {
        return tr!("{name}, crashed", name = node.name);
    };
    let number = match &view.phase {
        Some(phase) => phase.clone(),
        None if view.badge.is_empty() => String::new(),
        None => format!("{epoch} {}", view.epoch),
    };
    let card = view.card.iter().cloned();
    let log = match view.log.last() {
        None if view.covered > 0 => {
            tr!("snapshot up to {place} {index}", place, index = view.covered)
        }
        // A node with a member role shows its state in its card or phase instead.
        _ if node.part.is_some() || node.program.is_some() => String::new(),
        Some(last) => tr!(
            "last entry has {epoch} {number} and {place} {index}",
            epoch,
            number = last.number,
            place,
            index = last.index
        ),
        None => tr!("log is empty").to_string(),
    };
    let all = [node.name.clone(), lookup(view.role).to_string(), number, doing(node)];
    let all = all.into_iter().chain(card).chain([log]).filter(|words| !words.is_empty());
    all.collect::<Vec<_>>().join(", ")
}

/// Truncates a text with an ellipsis if it is too long.
pub fn shortened(text: &str, letters: usize) -> String {
    if text.chars().count() <= letters {
        return text.to_string();
    }
    text.chars().take(letters.saturating_sub(1)).chain(['…']).collect()
}
