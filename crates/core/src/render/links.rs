//! Draws the links between the nodes, those to the clients, and the marks of cut links.

use super::layout::{Layout, along};
use super::target::Target;
use super::{Form, Length, Point, Shape, client, figures, votes};
use crate::language::tr;
use crate::session::scene::Scene;

/// The radius of the mark of a cut link.
pub(super) const SCISSORS: i32 = 110;

/// The links and the votes, which lie under everything else.
pub(super) fn shapes(scene: &Scene, layout: &Layout) -> Vec<Shape> {
    let votes = votes::shapes(scene, layout, &|| figures::fixed_obstacles(scene, layout));
    links(scene, layout).chain(to_clients(scene, layout)).chain(votes).collect()
}

/// The line from each client of a ring to the node that it talks to.
fn to_clients(scene: &Scene, layout: &Layout) -> impl Iterator<Item = Shape> {
    let clients = scene.clients.iter().enumerate();
    let drawn =
        clients.filter(|(index, _)| layout.is_ring() && client::spot(*index, layout).is_some());
    drawn.map(|(index, it)| {
        let at = client::client_position(index, layout);
        let to = along(layout.places[it.node], at, layout.outer());
        Shape::new(format!("line-to-client{index}"), "lk", at, Form::Line { to })
    })
}

/// Whether the link is cut from `from` to `to`, and whether it is cut in the opposite direction.
fn cut(scene: &Scene, from: usize, to: usize) -> (bool, bool) {
    (scene.cuts.contains(&(from, to)), scene.cuts.contains(&(to, from)))
}

/// Each link is a thin visible line, and a thick invisible one that is easier to click.
fn links(scene: &Scene, layout: &Layout) -> impl Iterator<Item = Shape> {
    layout.links.iter().map(|&(from, to)| {
        let (start, end) = (layout.edge(from, to), layout.edge(to, from));
        let class = if cut(scene, from, to) == (false, false) { "lk" } else { "lk cut" };
        let form = || layout.way(start, end, end, 1_000);
        let line = |key: &str, class: &str| Shape::new(key, class, start, form());
        let parts = vec![line("hit", "hit"), line("line", class)];
        let key = Target::Link(from, to).to_string();
        let words = link_words(scene, from, to);
        Shape::new(key, "link", Point::default(), Form::Group { parts }).labelled("button", words)
    })
}

fn link_words(scene: &Scene, from: usize, to: usize) -> String {
    let (a, b) = (&scene.nodes[from].name, &scene.nodes[to].name);
    match cut(scene, from, to) {
        (true, true) => tr!("link between {a} and {b} is cut", a, b),
        (true, false) => tr!("link from {a} to {b} is cut", a, b),
        (false, true) => tr!("link from {b} to {a} is cut", b, a),
        (false, false) => tr!("link between {a} and {b}", a, b),
    }
}

/// Each cut link with the place of its mark: in the middle, or near the end that receives nothing.
pub(super) fn cuts(scene: &Scene, layout: &Layout) -> impl Iterator<Item = (usize, usize, Point)> {
    layout.links.iter().filter_map(|&(from, to)| {
        let share = match cut(scene, from, to) {
            (true, true) => 500,
            (true, false) => 750,
            (false, true) => 250,
            (false, false) => return None,
        };
        let at = layout.on_way(layout.edge(from, to), layout.edge(to, from), share);
        Some((from, to, at))
    })
}

pub(super) fn cut_marks(scene: &Scene, layout: &Layout) -> impl Iterator<Item = Shape> {
    cuts(scene, layout).map(|(from, to, at)| Shape {
        class: "hand".to_string(),
        ..scissors(&format!("cut-{from}-{to}"), at, SCISSORS)
    })
}

/// A pair of scissors on black, the color of the reader's own actions.
pub(super) fn scissors(key: &str, at: Point, radius: i32) -> Shape {
    let data =
        "M-3.6 -3.4 6 3.6M-3.6 3.4 6 -3.6M-4.4 -5.6a1.8 1.8 0 1 0 .1 0zM-4.4 2a1.8 1.8 0 1 0 .1 0z";
    let parts = vec![
        Shape::new("back", "bg", Point::default(), Form::Circle { radius: Length(radius) }),
        Shape::new("mark", "fg", Point::default(), Form::Path { data: data.to_string() }),
    ];
    Shape::new(key, "token", at, Form::Group { parts })
}
