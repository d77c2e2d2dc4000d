//! Draws the links between the nodes, the marks of cut links, and the votes of an election.

use super::layout::{Layout, along};
use super::target::Target;
use super::{Form, Point, Shape, hue, px};
use crate::language::tr;
use crate::session::scene::{NodeScene, Scene};

/// The links and the votes, which lie under everything else.
pub(super) fn shapes(scene: &Scene, layout: &Layout) -> Vec<Shape> {
    links(scene, layout).chain(votes(scene, layout)).collect()
}

/// Draws each vote in a leader election as an arrow to the node that it supports.
fn votes(scene: &Scene, layout: &Layout) -> Vec<Shape> {
    let vote = |(index, node): (usize, &NodeScene)| {
        let view = node.view.as_ref().filter(|_| node.up)?;
        let whom = view.votes_for.filter(|whom| *whom != index && *whom < scene.nodes.len())?;
        let (from, to) = (layout.edge(index, whom), layout.edge(whom, index));
        let back = |length: i32| along(to, from, length);
        let (neck, tip) = (back(160), back(0));
        let (x, y) = ((tip.x.0 - neck.x.0) / 2, (tip.y.0 - neck.y.0) / 2);
        let [one, other] = [1, -1].map(|side| Point::new(neck.x.0 - side * y, neck.y.0 + side * x));
        let data = format!("M{from}L{neck}M{one}L{tip}L{other}z");
        let class = format!("vote {}", hue(view.epoch));
        Some(Shape::new(format!("vote-{index}"), class, Point::default(), Form::Path { data }))
    };
    scene.nodes.iter().enumerate().filter_map(vote).collect()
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
        let parts = vec![line("line", class), line("hit", "hit")];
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

/// The marks of cut links: in the middle, or near the end that receives nothing.
pub(super) fn cut_marks(scene: &Scene, layout: &Layout) -> impl Iterator<Item = Shape> {
    layout.links.iter().filter_map(|&(from, to)| {
        let share = match cut(scene, from, to) {
            (true, true) => 500,
            (true, false) => 750,
            (false, true) => 250,
            (false, false) => return None,
        };
        let at = layout.on_way(layout.edge(from, to), layout.edge(to, from), share);
        Some(cut_mark(format!("cut-{from}-{to}"), at))
    })
}

/// A pair of scissors on black, the color of the reader's own actions.
fn cut_mark(key: String, at: Point) -> Shape {
    let data =
        "M-3.6 -3.4 6 3.6M-3.6 3.4 6 -3.6M-4.4 -5.6a1.8 1.8 0 1 0 .1 0zM-4.4 2a1.8 1.8 0 1 0 .1 0z";
    let parts = vec![
        Shape::new("back", "bg", Point::default(), Form::Circle { radius: px(11) }),
        Shape::new("mark", "fg", Point::default(), Form::Path { data: data.to_string() }),
    ];
    Shape::new(key, "hand", at, Form::Group { parts })
}
