//! Draws the links between the nodes, those to the clients, and the marks of cut links.

use super::layout::{Bounds, Layout, along};
use super::target::Target;
use super::{client, votes};
use crate::picture::shown::ShownScene;
use crate::picture::{Form, Length, Point, Shape};
use quorarium_engine::protocol::profile::LabPicture;
use quorarium_engine::translation::tr;

/// The radius of the mark of a cut link.
pub(in crate::picture) const SCISSORS: i32 = 110;

/// The path of a pair of scissors.
pub(in crate::picture) const BLADES: &str =
    "M-3.6 -3.4 6 3.6M-3.6 3.4 6 -3.6M-4.4 -5.6a1.8 1.8 0 1 0 .1 0zM-4.4 2a1.8 1.8 0 1 0 .1 0z";

/// The links and the votes, which lie under everything else.
pub(in crate::picture) fn shapes(scene: &ShownScene, layout: &Layout) -> Vec<Shape> {
    links(scene, layout)
        .chain(to_clients(scene, layout))
        .chain(votes::shapes(scene, layout))
        .collect()
}

/// The line from each client of a ring to the node that it talks to.
fn to_clients(scene: &ShownScene, layout: &Layout) -> impl Iterator<Item = Shape> {
    let clients = scene.clients.iter().enumerate();
    let drawn =
        clients.filter(|(index, _)| layout.is_ring() && client::spot(*index, layout).is_some());
    drawn.map(|(index, it)| {
        let at = client::client_position(index, layout);
        let to = along(layout.places[it.node], at, layout.outer());
        Shape::new(format!("line-to-client{index}"), "lk to-client", at, Form::Line { to })
    })
}

/// Whether the link is cut from `from` to `to`, and whether it is cut in the opposite direction.
fn cut(scene: &ShownScene, from: usize, to: usize) -> (bool, bool) {
    (scene.cuts.contains(&(from, to)), scene.cuts.contains(&(to, from)))
}

/// True if the link is cut in exactly one direction.
pub(in crate::picture) fn is_one_way(scene: &ShownScene, from: usize, to: usize) -> bool {
    let (there, back) = cut(scene, from, to);
    there != back
}

/// True if the link loses some of its messages, in either direction.
pub(in crate::picture) fn is_lossy(scene: &ShownScene, from: usize, to: usize) -> bool {
    [(from, to), (to, from)].iter().any(|it| scene.extras.lossy.contains(it))
}

fn links(scene: &ShownScene, layout: &Layout) -> impl Iterator<Item = Shape> {
    layout.links.iter().map(|&(from, to)| {
        let (start, end) = (layout.edge(from, to), layout.edge(to, from));
        let mut link = link(scene, (from, to), start, &layout.way(start, end, end, 1_000));
        if is_idle(scene, from, to) {
            link.class += " idle";
        }
        link
    })
}

/// True for a healthy link between two followers, in a protocol whose followers talk only to their leader.
fn is_idle(scene: &ShownScene, from: usize, to: usize) -> bool {
    let is_follower = |node: usize| {
        scene.hub().is_some_and(|hub| hub != node) && scene.nodes[node].program.is_none()
    };
    is_follower(from)
        && is_follower(to)
        && mark_position(scene, from, to).is_none()
        && !is_lossy(scene, from, to)
}

/// A link is a thin visible line, and a thick invisible one that is easier to click.
pub(in crate::picture) fn link(
    scene: &ShownScene,
    (from, to): (usize, usize),
    start: Point,
    form: &Form,
) -> Shape {
    let class = match cut(scene, from, to) {
        _ if is_lossy(scene, from, to) => "lk lossy",
        (false, false) if scene.picture == LabPicture::Ballots => "lk fine",
        (false, false) => "lk",
        _ => "lk cut",
    };
    let line = |key: &str, class: &str| Shape::new(key, class, start, form.clone());
    let parts = vec![line("hit", "hit"), line("line", class)];
    let key = Target::Link(from, to).to_string();
    let words = link_words(scene, from, to);
    Shape::new(key, "link", Point::default(), Form::Group { parts }).labelled("button", words)
}

