//! Draws the nodes and the clients of an overview, with their timers, numbers, roles and ticks.

use super::plan::{GAP, Plan};
use super::words::{Boxed, hue, named};
use crate::language::tr;
use crate::protocol::cluster::NodeId;
use crate::protocol::inspect::Glyph;
use crate::render::layouts::stage::StageParams;
use crate::render::parts::attachment::Attachment;
use crate::render::parts::font::Font;
use crate::render::parts::layout::{Bounds, Layout};
use crate::render::parts::node::{self, Attention};
use crate::render::parts::sign::{self, Sign};
use crate::render::parts::target::Target;
use crate::render::{Anchor, Form, Point, Shape};
use crate::session::showing::scene::{ClientScene, MessageEnd, NodeScene};

pub(super) fn client_links(plan: &Plan) -> Vec<Shape> {
    let line = |(index, (from, to)): (usize, (Point, Point))| {
        Shape::new(format!("line-to-client{index}"), "lk", from, Form::Line { to })
    };
    plan.client_lines().enumerate().map(line).collect()
}

/// Draws the figures, and reserves the places of their labels.
pub(super) fn shapes(plan: &mut Plan, layout: &Layout, params: StageParams) -> Vec<Shape> {
    let scene = plan.scene;
    let mut all = Vec::new();
    for (index, node) in scene.nodes.iter().enumerate() {
        let attention = Attention {
            is_selected: params.selected == Some(index),
            is_touched: false,
            is_tab_stop: params.selected.unwrap_or_default() == index,
        };
        let color = hue(scene, node::epoch(node));
        let arc = node::timer_arc(index, node, layout, params.clock);
        all.extend(arc.filter(|_| scene.extras.revealed.timers));
        all.push(node::figure_in(&color, index, node, &scene.vocabulary, layout, attention));
        all.extend(badge(plan, index, node));
        all.extend(tick(plan, index, &color));
        all.extend(value(plan, index, node));
    }

    // The roles take the places that are left, and so come last.
    all.extend(scene.clients.iter().enumerate().map(|(index, it)| client(plan, index, it)));
    all.extend(scene.nodes.iter().enumerate().filter_map(|(index, it)| role(plan, index, it)));
    all
}

/// The term, ballot or epoch. Among nodes that are all alike, only the leader wears it.
fn badge(plan: &mut Plan, index: usize, node: &NodeScene) -> Option<Shape> {
    let scene = plan.scene;
    let view = node.view.as_ref().filter(|_| scene.extras.revealed.epochs)?;
    let is_worn = node.part.is_some() || view.glyph != Glyph::Circle;
    let epoch = Some(view.epoch).filter(|it| is_worn && it.number > 0)?;
    let owner = epoch.proposer.and_then(|place| scene.nodes.get(usize::from(place)));
    let text = scene.vocabulary.number(epoch.number, owner.map_or("", |it| &it.name));

    let width = Font::CODE.width(&text) + 140;
    let Point { x, y } = plan.places[index];
    let at = Point::new(x.0 + plan.radius * 7 / 10, y.0 - plan.radius - 20);
    plan.reserve(Bounds::around(at, width, 220));
    let parts = vec![
        Shape::new("back", "", Point::new(-width / 2, -110), Form::rect(width, 220, 110)),
        Shape::text("number", "", Point::new(0, 45), Anchor::Middle, text),
    ];
    let class = format!("bdg {}", hue(scene, epoch));
    Some(Shape::new(Attachment::Badge.key(index), class, at, Form::Group { parts }))
}

/// The mark of a node that the tally counts.
fn tick(plan: &Plan, index: usize, color: &str) -> Option<Shape> {
    let count = plan.scene.count.as_ref().filter(|_| plan.scene.extras.revealed.count)?;
    let Point { x, y } = plan.places[index];
    let at = Point::new(x.0 + plan.radius * 9 / 10, y.0 + plan.radius * 9 / 10);
    let radius = plan.font.size * 3 / 4;
    let is_counted = count.known.contains(NodeId(index as u8));
    is_counted.then(|| sign::shape(&format!("counted-{index}"), Sign::Yes, color, at, radius))
}

/// The value that a node without a log is proposing or has learned.
fn value(plan: &mut Plan, index: usize, node: &NodeScene) -> Option<Shape> {
    let view = node.view.as_ref().filter(|_| !plan.has_log(index))?;
    let value = match &view.proposal {
        Some(it) => Boxed::plain(plan.scene, it.value.as_ref().or(it.own.as_ref())?),
        None => Boxed::entry(plan.scene, view.log.last()?),
    };

    let width = plan.font.box_width(&value.text);
    let Point { x, y } = plan.places[index];
    let left = (x.0 - plan.radius - 2 * GAP - width).max(20);
    plan.reserve(Bounds::around(Point::new(left + width / 2, y.0), width, plan.font.box_height()));
    let parts = vec![plan.font.boxed("value".to_string(), Point::default(), &value)];
    Some(plan.font.group(format!("value-{index}"), "held", Point::new(left, y.0), parts))
}

/// The role in words. A larger cluster names each role only once.
fn role(plan: &mut Plan, index: usize, node: &NodeScene) -> Option<Shape> {
    let scene = plan.scene;
    let name = node::role_name(node);
    let is_repeated = scene.nodes[..index].iter().any(|it| node::role_name(it) == name);
    let is_explained = scene.extras.revealed.roles || !node.up;
    if !is_explained || (is_repeated && scene.nodes.len() > 3) {
        return None;
    }

    let mut figure = plan.figure(&MessageEnd::Node(index))?;
    if plan.has_logs_at_nodes && !plan.has_log(index) {
        // The node's value stands on its left.
        figure.left -= 4 * plan.font.size;
    }
    let place = plan.reserve_beside(figure, plan.font.width(name), plan.font.size)?;
    let at = Point::new(place.left.midpoint(place.right), place.top.midpoint(place.bottom));
    let stands_out = node.view.as_ref().is_none_or(|it| it.leads || it.glyph == Glyph::Diamond);
    let class = if stands_out { "word strong" } else { "word" };
    let parts = vec![plan.font.text(class, Point::default(), Anchor::Middle, name)];
    Some(plan.font.group(Attachment::Caption.key(index), "role-label", at, parts))
}

/// A client, with the reply that it has received below it.
fn client(plan: &mut Plan, index: usize, client: &ClientScene) -> Shape {
    let status = match (&client.heard, client.command.strip_prefix("get ")) {
        (Some(value), Some(key)) => format!("{key} = {value}"),
        (Some(reply), None) => reply.clone(),
        (None, _) if client.is_rejected => tr!("rejected").to_string(),
        (None, _) => tr!("waiting").to_string(),
    };
    let status = named(plan.scene, &status);
    let name = named(plan.scene, &client.name);

    let font = plan.font;
    let half = plan.client_half;
    let at = plan.clients[index];
    let width = font.width(&status);
    let below = Point::new((width / 2 - at.x.0).max(0), half + font.size * 8 / 10);
    let middle = Point::new(at.x.0 + below.x.0, at.y.0 + below.y.0);
    plan.reserve(Bounds::around(middle, width, font.size));

    let square = Form::rect(2 * half, 2 * half, half / 2);
    let parts = vec![
        Shape::new("square", "body", Point::new(-half, -half), square),
        font.text("word strong", Point::default(), Anchor::Middle, &name),
        font.text("word", below, Anchor::Middle, &status),
    ];
    let words = tr!("{name} {words}, client", name, words = status);
    font.group(Target::Client(index).to_string(), "client", at, parts).labelled("button", words)
}
