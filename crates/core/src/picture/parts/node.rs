//! Draws a node. The shape shows its role, the color and number show its term, and an arc shows its timer.

use super::attachment::Attachment;
use super::docks::Docks;
use super::font::Font;
use super::layout::{Bounds, Layout, SMALL, count};
use super::selection::{self, Mark};
use super::table::{ROLES, ROLES_SHORT};
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Length, Point, Shape, px};
use crate::scene::{NodeScene, TimerScene};
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::protocol::inspect::{Glyph, NodeView, Vocabulary};
use quorarium_engine::protocol::membership::Standing;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::translation::{lookup, tr};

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

/// The classes of a name, each with its font size.
const SIZES: [(&str, i32); 5] =
    [("nm large", 340), ("nm", 240), ("nm medium", 190), ("nm small", 150), ("nm tiny", 120)];

/// The font of a name below its figure.
pub(in crate::picture) const NAME_BELOW: Font = Font::inter(120, 700);

/// The minimum radius of a figure with an icon above its name.
pub(in crate::picture) const WITH_ICON: i32 = 195;

/// The height that each of a ring's small figures needs, so that its badge covers no neighbor.
const WITH_BADGE: i32 = 340;

/// Draws the clickable figure, with its name. Its color is that of its term in a run without rival terms.
pub fn figure(
    place: usize,
    node: &NodeScene,
    vocabulary: &Vocabulary,
    layout: &Layout,
    attention: Attention,
) -> Shape {
    figure_in(&format!("t{}", epoch(node).hue()), place, node, vocabulary, layout, attention)
}

/// Draws the figure in the color that the class `hue` gives it.
pub(in crate::picture) fn figure_in(
    hue: &str,
    place: usize,
    node: &NodeScene,
    vocabulary: &Vocabulary,
    layout: &Layout,
    attention: Attention,
) -> Shape {
    let radius = layout.radius;
    let mut class = format!("node {}", class_of(node, hue));
    if attention.is_touched {
        class.push_str(" touched");
    }
    let circle = |key: &str, radius: i32| {
        Shape::new(key, key, Point::default(), Form::Circle { radius: Length(radius) })
    };
    let outline = node.view.as_ref().map_or(Glyph::Circle, |view| view.glyph);
    let mut parts = vec![
        halo(outline, layout),
        circle("focusring", layout.outer() + 40),
        circle("hit", layout.outer()),
        Shape::new("body", "body", Point::default(), self::outline(outline, radius)),
    ];
    let icon = glyph_icon(node.view.as_ref().map(|view| view.glyph), radius)
        .filter(|_| radius >= WITH_ICON);
    let name = match size(&node.name, radius) {
        Some((class, height)) => {
            let base = height * 36 / 100 + if icon.is_some() { radius / 4 } else { 0 };
            Shape::text("name", class, Point::new(0, base), Anchor::Middle, &*node.name)
        }
        // A long name goes below the figure.
        None => {
            let base = Point::new(0, layout.outer() + BELOW);
            Shape::text("name", "nm tiny below", base, Anchor::Middle, &*node.name)
        }
    };
    parts.extend(icon);
    parts.push(name);
    let corner = radius * 3 / 4;
    parts.extend((node.up && node.paused).then(|| pause_tag(Point::new(corner, corner))));
    let outside = layout.outer() * 3 / 4;
    parts.extend(node.is_byzantine.then(|| mask(Point::new(-outside, outside))));
    let form = Form::Group { parts };
    let mut shape = Shape::new(format!("node-{place}"), class, layout.places[place], form)
        .labelled("button", describe(node, vocabulary));
    if let Some(label) = &mut shape.label {
        label.is_tab_stop = attention.is_tab_stop;
    }
    if attention.is_selected {
        selection::frame(&mut shape, Mark::Selected);
    }
    shape
}

/// The pause sign of a node whose process is paused.
pub(in crate::picture) fn pause_tag(at: Point) -> Shape {
    let parts = vec![
        Shape::new("back", "bg", Point::default(), Form::Circle { radius: px(9) }),
        Shape::path("fg", Point::default(), "M-2.5-3.5v7M2.5-3.5v7"),
    ];
    Shape::new("paused", "token", at, Form::Group { parts })
}

