//! Draws the tags: buttons on the picture that point out what the reader can do there.

use super::pinning::Anchor;
use crate::web::widgets::icon::{self, icon};
use quorarium_core::language::tr;
use quorarium_core::render::target::Target;
use quorarium_core::session::moves::{InvitedMove, Move};
use quorarium_core::session::scene::Scene;
use yew::prelude::*;

pub struct Tag {
    pub anchor: Anchor,
    pub icon: &'static str,
    pub label: String,
    /// Its `data-do` text.
    pub action: String,
    /// False for an alternative to the move that the story makes.
    pub is_main: bool,
}

/// The tags of a move. The one that continues the story comes first.
pub fn of_invitation(invited: &InvitedMove, scene: &Scene) -> Vec<Tag> {
    let at_node = |place: usize| Anchor::FirstOf(vec![Target::Node(place)]);
    let (anchor, label) = match &invited.action {
        Move::Crash(node) => (at_node(node.index()), tr!("Crash")),
        Move::Restart(node) => (at_node(node.index()), tr!("Restart")),
        Move::Timeout(node) => (at_node(node.index()), tr!("Time out")),
        Move::Cut(_) if let Some(sides) = invited.action.two_sides() => {
            (Anchor::Cut(sides), tr!("Drag to cut"))
        }
        // No line stands for these links, so the tag is only a button.
        Move::Cut(_) if let Some(sides) = invited.action.sides() => {
            (Anchor::Between(sides), &*invited.label)
        }
        Move::Heal(_) if let Some(sides) = invited.action.sides() => {
            (Anchor::Between(sides), tr!("Heal"))
        }
        Move::Request { client, to, .. } => {
            let sender = scene.clients.iter().position(|known| known.name == client.to_string());
            let targets = sender.map(Target::Client).into_iter().chain([Target::Node(to.index())]);
            (Anchor::FirstOf(targets.collect()), &*invited.label)
        }
        Move::Propose { proposer, .. } => (at_node(proposer.index()), &*invited.label),
        Move::Deliver(number) => (Anchor::FirstOf(vec![Target::Message(*number)]), tr!("Deliver")),
        Move::Drop(number) => (Anchor::FirstOf(vec![Target::Message(*number)]), tr!("Drop")),
        _ => return Vec::new(),
    };
    let tag = |anchor, statement: &str, is_main| Tag {
        anchor,
        icon: icon_of(&invited.action),
        label: label.to_string(),
        action: format!("do {statement}"),
        is_main,
    };

    let others = scene.nodes.iter().enumerate().filter(|(place, node)| {
        invited.is_any && node.up && node.program.is_none() && at_node(*place) != anchor
    });
    let others =
        others.map(|(place, node)| tag(at_node(place), &format!("crash {}", node.name), false));
    [tag(anchor.clone(), &invited.statement, true)].into_iter().chain(others).collect()
}

pub fn icon_of(action: &Move) -> &'static str {
    match action {
        Move::Crash(_) | Move::Restart(_) => icon::POWER,
        Move::Timeout(_) => icon::CLOCK,
        Move::Cut(_) => icon::SCISSORS,
        Move::Heal(_) => icon::HEAL,
        Move::Deliver(_) => icon::DELIVER,
        Move::Drop(_) => icon::CROSS,
        _ => icon::PEN,
    }
}

/// The tags repeat what the bar and the bubbles offer, so the keyboard and screen readers skip them.
pub fn view(tags: &[Tag]) -> Html {
    let button = |tag: &Tag| {
        html! {
            <>
                if matches!(tag.anchor, Anchor::Cut(_)) { <i class="cut-here" /> }
                <button type="button" class={classes!("pinned", "move-tag", tag.is_main.then_some("main"))}
                    tabindex="-1" aria-hidden="true" data-do={tag.action.clone()}>
                    { icon(tag.icon) }{ &tag.label }
                </button>
            </>
        }
    };
    tags.iter().map(button).collect()
}
