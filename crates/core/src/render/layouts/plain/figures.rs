//! Draws the nodes of a plain picture, with their timers, numbers, roles and ticks.

use super::entries::{self, Log};
use super::plan::{Arrangement, GAP, Labels, Plan};
use super::words::{hue, named};
use super::{logs, ring, variables};
use crate::custom::UNKNOWN_ROLE;
use crate::language::tr;
use crate::protocol::cluster::NodeId;
use crate::protocol::command::written;
use crate::protocol::epoch::Epoch;
use crate::protocol::inspect::{Glyph, Signatures};
use crate::protocol::membership::Standing;
use crate::render::layouts::stage::StageParams;
use crate::render::parts::attachment::Attachment;
use crate::render::parts::count::sign_of;
use crate::render::parts::font::Font;
use crate::render::parts::layout::{Bounds, Layout, tenths};
use crate::render::parts::node::{self, Attention};
use crate::render::parts::sign::{self, Sign};
use crate::render::{Anchor, Form, Point, Shape};
use crate::scenario::picture_parts::Part;
use crate::session::showing::decided::cell_at;
use crate::session::showing::scene::{MessageEnd, NodeScene, Scene};

const BADGE: Font = Font::mono(140);

/// Draws the figures, and reserves the places of their labels.
pub(super) fn shapes(plan: &mut Plan, layout: &Layout, params: StageParams) -> Vec<Shape> {
    let scene = plan.scene;
    let mut all = Vec::new();
    for index in plan.members.clone() {
        let node = &scene.nodes[index];
        let attention = Attention {
            is_selected: params.selected == Some(index),
            is_touched: false,
            is_tab_stop: params.selected.unwrap_or_default() == index,
        };
        let color = hue(scene, node::epoch(node));
        if scene.shows(Part::Timers) {
            all.extend(node::timer_arc(index, node, layout, params.clock));
        }

        let named = NodeScene { name: plan.name(index).to_string(), ..node.clone() };
        let mut figure =
            node::figure_in(&color, index, &named, &scene.vocabulary, layout, attention);
        if plan.has_long_name(index)
            && let Form::Group { parts } = &mut figure.form
        {
            parts.retain(|it| it.key != "name");
        }
        all.push(figure);
        all.extend(badge(plan, index, node));
        all.extend(tick(plan, index, &color));
        all.extend(value(plan, index, node));
    }

    // In a ring, the roles take the places that are left, and so come last.
    for index in plan.members.clone() {
        let parts = match plan.arrangement {
            Arrangement::Ring => Vec::from_iter(role_in_ring(plan, index)),
            _ => labels(plan, index),
        };
        if !parts.is_empty() {
            all.push(plan.font.numbered(Attachment::Caption.key(index), "role-label", parts));
        }
    }
    all
}

/// A node's name, its role and its latest entries, for a reader who cannot see the picture.
pub(super) fn describe(plan: &Plan, index: usize) -> String {
    let mut words = vec![plan.name(index).to_string(), role(plan, index).0.to_string()];
    words.extend(remark(plan, index));
    if plan.scene.shows(Part::Logs) {
        let entries = Log::of(plan.scene, &plan.scene.nodes[index]).window(&|_| true);
        words.extend(entries.into_iter().map(|it| it.text));
    }
    words.join(", ")
}

/// The width that any badge of the run needs.
pub(super) fn badge_room(plan: &Plan) -> i32 {
    let scene = plan.scene;
    let widest = BADGE.widest(scene.members().map(|it| scene.vocabulary.number(10, &it.name)));
    if scene.shows(Part::Terms) { widest + 140 } else { 0 }
}

/// A term, ballot or epoch as people write it, unless it is 0.
pub(super) fn number(scene: &Scene, epoch: Epoch) -> Option<String> {
    let owner = epoch.proposer.and_then(|place| scene.nodes.get(usize::from(place)));
    (epoch.number > 0)
        .then(|| scene.vocabulary.number(epoch.number, owner.map_or("", |it| &it.name)))
}

