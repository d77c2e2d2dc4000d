//! The words in the network: the roles, what each proposer wants, and what each node knows.

use super::abbreviated;
use super::plan::Plan;
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Bounds, Layout};
use crate::picture::parts::pen::Pen;
use crate::picture::parts::tally;
use crate::picture::shown::ShownScene;
use crate::scene::{MessageEnd, NodeScene};
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::inspect::{Glyph, NodeView};
use quorarium_engine::translation::{lookup, tr};

/// The width of a value in a label.
const VALUE: i32 = 720;

/// The least width of a network that has a title above each of its columns.
const WITH_TITLES: i32 = 2_100;

pub fn draw(plan: &Plan, layout: &Layout, pen: &mut Pen) {
    if !plan.is_ring && plan.network.width() >= WITH_TITLES {
        titles(plan, layout, pen);
    }

    for (index, node) in plan.scene.nodes.iter().enumerate() {
        if plan.has_asides && plan.left.contains(&index) {
            aside(plan, layout, index, pen);
        }

        let Some(area) = plan.label(layout, index) else { continue };
        let x = layout.center(index).0;
        let is_adopting = plan.scene.moment.as_ref().is_some_and(|it| it.node == Some(index));
        match (node.view.as_deref().and_then(wish), knowledge(node)) {
            (_, Some(knows)) if !plan.has_asides => line(&knows, x, area, pen),
            (Some((Some(wanted), proposes)), _) => {
                adoption((&wanted, &proposes), is_adopting, x, area, pen)
            }
            (Some((None, words)), _) => line(&words, x, area, pen),
            (None, _) => {}
        }
    }
}

fn titles(plan: &Plan, layout: &Layout, pen: &mut Pen) {
    let y = plan.whole.top + 130;
    if !plan.has_asides {
        let has_learners = plan.left.iter().any(|node| *node > plan.acceptors[0]);
        let left = if has_learners { tr!("Proposers, learners") } else { tr!("Proposers") };
        pen.text("lab2", plan.network.left + 60, y, left);
    }

    let right = plan.acceptors.iter().map(|node| layout.center(*node).0).max().unwrap_or(0);
    let y = if plan.is_aligned { plan.rows.top - 100 } else { y };
    pen.before("lab2", (right + 280).min(plan.network.right - 20), y, tr!("Acceptors"));
}

/// Draws a node's role and knowledge to its left. A proposer's card takes that place while it has one.
fn aside(plan: &Plan, layout: &Layout, index: usize, pen: &mut Pen) {
    let node = &plan.scene.nodes[index];
    let deciding = plan.scene.moment.iter().flat_map(|moment| &moment.deciding);
    let mut messages = plan.scene.messages.iter().chain(deciding);

    // An acceptor has no dock, so the card of its lie or of the subject stands at the receiver.
    let here = MessageEnd::Node(index);
    let has_card = messages.any(|it| {
        let is_singled_out = it.is_changed || plan.scene.message == Some(it.number);
        it.from == here || (is_singled_out && it.to == here)
    });
    if plan.has_own_docks() && has_card {
        return;
    }

    let (x, y) = layout.center(index);
    let right = x - layout.outer() - 60;
    let role = node.part.map_or("", |part| lookup(part.name));
    match knowledge(node) {
        Some(knows) => {
            pen.before("role", right, y - 20, role);
            pen.before("lab2", right, y + 140, &Font::LABEL.fit(&knows, right - plan.whole.left));
        }
        None => pen.before("role", right, y + 50, role),
    }
}

/// What a node knows about the outcome. A server that is still proposing says that instead.
fn knowledge(node: &NodeScene) -> Option<String> {
    let Some(view) = &node.view else { return Some(tr!("crashed").to_string()) };
    let learned = view.log.first().filter(|cell| cell.committed).map(|cell| &cell.label);

    match (view.proposal.as_deref(), learned) {
        (Some(proposal), _) if proposal.is_done => {
            let value = abbreviated(proposal.value.as_ref()?, VALUE);
            Some(tr!("knows {value} is chosen", value))
        }
        (_, Some(value)) => Some(tr!("has learned {value}", value = abbreviated(value, VALUE))),
        _ if view.glyph == Glyph::Eye => Some(tr!("no value yet").to_string()),
        _ => None,
    }
}

/// What a proposer is trying to get chosen. It is preceded by what it wanted, if that is different.
fn wish(view: &NodeView) -> Option<(Option<String>, String)> {
    let proposal = view.proposal.as_deref()?;
    let own = proposal.own.as_ref().map(|own| abbreviated(own, VALUE));
    let Some(value) = &proposal.value else {
        let words = own.map(|own| tr!("wants {own}", own));
        return Some((None, words.unwrap_or_else(|| tr!("no value to propose").to_string())));
    };

    let wanted = own.filter(|_| proposal.own != proposal.value);
    let value = abbreviated(value, VALUE);
    let words = match proposal.is_done {
        true if wanted.is_none() => return None,
        true => tr!("proposed {value}", value),
        false => tr!("proposes {value}", value),
    };
    Some((wanted.map(|own| tr!("wanted {own},", own)), words))
}

/// The left end of a label of this width, which is centered below its node as far as its area allows.
fn start(width: i32, x: i32, area: Bounds) -> i32 {
    (x - width / 2).min(area.right - width).max(area.left)
}

fn line(words: &str, x: i32, area: Bounds, pen: &mut Pen) {
    let words = Font::LABEL.fit(words, area.width() + 20);
    let width = Font::LABEL.width(&words);
    pen.centred("lab2 wish", start(width, x, area) + width / 2, area.bottom - 60, &words);
}

/// Draws both values of a proposer that has adopted one, on a highlight while that is the key moment.
fn adoption((wanted, proposes): (&str, &str), is_lit: bool, x: i32, area: Bounds, pen: &mut Pen) {
    let first = Font::LABEL.width(wanted);
    let width = first + 40 + Font::STRONG.width(proposes);
    if width > area.width() + 20 {
        return line(proposes, x, area, pen);
    }

    let left = start(width, x, area);
    if is_lit {
        let band = Bounds { left: left - 60, right: left + width + 60, ..area };
        pen.0.push(tally::highlight("decisive-wish".to_string(), band));
    }
    pen.before("wish", left + first, area.bottom - 60, wanted);
    pen.text("wish strong", left + first + 40, area.bottom - 60, proposes);
}

/// Draws a ballot's number in its color, centered below a point.
pub fn badge(
    scene: &ShownScene,
    (epoch, number): (Epoch, &str),
    (x, top): (i32, i32),
    room: i32,
    pen: &mut Pen,
) {
    let number = Font::CODE.fit(number, room - 80);
    let width = Font::CODE.width(&number) + 140;

    let mut parts = Pen::default();
    parts.rect("", (x - width / 2, top - 10), (width, 210), 100);
    parts.centred("", x, top + 140, &number);
    pen.group(&format!("bdg {}", scene.hue(epoch)), parts, None, "");
}
