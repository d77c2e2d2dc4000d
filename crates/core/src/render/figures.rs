//! Draws the nodes and the clients with everything around them, and tells messages which places to keep clear.

use super::client::{client, client_bounds, client_position};
use super::layout::{Bounds, Layout};
use super::node::{self, Attention};
use super::stage::StageParams;
use super::{Anchor, Frame, Shape, links};
use crate::protocol::cluster::NodeId;
use crate::session::scene::{NodeScene, Scene};

/// The figures, which lie over the links and under the messages.
pub(super) fn shapes(scene: &Scene, layout: &Layout, look: StageParams) -> Vec<Shape> {
    let mut all = Vec::new();
    let nodes = || figures(scene, layout);
    all.extend(nodes().filter_map(|(at, it)| node::timer_arc(at, it, layout, look.clock)));
    all.extend(super::gauges::shapes(scene, layout, look.clock));
    let clients = scene.clients.iter().enumerate();
    all.extend(clients.map(|(at, it)| client(at, it, layout)));
    // The speed meter shares the last line with the clients.
    let Frame { width, height } = look.frame;
    let is_taken = look.frame.is_narrow() && scene.count.is_some();
    let fits =
        |text: &&String| !is_taken && 180 * scene.clients.len() + 9 * text.len() < width as usize;
    let class = if scene.speed.as_ref() == Some(&scene.headline) {
        "lab1 meter again"
    } else {
        "lab1 meter"
    };
    let corner = super::pen::at(width as i32 - 16, height as i32 - 14);
    all.extend(
        scene
            .speed
            .iter()
            .filter(fits)
            .map(|it| Shape::text("meter", class, corner, Anchor::End, it)),
    );
    all.extend(links::cut_marks(scene, layout));
    all.extend(nodes().map(|(at, it)| {
        node::figure(at, it, &scene.vocabulary, layout, attention(at, it, scene, look))
    }));
    all.extend(nodes().filter_map(|(at, it)| node::caption(at, it, scene, layout, look.clock)));
    all.extend(nodes().filter_map(|(at, it)| node::badge(at, it, layout)));
    all
}

/// The places that no message may cover: the nodes, the clients and their labels.
pub(super) fn obstacles(scene: &Scene, layout: &Layout) -> Vec<Bounds> {
    let clients = scene.clients.iter().enumerate();
    let clients = clients.map(|(at, it)| client_bounds(it, client_position(at, layout), layout));
    let nodes = figures(scene, layout).flat_map(|(at, node)| {
        std::iter::once(layout.body(at)).chain(node::labels(at, node, layout))
    });
    nodes.chain(clients).collect()
}

/// The nodes that are drawn as figures, with their indexes.
fn figures<'s>(scene: &'s Scene, layout: &Layout) -> impl Iterator<Item = (usize, &'s NodeScene)> {
    scene
        .nodes
        .iter()
        .enumerate()
        .filter(|(at, _)| !layout.without_figure.contains(NodeId(*at as u8)))
}

fn attention(index: usize, node: &NodeScene, scene: &Scene, look: StageParams) -> Attention {
    let is_touched = |node: &NodeScene| node.variables.iter().any(|it| it.written_in == scene.step);
    Attention {
        is_selected: look.selected == Some(index),
        is_touched: scene.step > 0 && is_touched(node),
        is_tab_stop: look.selected.unwrap_or_default() == index,
    }
}
