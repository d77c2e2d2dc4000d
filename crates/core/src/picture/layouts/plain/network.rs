//! Draws the links of a plain picture, the marks of cut links, and the arrows that the subject's messages leave.

use super::plan::{Arrangement, Plan};
use super::route::Route;
use super::words::hue;
use crate::picture::parts::layout::{Bounds, along};
use crate::picture::parts::partition::distance;
use crate::picture::parts::{links, node};
use crate::picture::shown::ShownScene;
use crate::picture::{Form, Point, Shape};
use crate::scenario::picture_parts::PicturePart;
use crate::scene::MessageEnd;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::inspect::Glyph;
use quorarium_engine::protocol::profile::LabPicture;

/// True for a leader, a candidate, a proposer or a coordinator.
fn is_hub(scene: &ShownScene, index: usize) -> bool {
    let node = &scene.nodes[index];
    let view = node.view.as_deref();
    view.is_some_and(|view| view.leads || view.glyph == Glyph::Diamond || view.proposal.is_some())
        || (scene.coordinates(node) && !scene.has_leaders())
}

/// True if a hub sends to a node, which it does only if its own configuration has that node.
fn serves(scene: &ShownScene, hub: usize, node: usize) -> bool {
    let id = NodeId(node as u8);
    let own = scene.nodes[hub].view.as_ref().and_then(|view| view.members.as_ref());
    let is_member = own.is_none_or(|own| {
        own.voters().contains(id) || own.learners.iter().any(|(learner, _)| *learner == id)
    });
    is_hub(scene, hub) && is_member
}

/// True if a link is faulty, or a hub uses it.
pub(super) fn is_in_use(plan: &Plan, from: usize, to: usize) -> bool {
    let scene = plan.scene;
    let is_faulty =
        links::mark_position(scene, from, to).is_some() || links::is_lossy(scene, from, to);
    is_faulty || serves(scene, from, to) || serves(scene, to, from)
}

/// True if a link is drawn faintly. A triangle has so few links that they cannot distract.
fn is_idle(plan: &Plan, from: usize, to: usize) -> bool {
    let is_triangle = plan.members.len() <= 3 && plan.arrangement == Arrangement::Ring;
    !plan.scene.shows(PicturePart::Targets) && !is_triangle && !is_in_use(plan, from, to)
}

/// The links that cross no wall. A removed server is outside the cluster, unless a leader still sends to it.
fn drawn(plan: &Plan) -> Vec<(usize, usize, Route)> {
    let scene = plan.scene;
    let walled = if plan.walls.is_empty() { Vec::new() } else { scene.sides() };
    let side = |node: usize| walled.iter().position(|it| it.nodes.contains(NodeId(node as u8)));
    let is_removed = |node: usize| scene.extras.membership.removed.contains(NodeId(node as u8));

    let is_drawn = |&(from, to): &(usize, usize)| {
        side(from) == side(to)
            && (is_in_use(plan, from, to) || !(is_removed(from) || is_removed(to)))
    };
    let pairs = plan.links().into_iter().filter(is_drawn);
    pairs.filter_map(|(from, to)| Some((from, to, Route::of_link(plan, from, to)?))).collect()
}

/// The ends of every line that a card must keep off, between two nodes or from a client. Basic Paxos has so many links that
/// its cards may cover the faint ones, which carry nothing.
pub(super) fn lines(plan: &Plan) -> Vec<[MessageEnd; 2]> {
    let matters = |(from, to, _): &(usize, usize, Route)| {
        plan.scene.picture != LabPicture::Ballots || !is_idle(plan, *from, *to)
    };
    let links = drawn(plan)
        .into_iter()
        .filter(matters)
        .map(|(from, to, _)| [from, to].map(MessageEnd::Node));
    let callers = plan.callers.iter();
    links
        .chain(
            callers.filter_map(|caller| Some([caller.end.clone(), MessageEnd::Node(caller.node?)])),
        )
        .collect()
}

pub(super) fn links(plan: &Plan) -> Vec<Shape> {
    let scene = plan.scene;
    let mut all = Vec::new();
    for (from, to, route) in drawn(plan) {
        let mut link = links::link(scene, (from, to), route.start(), &route.form());
        if is_idle(plan, from, to) {
            link.class += " idle";
        }
        if !(scene.nodes[from].up && scene.nodes[to].up) {
            link.class += " unanswered";
        }
        all.push(link);
    }

    for (index, caller) in plan.callers.iter().enumerate() {
        if let Some(node) = caller.node
            && let Some(route) = Route::new(plan, &caller.end, &MessageEnd::Node(node))
        {
            all.push(match caller.end {
                // A service's client is a node, so its link can be cut.
                MessageEnd::Node(own) => {
                    links::link(scene, (own.min(node), own.max(node)), route.start(), &route.form())
                }
                MessageEnd::Client(_) => {
                    Shape::new(format!("line-to-client{index}"), "lk", route.start(), route.form())
                }
            });
        }
    }

    let arrows = plan.contents.arrows.iter();
    all.extend(arrows.filter_map(|(from, to)| arrow(plan, *from, *to)));
    all
}

fn arrow(plan: &Plan, from: usize, to: usize) -> Option<Shape> {
    let route = Route::of_link(plan, from, to)?;
    let back = along(Point::default(), route.heading(), -100);
    let (x, y) = (back.x.0, back.y.0);
    let [one, other] = [1, -1].map(|side| Point::new(x - side * y / 2, y + side * x / 2));
    let parts = vec![
        Shape::new("shaft", "trail crossed", route.start(), route.form()),
        Shape::path("tip", route.end(), &format!("M0 0L{one}L{other}z")),
    ];
    let class = format!("delivered {}", hue(plan.scene, node::epoch(&plan.scene.nodes[from])));
    Some(Shape::new(format!("arrow-{from}-{to}"), class, Point::default(), Form::Group { parts }))
}

/// Marks each cut link that has room for a mark. The others are still dotted.
pub(super) fn cut_marks(plan: &mut Plan) -> Vec<Shape> {
    let mut all = Vec::new();
    for (from, to, route) in drawn(plan) {
        let Some(position) = links::mark_position(plan.scene, from, to) else { continue };
        let side = 2 * links::SCISSORS;
        let places = [0, -120, 120, -240, 240]
            .map(|shift| Bounds::around(route.at(position + shift), side, side));

        // Next to a third node, the mark would seem to cut that node's link.
        let others = plan.members.iter().filter(|node| ![from, to].contains(node));
        let others = Vec::from_iter(others.map(|node| plan.places[*node]));
        let near = 3 * plan.radius;
        let crowding = |place: Bounds| {
            others.iter().map(|other| (near - distance(*other, place.middle())).max(0)).sum()
        };
        if let Some(place) = plan.token_room.claim(&places, &crowding) {
            all.push(links::cut_mark(
                plan.scene,
                (from, to),
                place.middle(),
                [route.start(), route.end()],
            ));
        }
    }
    all
}