fn link_words(scene: &ShownScene, from: usize, to: usize) -> String {
    let (a, b) = (&scene.nodes[from].name, &scene.nodes[to].name);
    match cut(scene, from, to) {
        (true, true) => tr!("link between {a} and {b} is cut", a, b),
        (true, false) => tr!("link from {a} to {b} is cut", a, b),
        (false, true) => tr!("link from {b} to {a} is cut", b, a),
        _ if is_lossy(scene, from, to) => tr!("link between {a} and {b} is lossy", a, b),
        (false, false) => tr!("link between {a} and {b}", a, b),
    }
}

/// Where a cut link has its mark, in thousandths: in the middle, or near the end that receives nothing.
pub(in crate::picture) fn mark_position(scene: &ShownScene, from: usize, to: usize) -> Option<i32> {
    match cut(scene, from, to) {
        (true, true) => Some(500),
        (true, false) => Some(750),
        (false, true) => Some(250),
        (false, false) => None,
    }
}

/// Each cut link with the place of its mark.
pub(in crate::picture) fn cuts(
    scene: &ShownScene,
    layout: &Layout,
) -> impl Iterator<Item = (usize, usize, Point)> {
    layout.links.iter().filter_map(|&(from, to)| {
        let share = mark_position(scene, from, to)?;
        let place =
            |shift: i32| layout.on_way(layout.edge(from, to), layout.edge(to, from), share + shift);
        // On a crossing, the mark would seem to cut the working link too.
        let harm = |at: &Point| {
            let mark = Bounds::around(*at, 2 * SCISSORS, 2 * SCISSORS);
            let is_under = |&&(one, other): &&(usize, usize)| {
                mark_position(scene, one, other).is_none()
                    && mark
                        .padded(-SCISSORS / 3)
                        .is_crossed_by(layout.places[one], layout.places[other])
            };
            let hides_words = layout.lettered.iter().any(|words| words.meets(&mark));
            (hides_words, layout.links.iter().filter(is_under).count())
        };
        Some((from, to, [0, -120, 120, -240, 240].map(place).into_iter().min_by_key(harm)?))
    })
}

/// Draws scissors on each cut link, or an arrow in the direction that still works.
pub(in crate::picture) fn cut_marks(
    scene: &ShownScene,
    layout: &Layout,
) -> impl Iterator<Item = Shape> {
    cuts(scene, layout).map(|(from, to, at)| {
        cut_mark(scene, (from, to), at, [layout.edge(from, to), layout.edge(to, from)])
    })
}

pub(in crate::picture) fn cut_mark(
    scene: &ShownScene,
    (from, to): (usize, usize),
    at: Point,
    [start, end]: [Point; 2],
) -> Shape {
    let key = format!("cut-{from}-{to}");
    let mark = match cut(scene, from, to) {
        (true, true) => scissors(&key, at, SCISSORS),
        (true, false) => one_way(&key, at, start, SCISSORS),
        (false, _) => one_way(&key, at, end, SCISSORS),
    };
    Shape { class: "hand".to_string(), ..mark }
}

/// An arrow on black that points at `target`, like the sign of a one-way street.
pub(in crate::picture) fn one_way(key: &str, at: Point, target: Point, radius: i32) -> Shape {
    let tip = along(Point::default(), Point::new(target.x.0 - at.x.0, target.y.0 - at.y.0), 60);
    let (x, y) = (tip.x.0, tip.y.0);
    let (tail, left, right) = (Point::new(-x, -y), Point::new(y, -x), Point::new(-y, x));
    token(key, at, radius, &format!("M{tail}L{tip}M{left}L{tip}L{right}"))
}

/// A pair of scissors on black.
pub(in crate::picture) fn scissors(key: &str, at: Point, radius: i32) -> Shape {
    token(key, at, radius, BLADES)
}

/// A path on a disc that is black, the color of the reader's own actions.
fn token(key: &str, at: Point, radius: i32, data: &str) -> Shape {
    let parts = vec![
        Shape::new("back", "bg", Point::default(), Form::Circle { radius: Length(radius) }),
        Shape::new("mark", "fg", Point::default(), Form::Path { data: data.to_string() }),
    ];
    Shape::new(key, "token", at, Form::Group { parts })
}