/// The sign of a Byzantine node.
pub(in crate::picture) fn mask(at: Point) -> Shape {
    const MASK: &str = "M-7-3Q0-5 7-3Q7 4 2.500 4Q1 4 0 2Q-1 4-2.500 4Q-7 4-7-3zM-5-1.200Q-4 2-1.500.6zM5-1.200Q4 2 1.500.6z";
    let parts = vec![
        Shape::new("back", "bg", Point::default(), Form::Circle { radius: px(9) }),
        Shape::path("fg", Point::default(), MASK),
    ];
    Shape::new("liar", "liar", at, Form::Group { parts })
}

/// A node's term, ballot or epoch, which it keeps on its disk while it is down.
pub(in crate::picture) fn epoch(node: &NodeScene) -> Epoch {
    latest_view(node).map(|view| view.epoch).unwrap_or_default()
}

/// The distance from a figure's outer edge, including its decorations, to the baseline of a name below it.
const BELOW: i32 = 110;

/// The halo of a node that has just changed. It stays close to a square or a box, which has a badge or a text next to it.
fn halo(figure: Glyph, layout: &Layout) -> Shape {
    let form = match figure {
        Glyph::Square | Glyph::Box => outline(figure, layout.radius + 35),
        _ => Form::Circle { radius: Length(layout.outer() + 25) },
    };
    Shape::new("halo", "halo", Point::default(), form)
}

/// The largest font size at which a name fits in a figure, or `None` if the name is too long.
fn size(name: &str, radius: i32) -> Option<(&'static str, i32)> {
    let highest = (radius * 4 / 5).max(NAME_BELOW.size);
    SIZES.into_iter().find(|(_, size)| *size <= highest && radius_for(name, *size) <= radius)
}

/// The radius of a figure that is wide enough for a name in this font size.
pub(in crate::picture) fn radius_for(name: &str, size: i32) -> i32 {
    // Narrow letters count as digits, so that P1 and P2 get the same size.
    let font = Font::inter(size, 700);
    (font.width(name).max(font.digits(count(name.chars().count()))) + 41) / 2
}

/// True if a name is too long for its figure and goes below it.
pub fn is_long(name: &str, radius: i32) -> bool {
    size(name, radius).is_none()
}

/// The bounds of a node's badge, and of its name if the name is below the figure.
pub fn labels(place: usize, node: &NodeScene, layout: &Layout) -> impl Iterator<Item = Bounds> {
    let badge = badge_text(node, layout).map(|text| badge_bounds(place, text, layout));
    badge.into_iter().chain(name_below(place, node, layout))
}

fn name_below(place: usize, node: &NodeScene, layout: &Layout) -> Option<Bounds> {
    let at = layout.places[place];
    let middle = Point::new(at.x.0, at.y.0 + layout.outer() + BELOW - 45);
    is_long(&node.name, layout.radius)
        .then(|| Bounds::around(middle, NAME_BELOW.width(&node.name), 140))
}

/// The bounds of a figure with its arc.
pub(in crate::picture) fn surroundings(place: usize, layout: &Layout) -> Bounds {
    Bounds::around(layout.places[place], 2 * layout.outer(), 2 * layout.outer())
}

/// The room that a node needs in any term, so that a client next to it need not move when the node gets a badge.
pub(in crate::picture) fn claims(
    place: usize,
    node: &NodeScene,
    scene: &ShownScene,
    layout: &Layout,
) -> Vec<Bounds> {
    let longest = scene.nodes.iter().max_by_key(|it| it.name.len()).unwrap_or(node);
    let text = scene.vocabulary.number(10, &longest.name);
    let badge = (!is_crowded(layout)).then(|| badge_bounds(place, &text, layout));
    [Some(surroundings(place, layout)), badge, name_below(place, node, layout)]
        .into_iter()
        .flatten()
        .collect()
}

