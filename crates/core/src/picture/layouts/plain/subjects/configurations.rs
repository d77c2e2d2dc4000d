//! The part `configurations`: large servers in rows, and an outline with a count around each group of voters.

mod outline;
mod rows;

use super::super::plan::{GAP, Plan};
use super::super::route::Route;
use super::super::words::{hue, reworded};
use super::super::{clients, network, roles};
use super::{Layers, SubjectPainter, chips, is_upright, replace_logs};
use crate::picture::marks::quorum;
use crate::picture::parts::layout::{Bounds, along, count};
use crate::picture::parts::node;
use crate::picture::parts::sign::{self, Sign};
use crate::picture::shown::ShownScene;
use crate::picture::shown::configurations::Outline;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scenario::picture_parts::PicturePart;
use crate::scene::{MessageEnd, MessageScene};
use crate::session::Session;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::headline::in_words;
use quorarium_engine::protocol::membership::Standing;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;
use rows::Rows;

pub(super) static CONFIGURATIONS: SubjectPainter = SubjectPainter {
    part: PicturePart::Configurations,
    prepare,
    arrange: rows::arrange,
    route,
    mark: |_, _| None,
    draw,
};

/// The outlines have the counts, so the picture needs no tally. An open question may be about those counts.
fn prepare(scene: &mut ShownScene, session: &Session) {
    scene.spec.parts.set(PicturePart::Count, false);
    scene.spec.reserved.parts.set(PicturePart::Count, false);
    scene.hides_count |= !scene.shows(PicturePart::Answers);
    scene.spec.reserved.include_voters(session);
    replace_logs(scene, session);
}

/// Every pair of up to nine servers has a link, so only those that are in use or faulty are drawn.
fn route(
    plan: &Plan,
    [from, to]: [&MessageEnd; 2],
    message: Option<&MessageScene>,
) -> Option<Route> {
    let (start, end) = (plan.bounds(from)?, plan.bounds(to)?);
    let across = |from: Point| {
        let Point { x, y } = along(from, end.middle(), plan.radius);
        Point::new(y.0 - from.y.0, from.x.0 - x.0)
    };

    match (plan.rank(from), plan.rank(to)) {
        (None, None) => None,
        (None, Some(_)) => {
            let exit = match is_upright(plan) {
                true => Point::new(start.middle().x.0, start.top),
                false => Point::new(start.right, start.middle().y.0),
            };
            Some(Route::around_nodes(plan, exit, end, across(exit)))
        }
        (Some(one), Some(other)) if one < other => {
            let is_used = network::is_in_use(plan, plan.members[one], plan.members[other]);
            let Route([center, first, second, last]) =
                Route::around_nodes(plan, start.middle(), end, across(start.middle()));
            let route = Route([along(center, first, start.width() / 2), first, second, last]);
            (is_used || message.is_some()).then_some(route)
        }
        (Some(_), _) => Some(route(plan, [to, from], message)?.reversed()),
    }
}

fn draw(plan: &mut Plan, _: Micros) -> Layers {
    let (scene, rows) = (plan.scene, Rows::of(plan));
    let outlines = scene.outlines();
    let is_split = outlines.iter().any(|one| {
        let mut quorums = outlines.iter().filter(|other| other.has_quorum());
        one.has_quorum() && quorums.any(|other| other.user != one.user)
    });

    let mut layers = Layers { back: Vec::new(), front: clients::shapes(plan) };
    for (index, (outline, tab)) in outlines.iter().zip(rows.tabs(&outlines)).enumerate() {
        let color = color(scene, outline);
        let is_larger = |(rank, other): &(usize, &Outline)| {
            (other.voters.len(), *rank) > (outline.voters.len(), index)
        };
        let depth = count(outlines.iter().enumerate().filter(is_larger).count());
        let form = Form::Path { data: outline::path(plan, &rows, outline.voters, tab, depth) };
        // Two outlines can have the same color.
        let stroke = ["", " earlier", " earliest"][outlines.len() - 1 - index];
        let class = format!("configuration {color}{stroke}");
        layers.back.push(Shape::new(format!("outline{index}"), class, Point::default(), form));

        if is_split || scene.spec.has_outlines {
            layers.back.extend(majority(plan, outline, index));
        }
        layers.front.push(label(plan, outline, index, tab));
    }

    for node in plan.members.clone() {
        layers.front.extend(tick(plan, node, &outlines));
        layers.front.extend(standing(plan, node, &outlines));
    }
    layers
}

/// An outline takes its user's color once it has a majority.
fn color(scene: &ShownScene, outline: &Outline) -> String {
    if outline.has_quorum() { users_color(scene, outline) } else { "t0".to_string() }
}

fn users_color(scene: &ShownScene, outline: &Outline) -> String {
    hue(scene, node::epoch(&scene.nodes[outline.user.index()]))
}

/// Tints the voters that make up a majority, which shows whether two majorities overlap.
fn majority(plan: &Plan, outline: &Outline, index: usize) -> Option<Shape> {
    let counted = outline.counted.filter(|_| outline.has_quorum())?;
    let ranks = counted.iter().filter_map(|voter| plan.rank(&MessageEnd::Node(voter.index())));
    let places = Vec::from_iter(plan.members.iter().map(|node| plan.places[*node]));
    let data = quorum::around(&Vec::from_iter(ranks), &places, plan.radius + GAP);

    let class = format!("majority {}", color(plan.scene, outline));
    Some(Shape::new(format!("majority{index}"), class, Point::default(), Form::Path { data }))
}