/// The term, ballot or epoch. A follower shows its term only if no leader has the same term.
fn badge(plan: &mut Plan, index: usize, node: &NodeScene) -> Option<Shape> {
    let scene = plan.scene;
    let view = node.view.as_ref()?;
    let epoch = view.epoch;
    let is_led = scene.nodes.iter().any(|it| it.leads() && node::epoch(it) == epoch);
    let is_worn = node.part.is_some() || view.glyph != Glyph::Circle || !is_led;
    if !scene.shows(Part::Terms)
        || !is_worn
        || (variables::has_promises(scene) && plan.has_log(index))
    {
        return None;
    }
    let text = number(scene, epoch)?;

    let width = BADGE.width(&text) + 120;
    let Point { x, y } = plan.places[index];
    let offset = if ring::has_values_below(plan) { 0 } else { plan.radius * 7 / 10 };
    let x = (x.0 + offset).min(tenths(plan.frame.width) - width / 2);
    let at = plan.labels[index].badge.unwrap_or(Point::new(x, y.0 - plan.radius - 20));
    plan.reserve(Bounds::around(at, width, 220));
    let parts = vec![
        Shape::new("back", "", Point::new(-width / 2, -110), Form::rect(width, 220, 110)),
        Shape::text("number", "", Point::new(0, 50), Anchor::Middle, text),
    ];
    Some(plan.font.group(
        Attachment::Badge.key(index),
        &format!("bdg {}", hue(scene, epoch)),
        at,
        parts,
    ))
}

/// The mark of a node that the tally counts, or whose reply is a rejection or still in flight.
fn tick(plan: &Plan, index: usize, color: &str) -> Option<Shape> {
    let count = plan.scene.count.as_ref().filter(|_| plan.scene.shows(Part::Count))?;
    let Point { x, y } = plan.places[index];
    let at = Point::new(x.0 + plan.radius * 9 / 10, y.0 + plan.radius * 9 / 10);
    let radius = (plan.font.size * 3 / 4).min(plan.radius / 2);
    let sign = sign_of(plan.scene, count, NodeId(index as u8)).filter(|it| *it != Sign::Late)?;
    Some(sign::shape(&format!("counted-{index}"), sign, color, at, radius))
}

/// In a ring, the value of a node without a log stands on its left or below it.
fn value(plan: &mut Plan, index: usize, node: &NodeScene) -> Option<Shape> {
    if plan.has_log(index)
        || plan.arrangement != Arrangement::Ring
        || !(plan.scene.shows(Part::Values) || logs::has_room(plan))
    {
        return None;
    }
    let value = entries::value(plan.scene, node)?;

    let width = plan.font.box_width(&value.text);
    let Point { x, y } = plan.places[index];
    let at = match ring::has_values_below(plan) {
        true => Point::new((x.0 - width / 2).max(20), y.0 + plan.radius + plan.font.box_height()),
        false => Point::new((x.0 - plan.radius - 2 * GAP - width).max(20), y.0),
    };
    plan.reserve(Bounds::around(
        Point::new(at.x.0 + width / 2, at.y.0),
        width,
        plan.font.box_height(),
    ));
    let parts = vec![plan.font.boxed("value".to_string(), Point::default(), &value)];
    Some(plan.font.group(format!("value-{index}"), "held", at, parts))
}

/// The role in words, and whether it stands out from the others.
fn role(plan: &Plan, index: usize) -> (&'static str, bool) {
    let scene = plan.scene;
    let node = &scene.nodes[index];
    let stands_out = node.view.as_ref().is_none_or(|it| it.leads || it.glyph == Glyph::Diamond);

    let is_replaced =
        scene.nodes.iter().any(|it| it.leads() && node::epoch(it) > node::epoch(node));
    let standing = node.latest_view().and_then(|view| view.standing);
    if node.up && node.paused {
        (tr!("paused"), true)
    } else if node.leads() && is_replaced && scene.has_leaders() && scene.shows(Part::Answers) {
        (tr!("stale leader"), true)
    } else if !stands_out && standing == Some(Standing::Outside) {
        (tr!("not a member"), true)
    } else if !stands_out && standing == Some(Standing::Learner) {
        (tr!("learner"), true)
    } else if standing == Some(Standing::Removed) {
        (node::role_name(node), true)
    } else if !stands_out && plan.contents.restarted.contains(NodeId(index as u8)) {
        (tr!("restarted"), true)
    } else {
        (node::role_name(node), stands_out)
    }
}