/// The view of a node, or the view of its disk while it is down.
pub fn latest_view(node: &NodeScene) -> Option<&NodeView> {
    node.latest_view()
}

fn half_badge(text: &str) -> i32 {
    68 + Font::CODE.width(text) / 2
}

/// The CSS classes for a node's shape and color.
fn class_of(node: &NodeScene, hue: &str) -> String {
    let Some(view) = node.view.as_ref().filter(|_| node.up) else {
        return "down t0".to_string();
    };
    let figure = kind_of(view.glyph);
    let paused = if node.paused { " paused" } else { "" };
    let participant = view.transaction.as_ref().and_then(|it| it.participant.as_ref());
    match participant.map(|it| it.status.name()) {
        Some(status) => format!("{figure} {hue} is-{status}{paused}"),
        None => format!("{figure} {hue}{paused}"),
    }
}

/// The CSS class for a role's shape, which shows how close the node is to being the leader.
pub(crate) fn kind_of(figure: Glyph) -> &'static str {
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

/// The crown of a leader, the eye of a learner, or the power sign of a crashed node, which has no glyph.
pub(in crate::picture) fn glyph_icon(glyph: Option<Glyph>, radius: i32) -> Option<Shape> {
    let data = match glyph {
        None => "M0-5.5v5M-3.2-3.3a4.7 4.7 0 1 0 6.4 0",
        Some(Glyph::Hexagon) => "M-6 5h12M-5.7 2-6.7-3.5-3-1l3-4.3L3-1l3.7-2.5L5.7 2z",
        Some(Glyph::Eye) => "M-7 0Q0-8 7 0 0 8-7 0zM0-1.3a1.3 1.3 0 1 0 .1 0",
        Some(_) => return None,
    };
    Some(Shape::path("ic", Point::new(0, -radius * 45 / 100), data))
}

/// Draws the term, ballot or epoch at the figure's upper outer corner. Its color is the one in a run without rival terms.
pub fn badge(place: usize, node: &NodeScene, layout: &Layout) -> Option<Shape> {
    badge_in(&format!("t{}", epoch(node).hue()), place, node, layout)
}

/// True if a ring has no room for badges.
fn is_crowded(layout: &Layout) -> bool {
    let height = layout.rows.table.network.bottom / count(layout.places.len().max(1));
    layout.is_ring() && layout.radius < SMALL && height < WITH_BADGE
}

fn badge_text<'n>(node: &'n NodeScene, layout: &Layout) -> Option<&'n str> {
    let view = latest_view(node).filter(|view| view.epoch.number > 0 && !view.badge.is_empty())?;
    // Where the badge does not fit, the color still shows the term.
    let has_long_name = layout.frame.is_narrow() && is_long(&node.name, layout.radius);
    (!has_long_name && !is_crowded(layout)).then_some(&view.badge)
}

fn badge_bounds(place: usize, text: &str, layout: &Layout) -> Bounds {
    let (half, Point { x, y }, area) =
        (half_badge(text), layout.places[place], layout.area_of(place));
    // In a ring, the badge stands outside the timer's arc.
    let middle = if layout.is_ring() {
        let is_at_bottom = y.0 + 2 * layout.outer() > area.bottom
            && (2 * x.0 - area.left - area.right).abs() < (area.right - area.left) / 3;
        // Above the lowest node is the inside of the ring, which the messages need.
        let (aside, up) = match is_at_bottom && layout.radius < SMALL {
            // The node's dock is above or below it.
            _ if matches!(layout.docks, Docks::AtNodes(_)) => {
                (layout.outer() * 88 / 100 + half - 10, layout.outer() * 55 / 100)
            }
            true => (layout.outer() + half, -layout.radius / 2),
            false => (layout.outer() * 72 / 100 + half - 10, layout.outer() * 85 / 100),
        };
        let x = if 2 * x.0 < area.left + area.right + 100 { x.0 - aside } else { x.0 + aside };
        Point::new(
            x.min(area.right - half).max(area.left + half + 10),
            (y.0 - up).max(area.top + 110),
        )
    } else {
        let aside = layout.radius * 70 / 100 + half - 70;
        let x = if x < layout.places[0].x { x.0 - aside } else { x.0 + aside };
        // Where there is room for docks, the badge clears a token that touches the node.
        let has_room = matches!(layout.docks, Docks::AtNodes(_));
        let up = if has_room { layout.outer() } else { (layout.radius * 78 / 100).max(165) };

        let hides_name = |y: i32| {
            let text = Bounds::around(Point::new(x, y), 2 * half - 100, 130);
            let mut others = layout.places.iter().filter(|it| **it != layout.places[place]);
            others.any(|it| Bounds::around(*it, layout.radius, layout.radius).meets(&text))
        };
        let goes_below = hides_name(y.0 - up) && !hides_name(y.0 + up);
        Point::new(x, if goes_below { y.0 + up } else { y.0 - up })
    };
    Bounds::around(middle, 2 * half, 210)
}

