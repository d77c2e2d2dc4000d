//! The words about a message: the line on its card, what is false about it, and its accessible name.

use super::Shown;
use crate::picture::parts::node::shortened;
use crate::picture::shown::ShownScene;
use crate::picture::{Form, Shape};
use crate::scene::MessageScene;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::translation::tr;

/// The most letters of a falsified value on a token.
const FALSEHOOD: usize = 18;

/// The most messages that an accessible name lists.
const LISTED: usize = 8;

/// The term, ballot or epoch of a message, as on a node's badge. It is empty if the message has none.
pub(super) fn badge(scene: &ShownScene, epoch: Epoch) -> String {
    if scene.spec.hides_epochs || epoch.number == 0 {
        return String::new();
    }
    let proposer = epoch.proposer.and_then(|place| scene.nodes.get(usize::from(place)));
    scene.vocabulary.number(epoch.number, &shortened(proposer.map_or("", |it| &it.name), 6))
}

/// The falsified values of a lie. A lie that has been changed back shows its name instead.
pub(super) fn falsehood(message: &MessageScene) -> String {
    let values: Vec<String> =
        message.falsified.iter().map(|it| shortened(&it.told, FALSEHOOD)).collect();
    if values.is_empty() { message.card.short_name.clone() } else { values.join(", ") }
}

/// The line below the name on a card: "T2 · no match at 7", or for a lie "x←9, not x←1".
pub(super) fn line(scene: &ShownScene, message: &MessageScene, has_badge: bool) -> String {
    if let Some(lie) = message.falsified.first() {
        return tr!("{told}, not {honest}", told = lie.told, honest = lie.honest);
    }

    let card = &message.card;
    let badge = if has_badge { badge(scene, message.epoch) } else { String::new() };
    let mut parts = vec![badge, card.note.clone()];
    if !card.signers.is_empty() {
        parts.push(tr!("signed by {nodes}", nodes = scene.spelled(card.signers)));
    }
    parts.retain(|part| !part.is_empty());
    parts.join(" · ")
}

/// The accessible name of a shape that stands for these messages. The visible words come first,
/// because speech control matches them.
pub(super) fn describe(scene: &ShownScene, shape: &Shape, messages: &[&Shown]) -> String {
    let words = |Shown { message, trip, .. }: &&Shown| {
        let from = scene.name_of(&message.from);
        let way = tr!("from {from} to {to}", from, to = scene.name_of(&message.to));
        let mut messages = format!("{} {}", message.kind, message.summary);
        if message.is_changed {
            messages = tr!("{messages}, changed", messages = messages.trim_end());
        }
        match trip {
            Some(_) if message.is_held => {
                tr!("{messages}, held in flight {way}", messages = messages.trim_end(), way)
            }
            Some(_) => tr!("{messages}, in flight {way}", messages = messages.trim_end(), way),
            None => tr!("{messages}, just delivered {way}", messages = messages.trim_end(), way),
        }
    };
    let listed: Vec<String> = messages.iter().take(LISTED).map(words).collect();

    let mut seen = Vec::new();
    visible(shape, &mut seen);
    match seen.is_empty() {
        true => listed.join("; "),
        false => format!("{}: {}", seen.join(" "), listed.join("; ")),
    }
}

/// Collects the texts of a shape.
fn visible<'s>(shape: &'s Shape, texts: &mut Vec<&'s str>) {
    match &shape.form {
        Form::Text { text, .. } => texts.push(text),
        Form::Group { parts } => parts.iter().for_each(|part| visible(part, texts)),
        _ => {}
    }
}