/// What the picture says about a node in place of its role: the entry that its stale read missed, the value that a proposer has given up, a participant's lock, or
/// the signatures that a replica has for the subject.
fn remark(plan: &Plan, index: usize) -> Option<String> {
    if let Some(cell) = entries::unapplied(plan.scene, &plan.scene.nodes[index]) {
        return Some(tr!("{entry} not applied", entry = named(plan.scene, &written(cell.name()))));
    }
    let view = plan.scene.nodes[index].view.as_ref().filter(|_| plan.scene.shows(Part::Remarks))?;
    if let Some(proposal) = &view.proposal
        && let (Some(own), Some(value)) = (&proposal.own, &proposal.value)
        && own != value
    {
        return Some(tr!("wanted {own}", own));
    }
    if let Some(transaction) = &view.transaction
        && let Some(participant) = &transaction.participant
        && participant.status.holds_lock()
    {
        return Some(tr!("{key} locked", key = participant.key));
    }

    let is_about_subject =
        |it: &&Signatures| it.primary.is_some() && Some(it.number) == plan.scene.extras.index;
    let prepares = view.certificates.as_ref()?.iter().find(is_about_subject)?;
    if cell_at(&view.log, prepares.number)?.committed {
        return None;
    }
    Some(tr!("{count} signed", count = prepares.signers.len()))
}

/// The role with its class, if it is shown. A crash is always shown, and a remark only if it fits.
fn shown_role(plan: &Plan, index: usize, room: i32) -> Option<(String, &'static str)> {
    let node = &plan.scene.nodes[index];
    if node.up && !plan.scene.shows(Part::Roles) {
        return None;
    }
    Some(match (remark(plan, index), role(plan, index)) {
        (Some(remark), _) if !node.paused && plan.font.width(&remark) <= room => {
            (remark, "word strong")
        }
        (_, (name, stands_out)) => {
            (name.to_string(), if stands_out { "word strong" } else { "word" })
        }
    })
}

/// A long name and the role, at the places that the plan has kept for them.
fn labels(plan: &mut Plan, index: usize) -> Vec<Shape> {
    let Labels { name, role, .. } = plan.labels[index];
    let anchor = if plan.arrangement == Arrangement::Rows { Anchor::Start } else { Anchor::Middle };
    plan.reserve(name);
    plan.reserve(role);

    let mut parts = Vec::new();
    if plan.has_long_name(index) {
        parts.push(plan.font.within("word strong", name, anchor, plan.name(index)));
    }
    parts.extend(
        shown_role(plan, index, role.width())
            .map(|(text, class)| plan.font.within(class, role, anchor, &text)),
    );
    parts
}

/// A larger ring names a fixed role, such as acceptor, only once, and followers only while no node stands out.
fn role_in_ring(plan: &mut Plan, index: usize) -> Option<Shape> {
    let (name, class) = shown_role(plan, index, tenths(plan.frame.width) / 3)?;
    let name = name.as_str();
    let is_repeated = plan.members.iter().any(|it| *it < index && role(plan, *it) == (name, false));
    let is_implied = match plan.scene.nodes[index].part {
        Some(_) => is_repeated,
        None => !role(plan, index).1 && plan.members.iter().any(|it| role(plan, *it).1),
    };
    if is_implied && name != UNKNOWN_ROLE && remark(plan, index).is_none() && plan.members.len() > 3
    {
        return None;
    }

    let mut figure = plan.bounds(&MessageEnd::Node(index))?;
    let has_value = plan.settings.has_fixed_ring
        || entries::value(plan.scene, &plan.scene.nodes[index]).is_some();
    if has_value && plan.has_logs_at_nodes && !plan.has_log(index) && !ring::has_values_below(plan)
    {
        // The node's value stands on its left.
        figure.left -= 4 * plan.font.size;
    }
    let place = plan.reserve_beside(figure, plan.font.width(name), plan.font.size)?;
    // Two roles that touch would read as one.
    plan.room.take([place.padded(GAP)]);
    Some(plan.font.text(class, place.middle(), Anchor::Middle, name))
}