/// Draws the badge in the color that the class `hue` gives it.
pub(in crate::picture) fn badge_in(
    hue: &str,
    place: usize,
    node: &NodeScene,
    layout: &Layout,
) -> Option<Shape> {
    let text = badge_text(node, layout)?;
    let Bounds { left, top, right, .. } = badge_bounds(place, text, layout);
    let half = (right - left) / 2;
    let parts = vec![
        Shape::new("back", "", Point::new(-half, -105), Form::rect(2 * half, 210, 105)),
        Shape::text("number", "", Point::new(0, 42), Anchor::Middle, text),
    ];
    let at = Point::new(left + half, top + 105);
    Some(Shape::new(Attachment::Badge.key(place), format!("bdg {hue}"), at, Form::Group { parts }))
}

/// A node's timeout as an arc that gets shorter. A full circle is the longest timeout that the node could have picked, so
/// the shortest arc runs out first.
pub(crate) fn timer_arc(
    place: usize,
    node: &NodeScene,
    layout: &Layout,
    clock: Micros,
) -> Option<Shape> {
    let timer = timeout(node)?;
    let left = time_left(node, timer, clock).min(timer.length.0);
    let share = (left.saturating_mul(1_000) / timer.longest.0.max(1)).min(1_000) as u32;
    let (class, half) = if layout.radius < SMALL { ("timer thin", 25) } else { ("timer", 35) };
    let radius = Length(layout.outer() - half);
    let parts = vec![
        Shape::new("spent", "spent", Point::default(), Form::Circle { radius }),
        Shape::new("left", "left", Point::default(), Form::Arc { radius, share }),
    ];
    Some(Shape::new(
        Attachment::Timer.key(place),
        class,
        layout.places[place],
        Form::Group { parts },
    ))
}

/// The time until a timer fires, by the node's own clock.
pub(in crate::picture) fn time_left(node: &NodeScene, timer: &TimerScene, clock: Micros) -> u64 {
    timer.due.saturating_sub(clock).0.saturating_mul(node.clock.into()) / 1_000
}

/// Draws the node's role and what it is waiting for, if they fit.
pub fn caption(
    place: usize,
    node: &NodeScene,
    scene: &ShownScene,
    layout: &Layout,
    clock: Micros,
) -> Option<Shape> {
    let (at, anchor) = layout.captions[place]?;
    let stands_out = |view: &NodeView| matches!(view.glyph, Glyph::Hexagon | Glyph::Diamond);
    let is_bold = node.view.as_deref().is_none_or(stands_out);
    // The second line must end before the entries begin.
    let width = if layout.is_ring() { layout.rows.table.roles } else { ROLES + 160 };
    let room = width - 40;
    let font = |size| Font::inter(size, if is_bold { 650 } else { 400 });
    let is_small = width <= ROLES_SHORT || font(150).width(role_name(node)) > room;
    let class = ["role", "role now", "role small", "role now small"];
    let class = class[usize::from(is_bold) + 2 * usize::from(is_small)];
    let role = font(if is_small { 120 } else { 150 }).fit(role_name(node), room);
    let (more_class, more) = status(node, scene, clock, room);
    let has_room = width >= ROLES || Font::LABEL.width(&more) <= room;
    let has_more = !more.is_empty() && layout.rows.pitch >= 440 && has_room;
    let base = if has_more { -20 } else { 45 };
    let mut parts = vec![Shape::text("role", class, Point::new(0, base), anchor, role)];
    if has_more {
        parts.push(Shape::text(
            "more",
            more_class,
            Point::new(0, 145),
            anchor,
            Font::LABEL.fit(&more, room),
        ));
    }
    Some(Shape::new(Attachment::Caption.key(place), "", at, Form::Group { parts }))
}