fn names(plan: &Plan, nodes: NodeSet) -> String {
    and_list(nodes.iter().map(|node| plan.name(node.index())))
}

/// What is said below an outline's number: what is counted and what is lacking, or else which followers use it.
fn details(plan: &Plan, outline: &Outline) -> Vec<String> {
    let scene = plan.scene;
    if outline.counted.is_some() {
        let lacking =
            (outline.missing > 0).then(|| tr!("{n} short", n = in_words(outline.missing)));
        return [reworded(scene, &outline.subject)].into_iter().chain(lacking).collect();
    }

    let users = scene.nodes_where(|node| {
        let members = node.view.as_ref().and_then(|view| view.members.as_ref());
        members.is_some_and(|own| own.voters() == outline.voters)
    }) & outline.voters;
    let is_named = users.iter().all(|user| outline.title.ends_with(plan.name(user.index())));
    match scene.hides_count || is_named || users == outline.voters {
        true => Vec::new(),
        false => vec![tr!("used by {nodes}", nodes = names(plan, users))],
    }
}

/// Draws an outline's title, its count and as many details as its tab holds.
fn label(plan: &mut Plan, outline: &Outline, index: usize, tab: Bounds) -> Shape {
    let font = plan.font;
    let place = Bounds { left: tab.left + GAP / 2, ..tab.padded(-outline::DEEPEST - GAP / 3) };
    let (room, share, details) = (place.width(), outline.share(), details(plan, outline));

    let title = chips::wrapped(font, std::slice::from_ref(&outline.title), room, 2);
    let mut lines = Vec::from_iter(title.into_iter().map(|line| ("word strong", line)));
    let class = if is_upright(plan) { "word amount compact" } else { "word amount" };
    lines.extend(share.clone().map(|share| (class, share)));
    let height_of = |(class, _): &(&str, String)| match *class {
        "word amount" => font.size * 5 / 2,
        "word amount compact" => font.size * 9 / 5,
        _ => font.line(),
    };
    for detail in &details {
        // A command reads better on one line, so the first break comes after the verb.
        let wrapped = match detail.split_once(' ').filter(|_| font.bold().width(detail) > room) {
            Some((verb, rest)) => [vec![verb.into()], font.bold().wrap_words(rest, room)].concat(),
            None => vec![detail.clone()],
        };
        let spare = place.height() - lines.iter().map(height_of).sum::<i32>();
        if font.line() * count(wrapped.len()) <= spare && font.bold().widest(&wrapped) <= room {
            lines.extend(wrapped.into_iter().map(|line| ("word", line)));
        }
    }

    let height: i32 = lines.iter().map(height_of).sum();
    let mut top = place.middle().y.0 - height / 2;
    plan.reserve(Bounds { top, bottom: top + height, ..place });
    let mut parts = Vec::new();
    for line in &lines {
        // A larger text has its baseline further below its middle.
        let lower = (height_of(line) - font.line()) / 4;
        let at = Point::new(place.left, top + height_of(line) / 2 + lower);
        parts.push(font.text(line.0, at, Anchor::Start, &line.1));
        top += height_of(line);
    }

    let count = Vec::from_iter(share.into_iter().chain(details)).join(", ");
    let words = format!("{} ({}) {count}", outline.title, names(plan, outline.voters));
    font.numbered(format!("members{index}"), "band", parts)
        .labelled("img", words.trim_end().to_string())
}

/// The mark of a voter that a leader or a candidate has counted.
fn tick(plan: &Plan, node: usize, outlines: &[Outline]) -> Option<Shape> {
    let has_node =
        |outline: &&Outline| outline.counted.is_some_and(|all| all.contains(NodeId(node as u8)));
    let color = users_color(plan.scene, outlines.iter().find(has_node)?);

    let radius = (plan.font.size * 3 / 5).min(plan.radius / 2);
    let Point { x, y } = plan.places[node];
    let at = Point::new(x.0 + plan.radius + radius / 2, y.0 + plan.radius * 2 / 3);
    Some(sign::shape(&format!("counted-{node}"), Sign::Yes, &color, at, radius))
}

/// The word below a server that is not simply a follower. A crown needs none, and a leader with a configuration of its own is
/// not stale just because another one has a later term.
fn standing(plan: &mut Plan, node: usize, outlines: &[Outline]) -> Option<Shape> {
    let (word, stands_out) = roles::role(plan, node);
    let is_voter = outlines.iter().any(|outline| outline.voters.contains(NodeId(node as u8)));
    let own = &plan.scene.nodes[node];

    // One leader may have removed a node that still votes in another's configuration.
    let is_removed = own.view.as_ref().is_some_and(|view| view.standing == Some(Standing::Removed));
    if !own.paused && (own.leads() || (is_voter && (!stands_out || is_removed))) {
        return None;
    }

    // A follower that has missed its removal still takes itself for one.
    let word = if stands_out { word } else { tr!("not a member") };
    let place = plan.labels[node].role;
    let text = chips::first_fitting(plan.font, "word", &[word], (place, Anchor::Middle))?;
    plan.reserve(Bounds::around(place.middle(), plan.font.width(word), place.height()));
    Some(plan.font.numbered(format!("standing-{node}"), "role-label", vec![text]))
}