/// The line below a node's role, with its class. A countdown is cut down to its number if it is wider than `room`.
fn status(
    node: &NodeScene,
    scene: &ShownScene,
    clock: Micros,
    room: i32,
) -> (&'static str, String) {
    let is_idle = node.synced && !node.paused;
    if let Some(local) = node.local.as_ref().filter(|_| is_idle) {
        return ("lab2", local.clone());
    }
    if let Some(timer) = timeout(node).filter(|_| is_idle && !scene.timers_manual) {
        let left = time_left(node, timer, clock).div_ceil(1_000);
        // The longest countdown decides, so that the words do not come and go while it runs.
        let longest = tr!("timeout in {left} ms", left = timer.longest.0.div_ceil(1_000));
        return match Font::LABEL.width(&longest) <= room {
            true => ("lab2 wait", tr!("timeout in {left} ms", left)),
            false => ("lab2 wait", tr!("{left} ms", left)),
        };
    }
    match (node.view.as_ref().filter(|view| view.leads && view.epoch.number > 0), doing(node)) {
        (Some(view), doing) if doing.is_empty() => {
            let number = view.badge.trim_start_matches(scene.vocabulary.letter);
            ("lab2 epoch", format!("{} {number}", lookup(scene.vocabulary.epoch)))
        }
        (_, doing) => ("lab2", doing),
    }
}

/// The timer after which a node gives up waiting for others. A leader's timers and heartbeats are not such timeouts.
pub(in crate::picture) fn timeout(node: &NodeScene) -> Option<&TimerScene> {
    let view = node.view.as_ref().filter(|_| !node.paused && node.program.is_none())?;
    let timers =
        node.timers.iter().filter(|it| !it.is_extension && it.kind != TimerKind::Heartbeat);
    timers.min_by_key(|timer| timer.due).filter(|_| view.glyph != Glyph::Hexagon)
}

/// The role as a title: "Leader", "Crashed".
pub fn role(node: &NodeScene) -> String {
    capitalised(role_name(node))
}

/// The role as it reads inside a line: "leader", "crashed".
pub fn role_name(node: &NodeScene) -> &'static str {
    let standing = node.latest_view().and_then(|view| view.standing);
    match &node.view {
        // A removed server may still act as a follower or a candidate, and in etcd it shuts itself down.
        _ if standing == Some(Standing::Removed) && !node.leads() => tr!("removed"),
        Some(view) if node.up => lookup(view.role),
        _ => tr!("crashed"),
    }
}

/// One line about the node's state. Unsynced writes and a paused process take priority.
pub(crate) fn doing(node: &NodeScene) -> String {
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
        None if view.covered > 0 && node.signs() => {
            tr!("checkpoint at {place} {index}", place, index = view.covered)
        }
        None if view.covered > 0 => {
            tr!("snapshot up to {place} {index}", place, index = view.covered)
        }
        // A node with a member role shows its state in its card or phase instead.
        _ if node.part.is_some() || node.program.is_some() => String::new(),
        _ if !node.has_log => String::new(),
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
    let byzantine = node.is_byzantine.then(|| tr!("Byzantine").to_string());
    let all =
        all.into_iter().chain(byzantine).chain(card).chain([log]).filter(|words| !words.is_empty());
    all.collect::<Vec<_>>().join(", ")
}

/// Truncates a text with an ellipsis if it is too long.
pub fn shortened(text: &str, letters: usize) -> String {
    if text.chars().count() <= letters {
        return text.to_string();
    }
    text.chars().take(letters.saturating_sub(1)).chain(['…']).collect()
}
